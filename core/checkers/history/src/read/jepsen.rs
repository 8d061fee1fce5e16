//! Jepsen's events, as maps or as lines of its log. Elle's histories and porcupine's key-value logs
//! are such maps.
//!
//! `:ok` means that the operation took effect, `:fail` that it did not, and `:info` that it may
//! have. As in Knossos, the order of events in the file defines time. `:time` is used only if every
//! event has one and it strictly increases in that order, because threads take the timestamp before
//! they write. Otherwise it is kept aside, to measure durations.

use super::edn::{Reader, parse_atom};
use super::events::{Call, HistoryBuilder};
use super::verbs::{self, Verb};
use super::{START_OF_FILE, Timing, require_operations};
use crate::{Action, Error, History, Model, Operation, Outcome, SourcePosition, Value};
use std::mem::discriminant;

/// The decimal places with which `:time`, which counts nanoseconds, is shown in milliseconds.
pub(super) const DECIMALS: u32 = 6;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

struct Event {
    process: Value,
    kind: Kind,
    /// The kind of operation (`:f`), and its name.
    verb: (Verb, &'static str),
    key: Value,
    value: Value,
    time: Option<i64>,
    position: SourcePosition,
}

/// Parses events written as maps, either in sequence or inside a list.
pub(super) fn read_maps(
    text: &str,
    skipped_lines: &mut Vec<usize>,
) -> Result<(History, Timing), Error> {
    let mut reader = Reader::new(text, START_OF_FILE);
    let mut events = Vec::new();
    let closing_bracket = reader.open_list();
    while reader.has_more(closing_bracket, 0)? {
        let position = reader.position();
        match event_of_map(reader.value(0)?, position).map_err(|message| position.error(message))? {
            Some(event) => events.push(event),
            None => skipped_lines.push(position.line),
        }
    }
    if reader.has_more(None, 0)? {
        return Err(reader.position().error("expected nothing after the list of events"));
    }
    // A run in which only the nemesis acted is a history, and satisfies every model. Knossos's test
    // data has one.
    let has_only_faults = events.is_empty() && !skipped_lines.is_empty();
    name_anonymous_clients(&mut events)?;
    let (history, timing) = pair_events(events, skipped_lines)?;
    Ok((if has_only_faults { history } else { require_operations(history)? }, timing))
}

pub(super) fn is_log(text: &str) -> bool {
    text.lines().filter_map(split_log_line).any(|(process, ..)| process.parse::<i64>().is_ok())
}

/// Parses the client events of a log, and adds the numbers of all other non-empty lines to
/// `skipped_lines`.
pub(super) fn read_log(
    text: &str,
    skipped_lines: &mut Vec<usize>,
) -> Result<(History, Timing), Error> {
    let mut events = Vec::new();
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        // A keyword in the process field is the nemesis, or a map key in quoted analysis output.
        let client_fields = split_log_line(line)
            .filter(|(process, ..)| !process.starts_with(':') && *process != "nemesis");
        let position = SourcePosition { line: number, column: 1 };
        let Some((process, kind, word, rest)) = client_fields else {
            if is_damaged_event(line) {
                return Err(position.error(
                    "this event is damaged: expected a process, a type and an operation, as in 3 :ok :read 4",
                ));
            }
            skipped_lines.push(number);
            continue;
        };

        if !process.ends_with(char::is_alphanumeric) {
            return Err(
                position.error("this event has no process: expected its client before its type")
            );
        }
        let verb = verbs::parse_verb(word).map_err(|message| position.error(message))?;
        // An error may follow the value or replace it.
        let value = match kind {
            Kind::Invoke | Kind::Ok if !rest.trim().is_empty() => {
                let column = line[..line.len() - rest.len()].chars().count() + 1;
                Reader::new(rest, SourcePosition { column, ..position }).value(0)?
            }
            _ => Value::Nil,
        };

        events.push(Event {
            process: parse_atom(process),
            kind,
            verb,
            key: Value::Nil,
            value,
            time: None,
            position,
        });
    }

    pair_events(events, skipped_lines)
}

