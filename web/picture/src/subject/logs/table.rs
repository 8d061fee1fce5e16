//! The table of logs: its layout, its head and foot, and what is drawn across its rows.

use super::columns;
use super::grid::Table;
use super::model::Logs;
use super::{row, words};
use crate::parts::{centred_label, label, small_style, text_width};
use crate::subject::Canvas;
use crate::text::Text;
use crate::wording::vocabulary::Vocabulary;
use switchyard::trace::{MessageKind, RepairMessage, Site};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The height of the hint and the indices.
const HEAD: f64 = 36.0;

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let session = canvas.frame.session();
    let logs = Logs::of(canvas.frame, &session);
    let area = canvas.area;
    let count = logs.rows.len().max(1) as f64;
    let foot = if area.height - HEAD > 40.0 * count + 24.0 && !canvas.is_low() { 24.0 } else { 0.0 };
    let each = ((area.height - HEAD - foot) / count).max(16.0);
    let is_split = each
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
    let cells = Area::new(left, HEAD, area.width - left - right, each * count);
    let least = (text_width(small_style().bold(), &logs.last_index.to_string()) + 8.0).max(if area.width >= 900.0 {
        44.0
    } else {
        24.0
    });
    let most = ((cells.width / least) as usize).min(200 / count as usize).clamp(3, 18);
    let vocabulary = Vocabulary::of(&canvas.frame.view, canvas.lang);
    let table = Table { canvas, logs: &logs, vocabulary, columns: columns::of(&logs, most), cells, is_split };
    table.head(pen);
    for (place, own) in logs.rows.iter().enumerate() {
        row::draw(pen, &table, own, table.row(place));
    }
    table.draw_partitions(pen);
    table.transfers(pen);
    if foot > 0.0 {
        table.copies(pen);
    }
    (cells.bottom() + foot).max(area.height)
}

impl Table<'_> {
    /// The indices, and above them what is violated or else what a cell is.
    fn head(&self, pen: &mut SvgBuilder) {
        let canvas = self.canvas;
        let mut hint_end = self.canvas.area.width;
        if let Some((first, last)) = self.logs.violation_range {
            let from = self.x_after(first - 1);
            let to = self.x_after(last);
            pen.rect([from, 0.0, to - from, self.cells.bottom()], 8.0, Style::fill(Colour::Bad).fill_opacity(0.11));
            let text = if self.logs.is_lost { Text::LogsLost } else { Text::LogsViolated };
            let text = canvas.fill(text, &[&words::range_label(canvas.lang, first, last)]);
            let kind = TextStyle::new(13.0, Colour::Bad).bold();
            let across = text_width(kind, &text);
            hint_end = ((from + to - across) / 2.0).min(canvas.area.width - across).max(0.0);
            label(pen, (hint_end, 14.0), kind, canvas.area.width, &text);
        }
        let hint = self.vocabulary.translate(Text::LogsHint);
        let x = if canvas.is_narrow() { 0.0 } else { self.cells.x + 2.0 };
        if x + text_width(small_style(), &hint) + 8.0 < hint_end {
            pen.text(x, 13.0, small_style(), &hint);
        }
        pen.text(self.cells.x - 8.0, 31.0, small_style().end(), canvas.translate(Text::LogsIndex));
        for (place, (first, last)) in self.columns.iter().enumerate() {
            let is_violated = self.logs.violation_range.is_some_and(|(from, to)| (from..=to).contains(first));
            let kind = if is_violated { TextStyle::new(12.0, Colour::Bad).bold() } else { small_style() };
            let room = self.cell_area(Area { y: 18.0, height: 18.0, ..self.cells }, place);
            centred_label(pen, room, kind, &[&if first == last { first.to_string() } else { "…".to_owned() }]);
        }
    }

    /// How many logs have each entry: bold where that is a majority.
    fn copies(&self, pen: &mut SvgBuilder) {
        let strip = Area { y: self.cells.bottom() + 2.0, height: 22.0, ..self.cells };
        let all = self.logs.rows.len();
        pen.text(strip.x - 8.0, strip.y + 15.0, small_style().end(), self.canvas.translate(Text::LogsCopies));
        for (place, (index, _)) in self.columns.iter().enumerate().filter(|(_, (first, last))| first == last) {
            let Some((term, count)) = self.logs.copies(*index) else { continue };
            let kind = if 2 * count > all {
                TextStyle::new(13.0, Colour::term(self.vocabulary.ordinal(term))).bold()
            } else {
                small_style()
            };
            centred_label(pen, self.cell_area(strip, place), kind, &[&format!("{count}/{all}"), &count.to_string()]);
        }
    }

    /// A line between neighbours that cannot reach each other.
    fn draw_partitions(&self, pen: &mut SvgBuilder) {
        let canvas = self.canvas;
        let kind = TextStyle::new(12.0, Colour::Bad).bold();
        for (place, pair) in self.logs.rows.windows(2).enumerate() {
            let [one, other] = [0, 1].map(|it| Site::Control(pair[it].node.id));
            if !canvas.frame.view.cuts.iter().any(|cut| [(one, other), (other, one)].contains(cut)) {
                continue;
            }
            let row = self.row(place);
            let text = canvas.translate(Text::LogsCut);
            let mut end = canvas.area.width;
            if end >= 900.0 && row.height > 70.0 {
                pen.text(end, row.bottom() + 4.0, kind.end(), text);
                end -= text_width(kind, text) + 8.0;
            }
            pen.line([0.0, row.bottom(), end, row.bottom()], Style::line(Colour::Bad, 2.0).dash("9 6"));
        }
    }

    /// Snapshots and copies on their way; appends too where no stream of commands makes them a flicker.
    fn transfers(&self, pen: &mut SvgBuilder) {
        let view = &self.canvas.frame.view;
        for message in view.messages.iter().filter(|message| !message.lost) {
            let (Site::Control(from), Site::Control(to)) = (message.from, message.to) else { continue };
            let Some(row) = self.logs.rows.get(to.index()) else { continue };
            let (colour, index) = match message.what {
                MessageKind::Append if view.classes.is_empty() => {
                    (Colour::Accent, self.logs.peer(row).map(|peer| peer.next_index.0.min(row.last + 1)))
                }
                MessageKind::Snapshot => (Colour::Good, Some(row.last + 1)),
                MessageKind::Repair(RepairMessage::RepairReply) => {
                    (Colour::Good, row.node.disk_corrupted.first().map(|it| it.0))
                }
                _ => continue,
            };
            let Some(x) = index.map(|index| self.x_after(index.saturating_sub(1))) else { continue };
            let done = view.now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64;
            let [start, end] = [from, to].map(|id| self.row(id.index()).middle().1);
            let y = start + (end - start) * done.clamp(0.05, 1.0);
            pen.line([x, start, x, y], Style::line(colour, 2.0));
            pen.circle(x, y, 9.0, Style::fill(colour).edge(Colour::Stage, 1.5));
            pen.head((x, start), (x, y + 5.0 * (end - start).signum()), Colour::OnTerm);
        }
    }
}
