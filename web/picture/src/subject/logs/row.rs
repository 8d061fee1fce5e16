//! The row of one node: who it is, its strips of cells, its commit mark and a note.

use super::cell::{self, Store};
use super::grid::Table;
use super::model::Row;
use super::words;
use crate::parts::{centred_label, label, name_style, small_style, text_width};
use crate::subject::ClickAction;
use crate::subject::canvas::{button, keyed_group};
use crate::text::Text;
use switchyard::consensus::{Flow, Role};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The height of a line of text.
const LINE: f64 = 17.0;

/// Draws into the part of the table's cells that is this row's, and on both sides of it.
pub fn draw(pen: &mut SvgBuilder, table: &Table, row: &Row, area: Area) {
    let canvas = table.canvas;
    let has_title = table.is_split && canvas.is_narrow();
    let has_marks = area.height >= 44.0;
    let has_note = canvas.area.width < 900.0 && area.height >= 112.0;
    let lines = [has_title, has_marks, has_note].into_iter().filter(|has| *has).count() as f64;
    let free = area.height - LINE * lines - (0.1 * area.height).min(if has_title { 10.0 } else { 24.0 });
    let height = free.min(if table.is_split { 112.0 } else { 56.0 });
    let y = area.y + (area.height - height - LINE * lines) / 2.0 + if has_title { LINE + 2.0 } else { 0.0 };
    let strips = Area { y, height, ..area };
    let stores: &[Store] = if table.is_split { &[Store::Memory, Store::Disk] } else { &[Store::Both] };
    for (place, store) in stores.iter().enumerate() {
        cell::strip(pen, table, row, *store, strips.cell(place, [1, stores.len()], 2.0));
    }
    let room = if has_title {
        Area::new(0.0, y - LINE - 2.0, area.right(), LINE)
    } else {
        Area { x: 0.0, width: area.x, ..strips }
    };
    button(pen, ClickAction::Replica(row.node.id), &row.node.name, |pen| draw_node_label(pen, table, row, room));
    marks(pen, table, row, strips, if has_marks { LINE } else { 0.0 });
    let (colour, note) = words::note(canvas.frame, canvas.lang, table.logs, row);
    if has_note {
        let x = if canvas.is_narrow() { 0.0 } else { area.x };
        label(pen, (x, strips.bottom() + 2.0 * LINE - 5.0), TextStyle::new(12.0, colour), area.right() - x, &note);
    } else if canvas.area.width >= 900.0 {
        let size = if area.height > 100.0 { 14.0 } else { 12.0 };
        let most = (((area.height - 14.0) / (size + 4.0)) as usize).clamp(1, 4);
        let lines = Font::plain(size).wrap(&note, canvas.area.width - area.right() - 18.0, most);
        let middle = if area.height > 100.0 { strips.middle().1 } else { area.middle().1 };
        for (place, line) in lines.iter().enumerate() {
            let y = middle + (place as f64 - lines.len() as f64 / 2.0) * (size + 4.0) + size;
            pen.text(area.right() + 18.0, y, TextStyle::new(size, colour), line);
        }
    }
}

