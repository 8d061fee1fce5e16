//! The layout of a table: its header, and the cell of a row that holds each field of an operation.

use super::cells::{self, Cell};
use crate::read::verbs;
use crate::{Error, Value};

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
const KEY: usize = 2;
const VALUE: usize = 3;
const CALLED: usize = 4;
const ANSWERED: usize = 5;
const RESULT: usize = 6;
const EXPECTED_COLUMNS: &str = "client, operation, key, value, called, answered";
/// The words in the column `result`.
const RESULTS: [&str; 8] = ["ok", "fail", "failed", "unknown", "info", "timeout", "true", "false"];
/// Words after a column's name that leave its meaning as it is: `called_at`, `start (ms)`.
const UNITS: [&str; 9] = ["at", "timestamp", "ns", "us", "µs", "μs", "ms", "s", "seconds"];
/// Words after a column's name that make it another column: `call_id`, `value_size`.
const ATTRIBUTES: [&str; 6] = ["id", "size", "len", "length", "bytes", "count"];

/// The column layout of a table.
pub(super) struct Columns {
    /// The cell index of each of [`COLUMNS`], if the table has that column.
    pub(super) indices: [Option<usize>; 7],
    /// Number of cells in a row.
    pub(super) width: usize,
}

/// The ways in which a cell of the header can name a column, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum HeaderMatch {
    Name,
    NameWithUnit,
    Synonym,
    SynonymWithUnit,
    FirstWord,
}

