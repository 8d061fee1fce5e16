//! A report with what made it: what `switchyard run --format json` prints, and a database keeps.

use super::Report;
use crate::scenario::{Policies, Scenario};
use crate::view::{ControlTally, View};
use serde::Serialize;

/// The fields of the report, and those that follow them.
#[derive(Serialize)]
pub struct Document<'a> {
    #[serde(flatten)]
    report: &'a Report<'a>,
    /// `None` for a run that was stopped before its end.
    claims_met: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    control: Option<&'a ControlTally>,
    made_by: MadeBy<'a>,
}

/// What a run was made from.
#[derive(Serialize)]
pub struct MadeBy<'a> {
    version: &'static str,
    source: &'a str,
    overrides: &'a [(&'a str, &'a str)],
    /// At the start.
    policies: &'a Policies,
}

impl<'a> MadeBy<'a> {
    /// `source` is the file, key or link as it was given, and `scenario` has the overrides in it.
    #[must_use]
    pub fn new(source: &'a str, overrides: &'a [(&'a str, &'a str)], scenario: &'a Scenario) -> Self {
        Self { version: env!("CARGO_PKG_VERSION"), source, overrides, policies: &scenario.policies }
    }
}

impl<'a> Document<'a> {
    /// `is_early` says that the run was stopped before its end, where its claims say nothing.
    #[must_use]
    pub fn new(report: &'a Report<'a>, view: &'a View, made_by: MadeBy<'a>, is_early: bool) -> Self {
        let (claims_met, control) = ((!is_early).then(|| report.is_met()), view.protocol.map(|_| &view.control_tally));
        Self { report, claims_met, control, made_by }
    }

    /// As indented JSON.
    #[must_use]
    pub fn text(&self) -> String {
        serde_json::to_string_pretty(self).expect("a report is plain data") + "\n"
    }
}
