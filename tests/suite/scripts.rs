//! The example scripts against the built-in policies of the same name, on the built-in scenarios.

use serde_json::Value;
use switchyard::builtin::SCENARIOS;
use switchyard::clock::Time;
use switchyard::scenario::{Binding, Scenario};
use switchyard::script::{Role, Script};
use switchyard::trace::{Candidate, Event, Sink};
use switchyard::world::World;
use switchyard_support::scope;

/// Every event, with its time in place of its reasons, which name the policy.
#[derive(Default)]
struct Events(Vec<Value>);

impl Sink for Events {
    fn emit(&mut self, event: Event, _: &[Candidate]) {
        let mut kind = serde_json::to_value(event.kind).expect("events are plain data");
        kind["why"] = event.at.0.into();
        self.0.push(kind);
    }
}

fn events(scenario: &Scenario) -> Vec<Value> {
    let most = scope::cases(200, 5_000);
    let mut world = World::new(scenario).expect("it was checked");
    let mut events = Events::default();
    while events.0.len() < most && !world.run_some(Time::NEVER, 50, &mut events) {}
    assert_eq!(world.script_fault(), None, "{}", scenario.title);
    events.0.truncate(most);
    events.0
}

/// Compares on every scenario that `fits`, and returns their number.
fn compare(role: Role, policies: &[(&str, &str)], fits: fn(&Scenario) -> bool) -> usize {
    switchyard_script::install();
    let all = SCENARIOS.iter().map(|(name, text)| (name, Scenario::parse(text).expect("it is built in")));
    let all: Vec<_> = all.filter(|(_, scenario)| scenario.suits(role) && fits(scenario)).collect();
    let mut differing = Vec::new();
    for (key, policy) in policies {
        let example = role.examples().find(|example| example.key == *key).expect(key);
        for (name, scenario) in &all {
            let scripted = scenario.scripted(role, Script::new(example.source));
            let Ok(builtin) = scripted.with(&[(&format!("policies.{}", role.key()), policy)]) else { continue };
            let ours = events(&scripted);
            let theirs = events(&builtin);
            if ours != theirs {
                differing.push(format!("{key} on {name}: {:?}", ours.iter().zip(&theirs).find(|(a, b)| a != b)));
            }
        }
    }
    assert!(differing.is_empty(), "{}", differing.join("\n"));
    println!("{} scenarios for {role:?}", all.len());
    all.len()
}

#[test]
fn scripted_queues_give_the_schedules_of_the_built_in_ones() {
    fn has_one_queue(scenario: &Scenario) -> bool {
        scenario.policies.binding == Binding::Late || scenario.names().workers.len() == 1
    }
    // A rule that places several tasks at once sees those that round robin queued at one moment by arrival, not by turn.
    let takes_the_head = |it: &Scenario| has_one_queue(it) && it.policies.place.build().window() == 1;
    assert!(compare(Role::Queue, &[("round_robin", "{round_robin: {quantum: 1s}}")], takes_the_head) > 20);
    let policies = ["fcfs", "sjf", "srtf", "hrrn", "edf"].map(|key| (key, key));
    assert!(compare(Role::Queue, &policies, has_one_queue) > 20);
}

#[test]
fn scripted_least_connections_picks_the_same_nodes() {
    assert!(compare(Role::Balance, &[("least_connections", "least_connections")], |_| true) > 20);
}

#[test]
fn scripted_best_fit_places_on_the_same_nodes() {
    assert!(compare(Role::Place, &[("best_fit", "best_fit")], |it| it.policies.binding == Binding::Late) > 5);
}
