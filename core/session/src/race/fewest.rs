//! The search for the fewest replicas, or the least of any whole number in a scenario, with which it meets its expectations.
//!
//! It is a sweep that runs only the trials that it needs. A value counts if the expectations hold under every seed, as in
//! `switchyard sweep`. Bisection on the first seed finds the boundary, which takes for granted that more is not worse; then the
//! values around it get all seeds. A smaller value that holds under some of them cannot be told apart from the answer.

use super::estimate::Estimate;
use super::heat::progress_of;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_world::expect;
use switchyard_world::world::World;

/// The search gives up this far above its start.
const REACH: u32 = 64;
/// The most steps of one trial.
const STEPS_MAX: u64 = 20_000_000;

/// What is searched.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FewestPlan {
    /// The path of the number, such as `nodes.0.count`.
    pub path: String,
    /// Its present value, where the search begins.
    pub start: u32,
    /// The metric of the curve.
    pub metric: String,
    /// How many seeds, from the scenario's own on.
    pub seeds: u32,
}

/// The trials of one value, in the order of their seeds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ValueTrials {
    /// How many met the expectations.
    pub met: u32,
    /// The metric in each; `None` where it has no finite value.
    pub values: Vec<Option<f64>>,
}

impl ValueTrials {
    /// The mean of the metric, if every trial has one.
    pub fn estimate(&self) -> Option<Estimate> {
        Estimate::of(&self.values.iter().copied().collect::<Option<Vec<_>>>()?)
    }

    fn runs(&self) -> u32 {
        self.values.len() as u32
    }
}

/// What a search has found so far.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Findings {
    /// By value.
    pub trials: Vec<(u32, ValueTrials)>,
    /// The least value that meets the expectations under every seed, once no smaller one is in question.
    pub fewest: Option<u32>,
}

impl Findings {
    /// The values below the answer that met the expectations under some seeds.
    pub fn doubtful(&self) -> impl Iterator<Item = &(u32, ValueTrials)> {
        self.trials.iter().filter(|(value, trials)| Some(*value) < self.fewest && trials.met > 0)
    }
}

/// A search that goes on when it is told to.
pub struct FewestSearch {
    base: RunConfig,
    plan: FewestPlan,
    trials: BTreeMap<u32, ValueTrials>,
    /// The least value that may make a scenario: a fault may name a replica that a smaller group lacks.
    floor: u32,
    current: Option<(u32, RunConfig, World)>,
}

/// The value whose next seed is due.
enum Next {
    Answer(u32),
    /// The answer is the first number, and the curve still lacks the second.
    Curve(u32, Option<u32>),
    GiveUp,
}

impl FewestSearch {
    /// A search at its start.
    pub fn new(base: RunConfig, mut plan: FewestPlan) -> Self {
        (plan.start, plan.seeds) = (plan.start.max(1), plan.seeds.max(1));
        Self { base, plan, trials: BTreeMap::new(), floor: 1, current: None }
    }

    /// Goes on for about so many steps; true when the search is over.
    ///
    /// # Errors
    /// When the scenario cannot have a value from the start upward, or a trial does not end.
    pub fn advance(&mut self, steps: u64) -> Result<bool, String> {
        let Some((value, config, mut world)) = self.current.take() else { return self.begin_trial() };
        if !world.run_some(Time::NEVER, steps.max(1), &mut ()) {
            if world.steps() > STEPS_MAX {
                return Err(format!("a run of the search has at most {STEPS_MAX} steps: let it end earlier"));
            }
            self.current = Some((value, config, world));
            return Ok(false);
        }
        world.check_scripts().map_err(|problem| problem.to_string())?;
        let (view, trials) = (world.view(), self.trials.entry(value).or_default());
        trials.met += u32::from(expect::claims(&config.scenario, &view, &world).iter().all(expect::Claim::is_met));
        trials.values.push(expect::measured(&view, &world, &self.plan.metric).filter(|value| value.is_finite()));
        Ok(false)
    }

    /// About how much is over, 0 to 1: the answer and the value below it take all seeds, and the ends of the curve one.
    pub fn progress(&self) -> f64 {
        let current = self.current.as_ref().map_or(0.0, |(_, config, world)| progress_of(world, &config.scenario));
        let done = f64::from(self.trials.values().map(ValueTrials::runs).sum::<u32>()) + current;
        done / (done + 1.0).max(2.0 * f64::from(self.plan.seeds) + 2.0)
    }

    /// What is known so far.
    pub fn findings(&self) -> Findings {
        let fewest = if let Next::Curve(fewest, _) = self.next() { Some(fewest) } else { None };
        Findings { trials: self.trials.clone().into_iter().collect(), fewest }
    }

    /// True when no trial is left.
    fn begin_trial(&mut self) -> Result<bool, String> {
        let (Next::Answer(value) | Next::Curve(_, Some(value))) = self.next() else { return Ok(true) };
        match self.base.clone().changed(&[(&self.plan.path, &value.to_string())]) {
            Ok(mut config) => {
                config.scenario.seed = config.scenario.seed.wrapping_add(self.runs(value).into());
                let world = World::from_config(&config).map_err(|problem| problem.to_string())?;
                self.current = Some((value, config, world));
            }
            Err(_) if value < self.plan.start => self.floor = value + 1,
            Err(error) => return Err(error.to_string()),
        }
        Ok(false)
    }

    fn runs(&self, value: u32) -> u32 {
        self.trials.get(&value).map_or(0, ValueTrials::runs)
    }

    fn next(&self) -> Next {
        let (start, is_open) = (self.plan.start, |value: &u32| self.runs(*value) < self.plan.seeds);
        let Some((&high, _)) = self.trials.iter().find(|(_, trials)| trials.met == trials.runs()) else {
            let Some((&top, _)) = self.trials.last_key_value() else { return Next::Answer(start) };
            let gap = top.saturating_sub(start).max(1);
            return if gap < REACH { Next::Answer(top + gap) } else { Next::GiveUp };
        };
        let low = self.trials.range(..high).next_back().map_or(0, |(value, _)| *value).max(self.floor - 1);
        if low + 1 < high {
            // Steps down from the start double, until they would pass the middle.
            return Next::Answer(high.saturating_sub(start.saturating_sub(high).max(1)).max(low.midpoint(high)));
        }
        let mut value = high;
        loop {
            match self.trials.get(&value) {
                _ if value < self.floor => break,
                Some(trials) if !is_open(&value) && trials.met == 0 => break,
                _ if is_open(&value) => return Next::Answer(value),
                _ => value -= 1,
            }
        }
        let mut ends = [high + 1, value.saturating_sub(1)].into_iter();
        Next::Curve(high, ends.find(|end| *end >= self.floor && self.runs(*end) == 0))
    }
}
