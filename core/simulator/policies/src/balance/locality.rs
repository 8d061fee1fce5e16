//! Shared code of the region-aware balancers: counts each region's nodes and healthy nodes, and
//! computes its health as Envoy does.

use super::least_connections::compare_load;
use super::{Context, NodeState};
use switchyard_base::clock::Duration;
use switchyard_base::ids::{NodeId, RegionId};
use switchyard_base::order::sort_by_key;
use switchyard_base::policy::{Param, ParamKind};

/// The factor by which a region's capacity exceeds its share of the load.
pub(super) const OVERPROVISIONING_FACTOR: Param = Param {
    key: "overprovisioning_factor",
    help: "Multiplier of a region's healthy share: at 1.4 it gets its full load until fewer than 5 in 7 nodes are up.",
    kind: ParamKind::Real { min: 1.0, max: 100.0, default: 1.4 },
};

/// The percentage of healthy nodes below which Envoy enters panic mode.
pub(super) const HEALTHY_PANIC_THRESHOLD: Param = Param {
    key: "healthy_panic_threshold",
    help: "Panic threshold: below this percentage of healthy nodes, regions are ignored; 0 turns it off.",
    kind: ParamKind::Integer { min: 0, max: 100, default: 50 },
};

/// The nodes of one region that are in service.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Locality {
    pub region: RegionId,
    pub node_count: u64,
    /// Number of nodes that are up.
    pub up_count: u64,
    /// Sum of the nodes' weights.
    pub weight: u64,
    /// Whether at least one of the nodes is eligible.
    pub has_capacity: bool,
}

/// Returns the regions that have nodes in service, in ID order.
pub(super) fn localities(nodes: &[NodeState]) -> Vec<Locality> {
    let mut regions: Vec<Locality> = Vec::new();
    for node in nodes.iter().filter(|node| !node.removed) {
        let index = regions
            .binary_search_by_key(&node.region, |locality| locality.region)
            .unwrap_or_else(|index| {
                regions.insert(index, Locality { region: node.region, ..Locality::default() });
                index
            });
        let locality = &mut regions[index];
        locality.node_count += 1;
        locality.up_count += u64::from(node.up);
        locality.weight += u64::from(node.weight);
        locality.has_capacity |= node.eligible;
    }
    regions
}

/// Converts a factor to the nearest whole percentage.
pub(super) fn factor_to_percent(factor: f64) -> u64 {
    (factor * 100.0 + 0.5) as u64
}

/// Returns the percentage of its share that a region can take when `up` of its `nodes` are up,
/// rounded down and at most 100. `factor` is in percent.
pub fn health_percent(up: u64, nodes: u64, factor: u64) -> u64 {
    (factor * up / nodes.max(1)).min(100)
}

/// Converts `shares` to whole percentages that sum to 100, by the largest remainder method.
pub fn apportion_percentages(shares: &[u64]) -> Vec<u64> {
    let total = shares.iter().map(|share| u128::from(*share)).sum::<u128>().max(1);
    let exact = |index: usize| 100 * u128::from(shares[index]);
    let mut rounded: Vec<u64> =
        (0..shares.len()).map(|index| (exact(index) / total) as u64).collect();
    let mut missing = 100 - rounded.iter().sum::<u64>();
    while missing > 0 && !shares.is_empty() {
        let remainder =
            |index: &usize| exact(*index) as i128 - i128::from(rounded[*index]) * total as i128;
        let largest_remainder = (0..shares.len()).rev().max_by_key(remainder).unwrap_or(0);
        rounded[largest_remainder] += 1;
        missing -= 1;
    }
    rounded
}

/// Returns the eligible node accepted by `include` that has the fewest unfinished tasks per unit of
/// weight. Ties go to the lowest index.
pub(super) fn least_loaded(
    cx: &mut Context,
    nodes: &[NodeState],
    include: impl Fn(&NodeState) -> bool,
) -> Option<NodeId> {
    let mut best: Option<&NodeState> = None;
    for node in nodes.iter().filter(|node| node.eligible && include(node)) {
        cx.record_candidate(
            node.id,
            i64::from(node.active) * 1_000 / i64::from(node.weight.max(1)),
        );
        if best.is_none_or(|best| compare_load(node, best).is_lt()) {
            best = Some(node);
        }
    }
    best.map(|node| node.id)
}

/// Sorts `localities` by their distance from the client, nearest first.
pub(super) fn sort_nearest_first(
    localities: &mut [Locality],
    distance: impl Fn(RegionId) -> Duration,
) {
    sort_by_key(localities, |locality| (distance(locality.region).0, locality.region.0.into()));
}

#[cfg(test)]
mod tests {
    use super::{apportion_percentages, health_percent};

    #[test]
    fn percents_sum_to_100() {
        for (shares, expected) in [
            (&[35, 35, 28][..], &[36, 36, 28][..]),
            (&[1, 1, 1], &[34, 33, 33]),
            (&[0, 5], &[0, 100]),
            (&[u64::MAX, u64::MAX], &[50, 50]),
            (&[0, 0], &[50, 50]),
            (&[], &[]),
        ] {
            assert_eq!(apportion_percentages(shares), expected, "{shares:?}");
        }
    }

    #[test]
    fn five_of_seven_nodes_are_as_good_as_all() {
        assert_eq!([7, 5, 4, 0].map(|up| health_percent(up, 7, 140)), [100, 100, 80, 0]);
        assert_eq!(health_percent(0, 0, 140), 0);
    }
}
