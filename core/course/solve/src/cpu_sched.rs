//! CPU scheduling exercises: when each job runs. Each case (one exercise, given as JSON) is
//! converted to a scenario and simulated, with one second per tick.

mod size_limits;
mod chart;
mod exact_tick;
mod machine;
mod metrics;
mod periodic;
mod running_start;
pub(super) mod schedulability;
mod tie_break;
mod timeshare;
mod weights;
mod zero_laxity;

pub use chart::{Bar, Chart};

use super::Problem;
use super::answer::Answer;
use super::json_input::{JsonInput, quote_truncated};
use super::{natural_order, scenarios};
use chart::ChartKind;
use machine::Machine;
use metrics::{AnswerFormat, schedule_answer};
use size_limits::check_size_limits;
use std::cmp::Ordering;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::order::Sort as _;
use switchyard_base::policy::{ParamKind, Value};
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{Bursts, Io, IoBurst, Scenario, Source, TaskSpec};
use switchyard_text::phrase;
use switchyard_world::world::World;
use weights::{Weight, read_weights};

/// The maximum number of jobs in one case.
const JOBS_MAX: usize = 100_000;

/// The maximum absolute value of a priority, as in scenarios.
const PRIORITY_MAX: i64 = 1_000_000;

/// The maximum number of simulation steps for one case. Cases within the other limits stay below
/// it.
const STEPS_MAX: u64 = 100_000_000;

/// The share of a time that may be rounded away.
const ROUNDING_MAX: f64 = 1e-3;

/// Policy names used in exercises, each with the key of the queue policy that implements it.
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
    ("llf-zero", "least_laxity"),
    ("wspt", "wspt"),
    ("lpt", "lpt"),
    ("lrtf", "lpt"),
    ("hrrn", "hrrn"),
    ("mlq", "mlfq"),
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
    /// The time that the job had spent in the ready queue before the schedule began.
    waited: Duration,
    length: Duration,
    priority: Option<i32>,
    /// The absolute deadline, on the same time axis as `arrival`.
    deadline: Option<Time>,
    period: Option<Duration>,
    weight: Weight,
    /// I/O at regular intervals of CPU time.
    io: Option<Io>,
    /// Individually listed I/O bursts.
    bursts: Vec<IoBurst>,
}

impl Job {
    /// Returns the job's times and lengths, in microseconds.
    fn times(&self) -> impl Iterator<Item = u64> {
        let bursts = self.bursts.iter().flat_map(|burst| [burst.after.0, burst.length.0]);
        let deadline = self.deadline.map(|deadline| deadline.0);
        [self.arrival.0, self.length.0].into_iter().chain(deadline).chain(bursts)
    }
}

