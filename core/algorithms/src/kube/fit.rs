//! The filter `NodeResourcesFit`: room for one more pod, and enough of everything that it asks for.
//!
//! A resource that a pod asks nothing of cannot keep it away, even where the node is overfull of it. What is not even
//! there in all cannot be had by putting others out.

use super::cluster::{Cluster, NodeCapacity, NodeId, ResourceUsage};
use super::demand::{CPU, Demand, MEMORY, ResourceId};
use super::funnel::Reason;

/// True when the pod has room, `room` and `share` being what the node has now.
#[inline]
pub(super) fn fits<'a>(demand: &Demand, room: &NodeCapacity, share: impl Fn(ResourceId) -> &'a ResourceUsage) -> bool {
    let lacks = |asked: i64, share: &ResourceUsage| asked > 0 && asked > share.free();
    room.pods < room.pods_max
        && !lacks(demand.requested[CPU], &room.cpu)
        && !lacks(demand.requested[MEMORY], &room.memory)
        && !demand.other_requests.iter().any(|(id, asked)| lacks(*asked, share(*id)))
}

/// Everything that it lacks.
pub(super) fn shortages(cluster: &Cluster, demand: &Demand, node: NodeId) -> Vec<Reason> {
    let room = cluster.capacity_of(node);
    let mut reasons = Vec::new();
    if room.pods >= room.pods_max {
        reasons.push(Reason::TooManyPods { pods: room.pods, max: room.pods_max });
    }
    let main = [(CPU, demand.requested[CPU]), (MEMORY, demand.requested[MEMORY])];
    for (resource, asked) in main.into_iter().chain(demand.other_requests.iter().copied()) {
        let share = cluster.usage(resource, node);
        if asked > 0 && asked > share.free() {
            reasons.push(Reason::Insufficient {
                resource: cluster.resource_name(resource).to_owned(),
                asked,
                free: share.free(),
                allocatable: share.allocatable,
            });
        }
    }
    reasons
}
