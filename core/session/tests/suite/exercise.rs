//! Exercises can be solved, are not solved by doing nothing, and their codes are proof of exactly that.

#![cfg(not(target_arch = "wasm32"))]

use proptest::prelude::*;
use switchyard_scenario::{Step, from_text};
use switchyard_session::exercise::{
    Assignment, EXERCISES, Exercise, Refused, RuleViolation, code, exercise, of_scenario, verify,
};

fn inputs(text: &str) -> Vec<Step> {
    from_text(text).expect("a solution is a list of inputs")
}

fn solved(key: &str) -> (Exercise, Vec<Step>) {
    let file = format!("{}/../../tests/solutions/{key}.yaml", env!("CARGO_MANIFEST_DIR"));
    (exercise(key).expect("it is in the table"), inputs(&std::fs::read_to_string(file).expect("it has a solution")))
}

#[test]
fn every_exercise_has_a_solution_and_doing_nothing_is_none() {
    for &(key, _) in EXERCISES {
        let (exercise, inputs) = solved(key);
        let grade = exercise.grade(&inputs).unwrap();
        assert!(grade.is_solved(&exercise), "{key}: {grade:?}");
        let idle = exercise.grade(&[]).unwrap();
        assert!(!idle.is_solved(&exercise), "{key} is solved by doing nothing: {idle:?}");
    }
}

#[test]
fn a_code_is_short_and_replays_to_what_was_done() {
    for &(key, _) in EXERCISES {
        let (exercise, inputs) = solved(key);
        let text = code(&exercise, &inputs).unwrap();
        assert!(text.len() <= 180, "{key}: {} characters", text.len());
        let checked = verify(&text).unwrap();
        assert_eq!(checked.exercise.key, key, "{text}");
        assert_eq!(checked.inputs, inputs, "{text}");
    }
}

#[test]
fn nothing_but_a_solution_has_a_code() {
    let (exercise, inputs) = solved("partition");
    assert!(matches!(code(&exercise, &inputs[..1]), Err(Refused::Unsolved(_))), "never mended");
    let submit = r#"[{"at": "1s", "submit": {"class": "tasks", "work": "1s"}}]"#;
    let foul = |text: &str| code(&exercise, &from_text::<Vec<Step>>(text).unwrap()).unwrap_err();
    assert_eq!(foul(submit), Refused::Foul(RuleViolation::MayNot("submit".to_owned())));
    let many = format!("[{}]", [r#"{"at": "1s", "pause": "n1"}"#; 3].join(","));
    assert_eq!(foul(&many), Refused::Foul(RuleViolation::TooMany(2)));
    assert!(matches!(foul(r#"[{"at": "1s", "pause": "n9"}]"#), Refused::Foul(RuleViolation::Wrong(_))));
}

#[test]
fn a_refused_code_says_why() {
    let (exercise, inputs) = solved("election");
    let good = code(&exercise, &inputs).unwrap();
    let cases = [
        (String::new(), "is no code"),
        ("SY9.election.AAAA".to_owned(), "is no code"),
        (good.replace("election", "elections"), "there is no exercise"),
        (good.replace("election", "partition"), "characters of the code were changed"),
        (good[..good.len() - 1].to_owned(), "characters of the code were changed"),
        ("SY1.election.".to_owned(), "characters of the code were changed"),
    ];
    for (text, reason) in cases {
        let refused = verify(&text).unwrap_err().to_string();
        assert!(refused.contains(reason), "{text}: {refused}");
    }
}

#[test]
fn an_exercise_is_known_by_its_scenario() {
    for &(key, _) in EXERCISES {
        let found = of_scenario(&exercise(key).unwrap().scenario).map(|exercise| exercise.key);
        assert_eq!(found, Some(key));
    }
    assert!(of_scenario(&switchyard_session::builtin::scenario("playground").unwrap()).is_none());
}

const OWN: &str = "task: Crash the leader.\nscenario: first-election\nset: [until=5s]\nmay: [crash]\ninputs_max: 1\nend: [{when: control.offices = 2, say: Two leaders}]\n";

#[test]
fn a_teachers_exercise_keeps_its_name_and_its_codes_in_a_link_and_with_other_words() {
    let own = Assignment::parse(OWN).unwrap();
    let crash = |node: u8| own.code(&inputs(&format!("[{{at: 2s, crash: n{node}}}]"))).ok();
    let codes: Vec<_> = (1..=5).filter_map(crash).collect();
    assert_eq!(codes.len(), 1, "only the leader's crash leads to an election");
    // Stored formats: the name and the link of this file hold for ever.
    assert_eq!(own.name(), "own-9757ac36d664");
    let others = [
        "e1.eNotzkEKwjAQheGrhLeuBQU3ha68gjspEtIJCaYTyUypUnp3E3A588PH26FWXhhwK1aC0UAmkZ2p9OggjtiWmGv2sYieKJHTmLk1UgwPrKwxjVfB1GGx3_ZyTWp35Peq8lzsB8O5A_Fc844tEFfRZdaSU5-9j47EjObS2GbgvuX_DMExHT_M_DbA".to_owned(),
        format!("https://example.org/play/?exercise={}#v2.1.a", own.link()),
        OWN.replace("Two", "2"),
    ];
    for other in others {
        assert!(Assignment::parse(&other).unwrap().verify(&codes[0]).is_ok(), "{other}");
    }
    let harder = Assignment::parse(&OWN.replace("= 2", "= 3")).unwrap();
    assert!(matches!(harder.verify(&codes[0]), Err(Refused::Unknown(_))));
    assert!(verify(&codes[0]).is_err());
}

#[test]
fn the_run_answers_a_prediction() {
    let text = "task: Who is first?\nscenario: convoy-fcfs\nset: [until=40s]\nat: 25s\nchoices: [task P3 finished, task P2 finished]\n";
    let answer = Assignment::parse(text).unwrap().answer().unwrap();
    assert_eq!(answer.0, 1);
    assert_eq!(answer.1.to_string().as_str(), "27s");
    assert!(Assignment::is_file(text));
    assert!(!Assignment::is_file("version: 1\nnodes: []"));
}

#[test]
fn a_wrong_exercise_says_why() {
    let cases = [
        (OWN.replace("[crash]", "[explode]"), "may names \"explode\""),
        (OWN.replace("say:", "sya:"), "line 6"),
        (OWN.replace("inputs_max: 1", "inputs_max: 999"), "at most 32"),
        (OWN.replace("may: [crash]\n", ""), "expected a goal with may"),
        (OWN.replace("control.offices = 2", "n9 leads"), "n9"),
        (OWN.replace("until=5s", "until=100h"), "let it end earlier"),
        ("e1.AAAA".to_owned(), "cut or changed"),
        ("elections".to_owned(), "there is no exercise"),
    ];
    for (text, reason) in cases {
        let error = Assignment::parse(&text).unwrap_err();
        assert!(error.contains(reason), "{text}: {error}");
    }
}

proptest! {
    #[test]
    fn a_mutated_code_is_refused(place in 0_usize..400, with in "[ -~]") {
        let (exercise, inputs) = solved("packing");
        let good = code(&exercise, &inputs).unwrap();
        let place = place % good.len();
        let mut bad = good.clone();
        bad.replace_range(place..=place, &with);
        prop_assume!(bad.trim() != good);
        prop_assert!(verify(&bad).is_err(), "{bad}");
    }

    #[test]
    fn any_text_at_all_is_refused_and_never_panics(text in "(SY1\\.)?(election\\.|queues\\.|\\PC{0,9}\\.)?\\PC{0,80}") {
        prop_assert!(verify(&text).is_err(), "{text}");
    }
}