/// A disc with the node's term, crowned if it leads, then its name and its role as far as they fit.
fn draw_node_label(pen: &mut SvgBuilder, table: &Table, row: &Row, room: Area) {
    let node = row.node;
    let canvas = table.canvas;
    let words = table.vocabulary;
    let colour = Colour::term(words.ordinal(node.replica.current_term));
    let y = room.middle().1;
    let radius = if canvas.is_narrow() { 10.0_f64 } else { 26.0 }.min(0.42 * room.height + 2.0);
    let look = Style::fill(colour).opacity(if row.is_down() { 0.45 } else { 1.0 });
    let is_large = radius > 22.0;
    let x = if canvas.is_narrow() { 11.0 } else { 28.0 };
    pen.rect(Area { width: room.width.min(150.0), ..room }, 0.0, Style::fill(Colour::Panel).fill_opacity(0.0));
    pen.circle(x, y, radius, look);
    let leads = node.replica.role == Role::Leader && !row.is_down();
    if leads {
        let crown = if node.stale { Style::line(colour, 1.2) } else { look };
        let draw = |pen: &mut SvgBuilder| pen.path("M-7 0L-8 -9L-3.5 -5L0 -11L3.5 -5L8 -9L7 0Z", crown);
        pen.moved(x, y - radius - 1.0, (radius / 20.0).max(0.6), draw);
    }
    let term = words.term_label(node.replica.current_term);
    let on = TextStyle::new(if is_large { 17.0 } else { 12.0 }, Colour::OnTerm).bold();
    centred_label(pen, Area::around((x, y + if is_large { 7.0 } else { 0.0 }), 2.0 * radius + 2.0, 20.0), on, &[&term]);
    if is_large {
        centred_label(
            pen,
            Area::around((x, y - 10.0), 48.0, 12.0),
            TextStyle::new(11.0, Colour::OnTerm),
            &[&words.translate(Text::LogsTerm)],
        );
    }
    let role = words::role_label(words, row);
    let left = 2.0 * x + if canvas.is_narrow() { 3.0 } else { 8.0 };
    let kind = if row.is_down() { TextStyle::new(12.0, Colour::Bad).bold() } else { small_style() };
    if canvas.is_narrow() || room.height < 28.0 {
        let own = TextStyle::new(13.0, if row.is_down() { Colour::Bad } else { Colour::Text }).bold();
        label(pen, (left, y + 4.5), own, 28.0, &node.name);
        label(pen, (left + 28.0, y + 4.5), kind, room.width - left - if table.is_split { 90.0 } else { 32.0 }, role);
    } else {
        label(pen, (left, y - 2.0), name_style(), 88.0, &node.name);
        label(pen, (left, y + 13.0), kind, 92.0, role);
    }
}

/// The commit mark, and the place at which the leader looks for the last common entry; with their names in the room `below`.
fn marks(pen: &mut SvgBuilder, table: &Table, row: &Row, strips: Area, below: f64) {
    let canvas = table.canvas;
    let y = strips.bottom() + 13.0;
    let mut taken = Area::default();
    if !row.is_down() {
        let x = table.x_after(row.commit);
        let kind = TextStyle::new(12.0, Colour::Text).bold();
        let text = canvas.fill(Text::LogsCommit, &[&row.commit.to_string()]);
        let across = text_width(kind, &text);
        let left = if x - across - 5.0 >= strips.x { -across - 5.0 } else { 5.0 };
        taken = Area::new(x + left, y, across, 1.0);
        keyed_group(pen, &format!("commit-{}", row.node.id.0), (x, strips.y), |pen| {
            pen.line([0.0, -1.0, 0.0, strips.height + (below - 2.0).max(0.0)], Style::line(Colour::Text, 2.5));
            label(pen, (left, y - strips.y), kind, if below > 0.0 { strips.right() - taken.x } else { 0.0 }, &text);
        });
    }
    let Some(peer) = table.logs.peer(row).filter(|peer| peer.flow == Flow::Probe && !row.is_down()) else { return };
    let x = table.x_after(peer.next_index.0.saturating_sub(1));
    let kind = TextStyle::new(12.0, Colour::Accent).bold();
    let text = canvas.fill(Text::LogsNext, &[&peer.next_index.to_string()]);
    let across = text_width(kind, &text);
    let left = if x + across + 9.0 <= strips.right() { 9.0 } else { -across - 9.0 };
    let foot = if taken.meets(Area::new(x - 6.0, y, 12.0, 1.0)) { 3.0 } else { 0.6 * below + 3.0 };
    keyed_group(pen, &format!("next-{}", row.node.id.0), (x, strips.bottom()), |pen| {
        pen.polyline(&[(-6.0, foot), (0.0, -4.0), (6.0, foot)], Style::fill(Colour::Accent));
        if below > 0.0 && x + left > 0.0 && !taken.meets(Area::new(x + left - 4.0, y, across + 8.0, 1.0)) {
            pen.text(left, 13.0, kind, &text);
        }
    });
}
