//! Soak tests: many runs under random faults, with invariants for each and coverage goals for all.
//!
//! A seed gives three runs. In `load` the scheduler works through faults and has to finish every task after them. In `storm`
//! faults come every few milliseconds, and only safety counts. In `liveness` the parameters, delays and load are drawn over wide
//! ranges, and every replica and worker has to recover.

pub mod laws;
pub mod liveness;
mod load;
pub mod progress;
pub mod resilience;
mod storm;
mod witness;

use std::collections::BTreeMap;
use std::num::NonZero;
use std::ops::Range;
use std::{panic, thread};
use switchyard::clock::{Duration, Time};
use switchyard::consensus::{Consensus, ControlPolicy, MISTAKE, profile};
use switchyard::policy::Family;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard::trace::Invariant;
use switchyard::world::World;
use witness::Witness;

/// Tasks of a run.
pub const TASKS: u64 = 50;

/// What is soaked.
#[derive(Clone, Copy, Debug)]
pub struct Trial {
    /// The protocol's key.
    pub protocol: &'static str,
    /// The rule that is broken, and the promises that it is known to break.
    pub mistake: Option<(&'static str, &'static [Invariant])>,
}

/// What came of one seed.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// Tasks that were done.
    pub completed: u64,
    /// What was broken first, if anything was.
    pub broken: Option<Invariant>,
    happened: Vec<&'static str>,
}

impl Outcome {
    /// True when every promise was kept.
    pub fn is_good(&self) -> bool {
        self.completed == TASKS && self.broken.is_none()
    }
}

/// What many seeds came to.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The seeds that broke a promise or left tasks undone, with what they did.
    pub bad: Vec<String>,
    /// What has to happen in some run, or the runs were too easy; and for how many seeds it did.
    pub happened: BTreeMap<&'static str, u64>,
}

impl Report {
    /// What has to happen sometimes, and never did.
    pub fn never(&self) -> Vec<&'static str> {
        self.happened.iter().filter(|(_, count)| **count == 0).map(|(what, _)| *what).collect()
    }
}

impl Trial {
    /// Every protocol, with all its rules.
    pub fn all() -> impl Iterator<Item = Self> {
        Consensus::TABLE[1..].iter().map(|entry| Self { protocol: entry.key, mistake: None })
    }

    /// The same protocol with each of its mistakes. Storms change members by joint consensus, which is safe with `early_change`.
    pub fn mistakes(self) -> impl Iterator<Item = Self> {
        let rules = profile(self.protocol).into_iter().flat_map(|profile| profile.mistakes);
        let rules = rules.filter(|rule| rule.key != "early_change");
        rules.map(move |rule| Self { mistake: Some((rule.key, rule.breaks)), ..self })
    }

    /// The control plane as YAML, with those of `params` that the protocol has.
    fn control(self, params: &[(&str, &str)]) -> String {
        let known = ControlPolicy::new(self.protocol).expect("trials come from the table").entry().params;
        // Faults make a clock wrong by up to a quarter, and a lease has to allow for that.
        let all = params.iter().copied().chain([("drift", "0.25")]).chain(self.mistake.map(|(key, _)| (MISTAKE, key)));
        let own = all.filter(|(key, _)| known.iter().any(|param| param.key == *key));
        let own: Vec<_> = own.map(|(key, value)| format!("{key}: {value}")).collect();
        format!("{{{}: {{{}}}}}", self.protocol, own.join(", "))
    }

    /// The two scenarios of a seed: under load, and in a storm.
    pub fn scenarios(self, seed: u64) -> [Scenario; 2] {
        [load::scenario(self, seed), storm::scenario(self, seed)]
    }

    /// Runs one seed; `change` is done to the world under load before it begins.
    pub fn run(self, seed: u64, change: impl FnOnce(&mut World)) -> Outcome {
        let [mut load, mut storm] = self.scenarios(seed).each_ref().map(world);
        change(&mut load);
        let mut witness = Witness::default();
        while load.tally().completed < TASKS && load.now() < load.until() {
            load.run(load.now() + Duration::SECOND, &mut witness);
        }
        load.run(load.now() + Duration::SECOND, &mut witness);
        storm.run(Time::NEVER, &mut witness);
        let broken = load.broken().or(storm.broken()).map(|violation| violation.invariant);
        Outcome { completed: load.tally().completed, broken, happened: witness.happened }
    }

