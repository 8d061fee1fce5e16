//! The Pareto frontier of cost against p99: the lanes that no other lane beats in both.

use super::{Table, Work};

/// For each pair of a price and a p99, whether it is on the frontier: no other is as good in both and better in one.
pub fn frontier(points: &[Option<[f64; 2]>]) -> Vec<bool> {
    let is_beaten =
        |own: &[f64; 2]| points.iter().flatten().any(|other| other[0] <= own[0] && other[1] <= own[1] && other != own);
    points.iter().map(|point| point.as_ref().is_some_and(|own| !is_beaten(own))).collect()
}

/// The same among the lanes that do their work: one that falls short is cheap and quick for that reason.
pub fn frontier_without(shortfalls: &[Option<Work>], points: &[Option<[f64; 2]>]) -> Vec<bool> {
    let rivals = points.iter().zip(shortfalls).map(|(point, shortfall)| point.filter(|_| shortfall.is_none()));
    frontier(&rivals.collect::<Vec<_>>())
}

impl Table {
    /// For each lane, whether it is on the frontier.
    pub fn frontier(&self) -> Vec<bool> {
        frontier_without(&self.shortfalls(), &self.cost_and_p99())
    }

    /// The mean cost and p99 of each lane: that of the clients' answers where clients wait, else of the turnaround. `None`
    /// for a lane that has answered or completed nothing.
    pub fn cost_and_p99(&self) -> Vec<Option<[f64; 2]>> {
        let point = |lane: &super::Row| {
            let has_clients = lane.mean("clients_goodput").is_some();
            Some([lane.mean("cost")?, lane.mean(if has_clients { "clients_p99" } else { "turnaround_p99" })?])
        };
        self.lanes.iter().map(point).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_dearer_and_no_faster_is_off_the_frontier() {
        let points = [Some([1.0, 9.0]), Some([2.0, 3.0]), Some([3.0, 3.0]), Some([2.0, 3.0]), Some([4.0, 1.0]), None];
        assert_eq!(frontier(&points), [true, true, false, true, true, false]);
    }
}
