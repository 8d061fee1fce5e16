//! Soak tests: many runs under random faults, with invariants for each and coverage goals
//! (situations that some run must reach) for all.
//!
//! A seed gives three runs. In `load` the scheduler works through faults and has to finish every
//! task after them. In `storm` faults come every few milliseconds, and only safety counts. In
//! `liveness` the parameters, delays and load are drawn over wide ranges, and every replica and
//! worker has to recover.

// Relations between metrics that must hold in any run.
pub mod laws;
pub mod liveness;
mod load;
pub mod progress;
pub mod resilience;
mod storm;
mod coverage;

use coverage::CoverageTracker;
use std::collections::BTreeMap;
use std::num::NonZero;
use std::ops::Range;
use std::{panic, thread};
use switchyard::clock::{Duration, Time};
use switchyard::policy::Family;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard::trace::Invariant;
use switchyard::world::World;
use switchyard_api::consensus::{Consensus, ControlPolicy, MISTAKE_PARAM_KEY, profile};

/// The number of tasks in a run under load.
pub const TASKS: u64 = 50;

/// A consensus protocol under test, optionally with a deliberate bug.
#[derive(Clone, Copy, Debug)]
pub struct Trial {
    /// The protocol's key.
    pub protocol: &'static str,
    /// The key of the deliberate bug, and the invariants that it is known to violate.
    pub mistake: Option<(&'static str, &'static [Invariant])>,
}

/// The result of one seed.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// The number of completed tasks.
    pub completed: u64,
    /// The first violated invariant, if any.
    pub violation: Option<Invariant>,
    goals_reached: Vec<&'static str>,
}

impl Outcome {
    /// Returns whether all tasks completed without a violation.
    pub fn passed(&self) -> bool {
        self.completed == TASKS && self.violation.is_none()
    }
}

/// The combined results of many seeds.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// A description of each seed that failed a check or left tasks unfinished.
    pub failures: Vec<String>,
    /// The number of seeds that reached each coverage goal. A goal with no seeds means that the
    /// runs were too easy.
    pub coverage: BTreeMap<&'static str, u64>,
}

impl Report {
    /// Returns the coverage goals that no seed reached.
    pub fn missed_goals(&self) -> Vec<&'static str> {
        self.coverage.iter().filter(|(_, count)| **count == 0).map(|(goal, _)| *goal).collect()
    }
}

impl Trial {
    /// Returns a trial without a deliberate bug for every protocol.
    pub fn all() -> impl Iterator<Item = Self> {
        // The first entry is the control plane without replication.
        Consensus::TABLE[1..].iter().map(|entry| Self { protocol: entry.key, mistake: None })
    }

    /// Returns a trial for each deliberate bug of this protocol, except `early_change`. Storms
    /// change membership by joint consensus, where that bug is harmless.
    pub fn mistakes(self) -> impl Iterator<Item = Self> {
        // A protocol's profile describes it, including its bugs and the invariants that each
        // `breaks`.
        let bugs = profile(self.protocol).into_iter().flat_map(|profile| profile.mistakes);
        let bugs = bugs.filter(|bug| bug.key != "early_change");
        bugs.map(move |bug| Self { mistake: Some((bug.key, bug.breaks)), ..self })
    }

    /// Returns the control plane's configuration as YAML, with those of `params` that the protocol
    /// supports.
    fn control_yaml(self, params: &[(&str, &str)]) -> String {
        let supported =
            ControlPolicy::new(self.protocol).expect("trials come from the table").entry().params;
        // Faults make a clock wrong by up to a quarter, and a lease has to allow for that.
        let candidates = params
            .iter()
            .copied()
            .chain([("drift", "0.25")])
            .chain(self.mistake.map(|(key, _)| (MISTAKE_PARAM_KEY, key)));
        let settings =
            candidates.filter(|(key, _)| supported.iter().any(|param| param.key == *key));
        let settings: Vec<_> = settings.map(|(key, value)| format!("{key}: {value}")).collect();
        format!("{{{}: {{{}}}}}", self.protocol, settings.join(", "))
    }

    /// Returns the two scenarios of a seed: under load, and in a storm of faults.
    pub fn scenarios(self, seed: u64) -> [Scenario; 2] {
        [load::scenario(self, seed), storm::scenario(self, seed)]
    }

    /// Runs one seed. `prepare` may modify the load scenario's world before it starts.
    pub fn run(self, seed: u64, prepare: impl FnOnce(&mut World)) -> Outcome {
        let [mut load, mut storm] = self.scenarios(seed).each_ref().map(build_world);
        prepare(&mut load);
        let mut coverage = CoverageTracker::default();
        while load.tally().completed < TASKS && load.now() < load.end_time() {
            load.run(load.now() + Duration::SECOND, &mut coverage);
        }
        load.run(load.now() + Duration::SECOND, &mut coverage);
        storm.run(Time::NEVER, &mut coverage);
        let violation = load.violation().or(storm.violation()).map(|violation| violation.invariant);
        Outcome {
            completed: load.tally().completed,
            violation,
            goals_reached: coverage.goals_reached,
        }
    }

