//! Tests of the random search for counterexamples (`hunt`), of shrinking, and of probability
//! estimates.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use super::{Store, builtin, from_text, hunt, parse_store, summary_contains, verdict};
use switchyard_history::Holds;

#[test]
fn hunt_shrinks_dynamo_to_a_write_and_two_reads() {
    let dynamo = builtin("dynamo").store;
    assert!(dynamo.script.is_empty());
    let counterexample = hunt(&dynamo, "not linearizable", 0..500).unwrap();
    let shrunk: Store = from_text(&serde_json::to_string(&counterexample.store).unwrap()).unwrap();
    let run = shrunk.run(counterexample.seed);
    let mut names: Vec<_> =
        run.history.as_ref().unwrap().operations.iter().map(|operation| operation.name).collect();
    names.sort_unstable();
    assert_eq!(counterexample.steps, 3);
    assert_eq!(names, vec!["read", "read", "write"]);
    assert_eq!(verdict(&run), Holds::No);
    let steps_before_shrinking = counterexample.steps_before;
    assert!(steps_before_shrinking >= 18);
    let first_failing_seed = counterexample.found_at;
    // The storyboard narrates the run, in English (`en`) and Chinese.
    assert!(counterexample.storyboard.last().unwrap().en == "Result: not linearizable.");
    assert_eq!(hunt(&dynamo, "不满足线性一致性", first_failing_seed..500).unwrap(), counterexample);
}

#[test]
fn hunt_finds_no_violation_with_write_back() {
    assert_eq!(hunt(&builtin("dynamo-write-back").store, "", 0..250), None);
}

#[test]
fn hunt_finds_short_fault_scripts_for_recipe_conditions() {
    for (recipe, condition) in [
        ("kind: lock, fencing: false", "two clients write"),
        ("kind: lock", "a write was refused"),
        ("kind: election, step_down: false", "two leaders"),
        ("kind: semaphore, style: zookeeper, hold: 400ms, step_down: false", "too many holders"),
    ] {
        let store = parse_store(&format!("recipe: {{{recipe}, ttl: 200ms}}"));
        let counterexample =
            hunt(&store, condition, 0..300).unwrap_or_else(|| panic!("{condition}"));
        assert!(counterexample.store.script.len() <= 2, "{condition}");
        assert_eq!(
            hunt(&counterexample.store, condition, counterexample.seed..counterexample.seed + 1)
                .unwrap()
                .steps_before,
            counterexample.steps
        );
    }
}

#[test]
fn releasing_anothers_lock_is_found_from_the_defaults_in_both_styles() {
    for style in ["etcd", "zookeeper"] {
        // A mistake is a deliberately injected bug.
        let store_with =
            |mistake: &str| parse_store(&format!("recipe: {{style: {style}, mistake: {mistake}}}"));
        let found = hunt(&store_with("release_any"), "", 0..5_000).unwrap();
        assert!(found.storyboard.last().unwrap().en.ends_with("release_any."), "{found:?}");
        let mut shrunk: Store = from_text(&serde_json::to_string(&found.store).unwrap()).unwrap();
        let violated_property = shrunk.run(found.seed).violated.unwrap().promise;
        assert_eq!(violated_property, "mutual_exclusion");
        shrunk.recipe = store_with("none").recipe;
        assert_eq!(shrunk.run(found.seed).violated, None);
    }
    let election: Store = from_text("recipe: {kind: election, mistake: release_any}").unwrap();
    assert_eq!(election.check().unwrap_err(), "recipe.mistake: expected only with kind: lock");
}

#[test]
fn a_protocol_with_an_injected_bug_loses_a_write() {
    let store = parse_store(
        "{control: {primary_backup: {mistake: answer_first}}, clients: {operations: 12, start: 100ms, timeout: 200ms}}",
    );
    let counterexample = hunt(&store, "a write was lost", 0..200).unwrap();
    assert!(summary_contains(&counterexample.store.run(counterexample.seed), "were lost: 1."));
    assert!(counterexample.steps <= 4);
}

#[test]
fn a_hunt_can_be_cancelled_and_names_the_nearest_condition() {
    let store = parse_store("clients: {operations: 3}");
    let mut last = 0;
    let mut progress = |tried| {
        last = tried;
        tried < 5
    };
    assert_eq!(store.hunt("", 7..u64::MAX, &mut progress), Ok(None));
    assert_eq!(last, 5);
    let error = store.hunt("not linearisable", 0..1, &mut |_| true).unwrap_err();
    assert!(error.ends_with("(did you mean \"not linearizable\"?)"), "{error}");
    assert!(
        store
            .conditions()
            .iter()
            .all(|condition| store.hunt(&condition.en, 0..0, &mut |_| true).is_ok())
    );
}

#[test]
fn violation_probability_rises_from_rare_to_certain() {
    let dynamo = builtin("dynamo").store;
    let seed = (0..500).find(|seed| verdict(&dynamo.run(*seed)) == Holds::No).unwrap();
    let curve = dynamo.estimate_probabilities(seed, "", 10).unwrap();
    assert_eq!(curve.len(), 21);
    assert_eq!(curve[0].at, 0);
    assert_eq!(curve[20].hits, 10);
    assert_eq!(curve[20].samples, 10);
    assert!(curve[0].hits <= 2);
    assert!(curve[20].causes.iter().any(|cause| cause.en.contains("returns")));
}
