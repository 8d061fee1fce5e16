//! Exponential average: predicts a weighted average of past task lengths, in which the newest
//! counts most.
//!
//! Silberschatz, Galvin and Gagne, *Operating System Concepts*, chapter 5: τ' = α t + (1 − α) τ,
//! where t is the length of the task that was just done and τ what was predicted before, τ₀ at the
//! start. α = 0 keeps τ₀ for ever, α = 1 repeats the last length. There is one τ for each class (or
//! tenant, or one for all). A task's other attributes are not used.

use super::per_scope::{HISTORY_SCOPE, PerScope};
use super::{Predictor, TaskFeatures, to_duration};
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Predictor> = Entry {
    key: "exponential_average",
    name: "Exponential average",
    summary: "Predicts an average of recent tasks of the class, the newest weighted most: follows slow changes, but ignores the task itself.",
    source: "Silberschatz, Galvin, Gagne: Operating System Concepts, ch. 5",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        Param {
            key: "alpha",
            help: "Weight of the newest task: more follows changes sooner, less is steadier.",
            kind: ParamKind::Real { min: 0.0, max: 1.0, default: 0.5 },
        },
        Param {
            key: "initial",
            help: "Prediction for the first task.",
            kind: ParamKind::Duration {
                min: Duration(1),
                max: Duration(LONGEST_MICROS),
                default: Duration::from_secs(10),
            },
        },
        HISTORY_SCOPE,
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let alpha = values.real("alpha");
        let initial = values.duration("initial");
        Box::new(ExponentialAverage {
            alpha,
            initial,
            averages: PerScope::new(values.choice("per")),
        })
    },
};

#[derive(Clone)]
struct ExponentialAverage {
    alpha: f64,
    initial: Duration,
    /// The average of each scope, in microseconds; `None` before its first task completes.
    averages: PerScope<Option<f64>>,
}

/// Returns the average that follows `previous` after observing `observed`.
pub fn next_average(alpha: f64, previous: f64, observed: f64) -> f64 {
    alpha * observed + (1.0 - alpha) * previous
}

impl ExponentialAverage {
    fn average(&self, task: &TaskFeatures) -> f64 {
        self.averages.get(task).copied().flatten().unwrap_or(self.initial.0 as f64)
    }
}

impl Predictor for ExponentialAverage {
    fn predict(&self, task: &TaskFeatures) -> Option<Duration> {
        Some(to_duration(self.average(task)))
    }

    fn learn(&mut self, task: &TaskFeatures, work: Duration) {
        *self.averages.get_mut(task) =
            Some(next_average(self.alpha, self.average(task), work.0 as f64));
    }

    fn boxed_clone(&self) -> Box<dyn Predictor> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::predict::tests::{build_predictor, features_of_class};
    use switchyard_base::clock::Duration;

    #[test]
    fn predictions_match_the_textbook_example() {
        let mut predictor = build_predictor(r#"{"exponential_average": {"initial": "10us"}}"#);
        let mut predictions = vec![predictor.predict(&features_of_class(0)).unwrap().0];
        for work in [6, 4, 6, 4, 13, 13, 13] {
            predictor.learn(&features_of_class(0), Duration(work));
            predictions.push(predictor.predict(&features_of_class(0)).unwrap().0);
        }
        assert_eq!(predictions, [10, 8, 6, 6, 5, 9, 11, 12]);
        assert_eq!(
            predictor.predict(&features_of_class(3)),
            Some(Duration(10)),
            "another class has a past of its own"
        );
    }

    #[test]
    fn alpha_0_keeps_the_first_guess_and_alpha_1_repeats_the_last() {
        for (alpha, expected) in [(0.0, 5), (1.0, 2)] {
            let mut predictor = build_predictor(&format!(
                r#"{{"exponential_average": {{"initial": "5us", "alpha": {alpha}}}}}"#
            ));
            for work in [7, 9, 2] {
                predictor.learn(&features_of_class(0), Duration(work));
            }
            assert_eq!(predictor.predict(&features_of_class(0)), Some(Duration(expected)));
        }
    }

    #[test]
    fn scope_all_shares_one_history() {
        let mut predictor =
            build_predictor(r#"{"exponential_average": {"alpha": 1, "per": "all"}}"#);
        predictor.learn(&features_of_class(0), Duration(7));
        assert_eq!(predictor.predict(&features_of_class(3)), Some(Duration(7)));
    }
}
