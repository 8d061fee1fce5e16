//! The search for a seed under which a condition holds.
//!
//! A seed draws latencies and operations. If the condition does not hold, the same seed also draws up to three faults
//! within the time that the run took, each with its end, and the run is repeated with them.

use super::condition::Condition;
use super::shrink::Shrinker;
use super::sim::Sim;
use super::{Slow, Step, Store};
use crate::protocol_params::{join_sentences, violation_causes};
use std::ops::Range;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_diagram::{Text, text};
use switchyard_scenario::{ALL, All, DirectedLink, LEADER};

/// The most events in a storyboard: the last ones.
const STORYBOARD_MAX: usize = 40;
/// What the search for the first moment may cost, in the units of [`Sim::cost`].
const BISECTION_BUDGET: u64 = 500_000;

/// A shrunk run of a store in which a condition holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    /// The first seed of the range that led to it.
    pub found_at: u64,
    /// The seed under which `store` shows it.
    pub seed: u64,
    /// The shrunk scenario.
    pub store: Store,
    /// The operations and faults of the run as it was found. A round of a recipe counts as one for each client.
    pub steps_before: usize,
    /// Those of `store`.
    pub steps: usize,
    /// What happens in it, a sentence each.
    pub storyboard: Vec<Text>,
}

impl Store {
    /// Tries the seeds in order, and shrinks the first counterexample. `progress` gets the number of seeds tried, and returns
    /// false to cancel.
    ///
    /// # Errors
    /// What [`Self::check`] says, or that the condition is none of [`Self::conditions`].
    pub fn hunt(
        &self,
        condition: &str,
        seeds: Range<u64>,
        progress: &mut dyn FnMut(u64) -> bool,
    ) -> Result<Option<Counterexample>, String> {
        self.check()?;
        let (condition, words) = self.parse_condition(condition)?;
        for (found_at, tried) in seeds.zip(1..) {
            if let Some(store) = self.counterexample(found_at, condition) {
                let steps_before = store.steps();
                let mut shrinker = Shrinker::new(store, found_at, condition);
                shrinker.shrink();
                let Shrinker { store, seed, .. } = shrinker;
                let steps = store.steps();
                let storyboard = store.storyboard(seed, condition, &words);
                return Ok(Some(Counterexample { found_at, seed, store, steps_before, steps, storyboard }));
            }
            if !progress(tried) {
                break;
            }
        }
        Ok(None)
    }

