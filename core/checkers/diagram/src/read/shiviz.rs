//! A parser for ShiViz logs, in which each event has a host, a vector clock in JSON, and a text.
//!
//! The first line may be a regular expression with the groups `host`, `clock` and `event`, and the
//! second line may then be one that separates executions. Otherwise the host is the word before the
//! clock, and the text is after the clock, on the line above, or, if the log begins with a clock as
//! GoVector's does, on the line below.
//!
//! A banner such as `=== Execution #2 ===` separates executions only if a host's counter restarts
//! after it. GoVector writes a banner into the file of each host, and those files are concatenated.

use super::budgeted_regex::{BudgetedRegex, MATCH_COST_MAX};
use super::clocks::{Log, VectorClock};
use super::{
    LogSelection, START_OF_FILE, error_at, json_error, position_at, sanitised, skipped_lines_note,
};
use crate::{Recording, text};
use regex_lite::Regex;
use serde_json::Value;
use std::collections::BTreeSet;
use std::ops::Range;
use switchyard_history::{Error, SourcePosition};

/// The number of leading lines that are searched for a vector clock to detect the format.
const HEAD_LINES_MAX: usize = 200;
const EVENT_LINES_MAX: usize = 16;
/// The first line of Switchyard's own logs. It describes the default layout, which is parsed
/// without a regex and thus without the limit on matching cost.
const SWITCHYARD_EXPRESSION: &str = r"(?<event>.+)\n(?<host>\S*) (?<clock>{.*})";

struct Event {
    host: String,
    clock: VectorClock,
    text: String,
    position: SourcePosition,
    /// The lines that the event occupies, counted from 0.
    lines: Range<usize>,
}

/// A parsed log. Lines are counted from 0.
#[derive(Default)]
struct Parsed {
    events: Vec<Event>,
    /// The number of header lines, which hold the log's regular expressions.
    header_lines: usize,
    /// The lines that match the log's own expression for the start of an execution.
    delimiters: Vec<usize>,
}

pub(super) fn is_log(text: &str) -> bool {
    let has_clock = |line| {
        split_host(line).is_some_and(|(host, json)| {
            parse_clock(json).is_ok_and(|(clock, _)| clock.contains_key(host))
        })
    };
    text.lines().next().is_some_and(is_expression)
        || text.lines().take(HEAD_LINES_MAX).any(has_clock)
}

pub(super) fn read(text: &str, selection: &LogSelection) -> Result<Recording, Error> {
    let lines: Vec<_> = text.lines().collect();
    let parsed = match selection
        .pattern
        .as_deref()
        .or(lines.first().copied().filter(|line| is_expression(line)))
    {
        Some(SWITCHYARD_EXPRESSION) if lines.starts_with(&[SWITCHYARD_EXPRESSION, ""]) => {
            Parsed { events: parse_by_layout(&lines)?, header_lines: 2, ..Parsed::default() }
        }
        Some(pattern) => parse_by_expression(&lines, pattern)?,
        None => Parsed { events: parse_by_layout(&lines)?, ..Parsed::default() },
    };
    if parsed.events.is_empty() {
        return Err(error_at(
            START_OF_FILE,
            "no event matches: expected an expression that fits the lines below it",
        ));
    }

    let unused = unused_lines(&lines, &parsed);
    let mut executions = executions(&lines, parsed);
    let count = executions.len();
    let number = selection.execution.saturating_add(1);
    if number > count {
        return Err(error_at(
            START_OF_FILE,
            format!("there is no execution {number}: expected 1 to {count}"),
        ));
    }

    let mut log = Log::default();
    for Event { host, clock, text, position, .. } in executions.swap_remove(selection.execution) {
        log.push(&host, clock, text, position)?;
    }
    let mut recording = log.into_recording()?;

    if count > 1 {
        recording.facts.push(text!(
            "This is execution {number} of the log's {count}.",
            "日志中有 {count} 次执行，这里是第 {number} 次。"
        ));
    }
    recording.facts.extend(skipped_lines_note(&unused));
    Ok(recording)
}

fn is_expression(line: &str) -> bool {
    line.contains("(?<clock>") || line.contains("(?<host>")
}

fn is_banner(line: &str) -> bool {
    line.trim_end().strip_suffix("===").is_some_and(|before| before.contains("==="))
}

