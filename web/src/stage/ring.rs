//! The control plane as a ring of nodes.
//!
//! A node's glyph carries five facts without a word: the disc has the colour of its term and the term's number, the arc
//! on its rim is the time left until it stands for election, its role is its shape, its health a pattern. Inside a
//! candidate stand its votes, each where its voter stands. A leader whom a newer term has overtaken wears its crown
//! hollow.

use super::dot::coordinate;
use super::parts::inspect;
use super::roving_focus;
use crate::state::{Command, Scene, Selected, about_attribute};
use crate::widgets::glossary::TERM;
use switchyard::consensus::Role;
use switchyard::trace::Site;
use switchyard::view::{Health, View};
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::partitions;
use switchyard_picture::layout::ring::{
    Ballot, CROWN, ControlNodeModel, ballot_at, centre_label, seat_at, side_of, term_class,
};
use switchyard_picture::numbers;
use switchyard_picture::text::Text;
use switchyard_picture::wording::vocabulary::Vocabulary;
use yew::{Callback, Html, Properties, classes, component, html};

/// The ring, with what it is about in its middle.
pub fn ring(scene: &Scene) -> Html {
    let nodes = &scene.frame.view.control;
    let count = nodes.len();
    let vocabulary = scene.vocabulary();
    let leader = scene.frame.leader().map(|leader| Selected::Replica(leader.id));
    let stop = roving_focus::tab_stop(&scene.ui, nodes.iter().map(|node| Selected::Replica(node.id)), leader);
    html! {
        <div class={classes!("ring", (count > 5).then_some("crowded"))} data-testid="ring" data-group="" onkeydown={roving_focus::keys}>
            <div class="hub" data-site="hub"></div>
            { mesh(&scene.frame.view) }
            <div class="middle">{ middle(scene) }</div>
            { for nodes.iter().enumerate().map(|(index, node)| html! {
                <Glyph key={node.id.0} model={ControlNodeModel::of(node, nodes, vocabulary)} {index} {count} {vocabulary}
                    differs={scene.frame.contrast.control.contains(&node.id)} side={scene.frame.side}
                    chosen={scene.ui.selected == Selected::Replica(node.id)} is_tab_stop={stop == Some(Selected::Replica(node.id))} emit={scene.emit.clone()} />
            }) }
        </div>
    }
}

/// Lines between the nodes, broken where they are cut, with an arrow where one way is still open; and the rifts between
/// groups that do not hear one another.
fn mesh(view: &View) -> Html {
    let nodes = &view.control;
    let count = nodes.len();
    let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
    let groups = partitions::groups(view);
    let line = |(a, b): (usize, usize)| {
        // Across a rift there is no way: the rift says so.
        if groups[a] != groups[b] {
            return html! {};
        }
        let [x1, y1] = seat_at(a, count);
        let [x2, y2] = seat_at(b, count);
        let cut =
            |from: usize, to: usize| view.cuts.contains(&(Site::Control(nodes[from].id), Site::Control(nodes[to].id)));
        let (class, open) = match (cut(a, b), cut(b, a)) {
            (false, false) => ("open", None),
            (true, true) => ("cut", None),
            (true, false) => ("cut half", Some([x2, y2, x1, y1])),
            (false, true) => ("cut half", Some([x1, y1, x2, y2])),
        };
        let arrow = open.map(|line| {
            let (x, y, angle) = partitions::midpoint_and_angle(line);
            let [x, y, angle] = [x, y, angle].map(|value| coordinate(value, 2));
            html! { <path class="way" transform={format!("translate({x} {y}) rotate({angle})")} d="M-1.8 -1.7L1.9 0L-1.8 1.7z" /> }
        });
        let [x1, y1, x2, y2] = [x1, y1, x2, y2].map(|value| coordinate(value, 2));
        html! { <g key={a * 16 + b}><line {class} {x1} {y1} {x2} {y2} />{ arrow }</g> }
    };
    let rift = |line: [f64; 4]| {
        let part = |part: [f64; 4]| {
            let [x1, y1, x2, y2] = part.map(|value| coordinate(value, 2));
            format!("M{x1} {y1}L{x2} {y2}")
        };
        let parts = if count < 3 { vec![line] } else { partitions::clip_centre(line) };
        html! { <path class="rift" data-testid="rift" d={parts.into_iter().map(part).collect::<String>()} /> }
    };
    let partition_lines = partitions::partition_lines(&groups);
    html! {
        <svg class="mesh" viewBox="0 0 100 100" aria-hidden="true">
            { for pairs.map(line) }{ for partition_lines.into_iter().map(rift) }
        </svg>
    }
}

fn middle(scene: &Scene) -> Html {
    let Some([term, said, committed]) = centre_label(&scene.frame, scene.ui.lang) else { return html! {} };
    html! { <><strong data-about={TERM}>{ term }</strong><span>{ said }</span><span>{ committed }</span></> }
}

