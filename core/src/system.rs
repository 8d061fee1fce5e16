//! The history of a system of tiers: the traffic on each edge and the load on each replica, second
//! by second.
//!
//! The description continues in [`mod@switchyard_api::system`].

pub use switchyard_api::system::{
    ClientWindow, Edge, EdgeWindow, Endpoint, EndpointWindow, FailureCounts, Load, LookupWindow,
    PoolWindow, ReplicaWindow, RequestSample, SystemHistory, Tier, TierKind, TierWindow, Topology,
    Window,
};
