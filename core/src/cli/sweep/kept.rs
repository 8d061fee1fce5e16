//! The sweeps that a database keeps, as `show` and `merge` print them.

use super::trials::{self, Trials};
use super::{conclusion, report};
use crate::cli::output;
use anyhow::{Context as _, Result};
use rusqlite::Connection;
use serde::Serialize;

#[derive(Serialize)]
pub struct Kept {
    sweep: i64,
    title: String,
    version: String,
    state: &'static str,
    trials: usize,
    planned: usize,
}

pub fn list(db: &Connection) -> Result<Vec<Kept>> {
    let mut all = Vec::new();
    for (sweep, design, _) in trials::sweeps(db)? {
        let trials = Trials::read(db, sweep, &design)?;
        let state = if conclusion::of(&design, &trials).is_some() { "finished" } else { "unfinished" };
        let (trials, planned) = (trials.count(), design.trials());
        all.push(Kept { sweep, title: design.title, version: design.version, state, trials, planned });
    }
    Ok(all)
}

/// Empty when there is no sweep.
pub fn table(db: &Connection) -> Result<String> {
    let line =
        |it: Kept| [it.sweep.to_string(), it.state.to_owned(), format!("{} of {}", it.trials, it.planned), it.title];
    Ok(match list(db)? {
        all if all.is_empty() => String::new(),
        all => output::table(["sweep", "state", "trials", "title"], all.into_iter().map(line)),
    })
}

pub fn result(db: &Connection, number: u32, as_json: bool) -> Result<String> {
    let found = trials::sweeps(db)?.into_iter().find(|(sweep, ..)| *sweep == i64::from(number));
    let (sweep, design, _) = found.context("there is no such sweep")?;
    let trials = Trials::read(db, sweep, &design)?;
    let lacking = || format!("it has {} of {} trials", trials.count(), design.trials());
    let conclusion = conclusion::of(&design, &trials).with_context(lacking)?;
    Ok(if as_json { output::json(&conclusion)? + "\n" } else { report::text(&conclusion) })
}
