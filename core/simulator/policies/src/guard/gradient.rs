//! Envoy's gradient controller: the limit on calls in flight follows the ratio of the ideal to the
//! measured response time.
//!
//! After each `window`, g = `min_rtt` × (1 + `buffer_percent` / 100) / sample, kept between 0.5 and
//! 2, and the limit becomes g × limit + √(g × limit). The sample here is the window's mean, where
//! Envoy takes a percentile. `min_rtt` is given, where Envoy measures it from time to time with few
//! calls in flight.

use super::{Call, EndedAttempt, Gate, Permit, floor_with_tolerance};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Gate> = Entry {
    key: "gradient",
    name: "Adaptive concurrency (gradient)",
    summary: "Lowers the concurrency limit as responses get slower than those of an idle server: acts before anything fails.",
    source: "Envoy: adaptive concurrency filter",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[
        Param::integer("initial", 1, 1_000_000, 3, "Initial limit."),
        Param::integer("min", 1, 1_000_000, 3, "Minimum limit."),
        Param::integer("max", 1, 1_000_000, 1_000, "Maximum limit."),
        Param::millis("min_rtt", 0, 100, "The response time of an idle server."),
        Param::real(
            "buffer_percent",
            0.0,
            10_000.0,
            25.0,
            "Percent by which responses may slow before the limit falls.",
        ),
        Param::millis("window", 1, 100, "How often the limit is set."),
    ],
    build: |values| Box::new(Gradient::new(values)),
};

/// A concurrency limit that follows the gradient of the round-trip time. As a [`Gate`], it decides
/// whether a client may send a call.
#[derive(Clone, Default)]
pub struct Gradient {
    limit: u32,
    min: u32,
    max: u32,
    ideal_micros: f64,
    window: Duration,
    window_start: Time,
    response_micros_sum: f64,
    samples: f64,
}

impl Gradient {
    /// Creates the limiter from the parameters of `gradient`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        let limit = values.count("initial");
        let min = values.count("min");
        let max = values.count("max");
        let ideal = values.micros("min_rtt") * (1.0 + values.real("buffer_percent") / 100.0);
        Self {
            limit,
            min,
            max,
            ideal_micros: ideal,
            window: values.duration("window"),
            ..Self::default()
        }
    }

    /// Updates and returns the limit after a window whose response time was `sample` microseconds.
    pub fn update_limit(&mut self, sample: f64) -> u32 {
        let scaled = (self.ideal_micros / sample.max(1.0)).clamp(0.5, 2.0) * f64::from(self.limit);
        self.limit = floor_with_tolerance(scaled + scaled.sqrt()).max(self.min).min(self.max);
        self.limit
    }
}

impl Gate for Gradient {
    fn permit(&mut self, call: &Call) -> Permit {
        Permit::refuse_if(call.in_flight >= self.limit, Failure::ConcurrencyLimit)
    }

    fn on_ended(&mut self, ended: &EndedAttempt) {
        self.response_micros_sum += ended.now.since(ended.sent).0 as f64;
        self.samples += 1.0;
        if ended.now >= self.window_start + self.window {
            self.update_limit(self.response_micros_sum / self.samples);
            self.window_start = ended.now;
            self.response_micros_sum = 0.0;
            self.samples = 0.0;
        }
    }

    fn limit(&self) -> Option<u32> {
        Some(self.limit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_changes_once_a_window() {
        let mut gradient = Gradient {
            limit: 100,
            max: 999,
            ideal_micros: 10.0,
            window: Duration(100),
            ..Gradient::default()
        };
        let limits = [50, 100, 150, 200].map(|now| {
            gradient.on_ended(&EndedAttempt {
                sent: Time::ZERO,
                now: Time(now),
                ok: true,
                in_flight: 1,
            });
            gradient.limit
        });
        assert_eq!(limits, [100, 57, 57, 33]);
    }
}
