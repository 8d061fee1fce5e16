//! Checks of the I/O bursts of listed tasks.

use super::common::check_duration;
use super::{CheckResult, Problem};
use crate::{Binding, IoBurst, Scenario, TaskSpec, Tiers};
use switchyard_text::{message, phrase};

pub(super) fn check(scenario: &Scenario, tiers: &Tiers) -> CheckResult {
    for (source_index, source) in scenario.workload.iter().enumerate() {
        let is_shared = tiers.of_source(source_index).has_shared_queue;
        let binding = if is_shared { Binding::Late } else { tiers.binding };
        for (index, task) in source.tasks.iter().enumerate() {
            if !task.io_bursts.is_empty() {
                check_task(task, binding).map_err(|problem| {
                    problem.within(format_args!("workload.{source_index}.tasks.{index}"))
                })?;
            }
        }
    }
    Ok(())
}

/// Checks a task's I/O bursts. Each begins `after` an amount of the task's work. `binding` says
/// whether tasks get a node on arrival (early) or when one has room (late).
fn check_task(task: &TaskSpec, binding: Binding) -> CheckResult {
    if task.io.is_some() {
        return Err(Problem::new(
            "io_bursts",
            phrase!("a task has io or io_bursts, not both", "io 和 io_bursts 只能设置一个"),
        ));
    }

    let mut previous = None;
    for (index, burst @ &IoBurst { after, length, .. }) in task.io_bursts.iter().enumerate() {
        let path = format!("io_bursts.{index}.after");
        if let Some(previous) = previous.replace(after)
            && after <= previous
        {
            return Err(Problem::new(
                path,
                message!(
                    "{after} is out of order: expected more than {previous}",
                    "{after} 的位置不对：应大于 {previous}"
                ),
            ));
        }

        if after > task.work {
            return Err(Problem::new(
                path,
                message!(
                    "{after} is more than the task's work of {}",
                    "{after} 超过了任务的工作量 {}",
                    task.work
                ),
            ));
        }
        if !burst.is_allowed_under(binding, task.work) {
            return Err(Problem::new(
                path,
                phrase!(
                    "a task begins or ends with I/O only under early binding",
                    "只有在早绑定下，任务才能以 I/O 开始或结束"
                ),
            ));
        }
        check_duration(&format!("io_bursts.{index}.length"), length)?;
    }
    Ok(())
}