/// Returns the numbers, counted from 1, of the non-blank lines that belong to no event, header or
/// delimiter.
fn unused_lines(lines: &[&str], parsed: &Parsed) -> Vec<usize> {
    let mut is_used: Vec<_> =
        lines.iter().map(|line| line.trim().is_empty() || is_banner(line)).collect();
    let event_lines = parsed.events.iter().flat_map(|event| event.lines.clone());
    for line in (0..parsed.header_lines).chain(parsed.delimiters.iter().copied()).chain(event_lines)
    {
        is_used[line] = true;
    }
    (1..).zip(is_used).filter(|(_, is_used)| !is_used).map(|(number, _)| number).collect()
}

fn executions(lines: &[&str], Parsed { events, mut delimiters, .. }: Parsed) -> Vec<Vec<Event>> {
    let has_explicit_delimiters = !delimiters.is_empty();
    if !has_explicit_delimiters {
        delimiters.extend((0..lines.len()).filter(|&line| is_banner(lines[line])));
    }
    let section_of =
        |event: &Event| delimiters.partition_point(|&line| line + 1 < event.position.line);
    let host_counter = |event: &Event| (event.host.clone(), event.clock.get(&event.host).copied());

    let mut executions = Vec::<Vec<Event>>::new();
    let mut seen_counters = BTreeSet::new();
    let mut events = events.into_iter().peekable();
    while let Some(number) = events.peek().map(section_of) {
        let section: Vec<_> =
            std::iter::from_fn(|| events.next_if(|event| section_of(event) == number)).collect();
        let is_new = has_explicit_delimiters
            || section.iter().any(|event| seen_counters.contains(&host_counter(event)));
        if is_new {
            seen_counters.clear();
        }
        seen_counters.extend(section.iter().map(host_counter));
        match executions.last_mut() {
            Some(execution) if !is_new => execution.extend(section),
            _ => executions.push(section),
        }
    }
    executions
}

fn parse_by_layout(lines: &[&str]) -> Result<Vec<Event>, Error> {
    let mut events = Vec::new();
    let mut hosts = BTreeSet::<String>::new();
    let mut text_is_below = None;
    let first = lines.iter().position(|line| !line.trim().is_empty() && !is_banner(line));
    for (number, line) in lines.iter().enumerate() {
        let Some((host, json)) = split_host(line) else { continue };
        let position = position_at(
            line,
            SourcePosition { line: number + 1, column: 1 },
            line.len() - json.len(),
        );

        // An event's text may contain JSON too, so a parse error counts only if the JSON looks like
        // a clock.
        let is_clock =
            json.contains(&format!("\"{host}\":")) || json.contains(&format!("\"{host}\" :"));
        let (clock, rest) = match parse_clock(json) {
            Ok((clock, rest)) if clock.contains_key(host) || hosts.contains(host) => (clock, rest),
            Err(cause) if is_clock && hosts.contains(host) => {
                return Err(json_error(json, position, &cause));
            }
            _ => continue,
        };
        hosts.extend(clock.keys().cloned());

        let is_below = *text_is_below.get_or_insert(first == Some(number));
        let text_line = if !rest.trim().is_empty() {
            number
        } else if is_below {
            (number + 1).min(lines.len() - 1)
        } else {
            number.saturating_sub(1)
        };
        let text = if text_line == number { rest } else { lines[text_line] };
        let lines = text_line.min(number)..text_line.max(number) + 1;
        events.push(Event {
            host: host.to_owned(),
            clock,
            text: event_text(text),
            position,
            lines,
        });
    }
    Ok(events)
}

