//! Health checks of containers: a service's single `health` check, or Kubernetes' three probes. A
//! check passes at once if the container is serving, fails at once if it is not serving yet, and
//! fails after its timeout if it hangs. Once a serving container has passed a check, further checks
//! would change nothing, so they are skipped until it hangs.
//!
//! `startup` runs before the others and ends when it has passed. Failing `liveness` terminates a
//! container, failing `readiness` makes it unready, and failing `health` does both. Without a check
//! for readiness, a container is ready when its start-up time is over.

use super::{ContainerRun, Phase, World};
use crate::view::ContainerStatus;
use crate::world::setup::Setup;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId};
use switchyard_scenario::{Health, ServiceSpec, Unhealthy};
use switchyard_trace::trace::{AnySink, EventKind, ExitReason, Site};

/// A kind of health check. Its discriminant is its index in [`ContainerRun::checks`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Startup,
    Health,
    Liveness,
    Readiness,
}

const KINDS: [Kind; 4] = [Kind::Startup, Kind::Health, Kind::Liveness, Kind::Readiness];

/// The checks that must pass before a container is ready.
const READINESS_GATES: [Kind; 3] = [Kind::Startup, Kind::Health, Kind::Readiness];

impl Kind {
    fn settings(self, spec: &ServiceSpec) -> Option<&Health> {
        match self {
            Self::Startup => spec.startup.as_ref(),
            Self::Health => spec.health.as_ref(),
            Self::Liveness => spec.liveness.as_ref(),
            Self::Readiness => spec.readiness.as_ref(),
        }
    }
}

/// The state of one kind of check during one run of a container.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Check {
    /// Time of the next check, or [`Time::NEVER`] if none is planned.
    next: Time,
    /// The time at which the check in progress times out, or [`Time::NEVER`] if there is none.
    timeout_at: Time,
    /// Number of consecutive failures.
    failures: u32,
    /// Number of consecutive passes.
    passes: u32,
    /// Whether the check has ever passed.
    has_passed: bool,
    last_pass_at: Time,
    /// Whether the check has reached its success threshold and has not reached its failure
    /// threshold since.
    is_passing: bool,
}

impl Default for Check {
    fn default() -> Self {
        let next = Time::NEVER;
        let timeout_at = Time::NEVER;
        Self {
            next,
            timeout_at,
            failures: 0,
            passes: 0,
            has_passed: false,
            last_pass_at: Time::ZERO,
            is_passing: false,
        }
    }
}

impl Check {
    fn due(&self) -> Time {
        self.next.min(self.timeout_at)
    }

    /// Returns the delay before the next check.
    fn next_delay(&self, health: &Health, uptime: Duration) -> Duration {
        match health.start_interval {
            Some(interval) if !self.has_passed && uptime < health.start_period => interval,
            _ => health.interval,
        }
    }

    /// Schedules the first check.
    fn begin(&mut self, health: &Health, uptime: Duration, now: Time) {
        self.next = now + health.delay.unwrap_or_else(|| self.next_delay(health, uptime));
    }
}

impl ContainerRun {
    /// Sets the first checks of a container that was just started.
    pub(super) fn begin_checks(&mut self, spec: &ServiceSpec) {
        let now = self.started;
        let uptime = Duration::ZERO;
        self.is_starting = self.serves_at > now
            && READINESS_GATES.iter().all(|kind| kind.settings(spec).is_none());
        if let Some(startup) = &spec.startup {
            return self.checks[Kind::Startup as usize].begin(startup, uptime, now);
        }
        self.begin_checks_after_startup(spec, uptime, now);
    }

    fn begin_checks_after_startup(&mut self, spec: &ServiceSpec, uptime: Duration, now: Time) {
        // `KINDS[0]` is the startup check.
        for kind in &KINDS[1..] {
            if let Some(health) = kind.settings(spec) {
                self.checks[*kind as usize].begin(health, uptime, now);
            }
        }
    }

    /// Marks all checks as passing, for a container that was already running when the simulation
    /// began.
    pub(super) fn mark_checks_passing(&mut self) {
        for check in &mut self.checks {
            check.has_passed = true;
            check.is_passing = true;
            check.last_pass_at = self.started;
        }
    }

    /// Returns the next time at which a check starts or times out.
    pub(super) fn next_check(&self) -> Time {
        self.checks.iter().map(Check::due).min().unwrap_or(Time::NEVER)
    }

    /// Returns the highest number of consecutive failures of any kind of check.
    pub fn failed_checks(&self) -> u32 {
        self.checks.iter().map(|check| check.failures).max().unwrap_or(0)
    }

    /// Returns the status of a running container according to its checks.
    pub(super) fn status(&self, spec: &ServiceSpec) -> ContainerStatus {
        let is_satisfied =
            |kind: Kind| kind.settings(spec).is_none() || self.checks[kind as usize].is_passing;
        let has_failed =
            |health: &Health| self.checks[Kind::Health as usize].failures >= health.retries;
        if spec.health.as_ref().is_some_and(has_failed) {
            ContainerStatus::Unhealthy
        } else if !self.is_starting && READINESS_GATES.into_iter().all(is_satisfied) {
            ContainerStatus::Ready
        } else {
            ContainerStatus::Started
        }
    }

    /// Applies `postpone` to every time stored in the checks.
    pub(super) fn shift_checks(&mut self, postpone: impl Fn(Time) -> Time) {
        for check in &mut self.checks {
            for time in [&mut check.next, &mut check.timeout_at, &mut check.last_pass_at] {
                *time = postpone(*time);
            }
        }
    }
}

