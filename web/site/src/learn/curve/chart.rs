//! The picture of a curve: two axes, of which the upright one has zero, a legend, dots and lines.

use switchyard_diagram::svg::{Area, Colour, ColourScheme, Style, SvgBuilder, TextStyle};
use switchyard_picture::numbers::short;
use switchyard_picture::still::width_of;
use switchyard_picture::text::Lang;

/// The size of all letters, in CSS pixels.
const SIZE: f64 = 13.0;
/// Lines of formulas differ without colour too.
const DASHES: [&str; 3] = ["", "7 4", "2 4"];

pub struct Chart<'a> {
    pub series: Vec<Series<'a>>,
    pub x: Axis<'a>,
    pub y: Axis<'a>,
}

pub struct Series<'a> {
    pub name: &'a str,
    pub points: Vec<(f64, f64)>,
    /// True for runs, which are dots; a formula is a line.
    pub is_measured: bool,
}

pub struct Axis<'a> {
    pub label: &'a str,
    /// True when values are shown as percentages.
    pub is_share: bool,
}

impl Axis<'_> {
    fn format(&self, value: f64) -> String {
        if self.is_share { short(value * 100.0, 3) + "%" } else { short(value, 4) }
    }
}

/// Round numbers that span the values in about 5 steps.
fn ticks(values: impl Iterator<Item = f64>) -> Vec<f64> {
    let (least, most) = values.fold((f64::MAX, 1e-9), |(least, most), value| (value.min(least), value.max(most)));
    let step = switchyard_picture::ticks::top((most - least) / 6.0);
    let [first, last] = [(least / step).floor(), (most / step - 1e-6).ceil().max(1.0)].map(|steps| steps as i32);
    (first..=last).map(|steps| f64::from(steps) * step).collect()
}

/// Where a value lies between the first tick and the last, from 0 to 1.
fn share(ticks: &[f64], value: f64) -> f64 {
    (value - ticks[0]) / (ticks[ticks.len() - 1] - ticks[0])
}

impl Chart<'_> {
    /// As SVG.
    pub fn draw(&self, width: u32, lang: Lang) -> String {
        let (width, mut pen, small) =
            (f64::from(width), SvgBuilder::new(ColourScheme::Light), TextStyle::new(SIZE, Colour::Soft));
        let points = || self.series.iter().flat_map(|series| &series.points);
        let (xs, ys) = (ticks(points().map(|point| point.0)), ticks(points().map(|point| point.1).chain([0.0])));
        let top = self.legend(&mut pen, width) + 34.0;
        pen.text(8.0, top - 14.0, TextStyle::new(SIZE, Colour::Text).bold(), self.y.label);
        let left = ys.iter().map(|y| width_of(&self.y.format(*y), SIZE)).fold(0.0, f64::max) + 16.0;
        let area = Area::new(left, top, width - left - 22.0, (width * 0.32).max(210.0));
        let place =
            |(x, y): (f64, f64)| (area.x + area.width * share(&xs, x), area.bottom() - area.height * share(&ys, y));
        for value in &ys {
            let (_, y) = place((0.0, *value));
            pen.line(
                [area.x, y, area.right(), y],
                Style::line(if *value == 0.0 { Colour::Strong } else { Colour::Line }, 1.0),
            );
            pen.text(area.x - 8.0, y + 4.0, small.end(), &self.y.format(*value));
        }
        for value in &xs {
            let (x, _) = place((*value, 0.0));
            pen.line([x, area.bottom(), x, area.bottom() + 4.0], Style::line(Colour::Strong, 1.0));
            pen.text(x, area.bottom() + 19.0, small.middle(), &self.x.format(*value));
        }
        pen.text(
            area.middle().0,
            area.bottom() + 40.0,
            TextStyle::new(SIZE, Colour::Text).bold().middle(),
            self.x.label,
        );
        // Dots lie above lines.
        for (number, series) in self.series.iter().enumerate().rev() {
            let points: Vec<_> = series.points.iter().copied().map(place).collect();
            pen.polyline(&points, self.line(number));
            points.iter().filter(|_| series.is_measured).for_each(|at| dot(&mut pen, number, *at));
        }
        let title = format!("{} · {}", self.y.label, self.x.label);
        pen.finish([width, (area.bottom() + 50.0).ceil()], Colour::Panel, lang.tag(), &title, &self.described())
    }

    fn line(&self, number: usize) -> Style {
        let measured = self.series.iter().filter(|series| series.is_measured).count();
        let colour = Colour::class(number as u16);
        match number.checked_sub(measured) {
            Some(formula) => Style::line(colour, 2.0).dash(DASHES[formula % DASHES.len()]),
            None => Style::line(colour, 1.5).pale(0.45),
        }
    }

    /// Returns where it ends.
    fn legend(&self, pen: &mut SvgBuilder, width: f64) -> f64 {
        let (mut x, mut y) = (width, 0.0);
        for (number, series) in self.series.iter().enumerate().filter(|(_, series)| !series.name.is_empty()) {
            let room = width_of(series.name, SIZE) + 48.0;
            if x + room > width + 12.0 {
                (x, y) = (8.0, y + 20.0);
            }
            pen.line([x, y - 4.0, x + 22.0, y - 4.0], self.line(number));
            if series.is_measured {
                dot(pen, number, (x + 11.0, y - 4.0));
            }
            pen.text(x + 28.0, y, TextStyle::new(SIZE, Colour::Text), series.name);
            x += room;
        }
        y + 4.0
    }

    /// The dots, and 5 points of each formula, for a screen reader.
    fn described(&self) -> String {
        let told = |series: &Series| {
            let step = if series.is_measured { 1 } else { (series.points.len() / 4).max(1) };
            let points = series
                .points
                .iter()
                .step_by(step)
                .map(|(x, y)| format!("{}: {}", self.x.format(*x), self.y.format(*y)));
            format!("{} {}.", series.name, points.collect::<Vec<_>>().join(", "))
        };
        self.series.iter().map(told).collect::<Vec<_>>().join(" ")
    }
}

/// Discs, squares and rings in turn, so that series differ without colour too.
fn dot(pen: &mut SvgBuilder, number: usize, (x, y): (f64, f64)) {
    let colour = Colour::class(number as u16);
    match number % 3 {
        0 => pen.circle(x, y, 4.5, Style::fill(colour)),
        1 => pen.rect(Area::around((x, y), 8.0, 8.0), 1.0, Style::fill(colour)),
        _ => pen.circle(x, y, 4.0, Style::fill(Colour::Panel).edge(colour, 2.0)),
    }
}
