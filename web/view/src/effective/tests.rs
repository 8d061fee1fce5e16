//! Tests that labels and controls follow the values that a run uses, wherever its file sets them.

use super::*;
use crate::pictures::{Canvas, Knob, Picture};
use crate::player::LaneSessions;
use crate::player::Player;
use crate::race::LaneChoice;
use crate::text::{Lang, Text};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::from_text;
use switchyard_diagram::svg::{Colour, SvgBuilder};

/// A key of a tier changes how a source is served, so this source has one in every variant.
const ONE_SOURCE: &str = "
version: 1
until: 20s
nodes: [{count: 3}]
workload:
  - class: web
    arrivals: {poisson: {rate: 2.5}}
    service: {exponential: {mean: 1s}}
    on_crash: rerun
";

/// Returns two values of `key`, of which the first is not the default.
fn values(key: PolicyKey) -> [&'static str; 2] {
    match key {
        PolicyKey::Binding => ["late", "early"],
        PolicyKey::Queue => ["lifo", "sjf"],
        PolicyKey::Balance => ["least_connections", "round_robin"],
        // A tier records a refusal in other events than the dispatcher, so no queue gets this long.
        PolicyKey::QueueLimit => ["100", "5"],
        PolicyKey::Timeout => ["2s", "3s"],
        PolicyKey::Retry => ["{full_jitter: {attempts: 3}}", "{fixed: {attempts: 2}}"],
        PolicyKey::Guard => ["circuit_breaker", "bulkhead"],
        PolicyKey::Admit => ["queue_length", "token_bucket"],
    }
}

fn scenario(overrides: &[(&str, &str)]) -> Scenario {
    Scenario::parse_with(ONE_SOURCE, overrides).unwrap()
}

/// Returns the scenario with `value` under `policies`, and with `value` on its source.
fn variants(key: PolicyKey, value: &str) -> [Scenario; 2] {
    [None, Some(0)].map(|origin| scenario(&[(&key.path(origin), value)]))
}

fn main_policies(scenario: &Scenario) -> Policies {
    Model::new(scenario).main_policies()
}

/// Returns the picture, the captions and the values of the policy menus at the time `at`.
fn shown(scenario: Scenario, at: Time) -> [String; 5] {
    const SIZE: [f64; 2] = [1344.0, 560.0];
    let mut player = Player::new(scenario).unwrap();
    player.seek(at);
    let frame = player.frame();

    let picture = Picture::of_kind(frame.picture_kind);
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (picture.draw)(&mut svg, &Canvas::new(&frame, Lang::En, SIZE));
    let caption = (picture.caption)(&frame, Lang::En);
    let view = &frame.view;
    let resilience = view.metrics.resilience.as_ref().map(|view| &view.policies);
    [
        format!("{:?} {:?} {resilience:?}", view.queue_policy, view.balance_policy),
        caption.text,
        caption.detail,
        (picture.describe)(&frame, Lang::En).concat(),
        svg.finish(SIZE, Colour::StageBackground, "en", "", ""),
    ]
}

fn assert_knob_changes(name: &str, scenario: &Scenario) {
    let Some(knob) = Knob::for_scenario(scenario, Lang::En) else { return };
    let stride = if knob.is_numeric { switchyard_support::scope::quick_or_full(6, 1) } else { 1 };
    for (index, choice) in knob.choices.iter().enumerate().step_by(stride) {
        let context = format!("{name}: {}", choice.label);
        let mut changed =
            choice.apply_to(scenario).unwrap_or_else(|error| panic!("{context}: {error}"));

        // Every value removes these two keys, so they do not count as a change.
        changed.expect.clone_from(&scenario.expect);
        changed.lanes.clone_from(&scenario.lanes);
        assert_eq!(changed == *scenario, index == knob.chosen, "{context}");
    }
}

#[test]
fn a_policy_is_shown_alike_wherever_it_is_set() {
    for &key in PolicyKey::ALL {
        for at in [Time(10_000_000), Time::NEVER] {
            let [global, local] = variants(key, values(key)[0]).map(|scenario| shown(scenario, at));
            for (global, local) in global.iter().zip(&local) {
                assert_eq!(global, local, "{key:?} at {at:?}");
            }
        }
    }
}

