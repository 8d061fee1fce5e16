//! The released versions of the exercises. A completion code (a student's proof of a solution) is
//! checked against the version that it was issued for.
//!
//! A digest in `tests/exercise-digests.txt` pins the rules of each current version. Before you
//! change them, copy the exercise's file and its built-in scenario into
//! `static/learn/exercises/released/`, list them below, and give the exercise the next `version`.
//! A copy changes for only one reason: if a correction to a metric would make submitted solutions
//! miss a bound, the bound is adjusted to match.

use super::{BRIEFS, EXERCISES, Exercise, ExerciseFile, LEVELS, adapt_to_run};
use crate::builtin;
use switchyard_scenario::Scenario;

/// A released exercise: its key, version and YAML source, and the key and source of the built-in
/// scenario that it uses, if any.
type Released = (&'static str, u32, &'static str, &'static [(&'static str, &'static str)]);

macro_rules! released {
    ($($version:literal $key:literal $($scenario:literal)?),+ $(,)?) => {
        /// The versions that have been superseded.
        const RELEASED: &[Released] = &[$((
            $key,
            $version,
            switchyard_base::static_text!("learn/exercises/released/", $version, "/", $key, ".yaml"),
            &[$((
                $scenario,
                switchyard_base::static_text!("learn/exercises/released/", $version, "/scenarios/", $scenario, ".yaml"),
            ))?],
        )),+];
    };
}

// Each row has the version, the exercise's key and, optionally, the key of its built-in scenario.
released! {
    1 "starvation" "starvation",
    1 "autoscaling",
    1 "turns",
    1 "shares",
    1 "design-retries",
}

/// Returns every superseded version.
fn superseded() -> impl Iterator<Item = Exercise> {
    RELEASED.iter().map(|(key, _, text, scenarios)| read(key, text, scenarios))
}

/// Returns the exercise that uses `scenario`, preferring a current version. Briefs and levels are
/// opened only by their keys.
pub(super) fn find_run(scenario: &Scenario) -> Option<Exercise> {
    let current = EXERCISES.iter().map(|(key, text)| read(key, text, builtin::SCENARIOS));
    current
        .chain(superseded())
        .filter(|exercise| LEVELS.iter().all(|(key, _)| *key != exercise.key))
        .filter(|exercise| exercise.brief.is_none())
        .find_map(|exercise| adapt_to_run(exercise, scenario))
}

/// Returns the current version of the exercise `key`.
pub(super) fn find_current(key: &str) -> Option<Exercise> {
    let (key, text) =
        EXERCISES.iter().chain(BRIEFS).chain(LEVELS).find(|(entry_key, _)| *entry_key == key)?;
    Some(read(key, text, builtin::SCENARIOS))
}

/// Returns `version` of the exercise `key`.
pub(super) fn find_version(key: &str, version: u32) -> Option<Exercise> {
    if let Some((key, _, text, scenarios)) = RELEASED
        .iter()
        .find(|(entry_key, entry_version, ..)| (*entry_key, *entry_version) == (key, version))
    {
        return Some(read(key, text, scenarios));
    }
    find_current(key).filter(|latest| latest.version == version)
}

fn read(key: &'static str, text: &str, scenarios: &[(&str, &str)]) -> Exercise {
    ExerciseFile::parse(text)
        .and_then(|file| file.to_exercise(key, scenarios))
        .expect("a test reads every exercise")
}

#[cfg(test)]
mod tests {
    use super::*;
    use xxhash_rust::xxh64::xxh64;

    const DIGESTS: &str = include_str!("../../tests/exercise-digests.txt");

    /// Hashes everything that determines whether a completion code solves an exercise. That excludes
    /// the wording, and the scenario's title and summary.
    fn digest(file: &ExerciseFile, exercise: Exercise) -> u64 {
        let conditions = [&file.reach, &file.never, &file.end]
            .map(|goals| goals.iter().map(|goal| &goal.when).collect::<Vec<_>>());
        let scenario =
            Scenario { title: String::new(), summary: String::new(), ..exercise.scenario };
        let brief = exercise
            .brief
            .map(|brief| serde_json::json!([brief.changes(), brief.budget(), brief.seeds()]));
        let mut rules = serde_json::json!([
            file.may,
            file.inputs_max,
            conditions,
            file.student_seeds,
            brief,
            scenario
        ]);
        if file.policies != Default::default() {
            rules = serde_json::json!([rules, file.policies]);
        }
        rules.sort_all_objects();
        xxh64(rules.to_string().as_bytes(), 0)
    }

    #[test]
    fn an_exercise_whose_rules_change_gets_another_version() {
        let mut unpinned = Vec::new();
        for (key, text) in EXERCISES.iter().chain(BRIEFS).chain(LEVELS) {
            let exercise = find_current(key).unwrap();
            let version = exercise.version;
            let digest = digest(&ExerciseFile::parse(text).unwrap(), exercise);
            let line = format!("{key} {version} {digest:016x}");
            if !DIGESTS.lines().any(|pinned| pinned == line) {
                unpinned.push(line);
            }
        }
        assert!(
            unpinned.is_empty(),
            "these rules are new, so follow the comment at the top of released.rs:\n{}",
            unpinned.join("\n")
        );
    }

    #[test]
    fn every_version_of_a_pinned_exercise_stays() {
        for line in DIGESTS.lines() {
            let [key, version, _] = line.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            for version in 1..=version.parse().unwrap() {
                assert_eq!(find_version(key, version).map(|it| it.version), Some(version), "{key}");
            }
        }
    }
}
