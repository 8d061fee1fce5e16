//! Runs every built-in scenario and experiment under seeds other than its own: one by default, and
//! 30 under `--all`. Their figures may differ, but no run may panic, get stuck or contradict itself.

use std::ops::Range;
use switchyard::builtin::SCENARIOS;
use switchyard::lab::{LabInput, builtins};
use switchyard::progress::Cause;
use switchyard::scenario::Scenario;
use switchyard::world::World;
use switchyard_diagram::{JudgedRecording, Language};
use switchyard_support::scope::quick_or_full;

/// The limit on a run's steps, which only a flood of messages reaches.
const STEPS_MAX: u64 = 50_000_000;

fn other_seeds() -> Range<u64> {
    1_000..quick_or_full(1_001, 1_030)
}

/// Runs a scenario to its end, and returns the first thing that is wrong with the run.
fn check_scenario(scenario: &Scenario) -> Result<(), String> {
    let mut world = World::new(scenario).map_err(|error| error.to_string())?;
    if !world.run_with_step_limit(world.end_time(), STEPS_MAX, &mut ()) {
        return Err(format!("{STEPS_MAX} steps until {}", world.now()));
    }

    let may_be_unsafe =
        scenario.expect.get("control.broken").is_some_and(|bounds| bounds.min > Some(0.0));
    if let Some(violation) = world.violation()
        && !may_be_unsafe
    {
        return Err(format!("{:?} is violated", violation.invariant));
    }

    let progress = world.progress();
    if progress.violates_liveness() {
        return Err(format!("the run is stuck: {progress:?}"));
    }

    let counts = world.tally();
    let open = counts.arrived - counts.completed - counts.rejected;
    let is_consistent = match &progress.unfinished {
        None => open == 0,
        Some(unfinished) => {
            unfinished.stuck <= unfinished.tasks
                && unfinished.tasks <= open
                && (unfinished.cause != Cause::InProgress || unfinished.stuck == 0)
                && (unfinished.cause != Cause::Unsafe || world.violation().is_some())
        }
    };
    if !is_consistent {
        return Err(format!("{counts:?} contradicts {:?}", progress.unfinished));
    }
    Ok(())
}

#[test]
fn no_scenario_gets_stuck_or_contradicts_itself() {
    let mut failures = Vec::new();
    for (key, text) in SCENARIOS {
        for seed in other_seeds() {
            let scenario = Scenario::parse_with(text, &[("seed", &seed.to_string())]).unwrap();
            if let Err(failure) = check_scenario(&scenario) {
                failures.push(format!("switchyard run {key} --seed {seed}: {failure}"));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn an_unexpected_violation_fails_the_check() {
    let mut scenario = switchyard::builtin::scenario("lying-disk").unwrap();
    assert_eq!(check_scenario(&scenario), Ok(()));

    scenario.expect.clear();
    assert!(check_scenario(&scenario).is_err_and(|failure| failure.ends_with("is violated")));
}

#[test]
fn every_experiment_ends_with_a_verdict_that_agrees_with_its_run() {
    for builtin in builtins() {
        for seed in other_seeds() {
            let command = format!("switchyard run {} --seed {seed}", builtin.name);
            let input = LabInput::open_with(builtin.name, &[("seed", &seed.to_string())]).unwrap();
            let Some(run) = input.recorded_run().unwrap() else {
                let scenario = Scenario::parse_with(builtin.text, &[("seed", &seed.to_string())]);
                assert_eq!(check_scenario(&scenario.unwrap()), Ok(()), "{command}");
                continue;
            };

            let has_violation = run.recording.violated.is_some();
            let has_history = run.recording.history.is_some();
            let caption = JudgedRecording::from_run(run, None).unwrap().caption(Language::En);
            if has_violation {
                assert_eq!(caption.holds, Some(false), "{command}: {caption:?}");
            } else if has_history {
                assert!(caption.holds.is_some(), "{command}: {caption:?}");
            } else {
                assert_ne!(caption.holds, Some(false), "{command}: {caption:?}");
            }

            for fact in &caption.facts {
                let is_stuck = fact.contains("cannot be taken") || fact.contains("time was over");
                assert!(!is_stuck, "{command}: {fact}");
            }
        }
    }
}
