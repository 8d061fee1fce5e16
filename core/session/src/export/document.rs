//! A report with its provenance: the JSON that `switchyard run --format json` prints and a database stores.

use super::Report;
use serde::Serialize;
use switchyard_scenario::{Note, Policies, Scenario};
use switchyard_world::progress::Progress;
use switchyard_world::view::{ControlTally, View};

/// The fields of the report, and those that follow them.
#[derive(Serialize)]
pub struct Document<'a> {
    #[serde(flatten)]
    report: &'a Report<'a>,
    /// `None` for a run that was stopped before its end.
    claims_met: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    control: Option<&'a ControlTally>,
    #[serde(skip_serializing_if = "Option::is_none")]
    progress: Option<&'a Progress>,
    notes: &'a [Note],
    made_by: &'a MadeBy<'a>,
}

/// With the scenario, enough to make an output again.
#[derive(Serialize)]
pub struct MadeBy<'a> {
    version: &'static str,
    /// The file, key or link, as it was given.
    pub source: &'a str,
    overrides: Vec<(&'a str, &'a str)>,
    /// Columns of a table, and the headings that the user gave for them.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    columns: &'a [(String, String)],
    /// At the start.
    #[serde(skip_serializing_if = "Option::is_none")]
    policies: Option<&'a Policies>,
}

impl<'a> MadeBy<'a> {
    /// `scenario` is `None` for an experiment of the laboratory, which has no policies.
    pub fn new(source: &'a str, overrides: Vec<(&'a str, &'a str)>, scenario: Option<&'a Scenario>) -> Self {
        let policies = scenario.map(|scenario| &scenario.policies);
        Self { version: env!("CARGO_PKG_VERSION"), source, overrides, columns: &[], policies }
    }

    #[doc(hidden)]
    pub fn with_columns(self, columns: &'a [(String, String)]) -> Self {
        Self { columns, ..self }
    }

    /// One line for the end of a text, which calls the source `name`.
    pub fn line(&self, name: &str) -> String {
        let sets: String = self.overrides.iter().map(|(path, value)| format!(", {path}={value}")).collect();
        let columns: String =
            self.columns.iter().map(|(column, heading)| format!(", column {column}={heading}")).collect();
        format!("made by switchyard {} from {name}{columns}{sets}", self.version)
    }
}

impl<'a> Document<'a> {
    /// `is_early` says that the run was stopped before its end, where its claims say nothing.
    pub fn new(report: &'a Report<'a>, view: &'a View, made_by: &'a MadeBy<'a>, is_early: bool) -> Self {
        let claims_met = (!is_early).then(|| report.is_met());
        let control = view.protocol.map(|_| &view.control_tally);
        Self { report, claims_met, control, progress: None, notes: &[], made_by }
    }

    /// The same with what the run has left undone.
    #[must_use]
    pub fn with_progress(self, progress: &'a Progress) -> Self {
        Self { progress: Some(progress), ..self }
    }

    /// The same with what of the input had no effect.
    #[must_use]
    pub fn with_notes(self, notes: &'a [Note]) -> Self {
        Self { notes, ..self }
    }

    /// As indented JSON.
    pub fn text(&self) -> String {
        serde_json::to_string_pretty(self).expect("a report is plain data") + "\n"
    }
}
