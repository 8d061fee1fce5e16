//! The lanes that the page proposes: those with which a race opens, and the one that is added next.

use switchyard_api::policy::{Family, Policy};
use switchyard_api::queue::Queue;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Policies, Scenario};
use switchyard_view::race::{LANES_MIN, LaneChoice};
use switchyard_view::script::{comparison, scripted_role};

/// Preset lanes for built-in scenarios: the scenario's key, and the policy overrides of each lane.
/// An empty string is the unchanged scenario.
const PRESET_LANES: &[(&str, &[&str])] = &[
    ("playground", &["", "queue=fcfs", "queue=sjf", "balance=round_robin"]),
    ("three-nodes-fcfs", &["", "queue=round_robin"]),
    ("three-nodes-round-robin", &["queue=fcfs", ""]),
    ("convoy-fcfs", &["", "queue=sjf", "queue.round_robin.quantum=4s"]),
    ("convoy-sjf", &["queue=fcfs", ""]),
    ("shortest-remaining-time", &["queue=fcfs", "queue=sjf", ""]),
    ("round-robin-quantum", &["queue.round_robin.quantum=1s", "", "queue=fcfs"]),
    ("starvation", &["", "queue.priority.aging_interval=3s", "queue=fcfs"]),
    ("aging", &["queue=priority", "", "queue=fcfs"]),
    ("wrong-estimates", &["predict=exact", ""]),
    ("exaggeration", &["predict=exact", "", "predict=estimate"]),
    ("past-and-present", &["predict=exact", ""]),
    ("nine-in-ten", &["predict=exact", "", "predict=exponential_average"]),
    ("single-queue", &["", "queue=sjf", "queue=srtf"]),
    (
        "one-queue-for-sixteen",
        &["", "binding=early,balance=least_connections", "binding=early,balance=random"],
    ),
    ("sixteen-queues", &["", "balance=least_connections", "binding=late"]),
    ("fast-and-slow-round-robin", &["", "balance=least_connections", "balance=greedy"]),
    ("fast-and-slow-greedy", &["balance=round_robin", "balance=least_connections", ""]),
    ("three-regions", &["", "balance=least_connections", "balance=round_robin"]),
    ("slow-node", &["", "balance=least_connections", "balance=random"]),
];

/// Returns the initial lanes for a race of `scenario`: a user's policy script and the built-in
/// policies of the same kind (role), or the lanes from `PRESET_LANES` and the scenario, or else the
/// unchanged scenario and another queue discipline.
pub fn initial_lane_choices(scenario: &Scenario, key: Option<&str>) -> Vec<LaneChoice> {
    let model = Model::new(scenario);
    let current = LaneChoice::from_model(&model);
    if model.lanes.is_empty()
        && let Some(role) = scripted_role(&model)
    {
        let rivals = comparison::builtin_policy_keys(role)
            .iter()
            .filter_map(|key| comparison::with_builtin(&current.policies, role, key));
        return [current.clone()]
            .into_iter()
            .chain(rivals.map(|policies| LaneChoice::new(policies, Vec::new())))
            .collect();
    }

    let presets = PRESET_LANES
        .iter()
        .find(|(candidate, _)| Some(*candidate) == key)
        .map_or(&[][..], |(_, lanes)| lanes);
    let lane = |text: &&str| {
        let pairs = text.split(',').filter_map(|pair| pair.split_once('='));
        let overrides: Vec<_> =
            pairs.map(|(path, value)| (format!("policies.{path}"), value)).collect();
        let overrides: Vec<_> =
            overrides.iter().map(|(path, value)| (path.as_str(), *value)).collect();
        Some(LaneChoice::from_model(&Model::new(
            &scenario.clone().into_overridden(&overrides).ok()?,
        )))
    };
    let choices: Vec<_> =
        presets.iter().filter_map(lane).chain(LaneChoice::declared_in(scenario)).collect();

    if choices.len() >= LANES_MIN {
        choices
    } else {
        vec![current.clone(), next_lane_choice(&[current])]
    }
}

/// Returns a lane that differs from `choices`: the first lane's policies with the first discipline
/// in `Queue::TABLE` that no lane uses.
pub fn next_lane_choice(choices: &[LaneChoice]) -> LaneChoice {
    let is_used = |key: &str| choices.iter().any(|choice| choice.policies.queue.key() == key);
    let unused_queue = Queue::TABLE
        .iter()
        .find(|entry| !is_used(entry.key))
        .and_then(|entry| Policy::new(entry.key));
    let first = choices[0].policies.clone();
    LaneChoice::new(
        Policies { queue: unused_queue.unwrap_or_else(|| first.queue.clone()), ..first },
        choices[0].overrides.clone(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin::{self, SCENARIOS};
    use switchyard_view::player::LaneSessions;
    use switchyard_view::race::LANES_MAX;

    #[test]
    fn every_scenario_with_tasks_can_be_raced_and_no_two_lanes_are_alike() {
        for (key, _) in SCENARIOS {
            let scenario = builtin::scenario(key).unwrap();
            let choices = initial_lane_choices(&scenario, Some(key));
            let default_count = scenario.lanes.len().max(LANES_MIN);
            let expected_count = PRESET_LANES
                .iter()
                .find(|(candidate, _)| candidate == key)
                .map_or(default_count, |(_, lanes)| lanes.len());
            assert_eq!(choices.len(), expected_count, "{key}");
            for (index, choice) in choices.iter().enumerate() {
                assert!(!choices[..index].contains(choice), "{key}: lane {index}");
            }
            if !scenario.classes().is_empty() {
                assert!(LaneSessions::new(&scenario, &choices).is_ok(), "{key}");
            }
        }
        let is_builtin = |key: &str| SCENARIOS.iter().any(|(candidate, _)| *candidate == key);
        assert!(PRESET_LANES.iter().all(|(key, _)| is_builtin(key)));
    }

    #[test]
    fn initial_lanes_compare_a_script_with_builtin_policies() {
        switchyard_script::install();
        for role in switchyard_api::script::Role::ALL {
            let script =
                switchyard_api::script::Script::new(role.examples().next().unwrap().source);
            let mut scenario =
                switchyard_view::script::sample_scenario(role).0.with_script(role, script);
            scenario.lanes.clear();
            let choices = initial_lane_choices(&scenario.clone(), None);
            let scripted: Vec<_> =
                choices.iter().map(|choice| choice.policies.script(role).is_some()).collect();
            assert!(scripted[0], "{role:?}");
            assert!(!scripted[1..].contains(&true), "{role:?}");
            assert!(LaneSessions::new(&scenario, &choices).is_ok(), "{role:?}");
        }
    }

    #[test]
    fn next_choice_differs_from_existing_lanes() {
        let scenario = builtin::scenario("single-queue").unwrap();
        let mut choices = initial_lane_choices(&scenario.clone(), None);
        while choices.len() < LANES_MAX.min(Queue::TABLE.len()) {
            let next = next_lane_choice(&choices);
            assert!(!choices.contains(&next));
            choices.push(next);
        }
    }
}
