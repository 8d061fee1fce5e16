//! The system as a whole, its gateway, and its control plane.

use super::parts::{action_buttons, heading};
use super::policies::policies;
use super::resilience;
use super::scale::Scale;
use super::submit::SubmitForm;
use crate::state::{Command, Scene};
use crate::widgets::glossary::term;
use crate::widgets::headline::whole_summary;
use std::collections::BTreeMap;
use switchyard::clock::Time;
use switchyard::scenario::Input;
use switchyard::subject::PictureKind;
use switchyard::trace::{Invariant, Site};
use switchyard::view::{ClassView, MessageView};
use switchyard_picture::text::{Text, scenario_title};
use switchyard_picture::wording::vocabulary::profile;
use switchyard_picture::wording::{broken_assumptions, describe_violation, invariant_text, message_name, site_name};
use switchyard_picture::{library, numbers};
use yew::{Html, html};

/// Nothing is selected: the scenario, where tasks stand, the policies, and what can be done.
pub(super) fn system(scene: &Scene) -> Html {
    let lang = scene.ui.lang;
    let key = scene.ui.builtin_index.and_then(|place| library::builtins().nth(place)).map_or("", |(key, _)| key);
    let title = scenario_title(lang, key).map_or_else(|| scene.frame.session().scenario().title.clone(), str::to_owned);
    let summary = whole_summary(scene);
    let title = if title.is_empty() { scene.translate(Text::System).to_owned() } else { title };
    let summary = if summary.is_empty() { scene.translate(Text::SystemHint).to_owned() } else { summary };
    let view = &scene.frame.view;
    let works = has_work(scene);
    html! {
        <>
            { heading(&title, &summary) }
            if !view.services.is_empty() { { containers(scene) } }
            if works { { tally(scene) } }
            { invariants(scene) }
            { messages(scene) }
            if works { { policies(scene) }{ resilience::section(scene) } }
            { actions(scene) }
            if let Some(workers) = scene.ui.scaled_workers { <Scale scene={scene.clone()} {workers} /> }
            { fingerprint(scene) }
        </>
    }
}

/// False for a control plane by itself and for containers alone: they have no tasks, and nothing to order any by.
fn has_work(scene: &Scene) -> bool {
    let view = &scene.frame.view;
    !view.classes.is_empty() || !view.workers.is_empty() && view.services.is_empty()
}

/// What tells two runs apart. Only while time stands still: it changes with every event.
fn fingerprint(scene: &Scene) -> Html {
    let said = if scene.frame.playing {
        html! { <p class="soft">{ scene.translate(Text::FingerprintPaused) }</p> }
    } else {
        let value = format!("{:016x}", scene.frame.session().fingerprint().value());
        html! {
            <p class="fingerprint"><code data-testid="fingerprint">{ value }</code>
                <small>{ scene.translate(Text::FingerprintHint) }</small></p>
        }
    };
    html! { <section><h3>{ scene.translate(Text::Fingerprint) }</h3>{ said }</section> }
}

/// The gateway.
pub(super) fn gateway(scene: &Scene) -> Html {
    html! {
        <>
            { heading(scene.translate(Text::GatewayTitle), scene.translate(Text::GatewayHint)) }
            { action_buttons(scene, &["isolate", "impair", "heal"]) }
            { policies(scene) }
            { actions(scene) }
        </>
    }
}

/// The control plane.
pub(super) fn control(scene: &Scene) -> Html {
    html! {
        <>
            { heading(scene.translate(Text::ControlPlane), scene.translate(Text::ControlHint)) }
            if !scene.frame.view.services.is_empty() { { containers(scene) } }
            if has_work(scene) {
                { tally(scene) }
                { policies(scene) }
            }
        </>
    }
}

