//! The results that a worker keeps on its disk, in a scenario with `disks.results`.
//!
//! A result is written when its task ends and deleted when a leader acknowledges it. A worker that runs reports from
//! memory. After a crash it reads its disk and reports what is there before it says that it has started, so these tasks
//! are recorded as done and only the others are given out anew.

use crate::world::World;
use crate::world::network::message::MessageBody;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_scenario::Checksums;
use switchyard_trace::trace::{AnySink, DiskEvent, Site};

/// The result of one attempt.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct StoredResult {
    pub task: TaskId,
    pub attempt: u32,
    pub corrupted: bool,
}

impl World {
    pub(in crate::world) fn results_of(&self, node: NodeId) -> &[StoredResult] {
        self.replicated_plane.as_ref().map_or(&[], |plane| &plane.outboxes[node.index()].results)
    }

    pub(in crate::world) fn check_results(&self, name: &str) -> Result<(), String> {
        if self.results_of(self.node_by_name(name)?).iter().all(|kept| kept.corrupted) {
            Err(format!("the disk of {name} has no intact result"))
        } else {
            Ok(())
        }
    }

    #[inline(never)]
    pub(in crate::world) fn corrupt_results(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let mut results = 0;
        for kept in &mut plane.outboxes[node.index()].results {
            results += u32::from(!kept.corrupted);
            kept.corrupted = true;
        }
        self.note_disk_event(Site::Worker(node), DiskEvent::ResultsCorrupted { node, results }, None, sink);
    }

    /// A worker that starts reports the results on its disk.
    #[inline(never)]
    pub(in crate::world) fn read_results(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let checks = self.disks().checksums != Checksums::None;
        let Some(plane) = &mut self.replicated_plane else { return };
        // Telling writes each of them again.
        for StoredResult { task, attempt, corrupted } in std::mem::take(&mut plane.outboxes[node.index()].results) {
            if corrupted && checks {
                self.note_disk_event(Site::Worker(node), DiskEvent::ResultDiscarded { task, node }, cause, sink);
            } else {
                self.send_report(node, MessageBody::Report { task, attempt, corrupted }, cause, sink);
            }
        }
    }
}
