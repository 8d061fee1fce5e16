//! Quantities over time: a title, a legend, both axes and a line for each.

use super::parts::{heading, label, small, width};
use crate::ticks;
use switchyard::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// A chart over time.
pub struct Plot<'a> {
    pub title: &'a str,
    pub lines: &'a [Line<'a>],
    /// The first and the last moment of the axis.
    pub span: (Time, Time),
    /// The top of the value axis; by default a round number above the greatest value.
    pub top: Option<f64>,
    pub format: fn(f64) -> String,
}

/// A quantity. Its points ascend in time; the caller keeps them to a few hundred.
pub struct Line<'a> {
    /// Its name in the legend, if it has one.
    pub name: &'a str,
    pub points: &'a [(Time, f64)],
    pub look: Style,
    /// True for a quantity that keeps each value until the next.
    pub is_stepped: bool,
}

/// Where a plot has put times and values, for marks on it.
#[derive(Clone, Copy)]
pub struct Scale {
    pub area: Area,
    pub span: (Time, Time),
    pub top: f64,
}

impl Scale {
    pub fn x(self, at: Time) -> f64 {
        let (from, to) = self.span;
        let share = at.0.saturating_sub(from.0) as f64 / to.0.saturating_sub(from.0).max(1) as f64;
        self.area.x + self.area.width * share.min(1.0)
    }

    pub fn y(self, value: f64) -> f64 {
        self.area.bottom() - self.area.height * (value / self.top).clamp(0.0, 1.0)
    }

    /// Ticks and their times, in the 20 pixels below the area.
    pub fn time_axis(self, pen: &mut SvgBuilder) {
        let (area, mut free_from) = (self.area, f64::MIN);
        for (at, text) in ticks::times(self.span.0, self.span.1, (area.width / 80.0).max(2.0) as u64) {
            let (x, half) = (self.x(at), width(small(), &text) / 2.0);
            pen.line([x, area.bottom(), x, area.bottom() + 4.0], Style::line(Colour::Strong, 1.0));
            let x = x.min(area.right() - half).max(area.x + half);
            if x - half >= free_from {
                pen.text(x, area.bottom() + 17.0, small().middle(), &text);
                free_from = x + half + 6.0;
            }
        }
    }
}

impl Plot<'_> {
    /// Draws into an area of at least 80 pixels in height.
    pub fn draw(&self, pen: &mut SvgBuilder, area: Area) -> Scale {
        let most = self.lines.iter().flat_map(|line| line.points).map(|(_, value)| *value).fold(0.0, f64::max);
        let top = self.top.unwrap_or_else(|| ticks::top(most)).max(f64::MIN_POSITIVE);
        let y = area.y + self.head(pen, area);
        let parts: &[f64] = if area.bottom() - y < 80.0 { &[0.0, 1.0] } else { &[0.0, 0.5, 1.0] };
        let values: Vec<_> = parts.iter().map(|part| (top * part, (self.format)(top * part))).collect();
        let left = values.iter().map(|(_, text)| width(small(), text) + 8.0).fold(0.0, f64::max);
        let inner = Area::new(area.x + left, y, area.width - left, area.bottom() - 20.0 - y);
        let scale = Scale { area: inner, span: self.span, top };
        for (value, text) in &values {
            let y = scale.y(*value);
            pen.line([inner.x, y, inner.right(), y], Style::line(Colour::Line, 1.0));
            pen.text(inner.x - 6.0, y + 3.0, small().end(), text);
        }
        scale.time_axis(pen);
        for line in self.lines {
            let mut points: Vec<(f64, f64)> = Vec::new();
            for (at, value) in line.points {
                let before = points.last().filter(|_| line.is_stepped).map(|(_, y)| (scale.x(*at), *y));
                points.extend(before.into_iter().chain([(scale.x(*at), scale.y(*value))]));
            }
            pen.polyline(&points, line.look);
        }
        scale
    }

    /// Title and legend, in one row where both fit; returns their height.
    fn head(&self, pen: &mut SvgBuilder, area: Area) -> f64 {
        label(pen, (area.x, area.y + 12.0), heading(), area.width, self.title);
        let named = || self.lines.iter().filter(|line| !line.name.is_empty());
        let room = |line: &Line| width(small(), line.name) + 34.0;
        let all: f64 = named().map(room).sum();
        let is_beside = width(heading(), self.title) + all <= area.width;
        let (mut x, mut y) =
            if is_beside { (area.right() - all + 12.0, area.y + 12.0) } else { (area.x, area.y + 29.0) };
        for line in named() {
            if x > area.x && x + room(line) - 12.5 > area.right() {
                (x, y) = (area.x, y + 16.0);
            }
            pen.line([x, y - 4.0, x + 16.0, y - 4.0], line.look);
            label(pen, (x + 22.0, y), small(), area.width - 22.0, line.name);
            x += room(line);
        }
        y - area.y + 14.0
    }
}
