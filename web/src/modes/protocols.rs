//! Consensus protocols side by side: a ring of replicas for each, above a table that compares their
//! terminology and costs.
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
use crate::state::{Command, Dialog, Scene, SelectedItem};
use crate::widgets::headline;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Input, LEADER};
use switchyard_api::view::{ControlView, Health};
use switchyard_view::frame::Frame;
use switchyard_view::layout::protocols::{self, Cell, Row};
use switchyard_view::text::Text;
use yew::{Html, classes, html};

const STYLESHEET: &str = include_str!("protocols/style.css");

/// Renders the protocol comparison.
pub fn protocols(scene: &Scene) -> Html {
    let lanes = &scene.frame.protocol_frames;
    let lang = scene.ui.lang;
    let headline_text =
        protocols::headline(lanes, lang).unwrap_or_else(|| headline::scenario_headline_text(scene));

    let node = selected(scene);
    let log_label = node.map_or_else(
        || scene.translate(Text::LeadersLog).to_owned(),
        |node| scene.translate_with(Text::LogOf, &[&node.name]),
    );
    let log = |lane: &Frame| {
        lane::log(
            lane,
            lang,
            node.map_or_else(
                || protocols::most_up_to_date_node(lane),
                |node| lane.replica(node.id),
            ),
        )
    };
    let logs = html! { <tr><th scope="row">{ log_label }</th>{ for lanes.iter().map(log) }</tr> };

    let costs = protocols::cost_rows(lanes, lang);
    html! {
        <section class="protocols" id="stage" data-testid="protocols" aria-label={scene.translate(Text::Protocols)} tabindex="0"
            ~style={format!("--lanes:{}", lanes.len())}>
            <header>
                <p data-testid="lead">{ headline_text }</p>
                { headline::button(scene, primary_action(scene)) }
            </header>
            { replica_rings(scene) }
            { table(scene, Text::Terminology, &protocols::live_rows(lanes, lang), logs) }
            if !costs.is_empty() { { table(scene, Text::WhatItCosts, &costs, html! {}) } }
            <details>
                <summary>{ scene.translate(Text::MoreRows) }</summary>
                { table(scene, Text::MoreRows, &protocols::static_rows(lanes, lang), html! {}) }
            </details>
            <aside>
                <p>{ headline::description(scene) }</p>
                if scene.ui.embed.is_none() {
                    <button class="plain boxed" data-testid="other-protocols" onclick={scene.command_callback(Command::ToggleDialog(Dialog::Protocols))}>
                        { scene.translate(Text::ProtocolsOther) }</button>
                }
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

fn selected(scene: &Scene) -> Option<&ControlView> {
    if let SelectedItem::Replica(id) = scene.ui.selected { scene.frame.replica(id) } else { None }
}

/// Returns the label and command of the main button, which usually acts on the selected node, a
/// crashed node, or each protocol's leader.
fn primary_action(scene: &Scene) -> (String, Option<Command>) {
    let frame = &scene.frame;
    let mut lanes = frame
        .protocol_frames
        .iter()
        .zip(protocols::protocol_names(&frame.protocol_frames, scene.ui.lang));
    // `view.broken` is the safety violation that the protocol has shown, if any.
    if let Some((lane, name)) =
        lanes.find(|(lane, _)| lane.view.broken.is_some() && scene.ui.embed.is_none())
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
    match selected(scene).or(frame.view.control.iter().find(is_down)) {
        _ if frame.at_end() => {
            (scene.translate(Text::ToStart).to_owned(), Some(Command::Seek(Time::ZERO)))
        }
        _ if !frame.playing && frame.view.now == Time::ZERO => {
            (scene.translate(Text::HeadlineRun).to_owned(), Some(Command::Play(true)))
        }
        Some(node) if is_down(&node) => act(Text::HeadlineRestartNode, &node.name, Input::Restart),
        Some(node) => act(Text::HeadlineCrashWorker, &node.name, Input::Crash),
        None => {
            let (label, command) = act(Text::CrashLeaderButton, LEADER, Input::Crash);
            let all_have_leaders = frame.protocol_frames.iter().all(|lane| lane.leader().is_some());
            (label, if all_have_leaders { command } else { None })
        }
    }
}

fn table(scene: &Scene, title: Text, rows: &[Row], extra_row: Html) -> Html {
    let cell = |cell: &Cell| {
        html! {
            <td class={classes!(cell.is_current.then_some("current"), cell.is_bad.then_some("bad"))}>
                <span>{ &cell.text }</span>{ " " }
                <small>{ &cell.note }</small>
            </td>
        }
    };
    let names = protocols::protocol_names(&scene.frame.protocol_frames, scene.ui.lang);
    html! {
        <table>
            <thead><tr><th scope="col">{ scene.translate(title) }</th>{ for names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>
                { for rows.iter().map(|row| html! { <tr><th scope="row">{ row.label }</th>{ for row.cells.iter().map(cell) }</tr> }) }
                { extra_row }
            </tbody>
        </table>
    }
}