/// Schedules `jobs` under `policy`, with the optional `params` and `tie_break`. The answer has
/// `per_job`, `avg`, `trace` and `makespan`, plus `sum_weighted_completion` for `wspt`. A lottery's
/// answer has `winner_sequence` and `finish` instead. A case with `tasks` instead of `jobs` goes to
/// [`periodic`].
pub(super) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let policy = tie_break::apply(case, read_policy(case)?)?;
    let params = case.object_or_empty("params")?;
    // Jobs that share a processor all run at once.
    let context_switch = if policy.key() == "processor_sharing" {
        None
    } else {
        params.optional_field("context_switch")?
    };
    let context_switch = context_switch.map_or(Ok(Duration::ZERO), |length| read_ticks(&length))?;
    if case.optional_field("jobs")?.is_none() && case.optional_field("tasks")?.is_some() {
        return periodic::solve(case, &policy, context_switch);
    }
    let machine = Machine::read(&params, context_switch)?;
    let jobs = read_jobs(case, &policy, &machine)?;
    zero_laxity::check_deadlines(case, &policy, &jobs)?;
    let policy = exact_tick::apply(case, policy, jobs.iter().flat_map(Job::times), context_switch);
    let charges_first =
        running_start::charges_first_dispatch(&params, &policy, &machine, context_switch)?;
    check_size_limits(case, &policy, &jobs, context_switch)?;

    // The factor by which simulated times exceed the case's times, to limit rounding errors.
    let scale = timeshare::time_scale(&policy, &jobs);
    // Ties go to the longer wait and then to the lower id, and the simulation numbers tasks in the
    // order in which they are listed.
    let mut order: Vec<usize> = (0..jobs.len()).collect();
    order.order_by(|&a, &b| {
        jobs[a]
            .arrival
            .cmp(&jobs[b].arrival)
            .then(jobs[b].waited.cmp(&jobs[a].waited))
            .then_with(|| compare_ids(&jobs[a].id, &jobs[b].id))
    });
    // Shift all deadlines equally so that each lies after its job's arrival. The shift does not
    // affect the scheduling order, except under the rule of zero laxity, which needs none.
    let needed_shift = |job: &Job| Some(job.arrival.since(job.deadline?).0 + 1);
    let deadline_shift = if zero_laxity::applies(&policy) {
        Duration::ZERO
    } else {
        Duration(jobs.iter().filter_map(needed_shift).max().unwrap_or(0))
    };
    let task = |&index: &usize| {
        let Job { arrival, length, priority, deadline, period, weight, io, .. } = jobs[index];
        let deadline = deadline.map(|deadline| (deadline + deadline_shift).since(arrival));
        let arrival = Time(arrival.0 * scale);
        let length = Duration(timeshare::processor_time(&policy, length).0 * scale);
        TaskSpec {
            deadline,
            period,
            weight: Some(weight.scaled),
            io,
            ..scenarios::task(arrival, length, priority)
        }
    };
    let mut tasks =
        Source { tasks: order.iter().map(task).collect(), ..scenarios::empty_source("jobs") };
    if charges_first {
        running_start::prepend_task(&mut tasks.tasks);
    }
    let first_task = usize::from(charges_first);

    let mut scenario = machine.scenario(&policy, tasks);
    let has_unsupported_bursts = |job: &Job| {
        job.bursts
            .iter()
            .any(|burst| !burst.is_allowed_under(scenario.policies.binding, job.length))
    };
    if let Some(job) = jobs.iter().position(has_unsupported_bursts) {
        let message = "with several servers, a job begins and ends with a CPU burst";
        return Err(case.problem_at(&format!("jobs[{job}].bursts"), message));
    }
    // The levels of a feedback queue are only known with one server, because a central queue does
    // not report the scores behind its choices.
    let has_feedback = policy.key() == "mlfq" && !timeshare::has_fixed_levels(&policy);
    let levels =
        (has_feedback && machine.servers == 1).then(|| policy.keyed_values().integer("num_queues"));
    let mut chart = Chart::new(first_task + order.len());
    chart.kind = match policy.key() {
        "mlfq" => ChartKind::Levels,
        "processor_sharing" => ChartKind::Shared,
        _ => ChartKind::Plain,
    };
    scenario.multiprogramming = machine.memory;
    for (task, &job) in scenario.workload[0].tasks[first_task..].iter_mut().zip(&order) {
        task.io_bursts.clone_from(&jobs[job].bursts);
    }
    simulate_into_chart(case, scenario, context_switch, &mut chart)?;
    if charges_first {
        chart.remove_first_task(running_start::LEAD_TIME);
    }

    periodic::check_single_releases(case, Time(chart.end().0 / scale))?;
    // By default, the answer for a feedback queue has only the fields of OSTEP's simulator.
    let has_all_metrics = params
        .optional_field("all_metrics")?
        .map_or(Ok(levels.is_none()), |flag| flag.as_flag())?;
    let format = AnswerFormat {
        has_all_metrics,
        weighted: policy.key() == "wspt",
        levels,
        has_admissions: machine.memory.is_some(),
        time_scale: scale as f64,
    };
    Ok(match policy.key() {
        "lottery" => timeshare::lottery_answer(&jobs, &order, &chart),
        _ => schedule_answer(&jobs, &order, &chart, format),
    })
}

