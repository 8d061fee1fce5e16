//! The view of batch jobs that wait for capacity.

use super::scheduler::{BatchScheduler, TaskRequest};
use crate::view::{GangView, MAX_ITEMS_SHOWN};
use crate::world::World;
use crate::world::context::read_context;
use crate::world::faults::input::to_scenario_units;
use switchyard_scenario::GangAdmission;

impl World {
    /// Returns the capacity requests of the first [`MAX_ITEMS_SHOWN`] waiting jobs, in scheduling
    /// order.
    pub fn waiting_gangs(&self) -> Vec<GangView> {
        let (Some(batch), Some((control_node, dispatcher))) =
            (self.batch_jobs.get(), self.control_plane.acting_dispatcher())
        else {
            return Vec::new();
        };
        // Each control node has its own ledger, the batch scheduler's bookkeeping.
        let Some(batch_ledger) = batch
            .ledgers
            .get(control_node.index())
            .filter(|batch_ledger| !batch_ledger.jobs.is_empty())
        else {
            return Vec::new();
        };

        let scheduler = BatchScheduler::new(batch, batch_ledger, dispatcher, &read_context!(self));
        let mut may_reserve = batch.plan.spec.gangs == GangAdmission::Backfill;
        let view = |request: TaskRequest| {
            let is_blocked = may_reserve
                && scheduler.free_capacity.total_fit_count(&request.need) < request.count as u64;
            let reservation = if is_blocked {
                scheduler.reserve(&[request]).map(|(_, reserved)| reserved.at)
            } else {
                None
            };
            may_reserve &= reservation.is_none();
            let held_nodes = batch_ledger.jobs[request.job].held_nodes.clone();
            GangView {
                job: request.job,
                members: request.count,
                demand: to_scenario_units(&request.demand),
                held_nodes,
                reservation,
            }
        };

        scheduler.requests().into_iter().take(MAX_ITEMS_SHOWN).map(view).collect()
    }
}
