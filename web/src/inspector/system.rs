//! The inspectors (details panels) of the whole system, the gateway (where clients submit tasks)
//! and the control plane.

use super::parts::{action_buttons, heading};
use super::policies::policy_section;
use super::resilience;
use super::scale::Scale;
use super::submit::SubmitForm;
use crate::state::{Command, Scene};
use crate::widgets::glossary::glossary_term;
use crate::widgets::headline::full_scenario_summary;
use std::collections::BTreeMap;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Input;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{Invariant, Site};
use switchyard_api::view::{ClassView, MessageView};
use switchyard_view::text::{Text, scenario_title};
use switchyard_view::wording::message::message_name_from;
use switchyard_view::wording::vocabulary::protocol_profile;
use switchyard_view::wording::{
    describe_disk_faults, describe_violation, invariant_text, site_name,
};
use switchyard_view::{library, numbers};
use yew::{Html, html};

/// Renders the inspector when nothing is selected: the scenario, the task counts, the policies and
/// the available actions.
pub(super) fn system(scene: &Scene) -> Html {
    let lang = scene.ui.lang;
    let key = scene
        .ui
        .builtin_index
        .and_then(|index| library::builtins().nth(index))
        .map_or("", |(key, _)| key);
    let title = scenario_title(lang, key)
        .map_or_else(|| scene.frame.session().model().title.to_owned(), str::to_owned);
    let summary = full_scenario_summary(scene);
    let title = if title.is_empty() { scene.translate(Text::System).to_owned() } else { title };
    let summary =
        if summary.is_empty() { scene.translate(Text::SystemHint).to_owned() } else { summary };

    let view = &scene.frame.view;
    let has_tasks = can_have_tasks(scene);
    html! {
        <>
            { heading(&title, &summary) }
            if !view.services.is_empty() { { containers(scene) } }
            if has_tasks { { task_counts_section(scene) } }
            { invariants(scene) }
            { messages(scene) }
            if has_tasks { { policy_section(scene) }{ resilience::section(scene) } }
            { actions(scene) }
            // The default scenario has a slider for its number of workers.
            if let Some(workers) = scene.ui.scaled_workers { <Scale scene={scene.clone()} {workers} /> }
            { fingerprint(scene) }
        </>
    }
}

/// Returns whether the scenario can have tasks. A scenario with only a control plane or only
/// containers has neither tasks nor scheduling policies for them.
fn can_have_tasks(scene: &Scene) -> bool {
    let view = &scene.frame.view;
    let has_task_classes = !view.classes.is_empty();
    has_task_classes || !view.workers.is_empty() && view.services.is_empty()
}

/// Renders the run's fingerprint, a hash that distinguishes runs. The value is only shown while
/// paused, because it changes with every event.
fn fingerprint(scene: &Scene) -> Html {
    let content = if scene.frame.playing {
        html! { <p class="soft">{ scene.translate(Text::FingerprintPaused) }</p> }
    } else {
        let value = format!("{:016x}", scene.frame.session().fingerprint().value());
        html! {
            <p class="fingerprint"><code data-testid="fingerprint">{ value }</code>
                <small>{ scene.translate(Text::FingerprintHint) }</small></p>
        }
    };
    html! { <section><h3>{ scene.translate(Text::Fingerprint) }</h3>{ content }</section> }
}

/// Renders the inspector for the gateway.
pub(super) fn gateway(scene: &Scene) -> Html {
    html! {
        <>
            { heading(scene.translate(Text::GatewayTitle), scene.translate(Text::GatewayHint)) }
            { action_buttons(scene, &["isolate", "impair", "heal"]) }
            { policy_section(scene) }
            { actions(scene) }
        </>
    }
}

/// Renders the inspector for the control plane.
pub(super) fn control(scene: &Scene) -> Html {
    html! {
        <>
            { heading(scene.translate(Text::ControlPlane), scene.translate(Text::ControlHint)) }
            if !scene.frame.view.services.is_empty() { { containers(scene) } }
            if can_have_tasks(scene) {
                { task_counts_section(scene) }
                { policy_section(scene) }
            }
        </>
    }
}

