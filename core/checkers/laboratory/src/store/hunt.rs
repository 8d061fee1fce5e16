//! The search for a seed under which a condition holds in a simulated key-value store.
//!
//! A seed determines the latencies and operations. If the condition does not hold, the same seed
//! also generates up to three faults within the run's duration, each with its recovery, and the run
//! is repeated with them.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::condition::Condition;
use super::shrink::Shrinker;
use super::sim::Sim;
use super::{LinkDelay, Step, Store};
use crate::protocol_params::{join_sentences, violation_causes};
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_diagram::{Text, text};
use switchyard_scenario::{ALL_PEERS, All, DirectedLink, LEADER};

/// The maximum number of events in a counterexample's narrative. The latest events are kept.
const STORYBOARD_MAX: usize = 40;
/// The budget of simulation work for finding the time at which the condition first holds, in the
/// units of [`Sim::cost`].
const BISECTION_BUDGET: u64 = 500_000;

/// A shrunk run of a store in which a condition holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    /// The first seed in the searched range that produced a counterexample.
    pub found_at: u64,
    /// The seed with which `store` reproduces the counterexample.
    pub seed: u64,
    /// The shrunk scenario.
    pub store: Store,
    /// The number of operations and faults before shrinking. A round of a recipe counts once per
    /// client.
    pub steps_before: usize,
    /// The number of operations and faults after shrinking.
    pub steps: usize,
    /// A narrative of the run, with one sentence per event.
    pub storyboard: Vec<Text>,
}

impl Store {
    /// Tries the seeds in order, and shrinks the first counterexample. `progress` gets the number
    /// of seeds tried, and returns false to cancel.
    ///
    /// # Errors
    /// Returns an error if [`Self::check`] fails or `condition` is not one of [`Self::conditions`].
    pub fn hunt(
        &self,
        condition: &str,
        seeds: Range<u64>,
        progress: &mut dyn FnMut(u64) -> bool,
    ) -> Result<Option<Counterexample>, String> {
        self.check()?;
        let (condition, label) = self.parse_condition(condition)?;

        for (found_at, tried) in seeds.zip(1..) {
            if let Some(store) = self.counterexample_for_seed(found_at, condition) {
                let steps_before = store.step_count();
                let mut shrinker = Shrinker::new(store, found_at, condition);
                shrinker.shrink();
                let Shrinker { store, seed, .. } = shrinker;
                let steps = store.step_count();
                let storyboard = store.storyboard(seed, condition, &label);
                return Ok(Some(Counterexample {
                    found_at,
                    seed,
                    store,
                    steps_before,
                    steps,
                    storyboard,
                }));
            }

            if !progress(tried) {
                break;
            }
        }
        Ok(None)
    }

    /// Returns this store, either unchanged or with the random faults of `seed`, if `condition`
    /// holds in its run.
    pub(super) fn counterexample_for_seed(&self, seed: u64, condition: Condition) -> Option<Self> {
        let mut sim = Sim::new(self, seed);
        sim.run_to(Time::NEVER);
        if sim.holds(condition) {
            return Some(self.clone());
        }
        let faulty = self.with_faults(seed, sim.idle_since.unwrap_or(sim.now));
        faulty.check().ok()?;
        let mut sim = Sim::new(&faulty, seed);
        sim.run_to(Time::NEVER);
        sim.holds(condition).then(|| faulty.clone())
    }

    /// Finds by bisection the time from which `condition` holds, or returns `None` if it does not
    /// hold at the end. The result is exact to a millisecond, unless the run is too long to repeat
    /// that often.
    pub(super) fn first_hit_time(&self, seed: u64, condition: Condition) -> Option<Time> {
        let run = |end| {
            let mut sim = Sim::new(self, seed);
            sim.run_to(end);
            sim.holds(condition).then_some((sim.now, sim.cost()))
        };
        let (end, cost) = run(Time::NEVER)?;
        let mut low_ms = 0;
        let mut high_ms = end.0 / 1_000 + 1;
        let mut repeats = BISECTION_BUDGET / cost.max(1);
        while low_ms + 1 < high_ms && repeats > 0 {
            let middle = low_ms.midpoint(high_ms);
            if run(Time(middle * 1_000)).is_some() {
                high_ms = middle;
            } else {
                low_ms = middle;
            }
            repeats -= 1;
        }
        Some(Time(high_ms * 1_000))
    }

    fn step_count(&self) -> usize {
        let rounds = self.recipe.as_ref().map_or(0, |recipe| recipe.rounds * self.clients.count);
        self.script.len() + (self.clients.operations + rounds) as usize
    }

