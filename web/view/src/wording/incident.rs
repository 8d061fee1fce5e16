//! Describes resilience events as sentences, and names the policy behind each.

use super::{fill_text, job, scaling, site_name};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_trimmed};
use crate::text::{Lang, Text, policy_name};
use switchyard_api::admit::Admit;
use switchyard_api::failure::Failure;
use switchyard_api::guard::{Circuit, Guard};
use switchyard_api::heal::{Heal, Remedy};
use switchyard_api::policy::Family;
use switchyard_api::trace::{ReconfiguredPart, ResilienceEvent, ResilienceMessage, Site};

/// Describes an `incident` that occurred at `site` (a client, gateway or node). Names come from
/// `frame`, a snapshot of the run.
pub fn describe_incident(
    frame: &Frame,
    lang: Lang,
    site: Site,
    incident: ResilienceEvent,
) -> String {
    let location = site_name(frame, lang, site);
    let explain = |reason| {
        let [_, explanation] = failure_label_and_explanation(reason);
        lang.translate(explanation)
    };
    let alarm_name = |index: u16| {
        frame
            .session()
            .model()
            .alarms
            .get(usize::from(index))
            .map(|alarm| alarm.name.clone())
            .unwrap_or_default()
    };
    let fill = |text, values: &[&dyn ToString]| fill_text(lang, text, values);

    match incident {
        ResilienceEvent::RequestStarted { request, .. } => {
            fill(Text::EventRequest, &[&request, &location])
        }
        // A guard, which is a client-side policy such as a concurrency limit, holds the request
        // back.
        ResilienceEvent::RequestHeld { request, .. } => fill(Text::EventRequestHeld, &[&request]),
        ResilienceEvent::RequestRetried { request, attempt, hedged } => {
            fill(if hedged { Text::EventHedged } else { Text::EventRetried }, &[&request, &attempt])
        }
        ResilienceEvent::AttemptFailed { request, reason, .. } => {
            fill(Text::EventAttemptFailed, &[&request, &explain(reason)])
        }
        ResilienceEvent::RequestAnswered { request, latency, .. } => {
            fill(Text::EventAnswered, &[&request, &format_duration(latency)])
        }
        ResilienceEvent::RequestFailed { request, reason, .. } => {
            fill(Text::EventRequestFailed, &[&request, &explain(reason)])
        }
        ResilienceEvent::WorkWasted { task, work } => {
            fill(Text::EventWasted, &[&frame.task_name(task), &format_duration(work)])
        }
        ResilienceEvent::TaskDropped { task, reason, queue, .. } => {
            fill(Text::EventTaskDropped, &[&frame.task_name(task), &queue, &explain(reason)])
        }
        ResilienceEvent::CircuitChanged { state, .. } => {
            fill(Text::EventCircuit, &[&location, &lang.translate(circuit_text(state))])
        }
        ResilienceEvent::NodeSuspected { node } => {
            fill(Text::EventSuspected, &[&location, &frame.node_name(node)])
        }
        ResilienceEvent::SuspicionRefuted { incarnation } => {
            fill(Text::EventRefuted, &[&location, &incarnation])
        }
        ResilienceEvent::FailurePredicted { after, .. } => {
            fill(Text::EventPredicted, &[&location, &format_duration(after)])
        }
        ResilienceEvent::Healed { remedy, .. } => remedy_sentence(frame, lang, remedy),
        ResilienceEvent::AlarmFired { alarm, value } => {
            // The event stores the value in thousandths.
            fill(
                Text::EventAlarm,
                &[&alarm_name(alarm), &format_trimmed(f64::from(value) / 1e3, 3)],
            )
        }
        ResilienceEvent::AlarmResolved { alarm } => {
            fill(Text::EventAlarmOver, &[&alarm_name(alarm)])
        }
        // One common cause takes down several redundant units.
        ResilienceEvent::CommonFailure { units } => fill(Text::EventCommonFailure, &[&units]),
        ResilienceEvent::TookOver { lost, .. } => fill(
            if lost.is_zero() { Text::EventTookOver } else { Text::EventTookOverLost },
            &[&location, &format_duration(lost)],
        ),
        ResilienceEvent::OutageBegan { serving, needed } => {
            fill(Text::EventOutage, &[&serving, &needed])
        }
        ResilienceEvent::OutageEnded { length: span } => {
            fill(Text::EventOutageOver, &[&format_duration(span)])
        }
        ResilienceEvent::Reconfigured { part } => {
            fill(Text::EventReconfigured, &[&lang.translate(part_text(part))])
        }
        ResilienceEvent::Batch(job_event) => {
            job::describe_job_event(frame, lang, &location, job_event)
        }
        ResilienceEvent::Elastic(scaling_event) => {
            scaling::sentence(frame, lang, &location, scaling_event)
        }
    }
}

