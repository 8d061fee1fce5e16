//! Violations of safety and liveness as a reason why a trial (one run of a sweep or a search)
//! fails.

use crate::export::control::invariant_name;
use switchyard_trace::predicate::canonical_metric_key;
use switchyard_world::expect::ExpectationResult;
use switchyard_world::world::World;

/// The beginnings of the descriptions that [`unexpected_violation`] returns.
pub const VIOLATION_PREFIXES: [&str; 2] = ["safety violated", "liveness violated"];

/// Describes the violation of safety or liveness in the run of `world`, unless it has none or one
/// of the `expectations` demands a violation.
pub fn unexpected_violation(world: &World, expectations: &[ExpectationResult]) -> Option<String> {
    let demands_violation = |expectation: &ExpectationResult| {
        canonical_metric_key(&expectation.name) == "control.broken"
            && expectation.bounds.min > Some(0.0)
    };
    if expectations.iter().any(demands_violation) {
        return None;
    }

    let [safety, liveness] = VIOLATION_PREFIXES;
    match world.violation() {
        Some(violation) => Some(format!("{safety}: {}", invariant_name(violation.invariant))),
        None => world.progress().violates_liveness().then(|| format!("{liveness}: no progress")),
    }
}
