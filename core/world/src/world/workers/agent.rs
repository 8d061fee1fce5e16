//! The container agent of a worker: pulls images, starts, checks, restarts with backoff, and stops containers.
//!
//! A worker keeps its containers running by itself: whether the control plane is there or not,
//! a container that fails is started again after its wait. It tells the control plane how far each container is, and
//! that is all that is known of it elsewhere. Each container has at most one timer, to whatever happens to it next.

mod freeze;
mod health;
mod run;

use crate::ledger::ContainerReport;
use crate::view::ContainerStatus;
use crate::world::network::message::MessageBody;
use crate::world::workers::replica::ServingState;
use crate::world::workers::server::ServerId;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId, Resources, Seq, ServiceId};
use switchyard_base::pending::{Rank, TimerId};
use switchyard_trace::trace::{AnySink, EventKind, Exit, Site};

/// What a worker has of containers.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Agent {
    pub hosted: Vec<HostedContainer>,
    /// The images that it has, or will have then.
    pub images: Vec<(u16, Time)>,
    /// Since when it is frozen.
    frozen_since: Option<Time>,
}

/// A container on a worker.
#[derive(Clone, Debug)]
pub(in crate::world) struct HostedContainer {
    pub id: ContainerId,
    pub attempt: u32,
    pub service: ServiceId,
    pub replica: u16,
    pub version: u16,
    pub phase: Phase,
    /// When its timer is due; [`Time::NEVER`] without one.
    pub due: Time,
    timer: TimerId,
    /// What was told of it last.
    reported: ContainerReport,
    pub restarts: u32,
    /// Failures in a row.
    consecutive_failures: u32,
    /// Failures in all.
    total_failures: u32,
    pub run: ContainerRun,
}

/// Where a container is on its worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum Phase {
    /// There is no room for it yet.
    Waiting,
    /// Its image is on the way.
    Pulling,
    Running,
    /// It was told to end, or has to because it is unhealthy.
    Terminating(Exit),
    /// It waits for its next start.
    BackingOff,
    /// It has ended for good, and the control plane does not know that yet.
    Terminated,
}

/// One run of a container, from its start on.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::world) struct ContainerRun {
    pub started: Time,
    /// From when on it serves.
    serves_at: Time,
    /// When it fails by itself; [`Time::NEVER`] when it does not.
    fails_at: Time,
    pub hung: bool,
    /// True until `serves`, where no check decides when it is ready.
    is_starting: bool,
    /// How far its checks are, by their kinds.
    checks: [health::Check; 4],
    /// What is left of a job's work as of `since`.
    remaining: Duration,
    since: Time,
}

impl HostedContainer {
    /// True while it takes requests.
    pub fn is_listening(&self, now: Time) -> bool {
        self.phase == Phase::Running && self.run.serves_at <= now
    }

    fn new((id, attempt): (ContainerId, u32), (service, replica, version): (ServiceId, u16, u16)) -> Self {
        Self {
            id,
            attempt,
            service,
            replica,
            version,
            phase: Phase::Waiting,
            due: Time::NEVER,
            timer: TimerId::NONE,
            reported: ContainerReport { status: ContainerStatus::Placed, restarts: 0, serial: 0 },
            restarts: 0,
            consecutive_failures: 0,
            total_failures: 0,
            run: ContainerRun::default(),
        }
    }
}

impl World {
    pub(in crate::world) fn hosted_container(
        &mut self,
        node: NodeId,
        container: ContainerId,
    ) -> Option<&mut HostedContainer> {
        self.workers[node.index()].agent.hosted.iter_mut().find(|hosted| hosted.id == container)
    }

    fn service_demand(&self, service: ServiceId) -> Resources {
        self.setup.services[service.index()].demand
    }

    /// The control plane wants a container to run here.
    pub(in crate::world) fn on_run_container(
        &mut self,
        node: NodeId,
        (id, attempt): (ContainerId, u32),
        (service, replica, version): (ServiceId, u16, u16),
    ) {
        if let Some(hosted) = self.hosted_container(node, id) {
            if hosted.attempt >= attempt {
                return; // said again by the next leader
            }
            self.drop_hosted(node, id);
        }
        let hosted = HostedContainer::new((id, attempt), (service, replica, version));
        self.workers[node.index()].agent.hosted.push(hosted);
        self.request_scheduling(node);
    }

