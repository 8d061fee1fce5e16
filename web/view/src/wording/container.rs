//! Events about containers, services and drains, as sentences.

use crate::frame::Frame;
use crate::numbers::{format_duration, format_time};
use crate::text::{Lang, Text};
use switchyard_api::ids::{ContainerId, NodeId, ServiceId};
use switchyard_api::scenario::ServiceKind;
use switchyard_api::trace::{
    CandidateVerdict, DisplacementReason, EventKind, ExitReason, MessageKind, StopReason,
};
use switchyard_api::view::ContainerStatus;

/// Describes an event about containers, services or drains. Returns `None` for other events.
pub fn describe_container_event(frame: &Frame, lang: Lang, kind: &EventKind) -> Option<String> {
    let container_name = |id: ContainerId| frame.container_name(id);
    let node_name = |id: NodeId| frame.node_name(id);
    let service_name = |id: ServiceId| frame.service_name(id);
    let fill_template = |text: Text, values: &[&str]| lang.translate_with(text, values);

    Some(match *kind {
        EventKind::ContainerCreated { container, service, version, .. } => fill_template(
            Text::EventContainerCreated,
            &[&container_name(container), &service_name(service), &version.to_string()],
        ),
        EventKind::ContainerPlaced { container, node, attempt, .. } => fill_template(
            if attempt > 1 { Text::EventContainerPlacedAgain } else { Text::EventContainerPlaced },
            &[&container_name(container), &node_name(node), &attempt.to_string()],
        ),
        EventKind::ContainerUnplaced { container, .. } => {
            fill_template(Text::EventContainerUnplaced, &[&container_name(container)])
        }
        EventKind::ContainerPulling { container, node, due } => fill_template(
            Text::EventContainerPulling,
            &[&node_name(node), &container_name(container), &format_time(due)],
        ),
        EventKind::ContainerStarted { container, node, restarts: 0 } => fill_template(
            Text::EventContainerStarted,
            &[&container_name(container), &node_name(node)],
        ),
        EventKind::ContainerStarted { container, node, restarts } => fill_template(
            Text::EventContainerRestarted,
            &[&container_name(container), &node_name(node), &restarts.to_string()],
        ),
        EventKind::ContainerHealthy { container, .. } => {
            fill_template(Text::EventContainerHealthy, &[&container_name(container)])
        }
        EventKind::HealthCheckFailed { container, failures: 0, .. } => {
            fill_template(Text::EventCheckFailedInStartPeriod, &[&container_name(container)])
        }
        EventKind::HealthCheckFailed { container, failures, retries, .. } => fill_template(
            Text::EventCheckFailed,
            &[&container_name(container), &failures.to_string(), &retries.to_string()],
        ),
        EventKind::ContainerUnhealthy { container, node } => fill_template(
            Text::EventContainerUnhealthy,
            &[&container_name(container), &node_name(node)],
        ),
        EventKind::ContainerUnready { container, node } => fill_template(
            Text::EventContainerUnready,
            &[&container_name(container), &node_name(node)],
        ),
        EventKind::ContainerExited { container, node, exit } => {
            let text = match exit {
                ExitReason::Completed => Text::EventExitCompleted,
                ExitReason::Error => Text::EventExitError,
                ExitReason::Unhealthy => Text::EventExitUnhealthy,
                // The container was ordered to stop.
                ExitReason::Told => Text::EventExitRequested,
            };
            fill_template(text, &[&container_name(container), &node_name(node)])
        }
        EventKind::ContainerBackedOff { container, failures, delay, .. } => fill_template(
            Text::EventBackedOff,
            &[&container_name(container), &failures.to_string(), &format_duration(delay)],
        ),
        EventKind::ContainerGivenUp { container, restarts, .. } => fill_template(
            Text::EventRestartLimitReached,
            &[&container_name(container), &restarts.to_string()],
        ),
        EventKind::ContainerStopping { container, reason } => fill_template(
            Text::EventContainerStopping,
            &[&container_name(container), lang.translate(stop_reason_text(reason))],
        ),
        EventKind::ContainerRemoved { container } => {
            fill_template(Text::EventContainerRemoved, &[&container_name(container)])
        }
        EventKind::ContainerDisplaced { container, node, reason, .. } => {
            let reason = match reason {
                DisplacementReason::NodeLost => Text::RequeueLost,
                DisplacementReason::NodeRemoved => Text::RequeueRemoved,
                DisplacementReason::NodeRestarted => Text::RequeueRestarted,
            };
            fill_template(
                Text::EventContainerDisplaced,
                &[&container_name(container), &node_name(node), lang.translate(reason)],
            )
        }
        // The node refused an order from the leader of an outdated term.
        EventKind::ContainerOrderRefused {
            container, node, term, current: current_term, ..
        } => super::order_refused(
            frame,
            lang,
            node,
            MessageKind::Order,
            &container_name(container),
            [term, current_term],
        ),
        EventKind::ServiceScaled { service, replicas } => fill_template(
            Text::EventServiceScaled,
            &[&service_name(service), &super::format_replicas(lang, replicas.into())],
        ),
        EventKind::ServiceUpdated { service, version } => fill_template(
            Text::EventServiceUpdated,
            &[&service_name(service), &version.to_string()],
        ),
        // A service has settled when all its containers are at `version` and ready or, for a job,
        // completed.
        EventKind::ServiceSettled { service, version } => {
            let is_job =
                frame.service(service).is_some_and(|service| service.kind == ServiceKind::Job);
            let text = if is_job { Text::EventServiceCompleted } else { Text::EventServiceSettled };
            fill_template(text, &[&service_name(service), &version.to_string()])
        }
        EventKind::ServiceFailed { service, failures } => fill_template(
            Text::EventServiceFailed,
            &[&service_name(service), &failures.to_string()],
        ),
        EventKind::NodeDraining { node } => fill_template(Text::EventDraining, &[&node_name(node)]),
        EventKind::DrainBlocked { container, node, ready, must_stay: min_ready } => fill_template(
            Text::EventDrainBlocked,
            &[
                &container_name(container),
                &node_name(node),
                &ready.to_string(),
                &min_ready.to_string(),
            ],
        ),
        EventKind::NodeDrained { node } => fill_template(Text::EventDrained, &[&node_name(node)]),
        EventKind::NodeUncordoned { node } => {
            fill_template(Text::EventUncordoned, &[&node_name(node)])
        }
        EventKind::ServicesSwitched { up: true } => {
            lang.translate(Text::EventServicesUp).to_owned()
        }
        EventKind::ServicesSwitched { up: false } => {
            lang.translate(Text::EventServicesDown).to_owned()
        }
        _ => return None,
    })
}

