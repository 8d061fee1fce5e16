//! The ring: its arcs by owner, the arcs that changed hands, the keys, and a close-up of the points around the last key.

use super::dots::Dots;
use super::owners::{MOVED, Owners, RingItem, colour};
use super::words::main_metric;
use crate::parts::{arrow, centred_label, label, small_style};
use crate::subject::Canvas;
use crate::subject::balance::recent::RecentPicks;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use std::f64::consts::TAU;
use std::fmt::Write as _;
use switchyard::balance::Key;
use switchyard::ids::NodeId;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, number};

/// The ring is drawn in so many steps, about one for each pixel.
const STEPS: usize = 1_080;
/// So many points have their names on the ring.
const NAMED_MAX: usize = 24;

#[derive(Clone, Copy)]
struct Wheel {
    middle: (f64, f64),
    radius: f64,
}

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, recent: &RecentPicks, area: Area) {
    let outer = area.width.min(area.height) / 2.0;
    let band = (outer / 14.0).clamp(7.0, 18.0);
    let wheel = Wheel { middle: area.middle(), radius: outer - 1.35 * band - 1.0 };
    let [before, after] = owners.points.each_ref().map(|points| steps(points));
    wheel.arcs(pen, wheel.radius, band, &|step| Some(colour(*after.get(step)?)));
    let changed = |step| (before.get(step)? != after.get(step)?).then_some(MOVED);
    wheel.arcs(pen, wheel.radius + band, band * 0.7, &changed);
    let mut dots = Dots::default();
    let pitch = band * if owners.items.len() > 120 { 0.55 } else { 0.8 };
    let lanes = if owners.items.len() > 120 { 3 } else { 1 + usize::from(owners.noun == Text::RingCopies) };
    for (place, draw_item) in owners.items.iter().enumerate() {
        dots.add_item(
            wheel.at(draw_item.position, wheel.radius - band * 0.6 - pitch * (0.7 + (place % lanes) as f64)),
            draw_item,
        );
    }
    dots.draw(pen, pitch);
    for (place, node) in owners.points[1].iter().filter(|_| owners.points[1].len() <= NAMED_MAX) {
        let at = wheel.at(*place, wheel.radius);
        pen.circle(at.0, at.1, band * 0.9, Style::fill(colour(*node)).edge(Colour::Panel, 2.0));
    }
    let free = wheel.radius - band - pitch * lanes as f64;
    let last = recent.shown_pick(canvas.frame).and_then(|pick| owners.item_of(canvas.frame, pick.task));
    let hot = hot_key(canvas, owners);
    for (draw_item, look) in
        [(hot, Style::fill(Colour::Bad).edge(Colour::Panel, 2.0)), (last, Style::line(Colour::Text, 2.0))]
    {
        if let Some(at) = draw_item.map(|draw_item| wheel.at(draw_item.position, wheel.radius)) {
            pen.circle(at.0, at.1, band * 0.8, look);
        }
    }
    wheel.middle(pen, canvas, owners, recent, free);
    if let Some(draw_item) = last.or(owners.items.first()).filter(|_| free >= 120.0) {
        close_up(
            pen,
            canvas,
            owners,
            draw_item,
            Area::around((wheel.middle.0, wheel.middle.1 + free * 0.36), free * 1.3, 80.0),
        );
    }
    if let Some(hot) = hot.filter(|_| outer >= 110.0) {
        let text = canvas.fill(Text::RingHot, &[&Key::Numbered(hot.number).to_string()]);
        pen.circle(area.x + 6.0, area.y + 8.0, 6.0, Style::fill(Colour::Bad));
        pen.text(area.x + 16.0, area.y + 12.0, TextStyle::new(12.0, Colour::Bad).bold(), &text);
    }
}

/// The most popular key, where popularity is skewed.
fn hot_key<'a>(canvas: &Canvas, owners: &'a Owners) -> Option<&'a RingItem> {
    let is_skewed = canvas.frame.session().scenario().workload.iter().flat_map(|it| &it.keys).any(|it| it.skew > 0.0);
    owners.items.first().filter(|_| is_skewed && owners.noun == Text::RingKeys)
}

/// The owner of each step of a ring: that of the next point.
fn steps(points: &[(f64, NodeId)]) -> Vec<NodeId> {
    let next = |step: usize| points.partition_point(|point| point.0 < (step as f64 + 0.5) / STEPS as f64);
    (0..STEPS).filter_map(|step| Some(points.get(next(step)).or(points.first())?.1)).collect()
}

