//! The text in which a user wrote a session's scenario, with its comments and its spelling.

use super::Session;
use std::sync::Arc;
use switchyard_scenario::{Scenario, ScenarioError};

/// A scenario together with the text from which it was read.
#[derive(Clone, Debug, PartialEq)]
pub struct ScenarioSource {
    text: Arc<str>,
    /// Invariant: this is the result of parsing `text`.
    scenario: Arc<Scenario>,
}

impl ScenarioSource {
    /// Reads and checks a scenario in YAML or JSON.
    ///
    /// # Errors
    /// Returns an error for the first problem, as [`Scenario::parse`] does.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        Ok(Self { scenario: Arc::new(Scenario::parse(text)?), text: text.into() })
    }

    /// Returns the text as it was written.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }
}

impl Session {
    /// Returns the user's text of the scenario, if it has one. Replacing the scenario drops the
    /// text, and undoing that brings it back.
    pub fn source(&self) -> Option<&ScenarioSource> {
        self.source.as_ref()
    }

    /// Keeps `source` as the text of the scenario. The text of another scenario is ignored.
    pub fn set_source(&mut self, source: ScenarioSource) {
        if source.scenario() == self.scenario() {
            self.source = Some(source);
        }
    }
}
