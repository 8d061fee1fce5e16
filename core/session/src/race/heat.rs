//! One heat of a race: every lane with one seed, in lockstep.
//!
//! The first lane that is not over leads: it takes some steps, and the others follow to its moment. So memory holds what
//! lies between the lanes and not whole runs.

use super::divergence::{Difference, Divergence};
use super::metric::{FIGURES, WORK_START};
use super::pairs::{PairedTasks, PairedTotals};
use super::setting::{LaneConfig, Refused};
use super::work::Work;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{Candidate, Event, Fingerprint, Sink};
use switchyard_world::world::World;

pub(super) struct Heat {
    runners: Vec<Runner>,
    pairs: PairedTasks,
    /// By lane but the first: where it parts from the first one.
    divergences: Vec<Divergence>,
    /// The names of what the first differences are about, while they are still known.
    first_differences: Vec<Option<NamedDifference>>,
}

struct Runner {
    world: World,
    fingerprint: Fingerprint,
    is_finished: bool,
}

/// A first difference in names.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct NamedDifference {
    pub difference: Difference,
    /// Node and task of what this lane does, and of what the first does.
    pub names: [Option<(String, String)>; 2],
}

/// What came of a heat, by lane.
pub(super) struct HeatOutcome {
    /// In the order of [`FIGURES`].
    pub figures: Vec<Vec<Option<f64>>>,
    pub fingerprints: Vec<Fingerprint>,
    pub paired_totals: Vec<PairedTotals>,
    /// The first lane has none.
    pub first_differences: Vec<Option<NamedDifference>>,
}

impl Heat {
    pub fn new(lanes: &[LaneConfig], seed: u64) -> Result<Self, Refused> {
        let runner = |lane: &LaneConfig| {
            let scenario = Scenario { seed, ..lane.config.scenario.clone() };
            let world = World::from_config(&lane.config.with_scenario(scenario))
                .map_err(|problem| Refused::of(lane, problem))?;
            Ok(Runner { world, fingerprint: Fingerprint::default(), is_finished: false })
        };
        Ok(Self {
            runners: lanes.iter().map(runner).collect::<Result<_, _>>()?,
            pairs: PairedTasks::new(lanes.len()),
            divergences: vec![Divergence::default(); lanes.len() - 1],
            first_differences: vec![None; lanes.len()],
        })
    }

    /// Goes on for about so many steps of each lane; true when all lanes are over.
    pub fn advance(&mut self, lanes: &[LaneConfig], steps: u64) -> Result<bool, Refused> {
        let Some(leader) = self.runners.iter().position(|runner| !runner.is_finished) else { return Ok(true) };
        let over = self.run(leader, Time::NEVER, steps.max(1));
        self.runners[leader].is_finished = over;
        let now = self.runners[leader].world.now();
        for lane in leader + 1..self.runners.len() {
            self.catch_up(lane, now);
        }
        for (runner, lane) in self.runners.iter().zip(lanes) {
            runner.world.check_scripts().map_err(|problem| Refused::of(lane, problem))?;
        }
        let over = self.runners.iter().all(|runner| runner.is_finished);
        self.compare(if over { Time::NEVER } else { now });
        let unlike = if over { self.pairs.final_mismatch() } else { self.pairs.mismatch() };
        match unlike {
            None => Ok(over),
            Some((lane, task)) => {
                let name = self.runners[lane].world.task_name(task);
                let message =
                    format!("{name} is not the same task as in the other lanes, or is missing in one of them");
                Err(Refused::of(&lanes[lane], switchyard_scenario::Problem { path: String::new(), message }))
            }
        }
    }

    /// Brings a lane to the leader's moment. Its clock stays at what happened last: when that was all, a run by itself would
    /// end there, or at the end of the scenario.
    fn catch_up(&mut self, lane: usize, now: Time) {
        while !self.runners[lane].is_finished {
            match self.runners[lane].world.next_time() {
                Some(next) if next <= now => drop(self.run(lane, next, u64::MAX)),
                Some(_) => return,
                None => self.runners[lane].is_finished = self.run(lane, Time::NEVER, u64::MAX),
            }
        }
    }

