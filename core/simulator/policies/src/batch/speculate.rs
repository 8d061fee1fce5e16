//! LATE, longest approximate time to end: the slow task that will end last gets a second copy.
//!
//! Zaharia et al., *Improving MapReduce Performance in Heterogeneous Environments* (2008),
//! section 4. A task's rate is its progress divided by its age, and its remaining time is the
//! remaining progress at that rate. The number of copies is capped, and a slow node gets none. The
//! percentiles that define slow rates and slow nodes are not computed here; the caller decides
//! both.

/// A running task.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TaskProgress {
    /// Seconds since the task started.
    pub age: f64,
    /// Fraction of the work that is done, from 0 to 1.
    pub progress: f64,
    /// Whether the task already has a speculative copy.
    pub copied: bool,
}

impl TaskProgress {
    /// Returns the estimated seconds until the task ends, or infinity if it has made no progress.
    pub fn estimated_seconds_left(&self) -> f64 {
        if self.progress > 0.0 {
            (1.0 - self.progress) * self.age / self.progress
        } else {
            f64::INFINITY
        }
    }
}

/// The settings of the LATE scheduler.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LateScheduler {
    /// Progress per second below which a task is slow.
    pub slow_rate: f64,
    /// Minimum age in seconds before a task can count as slow.
    pub minimum_age: f64,
    /// Maximum number of speculative copies running at once.
    pub copies_max: u32,
}

impl LateScheduler {
    /// Returns the index of the task to copy onto a node that is not slow, given that `copies`
    /// copies are running.
    pub fn task_to_copy(&self, tasks: &[TaskProgress], copies: u32) -> Option<usize> {
        if copies >= self.copies_max {
            return None;
        }

        let is_slow = |task: &TaskProgress| {
            task.age >= self.minimum_age && task.progress / task.age < self.slow_rate
        };
        let slow =
            (0..tasks.len()).filter(|index| is_slow(&tasks[*index]) && !tasks[*index].copied);
        slow.reduce(|last, next| {
            if tasks[next].estimated_seconds_left() > tasks[last].estimated_seconds_left() {
                next
            } else {
                last
            }
        })
    }
}
