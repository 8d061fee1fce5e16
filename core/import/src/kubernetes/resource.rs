//! Amounts of resources as the scheduler counts them: millicores, bytes and pieces.

const MEBIBYTE: i64 = 1 << 20;

/// True for `cpu`, and for `requests.cpu` and `limits.cpu` of quotas.
pub fn is_cpu(resource: &str) -> bool {
    matches!(resource, "cpu" | "requests.cpu" | "limits.cpu")
}

pub fn is_bytes(resource: &str) -> bool {
    resource.ends_with("requests.storage")
        || !resource.contains('/')
            && (resource.ends_with("memory") || resource.ends_with("storage") || resource.contains("hugepages-"))
}

/// An amount as a manifest can say it: `1.6`, `183m`, `512Mi`, `3.5Gi`. Rounded towards zero, so that what is called free
/// is free.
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
pub fn format_with_resource(resource: &str, value: i64) -> String {
    format!("{} {resource}", amount(resource, value))
}
