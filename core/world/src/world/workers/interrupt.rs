//! Interruptions of a worker's servers: a crash, a pause, or a change of speed or queue discipline.

use crate::world::World;
use crate::world::workers::replica::ServingState;
use crate::world::workers::server::{FULL_SPEED, ServerId, throttled_speed};
use switchyard_base::clock::Duration;
use switchyard_base::ids::NodeId;
use switchyard_policies::queue::Item;
use switchyard_trace::trace::AnySink;

impl World {
    /// Discards all tasks and containers of a worker. Returns their number.
    pub(in crate::world) fn discard_tasks_and_containers(
        &mut self,
        node: NodeId,
        sink: &mut AnySink<'_>,
    ) -> u32 {
        if self.batch.is_some() {
            self.roll_back_batch_tasks(node, sink);
        }
        self.workers[node.index()].queue_stream = self.policy_choices.len();
        let tasks: usize = self.server_ids(node).map(|id| self.discard_server_tasks(id)).sum();
        let worker = &mut self.workers[node.index()];
        worker.replicas.clear();
        worker.inbox.clear();
        worker.refused_requests.clear();
        let server = &mut worker.host_server;
        server.free = server.capacity;
        server.cpu_beyond_requests = 0;
        server.last_task = None;
        server.is_suspended = true;
        if let Some(plane) = &mut self.replicated_plane {
            plane.outboxes[node.index()].clear_volatile();
        }
        (tasks + self.lose_containers(node)) as u32
    }

    /// Suspends a worker's tasks and containers, because it freezes or its speed is about to
    /// change.
    pub(in crate::world) fn suspend_worker(&mut self, node: NodeId) {
        self.server_ids(node).for_each(|id| self.suspend_server(id));
        self.suspend_containers(node);
        self.share_cpu(node);
    }

    /// Resumes the tasks and containers that [`Self::suspend_worker`] suspended.
    pub(in crate::world) fn resume_worker(&mut self, node: NodeId) {
        self.server_ids(node).for_each(|id| self.resume_server(id));
        self.resume_containers(node);
        self.share_cpu(node);
    }

    pub(in crate::world) fn suspend_server(&mut self, id: ServerId) {
        let server = &mut self.workers[id];
        if server.is_suspended {
            return;
        }
        server.accrue_busy_time(self.now);
        server.account_progress(self.now);
        server.is_suspended = true;
        for running in &server.running {
            self.event_queue.cancel(running.timer);
        }
        self.cancel_sharing_timer(id);
    }

    /// Resumes a server at its current speed, unless its worker is unhealthy or its container
    /// hangs.
    pub(in crate::world) fn resume_server(&mut self, id: ServerId) {
        let worker = &self.workers[id.node.index()];
        let replica = self.replica_at(id);
        if !worker.is_healthy()
            || replica.is_some_and(|replica| replica.state == ServingState::Hung)
        {
            return;
        }
        let speed =
            throttled_speed(worker.speed, replica.map_or(FULL_SPEED, |replica| replica.cpu_share));
        let server = &mut self.workers[id];
        server.accrue_busy_time(self.now);
        server.is_suspended = false;
        server.speed = speed;
        for index in 0..server.running.len() {
            let running = &mut self.workers[id].running[index];
            running.since = running.since.max(self.now);
            self.arm_run_timer(id, index);
        }
    }

    /// Gives the running tasks new time slices after a change of discipline.
    pub(in crate::world) fn restart_slices(&mut self, id: ServerId) {
        self.suspend_server(id);
        for index in 0..self.workers[id].running.len() {
            let item = Item { unspent: Duration::ZERO, ..self.workers[id].running[index].item };
            self.workers[id].running[index].slice =
                self.discipline_of(id).slice(&item).filter(|_| !self.is_batch_task(item.task));
        }
        self.resume_server(id);
    }
}
