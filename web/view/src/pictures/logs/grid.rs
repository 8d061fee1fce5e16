//! The positions of the rows and columns in the table of replicated logs.

use super::columns::Column;
use super::model::Logs;
use crate::pictures::Canvas;
use crate::wording::vocabulary::Vocabulary;
use switchyard_diagram::svg::Area;

/// The data and layout shared by all parts of the table.
pub struct Table<'a> {
    pub canvas: &'a Canvas<'a>,
    pub logs: &'a Logs<'a>,
    /// The consensus protocol's terminology, for labels.
    pub vocabulary: Vocabulary,
    /// The first and last log index of each column.
    pub columns: Vec<Column>,
    /// The area that the cells of all rows occupy.
    pub cells: Area,
    /// Whether memory and disk are drawn as separate strips.
    pub is_split: bool,
}

impl Table<'_> {
    pub fn row_area(&self, index: usize) -> Area {
        self.cells.cell(index, [1, self.logs.rows.len()], 0.0)
    }

    /// Returns the part of `strip` that belongs to `column`.
    pub fn cell_area(&self, strip: Area, column: usize) -> Area {
        strip.cell(column, [self.columns.len(), 1], 0.0)
    }

    /// Returns the x at which the entries up to `index` end. For an index inside a column that
    /// spans several indexes, that is the column's middle.
    pub fn x_after(&self, index: u64) -> f64 {
        let halves: usize = self
            .columns
            .iter()
            .map(|&(first, last)| usize::from(first <= index) + usize::from(last <= index))
            .sum();
        self.cells.x + self.cells.width * halves as f64 / (2 * self.columns.len()) as f64
    }
}
