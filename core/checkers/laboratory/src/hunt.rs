//! The hunt, a random search for counterexamples. This module maps each seed to a run of a schedule
//! (untimed replicas and a list of steps, drawn as a random walk) or of a scheduler scenario (a
//! timed simulation).
//!
//! The first seeds keep the user's settings, since a counterexample with those is the most useful.
//! If the target is a safety violation, later seeds vary the protocol's parameters. A protocol with
//! an injected bug (`mistake`) is then also tried in other systems than the file's: some bugs need
//! clocks or membership changes, which only a timed run with random faults has, and others need a
//! message order that only a random walk finds.
//!
//! If no bug is injected, every other later seed draws the parameters from wide ranges and delays
//! messages.

use super::builtin::builtins;
use super::condition::Condition;
use super::experiment::{Experiment, encode_link};
use super::guarantee::Guarantee;
use super::random_params::{self, LEASE_KEYS};
use super::report::Counterexample;
use super::schedule::Schedule;
use super::{protocol_params, scenario_search};
use std::ops::Range;
use switchyard_base::rng::Rng;
use switchyard_consensus::{CONTROL_NODES_MAX, ControlPolicy};
use switchyard_scenario::{Scenario, VERSION};

/// The number of initial seeds that leave a schedule's parameters unchanged: about half a second of
/// random walks.
const UNVARIED_SCHEDULE_SEEDS: u64 = 3_000;
/// The number of initial seeds that leave a scenario's parameters unchanged: about half a second of
/// runs.
const UNVARIED_SCENARIO_SEEDS: u64 = 128;
/// The number of random walks that replace one run of a scenario.
const WALKS_PER_SCENARIO_RUN: usize = 8;
/// The injected bug that harms only liveness.
const LIVENESS_MISTAKE: &str = "stale_ignored";
/// The built-in scenario with the scripted faults and the condition that expose `LIVENESS_MISTAKE`.
const LIVENESS_BUILTIN: &str = "live-stuck-candidate";

/// The system that is searched.
#[derive(Clone, Copy)]
pub(super) enum SearchTarget<'a> {
    /// A schedule, with the experiment file that contains it.
    Schedule(&'a Experiment, &'a Schedule),
    /// A scheduler scenario.
    World(&'a Scenario),
}

pub(super) struct CounterexampleSearch<'a> {
    target: SearchTarget<'a>,
    condition: Condition,
    /// YAML whose keys name the parameters that must not be varied. `None` disables all variation.
    fixed_yaml: Option<&'a str>,
}

impl<'a> CounterexampleSearch<'a> {
    pub fn new(
        target: SearchTarget<'a>,
        condition: &str,
        fixed_yaml: Option<&'a str>,
    ) -> Result<Self, String> {
        let condition = match target {
            SearchTarget::Schedule(_, schedule) => schedule.parse_condition(condition)?,
            SearchTarget::World(scenario) => {
                Condition::parse(condition, &scenario.condition_names())?
            }
        };
        let is_about_safety = !matches!(
            condition,
            Condition::Predicate(_) | Condition::Violation(Guarantee::Progress)
        );
        let fixed_yaml = if is_about_safety { fixed_yaml } else { None };
        Ok(Self { target, condition, fixed_yaml })
    }

    pub fn run(
        &self,
        seeds: Range<u64>,
        progress: &mut dyn FnMut(u64) -> bool,
    ) -> Result<Option<Counterexample>, String> {
        let seeds = (0..).zip(seeds).take_while(|(tried, _)| progress(*tried));
        seeds.map(|(_, seed)| self.attempt(seed)).find_map(Result::transpose).transpose()
    }

