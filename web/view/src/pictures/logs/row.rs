//! Draws one node's row in the table of replicated logs: its label, its strips of cells (one cell
//! per log entry), its commit mark and a note on the log's status.

use super::captions;
use super::cell::{self, StorageKind};
use super::grid::Table;
use super::model::Row;
use crate::drawing::{
    draw_centred_label, draw_crown, draw_label, name_style, small_style, text_width,
};
use crate::pictures::ClickAction;
use crate::pictures::canvas::{clickable_group, keyed_group};
use crate::text::Text;
use switchyard_api::consensus::{Flow, Role};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The height of a line of text.
const LINE_HEIGHT: f64 = 17.0;

/// Draws the row's cells in `area`, and its label and note around them.
pub fn draw(svg: &mut SvgBuilder, table: &Table, row: &Row, area: Area) {
    let canvas = table.canvas;
    // A split table has separate strips for the log in memory and the log on disk.
    let has_title = table.is_split && canvas.is_narrow();
    let has_marks = area.height >= 44.0;
    let has_note = canvas.area.width < 900.0 && area.height >= 112.0;
    let lines = [has_title, has_marks, has_note].into_iter().filter(|has| *has).count() as f64;
    let free_height = area.height
        - LINE_HEIGHT * lines
        - (0.1 * area.height).min(if has_title { 10.0 } else { 24.0 });
    let height = free_height.min(if table.is_split { 112.0 } else { 56.0 });
    let y = area.y
        + (area.height - height - LINE_HEIGHT * lines) / 2.0
        + if has_title { LINE_HEIGHT + 2.0 } else { 0.0 };
    let strips = Area { y, height, ..area };

    let stores: &[StorageKind] = if table.is_split {
        &[StorageKind::Memory, StorageKind::Disk]
    } else {
        &[StorageKind::Both]
    };
    for (index, store) in stores.iter().enumerate() {
        cell::draw_strip(svg, table, row, *store, strips.cell(index, [1, stores.len()], 2.0));
    }

    let label_area = if has_title {
        Area::new(0.0, y - LINE_HEIGHT - 2.0, area.right(), LINE_HEIGHT)
    } else {
        Area { x: 0.0, width: area.x, ..strips }
    };
    clickable_group(svg, ClickAction::Replica(row.node.id), &row.node.name, |svg| {
        draw_node_label(svg, table, row, label_area)
    });
    draw_index_marks(svg, table, row, strips, if has_marks { LINE_HEIGHT } else { 0.0 });

    let (colour, note) = captions::log_status_note(canvas.frame, canvas.lang, table.logs, row);
    if has_note {
        let x = if canvas.is_narrow() { 0.0 } else { area.x };
        draw_label(
            svg,
            (x, strips.bottom() + 2.0 * LINE_HEIGHT - 5.0),
            TextStyle::new(12.0, colour),
            area.right() - x,
            &note,
        );
    } else if canvas.area.width >= 900.0 {
        let size = if area.height > 100.0 { 14.0 } else { 12.0 };
        let max_lines = (((area.height - 14.0) / (size + 4.0)) as usize).clamp(1, 4);
        let lines =
            Font::plain(size).wrap(&note, canvas.area.width - area.right() - 18.0, max_lines);
        let middle = if area.height > 100.0 { strips.middle().1 } else { area.middle().1 };
        for (index, line) in lines.iter().enumerate() {
            let y = middle + (index as f64 - lines.len() as f64 / 2.0) * (size + 4.0) + size;
            svg.text(area.right() + 18.0, y, TextStyle::new(size, colour), line);
        }
    }
}