#[test]
fn a_knob_has_the_same_values_and_effects_wherever_a_policy_is_set() {
    for &key in PolicyKey::ALL {
        let scenarios = variants(key, values(key)[0]);
        let [knob, local_knob] = scenarios.each_ref().map(|it| Knob::for_scenario(it, Lang::En));
        assert_eq!(knob, local_knob, "{key:?}");

        for choice in knob.iter().flat_map(|knob| &knob.choices) {
            let [global, local] = scenarios
                .each_ref()
                .map(|scenario| main_policies(&choice.apply_to(scenario).unwrap()));
            assert_eq!(global, local, "{key:?}: {}", choice.label);
        }
    }
}

#[test]
fn a_lane_runs_its_policy_wherever_the_scenario_sets_it() {
    for &key in PolicyKey::ALL {
        let [originals, others] = values(key).map(|value| variants(key, value));
        let choices = [&originals[1], &others[1]].map(|it| LaneChoice::from_model(&Model::new(it)));
        for scenario in &originals {
            let lanes = LaneSessions::new(scenario, &choices).unwrap().snapshots();
            for (lane, choice) in lanes.iter().zip(&choices) {
                assert_eq!(lane.session().model().main_policies(), choice.policies, "{key:?}");
            }
        }
    }
}

#[test]
fn a_menu_edits_the_source_only_if_that_sets_the_policy() {
    use PolicyKey::{Admit, Balance, Guard, Queue, Retry, Timeout};
    for key in [Queue, Balance, Timeout, Retry, Guard, Admit] {
        let [originals, [_, expected]] = values(key).map(|value| variants(key, value));
        let current = main_policies(&originals[0]);
        let input = main_policies(&expected).inputs().find(|it| current.is_changed_by(it)).unwrap();

        let [global, local] =
            originals.map(|scenario| scenario_for_input(&Session::new(scenario).unwrap(), &input));
        assert!(global.is_none(), "{key:?}");
        assert_eq!(local.unwrap().unwrap().to_yaml(), expected.to_yaml(), "{key:?}");
    }
}

#[test]
fn sources_of_one_tier_change_together_and_another_tier_keeps_its_policy() {
    let text = "
version: 1
until: 20s
nodes: [{name: a}, {name: b}]
workload:
  - {class: web, nodes: [a], queue: lifo, arrivals: {poisson: {rate: 1}}, service: {fixed: 10ms}}
  - {class: web, nodes: [a], queue: lifo, arrivals: {poisson: {rate: 2}}, service: {fixed: 10ms}}
  - {class: db, nodes: [b], queue: lifo, arrivals: {poisson: {rate: 1}}, service: {fixed: 10ms}}
";
    let session = Session::new(Scenario::parse(text).unwrap()).unwrap();
    let input = Input::SetQueue(from_text("fcfs").unwrap());
    let changed = scenario_for_input(&session, &input).unwrap().unwrap();

    let model = Model::new(&changed);
    let queues: Vec<_> = model.sources().map(|source| source.queue().value.key()).collect();
    assert_eq!(queues, ["fcfs", "fcfs", "lifo"]);

    // The script editor and its rivals change the same sources.
    let scenario = session.scenario().clone();
    assert_eq!(
        with_policy_from(session.scenario(), scenario, Role::Queue).workload,
        changed.workload
    );
}

#[test]
fn the_knob_of_each_builtin_scenario_changes_it() {
    for (key, _) in builtin::SCENARIOS {
        assert_knob_changes(key, &builtin::scenario(key).unwrap());
    }
}

#[test]
fn a_table_of_rates_has_no_slider_for_a_poisson_rate() {
    let knob = Knob::for_scenario(&Scenario::parse(STAND_INS[0]).unwrap(), Lang::En).unwrap();
    assert_eq!(knob.label, Lang::En.translate(Text::QueueDiscipline));
}

