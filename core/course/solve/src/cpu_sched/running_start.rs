//! Exercises that begin on a running system: jobs have already `waited` in the ready queue, and the
//! first dispatch is a context switch like any other.
//!
//! The time already waited orders the queue and counts in the metrics. For the first switch, a tiny
//! task runs before the exercise begins, and is then taken out of the chart. Both are exact only if
//! the policy ignores the past, so other policies refuse them.

use super::machine::Machine;
use super::{Job, read_ticks};
use crate::json_input::JsonInput;
use crate::{Problem, scenarios};
use switchyard_base::clock::{Duration, Time};
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{AdmissionOrder, TaskSpec};

/// The time by which the exercise is delayed, so that the task before it has ended.
pub(super) const LEAD_TIME: Duration = Duration(2);

const EXPECTED_POLICY: &str =
    "this needs fcfs, sjf, srtf, rr, edf or priority, without aging or admission by hrrn";

/// Reads the time that each job has already waited.
pub(super) fn read_waited(
    inputs: &[JsonInput],
    jobs: &mut [Job],
    policy: &QueuePolicy,
    machine: &Machine,
) -> Result<(), Problem> {
    let start = jobs.iter().map(|job| job.arrival).min();
    for (input, job) in inputs.iter().zip(jobs) {
        let Some(waited) = input.optional_field("waited")? else { continue };
        job.waited = read_ticks(&waited)?;
        if job.waited.is_zero() {
            continue;
        }

        if !ignores_the_past(policy, machine) {
            return Err(waited.problem(EXPECTED_POLICY));
        }
        if Some(job.arrival) != start {
            return Err(waited.problem("only a job with the earliest arrival can have waited"));
        }
    }
    Ok(())
}

/// Returns whether the first dispatch takes the time of a context switch.
pub(super) fn charges_first_dispatch(
    params: &JsonInput,
    policy: &QueuePolicy,
    machine: &Machine,
    context_switch: Duration,
) -> Result<bool, Problem> {
    // Without a cost the flag stays unread, and so gets a note.
    if context_switch.is_zero() {
        return Ok(false);
    }
    let Some(flag) = params.optional_field("charge_first_dispatch")? else { return Ok(false) };

    if !flag.as_flag()? {
        Ok(false)
    } else if !ignores_the_past(policy, machine) {
        Err(flag.problem(EXPECTED_POLICY))
    } else if machine.servers > 1 {
        Err(flag.problem("this needs a single server"))
    } else {
        Ok(true)
    }
}

/// Delays `tasks` by [`LEAD_TIME`], and puts a task before them from which the processor switches.
pub(super) fn prepend_task(tasks: &mut Vec<TaskSpec>) {
    for task in tasks.iter_mut() {
        task.arrival.0 += LEAD_TIME.0;
    }
    tasks.insert(0, scenarios::task(Time::ZERO, Duration(1), None));
}

fn ignores_the_past(policy: &QueuePolicy, machine: &Machine) -> bool {
    if machine.memory.is_some_and(|memory| memory.admission == AdmissionOrder::Hrrn) {
        return false;
    }
    match policy.key() {
        "fcfs" | "sjf" | "srtf" | "round_robin" | "edf" => true,
        "priority" => policy.keyed_values().duration("aging_interval").is_zero(),
        _ => false,
    }
}
