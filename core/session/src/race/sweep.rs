//! Load sweeps. A sweep repeats a race, which compares lanes (competing settings) on the same
//! tasks, at rising load, and finds where the best lane changes.
//!
//! The arrivals of all lanes are scaled by the same factor, so that the first lane's nodes have the
//! load ρ ([`super::load`]). Every load uses the same random draws. A run with a fixed end time
//! leaves more tasks undone at higher loads; a run without one waits for all of its tasks.

use super::estimate::Estimate;
use super::load::{offered_load, scale_arrivals};
use super::seed_run::progress_of;
use super::setting::{self, LaneConfig, RaceError, Setting};
use super::unusable_seeds::UnusableSeeds;
use super::work::{WorkCounts, shortfalls};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;
use switchyard_base::clock::Time;
use switchyard_scenario::{Problem, RunConfig, Scenario};
use switchyard_text::{localise, phrase};
use switchyard_world::world::World;

/// The default number of loads in a sweep.
pub const DEFAULT_LOAD_COUNT: usize = 18;

/// The older name of [`DEFAULT_LOAD_COUNT`].
pub use self::DEFAULT_LOAD_COUNT as POINTS;
/// The maximum number of loads in a sweep.
const POINTS_MAX: usize = 200;
/// The accepted range of loads. Above 1, queues grow for as long as the run lasts.
const LOADS: RangeInclusive<f64> = 0.001..=10.0;

/// The statistic of turnaround time, in seconds, by which a sweep compares lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TurnaroundStatistic {
    /// The mean turnaround time.
    Mean,
    /// The 99th percentile of turnaround time.
    P99,
}

/// The older name of [`TurnaroundStatistic`].
pub use self::TurnaroundStatistic as Measure;

/// All statistics by which a sweep compares lanes.
pub const TURNAROUND_STATISTICS: [TurnaroundStatistic; 2] =
    [TurnaroundStatistic::Mean, TurnaroundStatistic::P99];

/// The older name of [`TURNAROUND_STATISTICS`].
pub use self::TURNAROUND_STATISTICS as MEASURES;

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

/// The older name of [`LoadPoint`].
pub use self::LoadPoint as Point;

/// The results of one lane at one load.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LaneAtLoad {
    /// The number of completed tasks, averaged over the seeds.
    pub completed: f64,
    /// The values in seconds, indexed by `TurnaroundStatistic` and then by seed. A seed in which no
    /// task was completed has `None`.
    runs: [Vec<Option<f64>>; 2],
    /// The offered and unfinished work with each seed.
    #[serde(default)]
    work: Vec<WorkCounts>,
}

/// The older name of [`LaneAtLoad`].
pub use self::LaneAtLoad as Cell;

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

/// A load sweep that the caller advances incrementally.
pub struct Sweep {
    lanes: Vec<LaneConfig>,
    /// The first lane's load before scaling.
    base_load: f64,
    /// The loads ρ to run, in ascending order.
    rhos: Vec<f64>,
    curves: Curves,
    /// The index of the current run. Runs are ordered by load, then seed, then lane.
    run: usize,
    /// The simulation of the current run, or `None` once the sweep is finished.
    world: Option<World>,
}

/// The result of one run: the number of completed tasks, the value of each `TurnaroundStatistic`,
/// and the work counts.
type Outcome = (u64, [Option<f64>; 2], WorkCounts);

/// Parses loads from a range (`0.1..0.95`), a range with a count that includes both ends
/// (`0.1..0.95/10`), or a list (`0.5,0.8,0.9`).
///
/// # Errors
/// Returns an error if `text` is malformed or the loads are invalid. The message describes what was
/// expected.
pub fn parse_loads(text: &str) -> Result<Vec<f64>, String> {
    let syntax_error = || {
        localise!(
            "{:?}: expected loads such as 0.1..0.95, 0.1..0.95/10 or 0.5,0.8,0.9",
            "“{}”：应为负载，如 0.1..0.95、0.1..0.95/10 或 0.5,0.8,0.9",
            switchyard_base::hint::truncate_for_message(text)
        )
    };
    let number = |text: &str| text.trim().parse::<f64>().map_err(|_| syntax_error());
    let Some((low, high)) = text.split_once("..") else {
        let rhos = text.split(',').map(number).collect::<Result<Vec<_>, _>>()?;
        return check_loads(rhos).map_err(|error| error.problem.message);
    };
    let (high, count) = match high.split_once('/') {
        Some((high, count)) => (high, count.trim().parse::<usize>().map_err(|_| syntax_error())?),
        None => (high, DEFAULT_LOAD_COUNT),
    };
    loads_between(number(low)?, number(high)?, count)
}