impl World {
    /// Runs a check that is due or has timed out. Returns `false` if the caller must still set the
    /// container's timer, and `true` if it is set or the container is being stopped.
    pub(super) fn run_health_check(
        &mut self,
        node: NodeId,
        container: ContainerId,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let now = self.timeline.now;
        let Some(hosted) = self.workers[node].agent.hosted.by_id_mut(container) else {
            return true;
        };

        let spec = &self.setup.services[hosted.service.index()].spec;
        let run = &mut hosted.run;
        let due = KINDS.into_iter().find(|kind| run.checks[*kind as usize].due() <= now);
        let Some((kind, health)) = due.and_then(|kind| Some((kind, kind.settings(spec)?.clone())))
        else {
            return false;
        };

        let check = &mut run.checks[kind as usize];
        if check.timeout_at > now && run.hung {
            // The check begins, and the hung container will not answer.
            check.next = Time::NEVER;
            check.timeout_at = now + health.timeout;
            return false;
        }

        check.timeout_at = Time::NEVER;
        if !run.hung && run.serves_at <= now {
            self.on_check_passed(node, container, (kind, &health), sink)
        } else {
            self.on_check_failed(node, container, (kind, &health), sink)
        }
    }

    fn on_check_passed(
        &mut self,
        node: NodeId,
        container: ContainerId,
        (kind, health): (Kind, &Health),
        sink: &mut AnySink<'_>,
    ) -> bool {
        let now = self.timeline.now;
        let Some(hosted) = self.workers[node].agent.hosted.by_id_mut(container) else {
            return true;
        };
        let spec = &self.setup.services[hosted.service.index()].spec;
        let before = hosted.run.status(spec);
        let uptime = now.since(hosted.run.started);

        let check = &mut hosted.run.checks[kind as usize];
        check.failures = 0;
        check.passes += 1;
        check.has_passed = true;
        check.last_pass_at = now;
        check.is_passing |= check.passes >= health.successes;
        check.next = if check.is_passing { Time::NEVER } else { now + health.interval };
        if kind == Kind::Startup && check.is_passing {
            hosted.run.begin_checks_after_startup(spec, uptime, now);
        }

        let status = hosted.run.status(spec);
        if status == before {
            return false;
        }

        let mut cause = None;
        if status == ContainerStatus::Ready {
            cause = self.timeline.emit(
                sink,
                Site::Worker(node),
                None,
                EventKind::ContainerHealthy { container, node },
            );
        }
        self.workers.arm_container_timer(node, container, &self.setup, &mut self.timeline);
        self.report_container_state(node, container, status, cause, sink);
        true
    }

    fn on_check_failed(
        &mut self,
        node: NodeId,
        container: ContainerId,
        (kind, health): (Kind, &Health),
        sink: &mut AnySink<'_>,
    ) -> bool {
        let now = self.timeline.now;
        let Some(hosted) = self.workers[node].agent.hosted.by_id_mut(container) else {
            return true;
        };
        let setup = &self.setup.services[hosted.service.index()];
        let before = hosted.run.status(&setup.spec);
        let stop_delay = setup.spec.stop;
        let uptime = now.since(hosted.run.started);

        let check = &mut hosted.run.checks[kind as usize];
        check.next = now + check.next_delay(health, uptime);
        check.passes = 0;
        if check.has_passed || health.start_period.is_zero() || uptime > health.start_period {
            check.failures = (check.failures + 1).min(health.retries);
        }
        let failures = check.failures;
        let reached_threshold = failures >= health.retries;
        check.is_passing &= !reached_threshold;
        let status = hosted.run.status(&setup.spec);

        let site = Site::Worker(node);
        let event =
            EventKind::HealthCheckFailed { container, node, failures, retries: health.retries };
        let cause = self.timeline.emit(sink, site, None, event);
        if !reached_threshold {
            return false;
        }

        // In these cases the container is only marked as not ready, and keeps running.
        if kind == Kind::Readiness || health.unhealthy == Unhealthy::Mark {
            if status == before {
                return false;
            }
            let cause = self.timeline.emit(
                sink,
                site,
                cause,
                EventKind::ContainerUnready { container, node },
            );
            self.workers.arm_container_timer(node, container, &self.setup, &mut self.timeline);
            self.report_container_state(node, container, status, cause, sink);
            return true;
        }

        let cause = self.timeline.emit(
            sink,
            site,
            cause,
            EventKind::ContainerUnhealthy { container, node },
        );
        if stop_delay.is_zero() {
            self.on_container_exit(node, container, ExitReason::Unhealthy, sink);
        } else {
            self.workers.set_phase(
                node,
                container,
                Phase::Terminating(ExitReason::Unhealthy),
                now + stop_delay,
                &mut self.timeline,
            );
            self.report_container_state(node, container, ContainerStatus::Unhealthy, cause, sink);
        }
        true
    }
}

impl Workers {
    /// Makes a container hang, and resumes the skipped checks so that they detect it.
    pub(super) fn hang_container(
        &mut self,
        node: NodeId,
        container: ContainerId,
        setup: &Setup,
        now: Time,
    ) {
        let Some(hosted) = self[node].agent.hosted.by_id_mut(container) else {
            return;
        };
        let spec = &setup.services[hosted.service.index()].spec;
        hosted.run.hung = true;
        // `KINDS[0]` is the startup check, which does not run again.
        for kind in &KINDS[1..] {
            let check = &mut hosted.run.checks[*kind as usize];
            if let Some(health) = kind.settings(spec)
                && check.is_passing
            {
                // Checks fall on multiples of the interval after the last one that passed.
                let elapsed = now.since(check.last_pass_at).0;
                let interval = health.interval.0;
                check.next =
                    check.last_pass_at + Duration(elapsed.div_ceil(interval).max(1) * interval);
            }
        }
    }
}
