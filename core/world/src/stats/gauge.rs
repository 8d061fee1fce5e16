//! A gauge: a count, and its integral over time since the last reset.

use switchyard_base::clock::Time;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Gauge {
    pub count: u32,
    /// The time at which `count` was last set.
    pub(super) since: Time,
    /// The integral up to `since`.
    area: f64,
}

impl Gauge {
    pub fn set(&mut self, now: Time, count: u32) {
        *self = Self { count, since: now, area: self.integral(now) };
    }

    /// Returns the integral of `count` over time up to `now`, with time in microseconds.
    pub fn integral(&self, now: Time) -> f64 {
        self.area + f64::from(self.count) * now.since(self.since).0 as f64
    }

    /// Adds the count and the integral of `other`.
    pub fn merge(&mut self, other: &Self) {
        self.set(self.since.max(other.since), self.count + other.count);
        self.area += other.integral(self.since);
    }

    /// Returns the integral up to `now` and resets it to zero.
    pub fn take_integral(&mut self, now: Time) -> f64 {
        self.set(now, self.count);
        std::mem::take(&mut self.area)
    }
}