/// The older name of [`parse_loads`].
pub use self::parse_loads as loads;

/// Returns `count` evenly spaced loads from `low` to `high`, inclusive.
///
/// # Errors
/// Returns an error if the loads or their count are out of range or not ascending. The message
/// describes what was expected.
pub fn loads_between(low: f64, high: f64, count: usize) -> Result<Vec<f64>, String> {
    if low >= high || !(2..=POINTS_MAX).contains(&count) {
        return Err(localise!(
            "expected a smaller load before a larger one, and 2 to {POINTS_MAX} of them",
            "较小的负载应在前，共 2 到 {POINTS_MAX} 个"
        ));
    }
    let load_at = |index: usize| low + (high - low) * index as f64 / (count - 1) as f64;
    // Four decimals are precise enough for a load, and stay readable.
    let rounded = |rho: f64| (rho * 1e4 + 0.5) as u64 as f64 / 1e4;
    check_loads((0..count).map(load_at).map(rounded).collect())
        .map_err(|error| error.problem.message)
}

fn check_loads(rhos: Vec<f64>) -> Result<Vec<f64>, RaceError> {
    let low = LOADS.start();
    let high = LOADS.end();
    if rhos.is_empty() || rhos.len() > POINTS_MAX {
        Err(RaceError::for_race(localise!(
            "a sweep has 1 to {POINTS_MAX} loads, not {}",
            "一次扫描有 1 到 {POINTS_MAX} 个负载，而不是 {} 个",
            rhos.len()
        )))
    } else if !rhos.iter().all(|rho| LOADS.contains(rho)) {
        Err(RaceError::for_race(localise!(
            "loads lie between {low} and {high}, and are best below 1",
            "负载应在 {low} 到 {high} 之间，最好小于 1"
        )))
    } else if !rhos.is_sorted_by(|a, b| a < b) {
        Err(RaceError::for_race(phrase!("loads go up, each once", "负载应从小到大，不能重复")))
    } else {
        Ok(rhos)
    }
}

impl Sweep {
    /// Creates a sweep with a run for each load, seed and lane.
    ///
    /// # Errors
    /// Returns an error if [`super::Race::new`] would, or if the scenario's load cannot be scaled.
    pub fn new(
        base: &Scenario,
        settings: &[Setting],
        rhos: Vec<f64>,
        seeds: u32,
    ) -> Result<Self, RaceError> {
        Self::from_config(&base.clone().into(), settings, rhos, seeds)
    }

    /// Creates a sweep from a `RunConfig`, including the scenario keys added after 0.1.0.
    ///
    /// # Errors
    /// Returns an error if the lanes, loads or seeds are invalid, as for [`Sweep::new`].
    pub fn from_config(
        base: &RunConfig,
        settings: &[Setting],
        rhos: Vec<f64>,
        seeds: u32,
    ) -> Result<Self, RaceError> {
        setting::check_seeds(seeds)?;
        let lanes = setting::lane_configs(base, settings)?;
        let base_load = offered_load(&lanes[0].config.scenario)
            .map_err(|problem| RaceError { lane: String::new(), problem })?;
        let rhos = check_loads(rhos)?;
        let names = lanes.iter().map(|lane| lane.setting.name.clone()).collect();
        let curves = Curves { lanes: names, seeds, points: Vec::new() };
        let world = Some(create_world(&lanes, base_load, &rhos, seeds, 0)?);
        Ok(Self { lanes, base_load, rhos, curves, run: 0, world })
    }