    /// Runs `seeds` on all cores, calling `on_seed_done` after each. A panic counts as no tasks
    /// completed.
    pub fn run_all(self, seeds: Range<u64>, on_seed_done: impl Fn() + Sync) -> Report {
        let run =
            |seed| (self.run(seed, |_| {}), liveness::Case::draw(self.protocol, seed).run(|_| {}));
        let outcomes = run_seeds_in_parallel(seeds, run, on_seed_done);

        let mut report = Report {
            failures: Vec::new(),
            coverage: coverage::coverage_goals(self.protocol).map(|goal| (goal, 0)).collect(),
        };
        for (seed, outcome) in outcomes {
            let (outcome, liveness) = outcome.unwrap_or((Outcome::default(), Ok(())));
            for goal in &outcome.goals_reached {
                *report.coverage.entry(goal).or_default() += 1;
            }

            if !outcome.passed() {
                let violation = outcome
                    .violation
                    .map_or_else(String::new, |violation| format!(", broken: {violation:?}"));
                report.failures.push(format!(
                    "seed {seed}: {} of {TASKS} tasks done{violation}",
                    outcome.completed
                ));
            } else if let Err(failure) = liveness {
                report.failures.push(format!(
                    "seed {seed}: {failure}; `soak liveness {seed} {}` prints the scenario",
                    self.protocol
                ));
            }
        }
        report
    }

    /// Returns the first invariant that `scenario` violates and the time, if the deliberate bug is
    /// known to violate it.
    pub fn expected_violation(self, scenario: &Scenario) -> Option<(Invariant, Time)> {
        let mut world = build_world(scenario);
        while world.violation().is_none() && world.step(&mut ()) {}
        let violation = world.violation()?.invariant;
        let (_, expected) = self.mistake?;
        expected.contains(&violation).then_some((violation, world.now()))
    }

    /// Returns the first seed whose storm exposes the deliberate bug, with the violated invariant.
    pub fn find_violating_seed(self, mut seeds: Range<u64>) -> Option<(u64, Invariant)> {
        seeds.find_map(|seed| {
            let (invariant, _) = self.expected_violation(&storm::scenario(self, seed))?;
            Some((seed, invariant))
        })
    }

    /// Returns the storm of `seed` without the steps that are not needed to expose the deliberate
    /// bug.
    pub fn shrink(self, seed: u64) -> Scenario {
        let mut scenario = storm::scenario(self, seed);
        loop {
            let steps = scenario.script.len();
            for (length, first) in [8, 4, 3, 2, 1]
                .into_iter()
                .flat_map(|length| (0..steps).rev().map(move |at| (length, at)))
            {
                if first + length <= scenario.script.len() {
                    let mut shorter = scenario.clone();
                    shorter.script.drain(first..first + length);
                    if self.expected_violation(&shorter).is_some() {
                        scenario = shorter;
                    }
                }
            }
            if scenario.script.len() == steps {
                // End the run at the first multiple of 100 ms after the violation.
                let until = self
                    .expected_violation(&scenario)
                    .map(|(_, at)| Time((at.0 + 1).next_multiple_of(100_000)));
                return Scenario { until, ..scenario };
            }
        }
    }
}

/// Runs `seeds` on all cores. The result is `None` for a seed that panics.
fn run_seeds_in_parallel<T: Send>(
    seeds: Range<u64>,
    run: impl Fn(u64) -> T + Sync + panic::RefUnwindSafe,
    on_seed_done: impl Fn() + Sync,
) -> BTreeMap<u64, Option<T>> {
    let workers = thread::available_parallelism().map_or(1, NonZero::get);
    let attempt = |seed| (seed, panic::catch_unwind(|| run(seed)).ok());
    let run_share = |worker| {
        seeds
            .clone()
            .skip(worker)
            .step_by(workers)
            .map(attempt)
            .inspect(|_| on_seed_done())
            .collect::<Vec<_>>()
    };
    thread::scope(|scope| {
        let handles: Vec<_> =
            (0..workers).map(|worker| scope.spawn(move || run_share(worker))).collect();
        handles.into_iter().flat_map(|handle| handle.join().expect("panics are caught")).collect()
    })
}

/// Runs `seeds`, each of which returns the coverage goals it reached or an error. Each of `goals`
/// must be reached by some seed.
fn run_and_report(
    seeds: Range<u64>,
    goals: &[&'static str],
    run: fn(u64) -> Result<Vec<&'static str>, String>,
    on_seed_done: impl Fn() + Sync,
) -> Report {
    let mut report =
        Report { failures: Vec::new(), coverage: goals.iter().map(|goal| (*goal, 0)).collect() };
    for (seed, outcome) in run_seeds_in_parallel(seeds, run, on_seed_done) {
        match outcome.unwrap_or_else(|| Err("a panic".to_owned())) {
            Ok(reached) => {
                for goal in reached {
                    *report.coverage.entry(goal).or_default() += 1;
                }
            }
            Err(error) => report.failures.push(format!("seed {seed}: {error}")),
        }
    }
    report
}

/// Picks one of the `|`-separated `choices` at random.
fn one_of(rng: &mut Rng, choices: &'static str) -> &'static str {
    let choices: Vec<_> = choices.split('|').collect();
    choices[rng.below(choices.len() as u64) as usize]
}

/// Picks a policy of the family `F`, such as the balancers, at random.
fn random_policy_key<F: Family>(rng: &mut Rng) -> &'static str {
    F::TABLE[rng.below(F::TABLE.len() as u64) as usize].key
}

fn build_world(scenario: &Scenario) -> World {
    World::new(scenario).expect("the generated scenario is valid")
}
