//! The card of the replicated logs: a row for each control node and a column for each recent index.
//!
//! A cell turns solid when its own node learns of the commit. The commit line stands after the last
//! entry that has ever been committed, so it never retreats. The marks for the match and next
//! indexes belong to the newest leader.

mod columns;
mod cell;
mod rows;
mod notes;

use super::state::{ClusterState, IndexRange, StateCanvas};
use crate::drawing::{
    FOLLOWED, draw_card_background, draw_centred_label, draw_label, small_style, text_width,
};
use crate::pictures::Parts;
use crate::pictures::canvas::test_group;
use crate::text::Text;
use crate::wording::vocabulary::Vocabulary;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The maximum number of nodes that always have a row each.
const ROWS_MAX: usize = 7;
/// The number of rows for more nodes than that, whose equal logs share a row.
const SHARED_ROWS: usize = 5;
/// The maximum number of columns, apart from the one for all earlier entries.
const COLUMNS_MAX: usize = 16;
/// The smallest width of a column whose cells show only a term or a letter.
const SHORT_COLUMN_WIDTH: f64 = 22.0;
/// The card's width from which earlier entries have a column.
const WIDE: f64 = 600.0;
/// The card's width from which the match and next indexes are also given as numbers.
const WITH_PROGRESS: f64 = 840.0;
/// The card's width from which it has a legend.
const WITH_LEGEND: f64 = 1040.0;
const LEGEND_WIDTH: f64 = 212.0;
const PROGRESS_WIDTH: f64 = 134.0;
const NOTES_WIDTH: f64 = 340.0;

/// Returns the height that the card needs at this `width`.
pub fn height(node_count: usize, width: f64) -> f64 {
    height_for_rows(rows_needed(node_count), width)
}

/// Returns the height of a card with this number of `rows`, besides its header and its footer.
pub fn height_for_rows(rows: usize, width: f64) -> f64 {
    let rows = if width >= WITH_LEGEND { rows.max(4) } else { rows };
    (rows + 2) as f64 * row_height(width)
}

/// Draws the card in `area`.
pub(super) fn draw(svg: &mut SvgBuilder, canvas: &StateCanvas, area: Area) {
    draw_table(svg, &Table::new(canvas, area), area);
}

/// Draws the card where no ring is beside it, so that its names and entries take the clicks.
pub(super) fn draw_alone(svg: &mut SvgBuilder, canvas: &StateCanvas, area: Area) {
    let names_subjects = canvas.interaction.is_live;
    draw_table(svg, &Table { names_subjects, ..Table::new(canvas, area) }, area);
}

fn draw_table(svg: &mut SvgBuilder, table: &Table, area: Area) {
    svg.with_parent(test_group("logs"), |svg| {
        draw_card_background(svg, area);
        if table.has_legend {
            notes::draw_legend(svg, table, Area { width: LEGEND_WIDTH, ..area });
        }
        svg.with_parent(test_group("log-indexes"), |svg| table.draw_header(svg));
        svg.with_parent(test_group("log-rows"), |svg| rows::draw(svg, table));
        if table.canvas.interaction.shows(Parts::COMMIT) {
            notes::draw_footer(svg, table);
        }
    });
}

/// The data and the layout that all parts of the card share.
struct Table<'a> {
    canvas: &'a StateCanvas<'a>,
    state: &'a ClusterState,
    vocabulary: Vocabulary,
    /// The area of all rows, with their names and numbers.
    body: Area,
    /// The part of `body` that has the cells.
    cells: Area,
    /// The indexes of each column, and its part of `cells`.
    columns: Vec<(IndexRange, Area)>,
    /// The index after those that all logs have long agreed on, which are folded or left out.
    first_recent: u64,
    row_count: usize,
    is_narrow: bool,
    /// The height of the header, and of the footer.
    margin: f64,
    /// Whether names and entries have their subject in the attribute `data-about`.
    names_subjects: bool,
    /// Whether a sentence stands beside each log.
    has_notes: bool,
    has_legend: bool,
    /// Whether the match and next indexes are given as numbers.
    has_progress: bool,
    /// Whether the recent entries are from several terms that are shown, so that cells name theirs.
    has_several_terms: bool,
}

