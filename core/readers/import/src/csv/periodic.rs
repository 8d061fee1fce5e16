//! A set of periodic tasks (Liu and Layland 1973): each releases a job at its phase and then once a
//! period.
//!
//! A job is due at the next release unless its task has a deadline. The run lasts one hyperperiod,
//! the least common multiple of the periods. If tasks have phases, it lasts the largest phase plus
//! two hyperperiods, after which a feasible schedule repeats (Leung and Merrill 1980). The workload
//! sources never end, so a later `until` yields more jobs.

use switchyard_base::numbers::gcd;

use super::CLASSES_MAX;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_scenario::{
    Arrivals, Distribution, NodeSpec, ScenarioError, Source, TaskSpec, WORKLOAD_SOURCES_MAX,
};
use switchyard_text::{Message, message};

/// The approximate maximum number of jobs in a run of default length. Coprime periods can have a
/// hyperperiod of years.
const JOBS_MAX: f64 = 100_000.0;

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
    if tasks.iter().any(|task| !task.after.is_empty()) {
        notes.push(message!(
            "only the first job of a periodic task waits for other tasks",
            "周期任务只有第一个作业会等待其他任务"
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
/// interval.
pub(super) fn sources(mut tasks: Vec<TaskSpec>) -> Result<Vec<Source>, ScenarioError> {
    let limit = WORKLOAD_SOURCES_MAX - 1;
    if tasks.iter().filter(|task| task.period.is_some()).count() > limit {
        return Err(ScenarioError::without_position(message!(
            "more than {limit} periodic tasks",
            "周期任务超过 {limit} 个"
        )));
    }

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
        sources.extend(task.period.map(|every| later_jobs(task, class, every)));
    }

    let first_class = tasks.first_mut().and_then(|task| task.class.take()).unwrap_or_default();
    sources[0] = Source::from_tasks(first_class, tasks);
    Ok(sources)
}

fn later_jobs(task: &TaskSpec, class: String, every: Duration) -> Source {
    let TaskSpec {
        arrival, work, priority, cpu, memory, disk, deadline, estimate, weight, io, ..
    } = *task;
    Source {
        class,
        arrivals: Some(Arrivals::Deterministic { every }),
        service: Some(Distribution::Fixed(work)),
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
