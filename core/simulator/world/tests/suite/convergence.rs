//! Convergence after faults: connections keep their order, workers come to host what the ledger
//! says, the later of two requests wins, and the end of a run tells what is stuck.

mod connections;
mod containers;
mod requests;
mod verdicts;

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::world::World;

/// Three control nodes with a latency of 5 ms. The step `{at: 0s, timeout: n1}` makes `n1` lead.
const RAFT: &str = "control: {raft: {nodes: 3}}\nnetwork: {latency: {fixed: 5ms}, bandwidth: 100}";

const DETECT: &str = "policies: {detect: {heartbeat: 250ms, timeout: 1s}}";

#[derive(Default)]
struct Events(Vec<Event>);

impl Sink for Events {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        self.0.push(event);
    }
}

impl Events {
    fn matching(&self, matches: fn(&EventKind) -> bool) -> Vec<&Event> {
        self.0.iter().filter(|event| matches(&event.kind)).collect()
    }
}

/// Runs the scenario that consists of `sections`, and checks that it violates nothing.
fn run(sections: &[&str]) -> (World, Events) {
    let text = format!("version: 1\n{}", sections.join("\n"));
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut events = Events::default();
    world.run(Time::NEVER, &mut events);

    assert_eq!(world.violation(), None, "{text}");
    assert!(!world.progress().violates_liveness(), "{:?}\n{text}", world.progress());
    (world, events)
}
