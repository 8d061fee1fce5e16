//! Draws the table of replicated logs: its layout, its header and footer, and the partitions and
//! messages that cross its rows.

use super::columns;
use super::grid::Table;
use super::model::Logs;
use super::{captions, row};
use crate::drawing::{draw_centred_label, draw_label, small_style, text_width};
use crate::pictures::Canvas;
use crate::text::Text;
use crate::wording::vocabulary::Vocabulary;
use switchyard_api::trace::{MessageKind, RepairMessage, Site};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The height of the header, which holds a hint and the log indexes.
const HEADER_HEIGHT: f64 = 36.0;

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let world = canvas.frame.world();
    let logs = Logs::new(canvas.frame, &world);
    let area = canvas.area;
    let count = logs.rows.len().max(1) as f64;
    let footer_height = if area.height - HEADER_HEIGHT > 40.0 * count + 24.0 && !canvas.is_short() {
        24.0
    } else {
        0.0
    };
    let row_height = ((area.height - HEADER_HEIGHT - footer_height) / count).max(16.0);
    // Tall rows are split into a strip for the log in memory and one for the log on disk.
    let is_split = row_height
        >= if canvas.is_narrow() {
            100.0
        } else if count <= 3.0 {
            60.0
        } else {
            104.0
        };

    let left = if canvas.is_narrow() {
        58.0
    } else if is_split {
        212.0
    } else {
        170.0
    };
    let right = if area.width >= 900.0 { 0.17 * area.width + 30.0 } else { 2.0 };
    let cells = Area::new(left, HEADER_HEIGHT, area.width - left - right, row_height * count);
    let min_column_width = (text_width(small_style().bold(), &logs.last_index.to_string()) + 8.0)
        .max(if area.width >= 900.0 { 44.0 } else { 24.0 });
    let max_columns =
        ((cells.width / min_column_width) as usize).min(200 / count as usize).clamp(3, 18);

    // The protocol's own words for terms, leaders and so on.
    let vocabulary = Vocabulary::from_view(&canvas.frame.view, canvas.lang);
    let table = Table {
        canvas,
        logs: &logs,
        vocabulary,
        columns: columns::choose(&logs, max_columns),
        cells,
        is_split,
    };

    table.draw_header(svg);
    for (row_index, log_row) in logs.rows.iter().enumerate() {
        row::draw(svg, &table, log_row, table.row_area(row_index));
    }
    table.draw_partitions(svg);
    table.draw_transfers(svg);
    if footer_height > 0.0 {
        table.draw_copy_counts(svg);
    }
    (cells.bottom() + footer_height).max(area.height)
}

