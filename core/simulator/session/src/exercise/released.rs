//! The released versions of the exercises. A completion code (a student's proof of a solution) is
//! checked against the version that it was issued for.
//!
//! If an exercise or its built-in scenario is improved, its file in `static/learn/exercises/` gets
//! the next `version`, and new codes name that version. The files of each released version stay in
//! the `released/` subfolder. They change for only one reason: if a correction to a metric would
//! make submitted solutions miss a bound, the bound is adjusted to match.

use super::{BRIEFS, EXERCISES, Exercise, ExerciseFile, LEVELS, adapt_to_run};
use crate::builtin;
use switchyard_scenario::Scenario;

/// A released exercise: its key, version and YAML source, and the key and source of the built-in
/// scenario that it uses, if any.
type Released = (&'static str, u32, &'static str, &'static [(&'static str, &'static str)]);

macro_rules! released {
    ($($version:literal $key:literal $($scenario:literal)?),+ $(,)?) => {
        /// Every version of every exercise for which completion codes were issued.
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
    1 "queues" "single-queue",
    1 "starvation" "starvation",
    1 "choices" "sixteen-queues",
    1 "packing" "packing-worst-fit",
    1 "log" "transfer",
    1 "election" "first-election",
    1 "partition" "partition",
    1 "once" "leader-crash",
    1 "autoscaling",
    1 "turns",
    1 "shares",
    1 "detectors",
    1 "failover",
    1 "feedback",
    1 "generals",
    1 "graphs",
    1 "hashing",
    1 "leases",
    1 "monitoring",
    1 "paxos",
    1 "protocols",
    1 "replication",
    1 "retries",
    1 "shortest",
    1 "design-backlog",
    1 "design-balancing",
    1 "design-fallback",
    1 "design-headroom",
    1 "design-pools",
    1 "design-retries",
    1 "design-shedding",
    1 "design-stampede",
    1 "break-standstill",
    1 "break-two-crowns",
    1 "break-pencil",
    1 "break-troublemaker",
    1 "break-two-votes",
    1 "break-lost-task",
    1 "break-old-news",
    1 "break-short-memory",
    1 "break-figure-eight",
    1 "break-twice",
    1 "gangs",
    1 "membership",
    1 "design-hedging",
    2 "autoscaling",
    2 "design-retries",
    2 "shares",
    2 "starvation" "starvation",
    2 "turns",
}

/// Returns every released version of every exercise.
fn all() -> impl Iterator<Item = Exercise> {
    RELEASED.iter().map(|(key, _, text, scenarios)| read(key, text, scenarios))
}

/// Returns the exercise that uses `scenario`, preferring a current version. Briefs and levels are
/// opened only by their keys.
pub(super) fn find_run(scenario: &Scenario) -> Option<Exercise> {
    let current = EXERCISES.iter().map(|(key, text)| read(key, text, builtin::SCENARIOS));
    current
        .chain(all())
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

/// Returns `version` of the exercise `key`. Also finds a current version that is not yet released.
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
        .and_then(|file| file.to_rules(key, scenarios))
        .expect("a test reads every exercise")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Formats everything that determines whether inputs solve `exercise`, which excludes the
    /// scenario's title and summary.
    fn describe(exercise: &Exercise) -> String {
        let Exercise {
            may: allowed_inputs,
            inputs_max,
            reach: goals,
            never: forbidden_conditions,
            end: final_conditions,
            brief,
            ..
        } = exercise;
        let scenario =
            Scenario { title: String::new(), summary: String::new(), ..exercise.scenario.clone() };
        let brief = brief.as_ref().map(|brief| (brief.changes(), brief.budget(), brief.seeds()));
        format!(
            "{allowed_inputs:?} {inputs_max} {goals:?} {forbidden_conditions:?} {final_conditions:?}\n{brief:?}\n{}",
            scenario.to_yaml()
        )
    }

    #[test]
    fn an_exercise_that_differs_from_its_release_has_another_version() {
        for (key, text) in EXERCISES.iter().chain(BRIEFS).chain(LEVELS) {
            let latest = find_current(key).unwrap();
            let released = find_version(key, latest.version).unwrap();
            assert_eq!(
                released.student_seeds,
                ExerciseFile::parse(text).unwrap().student_seeds,
                "{key}"
            );
            assert_eq!(released.key, *key);
            assert_eq!(released.version, latest.version);
            assert!(
                describe(&released) == describe(&latest),
                "{key}: the exercise or its scenario is another than version {} as it was released: write `version: {}` \
                 into static/learn/exercises/{key}.yaml",
                latest.version,
                latest.version + 1
            );
        }
        assert!(
            all().all(|released| find_current(released.key).is_some()),
            "a released exercise stays"
        );
    }
}
