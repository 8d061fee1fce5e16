//! Describes resilience events as sentences, and names the policy behind each.

use super::{adjustment, fill_text, job, site_name};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_trimmed};
use crate::text::{Lang, Text, policy_name};
use switchyard::admit::Admit;
use switchyard::failure::Failure;
use switchyard::guard::{Circuit, Guard};
use switchyard::heal::{Heal, Remedy};
use switchyard::policy::Family;
use switchyard::trace::{Incident, Part, ResilienceMessage, Site};

/// Describes an `incident` that occurred at `site`.
/*>>describe_incident*/ pub fn sentence(frame: &Frame, lang: Lang, site: Site, incident: Incident) -> String {
    let location = site_name(frame, lang, site);
    let explain = |reason| {
let [_, explanation] = failure_texts(reason);
lang.translate(explanation)
};
    let alarm_name = |index: u16| {
        frame
            .session()
            .scenario()
            .alarms
            .get(usize::from(index))
            .map(|alarm| alarm.name.clone())
            .unwrap_or_default()
    };
    let fill = |text, values: &[&dyn ToString]| fill_text(lang, text, values);
    match incident {
        Incident::RequestStarted { request, .. } => fill(Text::EvRequest, &[&request, &location]),
        Incident::RequestHeld { request, .. } => fill(Text::EvRequestHeld, &[&request]),
        Incident::RequestRetried { request, attempt, hedged } => {
            fill(if hedged { Text::EvHedged } else { Text::EvRetried }, &[&request, &attempt])
        }
        Incident::AttemptFailed { request, reason, .. } => {
            fill(Text::EvAttemptFailed, &[&request, &explain(reason)])
        }
        Incident::RequestAnswered { request, latency, .. } => {
            fill(Text::EvAnswered, &[&request, &format_duration(latency)])
        }
        Incident::RequestFailed { request, reason, .. } => {
            fill(Text::EvRequestFailed, &[&request, &explain(reason)])
        }
        Incident::WorkWasted { task, work } => {
            fill(Text::EvWasted, &[&frame.task_name(task), &format_duration(work)])
        }
        Incident::TaskDropped { task, reason, queue, .. } => {
            fill(Text::EvTaskDropped, &[&frame.task_name(task), &queue, &explain(reason)])
        }
        Incident::CircuitChanged { state, .. } => {
            fill(Text::EvCircuit, &[&location, &lang.translate(circuit_text(state))])
        }
        Incident::NodeSuspected { node } => {
            fill(Text::EvSuspected, &[&location, &frame.node_name(node)])
        }
        Incident::SuspicionRefuted { incarnation } => {
            fill(Text::EvRefuted, &[&location, &incarnation])
        }
        Incident::FailurePredicted { after, .. } => {
            fill(Text::EvPredicted, &[&location, &format_duration(after)])
        }
        Incident::Healed { remedy, .. } => remedy_sentence(frame, lang, remedy),
        Incident::AlarmFired { alarm, value } => {
            // The event stores the value in thousandths.
            fill(Text::EvAlarm, &[&alarm_name(alarm), &format_trimmed(f64::from(value) / 1e3, 3)])
        }
        Incident::AlarmResolved { alarm } => fill(Text::EvAlarmOver, &[&alarm_name(alarm)]),
        Incident::CommonFailure { units } => fill(Text::EvCommonFailure, &[&units]),
        Incident::TookOver { lost, .. } => fill(
            if lost.is_zero() { Text::EvTookOver } else { Text::EvTookOverLost },
            &[&location, &format_duration(lost)],
        ),
        Incident::OutageBegan { serving, needed } => fill(Text::EvOutage, &[&serving, &needed]),
        Incident::OutageEnded { length: span } => {
            fill(Text::EvOutageOver, &[&format_duration(span)])
        }
        Incident::Reconfigured { part } => {
            fill(Text::EvReconfigured, &[&lang.translate(part_text(part))])
        }
        Incident::Batch(job_event) => job::sentence(frame, lang, &location, job_event),
        Incident::Elastic(adjustment) => adjustment::sentence(frame, lang, &location, adjustment),
    }
}

fn remedy_sentence(frame: &Frame, lang: Lang, remedy: Remedy) -> String {
    let describe = |text, node, detail: &dyn ToString| {
        fill_text(lang, text, &[&frame.node_name(node), detail])
    };
    match remedy {
        Remedy::Restart { node, after } => {
            describe(Text::EvHealRestart, node, &format_duration(after))
        }
        Remedy::Replace { node } => describe(Text::EvHealReplace, node, &""),
        Remedy::Migrate { node, tasks } => describe(Text::EvHealMigrate, node, &tasks),
        Remedy::Eject { node, length: span } => {
            describe(Text::EvHealEject, node, &format_duration(span))
        }
        Remedy::Return { node } | Remedy::Uncordon { node } => {
            describe(Text::EvHealReturn, node, &"")
        }
        Remedy::Drain { node } => describe(Text::EvHealDrain, node, &""),
        Remedy::Withheld { node } => describe(Text::EvHealWithheld, node, &""),
        Remedy::Quarantine { task, times } => {
            fill_text(lang, Text::EvHealQuarantine, &[&frame.task_name(task), &times])
        }
        Remedy::Trial { percent } => fill_text(lang, Text::EvHealTrial, &[&percent]),
        Remedy::Promote { canary, baseline } => {
            lang.fill(Text::EvHealPromote, &[&format_duration(canary), &format_duration(baseline)])
        }
        Remedy::RollBack { canary, baseline } => {
            lang.fill(Text::EvHealRollBack, &[&format_duration(canary), &format_duration(baseline)])
        }
    }
}

/// Returns the name and literature source of the policy that caused `incident`, if any.
/*>>policy_name_and_source*/ pub fn rule(lang: Lang, incident: Incident) -> Option<[&'static str; 2]> {
    fn name_and_source<F: Family>(lang: Lang, index: u8) -> Option<[&'static str; 2]> {
        F::entry_at(index.into()).map(|entry| [policy_name::<F>(lang, entry), entry.source])
    }
    match incident {
        Incident::RequestHeld { guard, .. }
        | Incident::RequestFailed { guard: Some(guard), .. } => {
            name_and_source::<Guard>(lang, guard)
        }
        Incident::TaskDropped { admit, .. } => name_and_source::<Admit>(lang, admit?),
        Incident::Healed { heal, .. } => name_and_source::<Heal>(lang, heal),
        _ => None,
    }
}

/// Returns the short label and the full explanation of a failure `reason`.
/*>>failure_label_and_explanation*/ pub fn failure_texts(reason: Failure) -> [Text; 2] {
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

fn part_text(part: Part) -> Text {
    match part {
        Part::Client => Text::OneClient,
        Part::Retry => Text::RetryFamily,
        Part::Guard => Text::GuardFamily,
        Part::Admit => Text::AdmitFamily,
        Part::Errors => Text::ErrorRate,
        Part::Detect => Text::DetectFamily,
        Part::Heal => Text::Healing,
        Part::Standby => Text::StandbyFamily,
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
