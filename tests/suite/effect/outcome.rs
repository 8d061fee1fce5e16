//! A hash of a run's behaviour that is independent of how the run was configured.
//!
//! The trace fingerprint is unsuitable, because events repeat settings, such as the policy that an
//! input sets, even if nothing uses them.

use serde_json::{Value, json};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::mem::discriminant;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard::world::World;

/// The step limit of a run. A scenario that needs more steps counts as invalid.
const STEPS_MAX: u64 = 200_000;

#[derive(Default)]
struct Behaviour(DefaultHasher);

impl Sink for Behaviour {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        match event.kind {
            EventKind::PolicyChanged { .. } => {}
            EventKind::TaskStarted { task, node, .. } => (event.at, task, node).hash(&mut self.0),
            ref kind => (event.at, discriminant(kind)).hash(&mut self.0),
        }
    }
}

/// Runs `scenario` and returns a hash of the times and kinds of its events, its metrics, and the
/// nodes of its containers.
pub fn behaviour_hash(scenario: &Scenario) -> Result<u64, String> {
    let mut world = World::new(scenario).map_err(|problem| problem.to_string())?;
    let mut behaviour = Behaviour::default();
    if !world.run_with_step_limit(Time::NEVER, STEPS_MAX, &mut behaviour) {
        return Err("the run is too long".to_owned());
    }
    world.check_scripts().map_err(|halt| halt.to_string())?;
    if let Some(skipped) = world.skipped_steps().first() {
        return Err(skipped.to_string());
    }
    let mut view = world.view();
    view.metrics.series = Default::default();
    if let Some(resilience) = &mut view.metrics.resilience {
        resilience.clients.take_if(|clients| clients.requests == 0);
    }
    let nodes: Vec<_> = view
        .containers
        .iter()
        .map(|container| container.node.map_or(0, |node| node.0 + 1))
        .collect();
    // The tallies are the counters of the tasks and of the control plane.
    hash_numbers(&json!([view.metrics, view.tally, view.control_tally, nodes]), &mut behaviour.0);
    Ok(behaviour.0.finish())
}

/// Hashes the numbers in `value`. Names and zeros are skipped, so that the mere presence of a
/// metrics section does not count as an effect.
fn hash_numbers(value: &Value, hasher: &mut DefaultHasher) {
    match value {
        Value::Array(items) => {
            for item in items {
                hash_numbers(item, hasher);
            }
        }
        Value::Object(map) => {
            for item in map.values() {
                hash_numbers(item, hasher);
            }
        }
        _ => {
            if let Some(number) = value.as_f64()
                && number != 0.0
            {
                number.to_bits().hash(hasher);
            }
        }
    }
}
