//! Colocation of tasks and containers on one worker.
//!
//! A container holds its resources indefinitely, so a task that does not fit alongside the
//! containers goes back to the dispatcher.

use crate::world::World;
use crate::world::setup::Setup;
use crate::world::workers::agent::Phase;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use crate::world::workers::worker::Worker;
use switchyard_base::ids::{NodeId, Resources};
use switchyard_policies::queue::{EnqueueReason, Item};
use switchyard_trace::trace::{AnySink, ExitReason};

impl World {
    /// Puts a task into the queue of a server: the worker's own (`host_server`, slot 0) or a
    /// container's.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn enqueue_local(
        &mut self,
        id: ServerId,
        mut item: Item,
        reason: EnqueueReason,
    ) {
        // Some queue disciplines need to know where the task's current CPU burst ends.
        self.active_policies.pass_burst_to_discipline(&mut item, &self.tasks, &self.setup);
        let lacks_capacity =
            id.slot == 0 && self.workers[id.node].lacks_capacity(&item, &self.setup);
        self.workers[id.node].must_recheck_fit |= lacks_capacity;
        self.workers[id].queue.enqueue(self.timeline.now, item, reason);
    }

    /// Sends back the requests that found no container, and the tasks that no longer fit.
    #[inline(never)]
    pub(in crate::world) fn recheck_fit(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        self.workers[node].must_recheck_fit = false;
        self.return_refused_requests(node, sink);
        let worker = &self.workers[node];
        let fits = |item: &Item| worker.fits_beside_containers(&item.demand, &self.setup);
        // Under processor sharing, a container may take the last free CPU from running tasks.
        let mut not_fitting: Vec<_> = worker
            .host_server
            .running
            .iter()
            .map(|running| running.item)
            .filter(|item| !fits(item))
            .collect();
        worker
            .host_server
            .queue
            .for_each(&mut |item| not_fitting.extend((!fits(item)).then_some(*item)));
        for Item { task, attempt, .. } in not_fitting {
            self.on_recall(node, task, attempt, None, sink);
            self.workers.request_scheduling(node);
        }
    }
}

impl Worker {
    /// Returns whether the containers that the worker's agent hosts leave too little capacity for
    /// `item`. That happens if a container was placed while the order to run the task was in
    /// flight.
    #[inline]
    pub fn lacks_capacity(&self, item: &Item, setup: &Setup) -> bool {
        !self.agent.hosted.is_empty() && !self.fits_beside_containers(&item.demand, setup)
    }

    /// Returns whether `demand` fits on the worker once its other tasks, and the containers that
    /// were told to stop (`ExitReason::Told`), have ended.
    #[inline(never)]
    pub fn fits_beside_containers(&self, demand: &Resources, setup: &Setup) -> bool {
        let mut available = self.host_server.capacity;
        for hosted in &self.agent.hosted {
            if !matches!(
                hosted.phase,
                Phase::Waiting | Phase::Terminating(ExitReason::Told) | Phase::Terminated
            ) {
                available.reserve(&setup.services[hosted.service.index()].demand);
            }
        }
        available.fits(&self.host_server.effective_demand(demand))
            && (available.cpu > 0 || demand.cpu == 0)
    }
}

impl Workers {
    /// Makes the worker run [`World::recheck_fit`] in its next scheduling pass.
    pub fn request_fit_check(&mut self, node: NodeId) {
        self[node].must_recheck_fit = true;
        self.request_scheduling(node);
    }
}
