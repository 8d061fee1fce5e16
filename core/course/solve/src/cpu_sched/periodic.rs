//! Exercises on periodic tasks. Each task releases a job every period, from its offset until the
//! horizon. The answer shows when each job runs and whether it meets its deadline.
//!
//! Jobs keep running past their deadlines. [`releases`] orders simultaneous releases.

use super::chart::{Bar, Chart};
use super::size_limits::check_least_laxity_ticks;
use super::{
    JOBS_MAX, exact_tick, read_positive_ticks, read_ticks, simulate_into_chart, time_answer,
};
use crate::Problem;
use crate::answer::Answer;
use crate::json_input::JsonInput;
use crate::scenarios;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::order::Sort as _;
use switchyard_policies::queue::QueuePolicy;
use switchyard_questions::periodic::{Release, Task, releases};
use switchyard_scenario::{Source, TaskSpec};

const RELEASED_ONCE: &str = "each entry of `jobs` is released only once; to repeat it under rm, dm, \
    edf or llf, list it under `tasks` with `period` and `wcet`, and set `params.horizon`";

/// Computes `trace_start_end_task_job` and `jobs` from `tasks` and `params.horizon`.
pub(super) fn solve(
    case: &JsonInput,
    policy: &QueuePolicy,
    context_switch: Duration,
) -> Result<Answer, Problem> {
    if !["edf", "rate_monotonic", "least_laxity"].contains(&policy.key()) {
        return Err(case.problem_at(
            "jobs",
            "missing: expected a list; periodic tasks are scheduled by edf, rm, dm or llf",
        ));
    }

    let params = case.object_or_empty("params")?;
    // Exercises quote the utilisation, but it follows from the tasks. Mark it as read, so that it
    // is not reported as unused.
    params.mark_read(&["utilisation"]);
    let horizon = params.field("horizon", "a number of ticks above 0")?;
    let horizon = Time(read_positive_ticks(&horizon)?.0);
    let tasks = case.list("tasks")?.iter().map(read_task).collect::<Result<Vec<_>, _>>()?;
    if tasks.is_empty() || tasks.len() > 1_000 {
        return Err(
            case.problem_at("tasks", format!("expected 1 to 1000 tasks, not {}", tasks.len()))
        );
    }

    let times = tasks.iter().flat_map(Task::times);
    let policy = &exact_tick::apply(case, policy.clone(), times, context_switch);

    let released = releases(&tasks).take_while(|job| job.time < horizon.0);
    let jobs: Vec<_> = released.take(JOBS_MAX + 1).collect();
    if jobs.len() > JOBS_MAX {
        let message = format!("more than {JOBS_MAX} jobs are released before it");
        return Err(case.problem_at("params.horizon", message));
    }
    let lengths = jobs.iter().map(|job| tasks[job.task].wcet).fold(horizon.0, u64::saturating_add);
    // Least laxity may switch jobs at every tick, so the number of ticks is limited.
    let ticks = check_least_laxity_ticks(
        case,
        policy,
        jobs.len() as u64,
        jobs.iter().map(|job| Duration(tasks[job.task].wcet)),
    )?;
    if lengths.saturating_add(context_switch.0.saturating_mul(ticks + 2 * jobs.len() as u64))
        > LONGEST_MICROS
    {
        return Err(
            case.problem_at("tasks", "all jobs together would take longer than can be counted")
        );
    }

    let spec = |job: &Release| {
        let Task { period, wcet, deadline, .. } = tasks[job.task];
        TaskSpec {
            deadline: Some(Duration(deadline)),
            period: Some(Duration(period)),
            ..scenarios::task(Time(job.time), Duration(wcet), None)
        }
    };
    let source =
        Source { tasks: jobs.iter().map(spec).collect(), ..scenarios::empty_source("jobs") };
    let scenario = scenarios::with_servers(1, policy.clone(), vec![source]);
    let mut chart = Chart::new(jobs.len());
    simulate_into_chart(case, scenario, context_switch, &mut chart)?;
    Ok(answer(&tasks, &jobs, &chart.merged_bars(), horizon))
}

/// Checks that no entry of `jobs` has a period by which it would be released again before `end`.
pub(super) fn check_single_releases(case: &JsonInput, end: Time) -> Result<(), Problem> {
    for job in case.list("jobs")? {
        // Looking at the period here must not count as a use of it.
        let period = &job.value()["period"];
        let Some(length) = period.as_f64().and_then(Duration::from_secs_f64) else { continue };
        let arrival = Time::ZERO + read_ticks(&job.field("arrival", "a number of ticks")?)?;
        if !length.is_zero() && length < end.since(arrival) {
            return Err(job.problem_at("period", RELEASED_ONCE));
        }
    }
    Ok(())
}

/// Reads a task without a name or a blocking time.
pub(super) fn read_task(task: &JsonInput) -> Result<Task, Problem> {
    let period = read_positive_ticks(&task.field("period", "a number of ticks above 0")?)?;
    let wcet = read_positive_ticks(&task.field("wcet", "a number of ticks above 0")?)?;
    let deadline = task
        .optional_field("deadline")?
        .map_or(Ok(period), |deadline| read_positive_ticks(&deadline))?;
    let offset =
        task.optional_field("offset")?.map_or(Ok(Duration::ZERO), |offset| read_ticks(&offset))?;
    let [period, wcet, deadline, offset] = [period, wcet, deadline, offset].map(|time| time.0);
    Ok(Task { period, wcet, deadline, offset, ..Task::default() })
}

/// Builds the answer. Execution after `horizon`, when releases have stopped, is omitted.
fn answer(tasks: &[Task], jobs: &[Release], bars: &[Bar], horizon: Time) -> Answer {
    let mut finishes = vec![Time::ZERO; jobs.len()];
    for bar in bars {
        let finish = &mut finishes[bar.task.index()];
        *finish = bar.end.max(*finish);
    }

    let integer = |number: usize| Answer::Number(number as f64);
    let row = |bar: &Bar| {
        let job = jobs[bar.task.index()];
        let end = bar.end.min(horizon);
        Answer::List(vec![
            time_answer(bar.start),
            time_answer(end),
            integer(job.task),
            integer(job.number as usize),
        ])
    };

    let job_record = |index: &usize| {
        let job = jobs[*index];
        let release = Time(job.time);
        let deadline = release + Duration(tasks[job.task].deadline);
        let finish = Some(finishes[*index]).filter(|finish| *finish <= horizon);
        let or_null = |time: Option<Time>| time.map_or(Answer::Null, time_answer);
        Answer::Record(vec![
            ("task", integer(job.task)),
            ("job", integer(job.number as usize)),
            ("release", time_answer(release)),
            ("deadline", time_answer(deadline)),
            ("finish", or_null(finish)),
            ("response", or_null(finish.map(|finish| Time(finish.since(release).0)))),
            (
                "missed",
                Answer::Flag(finish.map_or(deadline <= horizon, |finish| finish > deadline)),
            ),
        ])
    };

    let mut order: Vec<usize> = (0..jobs.len()).collect();
    order.order_by_key(|index| (jobs[*index].task, jobs[*index].number));
    Answer::Record(vec![
        (
            "trace_start_end_task_job",
            Answer::List(bars.iter().filter(|bar| bar.start < horizon).map(row).collect()),
        ),
        ("jobs", Answer::List(order.iter().map(job_record).collect())),
    ])
}
