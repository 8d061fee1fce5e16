//! Compares the example scripts with the built-in policies of the same name, on the built-in
//! scenarios.

use serde_json::Value;
use switchyard::builtin::SCENARIOS;
use switchyard::clock::Time;
use switchyard::scenario::{Binding, Scenario};
use switchyard::script::{Role, Script};
use switchyard::trace::{DecisionCandidate, Event, Sink};
use switchyard::world::World;
use switchyard_support::scope;

/// A sink that collects every event. It overwrites the `why` field, which names the policy, with
/// the event's time.
#[derive(Default)]
struct Events(Vec<Value>);

impl Sink for Events {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        let mut kind = serde_json::to_value(event.kind).expect("events are plain data");
        kind["why"] = event.at.0.into();
        self.0.push(kind);
    }
}

fn events(scenario: &Scenario) -> Vec<Value> {
    let max_events = scope::quick_or_full(200, 5_000);
    let mut world = World::new(scenario).expect("the scenario was validated");
    let mut events = Events::default();
    while events.0.len() < max_events && !world.run_with_step_limit(Time::NEVER, 50, &mut events) {}
    assert_eq!(world.script_fault(), None, "{}", scenario.title);
    events.0.truncate(max_events);
    events.0
}

/// Asserts that the scripted and built-in `policies` begin with the same events on every suitable
/// scenario, and returns the number of those scenarios. `role` is the kind of policy that the
/// scripts replace, and each pair holds an example script's key and a built-in policy in YAML.
fn assert_same_events(
    role: Role,
    policies: &[(&str, &str)],
    is_suitable: fn(&Scenario) -> bool,
) -> usize {
    switchyard_script::install();
    let scenarios = SCENARIOS
        .iter()
        .map(|(name, text)| (name, Scenario::parse(text).expect("the scenario is built in")));
    let scenarios: Vec<_> = scenarios
        .filter(|(_, scenario)| scenario.has_decisions_for(role) && is_suitable(scenario))
        .collect();

    let mut differing = Vec::new();
    for (key, policy) in policies {
        let example = role.examples().find(|example| example.key == *key).expect(key);
        for (name, scenario) in &scenarios {
            let scripted = scenario.with_script(role, Script::new(example.source));
            let Ok(builtin) = scripted.with(&[(&format!("policies.{}", role.key()), policy)])
            else {
                continue;
            };

            let script_events = events(&scripted);
            let builtin_events = events(&builtin);
            if script_events != builtin_events {
                differing.push(format!(
                    "{key} on {name}: {:?}",
                    script_events.iter().zip(&builtin_events).find(|(a, b)| a != b)
                ));
            }
        }
    }

    assert!(differing.is_empty(), "{}", differing.join("\n"));
    println!("{} scenarios for {role:?}", scenarios.len());
    scenarios.len()
}

#[test]
fn scripted_queues_give_the_schedules_of_the_built_in_ones() {
    fn has_one_queue(scenario: &Scenario) -> bool {
        // With late binding, all tasks wait in one central queue.
        scenario.policies.binding == Binding::Late || scenario.condition_names().workers.len() == 1
    }
    // Exclude placement rules that consider several tasks at once: they see tasks that round robin
    // queued at the same instant in arrival order, not in round-robin order.
    let takes_the_head = |scenario: &Scenario| {
        has_one_queue(scenario) && scenario.policies.place.build().window() == 1
    };
    assert!(
        assert_same_events(
            Role::Queue,
            &[("round_robin", "{round_robin: {quantum: 1s}}")],
            takes_the_head
        ) > 20
    );
    let policies = ["fcfs", "sjf", "srtf", "edf"].map(|key| (key, key));
    assert!(assert_same_events(Role::Queue, &policies, has_one_queue) > 20);

    // A script sees neither the time of I/O nor that of lost attempts, and decides only at events,
    // so a small task does not pass a large one between them.
    let has_plain_tasks = |scenario: &Scenario| {
        let workload = serde_json::to_string(&scenario.workload).expect("a workload is JSON");
        let has_key = |key| workload.contains(&format!("\"{key}\":"));
        has_one_queue(scenario)
            && scenario.script.is_empty()
            && scenario.faults.is_none()
            && !["io", "cpu", "memory", "disk"].into_iter().any(has_key)
    };
    assert!(assert_same_events(Role::Queue, &[("hrrn", "hrrn")], has_plain_tasks) > 10);
}

#[test]
fn scripted_least_connections_picks_the_same_nodes() {
    assert!(
        assert_same_events(Role::Balance, &[("least_connections", "least_connections")], |_| true)
            > 20
    );
}

#[test]
fn scripted_best_fit_places_on_the_same_nodes() {
    assert!(
        assert_same_events(Role::Place, &[("best_fit", "best_fit")], |scenario| scenario
            .policies
            .binding
            == Binding::Late)
            > 5
    );
}

/// Eight replicas are exactly at their target, and the run ends before the crashes are detected.
#[test]
fn a_scripted_autoscaler_does_not_take_lost_replicas_for_idle_ones() {
    switchyard::script::install();
    for (replicas, crashed) in [("metrics.busy * 1.9", 1), ("metrics.value * 0.155", 4)] {
        let crashes: Vec<_> =
            (1..=crashed).map(|node| format!("{{at: 61s, crash: w{node}}}")).collect();
        let text = format!(
            "version: 1
until: 95s
nodes: [{{count: 4, cpu: 4}}]
workload: [{{class: r, arrivals: {{deterministic: {{every: 125ms}}}}, service: 500ms}}]
services: [{{name: web, replicas: 8, requests: {{cpu: 1}}, placed_on: [w1, w1, w2, w2, w3, w3, w4, w4]}}]
autoscale: {{services: [{{service: web, class: r, max: 14, target: 50, down: {{window: 0}}}}]}}
policies:
  detect: {{heartbeat: 10s, timeout: 50s}}
  autoscaler: {{script: {{source: 'fn replicas(metrics) {{ {replicas} }}'}}}}
script: [{}]",
            crashes.join(", ")
        );
        let scenario = Scenario::parse(&text).expect("the scenario parses");
        let mut world = World::new(&scenario).expect("the scenario is valid");
        world.run(Time::NEVER, &mut ());

        assert_eq!(world.script_fault(), None);
        assert_eq!(world.view().services[0].desired, 8, "{replicas}");
    }
}
