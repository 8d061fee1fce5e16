//! Lists and formats the sweeps stored in a database, for `switchyard show` and `switchyard merge`.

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
    let mut sweeps = Vec::new();
    for (sweep, design, _) in trials::sweeps(db)? {
        let trials = Trials::read(db, sweep, &design)?;
        let state = if conclusion::from_trials(&design, &trials).is_some() {
            "finished"
        } else {
            "unfinished"
        };
        let trials = trials.completed_count();
        let planned = design.trials();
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
/*>>format_sweeps*/ pub fn table(db: &Connection) -> Result<String> {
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
        sweeps => {
            output::table(["sweep", "state", "trials", "title"], sweeps.into_iter().map(line))
        }
    })
}

/// Prints a note for each stored sweep that differs from `design` only in the program version. Its
/// trials are not reused, because results may differ between versions.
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

/*>>format_result*/ pub fn result(
    db: &Connection,
    number: u32,
    as_json: bool,
    with_percentiles: bool,
) -> Result<String> {
    let found = trials::sweeps(db)?.into_iter().find(|(sweep, ..)| *sweep == i64::from(number));
    let (sweep, design, _) = found.context("there is no such sweep")?;
    let trials = Trials::read(db, sweep, &design)?;
    let incomplete_message =
        || format!("it has {} of {} trials", trials.completed_count(), design.trials());
    let mut conclusion =
        conclusion::from_trials(&design, &trials).with_context(incomplete_message)?;
    if with_percentiles {
        conclusion.add_percentiles(&trials);
    }
    Ok(if as_json { output::json(&conclusion)? + "\n" } else { report::text(&conclusion) })
}
