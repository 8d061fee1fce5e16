//! Soak tests of the whole system under random faults: 500 seeds per protocol by default, 2,000
//! under `--all`, and any number with `cargo xtask soak --seeds N`.

use switchyard::clock::Duration;
use switchyard::scenario::{Input, Step};
use switchyard::trace::Invariant;
use switchyard::world::World;
use switchyard_support::scope::quick_or_full;
use switchyard_tests::soak::liveness::{controllers, failover, membership};
use switchyard_tests::soak::{Report, Trial, laws, liveness, progress, resilience};

/// A trial of Raft without a mistake, which is a deliberately injected bug.
const RAFT: Trial = Trial { protocol: "raft", mistake: None };

#[test]
fn every_seed_keeps_the_invariants_and_finishes_its_tasks() {
    for trial in Trial::all() {
        let report = trial.run_all(0..quick_or_full(500, 2_000), || {});
        let shown = &report.failures[..report.failures.len().min(20)];
        assert!(
            shown.is_empty(),
            "{}: {} seeds: {shown:#?}",
            trial.protocol,
            report.failures.len()
        );
        // The goals are the situations that the runs must cover between them.
        assert!(
            report.missed_goals().is_empty(),
            "{}: the runs were too easy for {:?}",
            trial.protocol,
            report.missed_goals()
        );
    }
}

#[test]
fn liveness_checks_detect_an_unexpected_fault() {
    let name = |name: &str| name.to_owned();
    let faults = [
        (0, Input::Isolate(name("n2")), "a connected replica does not catch up"),
        (0, Input::Crash(name("w1")), "a healthy worker gets no work"),
        (0, Input::Isolate(name("gateway")), "a healthy majority commits nothing"),
        (2_000, Input::Transfer(name("follower")), "the leader changes without a fault"),
        (
            0,
            Input::SlowDisk { node: name("n1"), sync: Duration::from_millis(20) },
            "a write takes longer",
        ),
    ];
    for (millis, input, expected) in faults {
        let fails = |seed| {
            let case = liveness::Case::draw("raft", seed);
            let step = Step {
                at: case.faults_end() + Duration::from_millis(millis),
                input: input.clone(),
            };
            case.run(|world| world.schedule(step))
                .is_err_and(|failure| failure.starts_with(expected))
        };
        assert!((0..300).any(fails), "no seed failed with {expected:?}");
    }
}

#[test]
fn a_cluster_converges_after_a_leader_fault_at_each_kind_of_entry() {
    assert_clean(&failover::run_all(0..failover::SEEDS_PER_CYCLE, || {}));

    // In this run, a worker that hosts one attempt of a container is ordered to stop the next.
    assert_eq!(failover::run_all(7073..7074, || {}).failures, [""; 0]);
}

#[test]
fn random_membership_changes_happen_without_an_outage() {
    assert_clean(&membership::run_all(0..200, || {}));

    // In these runs, an isolated leader has to remove both dead voters and live ones.
    for seed in [1476, 2701, 5646, 8095] {
        let report = membership::run_all(seed..seed + 1, || {});
        assert_eq!(report.failures.len(), 0, "seed {seed}");
    }
}

#[test]
fn pairs_of_runs_with_controllers_keep_their_relations() {
    assert_clean(&controllers::run_all(0..100, || {}));
}

fn assert_clean(report: &Report) {
    if let Some(first) = report.failures.first() {
        panic!("{} seeds fail, the first of them {first}", report.failures.len());
    }
    assert!(report.missed_goals().is_empty(), "no seed had {:?}", report.missed_goals());
}

/// In these seeds a commit takes longer than the gateway's timeout, sessions are scarce, and a
/// deposed leader still answers.
#[test]
fn the_gateway_returns_to_a_slow_leader() {
    for (protocol, seed) in [("paxos", 1_417), ("paxos", 5_195), ("paxos", 13_274), ("vr", 13_673)]
    {
        assert_eq!(
            liveness::Case::draw(protocol, seed).run(|_| {}),
            Ok(()),
            "{protocol}, seed {seed}"
        );
    }
}

#[test]
fn resilience_features_end_every_task_once_and_every_request_in_time() {
    let report = resilience::run_all(0..quick_or_full(500, 2_000), || {});
    assert!(
        report.failures.is_empty(),
        "{} seeds: {:#?}",
        report.failures.len(),
        &report.failures[..report.failures.len().min(20)]
    );
    assert!(
        report.missed_goals().is_empty(),
        "the runs were too easy for {:?}",
        report.missed_goals()
    );
}

#[test]
fn random_feature_combinations_end_every_task_after_the_last_fault() {
    let report = progress::run_all(0..300, || {});
    assert!(report.failures.is_empty(), "{} seeds: {:#?}", report.failures.len(), report.failures);
    assert!(report.missed_goals().is_empty(), "no seed had {:?}", report.missed_goals());
}

