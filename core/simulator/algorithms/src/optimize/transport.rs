//! The transportation problem: supplies from sources to sinks of limited capacity, at minimum cost.
//!
//! Hitchcock, *The Distribution of a Product from Several Sources to Numerous Localities* (1941),
//! solved by successive shortest paths with potentials: Edmonds and Karp (1972), Tomizawa (1971).
//! Each source in turn sends its supply along the cheapest path, which may reroute earlier
//! shipments. Reduced costs are never negative, so Dijkstra's algorithm finds that path. This is a
//! linear program, so a supply may be split; if the sinks are bins, the cost is a lower bound for
//! indivisible items. All arithmetic uses integers.

use super::{Budget, StepMeter};

/// A solution of the transportation problem.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transport {
    /// The amounts shipped, as `amount[source][sink]`.
    pub amount: Vec<Vec<u64>>,
    /// The total cost.
    pub cost: i128,
}

/// Ships all of `supply` to sinks with `capacity` at minimum cost. `cost[source][sink]` is the
/// non-negative cost per unit, or `None` if there is no route. Returns `None` if the sinks cannot
/// take everything or the `budget` of search steps runs out. A few hundred steps per source and
/// sink are enough; `Budget::SECONDS` allows a few seconds' worth.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::{Budget, transport::transport};
/// let cost = [[Some(1), Some(4)], [Some(2), Some(9)]].map(Vec::from);
/// let found = transport(&[3, 2], &[4, 5], &cost, Budget::SECONDS).unwrap();
/// assert_eq!(found.amount, [[2, 1], [2, 0]]);
/// assert_eq!(found.cost, 10);
/// ```
pub fn transport(
    supply: &[u64],
    capacity: &[u64],
    cost: &[Vec<Option<i64>>],
    budget: Budget,
) -> Option<Transport> {
    let mut network = Network {
        cost,
        free: capacity.to_vec(),
        amount: vec![vec![0; capacity.len()]; supply.len()],
        source_potential: vec![0; supply.len()],
        sink_potential: vec![0; capacity.len()],
    };
    let mut meter = StepMeter::new(budget);
    for (source, &amount) in supply.iter().enumerate() {
        network.send(source, amount, &mut meter)?;
    }
    let amount = network.amount;
    let price = |source: usize, sink: usize| cost[source][sink].map_or(0, i128::from);
    let route_cost =
        |source: usize, sink: usize| i128::from(amount[source][sink]) * price(source, sink);
    let cost =
        (0..supply.len()).flat_map(|source| (0..capacity.len()).map(move |sink| (source, sink)));
    let cost = cost.map(|(source, sink)| route_cost(source, sink)).sum();
    Some(Transport { amount, cost })
}

/// The flow network. Invariant: a route's reduced cost (its cost plus the source's potential minus
/// the sink's) is at least 0, and exactly 0 if the route carries flow.
struct Network<'a> {
    cost: &'a [Vec<Option<i64>>],
    /// The remaining capacity of each sink.
    free: Vec<u64>,
    amount: Vec<Vec<u64>>,
    source_potential: Vec<i128>,
    sink_potential: Vec<i128>,
}

/// The cheapest paths from one source.
struct ShortestPaths {
    /// The distance to each source, or `None` if it was not reached.
    source: Vec<Option<i128>>,
    /// The distance to each sink, or `None` if it was not reached.
    sink: Vec<Option<i128>>,
    /// The source that precedes each sink on its path.
    before_sink: Vec<usize>,
    /// The sink that precedes each source on its path. The source's flow to that sink is rerouted.
    before_source: Vec<usize>,
    /// The nearest sink with free capacity.
    nearest: usize,
    /// The distance to `nearest`.
    length: i128,
}

