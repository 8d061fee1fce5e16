//! Resource amounts in the scheduler's units: millicores, bytes or plain counts.

const MEBIBYTE: i64 = 1 << 20;
const GIBIBYTE: i64 = 1 << 30;
const TEBIBYTE: i64 = 1 << 40;

/// Returns whether `resource` is `cpu`, or a quota's `requests.cpu` or `limits.cpu`.
pub fn is_cpu(resource: &str) -> bool {
    matches!(resource, "cpu" | "requests.cpu" | "limits.cpu")
}

pub fn is_bytes(resource: &str) -> bool {
    resource.ends_with("requests.storage")
        || !resource.contains('/')
            && (resource.ends_with("memory")
                || resource.ends_with("storage")
                || resource.contains("hugepages-"))
}

/// Formats an amount in manifest notation: `1.6`, `183m`, `512Mi`, `3.5Gi`. Rounds towards zero, so
/// that free capacity is never overstated.
pub fn format_amount(resource: &str, value: i64) -> String {
    let (unit, suffix, steps_per_unit) = match value {
        _ if is_cpu(resource) && value != 0 && (value < 1_000 || value % 10 != 0) => (1, "m", 1),
        _ if is_cpu(resource) => (1_000, "", 1_000),
        _ if !is_bytes(resource) => (1, "", 1),
        ..MEBIBYTE => (1, "", 1),
        MEBIBYTE..GIBIBYTE => (MEBIBYTE, "Mi", 1),
        GIBIBYTE..TEBIBYTE => (GIBIBYTE, "Gi", 100),
        _ => (TEBIBYTE, "Ti", 100),
    };
    format!(
        "{}{suffix}",
        (i128::from(value) * steps_per_unit / i128::from(unit)) as f64 / steps_per_unit as f64
    )
}

/// Formats an amount followed by its resource name, such as `1.6 cpu`.
pub fn format_with_resource(resource: &str, value: i64) -> String {
    format!("{} {resource}", format_amount(resource, value))
}
