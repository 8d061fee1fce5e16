//! Jepsen's events, as maps or as lines of its log. Elle's histories and porcupine's key-value logs are such maps.
//!
//! `:ok` happened, `:fail` did not, `:info` may have. The order of the events is the order of time, as it is for
//! Knossos: `:time` is taken only where it agrees with that, since threads stamp it before they write.

use super::edn::{Reader, atom};
use super::events::{Call, HistoryBuilder};
use super::words::{self, Verb};
use super::{START, with_operations};
use crate::{Error, History, Model, Outcome, Place, Value};

/// `:time` counts nanoseconds, and is shown in milliseconds.
const DECIMALS: u32 = 6;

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
    verb: (Verb, &'static str),
    key: Value,
    value: Value,
    time: Option<i64>,
    place: Place,
}

/// Maps, one after the other or in a list.
pub(super) fn read_maps(text: &str, left_out: &mut Vec<usize>) -> Result<History, Error> {
    let mut reader = Reader::new(text, START);
    let mut events = Vec::new();
    let closer = reader.open_list();
    while reader.has_more(closer, 0)? {
        let place = reader.place();
        match event_of_map(reader.value(0)?, place).map_err(|message| place.error(message))? {
            Some(event) => events.push(event),
            None => left_out.push(place.line),
        }
    }
    if reader.has_more(None, 0)? {
        return Err(reader.place().error("expected nothing after the list of events"));
    }
    // A run in which only the nemesis acted is a history, and satisfies every model. Knossos's test data has one.
    let has_only_faults = events.is_empty() && !left_out.is_empty();
    name_anonymous_clients(&mut events)?;
    let history = pair_events(events, left_out)?;
    if has_only_faults { Ok(history) } else { with_operations(history) }
}

pub(super) fn is_log(text: &str) -> bool {
    text.lines().filter_map(fields).any(|(process, ..)| process.parse::<i64>().is_ok())
}

/// The lines of clients in a log; all others are left out.
pub(super) fn read_log(text: &str, left_out: &mut Vec<usize>) -> Result<History, Error> {
    let mut events = Vec::new();
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        // A keyword in the place of the process is the nemesis, or a key of a map that an analysis quotes.
        let of_client = fields(line).filter(|(process, ..)| !process.starts_with(':') && *process != "nemesis");
        let Some((process, kind, word, rest)) = of_client else {
            left_out.push(number);
            continue;
        };
        let place = Place { line: number, column: 1 };
        if !process.ends_with(char::is_alphanumeric) {
            return Err(place.error("this event has no process: expected its client before its type"));
        }
        let verb = words::verb(word).map_err(|message| place.error(message))?;
        // An error may follow the value, or stand in its place.
        let value = match kind {
            Kind::Invoke | Kind::Ok if !rest.trim().is_empty() => {
                let column = line[..line.len() - rest.len()].chars().count() + 1;
                Reader::new(rest, Place { column, ..place }).value(0)?
            }
            _ => Value::Nil,
        };
        events.push(Event { process: atom(process), kind, verb, key: Value::Nil, value, time: None, place });
    }
    pair_events(events, left_out)
}

/// Process, kind, function and the rest of a line that has `3 :ok :read 4` after whatever its logger puts first.
fn fields(line: &str) -> Option<(&str, Kind, &str, &str)> {
    const BLANKS: [char; 2] = [' ', '\t'];
    line.match_indices(':').filter(|(colon, _)| line[..*colon].ends_with(BLANKS)).find_map(|(colon, _)| {
        let (kind, rest) = line[colon + 1..].split_once(BLANKS)?;
        let kind = kind_of(kind)?;
        let rest = rest.trim_start().strip_prefix(':')?;
        let (word, rest) = rest.split_at(rest.find(BLANKS).unwrap_or(rest.len()));
        Some((line[..colon].split_whitespace().next_back().unwrap_or_default(), kind, word, rest))
    })
}

fn kind_of(word: &str) -> Option<Kind> {
    let all = [("invoke", Kind::Invoke), ("ok", Kind::Ok), ("fail", Kind::Fail), ("info", Kind::Info)];
    all.into_iter().find(|(known, _)| *known == word).map(|(_, kind)| kind)
}

