//! The part of one log that falls into one column.

use super::Table;
use crate::drawing::{FOLLOWED, draw_centred_label, draw_with_emphasis, small_style, text_width};
use crate::layout::log::{accepted_term, is_committed};
use crate::pictures::ClickAction;
use crate::pictures::logs::columns::Column;
use crate::pictures::logs::model::Row;
use crate::text::Text;
use crate::wording::entry::entry_label;
use switchyard_api::consensus::Term;
use switchyard_api::view::{EntryKind, EntryView};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

pub(super) const RADIUS: f64 = 4.0;
const SMALL_FONT: Font = Font::plain(11.0);

/// The content of a cell.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Cell {
    /// Indexes after the end of the log.
    Empty,
    /// An index without an entry, before the end of the log.
    Hole,
    /// Indexes that the snapshot covers.
    Snapshot,
    Entry {
        entry: EntryView,
        term: Term,
        is_committed: bool,
    },
    /// `count` indexes after the snapshot, with the terms of the first and the last.
    Folded {
        count: u64,
        terms: [Term; 2],
        /// The number of these indexes that the node knows to be committed.
        committed: u64,
        follows_snapshot: bool,
    },
}

/// The leader's marks in a cell.
#[derive(Clone, Copy)]
pub(super) struct Marks {
    pub has_match: bool,
    pub has_next: bool,
}

impl Cell {
    pub fn new(row: &Row, (first, last): Column) -> Self {
        let start = first.max(row.snapshot_index + 1);
        let end = last.min(row.last_index);
        let term =
            |index| accepted_term(row.node, index).or_else(|| row.term(index)).unwrap_or_default();
        if first > end {
            Self::Empty
        } else if start > end {
            Self::Snapshot
        } else if first == last {
            let is_committed = is_committed(row.node, first);
            row.entry(first).map_or(Self::Hole, |entry| Self::Entry {
                entry,
                term: term(first),
                is_committed,
            })
        } else {
            Self::Folded {
                count: end + 1 - start,
                terms: [term(start), term(end)],
                committed: (end.min(row.commit_index) + 1).saturating_sub(start),
                follows_snapshot: start > first,
            }
        }
    }

    /// Returns the colour of the text and the marks in the cell.
    fn ink(self) -> Colour {
        if self.is_solid() { Colour::TextOnTerm } else { Colour::Text }
    }

    /// Draws the cell. `is_earlier` is set in the column of all earlier entries.
    pub fn draw(
        self,
        svg: &mut SvgBuilder,
        table: &Table,
        area: Area,
        is_earlier: bool,
        marks: Marks,
    ) {
        let area = self.draw_background(svg, table, area, is_earlier);
        let indent = if area.width < 90.0 { 5.0 } else { 8.0 };
        let mut free = area.inset(1.5, 0.0);
        if marks.has_match {
            draw_match_mark(svg, (area.right() - indent, area.middle().1), self.ink());
            free.width -= indent + 3.0;
        }
        if marks.has_next {
            draw_next_mark(svg, (area.x + indent, area.middle().1), self.ink());
            free = free.split_left(indent + 3.0, 0.0).1;
        }

        match self {
            Self::Empty => {}
            Self::Hole => draw_centred_label(
                svg,
                area,
                small_style(),
                &[table.canvas.translate(Text::LogsHole)],
            ),
            Self::Entry { entry, term, .. } => {
                self.draw_entry(svg, table, &entry, term, [area, free])
            }
            Self::Snapshot | Self::Folded { .. } => {
                let [long, short] = self.summaries(table, is_earlier);
                // A label without a short form needs the whole cell.
                let avoids_marks = (marks.has_match || marks.has_next) && !short.is_empty();
                let area = if avoids_marks { free } else { area };
                draw_centred_label(svg, area, TextStyle::new(12.0, self.ink()), &[&long, &short]);
            }
        }
    }

    /// Draws the box, which is the top of a stack for all earlier entries, and returns its area.
    fn draw_background(
        self,
        svg: &mut SvgBuilder,
        table: &Table,
        area: Area,
        is_earlier: bool,
    ) -> Area {
        let colour = match self {
            Self::Empty | Self::Hole => {
                svg.rect(area, RADIUS, Style::fill(Colour::Text).fill_opacity(0.035));
                return area;
            }
            Self::Snapshot => Colour::Slate,
            Self::Entry { term, .. } | Self::Folded { terms: [_, term], .. } => {
                Colour::for_term(table.vocabulary.term_ordinal(term))
            }
        };

        let (stack, area) = area.split_left(if is_earlier { 9.0 } else { 0.0 }, 0.0);
        draw_box(svg, area, colour, self.is_solid());
        if let Self::Folded { count, committed, .. } = self
            && (1..count).contains(&committed)
        {
            let width = (area.width - 4.0) * committed as f64 / count as f64;
            svg.rect([area.x + 2.0, area.bottom() - 2.0, width, 2.0], 1.0, Style::fill(colour));
        }

        if is_earlier {
            for (offset, width, opacity) in [(0.0, 2.0, 0.35), (4.0, 3.0, 0.65)] {
                svg.rect(
                    Area { x: stack.x + offset, width, ..stack },
                    1.0,
                    Style::fill(colour).opacity(opacity),
                );
            }
        }
        area
    }