    fn attempt(&self, seed: u64) -> Result<Option<Counterexample>, String> {
        let control_to_vary = match self.target {
            _ if self.fixed_yaml.is_none() => None,
            SearchTarget::Schedule(_, schedule) if seed >= UNVARIED_SCHEDULE_SEEDS => {
                Some(&schedule.control)
            }
            SearchTarget::World(scenario)
                if seed >= UNVARIED_SCENARIO_SEEDS && scenario.is_replicated() =>
            {
                scenario.control.as_ref()
            }
            _ => None,
        };

        let mut rng = Rng::stream(seed, "parameters");
        match (self.target, control_to_vary) {
            (SearchTarget::Schedule(_, schedule), None) => {
                Ok(self.walk(schedule, schedule.clone(), seed))
            }
            (SearchTarget::World(scenario), None) => scenario_search::find_counterexample(
                scenario,
                None,
                scenario_search::random_faults(scenario, seed),
                &self.condition,
                seed,
            ),
            (_, Some(original)) if original.injected_bug().is_none() && seed % 2 == 1 => {
                self.attempt_with_wide_params(original, seed, &mut rng)
            }
            // With an injected bug, a quarter of the seeds simulate only the control plane. One in
            // 16 runs the user's scenario, if there is one, and the rest are random walks.
            (_, Some(original)) if original.injected_bug().is_some() && seed % 4 == 3 => {
                self.run_control_plane(original, seed, &mut rng)
            }
            (SearchTarget::World(scenario), Some(original))
                if original.injected_bug().is_none() || seed.is_multiple_of(16) =>
            {
                // The script refers to nodes by name, so their number must not change.
                let control = protocol_params::vary(
                    original,
                    |key| key != "nodes" && self.can_vary(key),
                    &mut rng,
                );
                let varied = scenario_search::with_control(scenario, control);
                scenario_search::find_counterexample(
                    &varied,
                    Some(original),
                    scenario_search::random_faults(&varied, seed),
                    &self.safety_condition(),
                    seed,
                )
            }
            (SearchTarget::World(_), Some(original)) => {
                Ok(self.varied_walk(&Schedule::new(original.clone()), seed, &mut rng))
            }
            (SearchTarget::Schedule(_, schedule), Some(_)) => {
                Ok(self.varied_walk(schedule, seed, &mut rng))
            }
        }
    }

    fn attempt_with_wide_params(
        &self,
        original: &ControlPolicy,
        seed: u64,
        rng: &mut Rng,
    ) -> Result<Option<Counterexample>, String> {
        match self.target {
            SearchTarget::Schedule(_, schedule) => {
                Ok(self.walk_with_wide_params(schedule, seed, rng))
            }
            SearchTarget::World(_) if seed % 4 == 1 => {
                let schedule = Schedule::new(original.clone());
                let found = (0..WALKS_PER_SCENARIO_RUN)
                    .find_map(|_| self.walk_with_wide_params(&schedule, rng.next_u64(), rng));
                Ok(found.map(|found| Counterexample { seed, ..found }))
            }
            SearchTarget::World(scenario) => {
                // The scenario's own faults name its nodes, and may upset the clocks that a lease
                // would rely on.
                let has_faults = !scenario.script.is_empty() || scenario.faults.is_some();
                let is_fixed =
                    |key: &str| key == "nodes" || has_faults && LEASE_KEYS.contains(&key);
                let control = random_params::randomise_params(
                    original,
                    |key| !is_fixed(key) && self.can_vary(key),
                    rng,
                );

                let varied = scenario_search::with_control(scenario, control);
                let faults = scenario_search::faults_with_late_messages(&varied, seed);
                // A value or a delay may conflict with the rest of the scenario, which is no error
                // of its author.
                if scenario_search::with_steps(&varied, &faults).check().is_err() {
                    return Ok(None);
                }

                scenario_search::find_counterexample(
                    &varied,
                    Some(original),
                    faults,
                    &self.safety_condition(),
                    seed,
                )
            }
        }
    }

    fn walk_with_wide_params(
        &self,
        original: &Schedule,
        seed: u64,
        rng: &mut Rng,
    ) -> Option<Counterexample> {
        let control =
            random_params::randomise_params(&original.control, |key| self.can_vary(key), rng);
        self.walk(original, self.vary_learners(original, control, rng).with_timing_model(), seed)
    }

