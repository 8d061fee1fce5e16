//! Checks of batch jobs and their queues.

use super::common::{
    LargestNodes, Regions, check_attributes, check_name, check_positive, check_range,
};
use super::{CheckResult, Problem};
use crate::{Batch, BatchJob, BatchStage, Binding, Scenario};
use switchyard_base::clock::LONGEST_MICROS;
use switchyard_base::hint::spelling_hint;
use switchyard_text::{message, phrase};

pub(super) const JOBS_MAX: f64 = 2_000.0;
const STAGES_MAX: f64 = 32.0;
const QUEUES_MAX: f64 = 200.0;
/// Maximum total number of tasks across all jobs.
const TASKS_MAX: f64 = 1_000_000.0;

pub(super) fn check(
    scenario: &Scenario,
    batch: &Batch,
    largest_nodes: &LargestNodes,
    regions: &Regions,
) -> CheckResult {
    if scenario.policies.binding != Binding::Late {
        return Err(Problem::new(
            "policies.binding",
            phrase!(
                "jobs wait until nodes have room: set binding: late",
                "作业要等节点有空位才分配：请写 binding: late"
            ),
        ));
    }
    if batch.speculate && scenario.until.is_none() {
        return Err(Problem::new(
            "until",
            phrase!(
                "speculation runs while a job is open: set until to end the run",
                "只要还有作业未完成，推测执行就不会停：请写明运行何时结束"
            ),
        ));
    }
    check_rules(batch)
        .and_then(|()| check_jobs(scenario, batch, largest_nodes, regions))
        .map_err(|problem| problem.within("batch"))
}

fn check_rules(batch: &Batch) -> CheckResult {
    check_range("queues", batch.queues.len() as f64, 0.0, QUEUES_MAX)?;
    for (index, queue) in batch.queues.iter().enumerate() {
        let check = || {
            check_name("name", Some(&queue.name))?;
            if batch.queue_index(Some(&queue.name)) != Some(index) {
                return Err(Problem::new(
                    "name",
                    phrase!("another queue has this name", "已有同名的队列"),
                ));
            }
            if queue.parent.is_some()
                && batch.queue_index(queue.parent.as_deref()).is_none_or(|parent| parent >= index)
            {
                return Err(Problem::new(
                    "parent",
                    phrase!("expected a queue listed before this one", "应为写在它前面的某个队列"),
                ));
            }
            check_range("weight", queue.weight.into(), 0.0, 1e6)
                .and(check_range("max", queue.max, 0.0, 1.0))
        };
        check().map_err(|problem| problem.within(index).within("queues"))?;
    }

    // `late` configures LATE (Longest Approximate Time to End) speculative execution.
    check_range("late.every", batch.late.every.as_secs_f64(), 0.1, 1e6)?;
    check_range("late.slow", batch.late.slow, 0.0, 1.0)?;
    check_range("late.copies", batch.late.copies, 0.0, 1.0)?;
    check_range("locality_wait", batch.locality_wait.as_secs_f64(), 0.0, 1e6)?;

    let Some(stragglers) = batch.stragglers else { return Ok(()) };
    check_range("stragglers.share", stragglers.share, 0.0, 1.0)?;
    check_range("stragglers.slowdown", stragglers.slowdown, 1.0, 1_000.0)
}

fn check_jobs(
    scenario: &Scenario,
    batch: &Batch,
    largest_nodes: &LargestNodes,
    regions: &Regions,
) -> CheckResult {
    check_range("jobs", batch.jobs.len() as f64, 1.0, JOBS_MAX)?;
    let mut tasks = 0.0;
    for (index, job) in batch.jobs.iter().enumerate() {
        let add_path = |problem: Problem| problem.within(index).within("jobs");
        check_job(batch, job, &batch.jobs[..index]).map_err(add_path)?;
        for (stage_index, stage) in job.stages.iter().enumerate() {
            let attributes = job.attributes_of(stage);
            check_range("tasks", stage.tasks.into(), 1.0, TASKS_MAX - tasks)
                .and_then(|()| check_attributes(&attributes, regions))
                .and_then(|()| largest_nodes.check(&attributes))
                .and_then(|()| check_stage(scenario, stage))
                .map_err(|problem| add_path(problem.within(stage_index).within("stages")))?;
            tasks += f64::from(stage.tasks);
        }
    }
    Ok(())
}

