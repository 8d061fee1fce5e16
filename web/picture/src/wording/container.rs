//! Events about containers, services and drains, as sentences.

use crate::frame::Frame;
use crate::numbers::{format_duration, format_time};
use crate::text::{Lang, Text};
use switchyard::ids::{ContainerId, NodeId, ServiceId};
use switchyard::scenario::ServiceKind;
use switchyard::trace::{Displaced, EventKind, Exit, MessageKind, StopReason, Verdict};
use switchyard::view::ContainerStatus;

/// Describes an event about containers, services or drains. Returns `None` for other events.
/*>>describe_container_event*/ pub fn sentence(frame: &Frame, lang: Lang, kind: &EventKind) -> Option<String> {
    let container_name = |id: ContainerId| frame.container_name(id);
    let node_name = |id: NodeId| frame.node_name(id);
    let service_name = |id: ServiceId| frame.service_name(id);
    let fill = |text: Text, values: &[&str]| lang.fill(text, values);
    Some(match *kind {
        EventKind::ContainerCreated { container, service, version, .. } => fill(
            Text::EvContainerCreated,
            &[&container_name(container), &service_name(service), &version.to_string()],
        ),
        EventKind::ContainerPlaced { container, node, attempt, .. } => fill(
            Text::EvContainerPlaced,
            &[&container_name(container), &node_name(node), &attempt.to_string()],
        ),
        EventKind::ContainerUnplaced { container, .. } => {
            fill(Text::EvContainerUnplaced, &[&container_name(container)])
        }
        EventKind::ContainerPulling { container, node, due } => fill(
            Text::EvContainerPulling,
            &[&node_name(node), &container_name(container), &format_time(due)],
        ),
        EventKind::ContainerStarted { container, node, restarts: 0 } => {
            fill(Text::EvContainerStarted, &[&container_name(container), &node_name(node)])
        }
        EventKind::ContainerStarted { container, node, restarts } => fill(
            Text::EvContainerRestarted,
            &[&container_name(container), &node_name(node), &restarts.to_string()],
        ),
        EventKind::ContainerHealthy { container, .. } => {
            fill(Text::EvContainerHealthy, &[&container_name(container)])
        }
        EventKind::HealthCheckFailed { container, failures: 0, .. } => {
            fill(Text::EvCheckEarly, &[&container_name(container)])
        }
        EventKind::HealthCheckFailed { container, failures, retries, .. } => fill(
            Text::EvCheckFailed,
            &[&container_name(container), &failures.to_string(), &retries.to_string()],
        ),
        EventKind::ContainerUnhealthy { container, node } => {
            fill(Text::EvContainerUnhealthy, &[&container_name(container), &node_name(node)])
        }
        EventKind::ContainerUnready { container, node } => {
            fill(Text::EvContainerUnready, &[&container_name(container), &node_name(node)])
        }
        EventKind::ContainerExited { container, node, exit } => {
            let text = match exit {
                Exit::Completed => Text::EvExitCompleted,
                Exit::Error => Text::EvExitError,
                Exit::Unhealthy => Text::EvExitUnhealthy,
                Exit::Told => Text::EvExitTold,
            };
            fill(text, &[&container_name(container), &node_name(node)])
        }
        EventKind::ContainerBackedOff { container, failures, delay, .. } => fill(
            Text::EvBackedOff,
            &[&container_name(container), &failures.to_string(), &format_duration(delay)],
        ),
        EventKind::ContainerGivenUp { container, restarts, .. } => {
            fill(Text::EvGivenUp, &[&container_name(container), &restarts.to_string()])
        }
        EventKind::ContainerStopping { container, reason } => fill(
            Text::EvContainerStopping,
            &[&container_name(container), lang.translate(stop_text(reason))],
        ),
        EventKind::ContainerRemoved { container } => {
            fill(Text::EvContainerRemoved, &[&container_name(container)])
        }
        EventKind::ContainerDisplaced { container, node, reason, .. } => {
            let reason = match reason {
                Displaced::NodeLost => Text::RequeueLost,
                Displaced::NodeRemoved => Text::RequeueRemoved,
                Displaced::NodeRestarted => Text::RequeueRestarted,
            };
            fill(
                Text::EvContainerDisplaced,
                &[&container_name(container), &node_name(node), lang.translate(reason)],
            )
        }
        EventKind::ContainerOrderRefused { container, node, term, current, .. } => {
            super::order_refused(
                frame,
                lang,
                node,
                MessageKind::Order,
                &container_name(container),
                [term, current],
            )
        }
        EventKind::ServiceScaled { service, replicas } => fill(
            Text::EvServiceScaled,
            &[&service_name(service), &super::format_replicas(lang, replicas.into())],
        ),
        EventKind::ServiceUpdated { service, version } => {
            fill(Text::EvServiceUpdated, &[&service_name(service), &version.to_string()])
        }
        EventKind::ServiceSettled { service, version } => {
            let is_job =
                frame.service(service).is_some_and(|service| service.kind == ServiceKind::Job);
            let text = if is_job { Text::EvServiceCompleted } else { Text::EvServiceSettled };
            fill(text, &[&service_name(service), &version.to_string()])
        }
        EventKind::ServiceFailed { service, failures } => {
            fill(Text::EvServiceFailed, &[&service_name(service), &failures.to_string()])
        }
        EventKind::NodeDraining { node } => fill(Text::EvDraining, &[&node_name(node)]),
        EventKind::DrainBlocked { container, node, ready, must_stay } => fill(
            Text::EvDrainBlocked,
            &[
                &container_name(container),
                &node_name(node),
                &ready.to_string(),
                &must_stay.to_string(),
            ],
        ),
        EventKind::NodeDrained { node } => fill(Text::EvDrained, &[&node_name(node)]),
        EventKind::NodeUncordoned { node } => fill(Text::EvUncordoned, &[&node_name(node)]),
        EventKind::ServicesSwitched { up: true } => lang.translate(Text::EvServicesUp).to_owned(),
        EventKind::ServicesSwitched { up: false } => {
            lang.translate(Text::EvServicesDown).to_owned()
        }
        _ => return None,
    })
}

/// Returns the label for the reason why a container is stopped.
/*>>stop_reason_text*/ pub fn stop_text(reason: StopReason) -> Text {
    match reason {
        StopReason::Scaled => Text::StopScaled,
        StopReason::Updated => Text::StopUpdated,
        StopReason::Down => Text::StopDown,
        StopReason::Evicted => Text::StopEvicted,
        StopReason::Preempted => Text::StopPreempted,
        StopReason::JobFailed => Text::StopJobFailed,
    }
}

/// Returns the label for a container's status.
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

/// Returns the label for the placement filters' verdict on a node.
pub fn verdict_text(verdict: Verdict) -> Text {
    match verdict {
        Verdict::Chosen | Verdict::Passed => Text::Chosen,
        Verdict::Proved => Text::SearchProved,
        Verdict::Unproved => Text::SearchUnproved,
        Verdict::Down => Text::RuledDown,
        Verdict::NoRoom => Text::RuledNoCapacity,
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

/// Returns the service that an event concerns, if any.
pub fn service_of(kind: &EventKind) -> Option<ServiceId> {
    match *kind {
        EventKind::ServiceScaled { service, .. }
        | EventKind::ServiceUpdated { service, .. }
        | EventKind::ServiceSettled { service, .. }
        | EventKind::ServiceFailed { service, .. } => Some(service),
        _ => None,
    }
}
