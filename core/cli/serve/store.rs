//! Serves the results directory ("store") of `switchyard test` as a table of runs, like Maelstrom's
//! `serve` command.
//!
//! A run is a folder `WORKLOAD/TIMESTAMP` that contains a recording. Only the files that a run
//! writes are served, and symbolic links are not followed, because a store may come from a student.

use super::files;
use serde_json::{Value, json};
use std::fs::{self, File, FileType};
use std::io::{Read as _, Seek as _, SeekFrom};
use std::path::{Path, PathBuf};
use switchyard_serve::Reply;

pub const PAGE_NAME: &str = "store.html";
pub const RECORDING_FILE: &str = "recording.json";
const RESULTS_FILE: &str = "results.edn";
/// The files of a run that the table links to, besides those in [`NODE_LOGS`].
const FILES: [&str; 5] = [RESULTS_FILE, "history.txt", "jepsen.log", "messages.svg", "script.json"];
const NODE_LOGS: &str = "node-logs";
/// The maximum number of runs in the table, which lists the newest ones and the total count.
const ROWS_MAX: usize = 500;
/// The number of bytes read from the end of `results.edn`, enough to include both verdicts.
const VERDICTS_LENGTH: u64 = 64;

pub struct TestResultStore(PathBuf);

/// One test run in the store. The field order defines the sort order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Run {
    timestamp: String,
    /// The suffix that distinguishes runs of a workload started in the same second. `None` for the
    /// first.
    number: Option<u32>,
    workload: String,
    /// The name of the run's folder.
    name: String,
}

impl TestResultStore {
    /// Opens the store in `folder`, or returns `None` if it contains no finished run.
    pub fn open(folder: &Path) -> Option<Self> {
        let store = Self(folder.to_owned());
        if store.runs().is_empty() { None } else { Some(store) }
    }

    /// Returns the response for `path`, or `None` if the path does not belong to the store.
    pub fn reply(&self, path: &str) -> Option<Reply> {
        match path {
            PAGE_NAME => Some(Reply::text(path, include_str!("store.html"))),
            "store.js" => Some(Reply::text(path, include_str!("store.js"))),
            "store.json" => Some(Reply::text(path, &self.table().to_string())),
            _ => {
                let (workload, rest) = path.strip_prefix("store/")?.split_once('/')?;
                let (name, file) = rest.split_once('/')?;
                let folder = self.run_folder(workload, name)?;
                let is_listed = match file.split_once('/') {
                    Some((NODE_LOGS, log)) => log_names(&folder).iter().any(|name| name == log),
                    _ => file_names(&folder).contains(&file),
                };
                if !is_listed {
                    return files::reply(&[folder.join(RECORDING_FILE)], file);
                }
                let shown_as = if file == "messages.svg" { file } else { "plain.txt" };
                // Sandbox the response, because an SVG image may contain a script.
                Some(
                    Reply::from_file(&folder.join(file))?
                        .with_media_type_of(shown_as)
                        .with_header("Content-Security-Policy: sandbox"),
                )
            }
        }
    }

    fn table(&self) -> Value {
        let runs = self.runs();
        let row = |Run { timestamp, workload, name, .. }: &Run| {
            let folder = self.0.join(workload).join(name);
            let files = file_names(&folder);
            let tail = files
                .contains(&RESULTS_FILE)
                .then(|| read_tail(&folder.join(RESULTS_FILE)))
                .flatten();
            let verdict = |key| tail.as_deref().and_then(|tail| value_of(key, tail));
            json!({
                "workload": workload, "name": name, "timestamp": timestamp, "files": files, "logs": log_names(&folder),
                "valid": verdict(":valid? "), "strict": verdict(":strict-valid? "),
            })
        };
        json!({"count": runs.len(), "runs": runs.iter().rev().take(ROWS_MAX).map(row).collect::<Vec<_>>()})
    }

    /// Returns all runs, oldest first.
    fn runs(&self) -> Vec<Run> {
        let mut runs = Vec::new();
        for workload in names_in(&self.0, FileType::is_dir) {
            let names = names_in(&self.0.join(&workload), FileType::is_dir).into_iter();
            runs.extend(names.filter(|name| self.run_folder(&workload, name).is_some()).map(
                |name| {
                    let (timestamp, number) = name.split_once('-').unwrap_or((&name, ""));
                    Run {
                        timestamp: timestamp.to_owned(),
                        number: number.parse().ok(),
                        workload: workload.clone(),
                        name,
                    }
                },
            ));
        }
        runs.sort_unstable();
        runs
    }

    fn run_folder(&self, workload: &str, name: &str) -> Option<PathBuf> {
        let parent = self.0.join(workload);
        let folder = parent.join(name);
        let is_run = has_file_type(&parent, FileType::is_dir)
            && has_file_type(&folder, FileType::is_dir)
            && has_file_type(&folder.join(RECORDING_FILE), FileType::is_file);
        is_run.then_some(folder)
    }
}

fn file_names(run: &Path) -> Vec<&'static str> {
    FILES.into_iter().filter(|name| has_file_type(&run.join(name), FileType::is_file)).collect()
}

fn log_names(run: &Path) -> Vec<String> {
    let logs = run.join(NODE_LOGS);
    let mut names = if has_file_type(&logs, FileType::is_dir) {
        names_in(&logs, FileType::is_file)
    } else {
        Vec::new()
    };
    // Sort by length first, so that `n2` comes before `n10`.
    names.sort_unstable_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    names
}

/// Returns whether the file type of `path` satisfies `kind`. A symbolic link counts as neither a
/// file nor a folder.
fn has_file_type(path: &Path, kind: fn(&FileType) -> bool) -> bool {
    path.symlink_metadata().is_ok_and(|metadata| kind(&metadata.file_type()))
}

fn names_in(folder: &Path, kind: fn(&FileType) -> bool) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries
        .filter(|entry| has_file_type(&entry.path(), kind))
        .filter_map(|entry| entry.file_name().into_string().ok())
        .collect()
}

fn read_tail(results: &Path) -> Option<String> {
    let mut file = File::open(results).ok()?;
    let mut tail = Vec::new();
    file.seek(SeekFrom::Start(file.metadata().ok()?.len().saturating_sub(VERDICTS_LENGTH))).ok()?;
    file.read_to_end(&mut tail).ok()?;
    Some(String::from_utf8_lossy(&tail).into_owned())
}

/// Returns the last value of `key` in `tail`: `true`, `false` or `unknown`. The overall verdicts
/// come last in `results.edn`, after those of the individual checks.
fn value_of<'a>(key: &str, tail: &'a str) -> Option<&'a str> {
    let (_, after_key) = tail.rsplit_once(key)?;
    after_key.trim_start_matches(':').split([',', '}']).next()
}
