//! Tests of worlds that are built without some of their optional parts.

use switchyard_base::clock::Time;
use switchyard_scenario::model::Model;
use switchyard_scenario::{Input, Scenario};
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::{Parts, World};

const TASKS: &str = "workload: [{tasks: [{work: 2s}, {work: 3s}, {arrival: 4s, work: 1s}]}]";

fn build(keys: &str, parts: Parts) -> Result<World, String> {
    let text = format!("version: 1\nuntil: 20s\nnodes: [{{name: a}}, {{name: b}}]\n{keys}");
    let scenario = Scenario::parse(&text).unwrap();
    scenario.check().unwrap();
    World::from_checked_model(&Model::new(&scenario), parts)
        .map_err(|problem| problem.message.to_string())
}

/// Asserts that the run with `parts` has the events and the final view of the run with all parts.
fn assert_same_run(keys: &str, parts: Parts) {
    let [partial, complete] = [parts, Parts::ALL].map(|parts| {
        let mut world = build(keys, parts).unwrap();
        let mut fingerprint = Fingerprint::default();
        world.run(Time::NEVER, &mut fingerprint);
        (fingerprint, format!("{:?}", world.view()))
    });
    assert_eq!(partial, complete, "{keys}");
}

#[test]
fn raft_with_crashes_needs_no_part() {
    let raft = "control: {raft: {nodes: 3}}
script:
  - {at: 1s, crash: leader}
  - {at: 2s, crash: a}
  - {at: 12s, restart: a}
  - {at: 15s, remove_node: b}";
    assert_same_run(&format!("{TASKS}\n{raft}"), Parts::NONE);
}

#[test]
fn a_scenario_is_refused_without_its_part_and_runs_with_it() {
    let cases = [
        (
            "workload: [{clients: 2, think: {fixed: 1s}, service: {fixed: 1s}}]",
            "requests and supervision",
            Parts::NONE.with_resilience(),
        ),
        ("services: [{name: web}]", "containers", Parts::NONE.with_containers()),
        (
            "data: {shards: 4, size: 1, rate: 1, replicas: 1}",
            "elasticity",
            Parts::NONE.with_elasticity(),
        ),
        (
            "policies: {binding: late}\nbatch: {jobs: [{name: job, stages: [{tasks: 3, service: {fixed: 1s}}]}]}",
            "batch jobs",
            Parts::NONE.with_batch(),
        ),
    ];
    for (keys, name, parts) in cases {
        assert_eq!(
            build(keys, Parts::NONE).err(),
            Some(format!("this program was built without {name}"))
        );
        assert_same_run(keys, parts);
    }
}

#[test]
fn an_input_is_refused_without_its_part() {
    let world = build(TASKS, Parts::NONE).unwrap();
    assert_eq!(
        world.validate_input(&Input::Cancel("default".into())).unwrap_err(),
        "this program was built without requests and supervision"
    );

    let message = "this program was built without containers";
    assert_eq!(world.validate_input(&Input::Drain("a".into())).unwrap_err(), message);
    let scripted = format!("{TASKS}\nscript: [{{at: 1s, drain: a}}]");
    assert_eq!(build(&scripted, Parts::NONE).err().unwrap(), message);
}
