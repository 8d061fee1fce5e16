//! Tests of the replicated control plane: no task is lost and none is done twice, however leaders
//! fail.

use crate::world::{parse_scenario, run_traced};
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::rng::Rng;
use switchyard_consensus::raft::Why;
use switchyard_scenario::{All, Impair, Input, MembershipMethod, Step};
use switchyard_session::session::Session;
use switchyard_support::Edited as _;
use switchyard_trace::trace::{DropReason, Event, EventKind, Fingerprint, Trace};
use switchyard_world::world::World;

const SCENARIO_TEMPLATE: &str = "
version: 1
control: {raft: {nodes: NODES, snapshot_entries: 30}}
nodes: [{count: 4}]
policies: {balance: round_robin, detect: {heartbeat: 100ms, timeout: 450ms}}
network: {latency: {uniform: {low: 2ms, high: 8ms}}}
until: 60s
workload: [{arrivals: {deterministic: {every: 100ms}}, service: {fixed: 300ms}, limit: 50}]
";

fn scenario_yaml(nodes: u8, script: &str) -> String {
    format!("{}{script}", SCENARIO_TEMPLATE.edited("NODES", &nodes.to_string()))
}

/// Asserts that no task was completed twice, and returns the number of completed tasks.
fn count_unique_completions(trace: &Trace) -> usize {
    let mut done: BTreeMap<TaskId, u32> = BTreeMap::new();
    for event in trace.iter() {
        if let EventKind::TaskCompleted { task, .. } = event.kind {
            *done.entry(task).or_default() += 1;
        }
    }
    assert!(done.values().all(|times| *times == 1), "{done:?}");
    done.len()
}

#[test]
fn a_cluster_elects_a_leader_and_does_the_work() {
    for nodes in [1, 3, 5] {
        let (world, trace) = run_traced(&scenario_yaml(nodes, ""));
        assert_eq!(count_unique_completions(&trace), 50, "{nodes} nodes");
        let view = world.view();
        // Only an up-to-date leader is `serving`.
        assert_eq!(view.control.iter().filter(|node| node.serving).count(), 1);
    }
}

#[test]
fn a_leader_that_crashes_under_load_costs_nothing_but_time() {
    for crashed in ["n1", "n2", "n3"] {
        let (_, trace) = run_traced(&scenario_yaml(
            3,
            &format!("script: [{{at: 2s, crash: {crashed}}}, {{at: 10s, restart: {crashed}}}]\n"),
        ));
        assert_eq!(count_unique_completions(&trace), 50, "{crashed}");
    }
}

#[test]
fn recording_changes_nothing() {
    let scenario = parse_scenario(&scenario_yaml(
        3,
        "script: [{at: 2s, crash: n1}, {at: 4s, restart: n1}, {at: 5s, crash: n2}]\n",
    ));
    let mut untraced = World::new(&scenario).unwrap();
    untraced.run(Time::NEVER, &mut ());
    let mut traced = World::new(&scenario).unwrap();
    traced.run(Time::NEVER, &mut Fingerprint::default());
    assert_eq!(untraced.metrics(), traced.metrics());
    assert_eq!(untraced.steps(), traced.steps());
}

