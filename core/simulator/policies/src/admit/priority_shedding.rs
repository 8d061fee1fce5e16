//! Shedding by priority: the less important a client's attempt at a request, the shorter the queue
//! at which it is refused.
//!
//! Beyer et al., *Site Reliability Engineering*, chapter 21, on criticality. Priority 0 and below
//! is refused at `limit`, and each further level at half the length of the one before. A share
//! `reserve` of all attempts counts as priority 0, so that no level starves.

use super::{Admitter, Arrival, reject_if};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "priority_shedding",
    name: "Shedding by priority",
    summary: "Rejects the least important work first as the queue grows, and keeps a small reserve for it.",
    source: "Beyer et al.: Site Reliability Engineering, ch. 21",
    measure: ScoreUnit::Priority, // Unused: the policy scores no candidates.
    params: &[
        Param::integer(
            "limit",
            1,
            1_000_000,
            20,
            "Queue length at which priority 0 is rejected; each further level halves it.",
        ),
        Param::real("reserve", 0.0, 1.0, 0.05, "The share of attempts that count as priority 0."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(Shedder { limit: values.count("limit"), reserve: values.real("reserve") })
    },
};

#[derive(Clone)]
struct Shedder {
    limit: u32,
    reserve: f64,
}

impl Shedder {
    fn limit_at(&self, priority: i32) -> u32 {
        (self.limit >> priority.clamp(0, 31)).max(1)
    }
}

impl Admitter for Shedder {
    fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
        let random_fraction = arrival.draw;
        let priority = if random_fraction < self.reserve { 0 } else { arrival.priority };
        reject_if(arrival.queue >= self.limit_at(priority), Failure::Shed)
    }

    /// Returns the current queue length and the limit for this priority.
    fn gauge_reading(&self, arrival: &Arrival) -> Option<[f64; 2]> {
        Some([arrival.queue, self.limit_at(arrival.priority)].map(f64::from))
    }
}

#[cfg(test)]
mod tests {
    use crate::admit::admission_pattern;

    #[test]
    fn low_priorities_are_shed_first_except_for_the_reserve() {
        // An arrival is (time in ms, queue length, priority), and every random draw is 0.5. `+` is
        // admitted and `-` rejected.
        let arrivals = [(0, 9, 1), (0, 10, 1), (0, 10, 0), (0, 20, -5), (0, 0, 99)];
        assert_eq!(admission_pattern("priority_shedding", &arrivals), "+-+-+");
        assert_eq!(admission_pattern("priority_shedding: {reserve: 0.6}", &arrivals), "+++-+");
    }
}
