//! Parser for a history in a table with one row per operation: client, operation, key, value,
//! called, answered.
//!
//! `value` is the value written or read; a compare-and-set has two, the old and the new. An empty
//! `answered` marks an operation without a response. An optional `result` column holds `ok`,
//! `fail`, `unknown`, `true` or `false`. With a header, the columns may be in any order, and
//! unknown ones are ignored.

mod cells;
mod columns;
mod times;

use super::edn;
use super::verbs::{self, Verb};
use crate::history::NameInterner;
use crate::{Error, History, Model, Operation, Outcome, Value};
use cells::Cell;
use columns::{Columns, check_row_lengths, columns, without_units_and_totals};
use std::collections::BTreeMap;
use switchyard_sort::Sort as _;

/// Maximum number of decimal places in a time, which gives nanoseconds for times in seconds.
/// Further digits are truncated.
const DECIMALS_MAX: usize = 9;

/// Parses a table. Without a `model`, the rows decide whether reads return lists.
pub(super) fn read(text: &str, model: Option<Model>) -> Result<History, Error> {
    let rows = cells::rows(text)?;
    let (columns, rows) = columns(&rows)?;
    let rows = without_units_and_totals(rows, &columns);
    check_row_lengths(rows, &columns)?;
    let mut rows: Vec<_> =
        rows.iter().map(|row| Row::new(row, &columns)).collect::<Result<_, _>>()?;

    times::normalise(
        &mut rows
            .iter_mut()
            .flat_map(|row| [&mut row.called, &mut row.answered])
            .collect::<Vec<_>>(),
    )?;
    let fraction = |cell: &Cell| {
        cell.text.split_once(['.', ',']).map_or(0, |(_, digits)| digits.trim_end_matches('0').len())
    };
    let decimals = rows
        .iter()
        .flat_map(|row| [fraction(&row.called), fraction(&row.answered)])
        .max()
        .unwrap_or(0);

    let has = |verb| rows.iter().any(|row| row.verb.0 == verb);
    let is_counter_row = |row: &Row| match row.verb {
        (Verb::Read, _) if !row.has_succeeded() => true,
        (Verb::Read, _) | (_, "add") => matches!(scalar(&row.value.text), Value::Int(_)),
        _ => false,
    };
    let is_collection = match model {
        Some(model) => matches!(model, Model::Queue | Model::Stack | Model::Set),
        None => has(Verb::Add) && !rows.iter().all(is_counter_row),
    };
    let is_list_by_key = find_appended_lists(&rows);
    let style = RowFormat {
        decimals: decimals.min(DECIMALS_MAX),
        has_only_strings: has(Verb::Append) && is_list_by_key.values().all(|is_list| !is_list),
        is_list_by_key,
        is_collection,
    };

    let mut clients = NameInterner::default();
    let mut operations: Vec<_> =
        rows.iter().map(|row| row.operation(&style, &mut clients)).collect::<Result<_, _>>()?;
    operations.order_by_key(|operation| (operation.called, operation.answered.unwrap_or(i64::MAX)));
    check_clients(&operations, &clients.names)?;

    let decimals = style.decimals as u32;
    Ok(History {
        model: Model::Register,
        initial: Value::Nil,
        clients: clients.names,
        operations,
        decimals,
    })
}

/// Returns whether `line` begins with `#` like a comment, but has the cells of an operation.
pub(super) fn is_commented_row(line: &str) -> bool {
    let cells = || line.split([',', ';', '\t']).map(|cell| cell.trim_matches([' ', '"']));
    line.starts_with('#')
        && cells().count() >= cells::CELLS_MIN
        && cells().any(|cell| verbs::parse_verb(cell).is_ok())
}

