//! The design of a parameter sweep: the part of its plan (the user's description of the sweep) that
//! a database stores. A sweep runs each setting (a set of scenario overrides) with many seeds, and
//! each such run is a trial.

use crate::race::Setting;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use switchyard_scenario::Scenario;

/// The maximum number of settings in a sweep. The scenario of each is held in memory.
pub const SETTINGS_MAX: usize = 1_000;
/// The maximum number of trials in a sweep. The metrics of each are held in memory.
const TRIALS_MAX: usize = 10_000_000;
/// The maximum number of metrics in a sweep.
const METRICS_MAX: usize = 1_000;

/// The part of a sweep's plan that is needed to analyse its trials. The fields are part of the
/// stored format.
#[derive(Clone, Serialize, Deserialize)]
pub struct SweepDesign {
    /// The title of the plan, or else of its scenario.
    pub title: String,
    /// The version of the program that ran the sweep.
    pub version: String,
    /// The settings that are compared.
    pub settings: Vec<Setting>,
    /// The keys of the metrics by which the settings are compared.
    pub figures: Vec<String>,
    /// The first seed as a decimal string, because many JSON parsers lose digits of large numbers.
    pub first_seed: String,
    /// The maximum number of seeds that each setting runs with.
    pub seeds: u32,
    /// The rule for stopping before all seeds have run.
    pub stop: Option<EarlyStopRule>,
}

/// A rule for stopping a sweep early, once its estimates are precise enough.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EarlyStopRule {
    /// The maximum half-width of the first metric's confidence interval, as a fraction of its mean.
    /// Every setting must reach it.
    pub within: f64,
}

impl SweepDesign {
    /// Checks that the design is within the limits.
    ///
    /// # Errors
    /// Returns an error if a field is invalid. The message names the first such field as it is
    /// spelt in a plan.
    pub fn check(&self) -> Result<(), String> {
        let Self { settings, figures: metrics, seeds, .. } = self;
        let max_seeds = TRIALS_MAX / settings.len().max(1);
        let are_distinct = metrics.iter().collect::<BTreeSet<_>>().len() == metrics.len();
        Err(if !(1..=SETTINGS_MAX).contains(&settings.len()) {
            format!("vary: expected 1 to {SETTINGS_MAX} settings")
        } else if !(1..=max_seeds).contains(&(*seeds as usize)) {
            format!("seeds: expected 1 to {max_seeds}, not {seeds}")
        } else if !are_distinct || !(1..=METRICS_MAX).contains(&metrics.len()) {
            "figures: expected each once".to_owned()
        } else if self.first_seed.parse::<u64>().is_err() {
            "the first seed is not a number".to_owned()
        } else if !self.stop.is_none_or(|stop| stop.within > 0.0 && stop.within < 1.0) {
            "stop.within: expected a share above 0 and below 1, such as 0.01".to_owned()
        } else {
            return Ok(());
        })
    }

    /// Returns the maximum number of trials.
    pub fn max_trials(&self) -> usize {
        self.seeds as usize * self.settings.len()
    }

    /// Returns the seed of a replication. Replications are numbered from 0.
    pub fn seed(&self, replication: usize) -> u64 {
        self.first_seed.parse::<u64>().unwrap_or(0).wrapping_add(replication as u64)
    }

    /// Returns whether utilisation is one of the metrics and includes the CPU that the containers
    /// of `scenario` reserve.
    pub fn has_reserved_utilisation(&self, yaml: &str) -> bool {
        self.figures.iter().any(|key| key == "utilisation")
            && Scenario::parse(yaml).is_ok_and(|scenario| scenario.reserves_cpu())
    }

    /// Returns a hash of everything that determines a trial's result. The number of seeds and the
    /// scenario's title and summary are excluded, so that seeds can be added and the texts
    /// corrected.
    pub fn results_hash(&self, scenario: &str) -> String {
        // `Scenario::to_yaml` writes each string on a single line.
        let is_prose = |line: &str| line.starts_with("title:") || line.starts_with("summary:");
        self.key(&scenario.split_inclusive('\n').filter(|line| !is_prose(line)).collect::<String>())
    }

    /// Returns the database key for a new sweep: a hash of the scenario and of the
    /// design without its number of seeds.
    pub fn key(&self, scenario: &str) -> String {
        let hashed_fields = serde_json::json!([
            self.version,
            scenario,
            self.settings,
            self.figures,
            self.first_seed
        ]);
        format!("{:016x}", xxhash_rust::xxh64::xxh64(hashed_fields.to_string().as_bytes(), 0))
    }
}
