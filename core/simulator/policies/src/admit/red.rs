//! Random early detection: the longer the average queue, the more arrivals are refused.
//!
//! Floyd and Jacobson (1993). Between `min` and `max` the probability p rises to `max_p`, and is
//! raised to p / (1 − count × p) with the count of arrivals since the last drop, which spaces drops
//! evenly. The paper's decay during idle time is left out.

use super::{Admitter, Arrival, reject_if};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit, Values};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "red",
    name: "Random early detection",
    summary: "Rejects a growing share of arrivals as the average queue grows: short bursts pass, lasting overload does not.",
    source: "Floyd, Jacobson: Random Early Detection Gateways for Congestion Avoidance (1993)",
    measure: ScoreUnit::Ratio, // Unused: the policy scores no candidates.
    params: &[
        Param::real("weight", 0.0, 1.0, 0.002, "Weight of the current length in the average."),
        Param::real("min", 0.0, 1e9, 5.0, "Average queue length below which none are rejected."),
        Param::real("max", 0.0, 1e9, 15.0, "Average queue length from which all are rejected."),
        Param::real("max_p", 0.0, 1.0, 0.02, "Rejection probability just below `max`."),
    ],
    build: |values| Box::new(Red::new(values)),
};

/// The state of random early detection.
#[derive(Clone)]
pub struct Red {
    /// Weight of the current queue length in the moving average.
    weight: f64,
    max_p: f64,
    /// Number of arrivals since the last drop, or −1 while the average is below `min`, as in the
    /// paper.
    count: f64,
    /// Range of average queue lengths in which drops are random.
    pub random_drop_range: std::ops::Range<f64>,
    /// The moving average of the queue length.
    pub average: f64,
}

impl Red {
    /// Creates the rule from the parameters of `red`.
    pub fn new(values: &Values) -> Self {
        let values = values.by_key(ENTRY.params);
        let weight = values.real("weight");
        let min = values.real("min");
        let max = values.real("max");
        let max_p = values.real("max_p");
        Self { weight, max_p, count: -1.0, random_drop_range: min..max, average: 0.0 }
    }
}

impl Admitter for Red {
    /// Admits the arrival with a delay of 0, or sheds it. `arrival.queue` is the queue length, and
    /// `arrival.draw` a random number in [0, 1).
    fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
        self.average += self.weight * (f64::from(arrival.queue) - self.average);
        if self.average < self.random_drop_range.start {
            self.count = -1.0;
            return Ok(0.0);
        }
        self.count += 1.0;
        let p = self.max_p * (self.average - self.random_drop_range.start)
            / (self.random_drop_range.end - self.random_drop_range.start);
        let drops = self.average >= self.random_drop_range.end
            || self.count * p >= 1.0
            || arrival.draw < p / (1.0 - self.count * p);
        if drops {
            self.count = 0.0;
        }
        reject_if(drops, Failure::Shed)
    }

    /// Returns the average queue length, and the length from which all arrivals are rejected.
    fn gauge_reading(&self, _arrival: &Arrival) -> Option<[f64; 2]> {
        Some([self.average, self.random_drop_range.end])
    }
}

#[cfg(test)]
mod tests {
    use crate::admit::admission_pattern;

    #[test]
    fn the_count_spaces_drops_evenly() {
        // An arrival is (time in ms, queue length, priority). `+` means admitted and `-` rejected.
        assert_eq!(
            admission_pattern("red: {weight: 1, max_p: 0.5}", &[(0, 10, 0); 10]),
            "+++-++-++-"
        );
    }
}
