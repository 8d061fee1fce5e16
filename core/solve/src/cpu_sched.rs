//! CPU scheduling: when each job runs. The world runs a scenario made from the case, one tick a second.

mod bounds;
mod chart;
mod metrics;
mod periodic;
mod timeshare;
mod weights;

use super::Problem;
use super::answer::Answer;
use super::json_input::{JsonInput, quote_truncated};
use super::{natural_order, scenarios};
use bounds::check_bounds;
use chart::{Chart, ChartKind};
use metrics::{AnswerFormat, answer};
use std::cmp::Ordering;
use switchyard_base::clock::{Duration, LONGEST, Time};
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{ParamKind, Value};
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{Additions, Bursts, Io, IoBurst, RunConfig, Source, TaskSpec};
use switchyard_world::world::World;
use weights::{Weight, read_weights};

/// The most jobs of one case.
const JOBS_MAX: usize = 100_000;

/// Priorities lie between this and its negative, as in scenarios.
const PRIORITY_MAX: i64 = 1_000_000;

/// The most steps of the world for one case; what the other bounds allow stays below it.
const STEPS_MAX: u64 = 100_000_000;

/// The policies, as exercises call them, and the leaf that each is.
const POLICIES: &[(&str, &str)] = &[
    ("fcfs", "fcfs"),
    ("sjf", "sjf"),
    ("srtf", "srtf"),
    ("priority", "priority"),
    ("priority_nonpreemptive", "priority"),
    ("priority_preemptive", "priority"),
    ("priority_preemptive_resume", "priority"),
    ("priority_rr", "priority"),
    ("rr", "round_robin"),
    ("round_robin", "round_robin"),
    ("edf", "edf"),
    ("rm", "rate_monotonic"),
    ("rate_monotonic", "rate_monotonic"),
    ("dm", "rate_monotonic"),
    ("deadline_monotonic", "rate_monotonic"),
    ("llf", "least_laxity"),
    ("least_laxity", "least_laxity"),
    ("wspt", "wspt"),
    ("lpt", "lpt"),
    ("hrrn", "hrrn"),
    ("mlfq", "mlfq"),
    ("feedback", "feedback"),
    ("lottery", "lottery"),
    ("stride", "stride"),
    ("cfs", "cfs"),
    ("processor_sharing", "processor_sharing"),
    ("ps", "processor_sharing"),
];

struct Job {
    id: serde_json::Value,
    arrival: Time,
    length: Duration,
    priority: Option<i32>,
    /// Counted from the same start as arrivals.
    deadline: Option<Time>,
    period: Option<Duration>,
    weight: Weight,
    io: Option<Io>,
    bursts: Vec<IoBurst>,
}

