//! Tests of the simulated replicated key-value store, and their shared helpers.

mod builtins;
mod files;
mod guarantees;
mod quorums;
mod recipes;
mod search;
mod verdicts;

use super::{BUILTINS, Counterexample, Store};
use serde::Deserialize;
use std::ops::Range;
use switchyard_diagram::{Caption, JudgedRecording, Language, Recording};
use switchyard_history::{Consistency, ConsistencyCheck, Holds, Value, judge};
use switchyard_scenario::from_text;

const PROTOCOLS: [&str; 7] =
    ["none", "raft", "paxos", "multi_paxos", "zab", "{vr: {disk: true}}", "primary_backup"];

#[derive(Deserialize)]
struct File {
    seed: u64,
    store: Store,
}

fn builtin(name: &str) -> File {
    let (_, _, yaml, ..) = BUILTINS.iter().find(|(candidate, ..)| *candidate == name).unwrap();
    from_text(yaml).unwrap()
}

fn run_builtin(name: &str) -> Recording {
    let File { seed, store } = builtin(name);
    store.check().unwrap();
    store.run(seed)
}

fn parse_store(text: &str) -> Store {
    let store: Store = from_text(text).unwrap();
    store.check().unwrap();
    store
}

/// Searches `seeds` for a run in which `condition` occurs.
fn hunt(store: &Store, condition: &str, seeds: Range<u64>) -> Option<Counterexample> {
    store.hunt(condition, seeds, &mut |_| true).unwrap()
}

/// Returns the verdict and its explanation, as the command line and the page show them.
fn caption(store: &Store, seed: u64) -> Caption {
    JudgedRecording::from_run(store.recorded_run(seed), None).unwrap().caption(Language::En)
}

/// Checks the history against the consistency model that the recording claims, its `question`.
fn verdict(recording: &Recording) -> Holds {
    judge(recording.history.as_ref().unwrap(), &recording.question.unwrap()).unwrap().holds
}

fn verdict_under(recording: &Recording, consistency: &str) -> Holds {
    let history = recording.history.as_ref().unwrap();
    let question = ConsistencyCheck {
        consistency: Consistency::from_name(consistency).unwrap(),
        ..ConsistencyCheck::default_for(history)
    };
    judge(history, &question).unwrap().holds
}

/// Returns the results of the operations called `name`, in call order, with `?` for an unanswered
/// one.
fn operation_results(recording: &Recording, name: &str) -> Vec<String> {
    let named = recording
        .history
        .as_ref()
        .unwrap()
        .operations
        .iter()
        .filter(|operation| operation.name == name);
    named.map(|operation| operation.answer().map_or("?".to_owned(), Value::to_string)).collect()
}

/// Returns the diagram annotations that contain `part`, each prefixed with its participant's name.
fn marks_containing(recording: &Recording, part: &str) -> Vec<String> {
    let found = recording.marks.iter().filter(|mark| mark.text.en.contains(part));
    found.map(|mark| format!("{} {}", recording.lanes[mark.lane], mark.text.en)).collect()
}

/// Returns whether a sentence of the recording's summary (`facts`) contains `part`.
fn summary_contains(recording: &Recording, part: &str) -> bool {
    recording.facts.iter().any(|fact| fact.en.contains(part))
}
