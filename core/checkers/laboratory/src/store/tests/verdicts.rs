//! Tests the verdict that a user sees: every correct store passes under many seeds, and every wrong
//! one fails under some.

use super::{BUILTINS, Store, builtin, caption, parse_store, summary_contains};
use crate::store::condition::Condition;
use crate::store::sim::Sim;
use crate::store::{ConsistencyLevel, RecipeKind};
use switchyard_base::clock::Time;
use switchyard_support::scope::quick_or_full;

/// The built-in stores that can violate the property which they are checked for.
const WRONG_BUILTINS: [&str; 7] = [
    "dynamo",
    "last-writer-wins",
    "sloppy-quorum",
    "busy-register",
    "lock-without-fencing",
    "lock-released-by-another",
    "election-two-leaders",
];

const SESSION_LEVELS: [ConsistencyLevel; 5] = [
    ConsistencyLevel::Session,
    ConsistencyLevel::ReadYourWrites,
    ConsistencyLevel::MonotonicReads,
    ConsistencyLevel::MonotonicWrites,
    ConsistencyLevel::WritesFollowReads,
];

fn correct_builtins() -> impl Iterator<Item = (&'static str, Store)> {
    BUILTINS
        .iter()
        .filter(|(name, ..)| !WRONG_BUILTINS.contains(name))
        .map(|(name, ..)| (*name, builtin(name).store))
}

#[test]
fn every_correct_builtin_passes_and_finishes_under_many_seeds() {
    for (name, store) in correct_builtins() {
        // A semaphore and a barrier have no history, so they have a verdict only if they fail.
        let has_history =
            !store.has_recipe(RecipeKind::Semaphore) && !store.has_recipe(RecipeKind::Barrier);
        for seed in 0..quick_or_full(30, 500) {
            let caption = caption(&store, seed);
            let command = format!("switchyard run {name} --seed {seed}");
            assert_eq!(caption.holds, has_history.then_some(true), "{command}: {caption:?}");
            assert!(
                !caption.facts.iter().any(|fact| fact.contains("The time was over")),
                "{command}: {caption:?}"
            );
        }
    }
}

#[test]
fn every_correct_builtin_passes_with_random_faults() {
    // Without anti-entropy, a replica of `version-vectors` that misses a write never catches up.
    for (name, store) in correct_builtins().filter(|(name, _)| *name != "version-vectors") {
        for seed in 0..quick_or_full(5, 500) {
            let mut sim = Sim::new(&store, seed);
            sim.run_to(Time::NEVER);
            let faulty = store.with_faults(seed, sim.idle_since.unwrap_or(sim.now));

            let caption = caption(&faulty, seed);
            assert_ne!(
                caption.holds,
                Some(false),
                "{name}: {{version: 1, seed: {seed}, store: {}}}: {caption:?}",
                serde_json::to_string(&faulty).unwrap()
            );
        }
    }
}

#[test]
fn every_wrong_builtin_fails_under_some_seed() {
    for name in WRONG_BUILTINS {
        let store = builtin(name).store;
        assert!((0..500).any(|seed| caption(&store, seed).holds == Some(false)), "{name}");
    }
}

#[test]
fn a_log_that_promises_a_session_guarantee_without_its_mechanism_fails() {
    for name in ["session", "read-your-writes", "monotonic-reads"] {
        let correct = builtin(name).store;
        let wrong = Store {
            promise: Some(correct.consistency),
            consistency: ConsistencyLevel::Eventual,
            ..correct
        };
        let mut captions = (0..30).map(|seed| caption(&wrong, seed));
        let failure = captions.find(|caption| caption.holds == Some(false)).expect(name);
        assert!(!failure.facts.iter().any(|fact| fact.contains("This assumes")), "{failure:?}");
    }
}

