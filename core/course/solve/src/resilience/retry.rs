//! Solvers for exercises on retry schedules, hedged requests, and a deadline along a call chain. A
//! case is the JSON input of one exercise.

use super::{
    Answer, JsonInput, Problem, ResilienceInput as _, SolveResult, list_answer,
    millis_answer_from_micros, number_answer, object_answer, read_mapped_policy, time_answer,
};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::Value;
use switchyard_policies::retry::{PendingRetry, Retry};
use switchyard_scenario::{
    Call, Calls, Client, Distribution, Input, NodeSpec, Policies, Scenario, Source, Step, TaskSpec,
    VERSION,
};
use switchyard_trace::trace::{EventKind, Trace};
use switchyard_world::world::World;

pub(crate) fn schedule(case: &JsonInput) -> SolveResult {
    let kind = case.field("policy", "a text")?.as_option_index(&[
        "fixed",
        "exponential",
        "full",
        "equal",
        "decorrelated",
    ])?;
    let key = ["fixed", "exponential", "full_jitter", "equal_jitter", "decorrelated_jitter"][kind];
    // Each `field:parameter` maps a field of the case to a parameter of the policy, and `!` marks a
    // required one.
    let mut policy = read_mapped_policy::<Retry>(
        key,
        Some(case),
        "!attempts:attempts !baseMs:base capMs:cap factor:factor",
    )?;
    let is_fixed = kind == 0;
    let has_jitter = kind >= 2;
    if !is_fixed && case.optional_field("capMs")?.is_none() {
        policy = policy.with("cap", Value::Duration(Duration::LONGEST));
    }
    let schedule = policy.build();

    let deadline = case.read_or("deadlineMs", JsonInput::as_non_negative, f64::INFINITY)? * 1e3;
    let attempt_duration = |attempt: usize| match case.optional_field("tookMs")? {
        Some(per_attempt) if per_attempt.value().is_array() => {
            // `as_row` reads a list of at least this length.
            per_attempt.as_row(attempt + 1)?[attempt].as_non_negative()
        }
        common => common.map_or(Ok(0.0), |common| common.as_non_negative()),
    };
    let jitter_draws = case.read_or("draws", JsonInput::items, Vec::new())?;

    let mut delays = Vec::new();
    let mut starts = vec![0.0];
    loop {
        let retries = delays.len();
        let now = deadline.min(starts[retries] + attempt_duration(retries)? * 1e3);
        let draw = jitter_draws.get(retries).map_or(Ok(0.0), JsonInput::as_proportion)?;
        let Some(delay) = schedule.delay(
            PendingRetry { retry: retries as u32 + 1, previous: delays.last().copied(), draw },
            deadline - now,
        ) else {
            return object_answer([
                ("delaysMs", list_answer(delays, millis_answer_from_micros)),
                ("startsMs", list_answer(starts, millis_answer_from_micros)),
                ("gaveUpMs", millis_answer_from_micros(now)),
            ]);
        };
        if has_jitter && retries >= jitter_draws.len() {
            return Err(case.problem_at("draws", "expected one for each retry"));
        }
        delays.push(delay);
        starts.push(now + delay);
    }
}

