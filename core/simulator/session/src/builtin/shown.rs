//! Selects an example for each policy: a built-in scenario that uses the policy, and whose
//! expectations (bounds on its metrics) fail under the adjacent policies in its family's table.

use super::{SCENARIOS, scenario};
use switchyard_base::clock::Time;
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{Entry, Family, Policy};
use switchyard_consensus::Consensus;
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::Balance;
use switchyard_policies::detect::Detection;
use switchyard_policies::guard::Guard;
use switchyard_policies::heal::Heal;
use switchyard_policies::place::Place;
use switchyard_policies::predict::Predict;
use switchyard_policies::queue::Queue;
use switchyard_policies::retry::Retry;
use switchyard_policies::standby::Standby;
use switchyard_scenario::Scenario;
use switchyard_scenario::model::Model;
use switchyard_world::expect::{ExpectationResult, check_expectations};
use switchyard_world::world::World;

/// A policy family (queueing, load balancing and so on) for which a scenario selects a policy.
pub trait PolicySlot: Family + Sized {
    /// The path of the family's policy in a scenario, in the form that [`Scenario::with`] accepts.
    const PATH: &'static str;
    /// Returns the key of this family's policy at the start of `scenario`: the first if there are
    /// several, or an empty string if an optional policy is absent.
    fn key_in(scenario: &Scenario) -> &'static str;
}

impl PolicySlot for Queue {
    const PATH: &'static str = "policies.queue";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.queue.key()
    }
}

impl PolicySlot for Balance {
    const PATH: &'static str = "policies.balance";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.balance.key()
    }
}

impl PolicySlot for Place {
    const PATH: &'static str = "policies.place";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.place.key()
    }
}

impl PolicySlot for Predict {
    const PATH: &'static str = "policies.predict";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.predict.key()
    }
}

impl PolicySlot for Retry {
    const PATH: &'static str = "policies.retry";
    fn key_in(scenario: &Scenario) -> &'static str {
        Model::new(scenario).retry().value.as_ref().map_or("", Policy::key)
    }
}

impl PolicySlot for Consensus {
    const PATH: &'static str = "control";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.control.as_ref().map_or(Self::TABLE[0].key, Policy::key)
    }
}

/// Implements `PolicySlot` for families of which a scenario may have no policy, or several. Only
/// the first policy counts.
macro_rules! optional_slots {
    ($($family:ty, $path:literal, $($field:tt).+;)*) => {$(
        impl PolicySlot for $family {
            const PATH: &'static str = $path;
            fn key_in(scenario: &Scenario) -> &'static str {
                scenario.policies.$($field).+.as_slice().first().map_or("", Policy::key)
            }
        }
    )*};
}

optional_slots! {
    // family, path in a scenario file, field of `scenario.policies`;
    // Client-side protection against overload, such as circuit breakers.
    Guard, "policies.guard", guard.0;
    Admit, "policies.admit", admit.0;
    Detection, "policies.detect", detector;
    Heal, "policies.heal", heal.0;
    Standby, "policies.standby", standby;
}

/// Returns the entries before and after `index` in the policy table of family `F`.
pub fn neighbours<F: Family>(index: usize) -> impl Iterator<Item = &'static Entry<F::Object>> {
    [index.checked_sub(1), Some(index + 1)]
        .into_iter()
        .flatten()
        .filter_map(|index| F::TABLE.get(index))
}

/// Runs `scenario` with the `(path, policy)` pairs in `overrides` and returns its evaluated
/// expectations. Returns `None` if the overrides are rejected or the scenario does not run.
pub fn evaluate_expectations(
    scenario: &Scenario,
    overrides: &[(&str, &str)],
) -> Option<Vec<ExpectationResult>> {
    let scenario = match (overrides, &scenario.control) {
        ([], _) => scenario.clone(),
        // The new protocol keeps the cluster size, timers and disks of the current one.
        ([(Consensus::PATH, key)], Some(current)) => Scenario {
            control: Some(Policy::new(key)?.with_settings_of(current)),
            ..scenario.clone()
        },
        _ => scenario.with(overrides).ok()?,
    };
    let mut world = World::new(&scenario).ok()?;
    world.run(Time::NEVER, &mut ());
    Some(check_expectations(&scenario, &world.view(), &world))
}

/// Returns how many of the policies in `alternatives` fail the scenario's expectations when they
/// replace its policy.
fn failing_count<F: PolicySlot>(scenario: &Scenario, alternatives: &[&str]) -> usize {
    let meets_expectations = |policy: &str| {
        let results = evaluate_expectations(scenario, &[(F::PATH, policy)]);
        results.is_some_and(|results| results.iter().all(ExpectationResult::is_met))
    };
    alternatives.iter().filter(|policy| !meets_expectations(policy)).count()
}

/// Returns whether the built-in scenario `name` uses the policy `key` and fails its expectations
/// under each of `alternatives`.
pub fn demonstrates_policy<F: PolicySlot>(name: &str, key: &str, alternatives: &[&str]) -> bool {
    scenario_using_policy::<F>(name, key).is_some_and(|(candidate, _)| {
        failing_count::<F>(&candidate, alternatives) == alternatives.len()
    })
}

