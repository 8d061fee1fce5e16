//! The probability of a condition over time, from futures that are sampled at earlier moments of one run.
//!
//! A future keeps the state, the messages on their way, the timers and the script; all later draws are new.

use super::Store;
use super::sim::Sim;
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_diagram::{Chance, Severity};

/// The moments are the start and the ends of so many equal intervals.
const INTERVALS: u64 = 20;
/// What all futures together may cost, in the units of [`Sim::cost`]; a long run gets fewer samples.
const BUDGET: u64 = 2_500_000;
const CAUSES_MAX: usize = 6;

impl Store {
    /// The chance of a condition at moments from the start of the run to where it first holds, or to the end.
    ///
    /// # Errors
    /// What [`Self::check`] says, or that the condition is none of [`Self::conditions`].
    pub fn futures(&self, seed: u64, condition: &str, samples: u32) -> Result<Vec<Chance>, String> {
        self.check()?;
        let (condition, _) = self.parse_condition(condition)?;
        let mut whole = Sim::with_recording(self, seed);
        whole.run_to(Time::NEVER);
        let end = self.first_moment(seed, condition).unwrap_or(whole.idle_since.unwrap_or(whole.now)).0.max(INTERVALS);
        let mut sim = Sim::new(self, seed);
        let mut sentences = whole.sentences().into_iter().peekable();
        let mut curve = Vec::new();
        for moment in 0..=INTERVALS {
            let at = Time(end * moment / INTERVALS);
            sim.run_to(at);
            let mut causes: Vec<_> = std::iter::from_fn(|| sentences.next_if(|it| it.0 < at.0 as i64)).collect();
            // Faults and breaches are kept before plain events, and later events before earlier ones.
            while causes.len() > CAUSES_MAX {
                causes.remove(causes.iter().position(|(_, tone, _)| *tone == Severity::Plain).unwrap_or(0));
            }
            let causes = causes.into_iter().map(|(.., words)| words).collect();
            let mut chance = Chance { at: at.0 as i64, hits: 0, samples: 0, causes };
            let mut spent = 0;
            while chance.samples < samples.max(1) && spent < BUDGET / (INTERVALS + 1) {
                let mut future = sim.clone();
                future.seed = Rng::at(seed, [u64::MAX - moment, chance.samples.into()]).bits();
                future.run_to(Time::NEVER);
                spent += future.cost();
                chance.hits += u32::from(future.holds(condition));
                chance.samples += 1;
            }
            curve.push(chance);
        }
        Ok(curve)
    }
}
