//! Logs for ShiViz: each event has a host, a vector clock in JSON, and a text.
//!
//! The first line may be a regular expression with the groups `host`, `clock` and `event`, and the second then one that
//! parts executions, of which the first is read. Without them, the host is the word before the clock, and the text
//! stands behind the clock, in the line above, or, if the log begins with a clock as GoVector's does, in the line below.

use super::clocks::{Clock, Log};
use super::{START, error, json_error, place_in, tidy};
use crate::{Recording, text};
use regex_lite::{Regex, RegexBuilder};
use serde_json::Value;
use switchyard_history::{Error, Place};

/// A log has its first clock within so many lines.
const HEAD: usize = 200;
/// Matching takes at worst the product of the bytes of the compiled expression and of the text, for each group.
const WORK_MAX: u64 = 8_000_000_000;
const EXPRESSION_BYTES_MAX: u64 = 64_000;
const GROUPS_MAX: usize = 24;
const EVENT_LINES_MAX: usize = 4;
/// The head of Switchyard's own logs. It states the layout that is read without matching, and so at any length.
const OWN_EXPRESSION: &str = r"(?<event>.+)\n(?<host>\S*) (?<clock>{.*})";

pub(super) fn is_log(text: &str) -> bool {
    let has_clock =
        |line| split(line).is_some_and(|(host, json)| clock(json).is_ok_and(|(clock, _)| clock.contains_key(host)));
    has_expression(text) || text.lines().take(HEAD).any(has_clock)
}

pub(super) fn read(text: &str) -> Result<Recording, Error> {
    let is_matched = has_expression(text) && text.lines().take(2).ne([OWN_EXPRESSION, ""]);
    let (log, has_more) = if is_matched { by_expression(text)? } else { (by_layout(text)?, false) };
    if log.is_empty() {
        return Err(error(START, "no event matches: expected an expression that fits the lines below it"));
    }
    let mut recording = log.into_recording()?;
    let first = text!("The log has several executions; this is the first.", "日志中有多次执行，这里是第一次。");
    recording.facts.extend(has_more.then_some(first));
    Ok(recording)
}

fn has_expression(text: &str) -> bool {
    text.lines().next().is_some_and(|line| line.contains("(?<clock>") || line.contains("(?<host>"))
}

fn by_layout(text: &str) -> Result<Log, Error> {
    let lines: Vec<_> = text.lines().collect();
    let (mut log, mut text_is_below) = (Log::default(), None);
    let first = lines.iter().position(|line| !line.trim().is_empty());
    for (number, line) in lines.iter().enumerate() {
        let Some((host, json)) = split(line) else { continue };
        let place = place_in(line, Place { line: number + 1, column: 1 }, line.len() - json.len());
        // An event's text may have JSON too.
        let is_clock = json.contains(&format!("\"{host}\":")) || json.contains(&format!("\"{host}\" :"));
        let (clock, rest) = match clock(json) {
            Ok((clock, rest)) if clock.contains_key(host) || log.has_host(host) => (clock, rest),
            Err(cause) if is_clock && log.has_host(host) => return Err(json_error(json, place, &cause)),
            _ => continue,
        };
        let beside = match *text_is_below.get_or_insert(first == Some(number)) {
            true => lines.get(number + 1),
            false => lines.get(number.wrapping_sub(1)),
        };
        let words = if rest.trim().is_empty() { beside.unwrap_or(&"") } else { rest };
        log.push(host, clock, event_text(words), place)?;
    }
    Ok(log)
}