/// Splits a log line such as `3 :ok :read 4`, after any logger prefix, into process, kind, function
/// and the remainder.
fn split_log_line(line: &str) -> Option<(&str, Kind, &str, &str)> {
    const BLANKS: [char; 2] = [' ', '\t'];
    line.match_indices(':').filter(|(colon, _)| line[..*colon].ends_with(BLANKS)).find_map(
        |(colon, _)| {
            let (kind, rest) = line[colon + 1..].split_once(BLANKS)?;
            let kind = kind_of(kind)?;
            let rest = rest.trim_start().strip_prefix(':')?;
            let (word, rest) = rest.split_at(rest.find(BLANKS).unwrap_or(rest.len()));
            Some((
                line[..colon].split_whitespace().next_back().unwrap_or_default(),
                kind,
                word,
                rest,
            ))
        },
    )
}

/// Returns whether `line`, which is no event, has a client's number before a type of event, or
/// before another keyword and an operation. A map may quote an event, so it does not count.
fn is_damaged_event(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().take_while(|word| !word.contains('{')).collect();
    let keyword = |index: usize| words.get(index)?.strip_prefix(':');
    let Some(first) = (1..words.len()).find(|index| keyword(*index).is_some()) else {
        return false;
    };
    words[first - 1].parse::<u32>().is_ok()
        && (keyword(first).and_then(kind_of).is_some()
            || keyword(first + 1).is_some_and(|word| verbs::parse_verb(word).is_ok()))
}

fn kind_of(word: &str) -> Option<Kind> {
    let all =
        [("invoke", Kind::Invoke), ("ok", Kind::Ok), ("fail", Kind::Fail), ("info", Kind::Info)];
    all.into_iter().find(|(name, _)| *name == word).map(|(_, kind)| kind)
}

/// Converts a map to an event. Returns `None` for events of the nemesis (the fault injector).
fn event_of_map(mut map: Value, position: SourcePosition) -> Result<Option<Event>, String> {
    let Some(kind) = map.field("type").and_then(Value::as_text).and_then(kind_of) else {
        return Err(format!(
            "expected an event with a :type of :invoke, :ok, :fail or :info, not {map}"
        ));
    };
    let [process, key, value, time] =
        ["process", "key", "value", "time"].map(|name| map.take_field(name));
    if process.as_text() == Some("nemesis") {
        return Ok(None);
    }
    let word = match map.field("f") {
        Some(Value::Text(word)) => word,
        // Elle ignores `:f`, so its histories may omit it.
        _ if verbs::parse_accesses(&value).is_ok() => "txn",
        _ => return Err("this event has no :f: expected its operation, such as :read".to_owned()),
    };
    let time =
        if let Value::Int(time) = time { Some(time).filter(|time| *time < i64::MAX) } else { None };
    Ok(Some(Event { process, kind, verb: verbs::parse_verb(word)?, key, value, time, position }))
}

/// Assigns a separate client to each operation without a `:process`. Elle's examples name no
/// clients, because cycle detection needs none.
fn name_anonymous_clients(events: &mut [Event]) -> Result<(), Error> {
    let mut count = 0;
    let mut is_open = false;
    for event in events.iter_mut().filter(|event| event.process == Value::Nil) {
        if is_open && event.kind == Kind::Invoke {
            return Err(event.position.error(
                "this call overlaps another, and neither has a :process: expected their clients",
            ));
        }
        count += usize::from(!is_open);
        event.process = Value::Text(format!("T{count}"));
        is_open = event.kind == Kind::Invoke;
    }
    Ok(())
}

fn pair_events(
    mut events: Vec<Event>,
    skipped_lines: &mut Vec<usize>,
) -> Result<(History, Timing), Error> {
    split_independent_keys(&mut events);
    let timing = match events.iter().find(|event| event.time.is_none()) {
        Some(untimed) => Timing::Missing(untimed.position),
        None if events.is_sorted_by(|a, b| a.time < b.time) => Timing::File,
        None => Timing::Numbered(events.iter().filter_map(|event| event.time).collect()),
    };
    let has_times = timing == Timing::File;

    let mut builder = HistoryBuilder::default();
    for (number, event) in events.into_iter().enumerate() {
        let position = event.position;
        let time = match event.time {
            Some(time) if has_times => time,
            _ => number as i64,
        };

        // An operation that was never called and did not succeed carries no information.
        let (verb, _) = event.verb;
        let needs_call = matches!(event.kind, Kind::Fail | Kind::Info) && verb != Verb::Transaction;
        if needs_call && builder.pending_call(&event.process).is_none() {
            skipped_lines.push(position.line);
            continue;
        }
        add(&mut builder, event, time).map_err(|message| position.error(message))?;
    }

    let decimals = if has_times { DECIMALS } else { 0 };
    Ok((History { decimals, ..builder.finish(Model::Register) }, timing))
}

