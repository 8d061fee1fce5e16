//! Node scale-down: decides when a node has been unneeded for long enough to be removed.
//!
//! In Kubernetes' cluster autoscaler, a node is unneeded while the larger of its requested shares
//! of CPU and memory is below a threshold and its pods fit elsewhere. It is removed once that has
//! held at every check for some time, and no node was added recently. Separate times for unready
//! nodes and for accelerators are not modelled.

use switchyard_base::clock::{Duration, Time};

/// The settings of the scale-down rule.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ScaleDownRule {
    /// Utilisation below which a node may be unneeded. A node at exactly this share is needed,
    /// unless it is idle.
    pub threshold: f64,
    /// Time for which a node must be unneeded before it is removed.
    pub unneeded: Duration,
    /// Time after a scale-up during which no node is removed.
    pub delay_after_add: Duration,
}

impl Default for ScaleDownRule {
    fn default() -> Self {
        Self {
            threshold: 0.5,
            unneeded: Duration::from_secs(600),
            delay_after_add: Duration::from_secs(600),
        }
    }
}

/// Returns the higher utilisation of two resources, each given as `[requested, capacity]`.
pub fn utilisation(resources: [[f64; 2]; 2]) -> f64 {
    resources
        .iter()
        .filter(|[_, capacity]| *capacity > 0.0)
        .map(|[requested, capacity]| requested / capacity)
        .fold(0.0, f64::max)
}

/// The time since which a node has been unneeded at every check, if it is unneeded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnneededSince(Option<Time>);

impl ScaleDownRule {
    /// Checks a node, updates `since`, and returns whether the node may be removed. `is_movable` is
    /// called only if the node is below the threshold.
    pub fn check_removable(
        &self,
        since: &mut UnneededSince,
        (now, last_add): (Time, Option<Time>),
        utilisation: f64,
        is_movable: impl FnOnce() -> bool,
    ) -> bool {
        since.0 = (self.is_underused(utilisation) && is_movable()).then(|| since.0.unwrap_or(now));
        since.0.is_some_and(|since| now.since(since) >= self.unneeded)
            && self.is_cooldown_over(now, last_add)
    }

    /// Returns whether `utilisation` is below the threshold. An idle node always is, so that a
    /// threshold of 0 removes the empty nodes.
    pub fn is_underused(&self, utilisation: f64) -> bool {
        utilisation < self.threshold || utilisation <= 0.0
    }

    /// Returns whether no node was added within the last `delay_after_add`.
    pub fn is_cooldown_over(&self, now: Time, last_add: Option<Time>) -> bool {
        last_add.is_none_or(|added| now >= added + self.delay_after_add)
    }
}