fn actions(scene: &Scene) -> Html {
    let shown = |class: &ClassView| (class.name.clone(), scene.frame.class_name(scene.ui.lang, class.id));
    let classes: Vec<_> = scene.frame.view.classes.iter().map(shown).collect();
    html! {
        <section>
            <h3>{ scene.translate(Text::Actions) }</h3>
            { action_buttons(scene, if scene.frame.view.control.is_empty() { &["add-worker"] } else { CONTROL_VERBS }) }
            if !classes.is_empty() {
                <h3>{ scene.translate(Text::SubmitTasks) }</h3>
                <SubmitForm {classes} lang={scene.ui.lang} emit={scene.emit.clone()} />
            }
        </section>
    }
}

/// The most messages that are listed.
const MESSAGES_MAX: usize = 16;

/// The most of one way, from one site to another.
const LINK_MESSAGES_MAX: usize = 3;

/// What can be done to a replicated control plane as a whole.
const CONTROL_VERBS: &[&str] = &[
    "crash-leader",
    "halves",
    "heal",
    "split-vote",
    "align-timers",
    "spread-timers",
    "add-control",
    "add-worker",
    "protocols",
];

/// What is checked after every step of a replicated control plane, and whether it holds.
fn invariants(scene: &Scene) -> Html {
    if scene.frame.view.control.is_empty() {
        return html! {};
    }
    let view = &scene.frame.view;
    let broken = view.broken.map(|violation| violation.invariant);
    let lang = scene.ui.lang;
    let said = view.broken.map(|violation| describe_violation(&scene.frame, lang, &violation));
    let own = profile(view).map_or(&[][..], |profile| profile.promises);
    // Single-decree Paxos has no leader and no log.
    let is_of_leaders =
        |promise: &Invariant| matches!(promise, Invariant::ElectionSafety | Invariant::LeaderAppendOnly);
    let applies = |promise: &Invariant| {
        scene.frame.picture_kind != PictureKind::Paxos || !is_of_leaders(promise) || broken == Some(*promise)
    };
    let is_made =
        |promise: &Invariant| Invariant::COMMON.contains(promise) && applies(promise) || own.contains(promise);
    let excuses = if broken.is_some() { broken_assumptions(&scene.frame, lang) } else { Vec::new() };
    html! {
        <section>
            <h3>{ scene.translate(Text::Promises) }</h3>
            <ul class="promises" data-testid="promises">
                { for Invariant::ALL.into_iter().filter(is_made).map(|invariant| {
                    let (class, sign, state) = match broken == Some(invariant) {
                        true => ("broken", "✕", Text::PromiseBroken),
                        false => ("holds", "✓", Text::PromiseHolds),
                    };
                    html! {
                        <li class={class} title={scene.translate(state)}>
                            <span aria-hidden="true">{ sign }</span>{ scene.translate(invariant_text(invariant)) }
                            <span class="unseen">{ scene.translate(state) }</span>
                        </li>
                    }
                }) }
            </ul>
            if let Some(said) = said {
                <p class="breach" data-testid="breach">
                    { said }{ lang.translate(Text::FullStop) }{ for excuses.iter().map(|excuse| format!(" {excuse}")) }
                    if let Some(at) = view.broken_at {
                        { " " }<button class="link" onclick={scene.on(Command::ExplainEvent(at))}>{ scene.translate(Text::BreachSee) }</button>
                    }
                </p>
            }
        </section>
    }
}