/// Returns the layout of a table, and its rows below the header.
pub(super) fn columns(rows: &[Vec<Cell>]) -> Result<(Columns, &[Vec<Cell>]), Error> {
    // A title above the table fills one cell or two.
    let is_title = |row: &&Vec<Cell>| {
        row.iter().filter(|cell| !cell.text.is_empty()).count() <= 2 && !has_verb(row)
    };
    let titles = rows.iter().take_while(is_title).count();
    let rows = if titles < rows.len() { &rows[titles..] } else { rows };
    let Some((first, rest)) = rows.split_first() else {
        return Ok((Columns { indices: [None; 7], width: 0 }, rows));
    };

    // A table without a header has its columns in the default order.
    if has_verb(first)
        && (first.len() >= cells::CELLS_MIN || rest.first().is_some_and(|row| has_verb(row)))
    {
        return Ok((
            Columns {
                indices: [Some(0), Some(1), Some(2), Some(3), Some(4), Some(5), None],
                width: 6,
            },
            rows,
        ));
    }

    let mut indices = [None; 7];
    for (column, index) in indices.iter_mut().enumerate() {
        *index = find_column(first, column)?;
    }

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

/// Returns whether `row` has an operation where a table without a header has it.
fn has_verb(row: &[Cell]) -> bool {
    row.get(OPERATION).is_some_and(|cell| verbs::parse_verb(&cell.text).is_ok())
}

/// Checks that no row has lost or gained a cell, which would move the others into wrong columns.
pub(super) fn check_row_lengths(rows: &[Vec<Cell>], columns: &Columns) -> Result<(), Error> {
    // Some programs end every row with further separators.
    let width = columns.width;
    let padded: Vec<usize> = rows.iter().map(Vec::len).filter(|length| *length > width).collect();
    let length = if padded.len() > 1 && 2 * padded.len() > rows.len() { padded[0] } else { width };
    let last_required = last_required_index(rows, columns);
    // An empty cell in the last required place may have come from the next column, unless this
    // table omits that column where it is empty.
    let omits_empty_cells = last_required.is_some_and(|last| {
        rows.iter().any(|row| row.len() == last + 1 && !row[last].text.is_empty())
            && rows.iter().filter_map(|row| row.get(last + 1)).all(|cell| !cell.text.is_empty())
    });

    for row in rows {
        let count = row.len();
        let filled_extra = row.iter().skip(width).find(|cell| !cell.text.is_empty());
        if let Some(extra) = filled_extra.or(row.get(length)) {
            return Err(extra
                .position
                .error(format!("this row has {count} cells: expected {width}")));
        }

        // If the last required cell is in its place, no earlier cell is missing. A result in a later column
        // than the next one may still have moved.
        let is_unambiguous = last_required.is_some_and(|last| {
            row.get(last).is_some_and(|cell| omits_empty_cells || !cell.text.is_empty())
                && (count == last + 1
                    || columns.indices[RESULT].is_none_or(|result| result <= last + 1))
        });
        if count < length && !is_unambiguous {
            return Err(row[count - 1].position.error(format!(
                "this row has {count} cells: expected {length}, with a separator for each empty one"
            )));
        }
    }
    Ok(())
}

/// Returns the index of the last cell that an operation needs, if a cell of the next column would
/// stand out in its place: a word among times, or a result.
fn last_required_index(rows: &[Vec<Cell>], Columns { indices, .. }: &Columns) -> Option<usize> {
    let last = *indices[..RESULT].iter().flatten().max()?;
    let column = |index: usize| rows.iter().filter_map(move |row| row.get(index));

    let is_distinct = if indices[CALLED] == Some(last) || indices[ANSWERED] == Some(last) {
        !column(last + 1).any(|cell| cell.text.starts_with(|ch: char| ch.is_ascii_digit()))
    } else {
        let is_result =
            |cell: &Cell| RESULTS.iter().any(|word| word.eq_ignore_ascii_case(&cell.text));
        indices[RESULT] == Some(last + 1) && !column(last).any(is_result)
    };
    is_distinct.then_some(last)
}

/// Returns the index of the cell of `header` that names `column` best. A tie goes to the first
/// cell, and is an error if only the first words of the cells name the column.
fn find_column(header: &[Cell], column: usize) -> Result<Option<usize>, Error> {
    let matches: Vec<_> = header.iter().map(|cell| match_header(&cell.text, column)).collect();
    let Some(&best) = matches.iter().flatten().min() else { return Ok(None) };
    let mut candidates = (0..header.len()).filter(|&index| matches[index] == Some(best));
    match (candidates.next(), candidates.next()) {
        (Some(first), Some(second)) if best == HeaderMatch::FirstWord => {
            let name = COLUMNS[column][0];
            let [one, other] = [first, second].map(|index| Value::from(&*header[index].text));
            Err(header[second].position.error(format!(
                "both {one} and {other} may be the column {name}: expected exactly one with that name"
            )))
        }
        (first, _) => Ok(first),
    }
}

fn match_header(text: &str, column: usize) -> Option<HeaderMatch> {
    let names = COLUMNS[column];
    let suffix = match column {
        CLIENT | KEY => "id",
        CALLED | ANSWERED => "time",
        _ => "",
    };

    // A remark in brackets counts as a unit.
    let text = text.to_lowercase();
    let mut words = text.split(['(', '[']).next()?.split(|ch: char| !ch.is_alphabetic());
    let first = words.next()?;
    let name = first.strip_suffix(suffix).unwrap_or(first);
    let is_synonym = names.iter().position(|candidate| *candidate == name)? > 0;
    let mut others =
        words.filter(|word| !word.is_empty() && *word != suffix && !UNITS.contains(word));

    if others.clone().any(|word| ATTRIBUTES.contains(&word)) {
        return None;
    }
    Some(match (is_synonym, text == name) {
        _ if others.next().is_some() => HeaderMatch::FirstWord,
        (false, true) => HeaderMatch::Name,
        (false, false) => HeaderMatch::NameWithUnit,
        (true, true) => HeaderMatch::Synonym,
        (true, false) => HeaderMatch::SynonymWithUnit,
    })
}

/// Drops a leading row of units and a trailing row of totals, which have no operation.
pub(super) fn without_units_and_totals<'r>(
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