#[test]
fn random_feature_combinations_have_consistent_metrics() {
    // The laws are relations that must hold among a run's metrics.
    let report = laws::run_all(0..300, || {});
    assert!(report.failures.is_empty(), "{} seeds: {:#?}", report.failures.len(), report.failures);
    assert!(report.missed_goals().is_empty(), "no seed had {:?}", report.missed_goals());
}

#[test]
fn pairs_of_runs_keep_their_relations() {
    let report = laws::relations::run_all(0..quick_or_full(100, 1_000), None);
    assert!(report.failures.is_empty(), "{}", report.failures.join("\n"));
    assert!(report.missed_goals().is_empty(), "no seed had {:?}", report.missed_goals());

    // In these runs, a placement policy decides while a preemption waits for the log.
    for seed in [1552, 2617] {
        let report = laws::relations::run_all(seed..seed + 1, Some("quiet_failover"));
        assert_eq!(report.failures, [""; 0]);
    }
}

/// `SEEDS=FIRST..END` chooses other seeds.
#[test]
#[ignore = "takes minutes"]
fn many_combinations_of_tiers_satisfy_the_laws() {
    let seeds = std::env::var("SEEDS").unwrap_or_else(|_| "0..20000".to_owned());
    let (first, end) = seeds.split_once("..").expect("SEEDS is a range");
    let report = laws::combinations::run_all(first.parse().unwrap()..end.parse().unwrap());
    println!("{:?}", report.coverage);
    assert!(report.failures.is_empty(), "{}", report.failures.join("\n"));
}

/// Regression seeds, in order: requests refused by a terminating container across a healed
/// partition; a failure in flight to the client of a dead service; lottery scheduling in a replica
/// whose first request follows a change of load balancer; a replica and a plain worker whose tasks
/// end at the same time; a recall at the instant of an I/O; an order that a new leader repeats
/// after a crash; a message that a guard releases while its producer is paused, or down.
#[test]
fn regression_seeds_have_consistent_metrics() {
    for seed in [974, 3_005, 19_469, 759, 17_690, 14_807, 1_887, 16_433] {
        assert_eq!(laws::run_all(seed..seed + 1, || {}).failures, [""; 0]);
    }
}

/// Regression seeds, in order: a container that overtakes a command to a worker; a failure detector
/// under a lease that is lapsed most of the time; a placement rule that gives a preempted task its
/// capacity back; SWIM members that have declared each other down.
#[test]
fn regression_seeds_finish() {
    for seed in [7_238, 692, 15_904, 15_159] {
        assert_eq!(progress::run_all(seed..seed + 1, || {}).failures, [""; 0]);
    }
}

/// In this seed a worker shares its processors between two attempts of one task.
#[test]
fn each_of_two_attempts_on_one_worker_ends() {
    let (done, report) = std::sync::mpsc::channel();
    std::thread::spawn(move || done.send(resilience::run_all(2_968..2_969, || {}).failures));
    assert_eq!(report.recv_timeout(std::time::Duration::from_secs(60)), Ok(Vec::new()));
}

#[test]
fn random_faults_expose_every_protocol_bug_that_violates_an_invariant() {
    let violates_invariant =
        |trial: &Trial| trial.mistake.is_some_and(|(_, invariants)| !invariants.is_empty());
    for trial in Trial::all()
        .flat_map(Trial::mistakes)
        .filter(violates_invariant)
        .step_by(quick_or_full(5, 1))
    {
        assert!(trial.find_violating_seed(0..10_000).is_some(), "{trial:?}");
    }
}

/// In these seeds each message carries one log entry and messages are reordered, so most are
/// rejected but some are not. A leader that trusted every such reply used to resend its log for
/// each one.
#[test]
fn messages_that_overtake_each_other_do_not_multiply() {
    for seed in [14_913, 16_315, 55_664] {
        assert!(RAFT.run(seed, |_| {}).passed(), "seed {seed}");
    }
}

/// Attempt numbers keep abandoned attempts from counting. A soak test that found no violation
/// without them would prove nothing.
#[test]
fn disabling_fencing_violates_an_invariant() {
    for trial in Trial::all() {
        // Zab violates no invariant in the first 100 seeds.
        let seeds = if trial.protocol == RAFT.protocol { 100 } else { 200 };
        let violation =
            (0..seeds).find_map(|seed| trial.run(seed, World::disable_fencing).violation);
        assert!(
            matches!(violation, Some(Invariant::Fencing | Invariant::ExactlyOnce)),
            "{trial:?}: {violation:?}"
        );
    }
}
