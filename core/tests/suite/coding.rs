//! Tests of coding exercises: parsing their files, and which scripts the grader rejects.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "script")]

use switchyard::script::Script;
use switchyard_api::exercise::{Assignment, CODE_EXERCISES, TestVerdict};
use switchyard_support::Edited as _;

const CUSTOM_EXERCISE: &str = "task: Place them.
scenario:
  version: 1
  until: 1m
  nodes: [{count: 2}]
  workload: [{class: a, limit: 20, arrivals: {poisson: {rate: 2}}, service: {fixed: 1s}}]
  policies: {binding: late}
write: place
start: 'fn score(task, node) { 0 }'
seeds: 3
tests: [{metric: all.wait.mean, max: 1.0, reference: as-is}]";

fn grade_script(file: &str, source: &str, seeds: &[u64]) -> TestVerdict {
    switchyard::script::install();
    Assignment::parse(file).unwrap().coding().unwrap().judge(&Script::new(source), seeds).remove(0)
}

#[test]
fn every_exercise_has_texts_in_both_languages() {
    for (key, _) in CODE_EXERCISES {
        let assignment = Assignment::parse(key).unwrap();
        let file = assignment.file();
        // `say` is the description of a test that the student sees.
        let mut texts = [&file.title, &file.task]
            .into_iter()
            .chain(&file.hints)
            .chain(file.tests.iter().map(|test| &test.say));
        assert!(texts.all(|text| text.translate("en") != text.translate("zh")), "{key}");
        assert!(assignment.link() == *key, "{key}");
    }
}

#[test]
fn seeds_cycle_through_the_variants() {
    let varied = Assignment::parse(&format!(
        "{CUSTOM_EXERCISE}\nvariants: [[nodes.0.count=3], [nodes.0.count=4]]"
    ))
    .unwrap();
    let rules = varied.coding().unwrap();
    let counts = rules
        .seeds_from(1_000)
        .into_iter()
        .map(|seed| rules.scenario(&rules.starter_script(), seed).nodes[0].count);
    assert_eq!(counts.map(usize::from).sum::<usize>(), 2 + 3 + 4);
    assert_ne!(varied.name(), Assignment::parse(CUSTOM_EXERCISE).unwrap().name());
}

#[test]
fn a_script_that_halts_is_slow_or_leaves_tasks_undone_fails() {
    assert!(grade_script(CUSTOM_EXERCISE, "fn score(task, node) { 0 }", &[]).passed);
    let large_exercise = CUSTOM_EXERCISE
        .edited("limit: 20", "limit: 5000")
        .edited("rate: 2", "rate: 100")
        .edited("1s", "1ms");
    for (file, body, expected) in [
        (CUSTOM_EXERCISE, "()", "only 0 tasks were completed"),
        (CUSTOM_EXERCISE, "if task.id < 2 { 0 }", "only 2 tasks were completed"),
        (CUSTOM_EXERCISE, "task.wrok", "wrok"),
        (&large_exercise, "for i in 0..20000 {} 0", "too slow"),
    ] {
        let result = grade_script(file, &format!("fn score(task, node) {{ {body} }}"), &[]);
        assert!(!result.passed, "{body}: {result:?}");
        assert!(result.fault.as_ref().unwrap().message.contains(expected), "{body}: {result:?}");
    }
}

#[test]
fn the_worst_seed_decides_and_a_metric_without_a_value_fails() {
    let file = CUSTOM_EXERCISE.edited("1.0, reference: as-is", "100");
    let source = "fn score(task, node) { 0 }";
    let results = [1, 2, 3, 4].map(|seed| grade_script(&file, source, &[seed]));
    let worst = results.iter().max_by(|a, b| a.value.partial_cmp(&b.value).unwrap()).unwrap();
    assert_eq!(grade_script(&file, source, &[1, 2, 3, 4]), *worst);
    let tight = file.edited("100", &(worst.value.unwrap() - 1e-6).to_string());
    assert!(worst.passed);
    assert!(!grade_script(&tight, source, &[1, 2, 3, 4]).passed);
    let unmeasured = grade_script(&file.edited("all.wait.mean", "clients.failed"), source, &[1]);
    assert!(!unmeasured.passed);
    assert_eq!(unmeasured.value, None);
}

#[test]
fn exercise_name_depends_on_its_rules_and_it_has_no_completion_code() {
    let name = |text: &str| Assignment::parse(text).unwrap().name().to_owned();
    let assignment = Assignment::parse(CUSTOM_EXERCISE).unwrap();
    assert!(Assignment::is_file(CUSTOM_EXERCISE));
    assert!(assignment.completion_code(&[]).is_err());
    assert_eq!(
        [name(&assignment.link()), name(&CUSTOM_EXERCISE.edited("{ 0 }", "{ 1 }"))],
        [assignment.name(); 2]
    );
    assert_ne!(name(&CUSTOM_EXERCISE.edited("1.0", "1.5")), assignment.name());
}

