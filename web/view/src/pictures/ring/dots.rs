//! Draws hundreds of dots with few SVG elements: dots of the same colour and size are the round
//! line caps of one path.

use super::owners::{ItemState, MOVED_COLOUR, RingItem, node_colour};
use std::fmt::Write as _;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, svg_number};

/// A batch of dots, grouped by colour and size.
#[derive(Default)]
pub struct Dots(Vec<DotGroup>);

struct DotGroup {
    colour: Colour,
    /// The diameter as a percentage of the grid pitch.
    size: u8,
    /// The SVG path data, with one very short segment per dot.
    path: String,
}

impl Dots {
    pub fn add(&mut self, (x, y): (f64, f64), colour: Colour, size: u8) {
        let index = self
            .0
            .iter()
            .position(|group| group.colour == colour && group.size == size)
            .unwrap_or_else(|| {
                self.0.push(DotGroup { colour, size, path: String::new() });
                self.0.len() - 1
            });
        let _ = write!(self.0[index].path, "M{} {}h.01", svg_number(x), svg_number(y));
    }

    pub fn add_hollow(&mut self, at: (f64, f64), colour: Colour, size: u8) {
        self.add(at, colour, size);
        self.add(at, Colour::Panel, size - 24);
    }

    /// Adds a dot for `item`, a key or shard replica, in the colour of the node that now owns it
    /// (`item.to`). An item that changed owner is larger and has a highlighted rim, one that its
    /// owner lacks is hollow, and a lost one is red.
    pub fn add_item(&mut self, at: (f64, f64), item: &RingItem) {
        match (item.state, item.has_moved()) {
            (ItemState::Present, false) => self.add(at, node_colour(item.to), 56),
            (ItemState::Present, true) => {
                self.add(at, MOVED_COLOUR, 86);
                self.add(at, node_colour(item.to), 40);
            }
            (ItemState::Missing, false) => self.add_hollow(at, node_colour(item.to), 70),
            (ItemState::Missing, true) => self.add_hollow(at, MOVED_COLOUR, 90),
            (ItemState::Lost, _) => self.add(at, Colour::Bad, 100),
        }
    }

    /// Draws the dots, largest first, so that a small dot can lie on top of a large one.
    pub fn draw(self, svg: &mut SvgBuilder, pitch: f64) {
        svg.with_parent(Element::new("g").with("stroke-linecap", "round"), |svg| {
            for size in (0..=100).rev() {
                for DotGroup { colour, path, .. } in
                    self.0.iter().filter(|group| group.size == size)
                {
                    svg.path(path, Style::line(*colour, pitch * f64::from(size) / 100.0));
                }
            }
        });
    }
}

/// A grid of square cells in row-major order, with cells as large as an area allows.
pub struct Grid {
    pub pitch: f64,
    columns: usize,
    rows: usize,
}

impl Grid {
    pub fn new(area: Area, count: usize, max_pitch: f64) -> Self {
        let count = count.max(1);
        let pitch = |rows: usize| {
            (area.width / count.div_ceil(rows) as f64).min(area.height / rows as f64).min(max_pitch)
        };
        let rows = (2..=count.min(60))
            .fold(1, |best, rows| if pitch(rows) > pitch(best) { rows } else { best });
        Self { pitch: pitch(rows), columns: count.div_ceil(rows), rows }
    }

    /// Returns the centre of cell `index`, with the grid left-aligned and vertically centred in
    /// `area`.
    pub fn cell_centre(&self, area: Area, index: usize) -> (f64, f64) {
        let column = (index % self.columns) as f64;
        let row = (index / self.columns) as f64;
        (
            area.x + self.pitch * (column + 0.5),
            area.middle().1 + self.pitch * (row + 0.5 - self.rows as f64 / 2.0),
        )
    }

    pub fn width(&self) -> f64 {
        self.pitch * self.columns as f64
    }
}