/// `policy`, `jobs`, and at will `params` and `tie_break` → `per_job`, `avg`, `trace`, `makespan`, and for
/// weights `sum_weighted_completion`; of a lottery `winner_sequence`, `finish`; with `tasks` instead of jobs see [`periodic`].
pub(super) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let policy = read_policy(case)?;
    let params = case.object_or_empty("params")?;
    // Jobs that share a processor all run at once.
    let context_switch = if policy.key() == "processor_sharing" { None } else { params.optional("context_switch")? };
    let context_switch = context_switch.map_or(Ok(Duration::ZERO), |length| read_ticks(&length))?;
    if case.optional("jobs")?.is_none() && case.optional("tasks")?.is_some() {
        return periodic::solve(case, &policy, context_switch);
    }
    let servers = params.optional("servers")?.map_or(Ok(1), |servers| servers.as_integer(1, 1_000))?;
    let jobs = read_jobs(case, &policy)?;
    check_bounds(case, &policy, &jobs, context_switch)?;
    let scale = timeshare::time_scale(&policy, &jobs);
    // Ties go to the lower id, and the world numbers tasks in the order in which they are listed.
    let mut order: Vec<usize> = (0..jobs.len()).collect();
    order.order_by(|&a, &b| jobs[a].arrival.cmp(&jobs[b].arrival).then_with(|| compare_ids(&jobs[a].id, &jobs[b].id)));
    // Every deadline is moved by as much, so that all are after their arrivals; no order tells the difference.
    let ahead = |job: &Job| Some(job.arrival.since(job.deadline?).0 + 1);
    let ahead = Duration(jobs.iter().filter_map(ahead).max().unwrap_or(0));
    let task = |&place: &usize| {
        let Job { arrival, length, priority, deadline, period, weight, io, .. } = jobs[place];
        let deadline = deadline.map(|deadline| (deadline + ahead).since(arrival));
        let arrival = Time(arrival.0 * scale);
        let length = Duration(timeshare::held_time(&policy, length).0 * scale);
        TaskSpec { deadline, period, weight: Some(weight.whole), io, ..scenarios::task(arrival, length, priority) }
    };
    let tasks = Source { tasks: order.iter().map(task).collect(), ..scenarios::source("jobs") };
    let scenario = match policy.key() {
        // Sharing is among the processors of one machine.
        "processor_sharing" => scenarios::machine(servers as u16, policy.clone(), vec![tasks]),
        _ => scenarios::scenario(servers as u16, policy.clone(), vec![tasks]),
    };
    let is_refused = |job: &Job| job.bursts.iter().any(|burst| !burst.suits(scenario.policies.binding, job.length));
    if let Some(job) = jobs.iter().position(is_refused) {
        let message = "with several servers, a job begins and ends with a CPU burst";
        return Err(case.problem_at(&format!("jobs[{job}].bursts"), message));
    }
    // A central queue does not tell why it gave a task out.
    let levels = (policy.key() == "mlfq" && servers == 1).then(|| policy.keyed_values().integer("num_queues"));
    let mut chart = Chart::new(order.len());
    chart.kind = match policy.key() {
        "mlfq" => ChartKind::Levels,
        "processor_sharing" => ChartKind::Shared,
        _ => ChartKind::Plain,
    };
    let mut additions = Additions::default();
    for (task, &job) in order.iter().enumerate() {
        additions.set_io_bursts(0, task, jobs[job].bursts.clone());
    }
    run(case, RunConfig::new(scenario, additions), context_switch, &mut chart)?;
    periodic::note_missing_releases(case, Time(chart.end().0 / scale))?;
    let format = AnswerFormat { weighted: policy.key() == "wspt", levels, time_scale: scale as f64 };
    Ok(match policy.key() {
        "lottery" => timeshare::lottery_answer(&jobs, &order, &chart),
        _ => answer(&jobs, &order, &chart, format),
    })
}

fn run(case: &JsonInput, mut config: RunConfig, context_switch: Duration, chart: &mut Chart) -> Result<(), Problem> {
    config.additions.context_switch = context_switch;
    for given in config.unread_queue_params().into_iter().filter_map(|param| case.value().get("params")?.get(param)) {
        case.field_reads().mark_unread(given);
    }
    let mut world = World::from_config(&config).map_err(|problem| case.problem(problem.to_string()))?;
    if world.run_some(Time::NEVER, STEPS_MAX, chart) {
        Ok(())
    } else {
        Err(case.problem(format!("this takes more than {STEPS_MAX} steps to simulate")))
    }
}

fn read_policy(case: &JsonInput) -> Result<QueuePolicy, Problem> {
    let name = case.text("policy")?;
    let Some((_, key)) = POLICIES.iter().find(|(known, _)| *known == name) else {
        let known: Vec<_> = POLICIES.iter().map(|(known, _)| *known).collect();
        let message =
            format!("there is no policy {} here: expected one of {}", quote_truncated(name), known.join(", "));
        return Err(case.problem_at("policy", message));
    };
    let mut policy = QueuePolicy::new(key).expect("the table has the leaf of every policy here");
    let params = case.object_or_empty("params")?;
    let tie_break = case.optional("tie_break")?.map_or(Ok(""), |words| words.as_text())?;
    if *key == "round_robin" {
        let source = case.optional("source")?.and_then(|source| source.value().as_str()).unwrap_or_default();
        policy = policy.with("arrival_first", Value::Flag(arrival_first(tie_break, source)));
    }
    if matches!(name, "rr" | "round_robin" | "priority_rr") {
        params.positive("quantum")?;
    }
    if name == "priority_rr" {
        policy = policy.with("preemptive", Value::Flag(true));
    }
    if let Some(policy) = timeshare::read_timeshare_policy(key, &params)? {
        return Ok(policy);
    }
    let named = match name {
        "priority_nonpreemptive" => Some(("preemptive", Value::Flag(false))),
        "priority_preemptive" | "priority_preemptive_resume" => Some(("preemptive", Value::Flag(true))),
        "dm" | "deadline_monotonic" => Some(("by", Value::Choice(1))),
        _ => None,
    };
    with_params(policy, named.into_iter().collect(), &params)
}

