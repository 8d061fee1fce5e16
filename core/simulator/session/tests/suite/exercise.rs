//! Tests that the solution of every exercise has a valid completion code (the proof that students
//! hand in), and that nothing else has one.

#![cfg(not(target_arch = "wasm32"))]

use proptest::prelude::*;
use std::sync::LazyLock;
use switchyard_scenario::{Step, from_text};
use switchyard_session::exercise::{
    Assignment, CodeError, EXERCISES, Exercise, RuleViolation, code, exercise, find_by_scenario,
    verify,
};
use switchyard_support::Edited as _;

fn inputs(text: &str) -> Vec<Step> {
    from_text(text).expect("a solution is a list of inputs")
}

fn exercise_and_solution(key: &str) -> (Exercise, Vec<Step>) {
    let file = format!("{}/../../../tests/solutions/{key}.yaml", env!("CARGO_MANIFEST_DIR"));
    (
        exercise(key).expect("the exercise is built in"),
        inputs(&std::fs::read_to_string(file).expect("the exercise has a solution")),
    )
}

#[test]
fn code_is_short_and_contains_the_inputs() {
    for &(key, _) in EXERCISES {
        let (exercise, inputs) = exercise_and_solution(key);
        let text = code(&exercise, &inputs).unwrap();
        assert!(text.len() <= 180, "{key}: {} characters", text.len());
        let checked = verify(&text).unwrap();
        assert_eq!(checked.exercise.key, key, "{text}");
        assert_eq!(checked.inputs, inputs, "{text}");
    }
}

