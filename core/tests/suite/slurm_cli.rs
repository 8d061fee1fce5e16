//! Tests `sweep --on slurm` with mocks of `sbatch` and `squeue`. `core/benches/slurm.sh` tests the
//! real programs.

#![cfg(unix)]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use switchyard_support::Edited as _;

/// A mock `sbatch` that uses a file as the queue. It renames the job, as a cluster's plugin might.
const SBATCH: &str = r#"#!/bin/sh
[ -z "$SBATCH_JOB_NAME$SBATCH_ARRAY_INX" ] || exit 1
echo "7 renamed" >>"$HOME/queue"; printf %s "$2" >"$HOME/script"; echo 7"#;
/// A mock `squeue`. The job is in a hidden partition, and setting `SQUEUE_PARTITION` hides it even
/// with `--all`.
const SQUEUE: &str = r#"#!/bin/sh
echo "6 another job"
case "$*" in *--all*) [ -n "$SQUEUE_PARTITION" ] || cat "$HOME/queue" ;; esac"#;

fn folder_with_mock_slurm(name: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    folder.write("plan.yaml", "{version: 1, scenario: convoy-fcfs, seeds: 4}");
    folder.write("queue", "");
    for (program, text) in [("sbatch", SBATCH), ("squeue", SQUEUE)] {
        folder.write(program, text);
        fs::set_permissions(folder.0.join(program), fs::Permissions::from_mode(0o755)).unwrap();
    }
    folder
}

fn assert_sweep_step(folder: &TestFolder, code: i32, expected: &[&str]) {
    let mut command = folder.command("sweep plan.yaml --on slurm --parts 2");
    command
        .env("HOME", &folder.0)
        .env("PATH", format!("{}:{}", folder.0.display(), std::env::var("PATH").unwrap()));
    let output = command
        .envs(
            ["SBATCH_JOB_NAME", "SBATCH_ARRAY_INX", "SQUEUE_PARTITION"]
                .map(|variable| (variable, "1")),
        )
        .output()
        .unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.code() == Some(code), "{error}");
    assert!(expected.iter().all(|fragment| error.contains(fragment)), "{error}");
}

/// Runs the given `parts` of the job array and then empties the queue.
fn finish_job(folder: &TestFolder, parts: &[&str]) {
    for part in parts {
        Command::new("sh")
            .arg(folder.read("script"))
            .env("SLURM_ARRAY_TASK_ID", part)
            .output()
            .unwrap();
    }
    folder.write("queue", "");
}

#[test]
fn an_array_is_submitted_once_and_a_part_that_failed_is_named() {
    let folder = folder_with_mock_slurm("load 90%u");
    assert_sweep_step(&folder, 0, &["submitted parts 1-2 as job 7"]);
    assert_sweep_step(&folder, 0, &["1 parts of", "are queued or running"]);
    finish_job(&folder, &["1"]);
    assert_sweep_step(
        &folder,
        0,
        &["parts 2 of job 7 ended unfinished", "part-2.log", "submitted parts 2 "],
    );
    let script = folder.read("script");
    assert!(folder.read(&script).contains("--output=/dev/null"));
    folder.write(&script.edited("array.sh", "plan.yaml"), "{");
    finish_job(&folder, &["2"]);
    assert_sweep_step(&folder, 1, &["part-2.log ends with: error: plan.yaml", "added no trial"]);
    assert_eq!(folder.read("queue"), "");
    assert_sweep_step(&folder, 0, &["submitted parts 2 "]);
    finish_job(&folder, &["2"]);
    assert_sweep_step(&folder, 0, &["ran 0 trials"]);
}
