//! Identifiers, which are small integers. The scenario and the world (the simulation's state) store
//! the matching names; the trace and the policies see only the identifiers.

pub use switchyard_api::ids::{
    ClassId, ContainerId, NodeId, RegionId, ReplicaId, RequestId, Resources, Seq, ServiceId, Speed,
    TaskId, TenantId,
};
