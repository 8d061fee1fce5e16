//! Tests that the store's guarantees hold under faults on every protocol, and fail without their
//! mechanisms.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::{
    PROTOCOLS, Store, hunt, marks_containing, operation_results, parse_store, summary_contains,
    verdict,
};
use crate::store::ConsistencyLevel;
use crate::store::condition::Condition;
use std::ops::Range;
use switchyard_history::Holds;

fn store_with_protocol(control: &str, rest: &str) -> Store {
    parse_store(&format!("{{control: {control}, {rest}}}"))
}

fn assert_guarantee_holds(store: &Store, seeds: Range<u64>) {
    for seed in seeds {
        let counterexample = store
            .counterexample_for_seed(seed, Condition::GuaranteeViolated)
            .map(|store| serde_json::to_string(&store).unwrap());
        assert_eq!(counterexample, None, "seed {seed}");
    }
}

#[test]
fn each_level_holds_under_faults_on_every_protocol() {
    for (control, protocol_index) in PROTOCOLS.into_iter().zip(0..) {
        for (consistency, level_index) in ConsistencyLevel::ALL.into_iter().zip(0..) {
            let base = store_with_protocol(
                control,
                "clients: {operations: 20, keys: {count: 2, skew: 1}, timeout: 200ms}",
            );
            let first_seed = (protocol_index * 10 + level_index) * 1_000;
            assert_guarantee_holds(&Store { consistency, ..base }, first_seed..first_seed + 3);
        }
    }
}

#[test]
fn compare_and_set_and_transactions_survive_slow_disks_and_snapshots() {
    for control in ["raft", "paxos", "multi_paxos", "zab", "primary_backup"] {
        for mix in ["{read: 1, cas: 2}", "{read: 1, write: 1, cas: 1, transaction: 2}"] {
            let control = format!("{{{control}: {{sync: 2ms, snapshot_entries: 4}}}}");
            let store = store_with_protocol(
                &control,
                &format!("clients: {{operations: 20, keys: {{count: 2}}, mix: {mix}}}"),
            );
            assert_guarantee_holds(&store, 0..4);
            let run = store.run(1);
            assert!(verdict(&run) == Holds::Yes, "{control}");
            assert!(!summary_contains(&run, "timed out"), "{control}");
        }
    }
}

#[test]
fn each_weaker_model_is_caught_breaking_linearizability() {
    for consistency in ConsistencyLevel::ALL.into_iter().skip(1) {
        let store =
            Store { consistency, ..store_with_protocol("raft", "clients: {operations: 15}") };
        assert!(
            (0..20).any(|seed| store
                .counterexample_for_seed(
                    seed,
                    Condition::LevelViolated(ConsistencyLevel::Linearizable)
                )
                .is_some()),
            "{consistency:?}"
        );
    }
}

#[test]
fn weak_quorums_violate_every_level_but_monotonic_writes() {
    let weak_store = parse_store(
        "{quorum: {n: 3, r: 1, w: 1, ahead: {A: 50ms}}, clients: {operations: 30}, staleness: 20ms}",
    );
    // Only a read of several keys, or a store that reorders one client's writes, could break
    // monotonic writes.
    for level in ConsistencyLevel::ALL
        .into_iter()
        .filter(|level| *level != ConsistencyLevel::MonotonicWrites)
    {
        assert!(
            (0..200).any(|seed| weak_store
                .counterexample_for_seed(seed, Condition::LevelViolated(level))
                .is_some()),
            "{level:?}"
        );
    }
}

#[test]
fn each_read_can_choose_its_consistency() {
    let script = "script: [
        {at: 100ms, slow: {from: n1, to: n3, by: 90ms}},
        {at: 100ms, client: A, write: {x: 1}},
        {at: 120ms, client: A, read: x, via: n3, consistency: eventual},
        {at: 120ms, client: A, read: x, via: n3, consistency: read_your_writes},
        {at: 130ms, client: B, read: x, via: n3, consistency: sequential},
        {at: 130ms, client: B, read: x}]";
    let run =
        store_with_protocol("raft", &format!("network: {{latency: {{fixed: 1ms}}}}, {script}"))
            .run(1);
    assert_eq!(operation_results(&run, "read"), ["0", "1", "0", "1"]);
}

