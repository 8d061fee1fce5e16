//! A strip of cells: what a memory or a disk holds at each index.

use super::grid::Table;
use super::model::Row;
use crate::parts::{centred_label, pending_style, small_style};
use crate::text::Text;
use switchyard::consensus::{Index, Term};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// What a strip shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Store {
    Memory,
    Disk,
    /// The disk, and what only the memory has yet.
    Both,
}

/// What stands at an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    InMemory(Term),
    /// In memory, and not yet on disk.
    Unsynced(Term),
    Stored(Term),
    /// Called durable by a disk that lies.
    Cached(Term),
    /// To be replaced by the leader.
    Conflicting(Term),
    Corrupt,
    /// Called durable, and gone.
    Forgotten,
}

impl Cell {
    pub fn at(row: &Row, store: Store, index: u64) -> Option<Self> {
        let in_memory = row.term(index).filter(|_| !row.is_down());
        let on_disk = row.term_on_disk(index);
        let unsynced = in_memory.filter(|_| in_memory != on_disk).map(Self::Unsynced);
        let stored = match on_disk {
            Some(_) if row.node.disk_corrupted.contains(&Index(index)) => Some(Self::Corrupt),
            Some(term) if row.conflict.is_some_and(|first| index >= first) => Some(Self::Conflicting(term)),
            Some(term) if index > row.durable => Some(Self::Cached(term)),
            Some(term) => Some(Self::Stored(term)),
            None => (index > row.confirmed && index <= row.once_confirmed).then_some(Self::Forgotten),
        };
        match store {
            Store::Memory => unsynced.or(in_memory.map(Self::InMemory)),
            Store::Disk => stored,
            Store::Both => unsynced.or(stored),
        }
    }
}

pub fn strip(pen: &mut SvgBuilder, table: &Table, row: &Row, store: Store, area: Area) {
    let canvas = table.canvas;
    let node = row.node;
    draw_background(pen, table, row, store, area);
    let margin = (0.09 * area.height).min(0.05 * area.width / table.columns.len() as f64).clamp(1.0, 4.0);
    if store == Store::Memory && row.is_down() {
        pen.rect(area.inset(margin, margin), 5.0, pending_style());
        return centred_label(pen, area, small_style(), &[canvas.translate(Text::LogsGone)]);
    }
    let base = if store == Store::Disk { row.snapshot_index.min(row.confirmed) } else { row.snapshot_index };
    if table.x_after(base) > area.x {
        snapshot(pen, table, row, store, Area { width: table.x_after(base) - area.x, ..area }.inset(margin, margin));
    }
    for (place, (first, last)) in table.columns.iter().enumerate().filter(|(_, (_, last))| *last > base) {
        // A folded column shows the first entry in it, and only its second half where the snapshot reaches into it.
        let index = (base + 1).max(*first);
        let mut room = table.cell_area(area, place);
        if index > *first {
            room = room.cell(1, [2, 1], 0.0);
        }
        let (Some(cell), room) = (Cell::at(row, store, index), room.inset(margin, margin)) else { continue };
        let letter = node.log.iter().find(|entry| entry.index.0 == index).and_then(|entry| entry.letter);
        if first < last {
            dots(pen, table, cell, room)
        } else {
            entry(pen, table, cell, letter, room)
        }
        if store != Store::Memory && first == last && row.repaired.is_some_and(|(repaired, _)| repaired == index) {
            pen.rect(room.inset(-2.0, -2.0), 7.0, Style::line(Colour::Good, 3.0));
        }
    }
}

/// The band of a disk, and the name of a strip.
fn draw_background(pen: &mut SvgBuilder, table: &Table, row: &Row, store: Store, area: Area) {
    let canvas = table.canvas;
    let node = row.node;
    if store != Store::Memory {
        pen.rect(area, 7.0, Style::fill(Colour::Strong).fill_opacity(0.14));
    }
    if store != Store::Both {
        let is_faulty =
            store == Store::Disk && (node.disk_lies > 0 || node.disk_full || !node.disk_corrupted.is_empty());
        let kind = if is_faulty { TextStyle::new(12.0, Colour::Bad).bold() } else { small_style() };
        let y = area.middle().1 + 4.0;
        pen.text(
            area.x - 6.0,
            y,
            kind.end(),
            canvas.translate(if store == Store::Disk { Text::LogsDisk } else { Text::LogsMemory }),
        );
    }
}