/// Returns the label for the reason why a container is stopped.
pub fn stop_reason_text(reason: StopReason) -> Text {
    match reason {
        StopReason::Scaled => Text::StopScaled,
        StopReason::Updated => Text::StopUpdated,
        // All services are being shut down.
        StopReason::Down => Text::StopDown,
        StopReason::Evicted => Text::StopEvicted,
        StopReason::Preempted => Text::StopPreempted,
        StopReason::JobFailed => Text::StopJobFailed,
    }
}

/// Returns the label for a container's status.
pub fn status_text(status: ContainerStatus) -> Text {
    match status {
        ContainerStatus::Pending => Text::ContainerStatePending,
        ContainerStatus::Placed => Text::ContainerStatePlaced,
        ContainerStatus::Pulling => Text::ContainerStatePulling,
        ContainerStatus::Started => Text::ContainerStateStarted,
        ContainerStatus::Ready => Text::ContainerStateReady,
        ContainerStatus::Unhealthy => Text::ContainerStateUnhealthy,
        ContainerStatus::BackingOff => Text::ContainerStateBackingOff,
        ContainerStatus::Stopping => Text::ContainerStateStopping,
        ContainerStatus::Completed => Text::ContainerStateCompleted,
        ContainerStatus::Failed => Text::ContainerStateFailed,
        ContainerStatus::Lost => Text::ContainerStateLost,
    }
}

/// Returns the label for the placement filters' verdict on a node.
pub fn verdict_text(verdict: CandidateVerdict) -> Text {
    match verdict {
        CandidateVerdict::Chosen | CandidateVerdict::Passed => Text::Chosen,
        // A placement search either proved its plan optimal or did not.
        CandidateVerdict::Proved => Text::SearchProved,
        CandidateVerdict::Unproved => Text::SearchUnproved,
        CandidateVerdict::Down => Text::RuledOutDown,
        CandidateVerdict::NoRoom => Text::RuledOutNoCapacity,
        CandidateVerdict::TooSmall => Text::RuledOutTooSmall,
        CandidateVerdict::Excluded => Text::VerdictExcluded,
        CandidateVerdict::Cordoned => Text::RuledOutCordoned,
        CandidateVerdict::Tainted => Text::RuledOutTainted,
        CandidateVerdict::Unmatched => Text::RuledOutUnmatched,
        CandidateVerdict::Apart => Text::RuledOutAffinity,
        CandidateVerdict::TooClose => Text::RuledOutAntiAffinity,
        CandidateVerdict::Skewed => Text::RuledOutSkewed,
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
