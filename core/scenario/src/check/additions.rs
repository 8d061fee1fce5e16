//! Checks of the keys that were added to the released scenario.

use super::{CheckResult, Problem};
use crate::{Additions, Binding, IoBurst, Scenario, TaskSpec};
use switchyard_base::clock::{Duration, LONGEST};

pub(crate) fn check(additions: &Additions, scenario: &Scenario) -> CheckResult {
    check_duration("context_switch", additions.context_switch)?;
    for (source, own) in additions.workload.iter().enumerate() {
        for (index, own) in own.tasks.iter().enumerate().filter(|(_, own)| !own.io_bursts.is_empty()) {
            let task = scenario.workload.get(source).and_then(|source| source.tasks.get(index));
            task.ok_or_else(|| Problem::new("", "there is no such task"))
                .and_then(|task| check_bursts(&own.io_bursts, task, scenario.policies.binding))
                .map_err(|problem| problem.within(format_args!("workload.{source}.tasks.{index}")))?;
        }
    }
    Ok(())
}

fn check_bursts(bursts: &[IoBurst], task: &TaskSpec, binding: Binding) -> CheckResult {
    if task.io.is_some() {
        return Err(Problem::new("io_bursts", "a task has io or io_bursts, not both"));
    }
    let mut before = None;
    for (index, burst @ &IoBurst { after, length, .. }) in bursts.iter().enumerate() {
        let path = format!("io_bursts.{index}.after");
        if let Some(before) = before.replace(after).filter(|before| after <= *before) {
            return Err(Problem::new(path, format!("{after} is out of order: expected more than {before}")));
        }
        if after > task.work {
            return Err(Problem::new(path, format!("{after} is more than the task's work of {}", task.work)));
        }
        if !burst.suits(binding, task.work) {
            return Err(Problem::new(path, "a task begins or ends with I/O only under early binding"));
        }
        check_duration(&format!("io_bursts.{index}.length"), length)?;
    }
    Ok(())
}

fn check_duration(path: &str, length: Duration) -> CheckResult {
    if length.0 > LONGEST { Err(Problem::new(path, "a time beyond 285 years")) } else { Ok(()) }
}
