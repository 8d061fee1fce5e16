//! Draws a strip of cells that shows what a replica's memory or disk holds at each log index.

use super::grid::Table;
use super::model::Row;
use crate::drawing::{draw_centred_label, pending_style, small_style};
use crate::text::Text;
use switchyard_api::consensus::{Index, Term};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The storage that a strip shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StorageKind {
    Memory,
    Disk,
    /// The disk, plus the entries that are so far only in memory.
    Both,
}

/// The state of the log entry at one index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    InMemory(Term),
    /// An entry that is in memory but not yet on disk.
    Unsynced(Term),
    /// An entry that is durable on disk.
    Stored(Term),
    /// An entry that a faulty disk has reported as durable but has only cached.
    Cached(Term),
    /// An entry that the leader will replace.
    Conflicting(Term),
    Corrupt,
    /// An entry that was reported as durable and then lost.
    Forgotten,
}

impl EntryState {
    pub fn at(row: &Row, store: StorageKind, index: u64) -> Option<Self> {
        let in_memory = if row.is_down() { None } else { row.term(index) };
        let on_disk = row.term_on_disk(index);
        let unsynced = if in_memory == on_disk { None } else { in_memory.map(Self::Unsynced) };
        let stored = match on_disk {
            Some(_) if row.node.disk_corrupted.contains(&Index(index)) => Some(Self::Corrupt),
            Some(term) if row.first_conflict.is_some_and(|first| index >= first) => {
                Some(Self::Conflicting(term))
            }
            Some(term) if index > row.durable => Some(Self::Cached(term)),
            Some(term) => Some(Self::Stored(term)),
            None => (index > row.reported_durable && index <= row.reported_before_loss)
                .then_some(Self::Forgotten),
        };

        match store {
            StorageKind::Memory => unsynced.or(in_memory.map(Self::InMemory)),
            StorageKind::Disk => stored,
            StorageKind::Both => unsynced.or(stored),
        }
    }
}

/// Draws the strip of the replica whose log is `row`.
pub fn draw_strip(svg: &mut SvgBuilder, table: &Table, row: &Row, store: StorageKind, area: Area) {
    let canvas = table.canvas;
    let node = row.node;
    draw_background(svg, table, row, store, area);
    let margin =
        (0.09 * area.height).min(0.05 * area.width / table.columns.len() as f64).clamp(1.0, 4.0);
    if store == StorageKind::Memory && row.is_down() {
        svg.rect(area.inset(margin, margin), 5.0, pending_style());
        return draw_centred_label(
            svg,
            area,
            small_style(),
            &[canvas.translate(Text::LogsMemoryLost)],
        );
    }

    let snapshot_end = if store == StorageKind::Disk {
        row.snapshot_index.min(row.reported_durable)
    } else {
        row.snapshot_index
    };
    if table.x_after(snapshot_end) > area.x {
        draw_snapshot(
            svg,
            table,
            row,
            store,
            Area { width: table.x_after(snapshot_end) - area.x, ..area }.inset(margin, margin),
        );
    }

    for (column, (first, last)) in
        table.columns.iter().enumerate().filter(|(_, (_, last))| *last > snapshot_end)
    {
        // A column that spans several indexes shows its first entry. If the snapshot covers part of
        // it, only its right half is used.
        let index = (snapshot_end + 1).max(*first);
        let mut cell_area = table.cell_area(area, column);
        if index > *first {
            cell_area = cell_area.cell(1, [2, 1], 0.0);
        }
        let (Some(cell), cell_area) =
            (EntryState::at(row, store, index), cell_area.inset(margin, margin))
        else {
            continue;
        };

        // A write from the scenario's script has a one-letter name, which is shown instead of its
        // term.
        let symbol =
            node.log.iter().find(|entry| entry.index.0 == index).and_then(|entry| entry.letter);
        if first < last {
            draw_ellipsis(svg, table, cell, cell_area)
        } else {
            draw_entry(svg, table, cell, symbol, cell_area)
        }
        if store != StorageKind::Memory
            && first == last
            && row.repaired.is_some_and(|(repaired, _)| repaired == index)
        {
            svg.rect(cell_area.inset(-2.0, -2.0), 7.0, Style::line(Colour::Good, 3.0));
        }
    }
}

