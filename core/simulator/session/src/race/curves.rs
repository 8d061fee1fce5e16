//! The results of a load sweep: each lane's turnaround at each load, and the loads at which the
//! best lane changes.

use super::estimate::Estimate;
use super::unusable_seeds::UnusableSeeds;
use super::work::{WorkCounts, shortfalls};
use serde::{Deserialize, Serialize};

/// The statistic of turnaround time, in seconds, by which a sweep compares lanes. In a run with
/// clients, the latency of their requests stands in for the turnaround time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TurnaroundStatistic {
    /// The mean turnaround time.
    Mean,
    /// The 99th percentile of turnaround time.
    P99,
}

/// All statistics by which a sweep compares lanes.
pub const TURNAROUND_STATISTICS: [TurnaroundStatistic; 2] =
    [TurnaroundStatistic::Mean, TurnaroundStatistic::P99];

impl TurnaroundStatistic {
    /// Returns the statistic's name in files.
    pub fn key(self) -> &'static str {
        match self {
            Self::Mean => "mean",
            Self::P99 => "p99",
        }
    }
}

/// The curves of a sweep.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Curves {
    /// The lanes' names.
    pub lanes: Vec<String>,
    /// The number of seeds that each value is averaged over.
    pub seeds: u32,
    /// The results at each load, in ascending order of load.
    pub points: Vec<LoadPoint>,
}

/// The results of all lanes at one load.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LoadPoint {
    /// The load ρ.
    pub rho: f64,
    /// The results of each lane.
    pub lanes: Vec<LaneAtLoad>,
}

/// The results of one lane at one load.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LaneAtLoad {
    /// The number of completed tasks, averaged over the seeds.
    pub completed: f64,
    /// The values in seconds, indexed by `TurnaroundStatistic` and then by seed. A seed in which no
    /// task was completed has `None`.
    pub(super) runs: [Vec<Option<f64>>; 2],
    /// The offered and unfinished work with each seed.
    #[serde(default)]
    pub(super) work: Vec<WorkCounts>,
    /// Whether the values are the latencies of the clients' requests.
    #[serde(default)]
    pub(super) has_clients: bool,
    /// The number of seeds that meet all goals of the scenario, or `None` if it has no goals.
    #[serde(default)]
    pub(super) passing_seed_count: Option<u32>,
}

/// The loads at which a lane meets all goals with every seed.
#[derive(Clone, Debug, PartialEq)]
pub enum PassingLoads {
    /// Every load.
    All,
    /// No load.
    None,
    /// Every load up to `last`, and no higher one.
    UpTo {
        /// The highest load that passes.
        last: f64,
        /// The lowest load that fails.
        next: f64,
    },
    /// Only these loads, although a lower one fails.
    Only(Vec<f64>),
}

/// A load at which the best lane changes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Crossing {
    /// The load ρ, interpolated between two loads of the sweep. It is the higher of the two if the
    /// winner changes because a lane leaves too much work undone.
    pub rho: f64,
    /// The two adjacent loads of the sweep that enclose `rho`.
    pub between: [f64; 2],
    /// The index of the lane that is best below `rho`.
    pub from: usize,
    /// The index of the lane that is best above `rho`.
    pub to: usize,
    /// Whether the two lanes' difference, paired by seed, is significant at both loads. Always
    /// `true` if the winner changes because a lane leaves too much work undone.
    pub clear: bool,
}

impl LoadPoint {
    /// Returns each lane's work if the lane leaves too much undone at this load: see
    /// [`shortfalls`].
    pub fn shortfalls(&self) -> Vec<Option<WorkCounts>> {
        shortfalls(
            &self
                .lanes
                .iter()
                .map(|lane_results| WorkCounts::mean(&lane_results.work))
                .collect::<Vec<_>>(),
        )
    }

