//! The choices that a student makes in working a schedule out.
//!
//! The choices are read off a finished schedule. They show the working, and where a tie had to be broken. They know
//! neither I/O nor context switches: with those they are not printed, and only estimate the ties.

use crate::jobs::{Discipline, Job, Method, Rules, Schedule};
use switchyard_base::clock::Time;

/// A moment at which several jobs are ready.
pub struct Choice {
    pub at: Time,
    pub chosen: usize,
    /// The places of the ready jobs, the chosen one among them, each with the fraction that the method compares.
    pub ready: Vec<(usize, [u64; 2])>,
}

impl Method {
    /// The choices in the order of time: whenever a job starts, and at each arrival that could preempt.
    pub(super) fn choices(self, jobs: &[Job], schedule: &Schedule) -> Vec<Choice> {
        let mut choices = Vec::new();
        for bar in &schedule.bars {
            let mut moment = Some(bar.start);
            while let Some(at) = moment {
                let ready = (0..jobs.len()).filter(|job| jobs[*job].arrival <= at && at < schedule.times[*job].end);
                let ready = ready.map(|job| (job, self.rank(&jobs[job], at, run_time_before(schedule, job, at))));
                choices.push(Choice { at, chosen: bar.job, ready: ready.collect() });
                moment = jobs
                    .iter()
                    .map(|job| job.arrival)
                    .filter(|next| self.preempts() && at < *next && *next < bar.end)
                    .min();
            }
        }
        choices.retain(|choice| choice.ready.len() > 1);
        choices
    }

    /// What the method compares of a job that has run so long, as a fraction. Only its equality matters for priorities.
    fn rank(self, job: &Job, at: Time, run: u64) -> [u64; 2] {
        match self {
            Self::Hrrn => [at.since(job.arrival).0 + job.burst.0, job.burst.0],
            Self::Feedback | Self::Of(Discipline::Fcfs | Discipline::RoundRobin) => [job.arrival.0, 1],
            Self::Of(Discipline::Sjf | Discipline::Srtf) => [job.burst.0 - run, 1],
            Self::Of(Discipline::Edf) => [job.deadline.unwrap_or(Time::NEVER).0, 1],
            Self::Of(_) => [job.priority.map_or(u64::MAX, |priority| u64::from(priority.cast_unsigned())), 1],
        }
    }

    /// How often a rule for ties decides. In round robin that is an arrival just as a quantum ends.
    pub(super) fn tie_count(self, jobs: &[Job], rules: Rules, schedule: &Schedule) -> usize {
        if self == Self::Feedback {
            return 0;
        }
        if self != Self::Of(Discipline::RoundRobin) {
            return self.choices(jobs, schedule).iter().filter(|choice| choice.is_tie()).count();
        }
        let ends_a_quantum = |at: Time| {
            let bar = schedule.bars.iter().find(|bar| bar.start < at && at <= bar.end);
            bar.is_some_and(|bar| {
                at < schedule.times[bar.job].end && at.since(bar.start).0.is_multiple_of(rules.quantum.0)
            })
        };
        jobs.iter().filter(|job| ends_a_quantum(job.arrival)).count()
    }
}

impl Choice {
    fn is_tie(&self) -> bool {
        let Some((_, [a, b])) = self.ready.iter().find(|(job, _)| *job == self.chosen) else { return false };
        let product = |a: &u64, b: &u64| u128::from(*a) * u128::from(*b);
        self.ready.iter().any(|(job, [c, d])| *job != self.chosen && product(a, d) == product(c, b))
    }
}

/// How long a job has run before a moment, in microseconds.
fn run_time_before(schedule: &Schedule, job: usize, at: Time) -> u64 {
    let before = schedule.bars.iter().filter(|bar| bar.job == job && bar.start < at);
    before.map(|bar| bar.end.min(at).since(bar.start).0).sum()
}
