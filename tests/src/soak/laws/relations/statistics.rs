//! Relations between the statistics of runs that differ in their warm-up, length or policies.

use super::case::{Case, draw_policy, draw_time, one_in, pick, policy, task_name};
use super::{Experiment, Relation, Verdict};
use crate::soak::laws::{check_at_most, check_close};
use switchyard::clock::{Duration, Time};
use switchyard::predicate::{Facts, TaskState};
use switchyard::race::Race;
use switchyard::scenario::{Arrivals, Client, Distribution, Source};
use switchyard_api::ledger::RETAINED_TASK_RECORDS;

pub const RELATIONS: &[Relation] = &[
    ("additive_windows", additive_windows),
    ("windowed_amplification", windowed_amplification),
    ("paired_difference", paired_difference),
    ("starved_tenant", starved_tenant),
    ("final_facts", final_facts),
];

/// The metrics that are averages over the time after the warm-up.
const TIME_AVERAGES: [&str; 3] = ["mean_in_system", "mean_waiting", "throughput"];

/// Checks that an average over a whole run is the weighted mean of that of a run which ends early,
/// and that of a run whose warm-up ends then. So a warm-up does not change a steady throughput.
fn additive_windows(experiment: &mut Experiment) -> Verdict {
    let mut case = Case::draw(&mut experiment.rng);
    let end = experiment.run(&case)?.end();
    // An odd time is hardly ever that of a completion, which would belong to both windows.
    let split = draw_time(&mut experiment.rng, end) + Duration(1);
    let until = split + Duration::SECOND * pick(&mut experiment.rng, &[1, 3, 10]);
    case.until = Some(until);

    let whole = experiment.run(&case)?;
    let head = experiment.run(&Case { until: Some(split), ..case.clone() })?;
    let tail = experiment.run(&Case { warm_up: split.since(Time::ZERO), ..case })?;
    whole.check_same_times(&tail)?;

    for name in TIME_AVERAGES {
        let total = whole.metric(name)? * until.as_secs_f64();
        let rest = total - head.metric(name)? * split.as_secs_f64();
        check_close(name, tail.metric(name)?, rest / until.since(split).as_secs_f64())?;
    }
    Ok(true)
}

/// Checks that the amplification after a warm-up is that of the attempts and requests which a run
/// lacks if it ends with the warm-up, and that the warm-up changes neither count.
fn windowed_amplification(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw(rng);
    case.remove_dependencies();
    let timeout = Duration::from_millis(pick(rng, &[500, 1_000, 3_000]));
    case.policies.client = Some(Client { timeout: Some(timeout), ..Client::default() });
    case.policies.retry = Some(policy("fixed"));
    let split = draw_time(rng, case.tasks[case.tasks.len() - 1].arrival) + Duration(1);
    case.until = Some(split + Duration::from_secs(30));

    let whole = experiment.run(&case)?;
    let head = experiment.run(&Case { until: Some(split), ..case.clone() })?;
    let tail = experiment.run(&Case { warm_up: split.since(Time::ZERO), ..case })?;
    for name in ["clients.requests", "clients.attempts"] {
        check_close(name, tail.metric(name)?, whole.metric(name)?)?;
    }

    let requests = whole.metric("clients.requests")? - head.metric("clients.requests")?;
    let attempts = whole.metric("clients.attempts")? - head.metric("clients.attempts")?;
    if requests == 0.0 {
        return Ok(false);
    }
    check_close("the amplification", tail.metric("clients.amplification")?, attempts / requests)
}

