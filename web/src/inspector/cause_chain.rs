//! The causal chain of an event: its decision, and links to its causes back to an input.
//!
//! The chain stays unchanged while the user follows it. Clicking a step changes the time and the
//! selection, but not the event being explained.

use super::decision_card;
use crate::state::{Command, Scene};
use switchyard_api::causality::{Chain, EdgeKind, Link, Origin, chain};
use switchyard_api::ids::Seq;
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording::vocabulary::injected_bug_description;
use switchyard_view::{violation_causes, wording};
use yew::{Html, Properties, classes, component, html, use_memo};

/// Number of steps shown at the start of a long chain, whose middle is collapsed.
const HEAD_STEPS: usize = 8;
/// Number of steps shown at the end of a long chain.
const TAIL_STEPS: usize = 3;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// The page's state, its translations and the callback for commands.
    pub scene: Scene,
    /// The sequence number of the event being explained.
    pub explained: Seq,
}

/// Renders the causes of the event being explained. The causes of an event never change, so they
/// are memoised. A safety violation also shows the "What if ...?" question for the protocol rule
/// that the run deliberately breaks, if any.
#[component]
pub(super) fn CauseChain(props: &Props) -> Html {
    let Props { scene, explained } = props;
    let explained = *explained;
    let frame = &scene.frame;
    let causal_chain =
        use_memo((frame.run_id, frame.branch, explained), |_| chain(&frame.session(), explained));
    let violation_steps = use_memo((frame.run_id, frame.branch, explained), |_| {
        violation_causes::explain_violation(&frame.trace(), explained)
    });
    let Some(causal_chain) = causal_chain.as_ref() else { return html! {} };
    html! {
        <section class="question" data-testid="why-chain" aria-label={scene.translate(Text::CausalChainTitle)}>
            <h3 aria-level="2">{ scene.translate(Text::CausalChainTitle) }</h3>
            if let Some(steps) = &*violation_steps {
                if let Some(rule) = injected_bug_description(&frame.view, scene.ui.lang) { <p data-testid="why-mistake">{ scene.translate_with(Text::CausalChainDeliberateBug, &[rule]) }</p> }
                <ol class="thread" data-testid="why-story">{ for steps.iter().map(|seq| cause_row(scene, EdgeKind::Cause, *seq, false)) }</ol>
                <details><summary>{ scene.translate(Text::CausalChainAllMessages) }</summary>{ cause_chain(scene, causal_chain) }</details>
            } else {
                { explained_event_card(scene, explained) }
                { cause_chain(scene, causal_chain) }
            }
        </section>
    }
}

/// Renders the event being explained: its card if it is a decision, and otherwise its description.
fn explained_event_card(scene: &Scene, explained: Seq) -> Html {
    let card = decision_card::card(scene, explained);
    if card != html! {} {
        return card;
    }
    let session = scene.frame.session();
    let Some(event) = session.trace().get(explained) else { return html! {} };
    html! {
        <article class={classes!("why", (scene.ui.selected_event == Some(explained)).then_some("picked"))}>
            <h4 aria-level="3">{ wording::sentence(&scene.frame, scene.ui.lang, event) }</h4>
            <p class="source">
                <button class="link" onclick={scene.command_callback(Command::VisitCause(explained))}>{ format!("{} · {explained}", format_time(event.at)) }</button>
            </p>
        </article>
    }
}

