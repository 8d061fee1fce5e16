//! The end of the warm-up, at which the rates, ratios and means of the optional parts start afresh.
//!
//! The parts measure from time 0 and never test the time, so a warm-up adds nothing to their hot
//! paths. Their plain counts go on. The statistics of tasks are in `statistics`.

use crate::world::World;
use switchyard_base::clock::Time;

impl World {
    /// Restarts the measurements once `now` has reached the end of the warm-up. It must be called
    /// before any state changes at `now`.
    pub(super) fn end_warm_up_if_due(&mut self, now: Time) {
        let end = self.setup.warm_up_end;
        if now < end || !self.stats.is_warm_up_pending {
            return;
        }
        self.stats.is_warm_up_pending = false;

        if let Some(plane) = &mut self.control_plane.replicated {
            plane.failovers.end_warm_up();
            if let Some(probe) = &mut plane.probe {
                probe.end_warm_up();
            }
        }
        let outdated_progress = self.outdated_progress(end);
        if let Some(requests) = self.extensions.requests_mut() {
            requests.forget_outdated_progress(&outdated_progress);
            requests.end_warm_up();
        }
        if let Some(supervision) = self.extensions.supervision_mut() {
            supervision.end_warm_up(end);
        }
        if let Some(elastic) = self.extensions.elastic_mut() {
            elastic.end_warm_up();
        }
        if let Some(batch) = self.batch_jobs.get_mut() {
            batch.end_warm_up();
        }
    }
}
