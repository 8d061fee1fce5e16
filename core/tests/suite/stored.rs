//! Tests that the data which a release stored still opens, whole. `tests/stored` has a folder for
//! each release, and its README describes the files.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use crate::released::{assert_codes_verify, copy_folder, read, released_codes};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use switchyard::link::RunLink;
use switchyard::scenario::{Scenario, Step, from_text};

/// The links and calls whose results a correction has changed, by name, with the reason.
const CORRECTED: &[(&str, &str)] = &[("a plan", "waiting times count the open tasks")];

/// A row of `links.json`.
#[derive(Deserialize)]
struct StoredLink {
    name: String,
    link: String,
    /// The inputs of each branch, if they were recorded apart from the scenario.
    branches: Option<Vec<Value>>,
}

/// A row of `calls.json`.
#[derive(Deserialize)]
struct StoredCall {
    name: String,
    args: Vec<String>,
    stdin: Option<String>,
    exit: i32,
    /// The values that the output had, by their JSON pointers.
    #[serde(default)]
    json: BTreeMap<String, Value>,
    /// Texts that the output contained.
    #[serde(default)]
    text: Vec<String>,
}

#[test]
fn links_open_to_their_scenarios_and_inputs() {
    for release in releases() {
        for StoredLink { name, link, branches } in read_rows(&release.join("links.json")) {
            let run = RunLink::decode(&link).unwrap_or_else(|error| panic!("{name}: {error}"));
            let file = read(&release.join(format!("scenarios/{name}.yaml")));
            let scenario = Scenario::parse(&file).unwrap_or_else(|error| panic!("{name}: {error}"));
            assert_eq!(run.to_scenario().to_yaml(), scenario.to_yaml(), "{name}");

            let Some(branches) = branches else { continue };
            assert_eq!(run.tree.branches.len(), branches.len(), "{name}");
            for (branch, inputs) in run.tree.branches.iter().zip(branches) {
                let mut inputs: Vec<Step> = from_text(&inputs.to_string()).unwrap();
                scenario.resolve_all(&mut inputs);
                assert_eq!(branch.inputs, inputs, "{name}");
            }
        }
    }
}

#[test]
fn links_replay_to_their_fingerprints() {
    for release in releases() {
        for StoredLink { name, link, .. } in read_rows(&release.join("links.json")) {
            let run = RunLink::decode(&link).unwrap();
            assert!(run.fingerprint.is_some(), "{name}");
            let (_, divergence) = run.open().unwrap_or_else(|error| panic!("{name}: {error}"));
            assert_eq!(divergence.is_some(), is_corrected(&name), "{name}");
        }
    }
}

#[test]
fn completion_codes_verify() {
    // Each code takes a run to verify, and `released_completion_codes_still_verify` has most of them.
    let released = released_codes();
    for release in releases() {
        let codes = read(&release.join("codes.txt"));
        assert_codes_verify(codes.lines().filter(|code| !released.contains(*code)));
    }
}

#[test]
fn files_give_the_results_that_they_gave() {
    let program = Path::new(env!("CARGO_BIN_EXE_switchyard"));
    for release in releases() {
        // Opening a database or a node's log changes it.
        let scratch = tempfile::tempdir().unwrap();
        copy_folder(&release, scratch.path());

        for call in read_rows::<StoredCall>(&release.join("calls.json")) {
            let name = &call.name;
            let stdin = match &call.stdin {
                Some(file) => File::open(release.join(file)).unwrap().into(),
                None => Stdio::null(),
            };
            let output = Command::new(program)
                .args(&call.args)
                .current_dir(&scratch)
                .env("PATH", program.parent().unwrap())
                .stdin(stdin)
                .output()
                .unwrap();
            let stderr = String::from_utf8_lossy(&output.stderr);
            assert_eq!(output.status.code(), Some(call.exit), "{name}: {stderr}");

            let printed = String::from_utf8(output.stdout).unwrap();
            let difference = find_difference(&call, &printed);
            assert_eq!(difference.is_some(), is_corrected(name), "{name}: {difference:?}");
        }
    }
}

fn releases() -> Vec<PathBuf> {
    switchyard::script::install();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/stored");
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let releases: Vec<_> = paths.filter(|path| path.is_dir()).collect();
    assert!(!releases.is_empty());
    releases
}

fn read_rows<T: DeserializeOwned>(path: &Path) -> Vec<T> {
    serde_json::from_str(&read(path)).unwrap()
}

fn is_corrected(name: &str) -> bool {
    CORRECTED.iter().any(|(corrected, _)| *corrected == name)
}

/// Describes the first recorded text or value of `call` that `printed` lacks.
fn find_difference(call: &StoredCall, printed: &str) -> Option<String> {
    for text in &call.text {
        if !printed.contains(text) {
            return Some(format!("{text:?} is missing"));
        }
    }

    let output: Value = serde_json::from_str(printed).unwrap_or_default();
    for (pointer, recorded) in &call.json {
        let found = output.pointer(pointer);
        if !found.is_some_and(|found| contains(found, recorded)) {
            return Some(format!("{pointer} is {found:?}, and was {recorded}"));
        }
    }
    None
}

/// Returns whether `found` equals `recorded`, apart from the fields that only `found` has.
fn contains(found: &Value, recorded: &Value) -> bool {
    match (found, recorded) {
        (Value::Object(found), Value::Object(recorded)) => recorded
            .iter()
            .all(|(key, value)| found.get(key).is_some_and(|field| contains(field, value))),
        (Value::Array(found), Value::Array(recorded)) => {
            found.len() == recorded.len() && found.iter().zip(recorded).all(|(a, b)| contains(a, b))
        }
        _ => found == recorded,
    }
}
