//! Two-phase commit and Paxos.

use std::collections::BTreeSet;
use std::fmt::Debug;
use switchyard_explore::paxos::Paxos;
use switchyard_explore::two_phase_commit::TwoPhaseCommit;
use switchyard_explore::{Limits, Model, Report, Told, explore};

fn all_of<M: Model>(model: &M) -> Report<M::Step> {
    explore(model, &Limits::default(), &mut |_| true)
}

fn verdicts<S>(report: &Report<S>) -> Vec<Option<bool>> {
    report.findings.iter().map(|finding| finding.holds(report.complete)).collect()
}

fn commit(managers: u8) -> TwoPhaseCommit {
    TwoPhaseCommit { managers, ..TwoPhaseCommit::default() }
}

/// The first property's path in words. Checks on the way that words are unique, and that what arrives was sent.
fn counterexample<M: Told<Step: Debug>>(model: &M) -> Vec<String> {
    let mut state = model.start();
    let mut in_flight = BTreeSet::from_iter(model.sent_at_start());
    let mut story = Vec::new();
    for step in all_of(model).findings.remove(0).path.expect("a counterexample") {
        let mut steps = Vec::new();
        model.steps(&state, &mut steps);
        let words: BTreeSet<_> = steps.iter().map(|step| model.tell(&state, step).words).collect();
        assert_eq!(words.len(), steps.len(), "{words:?}");
        let telling = model.tell(&state, &step);
        assert!(telling.lane < model.lanes().len());
        if let Some((from, label)) = telling.received {
            assert!(in_flight.remove(&(from, telling.lane, label)), "{step:?} was not sent");
        }
        in_flight.extend(telling.sent.into_iter().map(|(to, label)| (telling.lane, to, label)));
        story.push(telling.becomes.map_or(telling.words.clone(), |(what, _)| format!("{}: {what}", telling.words)));
        state = model.next(&state, &step).expect("a step of a path leads somewhere");
    }
    assert!(!model.holds(0, &state));
    story
}

#[test]
fn two_phase_commit_has_the_published_numbers_of_states() {
    for (managers, states) in [(3, 288), (5, 8_832), (7, 296_448)] {
        let report = all_of(&commit(managers));
        assert_eq!((report.states, verdicts(&report)), (states, vec![Some(true); 3]));
        // Each manager prepares, is counted and learns; the coordinator decides once.
        assert_eq!(report.findings[1].path.as_ref().map(Vec::len), Some(3 * usize::from(managers) + 1));
    }
}

#[test]
fn paxos_has_as_many_states_as_the_example_of_stateright() {
    let report = all_of(&Paxos::default());
    assert_eq!((report.states, verdicts(&report)), (16_668, vec![Some(true); 2]));
    assert_eq!(report.findings[1].path.as_ref().map(Vec::len), Some(8));
}

#[test]
fn a_hasty_coordinator_commits_what_a_manager_has_aborted() {
    let story = [
        "prepare RM1: prepared",
        "abort RM2: aborted",
        "deliver Prepared RM1 TM",
        "commit TM: decides to commit",
        "deliver Commit TM RM1: committed",
    ];
    for symmetry in [false, true] {
        assert_eq!(counterexample(&TwoPhaseCommit { managers: 3, symmetry, hasty: true }), story);
    }
}

#[test]
fn a_leader_that_insists_on_its_own_value_lets_each_client_read_the_other_s() {
    let story = counterexample(&Paxos { clients: 2, own_value: true });
    for line in ["deliver GetOk S2 C1: read B", "deliver GetOk S3 C2: read A"] {
        assert!(story.iter().any(|told| told == line), "{story:#?}");
    }
}

#[test]
fn sizes_outside_the_bounds_count_as_the_nearest_bound() {
    assert_eq!(all_of(&commit(0)), all_of(&commit(1)));
    let most = TwoPhaseCommit { symmetry: true, ..commit(u8::MAX) };
    assert_eq!((most.lanes().len(), verdicts(&all_of(&most))), (16, vec![Some(true); 3]));
    assert_eq!(Paxos { clients: u8::MAX, own_value: false }.lanes(), ["S1", "S2", "S3", "C1", "C2", "C3"]);
}
