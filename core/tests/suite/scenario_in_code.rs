//! Tests of scenarios that a program builds or edits with the library alone.

use switchyard::clock::{Duration, Time};
use switchyard::link::RunLink;
use switchyard::scenario::{
    Expander, Input, NodeSpec, Partitioner, Scenario, Source, Step, Submit, TaskSpec, from_text,
};
use switchyard::world::World;

fn one_task() -> Scenario {
    let task = TaskSpec { work: Duration::SECOND, ..TaskSpec::default() };
    Scenario {
        nodes: vec![NodeSpec::default()],
        workload: vec![Source { tasks: vec![task], ..Source::default() }],
        ..Scenario::default()
    }
}

#[test]
fn the_defaults_in_code_are_those_of_a_file() {
    let text = "{version: 1, nodes: [{}], workload: [{tasks: [{work: 1s}]}]}";
    assert_eq!(Scenario::parse(text), Ok(one_task()));

    let submit = Submit { class: "tasks".into(), work: Duration::SECOND, ..Submit::default() };
    assert_eq!(from_text("{class: tasks, work: 1s}"), Ok(submit));
}

#[test]
fn the_types_of_a_scenarios_fields_have_names() {
    assert_eq!(from_text("price"), Ok(Expander::Price));
    assert_eq!(from_text("modulo"), Ok(Partitioner::Modulo));
}

#[test]
fn a_number_that_no_text_can_hold_is_refused() {
    let mut scenario = one_task();
    assert!(scenario.try_to_yaml().is_ok());

    scenario.nodes[0].price = Some(f64::INFINITY);
    assert_eq!(scenario.try_to_yaml().unwrap_err().path, "nodes.0.price");
    assert!(RunLink::from_scenario(scenario).try_encode().is_err());
}

#[test]
fn a_delay_that_no_text_can_hold_is_refused() {
    let with_delay = |by| {
        let step = Step { at: Time::ZERO, input: Input::DelayMessage { message: 1, by } };
        World::new(&Scenario { script: vec![step], ..one_task() }).map(drop)
    };
    assert_eq!(with_delay(Duration::SECOND), Ok(()));
    assert_eq!(with_delay(Duration(u64::MAX)).unwrap_err().path, "script.0.stall.for");
}