#[test]
fn a_read_may_return_a_write_that_was_called_earlier_and_logged_later() {
    let store = parse_store(
        "{control: raft, consistency: read_your_writes, network: {latency: {fixed: 5ms}}, script: [
            {at: 200ms, slow: {from: A, to: all, by: 200ms}},
            {at: 200ms, slow: {from: n1, to: n3, by: 80ms}},
            {at: 210ms, client: A, write: {x: 1}},
            {at: 220ms, client: B, write: {x: 2}},
            {at: 250ms, client: C, read: x, via: n1},
            {at: 270ms, client: C, read: x, via: n3},
            {at: 600ms, client: B, read: x, via: n1}]}",
    );
    let caption = caption(&store, 1);
    assert_eq!(caption.headline, "Read your writes is satisfied.");
    assert!(caption.facts.iter().any(|fact| fact.contains("did not order writes as they were")));
}

#[test]
fn the_verdict_on_a_session_guarantee_agrees_with_the_search() {
    for quorum in ["ahead: {A: 50ms}", "write_back: true"] {
        let base = parse_store(&format!(
            "{{quorum: {{n: 3, r: 1, w: 1, {quorum}}}, clients: {{operations: 30, keys: {{count: 2}}}}}}"
        ));
        let mut verdicts = Vec::new();
        for level in SESSION_LEVELS {
            let store = Store { promise: Some(level), ..base.clone() };
            for seed in 0..quick_or_full(10, 300) {
                let mut sim = Sim::new(&store, seed);
                sim.run_to(Time::NEVER);
                let holds = !sim.holds(Condition::GuaranteeViolated);
                assert_eq!(caption(&store, seed).holds, Some(holds), "{quorum}, {level:?}, {seed}");
                verdicts.push(holds);
            }
        }
        assert!(verdicts.contains(&true), "{quorum}");
        assert!(verdicts.contains(&false), "{quorum}");
    }
}

#[test]
fn write_back_is_judged_by_the_versions_of_each_key() {
    // The version counter of y is lower than that of x, although A writes y last.
    let two_keys = parse_store(
        "{quorum: {n: 3, r: 2, w: 2, write_back: true}, promise: session, script: [
            {at: 0s, client: A, write: {x: 1}},
            {at: 0s, client: A, write: {x: 2}},
            {at: 0s, client: A, write: {y: 3}}]}",
    );
    assert_eq!(caption(&two_keys, 1).holds, Some(true));

    // B's write has the higher version, but reaches only n2. B then reads A's from n1.
    let split = parse_store(
        "{quorum: {n: 2, r: 1, w: 1, write_back: true}, promise: read_your_writes, script: [
            {at: 0s, partition: [[A, n1], [B, n2]]},
            {at: 0s, client: A, write: {x: 1}},
            {at: 1s, client: B, write: {x: 2}},
            {at: 2s, heal: all},
            {at: 2s, isolate: n2},
            {at: 3s, client: B, read: x}]}",
    );
    assert_eq!(caption(&split, 1).holds, Some(false));
}

#[test]
fn replicas_are_not_compared_while_a_slowed_message_is_in_flight() {
    let holds = |settings: &str| {
        let store = parse_store(&format!(
            "{{{settings}, promise: eventual, script: [
                {{at: 0ms, slow: {{from: all, to: n3, by: 5s}}}},
                {{at: 100ms, client: A, write: {{x: 1}}}},
                {{at: 200ms, heal: all}}]}}"
        ));
        caption(&store, 1).holds
    };
    assert_eq!(holds("quorum: {n: 3, r: 1, w: 1}"), Some(true));
    assert_eq!(holds("control: zab"), Some(true));
    assert_eq!(holds("quorum: {n: 3, r: 1, w: 1}, until: 4s"), None);
}

#[test]
fn a_run_reports_a_fault_that_finds_no_leader() {
    let is_reported = |settings: &str| {
        let store = parse_store(&format!("{{{settings}, script: [{{at: 1s, crash: leader}}]}}"));
        summary_contains(&store.run(1), "has no effect: it names the leader")
    };
    assert!(is_reported("quorum: {n: 3, r: 1, w: 1}"));
    assert!(!is_reported("control: raft"));
}
