//! Tests that the clients of a recipe (a coordination pattern, such as a lock) complete all their
//! rounds while a majority of the nodes is up.

use super::{PROTOCOLS, Store, caption, hunt, marks_containing, operation_results, parse_store};
use switchyard_base::rng::Rng;
use switchyard_support::scope::quick_or_full;

const KINDS: [&str; 6] = ["lock", "election", "semaphore", "barrier", "queue", "configuration"];
const STYLES: [&str; 2] = ["etcd", "zookeeper"];

/// Returns a store whose 4 clients run 2 rounds of a recipe from 2 s on.
fn recipe_store(control: &str, kind: &str, style: &str, script: &str) -> Store {
    parse_store(&format!(
        "{{control: {control}, until: 20s, clients: {{count: 4, start: 2s}}, \
          recipe: {{kind: {kind}, style: {style}, rounds: 2}}, script: [{script}]}}"
    ))
}

/// Asserts that a run of a [`recipe_store`] is safe, and that every round achieves its purpose.
fn assert_all_rounds_succeed(store: &Store, kind: &str, seed: u64) {
    let caption = caption(store, seed);
    let case = format!(
        "{{version: 1, seed: {seed}, store: {}}}: {caption:?}",
        serde_json::to_string(store).unwrap()
    );
    let has_history = !matches!(kind, "semaphore" | "barrier");
    assert_eq!(caption.holds, has_history.then_some(true), "{case}");

    let expected = match kind {
        "lock" => "Grants of the lock: 8.",
        "election" => "Elections: 8.",
        "semaphore" => "Permits granted: 8.",
        "barrier" => "Passages of the barrier: 8,",
        "queue" => "8 operations of 4 clients.",
        _ => "Watchers that end with the last version: 3 of 3.",
    };
    assert!(caption.facts.iter().any(|fact| fact.starts_with(expected)), "{case}");
}

#[test]
fn every_round_succeeds_when_the_first_node_is_down() {
    for kind in KINDS {
        for style in STYLES {
            let store = recipe_store("raft", kind, style, "{at: 0s, crash: n1}");
            assert_all_rounds_succeed(&store, kind, 1);
        }
    }
}

#[test]
fn every_round_succeeds_when_the_leader_fails_or_a_client_is_delayed() {
    // A single node has no majority left after a crash.
    let controls = &PROTOCOLS[1..];
    for seed in 0..quick_or_full(36, 3_000) {
        let mut rng = Rng::stream(seed, "recipes");
        let kind = KINDS[seed as usize % KINDS.len()];
        let control = controls[rng.below(controls.len() as u64) as usize];
        let style = STYLES[rng.below(2) as usize];

        let start = 2_000 + rng.below(200);
        let client = ["A", "D"][rng.below(2) as usize];
        let fault = match rng.below(5) {
            0 => "crash: leader".to_owned(),
            1 => "isolate: leader".to_owned(),
            2 => format!("isolate: {client}"),
            3 => format!("slow: {{from: {client}, to: all, by: 700ms}}"),
            _ => format!("slow: {{from: all, to: {client}, by: 700ms}}"),
        };
        let script = format!("{{at: {start}ms, {fault}}}, {{at: 4s, heal: all}}");
        assert_all_rounds_succeed(&recipe_store(control, kind, style, &script), kind, seed);
    }
}

#[test]
fn an_enqueue_whose_reply_is_lost_adds_its_item_once() {
    for style in STYLES {
        let store = parse_store(&format!(
            "{{clients: {{count: 2}}, recipe: {{kind: queue, style: {style}, rounds: 2}}, \
              script: [{{at: 0s, cut: {{from: n1, to: A}}}}, {{at: 800ms, heal: all}}]}}"
        ));
        let run = store.run(1);
        assert_eq!(marks_containing(&run, "times out"), ["A times out"; 2], "{style}");
        assert_eq!(operation_results(&run, "dequeue"), ["1", "2"], "{style}");
        assert!(hunt(&store, "an operation timed out", 1..2).is_some(), "{style}");
    }
}

#[test]
fn a_delayed_publication_does_not_replace_a_later_version() {
    for style in STYLES {
        // The first copy of version 1 arrives at about 2 s, and B reads only after that.
        let store = parse_store(&format!(
            "{{clients: {{count: 2}}, recipe: {{kind: configuration, style: {style}, rounds: 2}}, \
              script: [{{at: 0s, slow: {{from: A, to: n1, by: 2s}}}}, {{at: 0s, pause: B}}, \
                {{at: 300ms, heal: all}}, {{at: 3s, resume: B}}]}}"
        ));
        assert_eq!(operation_results(&store.run(1), "read"), ["2"], "{style}");
    }
}
