//! Percentile: the prediction is a percentile of the work of recent tasks.
//!
//! Cluster managers that prefer reserving too much to too little work this way; the recommender of
//! Google's Autopilot (Rzadca et al. 2020) takes percentiles of recent usage. The prediction is the
//! nearest-rank percentile of the last `window` lengths in the task's class (or tenant, or all
//! tasks), or `initial` while there are none. 50 is the median, which no single long task can
//! distort. Higher percentiles underestimate few tasks and overestimate most.

use super::per_scope::{HISTORY_SCOPE, PerScope};
use super::{Predictor, TaskFeatures};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::order::{nearest_rank, sort};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

/// This predictor's entry in the table of policies.
pub(super) const ENTRY: Entry<dyn Predictor> = Entry {
    key: "percentile",
    name: "Percentile of the recent",
    summary: "Predicts the 90th percentile of recent tasks of the class: rarely too short, and too long for most.",
    source: "Rzadca et al.: Autopilot: Workload Autoscaling at Google (2020), sec. 3.2",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        Param {
            key: "percent",
            help: "Percentile to predict: 50 is the median, higher is rarely exceeded.",
            kind: ParamKind::Integer { min: 1, max: 100, default: 90 },
        },
        Param {
            key: "window",
            help: "How many of the last tasks count: fewer follow changes sooner.",
            kind: ParamKind::Integer { min: 1, max: 1_000, default: 100 },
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
        Box::new(Percentile {
            percent: values.integer("percent") as u64,
            window: values.integer("window") as usize,
            initial: values.duration("initial"),
            recent: PerScope::new(values.choice("per")),
        })
    },
};

#[derive(Clone)]
struct Percentile {
    percent: u64,
    window: usize,
    initial: Duration,
    /// The lengths of the latest tasks in each scope: a class, a tenant or all tasks.
    recent: PerScope<VecDeque<Duration>>,
}

impl Predictor for Percentile {
    fn predict(&self, task: &TaskFeatures) -> Option<Duration> {
        let Some(recent) = self.recent.get(task).filter(|recent| !recent.is_empty()) else {
            return Some(self.initial);
        };
        let mut lengths: Vec<u128> = recent.iter().map(|length| length.0.into()).collect();
        sort(&mut lengths);
        let rank = nearest_rank(lengths.len() as u64, self.percent);
        Some(Duration(lengths[rank as usize - 1] as u64))
    }

    fn learn(&mut self, task: &TaskFeatures, work: Duration) {
        let window = self.window;
        let recent = self.recent.get_mut(task);
        if recent.len() == window {
            recent.pop_front();
        }
        recent.push_back(work);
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
    fn percentiles_are_nearest_rank() {
        for (percent, expected) in [(5, 15), (30, 20), (40, 20), (50, 35), (100, 50)] {
            let mut predictor = build_predictor(&format!(
                r#"{{"percentile": {{"percent": {percent}, "initial": "7us"}}}}"#
            ));
            assert_eq!(predictor.predict(&features_of_class(0)), Some(Duration(7)));
            for work in [40, 15, 50, 20, 35] {
                predictor.learn(&features_of_class(0), Duration(work));
            }
            assert_eq!(predictor.predict(&features_of_class(0)), Some(Duration(expected)));
        }
    }

    #[test]
    fn old_tasks_are_forgotten() {
        let mut predictor = build_predictor(r#"{"percentile": {"percent": 100, "window": 2}}"#);
        for work in [9, 3, 4] {
            predictor.learn(&features_of_class(0), Duration(work));
        }
        assert_eq!(predictor.predict(&features_of_class(0)), Some(Duration(4)));
    }
}
