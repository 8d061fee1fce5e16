//! The cost of a prediction after many tasks: see [`switchyard_support::growth`]. A predictor keeps nothing of tasks that wait, so
//! here the sizes count those that it has learnt from.

use super::tests::{features, read};
use super::{Features, Predict};
use switchyard_base::clock::Duration;
use switchyard_base::policy::Family;
use switchyard_base::rng::Rng;
use switchyard_support::growth::{Row, assert_no_bend, counted, sizes};

const TURNS: u64 = 50;

#[test]
fn decides() {
    for entry in Predict::TABLE {
        let mut predictor = read(entry.key);
        let mut rng = Rng::stream(1, "growth");
        let mut learnt = 0;
        let task = Features { estimate: Some(Duration::SECOND), ..features(0) };
        let mut work = || Duration(1 + rng.below(2_000_000));
        for &size in sizes() {
            (learnt..size).for_each(|_| predictor.learn(&task, work()));
            learnt = size;
            counted(TURNS, &mut || {
                assert_ne!(predictor.predict(&task), Some(Duration::ZERO), "{}", entry.key);
                predictor.learn(&task, work());
            });
        }
    }
}

#[test]
fn no_cost_bends_upwards() {
    let rows: Vec<_> = Predict::TABLE.iter().map(|entry| Row { policy: entry.key.to_owned(), window: 1 }).collect();
    assert_no_bend("predict", &rows, TURNS);
}
