//! LATE, longest approximate time to end: the slow task that will end last gets a second copy.
//!
//! Zaharia et al., *Improving MapReduce Performance in Heterogeneous Environments* (2008), section 4. A task's rate is its
//! progress over its age, and its time left is the rest at that rate. Copies are capped, and a slow node gets none. Left out:
//! the percentiles that say which rates and nodes are slow; the caller supplies both verdicts.

/// A task that runs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Running {
    /// Seconds since it started.
    pub age: f64,
    /// From 0 to 1.
    pub progress: f64,
    /// True when it has a copy already.
    pub copied: bool,
}

impl Running {
    /// Seconds until it ends; infinite for a task without progress.
    pub fn left(&self) -> f64 {
        if self.progress > 0.0 { (1.0 - self.progress) * self.age / self.progress } else { f64::INFINITY }
    }
}

/// The settings of the rule.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Late {
    /// Progress a second below which a task is slow.
    pub slow_rate: f64,
    /// Seconds before a task is judged.
    pub minimum_age: f64,
    /// The most copies at a time.
    pub copies_max: u32,
}

impl Late {
    /// The place of the task that a node which is not slow should copy, while so many copies run.
    pub fn copy(&self, tasks: &[Running], copies: u32) -> Option<usize> {
        let is_slow = |task: &Running| task.age >= self.minimum_age && task.progress / task.age < self.slow_rate;
        let slow = (0..tasks.len()).filter(|place| is_slow(&tasks[*place]) && !tasks[*place].copied);
        let last = slow.reduce(|last, next| if tasks[next].left() > tasks[last].left() { next } else { last });
        last.filter(|_| copies < self.copies_max)
    }
}
