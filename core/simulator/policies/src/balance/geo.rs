//! Geo: the node nearest to the client, in latency.
//!
//! Latency-based routing, as in DNS services and Envoy's zone-aware routing. Ties in distance,
//! mainly within a region, go to the node with the fewest unfinished tasks, then to the lowest
//! index. There is no gradual spillover: a task goes to a farther region only if no nearer node is
//! eligible.

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::clock::Duration;
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "geo",
    name: "Nearest region",
    summary: "Gives each task to the nearest node by latency, among equals to the least loaded: answers fast, but a busy region gets no help.",
    source: "Envoy documentation: zone aware routing",
    measure: ScoreUnit::Duration, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(Geo),
};

#[derive(Clone)]
struct Geo;

impl Balancer for Geo {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        // The best node so far, ranked by distance and then by its number of unfinished (`active`)
        // tasks.
        let mut best: Option<((Duration, u32), NodeId)> = None;
        for node in nodes.iter().filter(|node| node.eligible) {
            let distance = (cx.distance)(request.region, node.region);
            cx.record_candidate(node.id, distance.0 as i64);
            if best.is_none_or(|(best, _)| (distance, node.active) < best) {
                best = Some(((distance, node.active), node.id));
            }
        }
        best.map(|(_, node)| node)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use crate::balance::Request;
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights, request_with_work};
    use switchyard_base::ids::RegionId;

    /// In the test driver, regions lie on a line, one unit apart.
    #[test]
    fn picks_the_least_loaded_node_of_the_nearest_region() {
        let mut driver = BalancerDriver::new("geo");
        let mut nodes = nodes_with_weights(&[1, 1, 1, 1]);
        for (node, region) in nodes.iter_mut().zip([0, 4, 4, 9]) {
            node.region = RegionId(region);
        }
        let mut pick_from = |region, nodes: &[_]| {
            driver.pick(&Request { region: RegionId(region), ..request_with_work(1) }, nodes)
        };
        assert_eq!([1, 2, 3, 7].map(|region| pick_from(region, &nodes).unwrap().0), [0, 0, 1, 3]);
        nodes[1].active = 1;
        assert_eq!(pick_from(3, &nodes).unwrap().0, 2);
        nodes[2].eligible = false;
        assert_eq!(pick_from(3, &nodes).unwrap().0, 1);
    }
}
