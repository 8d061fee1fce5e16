//! The example of each policy: a built-in scenario that uses it, and whose expectations fail under its neighbours in
//! the table.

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
use switchyard_world::expect::{Claim, claims};
use switchyard_world::world::World;

/// A family that a scenario chooses from.
pub trait Slot: Family + Sized {
    /// Where its policy stands, as [`Scenario::with`] takes it.
    const PATH: &'static str;
    /// The key of the one that is in force at the start.
    fn key_in(scenario: &Scenario) -> &'static str;
}

impl Slot for Queue {
    const PATH: &'static str = "policies.queue";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.queue.key()
    }
}

impl Slot for Balance {
    const PATH: &'static str = "policies.balance";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.balance.key()
    }
}

impl Slot for Place {
    const PATH: &'static str = "policies.place";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.place.key()
    }
}

impl Slot for Predict {
    const PATH: &'static str = "policies.predict";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.policies.predict.key()
    }
}

impl Slot for Consensus {
    const PATH: &'static str = "control";
    fn key_in(scenario: &Scenario) -> &'static str {
        scenario.control.as_ref().map_or(Self::TABLE[0].key, Policy::key)
    }
}

/// Families of which a scenario may have no policy, or several: the first counts.
macro_rules! optional_slots {
    ($($family:ty, $path:literal, $($field:tt).+;)*) => {$(
        impl Slot for $family {
            const PATH: &'static str = $path;
            fn key_in(scenario: &Scenario) -> &'static str {
                scenario.policies.$($field).+.as_slice().first().map_or("", Policy::key)
            }
        }
    )*};
}

optional_slots! {
    Retry, "policies.retry", retry;
    Guard, "policies.guard", guard.0;
    Admit, "policies.admit", admit.0;
    Detection, "policies.detect", detector;
    Heal, "policies.heal", heal.0;
    Standby, "policies.standby", standby;
}

/// The entries before and after the one at `place` in a family's table.
pub fn beside<F: Family>(place: usize) -> impl Iterator<Item = &'static Entry<F::Object>> {
    [place.checked_sub(1), Some(place + 1)].into_iter().flatten().filter_map(|place| F::TABLE.get(place))
}

/// What became of the claims of a scenario with other policies in the places of its own; `None` when it takes none of
/// them, or does not run.
pub fn outcome(scenario: &Scenario, sets: &[(&str, &str)]) -> Option<Vec<Claim>> {
    let scenario = match (sets, &scenario.control) {
        ([], _) => scenario.clone(),
        // Another protocol gets the same size, timers and disks.
        ([(Consensus::PATH, key)], Some(own)) => {
            Scenario { control: Some(Policy::new(key)?.with_settings_of(own)), ..scenario.clone() }
        }
        _ => scenario.with(sets).ok()?,
    };
    let mut world = World::new(&scenario).ok()?;
    world.run(Time::NEVER, &mut ());
    Some(claims(&scenario, &world.view(), &world))
}

/// How many of `others` would break what the scenario says, in place of its own policy.
fn failing_count<F: Slot>(scenario: &Scenario, others: &[&str]) -> usize {
    let is_what_it_says = |other: &str| {
        let claims = outcome(scenario, &[(F::PATH, other)]);
        claims.is_some_and(|claims| claims.iter().all(Claim::is_met))
    };
    others.iter().filter(|other| !is_what_it_says(other)).count()
}

/// Whether the built-in scenario `name` has the policy `key`, and would not be what it says under any of `others`.
pub fn shows<F: Slot>(name: &str, key: &str, others: &[&str]) -> bool {
    matching::<F>(name, key).is_some_and(|(own, _)| failing_count::<F>(&own, others) == others.len())
}

/// How many families have another policy in force than the first of their table, which is the plainest.
fn non_default_count(scenario: &Scenario) -> usize {
    fn is<F: Slot>(scenario: &Scenario) -> usize {
        usize::from(F::key_in(scenario) != F::TABLE[0].key)
    }
    is::<Queue>(scenario)
        + is::<Balance>(scenario)
        + is::<Place>(scenario)
        + is::<Predict>(scenario)
        + is::<Consensus>(scenario)
        + usize::from(scenario.has_clients() || scenario.is_supervised())
        + scenario.policies.guard.0.len()
        + scenario.policies.admit.0.len()
        + scenario.policies.heal.0.len()
        + scenario.alarms.len()
}

/// The one of `names` that shows the policy at `place` in its family's table best: with as little else in it that is
/// unusual, and then with as many neighbours in the table that would break what it says, but one at least. The shortest
/// of several.
pub fn shown<F: Slot>(place: usize, names: impl IntoIterator<Item = &'static str>) -> Option<&'static str> {
    let key = F::TABLE.get(place)?.key;
    let others: Vec<_> = beside::<F>(place).map(|entry| entry.key).collect();
    let found = names.into_iter().filter_map(|name| Some((name, matching::<F>(name, key)?)));
    let mut found: Vec<_> = found.map(|(name, (own, length))| (non_default_count(&own), own, length, name)).collect();
    found.order_by_key(|candidate| candidate.0);
    // The plainest are run first, and the others only if none of those shows it.
    found.chunk_by(|a, b| a.0 == b.0).find_map(|alike| {
        let ranks =
            alike.iter().map(|(_, own, length, name)| (others.len() - failing_count::<F>(own, &others), length, *name));
        ranks.filter(|rank| rank.0 < others.len()).min().map(|rank| rank.2)
    })
}

/// The built-in scenario `name` and the length of its text, if it has the policy `key`. The claims of a scenario with
/// autoscalers, data or jobs are about those, not about its policies.
fn matching<F: Slot>(name: &str, key: &str) -> Option<(Scenario, usize)> {
    let may_have = |text: &str| text.contains(key) || F::key_in(&Scenario::default()) == key;
    let (_, text) = SCENARIOS.iter().find(|(known, text)| *known == name && may_have(text))?;
    Some((scenario(name).filter(|own| F::key_in(own) == key && !own.is_elastic() && own.batch.is_none())?, text.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scenario_shows_a_policy_when_its_neighbours_would_break_what_it_says() {
        // Among equal workers, weighted random choice is uniform.
        assert!(!shows::<Balance>("sixteen-queues", "random", &["weighted_random"]));
        assert!(shows::<Balance>("sixteen-queues", "random", &["round_robin"]));
        assert!(!shows::<Balance>("sixteen-queues", "greedy", &["round_robin"]));
        assert!(!shows::<Balance>("nowhere", "random", &[]));
        // Mistaken predictions show shortest first as well, but there is more to understand.
        assert_eq!(shown::<Queue>(1, ["convoy-fcfs", "exaggeration", "convoy-sjf"]), Some("convoy-sjf"));
        assert_eq!(shown::<Queue>(usize::MAX, ["convoy-sjf"]), None);
    }

    #[test]
    fn what_a_policy_does_not_fit_has_no_outcome() {
        let early = scenario("convoy-fcfs").unwrap();
        assert_eq!(outcome(&early, &[("policies.place", "best_fit")]), None);
        assert!(outcome(&early, &[]).unwrap().iter().all(Claim::is_met));
    }
}
