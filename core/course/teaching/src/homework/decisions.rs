//! The scheduling decisions that a student makes when solving an exercise by hand.
//!
//! The decisions are derived from the Gantt bars of a finished schedule. They provide the worked
//! solution, and show where a tie had to be broken. They ignore I/O, context switches, further CPUs
//! and the limit on memory; with those, the decisions are not printed and only estimate the ties.

use crate::jobs::{Job, Schedule, SchedulingMethod, Settings};
use switchyard_base::clock::Time;

/// A scheduling decision: a time at which several jobs are ready, and the job that was chosen.
pub struct SchedulingDecision {
    pub at: Time,
    pub chosen: usize,
    /// The indices of the ready jobs, including the chosen one, each with the value that the method
    /// compares.
    pub ready: Vec<(usize, Fraction)>,
}

/// An exact ratio of two integers.
#[derive(Clone, Copy)]
pub struct Fraction {
    pub numerator: u64,
    pub denominator: u64,
}

impl SchedulingMethod {
    /// Returns the decisions in time order: one whenever a job starts, and one at each arrival that
    /// could preempt. Times at which only one job is ready are left out.
    pub(super) fn decisions(self, jobs: &[Job], schedule: &Schedule) -> Vec<SchedulingDecision> {
        let mut choices = Vec::new();
        for bar in &schedule.bars {
            let mut next_time = Some(bar.start);
            while let Some(at) = next_time {
                let ready = (0..jobs.len())
                    .filter(|job| jobs[*job].arrival <= at && at < schedule.times[*job].end);
                let ready = ready.map(|job| {
                    (job, self.comparison_value(&jobs[job], at, run_time_before(schedule, job, at)))
                });
                choices.push(SchedulingDecision { at, chosen: bar.job, ready: ready.collect() });
                next_time = jobs
                    .iter()
                    .map(|job| job.arrival)
                    .filter(|next| self.preempts() && at < *next && *next < bar.end)
                    .min();
            }
        }
        choices.retain(|choice| choice.ready.len() > 1);
        choices
    }

    /// Returns the value by which the method compares `job` at time `at`, after it has run for
    /// `run` microseconds. Priorities are only tested for equality.
    fn comparison_value(self, job: &Job, at: Time, run: u64) -> Fraction {
        let integer = |numerator| Fraction { numerator, denominator: 1 };
        match self {
            Self::Hrrn => Fraction {
                numerator: at.since(job.arrival).0 + job.burst.0,
                denominator: job.burst.0,
            },
            Self::Feedback | Self::Multilevel | Self::Fcfs | Self::RoundRobin => {
                integer(job.arrival.0)
            }
            Self::Lrtf | Self::Sjf | Self::Srtf => integer(job.burst.0 - run),
            Self::Edf => integer(job.deadline.unwrap_or(Time::NEVER).0),
            Self::Priority | Self::PreemptivePriority => integer(
                job.priority.map_or(u64::MAX, |priority| u64::from(priority.cast_unsigned())),
            ),
        }
    }

    /// Returns the number of decisions that need a tie-breaking rule. In round robin, a tie is an
    /// arrival just as a quantum ends. Ties are not counted in queues with levels, nor under LRTF,
    /// which always ends in them.
    pub(super) fn tie_count(self, jobs: &[Job], rules: &Settings, schedule: &Schedule) -> usize {
        if matches!(self, Self::Feedback | Self::Multilevel | Self::Lrtf) {
            return 0;
        }
        if self != Self::RoundRobin {
            return self.decisions(jobs, schedule).iter().filter(|choice| choice.is_tie()).count();
        }
        let ends_a_quantum = |at: Time| {
            let bar = schedule.bars.iter().find(|bar| bar.start < at && at <= bar.end);
            bar.is_some_and(|bar| {
                at < schedule.times[bar.job].end
                    && at.since(bar.start).0.is_multiple_of(rules.quantum.0)
            })
        };
        jobs.iter().filter(|job| ends_a_quantum(job.arrival)).count()
    }
}

impl SchedulingDecision {
    fn is_tie(&self) -> bool {
        let Some((_, chosen)) = self.ready.iter().find(|(job, _)| *job == self.chosen) else {
            return false;
        };
        let cross_product =
            |a: &Fraction, b: &Fraction| u128::from(a.numerator) * u128::from(b.denominator);
        self.ready.iter().any(|(job, other)| {
            *job != self.chosen && cross_product(chosen, other) == cross_product(other, chosen)
        })
    }
}

/// Returns how long `job` has run before the time `at`, in microseconds.
fn run_time_before(schedule: &Schedule, job: usize, at: Time) -> u64 {
    let before = schedule.bars.iter().filter(|bar| bar.job == job && bar.start < at);
    before.map(|bar| bar.end.min(at).since(bar.start).0).sum()
}
