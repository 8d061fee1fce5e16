//! The line chart: a title, a legend, both axes and a line for each series.

use super::{Coordinate, Scale};
use crate::drawing::{draw_label, heading_style, small_style, text_width};
use std::fmt::Write as _;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, svg_number};

pub struct LineChart<'a, X = Time> {
    pub title: &'a str,
    pub series: &'a [Series<'a, X>],
    pub span: (X, X),
    /// The ticks of the horizontal axis. If empty, round values are chosen.
    pub x_ticks: &'a [(X, String)],
    /// The label below the horizontal axis.
    pub x_name: &'a str,
    /// The ticks of the vertical axis in ascending order. The first and the last are the ends of
    /// the axis.
    pub y_ticks: Vec<(f64, String)>,
}

pub struct Series<'a, X = Time> {
    /// The name in the legend. A series with an empty name is left out of the legend.
    pub name: &'a str,
    /// The points in ascending order of x, a few hundred at most. A value of NaN breaks the line.
    pub points: Vec<(X, f64)>,
    pub style: Style,
    /// Whether each value holds until the next point, as in a step chart.
    pub is_stepped: bool,
    /// The style of the area below the line.
    pub fill: Option<Style>,
    /// The shape index and the colour of the point markers.
    pub marker: Option<(usize, Colour)>,
}

impl<'a, X: Coordinate> LineChart<'a, X> {
    /// Creates a chart whose vertical axis runs from 0 to `top`.
    pub fn new(
        title: &'a str,
        series: &'a [Series<'a, X>],
        span: (X, X),
        top: f64,
        format: fn(f64) -> String,
    ) -> Self {
        let y_ticks = [0.0, top / 2.0, top].map(|value| (value, format(value))).into();
        Self { title, series, span, x_ticks: &[], x_name: "", y_ticks }
    }

    /// Draws into an area of at least 80 pixels in height.
    pub fn draw(&self, svg: &mut SvgBuilder, area: Area) -> Scale<X> {
        let y = area.y + self.draw_header(svg, area);
        let bottom_margin = if self.x_name.is_empty() { 20.0 } else { 40.0 };
        let height = area.bottom() - bottom_margin - y;
        // A short chart labels only the ends of its vertical axis.
        let stride = if height < 60.0 { self.y_ticks.len().max(2) - 1 } else { 1 };
        let ticks = || self.y_ticks.iter().step_by(stride);
        let left =
            ticks().map(|(_, text)| text_width(small_style(), text) + 8.0).fold(0.0, f64::max);
        let inner = Area::new(area.x + left, y, area.width - left, height);
        let end = |tick: Option<&(f64, String)>| tick.map_or(0.0, |(value, _)| *value);
        let scale = Scale {
            area: inner,
            span: self.span,
            range: (end(self.y_ticks.first()), end(self.y_ticks.last())),
        };

        for (value, text) in ticks() {
            let y = scale.y(*value);
            svg.line([inner.x, y, inner.right(), y], Style::line(Colour::Line, 1.0));
            svg.text(inner.x - 6.0, y + 3.0, small_style().right_aligned(), text);
        }
        if self.x_ticks.is_empty() {
            scale.draw_default_axis(svg)
        } else {
            scale.draw_axis(svg, self.x_ticks)
        }
        svg.text(inner.middle().0, inner.bottom() + 36.0, heading_style().centred(), self.x_name);

        for series in self.series {
            series.draw(svg, scale);
        }
        // The markers come last, so that no line covers them.
        for series in self.series {
            for (at, value) in &series.points {
                series.draw_marker(svg, (scale.x(*at), scale.y(*value)));
            }
        }
        scale
    }

    /// Draws the title and legend, in one row if both fit, and returns their height.
    fn draw_header(&self, svg: &mut SvgBuilder, area: Area) -> f64 {
        draw_label(svg, (area.x, area.y + 12.0), heading_style(), area.width, self.title);
        let named = || self.series.iter().filter(|series| !series.name.is_empty());
        let entry_width = |series: &Series<X>| text_width(small_style(), series.name) + 34.0;
        let legend_width: f64 = named().map(entry_width).sum();
        let (mut x, mut y) = if text_width(heading_style(), self.title) + legend_width <= area.width
        {
            (area.right() - legend_width + 12.0, area.y + 12.0)
        } else {
            (
                area.x,
                area.y + if self.title.is_empty() || legend_width == 0.0 { 12.0 } else { 29.0 },
            )
        };
        for series in named() {
            if x > area.x && x + entry_width(series) - 12.5 > area.right() {
                x = area.x;
                y += 16.0;
            }
            svg.line([x, y - 4.0, x + 16.0, y - 4.0], series.style);
            series.draw_marker(svg, (x + 8.0, y - 4.0));
            draw_label(svg, (x + 22.0, y), small_style(), area.width - 22.0, series.name);
            x += entry_width(series);
        }
        y - area.y + 14.0
    }
}

