//! Queueing time: the time for which tasks wait once they have reached the scheduler.
//!
//! The metric `wait` also counts a task's way from a client in another region. No policy can shorten
//! that way, so a comparison of policies is clearer without it. Tasks that still wait count here.

use crate::world::World;
use crate::world::clients::source::Task;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{RegionId, TaskId};

impl World {
    /// Returns the queueing time of all tasks together since the start of the run, in seconds.
    #[doc(hidden)]
    pub fn total_queueing_seconds(&self) -> f64 {
        let now = self.timeline.now;
        let inbound = self.stats.inbound.as_ref().map_or(0.0, |flow| flow.seconds_waited(now));
        (self.stats.flow.seconds_waited(now) - inbound).max(0.0)
    }

    /// Returns the time for which all tasks together have run, in seconds.
    #[doc(hidden)]
    pub fn total_running_seconds(&self) -> f64 {
        let now = self.timeline.now;
        let [_, running, _] = self.stats.flow.mean_counts_with_blocked(now);
        running * now.as_secs_f64()
    }

    /// Returns the width of a bucket of time, and the mean number of queueing tasks in each bucket.
    #[doc(hidden)]
    pub fn queueing_series(&self) -> (Duration, Vec<f32>) {
        let mut series = self.stats.flow.series(self.timeline.now);
        if let Some(inbound) = &self.stats.inbound {
            // The width of the buckets depends only on the time, so the two series match.
            let inbound = inbound.series(self.timeline.now).waiting;
            for (waiting, inbound) in series.waiting.iter_mut().zip(inbound) {
                *waiting = (*waiting - inbound).max(0.0);
            }
        }
        (series.width, series.waiting)
    }

    /// Returns the queueing time of the task `id` so far.
    #[doc(hidden)]
    pub fn queueing_time(&self, id: TaskId) -> Duration {
        self.tasks.get(id).map_or(Duration::ZERO, |task| self.queueing_time_of(task))
    }

    /// Returns the longest queueing time among the tasks that wait now.
    #[doc(hidden)]
    pub fn longest_queueing_time(&self) -> Duration {
        let mut longest = Duration::ZERO;
        for (_, task) in self.tasks.unfinished() {
            if task.running_count == 0 && !task.in_io {
                longest = longest.max(self.queueing_time_of(task));
            }
        }
        longest
    }

    fn queueing_time_of(&self, task: &Task) -> Duration {
        let waited = task.wait_time(self.timeline.now);
        // A gateway without a region stands beside every client.
        if self.setup.control_region == RegionId(0) {
            return waited;
        }
        let latency = self.setup.region_latency(task.attributes.region, self.setup.control_region);
        waited.saturating_sub(latency)
    }
}
