//! The control plane as a ring of nodes.
//!
//! A node's glyph encodes five facts. The disc's colour and number give the term, the arc on the
//! rim gives the time left until the election timeout, the shape gives the role, and the pattern
//! gives the health. A candidate shows its votes, arranged like the voters in the ring. A leader
//! superseded by a newer term has a hollow crown.

use super::dot::format_coordinate;
use super::parts::inspect_on_click;
use super::roving_focus;
use crate::state::{Command, Scene, SelectedItem, data_about_token};
use crate::widgets::glossary::CONSENSUS_TERM_TOKEN;
use switchyard::consensus::Role;
use switchyard::trace::Site;
use switchyard::view::{Health, View};
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::partitions;
use switchyard_picture::layout::ring::{
    CROWN_PATH, ControlNodeModel, VoteMarker, centre_label, label_side, ring_position,
    term_css_class, vote_marker_position,
};
use switchyard_picture::numbers;
use switchyard_picture::text::Text;
use switchyard_picture::wording::vocabulary::Vocabulary;
use yew::{Callback, Html, Properties, classes, component, html};

/// Renders the ring of control nodes with a status summary in its centre.
pub fn control_ring(scene: &Scene) -> Html {
    let nodes = &scene.frame.view.control;
    let count = nodes.len();
    let vocabulary = scene.vocabulary();
    let leader = scene.frame.leader().map(|leader| SelectedItem::Replica(leader.id));
    let tab_stop = roving_focus::tab_stop(
        &scene.ui,
        nodes.iter().map(|node| SelectedItem::Replica(node.id)),
        leader,
    );
    html! {
        <div class={classes!("ring", (count > 5).then_some("crowded"))} data-testid="ring" data-group="" onkeydown={roving_focus::on_key_down}>
            <div class="hub" data-site="hub"></div>
            { mesh(&scene.frame.view) }
            <div class="middle">{ centre_summary(scene) }</div>
            { for nodes.iter().enumerate().map(|(index, node)| html! {
                <Glyph key={node.id.0} model={ControlNodeModel::new(node, nodes, vocabulary)} {index} {count} {vocabulary}
                    differs={scene.frame.branch_differences.control.contains(&node.id)} side={scene.frame.side}
                    chosen={scene.ui.selected == SelectedItem::Replica(node.id)} is_tab_stop={tab_stop == Some(SelectedItem::Replica(node.id))} emit={scene.emit.clone()} />
            }) }
        </div>
    }
}

/// Renders the links between nodes and the boundaries between partitions. A cut link is a broken
/// line, with an arrow if one direction still works.
fn mesh(view: &View) -> Html {
    let nodes = &view.control;
    let count = nodes.len();
    let pairs = (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b)));
    let groups = partitions::connected_components(view);
    let line = |(a, b): (usize, usize)| {
        // Links between partitions are omitted, since the boundary line already shows the cut.
        if groups[a] != groups[b] {
            return html! {};
        }
        let [x1, y1] = ring_position(a, count);
        let [x2, y2] = ring_position(b, count);
        let is_cut = |from: usize, to: usize| {
            view.cuts.contains(&(Site::Control(nodes[from].id), Site::Control(nodes[to].id)))
        };
        let (class, open_direction) = match (is_cut(a, b), is_cut(b, a)) {
            (false, false) => ("open", None),
            (true, true) => ("cut", None),
            (true, false) => ("cut half", Some([x2, y2, x1, y1])),
            (false, true) => ("cut half", Some([x1, y1, x2, y2])),
        };
        let arrow = open_direction.map(|line| {
            let (x, y, angle) = partitions::midpoint_and_angle(line);
            let [x, y, angle] = [x, y, angle].map(|value| format_coordinate(value, 2));
            html! { <path class="way" transform={format!("translate({x} {y}) rotate({angle})")} d="M-1.8 -1.7L1.9 0L-1.8 1.7z" /> }
        });
        let [x1, y1, x2, y2] = [x1, y1, x2, y2].map(|value| format_coordinate(value, 2));
        html! { <g key={a * 16 + b}><line {class} {x1} {y1} {x2} {y2} />{ arrow }</g> }
    };
    let partition_line = |line: [f64; 4]| {
        let part = |part: [f64; 4]| {
            let [x1, y1, x2, y2] = part.map(|value| format_coordinate(value, 2));
            format!("M{x1} {y1}L{x2} {y2}")
        };
        let parts = if count < 3 { vec![line] } else { partitions::clip_centre(line) };
        html! { <path class="rift" data-testid="rift" d={parts.into_iter().map(part).collect::<String>()} /> }
    };
    let partition_lines = partitions::partition_lines(&groups);
    html! {
        <svg class="mesh" viewBox="0 0 100 100" aria-hidden="true">
            { for pairs.map(line) }{ for partition_lines.into_iter().map(partition_line) }
        </svg>
    }
}

fn centre_summary(scene: &Scene) -> Html {
    let Some([term, status, committed]) = centre_label(&scene.frame, scene.ui.lang) else {
        return html! {};
    };
    // A `data-about` token identifies what an element shows.
    html! { <><strong data-about={CONSENSUS_TERM_TOKEN}>{ term }</strong><span>{ status }</span><span>{ committed }</span></> }
}

