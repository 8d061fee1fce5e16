//! The periods over which the rates of requests are measured.

use crate::frame::Frame;
use crate::pictures::recent_events;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_api::trace::Trace;

/// The interval, in microseconds, at which rates are updated. Updating them continuously would make
/// them unreadable.
const UPDATE_INTERVAL: u64 = MICROS_PER_SECOND / 4;
/// The shortest period, in microseconds, so that one event cannot make a huge rate.
const LENGTH_MIN: u64 = UPDATE_INTERVAL / 5;

/// A period in which events are counted. It includes its start and excludes its end.
#[derive(Clone, Copy, Default)]
pub struct Period {
    from: Time,
    to: Time,
}

impl Period {
    pub fn new(from: Time, to: Time) -> Self {
        Self { from, to }
    }

    /// Returns the part of this period from `start` on. If that is shorter than an update interval,
    /// it is extended towards `now`.
    pub fn since(self, start: Time, now: Time) -> Self {
        let elapsed = now.since(start).0.clamp(LENGTH_MIN, UPDATE_INTERVAL);
        Self { from: start, to: self.to.max(start + Duration(elapsed - elapsed % LENGTH_MIN)) }
    }

    /// Returns the amount that an event at time `at` adds to a rate per second.
    pub fn rate_of(self, at: Time) -> f64 {
        if (self.from..self.to).contains(&at) {
            1.0 / self.to.since(self.from).as_secs_f64()
        } else {
            0.0
        }
    }
}

/// Returns the period over which rates are measured: two seconds or, below one request per second,
/// long enough for about 8 to 16 requests. The period is shorter at the start of the run, or if its
/// earliest events are older than the recent events that can be read.
pub fn window(frame: &Frame, trace: &Trace, mean_rate: f64) -> (Time, Time) {
    let now = frame.view.now;
    let horizon = recent_events::window_start(frame, trace);
    let length =
        if mean_rate < 1.0 { ((8.0 / mean_rate.max(1e-6)) as u64).next_power_of_two() } else { 2 }
            * MICROS_PER_SECOND;
    let to = Time(now.0 - now.0 % UPDATE_INTERVAL);
    if to == Time::ZERO && horizon == to {
        (to, Time(UPDATE_INTERVAL))
    } else if horizon.0 + UPDATE_INTERVAL <= to.0 || horizon == Time::ZERO {
        (Time(to.0.saturating_sub(length)).max(horizon), to)
    } else {
        (horizon, now + Duration(1))
    }
}
