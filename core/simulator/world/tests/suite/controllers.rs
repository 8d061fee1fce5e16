//! Compares rolling updates, scaling during a rollout and preemption with the real controllers of
//! Kubernetes. `tests/oracles/record_controllers.py` recorded their answers, and describes how.

use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::StopReason;
use switchyard_world::view::ContainerStatus;
use switchyard_world::world::World;

/// The seconds that the simulated control plane gets for its messages and an election. Recorded
/// instants are at least twice as far apart.
const SLACK: u64 = 5;

#[derive(Deserialize)]
struct Case {
    name: String,
    /// Whether scaling creates a pod that the rollout deletes at once. The real scheduler bound it
    /// in between and the simulated one does not, so the stopping pods are not compared.
    #[serde(default)]
    has_binding_race: bool,
    scenario: Value,
    history: Vec<Snapshot>,
}

#[derive(Deserialize)]
struct Snapshot {
    /// The time in seconds.
    at: u64,
    /// The number of pods by image and state.
    pods: BTreeMap<String, u32>,
}

fn cases() -> impl Iterator<Item = Case> {
    let lines = include_str!("../../../../../tests/oracles/controllers.json").lines();
    lines.map(|line| serde_json::from_str(line).unwrap())
}

/// Runs `world` until `seconds`, and counts its containers as the recorder counts pods.
fn pods_at(world: &mut World, seconds: u64) -> BTreeMap<String, u32> {
    world.run(Time(seconds * 1_000_000), &mut ());

    let mut pods = BTreeMap::new();
    for container in world.view().containers {
        let states: &[&str] = match (container.stop, container.status) {
            // A preempted container stands both for the victim and for the pod that replaces it.
            (Some(StopReason::Preempted), _) => &["stopping", "pending"],
            (Some(_), _) => &["stopping"],
            (None, ContainerStatus::Pending) => &["pending"],
            (None, ContainerStatus::Ready) => &["ready"],
            (None, _) => &["unready"],
        };
        for state in states {
            *pods.entry(format!("{} {state}", container.image)).or_default() += 1;
        }
    }
    pods
}

fn new_world(text: &str) -> World {
    World::new(&Scenario::parse(text).unwrap()).unwrap()
}

/// Describes the first snapshot of `case` from which the simulator differs.
fn first_difference(mut case: Case) -> Option<String> {
    case.scenario["until"] = json!("1h");
    let mut world = new_world(&case.scenario.to_string());
    for Snapshot { at, mut pods } in case.history {
        let mut simulated = pods_at(&mut world, at + SLACK);
        if case.has_binding_race {
            pods.retain(|group, _| !group.ends_with("stopping"));
            simulated.retain(|group, _| !group.ends_with("stopping"));
        }
        if simulated != pods {
            return Some(format!("{} at {at} s: {simulated:?} instead of {pods:?}", case.name));
        }
    }
    None
}

#[test]
fn containers_match_the_recorded_pods_at_every_instant() {
    let differences: Vec<_> = cases().filter_map(first_difference).collect();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

#[test]
fn a_failover_after_the_last_request_changes_no_count() {
    let mut differences = Vec::new();
    // A commit takes 10 ms, so the leader crashes between different rounds of its decisions.
    for delay_ms in [7, 12, 22, 1_000] {
        for mut case in cases() {
            case.name += &format!(", with a crash after {delay_ms} ms,");
            case.scenario["control"] = json!("raft");
            case.scenario["network"] = json!({"latency": {"fixed": "5ms"}});

            let script = case.scenario["script"].as_array_mut().unwrap();
            let last = script.last().unwrap()["at"].as_str().unwrap();
            let seconds: u64 = last.trim_end_matches('s').parse().unwrap();
            script.push(
                json!({"at": format!("{}ms", seconds * 1_000 + delay_ms), "crash": "leader"}),
            );
            differences.extend(first_difference(case));
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}

// The following values follow from the scheduler's rules, and were not recorded.

#[test]
fn parallel_preemptions_share_a_disruption_budget() {
    let mut world = new_world("
version: 1
until: 2m
nodes: [{count: 3, cpu: 1}]
services:
- {name: kept, image: kept, replicas: 2, requests: {cpu: 1}, stop: 30s, budget: {max_unavailable: 1}}
- {name: other, image: other, requests: {cpu: 1}, stop: 30s, priority: 1, preempts: false}
- {name: high, image: high, replicas: 0, requests: {cpu: 1}, priority: 10}
script: [{at: 10s, scale: {service: high, replicas: 2}}]
");
    let pods = pods_at(&mut world, 41);
    assert_eq!(pods["high ready"], 2);
    assert_eq!(pods["kept ready"], 1);
}

#[test]
fn a_nominee_preempts_again_when_its_node_is_cordoned() {
    let mut world = new_world(
        "
version: 1
until: 2m
nodes: [{count: 2, cpu: 1}]
services:
- {name: low, requests: {cpu: 1}, stop: 60s, placed_on: [w1]}
- {name: other, requests: {cpu: 1}, stop: 10s, priority: 1, placed_on: [w2]}
- {name: high, image: high, replicas: 0, requests: {cpu: 1}, priority: 10}
script: [{at: 10s, scale: {service: high, replicas: 1}}, {at: 20s, drain: w1}]
",
    );
    assert_eq!(pods_at(&mut world, 29)["high pending"], 1);
    assert_eq!(pods_at(&mut world, 31)["high ready"], 1);
}

#[test]
fn a_nominee_does_not_satisfy_a_required_affinity() {
    let mut world = new_world("
version: 1
until: 2m
nodes: [{cpu: 1}]
services:
- {name: low, requests: {cpu: 1}, stop: 30s}
- {name: high, replicas: 0, requests: {cpu: 1}, priority: 10}
- {name: near, image: near, affinity: {pod: {required: [{labels: [{key: service, values: [high]}]}]}}}
script: [{at: 10s, scale: {service: high, replicas: 1}}]
");
    assert_eq!(pods_at(&mut world, 39)["near pending"], 1);
    assert_eq!(pods_at(&mut world, 41)["near ready"], 1);
}

#[test]
fn a_rollout_with_the_largest_surge_can_be_scaled() {
    let mut world = new_world("
version: 1
until: 1m
nodes: [{cpu: 4}]
services: [{name: web, replicas: 4, start: 10s, update: {surge: 65535, unavailable: 0}}]
script: [{at: 20s, update: {service: web, image: v2}}, {at: 21s, scale: {service: web, replicas: 5}}]
");
    assert_eq!(pods_at(&mut world, 32), BTreeMap::from([("v2 ready".to_owned(), 5)]));
}