/// The policy with the values in `known`, and with what the case gives for its other parameters under their own names.
fn with_params(mut policy: QueuePolicy, known: Vec<(&str, Value)>, params: &JsonInput) -> Result<QueuePolicy, Problem> {
    for param in policy.entry().params.iter().filter(|param| known.iter().all(|(key, _)| *key != param.key)) {
        if let Some(given) = params.optional(param.key)? {
            let value = read_param(&given, &param.kind)?;
            policy.set(param.key, value).map_err(|message| given.problem(message))?;
        }
    }
    Ok(known.into_iter().fold(policy, |policy, (key, value)| policy.with(key, value)))
}

fn read_param(given: &JsonInput, kind: &ParamKind) -> Result<Value, Problem> {
    Ok(match kind {
        ParamKind::Duration { .. } => Value::Duration(read_ticks(given)?),
        ParamKind::Integer { min, max, .. } => Value::Integer(given.as_integer(*min, *max)?),
        ParamKind::Real { .. } => Value::Real(given.as_number()?),
        ParamKind::Flag { .. } => Value::Flag(given.as_flag()?),
        ParamKind::Choice { options, .. } => {
            let text = given.as_text()?;
            let place = options.iter().position(|option| *option == text);
            Value::Choice(place.ok_or_else(|| given.mismatch(&kind.to_string()))?)
        }
        ParamKind::Durations { .. } => {
            Value::Durations(one_or_many(given)?.iter().map(read_ticks).collect::<Result<_, _>>()?)
        }
        ParamKind::Integers { min, max, .. } => {
            let list = one_or_many(given)?;
            Value::Integers(list.iter().map(|entry| entry.as_integer(*min, *max)).collect::<Result<_, _>>()?)
        }
    })
}

/// A list, or one entry of it alone.
fn one_or_many<'a>(given: &JsonInput<'a>) -> Result<Vec<JsonInput<'a>>, Problem> {
    if given.value().is_array() { given.items() } else { Ok(vec![given.clone()]) }
}

/// Whether a job that arrives as a slice ends is queued before the job whose slice ended.
///
/// A case says so in free words: who comes before whom, who after whom, or who is first. Where it says nothing, the
/// arrival is first, as in most books, except in cases made by a program that is known to do otherwise.
fn arrival_first(tie_break: &str, source: &str) -> bool {
    let text = tie_break.to_lowercase();
    let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let arrives = |word: &&str| {
        if word.starts_with("arriv") || word.starts_with("newcom") {
            Some(true)
        } else if word.starts_with("preempt") || word.starts_with("expire") {
            Some(false)
        } else {
            None
        }
    };
    for (place, word) in words.iter().enumerate() {
        let before = words[..place].iter().rev().find_map(arrives);
        let after = words[place + 1..].iter().find_map(arrives);
        let first = match *word {
            "before" | "precedes" => before.or(after.map(|arrival| !arrival)),
            "after" | "behind" | "follows" => before.map(|arrival| !arrival).or(after),
            "first" => before.or(after),
            _ => None,
        };
        if let Some(arrival) = first {
            return arrival;
        }
    }
    !source.contains("mlfq.py")
}

fn read_jobs(case: &JsonInput, policy: &QueuePolicy) -> Result<Vec<Job>, Problem> {
    let given = case.list("jobs")?;
    if given.is_empty() || given.len() > JOBS_MAX {
        return Err(case.problem_at("jobs", format!("expected 1 to {JOBS_MAX} jobs, not {}", given.len())));
    }
    let mut jobs = given.iter().map(|job| read_job(job, policy)).collect::<Result<Vec<_>, _>>()?;
    if policy.key() == "mlfq" {
        timeshare::read_io(&case.object_or_empty("params")?, &given, &mut jobs)?;
    }
    if policy.key() == "wspt" {
        read_weights(&given, &mut jobs)?;
    }
    let mut by_id: Vec<usize> = (0..jobs.len()).collect();
    by_id.order_by(|&a, &b| compare_ids(&jobs[a].id, &jobs[b].id).then(a.cmp(&b)));
    match by_id.windows(2).find(|pair| compare_ids(&jobs[pair[0]].id, &jobs[pair[1]].id).is_eq()) {
        Some(pair) => Err(given[pair[1]].problem_at("id", format!("another job has the id {}", jobs[pair[1]].id))),
        None => Ok(jobs),
    }
}

