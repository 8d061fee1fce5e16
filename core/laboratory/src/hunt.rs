//! The random search for counterexamples: which run each seed selects, in a schedule or in a scenario of the scheduler.
//!
//! The first seeds take the setting as it is given, since a run in that is the best answer. Later ones vary the protocol's
//! parameters, where the hunt is for a safety violation. A protocol with a mistake is then also tried away from the file's
//! own system: some mistakes need a clock or other members, which only a storm has, and others an order of messages that
//! only a walk comes upon.
//!
//! Without a mistake, every other later seed draws the parameters from wide ranges and holds messages back.

use super::builtin::builtins;
use super::condition::Condition;
use super::experiment::{Experiment, to_link};
use super::guarantee::Guarantee;
use super::report::Counterexample;
use super::schedule::Schedule;
use super::wide_params::{self, LEASE_KEYS};
use super::{protocol_params, script};
use std::ops::Range;
use switchyard_base::rng::Rng;
use switchyard_consensus::{CONTROL_NODES, ControlPolicy};
use switchyard_scenario::{Scenario, VERSION};

/// So many seeds leave the parameters alone: about half a second of either kind.
const UNVARIED_WALKS: u64 = 3_000;
const UNVARIED_WORLDS: u64 = 128;
/// The number of walks that take the place of one run of a scenario.
const WALKS_PER_WORLD: usize = 8;
/// The mistake whose harm is a lack of progress, and the built-in that has the script and the condition for that.
const STALLING: (&str, &str) = ("stale_ignored", "live-stuck-candidate");

/// The system that is searched.
#[derive(Clone, Copy)]
pub(super) enum Target<'a> {
    Schedule(&'a Experiment, &'a Schedule),
    World(&'a Scenario),
}

pub(super) struct Hunt<'a> {
    target: Target<'a>,
    condition: Condition,
    /// YAML whose keys are not to be varied; `None` where nothing is.
    fixed_yaml: Option<&'a str>,
}

impl<'a> Hunt<'a> {
    pub fn new(target: Target<'a>, condition: &str, named: Option<&'a str>) -> Result<Self, String> {
        let condition = match target {
            Target::Schedule(_, schedule) => schedule.parse_condition(condition)?,
            Target::World(scenario) => Condition::parse(condition, &scenario.names())?,
        };
        let is_about_safety = !matches!(condition, Condition::Sentence(_) | Condition::Violation(Guarantee::Progress));
        Ok(Self { target, condition, fixed_yaml: named.filter(|_| is_about_safety) })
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
        let (given, as_given) = match self.target {
            Target::Schedule(_, schedule) => (Some(&schedule.control), UNVARIED_WALKS),
            Target::World(it) => (it.control.as_ref().filter(|_| it.is_replicated()), UNVARIED_WORLDS),
        };
        let mut rng = Rng::stream(seed, "parameters");
        match (self.target, given.filter(|_| seed >= as_given && self.fixed_yaml.is_some())) {
            (Target::Schedule(_, schedule), None) => Ok(self.walk(schedule, schedule.clone(), seed)),
            (Target::World(it), None) => {
                script::counterexample(it, None, script::random_faults(it, seed), &self.condition, seed)
            }
            (_, Some(given)) if given.mistake().is_none() && seed % 2 == 1 => self.wide_attempt(given, seed, &mut rng),
            (_, Some(given)) if given.mistake().is_some() && seed % 4 == 3 => {
                self.run_control_plane(given, seed, &mut rng)
            }
            (Target::World(it), Some(given)) if given.mistake().is_none() || seed.is_multiple_of(16) => {
                // The script names the nodes.
                let control = protocol_params::vary(given, |key| key != "nodes" && self.can_vary(key), &mut rng);
                let varied = Scenario { control: Some(control), ..it.clone() };
                script::counterexample(
                    &varied,
                    Some(given),
                    script::random_faults(&varied, seed),
                    &self.safety_condition(),
                    seed,
                )
            }
            (Target::World(_), Some(given)) => Ok(self.varied_walk(&Schedule::of(given.clone()), seed, &mut rng)),
            (Target::Schedule(_, schedule), Some(_)) => Ok(self.varied_walk(schedule, seed, &mut rng)),
        }
    }

