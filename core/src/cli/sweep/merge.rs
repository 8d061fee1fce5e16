//! `switchyard merge`: the sweeps of several databases in one. A trial that several have counts once.

use super::conclusion;
use super::trials::{self, Trials};
use crate::cli::{input, output, store};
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
    let mut db = store::create(&options.into)?;
    for part in &parts {
        merge_file(&mut db, part)?;
    }
    for (number, design, _) in trials::sweeps(&db)? {
        if let Some(conclusion) = conclusion::of(&design, &Trials::read(&db, number, &design)?) {
            conclusion.save(&mut db, number)?;
        }
    }
    output::print(&super::stored::table(&db)?)?;
    Ok(ExitCode::SUCCESS)
}

/// Adds the trials of a file that the database lacks.
pub(super) fn merge_file(db: &mut Connection, file: &Path) -> Result<()> {
    let part = store::open(file)?;
    let mut joined = || -> Result<()> {
        if part.query_row("SELECT count(*) > 0 FROM runs", [], |row| row.get(0))? {
            output::note(format_args!("the single runs of {} are skipped: only sweeps are merged", file.display()));
        }
        for (number, mut design, scenario) in trials::sweeps(&part)? {
            let theirs = Trials::read(&part, number, &design)?;
            // Of two plans that differ in their number of seeds, the larger holds.
            let known = trials::find_sweep(db, &design, &scenario)?;
            design = known.map(|(_, known)| known).filter(|known| known.seeds >= design.seeds).unwrap_or(design);
            super::stored::note_other_versions(db, &design, &scenario)?;
            let mut ours = Trials::load(db, &design, &scenario)?;
            let mut new = Vec::new();
            for (place, trial) in theirs.all.into_iter().enumerate().filter_map(|(place, trial)| Some((place, trial?)))
            {
                match &ours.all[place] {
                    None => new.push((place, trial)),
                    Some(same) if same.agrees_with(&trial) => {}
                    Some(_) => {
                        let seed = design.seed(ours.replication_and_setting(place).0);
                        bail!("a trial with seed {seed} has a different result here: expected parts of the same build");
                    }
                }
            }
            ours.add(db, &design, new)?;
        }
        Ok(())
    };
    joined().with_context(|| file.display().to_string())
}
