//! Tail drop: a client's attempt at a request is refused if it finds `limit` tasks waiting.
//!
//! Beyer et al., *Site Reliability Engineering*, chapter 22. The limit bounds the wait. If `limit`
//! × service time is below the clients' timeout, no work is done for a client that has left.

use super::{Admitter, Arrival, reject_if};
use switchyard_base::failure::Failure;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Admitter> = Entry {
    key: "queue_length",
    name: "Short queue",
    summary: "Rejects arrivals when the queue is full: admitted requests are answered soon, and bursts are cut off.",
    source: "Beyer et al.: Site Reliability Engineering, ch. 22",
    measure: ScoreUnit::Count, // Unused: the policy scores no candidates.
    params: &[Param::integer("limit", 1, 1_000_000, 20, "Maximum queue length.")],
    build: |values| Box::new(TailDrop(values.by_key(ENTRY.params).count("limit"))),
};

#[derive(Clone)]
struct TailDrop(u32);

impl Admitter for TailDrop {
    fn admit(&mut self, arrival: &Arrival) -> Result<f64, Failure> {
        reject_if(arrival.queue >= self.0, Failure::Shed)
    }

    /// Returns the current and the maximum queue length.
    fn gauge_reading(&self, arrival: &Arrival) -> Option<[f64; 2]> {
        Some([arrival.queue, self.0].map(f64::from))
    }
}

#[cfg(test)]
mod tests {
    use crate::admit::admission_pattern;

    #[test]
    fn attempts_are_admitted_until_the_queue_reaches_the_limit() {
        // An arrival is (time in ms, queue length, priority). `+` is admitted and `-` rejected.
        assert_eq!(admission_pattern("queue_length", &[(0, 19, 0), (0, 20, 0)]), "+-");
    }
}
