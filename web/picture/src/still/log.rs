//! The logs of all control nodes in one table: a row for each node, a column for each index, the colour of a cell the term
//! of its entry. The newest columns that fit are drawn.

use super::legend::{self, Legend, Symbol, add_to_legend};
use super::text_fit::truncate;
use crate::frame::Frame;
use crate::layout::log::{LogCell, entry};
use crate::text::{Lang, Text};
use crate::wording::vocabulary::Vocabulary;
use switchyard::view::{ControlView, Health};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 20.0;
const NAMES_WIDTH: f64 = 84.0;
const TOP: f64 = 38.0;
const COLUMN: f64 = 34.0;
const ROW: f64 = 30.0;

/// Draws the table; tells how high it is.
pub fn log(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let nodes = &frame.view.control;
    if nodes.is_empty() {
        pen.text(MARGIN, TOP, TextStyle::new(13.0, Colour::Soft), lang.translate(Text::NoLog));
        return TOP + 16.0;
    }
    let columns = (((width - 2.0 * MARGIN - NAMES_WIDTH) / COLUMN) as u64).max(1);
    let last = nodes.iter().map(|node| node.replica.last_index.0).max().unwrap_or(0);
    // One more than the last: where the leader writes next.
    let start = (last + 2).saturating_sub(columns).max(1);
    let leader = frame.leader();
    let words = Vocabulary::of(&frame.view, lang);
    let mut legend = Legend::new();
    pen.text(MARGIN, TOP - 12.0, TextStyle::new(11.0, Colour::Soft), lang.translate(Text::Node));
    for place in 0..columns {
        let x = MARGIN + NAMES_WIDTH + place as f64 * COLUMN + COLUMN / 2.0;
        pen.text(x, TOP - 12.0, TextStyle::new(11.0, Colour::Soft).middle(), &(start + place).to_string());
    }
    for (row, node) in nodes.iter().enumerate() {
        let y = TOP + row as f64 * ROW;
        name(pen, words, node, leader, y);
        let believed = leader.and_then(|leader| leader.replica.peers.iter().find(|peer| peer.id == node.id));
        for place in 0..columns {
            let index = start + place;
            let at = [MARGIN + NAMES_WIDTH + place as f64 * COLUMN + 2.0, y + 2.0, COLUMN - 4.0, ROW - 4.0];
            let drawn = cell(pen, words, node, index, at, &mut legend);
            if believed.is_some_and(|peer| peer.match_index.0 == index) {
                let [x, y] = [at[0] + at[2] - 2.0, at[1] + 2.0];
                pen.circle(x, y, 4.6, Style::fill(Colour::Panel));
                pen.circle(x, y, 3.2, Style::fill(Colour::Text));
                add_to_legend(&mut legend, lang, Symbol::Glyph("●"), Text::FigureMatch);
            }
            if !drawn && believed.is_some_and(|peer| peer.next_index.0 == index) {
                arrow(pen, at);
                add_to_legend(&mut legend, lang, Symbol::Glyph("↑"), Text::FigureNext);
            }
        }
    }
    let bottom = TOP + nodes.len() as f64 * ROW;
    bottom + 14.0 + legend::legend(pen, &legend, [MARGIN, bottom + 14.0], width - 2.0 * MARGIN, Colour::Panel)
}

fn name(pen: &mut SvgBuilder, words: Vocabulary, node: &ControlView, leader: Option<&ControlView>, y: f64) {
    let colour = Colour::term(words.ordinal(node.replica.current_term));
    let middle = y + ROW / 2.0;
    let faded = node.health == Health::Crashed;
    let look = Style::fill(colour).opacity(if faded { 0.45 } else { 1.0 });
    if leader.is_some_and(|leader| leader.id == node.id) {
        pen.moved(MARGIN + 7.0, middle, 1.0, |pen| pen.path("M-7 5L-8 -5L-3.5 -0.5L0 -7L3.5 -0.5L8 -5L7 5Z", look))
    } else {
        pen.circle(MARGIN + 7.0, middle, 5.0, look)
    }
    let kind = TextStyle::new(13.0, if faded { Colour::Soft } else { Colour::Text }).bold();
    pen.text(MARGIN + 22.0, middle + 4.6, kind, &truncate(&node.name, 13.0, NAMES_WIDTH - 30.0));
}

/// A cell of the table; false when nothing stands there.
fn cell(
    pen: &mut SvgBuilder,
    words: Vocabulary,
    node: &ControlView,
    index: u64,
    at: [f64; 4],
    legend: &mut Legend,
) -> bool {
    let replica = &node.replica;
    let lang = words.lang;
    let [x, y, width, height] = at;
    let faded = if node.health == Health::Crashed { 0.45 } else { 1.0 };
    match entry(node, words, index) {
        LogCell::Hole => pen.circle(x + width / 2.0, y + height / 2.0, 4.0, Style::line(Colour::Soft, 1.2)),
        LogCell::Nothing => return false,
        LogCell::Snapshot { term } => {
            let colour = Colour::term(term);
            pen.rect(at, 6.0, Style::fill(colour).fill_opacity(0.3).opacity(faded));
            pen.hatch([x + 2.0, y + 2.0, width - 4.0, height - 4.0], 6.0, Style::line(colour, 1.6).opacity(faded));
            add_to_legend(legend, lang, Symbol::Down, Text::FigureSnapshot);
        }
        LogCell::Entry { term, text, is_uncommitted } => {
            let colour = Colour::term(term);
            let look = if is_uncommitted {
                Style::fill(colour).fill_opacity(0.22).edge(colour, 1.2).dash("4 3")
            } else {
                Style::fill(colour)
            };
            pen.rect(at, 6.0, look.opacity(faded));
            let on = if is_uncommitted { Colour::Text } else { Colour::OnTerm };
            let kind = TextStyle::new(12.5, on).bold().middle();
            pen.text(x + width / 2.0, y + height / 2.0 + 4.4, kind, &text);
            if index <= replica.last_applied.0 {
                let line = [x + 6.0, y + height - 4.0, x + width - 6.0, y + height - 4.0];
                pen.line(line, Style::line(on, 2.0).opacity(0.6));
                add_to_legend(legend, lang, Symbol::Applied(term), Text::FigureApplied);
            } else if is_uncommitted {
                add_to_legend(legend, lang, Symbol::Dashed(term), Text::FigureOpen);
            } else {
                add_to_legend(legend, lang, Symbol::Term(term), Text::FigureCommitted);
            }
        }
    }
    true
}

fn arrow(pen: &mut SvgBuilder, [x, y, width, height]: [f64; 4]) {
    let data = "M0 6V-6M-4 -2L0 -6L4 -2";
    pen.moved(x + width / 2.0, y + height / 2.0, 1.0, |pen| pen.path(data, Style::line(Colour::Soft, 1.6)));
}