fn check_job(batch: &Batch, job: &BatchJob, earlier_jobs: &[BatchJob]) -> CheckResult {
    check_name("name", Some(&job.name))?;
    if earlier_jobs.iter().any(|other| other.name == job.name) {
        return Err(Problem::new("name", phrase!("another job has this name", "已有同名的作业")));
    }
    if job.arrival.0 > LONGEST_MICROS {
        return Err(Problem::new("arrival", phrase!("a time beyond 285 years", "时间超过 285 年")));
    }
    check_range("priority", job.priority.into(), -1e6, 1e6)?;
    check_range("stages", job.stages.len() as f64, 1.0, STAGES_MAX)?;

    let Some(name) = job.queue.as_deref() else {
        return if batch.queues.is_empty() {
            Ok(())
        } else {
            Err(Problem::new(
                "",
                phrase!(
                    "where there are queues, every job names its queue",
                    "定义了队列之后，每个作业都要写明所属队列"
                ),
            ))
        };
    };

    if batch.queue_index(Some(name)).is_none() {
        let candidates: Vec<_> = batch.queues.iter().map(|queue| queue.name.as_str()).collect();
        return Err(Problem::new(
            "queue",
            message!(
                "there is no queue {name:?}{}",
                "没有队列“{name}”{}",
                spelling_hint(name, &candidates)
            ),
        ));
    }
    if batch.queues.iter().any(|queue| queue.parent == job.queue) {
        Err(Problem::new(
            "queue",
            phrase!(
                "this queue has child queues: name one of them",
                "这个队列下面还有子队列：请写其中一个"
            ),
        ))
    } else {
        Ok(())
    }
}

fn check_stage(scenario: &Scenario, stage: &BatchStage) -> CheckResult {
    check_name("name", stage.name.as_deref())?;
    super::common::check_distribution("service", &stage.service)?;
    check_range("cpu", stage.cpu, 0.001, f64::MAX)?;
    check_range("gang", stage.gang.into(), 1.0, stage.tasks.into())?;
    check_range("skew", stage.skew, 0.0, 10.0)?;
    check_range("output", stage.output, 0.0, 1e9)?;

    if let Some(input) = stage.input {
        check_range("input.size", input.size, 0.0, 1e9)?;
        check_range("input.replicas", input.replicas.into(), 1.0, 10.0)?;
    }
    if let Some(checkpoint) = stage.checkpoint {
        check_positive("checkpoint.every", checkpoint.every)?;
        check_range(
            "checkpoint.cost",
            checkpoint.cost.as_secs_f64(),
            0.0,
            checkpoint.every.as_secs_f64(),
        )?;
    }

    // The epsilon offsets rounding errors, so that a capacity of 0.3 holds three tasks of 0.1.
    let tasks_that_fit = |capacity: f64, demand: f64| {
        if demand > 0.0 { (capacity / demand + 1e-9).floor() } else { TASKS_MAX }
    };
    let counts = scenario.nodes.iter().map(|node| {
        f64::from(node.count)
            * tasks_that_fit(node.cpu, stage.cpu).min(tasks_that_fit(node.memory, stage.memory))
    });
    let max_tasks = counts.sum::<f64>();
    let may_grow = !(scenario.script.is_empty() && scenario.pools().is_empty());
    if f64::from(stage.gang) > max_tasks && !may_grow {
        Err(Problem::new(
            "gang",
            message!(
                "all nodes together hold {max_tasks} of these tasks",
                "所有节点加起来只放得下 {max_tasks} 个这样的任务"
            ),
        ))
    } else {
        Ok(())
    }
}
