//! Tests of how the cost of a placement grows with the central queue; see
//! [`switchyard_support::growth`]. The cost is counted in a whole simulation (`World`), since it
//! includes the dispatcher's search for the window of waiting tasks that a policy sees.

#![cfg(not(target_arch = "wasm32"))]

use switchyard_base::clock::Time;
use switchyard_base::policy::Family;
use switchyard_policies::place::{Place, PlacePolicy};
use switchyard_scenario::{Input, Scenario, Step};
use switchyard_support::growth::{MeasuredPolicy, assert_cost_scales, counted, queue_lengths};
use switchyard_support::scope::is_full_run;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::world::World;

/// Number of placements per measurement.
const PLACEMENTS_PER_MEASUREMENT: u64 = 3;

/// An event sink that counts placements.
struct PlacementCounter(u64);

impl Sink for PlacementCounter {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        self.0 += u64::from(matches!(event.kind, EventKind::TaskAssigned { .. }));
    }
}

/// Returns a world in which `tasks` tasks have arrived and hardly any has ended.
fn world_with_backlog(tasks: u32) -> World {
    let text = format!(
        "version: 1
nodes: [{{count: 3, cpu: 2}}]
policies: {{binding: late}}
workload: [{{arrivals: {{poisson: {{rate: 10000}}}}, service: {{uniform: {{low: 100s, high: 200s}}}}, limit: {tasks}}}]"
    );
    let mut world = World::new(&Scenario::parse(&text).expect("the scenario parses"))
        .expect("the scenario is valid");
    world.run(Time(20_000_000), &mut ());
    world
}

/// Returns the policies to measure. The graph planners are measured only with `--all`, because
/// their plan for 10,000 tasks takes minutes under Valgrind.
fn policies() -> impl Iterator<Item = PlacePolicy> {
    let all = Place::TABLE.iter().filter_map(|entry| PlacePolicy::new(entry.key));
    all.filter(|policy| is_full_run() || !policy.build().plans_graph())
}

/// Runs the placements whose instructions `no_cost_bends_upwards` counts. `assert_cost_scales` runs
/// this test by name under Valgrind.
#[test]
fn decides() {
    let worlds: Vec<_> = queue_lengths().iter().map(|size| world_with_backlog(*size)).collect();
    for policy in policies() {
        for mut world in worlds.iter().cloned() {
            world.schedule(Step { at: world.now(), input: Input::SetPlace(policy.clone()) });
            world.run(world.now(), &mut ());
            let mut placed = PlacementCounter(0);
            let mut place_one = || {
                let before = placed.0;
                while placed.0 == before {
                    assert!(world.step(&mut placed), "{} places nothing", policy.key());
                }
            };
            // The first removal from the middle of a queue builds its index, once for all tasks.
            for _ in 0..PLACEMENTS_PER_MEASUREMENT {
                place_one();
            }
            // `counted` repeats the closure, and Valgrind counts only the instructions inside it.
            counted(PLACEMENTS_PER_MEASUREMENT, &mut place_one);
        }
    }
}

/// Checks that no placement policy's cost grows too fast with the length of the queue.
#[test]
fn no_cost_bends_upwards() {
    let to_measured_policy = |policy: PlacePolicy| MeasuredPolicy {
        policy: policy.key().to_owned(),
        window: policy.build().window() as u32,
    };
    assert_cost_scales(
        "place",
        &policies().map(to_measured_policy).collect::<Vec<_>>(),
        PLACEMENTS_PER_MEASUREMENT,
    );
}