impl Wheel {
    fn at(self, turn: f64, radius: f64) -> (f64, f64) {
        (self.middle.0 + radius * libm::sin(turn * TAU), self.middle.1 - radius * libm::cos(turn * TAU))
    }

    /// Steps of one colour are one path. No arc is longer than a quarter, as SVG has none that closes.
    fn arcs(self, pen: &mut SvgBuilder, radius: f64, thickness: f64, colour_at: &dyn Fn(usize) -> Option<Colour>) {
        let mut paths: Vec<(Colour, String)> = Vec::new();
        let mut start = 0;
        let written = number(radius);
        for end in (1..=STEPS).filter(|end| end % (STEPS / 4) == 0 || colour_at(*end) != colour_at(end - 1)) {
            if let Some(colour) = colour_at(start) {
                let place = paths.iter().position(|path| path.0 == colour).unwrap_or_else(|| {
                    paths.push((colour, String::new()));
                    paths.len() - 1
                });
                let ends = [start, end].map(|step| self.at(step as f64 / STEPS as f64, radius));
                let [[x, y], [to_x, to_y]] = ends.map(|(x, y)| [number(x), number(y)]);
                let _ = write!(paths[place].1, "M{x} {y}A{written} {written} 0 0 1 {to_x} {to_y}");
            }
            start = end;
        }
        paths.iter().for_each(|(colour, path)| pen.path(path, Style::line(*colour, thickness)));
    }

    /// The number that matters, within a free radius.
    fn middle(self, pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, recent: &RecentPicks, free: f64) {
        let (colour, [value, what, note]) = main_metric(canvas.frame, canvas.lang, owners, recent);
        let size = (free * 0.3).clamp(20.0, 56.0);
        let is_large = free >= 120.0;
        let x = self.middle.0;
        let y = self.middle.1 - if is_large { free * 0.36 } else { 4.0 };
        let kind = TextStyle::new(if is_large { 15.0 } else { 11.0 }, Colour::Text).middle();
        keyed_group(pen, "figure", (x, y), |pen| {
            pen.text(0.0, 0.0, TextStyle::new(size, colour).bold().middle(), &value)
        });
        let font = Font::plain(kind.size);
        let lines = font.wrap_evenly(&what, free * 1.85, 2);
        for (line, text) in (1..).zip(&lines) {
            pen.text(x, y + size * 0.1 + (kind.size + 4.0) * f64::from(line), kind, text);
        }
        if free >= 75.0 {
            let below = y + size * 0.1 + (kind.size + 4.0) * (lines.len() + 1) as f64;
            label(pen, (x, below), TextStyle::new(kind.size.min(13.0), Colour::Soft).middle(), free * 1.85, &note);
        }
    }
}

/// The points before and after a thing, unrolled and evenly spaced.
fn close_up(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, draw_item: &RingItem, area: Area) {
    let points = &owners.points[1];
    let next = points.partition_point(|point| point.0 < draw_item.position);
    let count = if area.width < 240.0 { 3 } else { 4 };
    let each = area.width / count as f64;
    let y = area.y + 40.0;
    for place in (0..count).rev() {
        let node = points[(next + points.len() - 1 + place) % points.len()].1;
        let x = area.x + each * (place as f64 + 0.5);
        pen.line([(x - each).max(area.x), y, x, y], Style::line(colour(node), 8.0).opacity(0.5));
        let spot = Area::around((x, y), each.min(64.0) * 0.8, 22.0);
        pen.rect(
            spot,
            11.0,
            Style::fill(colour(node)).edge(if place == 1 { Colour::Text } else { Colour::Panel }, 2.0),
        );
        let name = Font::bold(11.0).cut(&canvas.frame.node_name(node), spot.width - 4.0);
        centred_label(pen, spot, TextStyle::new(11.0, Colour::OnClass).bold(), &[&name]);
    }
    let x = area.x + each;
    pen.circle(x, y - 19.0, 5.0, Style::line(Colour::Text, 2.0));
    arrow(pen, (x + 7.0, y - 19.0), (x + each / 2.0, y - 14.0), Colour::Text);
    pen.text(
        x - 9.0,
        y - 15.0,
        TextStyle::new(12.0, Colour::Text).bold().end(),
        &owners.name_of(canvas.lang, draw_item),
    );
    label(
        pen,
        (area.middle().0, y + 28.0),
        small_style().middle(),
        area.width + 30.0,
        canvas.translate(Text::RingClockwise),
    );
}
