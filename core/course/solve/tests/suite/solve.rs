//! Checks `solve`, and through it the policies and the simulator, against published answers.
//!
//! The cases are in `tests/oracles/`, in the format that `switchyard solve` reads, each with its
//! expected answer. They come from textbooks, from runs of nginx, Ciw and OSTEP's programs, and
//! from queueing theory.

use serde_json::{Value, json};
use switchyard_solve::solve;

const CPU_SCHED: &str = include_str!("../../../../../tests/oracles/cpu_sched.json");
const REALTIME: &str = include_str!("../../../../../tests/oracles/realtime.json");
const PREDICTION: &str = include_str!("../../../../../tests/oracles/prediction.json");
const TIMESHARE: &str = include_str!("../../../../../tests/oracles/timeshare.json");
const FAIRNESS: &str = include_str!("../../../../../tests/oracles/fairness.json");
const BALANCE: &str = include_str!("../../../../../tests/oracles/balance.json");
const PLACEMENT: &str = include_str!("../../../../../tests/oracles/placement.json");
const QUEUEING: &str = include_str!("../../../../../tests/oracles/queueing.json");

pub fn parse_documents(text: &str) -> Vec<Value> {
    serde_json::Deserializer::from_str(text)
        .into_iter()
        .map(|document| document.expect("a document"))
        .collect()
}

pub fn solve_document(document: &Value) -> Vec<Value> {
    let answers = solve(&document.to_string());
    let answers: Value = serde_json::from_str(&answers.text).expect("answers are JSON");
    answers.as_array().expect("answers are a list").clone()
}

pub fn document_cases(document: &Value) -> &Vec<Value> {
    document["cases"].as_array().expect("cases are a list")
}

/// Checks that `actual` contains everything in `expected`, with numbers within `tolerance`. The
/// error describes the first difference.
fn compare(
    expected: &Value,
    actual: &Value,
    tolerance: &dyn Fn(f64) -> f64,
    path: &str,
) -> Result<(), String> {
    match (expected, actual) {
        (Value::Object(expected), Value::Object(actual)) => {
            expected.iter().try_for_each(|(key, value)| {
                compare(
                    value,
                    actual.get(key).unwrap_or(&Value::Null),
                    tolerance,
                    &format!("{path}.{key}"),
                )
            })
        }
        (Value::Array(expected), Value::Array(actual)) if expected.len() == actual.len() => {
            let mut pairs = expected.iter().zip(actual).enumerate();
            pairs.try_for_each(|(index, (a, b))| {
                compare(a, b, tolerance, &format!("{path}[{index}]"))
            })
        }
        (Value::Number(a), Value::Number(b)) => {
            let a = a.as_f64().unwrap_or(f64::NAN);
            let b = b.as_f64().unwrap_or(f64::NAN);
            if (a - b).abs() <= tolerance(a) {
                Ok(())
            } else {
                Err(format!("{path}: expected {a}, not {b}"))
            }
        }
        (a, b) if a == b => Ok(()),
        (a, b) => Err(format!("{path}: expected {a}, not {b}")),
    }
}

/// Merges adjacent trace entries of the same job and, if present, the same level.
fn merge_adjacent_entries(trace: &Value) -> Value {
    let mut merged: Vec<Vec<Value>> = Vec::new();
    for entry in trace.as_array().expect("a trace is a list") {
        let entry = entry.as_array().expect("an entry is a list").clone();
        match merged
            .last_mut()
            .filter(|last| last[2..] == entry[2..] && last[1].as_f64() == entry[0].as_f64())
        {
            Some(last) => last[1] = entry[1].clone(),
            None => merged.push(entry),
        }
    }
    json!(merged)
}

