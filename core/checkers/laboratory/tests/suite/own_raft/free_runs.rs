//! Runs by the clock, in which the student causes the faults.

use super::{CORRECT, checker, edit};
use switchyard_own_raft::{FreeAction, FreePlan, FreeRun, Role, Rule, Run, Stage};

const SECOND: u64 = 1_000_000;

fn plan(stage: Stage, actions: &[(u64, FreeAction)], until: u64) -> FreePlan {
    FreePlan { stage, nodes: 3, seed: 1, actions: actions.to_vec(), until }
}

fn run(actions: &[(u64, FreeAction)], until: u64) -> Run {
    match checker(CORRECT).run_freely(&plan(Stage::Persistence, actions, until)) {
        FreeRun::Running(run) => run,
        other => panic!("{other:?}"),
    }
}

/// Returns the leaders at the end of `run`, each with its term.
fn leaders(run: &Run) -> Vec<(usize, u64)> {
    let events = (0..3).filter_map(|node| run.last_event(node, run.steps.len()));
    let leaders = events.filter(|event| event.state.role == Role::Leader);
    leaders.map(|event| (event.node, event.state.term)).collect()
}

#[test]
fn a_later_end_or_a_later_action_only_extends_a_run() {
    let short = run(&[], SECOND);
    let long = run(&[(SECOND + 1, FreeAction::Timeout(0))], 2 * SECOND);
    assert!(!short.steps.is_empty());
    assert_eq!(long.steps[..short.steps.len()], short.steps);
    assert!(long.steps.is_sorted_by_key(|event| event.time));
}

#[test]
fn a_crashed_leader_is_replaced_and_catches_up_after_its_restart() {
    let [(first, _)] = leaders(&run(&[], SECOND))[..] else { panic!("expected one leader") };
    let mut actions = vec![(SECOND, FreeAction::Crash(first))];
    actions.extend((0..3).map(|node| (3 * SECOND, FreeAction::Command(node))));
    actions.push((4 * SECOND, FreeAction::Restart(first)));
    let run = run(&actions, 5 * SECOND);

    let is_down = |time: u64| (SECOND + 1..4 * SECOND).contains(&time);
    assert!(!run.steps.iter().any(|event| event.node == first && is_down(event.time.unwrap())));
    assert_eq!(run.last_event(first, run.steps.len()).unwrap().state.commit_index, 1);
}

#[test]
fn a_leader_that_is_cut_off_stays_until_its_wires_are_mended() {
    let [(first, _)] = leaders(&run(&[], SECOND))[..] else { panic!("expected one leader") };
    let others = [(first + 1) % 3, (first + 2) % 3];
    let mut actions = others.map(|other| (SECOND, FreeAction::Cut(first, other))).to_vec();
    assert_eq!(leaders(&run(&actions, 3 * SECOND)).len(), 2);

    actions.extend(others.map(|other| (3 * SECOND, FreeAction::Mend(other, first))));
    assert_eq!(leaders(&run(&actions, 4 * SECOND)).len(), 1);
}

#[test]
fn a_lost_term_stops_a_run_only_in_stage_3() {
    let checker = checker(&edit(CORRECT, &[("saved ? saved.term : 0", "0")]));
    let actions = [(SECOND, FreeAction::Restart(0))];
    let run = |stage| checker.run_freely(&plan(stage, &actions, SECOND));

    assert!(matches!(run(Stage::Election), FreeRun::Running(_)));
    let FreeRun::Failed(failure) = run(Stage::Persistence) else { panic!("expected a failure") };
    assert_eq!(failure.rule, Rule::Durability);
    let replayed = checker.replay(Stage::Persistence, &failure.schedule).unwrap();
    assert_eq!(replayed.run.steps.len(), 2);
}

#[test]
fn a_run_ends_at_its_limit_whatever_its_plan() {
    let actions = [(0, FreeAction::Crash(200)), (0, FreeAction::Command(usize::MAX))];
    let plan = FreePlan { nodes: 0, ..plan(Stage::Election, &actions, u64::MAX) };
    let FreeRun::Full(run) = checker(CORRECT).run_freely(&plan) else {
        panic!("expected the limit")
    };
    assert_eq!(run.steps.len(), Run::STEPS_MAX);
}