    /// Advances by about `steps` steps, and returns whether the sweep is finished.
    ///
    /// # Errors
    /// Returns an error if a lane cannot be run at some load.
    pub fn advance(&mut self, steps: u64) -> Result<bool, RaceError> {
        let Some(current) = &mut self.world else { return Ok(true) };
        if current.run_with_step_limit(Time::NEVER, steps.max(1), &mut ()) {
            let outcome = outcome(current, &self.lanes[self.run % self.lanes.len()])?;
            self.record_outcome(outcome);
            let Self { lanes, base_load, rhos, curves, run, .. } = self;
            let has_more_runs = *run < rhos.len() * curves.seeds as usize * lanes.len();
            self.world = has_more_runs
                .then(|| create_world(lanes, *base_load, rhos, curves.seeds, *run))
                .transpose()?;
        }
        Ok(self.world.is_none())
    }

    /// Runs the whole sweep from the start on all cores, and passes the progress from 0 to 1 to
    /// `on_progress`. The curves are the same as with [`Sweep::advance`].
    ///
    /// # Errors
    /// Returns an error if a lane cannot be run at some load.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn run_to_end(mut self, on_progress: &(dyn Fn(f64) + Sync)) -> Result<Curves, RaceError> {
        let lanes = &self.lanes;
        let base_load = self.base_load;
        let rhos = &self.rhos;
        let seeds = self.curves.seeds;
        let execute_run = |run: usize, on_progress: &dyn Fn(f64)| {
            let mut world = create_world(lanes, base_load, rhos, seeds, run)?;
            while !world.run_with_step_limit(Time::NEVER, super::PROGRESS_STEPS, &mut ()) {
                on_progress(progress_of(&world, &lanes[run % lanes.len()].config.scenario));
            }
            outcome(&world, &lanes[run % lanes.len()])
        };
        let outcomes = super::parallel::run_all(
            rhos.len() * seeds as usize * lanes.len(),
            execute_run,
            on_progress,
        )?;
        self.run = 0;
        self.curves.points.clear();
        outcomes.into_iter().for_each(|outcome| self.record_outcome(outcome));
        Ok(self.curves())
    }

    /// The older name of [`Self::run_to_end`].
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(self, on_progress: &(dyn Fn(f64) + Sync)) -> Result<Curves, RaceError> {
        self.run_to_end(on_progress)
    }

    /// Returns the finished fraction of the sweep, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let lane = &self.lanes[self.run % self.lanes.len()];
        let current =
            self.world.as_ref().map_or(0.0, |world| progress_of(world, &lane.config.scenario));
        (self.run as f64 + current)
            / (self.rhos.len() * self.curves.seeds as usize * self.lanes.len()) as f64
    }

    /// Returns the curves for the loads that are finished.
    pub fn curves(&self) -> Curves {
        let done = self.run / (self.curves.seeds as usize * self.lanes.len());
        Curves { points: self.curves.points[..done].to_vec(), ..self.curves.clone() }
    }

    /// Records the result of the current run and moves to the next.
    fn record_outcome(&mut self, (completed, values, work): Outcome) {
        let lane = self.run % self.lanes.len();
        let load = self.run / (self.curves.seeds as usize * self.lanes.len());
        if self.curves.points.len() == load {
            self.curves.points.push(LoadPoint {
                rho: self.rhos[load],
                lanes: vec![LaneAtLoad::default(); self.lanes.len()],
            });
        }
        let lane_results = &mut self.curves.points[load].lanes[lane];
        lane_results.completed += completed as f64 / f64::from(self.curves.seeds);
        lane_results.work.push(work);
        for (runs, value) in lane_results.runs.iter_mut().zip(values) {
            runs.push(value);
        }
        self.run += 1;
    }
}