fn snapshot(pen: &mut SvgBuilder, table: &Table, row: &Row, store: Store, block: Area) {
    let Some((last, _)) = row.node.replica.snapshot else { return };
    let (strength, on) = if store == Store::Memory { (0.16, Colour::Text) } else { (1.0, Colour::OnClass) };
    pen.rect(block, 5.0, Style::fill(Colour::Class7).fill_opacity(strength));
    let long = table.canvas.fill(Text::LogsSnapshotTo, &[&last.to_string()]);
    centred_label(pen, block, TextStyle::new(12.0, on).bold(), &[&long, table.canvas.translate(Text::LogsSnapshot)]);
}

fn colour(table: &Table, cell: Cell) -> Colour {
    match cell {
        Cell::InMemory(term) | Cell::Unsynced(term) | Cell::Stored(term) | Cell::Conflicting(term) => {
            Colour::term(table.vocabulary.ordinal(term))
        }
        Cell::Cached(_) | Cell::Corrupt | Cell::Forgotten => Colour::Bad,
    }
}

fn dots(pen: &mut SvgBuilder, table: &Table, cell: Cell, room: Area) {
    let (x, y) = room.middle();
    let step = (room.width / 4.0).min(8.0);
    for place in [-1.0, 0.0, 1.0] {
        pen.circle(x + place * step, y, (step / 3.0).max(1.0), Style::fill(colour(table, cell)));
    }
}

fn entry(pen: &mut SvgBuilder, table: &Table, cell: Cell, letter: Option<char>, room: Area) {
    let colour = colour(table, cell);
    let (x, y) = room.middle();
    let reach = (0.22 * room.height).min(0.25 * room.width);
    let (look, on, term) = match cell {
        Cell::InMemory(term) => (Style::fill(colour).fill_opacity(0.18), Colour::Text, term),
        Cell::Stored(term) => (Style::fill(colour), Colour::OnTerm, term),
        Cell::Unsynced(term) | Cell::Cached(term) => {
            (Style::fill(Colour::Panel).edge(colour, 1.5).dash("4 3"), colour, term)
        }
        Cell::Conflicting(term) => (Style::fill(colour).fill_opacity(0.2).edge(Colour::Bad, 1.5), Colour::Text, term),
        Cell::Corrupt => {
            pen.rect(room, 5.0, Style::fill(Colour::BadWash).edge(colour, 2.0));
            let crack = [
                (x + reach, room.y),
                (x - reach, y - reach / 2.0),
                (x + reach, y + reach / 2.0),
                (x - reach, room.bottom()),
            ];
            return pen.polyline(&crack, Style::line(colour, 2.0));
        }
        Cell::Forgotten => {
            pen.rect(room, 5.0, Style::fill(Colour::BadWash).edge(colour, 1.5).dash("4 3"));
            let cross = [
                (x - reach, y - reach),
                (x + reach, y + reach),
                (x, y),
                (x + reach, y - reach),
                (x - reach, y + reach),
            ];
            return pen.polyline(&cross, Style::line(colour, 2.0));
        }
    };
    pen.rect(room, 5.0, look);
    if matches!(cell, Cell::Conflicting(_)) {
        pen.hatch(room.inset(1.0, 1.0), 8.0, Style::line(colour, 1.2).opacity(0.5));
    }
    let size = (0.45 * room.height).min(0.45 * room.width).clamp(11.0, 20.0).floor();
    centred_label(
        pen,
        room,
        TextStyle::new(size, on).bold(),
        &[&letter.map_or_else(|| table.vocabulary.term_label(term), String::from)],
    );
}
