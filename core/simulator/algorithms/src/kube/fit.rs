//! The filter `NodeResourcesFit`: the node needs a free pod slot and enough of every resource that
//! the pod requests.
//!
//! A resource that the pod does not request never rejects it, even if the node is overcommitted on
//! that resource. Preemption cannot help when a request exceeds the node's total allocatable
//! amount.

use super::cluster::{Cluster, NodeCapacity, NodeId, ResourceUsage};
use super::demand::{CPU, Demand, MEMORY, ResourceId};
use super::funnel::Reason;

/// Returns whether `demand` fits on a node with `capacity`. `usage_of` returns the node's usage of
/// any other resource.
#[inline]
pub(super) fn fits<'a>(
    demand: &Demand,
    capacity: &NodeCapacity,
    usage_of: impl Fn(ResourceId) -> &'a ResourceUsage,
) -> bool {
    let lacks = |requested: i64, usage: &ResourceUsage| requested > 0 && requested > usage.free();
    capacity.pods < capacity.pods_max
        && !lacks(demand.requested[CPU], &capacity.cpu)
        && !lacks(demand.requested[MEMORY], &capacity.memory)
        && !demand.other_requests.iter().any(|(id, requested)| lacks(*requested, usage_of(*id)))
}

/// Returns a rejection reason for each resource, including pod slots, of which `node` has too
/// little for `demand`.
pub(super) fn shortages(cluster: &Cluster, demand: &Demand, node: NodeId) -> Vec<Reason> {
    let capacity = cluster.capacity_of(node);
    let mut reasons = Vec::new();
    if capacity.pods >= capacity.pods_max {
        reasons.push(Reason::TooManyPods { pods: capacity.pods, max: capacity.pods_max });
    }
    let cpu_and_memory = [(CPU, demand.requested[CPU]), (MEMORY, demand.requested[MEMORY])];
    for (resource, requested) in
        cpu_and_memory.into_iter().chain(demand.other_requests.iter().copied())
    {
        let usage = cluster.usage(resource, node);
        if requested > 0 && requested > usage.free() {
            reasons.push(Reason::Insufficient {
                resource: cluster.resource_name(resource).to_owned(),
                asked: requested,
                free: usage.free(),
                allocatable: usage.allocatable,
            });
        }
    }
    reasons
}
