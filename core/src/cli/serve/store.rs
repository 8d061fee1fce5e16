//! The store of `switchyard test` as a table of its runs, as Maelstrom's `serve` has one.
//!
//! A run is a folder `WORKLOAD/TIMESTAMP` with a recording. Only the files that a run writes are sent, and no link is followed: a
//! store may come from a student.

use super::files;
use serde_json::{Value, json};
use std::fs::{self, File, FileType};
use std::io::{Read as _, Seek as _, SeekFrom};
use std::path::{Path, PathBuf};
use switchyard_serve::Reply;

pub const PAGE: &str = "store.html";
pub const RECORDING: &str = "recording.json";
const RESULTS: &str = "results.edn";
/// The files of a run that the table links to, besides those in [`NODE_LOGS`].
const FILES: [&str; 5] = [RESULTS, "history.txt", "jepsen.log", "messages.svg", "script.json"];
const NODE_LOGS: &str = "node-logs";
/// The table has the newest runs, and says how many there are.
const ROWS_MAX: usize = 500;
/// The end of `results.edn` that holds both verdicts, in bytes.
const VERDICTS_LENGTH: u64 = 64;

pub struct Store(PathBuf);

/// The fields are in the order by which runs are sorted.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Run {
    timestamp: String,
    /// Among the runs of a workload that began in the same second. The first has none.
    number: Option<u32>,
    workload: String,
    /// Of its folder.
    name: String,
}

impl Store {
    /// Nothing unless the folder has a finished run.
    pub fn open(folder: &Path) -> Option<Self> {
        Some(Self(folder.to_owned())).filter(|store| !store.runs().is_empty())
    }

    /// The answer for a path that is not the site's.
    pub fn reply(&self, path: &str) -> Option<Reply> {
        match path {
            PAGE => Some(Reply::text(path, include_str!("store.html"))),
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
                    return files::reply(&[folder.join(RECORDING)], file);
                }
                let shown_as = if file == "messages.svg" { file } else { "plain.txt" };
                // A picture may hold a script.
                Some(Reply::bytes(&folder.join(file))?.typed(shown_as).with("Content-Security-Policy: sandbox"))
            }
        }
    }

    fn table(&self) -> Value {
        let runs = self.runs();
        let row = |Run { timestamp, workload, name, .. }: &Run| {
            let folder = self.0.join(workload).join(name);
            let files = file_names(&folder);
            let end = files.contains(&RESULTS).then(|| end_of(&folder.join(RESULTS))).flatten();
            let verdict = |key| end.as_deref().and_then(|end| value_of(key, end));
            json!({
                "workload": workload, "name": name, "timestamp": timestamp, "files": files, "logs": log_names(&folder),
                "valid": verdict(":valid? "), "strict": verdict(":strict-valid? "),
            })
        };
        json!({"count": runs.len(), "runs": runs.iter().rev().take(ROWS_MAX).map(row).collect::<Vec<_>>()})
    }

    /// The oldest first.
    fn runs(&self) -> Vec<Run> {
        let mut runs = Vec::new();
        for workload in names_in(&self.0, FileType::is_dir) {
            let names = names_in(&self.0.join(&workload), FileType::is_dir).into_iter();
            runs.extend(names.filter(|name| self.run_folder(&workload, name).is_some()).map(|name| {
                let (timestamp, number) = name.split_once('-').unwrap_or((&name, ""));
                Run { timestamp: timestamp.to_owned(), number: number.parse().ok(), workload: workload.clone(), name }
            }));
        }
        runs.sort_unstable();
        runs
    }

    fn run_folder(&self, workload: &str, name: &str) -> Option<PathBuf> {
        let parent = self.0.join(workload);
        let folder = parent.join(name);
        let is_run = is(&parent, FileType::is_dir)
            && is(&folder, FileType::is_dir)
            && is(&folder.join(RECORDING), FileType::is_file);
        is_run.then_some(folder)
    }
}

fn file_names(run: &Path) -> Vec<&'static str> {
    FILES.into_iter().filter(|name| is(&run.join(name), FileType::is_file)).collect()
}

fn log_names(run: &Path) -> Vec<String> {
    let logs = run.join(NODE_LOGS);
    let mut names = if is(&logs, FileType::is_dir) { names_in(&logs, FileType::is_file) } else { Vec::new() };
    // n2 comes before n10.
    names.sort_unstable_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    names
}

/// A link is neither a file nor a folder.
fn is(path: &Path, kind: fn(&FileType) -> bool) -> bool {
    path.symlink_metadata().is_ok_and(|it| kind(&it.file_type()))
}

fn names_in(folder: &Path, kind: fn(&FileType) -> bool) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.filter(|entry| is(&entry.path(), kind)).filter_map(|entry| entry.file_name().into_string().ok()).collect()
}

fn end_of(results: &Path) -> Option<String> {
    let mut file = File::open(results).ok()?;
    let mut end = Vec::new();
    file.seek(SeekFrom::Start(file.metadata().ok()?.len().saturating_sub(VERDICTS_LENGTH))).ok()?;
    file.read_to_end(&mut end).ok()?;
    Some(String::from_utf8_lossy(&end).into_owned())
}

/// `true`, `false` or `unknown`. The verdicts of the whole run are the last fields, after those of its parts.
fn value_of<'a>(key: &str, end: &'a str) -> Option<&'a str> {
    end.rsplit_once(key)?.1.trim_start_matches(':').split([',', '}']).next()
}