fn simulate_into_chart(
    case: &JsonInput,
    mut scenario: Scenario,
    context_switch: Duration,
    chart: &mut Chart,
) -> Result<(), Problem> {
    scenario.context_switch = context_switch;
    // These parameters are applied, but the others leave them nothing to decide.
    for input in scenario
        .unread_queue_params()
        .into_iter()
        .filter_map(|param| case.value().get("params")?.get(param))
    {
        case.context().warn(
            input,
            phrase!("has no effect with the other parameters", "在其他参数的取值下不起作用"),
        );
    }
    let mut world = World::new(&scenario).map_err(|problem| case.problem(problem.to_string()))?;
    if world.run_with_step_limit(Time::NEVER, STEPS_MAX, chart) {
        Ok(())
    } else {
        Err(case.problem(format!("this takes more than {STEPS_MAX} steps to simulate")))
    }
}

fn read_policy(case: &JsonInput) -> Result<QueuePolicy, Problem> {
    let name = case.text("policy")?;
    let Some((_, key)) = POLICIES.iter().find(|(alias, _)| *alias == name) else {
        let aliases: Vec<_> = POLICIES.iter().map(|(alias, _)| *alias).collect();
        let message = format!(
            "there is no policy {} here: expected one of {}",
            quote_truncated(name),
            aliases.join(", ")
        );
        return Err(case.problem_at("policy", message));
    };

    let mut policy = QueuePolicy::new(key).expect("`POLICIES` holds only keys of queue policies");
    let params = case.object_or_empty("params")?;
    // The parameter of any policy is an error beside `params`, where it would not be applied.
    for other in POLICIES.iter().filter_map(|(_, key)| QueuePolicy::new(key)) {
        for param in other.entry().params {
            case.context().add_known_key(param.key);
        }
    }

    if matches!(name, "rr" | "round_robin" | "priority_rr") {
        params.positive_number("quantum")?;
    }
    if name == "priority_rr" {
        policy = policy.with("preemptive", Value::Flag(true));
    }
    if name == "mlq" {
        return timeshare::multilevel(policy, &params);
    }
    if name == "lrtf" {
        policy = policy.with("preempt_every", Value::Duration(Duration::SECOND));
    }
    if let Some(policy) = timeshare::read_timeshare_policy(key, &params)? {
        return Ok(policy);
    }

    let implied_by_name = match name {
        "priority_nonpreemptive" => Some(("preemptive", Value::Flag(false))),
        "priority_preemptive" | "priority_preemptive_resume" => {
            Some(("preemptive", Value::Flag(true)))
        }
        // Option 1 of `by` is `deadline`.
        "dm" | "deadline_monotonic" => Some(("by", Value::Choice(1))),
        // Option 1 of `preempt` is `at_zero`.
        "llf-zero" => Some(("preempt", Value::Choice(1))),
        _ => None,
    };
    with_params(policy, implied_by_name.into_iter().collect(), &params)
}

/// Returns `policy` with the parameter values in `fixed`. Its other parameters are read from
/// `params` by key.
fn with_params(
    mut policy: QueuePolicy,
    fixed: Vec<(&str, Value)>,
    params: &JsonInput,
) -> Result<QueuePolicy, Problem> {
    for param in
        policy.entry().params.iter().filter(|param| fixed.iter().all(|(key, _)| *key != param.key))
    {
        if let Some(input) = params.optional_field(param.key)? {
            let value = read_param(&input, &param.kind)?;
            policy.set(param.key, value).map_err(|message| input.problem(message))?;
        }
    }
    Ok(fixed.into_iter().fold(policy, |policy, (key, value)| policy.with(key, value)))
}

