//! Tests of a session's branches (alternative histories of a run): any navigation gives the same
//! state as a fresh run, undo restores the earlier state, and the divergence of two branches is
//! found.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{All, Input, Scenario, Submit};
use switchyard_session::builtin::SCENARIOS;
use switchyard_session::session::{
    BranchId, BranchView, Session, UNDO_MAX, UserAction, diff_views,
};
use switchyard_trace::trace::{EventKind, Fingerprint};
use switchyard_world::view::View;
use switchyard_world::world::World;

fn builtin(key: &str) -> Scenario {
    switchyard_session::builtin::scenario(key).unwrap()
}

/// A branch's ID, name, parent with the time of the fork, and number of user inputs.
type BranchSummary = (BranchId, Option<String>, Option<(BranchId, Time)>, usize);

/// The defining and the observable state of a session.
#[derive(Debug, PartialEq)]
struct State {
    title: String,
    branch: BranchId,
    branches: Vec<BranchSummary>,
    view: View,
    /// The hash of all events so far.
    fingerprint: Fingerprint,
}

fn state(session: &Session) -> State {
    let summarize = |branch: &BranchView| {
        (branch.id, branch.name.as_deref().map(str::to_owned), branch.parent, branch.inputs.len())
    };
    State {
        title: session.scenario().title.clone(),
        branch: session.branch(),
        branches: session.branches().iter().map(summarize).collect(),
        view: session.view(),
        fingerprint: session.fingerprint(),
    }
}

/// Asserts that the session's state equals that of a fresh run of the same scenario and inputs to
/// the same time.
fn assert_same_as_fresh(session: &mut Session, context: &str) {
    let now = session.now();
    session.seek(now); // Finish all events of the current microsecond.
    let mut fresh = Session::new(session.to_scenario()).unwrap();
    fresh.seek(now);
    assert_eq!(fresh.fingerprint(), session.fingerprint(), "{context}");
    let [expected, actual] = [fresh.view(), session.view()];
    assert!(expected == actual, "{context}: {:?}", diff_views(&actual, &expected));
    // Each trace retains only its newest events, so compare the overlap.
    let first = fresh.trace().first_seq().max(session.trace().first_seq());
    let mismatch = fresh
        .trace()
        .since(first)
        .zip(session.trace().since(first))
        .find(|(expected, actual)| expected != actual);
    assert_eq!(mismatch, None, "{context}");
    assert!(
        session.trace().iter().next_back().map(|event| event.seq)
            >= fresh.trace().iter().next_back().map(|event| event.seq),
        "{context}"
    );
}

/// Returns a random user input for any scenario. Many are invalid and will be rejected.
fn random_input(rng: &mut Rng, view: &View) -> Input {
    let mut names: Vec<_> = view.workers.iter().map(|worker| worker.name.clone()).collect();
    names.extend(view.control.iter().map(|node| node.name.clone()));
    let Some(name) = names.get(rng.below(names.len().max(1) as u64) as usize).cloned() else {
        return Input::Heal(All::All);
    };
    match rng.below(9) {
        0..3 => Input::Crash(name),
        3 => Input::Restart(name),
        4 => Input::Pause(name),
        5 => Input::Isolate(name),
        6 => Input::SplitVote(All::All),
        7 => Input::SetQueue(QueuePolicy::new("sjf").unwrap()),
        _ => Input::Heal(All::All),
    }
}

/// Returns the time in microseconds that the scenario reaches in about 2,000 steps.
fn horizon(scenario: &Scenario) -> u64 {
    let mut world = World::new(scenario).unwrap();
    world.run_with_step_limit(Time::NEVER, 2_000, &mut Fingerprint::default());
    world.now().0.clamp(1, 600_000_000)
}

/// The numbers of branches created, undos and redos that the random walks exercised.
#[derive(Default)]
struct Coverage {
    branches: usize,
    undone: usize,
    redone: usize,
}