/// Solves every case in `text` and checks its answer. A failure prints a command that reproduces
/// it.
fn assert_answers(text: &str, tolerance: &dyn Fn(f64) -> f64) {
    for document in parse_documents(text) {
        for (case, mut actual) in document_cases(&document).iter().zip(solve_document(&document)) {
            let mut expected = case["expect"].clone();
            if actual.get("expect").is_some() {
                actual = actual["expect"].take();
            }
            if let Some(trace) = expected.get_mut("trace") {
                *trace = merge_adjacent_entries(trace);
                actual["trace"] = merge_adjacent_entries(&actual["trace"]);
            }
            if let Err(difference) = compare(&expected, &actual, tolerance, "") {
                let kind = &document["kind"];
                panic!(
                    "{difference}\nswitchyard solve <<< '{{\"kind\": {kind}, \"cases\": [{case}]}}'\n{actual}"
                );
            }
        }
    }
}

#[test]
fn schedules_are_the_published_ones() {
    assert_answers(CPU_SCHED, &|_| 0.01);
}

#[test]
fn time_is_shared_as_ostep_stallings_and_ciw_do() {
    assert_answers(TIMESHARE, &|_| 1.1e-6);
}

#[test]
fn deadlines_and_weights_are_those_of_simso_and_smith() {
    assert_answers(REALTIME, &|_| 1e-6);
}

#[test]
fn fair_shares_are_those_of_the_papers_and_of_mesos_and_hadoop() {
    assert_answers(FAIRNESS, &|_| 1e-6);
}

#[test]
fn predictions_are_the_published_ones() {
    assert_answers(PREDICTION, &|_| 1e-6);
}

#[test]
fn picks_are_those_of_the_real_servers() {
    assert_answers(BALANCE, &|_| 1e-5);
}

#[test]
fn placements_and_programs_are_the_published_ones() {
    assert_answers(PLACEMENT, &|_| 1e-3);
}

#[test]
fn formulas_give_the_published_points() {
    // The reference values for SRPT and SJF are approximate integrals: uniform service is off by 5
    // in 100,000.
    assert_answers(QUEUEING, &|expected| 1e-4 * expected.abs());
}

#[test]
fn simulation_matches_theory_up_to_a_load_of_0_8() {
    const SAMPLES: f64 = 50_000.0;
    let document = parse_documents(QUEUEING).remove(0);
    let selected =
        document_cases(&document).iter().filter(|case| case["expect"]["rho"].as_f64() <= Some(0.8));
    let selected: Vec<Value> = selected.cloned().collect();
    assert!(selected.len() >= 9);
    for case in selected {
        let mut run = case.clone();
        run["simulate"] = json!({"samples": SAMPLES, "seed": 1});
        let actual = solve_document(&json!({"kind": "queueing/points", "cases": [run]})).remove(0);
        for (key, tolerance) in case["tolerance"].as_object().expect("tolerances") {
            let expected = case["expect"][key].as_f64().unwrap();
            let actual = actual["expect"][key].as_f64().unwrap_or(f64::NAN);
            let relative_error = (actual / expected - 1.0).abs();
            // The tolerances are four standard deviations of a run of 200,000 jobs.
            let allowed = tolerance.as_f64().unwrap() * (200_000.0 / SAMPLES).sqrt();
            assert!(
                relative_error <= allowed,
                "{}: {key} is {actual}, expected {expected}\n{run}",
                case["id"]
            );
        }
    }
}

#[test]
fn ties_at_the_end_of_a_slice_follow_the_case() {
    let starts = |tie_break: &str, params: Value| {
        let jobs = json!([
            {"id": "P1", "arrival": 0, "length": 8}, {"id": "P2", "arrival": 1, "length": 4},
            {"id": "P3", "arrival": 2, "length": 9}, {"id": "P4", "arrival": 3, "length": 5},
        ]);
        let case = json!({"policy": "rr", "params": params, "tie_break": tie_break, "jobs": jobs});
        let actual = solve_document(&json!({"kind": "cpu_sched/cases", "cases": [case]})).remove(0);
        let trace = actual["trace"].as_array().cloned().unwrap_or_default();
        trace
            .iter()
            .take(4)
            .map(|entry| entry[2].as_str().unwrap().to_owned())
            .collect::<Vec<_>>()
            .join(" ")
    };

    const ARRIVAL: &str = "P1 P2 P3 P1";
    const PREEMPTED: &str = "P1 P2 P1 P3";
    for (tie_break, expected) in [
        ("", ARRIVAL),
        ("arrival first", ARRIVAL),
        ("arrival_first", ARRIVAL),
        ("FIFO; a preempted job goes to the tail", ARRIVAL),
        (
            "at the end of a slice a job arriving at that instant is queued BEFORE the preempted job",
            ARRIVAL,
        ),
        ("the preempted job is queued after a job arriving at that instant", ARRIVAL),
        ("preempted first", PREEMPTED),
        ("preempted_first", PREEMPTED),
        ("the preempted job is queued BEFORE a job arriving at the same instant", PREEMPTED),
        ("a job arriving at the end of a slice is queued AFTER the preempted job", PREEMPTED),
    ] {
        assert_eq!(starts(tie_break, json!({"quantum": 2})), expected, "{tie_break}");
    }

    assert_eq!(starts("arrival first", json!({"quantum": 2, "arrival_first": false})), PREEMPTED);
}