fn read_param(input: &JsonInput, kind: &ParamKind) -> Result<Value, Problem> {
    Ok(match kind {
        ParamKind::Duration { .. } => Value::Duration(read_ticks(input)?),
        ParamKind::Integer { min, max, .. } => Value::Integer(input.as_integer(*min, *max)?),
        ParamKind::Real { .. } => Value::Real(input.as_number()?),
        ParamKind::Flag { .. } => Value::Flag(input.as_flag()?),
        ParamKind::Choice { options, .. } => {
            let text = input.as_text()?;
            let index = options.iter().position(|option| *option == text);
            Value::Choice(index.ok_or_else(|| input.mismatch(&kind.to_string()))?)
        }
        ParamKind::Durations { .. } => {
            Value::Durations(one_or_many(input)?.iter().map(read_ticks).collect::<Result<_, _>>()?)
        }
        ParamKind::Integers { min, max, .. } => {
            let list = one_or_many(input)?;
            Value::Integers(
                list.iter().map(|entry| entry.as_integer(*min, *max)).collect::<Result<_, _>>()?,
            )
        }
    })
}

/// Returns the items of a list, or a single value as a one-item list.
fn one_or_many<'a>(input: &JsonInput<'a>) -> Result<Vec<JsonInput<'a>>, Problem> {
    if input.value().is_array() { input.items() } else { Ok(vec![input.clone()]) }
}

fn read_jobs(
    case: &JsonInput,
    policy: &QueuePolicy,
    machine: &Machine,
) -> Result<Vec<Job>, Problem> {
    let inputs = case.list("jobs")?;
    if inputs.is_empty() || inputs.len() > JOBS_MAX {
        return Err(
            case.problem_at("jobs", format!("expected 1 to {JOBS_MAX} jobs, not {}", inputs.len()))
        );
    }
    let mut jobs =
        inputs.iter().map(|job| read_job(job, policy, machine)).collect::<Result<Vec<_>, _>>()?;
    running_start::read_waited(&inputs, &mut jobs, policy, machine)?;
    if policy.key() == "mlfq" {
        timeshare::read_io(&case.object_or_empty("params")?, &inputs, &mut jobs)?;
    }
    if policy.key() == "wspt" {
        read_weights(&inputs, &mut jobs)?;
    }
    let mut by_id: Vec<usize> = (0..jobs.len()).collect();
    by_id.order_by(|&a, &b| compare_ids(&jobs[a].id, &jobs[b].id).then(a.cmp(&b)));
    match by_id.windows(2).find(|pair| compare_ids(&jobs[pair[0]].id, &jobs[pair[1]].id).is_eq()) {
        Some(pair) => Err(inputs[pair[1]]
            .problem_at("id", format!("another job has the id {}", jobs[pair[1]].id))),
        None => Ok(jobs),
    }
}

