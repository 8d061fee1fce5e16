//! Resources and their amounts.
//!
//! The scheduler's filters for host ports and for the zones of volumes are expressed as resources: every node has
//! each port, and the nodes that reach a volume have plenty of it. Their names have a blank, which no real resource has.

pub(super) const CPU: &str = "cpu";
pub(super) const MEMORY: &str = "memory";
/// What the names of host ports begin with.
pub(super) const PORT: &str = "port ";
/// What the names of the topologies of volumes begin with.
pub(super) const VOLUME: &str = "volume ";
/// How much a node has of a volume that it reaches.
pub(super) const PLENTY: i64 = 1 << 40;
pub(super) const MEBIBYTE: i64 = 1 << 20;

/// False for ports and volumes.
pub(super) fn is_real(resource: &str) -> bool {
    !resource.contains(' ')
}

/// True for `cpu`, and for `requests.cpu` and `limits.cpu` of quotas.
pub(super) fn is_cpu(resource: &str) -> bool {
    matches!(resource, CPU | "requests.cpu" | "limits.cpu")
}

pub(super) fn is_bytes(resource: &str) -> bool {
    resource.ends_with("requests.storage")
        || !resource.contains('/')
            && (resource.ends_with(MEMORY) || resource.ends_with("storage") || resource.contains("hugepages-"))
}

/// An amount as a manifest can say it: `1.6`, `183m`, `512Mi`, `3.5Gi`. Rounded towards zero, so that what is called free
/// is free.
#[must_use]
pub fn amount(resource: &str, value: i64) -> String {
    let (unit, suffix, steps) = match value {
        _ if is_cpu(resource) && value != 0 && (value < 1_000 || value % 10 != 0) => (1, "m", 1),
        _ if is_cpu(resource) => (1_000, "", 1_000),
        _ if !is_bytes(resource) => (1, "", 1),
        ..MEBIBYTE => (1, "", 1),
        MEBIBYTE..0x4000_0000 => (MEBIBYTE, "Mi", 1),
        0x4000_0000..0x100_0000_0000 => (1 << 30, "Gi", 100),
        _ => (1 << 40, "Ti", 100),
    };
    format!("{}{suffix}", (i128::from(value) * steps / i128::from(unit)) as f64 / steps as f64)
}

/// An amount with its resource: `1.6 cpu`.
pub(super) fn named(resource: &str, value: i64) -> String {
    format!("{} {resource}", amount(resource, value))
}
