//! The view of one iteration of a horizontal autoscaler's control loop.

use switchyard_base::clock::Time;
use switchyard_trace::trace::{ScaleBasis, ScaleLimit};

/// What an autoscaler measured and decided. The trace has only the turns that changed something.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct ScalingTurn {
    pub(crate) at: Time,
    pub(crate) measured: (u32, f64),
    pub(crate) by_metric: u32,
    pub(crate) recommended: (u32, ScaleBasis),
    pub(crate) replicas: (u16, u16),
    pub(crate) limit: Option<ScaleLimit>,
}

impl ScalingTurn {
    /// When it measured.
    pub fn at(&self) -> Time {
        self.at
    }

    /// How many containers it counted, and the metric for each, in the unit of the target.
    pub fn measured(&self) -> (u32, f64) {
        self.measured
    }

    /// The containers that the metric asks for, after the tolerance and the allowance for containers without metrics.
    pub fn by_metric(&self) -> u32 {
        self.by_metric
    }

    /// The largest of what metric, forecast and schedule ask for, and which of them does.
    pub fn recommended(&self) -> (u32, ScaleBasis) {
        self.recommended
    }

    /// The number of containers before and after.
    pub fn replicas(&self) -> (u16, u16) {
        self.replicas
    }

    /// What kept it from following the recommendation.
    pub fn limit(&self) -> Option<ScaleLimit> {
        self.limit
    }
}