impl<'a, X: Coordinate> Series<'a, X> {
    /// Creates a series whose points are joined by straight lines.
    pub fn new(name: &'a str, points: Vec<(X, f64)>, style: Style) -> Self {
        Self { name, points, style, is_stepped: false, fill: None, marker: None }
    }

    /// Creates a series that is drawn as a step line.
    pub fn stepped(name: &'a str, points: Vec<(X, f64)>, style: Style) -> Self {
        Self { is_stepped: true, ..Self::new(name, points, style) }
    }

    /// Returns the greatest value in `all_series`, but at least `min`.
    pub fn peak(all_series: &[Self], min: f64) -> f64 {
        all_series
            .iter()
            .flat_map(|series| &series.points)
            .map(|(_, value)| *value)
            .fold(min, f64::max)
    }

    /// Draws the line and the area below it, without axes.
    pub fn draw(&self, svg: &mut SvgBuilder, scale: Scale<X>) {
        if let Some(fill) = self.fill {
            svg.path(&self.area_path(scale), fill);
        }
        svg.path(&self.path(scale), self.style);
    }

    /// Returns the SVG path data for the area below the line, which must be unbroken.
    pub fn area_path(&self, scale: Scale<X>) -> String {
        let close = |(at, _): &(X, f64)| {
            format!(
                "{}V{}H{}Z",
                self.path(scale),
                svg_number(scale.y(0.0)),
                svg_number(scale.x(*at))
            )
        };
        self.points.first().filter(|(_, value)| !value.is_nan()).map(close).unwrap_or_default()
    }

    fn path(&self, scale: Scale<X>) -> String {
        let mut data = String::new();
        let mut is_drawing = false;
        for (at, value) in &self.points {
            let x = svg_number(scale.x(*at));
            let y = svg_number(scale.y(*value));
            let _ = match (is_drawing, self.is_stepped, value.is_nan()) {
                (true, true, true) => write!(data, "H{x}"),
                (_, _, true) => Ok(()),
                (true, true, false) => write!(data, "H{x}V{y}"),
                (true, false, false) => write!(data, "L{x} {y}"),
                (false, _, false) => write!(data, "M{x} {y}"),
            };
            is_drawing = !value.is_nan();
        }
        data
    }

    /// Draws a point marker. The shapes cycle through disc, square and ring, so that series can be
    /// distinguished without colour.
    fn draw_marker(&self, svg: &mut SvgBuilder, (x, y): (f64, f64)) {
        let Some((shape, colour)) = self.marker else { return };
        match shape % 3 {
            0 => svg.circle(x, y, 4.5, Style::fill(colour)),
            1 => svg.rect(Area::centred_at((x, y), 8.0, 8.0), 1.0, Style::fill(colour)),
            _ => svg.circle(x, y, 4.0, Style::fill(Colour::Panel).with_outline(colour, 2.0)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_breaks_where_it_has_no_value() {
        let scale = Scale::new(Area::new(0.0, 0.0, 40.0, 10.0), (0.0, 4.0));
        let points = vec![(0.0, 0.0), (1.0, 1.0), (2.0, f64::NAN), (3.0, 0.5), (4.0, f64::NAN)];
        let stepped = Series::stepped("", points.clone(), Style::default());
        assert_eq!(stepped.path(scale), "M0 10H10V0H20M30 5H40");
        assert_eq!(Series::new("", points, Style::default()).path(scale), "M0 10L10 0M30 5");
        assert_eq!(
            Series::stepped("", vec![(1.0, 1.0), (2.0, f64::NAN)], Style::default())
                .area_path(scale),
            "M10 0H20V10H10Z"
        );
    }
}
