//! Practice mode: generates a job table from a seed, checks the Gantt chart that a student fills in
//! slot by slot, and shows the queue at a wrong slot.

use super::table::Row;
use super::{SchedulingMethod, Settings, Solution};
use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_base::rng::Rng;

pub use super::snapshot::{JobState, QueueSnapshot, RankedJob};

/// The number of jobs in a practice table.
pub const JOB_COUNT: usize = 4;
/// The maximum number of slots that a student fills in.
const SLOTS_MAX: u64 = 80;

/// Generates the table for `seed`, with the columns that `method` and `settings` need. Priorities
/// are distinct unless they are levels, and each job arrives before the earlier ones can all have
/// finished.
pub fn generate_table(
    seed: u32,
    has_io: bool,
    method: SchedulingMethod,
    settings: &Settings,
) -> Vec<Row> {
    let mut rng = Rng::stream(seed.into(), "practice");
    let mut priorities = (1..=JOB_COUNT).collect::<Vec<_>>();
    let mut arrival = 0;
    let mut work = 0;

    let row = |job: usize| {
        // The first job is long, so that others arrive while it runs.
        let burst = if job == 0 { 4 + rng.below(3) } else { 1 + rng.below(5) };
        let cpu_before_io = 1 + rng.below(burst.max(2) - 1);
        let io_length = 2 + rng.below(3);
        let bursts = if has_io && job < JOB_COUNT - 1 && cpu_before_io < burst {
            format!("{cpu_before_io} (disk {io_length}) {}", burst - cpu_before_io)
        } else {
            burst.to_string()
        };

        let mut priority = priorities.swap_remove(rng.below(priorities.len() as u64) as usize);
        if method == SchedulingMethod::Multilevel {
            // Two jobs share each level, so that its quantum matters.
            priority = priority.div_ceil(2).min(settings.levels.len());
        }
        let deadline = arrival + burst + 1 + rng.below(10);
        let [priority, deadline] = [
            (method.has_priorities() || settings.admits_by_priority(), priority as u64),
            (method == SchedulingMethod::Edf, deadline),
        ]
        .map(|(is_needed, number)| if is_needed { number.to_string() } else { String::new() });
        let row = [format!("P{}", job + 1), arrival.to_string(), bursts, priority, deadline];

        work += burst;
        // More CPUs need closer arrivals, or no job would wait.
        arrival = (arrival + (1 + rng.below(3)) / u64::from(settings.cpus)).min(work - 1);
        row
    };
    (0..JOB_COUNT).map(row).collect()
}

/// A Gantt chart in slots of equal length, up to the end of its last bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GanttSlots {
    /// The length of each slot: 1 time unit, or a fraction of it that divides all bars.
    pub length: Duration,
    /// The number of slots for each time: one for each CPU that is used.
    pub cpus: usize,
    /// The index of the job that runs in each slot, if any, by time and then by CPU.
    pub jobs: Vec<Option<usize>>,
}

impl GanttSlots {
    /// Divides the Gantt chart of `solution` into slots. Returns `None` if that needs too many or
    /// too short slots.
    pub fn from_solution(solution: &Solution) -> Option<Self> {
        let bars = &solution.schedule.bars;
        let divides = |length: &u64| {
            bars.iter().all(|bar| [bar.start, bar.end].iter().all(|at| at.0 % length == 0))
        };
        let length =
            [1, 2, 4, 5].map(|parts| MICROS_PER_SECOND / parts).into_iter().find(divides)?;
        let bars_by_cpu = solution.bars_by_cpu();
        let cpus = bars_by_cpu.len();
        let end = bars.iter().map(|bar| bar.end.0).max()?;
        let count = end / length * cpus as u64;
        if count > SLOTS_MAX {
            return None;
        }

        let job = |slot: usize| {
            let at = Time((slot / cpus) as u64 * length);
            bars_by_cpu[slot % cpus]
                .iter()
                .find(|bar| (bar.start..bar.end).contains(&at))
                .map(|bar| bar.job)
        };
        Some(Self { length: Duration(length), cpus, jobs: (0..count as usize).map(job).collect() })
    }

    /// Returns the start time of `slot`.
    pub fn start_time(&self, slot: usize) -> Time {
        Time((slot / self.cpus) as u64 * self.length.0)
    }

    /// Returns the correct entries of all CPUs at the time of `slot`.
    pub fn simultaneous(&self, slot: usize) -> &[Option<usize>] {
        &self.jobs[slot - slot % self.cpus..][..self.cpus]
    }

    /// Returns the first slot that `answer` fills in incorrectly. Unanswered slots are `None` and
    /// are skipped. A job may be on any one of the CPUs.
    pub fn first_wrong_slot(&self, answer: &[Option<Option<usize>>]) -> Option<usize> {
        (0..self.jobs.len().min(answer.len())).find(|&slot| {
            let Some(entry) = answer[slot] else { return false };
            let entered = &answer[slot - slot % self.cpus..=slot];
            entered.iter().filter(|other| **other == Some(entry)).count()
                > self.simultaneous(slot).iter().filter(|job| **job == entry).count()
        })
    }
}
