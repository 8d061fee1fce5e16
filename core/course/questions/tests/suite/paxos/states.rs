//! The question whether the acceptors can be in given states.

use super::{final_states, solve};
use std::collections::BTreeSet;
use switchyard_base::rng::Rng;

const BALLOTS: usize = 4;
const VALUES: [char; 2] = ['x', 'y'];

/// The promise and the accepted proposal of each of three acceptors. Ballot 0 stands for none.
type States = [(usize, Option<(usize, char)>); 3];

#[test]
fn states_from_exams_get_their_verdicts() {
    for (states, is_possible) in [
        ("A1: ⊥, A2: ⊥, A3: ⊥", true),
        ("A1: (1, x), A2: (2, y), A3: ⊥", true),
        ("A1: accepted 1 x; A2: accepted 2 y", true),
        ("A1: (2, x), A2: (2, y), A3: ⊥", false),
        ("A1: (1, x), A2: (2, y), A3: (3, z)", false),
        ("A1: (1, x), A2: (2, x), A3: (3, x)", true),
        ("A1: (1, x); A2: (2, y); A3: (3, z); all: promised 3", false),
        ("A1: (1, x); A2: (2, y); A3: promised none", false),
        ("A1: (20, x), A2: ⊥, A3: (22, y), A4: (20, x), A5: (18, x)", true),
        ("A1: (20, x), A2: ⊥, A3: (22, y), A4: (20, x), A5: (19, x)", false),
        ("A1 A4: (2.3, x); A3: (3.1, y); A5: (2.1, x)", true),
        ("A1 A4: (2.2, x); A3: (3.1, y); A5: (2.1, x)", false),
        ("A1-A5: (10, x); A9: (4000000000, y)", false),
        ("A: (10, v); B: (20, w); C: (30, x); D: (40, y); E: (50, z)", false),
    ] {
        let headline = solve(states).headline;
        let verdict = if is_possible { "are possible." } else { "are impossible." };
        assert!(headline.starts_with(&format!("The starting states {verdict}")), "{states}");
    }
}

#[test]
fn a_search_that_reaches_its_limit_says_so() {
    let states = "A: 10 r; B: 20 s; C: 30 t; D: 40 u; E: 50 v; F: 60 w; G: 70 x; H: 80 y; I: 90 z";
    let report = solve(states);
    assert!(report.headline.starts_with("It is not decided"), "{}", report.headline);
    assert!(report.is_undecided && report.impossible.is_none());
}

#[test]
fn another_value_can_be_chosen_only_through_a_gap_between_the_ballots() {
    assert!(solve("A: (1, x), B: (3, x), C: ⊥").outlook.unwrap().any);
    assert!(!solve("A: (1, x), B: (2, x), C: ⊥").outlook.unwrap().any);
}

#[test]
fn steps_name_the_promises_that_they_assume() {
    let start = "acceptors: A B C; A: (1, x); B: promised 2, accepted 2 y";
    assert!(solve(start).notes.is_empty());
    assert!(solve(&format!("{start}; A C: promised 2; p3 -> A")).notes.is_empty());

    let report = solve(&format!("{start}; p3 -> B"));
    assert_eq!(final_states(&report), "1 1x, 3 2y, - -");
    assert!(report.notes[0].contains("A has promised 1 and C has promised nothing. These"));
    assert!(solve(&format!("{start}; C: promised 2; p3 -> B")).notes[0].ends_with("promised 1."));
}

/// Returns the states after `ballot`, for every majority, value and set of receivers.
fn play(states: States, ballot: usize) -> Vec<States> {
    let members = |set: usize| (0..3).filter(move |index| set & (1 << index) != 0);
    let mut results = Vec::new();
    for promisers in 0..8 {
        let mut prepared = states;
        for index in members(promisers) {
            prepared[index].0 = ballot;
        }
        results.push(prepared);
        if members(promisers).count() < 2 {
            continue;
        }

        let highest = members(promisers).filter_map(|index| states[index].1).max();
        for value in highest.map_or(VALUES.to_vec(), |(_, value)| vec![value]) {
            for receivers in 0..8 {
                let mut after = prepared;
                for index in members(receivers) {
                    after[index] = (ballot, Some((ballot, value)));
                }
                results.push(after);
                // The prepare message may also arrive after the proposer has its majority.
                results.push(after.map(|(_, accepted)| (ballot, accepted)));
            }
        }
    }
    results
}

#[test]
fn the_verdicts_equal_an_enumeration_of_all_runs() {
    let mut reached = BTreeSet::from([[(0, None); 3]]);
    for ballot in 1..=BALLOTS {
        reached = reached.into_iter().flat_map(|states| play(states, ballot)).collect();
    }
    let accepted: BTreeSet<_> = reached.iter().map(|states| states.map(|state| state.1)).collect();

    let mut choices = Vec::new();
    for promised in 0..=BALLOTS {
        choices.push((promised, None));
        for ballot in 1..=promised {
            choices.extend(VALUES.map(|value| (promised, Some((ballot, value)))));
        }
    }

    // The order of the acceptors does not matter.
    for (first, &a) in choices.iter().enumerate() {
        for (second, &b) in choices.iter().enumerate().skip(first) {
            for &c in &choices[second..] {
                let states = [a, b, c];
                check(states, true, reached.contains(&states));
                if states.iter().all(|(promised, _)| *promised == BALLOTS) {
                    check(states, false, accepted.contains(&states.map(|state| state.1)));
                }
            }
        }
    }
}