/// Returns a script that injects random node, network, clock and disk faults and membership changes
/// for ten seconds, and then repairs them all.
fn random_fault_script(seed: u64, nodes: u8) -> Vec<Step> {
    let mut rng = Rng::stream(seed, "faults");
    let control = |rng: &mut Rng| format!("n{}", rng.below(nodes.into()) + 1);
    let worker = |rng: &mut Rng| format!("w{}", rng.below(4) + 1);

    let mut steps = Vec::new();
    for _ in 0..40 {
        let at = Time(300_000 + rng.below(9_700_000));
        let input = match rng.below(28) {
            0..=1 => Input::Crash(control(&mut rng)),
            2..=4 => Input::Restart(control(&mut rng)),
            5 => Input::Pause(control(&mut rng)),
            6..=7 => Input::Resume(control(&mut rng)),
            8 => Input::Timeout(control(&mut rng)),
            9 => Input::Transfer(control(&mut rng)),
            10 => Input::Crash(worker(&mut rng)),
            11 => Input::Restart(worker(&mut rng)),
            12 => Input::Pause(worker(&mut rng)),
            13 => Input::Resume(worker(&mut rng)),
            14 => {
                let mut groups = vec![Vec::new(), Vec::new()];
                let workers = (1..=4).map(|number| format!("w{number}"));
                for name in (1..=nodes).map(|number| format!("n{number}")).chain(workers) {
                    groups[rng.below(2) as usize].push(name);
                }
                Input::Partition(groups)
            }
            15..=16 => Input::Heal(All::All),
            17 => Input::Isolate(control(&mut rng)),
            18..=19 => {
                let loss = rng.next_f64() / 2.0;
                let duplicate = rng.next_f64();
                let from = control(&mut rng);
                let to = control(&mut rng);
                Input::Impair(Impair {
                    from,
                    to,
                    loss,
                    duplicate,
                    delay: Duration(rng.below(300_000)),
                })
            }
            20 => Input::Drift { node: control(&mut rng), rate: 0.5 + rng.next_f64() },
            21 => Input::SlowDisk { node: control(&mut rng), sync: Duration(rng.below(60_000)) },
            22 => Input::FillDisk(control(&mut rng)),
            23 => Input::FreeDisk(control(&mut rng)),
            24 => Input::Snapshot(control(&mut rng)),
            25 => Input::SplitVote(All::All),
            26 => Input::SetReplicas {
                voters: vec!["n1".into(), "n2".into(), "n4".into()],
                mode: MembershipMethod::Single,
            },
            _ => {
                let voters = (1..=1 + rng.below(5)).map(|number| format!("n{number}")).collect();
                Input::SetReplicas { voters, mode: MembershipMethod::Joint }
            }
        };
        steps.push(Step { at, input });
    }

    let repair_time = Time(10_000_000);
    let all_voters = (1..=5).map(|number| format!("n{number}"));
    steps.push(Step {
        at: repair_time,
        input: Input::SetReplicas { voters: all_voters.collect(), mode: MembershipMethod::Joint },
    });
    steps.push(Step { at: repair_time, input: Input::Heal(All::All) });
    let controls = (1..=5).map(|number| format!("n{number}"));
    for name in controls.clone() {
        steps.push(Step { at: repair_time, input: Input::Drift { node: name.clone(), rate: 1.0 } });
        steps.push(Step {
            at: repair_time,
            input: Input::SlowDisk { node: name.clone(), sync: Duration::ZERO },
        });
        steps.push(Step { at: repair_time, input: Input::FreeDisk(name) });
    }
    for name in controls.chain((1..=4).map(|number| format!("w{number}"))) {
        steps.push(Step { at: repair_time, input: Input::Resume(name.clone()) });
        steps.push(Step { at: repair_time, input: Input::Restart(name) });
    }
    steps
}

/// Runs the workload under random faults, asserts that every task completes once, and returns
/// counts of notable events. `extra_task_keys` is YAML that is added to the task source.
fn run_with_faults(seed: u64, binding: &str, extra_task_keys: &str) -> BTreeMap<&'static str, u64> {
    let nodes = if seed.is_multiple_of(2) { 3 } else { 5 };
    let text = scenario_yaml(nodes, "")
        .edited("balance: round_robin", &format!("balance: round_robin, binding: {binding}"));
    let text = text.edited("limit: 50", &format!("limit: 50{extra_task_keys}"));
    let mut scenario = parse_scenario(&text);
    scenario.seed = seed;
    scenario.script = random_fault_script(seed, nodes);

    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    let reproduction = || format!("seed {seed}, to see it paste:\n{}", scenario.to_yaml());
    assert_eq!(count_unique_completions(&trace), 50, "{} {:?}", reproduction(), world.tally());

    let mut seen = BTreeMap::new();
    for event in trace.iter() {
        // `Fenced` refuses an outdated attempt, and `OrderRefused` a deposed leader's command.
        // `TookOffice` is a new leader starting to schedule. `Why` is a Raft node's decision.
        let label = match &event.kind {
            EventKind::Fenced { .. } => "fenced reports",
            EventKind::OrderRefused { .. } => "refused orders",
            EventKind::TookOffice { .. } => "offices",
            EventKind::TaskRequeued { .. } => "requeued tasks",
            EventKind::Consensus { note: decision } => match **decision {
                Why::SnapshotInstalled { .. } => "snapshots installed",
                Why::AppendAccepted { cut_after: Some(_), .. } => "truncations",
                Why::MembershipReverted { .. } => "reverted memberships",
                Why::MembershipCommitted { .. } => "memberships",
                _ => continue,
            },
            EventKind::ReplicaCrashed { lost: 1.. } => "lost writes",
            _ => continue,
        };
        *seen.entry(label).or_default() += 1;
    }
    seen
}