    /// Returns this store with up to three random faults that begin by `end`, and their recoveries.
    pub(super) fn with_faults(&self, seed: u64, end: Time) -> Self {
        let mut rng = Rng::stream(seed, "faults");
        // The clients come first.
        let participants = self.participant_names();
        let mut store = self.clone();
        let [start, end, until] =
            [self.clients.start.0, end.0, self.until.0].map(|micros| micros / 1_000);
        // The longest faults outlast a timeout and a lease: dividing microseconds by 400 gives 2.5
        // times as long, in milliseconds.
        let longest = self
            .recipe
            .as_ref()
            .map_or(Duration::ZERO, |recipe| recipe.ttl)
            .max(self.clients.timeout)
            .0
            / 400;
        for _ in 0..=rng.below(3) {
            let at = start + rng.below(end.saturating_sub(start) + 1);
            // Half of the faults are shortened to a quarter.
            let length = 1 + (rng.below(longest + 1) >> (2 * rng.below(2)));
            let [fault, recovery] =
                self.random_fault(&mut rng, &participants, Duration::from_millis(length / 2 + 1));
            let step = |millis: u64, step| Step { at: Time(millis.min(until) * 1_000), ..step };
            store.script.extend([step(at, fault), step(at + length, recovery)]);
        }
        store
    }

    /// Returns a random fault and the step that ends it.
    fn random_fault(&self, rng: &mut Rng, participants: &[String], delay: Duration) -> [Step; 2] {
        let pick =
            |rng: &mut Rng, names: &[String]| names[rng.below(names.len() as u64) as usize].clone();
        let (clients, nodes) = participants.split_at(self.clients.count as usize);
        let uses_consensus = self.control.is_some();
        let node =
            if uses_consensus && rng.below(3) == 0 { LEADER.to_owned() } else { pick(rng, nodes) };
        let victim = if self.recipe.is_some() && rng.below(2) == 0 {
            pick(rng, clients)
        } else {
            node.clone()
        };
        let recovery_target =
            Some(if victim == LEADER { ALL_PEERS.to_owned() } else { victim.clone() });

        let step = Step::default;
        let heal = Step { heal: Some(All::All), ..Step::default() };
        match rng.below(6) {
            0 => [
                Step { crash: Some(victim), ..step() },
                Step { restart: recovery_target, ..step() },
            ],
            1 => {
                [Step { pause: Some(victim), ..step() }, Step { resume: recovery_target, ..step() }]
            }
            2 => [Step { isolate: Some(victim), ..step() }, heal],
            3 => [
                Step {
                    cut: Some(DirectedLink { from: pick(rng, participants), to: node }),
                    ..step()
                },
                heal,
            ],
            4 => [
                Step {
                    slow: Some(LinkDelay { from: pick(rng, participants), to: node, by: delay }),
                    ..step()
                },
                heal,
            ],
            _ => {
                // In half of the partitions the clients can reach both sides. The first and last
                // names go to different sides, so neither side is empty.
                let participants =
                    if nodes.len() > 1 && rng.below(2) == 0 { nodes } else { participants };
                let mut sides = vec![Vec::new(), Vec::new()];
                for (index, name) in participants.iter().enumerate() {
                    let side = if index == 0 {
                        0
                    } else {
                        rng.below(2).max((index + 1 == participants.len()).into())
                    };
                    sides[side as usize].push(name.clone());
                }
                [Step { partition: Some(sides), ..step() }, heal]
            }
        }
    }

    fn storyboard(&self, seed: u64, condition: Condition, Text { en, zh }: &Text) -> Vec<Text> {
        let mut sim = Sim::with_recording(self, seed);
        sim.run_to(self.first_hit_time(seed, condition).unwrap_or(Time::NEVER));
        let sentences = sim.event_descriptions();
        let skipped = sentences.len().saturating_sub(STORYBOARD_MAX);
        let earlier = (skipped > 0).then(|| {
            text!("({skipped} earlier events are left out.)", "（略去此前的 {skipped} 个事件。）")
        });
        let events = sentences.into_iter().skip(skipped).map(|(.., label)| label);
        let violation_text = sim.journal.violations.first().map(|violation| violation.text.clone());
        let protocol_causes =
            self.control.iter().flat_map(|protocol| violation_causes(protocol, None));
        let recipe_causes =
            self.recipe.iter().filter(|recipe| recipe.releases_without_owner_check()).map(|_| {
                text!("The injected bug: release_any.", "被故意打破的规则：release_any。")
            });
        let verdict = join_sentences(
            [text!("Result: {en}.", "结果：{zh}。")]
                .into_iter()
                .chain(protocol_causes)
                .chain(recipe_causes),
        );
        earlier.into_iter().chain(events).chain(violation_text).chain([verdict]).collect()
    }
}
