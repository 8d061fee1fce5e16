//! The difficulty of a schedule: what a student has to notice in working it out.
//!
//! A variant is as difficult as the teacher's table when under each policy
//!
//! - its Gantt chart has as many bars, and so as many preemptions, and as many idle gaps;
//! - some job overtakes another if and only if one does in the table;
//! - under EDF as many jobs miss their deadlines;
//! - a rule for ties decides no more often;
//! - and policies that run the table's jobs in different orders do so in the variant, too.
//!
//! The ranges of the numbers are the matter of `walk.rs`.

use super::BARS_MAX;
use crate::jobs::{Bar, Discipline, JobSet, Method, Solution};

/// The difficulty of a table under some policies.
pub struct Difficulty {
    parts: Vec<Part>,
}

/// The table under one policy.
struct Part {
    method: Method,
    shape: Shape,
    ties: usize,
    solution: Solution,
}

/// What must be equal.
#[derive(PartialEq, Eq)]
struct Shape {
    bars: usize,
    gaps: usize,
    overtakes: bool,
    late: usize,
}

impl Difficulty {
    /// `None` when a chart is too long to be drawn by hand.
    pub fn of(set: &JobSet, methods: &[Method]) -> Option<Self> {
        let parts = methods.iter().map(|method| Part::of(*method, set)).collect::<Option<_>>()?;
        Some(Self { parts })
    }

    /// The schedules of the table itself.
    pub fn solutions(&self) -> Vec<Solution> {
        self.parts.iter().map(|part| part.solution.clone()).collect()
    }

    /// The schedules of these jobs, if they are as difficult.
    pub fn matched_by(&self, set: &JobSet) -> Option<Vec<Solution>> {
        let mut solutions: Vec<Solution> = Vec::new();
        for model in &self.parts {
            let part = Part::of(model.method, set)?;
            let merges = self.parts.iter().zip(&solutions).any(|(earlier, solution)| {
                is_same_order(solution, &part.solution) && !is_same_order(&earlier.solution, &model.solution)
            });
            if part.shape != model.shape || part.ties > model.ties || merges {
                return None;
            }
            solutions.push(part.solution);
        }
        Some(solutions)
    }
}

impl Part {
    fn of(method: Method, set: &JobSet) -> Option<Self> {
        let jobs = &set.jobs;
        let rules = set.settings.rules;
        let solution = set.solve(method).ok()?.filter(|solution| solution.schedule.bars.len() <= BARS_MAX)?;
        let schedule = &solution.schedule;
        let is_idle = |pair: &&[Bar]| solution.idle_until(jobs, pair[0].end).min(pair[1].start) > pair[0].end;
        let end = |job: usize| schedule.times[job].end;
        let overtakes = |a: usize, b: usize| (jobs[a].arrival, a) > (jobs[b].arrival, b) && end(a) < end(b);
        let is_late = |job: &usize| jobs[*job].deadline.is_some_and(|deadline| end(*job) > deadline);
        let shape = Shape {
            bars: schedule.bars.len(),
            gaps: schedule.bars.windows(2).filter(is_idle).count(),
            overtakes: (0..jobs.len()).any(|a| (0..jobs.len()).any(|b| overtakes(a, b))),
            late: if method == Method::Of(Discipline::Edf) { (0..jobs.len()).filter(is_late).count() } else { 0 },
        };
        Some(Self { method, shape, ties: method.tie_count(jobs, rules, schedule), solution })
    }
}

fn is_same_order(a: &Solution, b: &Solution) -> bool {
    a.schedule.bars.iter().map(|bar| bar.job).eq(b.schedule.bars.iter().map(|bar| bar.job))
}
