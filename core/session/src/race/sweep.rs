//! A sweep: the same race at rising load, and where the winner changes.
//!
//! The arrivals of all lanes are scaled by the same factor, so that the first lane's nodes have the load ρ
//! ([`super::load`]), and the same draws serve every load. A run that ends at a time leaves more tasks undone the higher
//! the load is; one that ends with its tasks waits for all of them.

use super::estimate::Estimate;
use super::gaps::Gaps;
use super::heat::progress_of;
use super::load::{load, scale_arrivals};
use super::setting::{self, LaneConfig, Refused, Setting};
use super::work::{Work, shortfalls};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;
use switchyard_base::clock::Time;
use switchyard_scenario::{Problem, RunConfig, Scenario};
use switchyard_world::world::World;

/// The default number of loads in a sweep.
pub const POINTS: usize = 18;
/// The most loads of a sweep.
const POINTS_MAX: usize = 200;
/// The loads that make sense: beyond 1 queues grow as long as the run goes on.
const LOADS: RangeInclusive<f64> = 0.001..=10.0;

/// What lanes are compared by in a sweep. Both are of the turnaround, in seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Measure {
    /// Its mean.
    Mean,
    /// The smallest value that 99 of 100 tasks do not exceed.
    P99,
}

/// Every measure.
pub const MEASURES: [Measure; 2] = [Measure::Mean, Measure::P99];

impl Measure {
    /// How files spell it.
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
    /// How many seeds each value is a mean over.
    pub seeds: u32,
    /// By load, ascending.
    pub points: Vec<Point>,
}

/// All lanes at one load.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point {
    /// The load ρ.
    pub rho: f64,
    /// By lane.
    pub lanes: Vec<Cell>,
}

/// One lane at one load.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Cell {
    /// Tasks done, the mean over the seeds.
    pub completed: f64,
    /// By measure and by seed, seconds; no seed in which no task was done.
    runs: [Vec<Option<f64>>; 2],
    /// By seed.
    #[serde(default)]
    work: Vec<Work>,
}

/// Where the winner changes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Crossing {
    /// The load ρ, interpolated between two loads of the sweep.
    pub rho: f64,
    /// These two.
    pub between: [f64; 2],
    /// The lane that is best before.
    pub from: usize,
    /// The lane that is best after.
    pub to: usize,
    /// True when at both loads the difference of the two lanes, seed by seed, is no accident.
    pub clear: bool,
}

/// A sweep that goes on when it is told to.
pub struct Sweep {
    lanes: Vec<LaneConfig>,
    /// The first lane's load as its scenario is written.
    base_load: f64,
    rhos: Vec<f64>,
    curves: Curves,
    /// The number of the run that goes on: by load, then by seed, then by lane.
    run: usize,
    world: Option<World>,
}

/// What came of a run: tasks done, every measure, and its work.
type Outcome = (u64, [Option<f64>; 2], Work);

/// Reads `0.1..0.95`, `0.1..0.95/10` for so many loads with both ends, or `0.5,0.8,0.9`.
///
/// # Errors
/// What was expected, in words.
pub fn loads(text: &str) -> Result<Vec<f64>, String> {
    let wrong = || {
        format!(
            "{:?}: expected loads such as 0.1..0.95, 0.1..0.95/10 or 0.5,0.8,0.9",
            switchyard_base::hint::short(text)
        )
    };
    let number = |text: &str| text.trim().parse::<f64>().map_err(|_| wrong());
    let Some((low, high)) = text.split_once("..") else {
        let rhos = text.split(',').map(number).collect::<Result<Vec<_>, _>>()?;
        return check(rhos).map_err(|refused| refused.problem.message);
    };
    let (high, count) = match high.split_once('/') {
        Some((high, count)) => (high, count.trim().parse::<usize>().map_err(|_| wrong())?),
        None => (high, POINTS),
    };
    loads_between(number(low)?, number(high)?, count)
}