    /// True when it came to its end.
    fn run(&mut self, lane: usize, until: Time, steps: u64) -> bool {
        let runner = &mut self.runners[lane];
        let divergences = match lane {
            0 => &mut self.divergences[..],
            _ => &mut self.divergences[lane - 1..lane],
        };
        let mut watch = LaneSink { lane, pairs: &mut self.pairs, divergences, fingerprint: &mut runner.fingerprint };
        runner.world.run_some(until, steps, &mut watch)
    }

    /// Looks for first differences before `end`, which all lanes have reached.
    fn compare(&mut self, end: Time) {
        for lane in 1..self.runners.len() {
            let divergence = &mut self.divergences[lane - 1];
            divergence.settle(end);
            let Some(difference) = divergence.found().filter(|_| self.first_differences[lane].is_none()) else {
                continue;
            };
            let name = |lane: usize, one: Option<super::Move>| {
                let world = &self.runners[lane].world;
                one.map(|one| (world.node_name(one.node), world.task_name(one.task)))
            };
            let names = [name(lane, difference.there), name(0, difference.here)];
            self.first_differences[lane] = Some(NamedDifference { difference, names });
        }
    }

    /// How much of it is over, 0 to 1.
    pub fn progress(&self, lanes: &[LaneConfig]) -> f64 {
        let shares = self.runners.iter().zip(lanes).map(|(runner, lane)| {
            if runner.is_finished { 1.0 } else { progress_of(&runner.world, &lane.config.scenario) }
        });
        shares.sum::<f64>() / lanes.len() as f64
    }

    pub fn outcome(&self, lanes: &[LaneConfig]) -> HeatOutcome {
        let figures = |(runner, lane): (&Runner, &LaneConfig)| {
            let metrics = runner.world.metrics();
            let tally = runner.world.tally();
            let Work { offered, undone, in_flight, stuck, .. } =
                Work::at_end(&metrics, &tally, lane.config.scenario.until);
            let work = [offered, undone, in_flight, stuck].map(Some);
            FIGURES[..WORK_START]
                .iter()
                .map(|figure| figure.measure(&runner.world, &metrics, &tally))
                .chain(work)
                .collect()
        };
        HeatOutcome {
            figures: self.runners.iter().zip(lanes).map(figures).collect(),
            fingerprints: self.runners.iter().map(|runner| runner.fingerprint).collect(),
            paired_totals: self.pairs.totals(),
            first_differences: self.first_differences.clone(),
        }
    }
}

/// About how much of a run is over: of its time, or of its tasks when it ends with them.
pub(super) fn progress_of(world: &World, scenario: &Scenario) -> f64 {
    let share = match scenario.until {
        Some(until) => world.now().0 as f64 / until.0.max(1) as f64,
        None => {
            let tasks = |source: &switchyard_scenario::Source| source.limit.unwrap_or(source.tasks.len() as u64);
            let tasks = scenario.workload.iter().map(tasks).sum::<u64>();
            world.tally().completed as f64 / tasks.max(1) as f64
        }
    };
    share.clamp(0.0, 1.0)
}

/// Sees the events of one lane.
struct LaneSink<'a> {
    lane: usize,
    pairs: &'a mut PairedTasks,
    /// All for the first lane, its own for another.
    divergences: &'a mut [Divergence],
    fingerprint: &'a mut Fingerprint,
}

impl Sink for LaneSink<'_> {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        self.fingerprint.take(&event, candidates);
        self.pairs.on_event(self.lane, &event);
        for divergence in &mut *self.divergences {
            divergence.take(usize::from(self.lane > 0), &event);
        }
    }
}
