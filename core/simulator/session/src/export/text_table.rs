//! The printer of all tables for a terminal.
//!
//! A column grows to its widest cell, and no cell is ever cut. Widths are counted in the columns of
//! a terminal, where a Chinese character takes two.

use std::fmt::{self, Display};
use unicode_width::UnicodeWidthStr;

/// The layout of one column of a [`TextTable`].
#[derive(Clone, Copy, Debug)]
pub struct Column {
    is_right_aligned: bool,
    /// The number of spaces between the previous column and this one.
    gap: usize,
    min_width: usize,
    max_width: usize,
    /// Whether the row continues on the next line after a cell that is wider than `max_width`.
    /// Otherwise such a cell pushes the rest of its row to the right.
    wraps: bool,
}

impl Column {
    /// The first column of a table in a run's summary, which has the names that the user chose.
    pub(super) const NAME: Self = Self::name(19);

    /// Creates a left-aligned column, one space after the previous one.
    pub const fn left(min_width: usize) -> Self {
        Self { is_right_aligned: false, gap: 1, min_width, max_width: 200, wraps: false }
    }

    /// Creates a right-aligned column, one space after the previous one.
    pub const fn right(min_width: usize) -> Self {
        Self { is_right_aligned: true, ..Self::left(min_width) }
    }

    /// Creates a column of names, in which a very long name gets a line of its own.
    pub(super) const fn name(min_width: usize) -> Self {
        Self { max_width: 48, wraps: true, ..Self::left(min_width) }
    }

    /// Sets the number of spaces before the column. The first column has none.
    #[must_use]
    pub const fn gap(self, gap: usize) -> Self {
        Self { gap, ..self }
    }

    /// Sets the width beyond which the column does not grow.
    #[must_use]
    pub const fn max_width(self, max_width: usize) -> Self {
        Self { max_width, ..self }
    }

    /// Returns the width of the column if it holds `cells`.
    pub(super) fn width_for<'a>(self, cells: impl Iterator<Item = &'a String>) -> usize {
        cells.map(|cell| cell.width()).fold(self.min_width, usize::max).min(self.max_width)
    }
}

/// Rows of text that display as aligned lines without trailing spaces.
#[derive(Debug)]
pub struct TextTable {
    columns: Vec<Column>,
    rows: Vec<Vec<String>>,
}

impl TextTable {
    /// Creates a table without rows. The last of `columns`, which must exist, repeats as often as
    /// the rows need.
    pub fn new(columns: &[Column]) -> Self {
        Self { columns: columns.to_vec(), rows: Vec::new() }
    }

    /// Creates a table of `rows` in which all columns have the same layout.
    pub fn uniform(column: Column, rows: Vec<Vec<String>>) -> Self {
        Self { columns: vec![column], rows }
    }

    /// Appends a row, which may be shorter than the others.
    pub fn row(&mut self, cells: &[&dyn Display]) {
        self.rows.push(cells.iter().map(ToString::to_string).collect());
    }

    /// Appends a row of `label` and any number of further `cells`.
    pub fn labelled_row(&mut self, label: &str, cells: impl IntoIterator<Item = String>) {
        let mut row = vec![label.to_owned()];
        row.extend(cells);
        self.rows.push(row);
    }

    fn column(&self, index: usize) -> Column {
        self.columns[index.min(self.columns.len() - 1)]
    }

    fn format_row(&self, row: &[String], widths: &[usize]) -> String {
        let mut line = String::new();
        let mut column_end = 0;
        for (index, (cell, &width)) in row.iter().zip(widths).enumerate() {
            let column = self.column(index);
            let gap = if index == 0 { 0 } else { column.gap };
            let padding = width.saturating_sub(cell.width());
            let indent = if column.is_right_aligned { padding } else { 0 };
            line += &" ".repeat(gap + indent);
            line += cell;
            line += &" ".repeat(padding - indent);

            column_end += gap + width;
            if column.wraps && cell.width() > width {
                line.push('\n');
                line += &" ".repeat(column_end);
            }
        }
        line
    }
}

impl Display for TextTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut widths = Vec::new();
        for index in 0..self.rows.iter().map(Vec::len).max().unwrap_or(0) {
            let cells = self.rows.iter().filter_map(|row| row.get(index));
            widths.push(self.column(index).width_for(cells));
        }

        for row in &self.rows {
            writeln!(f, "{}", self.format_row(row, &widths).trim_end())?;
        }
        Ok(())
    }
}
