//! Rows and cells as spreadsheets save them, each cell with its line and column.
//!
//! The first row with the cells of a history decides between comma, semicolon and tab. Empty rows, rows that begin with `#` and Excel's `sep=` are
//! left out. A cell in quotes ends on its line: no value of a history has a line break, and an open quote is a mistake.

use crate::{Error, Place};

/// The fewest cells of a history's row, and the most.
pub(super) const CELLS_MIN: usize = 5;
const CELLS_MAX: usize = 1_000;

#[derive(Clone)]
pub(super) struct Cell {
    /// Without its quotes and the blanks around it.
    pub(super) text: String,
    pub(super) place: Place,
}

/// No row is without a cell.
pub(super) fn rows(text: &str) -> Result<Vec<Vec<Cell>>, Error> {
    let is_blank = |line: &str| line.chars().all(|letter| letter.is_whitespace() || ",;\"".contains(letter));
    let is_row = |line: &str| !is_blank(line) && !line.trim_start().starts_with('#') && !line.starts_with("sep=");
    let lines = text.lines().enumerate().filter(|(_, line)| is_row(line));
    let separator = lines.clone().find_map(|(_, line)| {
        let counts = [',', ';', '\t'].map(|separator| (line.matches(separator).count(), separator));
        counts.into_iter().filter(|(count, _)| count + 1 >= CELLS_MIN).max_by_key(|(count, _)| *count)
    });
    let separator = separator.map_or(',', |(_, separator)| separator);
    lines.map(|(number, line)| row(line, number + 1, separator)).collect()
}

fn row(text: &str, line: usize, separator: char) -> Result<Vec<Cell>, Error> {
    let mut cells = Vec::new();
    let mut letters = text.chars().zip(1..).peekable();
    let mut cell = Cell { text: String::new(), place: Place { line, column: 1 } };
    let mut is_quoted = false;
    while let Some((letter, column)) = letters.next() {
        match letter {
            '"' if is_quoted && letters.next_if(|(next, _)| *next == '"').is_some() => cell.text.push('"'),
            '"' if is_quoted || cell.text.is_empty() => is_quoted = !is_quoted,
            _ if letter == separator && !is_quoted => {
                let next = Cell { text: String::new(), place: Place { line, column: column + 1 } };
                cells.push(std::mem::replace(&mut cell, next));
                if cells.len() == CELLS_MAX {
                    return Err(cell.place.error(format!("this row is too long: expected at most {CELLS_MAX} cells")));
                }
            }
            _ if letter.is_whitespace() && cell.text.is_empty() => cell.place.column += usize::from(!is_quoted),
            _ => cell.text.push(letter),
        }
    }
    if is_quoted {
        return Err(cell.place.error("this cell has no end: expected a closing \""));
    }
    cells.push(cell);
    cells.iter_mut().for_each(|cell| cell.text.truncate(cell.text.trim_end().len()));
    Ok(cells)
}
