//! Tests of the model checker on its models of two-phase commit and Paxos.

use crate::reference::states_by_depth;
use std::collections::BTreeSet;
use std::fmt::Debug;
use switchyard_explore::paxos::Paxos;
use switchyard_explore::two_phase_commit::{Step, TwoPhaseCommit};
use switchyard_explore::{Describe, Model, Report, SearchLimits, explore};

fn explore_fully<M: Model>(model: &M) -> Report<M::Step> {
    explore(model, &SearchLimits::default(), &mut |_| true)
}

/// Returns whether each property holds, or `None` where the search did not decide it.
fn verdicts<S>(report: &Report<S>) -> Vec<Option<bool>> {
    report.findings.iter().map(|finding| finding.holds(report.complete)).collect()
}

fn two_phase_commit(managers: u8) -> TwoPhaseCommit {
    TwoPhaseCommit { managers, ..TwoPhaseCommit::default() }
}

fn renamed(step: Step, names: &[u8]) -> Step {
    let name = |manager: u8| names[usize::from(manager)];
    match step {
        Step::Prepare(manager) => Step::Prepare(name(manager)),
        Step::Refuse(manager) => Step::Refuse(name(manager)),
        // The coordinator counts this resource manager's vote.
        Step::Count(manager) => Step::Count(name(manager)),
        Step::Learn(manager, decision) => Step::Learn(name(manager), decision),
        Step::Decide(_) => step,
    }
}

/// Returns the first property's counterexample as lines of text. Also checks that step texts are
/// unique and that every received message was sent.
fn counterexample<M: Describe<Step: Debug>>(model: &M) -> Vec<String> {
    let mut state = model.start();
    let mut in_flight = BTreeSet::from_iter(model.sent_at_start());
    let mut lines = Vec::new();
    for step in explore_fully(model).findings.remove(0).path.expect("a counterexample") {
        let mut steps = Vec::new();
        model.steps(&state, &mut steps);
        // `tell` describes a step: its text (`words`), the acting node's index (`lane`), its
        // messages, and that node's change of state (`becomes`).
        let step_texts: BTreeSet<_> =
            steps.iter().map(|step| model.tell(&state, step).words).collect();
        assert_eq!(step_texts.len(), steps.len(), "{step_texts:?}");
        let description = model.tell(&state, &step);
        assert!(description.lane < model.lanes().len());
        if let Some((from, label)) = description.received {
            assert!(in_flight.remove(&(from, description.lane, label)), "{step:?} was not sent");
        }
        in_flight
            .extend(description.sent.into_iter().map(|(to, label)| (description.lane, to, label)));
        lines.push(description.becomes.map_or(description.words.clone(), |(change, _)| {
            format!("{}: {change}", description.words)
        }));
        state = model.next(&state, &step).expect("a step of a path leads somewhere");
    }
    assert!(!model.holds(0, &state));
    lines
}

#[test]
fn two_phase_commit_has_the_published_numbers_of_states() {
    for (managers, states) in [(3, 288), (5, 8_832), (7, 296_448)] {
        let report = explore_fully(&two_phase_commit(managers));
        assert_eq!(report.states, states);
        assert_eq!(verdicts(&report), vec![Some(true); 3]);
        // Each manager prepares, is counted and learns; the coordinator decides once.
        assert_eq!(
            report.findings[1].path.as_ref().map(Vec::len),
            Some(3 * usize::from(managers) + 1)
        );
    }
}

#[test]
fn paxos_has_as_many_states_as_the_example_of_stateright() {
    let report = explore_fully(&Paxos::default());
    assert_eq!(report.states, 16_668);
    assert_eq!(verdicts(&report), vec![Some(true); 2]);
    assert_eq!(report.findings[1].path.as_ref().map(Vec::len), Some(8));
}

#[test]
fn no_two_states_of_paxos_share_a_fingerprint() {
    let paxos = Paxos::default();
    assert_eq!(
        explore_fully(&paxos).states,
        states_by_depth(&paxos, |_| true).concat().len() as u64
    );
}

/// Takes each step in one copy of the state per permutation of the managers' names. The states of
/// the copies form one orbit.
#[test]
fn symmetry_leaves_one_state_of_each_orbit() {
    for managers in 1..=4_u8 {
        let model = two_phase_commit(managers);
        let size = u32::from(managers);
        let names = |code: u32| {
            (0..size).map(|digit| (code / size.pow(digit) % size) as u8).collect::<Vec<_>>()
        };
        let is_permutation = |names: &Vec<u8>| (0..managers).all(|name| names.contains(&name));
        let mut renamings: Vec<_> = (0..size.pow(size)).map(names).filter(is_permutation).collect();
        // The first copy keeps its names.
        renamings.sort();

        let mut seen = BTreeSet::new();
        let mut orbits = BTreeSet::new();
        let mut open = vec![vec![model.start(); renamings.len()]];
        while let Some(copies) = open.pop() {
            if !seen.insert(copies[0]) {
                continue;
            }
            orbits.insert(copies.iter().min().copied());
            let mut steps = Vec::new();
            model.steps(&copies[0], &mut steps);
            for step in steps {
                let take = |(state, names): (_, &Vec<u8>)| {
                    model.next(state, &renamed(step, names)).unwrap()
                };
                open.push(copies.iter().zip(&renamings).map(take).collect());
            }
        }

        assert_eq!(explore_fully(&model).states, seen.len() as u64);
        let report = explore_fully(&TwoPhaseCommit { symmetry: true, ..model });
        assert_eq!(report.states, orbits.len() as u64);
        assert_eq!(verdicts(&report), vec![Some(true); 3]);
    }
}

/// `hasty` injects a bug: the coordinator may commit as soon as it has one vote.
#[test]
fn a_hasty_coordinator_commits_what_a_manager_has_aborted() {
    let lines = [
        "prepare RM1: prepared",
        "abort RM2: aborted",
        "deliver Prepared RM1 TM",
        "commit TM: decides to commit",
        "deliver Commit TM RM1: committed",
    ];
    for symmetry in [false, true] {
        assert_eq!(counterexample(&TwoPhaseCommit { managers: 3, symmetry, hasty: true }), lines);
    }
}

#[test]
fn a_leader_that_insists_on_its_own_value_lets_each_client_read_the_other_s() {
    let lines = counterexample(&Paxos { clients: 2, own_value: true });
    for line in ["deliver GetOk S2 C1: read B", "deliver GetOk S3 C2: read A"] {
        assert!(lines.iter().any(|actual| actual == line), "{lines:#?}");
    }
}

#[test]
fn sizes_outside_the_bounds_count_as_the_nearest_bound() {
    assert_eq!(explore_fully(&two_phase_commit(0)), explore_fully(&two_phase_commit(1)));
    let largest = TwoPhaseCommit { symmetry: true, ..two_phase_commit(u8::MAX) };
    assert_eq!(largest.lanes().len(), 16);
    assert_eq!(verdicts(&explore_fully(&largest)), vec![Some(true); 3]);
    assert_eq!(
        Paxos { clients: u8::MAX, own_value: false }.lanes(),
        ["S1", "S2", "S3", "C1", "C2", "C3"]
    );
}
