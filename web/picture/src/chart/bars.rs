//! The bars of a Gantt chart, and their captions.

use super::Scale;
use crate::parts::centred_label;
use std::fmt::Write as _;
use switchyard::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, number};

/// The part of a lane between two times.
pub fn bar_area(scale: Scale, lane: Area, (from, to): (Time, Time)) -> Area {
    let x = scale.x(from);
    Area { x, width: scale.x(to) - x, ..lane }
}

/// Draws bars. Those too thin for a label become one path for each style, so that thousands cost few elements.
#[derive(Default)]
pub struct Bars(Vec<(Style, String)>);

impl Bars {
    pub fn add(&mut self, pen: &mut SvgBuilder, area: Area, style: Style) {
        if area.width >= 8.0 {
            return pen.rect(area.inset(0.6, 0.0), (area.height / 4.0).min(3.0), style);
        }
        let index = self.0.iter().position(|(own, _)| *own == style).unwrap_or_else(|| {
            self.0.push((style, String::new()));
            self.0.len() - 1
        });
        let wide = if area.width > 3.0 { area.width - 0.8 } else { area.width };
        let [x, y, wide, high] = [area.x, area.y, wide, area.height].map(number);
        let _ = write!(self.0[index].1, "M{x} {y}h{wide}v{high}H{x}z");
    }

    pub fn finish(self, pen: &mut SvgBuilder) {
        self.0.iter().for_each(|(style, data)| pen.path(data, *style));
    }
}

/// The first of the texts that fits on a bar, in the largest size that its height allows.
pub fn caption_bar(pen: &mut SvgBuilder, area: Area, colour: Colour, texts: &[&str]) {
    centred_label(pen, area, TextStyle::new((area.height - 3.0).clamp(11.0, 14.0), colour).bold(), texts);
}
