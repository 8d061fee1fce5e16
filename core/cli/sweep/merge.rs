//! `switchyard merge`: combines the parameter sweeps of several databases into one. A trial (one
//! run with one setting and seed) that occurs in several is counted once.

use super::result;
use super::trials::{self, Trials};
use crate::{input, output, store};
use anyhow::{Context as _, Result, bail};
use clap::Args;
use rusqlite::Connection;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

#[derive(Args)]
pub struct Options {
    /// The databases to merge, written by `sweep`
    #[arg(required = true)]
    parts: Vec<PathBuf>,
    /// The database to add their trials to, which is created if it is missing
    #[arg(long, value_name = "FILE")]
    into: PathBuf,
}

pub fn merge(options: &Options) -> Result<ExitCode> {
    let expand = |part: &PathBuf| input::matching_files(part).unwrap_or_else(|| vec![part.clone()]);
    let parts: Vec<_> = options.parts.iter().flat_map(expand).collect();
    let mut db = store::open_or_create(&options.into)?;
    for part in &parts {
        merge_file(&mut db, part)?;
    }
    for (number, design, _) in trials::read_sweeps(&db)? {
        if let Some(sweep_result) =
            result::from_trials(&design, &Trials::read(&db, number, &design)?)
        {
            sweep_result.save(&mut db, number)?;
        }
    }
    output::print_escaped(&super::stored::format_sweeps(&db)?)?;
    Ok(ExitCode::SUCCESS)
}

/// Adds to `db` the trials in `file` that it does not have yet.
pub(super) fn merge_file(db: &mut Connection, file: &Path) -> Result<()> {
    let part = store::open(file)?;
    let mut try_merge = || -> Result<()> {
        if part.query_row("SELECT count(*) > 0 FROM runs", [], |row| row.get(0))? {
            output::print_note(format_args!(
                "the single runs of {} are skipped: only sweeps are merged",
                file.display()
            ));
        }

        for (number, mut design, scenario) in trials::read_sweeps(&part)? {
            let incoming = Trials::read(&part, number, &design)?;
            let existing = trials::find_sweep(db, &design, &scenario)?;
            let no_expect = match &existing {
                Some((number, _)) => incoming.no_expect || trials::read_no_expect(db, *number)?,
                None => incoming.no_expect,
            };
            // If the two designs (the sweep's settings and seeds) differ in their number of seeds,
            // keep the larger one.
            design = existing
                .map(|(_, existing)| existing)
                .filter(|existing| existing.seeds >= design.seeds)
                .unwrap_or(design);
            super::stored::warn_of_other_program_versions(db, &design, &scenario)?;
            let mut merged = Trials::register_and_read(db, &design, &scenario, no_expect)?;

            let mut new_trials = Vec::new();
            for (index, trial) in incoming.all.into_iter().enumerate() {
                let Some(trial) = trial else { continue };
                match &merged.all[index] {
                    None => new_trials.push((index, trial)),
                    Some(existing_trial) if existing_trial.agrees_with(&trial) => {}
                    Some(_) => {
                        let (seed_index, _) = merged.replication_and_setting(index);
                        let seed = design.seed(seed_index);
                        bail!(
                            "a trial with seed {seed} has a different result here: expected parts of the same build"
                        );
                    }
                }
            }
            merged.add(db, &design, new_trials)?;
        }
        Ok(())
    };
    try_merge().with_context(|| file.display().to_string())
}
