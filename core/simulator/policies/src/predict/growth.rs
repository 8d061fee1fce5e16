//! Tests of how the cost of a prediction grows; see [`switchyard_support::growth`]. A predictor
//! stores nothing about waiting tasks, so the sizes here count the tasks that it has learnt from.

use super::tests::{build_predictor, features_of_class};
use super::{Predict, TaskFeatures};
use switchyard_base::clock::Duration;
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_support::growth::{MeasuredPolicy, assert_cost_scales, counted, queue_lengths};

const DECISIONS_PER_SIZE: u64 = 50;

/// Runs the measured decisions of every policy at every size. `assert_cost_scales` finds this test
/// by its name.
#[test]
fn decides() {
    for entry in Predict::TABLE {
        let mut predictor = build_predictor(entry.key);
        let mut rng = Rng::stream(1, "growth");
        let mut learnt = 0;
        let task = TaskFeatures { estimate: Some(Duration::SECOND), ..features_of_class(0) };
        let mut work = || Duration(1 + rng.below(2_000_000));
        for &size in queue_lengths() {
            for _ in learnt..size {
                predictor.learn(&task, work());
            }
            learnt = size;
            counted(DECISIONS_PER_SIZE, &mut || {
                assert_ne!(predictor.predict(&task), Some(Duration::ZERO), "{}", entry.key);
                predictor.learn(&task, work());
            });
        }
    }
}

/// Checks that the cost of a decision does not rise sharply with the size. `cargo xtask test`
/// selects this test by its name.
#[test]
fn no_cost_bends_upwards() {
    // `window` is the size up to which the cost may grow linearly.
    let rows: Vec<_> = Predict::TABLE
        .iter()
        .map(|entry| MeasuredPolicy { policy: entry.key.to_owned(), window: 1 })
        .collect();
    assert_cost_scales("predict", &rows, DECISIONS_PER_SIZE);
}
