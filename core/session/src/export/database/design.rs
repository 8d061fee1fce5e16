//! The design of a sweep: the part of its plan that a database stores.

use crate::race::Setting;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use switchyard_scenario::RunConfig;

/// The most settings of a sweep: the scenario of each is in memory.
pub const SETTINGS_MAX: usize = 1_000;
/// So are the figures of every trial.
const TRIALS_MAX: usize = 10_000_000;

/// Enough of a plan to conclude from its trials. Its fields are a part of the stored format.
#[derive(Clone, Serialize, Deserialize)]
pub struct Design {
    /// The plan's, or its scenario's.
    pub title: String,
    /// Of the program.
    pub version: String,
    /// What is compared.
    pub settings: Vec<Setting>,
    /// The keys of the figures by which it is compared.
    pub figures: Vec<String>,
    /// In decimal: JSON's numbers lose digits in many readers.
    pub first_seed: String,
    /// How many seeds each setting runs under, at most.
    pub seeds: u32,
    /// When fewer are enough.
    pub stop: Option<Stop>,
}

/// When fewer seeds are enough.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stop {
    /// The most that half the interval of the first figure may be, as a share of its mean, in every setting.
    pub within: f64,
}

impl Design {
    /// Whether it is within the limits.
    ///
    /// # Errors
    /// The first field that is not, as a plan spells it.
    pub fn check(&self) -> Result<(), String> {
        let Self { settings, figures, seeds, .. } = self;
        let most = TRIALS_MAX / settings.len().max(1);
        let are_distinct = figures.iter().collect::<BTreeSet<_>>().len() == figures.len();
        Err(if !(1..=SETTINGS_MAX).contains(&settings.len()) {
            format!("vary: expected 1 to {SETTINGS_MAX} settings")
        } else if !(1..=most).contains(&(*seeds as usize)) {
            format!("seeds: expected 1 to {most}, not {seeds}")
        } else if !are_distinct || !(1..=1_000).contains(&figures.len()) {
            "figures: expected each once".to_owned()
        } else if self.first_seed.parse::<u64>().is_err() {
            "the first seed is no number".to_owned()
        } else if !self.stop.is_none_or(|stop| stop.within > 0.0 && stop.within < 1.0) {
            "stop.within: expected a share above 0 and below 1, such as 0.01".to_owned()
        } else {
            return Ok(());
        })
    }

    /// How many trials it has, at most.
    pub fn trials(&self) -> usize {
        self.seeds as usize * self.settings.len()
    }

    /// The seed of a replication, which counts from 0.
    pub fn seed(&self, replication: usize) -> u64 {
        self.first_seed.parse::<u64>().unwrap_or(0).wrapping_add(replication as u64)
    }

    /// True when the utilisation is one of its figures, and counts what the containers of this scenario reserve.
    pub fn has_reserved_utilisation(&self, scenario: &str) -> bool {
        self.figures.iter().any(|key| key == "utilisation")
            && RunConfig::parse(scenario).is_ok_and(|it| it.scenario.reserves_cpu())
    }

    /// A hash of all that decides what a trial yields. Neither the number of seeds is in it, nor the scenario's title and summary:
    /// a plan can be given more of the first, and the others can be corrected.
    #[doc(hidden)]
    pub fn identity(&self, scenario: &str) -> String {
        // `Scenario::to_yaml` writes a text on one line.
        let is_prose = |line: &str| line.starts_with("title:") || line.starts_with("summary:");
        self.key(&scenario.split_inclusive('\n').filter(|line| !is_prose(line)).collect::<String>())
    }

    /// The key under which a sweep is first stored: a hash of the design without its number of seeds, and of the scenario.
    pub fn key(&self, scenario: &str) -> String {
        let all = serde_json::json!([self.version, scenario, self.settings, self.figures, self.first_seed]);
        format!("{:016x}", xxhash_rust::xxh64::xxh64(all.to_string().as_bytes(), 0))
    }
}
