//! Draws the logs of the cluster picture alone, with a row for every control node.

use crate::frame::Frame;
use crate::pictures::{Canvas, draw_logs, logs_height};
use crate::text::{Lang, Text};
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

const MARGIN: f64 = 16.0;

/// Draws the logs for `frame`, a snapshot of the run, and returns their height.
pub fn draw(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    if frame.view.control.is_empty() {
        let style = TextStyle::new(13.0, Colour::MutedText);
        svg.text(MARGIN, 2.0 * MARGIN, style, lang.translate(Text::NoLog));
        return 3.0 * MARGIN;
    }
    let card_width = width - 2.0 * MARGIN;
    let area =
        Area::new(MARGIN, MARGIN, card_width, logs_height(frame.view.control.len(), card_width));
    draw_logs(svg, &Canvas::exact(frame, lang, [width, area.bottom()]), area);
    area.bottom()
}
