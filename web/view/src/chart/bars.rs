//! The bars of a Gantt chart, and their captions.

use super::Scale;
use crate::drawing::draw_centred_label;
use std::fmt::Write as _;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// Returns the part of `row` between two times.
pub fn bar_area(scale: Scale, row: Area, (from, to): (Time, Time)) -> Area {
    let x = scale.x(from);
    Area { x, width: scale.x(to) - x, ..row }
}

/// A renderer for bars. Bars too thin for a label are merged into one path per style, so that
/// thousands of them need few SVG elements.
#[derive(Default)]
pub struct BarRenderer(Vec<(Style, String)>);

impl BarRenderer {
    pub fn add(&mut self, svg: &mut SvgBuilder, area: Area, style: Style) {
        if area.width >= 8.0 {
            return svg.rect(area.inset(0.6, 0.0), (area.height / 4.0).min(3.0), style);
        }
        let index =
            self.0.iter().position(|(existing, _)| *existing == style).unwrap_or_else(|| {
                self.0.push((style, String::new()));
                self.0.len() - 1
            });
        let width = if area.width > 3.0 { area.width - 0.8 } else { area.width };
        let [x, y, width, height] = [area.x, area.y, width, area.height].map(svg_number);
        let (_, path_data) = &mut self.0[index];
        let _ = write!(path_data, "M{x} {y}h{width}v{height}H{x}z");
    }

    pub fn finish(self, svg: &mut SvgBuilder) {
        for (style, data) in &self.0 {
            svg.path(data, *style);
        }
    }
}

/// Draws the first of `texts` that fits on the bar, in the largest font that the bar's height
/// allows.
pub fn caption_bar(svg: &mut SvgBuilder, area: Area, colour: Colour, texts: &[&str]) {
    draw_centred_label(
        svg,
        area,
        TextStyle::new((area.height - 3.0).clamp(11.0, 14.0), colour).bold(),
        texts,
    );
}