/// Draws the background of a disk strip, and the strip's label.
fn draw_background(svg: &mut SvgBuilder, table: &Table, row: &Row, store: StorageKind, area: Area) {
    let canvas = table.canvas;
    let node = row.node;
    if store != StorageKind::Memory {
        svg.rect(area, 7.0, Style::fill(Colour::StrongLine).fill_opacity(0.14));
    }
    if store != StorageKind::Both {
        let may_fake_durability = node.disk_lies > 0;
        let is_faulty = store == StorageKind::Disk
            && (may_fake_durability || node.disk_full || !node.disk_corrupted.is_empty());
        let text_style =
            if is_faulty { TextStyle::new(12.0, Colour::Bad).bold() } else { small_style() };
        let y = area.middle().1 + 4.0;
        svg.text(
            area.x - 6.0,
            y,
            text_style.right_aligned(),
            canvas.translate(if store == StorageKind::Disk {
                Text::LogsDisk
            } else {
                Text::LogsMemory
            }),
        );
    }
}

fn draw_snapshot(svg: &mut SvgBuilder, table: &Table, row: &Row, store: StorageKind, block: Area) {
    let Some((last, _)) = row.node.replica.snapshot else { return };
    let (opacity, foreground) =
        if store == StorageKind::Memory { (0.16, Colour::Text) } else { (1.0, Colour::TextOnFill) };
    svg.rect(block, 5.0, Style::fill(Colour::Slate).fill_opacity(opacity));
    let long_label = table.canvas.translate_with(Text::LogsSnapshotTo, &[&last.to_string()]);
    draw_centred_label(
        svg,
        block,
        TextStyle::new(12.0, foreground).bold(),
        &[&long_label, table.canvas.translate(Text::LogsSnapshot)],
    );
}

fn colour(table: &Table, cell: EntryState) -> Colour {
    match cell {
        EntryState::InMemory(term)
        | EntryState::Unsynced(term)
        | EntryState::Stored(term)
        | EntryState::Conflicting(term) => Colour::for_term(table.vocabulary.term_ordinal(term)),
        EntryState::Cached(_) | EntryState::Corrupt | EntryState::Forgotten => Colour::Bad,
    }
}

fn draw_ellipsis(svg: &mut SvgBuilder, table: &Table, cell: EntryState, cell_area: Area) {
    let (x, y) = cell_area.middle();
    let step = (cell_area.width / 4.0).min(8.0);
    for offset in [-1.0, 0.0, 1.0] {
        svg.circle(x + offset * step, y, (step / 3.0).max(1.0), Style::fill(colour(table, cell)));
    }
}

fn draw_entry(
    svg: &mut SvgBuilder,
    table: &Table,
    cell: EntryState,
    symbol: Option<char>,
    cell_area: Area,
) {
    let colour = colour(table, cell);
    let (x, y) = cell_area.middle();
    let mark_radius = (0.22 * cell_area.height).min(0.25 * cell_area.width);
    let (style, foreground, term) = match cell {
        EntryState::InMemory(term) => (Style::fill(colour).fill_opacity(0.18), Colour::Text, term),
        EntryState::Stored(term) => (Style::fill(colour), Colour::TextOnTerm, term),
        EntryState::Unsynced(term) | EntryState::Cached(term) => {
            (Style::fill(Colour::Panel).with_outline(colour, 1.5).dash("4 3"), colour, term)
        }
        EntryState::Conflicting(term) => (
            Style::fill(colour).fill_opacity(0.2).with_outline(Colour::Bad, 1.5),
            Colour::Text,
            term,
        ),
        EntryState::Corrupt => {
            svg.rect(cell_area, 5.0, Style::fill(Colour::BadTint).with_outline(colour, 2.0));
            let crack = [
                (x + mark_radius, cell_area.y),
                (x - mark_radius, y - mark_radius / 2.0),
                (x + mark_radius, y + mark_radius / 2.0),
                (x - mark_radius, cell_area.bottom()),
            ];
            return svg.polyline(&crack, Style::line(colour, 2.0));
        }
        EntryState::Forgotten => {
            svg.rect(
                cell_area,
                5.0,
                Style::fill(Colour::BadTint).with_outline(colour, 1.5).dash("4 3"),
            );
            let cross = [
                (x - mark_radius, y - mark_radius),
                (x + mark_radius, y + mark_radius),
                (x, y),
                (x + mark_radius, y - mark_radius),
                (x - mark_radius, y + mark_radius),
            ];
            return svg.polyline(&cross, Style::line(colour, 2.0));
        }
    };

    svg.rect(cell_area, 5.0, style);
    if matches!(cell, EntryState::Conflicting(_)) {
        svg.hatch(cell_area.inset(1.0, 1.0), 8.0, Style::line(colour, 1.2).opacity(0.5));
    }
    let size = (0.45 * cell_area.height).min(0.45 * cell_area.width).clamp(11.0, 20.0).floor();
    draw_centred_label(
        svg,
        cell_area,
        TextStyle::new(size, foreground).bold(),
        &[&symbol.map_or_else(|| table.vocabulary.term_label(term), String::from)],
    );
}
