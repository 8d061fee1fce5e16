//! The marks that events of resilience, autoscaling and batch jobs leave on the timeline.

use super::Mark;
use switchyard::guard::Circuit;
use switchyard::heal::Remedy;
use switchyard::trace::{Adjustment, Incident, JobEvent, Retirement};

/// Its mark on the timeline, if it is news.
pub fn of_incident(incident: &Incident) -> Option<Mark> {
    match incident {
        Incident::CircuitChanged { state: Circuit::Open, .. }
        | Incident::AlarmFired { .. }
        | Incident::FailurePredicted { .. } => Some(Mark::Down),
        Incident::CircuitChanged { state: Circuit::Closed, .. }
        | Incident::AlarmResolved { .. }
        | Incident::TookOver { .. } => Some(Mark::Back),
        Incident::Healed { remedy: Remedy::Withheld { .. }, .. } => None,
        Incident::Healed { .. } | Incident::Reconfigured { .. } => Some(Mark::Change),
        Incident::Elastic(what) => of_adjustment(what),
        Incident::Batch(what) => of_job(what),
        _ => None,
    }
}

/// Its mark on the timeline, if it is news.
pub(super) fn of_adjustment(adjustment: &Adjustment) -> Option<Mark> {
    match adjustment {
        Adjustment::ShardsLost { .. } | Adjustment::NodeRetiring { reason: Retirement::SpotNotice, .. } => {
            Some(Mark::Down)
        }
        Adjustment::NodesOrdered { .. }
        | Adjustment::ReplacementOrdered { .. }
        | Adjustment::RebalancePlanned { .. } => Some(Mark::Change),
        _ => None,
    }
}

pub(super) fn of_job(event: &JobEvent) -> Option<Mark> {
    match event {
        JobEvent::GangStopped { .. } | JobEvent::JobEnded { failed: true, .. } => Some(Mark::Down),
        JobEvent::StageBegan { .. }
        | JobEvent::ShareReclaimed { .. }
        | JobEvent::CopyLaunched { .. }
        | JobEvent::JobEnded { .. } => Some(Mark::Change),
        _ => None,
    }
}
