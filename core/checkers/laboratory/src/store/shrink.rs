//! Shrinking a counterexample of a simulated replicated store: delta debugging over the steps of
//! its script, which are timed client operations and faults.
//!
//! Random operations are first turned into script steps. When no step can be removed under the same
//! seed, the script without that step is tried with other seeds, since random delays can often have
//! the same effect as a fault.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::condition::Condition;
use super::sim::Sim;
use super::{Clients, Step, Store};
use crate::shrink::shrink;
use switchyard_base::clock::Time;
use switchyard_base::order::Sort as _;
use switchyard_base::rng::Rng;

/// The total budget for shrinking, in units of simulation work ([`Sim::cost`]). Once it is spent,
/// the smallest counterexample so far is the result.
const BUDGET: u64 = 1_000_000;
/// The budget for trying other seeds on a script with one step removed.
const STEP_BUDGET: u64 = 4_000;
/// The budget for trying other seeds on a script with all faults removed.
const FAULTS_BUDGET: u64 = 50_000;
/// The maximum number of steps in a script for which other seeds are tried.
const RESEEDED_STEPS_MAX: usize = 12;

/// The configuration of a store, with its script, and a seed under which the searched-for condition
/// holds.
pub(super) struct Shrinker {
    pub store: Store,
    pub seed: u64,
    condition: Condition,
    cost_spent: u64,
}

impl Shrinker {
    pub fn new(store: Store, seed: u64, condition: Condition) -> Self {
        Self { store, seed, condition, cost_spent: 0 }
    }

    pub fn shrink(&mut self) {
        self.script_random_operations();
        self.remove_steps();
        while self.reduce_a_count() || self.remove_with_another_seed() {
            self.remove_steps();
        }
    }

    /// Adopts `candidate` if it is valid and the condition holds in its run. Returns whether it was
    /// adopted.
    fn try_candidate(&mut self, candidate: &Store, seed: u64) -> bool {
        self.cost_spent += 1;
        if self.cost_spent >= BUDGET || candidate.check().is_err() {
            return false;
        }
        let mut sim = Sim::new(candidate, seed);
        sim.run_to(Time::NEVER);
        self.cost_spent += sim.cost();
        let holds = sim.holds(self.condition);
        if holds {
            self.store = candidate.clone();
            self.seed = seed;
        }
        holds
    }

    /// Replaces the random operations with the script steps that a run records in its journal.
    fn script_random_operations(&mut self) {
        let mut sim = Sim::with_recording(&self.store, self.seed);
        sim.run_to(Time::NEVER);
        let faults = self.store.script.iter().filter(|step| step.client.is_none()).cloned();
        let mut script: Vec<Step> = faults.chain(sim.journal.steps).collect();
        script.order_by_key(|step| step.at);
        let mut candidate = Store { script, ..self.store.clone() };
        if candidate.recipe.is_none() {
            let Clients { count, timeout, .. } = candidate.clients;
            candidate.clients = Clients { count, timeout, ..Clients::default() };
        }
        self.try_candidate(&candidate, self.seed);
    }

    fn without_step(&self, index: usize) -> Store {
        let mut candidate = self.store.clone();
        candidate.script.remove(index);
        candidate
    }

    fn remove_steps(&mut self) {
        let original = self.store.clone();
        shrink((0..original.script.len()).collect(), &mut |indices: &[usize]| {
            let script = || indices.iter().map(|index| original.script[*index].clone()).collect();
            self.cost_spent < BUDGET
                && self.try_candidate(&Store { script: script(), ..original.clone() }, self.seed)
        });
    }

    fn remove_with_another_seed(&mut self) -> bool {
        let steps = self.store.script.len();
        let mut faultless = self.store.clone();
        faultless.script.retain(|step| step.client.is_some());
        // Quorums have no timer that a fault must outlast, so slow messages can nearly always
        // replace the fault.
        let budget = if self.store.quorum.is_some() { BUDGET } else { FAULTS_BUDGET };
        steps <= RESEEDED_STEPS_MAX
            && ((0..steps)
                .any(|index| self.try_other_seeds(&self.without_step(index), STEP_BUDGET))
                || (1..steps).contains(&faultless.script.len())
                    && self.try_other_seeds(&faultless, budget))
    }

    fn try_other_seeds(&mut self, candidate: &Store, budget: u64) -> bool {
        let end = (self.cost_spent + budget).min(BUDGET);
        let mut seed = 0;
        while self.cost_spent < end {
            if self.try_candidate(&close_gaps(candidate, seed), seed) {
                return true;
            }
            seed += 1;
        }
        false
    }

    /// Tries to remove one client, half the random operations, or half the rounds of a recipe.
    /// Returns whether any attempt succeeded.
    fn reduce_a_count(&mut self) -> bool {
        let changes: [fn(&mut Store); 3] = [
            |store| store.clients.count -= 1,
            |store| store.clients.operations /= 2,
            |store| {
                if let Some(recipe) = &mut store.recipe {
                    recipe.rounds /= 2;
                }
            },
        ];
        changes.into_iter().any(|change| {
            let mut candidate = self.store.clone();
            change(&mut candidate);
            candidate != self.store && self.try_candidate(&candidate, self.seed)
        })
    }
}

/// Closes the gaps that a fault has left in a script. An even seed shortens each to at most 1, 2, 4
/// … 2,048 ms; an odd one scatters the steps over at most 128 ms, in any order and among any
/// clients.
fn close_gaps(store: &Store, seed: u64) -> Store {
    let mut compacted = store.clone();
    let mut rng = Rng::stream(seed, "gaps");
    let start = store.script.first().map_or(0, |step| step.at.0);
    if seed.is_multiple_of(2) {
        for (index, pair) in store.script.windows(2).enumerate() {
            let gap = pair[1].at.0.saturating_sub(pair[0].at.0).min(1_000 << (seed / 2 % 12));
            compacted.script[index + 1].at = Time(compacted.script[index].at.0 + gap);
        }
    } else {
        for step in &mut compacted.script {
            step.at = Time(start + 1_000 * rng.below(16 << (seed / 2 % 4)));
        }
        // The clients are the first participants.
        let names = store.participant_names();
        for client in compacted.script.iter_mut().filter_map(|step| step.client.as_mut()) {
            client.clone_from(&names[rng.below(store.clients.count.into()) as usize]);
        }
        compacted.script.order_by_key(|step| step.at);
    }
    compacted
}
