//! A set of periodic tasks (Liu and Layland 1973): each releases a job at its phase and then once a
//! period.
//!
//! A job is due at the next release unless its task has a deadline. The run lasts one hyperperiod,
//! the least common multiple of the periods. If tasks have phases, it lasts the largest phase plus
//! two hyperperiods, after which a feasible schedule repeats (Leung and Merrill 1980). The workload
//! sources never end, so a later `until` yields more jobs. Generated jobs have neither I/O bursts
//! nor predecessors, so a table with those gets a list of all jobs of the run instead.

use switchyard_base::numbers::gcd;

use super::CLASSES_MAX;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::hint::truncate_for_message;
use switchyard_base::order::CollectOrdered as _;
use switchyard_scenario::{
    Arrivals, Distribution, NodeSpec, ScenarioError, Source, TaskSpec, WORKLOAD_SOURCES_MAX,
};
use switchyard_text::{Message, message};

/// The approximate maximum number of jobs in a run of default length. Coprime periods can have a
/// hyperperiod of years.
const JOBS_MAX: f64 = 100_000.0;
/// The maximum number of listed jobs. Only a long phase leads to many more than [`JOBS_MAX`].
const LISTED_JOBS_MAX: u64 = 200_000;

/// Returns the end time of the run. Adds notes for the user about it and about the assumed
/// deadlines.
pub(super) fn end_time(tasks: &[TaskSpec], notes: &mut Vec<Message>) -> Time {
    let periods = || tasks.iter().filter_map(|task| task.period).map(|period| period.0);
    let hyperperiod =
        periods().fold(1, |lcm: u64, period| (lcm / gcd(lcm, period)).saturating_mul(period));
    let phase = tasks.iter().map(|task| task.arrival.0).max().unwrap_or(0);
    let full_length =
        if phase == 0 { hyperperiod } else { hyperperiod.saturating_mul(2).saturating_add(phase) };
    let rate: f64 = periods().map(|period| 1.0 / period as f64).sum();
    let limit = ((JOBS_MAX / rate) as u64).saturating_add(phase).min(LONGEST_MICROS);
    let until = Time(full_length.min(limit));

    let hyperperiod = Duration(hyperperiod);
    notes.push(if full_length <= limit {
        message!(
            "the tasks are periodic, with a hyperperiod of {hyperperiod}: the run ends at \
             {until}, as their next jobs are released",
            "这是周期任务，超周期为 {hyperperiod}：运行到 {until} 结束，此时下一批作业刚刚释放"
        )
    } else {
        message!(
            "the tasks are periodic, and their hyperperiod is too long to run: the run ends at \
             {until}",
            "这是周期任务，但超周期太长，无法完整运行：运行到 {until} 结束"
        )
    });

    if tasks.iter().any(|task| task.period.is_some() && task.deadline.is_none()) {
        notes.push(message!(
            "a periodic task without a deadline is due at the end of its period",
            "没有写截止时间的周期任务，以周期结束为截止时间"
        ));
    }
    until
}

/// Returns a note if the utilisation exceeds 100 %. The note is needed because the run may end
/// before any job is late, if deadlines exceed the periods or the run is cut short.
pub(super) fn overload_note(tasks: &[TaskSpec], nodes: &[NodeSpec]) -> Option<Message> {
    let demand = |task: &TaskSpec| {
        Some(task.cpu.unwrap_or(1.0) * task.work.0 as f64 / task.period?.0 as f64)
    };
    let utilisation = tasks.iter().filter_map(demand).sum::<f64>()
        / nodes.iter().map(|node| node.cpu).sum::<f64>();
    // Show at least 100.1 % for an overload. The tolerance below is for a sum of exactly 1 that
    // rounding pushes above 1.
    let percent = (utilisation * 1_000.0 + 0.5).floor().max(1_001.0) / 10.0;
    (utilisation > 1.0 + 1e-9).then(|| {
        message!(
            "the tasks overload the table's machine, at a utilisation of {percent} %: there every \
             policy misses deadlines, if only after the run ends",
            "这组任务的利用率为 {percent}%，表格对应的机器已经过载：任何调度算法都会错过截止时间，\
             只是可能发生在运行结束之后"
        )
    })
}

