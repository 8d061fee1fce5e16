//! Lists and formats the parameter sweeps stored in a database, for `switchyard show` and
//! `switchyard merge`.

use super::trials::{self, Trials};
use super::{report, result};
use crate::output;
use anyhow::{Context as _, Result};
use rusqlite::Connection;
use serde::Serialize;
use switchyard_api::export::database::SweepDesign;

#[derive(Serialize)]
pub struct StoredSweep {
    /// The sweep's number in the database.
    sweep: i64,
    title: String,
    /// The version of the program that ran the sweep.
    version: String,
    state: &'static str,
    /// The number of trials (simulation runs) completed.
    trials: usize,
    /// The maximum number of trials.
    planned: usize,
}

pub fn list(db: &Connection) -> Result<Vec<StoredSweep>> {
    let mut sweeps = Vec::new();
    for (sweep, design, _) in trials::read_sweeps(db)? {
        let trials = Trials::read(db, sweep, &design)?;
        let state =
            if result::from_trials(&design, &trials).is_some() { "finished" } else { "unfinished" };
        let trials = trials.completed_count();
        let planned = design.max_trials();
        sweeps.push(StoredSweep {
            sweep,
            title: design.title,
            version: design.version,
            state,
            trials,
            planned,
        });
    }
    Ok(sweeps)
}

/// Returns a text table of the sweeps in `db`, or an empty string if there are none.
pub fn format_sweeps(db: &Connection) -> Result<String> {
    let line = |StoredSweep { sweep, title, version, state, trials, planned }| {
        let title = if version == env!("CARGO_PKG_VERSION") {
            title
        } else {
            format!("{title} (version {version})")
        };
        [sweep.to_string(), state.to_owned(), format!("{trials} of {planned}"), title]
    };
    Ok(match list(db)? {
        sweeps if sweeps.is_empty() => String::new(),
        sweeps => output::format_table(
            ["sweep", "state", "trials", "title"],
            sweeps.into_iter().map(line),
        ),
    })
}

/// Prints a note for each stored sweep that differs from `design` only in the program version. Its
/// trials are not reused, because results may differ between versions.
pub(super) fn warn_of_other_program_versions(
    db: &Connection,
    design: &SweepDesign,
    scenario: &str,
) -> Result<()> {
    for (number, mut other, other_scenario) in trials::read_sweeps(db)? {
        let version = std::mem::replace(&mut other.version, design.version.clone());
        if version != design.version
            && other.results_hash(&other_scenario) == design.results_hash(scenario)
        {
            output::print_note(output::escape_controls(&format!(
                "sweep {number} is the same plan under version {version}. Its trials are kept apart from those of {}",
                design.version
            )));
        }
    }
    Ok(())
}

pub fn format_result(
    db: &Connection,
    number: u32,
    as_json: bool,
    with_percentiles: bool,
) -> Result<String> {
    let found =
        trials::read_sweeps(db)?.into_iter().find(|(sweep, ..)| *sweep == i64::from(number));
    let (sweep, design, _) = found.context("there is no such sweep")?;
    let trials = Trials::read(db, sweep, &design)?;
    let incomplete_message =
        || format!("it has {} of {} trials", trials.completed_count(), design.max_trials());
    let mut conclusion = result::from_trials(&design, &trials).with_context(incomplete_message)?;
    if with_percentiles {
        conclusion.add_percentiles(&trials);
    }
    Ok(if as_json {
        output::to_escaped_json(&conclusion)? + "\n"
    } else {
        report::text(&conclusion)
    })
}
