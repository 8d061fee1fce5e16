//! Tests of an attack scenario's serialisation, validation errors and run limits.

use super::super::sim::AttackSimulation;
use super::super::{BUILTINS, Defence, ThreatScenario};
use super::{builtin, parse_threat};
use switchyard_scenario::from_text;

#[test]
fn every_builtin_is_short_deterministic_and_round_trips() {
    for (name, ..) in BUILTINS {
        let threat = builtin(name);
        assert_eq!(threat.check(), Ok(()));
        assert_eq!(
            parse_threat(&serde_json::to_string(&threat).expect("a scenario serialises")),
            threat
        );
        let recording = threat.run(1);
        let violated_property = &recording.violated;
        assert!(violated_property.is_some(), "{name}");
        assert!(recording.messages.len() <= 30, "{name}");
        assert_eq!(recording, threat.run(1));
    }
}

#[test]
fn defaults_are_left_out_and_unknown_fields_refused() {
    assert_eq!(
        serde_json::to_string(&ThreatScenario::default()).expect("a scenario serialises"),
        "{}"
    );
    for text in [
        "worker: 2",
        "attacker: {link: []}",
        "script: [{at: 0s, who: A, does: {submit: {work: 1s, x: 1}}}]",
    ] {
        assert!(from_text::<ThreatScenario>(text).is_err(), "{text}");
    }
}

#[test]
fn validation_error_includes_the_field_path() {
    for (text, expected) in [
        ("workers: 0", "threat.workers: expected 1 to 4, not 0"),
        ("until: 6s", "threat.until: expected 1ms to 3s, not 6s"),
        (
            "clients: [{name: n1}]",
            "threat.clients.0.name: expected a name of its own, but `n1` is taken",
        ),
        ("clients: [{name: '<b>'}]", "threat.clients.0.name: expected 1 to 12 letters or digits"),
        (
            "script: [{at: 0s, who: w1, does: campaign}]",
            "threat.script.0.who: expected one of n1, not `w1`",
        ),
        (
            "attacker: {stolen_tokens: [A]}",
            "threat.attacker.stolen_tokens.0: expected a name from `clients`, not `A`",
        ),
        (
            "attacker: {links: [{between: [all, w2], can: [read]}]}",
            "threat.attacker.links.0.between.1: expected one of n1, w1, not `w2`",
        ),
        (
            "{clients: [{name: A}], attacker: {script: [{at: 0s, tries: {forge: {of: A, command: crash}}}]}}",
            "threat.attacker.script.0.tries.forge.command: expected submit, cancel, drain or policy",
        ),
        (
            "attacker: {script: [{at: 0s, tries: {replay: w1}, times: 32}, {at: 0s, tries: {replay: w1}}]}",
            "threat.attacker.script.1: expected at most 32 attempts in all",
        ),
    ] {
        assert_eq!(
            parse_threat(text).check().map_err(|problem| problem.to_string()),
            Err(expected.to_owned())
        );
        let participants = parse_threat(text).run(1).lanes;
        assert!(participants.is_empty());
    }
}

#[test]
fn the_largest_scenario_runs_to_its_end_within_the_bound_on_events() {
    let submit = |index| {
        format!(
            "{{at: {}ms, who: A, does: {{submit: {{work: 1ms, secret: true}}}}}}",
            150 + index * 9
        )
    };
    let text = format!(
        "{{until: 3s, latency: 25ms, control_nodes: 5, workers: 4, quota: 255, clients: [{{name: A}}], script: [{}],
          attacker: {{captured: [n1, n2, n3, n4, n5], stolen_keys: [A],
          script: [{{at: 300ms, tries: {{forge: {{of: A, command: {{submit: {{work: 1ms}}}}}}}}, times: 32, every: 1ms}}]}}}}",
        (0..32).map(submit).collect::<Vec<_>>().join(", ")
    );
    let threat = ThreatScenario { defences: Defence::ALL.into(), ..parse_threat(&text) };
    assert_eq!(threat.check(), Ok(()));
    let sim = AttackSimulation::run(&threat, 1);
    assert!(!sim.is_cut_short);
    assert!(sim.recording.spans.len() > 32);
}