#[derive(PartialEq, Properties)]
struct Props {
    model: ControlNodeModel,
    index: usize,
    count: usize,
    vocabulary: Vocabulary,
    chosen: bool,
    is_tab_stop: bool,
    /// True when it is not the same in the branch that is compared.
    differs: bool,
    side: StageSide,
    emit: Callback<Command>,
}

/// One node of the ring.
#[component]
fn Glyph(props: &Props) -> Html {
    let Props { model, index, count, vocabulary, chosen, is_tab_stop, differs, side: stage, emit } = props;
    let [x, y] = seat_at(*index, *count);
    let id = model.id;
    let subject = Selected::Replica(id);
    let hold = roving_focus::on_focus(emit, subject);
    let lang = vocabulary.lang;
    let role = model.role_label;
    let (health, condition) = model.health_label();
    let state = condition.map_or(role, |text| lang.translate(text));
    let rest = if condition.is_some() { role } else { lang.translate(Text::Up) };
    let rest = vocabulary.fill(Text::ReplicaLabel, &[&model.term_label, rest]);
    let side = side_of([x, y]);
    html! {
        <button class={classes!("seat", side, model.shape_class(), health, term_class(model.term), model.leased.then_some("leased"), chosen.then_some("chosen"), differs.then_some("differs"))}
            ~style={format!("left:{}%;top:{}%", numbers::format_decimal(x, 2), numbers::format_decimal(y, 2))}
            data-site={format!("control-{}", id.0)} data-testid={format!("control-{}", model.name)} data-role={model.shape_class()}
            data-health={health} data-term={model.term_label.clone()} id={stage.id(&format!("at-control-{}", id.0))} data-member="" data-about={about_attribute(subject)}
            tabindex={roving_focus::tabindex(*is_tab_stop)} onfocus={hold} aria-pressed={chosen.to_string()} onclick={inspect(emit, subject)}>
            <svg viewBox="0 0 80 80" aria-hidden="true">
                <circle class="rim" cx="40" cy="40" r="36" />
                if model.has_timer {
                    <circle class="timer" data-timer={id.0.to_string()} cx="40" cy="40" r="36" pathLength="1000"
                        transform="rotate(-90 40 40)" />
                }
                { body(model) }
                { for model.ballots.iter().map(|ballot| dot(ballot, *index, *count)) }
                <text x="40" y="41">{ &model.term_label }</text>
                if model.role == Role::Leader && model.health != Health::Crashed {
                    <path class="crown" d={CROWN} />
                }
                if model.health == Health::Crashed {
                    <g class="badge"><circle cx="64" cy="16" r="10" /><path d="M60 12l8 8M68 12l-8 8" /></g>
                }
            </svg>
            <span class="seat-name">{ &model.name }{ " " }<small>{ state }</small></span><span class="unseen">{ rest }if *differs { { ", " }{ lang.translate(Text::Differs) } }</span>
        </button>
    }
}

/// What the glyphs of the ring mean.
pub fn legend(scene: &Scene) -> Html {
    let sample = |inside: Html, text: &str| {
        html! {
            <li class="t-0"><svg class="sample seat-sample" viewBox="0 0 80 80" aria-hidden="true">{ inside }</svg>{ text }</li>
        }
    };
    let words = scene.vocabulary();
    let timer =
        if scene.frame.view.control.iter().any(|node| node.lease.is_some()) { Text::Lease } else { Text::ElectionIn };
    let crown = html! { <path class="body" d="M8 66l6-40 16 16 10-26 10 26 16-16 6 40z" /> };
    let votes = html! {
        <><circle class="body" cx="40" cy="40" r="38" /><circle class="vote" cx="26" cy="40" r="11" />
            <circle class="vote open" cx="54" cy="40" r="10" /></>
    };
    let arc = html! { <circle class="arc" cx="40" cy="40" r="32" pathLength="4" stroke-dasharray="3 4" transform="rotate(-90 40 40)" /> };
    html! {
        <>
            { sample(crown, words.role_name(Role::Leader)) }
            { sample(votes, words.role_name(Role::Candidate)) }
            { sample(arc, scene.translate(timer)) }
        </>
    }
}

fn body(model: &ControlNodeModel) -> Html {
    match model.shape_class() {
        "learner" => html! { <rect class="body" x="15" y="15" width="50" height="50" rx="12" /> },
        _ => html! { <circle class="body" cx="40" cy="40" r="29" /> },
    }
}

/// A vote inside a candidate.
fn dot(ballot: &Ballot, place: usize, count: usize) -> Html {
    let [x, y] = ballot_at(ballot, place, count);
    let transform = format!("translate({} {})", numbers::format_decimal(x, 1), numbers::format_decimal(y, 1));
    html! {
        <g class={classes!("ballot", ballot.kind)} {transform}>
            <circle r="4.2" />
            if ballot.kind == "refused" { <path d="M-2 -2l4 4M2 -2l-4 4" /> }
        </g>
    }
}