fn random_walk(key: &str, scenario: Scenario, seed: u64, coverage: &mut Coverage) {
    let horizon = horizon(&scenario);
    let mut rng = Rng::stream(seed, key);
    let mut session = Session::new(scenario).unwrap();
    let mut past = Vec::new();
    let mut future = Vec::new();

    for round in 0..50 {
        let context = format!("{key}, seed {seed}, move {round}");
        let before = state(&session);
        let branches = session.branches();
        let random_branch = branches[rng.below(branches.len() as u64) as usize].id;
        let is_undoable = match rng.below(14) {
            0 | 1 => {
                session.seek(Time(rng.below(horizon)));
                false
            }
            2 => {
                for _ in 0..rng.below(30) {
                    session.step();
                }
                false
            }
            3 => {
                for _ in 0..rng.below(4) {
                    session.step_back();
                }
                false
            }
            4..7 => {
                let input = random_input(&mut rng, &before.view);
                session.apply_input(input).is_ok()
            }
            7 => {
                session.switch_branch(random_branch);
                random_branch != before.branch
            }
            8 => match rng.below(4) {
                0 => {
                    session.fork();
                    true
                }
                1 => session.delete_branch(random_branch).is_ok(),
                _ => session.rename_branch(random_branch, &format!("try {round}")).is_ok(),
            },
            9 => {
                session.compare(Some(random_branch));
                false
            }
            10 | 11 => {
                coverage.undone += usize::from(session.undo().is_some());
                if let Some(expected) = past.pop() {
                    assert_eq!(state(&session), expected, "undone: {context}");
                    future.push(before);
                }
                continue;
            }
            _ => {
                coverage.redone += usize::from(session.redo().is_some());
                if let Some(expected) = future.pop() {
                    assert_eq!(state(&session), expected, "done again: {context}");
                    past.push(before);
                }
                continue;
            }
        };
        if is_undoable {
            past.push(before);
            future.clear();
        }
    }

    assert_same_as_fresh(&mut session, &format!("{key}, seed {seed}"));
    for branch in session.branches() {
        session.switch_branch(branch.id);
        assert_same_as_fresh(&mut session, &format!("{key}, seed {seed}, branch {}", branch.id.0));
    }
    coverage.branches += session.branches().len() - 1;
}

#[test]
fn random_walk_in_any_builtin_scenario_matches_a_fresh_run() {
    let mut coverage = Coverage::default();
    for (index, (key, text)) in SCENARIOS.iter().enumerate() {
        random_walk(key, Scenario::parse(text).unwrap(), index as u64, &mut coverage);
    }
    let Coverage { branches, undone, redone } = coverage;
    let scenario_count = SCENARIOS.len();
    assert!(branches > scenario_count, "{branches} branches, {undone} undone, {redone} redone");
    assert!(undone > scenario_count, "{branches} branches, {undone} undone, {redone} redone");
    assert!(redone > scenario_count / 2, "{branches} branches, {undone} undone, {redone} redone");
}

#[test]
fn random_walks_with_corrupted_disks_match_a_fresh_run() {
    let mut coverage = Coverage::default();
    for (seed, key) in (0..4).zip(["corrupt-disk", "corrupt-result"].into_iter().cycle()) {
        random_walk(key, builtin(key), seed, &mut coverage);
    }
    assert!(coverage.branches > 0);
}

#[test]
fn random_walks_in_the_playground_match_a_fresh_run() {
    let mut coverage = Coverage::default();
    for seed in 100..112 {
        random_walk("playground", builtin("playground"), seed, &mut coverage);
    }
    assert!(coverage.branches > 10, "{} branches, {} redone", coverage.branches, coverage.redone);
    assert!(coverage.redone > 10, "{} branches, {} redone", coverage.branches, coverage.redone);
}

