//! Estimate: predicts the owner's estimate times a factor.
//!
//! Owners of batch jobs declare how long a job may run (the requested time in a workload log), and
//! they overestimate. Mu'alem and Feitelson, *Utilization, Predictability, Workloads, and User
//! Runtime Estimates in Scheduling the IBM SP2 with Backfilling* (2001), found that backfilling
//! gains from doubling the estimates, which is what `factor` is for. A task without an estimate
//! uses its true work. Estimates are not corrected from an owner's history.

use super::{Predictor, TaskFeatures, to_duration};
use switchyard_base::clock::Duration;
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Predictor> = Entry {
    key: "estimate",
    name: "Owner's estimate",
    summary: "Predicts the owner's estimate, which is often too long and so leaves gaps in the schedule.",
    source: "Mu'alem, Feitelson: Utilization, Predictability, Workloads, and User Runtime Estimates in Scheduling the IBM SP2 with Backfilling (2001)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[Param {
        key: "factor",
        help: "Multiplier of the owner's estimate: above 1 leaves more room for backfilling.",
        kind: ParamKind::Real { min: 0.001, max: 1_000.0, default: 1.0 },
    }],
    build: |values| Box::new(Estimate { factor: values.by_key(ENTRY.params).real("factor") }),
};

#[derive(Clone)]
struct Estimate {
    factor: f64,
}

impl Predictor for Estimate {
    fn predict(&self, task: &TaskFeatures) -> Option<Duration> {
        task.estimate.map(|estimate| to_duration(estimate.0 as f64 * self.factor))
    }

    fn boxed_clone(&self) -> Box<dyn Predictor> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::predict::tests::{build_predictor, features_of_class};
    use crate::predict::{PredictPolicy, TaskFeatures};
    use switchyard_base::clock::Duration;
    use switchyard_base::policy::Value;

    #[test]
    fn prediction_is_the_estimate_times_the_factor() {
        let task = TaskFeatures { estimate: Some(Duration(300)), ..features_of_class(0) };
        let half = PredictPolicy::new("estimate").unwrap().with("factor", Value::Real(0.5));
        assert_eq!(build_predictor("estimate").predict(&task), Some(Duration(300)));
        assert_eq!(half.build().predict(&task), Some(Duration(150)));
        assert_eq!(build_predictor("estimate").predict(&features_of_class(0)), None);
    }
}
