//! Rows and cells as spreadsheets save them, each cell with its line and column.
//!
//! The first row with enough cells for a history of client operations determines the separator:
//! comma, semicolon or tab. Empty rows, rows that begin with `#` and Excel's `sep=` line are
//! skipped. A quoted cell must end on its line, because no value in a history has a line break, so
//! an unclosed quote is a mistake.

use crate::{Error, SourcePosition};

/// Minimum number of cells in a row of a history.
pub(super) const CELLS_MIN: usize = 5;
/// Maximum number of cells in a row.
const CELLS_MAX: usize = 1_000;

#[derive(Clone)]
pub(super) struct Cell {
    /// The cell's content, without quotes and surrounding whitespace.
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
    lines.map(|(number, line)| row(line, number + 1, separator)).collect()
}

fn row(text: &str, line: usize, separator: char) -> Result<Vec<Cell>, Error> {
    let mut cells = Vec::new();
    let mut chars = text.chars().zip(1..).peekable();
    let mut cell = Cell { text: String::new(), position: SourcePosition { line, column: 1 } };
    let mut is_quoted = false;
    while let Some((ch, column)) = chars.next() {
        match ch {
            '"' if is_quoted && chars.next_if(|(next, _)| *next == '"').is_some() => {
                cell.text.push('"')
            }
            '"' if is_quoted || cell.text.is_empty() => is_quoted = !is_quoted,
            _ if ch == separator && !is_quoted => {
                let next = Cell {
                    text: String::new(),
                    position: SourcePosition { line, column: column + 1 },
                };
                cells.push(std::mem::replace(&mut cell, next));
                if cells.len() == CELLS_MAX {
                    return Err(cell.position.error(format!(
                        "this row is too long: expected at most {CELLS_MAX} cells"
                    )));
                }
            }
            _ if ch.is_whitespace() && cell.text.is_empty() => {
                cell.position.column += usize::from(!is_quoted)
            }
            _ => cell.text.push(ch),
        }
    }
    if is_quoted {
        return Err(cell.position.error("this quoted cell is not closed: expected a closing \""));
    }

    cells.push(cell);
    for cell in &mut cells {
        cell.text.truncate(cell.text.trim_end().len());
    }
    Ok(cells)
}
