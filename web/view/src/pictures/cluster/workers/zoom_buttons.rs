//! The buttons that zoom the map of workers and turn its pages.

use crate::layout::map_zoom::ZoomStep;
use crate::pictures::canvas::clickable;
use crate::pictures::cluster::{HEADING_HEIGHT, TOUCH_TARGET, hit_area_style};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// Returns the part of the workers' `area` that is left for the map, and the area of the buttons.
/// The buttons are at the end of a strip, or beside the heading of a column.
pub(super) fn split(area: Area, is_strip: bool) -> (Area, Area) {
    if is_strip {
        return area.split_left(area.width - 2.0 * TOUCH_TARGET, 0.0);
    }
    let width = (4.0 * TOUCH_TARGET).min(0.65 * area.width);
    (area, Area::new(area.right() - width, area.y - HEADING_HEIGHT, width, HEADING_HEIGHT))
}

/// Draws the buttons for a map of `count` workers. A button without effect is dimmed, and stays so
/// that it keeps the focus.
pub(super) fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area, count: usize) {
    let shape = if area.height > HEADING_HEIGHT { [2, 2] } else { [4, 1] };
    for (position, step) in ZoomStep::ALL.into_iter().enumerate() {
        let (label, icon) = match step {
            ZoomStep::In => (Text::WorkerMapZoomIn, "M-5 0h10M0 -5v10"),
            ZoomStep::Out => (Text::WorkerMapZoomOut, "M-5 0h10"),
            ZoomStep::Previous => (Text::WorkerMapPrevious, "M2 -5l-5 5l5 5"),
            ZoomStep::Next => (Text::WorkerMapNext, "M-2 -5l5 5l-5 5"),
        };
        let is_enabled = canvas.interaction.zoom.allows(step, count);
        let action = ClickAction::Zoom(step);
        let button = clickable(action, canvas.translate(label))
            .with("data-testid", action.token())
            .with("aria-disabled", if is_enabled { "false" } else { "true" })
            .with("opacity", if is_enabled { "1" } else { "0.35" });
        let target = area.cell(position, shape, 0.0);
        svg.with_parent(button, |svg| {
            let face = Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0);
            svg.rect(target, 0.0, hit_area_style());
            svg.rect(target.inset(3.5, 2.5), 6.0, face);
            let (x, y) = target.middle();
            svg.transformed(x, y, 1.0, |svg| svg.path(icon, Style::line(Colour::Text, 1.6)));
        });
    }
}
