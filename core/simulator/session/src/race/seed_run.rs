//! The part of a race (a comparison of settings on the same tasks) that uses one seed: a run of
//! every lane (compared setting), in lockstep.
//!
//! The first unfinished lane leads: it takes some steps, and the others catch up to its time. Only
//! the events between the lanes are buffered, not whole runs.

use super::compared_metric::ComparedMetric;
use super::divergence::{Difference, DivergenceDetector};
use super::goals::Goals;
use super::metric::{FIRST_WORK_METRIC, RACE_METRICS, RaceMetric};
use super::pairs::{PairedTasks, PairedTotals};
use super::setting::{Lane, RaceError};
use super::work::WorkCounts;
use std::cell::LazyCell;
use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_text::message;
use switchyard_trace::trace::{DecisionCandidate, Event, Fingerprint, Sink};
use switchyard_world::expect::ExpectationResult;
use switchyard_world::world::World;

pub(super) struct SeedRun {
    runners: Vec<LaneRun>,
    /// Matches each task with the same task in the other lanes.
    pairs: PairedTasks,
    /// A detector of divergence from the first lane, for each other lane.
    divergences: Vec<DivergenceDetector>,
    /// Each lane's first difference. Names are resolved at once, before the world discards them.
    first_differences: Vec<Option<NamedDifference>>,
}

struct LaneRun {
    world: World,
    /// A hash of the lane's events so far.
    fingerprint: Fingerprint,
    is_finished: bool,
}

/// A first difference between two lanes, with its node and task names resolved.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct NamedDifference {
    pub difference: Difference,
    /// The node and task names of this lane's action, followed by those of the first lane's action.
    pub names: [Option<(String, String)>; 2],
}

/// The results of all lanes with one seed. Each field is indexed by lane.
pub(super) struct SeedOutcome {
    /// Each lane's metric values, in the order of [`RACE_METRICS`], followed by any added ones.
    pub metrics: Vec<Vec<Option<f64>>>,
    /// Each lane's goals, or an empty list if the race has none.
    pub goals: Vec<Vec<ExpectationResult>>,
    pub fingerprints: Vec<Fingerprint>,
    /// Each lane's differences in turnaround from the first lane, over the tasks that both
    /// completed.
    pub paired_totals: Vec<PairedTotals>,
    /// Each lane's first difference from the first lane, which itself has `None`.
    pub first_differences: Vec<Option<NamedDifference>>,
}

impl SeedRun {
    pub fn new(lanes: &[Lane], seed: u64) -> Result<Self, RaceError> {
        let runner = |lane: &Lane| {
            let scenario = Scenario { seed, ..lane.scenario.clone() };
            let world =
                World::new(&scenario).map_err(|problem| RaceError::for_lane(lane, problem))?;
            Ok(LaneRun { world, fingerprint: Fingerprint::default(), is_finished: false })
        };
        let warm_up = lanes.iter().map(|lane| lane.scenario.warm_up).max();

        Ok(Self {
            runners: lanes.iter().map(runner).collect::<Result<_, _>>()?,
            pairs: PairedTasks::new(lanes.len(), Time::ZERO + warm_up.unwrap_or_default()),
            divergences: vec![DivergenceDetector::default(); lanes.len() - 1],
            first_differences: vec![None; lanes.len()],
        })
    }

    /// Advances each lane by about `steps` steps, and returns whether all lanes are finished.
    pub fn advance(&mut self, lanes: &[Lane], steps: u64) -> Result<bool, RaceError> {
        let Some(leader) = self.runners.iter().position(|runner| !runner.is_finished) else {
            return Ok(true);
        };

        let is_leader_finished = self.run(leader, Time::NEVER, steps.max(1));
        self.runners[leader].is_finished = is_leader_finished;
        let now = self.runners[leader].world.now();
        for lane in leader + 1..self.runners.len() {
            self.catch_up(lane, now);
        }
        for (runner, lane) in self.runners.iter().zip(lanes) {
            runner.world.check_scripts().map_err(|problem| RaceError::for_lane(lane, problem))?;
        }

        let all_finished = self.runners.iter().all(|runner| runner.is_finished);
        self.compare(if all_finished { Time::NEVER } else { now });
        let mismatch =
            if all_finished { self.pairs.final_mismatch() } else { self.pairs.mismatch() };
        match mismatch {
            None => Ok(all_finished),
            Some((lane, task)) => {
                let name = self.runners[lane].world.task_name(task);
                let message = message!(
                    "{name} is not the same task as in the other lanes, or is missing in one of \
                     them",
                    "{name} 与其他赛道中的任务不同，或者某条赛道中没有它"
                );
                Err(RaceError::for_lane(
                    &lanes[lane],
                    switchyard_scenario::Problem { path: String::new(), message },
                ))
            }
        }
    }

