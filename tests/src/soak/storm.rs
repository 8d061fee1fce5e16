//! A control plane alone, under a high rate of faults.

use super::Trial;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::ControlPolicy;
use switchyard::rng::Rng;
use switchyard::scenario::Scenario;
use switchyard_laboratory::{storm::FaultStorm, storm::LOG_SAFETY_FAULTS};

/// The number of random faults and writes that are generated for one run.
const TURNS: usize = 40;

/// Generates a scenario for the consensus protocol of `trial`, with random parameters and a storm
/// (a dense script) of faults.
pub(super) fn scenario(trial: Trial, seed: u64) -> Scenario {
    let mut rng = Rng::stream(seed, "storm");
    let mut one_of = |choices: &[&'static str]| choices[rng.below(choices.len() as u64) as usize];
    let control = trial.control_yaml(&[
        ("nodes", one_of(&["3", "3", "4", "5", "5"])),
        ("pre_vote", "false"),
        ("leader_stickiness", "false"),
        ("append_entries_max", one_of(&["256", "1"])),
        ("snapshot_entries", one_of(&["1000", "1000", "2"])),
        ("sync", one_of(&["0", "0", "0", "3ms"])),
        ("disk", one_of(&["false", "false", "true"])),
        ("lease", "60ms"),
    ]);
    let text = format!(
        "{{version: 1, seed: {seed}, until: 1s, nodes: [], control: {control}, network: {{latency: {{fixed: 5ms}}}}}}"
    );
    let scenario = Scenario::parse(&text).expect("the generated scenario parses");
    let control_node_names = scenario.condition_names().control;
    let storm = FaultStorm::new(rng, control_node_names, Time::ZERO, Duration::from_millis(5));
    let (mut script, end) = storm.generate(&LOG_SAFETY_FAULTS, FaultStorm::write, TURNS);
    let abilities = scenario
        .control
        .as_ref()
        .and_then(ControlPolicy::abilities)
        .expect("the control plane is replicated");
    script.retain(|step| step.input.check_supported(abilities).is_ok());
    Scenario { until: Some(end + Duration::from_millis(400)), script, ..scenario }
}
