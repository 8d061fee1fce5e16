//! The positions of the table's rows and columns.

use super::columns::Column;
use super::model::Logs;
use crate::subject::Canvas;
use crate::wording::vocabulary::Vocabulary;
use switchyard_diagram::svg::Area;

/// What every part of the table is drawn from.
pub struct Table<'a> {
    pub canvas: &'a Canvas<'a>,
    pub logs: &'a Logs<'a>,
    pub vocabulary: Vocabulary,
    pub columns: Vec<Column>,
    /// The cells of all rows.
    pub cells: Area,
    /// True when memory and disk have a strip each.
    pub is_split: bool,
}

impl Table<'_> {
    pub fn row(&self, place: usize) -> Area {
        self.cells.cell(place, [1, self.logs.rows.len()], 0.0)
    }

    /// The part of a strip that belongs to a column.
    pub fn cell_area(&self, strip: Area, column: usize) -> Area {
        strip.cell(column, [self.columns.len(), 1], 0.0)
    }

    /// Where the entries up to an index end: within a folded column, in its middle.
    pub fn x_after(&self, index: u64) -> f64 {
        let halves: usize = self.columns.iter().map(|it| usize::from(it.0 <= index) + usize::from(it.1 <= index)).sum();
        self.cells.x + self.cells.width * halves as f64 / (2 * self.columns.len()) as f64
    }
}
