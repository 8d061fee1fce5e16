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
/// The maximum number of calls that one entry lists.
const CALLS_MAX: usize = 100;
/// The words of an entry that are neither an outcome nor a count.
const FILLERS: &str = "and then a an the call calls request requests x × time times once again \
                       more in row consecutive at";

/// A quantity that `ready_to_trip` compares with a bound.
#[derive(Clone, Copy)]
enum Quantity {
    ConsecutiveFailures,
    Requests,
    FailureRatio,
}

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
    // As in gobreaker, a timeout of 0 stands for the default.
    let timeout = config.read_or("timeout", seconds, Duration::ZERO)?;
    let timeout = if timeout.is_zero() { Duration::from_secs(60) } else { timeout };

    // Guards are the policies that hold back a client's calls. The last argument maps a field of
    // `config` to a parameter of the policy.
    let mut policy = super::read_mapped_policy::<Guard>(
        "consecutive_breaker",
        Some(config),
        "max_requests_half_open:trials",
    )?
    .with("wait", Value::Duration(timeout))
    .with("interval", Value::Duration(config.read_or("interval", seconds, Duration::ZERO)?));

    let Some(rule) = config.optional_field("ready_to_trip")? else { return Ok(policy) };
    let invalid_rule = || {
        rule.mismatch("\"consecutive failures > 5\" or \"requests >= 3 and failure ratio >= 0.6\"")
    };
    let mut text = rule.as_text()?;
    if let Some((conditions, remark)) = text.rsplit_once('(')
        && !remark.contains(['<', '>'])
    {
        text = conditions;
    }
    let text = text.to_lowercase().replace("&&", ",").replace(" and ", ",");
    let clauses =
        text.split(',').filter(|clause| !matches!(clause.trim(), "" | "default" | "the default"));
    let conditions: Option<Vec<_>> = clauses.map(parse_condition).collect();
    let (count, ratio) = match conditions.as_deref() {
        Some(&[(Quantity::ConsecutiveFailures, count)]) => (count, None),
        Some(&[(Quantity::FailureRatio, ratio)]) => (0.0, Some(ratio)),
        Some(
            &[(Quantity::Requests, count), (Quantity::FailureRatio, ratio)]
            | &[(Quantity::FailureRatio, ratio), (Quantity::Requests, count)],
        ) => (count, Some(ratio)),
        _ => return Err(invalid_rule()),
    };

    // The rule is only tested after a failure, when the count and the ratio are above 0.
    let failures = (count.ceil() as i64).max(1) - 1;
    policy.set("failures", Value::Integer(failures)).map_err(|_| invalid_rule())?;
    if let Some(ratio) = ratio {
        let ratio = Value::Real(ratio.max(f64::MIN_POSITIVE));
        policy.set("ratio", ratio).map_err(|_| invalid_rule())?;
    }
    Ok(policy)
}

/// Parses a comparison such as `requests >= 3` or `counts.Requests > 2`, in lower case. Returns the
/// quantity with the smallest number that satisfies it.
fn parse_condition(text: &str) -> Option<(Quantity, f64)> {
    let (subject, bound) = text.split_once('>')?;
    let letters = subject.replace(|ch: char| !ch.is_alphabetic(), "");
    let names_failures = letters.contains("fail") || letters.contains("error");
    let quantity = if letters.contains("success") {
        return None;
    } else if letters.ends_with("ratio")
        || letters.ends_with("rate")
        || names_failures && subject.contains('/')
    {
        Quantity::FailureRatio
    } else if letters.contains("consecutive")
        || letters.ends_with("inarow")
        || letters == "failures"
    {
        Quantity::ConsecutiveFailures
    } else if !names_failures && (letters.ends_with("requests") || letters.ends_with("calls")) {
        Quantity::Requests
    } else {
        return None;
    };

    // A remark in parentheses may follow the number.
    let number = bound.split('(').next()?.trim_matches([' ', '=', ')', '}']);
    let number = number.parse::<f64>().ok().filter(|number| *number >= 0.0)?;
    Some((quantity, if bound.starts_with('=') { number } else { number.next_up() }))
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

    let (outcomes, times) = parse_calls(text)?;
    for ok in outcomes.repeat(times as usize) {
        if try_send(breaker, *now, false) {
            breaker.on_ended(&EndedAttempt { sent: *now, now: *now, ok, in_flight: 1 });
        }
    }
    Some(())
}

/// Parses an entry such as `succeed and fail x3` or `fail 6 times`. Returns whether each call
/// succeeds, and how often the calls are repeated.
fn parse_calls(text: &str) -> Option<(Vec<bool>, u32)> {
    let (calls, remark) = text.split_once('(').unwrap_or((text, ""));
    let calls = calls.split("->").next()?;
    let parse_count = |word: &str| word.trim_matches(['x', '×']).parse::<u32>().ok();

    let mut outcomes = Vec::new();
    let mut times = None;
    for word in calls.split([' ', ',']).filter(|word| !word.is_empty()) {
        match word {
            "fail" | "failure" => outcomes.push(false),
            "succeed" | "success" | "ok" => outcomes.push(true),
            _ if FILLERS.split(' ').any(|filler| filler == word) => {}
            _ if times.is_none() => times = Some(parse_count(word)?),
            _ => return None,
        }
    }

    // A number in a remark counts only if it is marked, as in `fail (x5, trips)` or `fail (5 times)`.
    let parse_marked = |part: &str| {
        let part = part.replace("times", "x").replace(' ', "");
        if part.contains(['x', '×']) { parse_count(&part) } else { None }
    };
    let clauses = remark.split([',', ';', ')']).chain(remark.split_inclusive("times"));
    let mut parts = clauses.chain(remark.split([' ', ')']));
    let times = times.or_else(|| parts.find_map(parse_marked)).unwrap_or(1);

    (times <= REPEATS_MAX && (1..=CALLS_MAX).contains(&outcomes.len())).then_some((outcomes, times))
}