    /// Advances `lane` to the leader's time `now`. The lane's clock stays at its latest event,
    /// because if that was its last, a standalone run would end there or at the end of the
    /// scenario.
    fn catch_up(&mut self, lane: usize, now: Time) {
        while !self.runners[lane].is_finished {
            match self.runners[lane].world.next_time() {
                Some(next) if next <= now => drop(self.run(lane, next, u64::MAX)),
                Some(_) => return,
                None => self.runners[lane].is_finished = self.run(lane, Time::NEVER, u64::MAX),
            }
        }
    }

    /// Runs `lane` up to `until` for at most `steps` steps, and returns whether it reached `until`
    /// or the end of the run.
    fn run(&mut self, lane: usize, until: Time, steps: u64) -> bool {
        let runner = &mut self.runners[lane];
        let divergences = match lane {
            0 => &mut self.divergences[..],
            _ => &mut self.divergences[lane - 1..lane],
        };
        let mut sink = LaneSink {
            lane,
            pairs: &mut self.pairs,
            divergences,
            fingerprint: &mut runner.fingerprint,
        };
        runner.world.run_with_step_limit(until, steps, &mut sink)
    }

    /// Looks for first differences before `end`, which all lanes have reached.
    fn compare(&mut self, end: Time) {
        for lane in 1..self.runners.len() {
            let divergence = &mut self.divergences[lane - 1];
            divergence.compare_until(end);
            if self.first_differences[lane].is_some() {
                continue;
            }
            let Some(difference) = divergence.first_difference() else { continue };

            let name = |lane: usize, action: Option<super::TaskTransition>| {
                let world = &self.runners[lane].world;
                action.map(|action| (world.node_name(action.node), world.task_name(action.task)))
            };
            // `there` is this lane's action, and `here` is the first lane's.
            let names = [name(lane, difference.there), name(0, difference.here)];
            self.first_differences[lane] = Some(NamedDifference { difference, names });
        }
    }

    /// Returns the finished fraction of this seed's runs, from 0 to 1.
    pub fn progress(&self, lanes: &[Lane]) -> f64 {
        let fractions = self.runners.iter().zip(lanes).map(|(runner, lane)| {
            if runner.is_finished { 1.0 } else { progress_of(&runner.world, &lane.scenario) }
        });
        fractions.sum::<f64>() / lanes.len() as f64
    }

    pub fn outcome(&self, lanes: &[Lane], added: &[ComparedMetric], goals: &Goals) -> SeedOutcome {
        let lane_metrics = |(runner, lane): (&LaneRun, &Lane)| {
            let metrics = runner.world.metrics();
            let tally = runner.world.tally();
            // `undone` is all work that was not completed; `stuck` is the part that waits while
            // nothing runs.
            let WorkCounts { offered, undone, in_flight, stuck, .. } =
                WorkCounts::at_end(&metrics, &tally, lane.scenario.until);
            let work = [offered, undone, in_flight, stuck].map(Some);
            let measure = |metric: &RaceMetric| metric.measure(&runner.world, &metrics, &tally);
            let view = LazyCell::new(|| runner.world.view());
            RACE_METRICS[..FIRST_WORK_METRIC]
                .iter()
                .map(measure)
                .chain(work)
                .chain(RACE_METRICS[FIRST_WORK_METRIC + work.len()..].iter().map(measure))
                .chain(added.iter().map(|metric| metric.value(&view, &runner.world)))
                .collect()
        };

        let mut goal_results = Vec::new();
        if !goals.is_empty() {
            for runner in &self.runners {
                goal_results.push(goals.check(&runner.world.view(), &runner.world));
            }
        }

        SeedOutcome {
            goals: goal_results,
            metrics: self.runners.iter().zip(lanes).map(lane_metrics).collect(),
            fingerprints: self.runners.iter().map(|runner| runner.fingerprint).collect(),
            paired_totals: self.pairs.totals(),
            first_differences: self.first_differences.clone(),
        }
    }
}

/// Estimates the finished fraction of a run from its time or, if it has no end time, from its
/// completed tasks.
pub(super) fn progress_of(world: &World, scenario: &Scenario) -> f64 {
    let fraction = match scenario.until {
        Some(until) => world.now().0 as f64 / until.0.max(1) as f64,
        None => {
            let tasks = |source: &switchyard_scenario::Source| {
                source.limit.unwrap_or(source.tasks.len() as u64)
            };
            let tasks = scenario.workload.iter().map(tasks).sum::<u64>();
            world.tally().completed as f64 / tasks.max(1) as f64
        }
    };
    fraction.clamp(0.0, 1.0)
}

/// The event sink of one lane.
struct LaneSink<'a> {
    lane: usize,
    pairs: &'a mut PairedTasks,
    /// The detectors to feed: all of them for the first lane, and only its own for any other lane.
    divergences: &'a mut [DivergenceDetector],
    fingerprint: &'a mut Fingerprint,
}

impl Sink for LaneSink<'_> {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.fingerprint.add_event(&event, candidates);
        self.pairs.on_event(self.lane, &event);
        for divergence in &mut *self.divergences {
            divergence.record_event(usize::from(self.lane > 0), &event);
        }
    }
}
