//! Tests of a store's serialisation, validation errors and run limits.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::{BUILTINS, Store, builtin, from_text, parse_store, summary_contains};

#[test]
fn store_round_trips_and_omits_defaults() {
    for (name, ..) in BUILTINS {
        let store = builtin(name).store;
        assert_eq!(
            from_text::<Store>(&serde_json::to_string(&store).unwrap()).unwrap(),
            store,
            "{name}"
        );
    }
    let explicit_defaults = parse_store(
        "{until: 10s, consistency: linearizable, clients: {count: 3, timeout: 500ms}, script: []}",
    );
    assert_eq!(serde_json::to_string(&explicit_defaults).unwrap(), "{}");
}

#[test]
fn invalid_value_is_reported_with_its_path() {
    for (text, expected) in [
        ("until: 1h", "until: expected 1ms to 600s, not 3600s"),
        ("clients: {count: 0}", "clients.count: expected 1 to 16, not 0"),
        ("clients: {operations: 1001}", "clients.operations: expected 0 to 1000"),
        ("clients: {mix: {read: 0}}", "clients.mix: expected a weight"),
        ("clients: {keys: {count: 0}}", "clients.keys.count:"),
        ("network: {latency: {uniform: {low: 2s, high: 1s}}}", "network.latency:"),
        ("control: {raft: {heartbeat: 1s}}", "control.raft.heartbeat:"),
        ("quorum: {n: 3, r: 4, w: 1}", "quorum.r: expected 1 to 3, not 4"),
        ("quorum: {n: 4000000000, r: 1, w: 1}", "quorum.n:"),
        ("quorum: {n: 3, r: 2, w: 2, sloppy: true}", "quorum.sloppy:"),
        ("quorum: {n: 3, r: 2, w: 2, ahead: {Z: 1s}}", "quorum.ahead: expected one of A, B, C"),
        ("{quorum: {n: 1, r: 1, w: 1}, control: raft}", "quorum: expected either"),
        (
            "{quorum: {n: 1, r: 1, w: 1}, clients: {mix: {cas: 1}}}",
            "quorum: expected only reads and writes",
        ),
        ("{quorum: {n: 1, r: 1, w: 1}, recipe: {kind: lock}}", "recipe: expected control"),
        ("{consistency: causal, clients: {mix: {cas: 1}}}", "promise: expected linearizable"),
        ("recipe: {kind: queue, rounds: 0}", "recipe.rounds:"),
        ("script: [{at: 1s}]", "script[0]: expected one operation or one fault"),
        (
            "script: [{at: 1s, client: A, write: {x: 1, y: 2}}]",
            "script[0]: expected one operation or one fault",
        ),
        ("script: [{at: 11s, crash: n1}]", "script[0].at:"),
        (
            "script: [{at: 1s, crash: leadr}]",
            "script[0].crash: expected one of A, B, C, n1, leader, not \"leadr\" (did",
        ),
        ("script: [{at: 1s, read: x}]", "script[0].client:"),
        ("script: [{at: 1s, client: A, read: x, via: n2}]", "script[0].via:"),
        ("script: [{at: 1s, client: A, read: <b>}]", "script[0]: expected a key"),
        ("script: [{at: 1s, client: A, transaction: {}}]", "script[0].transaction:"),
        (
            "script: [{at: 1s, client: A, write: {x: 1}}, {at: 2s, client: B, write: {x: 1}}]",
            "script[1]: x = 1",
        ),
        ("script: [{at: 1s, partition: [[A], [A]]}]", "script[0].partition:"),
    ] {
        let store: Store = from_text(text).unwrap();
        let error = store.check().unwrap_err();
        assert!(error.starts_with(expected), "{text}: {error}");
        assert!(summary_contains(&store.run(1), expected), "{text}");
        assert!(store.estimate_probabilities(1, "", 1).is_err(), "{text}");
    }

    assert!(from_text::<Store>("clients: {cuont: 2}").is_err());
}

#[test]
fn a_run_that_would_not_end_is_cut_off() {
    let ticking = "{until: 600s, consistency: bounded_staleness, staleness: 1ms, script: [{at: 600s, heal: all}]}";
    assert!(summary_contains(&parse_store(ticking).run(1), "cut off"));
    let waiting =
        parse_store("{until: 2s, recipe: {kind: barrier}, script: [{at: 0s, crash: C}]}").run(1);
    assert!(summary_contains(&waiting, "The time was over"));
    assert!(summary_contains(&waiting, "barrier: 0"));
}