#[test]
fn an_edit_of_the_scenario_is_undone_like_anything_else() {
    let mut session = Session::new(builtin("playground")).unwrap();
    session.seek(Time(5_000_000));
    session.apply_input(Input::Crash("w1".to_owned())).unwrap();
    session.seek(Time(7_000_000));
    let old = state(&session);
    let run = session.run_id();
    // The revision identifies the branch's history for caches, so undo must restore it too.
    let revision = session.revision();
    assert!(session.replace_scenario(Scenario::default()).is_err());
    assert_eq!(state(&session), old, "what does not run changes nothing");
    session.replace_scenario(builtin("leader-crash")).unwrap();
    assert_eq!(session.now(), Time::ZERO);
    assert_eq!(session.branches().len(), 1);
    session.seek(Time(2_000_000));
    let new = state(&session);
    assert_eq!(session.undo(), Some(UserAction::Edited));
    assert_eq!(state(&session), old);
    assert_eq!(session.run_id(), run, "what was known is still known");
    assert_eq!(session.revision(), revision, "what was known is still known");
    assert_eq!(session.next_redo_action(), Some(&UserAction::Edited));
    session.redo();
    assert_eq!(state(&session), new);
    assert_ne!(session.run_id(), run);
    session.undo();
    assert_eq!(session.undo(), Some(UserAction::Acted(Box::new(Input::Crash("w1".to_owned())))));
    assert_eq!(session.now(), Time(5_000_000));
    assert_eq!(session.inputs().len(), 0);
}

#[test]
fn undo_history_is_bounded() {
    let mut session = Session::new(builtin("playground")).unwrap();
    for number in 0..UNDO_MAX + 20 {
        session.rename_branch(BranchId(0), &format!("name {number}")).unwrap();
    }
    let mut undone = 0;
    while session.undo().is_some() {
        undone += 1;
    }
    assert_eq!(undone, UNDO_MAX);
    assert_eq!(session.branches()[0].name.as_deref(), Some("name 19"));
    assert!(session.redo().is_some());
    session.rename_branch(BranchId(0), "another").unwrap();
    assert_eq!(session.redo(), None, "what was undone is gone when something else is done");
}

#[test]
fn branch_names_are_validated_and_the_root_cannot_be_deleted() {
    let mut session = Session::new(builtin("playground")).unwrap();
    session.rename_branch(BranchId(0), "  as it was ").unwrap();
    assert_eq!(session.branches()[0].name.as_deref(), Some("as it was"));
    assert!(session.rename_branch(BranchId(0), &"x".repeat(61)).is_err());
    assert!(session.rename_branch(BranchId(7), "x").is_err());
    assert!(session.delete_branch(BranchId(0)).is_err());
    session.rename_branch(BranchId(0), "  ").unwrap();
    assert_eq!(session.branches()[0].name, None);
}

#[test]
fn children_of_a_deleted_branch_move_to_its_parent() {
    let mut session = Session::new(builtin("playground")).unwrap();
    let crash_on_new_branch = |session: &mut Session, node: &str, at: u64| {
        session.seek(Time(at + 1_000_000));
        session.seek(Time(at));
        session.apply_input(Input::Crash(node.to_owned())).unwrap();
        session.branch()
    };
    let second = crash_on_new_branch(&mut session, "w1", 3_000_000);
    let third = crash_on_new_branch(&mut session, "w2", 4_000_000);
    assert_eq!(session.branches()[2].parent, Some((second, Time(4_000_000))));
    session.delete_branch(second).unwrap();
    assert_eq!(session.branch(), third);
    assert_eq!(session.branches()[1].parent, Some((BranchId(0), Time(3_000_000))));
    session.delete_branch(third).unwrap();
    assert_eq!(session.branch(), BranchId(0));
    session.undo();
    session.undo();
    assert_eq!(session.branches().len(), 3);
    assert_same_as_fresh(&mut session, "after both came back");
}

/// Returns a session whose root branch is compared with one in which worker w1 crashes at 4 s, and
/// that branch's ID.
fn diverged_session() -> (Session, BranchId) {
    let mut session = Session::new(builtin("playground")).unwrap();
    session.seek(Time(9_000_000));
    session.seek(Time(4_000_000));
    session.apply_input(Input::Crash("w1".to_owned())).unwrap();
    let crashed = session.branch();
    session.switch_branch(BranchId(0));
    session.compare(Some(crashed));
    (session, crashed)
}

