//! The virtual time of a proportional-share queue: the pass of `stride`, and the virtual runtime of
//! `cfs`.
//!
//! A task joins at the lowest virtual time among the runnable tasks. On one processor, that is the
//! virtual time at which the latest slice started. On several, a task cannot use more than its own
//! processors, so a heavy task may fall ever further behind a light one although both run all the
//! time. Two rules keep that gap from starving either old tasks or new ones:
//!
//! - Once a task has ended a slice behind the clock, the clock stays one slice behind each task
//!   that starts. Only a task that has run without a break can be further behind.
//! - No task is queued below the virtual time at which the latest one joined, so it keeps no credit
//!   for a share that it could not use.

use super::{EnqueueReason, Item};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::Speed;

/// Upper limit on virtual times.
pub(super) const VIRTUAL_TIME_MAX: i64 = i64::MAX / 8;

#[derive(Clone, Default)]
pub(super) struct VirtualClock {
    /// The virtual time at which a task joins. It never decreases.
    reading: i64,
    /// The highest virtual time at which a slice has started.
    highest_start: i64,
    /// The reading when a task last arrived or returned from I/O.
    last_join: i64,
    first_arrival: Option<Time>,
    /// Whether a slice has ended behind the clock, which takes several processors.
    has_lag: bool,
    /// The highest speed that the queue has had.
    speed: Option<Speed>,
}

impl VirtualClock {
    pub fn set_speed(&mut self, speed: Speed) {
        self.speed = self.speed.max(Some(speed));
    }

    /// Returns the virtual time at which a task is queued that has reached `current`. Its longest
    /// slice adds `max_step` at speed 1.
    pub fn enqueue(
        &mut self,
        now: Time,
        item: &Item,
        reason: EnqueueReason,
        current: i64,
        max_step: i64,
    ) -> i64 {
        if item.mark == 0
            || reason == EnqueueReason::Arrived
            || self.is_from_earlier_clock(item, current, max_step)
        {
            self.first_arrival.get_or_insert(now);
            self.last_join = self.reading;
            return self.reading;
        }

        if reason == EnqueueReason::Unblocked {
            self.last_join = self.reading;
        } else {
            self.end_slice(current);
        }
        current.max(self.last_join)
    }

    /// Records that a slice ends at the virtual time `end`.
    pub fn end_slice(&mut self, end: i64) {
        self.has_lag |= end < self.reading;
    }

    /// Records that a slice starts at the virtual time `start`, and adds `step` at speed 1.
    pub fn start_slice(&mut self, start: i64, step: i64) {
        let lag = if self.has_lag { self.at_speed(step) } else { 0 };
        self.reading = self.reading.max(start - lag);
        self.highest_start = self.highest_start.max(start);
    }

    /// Returns whether a task got its virtual time from the queue of an earlier leader, whereas
    /// others have joined this one from 0. It is then further ahead than any slice explains.
    fn is_from_earlier_clock(&self, item: &Item, current: i64, max_step: i64) -> bool {
        self.first_arrival.is_some_and(|first| item.arrival < first)
            && current - self.highest_start > 2 * self.at_speed(max_step + 1).max(1)
    }

    /// Scales a step of virtual time, which grows with the work done, to the worker's speed.
    fn at_speed(&self, step: i64) -> i64 {
        let scaled = self.speed.unwrap_or_default().work_in(Duration(step.unsigned_abs()));
        i64::try_from(scaled.0).unwrap_or(i64::MAX)
    }
}
