//! Tests of policies that a program implements itself, through the public API of the `switchyard`
//! crate alone.

mod families;
// A policy for every family, whose parameter shows in the trace.
mod probe;
mod rules;

use switchyard::clock::Time;
use switchyard::policy::{Entry, Extensible, Param, Policy, Value, Values};
use switchyard::scenario::Scenario;
use switchyard::trace::{Fingerprint, Trace};
use switchyard::world::World;

/// Four tasks that arrive together, late enough for a policy to be switched before.
const SCENARIO: &str = "
version: 1
until: 60s
nodes: [{name: w}]
workload:
  - tasks:
      - {arrival: 10s, work: 1s, priority: 0}
      - {arrival: 10s, work: 2s, priority: 1}
      - {arrival: 10s, work: 3s, priority: 2}
      - {arrival: 10s, work: 4s, priority: 3}
";

const PARAMS: &[Param] = &[Param::integer("target", 0, 9, 0, "The decision to make.")];

type Build<T> = fn(&Values) -> Box<T>;

fn scenario(overrides: &[(&str, &str)]) -> Scenario {
    Scenario::parse_with(SCENARIO, overrides).unwrap()
}

/// Creates a custom policy of the family `F` (queueing, balancing and so on). Its descriptor
/// (`Entry`) has a new memory address each time, on which no result may depend.
fn custom<F: Extensible>(key: &'static str, build: Build<F::Object>, target: i64) -> Policy<F> {
    Policy::custom(Box::leak(Box::new(Entry::new(key, PARAMS, build))))
        .with("target", Value::Integer(target))
}

struct Run {
    world: World,
    trace: Trace,
    /// A hash of the run's events.
    fingerprint: Fingerprint,
}

fn run(scenario: &Scenario) -> Run {
    let mut world = World::new(scenario).unwrap();
    let mut trace = Trace::new(100_000);
    let mut fingerprint = Fingerprint::default();
    world.run(Time::NEVER, &mut (&mut trace, &mut fingerprint));
    Run { world, trace, fingerprint }
}
