//! The expected share of uniformly spread keys that move when the node count changes from `from` to
//! `to`. Both are at least 1; when the count shrinks, the last nodes leave.

/// Returns the share moved by a ring with many points, rendezvous or jump hashing: only the keys of
/// the nodes that join or leave.
pub fn consistent(from: u32, to: u32) -> f64 {
    f64::from(from.abs_diff(to)) / f64::from(from.max(to))
}

/// Returns the share moved by modulo hashing. A key stays if both remainders are equal, which holds
/// for min(`from`, `to`) out of every lcm(`from`, `to`) keys.
pub fn modulo(from: u32, to: u32) -> f64 {
    let mut divisor = from;
    let mut rest = to;
    while rest > 0 {
        let remainder = divisor % rest;
        divisor = rest;
        rest = remainder;
    }
    1.0 - f64::from(divisor) / f64::from(from.max(to))
}

/// Returns the share moved when the keys are divided into equal ranges again. A node keeps the
/// overlap of its old and new range.
pub fn even_ranges(from: u32, to: u32) -> f64 {
    let smaller = u64::from(from.min(to));
    let larger = u64::from(from.max(to));
    let unmoved: u64 =
        (0..smaller).map(|node| ((node + 1) * smaller).saturating_sub(node * larger)).sum();
    1.0 - unmoved as f64 / (smaller * larger) as f64
}

/// Returns the share moved when each new node takes half of one of the equal ranges, or `None` if
/// there are more new nodes than ranges.
pub fn split_ranges(from: u32, to: u32) -> Option<f64> {
    match to.checked_sub(from) {
        Some(added) => (added <= from).then(|| f64::from(added) / 2.0 / f64::from(from)),
        None => Some(consistent(from, to)),
    }
}

/// Returns the share moved when `slots` slots (at least 1) are spread as evenly as possible with
/// the fewest moves.
pub fn fixed_slots(from: u32, to: u32, slots: u32) -> f64 {
    let held = |node: u32, nodes: u32| slots / nodes + u32::from(node < slots % nodes);
    let unmoved: u32 = (0..from.min(to)).map(|node| held(node, from).min(held(node, to))).sum();
    f64::from(slots - unmoved) / f64::from(slots)
}
