//! Rows and cells as spreadsheets save them, each cell with its line and column.
//!
//! The first row with enough cells for a history of client operations determines the separator:
//! comma, semicolon or tab. Empty rows, rows that begin with `#` and Excel's `sep=` line are
//! skipped. A quoted cell must end on its line, because no value in a history has a line break, so
//! an unclosed quote is a mistake.

use crate::{Error, SourcePosition};
use switchyard_plaintext::cells::{Row, Rows};
use switchyard_plaintext::invisible::remove_invisible;

/// Minimum number of cells in a row of a history.
pub(super) const CELLS_MIN: usize = 5;
/// Maximum number of cells in a row.
const CELLS_MAX: usize = 1_000;

#[derive(Clone)]
pub(super) struct Cell {
    /// The cell's content, without quotes, invisible characters and surrounding whitespace.
    pub(super) text: String,
    pub(super) position: SourcePosition,
}

/// Splits `text` into rows. Every returned row has at least one cell.
pub(super) fn rows(text: &str) -> Result<Vec<Vec<Cell>>, Error> {
    let is_blank = |line: &str| line.chars().all(|ch| ch.is_whitespace() || ",;\"".contains(ch));
    let is_row = |line: &str| {
        !is_blank(line) && !line.trim_start().starts_with('#') && !line.starts_with("sep=")
    };
    let lines = text.lines().enumerate().filter(|(_, line)| is_row(line));
    let separator = lines.clone().find_map(|(_, line)| {
        let counts = [',', ';', '\t'].map(|separator| (line.matches(separator).count(), separator));
        counts
            .into_iter()
            .filter(|(count, _)| count + 1 >= CELLS_MIN)
            .max_by_key(|(count, _)| *count)
    });
    let separator = separator.map_or(',', |(_, separator)| separator);

    let mut parser = Rows::new("", separator as u8);
    let mut rows = Vec::new();
    for (index, line) in lines {
        parser.restart(line);
        if let Some(row) = parser.next() {
            rows.push(cells(&row, line, index + 1)?);
        }
    }
    Ok(rows)
}

/// Returns the cells of `row`, which was read from `source`, the line with the number `line`.
fn cells(row: &Row, source: &str, line: usize) -> Result<Vec<Cell>, Error> {
    let mut cells = Vec::with_capacity(row.cells.len().min(CELLS_MAX));
    for cell in &row.cells {
        let blanks = cell.text.chars().take_while(|ch| ch.is_whitespace()).count();
        let column = source[..cell.offset].chars().count() + blanks + 1;
        let position = SourcePosition { line, column };
        if cells.len() == CELLS_MAX {
            return Err(
                position.error(format!("this row is too long: expected at most {CELLS_MAX} cells"))
            );
        }
        cells.push(Cell { text: remove_invisible(&cell.text).trim().to_owned(), position });
    }

    match row.unclosed_cell() {
        Some((index, _)) => Err(cells[index]
            .position
            .error("this quoted cell is not closed: expected a closing \"")),
        None => Ok(cells),
    }
}
