//! A sweep as a job array of Slurm. Each call takes the next step: it submits, tells that the array runs, or gathers.
//!
//! Each part has a database of its own, which is read only while no part runs: SQLite's log does not work across hosts.

use super::conclusion::Looks;
use super::plan::Sweep;
use super::trials::Trials;
use super::{Options, merge};
use crate::cli::{memory, output};
use anyhow::{Context as _, Result, ensure};
use rusqlite::Connection;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

/// True when the database has all trials.
pub(super) fn is_done(sweep: &Sweep, db: &mut Connection, options: &Options) -> Result<bool> {
    let folder = std::path::absolute(options.database().with_extension("parts"))?.join(sweep.key());
    fs::create_dir_all(&folder).with_context(|| format!("{} cannot be made", folder.display()))?;
    let name = format!("switchyard-{}", sweep.key());
    if !options.dry_run {
        let queued =
            call(Command::new("squeue").args(["--noheader", "--array", "--format=%i", "--me", "--name", &name]))?;
        if !queued.is_empty() {
            output::say(format_args!("{} parts of {name} wait or run: call this again later", queued.lines().count()));
            return Ok(false);
        }
        for entry in fs::read_dir(&folder)? {
            let file = entry?.path();
            if file.extension().is_some_and(|ending| ending == "db") {
                merge::join(db, &file)?;
            }
        }
    }
    let trials = Trials::load(db, &sweep.design, &sweep.scenario)?;
    if Looks::new(&sweep.design).enough(&trials).is_some() {
        return Ok(true);
    }
    let missing = (0..trials.all.len()).filter(|place| trials.all[*place].is_none());
    let parts: BTreeSet<_> = missing.map(|place| trials.at(place).0 % options.parts as usize + 1).collect();
    let array = ranges(&parts);
    fs::write(folder.join("scenario.yaml"), &sweep.scenario)?;
    fs::write(folder.join("plan.yaml"), sweep.portable_plan()?)?;
    let file = folder.join("array.sh");
    fs::write(&file, script(&name, &array, options.parts, &folder)?)?;
    if options.dry_run {
        output::say(format_args!("wrote {}", file.display()));
    } else {
        let job = call(Command::new("sbatch").arg("--parsable").arg(&file).current_dir(&folder))?;
        output::say(format_args!("submitted parts {array} as job {job}: call this again when it has ended"));
    }
    Ok(false)
}

fn script(name: &str, array: &str, parts: u32, folder: &Path) -> Result<String> {
    let (program, folder) = (quoted(&std::env::current_exe()?)?, quoted(folder)?);
    let limit = memory::flag().map(|flag| format!(" {flag}")).unwrap_or_default();
    Ok(format!(
        r#"#!/bin/sh
#SBATCH --job-name={name}
#SBATCH --array={array}
#SBATCH --requeue
#SBATCH --output=part-%a.log
#SBATCH --open-mode=append
cd {folder} || exit
exec {program} sweep plan.yaml --part "$SLURM_ARRAY_TASK_ID/{parts}" --threads "${{SLURM_CPUS_PER_TASK:-1}}"{limit}
"#
    ))
}

/// Such as `1-3,7`.
fn ranges(numbers: &BTreeSet<usize>) -> String {
    let numbers: Vec<_> = numbers.iter().collect();
    let range = |run: &[&usize]| match run {
        [first, .., last] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    };
    numbers.chunk_by(|a, b| **a + 1 == **b).map(range).collect::<Vec<_>>().join(",")
}

/// One word for the shell.
fn quoted(path: &Path) -> Result<String> {
    let text = path.to_str().with_context(|| format!("{} is not in UTF-8", path.display()))?;
    Ok(format!("'{}'", text.replace('\'', r"'\''")))
}

fn call(command: &mut Command) -> Result<String> {
    let program = command.get_program().display().to_string();
    let output = command.output().with_context(|| format!("{program} cannot be started (--dry-run needs no Slurm)"))?;
    ensure!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
