//! Exact: the prediction is the task's true work.
//!
//! Textbooks assume this for shortest job first and similar disciplines; see Silberschatz, Galvin
//! and Gagne, *Operating System Concepts*, chapter 5, where the bursts are given. Nothing is
//! predicted. It is the baseline for the other predictors.

use super::{Predictor, TaskFeatures};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Predictor> = Entry {
    key: "exact",
    name: "Exact",
    summary: "Knows how much work each task is, as textbooks assume: the best that any prediction can do.",
    source: "Silberschatz, Galvin, Gagne: Operating System Concepts, ch. 5",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[],
    build: |_| Box::new(Exact),
};

#[derive(Clone)]
struct Exact;

impl Predictor for Exact {
    fn predict(&self, _task: &TaskFeatures) -> Option<Duration> {
        // Without a prediction, the simulator uses the true work.
        None
    }

    fn boxed_clone(&self) -> Box<dyn Predictor> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::predict::TaskFeatures;
    use crate::predict::tests::{build_predictor, features_of_class};
    use switchyard_base::clock::Duration;

    #[test]
    fn prediction_is_always_the_true_work() {
        let mut predictor = build_predictor("exact");
        predictor.learn(&features_of_class(0), Duration(7));
        assert_eq!(
            predictor
                .predict(&TaskFeatures { estimate: Some(Duration(9)), ..features_of_class(0) }),
            None
        );
    }
}
