//! The causal chain of an event: its decision, and links to its causes back to an input.
//!
//! The thread stays while a reader walks along it: a step moves the moment and the selection, not the question.

use super::why;
use crate::state::{Command, Scene};
use switchyard::causality::{Chain, EdgeKind, Link, Origin, chain};
use switchyard::ids::Seq;
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::wording::vocabulary::mistake_question;
use switchyard_picture::{causes, wording};
use yew::{Html, Properties, classes, component, html, use_memo};

/// So many steps are shown at the beginning and at the end of a long thread; the others unfold.
const HEAD_STEPS: usize = 8;
const TAIL_STEPS: usize = 3;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub scene: Scene,
    /// The event that is asked about.
    pub asked: Seq,
}

/// The question that was asked last: why the picked event happened. What led to an event never changes, so it is looked up
/// once.
#[component]
pub(super) fn CauseChain(props: &Props) -> Html {
    let Props { scene, asked } = props;
    let asked = *asked;
    let frame = &scene.frame;
    let found = use_memo((frame.run_id, frame.branch, asked), |_| chain(&frame.session(), asked));
    let story = use_memo((frame.run_id, frame.branch, asked), |_| causes::of_violation(&frame.trace(), asked));
    let Some(found) = found.as_ref() else { return html! {} };
    html! {
        <section class="question" data-testid="why-chain" aria-label={scene.translate(Text::WhyChain)}>
            <h3 aria-level="2">{ scene.translate(Text::WhyChain) }</h3>
            if let Some(steps) = &*story {
                if let Some(rule) = mistake_question(&frame.view, scene.ui.lang) { <p data-testid="why-mistake">{ scene.fill(Text::ChainMistake, &[rule]) }</p> }
                <ol class="thread" data-testid="why-story">{ for steps.iter().map(|seq| line(scene, EdgeKind::Cause, *seq, false)) }</ol>
                <details><summary>{ scene.translate(Text::ChainWhole) }</summary>{ cause_chain(scene, found) }</details>
            } else {
                { event(scene, asked) }
                { cause_chain(scene, found) }
            }
        </section>
    }
}

/// The event that is asked about: its card when it is a decision, else its sentence.
fn event(scene: &Scene, asked: Seq) -> Html {
    let card = why::card(scene, asked);
    if card != html! {} {
        return card;
    }
    let session = scene.frame.session();
    let Some(event) = session.trace().get(asked) else { return html! {} };
    html! {
        <article class={classes!("why", (scene.ui.selected_event == Some(asked)).then_some("picked"))}>
            <h4 aria-level="3">{ wording::sentence(&scene.frame, scene.ui.lang, event) }</h4>
            <p class="source">
                <button class="link" onclick={scene.on(Command::VisitCause(asked))}>{ format!("{} · {asked}", format_time(event.at)) }</button>
            </p>
        </article>
    }
}

fn cause_chain(scene: &Scene, chain: &Chain) -> Html {
    // How a link follows stands before the one it follows from.
    let steps: Vec<(EdgeKind, &Link)> =
        chain.links.iter().zip(chain.links.iter().skip(1)).map(|(later, link)| (later.how, link)).collect();
    let beside = chain.links.first().and_then(|link| link.beside);
    let hidden = steps.len().saturating_sub(HEAD_STEPS + TAIL_STEPS);
    let (head, rest) = if hidden > 1 { steps.split_at(HEAD_STEPS) } else { steps.split_at(steps.len()) };
    let (middle, tail) = rest.split_at(rest.len().saturating_sub(TAIL_STEPS));
    html! {
        <ol class="thread">
            { for beside.map(|beside| aside(scene, beside)) }
            { for head.iter().map(|(how, link)| step(scene, *how, link)) }
            if !middle.is_empty() {
                <li class="more">
                    <details>
                        <summary>{ scene.fill(Text::ChainMore, &[&middle.len().to_string()]) }</summary>
                        <ol class="thread">{ for middle.iter().map(|(how, link)| step(scene, *how, link)) }</ol>
                    </details>
                </li>
            }
            { for tail.iter().map(|(how, link)| step(scene, *how, link)) }
            <li class="origin" data-testid="origin" data-origin={format!("{:?}", chain.origin).to_lowercase()}>{ scene.translate(origin_text(chain.origin)) }</li>
        </ol>
    }
}

fn step(scene: &Scene, how: EdgeKind, link: &Link) -> Html {
    html! { <>{ line(scene, how, link.seq, false) }{ for link.beside.map(|beside| aside(scene, beside)) }</> }
}

/// What belongs to a reason, and is not followed.
fn aside(scene: &Scene, (how, seq): (EdgeKind, Seq)) -> Html {
    line(scene, how, seq, true)
}

fn line(scene: &Scene, how: EdgeKind, seq: Seq, beside: bool) -> Html {
    let session = scene.frame.session();
    let Some(event) = session.trace().get(seq) else { return html! {} };
    let here = scene.ui.selected_event == Some(seq);
    let request = if beside { Command::ExplainEvent(seq) } else { Command::VisitCause(seq) };
    html! {
        <li key={format!("{}{beside}", seq.0)} class={classes!(beside.then_some("beside"), here.then_some("picked"))} data-testid={if beside { "cause-beside" } else { "cause" }}>
            <button onclick={scene.on(request)} aria-current={here.then_some("step")}>
                if how != EdgeKind::Cause { <small>{ edge_label(scene.ui.lang, how) }</small> }
                <span><time>{ format_time(event.at) }</time>{ wording::sentence(&scene.frame, scene.ui.lang, event) }</span>
            </button>
        </li>
    }
}

/// How a thing follows from another, in a word or two.
pub fn edge_label(lang: Lang, how: EdgeKind) -> &'static str {
    lang.translate(match how {
        EdgeKind::Cause => Text::HowCause,
        EdgeKind::Before => Text::HowBefore,
        EdgeKind::Room => Text::HowRoom,
        EdgeKind::Since => Text::HowSince,
        EdgeKind::Again => Text::HowAgain,
        EdgeKind::Timer => Text::HowTimer,
        EdgeKind::Silence => Text::HowSilence,
        EdgeKind::LastHeard => Text::HowLastHeard,
        EdgeKind::Undecided => Text::HowUndecided,
        EdgeKind::Obstacle => Text::HowObstacle,
    })
}

fn origin_text(origin: Origin) -> Text {
    match origin {
        Origin::Workload => Text::OriginWorkload,
        Origin::Hand => Text::OriginHand,
        Origin::Script => Text::OriginScript,
        Origin::Fault => Text::OriginFault,
        Origin::Start => Text::OriginStart,
        Origin::Forgotten => Text::OriginForgotten,
    }
}
