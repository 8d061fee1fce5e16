//! Runs the scenarios in the folder `scenarios`, and checks their `expect` sections.
//!
//! A file has the cases of one subject, separated by `---`. A case is a whole scenario, whose
//! `title` names it and whose comment gives the reason for its values.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_world::expect::{ExpectationResult, check_expectations};
use switchyard_world::world::World;

/// The name and the text of each file. They are embedded, because wasm cannot read a folder.
const FILES: &[(&str, &str)] = &[
    ("actions.yaml", include_str!("scenarios/actions.yaml")),
    ("batch_guarantees.yaml", include_str!("scenarios/batch_guarantees.yaml")),
    ("combined.yaml", include_str!("scenarios/combined.yaml")),
    ("gossip.yaml", include_str!("scenarios/gossip.yaml")),
    ("task_progress.yaml", include_str!("scenarios/task_progress.yaml")),
    ("unequal_nodes.yaml", include_str!("scenarios/unequal_nodes.yaml")),
];

/// The error below which a value equals an expected number. Times are rounded to microseconds.
const TOLERANCE: f64 = 1e-5;

#[test]
fn every_scenario_meets_its_expectations() {
    let mut failures = Vec::new();
    for (file, text) in FILES {
        for case in text.split("\n---\n") {
            failures.extend(find_failures(case).iter().map(|failure| format!("{file}: {failure}")));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_case_fails_by_its_name_unless_it_has_expectations_and_meets_them() {
    let case = "version: 1\ntitle: one_task\nnodes: [{}]\nworkload: [{tasks: [{work: 1s}]}]\n";
    for expect in ["", "expect: {makespan: 1.00002}", "expect: {makespan: 2..3}", "expect: 1"] {
        let failures = find_failures(&format!("{case}{expect}"));
        assert_eq!(failures.len(), 1, "{expect}");
        assert!(failures[0].contains("one_task"), "{failures:?}");
    }
}

/// Runs `case`, and describes each way in which it fails.
fn find_failures(case: &str) -> Vec<String> {
    let scenario = match Scenario::parse(case) {
        Ok(scenario) => scenario,
        Err(error) => return vec![format!("{error}\n{case}")],
    };
    let name = &scenario.title;
    if scenario.expect.is_empty() {
        return vec![format!("{name}: `expect` is missing")];
    }

    let mut world = World::new(&scenario).unwrap_or_else(|problem| panic!("{name}: {problem}"));
    world.run(Time::NEVER, &mut ());
    let results = check_expectations(&scenario, &world.view(), &world);
    let missed = results.iter().filter(|result| !is_met(result));
    missed.map(|result| format!("{name}: {result}")).collect()
}

/// Returns whether `result` is within its range, or within the tolerance of its single number.
fn is_met(result: &ExpectationResult) -> bool {
    match (result.value, result.bounds.min, result.bounds.max) {
        (Some(value), Some(min), Some(max)) if min == max => (value - min).abs() < TOLERANCE,
        _ => result.is_met(),
    }
}