fn states_text(states: States, has_promises: bool) -> String {
    let mut text = String::new();
    for (name, (promised, accepted)) in ["A", "B", "C"].into_iter().zip(states) {
        let promise = if has_promises { format!("promised {promised}") } else { String::new() };
        let last = accepted.map_or("⊥".to_owned(), |(ballot, value)| format!("{ballot} {value}"));
        text += &format!("{name}: {promise} accepted {last}\n");
    }
    text
}

fn check(states: States, has_promises: bool, is_possible: bool) {
    let text = states_text(states, has_promises);
    let headline = solve(&text).headline;
    let verdict = if is_possible { "are possible." } else { "are impossible." };
    assert!(headline.contains(verdict), "{text}{headline}");
}

#[test]
fn the_past_of_the_starting_states_binds_lower_ballots() {
    // Only B and C promised 3, and B reports X. So C had accepted Y in ballot 2.
    let start = "A: promised 2; B: promised 3, accepted 1 X; C: promised 3, accepted 3 Y";
    let outlook = solve(start).outlook.unwrap();
    assert_eq!(outlook.values, ["X", "Y"]);
    assert!(!outlook.any);
    for (value, is_possible) in [("X", false), ("Y", true), ("Z", false)] {
        let report = solve(&format!("{start}; accept 2 {value} -> A"));
        assert_eq!(report.impossible.is_none(), is_possible, "{value}");
    }
    assert_eq!(solve(&format!("{start}; accept 2 -> A")).steps[1].title, "accept 2 Y");
}

#[test]
fn a_promise_of_0_is_one_if_a_proposal_needs_it() {
    for run in [
        "A: promised 0, accepted 0 X; B: promised 0; C: promised none",
        "A B: promised 0; accept 0 X -> A B",
    ] {
        assert!(solve(run).impossible.is_none(), "{run}");
    }
}

/// Returns the values that a further ballot can get after `start`, by playing every history and
/// every future together. An acceptor takes part in a ballot either before the start or after it.
fn reachable_values(start: States) -> BTreeSet<char> {
    type Held = [Option<(usize, char)>; 3];
    let allows = |held: &Held, is_promiser: &dyn Fn(usize) -> bool, value: char| {
        [(0, 1), (0, 2), (1, 2)].into_iter().any(|(a, b)| {
            is_promiser(a)
                && is_promiser(b)
                && held[a].max(held[b]).is_none_or(|(_, highest)| highest == value)
        })
    };
    let last = |index: usize| start[index].1.map_or(0, |(ballot, _)| ballot);

    let mut worlds = BTreeSet::<Held>::from([[None; 3]]);
    for ballot in 1..=BALLOTS {
        let mut next = BTreeSet::new();
        for held in &worlds {
            for value in ['x', 'y', 'z'] {
                let is_past = allows(held, &|index| start[index].0 >= ballot, value);
                let is_future = allows(held, &|_| true, value);
                for set in 0..8 {
                    let accepts = |index: usize| set & (1 << index) != 0;
                    let is_legal = |index: usize| {
                        if last(index) == ballot {
                            accepts(index) && is_past && start[index].1 == Some((ballot, value))
                        } else if last(index) > ballot {
                            !accepts(index) || is_past
                        } else {
                            !accepts(index) || is_future && start[index].0 <= ballot
                        }
                    };
                    if (0..3).all(is_legal) {
                        next.insert([0, 1, 2].map(|index| {
                            if accepts(index) { Some((ballot, value)) } else { held[index] }
                        }));
                    }
                }
            }
        }
        worlds = next;
    }
    let is_reachable = |value: &char| worlds.iter().any(|held| allows(held, &|_| true, *value));
    ['x', 'y', 'z'].into_iter().filter(is_reachable).collect()
}

#[test]
fn the_outlook_equals_an_enumeration_of_all_histories_and_futures() {
    let mut rng = Rng::stream(1, "starting states");
    let mut possible = 0;
    for _ in 0..1_500 {
        let states: States = [0; 3].map(|_| {
            let promised = 1 + rng.below(BALLOTS as u64);
            let accepted = rng.below(promised + 1) as usize;
            let value = VALUES[rng.below(2) as usize];
            (promised as usize, (accepted > 0).then_some((accepted, value)))
        });
        let text = states_text(states, true);
        let Some(outlook) = solve(&text).outlook else { continue };

        let values = if outlook.any { "xyz".to_owned() } else { outlook.values.concat() };
        assert_eq!(values.chars().collect::<BTreeSet<_>>(), reachable_values(states), "{text}");
        possible += 1;
    }
    assert!(possible > 300, "{possible}");
}
