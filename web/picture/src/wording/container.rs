//! Events about containers, services and drains, as sentences.

use crate::frame::Frame;
use crate::numbers::{format_duration, format_time};
use crate::text::{Lang, Text};
use switchyard::ids::{ContainerId, NodeId, ServiceId};
use switchyard::scenario::ServiceKind;
use switchyard::trace::{Displaced, EventKind, Exit, MessageKind, StopReason, Verdict};
use switchyard::view::ContainerStatus;

/// The sentence of an event about containers; `None` for all others.
pub fn sentence(frame: &Frame, lang: Lang, kind: &EventKind) -> Option<String> {
    let name = |id: ContainerId| frame.container_name(id);
    let node = |id: NodeId| frame.node_name(id);
    let service = |id: ServiceId| frame.service_name(id);
    let fill = |text: Text, values: &[&str]| lang.fill(text, values);
    Some(match *kind {
        EventKind::ContainerCreated { container: c, service: s, version, .. } => {
            fill(Text::EvContainerCreated, &[&name(c), &service(s), &version.to_string()])
        }
        EventKind::ContainerPlaced { container: c, node: n, attempt, .. } => {
            fill(Text::EvContainerPlaced, &[&name(c), &node(n), &attempt.to_string()])
        }
        EventKind::ContainerUnplaced { container: c, .. } => fill(Text::EvContainerUnplaced, &[&name(c)]),
        EventKind::ContainerPulling { container: c, node: n, due } => {
            fill(Text::EvContainerPulling, &[&node(n), &name(c), &format_time(due)])
        }
        EventKind::ContainerStarted { container: c, node: n, restarts: 0 } => {
            fill(Text::EvContainerStarted, &[&name(c), &node(n)])
        }
        EventKind::ContainerStarted { container: c, node: n, restarts } => {
            fill(Text::EvContainerRestarted, &[&name(c), &node(n), &restarts.to_string()])
        }
        EventKind::ContainerHealthy { container: c, .. } => fill(Text::EvContainerHealthy, &[&name(c)]),
        EventKind::HealthCheckFailed { container: c, failures: 0, .. } => fill(Text::EvCheckEarly, &[&name(c)]),
        EventKind::HealthCheckFailed { container: c, failures, retries, .. } => {
            fill(Text::EvCheckFailed, &[&name(c), &failures.to_string(), &retries.to_string()])
        }
        EventKind::ContainerUnhealthy { container: c, node: n } => {
            fill(Text::EvContainerUnhealthy, &[&name(c), &node(n)])
        }
        EventKind::ContainerUnready { container: c, node: n } => fill(Text::EvContainerUnready, &[&name(c), &node(n)]),
        EventKind::ContainerExited { container: c, node: n, exit } => {
            let text = match exit {
                Exit::Completed => Text::EvExitCompleted,
                Exit::Error => Text::EvExitError,
                Exit::Unhealthy => Text::EvExitUnhealthy,
                Exit::Told => Text::EvExitTold,
            };
            fill(text, &[&name(c), &node(n)])
        }
        EventKind::ContainerBackedOff { container: c, failures, delay, .. } => {
            fill(Text::EvBackedOff, &[&name(c), &failures.to_string(), &format_duration(delay)])
        }
        EventKind::ContainerGivenUp { container: c, restarts, .. } => {
            fill(Text::EvGivenUp, &[&name(c), &restarts.to_string()])
        }
        EventKind::ContainerStopping { container: c, reason } => {
            fill(Text::EvContainerStopping, &[&name(c), lang.translate(stop_text(reason))])
        }
        EventKind::ContainerRemoved { container: c } => fill(Text::EvContainerRemoved, &[&name(c)]),
        EventKind::ContainerDisplaced { container: c, node: n, reason, .. } => {
            let reason = match reason {
                Displaced::NodeLost => Text::RequeueLost,
                Displaced::NodeRemoved => Text::RequeueRemoved,
                Displaced::NodeRestarted => Text::RequeueRestarted,
            };
            fill(Text::EvContainerDisplaced, &[&name(c), &node(n), lang.translate(reason)])
        }
        EventKind::ContainerOrderRefused { container: c, node: n, term, current, .. } => {
            super::order_refused(frame, lang, n, MessageKind::Order, &name(c), [term, current])
        }
        EventKind::ServiceScaled { service: s, replicas } => {
            fill(Text::EvServiceScaled, &[&service(s), &super::format_replicas(lang, replicas.into())])
        }
        EventKind::ServiceUpdated { service: s, version } => {
            fill(Text::EvServiceUpdated, &[&service(s), &version.to_string()])
        }
        EventKind::ServiceSettled { service: s, version } => {
            let is_job = frame.service(s).is_some_and(|service| service.kind == ServiceKind::Job);
            let text = if is_job { Text::EvServiceCompleted } else { Text::EvServiceSettled };
            fill(text, &[&service(s), &version.to_string()])
        }
        EventKind::ServiceFailed { service: s, failures } => {
            fill(Text::EvServiceFailed, &[&service(s), &failures.to_string()])
        }
        EventKind::NodeDraining { node: n } => fill(Text::EvDraining, &[&node(n)]),
        EventKind::DrainBlocked { container: c, node: n, ready, must_stay } => {
            fill(Text::EvDrainBlocked, &[&name(c), &node(n), &ready.to_string(), &must_stay.to_string()])
        }
        EventKind::NodeDrained { node: n } => fill(Text::EvDrained, &[&node(n)]),
        EventKind::NodeUncordoned { node: n } => fill(Text::EvUncordoned, &[&node(n)]),
        EventKind::ServicesSwitched { up: true } => lang.translate(Text::EvServicesUp).to_owned(),
        EventKind::ServicesSwitched { up: false } => lang.translate(Text::EvServicesDown).to_owned(),
        _ => return None,
    })
}

