//! Node descriptions; the pods on a node belong to the cluster state.

use super::label::Labels;
use super::pod::PodTemplate;
use super::taint::Taint;
use super::{ValidationError, affinity, demand, taint};
use std::collections::BTreeMap;

/// Amounts by resource name: `cpu` in millicores, `memory` in bytes, and others in units.
pub type Quantities = BTreeMap<String, i64>;

/// A machine that pods can be bound to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    /// The node's name, which is unique in the cluster.
    pub name: String,
    /// The resources available to pods. An unlisted resource has amount 0.
    pub allocatable: Quantities,
    /// Maximum number of pods, or `None` if only resources limit it.
    pub pods_max: Option<u32>,
    /// The node's labels.
    pub labels: Labels,
    /// The taints that repel pods from the node.
    pub taints: Vec<Taint>,
    /// The images already on the node, with their sizes in bytes.
    pub images: BTreeMap<String, i64>,
    /// Whether the node is cordoned, so that it accepts only new pods that tolerate the cordon.
    pub unschedulable: bool,
}

impl Node {
    /// Returns whether the node's name, labels and taints allow `pod`, regardless of free
    /// resources. Daemon sets choose their nodes with this check.
    pub fn is_eligible_for(&self, pod: &PodTemplate) -> bool {
        affinity::admits(pod, self) && taint::first_untolerated(pod, self).is_none()
    }

    pub(super) fn check(&self) -> Result<(), ValidationError> {
        demand::check_quantities(&self.allocatable, "allocatable")?;
        demand::check_quantities(&self.images, "images")
    }
}
