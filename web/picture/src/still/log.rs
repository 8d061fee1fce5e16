//! Draws the logs of all control nodes as a table, with a row for each node and a column for each
//! log index. A cell's colour shows its entry's term. Only the newest columns that fit are drawn.

use super::legend::{self, Legend, Symbol, add_to_legend};
use super::text_fit::truncate;
use crate::frame::Frame;
use crate::layout::log::{LogCell, log_cell_at};
use crate::text::{Lang, Text};
use crate::wording::vocabulary::Vocabulary;
use switchyard::view::{ControlView, Health};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 20.0;
const NAMES_WIDTH: f64 = 84.0;
const TOP: f64 = 38.0;
const COLUMN_WIDTH: f64 = 34.0;
const ROW_HEIGHT: f64 = 30.0;

/// Draws the table for `frame`, a snapshot of the run, and returns its height.
pub fn draw(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let nodes = &frame.view.control;
    if nodes.is_empty() {
        svg.text(MARGIN, TOP, TextStyle::new(13.0, Colour::MutedText), lang.translate(Text::NoLog));
        return TOP + 16.0;
    }
    let columns = (((width - 2.0 * MARGIN - NAMES_WIDTH) / COLUMN_WIDTH) as u64).max(1);
    let last = nodes.iter().map(|node| node.replica.last_index.0).max().unwrap_or(0);
    // Include one column after the last entry, where the leader writes next.
    let start = (last + 2).saturating_sub(columns).max(1);
    let leader = frame.leader();
    // The consensus protocol's own terminology and way of numbering terms.
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    let mut legend = Legend::new();
    svg.text(
        MARGIN,
        TOP - 12.0,
        TextStyle::new(11.0, Colour::MutedText),
        lang.translate(Text::Node),
    );
    for column in 0..columns {
        let x = MARGIN + NAMES_WIDTH + column as f64 * COLUMN_WIDTH + COLUMN_WIDTH / 2.0;
        svg.text(
            x,
            TOP - 12.0,
            TextStyle::new(11.0, Colour::MutedText).centred(),
            &(start + column).to_string(),
        );
    }
    for (row, node) in nodes.iter().enumerate() {
        let y = TOP + row as f64 * ROW_HEIGHT;
        draw_node_name(svg, vocabulary, node, leader, y);
        let peer_progress =
            leader.and_then(|leader| leader.replica.peers.iter().find(|peer| peer.id == node.id));
        for column in 0..columns {
            let index = start + column;
            let rect = [
                MARGIN + NAMES_WIDTH + column as f64 * COLUMN_WIDTH + 2.0,
                y + 2.0,
                COLUMN_WIDTH - 4.0,
                ROW_HEIGHT - 4.0,
            ];
            let drawn = draw_cell(svg, vocabulary, node, index, rect, &mut legend);
            if peer_progress.is_some_and(|peer| peer.match_index.0 == index) {
                let [left, top, cell_width, _] = rect;
                let [x, y] = [left + cell_width - 2.0, top + 2.0];
                svg.circle(x, y, 4.6, Style::fill(Colour::Panel));
                svg.circle(x, y, 3.2, Style::fill(Colour::Text));
                add_to_legend(&mut legend, lang, Symbol::Glyph("●"), Text::LegendMatchIndex);
            }
            if !drawn && peer_progress.is_some_and(|peer| peer.next_index.0 == index) {
                draw_next_index_arrow(svg, rect);
                add_to_legend(&mut legend, lang, Symbol::Glyph("↑"), Text::LegendNextIndex);
            }
        }
    }
    let bottom = TOP + nodes.len() as f64 * ROW_HEIGHT;
    bottom + 14.0 + legend::draw_legend(svg, &legend, [MARGIN, bottom + 14.0], width - 2.0 * MARGIN)
}