#[test]
fn no_task_is_lost_and_none_is_done_twice_whatever_fails() {
    let mut seen: BTreeMap<_, u64> = BTreeMap::new();
    for seed in 0..40 {
        for binding in
            ["early", "late", "late, queue: srtf", "late, queue: {round_robin: {quantum: 100ms}}"]
        {
            for (label, count) in run_with_faults(seed, binding, "") {
                *seen.entry(label).or_default() += count;
            }
        }
    }
    for label in [
        "fenced reports",
        "refused orders",
        "offices",
        "requeued tasks",
        "snapshots installed",
        "truncations",
        "memberships",
        "lost writes",
    ] {
        assert!(seen.contains_key(label), "the faults were too mild: no {label} in {seen:?}");
    }
}

#[test]
fn tasks_with_io_are_not_lost_under_time_sharing_policies() {
    for seed in 100..115 {
        for binding in [
            "early, queue: {mlfq: {quantum: 40ms, boost: 500ms}}",
            "late, queue: {mlfq: {quantum: 40ms, boost: 500ms, iobump: true}}",
            "late, queue: {lottery: {quantum: 50ms}}",
            "late, queue: cfs",
            "early, queue: processor_sharing",
            "late, queue: processor_sharing",
        ] {
            run_with_faults(seed, binding, ", io: {every: 70ms, length: 45ms}");
        }
    }
}

/// Uses a session as the web page does: crashes the leader by user input, rewinds, and replays the
/// run from the exported scenario.
#[test]
fn a_session_goes_back_over_an_election() {
    let mut session = Session::new(parse_scenario(&scenario_yaml(3, ""))).unwrap();
    session.seek(Time(2_000_000));
    let before = session.view();
    session.apply_input(Input::Crash("leader".to_owned())).unwrap();
    session.seek(Time(4_000_000));
    let after = session.view();
    assert_eq!(after.control.iter().filter(|node| node.serving).count(), 1, "another leads");
    assert!(after.control_tally.term > before.control_tally.term);
    session.seek(Time(2_000_000));
    assert_eq!(session.view(), before);
    session.seek(Time(4_000_000));
    assert_eq!(session.view(), after);
    let mut replay = Session::new(session.to_scenario()).unwrap();
    replay.seek(Time(4_000_000));
    assert_eq!(replay.fingerprint(), session.fingerprint());
}

/// A held message stays in flight without arriving. A dropped message is traced with its reason.
#[test]
fn messages_are_held_dropped_and_delivered_by_the_event_that_sent_them() {
    let text = "version: 1\ncontrol: {raft: {nodes: 3}}\nnodes: []\nnetwork: {latency: {fixed: 20ms}}\nuntil: 2s\n";
    let mut session = Session::new(parse_scenario(text)).unwrap();
    while session.view().messages.is_empty() {
        session.step().unwrap();
    }
    let held = session.view().messages[0].id;
    session.apply_input(Input::Hold(held.0)).unwrap();
    session.seek(Time(session.now().0 + 100_000));
    assert!(
        session
            .view()
            .messages
            .iter()
            .any(|message| message.id == held && message.due == Time::NEVER)
    );
    session.apply_input(Input::Drop(held.0)).unwrap();
    session.apply_input(Input::Deliver(held.0)).unwrap();
    let dropped = session.trace().iter().find_map(|event| match event.kind {
        EventKind::MessageDropped { message, reason, .. } if message == held => Some(reason),
        _ => None,
    });
    let removed_by_input = DropReason::Taken;
    assert_eq!(dropped, Some(removed_by_input));
    assert!(session.apply_input(Input::Deliver(held.0)).is_err(), "it is gone");
}