/// Returns, for each key that is appended to, whether it holds a list: its reads are in brackets,
/// and no append supplies those.
fn find_appended_lists(rows: &[Row]) -> BTreeMap<Value, bool> {
    let mut is_list_by_key = BTreeMap::new();
    if rows.iter().all(|row| row.verb.0 != Verb::Append) {
        return is_list_by_key;
    }

    let is_list = |text: &str| text.starts_with('[') && text.ends_with(']');
    let is_nested = |text: &str| text.starts_with("[[") || text.ends_with("]]");
    let mut reads_lists = BTreeMap::new();
    let mut reads_nested_lists = BTreeMap::new();
    for row in rows.iter().filter(|row| row.verb.0 == Verb::Read && row.has_succeeded()) {
        let text = row.value.text.as_str();
        if scalar(text) != Value::Nil {
            *reads_lists.entry(scalar(&row.key.text)).or_insert(true) &= is_list(text);
            *reads_nested_lists.entry(scalar(&row.key.text)).or_insert(false) |= is_nested(text);
        }
    }

    for row in rows.iter().filter(|row| row.verb.0 == Verb::Append) {
        let key = scalar(&row.key.text);
        let text = row.value.text.as_str();
        let is_item = !text.contains(['[', ']'])
            || (is_list(text) && !is_nested(text) && reads_nested_lists.get(&key) == Some(&true));
        let fits_list = is_item && reads_lists.get(&key) == Some(&true);
        *is_list_by_key.entry(key).or_insert(true) &= fits_list;
    }
    is_list_by_key
}

/// Settings for parsing rows, inferred from the whole table.
struct RowFormat {
    decimals: usize,
    /// Whether the table has appends, but no key with a list. The keys without appends then hold
    /// strings too.
    has_only_strings: bool,
    /// Whether each key with appends holds a list. Otherwise its values are strings, so that
    /// appending `1` and `2` gives `12`.
    is_list_by_key: BTreeMap<Value, bool>,
    /// Whether the object is a collection rather than a counter or register. Reads then return a
    /// list, whose brackets are optional.
    is_collection: bool,
}

struct Row {
    client: Cell,
    /// The kind of operation, and its name.
    verb: (Verb, &'static str),
    key: Cell,
    value: Cell,
    called: Cell,
    answered: Cell,
    result: Cell,
}

impl Row {
    fn new(cells: &[Cell], Columns { indices, .. }: &Columns) -> Result<Self, Error> {
        let missing = Cell { text: String::new(), position: cells[cells.len() - 1].position };
        let [client, operation, key, value, called, answered, result] = indices
            .map(|index| index.and_then(|index| cells.get(index)).unwrap_or(&missing).clone());
        if client.text.is_empty() {
            return Err(client
                .position
                .error("this row has no client: expected a name or a number"));
        }
        let plain: String = operation
            .text
            .trim_end_matches('.')
            .chars()
            .map(switchyard_text::to_half_width)
            .collect();
        let verb =
            verbs::parse_verb(&plain).map_err(|message| operation.position.error(message))?;
        Ok(Self { client, verb, key, value, called, answered, result })
    }

    fn is_unanswered(&self) -> bool {
        ["", "-", "?", "inf", "never"].contains(&&*self.answered.text.to_lowercase())
    }

    fn has_succeeded(&self) -> bool {
        !self.is_unanswered() && ["", "ok", "true"].contains(&&*self.result.text.to_lowercase())
    }

    fn operation(&self, style: &RowFormat, clients: &mut NameInterner) -> Result<Operation, Error> {
        let (verb, name) = self.verb;
        let value = self.value(style)?;

        let called = time(&self.called, style.decimals)?;
        let answered =
            if self.is_unanswered() { None } else { Some(time(&self.answered, style.decimals)?) };
        if answered.is_some_and(|answered| answered < called) {
            return Err(self
                .answered
                .position
                .error("this answer comes before its call: expected a later time"));
        }

        let (outcome, answered) = match (&*self.result.text.to_lowercase(), answered) {
            ("fail" | "failed", _) => (Outcome::Failed, answered.or(Some(called))),
            ("unknown" | "info" | "timeout", _) | ("" | "ok" | "true" | "false", None) => {
                (Outcome::Unknown, None)
            }
            ("false", _)
                if matches!(
                    verb,
                    Verb::Cas | Verb::Acquire | Verb::Release | Verb::Contains | Verb::Remove
                ) =>
            {
                (Outcome::Ok(Value::Flag(false)), answered)
            }
            ("false", _) => (Outcome::Failed, answered),
            ("" | "ok" | "true", _) if verb.has_no_argument() => {
                (Outcome::Ok(value.clone()), answered)
            }
            ("" | "ok" | "true", _) if verb == Verb::Contains => {
                (Outcome::Ok(Value::Flag(true)), answered)
            }
            ("" | "ok" | "true", _) => (Outcome::Ok(Value::Nil), answered),
            (other, _) => {
                let message = format!(
                    "expected ok, fail, unknown, true or false, not {}",
                    Value::from(other)
                );
                return Err(self.result.position.error(message));
            }
        };

        let action = verb.action(value).map_err(|message| self.value.position.error(message))?;
        let client = clients.intern(&scalar(&self.client.text));
        // A transaction names its keys in its value, and all of them form one object.
        let key = if verb == Verb::Transaction { Value::Nil } else { scalar(&self.key.text) };
        Ok(Operation {
            client,
            name,
            key,
            action,
            outcome,
            called,
            answered,
            place: self.client.position,
        })
    }