impl Network<'_> {
    fn send(&mut self, source: usize, mut remaining: u64, meter: &mut StepMeter) -> Option<()> {
        let min_potential = |(sink, cost): (usize, &Option<i64>)| {
            Some(self.sink_potential[sink] - i128::from((*cost)?))
        };
        self.source_potential[source] =
            self.cost[source].iter().enumerate().filter_map(min_potential).max().unwrap_or(0);

        while remaining > 0 {
            let paths = self.shortest_paths(source, meter)?;

            // The potentials keep every reduced cost non-negative, as Dijkstra's algorithm
            // requires.
            for (potential, distance) in self.source_potential.iter_mut().zip(&paths.source) {
                *potential += distance.map_or(paths.length, |distance| distance.min(paths.length));
            }
            for (potential, distance) in self.sink_potential.iter_mut().zip(&paths.sink) {
                *potential += distance.map_or(paths.length, |distance| distance.min(paths.length));
            }

            // Find the bottleneck of the path.
            let mut flow = remaining.min(self.free[paths.nearest]);
            let mut current_source = paths.before_sink[paths.nearest];
            while current_source != source {
                flow = flow.min(self.amount[current_source][paths.before_source[current_source]]);
                current_source = paths.before_sink[paths.before_source[current_source]];
            }

            let mut current_sink = paths.nearest;
            let mut current_source = paths.before_sink[paths.nearest];
            self.amount[current_source][current_sink] += flow;
            while current_source != source {
                current_sink = paths.before_source[current_source];
                self.amount[current_source][current_sink] -= flow;
                current_source = paths.before_sink[current_sink];
                self.amount[current_source][current_sink] += flow;
            }
            self.free[paths.nearest] -= flow;
            remaining -= flow;
        }
        Some(())
    }

    /// Runs Dijkstra's algorithm from source `from` to the nearest sink with free capacity.
    fn shortest_paths(&self, from: usize, meter: &mut StepMeter) -> Option<ShortestPaths> {
        let sources = self.amount.len();
        let sinks = self.free.len();
        let mut paths = ShortestPaths {
            source: vec![None; sources],
            sink: vec![None; sinks],
            before_sink: vec![0; sinks],
            before_source: vec![0; sources],
            nearest: 0,
            length: 0,
        };
        let mut settled = vec![false; sinks];
        let mut frontier = vec![from];
        paths.source[from] = Some(0);

        loop {
            for current_source in frontier.drain(..) {
                let reached = paths.source[current_source].unwrap_or(0)
                    + self.source_potential[current_source];
                for (sink, cost) in
                    self.cost[current_source].iter().enumerate().filter(|(sink, _)| !settled[*sink])
                {
                    let Some(cost) = *cost else { continue };
                    let distance = reached + i128::from(cost) - self.sink_potential[sink];
                    if paths.sink[sink].is_none_or(|best| distance < best) {
                        paths.sink[sink] = Some(distance);
                        paths.before_sink[sink] = current_source;
                    }
                }
                if !meter.spend(sinks as u64) {
                    return None;
                }
            }

            let unsettled = (0..sinks).filter(|&sink| !settled[sink]);
            let (distance, nearest) =
                unsettled.filter_map(|sink| Some((paths.sink[sink]?, sink))).min()?;
            settled[nearest] = true;
            if self.free[nearest] > 0 {
                paths.nearest = nearest;
                paths.length = distance;
                return Some(paths);
            }

            // The sources that ship to this full sink can be rerouted, at a reduced cost of 0.
            for source in (0..sources).filter(|&source| self.amount[source][nearest] > 0) {
                if paths.source[source].is_none() {
                    paths.source[source] = Some(distance);
                    paths.before_source[source] = nearest;
                    frontier.push(source);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::rng::Rng;

    /// Returns the minimum cost by trying every sink for every unit. `units` lists the source of
    /// each unit.
    fn brute_force(
        units: &[usize],
        capacity: &mut [u64],
        cost: &[Vec<Option<i64>>],
    ) -> Option<i128> {
        let Some((source, rest)) = units.split_first() else { return Some(0) };
        let mut best = None;
        for sink in 0..capacity.len() {
            let Some(price) = cost[*source][sink] else { continue };
            if capacity[sink] == 0 {
                continue;
            }
            capacity[sink] -= 1;
            let total = brute_force(rest, capacity, cost).map(|total| total + i128::from(price));
            capacity[sink] += 1;
            best = best.into_iter().chain(total).min();
        }
        best
    }

    #[test]
    fn transport_agrees_with_brute_force() {
        let mut rng = Rng::stream(3, "transport");
        let mut feasible_cases = 0;
        for _ in 0..400 {
            let supply: Vec<u64> = (0..1 + rng.below(3)).map(|_| rng.below(4)).collect();
            let mut capacity: Vec<u64> = (0..1 + rng.below(4)).map(|_| rng.below(5)).collect();
            let mut price = || Some(rng.below(12) as i64).filter(|price| *price < 10);
            let cost: Vec<Vec<_>> =
                supply.iter().map(|_| capacity.iter().map(|_| price()).collect()).collect();

            let found = transport(&supply, &capacity, &cost, Budget::SECONDS);
            let units: Vec<usize> = (0..supply.len())
                .flat_map(|source| std::iter::repeat_n(source, supply[source] as usize))
                .collect();
            let expected = brute_force(&units, &mut capacity, &cost);
            assert_eq!(
                found.as_ref().map(|found| found.cost),
                expected,
                "{supply:?} {capacity:?} {cost:?}"
            );

            let Some(found) = found else { continue };
            feasible_cases += 1;
            for (row, supply) in found.amount.iter().zip(&supply) {
                assert_eq!(row.iter().sum::<u64>(), *supply);
            }
            for (sink, capacity) in capacity.iter().enumerate() {
                assert!(found.amount.iter().map(|row| row[sink]).sum::<u64>() <= *capacity);
            }
        }
        assert!((100..400).contains(&feasible_cases), "{feasible_cases}");
    }

    #[test]
    fn transport_with_zero_budget_solves_only_the_empty_problem() {
        assert_eq!(transport(&[1], &[1], &[vec![Some(1)]], Budget(0)), None);
        assert_eq!(
            transport(&[], &[], &[], Budget(0)),
            Some(Transport { amount: vec![], cost: 0 })
        );
    }
}