pub(crate) fn hedge(case: &JsonInput) -> SolveResult {
    let copy = |copy: &JsonInput| {
        if copy.value().is_object() {
            Ok((copy.read("fail", JsonInput::as_millis)?, true))
        } else {
            Ok((copy.as_millis()?, false))
        }
    };
    let copies = case.map_list("answers", copy)?;
    let mut policy = read_mapped_policy::<Retry>("hedge", Some(case), "!delayMs:delay")?;
    policy
        .set("attempts", Value::Integer(copies.len() as i64))
        .map_err(|message| case.problem_at("answers", message))?;
    let schedule = policy.build();

    let mut sent = Vec::new();
    // Entries are (end time, whether the copy fails, copy index).
    let mut in_flight = std::collections::BTreeSet::new();
    let mut next = Some(Time::ZERO);
    let mut failed_at = None;
    let winner = loop {
        let first_end =
            in_flight.first().map_or(Time::NEVER, |&(end, ..): &(Time, bool, usize)| end);
        if let Some(now) = failed_at.take().or(next.filter(|next| *next < first_end)) {
            let (latency, fails) = copies[sent.len()];
            in_flight.insert((now + latency, fails, sent.len()));
            sent.push(now);
            next = match schedule.hedge {
                Some(delay) if sent.len() < copies.len() => Some(now + delay),
                _ => None,
            };
            continue;
        }

        match in_flight.pop_first() {
            Some((now, true, _)) => {
                let delay = schedule.delay(
                    PendingRetry { retry: sent.len() as u32, previous: None, draw: 0.0 },
                    f64::MAX,
                );
                failed_at = delay.map(|delay| now + Duration(delay as u64));
            }
            first => break first,
        }
    };

    let losers = (0..sent.len()).filter(|copy| winner.is_none_or(|(_, _, index)| index != *copy));
    let wasted: Duration = losers
        .map(|copy| {
            let (latency, _) = copies[copy];
            latency.min(winner.map_or(Time::NEVER, |(end, ..)| end).since(sent[copy]))
        })
        .sum();
    object_answer([
        ("sentMs", list_answer(sent, time_answer)),
        ("answeredMs", winner.map_or(Answer::Null, |(end, ..)| time_answer(end))),
        ("winner", winner.map_or(Answer::Null, |(_, _, index)| number_answer(index as f64))),
        ("wastedMs", millis_answer_from_micros(wasted.0 as f64)),
    ])
}

/// Simulates a call chain with one service tier per hop.
pub(crate) fn deadline(case: &JsonInput) -> SolveResult {
    let mut world =
        World::new(&call_chain_scenario(case)?).map_err(|problem| case.problem(problem.message))?;
    let mut trace = Trace::new(10_000);
    world.run(Time::NEVER, &mut trace);

    let mut servers = 0;
    let mut worked = 0.0;
    for event in trace.iter() {
        match event.kind {
            EventKind::TaskStarted { remaining, .. } => {
                servers += 1;
                worked += remaining.0 as f64;
            }
            EventKind::TaskPreempted { remaining, .. } => worked -= remaining.0 as f64,
            _ => {}
        }
    }

    let clients = world.metrics().resilience.and_then(|view| view.clients).unwrap_or_default();
    object_answer([
        (
            "answeredMs",
            if clients.answered > 0 {
                millis_answer_from_micros((clients.latency.max * 1e6).round())
            } else {
                Answer::Null
            },
        ),
        ("workedMs", millis_answer_from_micros(worked)),
        ("wastedMs", millis_answer_from_micros(worked * clients.wasted)),
        ("servers", number_answer(servers)),
    ])
}

/// Builds the chain's scenario. Each hop has one worker, which is paused until the hop's queueing
/// time has passed.
fn call_chain_scenario(case: &JsonInput) -> Result<Scenario, Problem> {
    let client = Client {
        propagate: case.field("propagated", "true or false")?.as_flag()?,
        ..Client::default()
    };
    let policies = Policies { client: Some(client), ..Policies::default() };
    let mut scenario = Scenario { version: VERSION, policies, ..Scenario::default() };

    let hops = case.field("hops", "a list")?.as_row(1)?;
    let mut now = Time::ZERO;
    for (index, hop) in hops.iter().enumerate() {
        // Each row is `[queueing time, work]`.
        let hop = hop.as_row(2)?;
        let name = format!("w{}", index + 1);
        let begins = now + hop[0].as_millis()?;
        let work = hop[1].as_millis()?;
        let calls =
            (index + 1 < hops.len()).then(|| Calls::One(Call::to(&format!("w{}", index + 2))));
        let source = Source {
            class: name.clone(),
            nodes: Some(vec![name.clone()]),
            calls,
            ..Source::default()
        };
        scenario.workload.push(match index {
            0 => Source {
                tasks: vec![TaskSpec { work, ..TaskSpec::default() }],
                timeout: Some(case.read("budgetMs", JsonInput::as_millis)?),
                ..source
            },
            _ => Source { service: Some(Distribution::Fixed(work).into()), ..source },
        });

        scenario.nodes.push(NodeSpec::default());
        scenario.script.extend([
            Step { at: Time::ZERO, input: Input::Pause(name.clone()) },
            Step { at: begins, input: Input::Resume(name) },
        ]);
        now = begins + work;
    }
    Ok(scenario)
}
