//! Hundreds of dots in a few elements: those that look alike are the round ends of one path.

use super::owners::{MOVED, RingItem, State, colour};
use std::fmt::Write as _;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, number};

/// By colour and size in hundredths of the usual one, the path so far.
#[derive(Default)]
pub struct Dots(Vec<(Colour, u8, String)>);

impl Dots {
    pub fn add(&mut self, (x, y): (f64, f64), colour: Colour, size: u8) {
        let place = self.0.iter().position(|it| (it.0, it.1) == (colour, size)).unwrap_or_else(|| {
            self.0.push((colour, size, String::new()));
            self.0.len() - 1
        });
        let _ = write!(self.0[place].2, "M{} {}h.01", number(x), number(y));
    }

    pub fn add_hollow(&mut self, at: (f64, f64), colour: Colour, size: u8) {
        self.add(at, colour, size);
        self.add(at, Colour::Panel, size - 24);
    }

    /// A thing in its owner's colour. One that moved is larger, and one that is not there is hollow.
    pub fn add_item(&mut self, at: (f64, f64), draw_item: &RingItem) {
        match (draw_item.state, draw_item.has_moved()) {
            (State::Present, false) => self.add(at, colour(draw_item.to), 56),
            (State::Present, true) => {
                self.add(at, MOVED, 86);
                self.add(at, colour(draw_item.to), 40);
            }
            (State::Missing, false) => self.add_hollow(at, colour(draw_item.to), 70),
            (State::Missing, true) => self.add_hollow(at, MOVED, 90),
            (State::Lost, _) => self.add(at, Colour::Bad, 100),
        }
    }

    /// Larger dots come first, so that a small one can lie on a large one.
    pub fn draw(self, pen: &mut SvgBuilder, pitch: f64) {
        pen.within(Element::new("g").with("stroke-linecap", "round"), |pen| {
            for size in (0..=100).rev() {
                for (colour, _, path) in self.0.iter().filter(|it| it.1 == size) {
                    pen.path(path, Style::line(*colour, pitch * f64::from(size) / 100.0));
                }
            }
        });
    }
}

/// Square cells for so many dots, row by row, as large as an area allows.
pub struct Grid {
    pub pitch: f64,
    columns: usize,
    rows: usize,
}

impl Grid {
    pub fn new(area: Area, count: usize, largest: f64) -> Self {
        let count = count.max(1);
        let pitch =
            |rows: usize| (area.width / count.div_ceil(rows) as f64).min(area.height / rows as f64).min(largest);
        let rows = (2..=count.min(60)).fold(1, |best, rows| if pitch(rows) > pitch(best) { rows } else { best });
        Self { pitch: pitch(rows), columns: count.div_ceil(rows), rows }
    }

    /// The middle of a cell of the grid that stands at the left of an area, halfway down.
    pub fn at(&self, area: Area, place: usize) -> (f64, f64) {
        let column = (place % self.columns) as f64;
        let row = (place / self.columns) as f64;
        (area.x + self.pitch * (column + 0.5), area.middle().1 + self.pitch * (row + 0.5 - self.rows as f64 / 2.0))
    }

    pub fn width(&self) -> f64 {
        self.pitch * self.columns as f64
    }
}