    fn can_vary(&self, key: &str) -> bool {
        // Other values might allow less drift than the schedule has.
        if matches!(self.target, SearchTarget::Schedule(_, schedule) if schedule.is_timed())
            && LEASE_KEYS.contains(&key)
        {
            return false;
        }
        let is_key = |fixed_yaml: &str, offset: usize| {
            fixed_yaml[offset + key.len()..].trim_start_matches(['"', ' ']).starts_with(':')
        };
        // A scenario has `nodes` for its workers, too.
        let unrelated_matches =
            usize::from(key == "nodes" && matches!(self.target, SearchTarget::World(_)));
        self.fixed_yaml.is_some_and(|fixed_yaml| {
            fixed_yaml.match_indices(key).filter(|(offset, _)| is_key(fixed_yaml, *offset)).count()
                <= unrelated_matches
        })
    }

    /// Returns the search condition without liveness, which legitimately depends on the parameters.
    fn safety_condition(&self) -> Condition {
        match &self.condition {
            Condition::AnyViolation => Condition::AnyExcept(Guarantee::Progress),
            other => other.clone(),
        }
    }

    fn varied_walk(&self, original: &Schedule, seed: u64, rng: &mut Rng) -> Option<Counterexample> {
        let control = protocol_params::vary(&original.control, |key| self.can_vary(key), rng);
        self.walk(original, self.vary_learners(original, control, rng), seed)
    }

    /// Returns `original` with the consensus protocol `control` and, one time in 8, a learner if
    /// that is allowed. Returns it unchanged if that would make too many replicas.
    fn vary_learners(
        &self,
        original: &Schedule,
        control: ControlPolicy,
        rng: &mut Rng,
    ) -> Schedule {
        let adds_learner = rng.below(8) == 0
            && self.can_vary("learners")
            && control.abilities().is_some_and(|abilities| abilities.membership);
        let varied = Schedule {
            control,
            learners: original.learners.max(adds_learner.into()),
            ..original.clone()
        };
        let fits = varied.control.build().nodes() + usize::from(varied.learners)
            <= CONTROL_NODES_MAX as usize;
        if fits { varied } else { original.clone() }
    }

    /// Runs one random walk of `varied`, and returns the shrunk counterexample if it finds one.
    fn walk(&self, original: &Schedule, varied: Schedule, seed: u64) -> Option<Counterexample> {
        let shrunk = varied.find_counterexample(original, &self.condition, seed)?;
        let template = match self.target {
            SearchTarget::Schedule(experiment, _) => experiment.empty_copy(),
            SearchTarget::World(_) => Experiment { version: VERSION, ..Experiment::default() },
        };
        let steps_before = shrunk.steps_before;
        let steps = shrunk.schedule.steps.len();
        let text = Experiment { schedule: Some(shrunk.schedule), ..template }.to_yaml();
        let link = encode_link(&text).unwrap_or_default();
        Some(Counterexample {
            seed,
            steps_before,
            steps,
            text,
            link,
            // The playground page shows only scheduler scenarios.
            on_playground: false,
            // The sentences that narrate the steps.
            storyboard: shrunk.storyboard,
        })
    }

    /// Searches one timed simulation of only the control plane, with varied parameters and random
    /// faults.
    fn run_control_plane(
        &self,
        original: &ControlPolicy,
        seed: u64,
        rng: &mut Rng,
    ) -> Result<Option<Counterexample>, String> {
        let seeks_liveness_failure = original.injected_bug() == Some(LIVENESS_MISTAKE)
            && matches!(self.condition, Condition::AnyViolation);
        let control = protocol_params::vary(
            original,
            |key| self.can_vary(key) && (!seeks_liveness_failure || key == "pre_vote"),
            rng,
        );

        let Some(builtin) =
            builtins().find(|builtin| seeks_liveness_failure && builtin.name == LIVENESS_BUILTIN)
        else {
            let (scenario, faults) = scenario_search::control_plane_scenario(control, seed)?;
            return scenario_search::find_counterexample(
                &scenario,
                Some(original),
                faults,
                &self.safety_condition(),
                seed,
            );
        };

        let mut scenario = Scenario::parse(builtin.text).map_err(|error| error.to_string())?;
        scenario.control = Some(control);
        let condition = Condition::parse(
            &builtin.liveness_condition().unwrap_or_default().en,
            &scenario.condition_names(),
        )?;
        scenario_search::find_counterexample(
            &scenario,
            Some(original),
            scenario_search::random_faults(&scenario, seed),
            &condition,
            seed,
        )
    }
}