fn cause_chain(scene: &Scene, chain: &Chain) -> Html {
    // Each link stores in `how` its relation to the next (earlier) link, and that relation labels
    // the earlier one.
    let steps: Vec<(EdgeKind, &Link)> = chain
        .links
        .iter()
        .zip(chain.links.iter().skip(1))
        .map(|(later, link)| (later.how, link))
        .collect();
    // `beside` is a contributing cause off the main chain.
    let side_cause = chain.links.first().and_then(|link| link.contributing);

    // Folding a single step would save no space.
    let hidden = steps.len().saturating_sub(HEAD_STEPS + TAIL_STEPS);
    let (head, rest) =
        if hidden > 1 { steps.split_at(HEAD_STEPS) } else { steps.split_at(steps.len()) };
    let (middle, tail) = rest.split_at(rest.len().saturating_sub(TAIL_STEPS));

    html! {
        <ol class="thread">
            { for side_cause.map(|side_cause| side_cause_row(scene, side_cause)) }
            { for head.iter().map(|(edge_kind, link)| step(scene, *edge_kind, link)) }
            if !middle.is_empty() {
                <li class="more">
                    <details>
                        <summary>{ scene.translate_with(Text::CausalChainMoreSteps, &[&middle.len().to_string()]) }</summary>
                        <ol class="thread">{ for middle.iter().map(|(edge_kind, link)| step(scene, *edge_kind, link)) }</ol>
                    </details>
                </li>
            }
            { for tail.iter().map(|(edge_kind, link)| step(scene, *edge_kind, link)) }
            <li class="origin" data-testid="origin" data-origin={format!("{:?}", chain.origin).to_lowercase()}>{ scene.translate(origin_text(chain.origin)) }</li>
        </ol>
    }
}

fn step(scene: &Scene, edge_kind: EdgeKind, link: &Link) -> Html {
    html! { <>{ cause_row(scene, edge_kind, link.seq, false) }{ for link.contributing.map(|side_cause| side_cause_row(scene, side_cause)) }</> }
}

/// Renders a contributing event that the chain does not follow further.
fn side_cause_row(scene: &Scene, (edge_kind, seq): (EdgeKind, Seq)) -> Html {
    cause_row(scene, edge_kind, seq, true)
}

fn cause_row(scene: &Scene, edge_kind: EdgeKind, seq: Seq, is_side_cause: bool) -> Html {
    let session = scene.frame.session();
    let Some(event) = session.trace().get(seq) else { return html! {} };
    let is_selected = scene.ui.selected_event == Some(seq);
    let request = if is_side_cause { Command::ExplainEvent(seq) } else { Command::VisitCause(seq) };
    html! {
        <li key={format!("{}{is_side_cause}", seq.0)} class={classes!(is_side_cause.then_some("beside"), is_selected.then_some("picked"))} data-testid={if is_side_cause { "cause-beside" } else { "cause" }}>
            <button onclick={scene.command_callback(request)} aria-current={is_selected.then_some("step")}>
                if edge_kind != EdgeKind::Cause { <small>{ edge_label(scene.ui.lang, edge_kind) }</small> }
                <span><time>{ format_time(event.at) }</time>{ wording::sentence(&scene.frame, scene.ui.lang, event) }</span>
            </button>
        </li>
    }
}

/// Returns a short label for the kind of causal relation between two events.
pub fn edge_label(lang: Lang, edge_kind: EdgeKind) -> &'static str {
    lang.translate(match edge_kind {
        EdgeKind::Cause => Text::CausalLinkCause,
        // The previous event of the same task or container.
        EdgeKind::Before => Text::CausalLinkBefore,
        EdgeKind::Room => Text::CausalLinkResourcesFreed,
        // The event has recurred periodically since the earlier one.
        EdgeKind::Since => Text::CausalLinkSince,
        EdgeKind::Again => Text::CausalLinkRetry,
        EdgeKind::Timer => Text::CausalLinkTimer,
        // A timer expired because messages stopped arriving.
        EdgeKind::Silence => Text::CausalLinkSilence,
        EdgeKind::LastHeard => Text::CausalLinkLastHeard,
        // An election timed out without a winner.
        EdgeKind::Undecided => Text::CausalLinkUndecided,
        // The earlier event prevented the delivery of a message.
        EdgeKind::Obstacle => Text::CausalLinkObstacle,
    })
}

/// Returns the label for the root of a chain. `Hand` is a user's manual input, and `Forgotten`
/// means that the trace has discarded the earlier events.
fn origin_text(origin: Origin) -> Text {
    match origin {
        Origin::Workload => Text::OriginWorkload,
        Origin::Hand => Text::OriginManual,
        Origin::Script => Text::OriginScript,
        Origin::Fault => Text::OriginFault,
        Origin::Start => Text::OriginStart,
        Origin::Forgotten => Text::OriginDiscarded,
    }
}
