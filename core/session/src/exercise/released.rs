//! Exercises as they were released: a code is checked against the version that it was given for.
//!
//! An exercise or the built-in scenario that it names may be improved. Then its file in `static/learn/exercises/` gets the
//! next `version`, and its codes name that version. The files of each released version stay in `released/` there, and are
//! changed for one reason alone: a corrected figure under which solutions that were handed in would miss a bound takes the
//! bound along.

use super::{Exercise, ExerciseFile, exercise};

/// An exercise of a release: its key, its version, its text, and that of its scenario if it names one.
type Released = (&'static str, u32, &'static str, &'static [&'static str]);

macro_rules! released {
    ($($version:literal $key:literal $($scenario:literal)?),+ $(,)?) => {
        /// Every version of every exercise that codes were given for.
        const RELEASED: &[Released] = &[$((
            $key,
            $version,
            switchyard_base::static_text!("learn/exercises/released/", $version, "/", $key, ".yaml"),
            &[$(switchyard_base::static_text!("learn/exercises/released/", $version, "/scenarios/", $scenario, ".yaml"))?],
        )),+];
    };
}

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
}

/// Every version that was released.
pub(super) fn all() -> impl Iterator<Item = Exercise> {
    RELEASED.iter().map(open)
}

/// This version of an exercise; the present one when it was not released yet.
pub(super) fn version(key: &str, version: u32) -> Option<Exercise> {
    match RELEASED.iter().find(|(known, of, ..)| (*known, *of) == (key, version)) {
        Some(released) => Some(open(released)),
        None => exercise(key).filter(|exercise| exercise.version == version),
    }
}

fn open((key, _, text, scenario): &Released) -> Exercise {
    let scenario = scenario.first().copied().unwrap_or_default();
    let rules = |file: ExerciseFile| file.rules(key, &[(file.scenario.as_str().unwrap_or_default(), scenario)]);
    ExerciseFile::parse(text).and_then(rules).expect("a test reads every released exercise")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exercise::EXERCISES;
    use switchyard_scenario::Scenario;

    /// What decides whether inputs solve it. What its scenario is called does not.
    fn describe(exercise: &Exercise) -> String {
        let Exercise { may, inputs_max, reach, never, end, .. } = exercise;
        let scenario = Scenario { title: String::new(), summary: String::new(), ..exercise.scenario.clone() };
        format!("{may:?} {inputs_max} {reach:?} {never:?} {end:?}\n{}", scenario.to_yaml())
    }

    #[test]
    fn an_exercise_that_differs_from_its_release_has_another_version() {
        for (key, _) in EXERCISES {
            let present = exercise(key).unwrap();
            let released = version(key, present.version).unwrap();
            assert_eq!((released.key, released.version), (*key, present.version));
            assert!(
                describe(&released) == describe(&present),
                "{key}: the exercise or its scenario is another than version {} as it was released: write `version: {}` \
                 into static/learn/exercises/{key}.yaml",
                present.version,
                present.version + 1
            );
        }
        assert!(all().all(|released| exercise(released.key).is_some()), "a released exercise stays");
    }
}
