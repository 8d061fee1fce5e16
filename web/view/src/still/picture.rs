//! Places a [`Picture`] in a static figure.

use super::{FigureKind, FigureOptions};
use crate::frame::Frame;
use crate::pictures::{Canvas, ClickAction, Picture, draw_raced};
use switchyard_diagram::svg::{Area, Element, SvgBuilder, svg_number};

const MARGIN: f64 = 20.0;
/// The smallest height at which a whole picture is laid out.
pub const HEIGHT_MIN: f64 = 460.0;
/// The height of a picture's main part: the smallest at which it gets the desktop layout.
const MAIN_HEIGHT: f64 = 340.0;

/// The relation of a picture to a story or a race.
#[derive(Clone, Copy, Default)]
pub struct Emphasis<'a> {
    /// The part at which a story's step points.
    pub pointed: Option<ClickAction>,
    /// The lane of a race whose scales the picture shares.
    pub rival: Option<&'a Frame>,
}

/// Draws `picture` within margins and returns the y of its bottom edge.
pub fn draw(
    svg: &mut SvgBuilder,
    picture: Picture,
    frame: &Frame,
    request: &FigureOptions,
    width: f64,
    emphasis: Emphasis,
) -> f64 {
    let is_ring = request.kind == FigureKind::Stage && request.hidden.leaves_only_ring();
    let is_raced_topic = emphasis.rival.is_some() && request.kind == FigureKind::TopicPicture;
    let canvas_height = if request.main_only || is_ring || is_raced_topic {
        MAIN_HEIGHT
    } else {
        (width * 0.42).max(HEIGHT_MIN)
    };
    let mut canvas = Canvas::new(frame, request.lang, [width - 2.0 * MARGIN, canvas_height]);
    canvas.interaction.hidden = request.hidden;
    canvas.interaction.selected = emphasis.pointed;
    canvas.other_run = emphasis.rival;

    let picture = picture.main_only_if(request.main_only);
    let mut height = if request.main_only { 0.0 } else { canvas_height };
    svg.transformed(MARGIN, MARGIN, 1.0, |svg| {
        height = height.max(match emphasis.rival {
            Some(_) => draw_raced(svg, picture, &canvas),
            None => (picture.draw)(svg, &canvas),
        });
    });
    MARGIN + height
}

/// Draws `picture` on `canvas`, scaled to fit `area` and centred horizontally.
pub fn draw_fitted(svg: &mut SvgBuilder, picture: Picture, canvas: &Canvas, area: Area) {
    let first = svg.element_count();
    let height = (picture.draw)(svg, canvas).max(canvas.area.height);
    let scale = (area.width / canvas.area.width).min(area.height / height);
    let left = area.x + (area.width - scale * canvas.area.width) / 2.0;
    let [x, y, scale] = [left, area.y, scale].map(svg_number);
    let transform = format!("translate({x} {y}) scale({scale})");
    svg.group_from(first, Element::new("g").with("transform", transform));
}