    /// Returns the lanes that may win, with `None` for those that have a shortfall or
    /// [`UnusableSeeds`], under which they have no finite value.
    fn eligible_lanes(&self) -> Vec<Option<&LaneAtLoad>> {
        let means: Vec<_> = self
            .lanes
            .iter()
            .map(|lane_results| lane_results.runs[TurnaroundStatistic::Mean as usize].clone())
            .collect();
        let lanes = self
            .lanes
            .iter()
            .zip(self.shortfalls())
            .zip(UnusableSeeds::by_setting("turnaround_mean", &means));
        lanes
            .map(|((lane_results, shortfall), unusable_seeds)| {
                (shortfall.is_none() && unusable_seeds.is_empty()).then_some(lane_results)
            })
            .collect()
    }
}

impl LaneAtLoad {
    /// Returns the number of seeds that meet all goals of the scenario, or `None` if it has no
    /// goals. A violation of safety or liveness counts as a miss.
    pub fn passing_seed_count(&self) -> Option<u32> {
        self.passing_seed_count
    }

    /// Returns the mean of `measure` over the seeds, or `None` if no task was completed.
    pub fn estimate(&self, measure: TurnaroundStatistic) -> Option<Estimate> {
        Estimate::from_values(
            &self.runs[measure as usize].iter().flatten().copied().collect::<Vec<_>>(),
        )
    }

    /// Returns the mean of this lane's `measure` minus that of `other`, paired by seed.
    pub fn paired_difference(
        &self,
        other: &Self,
        measure: TurnaroundStatistic,
    ) -> Option<Estimate> {
        let pairs = self.runs[measure as usize].iter().zip(&other.runs[measure as usize]);
        Estimate::from_values(
            &pairs.filter_map(|(left, right)| Some((*left)? - (*right)?)).collect::<Vec<_>>(),
        )
    }
}

impl Curves {
    /// Returns whether the curves show the latency of requests instead of the turnaround of tasks.
    #[doc(hidden)]
    pub fn has_clients(&self) -> bool {
        self.points.iter().flat_map(|point| &point.lanes).any(|lane| lane.has_clients)
    }

    /// Returns the loads at which `lane` meets the goals, or `None` if there is no goal or no load.
    #[doc(hidden)]
    pub fn passing_loads(&self, lane: usize) -> Option<PassingLoads> {
        let mut passing = Vec::new();
        let mut first_miss = None;
        for point in &self.points {
            if point.lanes.get(lane)?.passing_seed_count? == self.seeds {
                passing.push(point.rho);
            } else {
                first_miss.get_or_insert(point.rho);
            }
        }

        match (passing.last(), first_miss) {
            (None, None) => None,
            (None, Some(_)) => Some(PassingLoads::None),
            (Some(_), None) => Some(PassingLoads::All),
            (Some(&last), Some(next)) if last < next => Some(PassingLoads::UpTo { last, next }),
            (Some(_), Some(_)) => Some(PassingLoads::Only(passing)),
        }
    }

    /// Returns the best lane at each load. A tie goes to the lane that stays best longest, so that
    /// the winner changes as seldom as possible. A lane with a shortfall cannot win. The entry is
    /// `None` if no eligible lane completed a task.
    pub fn winners(&self, measure: TurnaroundStatistic) -> Vec<Option<usize>> {
        let best_lanes = |point: &LoadPoint| {
            let values: Vec<_> = point
                .eligible_lanes()
                .into_iter()
                .map(|lane_results| Some(lane_results?.estimate(measure)?.mean))
                .collect();
            let min = values.iter().flatten().copied().fold(f64::INFINITY, f64::min);
            (0..values.len()).filter(|lane| values[*lane] == Some(min)).collect::<Vec<_>>()
        };
        let mut rest: Vec<_> = self.points.iter().map(best_lanes).collect();
        let mut winners = Vec::new();
        while !rest.is_empty() {
            // Count for how many consecutive loads each of the currently best lanes stays among the
            // best.
            let streak = |lane: &usize| rest.iter().take_while(|best| best.contains(lane)).count();
            let longest = rest[0].iter().map(|lane| (streak(lane), std::cmp::Reverse(*lane))).max();
            let (loads, lane) = longest.map_or((1, None), |(loads, lane)| (loads, Some(lane.0)));
            winners.extend(std::iter::repeat_n(lane, loads));
            rest.drain(..loads);
        }
        winners
    }