#[derive(PartialEq, Properties)]
struct Props {
    model: ControlNodeModel,
    index: usize,
    count: usize,
    /// The protocol's own words for terms and roles.
    vocabulary: Vocabulary,
    /// Whether the user has selected this node.
    chosen: bool,
    is_tab_stop: bool,
    /// Whether this node's state differs in the branch (alternative timeline) that the run is
    /// compared with.
    differs: bool,
    /// The diagram that this ring is in, when several are shown side by side.
    side: StageSide,
    emit: Callback<Command>,
}

/// One node of the ring.
#[component]
fn Glyph(props: &Props) -> Html {
    let Props {
        model,
        index,
        count,
        vocabulary,
        chosen,
        is_tab_stop,
        differs,
        side: diagram_side,
        emit,
    } = props;
    let [x, y] = ring_position(*index, *count);
    let id = model.id;
    let subject = SelectedItem::Replica(id);
    let on_focus = roving_focus::on_focus(emit, subject);
    let lang = vocabulary.lang;
    let role = model.role_label;
    let (health, condition) = model.health_label();
    let state = condition.map_or(role, |text| lang.translate(text));
    let detail = if condition.is_some() { role } else { lang.translate(Text::Up) };
    let hidden_label = vocabulary.fill(Text::ReplicaLabel, &[&model.term_label, detail]);
    let side = label_side([x, y]);
    html! {
        <button class={classes!("seat", side, model.shape_class(), health, term_css_class(model.term), model.leased.then_some("leased"), chosen.then_some("chosen"), differs.then_some("differs"))}
            ~style={format!("left:{}%;top:{}%", numbers::format_decimal(x, 2), numbers::format_decimal(y, 2))}
            data-site={format!("control-{}", id.0)} data-testid={format!("control-{}", model.name)} data-role={model.shape_class()}
            data-health={health} data-term={model.term_label.clone()} id={diagram_side.element_id(&format!("at-control-{}", id.0))} data-member="" data-about={data_about_token(subject)}
            tabindex={roving_focus::tabindex(*is_tab_stop)} onfocus={on_focus} aria-pressed={chosen.to_string()} onclick={inspect_on_click(emit, subject)}>
            <svg viewBox="0 0 80 80" aria-hidden="true">
                <circle class="rim" cx="40" cy="40" r="36" />
                if model.has_timer {
                    <circle class="timer" data-timer={id.0.to_string()} cx="40" cy="40" r="36" pathLength="1000"
                        transform="rotate(-90 40 40)" />
                }
                { body(model) }
                { for model.vote_markers.iter().map(|ballot| dot(ballot, *index, *count)) }
                <text x="40" y="41">{ &model.term_label }</text>
                if model.role == Role::Leader && model.health != Health::Crashed {
                    <path class="crown" d={CROWN_PATH} />
                }
                if model.health == Health::Crashed {
                    <g class="badge"><circle cx="64" cy="16" r="10" /><path d="M60 12l8 8M68 12l-8 8" /></g>
                }
            </svg>
            <span class="seat-name">{ &model.name }{ " " }<small>{ state }</small></span><span class="unseen">{ hidden_label }if *differs { { ", " }{ lang.translate(Text::Differs) } }</span>
        </button>
    }
}

/// Renders the legend entries for the ring's glyphs.
pub fn legend(scene: &Scene) -> Html {
    let legend_item = |shapes: Html, text: &str| {
        html! {
            <li class="t-0"><svg class="sample seat-sample" viewBox="0 0 80 80" aria-hidden="true">{ shapes }</svg>{ text }</li>
        }
    };
    let vocabulary = scene.vocabulary();
    let timer = if scene.frame.view.control.iter().any(|node| node.lease.is_some()) {
        Text::Lease
    } else {
        Text::ElectionTimer
    };
    let crown = html! { <path class="body" d="M8 66l6-40 16 16 10-26 10 26 16-16 6 40z" /> };
    let votes = html! {
        <><circle class="body" cx="40" cy="40" r="38" /><circle class="vote" cx="26" cy="40" r="11" />
            <circle class="vote open" cx="54" cy="40" r="10" /></>
    };
    let arc = html! { <circle class="arc" cx="40" cy="40" r="32" pathLength="4" stroke-dasharray="3 4" transform="rotate(-90 40 40)" /> };
    html! {
        <>
            { legend_item(crown, vocabulary.role_name(Role::Leader)) }
            { legend_item(votes, vocabulary.role_name(Role::Candidate)) }
            { legend_item(arc, scene.translate(timer)) }
        </>
    }
}

fn body(model: &ControlNodeModel) -> Html {
    match model.shape_class() {
        "learner" => html! { <rect class="body" x="15" y="15" width="50" height="50" rx="12" /> },
        _ => html! { <circle class="body" cx="40" cy="40" r="29" /> },
    }
}

/// Renders one vote inside a candidate's glyph.
fn dot(ballot: &VoteMarker, candidate_index: usize, count: usize) -> Html {
    let [x, y] = vote_marker_position(ballot, candidate_index, count);
    let transform =
        format!("translate({} {})", numbers::format_decimal(x, 1), numbers::format_decimal(y, 1));
    html! {
        <g class={classes!("ballot", ballot.kind)} {transform}>
            <circle r="4.2" />
            if ballot.kind == "refused" { <path d="M-2 -2l4 4M2 -2l-4 4" /> }
        </g>
    }
}
