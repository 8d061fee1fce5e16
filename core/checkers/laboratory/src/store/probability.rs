//! Estimates the probability of a condition over time, by sampling futures (random continuations)
//! from points in one run of a simulated data store.
//!
//! A future keeps the state, the messages in flight, the timers and the script; all later random
//! draws are new.

use super::Store;
use super::sim::Sim;
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_diagram::{FailureEstimate, Severity};

/// The number of equal intervals in the curve. The probability is estimated at the start and at the
/// end of each interval.
const INTERVALS: u64 = 20;
/// The total budget for all futures, in the units of [`Sim::cost`]. A long run gets fewer samples.
const BUDGET: u64 = 2_500_000;
/// The maximum number of an interval's events that are listed as possible causes of its estimate.
const CAUSES_MAX: usize = 6;

impl Store {
    /// Estimates the probability of `condition` at times from the start of the run until it first
    /// holds, or until the end.
    ///
    /// # Errors
    /// Returns an error if [`Self::check`] fails or `condition` is not one of [`Self::conditions`].
    pub fn estimate_probabilities(
        &self,
        seed: u64,
        condition: &str,
        samples: u32,
    ) -> Result<Vec<FailureEstimate>, String> {
        self.check()?;
        let (condition, _) = self.parse_condition(condition)?;

        let mut full_run = Sim::with_recording(self, seed);
        full_run.run_to(Time::NEVER);
        let end = self
            .first_hit_time(seed, condition)
            .unwrap_or(full_run.idle_since.unwrap_or(full_run.now))
            .0
            .max(INTERVALS);

        let mut sim = Sim::new(self, seed);
        let mut sentences = full_run.event_descriptions().into_iter().peekable();
        let mut curve = Vec::new();
        for interval in 0..=INTERVALS {
            let at = Time(end * interval / INTERVALS);
            sim.run_to(at);

            let mut causes: Vec<_> =
                std::iter::from_fn(|| sentences.next_if(|(time, ..)| *time < at.0 as i64))
                    .collect();
            // Prefer faults and violations to ordinary events, and later events to earlier ones.
            while causes.len() > CAUSES_MAX {
                causes.remove(
                    causes
                        .iter()
                        .position(|(_, severity, _)| *severity == Severity::Plain)
                        .unwrap_or(0),
                );
            }
            let causes = causes.into_iter().map(|(.., text)| text).collect();

            let mut estimate = FailureEstimate { at: at.0 as i64, hits: 0, samples: 0, causes };
            let mut spent = 0;
            while estimate.samples < samples.max(1) && spent < BUDGET / (INTERVALS + 1) {
                let mut future = sim.clone();
                future.seed =
                    Rng::from_key(seed, [u64::MAX - interval, estimate.samples.into()]).next_u64();
                future.run_to(Time::NEVER);
                spent += future.cost();
                estimate.hits += u32::from(future.holds(condition));
                estimate.samples += 1;
            }
            curve.push(estimate);
        }
        Ok(curve)
    }
}
