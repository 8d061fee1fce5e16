//! One small run for each rule of Paxos that the answer explains.

use super::{chosen, final_states, solve};
use switchyard_questions::markup::Lang;
use switchyard_questions::paxos::{RunOptions, report};

#[test]
fn each_kind_of_impossible_step_is_named_with_its_reason() {
    for (steps, step, reason) in [
        ("accept 1 X -> A", 1, "needs 2 promises for ballot 1 before it sends accept, but has 0"),
        ("prepare 1 -> A; prepare 1 -> A; accept 1 X -> A", 3, "but has 1"),
        ("prepare 2 -> B; prepare 1 -> A B; accept 1 X -> A", 3, "but has 1"),
        ("prepare 1 -> A B, reply of B lost; accept 1 X -> A", 2, "but has 1"),
        ("B crashes; prepare 1 -> A B; accept 1 X -> A", 3, "but has 1"),
        ("P: prepare 1 -> A; P crashes; prepare 1 -> B; accept 1 X -> A", 4, "but has 1"),
        ("p1 -> A B; a1X -> A; p2 -> A B; a2Y -> C", 4, "must use X"),
        ("P wants X; P: prepare 1 -> A B; accept 1 Y -> A", 2, "its own, X"),
        ("p1 -> A B; a1X -> A; a1Y -> B", 3, "a ballot has only one value"),
        ("P: prepare 1 -> A; Q: prepare 1 -> B", 2, "two proposers never share a ballot"),
        ("A: a1X p1; B: p1", 2, "but has 1"),
        ("A: promised 1, accepted 2 X", 0, "promised at least that ballot"),
        ("A: accepted 2 X; B C: promised 1", 0, "no majority has promised it"),
        ("A: accepted 2 X; B: accepted 2 Y", 0, "has both X and Y"),
        ("A B: promised 2, accepted 1 X; C: accepted 2 Y", 0, "Ballot 2 cannot have Y"),
    ] {
        let report = solve(&format!("acceptors: A B C; {steps}"));
        let impossible = report.impossible.unwrap_or_else(|| panic!("{steps}"));
        assert_eq!(impossible.step, step, "{steps}");
        assert!(impossible.reason.contains(reason), "{steps}: {}", impossible.reason);
    }
}

#[test]
fn a_number_is_called_a_value_and_a_minority_cannot_start_phase_2() {
    let report = solve("p1 -> A; p1 -> B; accept 1 1 -> A B");
    assert!(report.steps[0].text.ends_with("so it cannot start phase 2 yet."));
    assert!(report.headline.ends_with("The value 1 is chosen in step 3, in ballot 1."));
    assert!(report.outlook.unwrap().text.starts_with("Only the value 1 can"));
}

#[test]
fn a_refused_late_or_repeated_message_is_possible() {
    let report = solve("p1 -> A B; p2 -> B C; a1X -> A B; p1 -> A C; a1X -> A");
    assert!(report.impossible.is_none());
    assert_eq!(final_states(&report), "1 1X, 2 -, 2 -");
}

#[test]
fn more_promises_than_needed_allow_several_values() {
    let run = "Q wants Y; p1 -> A B; a1X -> A; Q: prepare 2 -> A B C";
    let allowed = [Some("X".to_owned()), Some("Y".to_owned())];
    assert_eq!(solve(run).steps[2].allowed, allowed);
    assert_eq!(chosen(&solve(&format!("{run}; accept 2 -> all"))), [("X", 4)]);
    assert_eq!(chosen(&solve(&format!("{run}; accept 2 -> A; accept 2 Y -> B"))), [("Y", 5)]);
}

#[test]
fn one_value_on_a_majority_in_different_ballots_is_not_chosen() {
    let report = solve("p1 -> A B; a1X -> A; p2 -> B C; a2Y -> B; p3 -> A C; a3 -> C");
    assert_eq!(chosen(&report), []);
    assert!(report.steps[5].text.contains("A majority holds X, but not in one ballot."));
    assert_eq!(report.outlook.unwrap().values, ["Y", "X"]);
}

#[test]
fn an_acceptance_counts_after_it_is_replaced() {
    let report = solve("p1 -> A B; a1X -> A; p2 -> A B; a2 -> A; a1 -> C");
    assert_eq!((chosen(&report), &*report.chosen[0].ballot), (vec![("X", 5)], "1"));
}

#[test]
fn a_value_is_chosen_even_if_nobody_knows() {
    let report = solve("P: prepare 1 -> A B; accept 1 X -> A B, replies lost");
    assert_eq!(chosen(&report), [("X", 2)]);
    assert!(report.steps[1].text.contains("P does not know this"));
}

#[test]
fn old_promises_keep_a_proposers_own_value_in_the_race() {
    let run = "Q wants Y; p1 -> B C; a1X -> C; Q: prepare 2 -> A B; p3 -> A C; a3 -> A";
    assert_eq!(solve(run).outlook.unwrap().values, ["X", "Y"]);
}