/// None for what the nemesis does.
fn event_of_map(mut map: Value, place: Place) -> Result<Option<Event>, String> {
    let Some(kind) = map.field("type").and_then(Value::as_text).and_then(kind_of) else {
        return Err(format!("expected an event with a :type of :invoke, :ok, :fail or :info, not {map}"));
    };
    let [process, key, value, time] = ["process", "key", "value", "time"].map(|name| map.take_field(name));
    if process.as_text() == Some("nemesis") {
        return Ok(None);
    }
    let word = match map.field("f") {
        Some(Value::Text(word)) => word,
        // Elle does not look at the function.
        _ if words::accesses(&value).is_ok() => "txn",
        _ => return Err("this event has no :f: expected its operation, such as :read".to_owned()),
    };
    let time = if let Value::Int(time) = time { Some(time).filter(|time| *time < i64::MAX) } else { None };
    Ok(Some(Event { process, kind, verb: words::verb(word)?, key, value, time, place }))
}

/// Cycles need no clients, so Elle's examples name none. Each such operation gets one of its own.
fn name_anonymous_clients(events: &mut [Event]) -> Result<(), Error> {
    let mut count = 0;
    let mut is_open = false;
    for event in events.iter_mut().filter(|event| event.process == Value::Nil) {
        if is_open && event.kind == Kind::Invoke {
            return Err(event
                .place
                .error("this call overlaps another, and neither has a :process: expected their clients"));
        }
        count += usize::from(!is_open);
        event.process = Value::Text(format!("T{count}"));
        is_open = event.kind == Kind::Invoke;
    }
    Ok(())
}

fn pair_events(mut events: Vec<Event>, left_out: &mut Vec<usize>) -> Result<History, Error> {
    split_independent_keys(&mut events);
    let has_times = events.iter().all(|event| event.time.is_some()) && events.is_sorted_by(|a, b| a.time < b.time);
    let mut paired = HistoryBuilder::default();
    for (number, event) in events.into_iter().enumerate() {
        let place = event.place;
        let at = event.time.filter(|_| has_times).unwrap_or(number as i64);
        // An operation that was never called and did not succeed says nothing.
        let is_void = matches!(event.kind, Kind::Fail | Kind::Info) && event.verb.0 != Verb::Transaction;
        if is_void && paired.open_call(&event.process).is_none() {
            left_out.push(place.line);
            continue;
        }
        add(&mut paired, event, at).map_err(|message| place.error(message))?;
    }
    Ok(History { decimals: if has_times { DECIMALS } else { 0 }, ..paired.finish(Model::Register) })
}

fn add(events: &mut HistoryBuilder, event: Event, at: i64) -> Result<(), String> {
    let Event { process, kind, verb: (verb, name), key, value, place, .. } = event;
    let call = |argument| Call { verb: (verb, name), key, argument, place };
    if kind == Kind::Invoke {
        return events.call(&process, call(value), at);
    }
    match events.open_call(&process) {
        Some(open) if open.name != name => {
            return Err(format!(
                "expected the answer to the {} of line {}, not to a {name}",
                open.name, open.place.line
            ));
        }
        // Cycles need no times, so histories for Elle often leave the calls out.
        None if verb == Verb::Transaction => events.call(&process, call(value.clone()), at)?,
        Some(_) | None => {}
    }
    // Other answers only repeat the argument.
    let is_answer = verb.has_no_argument() || matches!(verb, Verb::Transaction | Verb::Contains);
    let outcome = match kind {
        Kind::Ok => Outcome::Ok(if is_answer { value } else { Value::Nil }),
        Kind::Fail => Outcome::Failed,
        Kind::Info | Kind::Invoke => Outcome::Unknown,
    };
    events.answer(&process, outcome, at)
}

/// Jepsen tests many registers at once by making every value a pair of a key and a value. A read then asks with a pair.
fn split_independent_keys(events: &mut [Event]) {
    let calls = || events.iter().filter(|event| event.kind == Kind::Invoke);
    let is_pair = |event: &Event| event.key == Value::Nil && event.value.items().len() == 2;
    let asks_with_a_key = |event: &Event| match (event.verb.0, event.value.items()) {
        (Verb::Cas, [_, inner]) => inner.items().len() == 2,
        (Verb::Read, [_, inner]) => *inner == Value::Nil,
        _ => false,
    };
    if calls().all(is_pair) && calls().any(asks_with_a_key) {
        for event in events {
            if let [key, value] = event.value.items() {
                event.key = key.clone();
                event.value = value.clone();
            }
        }
    }
}