/// So many loads, both ends included.
///
/// # Errors
/// What was expected, in words.
pub fn loads_between(low: f64, high: f64, count: usize) -> Result<Vec<f64>, String> {
    if low >= high || !(2..=POINTS_MAX).contains(&count) {
        return Err(format!("expected a smaller load before a larger one, and 2 to {POINTS_MAX} of them"));
    }
    let at = |place: usize| low + (high - low) * place as f64 / (count - 1) as f64;
    // Ten thousandths are enough for a load, and look like what a person would write.
    let rounded = |rho: f64| (rho * 1e4 + 0.5) as u64 as f64 / 1e4;
    check((0..count).map(at).map(rounded).collect()).map_err(|refused| refused.problem.message)
}

fn check(rhos: Vec<f64>) -> Result<Vec<f64>, Refused> {
    let low = LOADS.start();
    let high = LOADS.end();
    if rhos.is_empty() || rhos.len() > POINTS_MAX {
        Err(Refused::all(format!("a sweep has 1 to {POINTS_MAX} loads, not {}", rhos.len())))
    } else if !rhos.iter().all(|rho| LOADS.contains(rho)) {
        Err(Refused::all(format!("loads lie between {low} and {high}, and are best below 1")))
    } else if !rhos.is_sorted_by(|a, b| a < b) {
        Err(Refused::all("loads go up, each once"))
    } else {
        Ok(rhos)
    }
}

impl Sweep {
    /// A sweep at its start: a run for each load, seed and lane.
    ///
    /// # Errors
    /// As for [`super::Race::new`], and when a scenario has no load that could be changed.
    pub fn new(base: &Scenario, settings: &[Setting], rhos: Vec<f64>, seeds: u32) -> Result<Self, Refused> {
        Self::from_config(&base.clone().into(), settings, rhos, seeds)
    }

    /// The same for all that a scenario file can say.
    ///
    /// # Errors
    /// As for [`Sweep::new`].
    pub fn from_config(base: &RunConfig, settings: &[Setting], rhos: Vec<f64>, seeds: u32) -> Result<Self, Refused> {
        setting::check_seeds(seeds)?;
        let lanes = setting::lane_configs(base, settings)?;
        let base_load = load(&lanes[0].config.scenario).map_err(|problem| Refused { lane: String::new(), problem })?;
        let rhos = check(rhos)?;
        let names = lanes.iter().map(|lane| lane.setting.name.clone()).collect();
        let curves = Curves { lanes: names, seeds, points: Vec::new() };
        let world = Some(world(&lanes, base_load, &rhos, seeds, 0)?);
        Ok(Self { lanes, base_load, rhos, curves, run: 0, world })
    }

    /// Goes on for about so many steps; true when the sweep is over.
    ///
    /// # Errors
    /// When a lane cannot be run at some load.
    pub fn advance(&mut self, steps: u64) -> Result<bool, Refused> {
        let Some(current) = &mut self.world else { return Ok(true) };
        if current.run_some(Time::NEVER, steps.max(1), &mut ()) {
            let outcome = outcome(current, &self.lanes[self.run % self.lanes.len()])?;
            self.record_outcome(outcome);
            let Self { lanes, base_load, rhos, curves, run, .. } = self;
            let more = *run < rhos.len() * curves.seeds as usize * lanes.len();
            self.world = more.then(|| world(lanes, *base_load, rhos, curves.seeds, *run)).transpose()?;
        }
        Ok(self.world.is_none())
    }

    /// The whole sweep from its start, with its runs on all cores; `tell` hears how much is over, 0 to 1. The curves are those
    /// that [`Sweep::advance`] leads to.
    ///
    /// # Errors
    /// As for [`Sweep::advance`].
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(mut self, tell: &(dyn Fn(f64) + Sync)) -> Result<Curves, Refused> {
        let lanes = &self.lanes;
        let own = self.base_load;
        let rhos = &self.rhos;
        let seeds = self.curves.seeds;
        let one = |run: usize, tell: &dyn Fn(f64)| {
            let mut world = world(lanes, own, rhos, seeds, run)?;
            while !world.run_some(Time::NEVER, super::PROGRESS_STEPS, &mut ()) {
                tell(progress_of(&world, &lanes[run % lanes.len()].config.scenario));
            }
            outcome(&world, &lanes[run % lanes.len()])
        };
        let outcomes = super::parallel::run_all(rhos.len() * seeds as usize * lanes.len(), one, tell)?;
        self.run = 0;
        self.curves.points.clear();
        outcomes.into_iter().for_each(|outcome| self.record_outcome(outcome));
        Ok(self.curves())
    }

