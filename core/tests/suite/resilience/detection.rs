//! Tests of failure detectors in complete simulations.

use super::{builtin_scenario, final_metrics, parse_scenario, resilience_events, run_with_trace};
use switchyard::detect::Detection;
use switchyard::policy::Family as _;
use switchyard::scenario::Scenario;
use switchyard::trace::{EventKind, ResilienceEvent};

fn five_worker_scenario(detect: &str, script: &str) -> Scenario {
    parse_scenario(&format!(
        "until: 120s\nnodes: [{{count: 5}}]\npolicies: {{detect: {detect}}}\nnetwork: {{latency: {{fixed: 5ms}}}}\nscript: [{script}]"
    ))
}

fn detector_transitions(scenario: &Scenario) -> Vec<String> {
    let trace = run_with_trace(scenario);
    let transitions = trace.iter().filter_map(|event| match event.kind {
        EventKind::NodeDown { node, .. } => Some(format!("{node} down")),
        EventKind::NodeUp { node } => Some(format!("{node} up")),
        _ => None,
    });
    transitions.collect()
}

#[test]
fn fixed_timeout_detector_matches_its_shorthand() {
    let events = |detect| {
        run_with_trace(&builtin_scenario("detect-timeout", &[("policies.detect", detect)]))
            .iter()
            .cloned()
            .collect::<Vec<_>>()
    };
    assert!(
        events("{heartbeat: 1s, timeout: 1300ms}") == events("{fixed_timeout: {timeout: 1300ms}}")
    );
}

#[test]
fn each_detector_marks_a_worker_down_and_up_again() {
    for detector in Detection::TABLE {
        for [fault, end] in [
            ["crash: w2", "restart: w2"],
            ["pause: w2", "resume: w2"],
            ["isolate: w2", "heal: all"],
        ] {
            let scenario = five_worker_scenario(
                detector.key,
                &format!("{{at: 5s, {fault}}}, {{at: 40s, {end}}}"),
            );
            assert_eq!(
                detector_transitions(&scenario),
                ["w2 down", "w2 up"],
                "{} {fault}",
                detector.key
            );
        }
    }
}

#[test]
fn any_detector_takes_over_from_any_other() {
    for from in Detection::TABLE {
        for to in Detection::TABLE {
            let script = format!(
                "{{at: 2s, crash: w1}}, {{at: 30s, set_detect: {}}}, {{at: 33s, crash: w2}}",
                to.key
            );
            assert_eq!(
                detector_transitions(&five_worker_scenario(from.key, &script)),
                ["w1 down", "w2 down"],
                "{} to {}",
                from.key,
                to.key
            );
        }
    }
}

#[test]
fn swim_probes_indirectly_and_suspects_refute() {
    let script = "{at: 1s, cut: {from: w1, to: control}}";
    assert_eq!(
        final_metrics(&five_worker_scenario("fixed_timeout", script), ["detector.false_alarms"]),
        [1.0]
    );
    assert_eq!(resilience_events(&five_worker_scenario("swim", script)), []);
    let direct_only = five_worker_scenario("{swim: {indirect: 0, suspicion: 8}}", script);
    let refuted = resilience_events(&direct_only)
        .iter()
        .filter(|(_, incident)| matches!(incident, ResilienceEvent::SuspicionRefuted { .. }))
        .count();
    // Here a refutation reaches the control plane only through gossip, which may die out first.
    assert!(refuted > 20, "{refuted}");
    assert!(final_metrics(&direct_only, ["detector.false_alarms"])[0] <= 1.0, "{refuted}");
}