    /// Returns the winner at each load where it is significantly better than every other lane that
    /// may win. A single seed cannot show significance, so then any lead counts, but no tie.
    pub fn significant_winners(&self, measure: TurnaroundStatistic) -> Vec<Option<usize>> {
        let is_significant = |point: &LoadPoint, winner: usize| {
            let others =
                point.eligible_lanes().into_iter().enumerate().filter(|(lane, _)| *lane != winner);
            let mut differences = others
                .filter_map(|(_, lane)| lane?.paired_difference(&point.lanes[winner], measure));
            differences.all(|difference| {
                if self.seeds == 1 { difference.mean > 0.0 } else { difference.is_significant() }
            })
        };
        let winners = self.points.iter().zip(self.winners(measure));
        winners
            .map(|(point, winner)| winner.filter(|winner| is_significant(point, *winner)))
            .collect()
    }

    /// Returns the loads at which `lane` leaves too much work undone, each with the lane's work
    /// counts.
    pub fn shortfalls(&self, lane: usize) -> Vec<(f64, WorkCounts)> {
        self.points
            .iter()
            .filter_map(|point| Some((point.rho, (*point.shortfalls().get(lane)?)?)))
            .collect()
    }

    /// Returns whether the winner at every load leads significantly.
    pub fn are_winners_significant(&self, measure: TurnaroundStatistic) -> bool {
        self.significant_winners(measure) == self.winners(measure)
    }