/// Describes the action that a self-healing policy took.
fn remedy_sentence(frame: &Frame, lang: Lang, remedy: Remedy) -> String {
    let describe = |text, node, detail: &dyn ToString| {
        fill_text(lang, text, &[&frame.node_name(node), detail])
    };
    match remedy {
        Remedy::Restart { node, after } => {
            describe(Text::EventHealRestart, node, &format_duration(after))
        }
        Remedy::Replace { node } => describe(Text::EventHealReplace, node, &""),
        Remedy::Migrate { node, tasks } => describe(Text::EventHealMigrate, node, &tasks),
        Remedy::Eject { node, length: span } => {
            describe(Text::EventHealEject, node, &format_duration(span))
        }
        // `Return` ends an ejection.
        Remedy::Return { node } | Remedy::Uncordon { node } => {
            describe(Text::EventHealReturn, node, &"")
        }
        Remedy::Drain { node } => describe(Text::EventHealDrain, node, &""),
        // The policy left the node alone, because its budget is spent.
        Remedy::Withheld { node } => describe(Text::EventHealWithheld, node, &""),
        Remedy::Quarantine { task, times } => {
            fill_text(lang, Text::EventHealQuarantine, &[&frame.task_name(task), &times])
        }
        // A new balancer places this share of the tasks, as a canary.
        Remedy::Trial { percent } => fill_text(lang, Text::EventHealTrial, &[&percent]),
        Remedy::Promote { canary, baseline } => lang.translate_with(
            Text::EventHealPromote,
            &[&format_duration(canary), &format_duration(baseline)],
        ),
        Remedy::RollBack { canary, baseline } => lang.translate_with(
            Text::EventHealRollBack,
            &[&format_duration(canary), &format_duration(baseline)],
        ),
    }
}

/// Returns the name and literature source of the policy that caused `incident`, if any.
pub fn policy_name_and_source(lang: Lang, incident: ResilienceEvent) -> Option<[&'static str; 2]> {
    fn name_and_source<F: Family>(lang: Lang, index: u8) -> Option<[&'static str; 2]> {
        F::entry_at(index.into()).map(|entry| [policy_name::<F>(lang, entry), entry.source])
    }
    // `guard`, `admit` and `heal` index the tables (families) of guard, admission and healing
    // policies.
    match incident {
        ResilienceEvent::RequestHeld { guard, .. }
        | ResilienceEvent::RequestFailed { guard: Some(guard), .. } => {
            name_and_source::<Guard>(lang, guard)
        }
        ResilienceEvent::TaskDropped { admit, .. } => name_and_source::<Admit>(lang, admit?),
        ResilienceEvent::Healed { heal, .. } => name_and_source::<Heal>(lang, heal),
        _ => None,
    }
}

/// Returns the short label and the full explanation of a failure `reason`.
pub fn failure_label_and_explanation(reason: Failure) -> [Text; 2] {
    match reason {
        Failure::BreakerOpen => [Text::FailBreakerOpen, Text::WhyBreakerOpen],
        Failure::BudgetSpent => [Text::FailBudgetSpent, Text::WhyBudgetSpent],
        Failure::ConcurrencyLimit => [Text::FailConcurrencyLimit, Text::WhyConcurrencyLimit],
        Failure::Unreachable => [Text::FailUnreachable, Text::WhyUnreachable],
        Failure::Ejected => [Text::FailEjected, Text::WhyEjected],
        Failure::Timeout => [Text::FailTimeout, Text::WhyTimeout],
        Failure::Shed => [Text::FailShed, Text::WhyShed],
        Failure::RateLimited => [Text::FailRateLimited, Text::WhyRateLimited],
        Failure::Deadline => [Text::FailDeadline, Text::WhyDeadline],
        Failure::Error => [Text::FailError, Text::WhyError],
        Failure::Downstream => [Text::FailDownstream, Text::WhyDownstream],
        Failure::Quarantined => [Text::FailQuarantined, Text::WhyQuarantined],
        Failure::Cancelled => [Text::FailCancelled, Text::WhyCancelled],
    }
}

/// Returns the label for a circuit breaker's state.
pub fn circuit_text(state: Circuit) -> Text {
    match state {
        Circuit::Closed => Text::CircuitClosed,
        Circuit::HalfOpen => Text::CircuitHalfOpen,
        Circuit::Open => Text::CircuitOpen,
    }
}

pub(super) fn message_text(message: ResilienceMessage) -> Text {
    match message {
        ResilienceMessage::Cancel => Text::MsgCancel,
        ResilienceMessage::Probe => Text::MsgProbe,
        ResilienceMessage::ProbeRequest => Text::MsgProbeRequest,
        ResilienceMessage::ProbeAck => Text::MsgProbeAck,
        ResilienceMessage::Gossip => Text::MsgGossip,
    }
}

/// Returns the label of the resilience setting that was changed during the run.
fn part_text(part: ReconfiguredPart) -> Text {
    match part {
        ReconfiguredPart::Client => Text::ClientSingular,
        ReconfiguredPart::Retry => Text::RetryFamily,
        ReconfiguredPart::Guard => Text::GuardFamily,
        ReconfiguredPart::Admit => Text::AdmitFamily,
        ReconfiguredPart::Errors => Text::ErrorRate,
        ReconfiguredPart::Detect => Text::DetectFamily,
        ReconfiguredPart::Heal => Text::Healing,
        ReconfiguredPart::Standby => Text::StandbyFamily,
    }
}

/// Returns the status caption of a run with clients or standby nodes, shown when there is no recent
/// notable event.
pub fn clients_caption(frame: &Frame, lang: Lang) -> Option<String> {
    let Some(metrics) = frame.view.metrics.clients() else {
        let up = frame.view.metrics.availability()?.up;
        return Some(
            lang.translate(if up { Text::ServiceIsUp } else { Text::ServiceIsDown }).to_owned(),
        );
    };
    if metrics.abandoned.is_empty() {
        request_summary(frame, lang)
    } else {
        Some(lang.translate(Text::ClientsCaptionWasted).to_owned())
    }
}

/// Summarises the answered and failed requests, or returns `None` if the run has no clients.
pub(super) fn request_summary(frame: &Frame, lang: Lang) -> Option<String> {
    let metrics = frame.view.metrics.clients()?;
    Some(fill_text(
        lang,
        Text::ClientsCaption,
        &[&metrics.answered, &metrics.requests, &metrics.failed],
    ))
}