fn read_job(job: &JsonInput, policy: &QueuePolicy) -> Result<Job, Problem> {
    let id = job.field("id", "a number or a text")?;
    if !id.value().is_number() && !id.value().is_string() {
        return Err(id.mismatch("a number or a text"));
    }
    job.mark_read(&["priority", "deadline", "period", "weight", "tickets"]);
    let Bursts { work: length, io: bursts } = match job.optional("bursts")? {
        Some(given) if ["lottery", "processor_sharing"].contains(&policy.key()) => {
            return Err(given.problem(format!("{} takes a length here, and no bursts", policy.key())));
        }
        Some(given) => read_bursts(&given)?,
        None => {
            Bursts { work: read_positive_ticks(&job.field("length", "a number of ticks above 0")?)?, io: Vec::new() }
        }
    };
    let time = |key: &str| read_ticks(&job.field(key, "a number of ticks from 0 up")?);
    let by_deadline = policy.key() == "rate_monotonic" && policy.keyed_values().choice("by") == 1;
    let mut priority = None;
    let mut deadline = None;
    let mut period = None;
    match policy.key() {
        "priority" => priority = Some(job.integer("priority", -PRIORITY_MAX, PRIORITY_MAX)? as i32),
        "rate_monotonic" if !by_deadline => period = Some(time("period")?),
        "edf" | "least_laxity" | "rate_monotonic" => deadline = Some(Time(time("deadline")?.0)),
        _ => {}
    }
    if period == Some(Duration::ZERO) {
        return Err(job.problem_at("period", "expected a number of ticks above 0, not 0"));
    }
    let arrival = Time(time("arrival")?.0);
    let weight = timeshare::read_share(job, policy)?
        .map_or(Weight { given: 1.0, whole: 1 }, |share| Weight { given: share.into(), whole: share });
    Ok(Job { id: id.value().clone(), arrival, length, priority, deadline, period, weight, io: None, bursts })
}

/// `[3, 2, 2]` is CPU, I/O and CPU in turn. An I/O on a device, or one that comes first, is `{"io": 2, "device": "disk"}`.
fn read_bursts(given: &JsonInput) -> Result<Bursts, Problem> {
    let mut bursts = Bursts::default();
    let mut was_io = None;
    for burst in given.items()? {
        let is_io = burst.value().is_object() || was_io == Some(false);
        if was_io.replace(is_io) == Some(is_io) {
            return Err(burst.mismatch("a CPU burst between two of I/O"));
        }
        if burst.value().is_object() {
            let device = burst.optional("device")?.map_or(Ok(""), |device| device.as_text())?;
            bursts.push_io(read_ticks(&burst.field("io", "a number of ticks")?)?, device);
        } else if is_io {
            bursts.push_io(read_ticks(&burst)?, "");
        } else {
            bursts.push_cpu(read_positive_ticks(&burst)?);
        }
    }
    if bursts.work.is_zero() { Err(given.mismatch("a list with a CPU burst")) } else { Ok(bursts) }
}

fn read_ticks(given: &JsonInput) -> Result<Duration, Problem> {
    let ticks = given.as_number()?;
    let max = LONGEST / Duration::SECOND.0;
    Duration::from_secs_f64(ticks).ok_or_else(|| given.mismatch(&format!("a number of ticks from 0 to {max}")))
}

fn read_positive_ticks(given: &JsonInput) -> Result<Duration, Problem> {
    match read_ticks(given)? {
        Duration::ZERO => Err(given.mismatch("a number of ticks from 0.000001 up")),
        ticks => Ok(ticks),
    }
}

/// Compares two ids. Numbers come before texts, and the digits in a text count as numbers.
fn compare_ids(a: &serde_json::Value, b: &serde_json::Value) -> Ordering {
    match (a.as_f64(), b.as_f64()) {
        (Some(a), Some(b)) => a.total_cmp(&b),
        (Some(_), None) => Ordering::Less,
        (None, Some(_)) => Ordering::Greater,
        (None, None) => natural_order::compare(a.as_str().unwrap_or_default(), b.as_str().unwrap_or_default()),
    }
}

fn time_answer(time: Time) -> Answer {
    Answer::Number(time.as_secs_f64())
}

#[cfg(test)]
mod tests;
