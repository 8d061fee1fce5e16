//! The sweeps that a database keeps, as `show` and `merge` print them.

use super::trials::{self, Trials};
use super::{conclusion, report};
use crate::cli::output;
use anyhow::{Context as _, Result};
use rusqlite::Connection;
use serde::Serialize;
use switchyard::export::database::Design;

#[derive(Serialize)]
pub struct StoredSweep {
    sweep: i64,
    title: String,
    version: String,
    state: &'static str,
    trials: usize,
    planned: usize,
}

pub fn list(db: &Connection) -> Result<Vec<StoredSweep>> {
    let mut all = Vec::new();
    for (sweep, design, _) in trials::sweeps(db)? {
        let trials = Trials::read(db, sweep, &design)?;
        let state = if conclusion::of(&design, &trials).is_some() { "finished" } else { "unfinished" };
        let trials = trials.completed_count();
        let planned = design.trials();
        all.push(StoredSweep { sweep, title: design.title, version: design.version, state, trials, planned });
    }
    Ok(all)
}

/// Empty when there is no sweep.
pub fn table(db: &Connection) -> Result<String> {
    let line = |StoredSweep { sweep, title, version, state, trials, planned }| {
        let title = if version == env!("CARGO_PKG_VERSION") { title } else { format!("{title} (version {version})") };
        [sweep.to_string(), state.to_owned(), format!("{trials} of {planned}"), title]
    };
    Ok(match list(db)? {
        all if all.is_empty() => String::new(),
        all => output::table(["sweep", "state", "trials", "title"], all.into_iter().map(line)),
    })
}

/// Tells of the sweeps that differ from this one only in the program's version. Results may differ between versions, so their
/// trials are not used.
pub(super) fn note_other_versions(db: &Connection, design: &Design, scenario: &str) -> Result<()> {
    for (number, mut other, text) in trials::sweeps(db)? {
        let version = std::mem::replace(&mut other.version, design.version.clone());
        if version != design.version && other.identity(&text) == design.identity(scenario) {
            output::note(output::escape_controls(&format!(
                "sweep {number} is the same plan under version {version}. Its trials are kept apart from those of {}",
                design.version
            )));
        }
    }
    Ok(())
}

pub fn result(db: &Connection, number: u32, as_json: bool, with_percentiles: bool) -> Result<String> {
    let found = trials::sweeps(db)?.into_iter().find(|(sweep, ..)| *sweep == i64::from(number));
    let (sweep, design, _) = found.context("there is no such sweep")?;
    let trials = Trials::read(db, sweep, &design)?;
    let lacking = || format!("it has {} of {} trials", trials.completed_count(), design.trials());
    let mut conclusion = conclusion::of(&design, &trials).with_context(lacking)?;
    if with_percentiles {
        conclusion.add_percentiles(&trials);
    }
    Ok(if as_json { output::json(&conclusion)? + "\n" } else { report::text(&conclusion) })
}