impl Table<'_> {
    /// Draws the log indexes, and above them the safety violation or a hint on how to read a cell.
    fn draw_header(&self, svg: &mut SvgBuilder) {
        let canvas = self.canvas;
        let mut hint_end = self.canvas.area.width;
        if let Some((first, last)) = self.logs.violation_range {
            let from = self.x_after(first - 1);
            let to = self.x_after(last);
            svg.rect(
                [from, 0.0, to - from, self.cells.bottom()],
                8.0,
                Style::fill(Colour::Bad).fill_opacity(0.11),
            );
            let text =
                if self.logs.has_lost_commits { Text::LogsCommitsLost } else { Text::LogsViolated };
            let text =
                canvas.translate_with(text, &[&captions::range_label(canvas.lang, first, last)]);
            let style = TextStyle::new(13.0, Colour::Bad).bold();
            let label_width = text_width(style, &text);
            hint_end =
                ((from + to - label_width) / 2.0).min(canvas.area.width - label_width).max(0.0);
            draw_label(svg, (hint_end, 14.0), style, canvas.area.width, &text);
        }

        let hint = self.vocabulary.translate(Text::LogsHint);
        let x = if canvas.is_narrow() { 0.0 } else { self.cells.x + 2.0 };
        if x + text_width(small_style(), &hint) + 8.0 < hint_end {
            svg.text(x, 13.0, small_style(), &hint);
        }

        svg.text(
            self.cells.x - 8.0,
            31.0,
            small_style().right_aligned(),
            canvas.translate(Text::LogsIndex),
        );
        for (column, (first, last)) in self.columns.iter().enumerate() {
            let is_violated =
                self.logs.violation_range.is_some_and(|(from, to)| (from..=to).contains(first));
            let style =
                if is_violated { TextStyle::new(12.0, Colour::Bad).bold() } else { small_style() };
            let cell_area = self.cell_area(Area { y: 18.0, height: 18.0, ..self.cells }, column);
            draw_centred_label(
                svg,
                cell_area,
                style,
                &[&if first == last { first.to_string() } else { "…".to_owned() }],
            );
        }
    }

    /// Draws the number of logs that have each entry, in bold if it is a majority.
    fn draw_copy_counts(&self, svg: &mut SvgBuilder) {
        let strip = Area { y: self.cells.bottom() + 2.0, height: 22.0, ..self.cells };
        let total = self.logs.rows.len();
        svg.text(
            strip.x - 8.0,
            strip.y + 15.0,
            small_style().right_aligned(),
            self.canvas.translate(Text::LogsCopies),
        );
        for (column, (index, _)) in
            self.columns.iter().enumerate().filter(|(_, (first, last))| first == last)
        {
            let Some((term, count)) = self.logs.copies(*index) else { continue };
            let style = if 2 * count > total {
                TextStyle::new(13.0, Colour::for_term(self.vocabulary.term_ordinal(term))).bold()
            } else {
                small_style()
            };
            draw_centred_label(
                svg,
                self.cell_area(strip, column),
                style,
                &[&format!("{count}/{total}"), &count.to_string()],
            );
        }
    }

    /// Draws a line between adjacent rows if the link between their nodes is cut in either
    /// direction.
    fn draw_partitions(&self, svg: &mut SvgBuilder) {
        let canvas = self.canvas;
        let style = TextStyle::new(12.0, Colour::Bad).bold();
        for (row_index, pair) in self.logs.rows.windows(2).enumerate() {
            let [upper, lower] = [0, 1].map(|it| Site::Control(pair[it].node.id));
            if !canvas
                .frame
                .view
                .cuts
                .iter()
                .any(|cut| [(upper, lower), (lower, upper)].contains(cut))
            {
                continue;
            }
            let row = self.row_area(row_index);
            let text = canvas.translate(Text::LogsPartition);
            let mut end = canvas.area.width;
            if end >= 900.0 && row.height > 70.0 {
                svg.text(end, row.bottom() + 4.0, style.right_aligned(), text);
                end -= text_width(style, text) + 8.0;
            }
            svg.line(
                [0.0, row.bottom(), end, row.bottom()],
                Style::line(Colour::Bad, 2.0).dash("9 6"),
            );
        }
    }

    /// Draws the snapshots and repair copies in flight. Appends are drawn only in runs without a
    /// workload, because they would otherwise flicker.
    fn draw_transfers(&self, svg: &mut SvgBuilder) {
        let view = &self.canvas.frame.view;
        let task_classes = &view.classes;
        for message in view.messages.iter().filter(|message| !message.lost) {
            let (Site::Control(from), Site::Control(to)) = (message.from, message.to) else {
                continue;
            };
            let Some(row) = self.logs.rows.get(to.index()) else { continue };
            let (colour, index) = match message.what {
                MessageKind::Append if task_classes.is_empty() => (
                    Colour::Accent,
                    self.logs.peer(row).map(|peer| peer.next_index.0.min(row.last_index + 1)),
                ),
                MessageKind::Snapshot => (Colour::Good, Some(row.last_index + 1)),
                MessageKind::Repair(RepairMessage::RepairReply) => {
                    (Colour::Good, row.node.disk_corrupted.first().map(|it| it.0))
                }
                _ => continue,
            };
            let Some(x) = index.map(|index| self.x_after(index.saturating_sub(1))) else {
                continue;
            };

            let progress = view.now.since(message.sent).0 as f64
                / message.due.since(message.sent).0.max(1) as f64;
            let [start, end] = [from, to].map(|id| self.row_area(id.index()).middle().1);
            let y = start + (end - start) * progress.clamp(0.05, 1.0);
            svg.line([x, start, x, y], Style::line(colour, 2.0));
            svg.circle(x, y, 9.0, Style::fill(colour).with_outline(Colour::StageBackground, 1.5));
            svg.arrowhead((x, start), (x, y + 5.0 * (end - start).signum()), Colour::TextOnTerm);
        }
    }
}