#[test]
fn a_restart_keeps_the_state_and_forgetting_breaks_safety() {
    let run = |fault| format!("p1 -> A B; a1X -> A B; {fault}; Q wants Y; Q: p2 -> B C; a2 -> B C");
    assert_eq!(chosen(&solve(&run("B crashes and restarts"))), [("X", 2)]);
    assert_eq!(chosen(&solve(&run("B forgets its promise"))), [("X", 2)]);
    for fault in ["B forgets everything", "B forgets what it accepted"] {
        assert_eq!(solve(&run(fault)).headline, "Safety is broken: both X and Y are chosen.");
    }
}

#[test]
fn a_run_goes_on_from_its_starting_states() {
    let start = "A: promised 3, accepted 2 X; B: promised 3; C: promised 2";
    assert_eq!(chosen(&solve(&format!("{start}; accept 3 -> B C"))), [("X", 1)]);
    assert!(solve(&format!("{start}; accept 3 -> B")).steps[1].text.contains("must use X"));
    assert_eq!(chosen(&solve(&format!("{start}; accept 2 -> C"))), [("X", 1)]);
    assert!(solve(&format!("{start}; accept 1 Y -> C")).impossible.is_none());
    assert_eq!(chosen(&solve("A B: accepted 1 X")), [("X", 0)]);
}

#[test]
fn a_proposer_may_change_its_wish() {
    let run = "P wants X; P: p1 -> A B; a1 -> A; P wants Y; P: p2 -> B C; a2 -> B";
    assert_eq!(final_states(&solve(run)), "1 1X, 2 2Y, 2 -");
}

#[test]
fn a_proposer_that_forgets_can_use_its_ballot_again() {
    let run = "P1: p1 -> A B; a1X -> A; P1 forgets everything; p1 -> B C";
    let report = solve(&format!("{run}; a1Y -> B C"));
    assert_eq!(report.headline, "Y is chosen in step 5, in ballot 1.");
    assert!(report.steps[2].text.contains("P1 forgets its ballots"));

    // The first accept message can still arrive, but a third value has no explanation.
    let report = solve(&format!("{run}; a1X -> B; a1Y -> B C; a1Z -> A"));
    assert_eq!(chosen(&report), [("X", 5), ("Y", 6)]);
    assert_eq!(report.impossible.unwrap().step, 7);
}

#[test]
fn a_promise_may_precede_the_starting_states() {
    for (run, step, names) in [
        ("A B: promised 2; accept 1 X -> C; prepare 1 -> C", 1, "A and B"),
        ("A: promised 2; B: promised 1; prepare 1 -> B; accept 1 X -> B", 2, "A"),
    ] {
        let report = solve(run);
        assert!(report.impossible.is_none(), "{run}");
        assert!(report.steps[step].text.contains(&format!("that {names} gave before the start")));
    }
    assert!(solve("A B: promised 2; prepare 1 -> all").steps[1].allowed.is_empty());
    assert!(solve("A: promised 2; prepare 1 -> A; accept 1 X -> B").impossible.is_some());
}

#[test]
fn an_unnamed_value_can_be_one_that_a_later_step_names() {
    for run in ["p1 -> A B; a1 -> A; p2 -> A B; a2X -> A B", "S1: p1 a1 p2 a2X; S2: p1 p2; S3: -"] {
        let report = solve(run);
        assert!(report.impossible.is_none(), "{run}");
        assert_eq!(report.steps[1].title, "accept 1 X");
    }
    let report = solve("p1 -> A B; a1 -> A; p2 -> A B; a2X -> C; p3 -> A B; a3Y -> C");
    assert_eq!(report.impossible.unwrap().step, 6);
}

#[test]
fn a_ballot_from_before_the_start_can_still_bring_its_value() {
    let start = "acceptors: 5; A: accepted 1 X; B: promised 9, accepted 1 X; \
        C: promised 9, accepted 8 X; D E: promised 9";
    assert!(solve(start).outlook.unwrap().any);
    let report = solve(&format!("{start}; accept 2 Y -> A; prepare 10 -> A D E; accept 10 -> all"));
    assert_eq!(chosen(&report), [("Y", 3)]);

    let outlook = solve("A B: promised 9, accepted 4 X; C: promised 1").outlook.unwrap();
    assert_eq!((outlook.values, outlook.any), (vec!["X".to_owned()], false));
}

#[test]
fn the_chinese_outlook_joins_its_values_with_and() {
    let run = "p1 -> A B; a1X -> A; p2 -> B C; a2Y -> B".to_owned();
    let text = report(&RunOptions { run, lang: Lang::Zh }).unwrap().outlook.unwrap().text;
    assert!(text.starts_with("X 和 Y 都还有可能被选定"), "{text}");
}
