//! The results that a worker keeps on its disk, in a scenario with `disks.results`.
//!
//! A result is written when its task ends and deleted when a leader acknowledges it. A running
//! worker reports from memory. After a crash, it reports the results on its disk before it
//! announces its start, so these tasks are recorded as done and only the others are dispatched
//! again.

use crate::world::World;
use crate::world::control::plane::ControlPlane;
use crate::world::network::message::MessageBody;
use crate::world::network::site::Sites;
use crate::world::timeline::Timeline;
use switchyard_base::ids::{NodeId, Seq, TaskId};
use switchyard_scenario::ChecksumPolicy;
use switchyard_text::{Message, message};
use switchyard_trace::trace::{AnySink, DiskEvent, Site};

/// The result of one attempt to run a task.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct StoredResult {
    pub task: TaskId,
    pub attempt: u32,
    pub corrupted: bool,
}

impl World {
    /// Reports the results on the disk of a worker that is starting. `cause` is the trace event
    /// that led here.
    #[inline(never)]
    pub(in crate::world) fn report_stored_results(
        &mut self,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let has_checksums = self.control_plane.disk_settings().checksums != ChecksumPolicy::None;
        let Some(plane) = &mut self.control_plane.replicated else { return };

        // `send_report` stores each result again.
        for StoredResult { task, attempt, corrupted } in
            std::mem::take(&mut plane.outboxes[node.index()].results)
        {
            if corrupted && has_checksums {
                self.control_plane.report_disk_event(
                    Site::Worker(node),
                    DiskEvent::ResultDiscarded { task, node },
                    cause,
                    &mut self.timeline,
                    sink,
                );
            } else {
                self.send_report(
                    node,
                    MessageBody::Report { task, attempt, corrupted },
                    cause,
                    sink,
                );
            }
        }
    }
}

impl Sites<'_> {
    pub fn check_has_intact_result(&self, name: &str) -> Result<(), Message> {
        if self
            .control_plane
            .stored_results(self.workers.node_by_name(name)?)
            .iter()
            .all(|result| result.corrupted)
        {
            Err(message!(
                "the disk of {name} has no intact result",
                "{name} 的磁盘上没有完好的结果"
            ))
        } else {
            Ok(())
        }
    }
}

impl ControlPlane {
    /// Returns the results on the disk of worker `node`. The simulation keeps them in the worker's
    /// outbox of unacknowledged reports.
    pub fn stored_results(&self, node: NodeId) -> &[StoredResult] {
        self.replicated.as_ref().map_or(&[], |plane| &plane.outboxes[node.index()].results)
    }

    #[inline(never)]
    pub fn corrupt_results(
        &mut self,
        node: NodeId,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.replicated else { return };
        let mut results = 0;
        for result in &mut plane.outboxes[node.index()].results {
            results += u32::from(!result.corrupted);
            result.corrupted = true;
        }
        self.report_disk_event(
            Site::Worker(node),
            DiskEvent::ResultsCorrupted { node, results },
            None,
            timeline,
            sink,
        );
    }
}
