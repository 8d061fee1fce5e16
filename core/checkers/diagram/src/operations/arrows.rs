//! Arrows for the ordering constraints between the operations of a consistency violation.

use super::JudgedHistory;
use super::scene::{Bar, Scene};
use crate::canvas::Canvas;
use crate::labels::key_name;
use crate::svg::{Colour, Font, Style};
use switchyard_history::verdict::Dependency;

/// The control points of a cubic Bézier curve.
type Curve = [(f64, f64); 4];

/// Returns the curve and label of each arrow whose ends are both visible in `scene`, the shown part
/// of the history, in which each operation is a bar.
pub(super) fn arrows(checked_history: &JudgedHistory, scene: &Scene) -> Vec<(Curve, String)> {
    let bar = |operation| scene.bars.iter().find(|bar| bar.operation == operation);
    // A link says that operation `from` has to come before operation `to`.
    let links = checked_history.index.precedence_arrows.iter().filter(|link| link.from != link.to);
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

pub(super) fn draw_line(canvas: &mut Canvas, curve: Curve) {
    canvas.curve(curve, Style::line(Colour::Bad, 1.8));
    canvas.arrowhead(point_at(curve, 0.92), curve[3], Colour::Bad);
}

pub(super) fn draw_label(canvas: &mut Canvas, curve: Curve, label: &str) {
    let font = Font::bold(11.5);
    let candidates = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2].map(|fraction| point_at(curve, fraction));
    canvas.boxed_label(&candidates, font, Colour::Bad, &font.truncate(label, 90.0));
}

fn point_at([a, b, c, d]: Curve, t: f64) -> (f64, f64) {
    let s = 1.0 - t;
    let mix =
        |a, b, c, d| s * s * s * a + 3.0 * s * s * t * b + 3.0 * s * t * t * c + t * t * t * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}

/// Routes an arrow between two bars. Downward arrows attach left of centre and upward arrows right
/// of centre, so that opposite arrows do not merge.
fn curve(scene: &Scene, from: &Bar, to: &Bar) -> Curve {
    let source = from.area;
    let target = to.area;
    if from.row == to.row {
        let (y, bend) = if source.x < target.x {
            (source.y - 2.0, -20.0)
        } else {
            (source.bottom() + 2.0, 20.0)
        };
        let start = source.middle().0;
        let end = target.middle().0;
        return [(start, y), (start, y + bend), (end, y + bend), (end, y)];
    }

    let is_obstacle = |bar: &Bar| {
        [from.row, to.row].contains(&bar.row)
            && source.right() < bar.area.right()
            && bar.area.x < target.x
    };
    if source.right() + 24.0 < target.x && !scene.bars.iter().any(is_obstacle) {
        let start = (source.right() + 1.0, source.middle().1);
        let end = (target.x - 2.0, target.middle().1);
        let middle = f64::midpoint(start.0, end.0);
        return [start, (middle, start.1), (middle, end.1), end];
    }

    let (fraction, start, end) = if from.row < to.row {
        (0.3, source.bottom() + 1.0, target.y - 2.0)
    } else {
        (0.7, source.y - 1.0, target.bottom() + 2.0)
    };
    let start = (source.x + source.width * fraction, start);
    let end = (target.x + target.width * fraction, end);
    let middle = f64::midpoint(start.1, end.1);
    [start, (start.0, middle), (end.0, middle), end]
}
