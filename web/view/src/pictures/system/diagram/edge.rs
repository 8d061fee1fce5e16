//! Draws an edge: an arrow of requests and retries, an arrow of failures back, and their labels.

use super::flow::{Flow, Rate};
use super::graph::Form;
use super::label::{LINE_HEIGHT, Label};
use super::layout::{Layout, Route, orient};
use crate::drawing::{Point, hit_area_style};
use crate::pictures::canvas::{Canvas, ClickAction};
use crate::pictures::system::marks::{RETRY, WORKING};
use switchyard_diagram::svg::{Anchor, Area, Colour, Style, SvgBuilder, svg_number};

/// The length of an arrowhead.
const HEAD_LENGTH: f64 = 8.0;
/// The thickness of an arrow at the lowest rates.
const THICKNESS_MIN: f64 = 2.0;
/// The space that labels need on one side of a vertical edge.
const SIDE_WIDTH: f64 = 96.0;
/// The length from which a horizontal edge has its labels near the callee.
const LONG_CHANNEL: f64 = 230.0;

/// Draws the area in which a click selects the edge, which is visible if it is selected.
pub(super) fn draw_target(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    route: &Route,
    action: ClickAction,
) {
    if canvas.is_selected(action) {
        let style = Style::fill(Colour::Panel).with_outline(Colour::Accent, 1.5);
        svg.rect(route.labels.inset(1.0, 0.5), 8.0, style);
    } else if canvas.interaction.is_live {
        svg.rect(route.labels, 0.0, hit_area_style());
    }
}

/// Draws the arrows and labels of `flow`. An arrow is thickest at `peak_rate`.
pub(super) fn draw(
    svg: &mut SvgBuilder,
    layout: &Layout,
    route: &Route,
    flow: &Flow,
    peak_rate: f64,
) {
    let form = layout.form;
    let thickness = |rate: &Rate| {
        if rate.label.is_empty() {
            return 0.0;
        }
        (layout.thickness_max * rate.per_second / peak_rate).max(THICKNESS_MIN)
    };

    let requests = thickness(&flow.requests);
    let retries = thickness(&flow.retries);
    let mut half = requests.midpoint(retries);
    let forward = Arrow { form, points: route.points };
    let style = band_style(WORKING, requests);
    forward.draw_band(svg, -retries / 2.0, if flow.is_async { style.dash("5 4") } else { style });
    if retries > 0.0 {
        forward.draw_band(svg, requests / 2.0 + 0.5, Style::line(RETRY, retries));
    }
    forward.draw_head(svg, 0.0, 2.0 * half, WORKING);
    if route.has_pool && !form.is_vertical() {
        half = half.max(draw_pool(svg, form, route, flow) / 2.0);
    }

    let axis = route.points[1].1;
    let mut sides = [axis - half, axis + half];
    let failures = thickness(&flow.failures).min(layout.thickness_max / 2.0);
    if failures > 0.0 {
        let mut back = forward;
        back.points.reverse();
        let offset = half + (layout.thickness_max / 2.0).min(4.0) + failures / 2.0;
        back.draw_band(svg, offset, band_style(Colour::Bad, failures));
        back.draw_head(svg, offset, failures, Colour::Bad);
        sides[1] = axis + offset + failures / 2.0;
    }

    if form.is_vertical() {
        draw_labels_beside(svg, route.labels, sides, flow);
    } else {
        draw_labels_around(svg, form, route.labels, sides, flow);
    }
}

/// The course of an arrow, as the points of a [`Route`] from its tail to its head.
struct Arrow {
    form: Form,
    points: [Point; 4],
}

impl Arrow {
    /// Returns the position along the calls at which the head begins.
    fn neck(&self) -> f64 {
        let [tail, .., tip] = self.points;
        tip.0 - HEAD_LENGTH.copysign(tip.0 - tail.0)
    }

    /// Draws the arrow without its head, moved across by `offset`.
    fn draw_band(&self, svg: &mut SvgBuilder, offset: f64, style: Style) {
        let point = |(along, across): Point| {
            let (x, y) = orient(self.form, (along, across + offset));
            format!("{} {} ", svg_number(x), svg_number(y))
        };
        let bend = |from: Point, to: Point| {
            let middle = from.0.midpoint(to.0);
            format!("C{}{}{}", point((middle, from.1)), point((middle, to.1)), point(to))
        };
        let [tail, entry, exit, tip] = self.points;
        let neck = (self.neck(), tip.1);
        let end = if exit.1 == tip.1 { point(neck) } else { point(exit) + &bend(exit, neck) };
        svg.path(&format!("M{}{}L{end}", point(tail), bend(tail, entry)), style);
    }