/// Builds one source with the first job of every task, and one source per periodic task for its
/// later jobs. The first jobs are separate because deterministic arrivals begin only after one
/// interval. If a periodic task has I/O bursts or predecessors, the first source lists all jobs up
/// to `until`.
pub(super) fn sources(mut tasks: Vec<TaskSpec>, until: Time) -> Result<Vec<Source>, ScenarioError> {
    let limit = WORKLOAD_SOURCES_MAX - 1;
    if tasks.iter().filter(|task| task.period.is_some()).count() > limit {
        return Err(ScenarioError::without_position(message!(
            "more than {limit} periodic tasks",
            "周期任务超过 {limit} 个"
        )));
    }

    let needs_list = tasks.iter().any(|task| {
        task.period.is_some() && (!task.after.is_empty() || !task.io_bursts.is_empty())
    });
    let can_have_class_per_task = tasks.len() < CLASSES_MAX;
    let mut sources = vec![Source::default()];
    for task in &mut tasks {
        // Later jobs are unnamed, so their class identifies their task.
        let class = match task.class.take() {
            None if can_have_class_per_task => task.name.clone(),
            class => class,
        };
        let class = task.class.insert(class.unwrap_or_else(|| "tasks".to_owned())).clone();
        task.deadline = task.deadline.or(task.period);
        if !needs_list && let Some(every) = task.period {
            sources.push(later_jobs(task, class, every));
        }
    }
    if needs_list {
        let jobs = list_later_jobs(&tasks, until)?;
        tasks.extend(jobs);
    }

    let first_class = tasks.first_mut().and_then(|task| task.class.take()).unwrap_or_default();
    sources[0] = Source::from_tasks(first_class, tasks);
    Ok(sources)
}

/// Returns the jobs that follow the first of each task, with names such as `A #2`. A job waits for
/// the job with the same number of each periodic predecessor.
fn list_later_jobs(tasks: &[TaskSpec], until: Time) -> Result<Vec<TaskSpec>, ScenarioError> {
    let periods: BTreeMap<&str, Duration> = tasks
        .iter()
        .filter_map(|task| Some((task.name.as_deref()?, task.period?)))
        .collect_ordered();

    let mut jobs = Vec::new();
    for task in tasks {
        let Some(period) = task.period else { continue };
        let has_other_period =
            |name: &&String| periods.get(name.as_str()).is_some_and(|other| *other != period);
        if let Some(name) = task.after.iter().find(has_other_period) {
            return Err(ScenarioError::without_position(message!(
                "a task with the period {period} waits for {:?}, which has another period: give \
                 both the same period, so that each job has one to wait for",
                "周期为 {period} 的任务要等待“{}”，但两者的周期不同：请改为相同的周期，\
                 使每个作业都有对应的前置作业",
                truncate_for_message(name)
            )));
        }

        // The count ignores the phase, so that the predecessors of every job are listed too.
        let count = until.0 / period.0;
        if jobs.len() as u64 + count > LISTED_JOBS_MAX {
            return Err(ScenarioError::without_position(message!(
                "the periodic tasks release more than {LISTED_JOBS_MAX} jobs: use smaller phases",
                "周期任务释放的作业超过 {LISTED_JOBS_MAX} 个：请减小相位"
            )));
        }
        for round in 1..=count {
            let job_name = |name: &String| {
                if periods.contains_key(name.as_str()) {
                    format!("{name} #{}", round + 1)
                } else {
                    name.clone()
                }
            };
            jobs.push(TaskSpec {
                name: task.name.as_ref().map(job_name),
                arrival: Time((task.arrival.0 + round * period.0).min(LONGEST_MICROS)),
                after: task.after.iter().map(job_name).collect(),
                ..task.clone()
            });
        }
    }
    Ok(jobs)
}

fn later_jobs(task: &TaskSpec, class: String, every: Duration) -> Source {
    let TaskSpec {
        arrival, work, priority, cpu, memory, disk, deadline, estimate, weight, io, ..
    } = *task;
    Source {
        class,
        arrivals: Some(Arrivals::Deterministic { every }),
        service: Some(Distribution::Fixed(work).into()),
        start: arrival,
        priority,
        cpu,
        memory,
        disk,
        deadline,
        estimate,
        weight,
        io,
        tenant: task.tenant.clone(),
        region: task.region.clone(),
        key: task.key.clone(),
        ..Source::default()
    }
}
