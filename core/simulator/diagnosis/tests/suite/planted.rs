//! Measures how often the diagnosis names a planted problem.

use crate::problems::{Case, KINDS};
use std::ops::Range;
use switchyard_diagnosis::Diagnosis;

#[test]
fn one_problem_of_each_kind_is_named() {
    check(0..KINDS.len() as u64);
}

#[test]
fn a_queue_that_grows_by_chance_is_no_flaw() {
    let healthy = Case::new(20_051).healthy;
    assert!(healthy.diagnoses().any(|diagnosis| diagnosis.symptom.is_some()));
    assert!(healthy.diagnoses().all(|diagnosis| diagnosis.cause.is_none()));
}

#[test]
#[ignore = "with --all"]
fn problems_in_200_random_systems_are_named() {
    check(20_000..20_200);
}

#[derive(Debug, Default)]
struct Score {
    right: usize,
    /// Headlines that blame retries after the planted problem count as neither right nor wrong.
    as_trigger: usize,
    wrong: usize,
    unclear: usize,
}

impl Score {
    fn add(&mut self, case: &Case, diagnosis: &Diagnosis) {
        match &diagnosis.cause {
            Some(cause) if case.is_planted(cause) => self.right += 1,
            Some(_) if case.is_trigger_in(&diagnosis.headline.en) => self.as_trigger += 1,
            Some(_) => self.wrong += 1,
            None => self.unclear += 1,
        }
    }
}

fn check(seeds: Range<u64>) {
    let count = seeds.clone().count();
    let mut runs = Score::default();
    let mut windows = Score::default();
    let mut with_decoys = 0;
    let mut false_alarms = Vec::new();
    for seed in seeds {
        let case = Case::new(seed);
        let explanation = case.broken.explanation();
        runs.add(&case, &explanation);
        if !explanation.cause.is_some_and(|cause| case.is_planted(&cause)) {
            println!("seed {seed}, {:?}: {}\n{}", case.kind, explanation.headline.en, case.yaml);
        }
        for diagnosis in case.broken.diagnoses().filter(|diagnosis| diagnosis.symptom.is_some()) {
            windows.add(&case, &diagnosis);
        }
        with_decoys += usize::from(case.decoy_count > 0);
        let alarm = case.healthy.diagnoses().find_map(|diagnosis| diagnosis.cause);
        false_alarms.extend(alarm.map(|cause| (seed, cause.name.en)));
    }
    println!("{with_decoys} of {count} have decoys\nruns: {runs:?}\nmissed seconds: {windows:?}");
    assert!(runs.right * 100 >= count * 90, "{runs:?}");
    assert!(runs.wrong * 100 <= count * 2, "{runs:?}");
    // A run that meets its goal in the end may miss it for its first seconds, and a diagnosis
    // cannot read ahead.
    assert!(false_alarms.len() * 100 <= count, "{false_alarms:?}");
}
