//! Priority failover: the nearest region takes all it can, the rest spills to the next.
//!
//! The model is Envoy's priority levels, assigned as in Istio's locality failover: level 0 is the
//! region nearest to the client by latency, with ties going to the lower region ID, and so on
//! outward. A level's health is min(100, `overprovisioning_factor` × percent of its nodes that are
//! up), rounded down. Each level in turn gets its health as a percentage of the tasks, limited to
//! what is left. If the healths sum to less than 100, they are scaled up to 100. If in addition
//! every level has fewer than `healthy_panic_threshold` percent up, levels get tasks in proportion
//! to their node counts.
//!
//! A level is drawn at random; if it has no free capacity, the nearest level that has some is used.
//! Within the level, the node with the fewest unfinished tasks per unit of weight is chosen, and
//! ties go to the lowest index. Sending to nodes that are down in panic mode is not modelled,
//! because the scheduler would reject the assignment.

use super::locality::{
    HEALTHY_PANIC_THRESHOLD, Locality, OVERPROVISIONING_FACTOR, apportion_percentages,
    factor_to_percent, health_percent, least_loaded, localities, sort_nearest_first,
};
use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "priority_failover",
    name: "Priority failover",
    summary: "Keeps tasks in the region nearest to their client while enough of its nodes are up, then spills the rest to the next.",
    source: "Envoy documentation: priority levels, overprovisioning, panic threshold",
    measure: ScoreUnit::Ratio, // The unit of the scores that explain a choice.
    params: &[OVERPROVISIONING_FACTOR, HEALTHY_PANIC_THRESHOLD],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        Box::new(PriorityFailover {
            factor: factor_to_percent(values.real("overprovisioning_factor")),
            threshold: values.integer("healthy_panic_threshold") as u64,
        })
    },
};

#[derive(Clone)]
struct PriorityFailover {
    /// The overprovisioning factor, in percent.
    factor: u64,
    /// The panic threshold, in percent.
    threshold: u64,
}

impl PriorityFailover {
    /// Returns the percentage of tasks that each level gets.
    fn loads(&self, levels: &[Locality]) -> Vec<u64> {
        let healths: Vec<_> = levels
            .iter()
            .map(|level| health_percent(level.up_count, level.node_count, self.factor))
            .collect();
        let is_in_panic_mode =
            |level: &Locality| 100 * level.up_count < self.threshold * level.node_count;
        if healths.iter().sum::<u64>() < 100 && levels.iter().all(is_in_panic_mode) {
            apportion_percentages(&levels.iter().map(|level| level.node_count).collect::<Vec<_>>())
        } else {
            loads_from_healths(&healths)
        }
    }
}

/// Returns the percentage of tasks that each level gets, given the levels' healths in percent.
pub fn loads_from_healths(healths: &[u64]) -> Vec<u64> {
    match healths.iter().sum() {
        0 => {
            healths.iter().enumerate().map(|(level, _)| if level == 0 { 100 } else { 0 }).collect()
        }
        1..100 => apportion_percentages(healths),
        100.. => {
            let mut remaining = 100;
            let mut take = |health: &u64| {
                let load = remaining.min(*health);
                remaining -= load;
                load
            };
            healths.iter().map(&mut take).collect()
        }
    }
}

impl Balancer for PriorityFailover {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let mut levels = localities(nodes);
        sort_nearest_first(&mut levels, |region| (cx.distance)(request.region, region));
        let loads = self.loads(&levels);
        let mut remaining = if loads.contains(&100) { 0 } else { cx.rng.below(100) };
        let drawn = loads.iter().position(|load| match remaining.checked_sub(*load) {
            Some(rest) => {
                remaining = rest;
                false
            }
            None => true,
        })?;
        let region = if levels[drawn].has_capacity {
            levels[drawn].region
        } else {
            levels.iter().find(|level| level.has_capacity)?.region
        };
        least_loaded(cx, nodes, |node| node.region == region)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::loads_from_healths;
    use crate::balance::NodeState;
    use crate::balance::Request;
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights, request_with_work};
    use switchyard_base::ids::RegionId;

    /// The expected loads come from Envoy's tables.
    #[test]
    fn excess_load_spills_to_the_next_level() {
        for (healths, expected) in [
            (&[100, 100][..], &[100, 0][..]),
            (&[99, 100], &[99, 1]),
            (&[70, 100], &[70, 30]),
            (&[0, 100], &[0, 100]),
            (&[35, 35], &[50, 50]),
            (&[35, 35, 100], &[35, 35, 30]),
            (&[35, 35, 28], &[36, 36, 28]),
            (&[7, 91], &[7, 93]),
            (&[0, 0], &[100, 0]),
            (&[], &[]),
        ] {
            assert_eq!(loads_from_healths(healths), expected, "{healths:?}");
        }
    }

    /// Returns ten nodes for each of three regions on a line, with `up[region]` of them up.
    fn nodes_in_three_regions(up: [usize; 3]) -> Vec<NodeState> {
        let mut nodes = nodes_with_weights(&[1; 30]);
        for (index, node) in nodes.iter_mut().enumerate() {
            node.region = RegionId(index as u16 / 10);
            node.up = index % 10 < up[index / 10];
            node.eligible = node.up;
        }
        nodes
    }

    fn region_shares(policy: &str, region: u16, nodes: &[NodeState]) -> [f64; 3] {
        let mut driver = BalancerDriver::new(policy);
        let mut observed = [0.0; 3];
        for _ in 0..4_000 {
            let chosen = driver
                .pick(&Request { region: RegionId(region), ..request_with_work(1) }, nodes)
                .unwrap();
            observed[nodes[chosen.index()].region.index()] += 1.0 / 4_000.0;
        }
        observed
    }

    #[test]
    fn the_nearest_region_comes_first_and_what_it_lost_goes_to_the_next() {
        for (region, up, expected) in [
            (0, [10, 10, 10], [1.0, 0.0, 0.0]),
            (2, [10, 10, 10], [0.0, 0.0, 1.0]),
            (0, [8, 10, 10], [1.0, 0.0, 0.0]),
            (0, [5, 10, 10], [0.7, 0.3, 0.0]),
            (2, [10, 0, 5], [0.3, 0.0, 0.7]),
            (0, [2, 3, 10], [0.28, 0.42, 0.3]),
        ] {
            let observed = region_shares("priority_failover", region, &nodes_in_three_regions(up));
            assert!(
                observed.iter().zip(expected).all(|(a, b)| (a - b).abs() < 0.03),
                "{up:?}: {observed:?}"
            );
        }
    }

    #[test]
    fn when_every_level_panics_tasks_go_by_the_number_of_nodes() {
        // Healths of 14, 28 and 14 are shares of 25, 50 and 25 percent; in panic each level is a
        // third.
        let mostly_down = nodes_in_three_regions([1, 2, 1]);
        let assert_near = |observed: [f64; 3], expected: [f64; 3]| {
            assert!(
                observed.iter().zip(expected).all(|(a, b)| (a - b).abs() < 0.03),
                "{observed:?}"
            );
        };
        assert_near(region_shares("priority_failover", 0, &mostly_down), [0.34, 0.33, 0.33]);
        assert_near(
            region_shares("priority_failover: {healthy_panic_threshold: 0}", 0, &mostly_down),
            [0.25, 0.5, 0.25],
        );
    }

    #[test]
    fn level_without_capacity_passes_its_tasks_on() {
        let mut nodes = nodes_in_three_regions([10, 10, 10]);
        for node in &mut nodes[..10] {
            node.eligible = false;
        }
        assert!(region_shares("priority_failover", 0, &nodes)[1] > 0.999);
    }
}