#[test]
fn nothing_but_a_solution_has_a_code() {
    let (exercise, inputs) = exercise_and_solution("partition");
    assert!(matches!(code(&exercise, &inputs[..1]), Err(CodeError::Unsolved(_))), "never mended");
    let submit = r#"[{"at": "1s", "submit": {"class": "tasks", "work": "1s"}}]"#;
    // A foul breaks the exercise's rules: a forbidden kind of input, too many, or an invalid one.
    let refusal = |text: &str| code(&exercise, &from_text::<Vec<Step>>(text).unwrap()).unwrap_err();
    assert_eq!(refusal(submit), CodeError::Foul(RuleViolation::MayNot("submit".to_owned())));
    let many = format!("[{}]", [r#"{"at": "1s", "pause": "n1"}"#; 3].join(","));
    assert_eq!(refusal(&many), CodeError::Foul(RuleViolation::TooMany(2)));
    assert!(matches!(
        refusal(r#"[{"at": "1s", "pause": "n9"}]"#),
        CodeError::Foul(RuleViolation::Wrong(_))
    ));
}

#[test]
fn refused_code_has_a_reason() {
    let (exercise, inputs) = exercise_and_solution("election");
    let good = code(&exercise, &inputs).unwrap();
    let cases = [
        (String::new(), "is not a completion code"),
        ("SY9.election.AAAA".to_owned(), "is not a completion code"),
        (good.edited("election", "elections"), "there is no exercise"),
        (good.edited("election", "partition"), "characters of the code were changed"),
        (good[..good.len() - 1].to_owned(), "characters of the code were changed"),
        ("SY1.election.".to_owned(), "characters of the code were changed"),
    ];
    for (text, reason) in cases {
        let refused = verify(&text).unwrap_err().to_string();
        assert!(refused.contains(reason), "{text}: {refused}");
    }
}

#[test]
fn exercise_is_found_from_its_scenario() {
    for &(key, _) in EXERCISES {
        let found = find_by_scenario(&exercise(key).unwrap().scenario).map(|exercise| exercise.key);
        assert_eq!(found, Some(key));
    }
    assert!(
        find_by_scenario(&switchyard_session::builtin::scenario("playground").unwrap()).is_none()
    );
    assert!(find_by_scenario(&exercise("break-two-votes").unwrap().scenario).is_none());
}

/// An exercise whose goal is a second leader: `control.offices` counts the leaders elected.
const CUSTOM_EXERCISE: &str = "task: Crash the leader.\nscenario: first-election\nset: [until=5s]\nmay: [crash]\ninputs_max: 1\nend: [{when: control.offices = 2, say: Two leaders}]\n";

#[test]
fn custom_exercise_codes_stay_valid_in_links_and_after_rewording() {
    let custom = Assignment::parse(CUSTOM_EXERCISE).unwrap();
    let crash =
        |node: u8| custom.completion_code(&inputs(&format!("[{{at: 2s, crash: n{node}}}]"))).ok();
    let codes: Vec<_> = (1..=5).filter_map(crash).collect();
    assert_eq!(codes.len(), 1, "only the leader's crash leads to an election");
    // The name and link of this exercise are stored formats, and must stay valid in all later
    // versions.
    assert_eq!(custom.name(), "own-9757ac36d664");
    let equivalents = [
        "e1.eNotzkEKwjAQheGrhLeuBQU3ha68gjspEtIJCaYTyUypUnp3E3A588PH26FWXhhwK1aC0UAmkZ2p9OggjtiWmGv2sYieKJHTmLk1UgwPrKwxjVfB1GGx3_ZyTWp35Peq8lzsB8O5A_Fc844tEFfRZdaSU5-9j47EjObS2GbgvuX_DMExHT_M_DbA".to_owned(),
        format!("https://example.org/play/?exercise={}#v2.1.a", custom.link()),
        CUSTOM_EXERCISE.edited("Two", "2"),
    ];
    for equivalent in equivalents {
        assert!(Assignment::parse(&equivalent).unwrap().verify(&codes[0]).is_ok(), "{equivalent}");
    }
    let harder = Assignment::parse(&CUSTOM_EXERCISE.edited("= 2", "= 3")).unwrap();
    assert!(matches!(harder.verify(&codes[0]), Err(CodeError::Unknown(_))));
    assert!(verify(&codes[0]).is_err());
}

#[test]
fn the_run_answers_a_prediction() {
    let text = "task: Who is first?\nscenario: convoy-fcfs\nset: [until=40s]\nat: 25s\nchoices: [task P3 finished, task P2 finished]\n";
    let (choice, time) = Assignment::parse(text).unwrap().correct_choice().unwrap();
    assert_eq!(choice, 1);
    assert_eq!(time.to_string().as_str(), "27s");
    assert!(Assignment::is_file(text));
    assert!(!Assignment::is_file("version: 1\nnodes: []"));
}

#[test]
fn invalid_exercise_has_a_reason() {
    let cases = [
        (CUSTOM_EXERCISE.edited("[crash]", "[explode]"), "may names \"explode\""),
        (CUSTOM_EXERCISE.edited("say:", "sya:"), "line 6"),
        (CUSTOM_EXERCISE.edited("inputs_max: 1", "inputs_max: 999"), "at most 32"),
        (CUSTOM_EXERCISE.edited("may: [crash]\n", ""), "expected a goal with may"),
        (CUSTOM_EXERCISE.edited("control.offices = 2", "n9 leads"), "n9"),
        (CUSTOM_EXERCISE.edited("until=5s", "until=100h"), "let it end earlier"),
        ("e1.AAAA".to_owned(), "cut or changed"),
        ("elections".to_owned(), "there is no exercise"),
    ];
    for (text, reason) in cases {
        let error = Assignment::parse(&text).unwrap_err();
        assert!(error.contains(reason), "{text}: {error}");
    }
}

#[test]
fn a_code_holds_only_the_task_and_the_delay_that_the_page_offers() {
    let text = "{task: Wait., scenario: first-election, set: [until=2s], may: [delay, submit], \
                inputs_max: 1, reach: [1 leader]}";
    let custom = Assignment::parse(text).unwrap();
    let level = Assignment::builtin("break-twice").unwrap();
    let cases = [
        (&level, "submit: {class: web, work: 5s}", None),
        (&level, "submit: {class: web, work: 6s}", Some("submit")),
        (&level, "submit: {class: web, work: 5s, count: 2}", Some("submit")),
        (&level, "write: a", Some("write")),
        (&custom, "stall: {node: message/3, for: 1s}", None),
        (&custom, "stall: {node: message/3, for: 1h}", Some("stall")),
        (&custom, "stall: {node: n1, for: 1s}", Some("stall")),
        (&custom, "drop: 3", Some("drop")),
    ];
    for (assignment, input, refused) in cases {
        let violation = assignment.grade(&inputs(&format!("[{{at: 1s, {input}}}]"))).err();
        assert_eq!(
            violation,
            refused.map(|name| RuleViolation::MayNot(name.to_owned())),
            "{input}"
        );
    }
}

#[test]
fn a_teachers_level_has_limits() {
    let level = |keys: &str| {
        Assignment::parse(&format!(
            "{{task: Elect., scenario: first-election, set: [until=5s], may: [crash], \
             inputs_max: 3, reach: [two leaders], {keys}}}"
        ))
    };
    let valid = level("par: 1, turn: 1s, wait: [on crash], ending: {do: [{restart: n1}]}").unwrap();
    let reopened = Assignment::parse(&valid.link()).unwrap();
    assert_eq!(reopened.file(), valid.file());
    assert_eq!(reopened.level().unwrap().repairs.len(), 1);

    let cases = [
        ("turn: 1s".to_owned(), "need par"),
        ("par: 4".to_owned(), "at most inputs_max"),
        ("par: 1, end: [1 leader]".to_owned(), "none under end"),
        ("par: 1, at: 5s".to_owned(), "opens before its run ends"),
        ("par: 1, turn: 0s".to_owned(), "a turn lasts from"),
        ("par: 1, turn: 1h".to_owned(), "a turn lasts from"),
        ("par: 1, wait: [n9 leads]".to_owned(), "n9"),
        (format!("par: 1, wait: [{}]", "on crash,".repeat(33)), "at most 32"),
        (format!("par: 1, rule: {}", "x".repeat(501)), "at most 500"),
        ("par: 1, ending: {set: [until=9h]}".to_owned(), "only the protocol"),
        ("par: 1, ending: {set: [control.raft.colour=red]}".to_owned(), "colour"),
        ("par: 1, ending: {do: [{add_node: {count: 9}}]}".to_owned(), "actions on nodes"),
        ("par: 1, ending: {do: [{restart: n9}]}".to_owned(), "n9"),
    ];
    for (keys, reason) in cases {
        let error = level(&keys).unwrap_err();
        assert!(error.contains(reason), "{keys}: {error}");
    }

    let mut without_control = valid.file().clone();
    without_control.may = vec!["remove_node".to_owned()];
    assert!(Assignment::new(without_control).unwrap_err().contains("cannot allow remove_node"));
}

#[test]
fn a_limit_on_policies_is_checked_and_belongs_to_the_rules() {
    let parse = |keys: &str| {
        Assignment::parse(&format!(
            "{{task: Wait less., scenario: convoy-fcfs, set: [until=30s], may: [set_queue], \
             inputs_max: 1, end: [all.wait.mean < 3s], {keys}}}"
        ))
    };
    let limited = parse("policies: {queue: [sjf]}").unwrap();
    assert_ne!(limited.name(), parse("").unwrap().name());
    assert_ne!(limited.name(), parse("policies: {queue: [sjf, srtf]}").unwrap().name());
    assert_eq!(parse("policies: {}").unwrap().name(), parse("").unwrap().name());
    assert_eq!(Assignment::parse(&limited.link()).unwrap().file(), limited.file());

    for (policies, reason) in [
        ("queue: [round_robbin]", "did you mean \"round_robin\""),
        ("queue: []", "at least one policy"),
        ("balance: [random]", "set_balance under may"),
        ("retry: [none]", "retry"),
    ] {
        let error = parse(&format!("policies: {{{policies}}}")).unwrap_err();
        assert!(error.contains(reason), "{policies}: {error}");
    }
}

/// A valid code, which takes a run to make.
static PACKING_CODE: LazyLock<String> = LazyLock::new(|| {
    let (exercise, inputs) = exercise_and_solution("packing");
    code(&exercise, &inputs).unwrap()
});

proptest! {
    #[test]
    fn a_mutated_code_is_refused(index in 0_usize..400, replacement in "[ -~]") {
        let good = PACKING_CODE.as_str();
        let index = index % good.len();
        let mut bad = good.to_owned();
        bad.replace_range(index..=index, &replacement);
        prop_assume!(bad.trim() != good);
        prop_assert!(verify(&bad).is_err(), "{bad}");
    }

    #[test]
    fn any_text_at_all_is_refused_and_never_panics(text in "(SY1\\.)?(election\\.|queues\\.|\\PC{0,9}\\.)?\\PC{0,80}") {
        prop_assert!(verify(&text).is_err(), "{text}");
    }
}
