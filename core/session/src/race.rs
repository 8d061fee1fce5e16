//! A race: the same tasks under 2 to 6 settings, run in lockstep, with the results side by side.
//!
//! The lanes of a race differ in policies and in whatever else is set, never in their tasks. Named random streams see to
//! that (common random numbers: [`switchyard_base::rng`]), and it is checked as the tasks arrive. So a difference between two lanes
//! is their settings' doing, and the same task can be compared with itself: the spread of these differences is far smaller
//! than that of the figures (Law, Simulation Modeling and Analysis, section 11.2).
//!
//! With several seeds every figure is a mean over independent runs, with the interval that holds the true mean in 95 of 100
//! races. A lane's figures are those that [`World`] gives at the end of its run.
//!
//! A lane that leaves work undone does not win by it: see [`shortfalls`].

mod setting;
mod metric;
mod estimate;
mod percentiles;
mod work;
mod divergence;
mod pairs;
mod gaps;
mod heat;
mod table;
mod frontier;
mod load;
mod sweep;
mod fewest;
#[cfg(not(target_arch = "wasm32"))]
mod parallel;

pub use divergence::{Difference, Divergence, Move, WorkerAction};
pub use estimate::Estimate;
#[doc(hidden)]
pub use fewest::{FewestOutcome, FewestPlan, FewestSearch, FewestTrial, Findings, ValueTrials};
pub use frontier::{frontier, frontier_without};
#[doc(hidden)]
pub use gaps::Gaps;
pub use load::{at_load, load};
pub(crate) use metric::WORK_START;
pub use metric::{Better, FIGURES, Figure, Unit, best};
#[doc(hidden)]
pub use percentiles::{LanePercentiles, Percentiles};
#[doc(hidden)]
pub use setting::expand_range;
pub use setting::{
    Axis, LANES, Lane, LaneConfig, Refused, SEEDS, Setting, axis, full_path, lane_configs, lanes, of_link, of_policies,
    of_protocols, product, setting,
};
pub use sweep::{Cell, Crossing, Curves, MEASURES, Measure, POINTS, Point, Sweep, loads, loads_between};
pub use table::{FirstDifference, Paired, Row, Table};
pub use work::{Work, shortfalls};

use heat::{Heat, HeatOutcome};
use switchyard_scenario::{RunConfig, Scenario};
#[cfg(doc)]
use switchyard_world::world::World;

// The released name.
pub use self::WorkerAction as Doing;

/// Steps of a run between two words about how far it is.
#[cfg(not(target_arch = "wasm32"))]
const PROGRESS_STEPS: u64 = 20_000;

/// A race that goes on when it is told to.
///
/// ```
/// # mod switchyard { pub use {switchyard_session::race, switchyard_scenario as scenario}; }
/// use switchyard::race::{Race, axis, product};
/// use switchyard::scenario::Scenario;
///
/// let scenario = Scenario::parse("
/// version: 1
/// nodes: [{}]
/// workload: [{tasks: [{work: 24s}, {work: 3s}, {work: 3s}]}]
/// ").unwrap();
/// let settings = product(&[axis("queue=fcfs,sjf").unwrap()]).unwrap();
/// let mut race = Race::new(&scenario, &settings, 1).unwrap();
/// while !race.advance(1_000).unwrap() {}
/// let table = race.table();
/// let turnaround = [0, 1].map(|lane| table.lanes[lane].figures[2].unwrap().mean);
/// assert_eq!(turnaround, [27.0, 13.0]);
/// ```
pub struct Race {
    lanes: Vec<LaneConfig>,
    seeds: u32,
    /// What came of the seeds that are done.
    outcomes: Vec<HeatOutcome>,
    /// The seed that runs; `None` when all are done.
    heat: Option<Heat>,
}

impl Race {
    /// A race of a lane for each setting, at its start, once for each of `seeds` seeds from the scenario's own on.
    ///
    /// # Errors
    /// The first thing that is wrong: with the number of lanes or seeds, or with a lane, by its name and path.
    pub fn new(base: &Scenario, settings: &[Setting], seeds: u32) -> Result<Self, Refused> {
        Self::from_config(&base.clone().into(), settings, seeds)
    }

    /// The same for all that a scenario file can say.
    ///
    /// # Errors
    /// As for [`Race::new`].
    pub fn from_config(base: &RunConfig, settings: &[Setting], seeds: u32) -> Result<Self, Refused> {
        setting::check_seeds(seeds)?;
        let lanes = lane_configs(base, settings)?;
        let heat = Some(Heat::new(&lanes, lanes[0].config.scenario.seed)?);
        Ok(Self { lanes, seeds, outcomes: Vec::new(), heat })
    }

    /// Goes on for about so many steps of each lane; true when the race is over.
    ///
    /// # Errors
    /// When two lanes turn out not to have the same tasks, or a script stops one.
    pub fn advance(&mut self, steps: u64) -> Result<bool, Refused> {
        let Some(heat) = &mut self.heat else { return Ok(true) };
        if !heat.advance(&self.lanes, steps)? {
            return Ok(false);
        }
        self.outcomes.push(heat.outcome(&self.lanes));
        let done = self.outcomes.len() as u32;
        self.heat = if done < self.seeds {
            Some(Heat::new(&self.lanes, self.lanes[0].config.scenario.seed.wrapping_add(done.into()))?)
        } else {
            None
        };
        Ok(self.heat.is_none())
    }

    /// The whole race from its start, with its seeds on all cores; `tell` hears how much is over, 0 to 1. The table is the one
    /// that [`Race::advance`] leads to.
    ///
    /// # Errors
    /// As for [`Race::advance`].
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(self, tell: &(dyn Fn(f64) + Sync)) -> Result<Table, Refused> {
        self.finish_with_percentiles(tell).map(|(table, _)| table)
    }

    /// Runs the race like [`Race::finish`], and also returns each lane's percentiles over the seeds.
    #[doc(hidden)]
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish_with_percentiles(
        self,
        tell: &(dyn Fn(f64) + Sync),
    ) -> Result<(Table, Vec<LanePercentiles>), Refused> {
        let lanes = &self.lanes;
        let first = self.lanes[0].config.scenario.seed;
        let heat = |place: usize, tell: &dyn Fn(f64)| {
            let mut heat = Heat::new(lanes, first.wrapping_add(place as u64))?;
            while !heat.advance(lanes, PROGRESS_STEPS)? {
                tell(heat.progress(lanes));
            }
            Ok(heat.outcome(lanes))
        };
        let outcomes = parallel::run_all(self.seeds as usize, heat, tell)?;
        let percentiles =
            |lane| (0..FIGURES.len()).map(|figure| Percentiles::new(table::values(&outcomes, lane, figure))).collect();
        Ok((Table::new(lanes, &outcomes), (0..lanes.len()).map(percentiles).collect()))
    }

    /// How much of the race is over, 0 to 1.
    pub fn progress(&self) -> f64 {
        let current = self.heat.as_ref().map_or(0.0, |heat| heat.progress(&self.lanes));
        (self.outcomes.len() as f64 + current) / f64::from(self.seeds)
    }

    /// What came of it, over the seeds that are done.
    pub fn table(&self) -> Table {
        Table::new(&self.lanes, &self.outcomes)
    }
}
