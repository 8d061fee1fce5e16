//! Health checks of containers: `health`, or Kubernetes' three probes. A check of a container that serves passes
//! at once; of one that does not serve yet, it fails at once; of one that hangs, it fails when its time is over. Once a
//! container serves and has passed a check, further ones change nothing, and none is made until it hangs.
//!
//! `startup` comes before the others and ends when it has passed. `liveness` ends a container that fails it, `readiness`
//! takes it out of those that are ready, and `health` does both. Without a check for readiness, a container is ready
//! when its start-up time is over.

use super::{ContainerRun, Phase, World};
use crate::view::ContainerStatus;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId};
use switchyard_scenario::{Health, ServiceSpec, Unhealthy};
use switchyard_trace::trace::{AnySink, EventKind, Exit, Site};

/// A kind of check; its number is its place in [`Run::checks`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Startup,
    Health,
    Liveness,
    Readiness,
}

const KINDS: [Kind; 4] = [Kind::Startup, Kind::Health, Kind::Liveness, Kind::Readiness];

/// Those that must pass before a container is ready.
const READINESS_GATES: [Kind; 3] = [Kind::Startup, Kind::Health, Kind::Readiness];

impl Kind {
    fn of(self, spec: &ServiceSpec) -> Option<&Health> {
        match self {
            Self::Startup => spec.startup.as_ref(),
            Self::Health => spec.health.as_ref(),
            Self::Liveness => spec.liveness.as_ref(),
            Self::Readiness => spec.readiness.as_ref(),
        }
    }
}

/// How far one kind of check is in a run.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Check {
    /// When it is made next, and when the one going on is given up; [`Time::NEVER`] when there is none.
    next: Time,
    timeout_at: Time,
    /// How many failed in a row, and how many passed.
    failures: u32,
    passes: u32,
    /// Whether one has ever passed, and when the last one that did was made.
    has_passed: bool,
    last_pass_at: Time,
    /// Whether enough of the last ones passed.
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

    /// The wait before the next one.
    fn next_delay(&self, health: &Health, running: Duration) -> Duration {
        match health.start_interval {
            Some(interval) if !self.has_passed && running < health.start_period => interval,
            _ => health.interval,
        }
    }

    /// The first one is to come.
    fn begin(&mut self, health: &Health, running: Duration, now: Time) {
        self.next = now + health.delay.unwrap_or_else(|| self.next_delay(health, running));
    }
}

impl ContainerRun {
    /// Sets the first checks of a container that was just started.
    pub(super) fn begin_checks(&mut self, spec: &ServiceSpec) {
        let now = self.started;
        let running = Duration::ZERO;
        self.is_starting = self.serves_at > now && READINESS_GATES.iter().all(|kind| kind.of(spec).is_none());
        if let Some(startup) = &spec.startup {
            return self.checks[Kind::Startup as usize].begin(startup, running, now);
        }
        self.begin_others(spec, running, now);
    }

    fn begin_others(&mut self, spec: &ServiceSpec, running: Duration, now: Time) {
        for kind in &KINDS[1..] {
            if let Some(health) = kind.of(spec) {
                self.checks[*kind as usize].begin(health, running, now);
            }
        }
    }

    /// Every check has passed before: the container was there when the run began.
    pub(super) fn pass_checks(&mut self) {
        for check in &mut self.checks {
            check.has_passed = true;
            check.is_passing = true;
            check.last_pass_at = self.started;
        }
    }

    /// When the next check is made or given up.
    pub(super) fn next_check(&self) -> Time {
        self.checks.iter().map(Check::due).min().unwrap_or(Time::NEVER)
    }

    /// Checks of one kind that failed in a row, at most.
    pub fn failed_checks(&self) -> u32 {
        self.checks.iter().map(|check| check.failures).max().unwrap_or(0)
    }

    /// What the checks say of a running container.
    pub(super) fn status(&self, spec: &ServiceSpec) -> ContainerStatus {
        let holds = |kind: Kind| kind.of(spec).is_none() || self.checks[kind as usize].is_passing;
        let broken = |health: &Health| self.checks[Kind::Health as usize].failures >= health.retries;
        if spec.health.as_ref().is_some_and(broken) {
            ContainerStatus::Unhealthy
        } else if !self.is_starting && READINESS_GATES.into_iter().all(holds) {
            ContainerStatus::Ready
        } else {
            ContainerStatus::Started
        }
    }

    /// Everything is as much later as `later` says.
    pub(super) fn shift_checks(&mut self, later: impl Fn(Time) -> Time) {
        for check in &mut self.checks {
            for time in [&mut check.next, &mut check.timeout_at, &mut check.last_pass_at] {
                *time = later(*time);
            }
        }
    }
}