    /// Runs many seeds, on every processor there is; `done` is told after each. A panic counts as nothing done.
    pub fn run_all(self, seeds: Range<u64>, done: impl Fn() + Sync) -> Report {
        let run = |seed| (self.run(seed, |_| {}), liveness::Case::draw(self.protocol, seed).run(|_| {}));
        let outcomes = each_seed(seeds, run, done);
        let mut report =
            Report { bad: Vec::new(), happened: witness::sometimes(self.protocol).map(|it| (it, 0)).collect() };
        for (seed, outcome) in outcomes {
            let (outcome, liveness) = outcome.unwrap_or((Outcome::default(), Ok(())));
            outcome.happened.iter().for_each(|what| *report.happened.entry(what).or_default() += 1);
            if !outcome.is_good() {
                let broken = outcome.broken.map_or_else(String::new, |broken| format!(", broken: {broken:?}"));
                report.bad.push(format!("seed {seed}: {} of {TASKS} tasks done{broken}", outcome.completed));
            } else if let Err(failure) = liveness {
                report.bad.push(format!(
                    "seed {seed}: {failure}; `soak liveness {seed} {}` prints the scenario",
                    self.protocol
                ));
            }
        }
        report
    }

    /// The first promise that a run breaks, and when, if it is one that the mistake is known to break.
    pub fn harm(self, scenario: &Scenario) -> Option<(Invariant, Time)> {
        let mut world = world(scenario);
        while world.broken().is_none() && world.step(&mut ()) {}
        let broken = world.broken()?.invariant;
        self.mistake?.1.contains(&broken).then_some((broken, world.now()))
    }

    /// The first seed whose storm shows the harm of the mistake.
    pub fn hunt(self, mut seeds: Range<u64>) -> Option<(u64, Invariant)> {
        seeds.find_map(|seed| Some((seed, self.harm(&storm::scenario(self, seed))?.0)))
    }

    /// The storm of such a seed without the steps that the harm does not need.
    pub fn shrink(self, seed: u64) -> Scenario {
        let mut scenario = storm::scenario(self, seed);
        loop {
            let steps = scenario.script.len();
            for (length, first) in
                [8, 4, 3, 2, 1].into_iter().flat_map(|length| (0..steps).rev().map(move |at| (length, at)))
            {
                if first + length <= scenario.script.len() {
                    let mut shorter = scenario.clone();
                    shorter.script.drain(first..first + length);
                    if self.harm(&shorter).is_some() {
                        scenario = shorter;
                    }
                }
            }
            if scenario.script.len() == steps {
                let until = self.harm(&scenario).map(|(_, at)| Time((at.0 + 1).next_multiple_of(100_000)));
                return Scenario { until, ..scenario };
            }
        }
    }
}

/// Runs seeds on all cores; `None` for one that panics.
fn each_seed<T: Send>(
    seeds: Range<u64>,
    run: impl Fn(u64) -> T + Sync + panic::RefUnwindSafe,
    done: impl Fn() + Sync,
) -> BTreeMap<u64, Option<T>> {
    let workers = thread::available_parallelism().map_or(1, NonZero::get);
    let attempt = |seed| (seed, panic::catch_unwind(|| run(seed)).ok());
    let share =
        |worker| seeds.clone().skip(worker).step_by(workers).map(attempt).inspect(|_| done()).collect::<Vec<_>>();
    thread::scope(|scope| {
        let handles: Vec<_> = (0..workers).map(|worker| scope.spawn(move || share(worker))).collect();
        handles.into_iter().flat_map(|handle| handle.join().expect("panics are caught")).collect()
    })
}

/// Runs seeds that each tell what happened in them, or what is wrong. Everything in `sometimes` has to happen in one.
fn report(
    seeds: Range<u64>,
    sometimes: &[&'static str],
    run: fn(u64) -> Result<Vec<&'static str>, String>,
    done: impl Fn() + Sync,
) -> Report {
    let mut report = Report { bad: Vec::new(), happened: sometimes.iter().map(|what| (*what, 0)).collect() };
    for (seed, outcome) in each_seed(seeds, run, done) {
        match outcome.unwrap_or_else(|| Err("a panic".to_owned())) {
            Ok(happened) => happened.into_iter().for_each(|what| *report.happened.entry(what).or_default() += 1),
            Err(wrong) => report.bad.push(format!("seed {seed}: {wrong}")),
        }
    }
    report
}

/// One of some choices, which `|` separates.
fn one_of(rng: &mut Rng, choices: &'static str) -> &'static str {
    let choices: Vec<_> = choices.split('|').collect();
    choices[rng.below(choices.len() as u64) as usize]
}

fn any_policy<F: Family>(rng: &mut Rng) -> &'static str {
    F::TABLE[rng.below(F::TABLE.len() as u64) as usize].key
}

fn world(scenario: &Scenario) -> World {
    World::new(scenario).expect("the scenario is sound")
}
