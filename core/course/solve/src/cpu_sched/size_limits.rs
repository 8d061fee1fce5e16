//! Size limits for CPU scheduling exercises, so that each is either solved quickly or rejected
//! immediately.

use super::Job;
use super::timeshare::processor_time;
use crate::Problem;
use crate::json_input::JsonInput;
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_policies::queue::QueuePolicy;

/// The maximum number of jobs under a policy that scans the whole queue for every decision.
const SEARCHED_JOBS_MAX: usize = 5_000;

/// The maximum number of time slices in one case.
const SLICES_MAX: u64 = 2_000_000;

/// The limit on the number of decisions times the number of tasks that each may scan.
const SCAN_STEPS_MAX: u64 = 500_000_000;

/// Rejects a case that would take too long to solve or would overflow simulated time.
pub(super) fn check_size_limits(
    case: &JsonInput,
    policy: &QueuePolicy,
    jobs: &[Job],
    context_switch: Duration,
) -> Result<(), Problem> {
    let count = jobs.len() as u64;
    let ticks = check_least_laxity_ticks(case, policy, count, jobs.iter().map(|job| job.length))?;
    if scans_queue(policy) && jobs.len() > SEARCHED_JOBS_MAX {
        let message = format!(
            "{count} jobs are too many to be searched for every decision: expected at most {SEARCHED_JOBS_MAX}"
        );
        return Err(case.problem_at("jobs", message));
    }

    let (path, quantum) = shortest_quantum(policy);
    let (ios, io_time) = io_count_and_micros(jobs);
    let slices: u64 = match quantum {
        Duration::ZERO => 2 * count + ios,
        quantum => {
            jobs.iter().map(|job| job.length.0.div_ceil(quantum.0)).fold(ios, u64::saturating_add)
        }
    };
    if slices > SLICES_MAX {
        return Err(case.problem_at(
            path,
            format!("{slices} slices are too many: expected at most {SLICES_MAX}"),
        ));
    }
    if policy.key() == "lottery" {
        check_draws(case, policy, slices, count)?;
    }

    let overtakings = max_overtakings(policy, jobs, context_switch);
    if overtakings > SLICES_MAX {
        return Err(case.problem_at(
            "params.aging_interval",
            format!("up to {overtakings} preemptions are too many: expected at most {SLICES_MAX}"),
        ));
    }

    // An arrival may cut one switch short and cause another.
    let switches = context_switch.0.saturating_mul(slices + ticks + overtakings + count);
    let durations = jobs
        .iter()
        .map(|job| processor_time(policy, job.length).0)
        .chain([io_time, switches])
        .fold(0, u64::saturating_add);
    if policy.key() == "mlfq" && !policy.keyed_values().duration("boost").is_zero() {
        let boosts = durations / policy.keyed_values().duration("boost").0;
        if boosts > SLICES_MAX || boosts.saturating_mul(count) > SCAN_STEPS_MAX {
            return Err(case.problem_at(
                "params.boost_period",
                format!("{boosts} boosts are too many: expected fewer"),
            ));
        }
    }

    let last_arrival = jobs.iter().map(|job| job.arrival.0).max().unwrap_or(0);
    if last_arrival.saturating_add(durations) <= LONGEST_MICROS {
        Ok(())
    } else {
        Err(case.problem_at(
            "jobs",
            format!("all together would take more than {} ticks", LONGEST_MICROS / 1_000_000),
        ))
    }
}

/// Estimates how many preemptions aging can cause. Each needs a wait of one more interval than the
/// one before, so their number grows with the square root of the total wait.
fn max_overtakings(policy: &QueuePolicy, jobs: &[Job], context_switch: Duration) -> u64 {
    if policy.key() != "priority" || !policy.keyed_values().flag("preemptive") {
        return 0;
    }
    let interval = policy.keyed_values().duration("aging_interval").0;
    let others = (jobs.len() as u64).saturating_sub(1);
    let work = jobs.iter().map(|job| job.length.0).fold(0, u64::saturating_add);
    let intervals = |time: u64| time.saturating_mul(others).checked_div(interval).unwrap_or(0);
    // No work is done until a turn outlasts its context switch.
    intervals(work).saturating_mul(2).isqrt().saturating_add(intervals(context_switch.0))
}

