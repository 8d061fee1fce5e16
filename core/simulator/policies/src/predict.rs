//! Predictors: estimates of a task's work before it has run.
//!
//! Queue disciplines and balancers that use task lengths see the active predictor's estimate, made
//! when the task is first dispatched. Only the simulation has the true length, and workers discover
//! it by running the task. A predictor sees the attributes that clients declare ([`TaskFeatures`])
//! and the actual work of each completed task. A newly elected leader starts learning from scratch,
//! because predictor state is not replicated.

mod exact;
mod estimate;
pub(crate) mod exponential_average;
mod percentile;
pub(crate) mod least_squares;

mod per_scope;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod growth;

use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::ids::{ClassId, Resources, TenantId};
use switchyard_base::policy::{Entry, Extensible, Family, Policy};

/// The attributes of a task that are known before it runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TaskFeatures {
    /// The task's class.
    pub class: ClassId,
    /// The tenant that owns the task.
    pub tenant: TenantId,
    /// The owner's estimate of the work, if any.
    pub estimate: Option<Duration>,
    /// The task's priority. A smaller number goes first.
    pub priority: i32,
    /// The resources that the task needs while it runs.
    pub demand: Resources,
}

/// A predictor of execution times.
///
/// [`Policy::custom`] makes a value for `policies.predict`:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::predict::{PredictPolicy, Predictor, TaskFeatures};
/// use switchyard::{clock::Duration, policy::Entry};
///
/// struct LastWork(Duration);
///
/// impl Predictor for LastWork {
///     fn predict(&self, _: &TaskFeatures) -> Option<Duration> {
///         Some(self.0)
///     }
///     fn learn(&mut self, _: &TaskFeatures, work: Duration) {
///         self.0 = work;
///     }
///     fn boxed_clone(&self) -> Box<dyn Predictor> {
///         Box::new(Self(self.0))
///     }
/// }
///
/// static LAST_WORK: Entry<dyn Predictor> =
///     Entry::new("last_work", &[], |_| Box::new(LastWork(Duration::SECOND)));
/// let predict = PredictPolicy::custom(&LAST_WORK);
/// ```
pub trait Predictor: Send {
    /// Returns the predicted work of `task`, or `None` to use its true work.
    fn predict(&self, task: &TaskFeatures) -> Option<Duration>;

    /// Records the actual `work` of a completed task.
    fn learn(&mut self, _task: &TaskFeatures, _work: Duration) {}

    /// Returns a boxed copy of the predictor, including what it has learnt.
    fn boxed_clone(&self) -> Box<dyn Predictor>;
}

impl Clone for Box<dyn Predictor> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// The policy family (set of interchangeable algorithms) of the predictors.
pub struct Predict;

/// A predictor with its parameters.
pub type PredictPolicy = Policy<Predict>;

impl Extensible for Predict {}

impl Family for Predict {
    type Object = dyn Predictor;
    const NAME: &'static str = "predict";
    const SMALL_TABLE: &'static [Entry<dyn Predictor>] = &[exact::ENTRY];
    const TABLE: &'static [Entry<dyn Predictor>] = &[
        exact::ENTRY,
        estimate::ENTRY,
        exponential_average::ENTRY,
        percentile::ENTRY,
        least_squares::ENTRY,
    ];
}

/// Rounds `micros` to a valid task length, from one microsecond to `LONGEST_MICROS`.
fn to_duration(micros: f64) -> Duration {
    // NaN casts to 0.
    Duration((micros + 0.5) as u64).clamp(Duration(1), Duration(LONGEST_MICROS))
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(super) fn build_predictor(policy: &str) -> Box<dyn Predictor> {
        let policy =
            PredictPolicy::new(policy).unwrap_or_else(|| serde_json::from_str(policy).unwrap());
        policy.build()
    }

    pub(super) fn features_of_class(class: u16) -> TaskFeatures {
        TaskFeatures {
            class: ClassId(class),
            tenant: TenantId(0),
            estimate: None,
            priority: 0,
            demand: Resources::default(),
        }
    }
}
