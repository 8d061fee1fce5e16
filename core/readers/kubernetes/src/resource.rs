//! Kubernetes resources and their amounts.
//!
//! The scheduler's filters for host ports and volume zones are modelled as synthetic resources:
//! every node has each port, and nodes that can reach a volume have an effectively unlimited amount
//! of it. Synthetic resource names contain a space, which no real resource name does.

pub use switchyard_import::kubernetes::resource::format_amount;
pub(super) use switchyard_import::kubernetes::resource::{format_with_resource, is_bytes};
pub(super) use switchyard_import::kubernetes::spec::PORT_PREFIX;

pub(super) const CPU: &str = "cpu";
pub(super) const MEMORY: &str = "memory";
/// The name prefix of the synthetic resources that model volume topologies.
pub(super) const VOLUME_PREFIX: &str = "volume ";
/// The amount of a volume's synthetic resource on a node where any number of pods can use the
/// volume.
pub(super) const UNLIMITED_VOLUMES: i64 = 1 << 40;
/// The text between a storage class and a resource in the key of a quota.
pub(super) const STORAGE_CLASS_INFIX: &str = ".storageclass.storage.k8s.io/";
pub(super) const MEBIBYTE: i64 = 1 << 20;

/// Returns whether `resource` is real, rather than a synthetic resource for a port or a volume.
pub(super) fn is_physical(resource: &str) -> bool {
    !resource.contains(' ')
}
