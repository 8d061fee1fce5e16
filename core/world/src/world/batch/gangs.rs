//! The view of jobs that wait for room.

use super::scheduler::{BatchScheduler, TaskRequest};
use crate::view::{GangView, SHOWN};
use crate::world::World;
use crate::world::faults::input::amounts;
use switchyard_scenario::GangAdmission;

impl World {
    /// What the first [`SHOWN`] waiting jobs ask for, in the order in which they are served.
    pub fn waiting_gangs(&self) -> Vec<GangView> {
        let (Some(batch), Some((control, dispatcher))) = (self.batch.as_deref(), self.acting_dispatcher()) else {
            return Vec::new();
        };
        let Some(ledgers) = batch.ledgers.get(control.index()).filter(|ledgers| !ledgers.jobs.is_empty()) else {
            return Vec::new();
        };
        let scheduler = BatchScheduler::new(batch, ledgers, dispatcher, self.now);
        let mut may_reserve = batch.plan.spec.gangs == GangAdmission::Backfill;
        let view = |ask: TaskRequest| {
            let is_blocked = may_reserve && scheduler.free_capacity.count(&ask.need) < ask.count as u64;
            let reservation = is_blocked.then(|| scheduler.reserve(&[ask])).flatten().map(|room| room.at);
            may_reserve &= reservation.is_none();
            let holds = ledgers.jobs[ask.job].held_nodes.clone();
            GangView { job: ask.job, members: ask.count, demand: amounts(&ask.need), holds, reservation }
        };
        scheduler.requests().into_iter().take(SHOWN).map(view).collect()
    }
}
