//! The rules for custom policies that are the same for every policy family (queue, placement and so
//! on), tested with a queue discipline.

use super::probe::Probe;
use super::{custom, run, scenario};
use switchyard::clock::{MICROS_PER_SECOND, Time};
use switchyard::export::{Report, summary};
use switchyard::link::RunLink;
use switchyard::place::Place;
use switchyard::policy::{Entry, Param, Values};
use switchyard::queue::{QueueDiscipline, QueuePolicy};
use switchyard::race::Race;
use switchyard::scenario::{Input, Policies, Scenario, Step};
use switchyard::session::Session;

/// Builds the test policy `Probe`, which first starts the task whose priority is its `target`
/// parameter.
fn build(values: &Values) -> Box<dyn QueueDiscipline> {
    Probe::boxed(values)
}

/// Returns a custom policy named `key`, with a `target` of 2.
fn queue(key: &'static str) -> QueuePolicy {
    custom(key, build, 2)
}

/// Returns a scenario that begins with the policy `mine`, and then switches to `next_key`.
fn switching_to(next_key: &'static str) -> Scenario {
    let mut scenario = scenario(&[("context_switch", "1ms")]);
    scenario.policies.queue = queue("mine");
    scenario
        .script
        .push(Step { at: Time(MICROS_PER_SECOND), input: Input::SetQueue(queue(next_key)) });
    scenario
}

#[test]
#[should_panic(expected = "the queue key \"sjf\" is taken")]
fn key_of_a_built_in_policy_is_refused() {
    queue("sjf");
}

#[test]
#[should_panic(expected = "the default for target of mine must be a whole number from 0 to 9")]
fn default_out_of_bounds_is_refused() {
    const PARAMS: &[Param] = &[Param::integer("target", 0, 9, 10, "")];
    QueuePolicy::custom(Box::leak(Box::new(Entry::new("mine", PARAMS, build))));
}

#[test]
fn policies_with_different_entries_differ() {
    assert_ne!(queue("mine"), queue("yours"));
}

#[test]
fn override_of_another_field_keeps_custom_policies() {
    let mut scenario = switching_to("yours");
    let changed = scenario.clone().into_overridden(&[("seed", "7")]).unwrap();
    scenario.seed = 7;
    assert_eq!(changed, scenario);
}

#[test]
fn custom_policy_of_one_class_survives_an_override_but_gets_no_link() {
    let mut scenario = scenario(&[]);
    scenario.workload[0].queue = Some(queue("mine"));
    let changed = scenario.clone().into_overridden(&[("workload.0.threads", "2")]).unwrap();
    assert_eq!(changed.workload[0].queue, scenario.workload[0].queue);
    let error = RunLink::from_scenario(scenario).try_encode().unwrap_err().to_string();
    assert!(error.contains("mine"), "{error}");
}

#[test]
fn override_refuses_two_entries_with_one_key() {
    let error = switching_to("mine").into_overridden(&[("seed", "7")]).unwrap_err();
    assert_eq!(error.message, "two custom queue policies have the key \"mine\": rename one");
}

#[test]
fn override_does_not_make_a_key_known_elsewhere() {
    switching_to("yours").into_overridden(&[("seed", "7")]).unwrap();
    let error = Scenario::parse("{version: 1, nodes: [{}], policies: {queue: mine}}").unwrap_err();
    assert!(error.message.starts_with("there is no queue policy \"mine\""), "{error}");
}

#[test]
fn share_link_refuses_a_custom_policy_among_the_inputs() {
    let mut session = Session::new(scenario(&[])).unwrap();
    session.apply_input(Input::SetQueue(queue("mine"))).unwrap();
    let error = RunLink::from_session(&session).try_encode().unwrap_err();
    assert!(error.0.contains("\"mine\" is custom Rust code"), "{error}");
}

#[test]
fn file_accepts_built_in_policies() {
    assert_eq!(scenario(&[]).try_to_yaml(), Ok(scenario(&[]).to_yaml()));
}

#[test]
fn summary_names_the_policy_with_its_parameters() {
    let scenario = switching_to("yours");
    let run = run(&scenario);
    let view = run.world.view();
    let report = Report::new(&scenario, &view, &run.world, run.fingerprint);
    let text = summary::text(&scenario, &view, &report, &Default::default(), &[]);
    assert!(text.contains("queue yours (target 2)"), "{text}");
}

#[test]
fn race_drops_a_step_that_would_replace_the_compared_policy() {
    let base = scenario(&[("script", "[{at: 1s, set_queue: lpt}]")]);
    let mine = Policies { queue: queue("mine"), ..Policies::default() };
    // A race runs one scenario under several sets of policies, called lanes.
    let mut race =
        Race::from_policies(&base, &[("fcfs", Policies::default()), ("mine", mine)], 1).unwrap();
    while !race.advance(1_000).unwrap() {}
    // The tasks of 3, 2, 4 and 1 s start after 0, 3, 5 and 9 s.
    assert_eq!(race.table().lanes[1].mean("wait_mean"), Some(4.25));
}

#[test]
fn race_names_the_lane_whose_policies_do_not_fit() {
    let placement = custom::<Place>("mine", |values| Probe::boxed(values), 0);
    let early = Policies { place: placement, ..Policies::default() };
    let lanes = [("default", Policies::default()), ("early binding", early)];
    let refused = Race::from_policies(&scenario(&[]), &lanes, 1).err().unwrap();
    assert_eq!(refused.lane, "early binding");
}
