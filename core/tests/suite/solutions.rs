//! Checks every built-in exercise against its table of correct and incorrect solutions in
//! `tests/solutions`.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "script")]

use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::fs;
use switchyard::scenario::{Step, from_text};
use switchyard::script::Script;
use switchyard_api::exercise::{Assignment, CODE_EXERCISES, EXERCISES, Exercise, Judge};
use switchyard_support::scope::quick_or_full;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Solutions<T> {
    right: Vec<T>,
    wrong: Vec<T>,
    /// The 1-based numbers of the goals that every incorrect solution meets too.
    #[serde(default)]
    sure: Vec<usize>,
}

fn read(path: &str) -> String {
    fs::read_to_string(format!("{}/../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn read_solutions<T: DeserializeOwned>(name: &str) -> BTreeMap<String, Solutions<T>> {
    from_text(&read(&format!("tests/solutions/{name}.yaml"))).unwrap()
}

fn assignment(key: &str) -> Assignment {
    Assignment::parse(&read(&format!("static/learn/exercises/{key}.yaml"))).unwrap()
}

/// Returns whether `inputs` meet each goal of `exercise`, in display order.
fn goals_met(exercise: &Exercise, inputs: &[Step]) -> Vec<bool> {
    let grade =
        exercise.grade(inputs).unwrap_or_else(|violation| panic!("{inputs:?}: {violation}"));
    // The goals are conditions to reach in order, conditions that must never hold, and conditions
    // on the end of the run.
    let reached = (0..exercise.reach.len()).map(|index| index < grade.reached.len());
    let avoided = (0..exercise.never.len())
        .map(|index| grade.violation.is_none_or(|(violated_index, _)| violated_index != index));
    reached.chain(avoided).chain(grade.end).collect()
}

#[test]
fn right_inputs_solve_each_exercise_for_every_student_and_wrong_ones_miss_each_goal() {
    let mut table = read_solutions::<Vec<Step>>("inputs");
    let mut problems = Vec::new();
    for (key, _) in EXERCISES {
        let assignment = assignment(key);
        let Solutions { right: mut correct, wrong: mut incorrect, sure: always_met } =
            table.remove(*key).unwrap();
        correct.insert(0, from_text(&read(&format!("tests/solutions/{key}.yaml"))).unwrap());
        incorrect.insert(0, Vec::new());
        assert!(correct.len() >= 3, "{key}");
        assert!(incorrect.len() >= 5, "{key}");

        let mut exercise = assignment.exercise().clone();
        let [right_goals, wrong_goals] = [&correct, &incorrect].map(|solutions| {
            solutions.iter().map(|inputs| goals_met(&exercise, inputs)).collect::<Vec<_>>()
        });
        for (index, goals) in right_goals.iter().enumerate() {
            if goals.contains(&false) {
                problems.push(format!("{key}: right {index} has {goals:?}"));
            }
        }
        for (index, goals) in wrong_goals.iter().enumerate() {
            if !goals.contains(&false) {
                problems.push(format!("{key}: wrong {index} solves it"));
            }
        }
        let met: Vec<_> = (1..=wrong_goals[0].len())
            .filter(|goal| wrong_goals.iter().all(|goals| goals[goal - 1]))
            .collect();
        if met != always_met {
            problems.push(format!("{key}: none misses {met:?}"));
        }

        for seed in assignment.file().student_seeds.iter().take(quick_or_full(1, usize::MAX)) {
            exercise.scenario.seed = *seed;
            let solves = |inputs: &Vec<Step>| !goals_met(&exercise, inputs).contains(&false);
            let is_sound = solves(&correct[0])
                && !incorrect.iter().take(quick_or_full(1, usize::MAX)).any(solves);
            if !is_sound {
                problems.push(format!("{key}: not with the seed {seed}"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Grades with the seeds shown to students and with `ROUNDS` sets of hidden seeds. Use `ROUNDS=200`
/// after changing an exercise; `--nocapture` prints a table.
#[test]
fn correct_scripts_always_pass_incorrect_ones_never_and_starter_code_earns_nothing() {
    switchyard::script::install();
    let rounds =
        std::env::var("ROUNDS").map_or(quick_or_full(0, 10), |rounds| rounds.parse().unwrap());
    let mut table = read_solutions::<String>("scripts");
    let mut problems = Vec::new();
    for (key, _) in CODE_EXERCISES {
        let assignment = assignment(key);
        let Solutions { right: mut correct, wrong: mut incorrect, .. } =
            table.remove(*key).unwrap();
        let tests = &assignment.file().tests;
        let rules = assignment.coding().unwrap();
        correct.insert(0, read(&format!("tests/solutions/{key}.rhai")));
        incorrect.insert(0, rules.starter_script().source().to_owned());
        assert!(correct.len() >= 3, "{key}");
        assert!(incorrect.len() >= 5, "{key}");

        let mut is_missed = vec![false; tests.len()];
        let before = problems.len();
        let hidden_seeds = (0..rounds).map(|round| rules.seeds_from(100_000_000 + round * 1_000));
        for (round, seeds) in [rules.seeds()].into_iter().chain(hidden_seeds).enumerate() {
            let judges: Vec<_> = seeds.iter().map(|seed| Judge::new(rules, &[*seed])).collect();
            let grade_script = |source: &str| {
                let script = Script::new(source);
                judges.iter().map(move |judge| judge.judge(&script))
            };
            for (index, source) in correct.iter().enumerate() {
                let failed = grade_script(source).flatten().find(|test| !test.passed);
                problems.extend(failed.map(|test| format!("{key}: right {index} fails: {test:?}")));
            }

            for (index, source) in incorrect.iter().enumerate() {
                let mut passes = vec![true; tests.len()];
                // The starter code must fail every test except the guards, which only catch
                // solutions that reach the goal at the cost of something else.
                let is_settled = |passes: &[bool]| match index {
                    0 => passes.iter().zip(tests).all(|(passes, test)| !passes || test.guard),
                    _ => passes.contains(&false),
                };
                for results in grade_script(source) {
                    for (test, result) in results.iter().enumerate() {
                        passes[test] &= result.passed;
                        is_missed[test] |= !result.passed;
                    }
                    if index == 0
                        && round == 0
                        && let Some(fault) = &results[0].fault
                    {
                        problems.push(format!("{key}: the start does not run: {fault}"));
                    }
                    if is_settled(&passes) {
                        break;
                    }
                }
                if !is_settled(&passes) {
                    let seed = seeds[0];
                    problems
                        .push(format!("{key}: wrong {index} has {passes:?} from the seed {seed}"));
                }
            }
        }
        if is_missed.contains(&false) {
            problems.push(format!("{key}: a test is never missed: {is_missed:?}"));
        }

        let correct_count = correct.len();
        let incorrect_count = incorrect.len();
        let problem_count = problems.len() - before;
        println!(
            "{key:18} {correct_count} right, {incorrect_count} wrong, {} gradings each: {problem_count} faults",
            rounds + 1
        );
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