/// Counts the scenario's non-default features, as a measure of its complexity. A family's default
/// is the first policy in its table, which is the simplest. A supervised scenario has a failure
/// detector, healing rules, alarms or redundancy.
fn non_default_count(scenario: &Scenario) -> usize {
    fn non_default<F: PolicySlot>(scenario: &Scenario) -> usize {
        usize::from(F::key_in(scenario) != F::TABLE[0].key)
    }
    non_default::<Queue>(scenario)
        + non_default::<Balance>(scenario)
        + non_default::<Place>(scenario)
        + non_default::<Predict>(scenario)
        + non_default::<Consensus>(scenario)
        + usize::from(scenario.has_clients() || scenario.is_supervised())
        + scenario.policies.guard.0.len()
        + scenario.policies.admit.0.len()
        + scenario.policies.heal.0.len()
        + scenario.alarms.len()
}

/// Returns the scenario among `names` that best demonstrates the policy at `index` in its family's
/// table. At least one adjacent policy in the table must fail the scenario's expectations. Prefers
/// the fewest non-default features, then the most failing adjacent policies, then the shortest
/// source.
pub fn best_example<F: PolicySlot>(
    index: usize,
    names: impl IntoIterator<Item = &'static str>,
) -> Option<&'static str> {
    let key = F::TABLE.get(index)?.key;
    let alternatives: Vec<_> = neighbours::<F>(index).map(|entry| entry.key).collect();
    let candidates =
        names.into_iter().filter_map(|name| Some((name, scenario_using_policy::<F>(name, key)?)));
    let mut candidates: Vec<_> = candidates
        .map(|(name, (candidate, length))| (non_default_count(&candidate), candidate, length, name))
        .collect();
    candidates.order_by_key(|(complexity, ..)| *complexity);
    // Run the simplest scenarios first, and the others only if none of those demonstrates the
    // policy.
    candidates
        .chunk_by(|(complexity, ..), (next_complexity, ..)| complexity == next_complexity)
        .find_map(|group| {
            let ranks = group.iter().map(|(_, candidate, length, name)| {
                (alternatives.len() - failing_count::<F>(candidate, &alternatives), length, *name)
            });
            ranks
                .filter(|(passing_count, ..)| *passing_count < alternatives.len())
                .min()
                .map(|(.., name)| name)
        })
}

/// Returns the built-in scenario `name` and the length of its source, if it uses the policy `key`.
/// Elastic scenarios (with autoscalers or sharded data) and those with batch jobs, tiers or
/// tables of rates are
/// excluded, because their expectations test those features and not the policies.
fn scenario_using_policy<F: PolicySlot>(name: &str, key: &str) -> Option<(Scenario, usize)> {
    let may_have = |text: &str| text.contains(key) || F::key_in(&Scenario::default()) == key;
    let (_, text) =
        SCENARIOS.iter().find(|(entry_name, text)| *entry_name == name && may_have(text))?;
    Some((
        scenario(name).filter(|candidate| {
            let is_service = candidate
                .workload
                .iter()
                .any(|source| source.has_tier_keys() || source.rate_table().is_some());
            F::key_in(candidate) == key
                && !candidate.is_elastic()
                && candidate.batch.is_none()
                && !is_service
        })?,
        text.len(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_policy_of_the_only_source_is_the_scenarios() {
        let text = "{version: 1, nodes: [{}], workload: [{tasks: [{work: 1s}], retry: fixed}]}";
        assert_eq!(Retry::key_in(&Scenario::parse(text).unwrap()), "fixed");
    }

    #[test]
    fn example_must_fail_its_expectations_under_adjacent_policies() {
        // Among equal workers, weighted random choice is uniform.
        assert!(!demonstrates_policy::<Balance>("sixteen-queues", "random", &["weighted_random"]));
        assert!(demonstrates_policy::<Balance>("sixteen-queues", "random", &["round_robin"]));
        assert!(!demonstrates_policy::<Balance>("sixteen-queues", "greedy", &["round_robin"]));
        assert!(!demonstrates_policy::<Balance>("nowhere", "random", &[]));
        // `exaggeration` (wrong predictions) also demonstrates shortest job first, but is more
        // complex.
        assert_eq!(
            best_example::<Queue>(1, ["convoy-fcfs", "exaggeration", "convoy-sjf"]),
            Some("convoy-sjf")
        );
        assert_eq!(best_example::<Queue>(usize::MAX, ["convoy-sjf"]), None);
    }

    #[test]
    fn outcome_is_none_for_an_inapplicable_policy() {
        let convoy = scenario("convoy-fcfs").unwrap();
        assert_eq!(evaluate_expectations(&convoy, &[("policies.place", "best_fit")]), None);
        assert!(evaluate_expectations(&convoy, &[]).unwrap().iter().all(ExpectationResult::is_met));
    }
}
