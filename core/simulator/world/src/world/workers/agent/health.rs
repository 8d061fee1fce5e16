//! Health checks of containers: a service's single `health` check, or Kubernetes' three probes. A
//! check passes at once if the container is serving, fails at once if it is not serving yet, and
//! fails after its timeout if it hangs. Once a serving container has passed a check, further checks
//! would change nothing, so they are skipped until it hangs or runs out of threads.
//!
//! A container with `threads` answers a check as it does a request, so the check waits for a thread
//! behind the requests that came before it. It takes no time once it has one.
//!
//! `startup` runs before the others and ends when it has passed. Failing `liveness` terminates a
//! container, failing `readiness` makes it unready, and failing `health` does both. Without a check
//! for readiness, a container is ready when its start-up time is over.

use super::{ContainerRun, Phase, World};
use crate::view::ContainerStatus;
use crate::world::clients::source::Tasks;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::server::{Server, ServerId};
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

/// The number of times within its timeout that a waiting check looks whether it has had a thread.
/// This decides how soon a pass is noticed, but not whether the check passes.
const POLLS_PER_TIMEOUT: u64 = 16;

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
    /// Time of the next check, or of the next poll of a check that waits for a thread.
    /// [`Time::NEVER`] if neither is planned.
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

    /// Resumes the checks that are being skipped. Returns whether there were any.
    fn resume_checks(&mut self, spec: &ServiceSpec, now: Time) -> bool {
        let mut has_resumed = false;
        // `KINDS[0]` is the startup check, which does not run again.
        for kind in &KINDS[1..] {
            let check = &mut self.checks[*kind as usize];
            if let Some(health) = kind.settings(spec)
                && check.is_passing
                && check.due() == Time::NEVER
            {
                // Checks fall on multiples of the interval after the last one that passed.
                let elapsed = now.since(check.last_pass_at).0;
                let interval = health.interval.0;
                check.next =
                    check.last_pass_at + Duration(elapsed.div_ceil(interval).max(1) * interval);
                has_resumed = true;
            }
        }
        has_resumed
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
        let Some(hosted) = self.workers[node].agent.hosted.by_id(container) else {
            return true;
        };

        let spec = &self.setup.services[hosted.service.index()].spec;
        let run = &hosted.run;
        let due = KINDS.into_iter().find(|kind| run.checks[*kind as usize].due() <= now);
        let Some((kind, health)) = due.and_then(|kind| Some((kind, kind.settings(spec)?.clone())))
        else {
            return false;
        };

        let timeout_at = run.checks[kind as usize].timeout_at.min(now + health.timeout);
        let began = Time(timeout_at.0.saturating_sub(health.timeout.0));
        let is_new = run.checks[kind as usize].timeout_at == Time::NEVER;
        let lacks_thread = self
            .workers
            .server_of(node, container)
            .is_some_and(|id| !self.workers[id].has_freed_thread_since(began, &self.tasks));
        let ContainerRun { hung, serves_at, .. } = *run;

        let Some(hosted) = self.workers[node].agent.hosted.by_id_mut(container) else {
            return true;
        };
        let check = &mut hosted.run.checks[kind as usize];
        if (hung || lacks_thread) && (is_new || timeout_at > now) {
            let poll_interval = Duration(health.timeout.0.div_ceil(POLLS_PER_TIMEOUT));
            check.next = if hung { Time::NEVER } else { now + poll_interval };
            check.timeout_at = timeout_at;
            return false;
        }

        check.timeout_at = Time::NEVER;
        if !hung && !lacks_thread && serves_at <= now {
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
        let server = self.workers.server_of(node, container);
        let is_busy = server.is_some_and(|id| self.workers[id].lacks_threads_for(0));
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
        let is_skipped = check.is_passing && (kind == Kind::Startup || !is_busy);
        check.next = if is_skipped { Time::NEVER } else { now + health.interval };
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
        hosted.run.resume_checks(spec, now);
    }

    /// Resumes the skipped checks of the container with server `id`, if a request that is about to
    /// arrive leaves it without a free thread.
    #[inline(never)]
    pub(in crate::world) fn resume_checks_if_busy(
        &mut self,
        id: ServerId,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        if self[id].lacks_threads_for(1)
            && let Some(container) = self.replica_at(id).map(|replica| replica.container)
            && let Some(hosted) = self[id.node].agent.hosted.by_id_mut(container)
            && hosted.run.resume_checks(&setup.services[hosted.service.index()].spec, timeline.now)
        {
            self.arm_container_timer(id.node, container, setup, timeline);
        }
    }
}

impl Server {
    /// Returns whether the server's requests and `arrivals` further ones need all of its threads.
    fn lacks_threads_for(&self, arrivals: usize) -> bool {
        let requests = self.in_progress() + self.queue.len() + arrivals;
        self.threads.is_some_and(|threads| requests >= threads as usize)
    }

    /// Returns whether a check that began at `began` has had its turn: a thread is free, or a
    /// request that came after the check has one.
    fn has_freed_thread_since(&self, began: Time, tasks: &Tasks) -> bool {
        let mut begun = self.begun_items().filter_map(|item| tasks.get(item.task));
        !self.lacks_threads_for(0) || begun.any(|task| task.assigned_at > began)
    }
}