/// The log, and whether more executions follow.
fn by_expression(text: &str) -> Result<(Log, bool), Error> {
    let lines: Vec<_> = text.lines().collect();
    let height = (lines[0].matches("\\n").count() + 1).min(EVENT_LINES_MAX);
    let size = (WORK_MAX / (text.len() as u64 * height as u64)).min(EXPRESSION_BYTES_MAX) as usize;
    let expression = compile(lines[0], START, size)?;
    let is_missing = |group: &&str| !expression.capture_names().any(|name| name == Some(group));
    if let Some(group) = ["host", "clock", "event"].into_iter().find(is_missing) {
        return Err(error(START, format!("the expression lacks a group: expected (?<{group}>…)")));
    }
    let lines_from = |number: usize| lines[number..lines.len().min(number + height)].join("\n");
    // A file that was put together by hand may lack the second line.
    let second = lines.get(1).filter(|line| !line.trim().is_empty() && !expression.is_match(&lines_from(1)));
    let delimiter = second.map(|line| compile(line, Place { line: 2, column: 1 }, size)).transpose()?;
    let (mut log, mut number) = (Log::default(), 1 + usize::from(delimiter.is_some()));
    while number < lines.len() {
        if !log.is_empty() && delimiter.as_ref().is_some_and(|delimiter| delimiter.is_match(lines[number])) {
            return Ok((log, true));
        }
        let part = lines_from(number);
        let found = expression
            .captures(&part)
            .filter(|found| found.get(0).is_some_and(|all| all.start() <= lines[number].len()));
        let Some((found, json)) = found.and_then(|found| found.name("clock").map(|json| (found, json))) else {
            number += 1;
            continue;
        };
        let place = place_in(&part, Place { line: number + 1, column: 1 }, json.start());
        // TLA+ traces have their clocks within strings.
        let json = json.as_str().replace("\\\"", "\"");
        let clock = serde_json::from_str(&json).map_err(|cause| json_error(&json, place, &cause))?;
        let group = |name| found.name(name).map_or("", |group| group.as_str());
        log.push(group("host"), clock, event_text(group("event")), place)?;
        number += found[0].trim_end_matches('\n').matches('\n').count() + 1;
    }
    Ok((log, false))
}

/// ShiViz's expressions are JavaScript's, in which a brace that counts nothing stands for itself.
fn compile(source: &str, place: Place, size: usize) -> Result<Regex, Error> {
    let (mut pattern, mut is_escaped, mut is_counting) = (String::new(), false, false);
    for (offset, letter) in source.trim().char_indices() {
        if !is_escaped && matches!(letter, '{' | '}') {
            let opens = letter == '{' && source.trim()[offset + 1..].starts_with(|next: char| next.is_ascii_digit());
            pattern.extend((!opens && !is_counting).then_some('\\'));
            is_counting = opens;
        }
        is_escaped = letter == '\\' && !is_escaped;
        pattern.push(letter);
    }
    let build = |size| RegexBuilder::new(&pattern).multi_line(true).size_limit(size).build();
    build(EXPRESSION_BYTES_MAX as usize)
        .map_err(|cause| error(place, format!("expected a regular expression: {cause}")))?;
    let affordable = build(size).ok().filter(|expression| expression.captures_len() <= GROUPS_MAX);
    affordable
        .ok_or_else(|| error(place, "matching would take too long: expected a simpler expression or a shorter log"))
}

/// The host before the first brace, and the line from that brace on. Loggers put brackets and a path around a host.
fn split(line: &str) -> Option<(&str, &str)> {
    let (before, json) = line.split_at(line.find('{')?);
    let word = before.split_whitespace().next_back().filter(|_| before.ends_with([' ', '\t']))?;
    let inner = word.strip_prefix('[').and_then(|word| word.strip_suffix(']')?.rsplit('/').next());
    Some((inner.filter(|_| !json.contains(word)).unwrap_or(word), json))
}

/// A clock at the beginning of a text, and what follows it.
fn clock(json: &str) -> Result<(Clock, &str), serde_json::Error> {
    let mut values = serde_json::Deserializer::from_str(json).into_iter::<Clock>();
    let clock = values.next().transpose()?.unwrap_or_default();
    Ok((clock, &json[values.byte_offset()..]))
}

/// A text that ends in a JSON object with an `event`, as those of Switchyard do, loses its braces and quotes.
fn event_text(text: &str) -> String {
    let unpacked = || {
        let (before, json) = text.split_at(text.find('{')?);
        let mut fields: serde_json::Map<String, Value> = serde_json::from_str(json).ok()?;
        let kind = fields.remove("event")?.as_str()?.replace('_', " ");
        let fields = fields.iter().map(|(name, value)| format!(" {name}={value}").replace('"', ""));
        Some(format!("{before}{kind}{}", fields.collect::<String>()))
    };
    tidy(&unpacked().unwrap_or_else(|| text.to_owned()))
}
