//! Lets the ledger (the control plane's state machine) forget the task IDs of calls.
//!
//! A call takes a task ID and is never submitted, so it leaves a gap between the ledger's records.
//! The ledger cannot tell that gap from the gap of a submission that others have overtaken, which
//! it must keep. So with each submission it is told below which ID all gaps are calls.
//!
//! Every replica must be told the same ID for the same log entry, however late it applies the
//! entry. That ID is the submitted one minus the *reorder window*: a power of two that covers the
//! furthest that any submission has been overtaken so far. The window only grows, so its whole
//! history fits in a few entries, which are kept beside the log as the reasons for proposals are.

use crate::ledger::{Ledger, RETAINED_TASK_RECORDS};
use crate::world::clients::source::Tasks;
use switchyard_base::ids::TaskId;
use switchyard_consensus::Index;

/// The history of the reorder window of a replicated control plane.
#[derive(Clone, Default)]
pub(in crate::world) struct ReorderWindow {
    /// The log indices at which the window doubled, in ascending order.
    doublings: Vec<Index>,
    /// The task ID below which every task is recorded or is a call.
    first_unrecorded: u32,
}

impl ReorderWindow {
    /// Widens the window until it covers the tasks that `task` has overtaken. The submission of
    /// `task` is at `index`, and `ledger` has all earlier entries and is the first to apply it.
    pub fn cover(&mut self, index: Index, task: TaskId, ledger: &Ledger, tasks: &Tasks) {
        let is_awaited =
            |id| tasks.get(id).is_some_and(|task| !task.is_call) && !ledger.has_recorded(id);
        while self.first_unrecorded < task.0 && !is_awaited(TaskId(self.first_unrecorded)) {
            self.first_unrecorded += 1;
        }
        while self.start(index, task).0 > self.first_unrecorded {
            self.doublings.push(index);
        }
    }

    /// Returns the ID below which all gaps are calls when the submission of `task` is applied at
    /// `index`.
    pub fn start(&self, index: Index, task: TaskId) -> TaskId {
        let doublings = self.doublings.iter().take_while(|doubled| **doubled <= index).count();
        let width = (RETAINED_TASK_RECORDS as u64) << doublings;
        TaskId(u64::from(task.0).saturating_sub(width) as u32)
    }
}

#[cfg(test)]
mod tests {
    use crate::world::World;
    use switchyard_base::clock::Time;
    use switchyard_scenario::Scenario;

    const RAFT: &str = "control: {raft: {snapshot_entries: 500}}
script: [{at: 2s, crash: n2}, {at: 3s, restart: n2}, {at: 9s, crash: n3}, {at: 10s, restart: n3}]";

    /// Runs 1,000 requests with 9 calls each, and one request that about 1,500 tasks overtake.
    fn run(control: &str) -> World {
        let text = format!(
            "version: 1
until: 15s
network: {{region: near, regions: {{near: {{far: 1500ms}}}}}}
nodes: [{{cpu: 8, region: near}}]
workload:
- {{class: web, region: near, arrivals: {{deterministic: {{every: 10ms}}}}, limit: 1000,
   service: {{fixed: 1ms}}, calls: [db, db, db, db, db, db, db, db, db]}}
- {{class: db, service: {{fixed: 1ms}}}}
- {{class: late, region: far, tasks: [{{arrival: 4s, work: 1ms}}]}}
{control}"
        );
        let mut world = World::new(&Scenario::parse(&text).unwrap()).unwrap();
        world.run(Time::NEVER, &mut ());
        world
    }

    #[test]
    fn ledgers_forget_calls_alike_and_still_record_a_late_submission() {
        for control in ["", RAFT] {
            let world = run(control);
            assert_eq!(world.tally().completed, 10_001, "{control}");
            let plane = &world.control_plane;
            assert!(plane.nodes.iter().all(|node| node.ledger == plane.nodes[0].ledger));
            for ledger in [plane.ledger(), &plane.nodes[0].ledger] {
                // A record for each task would take 320,000 bytes.
                assert!(ledger.snapshot_bytes() < 80_000, "{}", ledger.snapshot_bytes());
            }
        }
    }
}
