//! The scheduler under load and twenty seconds of random faults. A seed decides the size, the
//! parameters, the network and the faults.

use super::{TASKS, Trial};
use switchyard::consensus::ControlPolicy;
use switchyard::rng::Rng;
use switchyard::scenario::{Input, Scenario};
use switchyard_api::swarm;

/// Generates the scenario for `seed`. `trial` selects the consensus protocol under test.
pub(super) fn scenario(trial: Trial, seed: u64) -> Scenario {
    let mut rng = Rng::stream(seed, "soak");
    let mut one_of = |choices: &[&'static str]| choices[rng.below(choices.len() as u64) as usize];
    let nodes = one_of(&["3", "5"]);
    let flags = [(); 4].map(|()| one_of(&["true", "false"]));
    let [pre_vote, check_quorum, stickiness, backtracking] = flags;
    let snapshots = one_of(&["0", "10", "40"]);
    let batch = one_of(&["256", "1"]);
    let sync = one_of(&["0", "0", "2ms", "20ms"]);
    let loss = one_of(&["0", "0.02", "0.2"]);
    let latency = one_of(&[
        "{fixed: 5ms}",
        "{exponential: {mean: 10ms}}",
        "{uniform: {low: 1ms, high: 60ms}}",
    ]);
    let rates = one_of(&[
        "{crash: 0.3, pause: 0.2, worker_crash: 0.1, partition: 0.2, cut: 0.2, timeout: 0.2, transfer: 0.1}",
        "{crash: 1, timeout: 0.5}",
        "{crash: 0.4, membership: 0.4, partition: 0.2, transfer: 0.1}",
        "{impair: 1, drift: 0.5, snapshot: 0.5, timeout: 0.2}",
        "{fill_disk: 0.5, slow_disk: 0.5, crash: 0.3}",
        "{partition: 0.7, cut: 0.5, timeout: 0.3, isolate: 0.2}",
        "{pause: 0.8, crash: 0.2, worker_crash: 0.2, slow: 0.5}",
    ]);

    // A removed server gets no heartbeats and keeps deposing leaders with its campaigns. Progress
    // is only guaranteed if servers with a live leader ignore it (Raft, section 6).
    let stickiness = if rates.contains("membership") { "true" } else { stickiness };
    // Elections only terminate if messages are much faster than timeouts (Raft, section 5.6).
    let slow = latency.contains("60ms") || loss == "0.2";
    let timeouts =
        [("election_timeout_min", "500ms"), ("election_timeout_max", "1s"), ("lease", "400ms")];

    let mut params = vec![
        ("nodes", nodes),
        ("pre_vote", pre_vote),
        ("check_quorum", check_quorum),
        ("leader_stickiness", stickiness),
        ("fast_backtracking", backtracking),
        ("snapshot_entries", snapshots),
        ("append_entries_max", batch),
        ("sync", sync),
        ("window", one_of(&["4096", "3"])),
        ("disk", one_of(&["true", "false"])),
        ("backups", one_of(&["1", "2"])),
    ];
    if slow {
        params.extend(timeouts);
    }

    let control = trial.control_yaml(&params);
    let text = format!(
        "version: 1
seed: {seed}
until: 300s
control: {control}
nodes: [{{count: 4}}]
workload: [{{arrivals: {{poisson: {{rate: 4}}}}, service: {{exponential: {{mean: 400ms}}}}, limit: {TASKS}}}]
policies: {{balance: least_connections, detect: {{heartbeat: 200ms, timeout: 1s}}}}
network: {{latency: {latency}, loss: {loss}}}
faults: {{random: {rates}, until: 20s}}
"
    );
    limit_crashes(Scenario::parse(&text).expect("the generated scenario parses"))
}

/// Limits crashes to a minority if the log is only in memory, since it would not survive more. The
/// other nodes are paused instead.
fn limit_crashes(mut scenario: Scenario) -> Scenario {
    let abilities = scenario.control.as_ref().and_then(ControlPolicy::abilities);
    let Some(abilities) = abilities.filter(|abilities| abilities.volatile_log) else {
        return scenario;
    };
    let control_node_names = scenario.condition_names().control;
    let spared = &control_node_names[(control_node_names.len() - 1) / 2..];
    scenario.script =
        swarm::random_fault_steps(&scenario, &control_node_names, &scenario.node_names());
    scenario.faults = None;
    scenario.script.retain(|step| step.input.check_supported(abilities).is_ok());
    for step in &mut scenario.script {
        match &step.input {
            Input::Crash(name) if spared.contains(name) => step.input = Input::Pause(name.clone()),
            Input::Restart(name) if spared.contains(name) => {
                step.input = Input::Resume(name.clone())
            }
            _ => {}
        }
    }
    scenario
}