#[test]
fn the_first_divergence_names_the_input_and_the_event() {
    let (session, crashed) = diverged_session();
    assert_eq!(session.compared_branch(), Some(crashed));
    let branch_point = session.branch_point().expect("both are known beyond the crash").clone();
    let [current, compared] = &branch_point.inputs;
    assert_eq!(current, &None);
    assert_eq!(compared.as_ref().map(|step| step.at), Some(Time(4_000_001)));
    assert_eq!(branch_point.at, Time(4_000_001));
    let [current, compared] = branch_point
        .events
        .clone()
        .map(|event| event.unwrap_or_else(|| panic!("{branch_point:?}")));
    assert!(matches!(compared.kind, EventKind::NodeCrashed { .. }), "{compared:?}");
    assert_eq!(current.seq, compared.seq);
    // The traces are equal before this event and differ at it.
    let [root_trace, crashed_trace] =
        [BranchId(0), crashed].map(|branch| session.trace_of(branch).unwrap());
    assert!(
        root_trace
            .iter()
            .zip(crashed_trace.iter())
            .take_while(|(left, _)| left.seq < current.seq)
            .all(|(left, right)| left == right)
    );
    assert_eq!(root_trace.get(current.seq), Some(&current));
    assert_eq!(crashed_trace.get(current.seq), Some(&compared));
}

#[test]
fn compared_branch_follows_the_current_time_and_differences_are_reported() {
    let (mut session, crashed) = diverged_session();
    for at in [3_000_000, 8_000_000, 4_500_000] {
        session.seek(Time(at));
        let compared = session.compared_view().unwrap();
        assert_eq!(compared.now, Time(at));
        let differences = diff_views(&session.view(), &compared);
        assert_eq!(differences.is_empty(), at < 4_000_001, "at {at}: {differences:?}");
        assert_eq!(
            differences.workers.iter().any(|node| node.0 == 0),
            at > 4_000_000,
            "at {at}: {differences:?}"
        );
    }
    session.seek(Time(8_000_000));
    let differences = diff_views(&session.view(), &session.compared_view().unwrap());
    assert!(!differences.tasks.is_empty(), "{differences:?}");
    let differing_metrics = &differences.figures;
    assert!(!differing_metrics.is_empty(), "{differences:?}");
    // Switching to the compared branch swaps the two sides.
    let current = session.view();
    session.switch_branch(crashed);
    assert_eq!(session.compared_branch(), Some(BranchId(0)));
    assert_eq!(session.compared_view(), Some(current));
    assert_eq!(session.branch_point().unwrap().inputs[1], None);
    session.delete_branch(crashed).unwrap();
    assert_eq!(session.compared_branch(), None);
}

#[test]
fn identical_branches_have_no_branch_point() {
    let mut session = Session::new(builtin("playground")).unwrap();
    session.seek(Time(6_000_000));
    session.seek(Time(2_000_000));
    session.fork();
    session.seek(Time(6_000_000));
    session.compare(Some(BranchId(0)));
    assert_eq!(session.branch_point(), None);
    assert_eq!(session.differing_inputs(), Some(&[None, None]));
    assert!(diff_views(&session.view(), &session.compared_view().unwrap()).is_empty());
    // A new input makes the branches diverge, once both are simulated that far.
    session
        .apply_input(Input::Submit(Submit {
            class: "web".to_owned(),
            count: 1,
            work: Duration(1),
            ..Submit::default()
        }))
        .unwrap();
    assert_eq!(session.branch_point().map(|branch_point| branch_point.at), Some(Time(6_000_001)));
    session.undo();
    assert_eq!(session.branch_point(), None);
}

#[test]
fn a_run_in_which_a_replacement_was_crashed_opens_again() {
    let mut session = Session::new(builtin("replace-node")).unwrap();
    session.seek(Time(20_000_000));
    session.apply_input(Input::Crash("w4".to_owned())).unwrap();
    session.seek(Time(29_000_000));
    assert_same_as_fresh(&mut session, "w4 has replaced w2");
}