fn read_job(job: &JsonInput, policy: &QueuePolicy, machine: &Machine) -> Result<Job, Problem> {
    let id = job.field("id", "a number or a text")?;
    if !id.value().is_number() && !id.value().is_string() {
        return Err(id.mismatch("a number or a text"));
    }
    for key in ["priority", "deadline", "period", "weight", "tickets"] {
        if let Some(field) = job.value().get(key) {
            job.context().mark_shared(field);
        }
    }

    let Bursts { work: length, io: bursts } = match job.optional_field("bursts")? {
        Some(input) if ["lottery", "processor_sharing"].contains(&policy.key()) => {
            return Err(
                input.problem(format!("{} takes a length here, and no bursts", policy.key()))
            );
        }
        Some(input) => read_bursts(&input)?,
        None => Bursts {
            work: read_positive_ticks(&job.field("length", "a number of ticks above 0")?)?,
            io: Vec::new(),
        },
    };
    let time = |key: &str| read_ticks(&job.field(key, "a number of ticks from 0 up")?);
    // The options of `by` are `period` (0) and `deadline` (1).
    let by_deadline = policy.key() == "rate_monotonic" && policy.keyed_values().choice("by") == 1;
    let priority = if timeshare::has_fixed_levels(policy) {
        Some(job.integer("level", 1, policy.keyed_values().integer("num_queues"))? as i32)
    } else if policy.key() == "priority" || machine.admits_by_priority() {
        Some(job.integer("priority", -PRIORITY_MAX, PRIORITY_MAX)? as i32)
    } else {
        None
    };
    let mut deadline = None;
    let mut period = None;
    match policy.key() {
        "rate_monotonic" if !by_deadline => period = Some(time("period")?),
        "edf" | "least_laxity" | "rate_monotonic" => deadline = Some(Time(time("deadline")?.0)),
        _ => {}
    }
    if period == Some(Duration::ZERO) {
        return Err(job.problem_at("period", "expected a number of ticks above 0, not 0"));
    }
    let arrival = Time(time("arrival")?.0);
    let weight = timeshare::read_tickets_or_weight(job, policy)?.map_or(
        Weight { original: 1.0, scaled: 1 },
        |share| Weight { original: share.into(), scaled: share },
    );
    Ok(Job {
        id: id.value().clone(),
        arrival,
        waited: Duration::ZERO,
        length,
        priority,
        deadline,
        period,
        weight,
        io: None,
        bursts,
    })
}

/// Reads a job's bursts. `[3, 2, 2]` means CPU, I/O and CPU in turn. I/O on a named device, or as
/// the first burst, is written `{"io": 2, "device": "disk"}`.
fn read_bursts(input: &JsonInput) -> Result<Bursts, Problem> {
    let mut bursts = Bursts::default();
    let mut was_io = None;
    for burst in input.items()? {
        let is_io = burst.value().is_object() || was_io == Some(false);
        if was_io.replace(is_io) == Some(is_io) {
            return Err(burst.mismatch("a CPU burst between two of I/O"));
        }
        if burst.value().is_object() {
            let device =
                burst.optional_field("device")?.map_or(Ok(""), |device| device.as_text())?;
            bursts.push_io(read_ticks(&burst.field("io", "a number of ticks")?)?, device);
        } else if is_io {
            bursts.push_io(read_ticks(&burst)?, "");
        } else {
            bursts.push_cpu(read_positive_ticks(&burst)?);
        }
    }
    if bursts.work.is_zero() { Err(input.mismatch("a list with a CPU burst")) } else { Ok(bursts) }
}

fn read_ticks(input: &JsonInput) -> Result<Duration, Problem> {
    let ticks = input.as_number()?;
    let max = LONGEST_MICROS / Duration::SECOND.0;
    let time = Duration::from_secs_f64(ticks)
        .ok_or_else(|| input.mismatch(&format!("a number of ticks from 0 to {max}")))?;

    if (time.as_secs_f64() - ticks).abs() > ticks * ROUNDING_MAX {
        return Err(input.mismatch("at most 6 decimals (write all times in a smaller unit)"));
    }
    Ok(time)
}

fn read_positive_ticks(input: &JsonInput) -> Result<Duration, Problem> {
    match read_ticks(input)? {
        Duration::ZERO => Err(input.mismatch("a number of ticks from 0.000001 up")),
        ticks => Ok(ticks),
    }
}

/// Compares two ids. Numbers come before texts, and the digits in a text count as numbers.
fn compare_ids(a: &serde_json::Value, b: &serde_json::Value) -> Ordering {
    match (a.as_f64(), b.as_f64()) {
        (Some(a), Some(b)) => a.total_cmp(&b),
        (Some(_), None) => Ordering::Less,
        (None, Some(_)) => Ordering::Greater,
        (None, None) => {
            natural_order::compare(a.as_str().unwrap_or_default(), b.as_str().unwrap_or_default())
        }
    }
}

fn time_answer(time: Time) -> Answer {
    Answer::Number(time.as_secs_f64())
}
