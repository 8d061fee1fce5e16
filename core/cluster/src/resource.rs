//! Resources and their amounts.
//!
//! The scheduler's filters for host ports and for the zones of volumes are expressed as resources: every node has
//! each port, and the nodes that reach a volume have plenty of it. Their names have a blank, which no real resource has.

pub use switchyard_import::kubernetes::resource::amount;
pub(super) use switchyard_import::kubernetes::resource::{format_with_resource, is_bytes};
pub(super) use switchyard_import::kubernetes::spec::PORT_PREFIX;

pub(super) const CPU: &str = "cpu";
pub(super) const MEMORY: &str = "memory";
/// What the names of the topologies of volumes begin with.
pub(super) const VOLUME: &str = "volume ";
/// How much a node has of a volume that it reaches.
pub(super) const UNLIMITED: i64 = 1 << 40;
pub(super) const MEBIBYTE: i64 = 1 << 20;

/// False for ports and volumes.
pub(super) fn is_physical(resource: &str) -> bool {
    !resource.contains(' ')
}
