//! The Pareto frontier of cost and p99 latency: the lanes (compared settings) of a race that no
//! other lane dominates.

use super::{BetterDirection, Table, WorkCounts};

/// Returns whether each `[cost, p99]` point is on the Pareto frontier, meaning that no other is as
/// good in both and better in one.
pub fn frontier(points: &[Option<[f64; 2]>]) -> Vec<bool> {
    let has_advantage = |a: &[f64; 2], b: &[f64; 2]| {
        (0..2).any(|axis| BetterDirection::Less.is_better(a[axis], b[axis]))
    };
    let is_dominated = |point: &[f64; 2]| {
        points
            .iter()
            .flatten()
            .any(|other| has_advantage(other, point) && !has_advantage(point, other))
    };
    points.iter().map(|point| point.as_ref().is_some_and(|point| !is_dominated(point))).collect()
}

/// Returns the [`frontier`] of the lanes without a shortfall (work left undone). A lane that leaves
/// work undone is cheap and fast for that reason, so it is excluded.
pub fn frontier_without_shortfalls(
    shortfalls: &[Option<WorkCounts>],
    points: &[Option<[f64; 2]>],
) -> Vec<bool> {
    let eligible = points
        .iter()
        .zip(shortfalls)
        .map(|(point, shortfall)| if shortfall.is_none() { *point } else { None });
    frontier(&eligible.collect::<Vec<_>>())
}

impl Table {
    /// Returns whether each lane is on the Pareto frontier.
    pub fn frontier(&self) -> Vec<bool> {
        frontier_without_shortfalls(&self.shortfalls(), &self.cost_and_p99())
    }

    /// Returns each lane's mean cost and p99: of the clients' latency if there are clients, and
    /// otherwise of the turnaround time. A lane that answered or completed nothing has `None`.
    pub fn cost_and_p99(&self) -> Vec<Option<[f64; 2]>> {
        let point = |lane: &super::Row| {
            let has_clients = lane.mean("clients_goodput").is_some();
            Some([
                lane.mean("cost")?,
                lane.mean(if has_clients { "clients_p99" } else { "turnaround_p99" })?,
            ])
        };
        self.lanes.iter().map(point).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frontier_excludes_dominated_points() {
        let points = [
            Some([1.0, 9.0]),
            Some([2.0, 3.0]),
            Some([3.0, 3.0]),
            Some([2.0, 3.0]),
            Some([4.0, 1.0]),
            None,
        ];
        assert_eq!(frontier(&points), [true, true, false, true, true, false]);
    }
}
