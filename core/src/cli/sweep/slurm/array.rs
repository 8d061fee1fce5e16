//! The calls of `sbatch` and `squeue`, whatever defaults the environment gives them.

use anyhow::{Context as _, Result, anyhow, ensure};
use serde::{Deserialize, Serialize};
use std::path::Path;
use std::process::Command;
use std::{env, fs};

const FILE: &str = "submitted.json";
/// The environment overrides a script's `#SBATCH` lines. These are the ones that the next call relies on.
const OVERRIDES: [&str; 5] =
    ["SBATCH_JOB_NAME", "SBATCH_ARRAY_INX", "SBATCH_OUTPUT", "SBATCH_ERROR", "SBATCH_OPEN_MODE"];

/// The latest array of a sweep, kept in the folder of its parts until it has ended.
#[derive(Serialize, Deserialize)]
pub struct Submitted {
    /// As `sbatch --parsable` prints it: `ID`, or `ID;CLUSTER`.
    pub job: String,
    /// The plan's seeds, and the number of parts.
    pub cut: (u32, u32),
    /// How many trials were done before it.
    pub trials: usize,
}

impl Submitted {
    pub fn read(folder: &Path) -> Option<Self> {
        serde_json::from_slice(&fs::read(folder.join(FILE)).ok()?).ok()
    }

    pub fn write(&self, folder: &Path) -> Result<()> {
        crate::cli::output::write(Some(&folder.join(FILE)), &serde_json::to_string(self)?)
    }

    /// Slurm gives an old id to a new job in time.
    pub fn forget(folder: &Path) {
        let _ = fs::remove_file(folder.join(FILE));
    }
}

/// How many parts wait or run. An array is known by its id, since a site may rename it, or by its name, since a person may have
/// submitted the script.
pub fn count_queued_parts(name: &str, submitted: Option<&Submitted>) -> Result<usize> {
    let job = submitted.map_or("", |it| &it.job);
    let (id, cluster) = job.split_once(';').map_or((job, None), |(id, cluster)| (id, Some(cluster)));
    let mut squeue = Command::new("squeue");
    // `--all` shows hidden partitions. `--jobs` would fail for a job that Slurm has forgotten.
    squeue.args(["--noheader", "--all", "--array", "--me", "--format=%F %j"]);
    squeue.args(cluster.map(|cluster| format!("--clusters={cluster}")));
    for (variable, _) in env::vars_os().filter(|(variable, _)| variable.as_encoded_bytes().starts_with(b"SQUEUE_")) {
        squeue.env_remove(variable);
    }
    let is_ours = |line: &&str| line.trim().split_once(' ').is_some_and(|it| it.0 == id || it.1 == name);
    Ok(call(&mut squeue)?.lines().filter(is_ours).count())
}

/// The job, as in [`Submitted`].
pub fn submit(script: &Path, folder: &Path) -> Result<String> {
    let mut sbatch = Command::new("sbatch");
    sbatch.arg("--parsable").arg(script).current_dir(folder);
    for variable in OVERRIDES {
        sbatch.env_remove(variable);
    }
    let said = call(&mut sbatch).map_err(|error| {
        if error.to_string().contains("Invalid job array") {
            anyhow!("{error}: expected --parts below MaxArraySize of `scontrol show config`, by default 1001")
        } else {
            error
        }
    })?;
    // A site's wrapper may print before it.
    Ok(said.lines().next_back().unwrap_or_default().to_owned())
}

fn call(command: &mut Command) -> Result<String> {
    let program = command.get_program().display().to_string();
    let output = command.output().with_context(|| format!("{program} cannot be started (--dry-run needs no Slurm)"))?;
    ensure!(output.status.success(), "{program}: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
