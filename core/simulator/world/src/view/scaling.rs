//! The view of one iteration of a horizontal autoscaler's control loop.

use switchyard_base::clock::Time;
use switchyard_trace::trace::{ScaleBasis, ScaleLimit};

/// The measurement and decision of one autoscaler iteration. The trace contains only the iterations
/// that changed something.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct AutoscalerIteration {
    pub(crate) at: Time,
    /// The number of containers counted, and the metric's value per container.
    pub(crate) measured: (u32, f64),
    /// The replica count that the metric calls for.
    pub(crate) by_metric: u32,
    /// The recommended replica count, and its source.
    pub(crate) recommended: (u32, ScaleBasis),
    /// The number of containers before and after the iteration.
    pub(crate) replicas: (u16, u16),
    pub(crate) limit: Option<ScaleLimit>,
}

impl AutoscalerIteration {
    /// Returns the time of the measurement.
    pub fn at(&self) -> Time {
        self.at
    }

    /// Returns the number of containers counted and the metric's value per container, in the unit
    /// of the target.
    pub fn measured(&self) -> (u32, f64) {
        self.measured
    }

    /// Returns the replica count that the metric calls for, after the tolerance and the allowance
    /// for containers without metrics.
    pub fn replicas_by_metric(&self) -> u32 {
        self.by_metric
    }

    /// Returns the largest of the replica counts from the metric, the forecast and the schedule,
    /// together with its source.
    pub fn recommended(&self) -> (u32, ScaleBasis) {
        self.recommended
    }

    /// Returns the number of containers before and after the iteration.
    pub fn replicas(&self) -> (u16, u16) {
        self.replicas
    }

    /// Returns the limit that kept the autoscaler from following the recommendation, if any.
    pub fn limit(&self) -> Option<ScaleLimit> {
        self.limit
    }
}
