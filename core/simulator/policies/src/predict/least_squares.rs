//! Recursive least squares: a linear regression of work on the attributes of tasks.
//!
//! Plackett (1950); Haykin, *Adaptive Filter Theory*, chapters 10 and 14. The work is predicted as
//! θ·x, with x = (1, the owner's estimate, whether there is one, CPU, memory, disk, priority). θ
//! minimises the weighted sum of squared errors over the completed tasks, with weights 1, λ, λ²,
//! ... from the newest, where λ is the parameter `forgetting`. A λ below 1 remembers about 1 / (1 −
//! λ) tasks. The model is stored as the triangular matrix R and the vector z of R θ = z, and
//! updated by Givens rotations. The usual recursion on an inverse matrix is equivalent in exact
//! arithmetic, but loses precision.
//!
//! The fit is unreliable until there are as many tasks as unknowns. So `initial` is used for the
//! first task, and predictions are clamped between half the shortest and twice the longest task
//! seen. Times are in seconds.

use super::per_scope::{HISTORY_SCOPE, PerScope};
use super::{Predictor, TaskFeatures, to_duration};
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::policy::{Entry, Param, ParamKind, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Predictor> = Entry {
    key: "least_squares",
    name: "Recursive least squares",
    summary: "Fits the work of tasks to their resource needs and estimates: corrects owners who always overestimate.",
    source: "Haykin: Adaptive Filter Theory, ch. 10",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        Param {
            key: "forgetting",
            help: "Forgetting factor per task: 1 forgets nothing, less follows changes sooner.",
            kind: ParamKind::Real { min: 0.5, max: 1.0, default: 1.0 },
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
        let forgetting = values.real("forgetting");
        let initial = values.duration("initial");
        Box::new(LeastSquares {
            forgetting,
            initial,
            observations: PerScope::new(values.choice("per")),
        })
    },
};

/// Length of a task's feature vector.
const FEATURE_COUNT: usize = 7;
#[derive(Clone)]
struct LeastSquares {
    forgetting: f64,
    initial: Duration,
    observations: PerScope<Option<Observations>>,
}

/// The fitted model and the range of observed lengths for one scope: a group of tasks that share a
/// history, as selected by the parameter [`HISTORY_SCOPE`].
#[derive(Clone)]
struct Observations {
    model: LinearModel<FEATURE_COUNT>,
    shortest: f64,
    longest: f64,
}

/// A linear model that is fitted one observation at a time.
#[derive(Clone)]
pub struct LinearModel<const N: usize> {
    /// The upper triangular matrix R of R θ = z.
    r: [[f64; N]; N],
    z: [f64; N],
}

/// Initial diagonal of R. It is too small to bias the fit, and gives features that never occur a
/// coefficient of zero.
const INITIAL_DIAGONAL: f64 = 1e-8;
/// Threshold below which a diagonal entry counts as zero, because its feature was forgotten or
/// never seen.
const NEGLIGIBLE: f64 = 1e-150;

impl<const N: usize> LinearModel<N> {
    /// Creates a model whose R has `diagonal` on its diagonal. With 0 the fit is ordinary least
    /// squares.
    pub fn new(diagonal: f64) -> Self {
        let mut r = [[0.0; N]; N];
        for (index, row) in r.iter_mut().enumerate() {
            row[index] = diagonal;
        }
        Self { r, z: [0.0; N] }
    }

    /// Adds the observation (`x`, `y`), after multiplying the weight of all earlier ones by
    /// `forgetting`.
    pub fn learn(&mut self, mut x: [f64; N], mut y: f64, forgetting: f64) {
        let decay = forgetting.sqrt();
        for row in 0..N {
            for entry in &mut self.r[row][row..] {
                *entry *= decay;
            }
            self.z[row] *= decay;
            if x[row] == 0.0 {
                continue;
            }

            // A Givens rotation makes `x[row]` zero, which keeps R triangular.
            let (a, b) = (self.r[row][row], x[row]);
            let length = (a * a + b * b).sqrt();
            let cosine = a / length;
            let sine = b / length;
            for (r_entry, x_entry) in self.r[row].iter_mut().zip(&mut x).skip(row) {
                let (a, b) = (*r_entry, *x_entry);
                *r_entry = cosine * a + sine * b;
                *x_entry = cosine * b - sine * a;
            }
            let old_z = self.z[row];
            self.z[row] = cosine * old_z + sine * y;
            y = cosine * y - sine * old_z;
        }
    }

    /// Returns the coefficients θ, by back substitution.
    pub fn coefficients(&self) -> [f64; N] {
        let mut theta = [0.0; N];
        for row in (0..N).rev() {
            let solved_terms: f64 =
                (row + 1..N).map(|column| self.r[row][column] * theta[column]).sum();
            let pivot = self.r[row][row];
            theta[row] =
                if pivot.abs() > NEGLIGIBLE { (self.z[row] - solved_terms) / pivot } else { 0.0 };
        }
        theta
    }
}

fn feature_vector(task: &TaskFeatures) -> [f64; FEATURE_COUNT] {
    let amount = |thousandths: u32| f64::from(thousandths) / 1_000.0;
    let estimate = task.estimate.map_or(0.0, |estimate| estimate.0 as f64 / 1e6);
    let has_estimate = f64::from(u8::from(task.estimate.is_some()));
    let demand = task.demand;
    [
        1.0,
        estimate,
        has_estimate,
        amount(demand.cpu),
        amount(demand.memory),
        amount(demand.disk),
        f64::from(task.priority),
    ]
}

impl Predictor for LeastSquares {
    fn predict(&self, task: &TaskFeatures) -> Option<Duration> {
        let Some(Some(history)) = self.observations.get(task) else { return Some(self.initial) };
        let seconds: f64 = history
            .model
            .coefficients()
            .iter()
            .zip(feature_vector(task))
            .map(|(theta, x)| theta * x)
            .sum();
        Some(to_duration(seconds.clamp(history.shortest / 2.0, history.longest * 2.0) * 1e6))
    }

    fn learn(&mut self, task: &TaskFeatures, work: Duration) {
        let seconds = work.0 as f64 / 1e6;
        let forgetting = self.forgetting;
        let new_history = || Observations {
            model: LinearModel::new(INITIAL_DIAGONAL),
            shortest: seconds,
            longest: seconds,
        };
        let history = self.observations.get_mut(task).get_or_insert_with(new_history);
        history.model.learn(feature_vector(task), seconds, forgetting);
        history.shortest = history.shortest.min(seconds);
        history.longest = history.longest.max(seconds);
    }

    fn boxed_clone(&self) -> Box<dyn Predictor> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::predict::tests::{build_predictor, features_of_class};

    /// NIST StRD, Norris: x, y; certified intercept −0.262323073774029 and slope 1.00211681802045.
    const NORRIS: [(f64, f64); 36] = [
        (0.2, 0.1),
        (337.4, 338.8),
        (118.2, 118.1),
        (884.6, 888.0),
        (10.1, 9.2),
        (226.5, 228.1),
        (666.3, 668.5),
        (996.3, 998.5),
        (448.6, 449.1),
        (777.0, 778.9),
        (558.2, 559.2),
        (0.4, 0.3),
        (0.6, 0.1),
        (775.5, 778.1),
        (666.9, 668.8),
        (338.0, 339.3),
        (447.5, 448.9),
        (11.6, 10.8),
        (556.0, 557.7),
        (228.1, 228.3),
        (995.8, 998.0),
        (887.6, 888.8),
        (120.2, 119.6),
        (0.3, 0.3),
        (0.3, 0.6),
        (556.8, 557.6),
        (339.1, 339.3),
        (887.2, 888.0),
        (999.0, 998.5),
        (779.0, 778.9),
        (11.1, 10.2),
        (118.3, 117.6),
        (229.2, 228.9),
        (669.1, 668.4),
        (448.9, 449.2),
        (0.5, 0.2),
    ];

    #[test]
    fn incremental_fit_matches_the_certified_regression() {
        let mut model = LinearModel::new(0.0);
        for (x, y) in NORRIS {
            model.learn([1.0, x], y, 1.0);
        }
        let [intercept, slope] = model.coefficients();
        assert!((intercept + 0.262_323_073_774_029).abs() < 1e-11, "{intercept}");
        assert!((slope - 1.002_116_818_020_45).abs() < 1e-13, "{slope}");
    }

    #[test]
    fn constant_overestimation_is_corrected() {
        let mut predictor = build_predictor("least_squares");
        let with_estimate = |seconds| TaskFeatures {
            estimate: Some(Duration::from_secs(seconds)),
            ..features_of_class(0)
        };
        assert_eq!(
            predictor.predict(&with_estimate(30)),
            Some(Duration::from_secs(10)),
            "nothing is known yet"
        );
        for work in [4, 9, 2, 7, 5] {
            predictor.learn(&with_estimate(3 * work), Duration::from_secs(work));
        }
        let predicted = predictor.predict(&with_estimate(18)).unwrap().as_secs_f64();
        assert!((predicted - 6.0).abs() < 1e-3, "{predicted}");
        let bounded = predictor.predict(&with_estimate(3_000)).unwrap().as_secs_f64();
        assert_eq!(bounded, 18.0, "no longer than twice the longest");
    }

    #[test]
    fn forgetting_discounts_old_tasks() {
        let mut steady = build_predictor("least_squares");
        let mut forgetful = build_predictor(r#"{"least_squares": {"forgetting": 0.8}}"#);
        for work in [[3; 30], [9; 30]].concat() {
            steady.learn(&features_of_class(0), Duration::from_secs(work));
            forgetful.learn(&features_of_class(0), Duration::from_secs(work));
        }
        let seconds = |predictor: &dyn Predictor| {
            predictor.predict(&features_of_class(0)).unwrap().as_secs_f64()
        };
        assert!((seconds(&*steady) - 6.0).abs() < 0.01);
        assert!((seconds(&*forgetful) - 9.0).abs() < 0.01);
    }

    #[test]
    fn extreme_lengths_keep_predictions_in_range() {
        let mut predictor = build_predictor(r#"{"least_squares": {"forgetting": 0.5}}"#);
        for round in 0..2_000_u64 {
            let work = if round % 3 == 0 { Duration::ZERO } else { Duration(LONGEST_MICROS) };
            predictor.learn(&TaskFeatures { priority: round as i32, ..features_of_class(0) }, work);
            let predicted = predictor.predict(&features_of_class(0)).unwrap();
            assert!((1..=LONGEST_MICROS).contains(&predicted.0));
        }
    }
}