impl<'a> Table<'a> {
    fn new(canvas: &'a StateCanvas<'a>, area: Area) -> Self {
        let state = canvas.state;
        let node_count = state.nodes.len();
        let row_count = node_count.min(
            ((area.height / row_height(area.width)) as usize)
                .saturating_sub(2)
                .max(rows_needed(node_count)),
        );
        let margin = (area.height / (row_count + 2) as f64).clamp(18.0, 24.0);
        let legend_width = if area.width >= WITH_LEGEND { LEGEND_WIDTH } else { 0.0 };
        let spare_height = (area.height - 36.0 * row_count as f64) / 2.0;
        let body = area.split_left(legend_width, 0.0).1.inset(8.0, margin.max(spare_height));

        let has_side_column = area.width >= WITH_PROGRESS;
        let has_notes = has_side_column && state.nodes.iter().any(|node| node.log_note.is_some());
        let has_progress = has_side_column
            && state.is_raft
            && !has_notes
            && canvas.interaction.shows(Parts::INDEXES);
        let is_wide = area.width >= WIDE;
        let names = state.nodes.iter().map(|node| text_width(strong_style(), &node.name));
        let name_width = names.fold(14.0, f64::max).min(0.15 * area.width);
        let sharing_width = if row_count < node_count { 0.05 * area.width } else { 0.0 };
        let left = name_width + sharing_width + if is_wide { 48.0 } else { 27.0 };
        let mut cells = body.split_left(left, 0.0).1;
        if has_notes {
            cells.width -= NOTES_WIDTH;
        } else if has_progress {
            cells.width -= PROGRESS_WIDTH;
        }

        let recent = columns::choose(state, column_count(state, cells.width, is_wide));
        let entries = state.nodes.iter().flat_map(|node| &node.entries);
        let mut terms = entries.filter(|it| it.index >= recent[0].0).map(|entry| entry.term);
        let first_term = terms.next();

        Self {
            canvas,
            state,
            vocabulary: state.vocabulary,
            body,
            cells,
            columns: columns::lay_out(state, &recent, cells, is_wide),
            first_recent: recent[0].0,
            row_count,
            is_narrow: !is_wide,
            margin,
            names_subjects: false,
            has_notes,
            has_legend: legend_width > 0.0,
            has_progress,
            has_several_terms: canvas.interaction.shows(Parts::TERMS)
                && terms.any(|term| Some(term) != first_term),
        }
    }

    /// Returns the line above the rows in the width of `area`.
    fn header(&self, area: Area) -> Area {
        Area { y: self.body.y - 19.0, height: 19.0, ..area }
    }

    /// Draws the indexes, and highlights a violation and the newest entry about the followed task.
    fn draw_header(&self, svg: &mut SvgBuilder) {
        let canvas = self.canvas;
        let (style, title) = if self.is_narrow {
            (strong_style(), canvas.translate(Text::LogsTitleShort))
        } else {
            (small_style(), self.vocabulary.index_word())
        };
        draw_label(
            svg,
            (self.body.x + 2.0, self.body.y - 5.3),
            style,
            self.cells.x - self.body.x + 4.0,
            title,
        );

        for &(column, area) in &self.columns {
            let is_violated = self.state.violation.is_some_and(|range| overlap(range, column));
            let is_followed = self.state.followed_index.is_some_and(|it| (it, it) == column);
            let mut style = small_style();
            if is_violated || is_followed {
                let band = Area {
                    y: area.y - self.margin + 4.0,
                    height: area.height + self.margin - 3.0,
                    ..area
                };
                let colour = if is_violated { Colour::Bad } else { FOLLOWED };
                svg.rect(band, 5.0, Style::fill(colour).fill_opacity(0.11));
                style = strong_style();
            }
            draw_centred_label(svg, self.header(area), style, &[&format_range(column), "…"]);
        }
    }
}

/// Returns the number of columns for recent entries in cells of this total `width`.
fn column_count(state: &ClusterState, width: f64, is_wide: bool) -> usize {
    let count = (if is_wide { (width - 72.0) / 98.0 } else { width / 74.0 }) as usize;
    // Short logs of short entries are shown whole, with a free column for the next index.
    let whole = columns::last_index(state) as usize + 1;
    let fits_whole = whole <= COLUMNS_MAX && whole as f64 * SHORT_COLUMN_WIDTH <= width;
    (if state.has_short_entries && fits_whole { count.max(whole) } else { count })
        .clamp(3, COLUMNS_MAX)
}

fn overlap(a: IndexRange, b: IndexRange) -> bool {
    a.0 <= b.1 && b.0 <= a.1
}

fn rows_needed(node_count: usize) -> usize {
    if node_count > ROWS_MAX { SHARED_ROWS } else { node_count }
}

fn row_height(card_width: f64) -> f64 {
    if card_width >= WIDE { 24.0 } else { 20.0 }
}

fn strong_style() -> TextStyle {
    TextStyle::new(12.0, Colour::Text).bold()
}

/// Formats a range of indexes as `3–7`, or as `3` if it has only one.
fn format_range((first, last): IndexRange) -> String {
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}
