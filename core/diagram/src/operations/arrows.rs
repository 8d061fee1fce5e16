//! Arrows between the operations of a finding.

use super::JudgedHistory;
use super::scene::{Bar, Scene};
use crate::canvas::Canvas;
use crate::labels::key_name;
use crate::svg::{Colour, Font, Style};
use switchyard_history::verdict::Dependency;

type Curve = [(f64, f64); 4];

/// The arrows whose ends are both shown, each with its label.
pub(super) fn arrows(case: &JudgedHistory, scene: &Scene) -> Vec<(Curve, String)> {
    let bar = |operation| scene.bars.iter().find(|bar| bar.operation == operation);
    let links = case.index.links.iter().filter(|link| link.from != link.to);
    let arrow = |link: &super::index::Link| {
        let label = link.dependency.as_ref().map_or(String::new(), |(dependency, key)| {
            let kind = match dependency {
                Dependency::Ww => "ww",
                Dependency::Wr => "wr",
                Dependency::Rw => "rw",
                Dependency::Rr => "rr",
            };
            format!("{kind} {}", key_name(key))
        });
        Some((curve(scene, bar(link.from)?, bar(link.to)?), label))
    };
    links.filter_map(arrow).collect()
}

pub(super) fn draw_line(pen: &mut Canvas, curve: Curve) {
    pen.curve(curve, Style::line(Colour::Bad, 1.8));
    pen.head(point_at(curve, 0.92), curve[3], Colour::Bad);
}

pub(super) fn draw_label(pen: &mut Canvas, curve: Curve, label: &str) {
    let font = Font::bold(11.5);
    let places = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2].map(|part| point_at(curve, part));
    pen.tag(&places, font, Colour::Bad, &font.cut(label, 90.0));
}

fn point_at([a, b, c, d]: Curve, t: f64) -> (f64, f64) {
    let s = 1.0 - t;
    let mix = |a, b, c, d| s * s * s * a + 3.0 * s * s * t * b + 3.0 * s * t * t * c + t * t * t * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}

/// Arrows that lead down keep to the left of their bars and those that lead up to the right, so a pair does not merge.
fn curve(scene: &Scene, from: &Bar, to: &Bar) -> Curve {
    let one = from.area;
    let other = to.area;
    if from.row == to.row {
        let (y, bend) = if one.x < other.x { (one.y - 2.0, -20.0) } else { (one.bottom() + 2.0, 20.0) };
        let start = one.middle().0;
        let end = other.middle().0;
        return [(start, y), (start, y + bend), (end, y + bend), (end, y)];
    }
    let is_in_the_way =
        |bar: &Bar| [from.row, to.row].contains(&bar.row) && one.right() < bar.area.right() && bar.area.x < other.x;
    if one.right() + 24.0 < other.x && !scene.bars.iter().any(is_in_the_way) {
        let start = (one.right() + 1.0, one.middle().1);
        let end = (other.x - 2.0, other.middle().1);
        let middle = f64::midpoint(start.0, end.0);
        return [start, (middle, start.1), (middle, end.1), end];
    }
    let (part, start, end) = if from.row < to.row {
        (0.3, one.bottom() + 1.0, other.y - 2.0)
    } else {
        (0.7, one.y - 1.0, other.bottom() + 2.0)
    };
    let start = (one.x + one.width * part, start);
    let end = (other.x + other.width * part, end);
    let middle = f64::midpoint(start.1, end.1);
    [start, (start.0, middle), (end.0, middle), end]
}