/// The reason for stopping a container.
pub fn stop_text(reason: StopReason) -> Text {
    match reason {
        StopReason::Scaled => Text::StopScaled,
        StopReason::Updated => Text::StopUpdated,
        StopReason::Down => Text::StopDown,
        StopReason::Evicted => Text::StopEvicted,
        StopReason::Preempted => Text::StopPreempted,
        StopReason::JobFailed => Text::StopJobFailed,
    }
}

/// A container's status.
pub fn status_text(status: ContainerStatus) -> Text {
    match status {
        ContainerStatus::Pending => Text::CsPending,
        ContainerStatus::Placed => Text::CsPlaced,
        ContainerStatus::Pulling => Text::CsPulling,
        ContainerStatus::Started => Text::CsStarted,
        ContainerStatus::Ready => Text::CsReady,
        ContainerStatus::Unhealthy => Text::CsUnhealthy,
        ContainerStatus::BackingOff => Text::CsBackingOff,
        ContainerStatus::Stopping => Text::CsStopping,
        ContainerStatus::Completed => Text::CsCompleted,
        ContainerStatus::Failed => Text::CsFailed,
        ContainerStatus::Lost => Text::CsLost,
    }
}

/// The filters' verdict on a node.
pub fn verdict_text(verdict: Verdict) -> Text {
    match verdict {
        Verdict::Chosen | Verdict::Passed => Text::Chosen,
        Verdict::Proved => Text::SearchProved,
        Verdict::Unproved => Text::SearchUnproved,
        Verdict::Down => Text::RuledDown,
        Verdict::NoRoom => Text::RuledNoRoom,
        Verdict::TooSmall => Text::RuledTooSmall,
        Verdict::Excluded => Text::VerdictExcluded,
        Verdict::Cordoned => Text::RuledCordoned,
        Verdict::Tainted => Text::RuledTainted,
        Verdict::Unmatched => Text::RuledUnmatched,
        Verdict::Apart => Text::RuledApart,
        Verdict::TooClose => Text::RuledTooClose,
        Verdict::Skewed => Text::RuledSkewed,
    }
}

/// The service that an event is about.
pub fn service_of(kind: &EventKind) -> Option<ServiceId> {
    match *kind {
        EventKind::ServiceScaled { service, .. }
        | EventKind::ServiceUpdated { service, .. }
        | EventKind::ServiceSettled { service, .. }
        | EventKind::ServiceFailed { service, .. } => Some(service),
        _ => None,
    }
}
