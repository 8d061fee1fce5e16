//! Consensus protocols side by side: the ring and the logs of each, above a table that compares
//! their terminology and costs.
//!
//! The view replaces the stage (the animated picture of the run) if the scenario has
//! `compare.with`. The `protocols` module of `switchyard_view` computes the content, for both
//! the page and still figures. `chooser` selects the protocols and deliberate bugs, `lane` renders
//! one protocol's column, and `notice` warns that a protocol rule is deliberately broken.

mod chooser;
mod lane;
mod notice;

pub use chooser::ProtocolChooser;
pub use notice::broken_rule_notice;

use crate::state::action::input_command;
use crate::state::{Command, Scene};
use crate::widgets::headline;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Input, LEADER};
use switchyard_api::view::{ControlView, Health};
use switchyard_view::layout::protocols::{self, Cell, Row};
use switchyard_view::text::Text;
use yew::{Html, classes, html};

const STYLESHEET: &str = include_str!("protocols/style.css");

/// Renders the protocol comparison.
pub fn protocols(scene: &Scene) -> Html {
    let lanes = &scene.frame.protocol_frames;
    let lang = scene.ui.lang;

    // On a phone the lanes have no room for their failovers.
    let names = protocols::protocol_names(lanes, lang);
    let failovers = lanes
        .iter()
        .zip(names)
        .map(|(frame, name)| html! { <td data-name={name}>{ lane::failover(scene, frame) }</td> });
    let failovers = html! {
        <tr class="failover-row"><th scope="row">{ scene.translate(Text::Failover) }</th>{ for failovers }</tr>
    };

    let costs = protocols::cost_rows(lanes, lang);
    html! {
        <section class="protocols" id="stage" data-testid="protocols" aria-label={scene.translate(Text::Protocols)} tabindex="0"
            data-lanes={lanes.len().to_string()} ~style={format!("--lanes:{}", lanes.len())}>
            <header>
                <p data-testid="lead">{ scene.extras.replay_headline(scene, headline_text(scene)) }</p>
                <div class="lead-actions">{ headline::button(scene, primary_action(scene)) }{ headline::protocol_button(scene) }</div>
            </header>
            { replica_rings(scene) }
            { table(scene, Text::Terminology, &protocols::live_rows(lanes, lang), failovers) }
            if !costs.is_empty() { { table(scene, Text::WhatItCosts, &costs, html! {}) } }
            <details>
                <summary>{ scene.translate(Text::MoreRows) }</summary>
                { table(scene, Text::MoreRows, &protocols::static_rows(lanes, lang), html! {}) }
            </details>
            <aside>
                <p>{ headline::description(scene) }</p>
            </aside>
            <footer>{ protocols::conditions_text(&scene.frame, lang) }</footer>
        </section>
    }
}

/// Renders each protocol's ring of replicas, without the table.
pub fn replica_rings(scene: &Scene) -> Html {
    let names = protocols::protocol_names(&scene.frame.protocol_frames, scene.ui.lang);
    let lanes = scene.frame.protocol_frames.iter().zip(names).enumerate();
    let cards = lanes.map(|(index, (lane, name))| lane::card(scene, index, lane, name));
    html! { <div class="protocol-lanes" id="yard"><Stylesheet text={STYLESHEET} />{ for cards }</div> }
}

fn headline_text(scene: &Scene) -> String {
    match protocols::headline(&scene.frame.protocol_frames, scene.ui.lang) {
        Some(comparison) => comparison,
        // The sandbox's headline invites a crash of the leader, which is not possible yet.
        None if scene.ui.is_sandbox && !have_all_lanes_leaders(scene) => {
            scene.translate(Text::LanesElectFirst).to_owned()
        }
        None => headline::scenario_headline_text(scene),
    }
}

fn have_all_lanes_leaders(scene: &Scene) -> bool {
    scene.frame.protocol_frames.iter().all(|lane| lane.leader().is_some())
}

/// Returns the label and command of the main button, which usually acts on a crashed node
/// or on each protocol's leader.
fn primary_action(scene: &Scene) -> (String, Option<Command>) {
    let frame = &scene.frame;
    let mut lanes = frame
        .protocol_frames
        .iter()
        .zip(protocols::protocol_names(&frame.protocol_frames, scene.ui.lang));
    // `view.broken` is the safety violation that the protocol has shown, if any.
    if let Some((lane, name)) =
        lanes.find(|(lane, _)| lane.view.violation.is_some() && scene.ui.embed.is_none())
    {
        return (scene.translate(Text::MoreDetail).to_owned(), Some(lane::open_lane(lane, &name)));
    }

    let act = |text, name: &str, input: fn(String) -> Input| {
        (
            scene.translate_with(text, &[name]),
            input_command(frame, scene.ui.lang, input(name.to_owned())).ok(),
        )
    };
    let is_down = |node: &&ControlView| node.health == Health::Crashed;
    match frame.view.control.iter().find(is_down) {
        _ if frame.at_end() => {
            (scene.translate(Text::ToStart).to_owned(), Some(Command::Seek(Time::ZERO)))
        }
        _ if !frame.playing && frame.view.now == Time::ZERO => {
            (scene.translate(Text::HeadlineRun).to_owned(), Some(Command::Play(true)))
        }
        Some(node) => act(Text::HeadlineRestartNode, &node.name, Input::Restart),
        None => {
            let (label, command) = act(Text::CrashLeaderButton, LEADER, Input::Crash);
            (label, if have_all_lanes_leaders(scene) { command } else { None })
        }
    }
}

fn table(scene: &Scene, title: Text, rows: &[Row], extra_row: Html) -> Html {
    let names = protocols::protocol_names(&scene.frame.protocol_frames, scene.ui.lang);
    let cell = |(cell, name): (&Cell, &String)| {
        html! {
            <td data-name={name.clone()} class={classes!(cell.is_current.then_some("current"), cell.is_bad.then_some("bad"))}>
                <span>{ &cell.text }</span>{ " " }
                <small>{ &cell.note }</small>
            </td>
        }
    };
    html! {
        <table>
            <thead><tr><th scope="col">{ scene.translate(title) }</th>{ for names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>
                { for rows.iter().map(|row| html! { <tr><th scope="row">{ row.label }</th>{ for row.cells.iter().zip(&names).map(cell) }</tr> }) }
                { extra_row }
            </tbody>
        </table>
    }
}
