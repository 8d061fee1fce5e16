//! Selects the events that get a mark on the timeline, and their labels.

use super::MarkKind::{self, Change, Crash, Down, Elected, Recovered};
use crate::text::Text;
use switchyard_api::clock::Time;
use switchyard_api::consensus::raft::{TransferStep, Why};
use switchyard_api::guard::Circuit;
use switchyard_api::heal::Remedy;
use switchyard_api::scenario::{Input, Step};
use switchyard_api::trace::{
    DiskEvent, Event, EventKind, JobEvent, ReconfiguredPart, ResilienceEvent, RetirementReason,
    ScalingEvent, Site,
};

/// Returns the kind and label of an event's mark, or `None` if it gets no mark. `{0}` in the label
/// is the node's name. The kind `Crash` also covers safety violations, and `Down` stands for any
/// other fault.
pub fn for_event(kind: &EventKind) -> Option<(MarkKind, Text)> {
    Some(match kind {
        EventKind::NodeCrashed { .. } | EventKind::ReplicaCrashed { .. } => {
            (Crash, Text::MarkCrashes)
        }
        EventKind::Broken { .. } => (Crash, Text::MarkViolation),
        EventKind::Resilience(incident) => return for_resilience_event(incident),
        EventKind::Disk(DiskEvent::EntryCorrupted { .. } | DiskEvent::ResultsCorrupted { .. }) => {
            (Down, Text::MarkCorrupted)
        }
        EventKind::Disk(DiskEvent::ChecksumFailed { .. }) => (Down, Text::MarkChecksum),
        // The disk starts to report writes as durable that are not.
        EventKind::DiskLies { writes: 1.. } => (Down, Text::MarkDiskLies),
        EventKind::TookOffice { .. } => (Elected, Text::MarkLeads),
        EventKind::Consensus { note }
            if matches!(**note, Why::Transfer { step: TransferStep::CatchingUp, .. }) =>
        {
            (Change, Text::MarkHandover)
        }
        EventKind::NodeDown { .. } => (Down, Text::MarkDeclaredDead),
        EventKind::NodeRestarted { .. } | EventKind::ReplicaRestarted => {
            (Recovered, Text::MarkRestarts)
        }
        EventKind::NetworkCut { .. } => (Down, Text::MarkPartition),
        EventKind::NetworkHealed => (Recovered, Text::MarkHealed),
        EventKind::NodePaused { .. } | EventKind::ReplicaPaused => (Down, Text::MarkStalls),
        EventKind::NodeResumed { .. } | EventKind::ReplicaResumed => (Recovered, Text::MarkResumes),
        EventKind::NodeSlowed { .. } => (Change, Text::MarkSpeed),
        EventKind::DrainBlocked { .. } => (Down, Text::MarkDrainBlocked),
        EventKind::ContainerGivenUp { .. } | EventKind::ServiceFailed { .. } => {
            (Down, Text::MarkServiceFails)
        }
        // All containers of the service are ready at the desired version.
        EventKind::ServiceSettled { .. } => (Recovered, Text::MarkServiceReady),
        EventKind::NodeDrained { .. } => (Recovered, Text::MarkDrained),
        EventKind::NodeAdded { .. } | EventKind::NodeUncordoned { .. } => (Change, Text::MarkJoins),
        EventKind::NodeRemoved { .. } => (Change, Text::MarkLeaves),
        EventKind::NodeDraining { .. } => (Change, Text::MarkDrains),
        EventKind::PolicyChanged { .. } => (Change, Text::MarkSetting),
        // `ServicesSwitched` stops or restarts all services.
        EventKind::ServiceScaled { .. } | EventKind::ServicesSwitched { .. } => {
            (Change, Text::MarkScaling)
        }
        EventKind::ServiceUpdated { .. } => (Change, Text::MarkUpdate),
        _ => return None,
    })
}

/// Returns the mark of `event` like [`for_event`], and tells a mended link from a cut one by the
/// script and the inputs in `steps`: the trace reports the links that stay cut after a mend.
pub fn for_event_after(event: &Event, steps: [&[Step]; 2]) -> Option<(MarkKind, Text)> {
    if matches!(event.kind, EventKind::NetworkCut { .. }) {
        let mut simultaneous = steps.into_iter().flatten().filter(|step| step.at == event.at);
        let is_mend = |step: &Step| matches!(step.input, Input::MendLink(..));
        if event.site == Site::Gateway && simultaneous.any(is_mend) {
            return Some((Recovered, Text::MarkLinkMended));
        }
    }
    for_event(&event.kind)
}