/// Runs create millions of events, so `Event` must stay small whatever details a protocol attaches.
#[test]
fn events_stay_small() {
    assert!(size_of::<Event>() <= 96, "{}", size_of::<Event>());
}

/// Returns a scenario with 50 tasks per second and three control nodes, led by `n1`. The follower
/// `down` crashes at 4 s.
fn with_crashed_follower(down: &str, seed: u64, latency: [u64; 2], until: u64) -> String {
    let [low, high] = latency;
    format!(
        "
version: 1
seed: {seed}
until: {until}s
control: {{raft: {{nodes: 3, election_timeout_min: 500ms, election_timeout_max: 1s}}}}
nodes: [{{count: 4, cpu: 4}}]
network: {{latency: {{uniform: {{low: {low}ms, high: {high}ms}}}}}}
policies: {{balance: least_connections}}
workload: [{{arrivals: {{poisson: {{rate: 50}}}}, service: {{exponential: {{mean: 100ms}}}}}}]
script: [{{at: 10ms, timeout: n1}}, {{at: 4s, crash: {down}}}]
"
    )
}

/// A worker that always has reports pending keeps sending them to a leader that responds.
#[test]
fn mean_wait_is_independent_of_which_follower_is_down() {
    let wait = |down| {
        let text = with_crashed_follower(down, 0, [5, 15], 20)
            .edited(", election_timeout_min: 500ms, election_timeout_max: 1s", "");
        let (world, _) = run_traced(&text);
        world.metrics().all.wait.mean
    };
    let waits = ["n2", "n3"].map(wait);
    assert!((waits[0] / waits[1] - 1.0).abs() < 0.1, "{waits:?}");
}

/// At worst, a worker's report times out after 500 ms, is resent to a node that redirects it to the
/// leader, and is then recorded.
#[test]
fn while_a_majority_is_up_no_report_is_recorded_late() {
    for seed in 0..4 {
        for latency in [[1, 3], [5, 15], [10, 60]] {
            for down in ["n2", "n3"] {
                let (_, trace) = run_traced(&with_crashed_follower(down, seed, latency, 8));

                let mut done = BTreeMap::new();
                let mut reports = 0;
                for event in trace.iter() {
                    match event.kind {
                        EventKind::TaskFinished { task, attempt, .. } => {
                            done.insert((task, attempt), event.at);
                        }
                        EventKind::TaskCompleted { task, attempt, .. } => {
                            let delay = event.at.since(done[&(task, attempt)]);
                            // The timeout, plus three round trips.
                            let [_, max_latency] = latency;
                            let max_delay = Duration::from_millis(500 + 3 * 2 * max_latency);
                            assert!(
                                delay <= max_delay,
                                "seed {seed}, {latency:?}, {down} down: {task} is {delay} late"
                            );
                            reports += 1;
                        }
                        _ => {}
                    }
                }
                assert!(reports > 200, "seed {seed}, {latency:?}, {down} down: {reports} reports");
            }
        }
    }
}

/// Committing takes longer here than the gateway's timeout, so the gateway sometimes tries another
/// node. It must not send later submissions to a node that is down.
#[test]
fn the_gateway_does_not_go_on_asking_a_node_that_is_down() {
    let mean = |down| {
        let (_, trace) = run_traced(
            &with_crashed_follower(down, 3, [50, 110], 20)
                .edited("election_timeout_min", "heartbeat: 200ms, election_timeout_min"),
        );
        let mut arrived = BTreeMap::new();
        let mut waits = Vec::new();
        for event in trace.iter() {
            match event.kind {
                EventKind::TaskArrived { task, .. } => drop(arrived.insert(task, event.at)),
                EventKind::TaskSubmitted { task } if event.at > Time(5_500_000) => {
                    waits.push(event.at.since(arrived[&task]).as_secs_f64());
                }
                _ => {}
            }
        }
        waits.iter().sum::<f64>() / waits.len() as f64
    };
    let means = ["n2", "n3"].map(mean);
    assert!((means[0] / means[1] - 1.0).abs() < 0.1, "{means:?}");
}
