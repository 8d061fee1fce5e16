//! Defines when a variant of a job table is as difficult to solve by hand as the original.
//!
//! A variant is as difficult as the teacher's table when under each policy
//!
//! - its Gantt chart has the same number of bars (and so of preemptions) and of idle gaps;
//! - some job overtakes another if and only if one does in the table;
//! - under EDF, the same number of jobs miss their deadlines;
//! - it needs no more tie-breaks;
//! - and policies that run the table's jobs in different orders also do so in the variant.
//!
//! The allowed ranges of the numbers are defined in `variant_search.rs`.

use super::BARS_MAX;
use crate::jobs::{GanttBar, JobSet, SchedulingMethod, Solution};

/// The difficulty of a table under some policies.
#[derive(Clone, Debug)]
pub struct Difficulty {
    parts: Vec<PolicyDifficulty>,
}

/// The solution and difficulty of a table under one policy.
#[derive(Clone, Debug)]
struct PolicyDifficulty {
    method: SchedulingMethod,
    shape: Shape,
    ties: usize,
    solution: Solution,
}

/// The properties of a schedule that a variant must share with the original table.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Shape {
    bars: usize,
    gaps: usize,
    overtakes: bool,
    missed_deadlines: usize,
}

impl Difficulty {
    /// Measures the difficulty of `set`. Returns `None` if the jobs cannot be simulated, or if a
    /// Gantt chart is too long to draw by hand.
    pub fn new(set: &JobSet, methods: &[SchedulingMethod]) -> Option<Self> {
        let parts = methods
            .iter()
            .map(|method| PolicyDifficulty::new(*method, set))
            .collect::<Option<_>>()?;
        Some(Self { parts })
    }

    /// Returns the solutions of the original table.
    pub fn solutions(&self) -> Vec<Solution> {
        self.parts.iter().map(|part| part.solution.clone()).collect()
    }

    /// Returns the solutions of `set`, if it is as difficult as the original table.
    pub fn solve_if_equally_difficult(&self, set: &JobSet) -> Option<Vec<Solution>> {
        let mut solutions: Vec<Solution> = Vec::new();
        for original in &self.parts {
            let part = PolicyDifficulty::new(original.method, set)?;
            let loses_distinction = self.parts.iter().zip(&solutions).any(|(earlier, solution)| {
                is_same_order(solution, &part.solution)
                    && !is_same_order(&earlier.solution, &original.solution)
            });
            if part.shape != original.shape || part.ties > original.ties || loses_distinction {
                return None;
            }
            solutions.push(part.solution);
        }
        Some(solutions)
    }
}

impl PolicyDifficulty {
    fn new(method: SchedulingMethod, set: &JobSet) -> Option<Self> {
        let jobs = &set.jobs;
        let rules = &set.settings;
        let solution =
            set.solve(method).ok()?.filter(|solution| solution.schedule.bars.len() <= BARS_MAX)?;
        let schedule = &solution.schedule;
        let is_idle =
            |pair: &&[GanttBar]| solution.idle_until(pair[0].end).min(pair[1].start) > pair[0].end;
        let end = |job: usize| schedule.times[job].end;
        let overtakes =
            |a: usize, b: usize| (jobs[a].arrival, a) > (jobs[b].arrival, b) && end(a) < end(b);
        let is_late =
            |job: &usize| jobs[*job].deadline.is_some_and(|deadline| end(*job) > deadline);
        let shape = Shape {
            bars: schedule.bars.len(),
            gaps: schedule.bars.windows(2).filter(is_idle).count(),
            overtakes: (0..jobs.len()).any(|a| (0..jobs.len()).any(|b| overtakes(a, b))),
            missed_deadlines: if method == SchedulingMethod::Edf {
                (0..jobs.len()).filter(is_late).count()
            } else {
                0
            },
        };
        Some(Self { method, shape, ties: method.tie_count(jobs, rules, schedule), solution })
    }
}

fn is_same_order(a: &Solution, b: &Solution) -> bool {
    a.schedule.bars.iter().map(|bar| bar.job).eq(b.schedule.bars.iter().map(|bar| bar.job))
}
