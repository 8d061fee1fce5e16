//! The checked scenario that a program gets from a text.

use crate::{Scenario, ScenarioError};
use std::ops::{Deref, DerefMut};

/// A [`Scenario`] that was read from a text and has passed its checks.
///
/// A `RunConfig` dereferences to its scenario, so it has the scenario's fields and methods, and goes
/// wherever a `&Scenario` is expected. A run checks it again when it starts, so it may be edited.
#[derive(Clone, Debug, PartialEq)]
pub struct RunConfig {
    /// The scenario.
    pub scenario: Scenario,
}

impl RunConfig {
    /// Reads and checks a scenario in YAML or JSON.
    ///
    /// # Errors
    /// Returns an error for the first problem, as [`Scenario::parse`] does.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        Ok(Self { scenario: Scenario::parse(text)? })
    }

    /// Applies `overrides`, and checks the result.
    ///
    /// ```
    /// # mod switchyard { pub use switchyard_scenario as scenario; }
    /// use switchyard::scenario::RunConfig;
    ///
    /// let config = RunConfig::parse("{version: 1, nodes: [{count: 2}]}")?
    ///     .into_overridden(&[("nodes.0.count", "5"), ("policies.queue", "sjf")])?;
    /// assert_eq!(config.scenario.nodes[0].count, 5);
    /// assert_eq!(config.scenario.policies.queue.key(), "sjf");
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    /// Returns an error as [`Scenario::into_overridden`] does.
    pub fn into_overridden(self, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        Ok(Self { scenario: self.scenario.into_overridden(overrides)? })
    }
}

impl Deref for RunConfig {
    type Target = Scenario;

    fn deref(&self) -> &Scenario {
        &self.scenario
    }
}

impl DerefMut for RunConfig {
    fn deref_mut(&mut self) -> &mut Scenario {
        &mut self.scenario
    }
}
