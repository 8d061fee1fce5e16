//! The numbers of waiting and running tasks: exact integrals over time, and a time series in
//! bounded buckets.

use super::{Gauge, INITIAL_BUCKET_WIDTH};
use crate::view::{SERIES_BUCKETS, Series};
use switchyard_base::clock::{Duration, Time};

/// The numbers of waiting and running tasks over time.
#[derive(Clone, Debug)]
pub struct TaskFlow {
    waiting: u32,
    running: u32,
    /// The number of tasks that are blocked on I/O.
    blocked: Gauge,
    /// The time up to which the counts have been integrated.
    integrated_until: Time,
    /// Integrals over the closed buckets, in task microseconds.
    closed: Integrals<u128>,
    /// Integrals over the open bucket.
    open: Integrals<u64>,
    /// The end time of the open (current) bucket.
    end: Time,
    width: Duration,
    buckets: Vec<Bucket>,
    open_completed: u32,
}

#[derive(Clone, Copy, Debug)]
struct Bucket {
    waiting: u64,
    running: u64,
    completed: u32,
}

/// The numbers of waiting and running tasks, integrated over time.
#[derive(Clone, Copy, Debug, Default)]
struct Integrals<T> {
    waiting: T,
    running: T,
}

impl Default for TaskFlow {
    fn default() -> Self {
        Self {
            waiting: 0,
            running: 0,
            blocked: Gauge::default(),
            integrated_until: Time::ZERO,
            closed: Integrals::default(),
            open: Integrals::default(),
            end: Time::ZERO + INITIAL_BUCKET_WIDTH,
            width: INITIAL_BUCKET_WIDTH,
            buckets: Vec::new(),
            open_completed: 0,
        }
    }
}

impl TaskFlow {
    /// Records that a task starts waiting at `now`.
    #[inline]
    pub fn wait(&mut self, now: Time) {
        self.advance(now);
        self.waiting += 1;
    }

    /// Records that a waiting task leaves, for example because it is rejected.
    #[inline]
    pub fn leave(&mut self, now: Time) {
        self.advance(now);
        self.waiting -= 1;
    }

    /// Records that a waiting task starts running at `now`.
    #[inline]
    pub fn run(&mut self, now: Time) {
        self.advance(now);
        self.waiting -= 1;
        self.running += 1;
    }

    /// Records that a running task goes back to waiting at `now`.
    #[inline]
    pub fn stop(&mut self, now: Time) {
        self.advance(now);
        self.running -= 1;
        self.waiting += 1;
    }

    /// Records that a task is completed. The task counts as waiting from the end of its run until
    /// its report arrives.
    #[inline]
    pub fn complete(&mut self, now: Time) {
        self.leave(now);
        self.open_completed += 1;
    }

    /// Records that a waiting task blocks on I/O at `now`.
    pub(crate) fn block(&mut self, now: Time) {
        self.leave(now);
        self.blocked.set(now, self.blocked.count + 1);
    }

    #[cold]
    pub(crate) fn unblock(&mut self, now: Time) {
        self.wait(now);
        self.blocked.set(now, self.blocked.count - 1);
    }

    pub(crate) fn blocked(&self) -> u64 {
        self.blocked.count.into()
    }

    /// Returns the mean numbers of waiting, running and blocked tasks from the start until `now`.
    pub(crate) fn mean_counts_with_blocked(&self, now: Time) -> [f64; 3] {
        let [waiting, running] = self.means(now);
        [waiting, running, self.blocked.integral(now) / (now.0 as f64).max(1.0)]
    }

    /// Returns the current number of waiting tasks.
    pub fn waiting(&self) -> u64 {
        self.waiting.into()
    }

    /// Returns the current number of running tasks.
    pub fn running(&self) -> u64 {
        self.running.into()
    }

    #[inline]
    fn advance(&mut self, now: Time) {
        // Most changes follow another in the same instant.
        if now == self.integrated_until {
            return;
        }
        if now >= self.end {
            self.close_buckets(now);
        }
        let elapsed = now.0 - self.integrated_until.0;
        self.open.waiting += u64::from(self.waiting) * elapsed;
        self.open.running += u64::from(self.running) * elapsed;
        self.integrated_until = now;
    }