fn parse_by_expression(lines: &[&str], pattern: &str) -> Result<Parsed, Error> {
    let lines_per_event = (pattern.matches("\\n").count() + 1).min(EVENT_LINES_MAX);
    let expression = BudgetedRegex::new(pattern, START_OF_FILE)?;
    let mut budget = MATCH_COST_MAX;
    let is_missing =
        |group: &&str| !expression.regex.capture_names().any(|name| name == Some(group));
    if let Some(group) = ["host", "clock", "event"].into_iter().find(is_missing) {
        return Err(error_at(
            START_OF_FILE,
            format!("the expression lacks a group: expected (?<{group}>…)"),
        ));
    }

    let lines_from =
        |number: usize| lines[number..lines.len().min(number + lines_per_event)].join("\n");
    let mut parsed = Parsed {
        header_lines: lines.first().map_or(0, |line| is_expression(line).into()),
        ..Parsed::default()
    };
    let mut delimiter = None;
    if parsed.header_lines == 1
        && let Some(second) = lines.get(1)
    {
        // A file that was put together by hand may lack the second line.
        let is_blank = second.trim().is_empty();
        let excerpt = lines_from(1);
        if is_blank || !expression.charge_for_match(&excerpt, &mut budget)?.is_match(&excerpt) {
            if !is_blank {
                delimiter =
                    Some(BudgetedRegex::new(second, SourcePosition { line: 2, column: 1 })?);
            }
            parsed.header_lines = 2;
        }
    }

    let mut number = parsed.header_lines;
    while let Some(line) = lines.get(number) {
        let excerpt = lines_from(number);
        if let Some(delimiter) = &delimiter
            && delimiter.charge_for_match(line, &mut budget)?.is_match(line)
        {
            parsed.delimiters.push(number);
        } else if let Some(event) =
            event_at(expression.charge_for_match(&excerpt, &mut budget)?, &excerpt, number)?
        {
            number = event.lines.end - 1;
            parsed.events.push(event);
        }
        number += 1;
    }
    Ok(parsed)
}

/// Parses the event that begins in the first line of `excerpt`, which is line `number` of the log.
fn event_at(expression: &Regex, excerpt: &str, number: usize) -> Result<Option<Event>, Error> {
    let first = excerpt.find('\n').unwrap_or(excerpt.len());
    let captures = expression
        .captures(excerpt)
        .filter(|captures| captures.get(0).is_some_and(|full_match| full_match.start() <= first));
    let Some((captures, json)) =
        captures.and_then(|captures| captures.name("clock").map(|json| (captures, json)))
    else {
        return Ok(None);
    };
    let position =
        position_at(excerpt, SourcePosition { line: number + 1, column: 1 }, json.start());
    // TLA+ traces have their clocks within strings.
    let json = json.as_str().replace("\\\"", "\"");
    let clock = serde_json::from_str(&json).map_err(|cause| json_error(&json, position, &cause))?;
    let group = |name| captures.name(name).map_or("", |group| group.as_str());
    let lines = number..number + captures[0].trim_end_matches('\n').matches('\n').count() + 1;
    Ok(Some(Event {
        host: group("host").to_owned(),
        clock,
        text: event_text(group("event")),
        position,
        lines,
    }))
}

/// Splits `line` into the host before the first brace and the rest from that brace on. Strips the
/// brackets and path that some loggers put around a host.
fn split_host(line: &str) -> Option<(&str, &str)> {
    let (before, json) = line.split_at(line.find('{')?);
    if !before.ends_with([' ', '\t']) {
        return None;
    }

    let word = before.split_whitespace().next_back()?;
    let inner = word.strip_prefix('[').and_then(|word| word.strip_suffix(']')?.rsplit('/').next());
    match inner {
        Some(inner) if !json.contains(word) => Some((inner, json)),
        _ => Some((word, json)),
    }
}

/// Parses a clock at the start of `json`, and returns it with the remaining text.
fn parse_clock(json: &str) -> Result<(VectorClock, &str), serde_json::Error> {
    let mut values = serde_json::Deserializer::from_str(json).into_iter::<VectorClock>();
    let clock = values.next().transpose()?.unwrap_or_default();
    Ok((clock, &json[values.byte_offset()..]))
}

/// Cleans up an event's text. A trailing JSON object with an `event` field, as in Switchyard's
/// logs, is flattened without braces and quotes.
fn event_text(text: &str) -> String {
    let unpacked = || {
        let (before, json) = text.split_at(text.find('{')?);
        let mut fields: serde_json::Map<String, Value> = serde_json::from_str(json).ok()?;
        let kind = fields.remove("event")?.as_str()?.replace('_', " ");
        let fields = fields.iter().map(|(name, value)| format!(" {name}={value}").replace('"', ""));
        Some(format!("{before}{kind}{}", fields.collect::<String>()))
    };
    sanitised(&unpacked().unwrap_or_else(|| text.to_owned()))
}