fn draw_node_name(
    svg: &mut SvgBuilder,
    vocabulary: Vocabulary,
    node: &ControlView,
    leader: Option<&ControlView>,
    y: f64,
) {
    let colour = Colour::for_term(vocabulary.term_ordinal(node.replica.current_term));
    let middle = y + ROW_HEIGHT / 2.0;
    let is_crashed = node.health == Health::Crashed;
    let style = Style::fill(colour).opacity(if is_crashed { 0.45 } else { 1.0 });
    if leader.is_some_and(|leader| leader.id == node.id) {
        svg.transformed(MARGIN + 7.0, middle, 1.0, |svg| {
            svg.path("M-7 5L-8 -5L-3.5 -0.5L0 -7L3.5 -0.5L8 -5L7 5Z", style)
        })
    } else {
        svg.circle(MARGIN + 7.0, middle, 5.0, style)
    }
    let text_style =
        TextStyle::new(13.0, if is_crashed { Colour::MutedText } else { Colour::Text }).bold();
    svg.text(
        MARGIN + 22.0,
        middle + 4.6,
        text_style,
        &truncate(&node.name, 13.0, NAMES_WIDTH - 30.0),
    );
}

/// Draws the cell for one log index of `node`. Returns false if the cell is empty.
fn draw_cell(
    svg: &mut SvgBuilder,
    vocabulary: Vocabulary,
    node: &ControlView,
    index: u64,
    rect: [f64; 4],
    legend: &mut Legend,
) -> bool {
    let replica = &node.replica;
    let lang = vocabulary.lang;
    let [x, y, width, height] = rect;
    let opacity = if node.health == Health::Crashed { 0.45 } else { 1.0 };
    match log_cell_at(node, vocabulary, index) {
        // An index without an entry in the middle of a log.
        LogCell::Hole => {
            svg.circle(x + width / 2.0, y + height / 2.0, 4.0, Style::line(Colour::MutedText, 1.2))
        }
        LogCell::Empty => return false,
        LogCell::Snapshot { term } => {
            let colour = Colour::for_term(term);
            svg.rect(rect, 6.0, Style::fill(colour).fill_opacity(0.3).opacity(opacity));
            svg.hatch(
                [x + 2.0, y + 2.0, width - 4.0, height - 4.0],
                6.0,
                Style::line(colour, 1.6).opacity(opacity),
            );
            add_to_legend(legend, lang, Symbol::Hatched, Text::FigureSnapshot);
        }
        LogCell::Entry { term, text, is_uncommitted } => {
            let colour = Colour::for_term(term);
            let style = if is_uncommitted {
                Style::fill(colour).fill_opacity(0.22).with_outline(colour, 1.2).dash("4 3")
            } else {
                Style::fill(colour)
            };
            svg.rect(rect, 6.0, style.opacity(opacity));
            let foreground = if is_uncommitted { Colour::Text } else { Colour::TextOnTerm };
            let text_style = TextStyle::new(12.5, foreground).bold().centred();
            svg.text(x + width / 2.0, y + height / 2.0 + 4.4, text_style, &text);
            if index <= replica.last_applied.0 {
                let line = [x + 6.0, y + height - 4.0, x + width - 6.0, y + height - 4.0];
                svg.line(line, Style::line(foreground, 2.0).opacity(0.6));
                add_to_legend(legend, lang, Symbol::Applied(term), Text::FigureApplied);
            } else if is_uncommitted {
                add_to_legend(legend, lang, Symbol::Uncommitted(term), Text::FigureUncommitted);
            } else {
                add_to_legend(legend, lang, Symbol::Term(term), Text::FigureCommitted);
            }
        }
    }
    true
}

fn draw_next_index_arrow(svg: &mut SvgBuilder, [x, y, width, height]: [f64; 4]) {
    let data = "M0 6V-6M-4 -2L0 -6L4 -2";
    svg.transformed(x + width / 2.0, y + height / 2.0, 1.0, |svg| {
        svg.path(data, Style::line(Colour::MutedText, 1.6))
    });
}