    /// Closes every bucket that ends at or before `now`.
    #[cold]
    fn close_buckets(&mut self, now: Time) {
        while now >= self.end {
            let elapsed = self.end.0 - self.integrated_until.0;
            self.open.waiting += u64::from(self.waiting) * elapsed;
            self.open.running += u64::from(self.running) * elapsed;
            self.integrated_until = self.end;
            let Integrals { waiting, running } = std::mem::take(&mut self.open);
            let completed = std::mem::take(&mut self.open_completed);
            self.closed.waiting += u128::from(waiting);
            self.closed.running += u128::from(running);
            self.buckets.push(Bucket { waiting, running, completed });
            if self.buckets.len() == SERIES_BUCKETS {
                self.double_width();
            }
            self.end = self.integrated_until + self.width;
        }
    }

    /// Doubles the bucket width by merging adjacent pairs of buckets.
    fn double_width(&mut self) {
        self.width = self.width + self.width;
        self.buckets = self
            .buckets
            .chunks(2)
            .map(|pair| {
                pair.iter().skip(1).fold(pair[0], |sum, bucket| Bucket {
                    waiting: sum.waiting + bucket.waiting,
                    running: sum.running + bucket.running,
                    completed: sum.completed + bucket.completed,
                })
            })
            .collect();
    }

    /// Returns the mean numbers of waiting and of running tasks from the start until `now`.
    pub fn means(&self, now: Time) -> [f64; 2] {
        let mut flow = self.clone();
        flow.advance(now);
        let elapsed = (now.0 as f64).max(1.0);
        let mean = |closed: u128, open: u64| (closed + u128::from(open)) as f64 / elapsed;
        [mean(flow.closed.waiting, flow.open.waiting), mean(flow.closed.running, flow.open.running)]
    }

    /// Returns the time that all tasks together have waited until `now`, in seconds.
    pub(crate) fn seconds_waited(&self, now: Time) -> f64 {
        let pending = u128::from(self.waiting) * u128::from(now.since(self.integrated_until).0);
        (self.closed.waiting + u128::from(self.open.waiting) + pending) as f64 / 1e6
    }

    /// Returns the time series up to `now`.
    pub fn series(&self, now: Time) -> Series {
        let mut flow = self.clone();
        flow.advance(now);
        let mean = |area: u64| (area as f64 / flow.width.0 as f64) as f32;
        let mut series = Series { width: flow.width, ..Series::default() };
        for bucket in &flow.buckets {
            series.waiting.push(mean(bucket.waiting));
            series.running.push(mean(bucket.running));
            series.completed.push(bucket.completed);
        }
        let elapsed = now.0 - (flow.end.0 - flow.width.0);
        if elapsed > 0 {
            series.waiting.push((flow.open.waiting as f64 / elapsed as f64) as f32);
            series.running.push((flow.open.running as f64 / elapsed as f64) as f32);
            series.completed.push(flow.open_completed);
        } else if let Some(last) = series.completed.last_mut() {
            // The open bucket has no length yet, so its completions end the one before.
            *last += flow.open_completed;
        }
        series
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn averages_over_time_are_exact_across_buckets() {
        let mut flow = TaskFlow::default();
        flow.wait(Time(0));
        flow.run(Time(25_000));
        flow.stop(Time(1_000_000));
        flow.complete(Time(1_000_000));
        let [waiting, running] = flow.means(Time(2_000_000));
        assert_eq!(waiting, 0.0125);
        assert_eq!(running, 0.4875);
        let series = flow.series(Time(2_000_000));
        assert_eq!(series.waiting[..4], [1.0, 1.0, 0.5, 0.0]);
        assert_eq!(series.completed.iter().sum::<u32>(), 1);
        assert_eq!(flow.series(Time(200_000_000_000)).completed.iter().sum::<u32>(), 1);
    }
}