/// Draws a disc with the node's term and a crown if it is the leader, followed by its name and role
/// as far as they fit.
fn draw_node_label(svg: &mut SvgBuilder, table: &Table, row: &Row, label_area: Area) {
    let node = row.node;
    let canvas = table.canvas;
    // The consensus protocol's own words for terms and roles.
    let vocabulary = table.vocabulary;
    let colour = Colour::for_term(vocabulary.term_ordinal(node.replica.current_term));
    let y = label_area.middle().1;
    let radius =
        if canvas.is_narrow() { 10.0_f64 } else { 26.0 }.min(0.42 * label_area.height + 2.0);
    let style = Style::fill(colour).opacity(if row.is_down() { 0.45 } else { 1.0 });
    let is_large = radius > 22.0;
    let x = if canvas.is_narrow() { 11.0 } else { 28.0 };

    svg.rect(
        Area { width: label_area.width.min(150.0), ..label_area },
        0.0,
        Style::fill(Colour::Panel).fill_opacity(0.0),
    );
    svg.circle(x, y, radius, style);
    let is_leader = node.replica.role == Role::Leader && !row.is_down();
    if is_leader {
        // A stale leader does not know that a later one has been elected.
        let crown = if node.stale { Style::line(colour, 1.2) } else { style };
        let width = (0.8 * radius).max(10.0);
        draw_crown(svg, (x, y - radius - 1.0 - 0.3 * width), width, crown);
    }

    let term = vocabulary.term_label(node.replica.current_term);
    let term_style = TextStyle::new(if is_large { 17.0 } else { 12.0 }, Colour::TextOnTerm).bold();
    draw_centred_label(
        svg,
        Area::centred_at((x, y + if is_large { 7.0 } else { 0.0 }), 2.0 * radius + 2.0, 20.0),
        term_style,
        &[&term],
    );
    if is_large {
        draw_centred_label(
            svg,
            Area::centred_at((x, y - 10.0), 48.0, 12.0),
            TextStyle::new(11.0, Colour::TextOnTerm),
            &[&vocabulary.translate(Text::LogsTerm)],
        );
    }

    let role = captions::role_label(vocabulary, row);
    let left = 2.0 * x + if canvas.is_narrow() { 3.0 } else { 8.0 };
    let text_style =
        if row.is_down() { TextStyle::new(12.0, Colour::Bad).bold() } else { small_style() };
    if canvas.is_narrow() || label_area.height < 28.0 {
        let compact_name_style =
            TextStyle::new(13.0, if row.is_down() { Colour::Bad } else { Colour::Text }).bold();
        draw_label(svg, (left, y + 4.5), compact_name_style, 28.0, &node.name);
        draw_label(
            svg,
            (left + 28.0, y + 4.5),
            text_style,
            label_area.width - left - if table.is_split { 90.0 } else { 32.0 },
            role,
        );
    } else {
        draw_label(svg, (left, y - 2.0), name_style(), 88.0, &node.name);
        draw_label(svg, (left, y + 13.0), text_style, 92.0, role);
    }
}

/// Marks the commit index, and the index at which the leader probes for the last common entry.
/// `label_height` is the space for their labels below the strips.
fn draw_index_marks(
    svg: &mut SvgBuilder,
    table: &Table,
    row: &Row,
    strips: Area,
    label_height: f64,
) {
    let canvas = table.canvas;
    let y = strips.bottom() + 13.0;
    let mut commit_label = Area::default();
    if !row.is_down() {
        let x = table.x_after(row.commit_index);
        let text_style = TextStyle::new(12.0, Colour::Text).bold();
        let text = canvas.translate_with(Text::LogsCommit, &[&row.commit_index.to_string()]);
        let label_width = text_width(text_style, &text);
        let left = if x - label_width - 5.0 >= strips.x { -label_width - 5.0 } else { 5.0 };
        commit_label = Area::new(x + left, y, label_width, 1.0);
        keyed_group(svg, &format!("commit-{}", row.node.id.0), (x, strips.y), |svg| {
            svg.line(
                [0.0, -1.0, 0.0, strips.height + (label_height - 2.0).max(0.0)],
                Style::line(Colour::Text, 2.5),
            );
            draw_label(
                svg,
                (left, y - strips.y),
                text_style,
                if label_height > 0.0 { strips.right() - commit_label.x } else { 0.0 },
                &text,
            );
        });
    }

    let Some(peer) = table.logs.peer(row).filter(|peer| peer.flow == Flow::Probe && !row.is_down())
    else {
        return;
    };
    let x = table.x_after(peer.next_index.0.saturating_sub(1));
    let text_style = TextStyle::new(12.0, Colour::Accent).bold();
    let text = canvas.translate_with(Text::LogsNext, &[&peer.next_index.to_string()]);
    let label_width = text_width(text_style, &text);
    let left = if x + label_width + 9.0 <= strips.right() { 9.0 } else { -label_width - 9.0 };
    let arrow_bottom = if commit_label.overlaps(Area::new(x - 6.0, y, 12.0, 1.0)) {
        3.0
    } else {
        0.6 * label_height + 3.0
    };
    keyed_group(svg, &format!("next-{}", row.node.id.0), (x, strips.bottom()), |svg| {
        svg.polyline(
            &[(-6.0, arrow_bottom), (0.0, -4.0), (6.0, arrow_bottom)],
            Style::fill(Colour::Accent),
        );
        if label_height > 0.0
            && x + left > 0.0
            && !commit_label.overlaps(Area::new(x + left - 4.0, y, label_width + 8.0, 1.0))
        {
            svg.text(left, 13.0, text_style, &text);
        }
    });
}
