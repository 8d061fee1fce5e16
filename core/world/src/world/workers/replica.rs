//! Replicas: the servers (queues with processors) of containers, and their shares of a worker's
//! processors. Slot 0 of a worker is its own server, `host_server`, and the replicas follow.
//!
//! A replica gets the CPU that its running requests demand, up to its limit. If the worker has less
//! than its replicas demand, they share it in proportion to their CPU requests (weighted max-min
//! fairness, as under Linux's control groups). Plain tasks and jobs keep the CPU that they hold.
//! All requests of a replica slow down equally.

use crate::stats::Gauge;
use crate::world::network::message::ReturnReason;
use crate::world::scheduler::policies::ActivePolicies;
use crate::world::setup::{Setup, to_thousandths};
use crate::world::timeline::Timeline;
use crate::world::workers::agent::Phase;
use crate::world::workers::server::{FULL_SPEED, Server, ServerId};
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{ContainerId, NodeId, ServiceId, TaskId};
use switchyard_base::order::sort_by_key;
use switchyard_trace::trace::AnySink;

/// Minimum time between a worker's refusals of requests that found no container. A dispatcher that
/// has not learned of a container's end sends the requests again, and on a network without latency
/// time would never pass.
const REFUSAL_GAP: Duration = Duration::from_millis(1);

#[derive(Clone)]
pub(in crate::world) struct ContainerServer {
    pub container: ContainerId,
    pub service: ServiceId,
    pub state: ServingState,
    pub server: Server,
    /// The granted fraction of the CPU that the running requests demand, in millionths.
    pub cpu_share: u64,
    /// Number of running requests, for the autoscaler.
    pub busy: Gauge,
    /// CPU usage in thousandths of a processor, for the autoscaler.
    pub cpu: Gauge,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::world) enum ServingState {
    Serving,
    /// The container accepts requests and answers none.
    Hung,
    /// The container was ordered to stop. Running requests continue, and the others go back to the
    /// dispatcher.
    Draining,
    /// The container is gone. All its requests go back to the dispatcher and start again.
    Killed,
}

impl ContainerServer {
    pub fn accepts_requests(&self) -> bool {
        matches!(self.state, ServingState::Serving | ServingState::Hung)
    }

    pub fn is_killed(&self) -> bool {
        self.state == ServingState::Killed
    }
}

impl World {
    /// Returns the server for a request, creating it if needed. It belongs to the container that
    /// the dispatcher chose or, if that has ended, to another of the same service.
    #[inline(never)]
    pub(super) fn replica_for(&mut self, node: NodeId, task: TaskId) -> Option<ServerId> {
        // The containers that serve the task's class.
        let endpoints = self.extensions.task_endpoints(task, &self.tasks)?;
        let chosen = self.tasks.get(task)?.container;
        let worker = &self.workers[node];
        let service = endpoints.service;
        // The worker's agent runs its containers, which it lists in `hosted`.
        let serving =
            worker.agent.hosted.iter().filter(|hosted| {
                hosted.service == service && hosted.is_listening(self.timeline.now)
            });
        let hosted = serving.min_by_key(|hosted| Some(hosted.id) != chosen)?;
        if let Some(id) = self.workers.server_of(node, hosted.id) {
            return Some(id);
        }
        let vacant = worker
            .replicas
            .iter()
            .position(|replica| !replica.accepts_requests() && !replica.server.has_tasks());
        let id = ServerId { node, slot: vacant.unwrap_or(worker.replicas.len()) as u16 + 1 };
        let capacity = endpoints.capacity_on(&worker.host_server.capacity);
        let mut server = Server::new(
            capacity,
            worker.speed,
            self.active_policies.build_local_queue(
                id,
                worker.boot_count,
                worker.queue_rng_stream,
                &self.setup,
            ),
            self.timeline.now,
        );
        let is_processor_sharing = self.active_policies.discipline.shares();
        server.set_sharing(is_processor_sharing, self.timeline.now);
        server.is_suspended = hosted.run.hung;
        let state = if hosted.run.hung { ServingState::Hung } else { ServingState::Serving };
        let [busy, cpu] = [Gauge::default(); 2];
        let replica = ContainerServer {
            container: hosted.id,
            service,
            state,
            server,
            cpu_share: FULL_SPEED,
            busy,
            cpu,
        };
        let replicas = &mut self.workers[node].replicas;
        match vacant {
            // Cancel the replaced server's timer for priority boosts.
            Some(index) => {
                self.timeline.event_queue.cancel(
                    std::mem::replace(&mut replicas[index], replica).server.priority_boost_timer,
                );
            }
            None => replicas.push(replica),
        }
        Some(id)
    }

    /// Returns the requests that found no container to the dispatcher.
    pub(super) fn return_refused_requests(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let worker = &mut self.workers[node];
        if worker.refused_requests.is_empty() {
            return;
        }
        if self.timeline.now < worker.next_refusal {
            self.timeline.event_queue.push(
                worker.next_refusal,
                EventRank::Timer,
                Timer::ReturnRefused(node),
            );
            return;
        }
        worker.next_refusal = self.timeline.now + REFUSAL_GAP;
        for item in std::mem::take(&mut worker.refused_requests) {
            self.return_to_dispatcher(
                ServerId::of_worker(node),
                &item,
                ReturnReason::Recalled,
                None,
                sink,
            );
        }
    }

