//! Every built-in exercise against its table of right and wrong solutions, in `tests/solutions`.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "script")]

use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::fs;
use switchyard::exercise::{Assignment, CODE_EXERCISES, EXERCISES, Exercise, Judge};
use switchyard::scenario::{Step, from_text};
use switchyard::script::Script;
use switchyard_support::scope::cases;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Row<T> {
    right: Vec<T>,
    wrong: Vec<T>,
    #[serde(default)]
    sure: Vec<usize>,
}

fn read(path: &str) -> String {
    fs::read_to_string(format!("{}/../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn table<T: DeserializeOwned>(name: &str) -> BTreeMap<String, Row<T>> {
    from_text(&read(&format!("tests/solutions/{name}.yaml"))).unwrap()
}

fn assignment(key: &str) -> Assignment {
    Assignment::parse(&read(&format!("static/learn/exercises/{key}.yaml"))).unwrap()
}

/// Whether each goal is met, in the order in which they are shown.
fn goals(exercise: &Exercise, inputs: &[Step]) -> Vec<bool> {
    let grade = exercise.grade(inputs).unwrap_or_else(|foul| panic!("{inputs:?}: {foul}"));
    let reached = (0..exercise.reach.len()).map(|index| index < grade.reached.len());
    let held = (0..exercise.never.len()).map(|index| grade.broken.is_none_or(|(broken, _)| broken != index));
    reached.chain(held).chain(grade.end).collect()
}

#[test]
fn right_inputs_solve_each_exercise_for_every_student_and_wrong_ones_miss_each_goal() {
    let mut table = table::<Vec<Step>>("inputs");
    let mut faults = Vec::new();
    for (key, _) in EXERCISES {
        let assignment = assignment(key);
        let Row { mut right, mut wrong, sure } = table.remove(*key).unwrap();
        right.insert(0, from_text(&read(&format!("tests/solutions/{key}.yaml"))).unwrap());
        wrong.insert(0, Vec::new());
        assert!(right.len() >= 3, "{key}");
        assert!(wrong.len() >= 5, "{key}");
        let mut exercise = assignment.exercise().clone();
        let [right_goals, wrong_goals] =
            [&right, &wrong].map(|all| all.iter().map(|inputs| goals(&exercise, inputs)).collect::<Vec<_>>());
        let fails = |(index, goals): (usize, &Vec<bool>)| {
            goals.contains(&false).then(|| format!("{key}: right {index} has {goals:?}"))
        };
        faults.extend(right_goals.iter().enumerate().filter_map(fails));
        let solving = wrong_goals.iter().enumerate().filter(|(_, goals)| !goals.contains(&false));
        faults.extend(solving.map(|(index, _)| format!("{key}: wrong {index} solves it")));
        let met = (1..=wrong_goals[0].len()).filter(|goal| wrong_goals.iter().all(|goals| goals[goal - 1]));
        faults.extend(
            Some(met.collect::<Vec<_>>()).filter(|met| *met != sure).map(|met| format!("{key}: none misses {met:?}")),
        );
        for seed in assignment.file().student_seeds.iter().take(cases(1, usize::MAX)) {
            exercise.scenario.seed = *seed;
            let solves = |inputs: &Vec<Step>| !goals(&exercise, inputs).contains(&false);
            let is_sound = solves(&right[0]) && !wrong.iter().take(cases(1, usize::MAX)).any(solves);
            faults.extend((!is_sound).then(|| format!("{key}: not with the seed {seed}")));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Grades with the shown seeds, and with `ROUNDS` sets of unseen ones. Try 200 when an exercise changes; `--nocapture` shows a table.
#[test]
fn right_scripts_always_have_full_marks_wrong_ones_never_and_the_start_earns_nothing() {
    switchyard::script::install();
    let rounds = std::env::var("ROUNDS").map_or(cases(0, 10), |rounds| rounds.parse().unwrap());
    let mut table = table::<String>("scripts");
    let mut faults = Vec::new();
    for (key, _) in CODE_EXERCISES {
        let assignment = assignment(key);
        let Row { mut right, mut wrong, .. } = table.remove(*key).unwrap();
        let tests = &assignment.file().tests;
        let coding = assignment.coding().unwrap();
        right.insert(0, read(&format!("tests/solutions/{key}.rhai")));
        wrong.insert(0, coding.start().source().to_owned());
        assert!(right.len() >= 3, "{key}");
        assert!(wrong.len() >= 5, "{key}");
        let mut is_missed = vec![false; tests.len()];
        let before = faults.len();
        let unseen = (0..rounds).map(|round| coding.seeds_from(100_000_000 + round * 1_000));
        for (round, seeds) in [coding.seeds()].into_iter().chain(unseen).enumerate() {
            let judges: Vec<_> = seeds.iter().map(|seed| Judge::new(coding, &[*seed])).collect();
            let judged = |source: &str| {
                let script = Script::new(source);
                judges.iter().map(move |judge| judge.judge(&script))
            };
            for (index, source) in right.iter().enumerate() {
                let failed = judged(source).flatten().find(|test| !test.passed);
                faults.extend(failed.map(|test| format!("{key}: right {index} fails: {test:?}")));
            }
            for (index, source) in wrong.iter().enumerate() {
                let mut passes = vec![true; tests.len()];
                // The start has to miss every test that is no guard.
                let is_settled = |passes: &[bool]| match index {
                    0 => passes.iter().zip(tests).all(|(passes, test)| !passes || test.guard),
                    _ => passes.contains(&false),
                };
                for judged in judged(source) {
                    passes.iter_mut().zip(&judged).for_each(|(passes, test)| *passes &= test.passed);
                    is_missed.iter_mut().zip(&judged).for_each(|(is_missed, test)| *is_missed |= !test.passed);
                    let fault = judged[0].fault.as_ref().filter(|_| index == 0 && round == 0);
                    faults.extend(fault.map(|fault| format!("{key}: the start does not run: {fault}")));
                    if is_settled(&passes) {
                        break;
                    }
                }
                faults.extend(
                    (!is_settled(&passes))
                        .then(|| format!("{key}: wrong {index} has {passes:?} from the seed {}", seeds[0])),
                );
            }
        }
        faults.extend(is_missed.contains(&false).then(|| format!("{key}: a test is never missed: {is_missed:?}")));
        let right = right.len();
        let wrong = wrong.len();
        let found = faults.len() - before;
        println!("{key:18} {right} right, {wrong} wrong, {} gradings each: {found} faults", rounds + 1);
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
