//! Locality weighted: regions have shares by weight, less when many of their nodes are down.
//!
//! Envoy's locality weighted load balancing. A region's share is its weight times its health:
//! min(100, `overprovisioning_factor` × percent of its nodes that are up), rounded down. A region
//! is drawn with probability proportional to its share. Within it, the node with the fewest
//! unfinished tasks per unit of weight is chosen, and ties go to the lowest index. So a region that
//! lost few nodes keeps its share, and one that lost many passes some on to the others
//! proportionally. If the overall health is below 100 and fewer than `healthy_panic_threshold`
//! percent of the nodes are up, regions are ignored and all remaining nodes share the load.
//!
//! In that panic mode Envoy also sends to nodes that are down, but this scheduler rejects such
//! assignments. Envoy configures a region's weight separately; here it is the sum of the weights of
//! its nodes in service.

use super::locality::{
    HEALTHY_PANIC_THRESHOLD, Locality, OVERPROVISIONING_FACTOR, factor_to_percent, health_percent,
    least_loaded, localities,
};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::{NodeId, RegionId};
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "locality_weighted",
    name: "Locality weighted",
    summary: "Gives each region a share by weight, reduced when many of its nodes are down: the excess goes to other regions.",
    source: "Envoy documentation: locality weighted load balancing",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[OVERPROVISIONING_FACTOR, HEALTHY_PANIC_THRESHOLD],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(LocalityWeighted {
            factor: factor_to_percent(values.real("overprovisioning_factor")),
            threshold: values.integer("healthy_panic_threshold") as u64,
        })
    },
};

#[derive(Clone)]
struct LocalityWeighted {
    /// The overprovisioning factor, in percent.
    factor: u64,
    /// The panic threshold, in percent.
    threshold: u64,
}

impl LocalityWeighted {
    fn is_in_panic_mode(&self, localities: &[Locality]) -> bool {
        let sum = |count: fn(&Locality) -> u64| localities.iter().map(count).sum::<u64>();
        let up = sum(|locality| locality.up_count);
        let nodes = sum(|locality| locality.node_count);
        health_percent(up, nodes, self.factor) < 100 && 100 * up < self.threshold * nodes
    }

    /// Draws a region among those with free capacity, in proportion to their shares.
    fn draw_region(&self, cx: &mut Context, localities: &[Locality]) -> Option<RegionId> {
        let with_capacity = || localities.iter().filter(|locality| locality.has_capacity);
        let share = |region: &Locality| {
            region.weight * health_percent(region.up_count, region.node_count, self.factor)
        };
        let total: u64 = with_capacity().map(share).sum();
        let mut remaining = if total > 0 { cx.rng.below(total) } else { 0 };
        let drawn = with_capacity().find(|locality| match remaining.checked_sub(share(locality)) {
            Some(rest) => {
                remaining = rest;
                false
            }
            None => true,
        });
        drawn.or_else(|| with_capacity().next()).map(|locality| locality.region)
    }
}

impl Balancer for LocalityWeighted {
    fn pick(
        &mut self,
        cx: &mut Context,
        _request: &Request,
        nodes: &[NodeState],
    ) -> Option<NodeId> {
        let localities = localities(nodes);
        if self.is_in_panic_mode(&localities) {
            return least_loaded(cx, nodes, |_| true);
        }
        let region = self.draw_region(cx, &localities)?;
        least_loaded(cx, nodes, |node| node.region == region)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::NodeState;
    use crate::balance::test_driver::{nodes_with_weights, pick_shares};
    use switchyard_base::ids::RegionId;

    /// Returns 100 nodes of weight 1 in region X, of which `up` are up, and 100 nodes of weight 2
    /// in region Y.
    fn two_regions(up: usize) -> Vec<NodeState> {
        let mut nodes = nodes_with_weights(&[[1; 100], [2; 100]].concat());
        for node in &mut nodes[100..] {
            node.region = RegionId(1);
        }
        for node in &mut nodes[up..100] {
            node.up = false;
            node.eligible = false;
        }
        nodes
    }

    fn share_of_x(policy: &str, nodes: &[NodeState]) -> f64 {
        pick_shares(policy, nodes, 4_000)[..100].iter().sum()
    }

    /// The expected shares come from Envoy's table for weights 1 and 2.
    #[test]
    fn region_keeps_its_share_until_its_health_drops() {
        for (up, expected) in
            [(100, 0.333), (72, 0.333), (69, 0.325), (50, 0.26), (25, 0.15), (0, 0.0)]
        {
            let observed = share_of_x("locality_weighted", &two_regions(up));
            assert!((observed - expected).abs() < 0.03, "{up}: {observed}");
        }
    }

    #[test]
    fn in_panic_regions_do_not_matter() {
        let mut mostly_down = two_regions(1);
        for node in &mut mostly_down[103..] {
            node.up = false;
            node.eligible = false;
        }
        for node in &mut mostly_down {
            node.weight = 1;
        }
        // 1 node is up in X and 3 in Y, for healths of 1 and 4 percent. All are idle, so the very
        // first node wins the tie.
        assert_eq!(share_of_x("locality_weighted", &mostly_down), 1.0);
        let observed = share_of_x("locality_weighted: {healthy_panic_threshold: 0}", &mostly_down);
        assert!((observed - 0.2).abs() < 0.03, "{observed}");
    }

    #[test]
    fn region_without_capacity_is_not_drawn() {
        let mut nodes = two_regions(100);
        for node in &mut nodes[100..] {
            node.eligible = false;
        }
        assert_eq!(share_of_x("locality_weighted", &nodes), 1.0);
    }
}