fn actions(scene: &Scene) -> Html {
    let class_names =
        |class: &ClassView| (class.name.clone(), scene.frame.class_name(scene.ui.lang, class.id));
    let classes: Vec<_> = scene.frame.view.classes.iter().map(class_names).collect();
    html! {
        <section>
            <h3>{ scene.translate(Text::Actions) }</h3>
            { action_buttons(scene, if scene.frame.view.control.is_empty() { &["add-worker"] } else { CONTROL_ACTIONS }) }
            { action_buttons(scene, &["branch-list", "stops"]) }
            if !classes.is_empty() {
                <h3>{ scene.translate(Text::SubmitTasks) }</h3>
                <SubmitForm {classes} lang={scene.ui.lang} emit={scene.emit.clone()} />
            }
        </section>
    }
}

/// Maximum number of in-flight messages listed.
const MESSAGES_MAX: usize = 16;

/// Maximum number of in-flight messages listed for each pair of sender and receiver.
const LINK_MESSAGES_MAX: usize = 3;

/// Keys of the actions on a replicated control plane as a whole.
const CONTROL_ACTIONS: &[&str] = &[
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

/// Renders the invariants that are checked after every step of a replicated control plane, and
/// whether each holds.
fn invariants(scene: &Scene) -> Html {
    if scene.frame.view.control.is_empty() {
        return html! {};
    }

    let view = &scene.frame.view;
    let first_violation = view.violation;
    let lang = scene.ui.lang;
    let violation_text =
        first_violation.map(|violation| describe_violation(&scene.frame, lang, &violation));

    let protocol_invariants = protocol_profile(view).map_or(&[][..], |profile| profile.promises);
    // Single-decree Paxos has no leader and no log.
    let is_about_leaders = |invariant: &Invariant| {
        matches!(invariant, Invariant::ElectionSafety | Invariant::LeaderAppendOnly)
    };
    let applies = |invariant: &Invariant| {
        scene.frame.picture_kind != PictureKind::Paxos || !is_about_leaders(invariant)
    };
    let is_listed = |invariant: &Invariant| {
        Invariant::COMMON.contains(invariant) && applies(invariant)
            || protocol_invariants.contains(invariant)
            || scene.frame.is_violated(*invariant)
    };

    let violated_assumptions = if first_violation.is_some() {
        describe_disk_faults(&scene.frame, lang)
    } else {
        Vec::new()
    };
    html! {
        <section>
            <h3>{ scene.translate(Text::SafetyProperties) }</h3>
            <ul class="promises" data-testid="promises">
                { for Invariant::ALL.into_iter().filter(is_listed).map(|invariant| {
                    let (class, sign, state) = if scene.frame.is_violated(invariant) {
                       ("broken", "✕", Text::InvariantViolated)
                   } else {
                       ("holds", "✓", Text::InvariantHolds)
                   };
                    html! {
                        <li class={class} title={scene.translate(state)}>
                            <span aria-hidden="true">{ sign }</span>{ scene.translate(invariant_text(invariant)) }
                            <span class="unseen">{ scene.translate(state) }</span>
                        </li>
                    }
                }) }
            </ul>
            if let Some(violation_text) = violation_text {
                <p class="breach" data-testid="breach">
                    { violation_text }{ lang.translate(Text::FullStop) }{ for violated_assumptions.iter().map(|assumption| format!(" {assumption}")) }
                    if let Some(violation_event) = view.broken_at {
                        { " " }<button class="link" onclick={scene.command_callback(Command::ExplainEvent(violation_event))}>{ scene.translate(Text::ViolationShowEvent) }</button>
                    }
                </p>
            }
        </section>
    }
}

/// Renders the in-flight messages with buttons to drop, hold or deliver them. They are only shown
/// while paused, because they would otherwise vanish too quickly. Each link is limited to its first
/// few messages, so that a busy link does not hide the others.
fn messages(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let mut counts_by_link: BTreeMap<(Site, Site), usize> = BTreeMap::new();
    let mut is_within_link_limit = |message: &&MessageView| {
        let count = counts_by_link.entry((message.from, message.to)).or_default();
        *count += 1;
        *count <= LINK_MESSAGES_MAX
    };
    let in_flight = || view.messages.iter().filter(|message| !message.lost);
    let shown: Vec<_> = in_flight().filter(&mut is_within_link_limit).take(MESSAGES_MAX).collect();
    let omitted_count = in_flight().count() - shown.len();
    if scene.frame.playing || shown.is_empty() {
        return html! {};
    }

    let lang = scene.ui.lang;
    let name = |at: Site| site_name(&scene.frame, lang, at);
    let action_button = |input: Input, text: Text, description: &str| {
        let label = format!("{} · {description}", scene.translate(text));
        html! { <button class="link" aria-label={label} onclick={scene.command_callback(Command::ApplyInput(input))}>{ scene.translate(text) }</button> }
    };

    html! {
        <section data-testid="messages">
            <h3>{ scene.translate(Text::MessagesInFlight) }</h3>
            <ul class="flights">
                { for shown.into_iter().map(|message| {
                    let task = message.task.map_or_else(String::new, |(task, _)| format!(" {}", scene.frame.task_name(task)));
                    let held = if message.due == Time::NEVER { scene.translate(Text::MessageHeldSuffix) } else { "" };
                    let kind = message_name_from(lang, message.what, message.from);
                   let from = name(message.from);
                   let to = name(message.to);
                    let description = format!("{kind}{task} {from} → {to}{held}");
                    html! {
                        <li key={message.id.0}>
                            <span>{ &description }</span>
                            { action_button(Input::Drop(message.id.0), Text::DropMessage, &description) }
                            { action_button(Input::Hold(message.id.0), Text::HoldMessage, &description) }
                            { action_button(Input::Deliver(message.id.0), Text::DeliverMessage, &description) }
                        </li>
                    }
                }) }
            </ul>
            if omitted_count > 0 { <p class="soft">{ scene.translate_with(Text::AndMore, &[&omitted_count.to_string()]) }</p> }
        </section>
    }
}

/// Renders the container counts by state, and the actions on all services.
fn containers(scene: &Scene) -> Html {
    let tally = &scene.frame.view.container_tally;
    let lines = [
        ("desired", Text::ContainersDesired, tally.desired),
        ("ready", Text::ContainerStateReady, tally.ready),
        ("completed", Text::Completed, tally.completed),
        ("failed", Text::ContainerStateFailed, tally.failed),
        ("pending", Text::ContainerStatePending, tally.pending),
        ("restarts", Text::RestartsRow, tally.restarts),
        ("displaced", Text::ContainersDisplaced, tally.displaced),
        ("evicted", Text::ContainersEvicted, tally.evicted),
    ];
    html! {
        <section>
            <h3>{ scene.translate(Text::Containers) }</h3>
            <dl class="facts tally">
                { for lines.map(|(key, name, count)| html! {
                    <div key={key}><dt>{ glossary_term(scene, name) }</dt><dd data-testid={format!("containers-{key}")}>{ count }</dd></div>
                }) }
            </dl>
            { action_buttons(scene, &["services-down", "services-up"]) }
        </section>
    }
}

/// Renders the task counts by state.
fn task_counts_section(scene: &Scene) -> Html {
    let tally = &scene.frame.view.tally;
    let session = scene.frame.session();
    let cancelled = session.world().cancelled_count();
    let unavailable = session.world().unavailable_time();
    let lines = [
        ("arrived", Text::Arrived, tally.arrived),
        ("submitting", Text::Submitting, tally.submitting),
        ("waiting", Text::Waiting, tally.waiting),
        ("running", Text::Running, tally.running),
        ("completed", Text::Completed, tally.completed),
        ("cancelled", Text::Cancelled, cancelled),
        ("rejected", Text::Rejected, tally.rejected.saturating_sub(cancelled)),
        ("requeued", Text::Requeued, tally.requeued),
        // Messages that were refused because they belong to an outdated attempt.
        ("fenced", Text::Fenced, tally.fenced),
        ("moved", Text::KeysRemapped, tally.moved),
    ];

    html! {
        <section>
            <h3>{ scene.translate(Text::Tasks) }</h3>
            <dl class="facts tally">
                { for lines.map(|(key, name, count)| html! {
                    <div key={key}><dt>{ scene.translate(name) }</dt><dd data-testid={format!("tally-{key}")}>{ count }</dd></div>
                }) }
                if !scene.frame.view.control.is_empty() {
                    <div><dt>{ scene.translate(Text::TimeUnableToCommit) }</dt><dd data-testid="unavailable">{ numbers::format_duration(unavailable) }</dd></div>
                }
            </dl>
        </section>
    }
}
