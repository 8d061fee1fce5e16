//! Tests of script steps that select workers by a label.

#![cfg(not(target_arch = "wasm32"))]

use switchyard_base::clock::Time;
use switchyard_scenario::{Input, Scenario};
use switchyard_support::Edited as _;
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::World;

fn scenario(script: &str) -> Result<Scenario, String> {
    let text = format!(
        "{{version: 1, until: 9s, script: [{script}], workload: [{{arrivals: {{poisson: {{rate: 3}}}}, service: {{fixed: 1s}}}}],
          nodes: [{{name: a, count: 2, labels: {{rack: r1}}}}, {{name: b, labels: {{topology.kubernetes.io/zone: z}}}}, {{name: k=v}}]}}"
    );
    Scenario::parse(&text).map_err(|error| error.to_string())
}

/// Runs the scenario with `script`, and returns the hash of all its events.
fn fingerprint(script: &str) -> u64 {
    let mut fingerprint = Fingerprint::default();
    World::new(&scenario(script).unwrap()).unwrap().run(Time::NEVER, &mut fingerprint);
    fingerprint.value()
}

#[test]
fn step_with_a_label_applies_to_every_matching_worker() {
    for (before, step) in [
        ("", "crash: X"),
        ("{at: 1s, crash: a2},", "crash: X"),
        ("{at: 1s, crash: a1}, {at: 1s, crash: a2},", "restart: X"),
        ("", "pause: X"),
        ("{at: 1s, pause: a2},", "resume: X"),
        ("", "slow: {node: X, factor: 0.5}"),
        ("", "stall: {node: X, for: 1s}"),
        ("", "warn: {node: X, for: 1s}"),
        ("", "remove_node: X"),
        ("", "drain: X"),
        ("", "isolate: X"),
        ("", "cut: {from: control, to: X}"),
        ("", "impair: {from: X, to: all, loss: 0.5}"),
    ] {
        let [label, first, second] =
            ["rack=r1", "a1", "a2"].map(|name| format!("{{at: 2s, {}}}", step.edited("X", name)));
        let by_label = fingerprint(&format!("{before}{label}"));
        assert_eq!(by_label, fingerprint(&format!("{before}{first}, {second}")), "{step}");
        assert_ne!(by_label, fingerprint(before), "{step}");
    }
}

#[test]
fn labels_match_added_nodes_and_node_names_take_precedence() {
    let joins = "{at: 1s, add_node: {name: c, labels: {k: v, rack: r2}}}";
    for (label, name) in [
        ("partition: [[rack=r1], [control, zone=z]]", "partition: [[a1, a2], [control, b]]"),
        ("crash: rack=r2", "crash: c"),
        ("crash: kubernetes.io/hostname=k=v", "crash: k=v"),
    ] {
        let [by_label, by_name] =
            [label, name].map(|step| fingerprint(&format!("{joins}, {{at: 2s, {step}}}")));
        assert_eq!(by_label, by_name, "{label}");
    }
}

#[test]
fn a_label_that_no_node_has_is_refused() {
    for (script, expected) in [
        (
            "{at: 2s, crash: rack=r2}",
            "script.0.crash: at 2s no node has the label \"rack=r2\" (did you mean \"rack=r1\"?)",
        ),
        (
            "{at: 2s, stall: {node: x=y, for: 1s}}",
            "script.0.stall.node: at 2s no node has the label",
        ),
        ("{at: 2s, partition: [[rack=r1], [a2]]}", "a2 is in two groups"),
        ("{at: 2s, cut: {from: rack=r1, to: zone=z}}", "at one end only"),
    ] {
        let error = scenario(script).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
    let world = World::new(&scenario("").unwrap()).unwrap();
    assert_eq!(world.validate_input(&Input::Crash("rack=r1".to_owned())), Ok(()));
    assert_eq!(
        world.validate_input(&Input::Crash("x=y".to_owned())).unwrap_err(),
        "no node has the label \"x=y\""
    );
}