    /// The store, as it is or with the faults of this seed, if the condition holds in it.
    pub(super) fn counterexample(&self, seed: u64, condition: Condition) -> Option<Self> {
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

    /// The moment from which the condition holds for what has happened; none if it does not in the end. It is exact to
    /// a millisecond, unless the run is too long to be repeated that often.
    pub(super) fn first_moment(&self, seed: u64, condition: Condition) -> Option<Time> {
        let run = |end| {
            let mut sim = Sim::new(self, seed);
            sim.run_to(end);
            sim.holds(condition).then_some((sim.now, sim.cost()))
        };
        let (end, cost) = run(Time::NEVER)?;
        let mut low = 0;
        let mut high = end.0 / 1_000 + 1;
        let mut repeats = BISECTION_BUDGET / cost.max(1);
        while low + 1 < high && repeats > 0 {
            let middle = low.midpoint(high);
            (low, high) = if run(Time(middle * 1_000)).is_some() { (low, middle) } else { (middle, high) };
            repeats -= 1;
        }
        Some(Time(high * 1_000))
    }

    fn steps(&self) -> usize {
        let rounds = self.recipe.as_ref().map_or(0, |recipe| recipe.rounds * self.clients.count);
        self.script.len() + (self.clients.operations + rounds) as usize
    }

    fn with_faults(&self, seed: u64, end: Time) -> Self {
        let mut rng = Rng::stream(seed, "faults");
        let lanes = self.lane_names();
        let mut store = self.clone();
        let [start, end, until] = [self.clients.start.0, end.0, self.until.0].map(|micros| micros / 1_000);
        // The longest faults outlast a timeout and a lease.
        let longest =
            self.recipe.as_ref().map_or(Duration::ZERO, |recipe| recipe.ttl).max(self.clients.timeout).0 / 400;
        for _ in 0..=rng.below(3) {
            let at = start + rng.below(end.saturating_sub(start) + 1);
            let length = 1 + (rng.below(longest + 1) >> (2 * rng.below(2)));
            let [begin, mend] = self.fault(&mut rng, &lanes, Duration::from_millis(length / 2 + 1));
            let step = |millis: u64, step| Step { at: Time(millis.min(until) * 1_000), ..step };
            store.script.extend([step(at, begin), step(at + length, mend)]);
        }
        store
    }

    /// A fault and its end.
    fn fault(&self, rng: &mut Rng, lanes: &[String], by: Duration) -> [Step; 2] {
        let pick = |rng: &mut Rng, names: &[String]| names[rng.below(names.len() as u64) as usize].clone();
        let (clients, nodes) = lanes.split_at(self.clients.count as usize);
        let node = if self.control.is_some() && rng.below(3) == 0 { LEADER.to_owned() } else { pick(rng, nodes) };
        let victim = if self.recipe.is_some() && rng.below(2) == 0 { pick(rng, clients) } else { node.clone() };
        let back = Some(if victim == LEADER { ALL.to_owned() } else { victim.clone() });
        let step = Step::default;
        let heal = Step { heal: Some(All::All), ..Step::default() };
        match rng.below(6) {
            0 => [Step { crash: Some(victim), ..step() }, Step { restart: back, ..step() }],
            1 => [Step { pause: Some(victim), ..step() }, Step { resume: back, ..step() }],
            2 => [Step { isolate: Some(victim), ..step() }, heal],
            3 => [Step { cut: Some(DirectedLink { from: pick(rng, lanes), to: node }), ..step() }, heal],
            4 => [Step { slow: Some(Slow { from: pick(rng, lanes), to: node, by }), ..step() }, heal],
            _ => {
                // In half of the partitions the clients hear both sides. The first name and the last are apart, so
                // neither side is empty.
                let lanes = if nodes.len() > 1 && rng.below(2) == 0 { nodes } else { lanes };
                let mut sides = vec![Vec::new(), Vec::new()];
                for (place, name) in lanes.iter().enumerate() {
                    let side = if place == 0 { 0 } else { rng.below(2).max((place + 1 == lanes.len()).into()) };
                    sides[side as usize].push(name.clone());
                }
                [Step { partition: Some(sides), ..step() }, heal]
            }
        }
    }

    fn storyboard(&self, seed: u64, condition: Condition, Text { en, zh }: &Text) -> Vec<Text> {
        let mut sim = Sim::with_recording(self, seed);
        sim.run_to(self.first_moment(seed, condition).unwrap_or(Time::NEVER));
        let sentences = sim.sentences();
        let skipped = sentences.len().saturating_sub(STORYBOARD_MAX);
        let earlier = (skipped > 0)
            .then(|| text!("({skipped} earlier events are left out.)", "（略去此前的 {skipped} 个事件。）"));
        let events = sentences.into_iter().skip(skipped).map(|(.., words)| words);
        let breach = sim.journal.violations.first().map(|broken| broken.text.clone());
        let of_protocol = self.control.iter().flat_map(|control| violation_causes(control, None));
        let of_recipe = self
            .recipe
            .iter()
            .filter(|recipe| recipe.releases_any())
            .map(|_| text!("The rule that is broken on purpose: release_any.", "被故意打破的规则：release_any。"));
        let verdict =
            join_sentences([text!("Result: {en}.", "结果：{zh}。")].into_iter().chain(of_protocol).chain(of_recipe));
        earlier.into_iter().chain(events).chain(breach).chain([verdict]).collect()
    }
}