    #[inline(never)]
    pub(super) fn schedule_replicas(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        if !self.workers[node].is_healthy() {
            return;
        }
        for id in self.workers.server_ids(node).skip(1) {
            let Some(replica) =
                self.workers.replica_at(id).filter(|replica| !replica.accepts_requests())
            else {
                self.start_queued(id, sink);
                continue;
            };
            let server = &replica.server;
            let mut leaving = Vec::new();
            if replica.is_killed() {
                leaving.extend(
                    server
                        .running
                        .iter()
                        .map(|task| task.item)
                        .chain(server.blocked.iter().map(|task| task.item)),
                );
            }
            server.queue.for_each(&mut |item| leaving.push(*item));
            for item in leaving {
                self.on_recall(node, item.task, item.attempt, None, sink);
            }
        }
        self.workers.share_cpu(node, &self.active_policies, &self.setup, &mut self.timeline);
    }
}

impl Workers {
    /// Returns the replica that owns server `id`, or `None` for a worker's own server.
    pub fn replica_at(&self, id: ServerId) -> Option<&ContainerServer> {
        self[id.node].replicas.get(usize::from(id.slot.checked_sub(1)?))
    }

    /// Returns the server of a running container. It exists once the container has had a request.
    pub fn server_of(&self, node: NodeId, container: ContainerId) -> Option<ServerId> {
        self.server_ids(node).find(|id| {
            self.replica_at(*id)
                .is_some_and(|replica| replica.container == container && replica.accepts_requests())
        })
    }

    /// Marks a container's server as hung or ending. Its requests move in the worker's next
    /// scheduling pass, so the dispatcher learns of the end first.
    pub(super) fn stop_serving(
        &mut self,
        node: NodeId,
        container: ContainerId,
        state: ServingState,
        timeline: &mut Timeline,
    ) {
        let Some(id) = self.server_of(node, container) else { return };
        let replica = &mut self[node].replicas[usize::from(id.slot) - 1];
        replica.state =
            if replica.state == ServingState::Hung { ServingState::Killed } else { state };
        if state != ServingState::Draining {
            self.suspend_server(id, timeline);
        }
        self.request_scheduling(node);
    }

    /// Divides a worker's processors among its replicas, and sets their speeds.
    pub(super) fn share_cpu(
        &mut self,
        node: NodeId,
        active_policies: &ActivePolicies,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        let worker = &self[node];
        let services = &setup.services;
        let now = timeline.now;
        let holding = worker
            .agent
            .hosted
            .iter()
            .filter(|hosted| !matches!(hosted.phase, Phase::Waiting | Phase::Terminated));
        let holding = holding.map(|hosted| &services[hosted.service.index()]);
        let reserved: u32 = holding
            .filter(|service_setup| !service_setup.is_job())
            .map(|service_setup| service_setup.demand.cpu)
            .sum();
        let idle = worker.host_server.capacity.cpu - worker.host_server.cpu_in_use();
        let claim = |ContainerServer { server, service, .. }: &ContainerServer| {
            let service_setup = &services[service.index()];
            let limit = if server.is_suspended {
                0
            } else {
                service_setup.spec.limits.cpu.map_or(u32::MAX, to_thousandths)
            };
            // Demands and grants are in millionths of a processor; other CPU amounts are in
            // thousandths.
            (
                u64::from(server.cpu_in_use().min(limit)) * 1_000,
                u64::from(service_setup.demand.cpu.max(1)),
            )
        };
        let claims: Vec<_> = worker.replicas.iter().map(claim).collect();
        let mut used_beyond_requests = 0;
        for (slot, granted) in (1..).zip(fair_shares(u64::from(idle + reserved) * 1_000, &claims)) {
            let replica = &mut self[node].replicas[usize::from(slot) - 1];
            let used = (granted / 1_000) as u32;
            replica.busy.set(now, replica.server.running.len() as u32);
            replica.cpu.set(now, used);
            let request = if replica.accepts_requests() {
                setup.services[replica.service.index()].demand.cpu
            } else {
                0
            };
            used_beyond_requests += used.saturating_sub(request);
            let cpu_share = (granted * 1_000).checked_div(replica.server.cpu_in_use().into());
            if let Some(cpu_share) = cpu_share
                .filter(|cpu_share| *cpu_share != replica.cpu_share && !replica.server.is_suspended)
            {
                replica.cpu_share = cpu_share;
                self.suspend_server(ServerId { node, slot }, timeline);
                self.resume_server(ServerId { node, slot }, active_policies, timeline);
            }
        }
        let server = &mut self[node].host_server;
        if server.cpu_beyond_requests != used_beyond_requests.min(idle) {
            server.accrue_busy_time(now);
            server.cpu_beyond_requests = used_beyond_requests.min(idle);
        }
    }
}

/// Returns the weighted max-min fair shares of `total`. Each claim is `(demand, weight)`.
fn fair_shares(mut total: u64, claims: &[(u64, u64)]) -> Vec<u64> {
    let mut shares: Vec<_> = claims.iter().map(|(demand, _)| *demand).collect();
    if shares.iter().sum::<u64>() > total {
        let mut order: Vec<_> = (0..claims.len()).collect();
        sort_by_key(&mut order, |index| {
            let (demand, weight) = claims[*index];
            (demand * 1_000 / weight, 0)
        });
        let mut weights: u64 = claims.iter().map(|(_, weight)| *weight).sum();
        for index in order {
            let (demand, weight) = claims[index];
            shares[index] =
                demand.min((u128::from(total) * u128::from(weight) / u128::from(weights)) as u64);
            total -= shares[index];
            weights -= weight;
        }
    }
    shares
}
