//! Rectangles, and ways to divide them.

/// A rectangle, from its upper left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Area {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    pub fn around((x, y): (f64, f64), width: f64, height: f64) -> Self {
        Self { x: x - width / 2.0, y: y - height / 2.0, width, height }
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn middle(self) -> (f64, f64) {
        (self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub fn meets(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// Without a margin at the sides, and one above and below.
    pub fn inset(self, across: f64, down: f64) -> Self {
        let width = self.width - 2.0 * across;
        let height = self.height - 2.0 * down;
        Self::new(self.x + across, self.y + down, width.max(0.0), height.max(0.0))
    }

    /// The upper part of this height, and what is left below a gap.
    pub fn split_top(self, height: f64, gap: f64) -> (Self, Self) {
        (
            Self { height, ..self },
            Self { y: self.y + height + gap, height: (self.height - height - gap).max(0.0), ..self },
        )
    }

    /// The left part of this width, and what is left beyond a gap.
    pub fn split_left(self, width: f64, gap: f64) -> (Self, Self) {
        (Self { width, ..self }, Self { x: self.x + width + gap, width: (self.width - width - gap).max(0.0), ..self })
    }

    /// One of the equal cells of a grid, counted row by row.
    pub fn cell(self, place: usize, [columns, rows]: [usize; 2], gap: f64) -> Self {
        let columns = columns.max(1);
        let rows = rows.max(1);
        let each = |whole: f64, count: usize| ((whole + gap) / count as f64 - gap).max(0.0);
        let width = each(self.width, columns);
        let height = each(self.height, rows);
        let column = (place % columns) as f64;
        let row = (place / columns) as f64;
        Self::new(self.x + column * (width + gap), self.y + row * (height + gap), width, height)
    }
}

impl From<[f64; 4]> for Area {
    fn from([x, y, width, height]: [f64; 4]) -> Self {
        Self { x, y, width, height }
    }
}
