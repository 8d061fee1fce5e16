//! Scale-down of nodes: when one has been unneeded for long enough.
//!
//! The rule of Kubernetes' cluster autoscaler: a node is unneeded while the larger of its requested shares of processors and
//! memory is below a threshold and its pods fit elsewhere. It goes once that has held at every look for some time, and no node
//! was added lately. Left out: separate times for nodes that are not ready, and for accelerators.

use switchyard_base::clock::{Duration, Time};

/// The settings of the rule.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rule {
    /// A node at exactly this share is needed.
    pub threshold: f64,
    /// How long a node has to be unneeded.
    pub unneeded: Duration,
    /// How long after an addition no node goes.
    pub delay_after_add: Duration,
}

impl Default for Rule {
    fn default() -> Self {
        Self { threshold: 0.5, unneeded: Duration::from_secs(600), delay_after_add: Duration::from_secs(600) }
    }
}

/// The larger share of some resources, each as what is requested and what there is.
pub fn utilisation(resources: [[f64; 2]; 2]) -> f64 {
    resources.iter().filter(|[_, all]| *all > 0.0).map(|[requested, all]| requested / all).fold(0.0, f64::max)
}

/// Since when a node has been unneeded at every look.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unneeded(Option<Time>);

impl Rule {
    /// Looks at a node; true when it may go. `is_movable` is asked only of a node below the threshold.
    pub fn observe(
        &self,
        since: &mut Unneeded,
        (now, last_add): (Time, Option<Time>),
        utilisation: f64,
        is_movable: impl FnOnce() -> bool,
    ) -> bool {
        since.0 = (utilisation < self.threshold && is_movable()).then(|| since.0.unwrap_or(now));
        since.0.is_some_and(|since| now.since(since) >= self.unneeded) && self.is_calm(now, last_add)
    }

    /// True when the last addition is long enough ago.
    pub fn is_calm(&self, now: Time, last_add: Option<Time>) -> bool {
        last_add.is_none_or(|added| now >= added + self.delay_after_add)
    }
}