impl World {
    /// A container goes on without serving: the next of the checks that were left out finds it so.
    pub(super) fn hang_container(&mut self, node: NodeId, container: ContainerId) {
        let now = self.now;
        let Some(hosted) = self.workers[node.index()].agent.hosted.iter_mut().find(|hosted| hosted.id == container)
        else {
            return;
        };
        let spec = &self.setup.services[hosted.service.index()].spec;
        hosted.run.hung = true;
        for kind in &KINDS[1..] {
            let check = &mut hosted.run.checks[*kind as usize];
            if let Some(health) = kind.of(spec).filter(|_| check.is_passing) {
                // Checks stand at equal distances from the last that was made.
                let passed = now.since(check.last_pass_at).0;
                let interval = health.interval.0;
                check.next = check.last_pass_at + Duration(passed.div_ceil(interval).max(1) * interval);
            }
        }
    }

    /// A check is due, or the one going on is over. True when the container is being stopped for it, or its timer is set.
    pub(super) fn run_health_check(&mut self, node: NodeId, container: ContainerId, sink: &mut AnySink<'_>) -> bool {
        let now = self.now;
        let Some(hosted) = self.workers[node.index()].agent.hosted.iter_mut().find(|hosted| hosted.id == container)
        else {
            return true;
        };
        let spec = &self.setup.services[hosted.service.index()].spec;
        let run = &mut hosted.run;
        let due = KINDS.into_iter().find(|kind| run.checks[*kind as usize].due() <= now);
        let Some((kind, health)) = due.and_then(|kind| Some((kind, kind.of(spec)?.clone()))) else { return false };
        let check = &mut run.checks[kind as usize];
        if check.timeout_at > now && run.hung {
            // It begins, and the container does not answer.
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
        let now = self.now;
        let Some(hosted) = self.workers[node.index()].agent.hosted.iter_mut().find(|hosted| hosted.id == container)
        else {
            return true;
        };
        let spec = &self.setup.services[hosted.service.index()].spec;
        let before = hosted.run.status(spec);
        let running = now.since(hosted.run.started);
        let check = &mut hosted.run.checks[kind as usize];
        check.failures = 0;
        check.passes += 1;
        check.has_passed = true;
        check.last_pass_at = now;
        check.is_passing |= check.passes >= health.successes;
        check.next = if check.is_passing { Time::NEVER } else { now + health.interval };
        if kind == Kind::Startup && check.is_passing {
            hosted.run.begin_others(spec, running, now);
        }
        let status = hosted.run.status(spec);
        if status == before {
            return false;
        }
        let mut cause = None;
        if status == ContainerStatus::Ready {
            cause = self.emit(sink, Site::Worker(node), None, EventKind::ContainerHealthy { container, node });
        }
        self.arm_container(node, container);
        self.report_state(node, container, status, cause, sink);
        true
    }

    fn on_check_failed(
        &mut self,
        node: NodeId,
        container: ContainerId,
        (kind, health): (Kind, &Health),
        sink: &mut AnySink<'_>,
    ) -> bool {
        let now = self.now;
        let Some(hosted) = self.workers[node.index()].agent.hosted.iter_mut().find(|hosted| hosted.id == container)
        else {
            return true;
        };
        let setup = &self.setup.services[hosted.service.index()];
        let before = hosted.run.status(&setup.spec);
        let stop = setup.spec.stop;
        let running = now.since(hosted.run.started);
        let check = &mut hosted.run.checks[kind as usize];
        check.next = now + check.next_delay(health, running);
        check.passes = 0;
        if check.has_passed || health.start_period.is_zero() || running > health.start_period {
            check.failures = (check.failures + 1).min(health.retries);
        }
        let failures = check.failures;
        let is_broken = failures >= health.retries;
        check.is_passing &= !is_broken;
        let status = hosted.run.status(&setup.spec);
        let site = Site::Worker(node);
        let kind_of_event = EventKind::HealthCheckFailed { container, node, failures, retries: health.retries };
        let cause = self.emit(sink, site, None, kind_of_event);
        if !is_broken {
            return false;
        }
        if kind == Kind::Readiness || health.unhealthy == Unhealthy::Mark {
            if status == before {
                return false;
            }
            let cause = self.emit(sink, site, cause, EventKind::ContainerUnready { container, node });
            self.arm_container(node, container);
            self.report_state(node, container, status, cause, sink);
            return true;
        }
        let cause = self.emit(sink, site, cause, EventKind::ContainerUnhealthy { container, node });
        if stop.is_zero() {
            self.on_container_exit(node, container, Exit::Unhealthy, sink);
        } else {
            self.set_phase(node, container, Phase::Terminating(Exit::Unhealthy), now + stop);
            self.report_state(node, container, ContainerStatus::Unhealthy, cause, sink);
        }
        true
    }
}