    /// How much of the sweep is over, 0 to 1.
    pub fn progress(&self) -> f64 {
        let lane = &self.lanes[self.run % self.lanes.len()];
        let current = self.world.as_ref().map_or(0.0, |world| progress_of(world, &lane.config.scenario));
        (self.run as f64 + current) / (self.rhos.len() * self.curves.seeds as usize * self.lanes.len()) as f64
    }

    /// What is known so far: the loads that are done.
    pub fn curves(&self) -> Curves {
        let done = self.run / (self.curves.seeds as usize * self.lanes.len());
        Curves { points: self.curves.points[..done].to_vec(), ..self.curves.clone() }
    }

    /// Notes what came of a run, and goes on to the next.
    fn record_outcome(&mut self, (completed, values, work): Outcome) {
        let lane = self.run % self.lanes.len();
        let load = self.run / (self.curves.seeds as usize * self.lanes.len());
        if self.curves.points.len() == load {
            self.curves.points.push(Point { rho: self.rhos[load], lanes: vec![Cell::default(); self.lanes.len()] });
        }
        let cell = &mut self.curves.points[load].lanes[lane];
        cell.completed += completed as f64 / f64::from(self.curves.seeds);
        cell.work.push(work);
        for (runs, value) in cell.runs.iter_mut().zip(values) {
            runs.push(value);
        }
        self.run += 1;
    }
}

/// The world of a run of a sweep, at its start. `own` is the load of the first lane as its scenario is written.
fn world(lanes: &[LaneConfig], own: f64, rhos: &[f64], seeds: u32, run: usize) -> Result<World, Refused> {
    let lane = &lanes[run % lanes.len()];
    let run = run / lanes.len();
    let seed = run % seeds as usize;
    let rho = rhos[run / seeds as usize];
    let at_rho = |problem: Problem| {
        Refused::of(lane, Problem { message: format!("at load {rho}: {}", problem.message), ..problem })
    };
    let mut scenario = scale_arrivals(&lane.config.scenario, rho / own).map_err(at_rho)?;
    scenario.seed = scenario.seed.wrapping_add(seed as u64);
    World::from_config(&lane.config.with_scenario(scenario)).map_err(at_rho)
}

fn outcome(world: &World, lane: &LaneConfig) -> Result<Outcome, Refused> {
    world.check_scripts().map_err(|problem| Refused::of(lane, problem))?;
    let metrics = world.metrics();
    let tally = world.tally();
    let done = |value: f64| (metrics.all.tasks > 0).then_some(value);
    let turnaround = metrics.all.turnaround;
    let work = Work::at_end(&metrics, &tally, lane.config.scenario.until);
    Ok((tally.completed, [done(turnaround.mean), done(turnaround.p99)], work))
}

impl Point {
    /// For each lane, its work if it falls short at this load: see [`shortfalls`].
    pub fn shortfalls(&self) -> Vec<Option<Work>> {
        shortfalls(&self.lanes.iter().map(|cell| Work::mean(&cell.work)).collect::<Vec<_>>())
    }

    /// The lanes that may win; `None` for those that fall short or have [`Gaps`].
    fn rivals(&self) -> Vec<Option<&Cell>> {
        let means: Vec<_> = self.lanes.iter().map(|cell| cell.runs[Measure::Mean as usize].clone()).collect();
        let lanes = self.lanes.iter().zip(self.shortfalls()).zip(Gaps::by_setting("turnaround_mean", &means));
        lanes.map(|((cell, shortfall), gaps)| (shortfall.is_none() && gaps.is_empty()).then_some(cell)).collect()
    }
}