#[test]
fn a_wrong_file_is_refused() {
    for (original, replacement, expected) in [
        ("write: place\n", "", "need write"),
        ("write: place", "write: autoscaler", "never calls"),
        ("seeds: 3", "seeds: 21", "at most 20 seeds"),
        ("seeds: 3", "may: [crash]", "no goals, choices or inputs"),
        ("max: 1.0,", "", "needs min or max"),
        ("max: 1.0,", "min: 2, max: 1,", "needs min or max"),
        ("all.wait.mean", "all.wiat.mean", "wiat"),
        ("as-is}", "as-is, guard: true}", "is not a guard"),
        ("seeds: 3", "seeds: 1\nvariants: [[seed=2]]", "more seeds than variants"),
        ("as-is", "best_fti", "best_fit"),
    ] {
        let error = Assignment::parse(&CUSTOM_EXERCISE.edited(original, replacement)).unwrap_err();
        assert!(error.contains(expected), "{replacement}: {error}");
    }
}

#[test]
fn a_statistic_without_samples_meets_no_bound() {
    let file =
        CUSTOM_EXERCISE.edited("1.0, reference: as-is", "100").edited("fixed: 1s", "fixed: 2m");
    for metric in ["all.wait.mean", "turns.longest_wait"] {
        assert!(
            !grade_script(
                &file.edited("all.wait.mean", metric),
                "fn score(task, node) { 0 }",
                &[1]
            )
            .passed,
            "{metric}"
        );
    }
}

#[test]
fn the_longest_wait_for_a_turn_covers_the_first_turn_and_later_ones() {
    let file = "task: Take turns.
scenario: {version: 1, until: 1m, nodes: [{}], workload: [{tasks: [{work: 4s}, {work: 4s}, {work: 4s}]}]}
write: queue
start: 'fn key(task, now) { 0 }'
tests: [{metric: turns.longest_wait, max: 2}]";
    for (quantum, seconds) in [("()", 8.0), ("1", 2.0), ("if task.done == 0 { 1 }", 6.0)] {
        let source = format!("fn key(task, now) {{ task.turn }} fn quantum(task) {{ {quantum} }}");
        assert_eq!(grade_script(file, &source, &[1]).value, Some(seconds), "{quantum}");
    }
}

/// Returns an exercise whose first source sets the policy of `role` to `policy`. A script passes if
/// it has the same result as `reference`.
fn exercise_with_source_policy(role: &str, policy: &str, reference: &str) -> String {
    format!(
        "task: Decide.
scenario:
  version: 1
  until: 1m
  nodes: [{{count: 2}}]
  errors: {{rate: 0.5}}
  workload:
    - {{limit: 40, arrivals: {{poisson: {{rate: 3}}}}, service: 1s, {role}: {policy}}}
write: {role}
start: '// Write here.'
tests: [{{metric: all.turnaround.max, min: 1, max: 1, reference: {reference}}}]"
    )
}

#[test]
fn script_and_reference_replace_the_policy_of_the_only_source() {
    for (role, policy, reference, right, wrong) in [
        (
            "queue",
            "lifo",
            "fcfs",
            "fn key(task, now) { task.arrival }",
            "fn key(task, now) { -task.arrival }",
        ),
        (
            "balance",
            "random",
            "{script: {source: 'fn pick(task, nodes) { nodes[0] }'}}",
            "fn pick(task, nodes) { nodes[0] }",
            "fn pick(task, nodes) { nodes[random(2)] }",
        ),
        (
            "retry",
            "fixed",
            "{script: {source: 'fn delay(attempt) { if attempt < 9 { 1 } }'}}",
            "fn delay(attempt) { if attempt < 9 { 1 } }",
            "fn delay(attempt) { () }",
        ),
    ] {
        let file = exercise_with_source_policy(role, policy, reference);
        assert!(grade_script(&file, right, &[1]).passed, "{role}");
        assert!(!grade_script(&file, wrong, &[1]).passed, "{role}");

        let assignment = Assignment::parse(&file).unwrap();
        assert_eq!(assignment.coding().unwrap().notes(&Script::new(right)), [], "{role}");
    }
}

#[test]
fn a_source_keeps_its_queue_if_another_calls_the_script() {
    switchyard::script::install();
    let file = exercise_with_source_policy("queue", "lifo, nodes: [w1]", "fcfs")
        .edited("write:", "    - {class: other, think: 1s, service: 1s, nodes: [w2]}\nwrite:");
    let assignment = Assignment::parse(&file).unwrap();
    let scenario =
        assignment.coding().unwrap().scenario(&Script::new("fn key(task, now) { 0 }"), 1);
    assert_eq!(scenario.workload[0].queue.as_ref().unwrap().key(), "lifo");
}