/// Creates the world for the run with index `run`. `base_load` is the first lane's load before
/// scaling.
fn create_world(
    lanes: &[LaneConfig],
    base_load: f64,
    rhos: &[f64],
    seeds: u32,
    run: usize,
) -> Result<World, RaceError> {
    let lane = &lanes[run % lanes.len()];
    let run = run / lanes.len();
    let seed = run % seeds as usize;
    let rho = rhos[run / seeds as usize];
    let at_rho = |problem: Problem| {
        RaceError::for_lane(
            lane,
            Problem {
                message: localise!("at load {rho}: {}", "负载为 {rho} 时：{}", problem.message),
                ..problem
            },
        )
    };
    let scaled = scale_arrivals(&lane.config.scenario, rho / base_load).map_err(at_rho)?;
    let mut config = lane.config.clone();
    config.scenario.seed = scaled.seed.wrapping_add(seed as u64);
    // `RunConfig::with_scenario` would assume that the workload's sources were reordered if a
    // scaled one equalled an unscaled one, so edit each in place.
    for (index, scaled_source) in scaled.workload.into_iter().enumerate() {
        config.edit_source(index, |source, _| *source = scaled_source);
    }
    World::from_config(&config).map_err(at_rho)
}

fn outcome(world: &World, lane: &LaneConfig) -> Result<Outcome, RaceError> {
    // Fail if a policy script stopped the run early.
    world.check_scripts().map_err(|problem| RaceError::for_lane(lane, problem))?;
    let metrics = world.metrics();
    let task_counts = world.tally();
    let if_completed = |value: f64| (metrics.all.tasks > 0).then_some(value);
    let turnaround = metrics.all.turnaround;
    let work = WorkCounts::at_end(&metrics, &task_counts, lane.config.scenario.until);
    Ok((task_counts.completed, [if_completed(turnaround.mean), if_completed(turnaround.p99)], work))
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

    /// The older name of [`Self::paired_difference`].
    pub fn less(&self, other: &Self, measure: TurnaroundStatistic) -> Option<Estimate> {
        self.paired_difference(other, measure)
    }
}

impl Curves {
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
    /// may win. A single seed cannot show significance, so then all winners count.
    pub fn significant_winners(&self, measure: TurnaroundStatistic) -> Vec<Option<usize>> {
        let is_significant = |point: &LoadPoint, winner: usize| {
            let others =
                point.eligible_lanes().into_iter().enumerate().filter(|(lane, _)| *lane != winner);
            let mut differences = others
                .filter_map(|(_, lane)| lane?.paired_difference(&point.lanes[winner], measure));
            self.seeds == 1 || differences.all(|difference| difference.is_significant())
        };
        let winners = self.points.iter().zip(self.winners(measure));
        winners
            .map(|(point, winner)| winner.filter(|winner| is_significant(point, *winner)))
            .collect()
    }

    /// The older name of [`Self::significant_winners`].
    pub fn clear_winners(&self, measure: TurnaroundStatistic) -> Vec<Option<usize>> {
        self.significant_winners(measure)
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

    /// The older name of [`Self::are_winners_significant`].
    pub fn are_clear(&self, measure: TurnaroundStatistic) -> bool {
        self.are_winners_significant(measure)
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
                    work: Vec::new(),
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
    fn insignificant_lead_gives_no_clear_winner() {
        let lane_results = |runs: [f64; 3]| LaneAtLoad {
            completed: 1.0,
            runs: [runs.map(Some).to_vec(), Vec::new()],
            work: Vec::new(),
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

    #[test]
    fn loads_are_a_range_or_a_list() {
        assert_eq!(parse_loads("0.1..0.5/5").unwrap(), [0.1, 0.2, 0.3, 0.4, 0.5]);
        assert_eq!(parse_loads(" 0.5, 0.8 ").unwrap(), [0.5, 0.8]);
        let many = parse_loads("0.1..0.95").unwrap();
        assert_eq!(many.len(), DEFAULT_LOAD_COUNT);
        assert_eq!(many[1], 0.15);
        assert_eq!(many[17], 0.95);
        for (text, expected) in [
            ("", "expected loads"),
            ("a..b", "expected loads"),
            ("0.5..0.1", "smaller load before"),
            ("0.1..0.9/1", "2 to 200"),
            ("0.1..0.9/999", "2 to 200"),
            ("0..0.9", "between 0.001 and 10"),
            ("0.1,NaN", "between"),
            ("0.5,0.5", "go up"),
        ] {
            assert!(
                parse_loads(text).is_err_and(|message| message.contains(expected)),
                "{text}: {:?}",
                parse_loads(text)
            );
        }
    }
}