#[test]
fn the_knob_of_a_scenario_with_a_stand_in_changes_it() {
    for text in STAND_INS {
        assert_knob_changes(text, &Scenario::parse(text).unwrap());
    }
}

/// Scenarios with a table of rates, measured service times, several calls, and a scale-up by more
/// than 255 %.
const STAND_INS: [&str; 4] = [
    "
version: 1
until: 60s
nodes: [{}]
workload:
  - arrivals: {table: [{at: 0s, rate: 0.2}, {at: 20s, rate: 2}, {at: 30s, rate: 0.2}]}
    service: {exponential: {mean: 1s}}
",
    "
version: 1
until: 60s
nodes: [{}]
workload:
  - arrivals: {poisson: {rate: 2}}
    service: {percentiles: {p50: 100ms, p99: 1s}}
",
    "
version: 1
until: 60s
nodes: [{count: 3}]
workload:
  - class: web
    arrivals: {poisson: {rate: 2}}
    service: {fixed: 10ms}
    calls: [{class: auth}, {class: db, connections: 4}]
  - {class: auth, service: {fixed: 10ms}}
  - {class: db, service: {fixed: 10ms}}
",
    "
version: 1
until: 60s
nodes: [{count: 4}]
services: [{name: web, replicas: 1, requests: {cpu: 1}}]
workload: [{class: web, arrivals: {poisson: {rate: 2}}, service: {fixed: 100ms}}]
autoscale:
  services:
    - {service: web, class: web, max: 4, target: 70, up: {policies: [{by: 900%, per: 15s}]}}
",
];

#[test]
fn a_lane_in_a_link_means_the_same_to_the_page_and_the_command_line() {
    for &key in PolicyKey::ALL.iter() {
        let [before, after] = values(key).map(|value| scenario(&[(&key.path(Some(0)), value)]));
        let wanted = main_policies(&after);
        let (defaults, overrides) =
            LaneChoice::new(wanted.clone(), Vec::new()).to_link(&Model::new(&before));
        assert_eq!(join_policies(&before, defaults.clone(), &overrides).unwrap(), wanted);

        let settings = switchyard_api::race::settings_from_link(&[defaults], &[overrides]);
        assert_eq!(
            main_policies(&before.into_overridden(&override_pairs(&settings[0].sets)).unwrap()),
            wanted
        );
    }
}

#[test]
fn a_declared_lane_keeps_its_changes_beyond_the_policies() {
    let lanes = "['queue=lifo,nodes.0.count=5', 'workload.0.queue=sjf,workload.0.threads=2']";
    let scenario = scenario(&[("lanes", lanes)]);
    let choices = LaneChoice::declared_in(&scenario);

    let expected = [("lifo", "nodes.0.count", "5"), ("sjf", "workload.0.threads", "2")];
    assert_eq!(choices.len(), expected.len());
    for (choice, (queue, path, value)) in choices.iter().zip(expected) {
        assert_eq!(choice.policies.queue.key(), queue);
        assert_eq!(choice.overrides, [(path.to_owned(), value.to_owned())]);
    }

    let settings = crate::race::lane_settings(&scenario, &choices);
    let lanes = switchyard_api::race::lanes(&scenario, &settings).unwrap();
    assert_eq!(lanes[0].scenario.nodes[0].count, 5);
}

#[test]
fn the_policies_of_a_lane_in_a_link_do_not_replace_those_of_a_source() {
    let scenario = scenario(&[("workload.0.queue", "lifo")]);
    let policies = join_policies(&scenario, Policies::default(), &[]).unwrap();
    assert_eq!(policies.queue.key(), "lifo");
}

#[test]
fn a_removed_timeout_does_not_return_with_an_earlier_input() {
    let script = "[{at: 1s, set_client: {timeout: 1s, cancel: true}}]";
    let scenario = scenario(&[("workload.0.timeout", "1s"), ("script", script)]);
    let session = Session::new(scenario).unwrap();

    let input = Input::SetClient(from_text("{cancel: true}").unwrap());
    let changed = scenario_for_input(&session, &input).unwrap().unwrap();
    assert_eq!(changed.script[0].input, input);
}
