//! The mapping from a chart's coordinates to pixels, and its horizontal axis.

use crate::drawing::{small_style, text_width};
use crate::numbers::format_trimmed;
use crate::ticks;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// A quantity along the horizontal axis.
pub trait Coordinate: Copy {
    fn to_f64(self) -> f64;

    /// Returns about `count` round values within `span`, with their labels.
    fn ticks(span: (Self, Self), count: u64) -> Vec<(Self, String)>;
}

impl Coordinate for Time {
    fn to_f64(self) -> f64 {
        self.0 as f64
    }

    fn ticks((from, to): (Self, Self), count: u64) -> Vec<(Self, String)> {
        ticks::time_ticks(from, to, count)
    }
}

impl Coordinate for f64 {
    fn to_f64(self) -> f64 {
        self
    }

    fn ticks((from, to): (Self, Self), count: u64) -> Vec<(Self, String)> {
        let step = ticks::axis_max((to - from) / count as f64);
        let steps = (from / step).ceil() as i32..=(to / step + 1e-9) as i32;
        steps
            .map(|steps| f64::from(steps) * step)
            .map(|value| (value, format_trimmed(value, 4)))
            .collect()
    }
}

#[derive(Clone, Copy)]
pub struct Scale<X = Time> {
    pub area: Area,
    /// The coordinates of the left and the right edge.
    pub span: (X, X),
    /// The values of the lower and the upper edge.
    pub range: (f64, f64),
}

impl<X: Coordinate> Scale<X> {
    /// Creates a scale whose vertical range is 0 to 1.
    pub fn new(area: Area, span: (X, X)) -> Self {
        Self { area, span, range: (0.0, 1.0) }
    }

    pub fn x(self, at: X) -> f64 {
        self.area.x
            + self.area.width * fraction(at.to_f64(), (self.span.0.to_f64(), self.span.1.to_f64()))
    }

    pub fn y(self, value: f64) -> f64 {
        self.area.bottom() - self.area.height * fraction(value, self.range)
    }

    /// Returns as many round tick values as fit in the width.
    pub fn ticks(self) -> Vec<(X, String)> {
        X::ticks(self.span, (self.area.width / 80.0).max(2.0) as u64)
    }

    /// Draws ticks in the 20 pixels below the area. A label that would touch the one before is left
    /// out.
    pub fn draw_axis(self, svg: &mut SvgBuilder, ticks: &[(X, String)]) {
        let area = self.area;
        let mut free_from = f64::MIN;
        for (at, text) in ticks {
            let x = self.x(*at);
            let half = text_width(small_style(), text) / 2.0;
            svg.line(
                [x, area.bottom(), x, area.bottom() + 4.0],
                Style::line(Colour::StrongLine, 1.0),
            );
            let x = x.min(area.right() - half).max(area.x + half);
            if x - half >= free_from {
                svg.text(x, area.bottom() + 17.0, small_style().centred(), text);
                free_from = x + half + 6.0;
            }
        }
    }

    /// Draws [`Self::ticks`].
    pub fn draw_default_axis(self, svg: &mut SvgBuilder) {
        self.draw_axis(svg, &self.ticks());
    }

    /// Draws a vertical line through the area.
    pub fn draw_vertical_line(self, svg: &mut SvgBuilder, at: X, style: Style) {
        let x = self.x(at);
        svg.line([x, self.area.y, x, self.area.bottom()], style);
    }
}

fn fraction(value: f64, (from, to): (f64, f64)) -> f64 {
    ((value - from) / (to - from).max(f64::MIN_POSITIVE)).clamp(0.0, 1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_axis_of_numbers_has_round_ticks() {
        let labels = |to: f64| {
            f64::ticks((0.0, to), 6).into_iter().map(|(_, label)| label).collect::<Vec<_>>()
        };
        assert_eq!(labels(0.95), ["0", "0.2", "0.4", "0.6", "0.8"]);
        assert_eq!(labels(2.0), ["0", "0.5", "1", "1.5", "2"]);
    }
}
