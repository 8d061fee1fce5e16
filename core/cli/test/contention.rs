//! Measures how long the node processes wait for a CPU, using Linux's `schedstat`. On other systems
//! the counts are zero.

use std::fs;
use std::time::Duration;

/// The total duration and number of CPU waits of a process, including its threads and descendants.
#[derive(Clone, Copy, Default)]
pub struct CpuWaits {
    pub total: Duration,
    pub count: u64,
}

impl CpuWaits {
    pub fn for_process(process: u32) -> Self {
        let mut waits = Self::default();
        let mut processes = vec![u64::from(process)];
        while let Some(process) = processes.pop() {
            for thread in
                fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten()
            {
                let numbers = |name| -> Vec<u64> {
                    let text = fs::read_to_string(thread.path().join(name)).unwrap_or_default();
                    text.split_whitespace().filter_map(|number| number.parse().ok()).collect()
                };
                if let [_, nanoseconds, count] = numbers("schedstat")[..] {
                    waits = Self {
                        total: waits.total + Duration::from_nanos(nanoseconds),
                        count: waits.count + count,
                    };
                }
                processes.extend(numbers("children"));
            }
        }
        waits
    }

    pub fn since(self, earlier: Self) -> Self {
        Self {
            total: self.total.saturating_sub(earlier.total),
            count: self.count.saturating_sub(earlier.count),
        }
    }
}
