//! Rectangles, and ways to divide them.

/// A rectangle, given by its top-left corner and its size.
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

    pub fn centred_at((x, y): (f64, f64), width: f64, height: f64) -> Self {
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

    pub fn overlaps(self, other: Self) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    /// Returns whether the straight line between `from` and `to` passes through the area.
    pub fn is_crossed_by(self, from: (f64, f64), to: (f64, f64)) -> bool {
        let left = from.0.min(to.0).max(self.x);
        let right = from.0.max(to.0).min(self.right());
        if left >= right {
            return false;
        }
        let [a, b] =
            [left, right].map(|x| from.1 + (to.1 - from.1) * (x - from.0) / (to.0 - from.0));
        a.min(b) < self.bottom() && a.max(b) > self.y
    }

    /// Returns the area shrunk by `margin_x` on the left and right, and by `margin_y` at the top
    /// and bottom.
    pub fn inset(self, margin_x: f64, margin_y: f64) -> Self {
        let width = self.width - 2.0 * margin_x;
        let height = self.height - 2.0 * margin_y;
        Self::new(self.x + margin_x, self.y + margin_y, width.max(0.0), height.max(0.0))
    }

    /// Splits the area into a top part of `height` and the remainder, separated by `gap`.
    pub fn split_top(self, height: f64, gap: f64) -> (Self, Self) {
        (
            Self { height, ..self },
            Self {
                y: self.y + height + gap,
                height: (self.height - height - gap).max(0.0),
                ..self
            },
        )
    }

    /// Splits the area into a left part of `width` and the remainder, separated by `gap`.
    pub fn split_left(self, width: f64, gap: f64) -> (Self, Self) {
        (
            Self { width, ..self },
            Self { x: self.x + width + gap, width: (self.width - width - gap).max(0.0), ..self },
        )
    }

    /// Divides the area into a grid of equal cells and returns the cell at `index`, in row-major
    /// order.
    pub fn cell(self, index: usize, [columns, rows]: [usize; 2], gap: f64) -> Self {
        let columns = columns.max(1);
        let rows = rows.max(1);
        let cell_size = |total: f64, count: usize| ((total + gap) / count as f64 - gap).max(0.0);
        let width = cell_size(self.width, columns);
        let height = cell_size(self.height, rows);
        let column = (index % columns) as f64;
        let row = (index / columns) as f64;
        Self::new(self.x + column * (width + gap), self.y + row * (height + gap), width, height)
    }
}

impl From<[f64; 4]> for Area {
    fn from([x, y, width, height]: [f64; 4]) -> Self {
        Self { x, y, width, height }
    }
}