    /// A container is here, ready, when the run begins. There is room for it.
    pub(in crate::world) fn host_initial(
        &mut self,
        node: NodeId,
        id: ContainerId,
        (service, replica): (ServiceId, u16),
    ) {
        let now = self.now;
        let demand = self.service_demand(service);
        let image = self.services.get(service, 0).image;
        let mut hosted = HostedContainer::new((id, 1), (service, replica, 0));
        hosted.phase = Phase::Running;
        hosted.reported.status = ContainerStatus::Ready;
        hosted.run = self.new_run(&hosted);
        hosted.run.serves_at = now;
        hosted.run.pass_checks();
        let worker = &mut self.workers[node.index()];
        worker.own_server.accrue_busy_time(now);
        worker.own_server.free.take(&demand);
        if !worker.agent.images.iter().any(|(known, _)| *known == image) {
            worker.agent.images.push((image, now));
        }
        worker.agent.hosted.push(hosted);
        self.arm_container(node, id);
    }

    /// Lets containers in that wait for room; true when some still do.
    pub(in crate::world) fn admit_containers(&mut self, node: NodeId, sink: &mut AnySink<'_>) -> bool {
        loop {
            let waits = |hosted: &&HostedContainer| hosted.phase == Phase::Waiting;
            let Some(hosted) = self.workers[node.index()].agent.hosted.iter().find(waits) else { return false };
            let id = hosted.id;
            let demand = self.service_demand(hosted.service);
            let now = self.now;
            let worker = &mut self.workers[node.index()];
            if !worker.own_server.free.fits(&demand) {
                return true;
            }
            worker.own_server.accrue_busy_time(now);
            worker.own_server.free.take(&demand);
            worker.must_recheck_fit = true;
            self.arm_shared(ServerId::own(node));
            self.pull(node, id, sink);
        }
    }

    /// Fetches the image of a container, if that takes time.
    fn pull(&mut self, node: NodeId, container: ContainerId, sink: &mut AnySink<'_>) {
        let Some(hosted) = self.hosted_container(node, container) else { return };
        let service = hosted.service;
        let version = hosted.version;
        let &crate::world::containers::services::Version { image, pull_time, .. } = self.services.get(service, version);
        let now = self.now;
        let images = &mut self.workers[node.index()].agent.images;
        let there = match images.iter().find(|(known, _)| *known == image) {
            Some((_, there)) => *there,
            None => {
                images.push((image, now + pull_time));
                now + pull_time
            }
        };
        if there <= now {
            return self.launch(node, container, None, sink);
        }
        let cause =
            self.emit(sink, Site::Worker(node), None, EventKind::ContainerPulling { container, node, due: there });
        self.set_phase(node, container, Phase::Pulling, there);
        self.report_state(node, container, ContainerStatus::Pulling, cause, sink);
    }

    /// Puts a container into another phase, until `due`.
    fn set_phase(&mut self, node: NodeId, container: ContainerId, phase: Phase, due: Time) {
        let Some(hosted) = self.workers[node.index()].agent.hosted.iter_mut().find(|hosted| hosted.id == container)
        else {
            return;
        };
        self.event_queue.cancel(hosted.timer);
        hosted.phase = phase;
        hosted.due = due;
        hosted.timer = match due {
            Time::NEVER => TimerId::NONE,
            due => self.event_queue.set(due, Rank::Completion, Timer::Container { node, container }),
        };
    }

    /// Something happens to a container.
    #[inline(never)]
    pub(in crate::world) fn on_container_due(&mut self, node: NodeId, container: ContainerId, sink: &mut AnySink<'_>) {
        let Some(hosted) = self.hosted_container(node, container) else { return };
        hosted.timer = TimerId::NONE;
        hosted.due = Time::NEVER;
        match hosted.phase {
            Phase::Pulling => self.launch(node, container, None, sink),
            Phase::BackingOff => {
                hosted.restarts += 1;
                self.launch(node, container, None, sink);
            }
            Phase::Running => self.on_running_due(node, container, sink),
            Phase::Terminating(exit) => self.on_container_exit(node, container, exit, sink),
            Phase::Waiting | Phase::Terminated => {}
        }
    }

