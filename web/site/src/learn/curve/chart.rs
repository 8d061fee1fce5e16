//! Draws a curve figure: two axes, a legend, dots and lines. The y axis always includes zero.

use switchyard_diagram::svg::{Area, Colour, ColourScheme, Style, SvgBuilder};
use switchyard_view::chart::line::{self, LineChart};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::Lang;

/// Dash patterns that distinguish formulas without relying on colour.
const DASHES: [&str; 3] = ["", "7 4", "2 4"];

pub struct Chart<'a> {
    pub series: Vec<Series<'a>>,
    pub x: Axis<'a>,
    pub y: Axis<'a>,
}

pub struct Series<'a> {
    pub name: &'a str,
    pub points: Vec<(f64, f64)>,
    /// Whether the points come from runs and are drawn as dots. A formula is drawn as a line.
    pub is_measured: bool,
}

pub struct Axis<'a> {
    pub label: &'a str,
    /// Whether values are shown as percentages.
    pub is_percentage: bool,
}

impl Axis<'_> {
    fn format(&self, value: f64) -> String {
        if self.is_percentage {
            format_trimmed(value * 100.0, 3) + "%"
        } else {
            format_trimmed(value, 4)
        }
    }

    /// Returns labelled ticks at round numbers that span `values` in about 5 steps.
    fn ticks(&self, values: impl Iterator<Item = f64>) -> Vec<(f64, String)> {
        let (min, max) =
            values.fold((f64::MAX, 1e-9), |(min, max), value| (value.min(min), value.max(max)));
        let step = switchyard_view::ticks::axis_max((max - min) / 6.0);
        // The tolerance keeps a rounding error from adding a tick.
        let [first, last] =
            [(min / step).floor(), (max / step - 1e-6).ceil().max(1.0)].map(|steps| steps as i32);
        (first..=last)
            .map(|steps| f64::from(steps) * step)
            .map(|value| (value, self.format(value)))
            .collect()
    }
}

impl Chart<'_> {
    /// Renders the chart as SVG.
    pub fn draw(&self, width: u32, lang: Lang) -> String {
        let points = || self.series.iter().flat_map(|series| &series.points);
        let xs = self.x.ticks(points().map(|(x, _)| *x));
        let ys = self.y.ticks(points().map(|(_, y)| *y).chain([0.0]));
        let series: Vec<_> = (0..self.series.len()).map(|index| self.line(index)).collect();
        let span = (xs[0].0, xs[xs.len() - 1].0);
        let chart = LineChart {
            title: self.y.label,
            series: &series,
            span,
            x_ticks: &xs,
            x_name: self.x.label,
            y_ticks: ys,
        };
        // The height grows with the width, and has a minimum for narrow screens.
        let size = [f64::from(width), (f64::from(width) * 0.32).max(230.0).ceil() + 100.0];
        let mut svg = SvgBuilder::new(ColourScheme::Light);
        chart.draw(&mut svg, Area::new(0.0, 0.0, size[0], size[1]).inset(10.0, 8.0));
        let title = format!("{} · {}", self.y.label, self.x.label);
        svg.finish(size, Colour::Panel, lang.tag(), &title, &self.alt_text())
    }

    fn line(&self, index: usize) -> line::Series<'_, f64> {
        let series = &self.series[index];
        // Series borrow the palette of the task classes.
        let colour = Colour::for_class(index as u16);
        let style = match index
            .checked_sub(self.series.iter().filter(|series| series.is_measured).count())
        {
            Some(formula) => Style::line(colour, 2.0).dash(DASHES[formula % DASHES.len()]),
            None => Style::line(colour, 1.5).opacity(0.45),
        };
        let marker = series.is_measured.then_some((index, colour));
        line::Series { marker, ..line::Series::new(series.name, series.points.clone(), style) }
    }

    /// Returns text for screen readers that lists all measured points and 5 points of each formula.
    fn alt_text(&self) -> String {
        let describe = |series: &Series| {
            let step = if series.is_measured { 1 } else { (series.points.len() / 4).max(1) };
            let points = series
                .points
                .iter()
                .step_by(step)
                .map(|(x, y)| format!("{}: {}", self.x.format(*x), self.y.format(*y)));
            format!("{} {}.", series.name, points.collect::<Vec<_>>().join(", "))
        };
        self.series.iter().map(describe).collect::<Vec<_>>().join(" ")
    }
}
