//! The search for variants: a random walk that starts at the teacher's table, changes a number or two, and keeps the change
//! if the difficulty is the same. Drawing whole tables would hardly ever meet the counts of several policies at once.
//!
//! Jobs keep their names and their order of arrival, and the first arrival stays. Bursts, the span of the arrivals and the
//! times to the deadlines stay in the table's ranges, widened by a quarter; the sum of the bursts stays within a fifth.
//! Priorities are shuffled. Whole numbers stay whole, and others get no more decimals. I/O bursts keep their lengths, and
//! their share of the way through their job's work.
//!
//! Every draw here is part of a stored format: sheets that were handed out must come out again. A test pins them.

use super::difficulty::Difficulty;
use crate::jobs::{Job, JobSet, Method, Solution};
use std::ops::RangeInclusive;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;

/// The changes that are tried between two sheets, for each job: at least, and before the search gives up.
const TRIES_MIN: usize = 12;
const TRIES_MAX: usize = 400;

/// Where the search stands.
pub struct VariantSearch {
    rng: Rng,
    difficulty: Difficulty,
    ranges: Ranges,
    table: JobSet,
    /// Invariant: as difficult as the table, with these schedules.
    jobs: Vec<Job>,
    solutions: Vec<Solution>,
    /// The schedules of the table and of each sheet so far.
    taken: Vec<Vec<Solution>>,
}

/// What numbers may be, in multiples of `step`.
struct Ranges {
    /// In microseconds.
    step: u64,
    burst: RangeInclusive<u64>,
    work: RangeInclusive<u64>,
    arrival: RangeInclusive<u64>,
    /// From an arrival to its deadline.
    due: RangeInclusive<u64>,
}

impl VariantSearch {
    /// `None` when the table has no difficulty: see [`Difficulty::of`].
    pub fn new(table: JobSet, methods: &[Method], seed: u32) -> Option<Self> {
        let difficulty = Difficulty::of(&table, methods)?;
        let jobs = table.jobs.clone();
        let rng = Rng::stream(seed.into(), "homework");
        let solutions = difficulty.solutions();
        Some(Self {
            rng,
            difficulty,
            ranges: Ranges::of(&table),
            table,
            jobs,
            taken: vec![solutions.clone()],
            solutions,
        })
    }

    /// The next variant whose answers cannot be copied from an earlier one.
    pub fn next_variant(&mut self) -> Option<(JobSet, Vec<Solution>)> {
        for tries in 1..=TRIES_MAX * self.jobs.len() {
            self.try_a_change();
            if tries >= TRIES_MIN * self.jobs.len() && self.is_new() {
                self.taken.push(self.solutions.clone());
                return Some((self.with_io(&self.jobs)?, self.solutions.clone()));
            }
        }
        None
    }

    /// True when under each policy the completion times are those of no earlier sheet.
    fn is_new(&self) -> bool {
        let ends_alike = |(a, b): (&Solution, &Solution)| {
            a.schedule.times.iter().zip(&b.schedule.times).all(|(a, b)| a.end == b.end)
        };
        !self.taken.iter().any(|taken| taken.iter().zip(&self.solutions).any(ends_alike))
    }

    fn try_a_change(&mut self) {
        let jobs = self.mutate_jobs();
        let work = jobs.iter().map(|job| job.burst.0).sum::<u64>() / self.ranges.step;
        if jobs != self.jobs
            && self.ranges.work.contains(&work)
            && let Some(solutions) = self.with_io(&jobs).and_then(|set| self.difficulty.matched_by(&set))
        {
            self.jobs = jobs;
            self.solutions = solutions;
        }
    }

    /// These jobs with the table's I/O; `None` when a CPU burst would vanish.
    fn with_io(&self, jobs: &[Job]) -> Option<JobSet> {
        let mut set = JobSet { jobs: jobs.to_vec(), io: self.table.io.clone(), settings: self.table.settings.clone() };
        let step = self.ranges.step;
        for ((bursts, model), job) in set.io.iter_mut().zip(&self.table.jobs).zip(jobs) {
            for burst in bursts {
                let steps = u128::from(burst.after.0) * u128::from(job.burst.0 / step) / u128::from(model.burst.0);
                let after = Duration(steps as u64 * step);
                (after.is_zero() == burst.after.is_zero()).then(|| burst.after = after)?;
            }
        }
        Some(set)
    }

