//! Geoproximity: the node nearest to the client on the globe.
//!
//! Geoproximity routing of DNS services uses the great-circle distance between the client's region
//! and the node's, by the haversine formula (Sinnott, *Virtues of the Haversine*, 1984). Ties go to
//! the node with the fewest unfinished tasks, then to the lowest index. A region without
//! coordinates in the scenario is farther than any other. Network paths do not follow great
//! circles; see `geo` for the nearest node by latency.

use super::{Balancer, Context, NodeState, Request};
use switchyard_base::ids::NodeId;
use switchyard_base::policy::{Entry, ScoreUnit};

/// The earth's mean radius.
pub const EARTH_RADIUS_KM: f64 = 6_371.008_8;

/// Distance assumed for a region without coordinates, which exceeds every real distance.
const UNKNOWN_KM: f64 = 100_000.0;

pub(super) const ENTRY: Entry<dyn Balancer> = Entry {
    key: "geoproximity",
    name: "Geoproximity (haversine)",
    summary: "Gives each task to the geographically nearest node, among equals to the least loaded: ignores network latency.",
    source: "Sinnott: Virtues of the Haversine (1984); geoproximity routing of DNS services",
    measure: ScoreUnit::Distance, // The unit of the scores that explain a choice.
    params: &[],
    build: |_| Box::new(Geoproximity),
};

#[derive(Clone)]
struct Geoproximity;

impl Balancer for Geoproximity {
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let mut best: Option<((f64, u32), NodeId)> = None;
        for node in nodes.iter().filter(|node| node.eligible) {
            let km = if node.region == request.region {
                Some(0.0)
            } else {
                (cx.kilometres)(request.region, node.region)
            };
            let km = km.unwrap_or(UNKNOWN_KM);
            // The distance is the node's score in the trace of this decision.
            cx.record_candidate(node.id, (km + 0.5) as i64);
            // `active` counts the node's unfinished tasks.
            if best.is_none_or(|(best, _)| (km, node.active) < best) {
                best = Some(((km, node.active), node.id));
            }
        }
        best.map(|(_, node)| node)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Returns the angle between two points as seen from the centre of the globe, in radians. Each
/// point is `[latitude, longitude]` in degrees.
pub fn central_angle(a: [f64; 2], b: [f64; 2]) -> f64 {
    let [[a_latitude, a_longitude], [b_latitude, b_longitude]] =
        [a, b].map(|point| point.map(|degrees| degrees * std::f64::consts::PI / 180.0));
    let half_sine = |angle: f64| libm::sin(angle / 2.0);
    let latitude_term = half_sine(b_latitude - a_latitude);
    let longitude_term = half_sine(b_longitude - a_longitude);
    let haversine = latitude_term * latitude_term
        + libm::cos(a_latitude) * libm::cos(b_latitude) * longitude_term * longitude_term;
    2.0 * libm::asin(haversine.sqrt().min(1.0))
}

#[cfg(test)]
mod tests {
    use super::central_angle;
    use crate::balance::Request;
    use crate::balance::test_driver::{BalancerDriver, nodes_with_weights, request_with_work};
    use switchyard_base::ids::RegionId;

    /// Nashville to Los Angeles; poles; the date line.
    #[test]
    fn distances_are_great_circles() {
        for (a, b, radius, km) in [
            ([36.12, -86.67], [33.94, -118.4], 6_372.8, 2_887.259_95),
            ([90.0, 0.0], [-90.0, 77.0], 1.0, std::f64::consts::PI),
            ([0.0, 179.5], [0.0, -179.5], 6_371.0, 111.194_93),
            ([12.0, 34.0], [12.0, 34.0], 6_371.0, 0.0),
        ] {
            let actual = central_angle(a, b) * radius;
            assert!((actual - km).abs() < 1e-5, "{actual} {km}");
        }
    }

    /// The regions of the test harness `BalancerDriver` lie 100 km apart on a line, and have no
    /// coordinates from region 5 on.
    #[test]
    fn picks_the_nearest_and_treats_missing_coordinates_as_farthest() {
        let mut driver = BalancerDriver::new("geoproximity");
        let mut nodes = nodes_with_weights(&[1, 1, 1, 1]);
        for (node, region) in nodes.iter_mut().zip([0, 2, 2, 5]) {
            node.region = RegionId(region);
        }
        let mut pick_from = |region, nodes: &[_]| {
            driver.pick(&Request { region: RegionId(region), ..request_with_work(1) }, nodes)
        };
        assert_eq!(
            [0, 1, 2, 5, 7].map(|region| pick_from(region, &nodes).unwrap().0),
            [0, 0, 1, 3, 0]
        );
        nodes[1].active = 1;
        assert_eq!(pick_from(2, &nodes).unwrap().0, 2);
    }
}