    /// Returns the loads at which the winner changes, by linear interpolation between adjacent
    /// loads. If it changes because one of the two lanes has a shortfall, interpolation is
    /// meaningless and the higher load is used.
    pub fn crossings(&self, measure: TurnaroundStatistic) -> Vec<Crossing> {
        let winners = self.winners(measure);
        let pairs = self.points.windows(2).zip(winners.windows(2));
        let crossing = |(points, winners): (&[LoadPoint], &[Option<usize>])| {
            let [before, after] = [&points[0], &points[1]];
            let from = winners[0]?;
            let to = winners[1]?;
            if from != to
                && (after.shortfalls()[from].is_some() || before.shortfalls()[to].is_some())
            {
                return Some(Crossing {
                    rho: after.rho,
                    between: [before.rho, after.rho],
                    from,
                    to,
                    clear: true,
                });
            }

            // The new winner's value minus the old winner's, which falls from at least 0 to
            // below 0.
            let gap_at =
                |point: &LoadPoint| point.lanes[to].paired_difference(&point.lanes[from], measure);
            let gap_before = gap_at(before)?;
            let gap_after = gap_at(after)?;
            if from == to || gap_before.mean < 0.0 || gap_after.mean >= 0.0 {
                return None;
            }

            let fraction = gap_before.mean / (gap_before.mean - gap_after.mean);
            Some(Crossing {
                rho: before.rho + (after.rho - before.rho) * fraction,
                between: [before.rho, after.rho],
                from,
                to,
                clear: gap_before.is_significant() && gap_after.is_significant(),
            })
        };
        pairs.filter_map(crossing).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds curves for one seed from each lane's means at the loads 0.1, 0.2, ...
    fn curves(lanes: &[&[f64]]) -> Curves {
        let point = |index: usize| LoadPoint {
            rho: (index + 1) as f64 / 10.0,
            lanes: lanes
                .iter()
                .map(|lane| LaneAtLoad {
                    completed: 1.0,
                    runs: [vec![Some(lane[index])], vec![None]],
                    ..LaneAtLoad::default()
                })
                .collect(),
        };
        Curves {
            lanes: vec![String::new(); lanes.len()],
            seeds: 1,
            points: (0..lanes[0].len()).map(point).collect(),
        }
    }

    fn crossings(lanes: &[&[f64]]) -> Vec<(f64, usize, usize)> {
        let crossings = curves(lanes).crossings(TurnaroundStatistic::Mean).into_iter();
        crossings
            .map(|crossing| ((crossing.rho * 1e6).round() / 1e6, crossing.from, crossing.to))
            .collect()
    }

    #[test]
    fn the_winner_changes_where_the_lines_cross() {
        assert_eq!(crossings(&[&[1.0, 2.0, 3.0], &[2.0, 2.2, 2.4]]), [(0.225, 0, 1)]);
        assert_eq!(crossings(&[&[1.0, 2.0, 3.0], &[2.0, 2.5, 3.5]]), []);
        assert_eq!(crossings(&[&[1.0, 3.0, 1.0], &[2.0, 2.0, 2.0]]), [(0.15, 0, 1), (0.25, 1, 0)]);
    }

    #[test]
    fn a_tie_changes_no_winner() {
        assert_eq!(crossings(&[&[1.0, 2.0, 2.0], &[2.0, 2.0, 3.0]]), []);
        assert_eq!(crossings(&[&[1.0, 2.0, 3.0], &[2.0, 2.0, 2.0]]), [(0.2, 0, 1)]);
        assert_eq!(crossings(&[&[1.0, 2.0, 3.0], &[1.0, 1.0, 2.0]]), []);
        assert_eq!(
            curves(&[&[1.0, 1.0], &[1.0, 1.0]]).winners(TurnaroundStatistic::Mean),
            [Some(0), Some(0)]
        );
        assert_eq!(curves(&[&[1.0], &[1.0]]).winners(TurnaroundStatistic::P99), [None]);
    }

    #[test]
    fn a_tie_with_one_seed_has_no_clear_winner_in_either_order() {
        let winners = |lanes| curves(lanes).significant_winners(TurnaroundStatistic::Mean);
        assert_eq!(winners(&[&[1.0, 2.0], &[1.0, 3.0]]), [None, Some(0)]);
        assert_eq!(winners(&[&[1.0, 3.0], &[1.0, 2.0]]), [None, Some(1)]);
    }

    #[test]
    fn insignificant_lead_gives_no_clear_winner() {
        let lane_results = |runs: [f64; 3]| LaneAtLoad {
            completed: 1.0,
            runs: [runs.map(Some).to_vec(), Vec::new()],
            ..LaneAtLoad::default()
        };
        let point = |rho, other| LoadPoint {
            rho,
            lanes: vec![lane_results([1.0, 5.0, 9.0]), lane_results(other)],
        };
        // The second lane is 0.1 slower with every seed at the first load, but only on average at
        // the second.
        let points = vec![point(0.1, [1.1, 5.1, 9.1]), point(0.2, [2.1, 4.1, 9.1])];
        let curves = Curves { lanes: vec![String::new(); 2], seeds: 3, points };
        assert_eq!(curves.winners(TurnaroundStatistic::Mean), [Some(0), Some(0)]);
        assert_eq!(curves.significant_winners(TurnaroundStatistic::Mean), [Some(0), None]);
        assert!(!curves.are_winners_significant(TurnaroundStatistic::Mean));
    }

    #[test]
    fn a_lane_that_completes_nothing_under_one_seed_does_not_win() {
        let lane_results = |means: [Option<f64>; 2]| LaneAtLoad {
            runs: [means.to_vec(), Vec::new()],
            ..LaneAtLoad::default()
        };
        let points = vec![LoadPoint {
            rho: 0.5,
            lanes: vec![lane_results([Some(1.0), None]), lane_results([Some(2.0), Some(9.0)])],
        }];
        let curves = Curves { lanes: vec![String::new(); 2], seeds: 2, points };
        assert_eq!(curves.winners(TurnaroundStatistic::Mean), [Some(1)]);
    }
}
