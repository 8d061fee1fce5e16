//! The meters on a tier's card.

use crate::pictures::system::marks::{WAITING, WORKING};
use switchyard_api::order::Sort as _;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, svg_number};

/// The maximum number of replicas that get a cell each.
pub(super) const CELLS_MAX: usize = 8;
/// The distance between the ticks of a backlog.
const TICK_PITCH: f64 = 8.0;
/// The distance between the dots of consumers.
const DOT_PITCH: f64 = 14.0;
/// The colour of the empty part of a meter. It is translucent, to stay pale at a high contrast.
const TRACK: Colour = Colour::StrongLine;
const TRACK_OPACITY: f64 = 0.24;

/// The use of one resource, normally on one replica.
#[derive(Clone, Copy)]
pub(super) struct Cell {
    /// The share that is filled with `colour`.
    pub share: f64,
    pub colour: Colour,
    /// The further share that waits for a core.
    pub awaiting_core: f64,
    /// The further share that waits for a call.
    pub awaiting_call: f64,
    pub is_down: bool,
}

pub(super) enum Meter {
    /// Cells side by side, or sorted columns if there are more than [`CELLS_MAX`].
    Cells(Vec<Cell>),
    /// One cell with a mark at its earlier share.
    Compared(Cell, f64),
    /// A tick for each doubling of a backlog's length, and a dot for each consumer.
    Backlog(u64, Vec<Cell>),
}

impl Cell {
    pub fn new(share: f64, colour: Colour) -> Self {
        Self { share, colour, awaiting_core: 0.0, awaiting_call: 0.0, is_down: false }
    }

    fn draw(self, svg: &mut SvgBuilder, area: Area, radius: f64) {
        if self.is_down {
            return draw_down(svg, area, radius);
        }
        svg.rect(area, radius, Style::fill(TRACK).opacity(TRACK_OPACITY));
        let mut rest = area;
        let mut fill = |share: f64, style: Style| {
            let part;
            (part, rest) = rest.split_left((share * area.width).min(rest.width), 0.0);
            if part.width > 0.0 {
                svg.rect(part, radius, style);
            }
            part
        };
        fill(self.share, Style::fill(self.colour));
        fill(self.awaiting_core, Style::fill(WAITING));
        let hatched = fill(self.awaiting_call, Style::fill(WAITING).fill_opacity(0.25));
        if hatched.width > 2.0 {
            svg.hatch(hatched.inset(radius / 4.0, radius / 4.0), 6.0, Style::line(WAITING, 2.0));
        }
    }
}

impl Meter {
    pub fn has_columns(&self) -> bool {
        matches!(self, Self::Cells(cells) if cells.len() > CELLS_MAX)
    }

    pub fn draw(&self, svg: &mut SvgBuilder, area: Area) {
        match self {
            Self::Cells(cells) if self.has_columns() => draw_columns(svg, area, cells.clone()),
            Self::Cells(cells) => {
                let gap = (area.width / cells.len() as f64 / 5.0).min(4.0);
                for (index, cell) in cells.iter().enumerate() {
                    cell.draw(svg, area.cell(index, [cells.len(), 1], gap), 3.0);
                }
            }
            Self::Compared(cell, earlier) => {
                cell.draw(svg, area, 3.0);
                let x = area.x + earlier * area.width;
                svg.line([x, area.y - 2.0, x, area.bottom() + 2.0], Style::line(Colour::Text, 1.5));
            }
            Self::Backlog(length, consumers) => draw_backlog(svg, area, *length, consumers),
        }
    }
}

fn draw_down(svg: &mut SvgBuilder, area: Area, radius: f64) {
    let style = Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.0).dash("3 2");
    svg.rect(area, radius, style);
}

/// Draws a column for each cell, the fullest first and those that are down last.
fn draw_columns(svg: &mut SvgBuilder, area: Area, mut cells: Vec<Cell>) {
    let count = cells.len();
    let pitch = area.width / count as f64;
    cells.retain(|cell| !cell.is_down);
    cells.order_by(|a, b| b.share.total_cmp(&a.share));
    // One path for each colour keeps the number of elements independent of the replicas.
    for colour in [TRACK, WORKING, WAITING, Colour::Bad] {
        let is_track = colour == TRACK;
        let mut data = String::new();
        for (index, cell) in cells.iter().enumerate() {
            if is_track || colour == cell.colour {
                let height = if is_track { area.height } else { area.height * cell.share };
                let x = area.x + pitch * (index as f64 + 0.375);
                let [x, y, rise] = [x, area.bottom(), -height].map(svg_number);
                data += &format!("M{x} {y}v{rise}");
            }
        }
        svg.path(
            &data,
            Style::line(colour, 0.75 * pitch).opacity(if is_track { TRACK_OPACITY } else { 1.0 }),
        );
    }
    if cells.len() < count {
        draw_down(svg, area.split_left(pitch * cells.len() as f64, 0.0).1, 0.0);
    }
}

fn draw_backlog(svg: &mut SvgBuilder, area: Area, length: u64, consumers: &[Cell]) {
    let (ticks, dots) = area.split_left(area.width - DOT_PITCH * consumers.len() as f64 - 4.0, 8.0);
    let count = (ticks.width / TICK_PITCH) as u32;
    let filled = u64::BITS - length.leading_zeros();
    for index in 0..count {
        let share = if count - index <= filled { 1.0 } else { 0.0 };
        let x = ticks.x + TICK_PITCH * f64::from(index);
        Cell::new(share, WAITING).draw(svg, Area { x, width: 6.0, ..area }, 1.5);
    }
    for (index, consumer) in consumers.iter().enumerate() {
        let x = dots.x + DOT_PITCH * index as f64;
        consumer.draw(svg, Area { x, width: area.height, ..area }, area.height / 2.0);
    }
}