impl Cell {
    /// A measure over the seeds; `None` when no task was done.
    pub fn estimate(&self, measure: Measure) -> Option<Estimate> {
        Estimate::of(&self.runs[measure as usize].iter().flatten().copied().collect::<Vec<_>>())
    }

    /// This lane less another, seed by seed.
    pub fn less(&self, other: &Self, measure: Measure) -> Option<Estimate> {
        let pairs = self.runs[measure as usize].iter().zip(&other.runs[measure as usize]);
        Estimate::of(&pairs.filter_map(|(mine, theirs)| Some((*mine)? - (*theirs)?)).collect::<Vec<_>>())
    }
}

impl Curves {
    /// The lane that is best at each load. Among equally good ones it is the one that stays best longest, so that the winner
    /// changes as seldom as it can. A lane that falls short is not best. `None` where no other has done a task.
    pub fn winners(&self, measure: Measure) -> Vec<Option<usize>> {
        let least = |point: &Point| {
            let values: Vec<_> = point.rivals().into_iter().map(|cell| Some(cell?.estimate(measure)?.mean)).collect();
            let least = values.iter().flatten().copied().fold(f64::INFINITY, f64::min);
            (0..values.len()).filter(|lane| values[*lane] == Some(least)).collect::<Vec<_>>()
        };
        let mut rest: Vec<_> = self.points.iter().map(least).collect();
        let mut winners = Vec::new();
        while !rest.is_empty() {
            // How far each of the best of the first load stays one of the best.
            let stays = |lane: &usize| rest.iter().take_while(|best| best.contains(lane)).count();
            let first = rest[0].iter().map(|lane| (stays(lane), std::cmp::Reverse(*lane))).max();
            let (loads, lane) = first.map_or((1, None), |(loads, lane)| (loads, Some(lane.0)));
            winners.extend(std::iter::repeat_n(lane, loads));
            rest.drain(..loads);
        }
        winners
    }

    /// The winner at each load where it is significantly better than each other lane. One seed cannot show significance, and
    /// its winners all count.
    pub fn clear_winners(&self, measure: Measure) -> Vec<Option<usize>> {
        let is_clear = |point: &Point, winner: usize| {
            let others = point.rivals().into_iter().enumerate().filter(|(lane, _)| *lane != winner);
            let mut less = others.filter_map(|(_, lane)| lane?.less(&point.lanes[winner], measure));
            self.seeds == 1 || less.all(|less| less.is_clear())
        };
        let winners = self.points.iter().zip(self.winners(measure));
        winners.map(|(point, winner)| winner.filter(|winner| is_clear(point, *winner))).collect()
    }

    /// The loads at which a lane falls short, each with its work there.
    pub fn shortfalls(&self, lane: usize) -> Vec<(f64, Work)> {
        self.points.iter().filter_map(|point| Some((point.rho, (*point.shortfalls().get(lane)?)?))).collect()
    }

    /// Whether the winner at every load is clear.
    pub fn are_clear(&self, measure: Measure) -> bool {
        self.clear_winners(measure) == self.winners(measure)
    }

