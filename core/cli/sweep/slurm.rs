//! Runs a parameter sweep as a Slurm job array. Its trials (one setting under one seed) are divided
//! by seed into parts, one per array task. Each invocation takes the next step: it submits the
//! array, reports that it is still running, or merges its results.
//!
//! Each part has a separate database, which is read only while no part is running, because SQLite's
//! write-ahead log does not work across hosts.

mod array;

use super::plan::LoadedSweep;
use super::result::StoppingRule;
use super::trials::Trials;
use super::{Options, merge};
use crate::{memory, output};
use anyhow::{Context as _, Result, ensure};
use array::SubmittedJob;
use rusqlite::Connection;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Merges finished parts and submits missing ones. Returns whether `db` has all the trials needed.
pub(super) fn advance_job(
    sweep: &LoadedSweep,
    db: &mut Connection,
    options: &Options,
) -> Result<bool> {
    let folder =
        std::path::absolute(options.database_path().with_extension("parts"))?.join(sweep.key());
    fs::create_dir_all(&folder).with_context(|| format!("{} cannot be made", folder.display()))?;
    let name = format!("switchyard-{}", sweep.key());

    let mut previous_job = None;
    if !options.dry_run {
        previous_job = SubmittedJob::read(&folder);
        let queued = array::count_queued_parts(&name, previous_job.as_ref())?;
        if queued > 0 {
            output::eprint_line(format_args!(
                "{queued} parts of {name} are queued or running: repeat this command later"
            ));
            return Ok(false);
        }
        merge_parts(db, &folder)?;
        SubmittedJob::delete_record(&folder);
    }

    let trials =
        Trials::register_and_read(db, &sweep.design, &sweep.scenario_yaml, options.no_expect)?;
    if StoppingRule::new(&sweep.design).sufficient_seeds(&trials).is_some() {
        return Ok(true);
    }

    let missing = (0..trials.all.len()).filter(|index| trials.all[*index].is_none());
    let parts: BTreeSet<_> = missing
        .map(|index| trials.replication_and_setting(index))
        .map(|(seed_index, _)| seed_index % options.parts as usize + 1)
        .collect();
    let array = format_ranges(&parts);
    let partitioning = (sweep.design.seeds, options.parts);
    if let Some(previous_job) =
        previous_job.filter(|previous_job| previous_job.partitioning == partitioning)
    {
        let failure_message = format!(
            "parts {array} of job {} ended unfinished: {}",
            previous_job.job,
            describe_log(&folder, &parts)
        );
        // Fail if the job made no progress. Otherwise a polling loop would resubmit a failing job
        // forever.
        ensure!(
            trials.completed_count() != previous_job.trials,
            "{failure_message}\nthe job added no trial, so the parts were not resubmitted: repeat this command to try again"
        );
        output::print_note(failure_message);
    }

    output::write(Some(&folder.join("scenario.yaml")), &sweep.scenario_yaml)?;
    output::write(Some(&folder.join("plan.yaml")), &sweep.portable_plan()?)?;
    let file = folder.join("array.sh");
    output::write(Some(&file), &sbatch_script(&name, &array, options.parts, &folder)?)?;
    if options.dry_run {
        output::eprint_line(format_args!("wrote {}", file.display()));
    } else {
        let job = array::submit(&file, &folder)?;
        output::eprint_line(format_args!(
            "submitted parts {array} as job {job}: repeat this command when the job has ended"
        ));
        SubmittedJob { job, partitioning, trials: trials.completed_count() }.write(&folder)?;
    }
    Ok(false)
}

fn merge_parts(db: &mut Connection, folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let file = entry?.path();
        if file.extension().is_some_and(|extension| extension == "db") {
            merge::merge_file(db, &file)?;
        }
    }
    Ok(())
}

/// Returns a message with the path and last line of the log of the first of `parts`.
fn describe_log(folder: &Path, parts: &BTreeSet<usize>) -> String {
    let file = folder.join(format!("part-{}.log", parts.first().unwrap_or(&1)));
    let text = fs::read(&file).unwrap_or_default();
    match String::from_utf8_lossy(&text).trim_end().lines().next_back() {
        Some(line) => format!("{} ends with: {}", file.display(), output::escape_controls(line)),
        None => format!(
            "nothing is in {}: look the job up with sacct, and check that the nodes can reach this folder",
            file.display()
        ),
    }
}

fn sbatch_script(name: &str, array: &str, parts: u32, folder: &Path) -> Result<String> {
    let limit = memory::limit_flag().map(|flag| format!(" {flag}")).unwrap_or_default();
    // Slurm expands patterns in the whole output path, including the folder, so redirect in the
    // shell if the folder has special characters. Otherwise prefer Slurm's log, which also records
    // why a job was killed.
    let (output, redirection) = if folder.to_string_lossy().contains(['%', '\\']) {
        ("/dev/null", r#" >>"part-$SLURM_ARRAY_TASK_ID.log" 2>&1"#)
    } else {
        ("part-%a.log", "")
    };
    let program = quoted(&std::env::current_exe()?)?;
    let folder = quoted(folder)?;
    Ok(format!(
        r#"#!/bin/sh
#SBATCH --job-name={name}
#SBATCH --array={array}
#SBATCH --requeue
#SBATCH --output={output}
#SBATCH --open-mode=append
cd {folder} || exit
exec {program} sweep plan.yaml --part "$SLURM_ARRAY_TASK_ID/{parts}" --threads "${{SLURM_CPUS_PER_TASK:-1}}"{limit}{redirection}
"#
    ))
}

/// Formats `numbers` as a list of ranges, such as `1-3,7`.
fn format_ranges(numbers: &BTreeSet<usize>) -> String {
    let numbers: Vec<_> = numbers.iter().collect();
    let range = |run: &[&usize]| match run {
        [first, .., last] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    };
    numbers.chunk_by(|a, b| **a + 1 == **b).map(range).collect::<Vec<_>>().join(",")
}

/// Quotes `path` as a single shell word.
fn quoted(path: &Path) -> Result<String> {
    let text = path.to_str().with_context(|| format!("{} is not in UTF-8", path.display()))?;
    Ok(format!("'{}'", text.replace('\'', r"'\''")))
}
