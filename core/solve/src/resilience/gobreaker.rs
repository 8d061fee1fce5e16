//! Exercises on the Go circuit breaker `gobreaker`, with times in seconds. The answer has the state
//! and the counts after each entry of `calls`.
//!
//! An entry is a text (`fail`, `succeed x5`, `succeed and fail`, `advance 60 s + 1 ns`), a list
//! that begins with one, or `[second, text]`.

use super::guard::try_send;
use super::{Answer, JsonInput, Problem, SolveResult, list_answer, object_answer, text_answer};
use crate::answer::number_record;
use switchyard_base::clock::{Duration, Time, seconds_per_unit};
use switchyard_base::policy::{Policy, Value};
use switchyard_policies::guard::{EndedAttempt, Gate as _, Guard};
use switchyard_policies::internals::Breaker;

/// The maximum repeat count of one entry.
const REPEATS_MAX: u32 = 10_000;

pub(crate) fn solve(case: &JsonInput) -> SolveResult {
    let mut breaker = Breaker::new(read_policy(&case.field("config", "an object")?)?.values());
    let mut now = Time::ZERO;
    let mut states = Vec::new();
    let key = if case.optional_field("calls")?.is_none() && case.optional_field("steps")?.is_some()
    {
        "steps"
    } else {
        "calls"
    };

    let counts = case.map_list(key, |entry| {
        let mut row = if entry.value().is_array() { entry.as_row(1)? } else { vec![entry.clone()] };
        if row.len() > 1 && row[0].value().is_number() {
            now = now.max(Time::ZERO + seconds(&row.remove(0))?);
        }
        let expected =
            || row[0].mismatch("a step such as \"fail x5\", \"succeed\" or \"advance 60 s\"");
        step(&mut breaker, &mut now, row[0].as_text()?).ok_or_else(expected)?;

        states.push(["closed", "half-open", "open"][breaker.state as usize]);
        let counts = breaker.counts;
        Ok(number_record([
            ("requests", counts.requests.into()),
            ("total_successes", counts.successes.into()),
            ("total_failures", counts.failures.into()),
            ("consecutive_successes", counts.successes_in_a_row.into()),
            ("consecutive_failures", counts.failures_in_a_row.into()),
        ]))
    })?;
    object_answer([("states", list_answer(states, text_answer)), ("counts", Answer::List(counts))])
}

fn seconds(input: &JsonInput) -> Result<Duration, Problem> {
    Ok(Duration((input.as_number_within(0.0, 1e9)? * 1e6).round() as u64))
}

fn read_policy(config: &JsonInput) -> Result<Policy<Guard>, Problem> {
    // Guards are the policies that hold back a client's calls. The last argument maps a field of
    // `config` to a parameter of the policy.
    let mut policy = super::read_mapped_policy::<Guard>(
        "consecutive_breaker",
        Some(config),
        "max_requests_half_open:trials",
    )?
    .with("wait", Value::Duration(config.read_or("timeout", seconds, Duration::from_secs(60))?))
    .with("interval", Value::Duration(config.read_or("interval", seconds, Duration::ZERO)?));

    let Some(rule) = config.optional_field("ready_to_trip")? else { return Ok(policy) };
    let invalid_rule = || {
        rule.mismatch("\"consecutive failures > 5\" or \"requests >= 3 and failure ratio >= 0.6\"")
    };
    let bounds: Vec<_> = rule.as_text()?.split('>').skip(1).collect();
    if !(1..=2).contains(&bounds.len()) {
        return Err(invalid_rule());
    }

    for (index, bound) in bounds.iter().enumerate() {
        let value: f64 = bound
            .split([' ', '=', ',', '&', ')'])
            .find_map(|word| word.parse().ok())
            .ok_or_else(invalid_rule)?;
        let result = match index {
            0 => policy.set(
                "failures",
                Value::Integer((value as i64).saturating_sub(bound.starts_with('=').into())),
            ),
            _ => policy.set("ratio", Value::Real(value)),
        };
        result.map_err(|_| invalid_rule())?;
    }
    Ok(policy)
}

fn step(breaker: &mut Breaker, now: &mut Time, text: &str) -> Option<()> {
    if let Some(lengths) = text.strip_prefix("advance") {
        for length in lengths.split('(').next()?.split('+').map(str::trim) {
            let (amount, name) = length.split_at(length.find(char::is_alphabetic)?);
            let amount: f64 = amount.trim().parse().ok()?;
            // Round nanoseconds up, so that the timeout plus 1 ns exceeds the timeout.
            *now = *now
                + Duration(if name == "ns" {
                    (amount / 1e3).ceil()
                } else {
                    (amount * seconds_per_unit(name)? * 1e6).round()
                } as u64);
        }
        breaker.advance(*now);
        return Some(());
    }

    let words = || text.split([' ', ',', '(', ')']);
    let outcome = |word| {
        ["fail", "failure", "succeed", "success", "ok"]
            .iter()
            .position(|candidate| *candidate == word)
    };
    // The first two words mean a failure, and the others a success.
    let outcomes: Vec<_> = words().filter_map(outcome).map(|index| index >= 2).take(100).collect();
    let times = words().find_map(|word| word.strip_prefix('x')?.parse().ok()).unwrap_or(1);
    if times > REPEATS_MAX || outcomes.is_empty() {
        return None;
    }

    for ok in outcomes.repeat(times as usize) {
        if try_send(breaker, *now, false) {
            breaker.on_ended(&EndedAttempt { sent: *now, now: *now, ok, in_flight: 1 });
        }
    }
    Some(())
}