    fn mutate_jobs(&mut self) -> Vec<Job> {
        let Self { rng, ranges, jobs: before, .. } = self;
        let mut jobs = before.clone();
        let [a, b, kind] = [jobs.len(), jobs.len(), 6].map(|count| rng.below(count as u64) as usize);
        let mut draw =
            |range: &RangeInclusive<u64>| (range.start() + rng.below(range.end() - range.start() + 1)) * ranges.step;
        match kind {
            0 => {
                jobs[a].burst = before[b].burst;
                jobs[b].burst = before[a].burst;
            }
            1 => {
                jobs[a].burst = Duration(draw(&ranges.burst));
                jobs[b].burst = Duration(draw(&ranges.burst));
            }
            2 if before[a].priority.is_some() && before[b].priority.is_some() => {
                jobs[a].priority = before[b].priority;
                jobs[b].priority = before[a].priority;
            }
            3 if before[a].deadline.is_some() => {
                jobs[a].deadline = Some(before[a].arrival + Duration(draw(&ranges.due)))
            }
            4 if before[a].arrival.0 / ranges.step > *ranges.arrival.start() => {
                let from = before[a].arrival;
                let to = Time(draw(&ranges.between_neighbours(before, a)));
                for job in jobs.iter_mut().filter(|job| job.arrival == from) {
                    job.arrival = to;
                    job.deadline = job.deadline.map(|deadline| to + deadline.since(from));
                }
            }
            _ => jobs[a].burst = Duration(draw(&ranges.burst)),
        }
        jobs
    }
}

impl Ranges {
    fn of(table: &JobSet) -> Self {
        let jobs = &table.jobs;
        let step = time_step(table);
        let bounds = |of: fn(&Job) -> Option<u64>| {
            let all = jobs.iter().filter_map(of).map(|micros| micros / step);
            (all.clone().min().unwrap_or(1), all.max().unwrap_or(1))
        };
        let widened = |(least, most): (u64, u64)| least - least / 4..=most + most.div_ceil(4);
        let (first, last) = bounds(|job| Some(job.arrival.0));
        let work = jobs.iter().map(|job| job.burst.0).sum::<u64>() / step;
        Self {
            step,
            burst: widened(bounds(|job| Some(job.burst.0))),
            work: work - work.div_ceil(5)..=work + work.div_ceil(5),
            arrival: first..=last + (last - first).div_ceil(4),
            due: widened(bounds(|job| Some(job.deadline?.since(job.arrival).0))),
        }
    }

    /// Where a job may arrive without passing or meeting another. Never empty: it holds the present arrival.
    fn between_neighbours(&self, jobs: &[Job], job: usize) -> RangeInclusive<u64> {
        let own = jobs[job].arrival.0 / self.step;
        let all = jobs.iter().map(|job| job.arrival.0 / self.step);
        let earliest = all.clone().filter(|other| *other < own).max().map_or(own, |before| before + 1);
        earliest..=all.filter(|other| *other > own).min().map_or(*self.arrival.end(), |after| after - 1)
    }
}

/// The largest of 1, 0.5, 0.1, 0.05 and so on that divides all times of the table, in microseconds.
pub fn time_step(set: &JobSet) -> u64 {
    let of_job = |job: &Job| [job.arrival.0, job.burst.0, job.deadline.unwrap_or_default().0];
    let times = || set.jobs.iter().flat_map(of_job).chain(set.io.iter().flatten().map(|burst| burst.after.0));
    let mut steps = (1..=6).rev().flat_map(|power| [10_u64.pow(power), 10_u64.pow(power) / 2]);
    steps.find(|step| times().all(|time| time.is_multiple_of(*step))).unwrap_or(1)
}
