//! Invokes Slurm's `sbatch` and `squeue`, independently of the defaults that environment variables
//! set for them.

use anyhow::{Context as _, Result, anyhow, ensure};
use serde::{Deserialize, Serialize};
use std::path::Path;
use std::process::Command;
use std::{env, fs};

const FILE: &str = "submitted.json";
/// The environment variables to unset, because they would override `#SBATCH` lines that the next
/// invocation relies on.
const OVERRIDES: [&str; 5] =
    ["SBATCH_JOB_NAME", "SBATCH_ARRAY_INX", "SBATCH_OUTPUT", "SBATCH_ERROR", "SBATCH_OPEN_MODE"];

/// A record of a parameter sweep's latest job array. Each array task runs one part of the sweep,
/// and the record is stored in the folder of the parts until the array has ended.
#[derive(Serialize, Deserialize)]
pub struct SubmittedJob {
    /// The job ID as `sbatch --parsable` prints it: `ID` or `ID;CLUSTER`.
    pub job: String,
    /// The sweep's number of seeds and the number of parts that they were split into.
    #[serde(rename = "cut")]
    pub partitioning: (u32, u32),
    /// The number of trials (single runs) that were complete before the array was submitted.
    pub trials: usize,
}

impl SubmittedJob {
    pub fn read(folder: &Path) -> Option<Self> {
        serde_json::from_slice(&fs::read(folder.join(FILE)).ok()?).ok()
    }

    pub fn write(&self, folder: &Path) -> Result<()> {
        crate::output::write(Some(&folder.join(FILE)), &serde_json::to_string(self)?)
    }

    /// Deletes the record in `folder`, because Slurm eventually reuses job IDs.
    pub fn delete_record(folder: &Path) {
        let _ = fs::remove_file(folder.join(FILE));
    }
}

/// Returns the number of parts that are pending or running. The array is matched by ID, because a
/// cluster may rename jobs, or by name, because a user may have submitted the script manually.
pub fn count_queued_parts(name: &str, submitted: Option<&SubmittedJob>) -> Result<usize> {
    let job = submitted.map_or("", |submitted| &submitted.job);
    let (id, cluster) =
        job.split_once(';').map_or((job, None), |(id, cluster)| (id, Some(cluster)));
    let mut squeue = Command::new("squeue");
    // `--all` shows hidden partitions. `--jobs` would fail for a job that Slurm has forgotten.
    squeue.args(["--noheader", "--all", "--array", "--me", "--format=%F %j"]);
    squeue.args(cluster.map(|cluster| format!("--clusters={cluster}")));
    for (variable, _) in
        env::vars_os().filter(|(variable, _)| variable.as_encoded_bytes().starts_with(b"SQUEUE_"))
    {
        squeue.env_remove(variable);
    }
    let is_ours = |line: &&str| {
        line.trim()
            .split_once(' ')
            .is_some_and(|(job_id, job_name)| job_id == id || job_name == name)
    };
    Ok(run_for_stdout(&mut squeue)?.lines().filter(is_ours).count())
}

/// Submits `script` and returns the job ID in the format of [`SubmittedJob::job`].
pub fn submit(script: &Path, folder: &Path) -> Result<String> {
    let mut sbatch = Command::new("sbatch");
    sbatch.arg("--parsable").arg(script).current_dir(folder);
    for variable in OVERRIDES {
        sbatch.env_remove(variable);
    }
    let stdout = run_for_stdout(&mut sbatch).map_err(|error| {
        if error.to_string().contains("Invalid job array") {
            anyhow!("{error}: expected --parts below MaxArraySize of `scontrol show config`, by default 1001")
        } else {
            error
        }
    })?;
    // Take the last line, because a cluster's `sbatch` wrapper may print other lines first.
    Ok(stdout.lines().next_back().unwrap_or_default().to_owned())
}

fn run_for_stdout(command: &mut Command) -> Result<String> {
    let program = command.get_program().display().to_string();
    let output = command
        .output()
        .with_context(|| format!("{program} cannot be started (--dry-run needs no Slurm)"))?;
    ensure!(
        output.status.success(),
        "{program}: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
