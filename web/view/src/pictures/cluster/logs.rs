//! The card of the replicated logs: a row for each control node and a column for each recent index.
//!
//! A cell turns solid when its own node learns of the commit. The commit line and the marks for the
//! match and next indexes belong to the newest leader.

mod columns;
mod cell;
mod rows;
mod notes;

use crate::drawing::{
    FOLLOWED, draw_card_background, draw_centred_label, draw_label, small_style, text_width,
};
use crate::frame::Frame;
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::pictures::logs::columns::Column;
use crate::pictures::logs::model::Logs;
use crate::text::Text;
use crate::wording::vocabulary::Vocabulary;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The maximum number of nodes that always have a row each.
const ROWS_MAX: usize = 7;
/// The number of rows for more nodes than that, whose equal logs share a row.
const SHARED_ROWS: usize = 5;
/// The maximum number of columns, apart from the one for all earlier entries.
const COLUMNS_MAX: usize = 12;
/// The card's width from which earlier entries have a column.
const WIDE: f64 = 600.0;
/// The card's width from which the match and next indexes are also given as numbers.
const WITH_PROGRESS: f64 = 840.0;
/// The card's width from which it has a legend.
const WITH_LEGEND: f64 = 1040.0;
const LEGEND_WIDTH: f64 = 176.0;
const PROGRESS_WIDTH: f64 = 134.0;

/// Returns the height that the card needs at this `width`.
pub fn height(frame: &Frame, width: f64) -> f64 {
    height_for_rows(rows_needed(frame.view.control.len()), width)
}

/// Returns the height of a card with this number of `rows`, besides its header and its footer.
pub fn height_for_rows(rows: usize, width: f64) -> f64 {
    let rows = if width >= WITH_LEGEND { rows.max(4) } else { rows };
    (rows + 2) as f64 * row_height(width)
}

/// Draws the card in `area`.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let world = canvas.frame.world();
    let logs = Logs::new(canvas.frame, &world);
    let table = Table::new(canvas, &logs, area);
    svg.with_parent(test_group("logs"), |svg| {
        draw_card_background(svg, area);
        if area.width >= WITH_LEGEND {
            notes::draw_legend(svg, &table, Area { width: LEGEND_WIDTH, ..area });
        }
        svg.with_parent(test_group("log-indexes"), |svg| table.draw_header(svg));
        svg.with_parent(test_group("log-rows"), |svg| rows::draw(svg, &table));
        notes::draw_footer(svg, &table);
    });
}

/// The data and the layout that all parts of the card share.
struct Table<'a> {
    canvas: &'a Canvas<'a>,
    logs: &'a Logs<'a>,
    vocabulary: Vocabulary,
    /// The area of all rows, with their names and numbers.
    body: Area,
    /// The part of `body` that has the cells.
    cells: Area,
    /// The indexes of each column, and its part of `cells`.
    columns: Vec<(Column, Area)>,
    /// The index after those that all logs have long agreed on, which are folded or left out.
    first_recent: u64,
    row_count: usize,
    is_narrow: bool,
    /// The height of the header, and of the footer.
    margin: f64,
    /// The leader's commit index or, without a leader, the highest of any node.
    commit_index: u64,
    /// Whether the protocol has Raft's terms, next indexes and rule for entries of earlier terms.
    is_raft: bool,
    /// Whether the match and next indexes are given as numbers.
    has_progress: bool,
    /// Whether the recent entries are from several terms, so that cells name theirs.
    has_several_terms: bool,
}

impl<'a> Table<'a> {
    fn new(canvas: &'a Canvas<'a>, logs: &'a Logs<'a>, area: Area) -> Self {
        let node_count = logs.rows.len();
        let row_count = node_count.min(
            ((area.height / row_height(area.width)) as usize)
                .saturating_sub(2)
                .max(rows_needed(node_count)),
        );
        let margin = (area.height / (row_count + 2) as f64).clamp(18.0, 24.0);
        let legend_width = if area.width >= WITH_LEGEND { LEGEND_WIDTH } else { 0.0 };
        let spare_height = (area.height - 36.0 * row_count as f64) / 2.0;
        let body = area.split_left(legend_width, 0.0).1.inset(8.0, margin.max(spare_height));

        let is_raft = logs.rows.iter().all(|row| row.node.details.is_none());
        let has_progress = is_raft && area.width >= WITH_PROGRESS;
        let is_wide = area.width >= WIDE;
        let names = logs.rows.iter().map(|row| text_width(strong_style(), &row.node.name));
        let name_width = names.fold(14.0, f64::max).min(0.15 * area.width);
        let sharing_width = if row_count < node_count { 0.05 * area.width } else { 0.0 };
        let left = name_width + sharing_width + if is_wide { 48.0 } else { 27.0 };
        let mut cells = body.split_left(left, 0.0).1;
        cells.width -= if has_progress { PROGRESS_WIDTH } else { 0.0 };

        let highest_commit = logs.rows.iter().map(|row| row.commit_index).max().unwrap_or(0);
        let commit_index = logs.leader().map_or(highest_commit, |leader| leader.commit_index);
        let count = if is_wide { (cells.width - 72.0) / 98.0 } else { cells.width / 74.0 };
        let recent = columns::choose(logs, commit_index, (count as usize).clamp(3, COLUMNS_MAX));
        let mut terms =
            logs.rows.iter().flat_map(|row| recent.iter().filter_map(|it| row.term(it.0)));
        let first_term = terms.next();

        Self {
            canvas,
            logs,
            vocabulary: Vocabulary::from_view(&canvas.frame.view, canvas.lang),
            body,
            cells,
            columns: columns::lay_out(logs, &recent, cells, is_wide),
            first_recent: recent[0].0,
            row_count,
            is_narrow: !is_wide,
            margin,
            commit_index,
            is_raft,
            has_progress,
            has_several_terms: terms.any(|term| Some(term) != first_term),
        }
    }

    /// Returns the line above the rows in the width of `area`.
    fn header(&self, area: Area) -> Area {
        Area { y: self.body.y - 19.0, height: 19.0, ..area }
    }

    /// Draws the indexes, and highlights the newest entry about the followed task.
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

        let followed = canvas.frame.followed_task.and_then(|task| {
            let log = &self.logs.leader()?.node.log;
            log.iter()
                .rfind(|entry| entry.task == Some(task))
                .map(|entry| (entry.index.0, entry.index.0))
        });
        for &(column, area) in &self.columns {
            let is_followed = followed == Some(column);
            if is_followed {
                let band = Area {
                    y: area.y - self.margin + 4.0,
                    height: area.height + self.margin - 3.0,
                    ..area
                };
                svg.rect(band, 5.0, Style::fill(FOLLOWED).fill_opacity(0.11));
            }
            let style = if is_followed { strong_style() } else { small_style() };
            draw_centred_label(svg, self.header(area), style, &[&format_range(column), "…"]);
        }
    }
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
fn format_range((first, last): Column) -> String {
    if first == last { first.to_string() } else { format!("{first}–{last}") }
}