#[test]
fn read_repair_updates_a_replica_that_missed_a_write() {
    let run = |repairs: bool| {
        let script = "[{at: 0s, crash: n3}, {at: 0s, client: A, write: {x: 1}}, {at: 1s, restart: n3}, \
            {at: 2s, client: B, read: x}]";
        parse_store(&format!("{{quorum: {{n: 3, r: 2, w: 2, read_repair: {repairs}}}, promise: eventual, script: {script}}}"))
            .run(1)
    };
    // `broken` is the run's violation, and its `promise` names the violated guarantee.
    assert_eq!(run(false).violated.map(|violation| violation.promise), Some("eventual"));
    assert!(run(true).violated.is_none());
    // Marks are the labelled events in the run's diagram.
    assert!(marks_containing(&run(true), "stores").contains(&"n3 stores x = 1".to_owned()));
}

#[test]
fn a_session_guarantee_is_judged_in_the_order_of_the_store() {
    let script = "[{at: 0s, client: A, write: {x: 1}}, {at: 20ms, client: B, read: x}, {at: 40ms, client: B, write: {x: 2}}]";
    let quorum = "{n: 1, r: 1, w: 1, ahead: {A: 1s}}";
    let run = parse_store(&format!(
        "{{quorum: {quorum}, promise: writes_follow_reads, script: {script}}}"
    ))
    .run(1);
    assert_eq!(operation_results(&run, "read"), vec!["1".to_owned()]);
    assert_eq!(verdict(&run), Holds::Yes);
    assert_eq!(
        run.violated.unwrap().text.en,
        "In the store's own order of writes, writes follow reads is broken."
    );
}

#[test]
fn version_vectors_lose_no_write_where_clocks_do() {
    let store_with = |versions| {
        parse_store(&format!(
            "{{quorum: {{n: 3, r: 2, w: 2, versions: {versions}, ahead: {{A: 50ms}}}}, clients: {{operations: 20}}}}"
        ))
    };
    // `hunt` tries the seeds in order, and shrinks the first counterexample.
    assert_eq!(hunt(&store_with("vectors"), "a write was lost", 0..30), None);
    assert_eq!(hunt(&store_with("last_writer_wins"), "a write was lost", 0..30).unwrap().steps, 2);
}

#[test]
fn each_recipe_is_safe_under_faults_on_etcd_and_zookeeper() {
    let mut controls = PROTOCOLS.into_iter().cycle();
    for kind in ["lock", "election", "semaphore", "barrier", "queue", "configuration"] {
        for (style, control) in ["etcd", "zookeeper"].into_iter().zip(&mut controls) {
            let recipe = format!(
                "recipe: {{kind: {kind}, style: {style}, rounds: 2, ttl: 200ms, hold: 50ms}}"
            );
            assert_guarantee_holds(
                &store_with_protocol(
                    control,
                    &format!("until: 3s, clients: {{count: 4, timeout: 200ms}}, {recipe}"),
                ),
                0..4,
            );
        }
    }
}

#[test]
fn watches_wake_clients_long_before_the_next_poll() {
    for kind in ["lock", "election", "semaphore", "barrier", "queue", "configuration"] {
        for style in ["etcd", "zookeeper"] {
            let run = parse_store(&format!(
                "{{clients: {{count: 4}}, recipe: {{kind: {kind}, style: {style}, rounds: 3, ttl: 60s}}}}"
            ))
            .run(1);
            let has_events = run.messages.iter().any(|message| message.label == "Event");
            assert!(has_events, "{kind}, {style}");
            assert!(!summary_contains(&run, "The time was over"), "{kind}, {style}");
        }
    }
}

#[test]
fn a_late_write_passes_the_fence_until_the_new_holder_has_written() {
    let script = "script: [{at: 0s, pause: B}, {at: 100ms, resume: B}, {at: 200ms, pause: A}, {at: 700ms, resume: A}]";
    let run = parse_store(&format!(
        "{{clients: {{count: 2}}, recipe: {{ttl: 300ms, hold: 500ms}}, {script}}}"
    ))
    .run(1);
    assert_eq!(
        marks_containing(&run, "token")[1..3],
        ["B gets the lock with token 3", "resource takes token 2 of A"]
    );
    assert_eq!(verdict(&run), Holds::Yes);
}