/// Returns the times of up to `max_count` cache flushes that take effect, latest first.
pub fn flush_times([script, inputs]: [&[Step]; 2], max_count: usize) -> Vec<Time> {
    let is_flush = |input: &Input| matches!(input, Input::Flush(_));
    let cancellation = inputs.iter().find(|step| step.input == Input::CancelFaults);
    let scripted = script.iter().filter(|step| cancellation.is_none_or(|it| step.at <= it.at));
    let flushes = scripted.chain(inputs).filter(|step| is_flush(&step.input));
    let mut times: Vec<_> = flushes.map(|step| step.at).take(max_count).collect();
    switchyard_api::order::sort_by_key(&mut times, |at| (u64::MAX - at.0, 0));
    times
}

fn for_resilience_event(incident: &ResilienceEvent) -> Option<(MarkKind, Text)> {
    Some(match incident {
        ResilienceEvent::CircuitChanged { state: Circuit::Open, .. } => {
            (Down, Text::MarkBreakerOpens)
        }
        ResilienceEvent::CircuitChanged { state: Circuit::Closed, .. } => {
            (Recovered, Text::MarkBreakerCloses)
        }
        ResilienceEvent::AlarmFired { .. } | ResilienceEvent::FailurePredicted { .. } => {
            (Down, Text::MarkAlarm)
        }
        ResilienceEvent::AlarmResolved { .. } => (Recovered, Text::MarkAlarmEnds),
        ResilienceEvent::TookOver { .. } => (Recovered, Text::MarkFailover),
        // The self-healing policy did nothing, because its budget is spent.
        ResilienceEvent::Healed { remedy: Remedy::Withheld { .. }, .. } => return None,
        ResilienceEvent::Healed { remedy, .. } => (Change, remedy_label(remedy)),
        ResilienceEvent::Reconfigured { part: ReconfiguredPart::Errors } => {
            (Change, Text::MarkErrors)
        }
        ResilienceEvent::Reconfigured { .. } => (Change, Text::MarkSetting),
        ResilienceEvent::Elastic(scaling_event) => return for_scaling_event(scaling_event),
        ResilienceEvent::Batch(job_event) => return for_job_event(job_event),
        _ => return None,
    })
}

fn remedy_label(remedy: &Remedy) -> Text {
    match remedy {
        Remedy::Eject { .. } => Text::MarkEjected,
        Remedy::Migrate { .. } => Text::MarkMigration,
        Remedy::Quarantine { .. } => Text::MarkQuarantine,
        Remedy::Trial { .. } => Text::MarkCanary,
        Remedy::RollBack { .. } => Text::MarkRollBack,
        _ => Text::MarkHealing,
    }
}

fn for_scaling_event(scaling_event: &ScalingEvent) -> Option<(MarkKind, Text)> {
    Some(match scaling_event {
        ScalingEvent::ShardsLost { .. } => (Down, Text::MarkShardsLost),
        ScalingEvent::NodeRetiring { reason: RetirementReason::SpotNotice, .. } => {
            (Down, Text::MarkSpotNotice)
        }
        ScalingEvent::NodesOrdered { .. } | ScalingEvent::ReplacementOrdered { .. } => {
            (Change, Text::MarkNodesOrdered)
        }
        ScalingEvent::RebalancePlanned { .. } => (Change, Text::MarkRebalancing),
        _ => return None,
    })
}

fn for_job_event(event: &JobEvent) -> Option<(MarkKind, Text)> {
    Some(match event {
        JobEvent::GangStopped { .. } | JobEvent::JobEnded { failed: true, .. } => {
            (Down, Text::MarkJobStops)
        }
        JobEvent::StageBegan { .. } => (Change, Text::MarkJobStageBegins),
        JobEvent::ShareReclaimed { .. } => (Change, Text::MarkPreemption),
        JobEvent::CopyLaunched { .. } => (Change, Text::MarkSpeculativeCopy),
        JobEvent::JobEnded { .. } => (Change, Text::MarkJobDone),
        _ => return None,
    })
}