#[test]
fn several_servers_share_one_queue() {
    let jobs = json!([
        {"id": 0, "arrival": 0, "length": 5, "priority": 2}, {"id": 1, "arrival": 0, "length": 4, "priority": 2},
        {"id": 2, "arrival": 1, "length": 3, "priority": 1}, {"id": 3, "arrival": 2, "length": 1, "priority": 1},
    ]);
    let finishes = |policy: &str| {
        let case =
            json!({"policy": policy, "params": {"servers": 2}, "tie_break": "id", "jobs": jobs});
        let actual = solve_document(&json!({"kind": "cpu_sched/cases", "cases": [case]})).remove(0);
        let rows = actual["per_job"].as_array().unwrap_or_else(|| panic!("{actual}")).clone();
        rows.iter().map(|job| job["finish"].as_i64().unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(finishes("fcfs"), [5, 4, 7, 6]);
    assert_eq!(finishes("sjf"), [5, 4, 8, 5]);
    // Job 1 is preempted at time 1 and job 0 at time 2. Both resume when the urgent jobs finish.
    assert_eq!(finishes("priority_preemptive_resume"), [6, 7, 4, 3]);
}

#[test]
fn invalid_input_is_reported_with_its_path() {
    let valid = json!({
        "policy": "rr", "params": {"quantum": 1}, "tie_break": "arrival first",
        "jobs": [{"id": 1, "arrival": 0, "length": 2}, {"id": 2, "arrival": 0, "length": 2}],
    });
    let error_with = |path: &str, value: Value| {
        let mut case = valid.clone();
        let (parent, key) = path.rsplit_once('/').unwrap();
        let parent = case.pointer_mut(parent).unwrap();
        match value {
            Value::Null => drop(parent.as_object_mut().unwrap().remove(key)),
            value => parent[key] = value,
        }
        let actual = solve_document(&json!({"kind": "cpu_sched/cases", "cases": [case, valid]}));
        assert!(actual[1].get("per_job").is_some(), "the other case is solved all the same");
        let error = &actual[0]["error"];
        format!("{}: {}", error["path"].as_str().unwrap(), error["message"].as_str().unwrap())
    };

    for (path, value, expected) in [
        ("/policy", Value::Null, "cases[0].policy: missing: expected a text"),
        (
            "/policy",
            json!("edf"),
            "cases[0].jobs[0].deadline: missing: expected a number of ticks from 0 up",
        ),
        ("/policy", json!("wspt"), "cases[0].jobs[0].weight: missing: expected a number above 0"),
        (
            "/policy",
            json!("rm"),
            "cases[0].jobs[0].period: missing: expected a number of ticks from 0 up",
        ),
        (
            "/policy",
            json!("best"),
            "cases[0].policy: there is no policy \"best\" here: expected one of fcfs, sjf,",
        ),
        ("/params", Value::Null, "cases[0].params.quantum: missing: expected a number above 0"),
        ("/params", json!([]), "cases[0].params: expected an object, not a list"),
        (
            "/params/quantum",
            Value::Null,
            "cases[0].params.quantum: missing: expected a number above 0",
        ),
        ("/params/quantum", json!(0), "cases[0].params.quantum: expected a number above 0, not 0"),
        (
            "/params/quantum",
            json!("NaN"),
            "cases[0].params.quantum: expected a number, not \"NaN\"",
        ),
        (
            "/params/servers",
            json!(0),
            "cases[0].params.servers: expected a whole number from 1 to 1000, not 0",
        ),
        ("/jobs", json!([]), "cases[0].jobs: expected 1 to 100000 jobs, not 0"),
        (
            "/jobs/0/length",
            json!(-3),
            "cases[0].jobs[0].length: expected a number of ticks from 0 to 9000000000, not -3",
        ),
        (
            "/jobs/0/length",
            json!(0),
            "cases[0].jobs[0].length: expected a number of ticks from 0.000001 up, not 0",
        ),
        (
            "/jobs/1/length",
            Value::Null,
            "cases[0].jobs[1].length: missing: expected a number of ticks above 0",
        ),
        (
            "/jobs/1/arrival",
            json!(1e300),
            "cases[0].jobs[1].arrival: expected a number of ticks from 0 to 9000000000",
        ),
        ("/jobs/1/id", json!(1), "cases[0].jobs[1].id: another job has the id 1"),
        ("/jobs/0/length", json!(1e9), "cases[0].params.quantum: 1000000002 slices are too many"),
        (
            "/jobs/1/arrival",
            json!(8_999_999_999_u64),
            "cases[0].jobs: all together would take more than 9000000000 ticks",
        ),
    ] {
        let actual = error_with(path, value);
        assert!(actual.starts_with(expected), "{actual}\n{expected}");
    }
}

/// Returns the error for the case `valid` after the field at `path` is set to `value`, or removed
/// if `value` is null.
fn error_of(valid: &Value, path: &str, value: Value) -> String {
    let mut case = valid.clone();
    let (parent, key) = path.rsplit_once('/').expect("a path begins with a slash");
    match (value, case.pointer_mut(parent).expect("the case has this path")) {
        (Value::Null, Value::Object(parent)) => drop(parent.remove(key)),
        (value, parent) => {
            *parent.pointer_mut(&format!("/{key}")).expect("the case has this path") = value
        }
    }
    let actual = solve_document(&json!({"kind": "cpu_sched/cases", "cases": [case]})).remove(0);
    let error = &actual["error"];
    assert!(error.is_object(), "{path} is not refused: {actual}");
    let field = |key: &str| error[key].as_str().expect("a text").to_owned();
    format!("{}: {}", field("path"), field("message"))
}

#[test]
fn time_sharing_policies_report_invalid_parameters() {
    let mlfq = json!({
        "policy": "mlfq", "tie_break": "see mlfq_rules",
        "params": {
            "levels": 2, "quantum_per_level_high_to_low": [2, 4], "allotment_slices_per_level_high_to_low": [1, 1],
            "boost_period": 10, "io_time": 3, "io_resets_allotment": false, "io_return_to_front": false,
        },
        "jobs": [{"id": 0, "arrival": 0, "length": 9, "io_every": 2}],
    });
    let quantum = "cases[0].params.quantum_per_level_high_to_low";
    let slices = "cases[0].params.allotment_slices_per_level_high_to_low";
    for (path, value, expected) in [
        (
            "/params/levels",
            Value::Null,
            "cases[0].params.levels: missing: expected the number of levels".to_owned(),
        ),
        (
            "/params/levels",
            json!(0),
            "cases[0].params.levels: expected a whole number from 1 to 64, not 0".to_owned(),
        ),
        ("/params/levels", json!(3), format!("{quantum}: expected 3 entries, one a level, not 2")),
        (
            "/params/quantum_per_level_high_to_low",
            Value::Null,
            format!("{quantum}: missing: expected a list"),
        ),
        (
            "/params/quantum_per_level_high_to_low",
            json!([]),
            format!("{quantum}: expected 2 entries"),
        ),
        (
            "/params/quantum_per_level_high_to_low/1",
            json!(0),
            format!("{quantum}[1]: expected a number of ticks from"),
        ),
        (
            "/params/quantum_per_level_high_to_low",
            json!("2"),
            format!("{quantum}: expected a number, not \"2\""),
        ),
        (
            "/params/quantum_per_level_high_to_low/0",
            json!(1e-6),
            format!("{quantum}: 9000004 slices are too many"),
        ),
        (
            "/params/allotment_slices_per_level_high_to_low/0",
            json!(0),
            format!("{slices}[0]: expected a whole number"),
        ),
        (
            "/params/allotment_slices_per_level_high_to_low/1",
            json!(-1),
            format!("{slices}[1]: expected a whole number"),
        ),
        (
            "/params/boost_period",
            json!(-1),
            "cases[0].params.boost_period: expected a number of ticks".to_owned(),
        ),
        (
            "/params/boost_period",
            json!(1e-6),
            "cases[0].params.boost_period: 21000000 boosts are too many".to_owned(),
        ),
        (
            "/params/io_time",
            Value::Null,
            "cases[0].params.io_time: missing: expected a number of ticks".to_owned(),
        ),
        (
            "/params/io_time",
            json!(9e9),
            "cases[0].params.boost_period: 3600000000 boosts are too".to_owned(),
        ),
        (
            "/params/io_resets_allotment",
            json!(1),
            "cases[0].params.io_resets_allotment: expected true or".to_owned(),
        ),
        (
            "/jobs/0/io_every",
            json!("a"),
            "cases[0].jobs[0].io_every: expected a number, not \"a\"".to_owned(),
        ),
        (
            "/jobs/0/io_every",
            json!(-2),
            "cases[0].jobs[0].io_every: expected a number of ticks from 0".to_owned(),
        ),
    ] {
        let actual = error_of(&mlfq, path, value);
        assert!(actual.starts_with(&expected), "{actual}\n{expected}");
    }

    let lottery = json!({
        "policy": "lottery", "tie_break": "id", "params": {"quantum": 2, "random_draws": [1, 2, 3]},
        "jobs": [{"id": 0, "arrival": 0, "length": 5, "tickets": 3}],
    });
    for (path, value, expected) in [
        (
            "/params/quantum",
            Value::Null,
            "cases[0].params.quantum: missing: expected a number of ticks above 0",
        ),
        (
            "/params/quantum",
            json!(0),
            "cases[0].params.quantum: expected a number of ticks from 0.000001 up, not 0",
        ),
        (
            "/params/random_draws",
            Value::Null,
            "cases[0].params.random_draws: missing: expected a list",
        ),
        (
            "/params/random_draws",
            json!([]),
            "cases[0].params.random_draws: 0 draws are too few: 3 quanta are run",
        ),
        (
            "/params/random_draws/1",
            json!(-2),
            "cases[0].params.random_draws[1]: expected a whole number from 0",
        ),
        (
            "/params/random_draws/1",
            json!(2.5),
            "cases[0].params.random_draws[1]: expected a whole number from 0",
        ),
        (
            "/jobs/0/tickets",
            json!(0),
            "cases[0].jobs[0].tickets: expected a whole number from 1 to 1000000, not 0",
        ),
        (
            "/jobs/0/tickets",
            Value::Null,
            "cases[0].jobs[0].tickets: missing: expected a whole number from 1",
        ),
    ] {
        let actual = error_of(&lottery, path, value);
        assert!(actual.starts_with(expected), "{actual}\n{expected}");
    }

    let feedback = json!({
        "policy": "feedback", "tie_break": "FIFO", "params": {"quantum": "1 at every level"},
        "jobs": [{"id": 0, "arrival": 0, "length": 5}],
    });
    for (value, expected) in [
        (
            Value::Null,
            "cases[0].params.quantum: missing: expected a number of ticks, or words such as",
        ),
        (json!("short"), "cases[0].params.quantum: expected a number of ticks, or words such as"),
        (
            json!("0 at every level"),
            "cases[0].params.quantum: expected a number of ticks, or words such as",
        ),
        (json!("99^i"), "cases[0].params.quantum: expected a number of ticks, or words such as"),
        (json!([1]), "cases[0].params.quantum: expected a number, not a list"),
    ] {
        let actual = error_of(&feedback, "/params/quantum", value);
        assert!(actual.starts_with(expected), "{actual}\n{expected}");
    }

    let shared = json!({
        "policy": "processor_sharing", "tie_break": "id", "params": {"servers": 1},
        "jobs": [{"id": 0, "arrival": 0, "length": 5}],
    });
    assert!(
        error_of(&shared, "/jobs/0/length", json!(0))
            .starts_with("cases[0].jobs[0].length: expected")
    );
    assert!(
        error_of(&shared, "/params/servers", json!(0))
            .starts_with("cases[0].params.servers: expected")
    );

    let stride = |case: Value| {
        solve_document(&json!({"kind": "fairness/stride", "cases": [case]})).remove(0)
    };
    for (case, expected) in [
        (json!({}), "cases[0].strides: missing: expected a list"),
        (json!({"strides": []}), "cases[0].strides: expected 1 to 26 entries, not 0"),
        (
            json!({"strides": [1, 0]}),
            "cases[0].strides[1]: expected a whole number from 1 to 60000, not 0",
        ),
        (
            json!({"tickets": [0]}),
            "cases[0].tickets[0]: expected a whole number from 1 to 10000, not 0",
        ),
        (
            json!({"strides": [59999, 59998]}),
            "cases[0]: the passes do not meet within 100000 picks",
        ),
    ] {
        let actual = stride(case);
        let error = format!(
            "{}: {}",
            actual["error"]["path"].as_str().unwrap(),
            actual["error"]["message"].as_str().unwrap()
        );
        assert!(error.starts_with(expected), "{error}\n{expected}");
    }
}

#[test]
fn an_io_that_is_never_reached_changes_nothing() {
    let finish = |io_every: Value| {
        let case = json!({
            "policy": "mlfq", "tie_break": "", "jobs": [{"id": 0, "arrival": 0, "length": 4, "io_every": io_every}],
            "params": {"levels": 1, "quantum": 3, "allotment": 1, "io_time": 5},
        });
        solve_document(&json!({"kind": "cpu_sched/cases", "cases": [case]})).remove(0)["per_job"][0]
            ["finish"]
            .clone()
    };
    assert_eq!(
        [json!(0), json!(4), json!(9), Value::Null].map(finish),
        [4, 4, 4, 4].map(|ticks| json!(ticks))
    );
    assert_eq!([json!(3), json!(2), json!(1)].map(finish), [9, 9, 19].map(|ticks| json!(ticks)));
}

/// On several servers each of n jobs runs at min(1, c/n); bars overlap, and the last job ends when
/// all work is done.
#[test]
fn processor_sharing_on_several_servers_is_exact_to_six_decimals() {
    let case = json!({
        "policy": "ps", "params": {"servers": 2}, "tie_break": "",
        "jobs": [
            {"id": 0, "arrival": 0, "length": 1}, {"id": 1, "arrival": 0, "length": 1}, {"id": 2, "arrival": 0, "length": 1},
            {"id": 3, "arrival": 0, "length": 1}, {"id": 4, "arrival": 0, "length": 1}, {"id": 5, "arrival": 0, "length": 2},
            {"id": 6, "arrival": 0.5, "length": 1.5},
        ],
    });
    let actual = solve_document(&json!({"kind": "cpu_sched/cases", "cases": [case]})).remove(0);
    let finishes: Vec<_> = actual["per_job"]
        .as_array()
        .unwrap()
        .iter()
        .map(|job| job["finish"].as_f64().unwrap())
        .collect();
    // Six jobs run at speed 1/3 until 0.5, then seven at 2/7. The five shortest have 5/6 left, and
    // finish at 0.5 + 35/12.
    assert_eq!(finishes, [3.416667, 3.416667, 3.416667, 3.416667, 3.416667, 4.416667, 4.083333]);
    assert_eq!(&actual["makespan"], &json!(4.416667));
    assert_eq!(&actual["trace"][6], &json!([0.5, 4.083333, 6]));
    assert_eq!(actual["avg"]["response"], json!(0));
}