fn add(builder: &mut HistoryBuilder, event: Event, time: i64) -> Result<(), String> {
    let Event { process, kind, verb: (verb, name), key, value, position, .. } = event;
    let call = |argument| Call { verb: (verb, name), key, argument, position };
    if kind == Kind::Invoke {
        return builder.add_call(&process, call(value), time);
    }
    match builder.pending_call(&process) {
        Some(open) if open.name != name => {
            return Err(format!(
                "expected the answer to the {} of line {}, not to a {name}",
                open.name, open.place.line
            ));
        }
        Some(open) if kind == Kind::Ok && is_final_argument(open, verb, &value) => {
            open.action = verb.action(value.clone())?
        }
        // Cycle detection needs no times, so histories for Elle often omit the calls.
        None if verb == Verb::Transaction => {
            builder.add_call(&process, call(value.clone()), time)?
        }
        Some(_) | None => {}
    }
    // Other answers only repeat the argument.
    let is_refusal = matches!(verb, Verb::Cas | Verb::Release) && value == Value::Flag(false);
    let is_answer =
        is_refusal || verb.has_no_argument() || matches!(verb, Verb::Transaction | Verb::Contains);
    let outcome = match kind {
        Kind::Ok => Outcome::Ok(if is_answer { value } else { Value::Nil }),
        Kind::Fail => Outcome::Failed,
        Kind::Info | Kind::Invoke => Outcome::Unknown,
    };
    builder.add_response(&process, outcome, time)
}

/// Returns whether the `value` of an `:ok` replaces the argument of its `call`, as in Knossos. A
/// value that can be a result, such as `true` or a counter's new sum, only fills in for nil.
fn is_final_argument(call: &Operation, verb: Verb, value: &Value) -> bool {
    match &call.action {
        _ if *value == Value::Nil || verb == Verb::Delete => false,
        Action::Write(Value::Nil)
        | Action::Append(Value::Nil)
        | Action::Add(Value::Nil)
        | Action::Remove(Value::Nil) => true,
        Action::Write(argument) | Action::Add(argument) if call.name != "add" => {
            discriminant(argument) == discriminant(value)
        }
        Action::Cas(..) => value.items().len() == 2,
        _ => false,
    }
}

/// Splits `[key, value]` pairs, with which Jepsen tests many independent objects at once. They are
/// recognised by a key in a compare-and-set, or in a call that takes no argument. A compare-and-set
/// is `[key [old new]]` or `[key old new]`.
fn split_independent_keys(events: &mut [Event]) {
    let calls = || events.iter().filter(|event| event.kind == Kind::Invoke);
    let is_triple = |event: &Event| event.verb.0 == Verb::Cas && event.value.items().len() == 3;
    let may_have_key = |event: &Event| {
        event.key == Value::Nil && (event.value.items().len() == 2 || is_triple(event))
    };
    let has_key_argument = |event: &Event| match (event.verb.0, event.value.items()) {
        (Verb::Cas, [_, inner]) => inner.items().len() == 2,
        (Verb::Release | Verb::Delete, [_, Value::Nil]) => true,
        (verb, [_, Value::Nil]) => verb.has_no_argument(),
        _ => is_triple(event),
    };
    if calls().all(may_have_key) && calls().any(has_key_argument) {
        for event in events {
            if let [key, value] = event.value.items() {
                event.key = key.clone();
                event.value = value.clone();
            } else if is_triple(event) {
                event.key = event.value.items()[0].clone();
                event.value = Value::List(event.value.items()[1..].to_vec());
            }
        }
    }
}