    fn is_solid(self) -> bool {
        match self {
            Self::Empty | Self::Hole => false,
            Self::Snapshot => true,
            Self::Entry { is_committed, .. } => is_committed,
            Self::Folded { count, committed, .. } => committed == count,
        }
    }

    /// Returns a long and a short label for folded entries or a snapshot.
    fn summaries(self, table: &Table, is_earlier: bool) -> [String; 2] {
        let snapshot = table.canvas.translate(Text::LogsSnapshot);
        let Self::Folded { count, terms, follows_snapshot, .. } = self else {
            return [snapshot.to_owned(), String::new()];
        };
        let more = format!("+{count}");
        if follows_snapshot {
            return [format!("{snapshot} {more}"), more];
        }
        if !is_earlier {
            return [
                table.canvas.translate_with(Text::LogsMoreEntries, &[&count.to_string()]),
                more,
            ];
        }
        let [first, last] = terms.map(|term| table.vocabulary.term_label(term));
        let (text, range) = if first == last {
            (Text::RingTerm, first)
        } else {
            (Text::LogsTerms, format!("{first}–{last}"))
        };
        [table.vocabulary.fill(text, &[&range]), range]
    }

    /// Draws the label of `entry` as near the middle of `area` as its `free` part allows. The term
    /// comes first if several are in sight and it fits.
    fn draw_entry(
        self,
        svg: &mut SvgBuilder,
        table: &Table,
        entry: &EntryView,
        term: Term,
        [area, mut free]: [Area; 2],
    ) {
        let frame = table.canvas.frame;
        let label = fitting_label(table, entry, free.width);
        let (middle, y) = area.middle();
        let small = TextStyle::new(SMALL_FONT.size, self.ink());
        let term = table.vocabulary.term_label(term);
        let after_term = free.split_left(text_width(small.bold(), &term), 9.0).1;
        // The label of a no-op names its term already.
        let needs_term = table.has_several_terms && entry.what != EntryKind::Noop;
        if needs_term && text_width(small, &label) + 2.0 <= after_term.width {
            svg.text(free.x + 3.5, y + 4.2, small.bold(), &term);
            free = after_term;
        }

        let large = TextStyle { size: 12.0, ..small };
        let style = if area.width >= 80.0 && text_width(large, &label) + 4.0 <= free.width {
            large
        } else {
            small
        };
        let width = text_width(style, &label);
        let x = (middle - width / 2.0).min(free.right() - width).max(free.x);

        let followed = entry.task.filter(|task| frame.followed_task == Some(*task));
        let name = followed.map(|task| frame.task_name(task)).unwrap_or_default();
        let colour = if self.is_solid() { style.colour } else { FOLLOWED };
        draw_with_emphasis(
            svg,
            (x, y + 4.2),
            style,
            &label,
            &name,
            TextStyle { colour, ..style.bold() },
        );

        if entry.task.is_some_and(|task| table.canvas.is_selected(ClickAction::Task(task))) {
            svg.rect(area.inset(-1.0, -1.0), RADIUS + 1.0, Style::line(Colour::Text, 2.0));
        }
    }
}

/// Returns the label of `entry` or, if that is wider than `max_width`, the name of its task or
/// container. A label that ends in the middle of a number would name another task.
fn fitting_label(table: &Table, entry: &EntryView, max_width: f64) -> String {
    let frame = table.canvas.frame;
    let label = entry_label(frame, table.canvas.lang, entry);
    let shorter = match (entry.task, entry.container) {
        _ if SMALL_FONT.width(&label) <= max_width => return label,
        (Some(task), _) => frame.task_name(task),
        (_, Some(container)) => frame.container_name(container),
        _ if entry.what == EntryKind::Noop => {
            table.vocabulary.fill(Text::RingTerm, &[&table.vocabulary.term_label(entry.term)])
        }
        _ => label,
    };
    SMALL_FONT.truncate(&shorter, max_width)
}

/// Draws the box of an entry: solid if it is committed, and dashed if not.
pub(super) fn draw_box(svg: &mut SvgBuilder, area: Area, colour: Colour, is_committed: bool) {
    let style = Style::fill(colour);
    if is_committed {
        svg.rect(area, RADIUS, style);
    } else {
        svg.rect(
            area.inset(0.5, 0.5),
            RADIUS,
            style.fill_opacity(0.1).with_outline(colour, 1.0).dash("3 2"),
        );
    }
}

/// Draws the mark of a match index, centred on a point.
pub(super) fn draw_match_mark(svg: &mut SvgBuilder, (x, y): (f64, f64), colour: Colour) {
    svg.circle(x, y, 3.0, Style::fill(colour));
}

/// Draws the mark of a next index, centred on a point.
pub(super) fn draw_next_mark(svg: &mut SvgBuilder, (x, y): (f64, f64), colour: Colour) {
    svg.polyline(&[(x - 3.0, y - 4.0), (x + 3.5, y), (x - 3.0, y + 4.0)], Style::fill(colour));
}
