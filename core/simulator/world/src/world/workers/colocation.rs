//! Colocation of tasks and containers on one worker.
//!
//! A container holds its resources indefinitely, so a task that does not fit alongside the
//! containers goes back to the dispatcher.

use crate::world::World;
use crate::world::setup::Setup;
use crate::world::workers::io::pass_bursts;
use crate::world::workers::run::TaskRunner;
use crate::world::workers::server::{Server, ServerId};
use crate::world::workers::table::Workers;
use crate::world::workers::worker::Worker;
use switchyard_base::ids::{NodeId, Resources};
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_trace::trace::AnySink;

impl World {
    /// Sends back the requests that found no container, and the tasks that no longer fit.
    #[inline(never)]
    pub(in crate::world) fn recheck_fit(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        self.workers[node].must_recheck_fit = false;
        self.return_refused_requests(node, sink);
        let worker = &self.workers[node];
        let mut not_fitting = Vec::new();
        for server in worker.node_servers() {
            let mut check = |item: &Item| {
                if !worker.fits_beside_containers(server, &item.demand, &self.setup) {
                    not_fitting.push(*item);
                }
            };
            // Under processor sharing, a container may take the last free CPU from running tasks.
            for running in &server.running {
                check(&running.item);
            }
            server.queue.for_each(&mut check);
        }
        for Item { task, attempt, .. } in not_fitting {
            self.on_recall(node, task, attempt, None, sink);
            self.workers.request_scheduling(node);
        }
    }
}

impl TaskRunner<'_> {
    /// Puts a task into the queue of a server.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn enqueue_local(&mut self, id: ServerId, mut item: Item, reason: EnqueueReason) {
        // Some queue disciplines need to know where the task's current CPU burst ends.
        let server = &self.workers[id];
        if id.slot == 0 || server.fixed_rule.is_none() {
            self.active_policies.pass_burst_to_discipline(&mut item, self.tasks, self.setup);
        } else if server.queue.tracks_bursts() {
            pass_bursts(&*server.queue, &mut item, self.tasks, self.setup);
        }
        let lacks_capacity = self.workers.is_crowded_out(id, &item, self.setup);
        self.workers[id.node].must_recheck_fit |= lacks_capacity;
        self.workers.mark_uncounted(id.node);
        self.workers[id].queue.enqueue(self.timeline.now, item, reason);
    }
}

impl Worker {
    /// Returns whether `demand` fits on `server` once the other tasks, and the containers that
    /// were told to stop (`ExitReason::Told`), have ended.
    #[inline(never)]
    pub fn fits_beside_containers(
        &self,
        server: &Server,
        demand: &Resources,
        setup: &Setup,
    ) -> bool {
        let mut available = self.host_server.capacity;
        available.reserve(&self.agent.hosted.summary(setup).lasting);
        available.fits(&server.effective_demand(demand)) && (available.cpu > 0 || demand.cpu == 0)
    }
}

impl Workers {
    /// Makes the worker run [`World::recheck_fit`] in its next scheduling pass.
    pub fn request_fit_check(&mut self, node: NodeId) {
        self[node].must_recheck_fit = true;
        self.request_scheduling(node);
    }

    /// Returns whether `item` is a task outside containers that does not fit beside them.
    /// That happens if a container was placed while the order to run the task was in flight.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn is_crowded_out(&self, id: ServerId, item: &Item, setup: &Setup) -> bool {
        let worker = &self[id.node];
        !worker.agent.hosted.is_empty()
            && self.replica_at(id).is_none()
            && !worker.fits_beside_containers(&self[id], &item.demand, setup)
    }
}