    /// Where the winner changes, each on the straight lines between two loads. Where it changes because one of the two lanes
    /// falls short, the lines say nothing, and the change is at the higher load.
    pub fn crossings(&self, measure: Measure) -> Vec<Crossing> {
        let winners = self.winners(measure);
        let pairs = self.points.windows(2).zip(winners.windows(2));
        let crossing = |(points, winners): (&[Point], &[Option<usize>])| {
            let [before, after] = [&points[0], &points[1]];
            let from = winners[0]?;
            let to = winners[1]?;
            if from != to && (after.shortfalls()[from].is_some() || before.shortfalls()[to].is_some()) {
                return Some(Crossing { rho: after.rho, between: [before.rho, after.rho], from, to, clear: true });
            }
            // How far the later winner lies above the earlier one: falling from 0 or more to below 0.
            let ahead = |point: &Point| point.lanes[to].less(&point.lanes[from], measure);
            let high = ahead(before)?;
            let low = ahead(after)?;
            if from == to || high.mean < 0.0 || low.mean >= 0.0 {
                return None;
            }
            let share = high.mean / (high.mean - low.mean);
            Some(Crossing {
                rho: before.rho + (after.rho - before.rho) * share,
                between: [before.rho, after.rho],
                from,
                to,
                clear: high.is_clear() && low.is_clear(),
            })
        };
        pairs.filter_map(crossing).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Curves of one seed: the means of each lane at the loads 0.1, 0.2, ...
    fn curves(lanes: &[&[f64]]) -> Curves {
        let point = |place: usize| Point {
            rho: (place + 1) as f64 / 10.0,
            lanes: lanes
                .iter()
                .map(|lane| Cell { completed: 1.0, runs: [vec![Some(lane[place])], vec![None]], work: Vec::new() })
                .collect(),
        };
        Curves { lanes: vec![String::new(); lanes.len()], seeds: 1, points: (0..lanes[0].len()).map(point).collect() }
    }

    fn crossings(lanes: &[&[f64]]) -> Vec<(f64, usize, usize)> {
        let crossings = curves(lanes).crossings(Measure::Mean).into_iter();
        crossings.map(|crossing| ((crossing.rho * 1e6).round() / 1e6, crossing.from, crossing.to)).collect()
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
        assert_eq!(curves(&[&[1.0, 1.0], &[1.0, 1.0]]).winners(Measure::Mean), [Some(0), Some(0)]);
        assert_eq!(curves(&[&[1.0], &[1.0]]).winners(Measure::P99), [None]);
    }

    #[test]
    fn no_lane_wins_within_chance() {
        let cell =
            |runs: [f64; 3]| Cell { completed: 1.0, runs: [runs.map(Some).to_vec(), Vec::new()], work: Vec::new() };
        let point = |rho, other| Point { rho, lanes: vec![cell([1.0, 5.0, 9.0]), cell(other)] };
        // The second lane is later by 0.1 under each seed, and then by 0.1 in the mean only.
        let points = vec![point(0.1, [1.1, 5.1, 9.1]), point(0.2, [2.1, 4.1, 9.1])];
        let curves = Curves { lanes: vec![String::new(); 2], seeds: 3, points };
        assert_eq!(curves.winners(Measure::Mean), [Some(0), Some(0)]);
        assert_eq!(curves.clear_winners(Measure::Mean), [Some(0), None]);
        assert!(!curves.are_clear(Measure::Mean));
    }

    #[test]
    fn a_lane_that_completes_nothing_under_one_seed_does_not_win() {
        let cell = |means: [Option<f64>; 2]| Cell { runs: [means.to_vec(), Vec::new()], ..Cell::default() };
        let points = vec![Point { rho: 0.5, lanes: vec![cell([Some(1.0), None]), cell([Some(2.0), Some(9.0)])] }];
        let curves = Curves { lanes: vec![String::new(); 2], seeds: 2, points };
        assert_eq!(curves.winners(Measure::Mean), [Some(1)]);
    }

    #[test]
    fn loads_are_a_range_or_a_list() {
        assert_eq!(loads("0.1..0.5/5").unwrap(), [0.1, 0.2, 0.3, 0.4, 0.5]);
        assert_eq!(loads(" 0.5, 0.8 ").unwrap(), [0.5, 0.8]);
        let many = loads("0.1..0.95").unwrap();
        assert_eq!(many.len(), POINTS);
        assert_eq!(many[1], 0.15);
        assert_eq!(many[17], 0.95);
        for (text, word) in [
            ("", "expected loads"),
            ("a..b", "expected loads"),
            ("0.5..0.1", "smaller load before"),
            ("0.1..0.9/1", "2 to 200"),
            ("0.1..0.9/999", "2 to 200"),
            ("0..0.9", "between 0.001 and 10"),
            ("0.1,NaN", "between"),
            ("0.5,0.5", "go up"),
        ] {
            assert!(loads(text).is_err_and(|said| said.contains(word)), "{text}: {:?}", loads(text));
        }
    }
}
