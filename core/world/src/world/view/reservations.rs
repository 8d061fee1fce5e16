//! Allocations and reservations of capacity on the nodes.

use crate::view::SHOWN;
use crate::world::World;
use crate::world::faults::input::amounts;
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;

impl World {
    /// By tenant: its name, and the processors, memory and disk that its running tasks hold. The first has no name, and has the
    /// tasks that name no tenant.
    pub fn tenant_holdings(&self) -> Vec<(&str, [f64; 3])> {
        let mut all: Vec<_> = self.setup.tenants.iter().map(|name| (name.as_str(), [0.0; 3])).collect();
        for (_, running) in self.workers.iter().flat_map(|worker| worker.running()) {
            let Some((_, held)) = all.get_mut(running.item.tenant.index()) else { continue };
            held.iter_mut().zip(amounts(&running.item.demand)).for_each(|(held, more)| *held += more);
        }
        all
    }

    /// The first reservations of a central queue that backfills, the earliest first.
    pub fn reservations(&self) -> Vec<(TaskId, Time)> {
        if !["easy", "conservative"].contains(&self.active_policies.policies.queue.key()) {
            return Vec::new();
        }
        // The key of these disciplines is the planned start.
        let queue = &self.dispatcher().central_queue;
        let starts = queue.first(self.now, SHOWN).into_iter().map(|item| (item.task, queue.key(self.now, &item)));
        starts.filter(|(_, key)| *key < i64::MAX).map(|(task, key)| (task, Time(key as u64))).collect()
    }

    /// The processors that a task needs, and its tenant's place; `None` when it ended long ago.
    pub fn width_and_tenant(&self, task: TaskId) -> Option<(f64, usize)> {
        self.tasks.get(task).map(|task| (amounts(&task.attributes.demand)[0], task.attributes.tenant.index()))
    }
}