/// Returns whether each decision of `policy` scans all waiting jobs. `least_laxity` does too, but
/// is left out because it has a separate limit.
fn scans_queue(policy: &QueuePolicy) -> bool {
    match policy.key() {
        "priority" => !policy.keyed_values().duration("aging_interval").is_zero(),
        "hrrn" | "lottery" | "processor_sharing" => true,
        _ => false,
    }
}

/// Returns the path of the parameter that sets the shortest slice of `policy`, and that slice (zero
/// if there is none).
fn shortest_quantum(policy: &QueuePolicy) -> (&'static str, Duration) {
    let values = policy.keyed_values();
    match policy.key() {
        "round_robin" | "feedback" | "lottery" | "stride" => {
            ("params.quantum", values.duration("quantum"))
        }
        "priority" => ("params.quantum", values.duration("quantum")),
        "lpt" => ("params.preempt_every", values.duration("preempt_every")),
        "cfs" => ("params.min_granularity", values.duration("min_granularity")),
        "mlfq" => {
            let shortest = values.durations("quantum").iter().min().copied();
            ("params.quantum_per_level_high_to_low", shortest.unwrap_or(Duration::ZERO))
        }
        _ => ("params.quantum", Duration::ZERO),
    }
}

/// Returns the number of I/O operations of all jobs and their total duration.
fn io_count_and_micros(jobs: &[Job]) -> (u64, u64) {
    let ios = jobs.iter().filter_map(|job| {
        job.io.map(|io| (job.length.0.saturating_sub(1) / io.every.0, io.length.0))
    });
    let listed = jobs.iter().flat_map(|job| &job.bursts).map(|burst| (1, burst.length.0));
    ios.chain(listed).fold((0, 0), |(count, time), (times, length)| {
        (count.saturating_add(times), time.saturating_add(times.saturating_mul(length)))
    })
}

/// Checks that a lottery has a draw for every slice, and that scanning all tickets for each draw is
/// affordable.
fn check_draws(
    case: &JsonInput,
    policy: &QueuePolicy,
    slices: u64,
    jobs: u64,
) -> Result<(), Problem> {
    let draws = policy.keyed_values().integers("draws").len() as u64;
    if draws < slices {
        let message = format!("{draws} draws are too few: {slices} quanta are run");
        return Err(case.problem_at("params.random_draws", message));
    }
    if slices.saturating_mul(jobs) <= SCAN_STEPS_MAX {
        Ok(())
    } else {
        Err(case
            .problem_at("params.quantum", format!("{slices} draws among {jobs} jobs are too many")))
    }
}

/// Limits the ticks and jobs of `least_laxity`, which scans its queue after every tick. Returns the
/// number of ticks, or 0 for any other policy.
pub(super) fn check_least_laxity_ticks(
    case: &JsonInput,
    policy: &QueuePolicy,
    jobs: u64,
    durations: impl Iterator<Item = Duration>,
) -> Result<u64, Problem> {
    if policy.key() != "least_laxity" {
        return Ok(0);
    }
    let tick = policy.keyed_values().duration("tick").0;
    let ticks: u64 =
        durations.map(|length| length.0.div_ceil(tick)).fold(jobs, u64::saturating_add);
    if ticks <= SLICES_MAX && ticks.saturating_mul(jobs) <= SCAN_STEPS_MAX {
        Ok(ticks)
    } else {
        let message =
            format!("{ticks} ticks of {jobs} jobs are too many: expected fewer, or a longer tick");
        Err(case.problem_at("params.tick", message))
    }
}
