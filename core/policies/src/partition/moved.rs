//! The expected share of evenly spread keys that change their node when `from` nodes become `to`. Both are at least 1; on the
//! way down the last nodes leave.

/// For a ring with many points, rendezvous and jump: only what the nodes that come or go hold.
pub fn consistent(from: u32, to: u32) -> f64 {
    f64::from(from.abs_diff(to)) / f64::from(from.max(to))
}

/// A key stays when both remainders are equal: for the smaller count out of every least common multiple.
pub fn modulo(from: u32, to: u32) -> f64 {
    let mut divisor = from;
    let mut rest = to;
    while rest > 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    1.0 - f64::from(divisor) / f64::from(from.max(to))
}

/// Equal ranges that are cut anew: a node keeps the overlap of its old and its new range.
pub fn even_ranges(from: u32, to: u32) -> f64 {
    let few = u64::from(from.min(to));
    let many = u64::from(from.max(to));
    let kept: u64 = (0..few).map(|node| ((node + 1) * few).saturating_sub(node * many)).sum();
    1.0 - kept as f64 / (few * many) as f64
}

/// Each new node takes half of one of the equal ranges; `None` when there are more new nodes than ranges.
pub fn split_ranges(from: u32, to: u32) -> Option<f64> {
    match to.checked_sub(from) {
        Some(new) => (new <= from).then(|| f64::from(new) / 2.0 / f64::from(from)),
        None => Some(consistent(from, to)),
    }
}

/// So many slots, at least 1, spread as evenly as they can be with the fewest moved.
pub fn slots(from: u32, to: u32, slots: u32) -> f64 {
    let held = |node: u32, nodes: u32| slots / nodes + u32::from(node < slots % nodes);
    let kept: u32 = (0..from.min(to)).map(|node| held(node, from).min(held(node, to))).sum();
    f64::from(slots - kept) / f64::from(slots)
}