/// What is on its way, to be meddled with. Only while time stands still: otherwise it is gone before it can be read.
/// Of a way with many messages the first few are listed, so that no way hides the others.
fn messages(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let mut ways: BTreeMap<(Site, Site), usize> = BTreeMap::new();
    let mut first = |message: &&MessageView| {
        let count = ways.entry((message.from, message.to)).or_default();
        *count += 1;
        *count <= LINK_MESSAGES_MAX
    };
    let alive = || view.messages.iter().filter(|message| !message.lost);
    let shown: Vec<_> = alive().filter(&mut first).take(MESSAGES_MAX).collect();
    let more = alive().count() - shown.len();
    if scene.frame.playing || shown.is_empty() {
        return html! {};
    }
    let lang = scene.ui.lang;
    let name = |at: Site| site_name(&scene.frame, lang, at);
    let verb = |input: Input, text: Text, about: &str| {
        let label = format!("{} · {about}", scene.translate(text));
        html! { <button class="link" aria-label={label} onclick={scene.on(Command::ApplyInput(input))}>{ scene.translate(text) }</button> }
    };
    html! {
        <section data-testid="messages">
            <h3>{ scene.translate(Text::OnTheWay) }</h3>
            <ul class="flights">
                { for shown.into_iter().map(|message| {
                    let task = message.task.map_or_else(String::new, |(task, _)| format!(" {}", scene.frame.task_name(task)));
                    let held = if message.due == Time::NEVER { scene.translate(Text::IsHeld) } else { "" };
                    let (what, from, to) = (message_name(lang, message.what), name(message.from), name(message.to));
                    let about = format!("{what}{task} {from} → {to}{held}");
                    html! {
                        <li key={message.id.0}>
                            <span>{ &about }</span>
                            { verb(Input::Drop(message.id.0), Text::DropIt, &about) }
                            { verb(Input::Hold(message.id.0), Text::HoldIt, &about) }
                            { verb(Input::Deliver(message.id.0), Text::DeliverIt, &about) }
                        </li>
                    }
                }) }
            </ul>
            if more > 0 { <p class="soft">{ scene.fill(Text::AndMore, &[&more.to_string()]) }</p> }
        </section>
    }
}

/// Where containers stand, and what can be done to all of them.
fn containers(scene: &Scene) -> Html {
    let tally = &scene.frame.view.container_tally;
    let lines = [
        ("desired", Text::CtDesired, tally.desired),
        ("ready", Text::CsReady, tally.ready),
        ("completed", Text::Completed, tally.completed),
        ("failed", Text::CsFailed, tally.failed),
        ("pending", Text::CsPending, tally.pending),
        ("restarts", Text::RestartsRow, tally.restarts),
        ("displaced", Text::CtDisplaced, tally.displaced),
        ("evicted", Text::CtEvicted, tally.evicted),
    ];
    html! {
        <section>
            <h3>{ scene.translate(Text::Containers) }</h3>
            <dl class="facts tally">
                { for lines.map(|(key, name, count)| html! {
                    <div key={key}><dt>{ term(scene, name) }</dt><dd data-testid={format!("containers-{key}")}>{ count }</dd></div>
                }) }
            </dl>
            { action_buttons(scene, &["services-down", "services-up"]) }
        </section>
    }
}

/// Where tasks stand.
fn tally(scene: &Scene) -> Html {
    let tally = &scene.frame.view.tally;
    let session = scene.frame.session();
    let cancelled = session.world().cancelled();
    let unavailable = session.world().unavailable();
    let lines = [
        ("arrived", Text::Arrived, tally.arrived),
        ("submitting", Text::Submitting, tally.submitting),
        ("waiting", Text::Waiting, tally.waiting),
        ("running", Text::Running, tally.running),
        ("completed", Text::Completed, tally.completed),
        ("cancelled", Text::Cancelled, cancelled),
        ("rejected", Text::Rejected, tally.rejected.saturating_sub(cancelled)),
        ("requeued", Text::Requeued, tally.requeued),
        ("fenced", Text::Fenced, tally.fenced),
        ("moved", Text::Moved, tally.moved),
    ];
    html! {
        <section>
            <h3>{ scene.translate(Text::Tasks) }</h3>
            <dl class="facts tally">
                { for lines.map(|(key, name, count)| html! {
                    <div key={key}><dt>{ scene.translate(name) }</dt><dd data-testid={format!("tally-{key}")}>{ count }</dd></div>
                }) }
                if !scene.frame.view.control.is_empty() {
                    <div><dt>{ scene.translate(Text::Unavailable) }</dt><dd data-testid="unavailable">{ numbers::format_duration(unavailable) }</dd></div>
                }
            </dl>
        </section>
    }
}
