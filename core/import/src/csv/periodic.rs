//! A set of periodic tasks (Liu and Layland 1973): each releases a job at its phase and then once a period.
//!
//! A job is due at the next release unless its task names a deadline. The run lasts a hyperperiod, the least common multiple
//! of the periods; with phases, the last phase and two of those, after which a feasible schedule repeats (Leung and Merrill
//! 1980). The sources do not end, so that a later `until` sees more of them.

use super::CLASSES_MAX;
use switchyard_base::clock::{Duration, LONGEST, Time};
use switchyard_scenario::{Arrivals, Distribution, NodeSpec, SOURCES, ScenarioError, Source, TaskSpec};

/// About the most jobs of a run whose length is not given: periods without a common divisor have a hyperperiod of years.
const JOBS_MAX: f64 = 100_000.0;

/// When the run ends. Notes tell that, and what is assumed of deadlines.
pub(super) fn horizon(tasks: &[TaskSpec], notes: &mut Vec<String>) -> Time {
    let periods = || tasks.iter().filter_map(|task| task.period).map(|period| period.0);
    let hyperperiod = periods().fold(1, |all: u64, period| (all / gcd(all, period)).saturating_mul(period));
    let phase = tasks.iter().map(|task| task.arrival.0).max().unwrap_or(0);
    let whole = if phase == 0 { hyperperiod } else { hyperperiod.saturating_mul(2).saturating_add(phase) };
    let rate: f64 = periods().map(|period| 1.0 / period as f64).sum();
    let most = ((JOBS_MAX / rate) as u64).saturating_add(phase).min(LONGEST);
    let until = Time(whole.min(most));
    let hyperperiod = Duration(hyperperiod);
    notes.push(if whole <= most {
format!(
            "the tasks are periodic, with a hyperperiod of {hyperperiod}: the run ends at {until}, as their next jobs are released"
        )
} else {
format!("the tasks are periodic, and their hyperperiod is too long to run: the run ends at {until}")
});
    if tasks.iter().any(|task| task.period.is_some() && task.deadline.is_none()) {
        notes.push("a periodic task without a deadline is due at the end of its period".to_owned());
    }
    if tasks.iter().any(|task| !task.after.is_empty()) {
        notes.push("only the first job of a periodic task waits for other tasks".to_owned());
    }
    until
}

/// The note on a set that needs more than its nodes have. With deadlines beyond the periods, or a run that is cut short, its
/// backlog may not yet have made a job late when the run ends.
pub(super) fn overload_note(tasks: &[TaskSpec], nodes: &[NodeSpec]) -> Option<String> {
    let demand = |task: &TaskSpec| Some(task.cpu.unwrap_or(1.0) * task.work.0 as f64 / task.period?.0 as f64);
    let utilisation = tasks.iter().filter_map(demand).sum::<f64>() / nodes.iter().map(|node| node.cpu).sum::<f64>();
    // An overload never reads as 100 %, and a sum of exactly 1 may be rounded above it.
    let percent = (utilisation * 1_000.0 + 0.5).floor().max(1_001.0) / 10.0;
    (utilisation > 1.0 + 1e-9).then(|| {
        format!(
            "the tasks overload the table's machine, at a utilisation of {percent} %: there every policy misses deadlines, if \
             only after the run ends"
        )
    })
}

/// The greatest common divisor.
fn gcd(a: u64, b: u64) -> u64 {
    if b == 0 { a } else { gcd(b, a % b) }
}

/// One source with the first job of every task, as equal gaps begin with a gap; and one for the later jobs of each.
pub(super) fn sources(mut tasks: Vec<TaskSpec>) -> Result<Vec<Source>, ScenarioError> {
    let most = SOURCES - 1;
    if tasks.iter().filter(|task| task.period.is_some()).count() > most {
        return Err(ScenarioError::without_position(format!("more than {most} periodic tasks")));
    }
    let is_small = tasks.len() < CLASSES_MAX;
    let mut sources = vec![Source::default()];
    for task in &mut tasks {
        // Later jobs have no names: their class tells whose they are.
        let class = task.class.take().or_else(|| task.name.clone().filter(|_| is_small));
        let class = task.class.insert(class.unwrap_or_else(|| "tasks".to_owned())).clone();
        task.deadline = task.deadline.or(task.period);
        sources.extend(task.period.map(|every| later_jobs(task, class, every)));
    }
    let first = tasks.first_mut().and_then(|task| task.class.take()).unwrap_or_default();
    sources[0] = Source::written(first, tasks);
    Ok(sources)
}

fn later_jobs(task: &TaskSpec, class: String, every: Duration) -> Source {
    let TaskSpec { arrival, work, priority, cpu, memory, disk, deadline, estimate, weight, io, .. } = *task;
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
