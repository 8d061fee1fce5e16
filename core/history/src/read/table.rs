//! Parser for a history in a table with one row per operation: client, operation, key, value,
//! called, answered.
//!
//! `value` is the value written or read; a compare-and-set has two, the old and the new. An empty
//! `answered` marks an operation without a response. An optional `result` column holds `ok`,
//! `fail`, `unknown`, `true` or `false`. With a header, the columns may be in any order, and
//! unknown ones are ignored.

mod cells;
mod times;

use super::edn;
use super::verbs::{self, Verb};
use crate::history::NameInterner;
use crate::{Error, History, Model, Operation, Outcome, Value};
use cells::Cell;
use switchyard_sort::Sort as _;

/// The accepted names of each column, in the order of a table without a header. `result` requires a
/// header, and `key` is optional with one.
const COLUMNS: [&[&str]; 7] = [
    &["client", "process", "thread", "session"],
    &["operation", "op", "f", "action"],
    &["key", "object", "register"],
    &["value", "val"],
    &["called", "call", "start", "started", "invoked", "invoke", "begin", "invocation"],
    &[
        "answered",
        "answer",
        "end",
        "ended",
        "returned",
        "return",
        "finish",
        "finished",
        "completed",
    ],
    &["result", "status", "outcome"],
];
// Indices into `COLUMNS`.
const CLIENT: usize = 0;
const OPERATION: usize = 1;
const VALUE: usize = 3;
const CALLED: usize = 4;
const ANSWERED: usize = 5;
const EXPECTED_COLUMNS: &str = "client, operation, key, value, called, answered";
/// Maximum number of decimal places in a time, which gives nanoseconds for times in seconds.
/// Further digits are truncated.
const DECIMALS_MAX: usize = 9;

pub(super) fn read(text: &str) -> Result<History, Error> {
    let rows = cells::rows(text)?;
    let (columns, rows) = columns(&rows)?;
    let rows = without_units_and_totals(rows, &columns);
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
        (Verb::Read, _) | (_, "add") => row.value.text.parse::<i64>().is_ok(),
        _ => false,
    };
    let has_items = has(Verb::Add) && !rows.iter().all(is_counter_row);
    let style = RowFormat {
        decimals: decimals.min(DECIMALS_MAX),
        has_appends: has(Verb::Append),
        is_collection: has_items,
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

/// The column layout of a table.
struct Columns {
    /// The cell index of each of [`COLUMNS`], if the table has that column.
    indices: [Option<usize>; 7],
    /// Number of cells in a row.
    width: usize,
}

fn columns(rows: &[Vec<Cell>]) -> Result<(Columns, &[Vec<Cell>]), Error> {
    // A title above the table fills one cell or two.
    let is_title = |row: &&Vec<Cell>| row.iter().filter(|cell| !cell.text.is_empty()).count() <= 2;
    let titles = rows.iter().take_while(is_title).count();
    let rows = if titles < rows.len() { &rows[titles..] } else { rows };
    let Some((first, rest)) = rows.split_first() else {
        return Ok((Columns { indices: [None; 7], width: 0 }, rows));
    };

    // A table without a header has its columns in the default order.
    if first.len() >= cells::CELLS_MIN && verbs::parse_verb(&first[OPERATION].text).is_ok() {
        return Ok((
            Columns {
                indices: [Some(0), Some(1), Some(2), Some(3), Some(4), Some(5), None],
                width: 6,
            },
            rows,
        ));
    }

    // A unit may follow the name: `called (ms)`, `start_ms`.
    let name =
        |cell: &Cell| cell.text.split(|ch: char| !ch.is_alphabetic()).next().map(str::to_lowercase);
    let find = |names: &[&str], suffix: &str| {
        let is_match =
            |name: String| name.strip_suffix(suffix).is_some_and(|name| names.contains(&name));
        first.iter().position(|cell| name(cell).is_some_and(is_match))
    };
    let indices =
        COLUMNS.map(|names| ["", "time", "id"].into_iter().find_map(|suffix| find(names, suffix)));

    let message = match [CLIENT, OPERATION, VALUE, CALLED, ANSWERED]
        .into_iter()
        .find(|&column| indices[column].is_none())
    {
        None => return Ok((Columns { indices, width: first.len() }, rest)),
        Some(_) if indices.iter().all(Option::is_none) => {
            format!(
                "this is not a history: expected Jepsen's log, events in EDN or JSON, or a table of {EXPECTED_COLUMNS}"
            )
        }
        Some(column) => {
            format!("there is no column {}: expected {EXPECTED_COLUMNS}", COLUMNS[column][0])
        }
    };
    Err(first[0].position.error(message))
}

/// Drops a leading row of units and a trailing row of totals, which have no operation.
fn without_units_and_totals<'r>(
    mut rows: &'r [Vec<Cell>],
    Columns { indices, .. }: &Columns,
) -> &'r [Vec<Cell>] {
    let is_empty = |row: &[Cell], column: usize| {
        indices[column].and_then(|index| row.get(index)).is_none_or(|cell| cell.text.is_empty())
    };
    let has_digits = |cell: &Cell| cell.text.contains(|ch: char| ch.is_ascii_digit());
    if let [first, rest @ ..] = rows
        && is_empty(first, OPERATION)
        && is_empty(first, CLIENT)
        && !first.iter().any(has_digits)
    {
        rows = rest;
    }
    let is_total = |cell: &Cell| {
        ["total", "sum", "average"].iter().any(|word| word.eq_ignore_ascii_case(&cell.text))
    };
    match rows {
        [rest @ .., last] if is_empty(last, OPERATION) && last.iter().any(is_total) => rest,
        _ => rows,
    }
}

/// Settings for parsing rows, inferred from the whole table.
struct RowFormat {
    decimals: usize,
    /// Whether the table has appends. Values are then strings, so that appending `1` and `2` gives
    /// `12`.
    has_appends: bool,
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
    fn new(cells: &[Cell], Columns { indices, width }: &Columns) -> Result<Self, Error> {
        if let Some(extra) = cells.iter().skip(*width).find(|cell| !cell.text.is_empty()) {
            return Err(extra
                .position
                .error(format!("this row has {} cells: expected {width}", cells.len())));
        }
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

    fn operation(&self, style: &RowFormat, clients: &mut NameInterner) -> Result<Operation, Error> {
        let (verb, name) = self.verb;
        let value = self.value(style)?;

        let called = time(&self.called, style.decimals)?;
        let is_unanswered =
            ["", "-", "?", "inf", "never"].contains(&&*self.answered.text.to_lowercase());
        let answered =
            if is_unanswered { None } else { Some(time(&self.answered, style.decimals)?) };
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
        let key = scalar(&self.key.text);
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
        let single = |text: &str| match scalar(text) {
            Value::Int(_) | Value::Flag(_) if style.has_appends => text.into(),
            value => value,
        };
        if text.starts_with('[') && !style.has_appends {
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
