//! The schedule with the least mean wait on 1 machine, for jobs with release times and without
//! preemption.
//!
//! The problem, 1 | rⱼ | ΣCⱼ, is NP-hard (Lenstra, Rinnooy Kan and Brucker, 1977), so this is
//! dynamic programming over subsets. The best order of a subset depends on what follows it: one
//! order ends earlier, another has waited less. Each subset therefore keeps its Pareto front of
//! both. Unlike any queue discipline, the result knows the future and may idle.

use switchyard_base::clock::{Duration, Time};

/// The maximum number of jobs. Their 4,096 subsets take a few milliseconds.
pub const JOBS_MAX: usize = 12;

/// A job to be scheduled without preemption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Job {
    /// The release time, before which the job cannot start.
    pub release: Time,
    /// The processing time.
    pub length: Duration,
}

/// A partial schedule: one order of a subset of the jobs.
#[derive(Clone, Copy, Default)]
struct PartialSchedule {
    end: Time,
    waited: Duration,
    /// The job indices, packed into 4 bits each, with the last job in the lowest bits.
    order: u64,
}

/// Returns each job's start time in a schedule that minimises the total wait, or `None` for more
/// than [`JOBS_MAX`] jobs.
pub fn min_wait_start_times(jobs: &[Job]) -> Option<Vec<Time>> {
    if jobs.len() > JOBS_MAX {
        return None;
    }

    let mut fronts = vec![Vec::new(); 1 << jobs.len()];
    fronts[0].push(PartialSchedule::default());
    for subset in 0..fronts.len() - 1 {
        for partial in std::mem::take(&mut fronts[subset]) {
            for (index, job) in
                jobs.iter().enumerate().filter(|(index, _)| subset & 1 << index == 0)
            {
                let start = partial.end.max(job.release);
                let waited = partial.waited + start.since(job.release);
                let order = partial.order << 4 | index as u64;
                add_to_front(
                    &mut fronts[subset | 1 << index],
                    PartialSchedule { end: start + job.length, waited, order },
                );
            }
        }
    }

    let best = fronts.last()?.iter().min_by_key(|partial| partial.waited)?;
    let mut starts = vec![Time::ZERO; jobs.len()];
    let mut end = Time::ZERO;
    for index in (0..jobs.len()).rev().map(|later| (best.order >> (4 * later) & 15) as usize) {
        starts[index] = end.max(jobs[index].release);
        end = starts[index] + jobs[index].length;
    }
    Some(starts)
}

fn add_to_front(front: &mut Vec<PartialSchedule>, new: PartialSchedule) {
    let dominates = |left: &PartialSchedule, right: &PartialSchedule| {
        left.end <= right.end && left.waited <= right.waited
    };
    if !front.iter().any(|old| dominates(old, &new)) {
        front.retain(|old| !dominates(&new, old));
        front.push(new);
    }
}
