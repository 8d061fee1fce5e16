//! Allocations and reservations of capacity on the nodes.

use crate::view::MAX_ITEMS_SHOWN;
use crate::world::World;
use crate::world::faults::input::to_scenario_units;
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;

impl World {
    /// Returns each tenant's name and the processors, memory and disk that its running tasks hold.
    /// The first entry has an empty name and covers the tasks without a tenant.
    pub fn tenant_holdings(&self) -> Vec<(&str, [f64; 3])> {
        let mut holdings: Vec<_> =
            self.setup.tenants.iter().map(|name| (name.as_str(), [0.0; 3])).collect();
        for (_, running) in self.workers.iter().flat_map(|worker| worker.running()) {
            let Some((_, held)) = holdings.get_mut(running.item.tenant.index()) else { continue };
            for (held, amount) in held.iter_mut().zip(to_scenario_units(&running.item.demand)) {
                *held += amount;
            }
        }
        holdings
    }

    /// Returns the first reservations of a backfilling central queue, earliest first.
    pub fn reservations(&self) -> Vec<(TaskId, Time)> {
        if !["easy", "conservative"].contains(&self.active_policies.policies.queue.key()) {
            return Vec::new();
        }
        // The sort key of these disciplines is the planned start. Each control node has a
        // dispatcher; the one shown is the leader's, if there is a leader.
        let queue = &self.control_plane.shown_dispatcher().central_queue;
        let starts = queue
            .first(self.timeline.now, MAX_ITEMS_SHOWN)
            .into_iter()
            .map(|item| (item.task, queue.key(self.timeline.now, &item)));
        starts
            .filter(|(_, key)| *key < i64::MAX)
            .map(|(task, key)| (task, Time(key as u64)))
            .collect()
    }

    /// Returns the number of processors that a task needs and its tenant's index, or `None` if the
    /// task ended long ago.
    pub fn cpu_demand_and_tenant(&self, task: TaskId) -> Option<(f64, usize)> {
        self.tasks.get(task).map(|task| {
            let [cpu, ..] = to_scenario_units(&task.attributes.demand);
            (cpu, task.attributes.tenant.index())
        })
    }
}