    fn wide_attempt(&self, given: &ControlPolicy, seed: u64, rng: &mut Rng) -> Result<Option<Counterexample>, String> {
        match self.target {
            Target::Schedule(_, schedule) => Ok(self.wide_walk(schedule, seed, rng)),
            Target::World(_) if seed % 4 == 1 => {
                let schedule = Schedule::of(given.clone());
                let found = (0..WALKS_PER_WORLD).find_map(|_| self.wide_walk(&schedule, rng.bits(), rng));
                Ok(found.map(|found| Counterexample { seed, ..found }))
            }
            Target::World(scenario) => {
                // The scenario's own faults name its nodes, and may upset the clocks that a lease would rely on.
                let has_faults = !scenario.script.is_empty() || scenario.faults.is_some();
                let is_fixed = |key: &str| key == "nodes" || has_faults && LEASE_KEYS.contains(&key);
                let control = wide_params::draw(given, |key| !is_fixed(key) && self.can_vary(key), rng);
                let varied = Scenario { control: Some(control), ..scenario.clone() };
                let faults = script::faults_with_late_messages(&varied, seed);
                // A value or a delay may conflict with the rest of the scenario, which is no error of its author.
                if (Scenario { script: [&varied.script[..], &faults].concat(), ..varied.clone() }).check().is_err() {
                    return Ok(None);
                }
                script::counterexample(&varied, Some(given), faults, &self.safety_condition(), seed)
            }
        }
    }

    fn wide_walk(&self, given: &Schedule, seed: u64, rng: &mut Rng) -> Option<Counterexample> {
        let control = wide_params::draw(&given.control, |key| self.can_vary(key), rng);
        self.walk(given, self.vary_learners(given, control, rng).timed(), seed)
    }

    fn can_vary(&self, key: &str) -> bool {
        // Other values might allow less drift than the schedule has.
        if matches!(self.target, Target::Schedule(_, schedule) if schedule.is_timed()) && LEASE_KEYS.contains(&key) {
            return false;
        }
        let is_key = |named: &str, at: usize| named[at + key.len()..].trim_start_matches(['"', ' ']).starts_with(':');
        // A scenario has `nodes` for its workers, too.
        let others = usize::from(key == "nodes" && matches!(self.target, Target::World(_)));
        self.fixed_yaml
            .is_some_and(|named| named.match_indices(key).filter(|(at, _)| is_key(named, *at)).count() <= others)
    }

    /// Progress does rest on the parameters.
    fn safety_condition(&self) -> Condition {
        match &self.condition {
            Condition::AnyViolation => Condition::AnyExcept(Guarantee::Progress),
            other => other.clone(),
        }
    }

    fn varied_walk(&self, given: &Schedule, seed: u64, rng: &mut Rng) -> Option<Counterexample> {
        let control = protocol_params::vary(&given.control, |key| self.can_vary(key), rng);
        self.walk(given, self.vary_learners(given, control, rng), seed)
    }

    /// Returns `given` with `control` and sometimes a learner, or unchanged if that would make too many replicas.
    fn vary_learners(&self, given: &Schedule, control: ControlPolicy, rng: &mut Rng) -> Schedule {
        let learns =
            rng.below(8) == 0 && self.can_vary("learners") && control.abilities().is_some_and(|it| it.membership);
        let varied = Schedule { control, learners: given.learners.max(learns.into()), ..given.clone() };
        let fits = varied.control.build().nodes() + usize::from(varied.learners) <= CONTROL_NODES as usize;
        if fits { varied } else { given.clone() }
    }

    fn walk(&self, given: &Schedule, varied: Schedule, seed: u64) -> Option<Counterexample> {
        let walked = varied.counterexample(given, &self.condition, seed)?;
        let frame = match self.target {
            Target::Schedule(experiment, _) => experiment.empty_copy(),
            Target::World(_) => Experiment { version: VERSION, ..Experiment::default() },
        };
        let steps_before = walked.steps_before;
        let steps = walked.schedule.steps.len();
        let text = Experiment { schedule: Some(walked.schedule), ..frame }.to_yaml();
        let link = to_link(&text).unwrap_or_default();
        Some(Counterexample {
            seed,
            steps_before,
            steps,
            text,
            link,
            on_playground: false,
            storyboard: walked.storyboard,
        })
    }

    /// The control plane alone, in time.
    fn run_control_plane(
        &self,
        given: &ControlPolicy,
        seed: u64,
        rng: &mut Rng,
    ) -> Result<Option<Counterexample>, String> {
        let stalls = given.mistake() == Some(STALLING.0) && matches!(self.condition, Condition::AnyViolation);
        let control = protocol_params::vary(given, |key| self.can_vary(key) && (!stalls || key == "pre_vote"), rng);
        let Some(builtin) = builtins().find(|builtin| stalls && builtin.name == STALLING.1) else {
            let (scenario, faults) = script::control_plane_scenario(control, seed)?;
            return script::counterexample(&scenario, Some(given), faults, &self.safety_condition(), seed);
        };
        let scenario = Scenario::parse(builtin.text).map_err(|error| error.to_string())?;
        let scenario = Scenario { control: Some(control), ..scenario };
        let condition = Condition::parse(&builtin.condition().unwrap_or_default().en, &scenario.names())?;
        script::counterexample(&scenario, Some(given), script::random_faults(&scenario, seed), &condition, seed)
    }
}