    fn value(&self, style: &RowFormat) -> Result<Value, Error> {
        let text = &self.value.text;
        let (verb, verb_name) = self.verb;
        let holds_strings = style
            .is_list_by_key
            .get(&scalar(&self.key.text))
            .map_or(style.has_only_strings, |is_list| !is_list);
        let single = |text: &str| match scalar(text) {
            Value::Int(_) | Value::Flag(_) if holds_strings => text.into(),
            value => value,
        };
        if text.starts_with('[') && !holds_strings {
            return edn::parse_single(text, self.value.position);
        }
        let spaced = text.replace("->", " ");
        let items = spaced
            .split([' ', ',', ';', '→', '[', ']'])
            .filter(|item| !item.is_empty())
            .map(single);
        let is_list = verb == Verb::Cas
            || ((verb == Verb::Read || verb_name == "drain")
                && style.is_collection
                && single(text) != Value::Nil);
        Ok(if is_list { Value::List(items.collect()) } else { single(text) })
    }
}

fn scalar(text: &str) -> Value {
    // A Chinese keyboard types full-width digits.
    if !text.is_ascii() {
        let plain: String = text.chars().map(switchyard_text::to_half_width).collect();
        if let number @ Value::Int(_) = edn::parse_atom(&plain) {
            return number;
        }
    }
    match edn::parse_atom(text) {
        Value::Text(_) if text.is_empty() => Value::Nil,
        Value::Text(_) => text.into(),
        value => value,
    }
}

/// Parses a time as a fixed-point integer with `decimals` places. This is exact, whereas floating
/// point would lose nanoseconds.
fn time(cell: &Cell, decimals: usize) -> Result<i64, Error> {
    const OTHER_FORMATS_HINT: &str =
        "; 5e-05, 250ms, 10:00:00.25 and 2026-03-01T10:00:00.25Z are times too";
    let (integer, fraction) = cell.text.split_once(['.', ',']).unwrap_or((&cell.text, ""));
    let is_number = cell.text.contains(|ch: char| ch.is_ascii_digit())
        && fraction.bytes().all(|ch| ch.is_ascii_digit());
    let units = format!("{integer}{fraction:0<decimals$.decimals$}").parse().ok();
    units.filter(|units| is_number && *units < i64::MAX).ok_or_else(|| {
        let found =
            if cell.text.is_empty() { "an empty cell".to_owned() } else { Value::from(&*cell.text).to_string() };
        cell.position
            .error(format!("expected a time as a plain number of at most 18 digits, not {found}{OTHER_FORMATS_HINT}"))
    })
}

/// Checks that no client's answered operations overlap.
fn check_clients(operations: &[Operation], clients: &[Value]) -> Result<(), Error> {
    let mut last: Vec<Option<&Operation>> = vec![None; clients.len()];
    for operation in operations.iter().filter(|operation| operation.answered.is_some()) {
        if let Some(before) = last[operation.client].replace(operation)
            && before.answered > Some(operation.called)
        {
            let client = &clients[operation.client];
            let line = before.place.line;
            let message = format!(
                "client {client} still waits for line {line}: expected one operation at a time"
            );
            return Err(operation.place.error(message));
        }
    }
    Ok(())
}