/// Checks that a race's paired difference is the difference of the lanes' mean turnaround times, if
/// all tasks complete and at least one arrives after the warm-up.
fn paired_difference(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut first = Case::draw(rng);
    if one_in(rng, 2) {
        first.warm_up =
            draw_time(rng, first.tasks[first.tasks.len() - 1].arrival).since(Time::ZERO);
    }
    let mut second = first.clone();
    second.policies.queue = draw_policy(rng);
    if second.policies == first.policies {
        return Ok(false);
    }

    let first_mean = experiment.run(&first)?.metric("all.turnaround.mean")?;
    let second_mean = experiment.run(&second)?.metric("all.turnaround.mean")?;

    let scenario = first.scenario(experiment.seed);
    let lanes = [("first", first.policies), ("second", second.policies)];
    let mut race = Race::from_policies(&scenario, &lanes, 1).map_err(|error| error.to_string())?;
    while !race.advance(u64::MAX).map_err(|error| error.to_string())? {}
    let table = race.table();
    let paired = table.lanes[1].paired.as_ref().ok_or("the race has no paired difference")?;
    check_close("the paired difference", paired.difference.mean, second_mean - first_mean)
}

/// Checks that a run which ends while a tenant starves is not reported as fair. A tenant starves if
/// none of its tasks has started, and each has already been slowed down twice as much as any task
/// of the other tenant ever is. Jain's index of two such slowdowns is at most 0.9.
fn starved_tenant(experiment: &mut Experiment) -> Verdict {
    let mut case = Case::draw_on_one_node(&mut experiment.rng);
    case.remove_overheads();
    case.use_one_core_per_task();
    case.nodes[0].cpu = 1.0;
    case.nodes[0].speed = 1.0;
    case.tasks.truncate(3);
    let whole = experiment.run(&case)?;

    let tasks = case.tasks.iter().zip(&whole.tasks);
    let (served, starved): (Vec<_>, Vec<_>) =
        tasks.partition(|(spec, _)| spec.tenant == case.tasks[0].tenant);
    let Some(first_start) = starved.iter().map(|(_, task)| task.start()).min() else {
        return Ok(false);
    };
    let until = Time(first_start.0 - 1);

    let slowdown = |arrival: Time, end: Time, work: Duration| {
        end.since(arrival).as_secs_f64() / work.as_secs_f64()
    };
    let worst_served = served
        .iter()
        .filter(|(spec, _)| spec.arrival <= until)
        .map(|(spec, task)| slowdown(spec.arrival, task.end, spec.work))
        .fold(1.0, f64::max);
    let best_starved = starved
        .iter()
        .filter(|(spec, _)| spec.arrival <= until)
        .map(|(spec, _)| slowdown(spec.arrival, until, spec.work))
        .reduce(f64::min);
    if best_starved.is_none_or(|slowdown| slowdown < 2.0 * worst_served) {
        return Ok(false);
    }

    match experiment.run(&Case { until: Some(until), ..case })?.metric("fairness") {
        Ok(fairness) => check_at_most("fairness", fairness, 0.9),
        Err(_) => Ok(false),
    }
}

/// Checks that what is known of an ended task stays the same in a longer run. Some runs go on until
/// the ledger has dropped the task's record.
fn final_facts(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw(rng);
    case.policies.queue_limit = pick(rng, &[None, Some(0), Some(1)]);
    case.until = Some(Time::ZERO + Duration::from_secs(pick(rng, &[3, 10, 30])));
    if one_in(rng, 100) {
        case.background.push(Source {
            class: "other".into(),
            start: Time::ZERO + Duration::from_secs(300),
            arrivals: Some(Arrivals::Deterministic { every: Duration::from_millis(100) }),
            service: Some(Distribution::Fixed(Duration::from_millis(1)).into()),
            limit: Some(3 * RETAINED_TASK_RECORDS as u64),
            ..Source::default()
        });
    }
    let short = experiment.run(&case)?.world;
    case.until = Some(Time::ZERO + Duration::from_secs(1_000));
    let long = experiment.run(&case)?.world;

    let mut has_applied = false;
    for name in (0..case.tasks.len()).map(task_name) {
        let states = [TaskState::Finished, TaskState::Rejected, TaskState::Late];
        let before = states.map(|state| Facts::task(&short, &name, state));
        let after = states.map(|state| Facts::task(&long, &name, state));
        if let [Some(true), _, _] | [_, Some(true), _] = before {
            has_applied = true;
            if before != after {
                return Err(format!("{states:?} of {name} change from {before:?} to {after:?}"));
            }
        }
    }
    Ok(has_applied)
}
