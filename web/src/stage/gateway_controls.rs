//! The controls in the gateway's card: its two policies, and a burst of tasks.

use crate::browser;
use crate::state::action::{input_command, picture_offers};
use crate::state::{Command, Scene, filter_callback};
use switchyard_api::balance::Balance;
use switchyard_api::place::Place;
use switchyard_api::policy::Policy;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::{Input, Submit};
use switchyard_api::trace::{EventKind, PolicyFamily};
use switchyard_view::frame::Frame;
use switchyard_view::layout::card::workers_in_service;
use switchyard_view::policy_table::PolicyTable;
use switchyard_view::text::Text;
use yew::{Event, Html, html};

/// The number of tasks in a burst for each worker: one to run, and the others to fill its queue.
const BURST_PER_WORKER: u32 = 5;
const BURST_MAX: u32 = 200;

/// Returns whether the card lets the user change a policy.
pub fn offers_policies(scene: &Scene) -> bool {
    scene.frame.side.lane().is_none()
        && families(&scene.frame).into_iter().any(|family| offers(scene, family))
}

/// Renders the controls that the page, the exercise or the embedded figure allows.
pub(super) fn controls(scene: &Scene) -> Html {
    html! {
        <>
            { scene.extras.policy_selectors(scene) }
            { burst_button(scene) }
        </>
    }
}

/// Renders the lists of the policies that the user may change.
pub fn policy_selectors(scene: &Scene) -> Html {
    families(&scene.frame).into_iter().filter_map(|family| selector(scene, family)).collect()
}

/// Returns the family of the policy that chooses a worker, and that of the queues.
fn families(frame: &Frame) -> [PolicyFamily; 2] {
    let uses_balancer = frame.view.place_policy.key == "balancer";
    [if uses_balancer { PolicyFamily::Balance } else { PolicyFamily::Place }, PolicyFamily::Queue]
}

fn input_kind(family: PolicyFamily) -> &'static str {
    match family {
        PolicyFamily::Queue => "set_queue",
        PolicyFamily::Place => "set_place",
        _ => "set_balance",
    }
}

fn offers(scene: &Scene, family: PolicyFamily) -> bool {
    picture_offers(&scene.frame, &scene.ui, input_kind(family))
}

fn selector(scene: &Scene, family: PolicyFamily) -> Option<Html> {
    if !offers(scene, family) {
        return None;
    }
    let view = &scene.frame.view;
    let lang = scene.ui.lang;
    let (label, running, table) = match family {
        PolicyFamily::Queue => {
            let key = view.queue_policy.key;
            (Text::QueueDiscipline, key, PolicyTable::for_family::<Queue>(lang, key)?)
        }
        PolicyFamily::Place => {
            let key = view.place_policy.key;
            (Text::PlacementRule, key, PolicyTable::for_family::<Place>(lang, key)?)
        }
        _ => {
            let key = view.balance_policy.key;
            (Text::Balancer, key, PolicyTable::for_family::<Balance>(lang, key)?)
        }
    };

    let chosen = uncommitted_choice(&scene.frame, family).unwrap_or(running);
    let (_, running_name) = *table.choices.iter().find(|(key, _)| *key == running)?;
    let is_allowed = |key: &str| {
        let exercise = scene.ui.exercise.as_ref();
        exercise.is_none_or(|it| it.assignment.exercise().policies.allows(family, key))
    };
    // The list shows the scenario's own policy, even if an exercise does not let anyone return to it.
    let listed = table.choices.iter().filter(|(key, _)| *key == chosen || is_allowed(key));
    let onchange = filter_callback(&scene.emit, move |event: Event| {
        let key = browser::selected_value(&event)?;
        Some(Command::ApplyInput(match family {
            PolicyFamily::Queue => Input::SetQueue(Policy::new(&key)?),
            PolicyFamily::Place => Input::SetPlace(Policy::new(&key)?),
            _ => Input::SetBalance(Policy::new(&key)?),
        }))
    });
    Some(html! {
        <label class="field">
            <span>{ scene.translate(label) }</span>
            <select data-testid={format!("card-{}", input_kind(family))} {onchange}>
                { for listed.map(|(key, name)| html! {
                    <option key={*key} value={*key} selected={*key == chosen} disabled={!is_allowed(key)}>{ *name }</option>
                }) }
            </select>
            if chosen != running {
                <small role="status">{ scene.translate_with(Text::PolicyAwaitsCommit, &[running_name]) }</small>
            }
        </label>
    })
}

/// Returns the key of the policy that the user has chosen last, until the control plane has
/// committed a change in its `family`.
fn uncommitted_choice(frame: &Frame, family: PolicyFamily) -> Option<&'static str> {
    let session = frame.session();
    let mut past = session.inputs().iter().rev().filter(|step| step.at <= frame.view.now);
    let (at, key) = past.find_map(|step| match (&step.input, family) {
        (Input::SetQueue(policy), PolicyFamily::Queue) => Some((step.at, policy.key())),
        (Input::SetPlace(policy), PolicyFamily::Place) => Some((step.at, policy.key())),
        (Input::SetBalance(policy), PolicyFamily::Balance) => Some((step.at, policy.key())),
        _ => None,
    })?;

    let trace = session.trace();
    let events = trace.since(trace.first_seq_at_or_after(at));
    let is_committed = events.take_while(|event| event.seq < frame.view.next).any(|event| {
        matches!(event.kind, EventKind::PolicyChanged { family: changed, .. } if changed == family)
    });
    (!is_committed).then_some(key)
}

fn burst_button(scene: &Scene) -> Option<Html> {
    let frame = &scene.frame;
    if !picture_offers(frame, &scene.ui, "submit") {
        return None;
    }
    let Input::Submit(task) = frame.session().task_input()? else { return None };
    // An exercise accepts only one task at a time.
    let (count, label) = if scene.ui.exercise.is_some() {
        (1, Text::SendTask)
    } else {
        let worker_count = workers_in_service(&frame.view).count() as u32;
        ((BURST_PER_WORKER * worker_count).min(BURST_MAX), Text::SendBurst)
    };
    let burst = Input::Submit(Submit { count, ..task });
    let onclick = scene.command_callback(input_command(frame, scene.ui.lang, burst).ok()?);
    Some(html! {
        <button class="plain boxed" data-testid="card-burst" {onclick}>
            { scene.translate_with(label, &[&count.to_string()]) }
        </button>
    })
}
