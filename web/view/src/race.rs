//! Policy races: the choices that make copies of the current run ("lanes") differ. The player runs
//! the lanes.

mod table;

pub use table::TableRequest;

use crate::effective;
use switchyard_api::race::{self, Setting};
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Policies, Scenario, ScenarioError, override_pairs};

/// The maximum number of lanes in a race.
pub const LANES_MAX: usize = 6;
/// The minimum number of lanes in a race.
pub const LANES_MIN: usize = 2;

/// The policies and settings of one lane.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneChoice {
    /// The lane's complete set of main policies.
    pub policies: Policies,
    /// The paths and values of the lane's other changes, for which the page has no forms.
    pub overrides: Vec<(String, String)>,
}

impl LaneChoice {
    /// Returns the lanes that `scenario` declares, skipping invalid ones.
    pub fn declared_in(scenario: &Scenario) -> Vec<Self> {
        let lane = |text: &String| {
            let overrides = race::parse_setting(text).ok()?.sets;
            let changed = scenario.clone().into_overridden(&override_pairs(&overrides)).ok()?;
            let model = Model::new(&changed);
            Some(Self::new(model.main_policies(), effective::other_overrides(&model, overrides)))
        };
        scenario.lanes.iter().filter_map(lane).collect()
    }

    /// Creates a lane with `policies`, and with `overrides` of other parts of the scenario.
    pub fn new(policies: Policies, overrides: Vec<(String, String)>) -> Self {
        Self { policies, overrides }
    }

    /// Creates a lane with the main policies of `model`.
    pub fn from_model(model: &Model) -> Self {
        Self::new(model.main_policies(), Vec::new())
    }

    /// Returns the lanes of a race on `model`, from the section `policies` and the other `overrides`
    /// that a link stores for each. This is the inverse of [`Self::to_link`].
    ///
    /// # Errors
    /// Returns an error if an override is invalid.
    pub fn all_from_link(
        model: &Model,
        policies: Vec<Policies>,
        overrides: Vec<Vec<(String, String)>>,
    ) -> Result<Vec<Self>, ScenarioError> {
        let mut overrides = overrides.into_iter();
        let mut choices = Vec::new();
        for defaults in policies {
            let overrides = overrides.next().unwrap_or_default();
            let policies = effective::join_policies(model, defaults, &overrides)?;
            choices.push(Self::new(policies, effective::other_overrides(model, overrides)));
        }
        Ok(choices)
    }

    /// Returns the lane as a link stores it: the section `policies`, and all other overrides.
    pub fn to_link(&self, model: &Model) -> (Policies, Vec<(String, String)>) {
        let (defaults, mut overrides) = effective::split_policies(model, &self.policies);
        overrides.extend_from_slice(&self.overrides);
        (defaults, overrides)
    }

    /// Returns the changes that this lane makes to `model`, named by the letter for `index`.
    pub fn setting(&self, model: &Model, index: usize) -> Setting {
        let mut sets = effective::policy_overrides(model, &self.policies);
        sets.extend_from_slice(&self.overrides);
        Setting { name: lane_letter(index).to_string(), sets }
    }
}

/// Returns the letter that names the lane at `index`: A, B, and so on.
pub fn lane_letter(index: usize) -> char {
    char::from(b'A' + index.min(25) as u8)
}

/// Returns the scenario changes for each of `choices`.
pub fn lane_settings(scenario: &Scenario, choices: &[LaneChoice]) -> Vec<Setting> {
    let model = Model::new(scenario);
    choices.iter().enumerate().map(|(index, choice)| choice.setting(&model, index)).collect()
}
