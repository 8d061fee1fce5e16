//! The rule of least laxity in which a job preempts only at a laxity of 0. Unlike the other policies,
//! it depends on the deadlines themselves, and not only on their order.

use super::Job;
use crate::Problem;
use crate::json_input::JsonInput;
use switchyard_base::clock::Duration;
use switchyard_base::numbers::gcd;
use switchyard_base::policy::Value;
use switchyard_policies::queue::QueuePolicy;

/// Returns whether `policy` follows this rule.
pub(super) fn applies(policy: &QueuePolicy) -> bool {
    // Option 1 of `preempt` is `at_zero`.
    policy.key() == "least_laxity" && policy.keyed_values().choice("preempt") == 1
}

/// Checks the deadlines of `jobs` if `policy` follows this rule, and returns it with an exact tick.
pub(super) fn for_jobs(
    case: &JsonInput,
    policy: QueuePolicy,
    jobs: &[Job],
    context_switch: Duration,
) -> Result<QueuePolicy, Problem> {
    if !applies(&policy) {
        return Ok(policy);
    }

    let mut times = vec![context_switch.0];
    for (index, job) in jobs.iter().enumerate() {
        let Some(deadline) = job.deadline.filter(|deadline| *deadline > job.arrival) else {
            let path = format!("jobs[{index}].deadline");
            return Err(case.problem_at(&path, "expected a time after the job's arrival"));
        };
        times.extend([job.arrival.0, job.length.0, deadline.0]);
        times.extend(job.bursts.iter().flat_map(|burst| [burst.after.0, burst.length.0]));
    }
    Ok(with_exact_tick(case, policy, times))
}

/// Returns `policy`. If it follows this rule and `case` sets no tick, its tick divides all `times`,
/// so that no laxity reaches 0 unnoticed.
pub(super) fn with_exact_tick(
    case: &JsonInput,
    policy: QueuePolicy,
    times: impl IntoIterator<Item = u64>,
) -> QueuePolicy {
    if !applies(&policy) || !case.value()["params"]["tick"].is_null() {
        return policy;
    }
    policy.with("tick", Value::Duration(Duration(times.into_iter().fold(0, gcd))))
}
