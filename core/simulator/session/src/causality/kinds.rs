//! Predicates that classify events, mostly to recognise the external events at which a causal chain
//! ends.

use switchyard_consensus::{DecisionKind, Role};
use switchyard_scenario::Input;
use switchyard_trace::trace::{
    DiskEvent, Event, EventKind, JobEvent, MessageKind, ResilienceEvent, Site,
};

/// Returns whether `event` is neither the sending nor the loss of a message. A message only affects
/// its task once it is delivered.
pub(super) fn is_not_in_transit(event: &Event) -> bool {
    !matches!(event.kind, EventKind::MessageSent { .. } | EventKind::MessageDropped { .. })
}

/// Returns whether `event` is of a kind that always or sometimes results from an external input. An
/// `Operate` message carries an operator's change request, and `ServicesSwitched` stops or starts
/// all services.
pub(super) fn may_be_input(event: &Event) -> bool {
    is_fault(&event.kind)
        || is_arrival(&event.kind)
        || matches!((&event.kind, event.site), (EventKind::MessageSent { .. }, Site::Control(_)))
        || matches!(
            event.kind,
            EventKind::Consensus { .. }
                | EventKind::Protocol { .. }
                | EventKind::PolicyChanged { .. }
                | EventKind::MessageSent { what: MessageKind::Operate, .. }
                | EventKind::MessageDropped { .. }
                | EventKind::ReadAnswered { .. }
                | EventKind::ReadRefused { .. }
                | EventKind::NodeDraining { .. }
                | EventKind::NodeUncordoned { .. }
                | EventKind::ServiceScaled { .. }
                | EventKind::ServiceUpdated { .. }
                | EventKind::ServicesSwitched { .. }
        )
}

/// Returns whether `kind` is a fault, a recovery or a similar event that only an external input can
/// cause.
pub(super) fn is_fault(kind: &EventKind) -> bool {
    matches!(
        kind.resilience_event(),
        Some(
            ResilienceEvent::CommonFailure { .. }
                | ResilienceEvent::FailurePredicted { .. }
                | ResilienceEvent::Reconfigured { .. }
        )
    ) || matches!(
        kind,
        EventKind::NodeCrashed { .. }
            | EventKind::NodeRestarted { .. }
            | EventKind::NodePaused { .. }
            | EventKind::NodeResumed { .. }
            | EventKind::NodeSlowed { .. }
            | EventKind::NodeAdded { .. }
            | EventKind::NodeRemoved { .. }
            | EventKind::ReplicaCrashed { .. }
            | EventKind::ReplicaRestarted
            | EventKind::ReplicaPaused
            | EventKind::ReplicaResumed
            | EventKind::ReplicaAdded
            | EventKind::ReplicaSlowed { .. }
            | EventKind::ClockChanged { .. }
            | EventKind::DiskChanged { .. }
            | EventKind::DiskSlowed { .. }
            | EventKind::DiskLies { .. }
            | EventKind::Disk(
                DiskEvent::EntryCorrupted { .. }
                    | DiskEvent::EntryMisread { .. }
                    | DiskEvent::ChecksumFailed { .. }
                    | DiskEvent::ResultsCorrupted { .. }
            )
            | EventKind::LinkImpaired { .. }
            | EventKind::NetworkCut { .. }
            | EventKind::NetworkHealed
    )
}

/// Returns whether an event of `kind` can be the first effect of `input`.
pub(super) fn can_cause(input: &Input, kind: &EventKind) -> bool {
    // A control node begins these requests by sending a message.
    if matches!(kind, EventKind::MessageSent { what, .. } if *what != MessageKind::Operate) {
        return matches!(input, Input::Read(_) | Input::ReadAs { .. } | Input::Transfer(_));
    }
    // Only a consensus replica's decision has a milestone, which is its protocol-independent
    // meaning.
    if kind.milestone().is_none() {
        return is_arrival(kind) == matches!(input, Input::Submit(_));
    }
    if is_candidacy(kind) {
        matches!(
            input,
            Input::Timeout(_)
                | Input::SplitVote(_)
                | Input::AlignTimers(_)
                | Input::SpreadTimers(_)
        )
    } else {
        !matches!(input, Input::Submit(_) | Input::Crash(_) | Input::Partition(_) | Input::Heal(_))
    }
}

/// Returns whether a control node becomes a candidate or pre-candidate for leader, or is due to but
/// is barred from campaigning.
pub(super) fn is_candidacy(kind: &EventKind) -> bool {
    let milestone = kind.milestone();
    matches!(
        milestone,
        Some(DecisionKind::Became(Role::PreCandidate | Role::Candidate, _) | DecisionKind::Barred)
    )
}

/// Returns whether `kind` is the arrival of new work from a client.
pub(super) fn is_arrival(kind: &EventKind) -> bool {
    matches!(kind, EventKind::TaskArrived { .. })
        || matches!(
            kind.resilience_event(),
            Some(
                ResilienceEvent::RequestStarted { .. }
                    | ResilienceEvent::Batch(JobEvent::StageBegan { stage: 0, .. })
            )
        )
}