    fn draw_head(&self, svg: &mut SvgBuilder, offset: f64, thickness: f64, colour: Colour) {
        let (along, across) = self.points[3];
        let spread = thickness / 2.0 + 3.5;
        let corners = [(self.neck(), -spread), (along, 0.0), (self.neck(), spread)];
        let corners =
            corners.map(|(along, side)| orient(self.form, (along, across + offset + side)));
        svg.polyline(&corners, Style::fill(colour));
    }
}

/// Returns the style of an arrow, which is paler if it is thick.
fn band_style(colour: Colour, thickness: f64) -> Style {
    Style::line(colour, thickness).opacity((THICKNESS_MIN / thickness).max(0.5))
}

/// Draws the pool of connections on a horizontal edge, and returns its height.
fn draw_pool(svg: &mut SvgBuilder, form: Form, route: &Route, flow: &Flow) -> f64 {
    let channel = route.labels;
    let label = flow.pool.fitted(12.0, channel.width - 34.0);
    if label.is_empty() {
        return 0.0;
    }
    let height = form.pick(22.0, 18.0);
    let area = Area::new(
        channel.x + 8.0,
        route.points[1].1 - height / 2.0,
        label.width(12.0) + 16.0,
        height,
    );
    svg.rect(area, height / 2.0, Style::fill(Colour::Panel).with_outline(flow.pool_colour, 1.0));
    let (x, y) = area.middle();
    label.draw(svg, (x, y + 4.3), Anchor::Middle, 12.0, area.width);
    height
}

/// Draws the tries above and the failures below horizontal arrows that span `top` to `bottom`.
fn draw_labels_around(
    svg: &mut SvgBuilder,
    form: Form,
    channel: Area,
    [top, bottom]: [f64; 2],
    flow: &Flow,
) {
    let size = form.font_size();
    let margin = form.pick(10.0, 5.0);
    let width = channel.width - margin - 2.0;
    let is_long = channel.width >= LONG_CHANNEL;
    let (x, anchor) = if is_long {
        (channel.right() - margin, Anchor::End)
    } else {
        (channel.x + margin, Anchor::Start)
    };
    let mut draw = |label: &Label, y: f64| label.draw(svg, (x, y), anchor, size, width);
    let y = top - form.pick(6.0, 4.0);
    let has_second_line = y - LINE_HEIGHT - 0.72 * size >= channel.y;
    if has_second_line && !is_long && !flow.retries.label.is_empty() {
        draw(&flow.requests.label, y - LINE_HEIGHT);
        draw(&flow.retries.label, y);
    } else {
        draw(&flow.tries(), y);
    }
    let below = if flow.failures.label.is_empty() { &flow.manner } else { &flow.failures.label };
    draw(below, (bottom + LINE_HEIGHT).min(channel.bottom() - 2.0));
}

/// Draws the labels on one or both sides of vertical arrows that span `left` to `right`.
fn draw_labels_beside(svg: &mut SvgBuilder, channel: Area, [left, right]: [f64; 2], flow: &Flow) {
    let max_lines = (channel.height / LINE_HEIGHT) as usize;
    let left = (left - 7.0, Anchor::End, left - channel.x - 8.0);
    let right = (right + 6.0, Anchor::Start, channel.right() - right - 7.0);
    let mut draw = |(x, anchor, width): (f64, Anchor, f64), labels: &[&Label]| {
        let shown =
            labels.iter().filter(|label| !label.fitted(12.0, width).is_empty()).take(max_lines);
        let mut y = channel.middle().1 - LINE_HEIGHT * shown.clone().count() as f64 / 2.0 + 11.5;
        for label in shown {
            label.draw(svg, (x, y), anchor, 12.0, width);
            y += LINE_HEIGHT;
        }
    };
    let labels = [&flow.requests.label, &flow.retries.label, &flow.failures.label, &flow.pool];
    let wider = if left.2 > right.2 { left } else { right };
    if left.2.min(right.2) >= SIDE_WIDTH {
        draw(left, &labels[..2]);
        draw(right, &labels[2..]);
    } else if max_lines > 2 || flow.failures.label.is_empty() {
        draw(wider, &labels);
    } else {
        draw(wider, &[&flow.tries(), &flow.failures.label]);
    }
}