    /// The control plane wants a container to end.
    pub(in crate::world) fn on_stop_container(
        &mut self,
        node: NodeId,
        container: ContainerId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(hosted) = self.hosted_container(node, container).filter(|hosted| hosted.attempt == attempt) else {
            return;
        };
        let service = hosted.service;
        match hosted.phase {
            Phase::Running => {
                self.stop_serving(node, container, ServingState::Draining);
                let stop = self.setup.services[service.index()].spec.stop;
                if stop.is_zero() {
                    self.on_container_exit(node, container, Exit::Told, sink)
                } else {
                    self.set_phase(node, container, Phase::Terminating(Exit::Told), self.now + stop)
                }
            }
            Phase::Terminating(_) => hosted.phase = Phase::Terminating(Exit::Told),
            Phase::Waiting | Phase::Pulling | Phase::BackingOff => {
                self.on_container_exit(node, container, Exit::Told, sink)
            }
            Phase::Terminated => self.repeat_state(node, container, cause, sink),
        }
    }

    /// A container is over: the worker forgets it once that is recorded.
    fn finish_container(
        &mut self,
        node: NodeId,
        container: ContainerId,
        status: ContainerStatus,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(hosted) = self.hosted_container(node, container) else { return };
        let service = hosted.service;
        let held = hosted.phase != Phase::Waiting;
        self.set_phase(node, container, Phase::Terminated, Time::NEVER);
        if held {
            let now = self.now;
            let demand = self.service_demand(service);
            let worker = &mut self.workers[node.index()];
            worker.own_server.accrue_busy_time(now);
            worker.own_server.free.give(&demand);
            self.arm_shared(ServerId::own(node));
            self.request_scheduling(node);
        }
        self.report_state(node, container, status, cause, sink);
    }

    /// Tells the control plane how far a container is.
    fn report_state(
        &mut self,
        node: NodeId,
        container: ContainerId,
        status: ContainerStatus,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(hosted) = self.hosted_container(node, container) else { return };
        let serial = hosted.reported.serial + 1;
        hosted.reported = ContainerReport { status, restarts: hosted.restarts, serial };
        let attempt = hosted.attempt;
        let state = hosted.reported;
        let over = hosted.phase == Phase::Terminated;
        if over && self.replicated_plane.is_none() {
            self.workers[node.index()].agent.hosted.retain(|hosted| hosted.id != container);
        }
        self.send_report(node, MessageBody::ContainerState { container, attempt, state }, cause, sink);
    }

    /// Tells again how far a container is.
    fn repeat_state(&mut self, node: NodeId, container: ContainerId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(hosted) = self.hosted_container(node, container) else { return };
        let body = MessageBody::ContainerState { container, attempt: hosted.attempt, state: hosted.reported };
        self.send(Site::Worker(node), self.control_of(node), body, cause, sink);
    }

    /// Tells a new leader how far every container is: it calls back what should not be here.
    pub(in crate::world) fn repeat_states(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let all: Vec<_> = self.workers[node.index()].agent.hosted.iter().map(|hosted| hosted.id).collect();
        for container in all {
            self.repeat_state(node, container, cause, sink);
        }
    }

    /// The control plane has recorded what was told of a container.
    pub(in crate::world) fn on_state_acked(&mut self, node: NodeId, container: ContainerId, serial: u32) {
        let done = |hosted: &HostedContainer| {
            hosted.id == container && hosted.phase == Phase::Terminated && hosted.reported.serial <= serial
        };
        self.workers[node.index()].agent.hosted.retain(|hosted| !done(hosted));
    }

    /// A worker lets go of a container and says nothing of it.
    fn drop_hosted(&mut self, node: NodeId, container: ContainerId) {
        let Some(hosted) = self.hosted_container(node, container) else { return };
        let service = hosted.service;
        let timer = hosted.timer;
        let phase = hosted.phase;
        self.event_queue.cancel(timer);
        self.stop_serving(node, container, ServingState::Killed);
        let now = self.now;
        let demand = self.service_demand(service);
        let worker = &mut self.workers[node.index()];
        worker.agent.hosted.retain(|hosted| hosted.id != container);
        if !matches!(phase, Phase::Waiting | Phase::Terminated) {
            worker.own_server.accrue_busy_time(now);
            worker.own_server.free.give(&demand);
            self.arm_shared(ServerId::own(node));
        }
    }
}
