//! Draws a system of tiers: a headline that names the cause of any trouble, the diagram of the
//! tiers, and a chart of the whole run. The page also shows these parts separately, together with
//! the waterfall of one request.

mod marks;
mod diagram;
mod over_time;
mod waterfall;
mod captions;
mod knob;
#[cfg(test)]
mod tests;

pub use captions::{headline_text, run_summary};
pub use diagram::SystemDiagram;
pub use over_time::TimeChart;
pub use waterfall::{Phase, Waterfall};

use super::{Canvas, Picture};
use crate::drawing::{GAP, draw_card_background};
use switchyard::diagnosis::Diagnosis;
use switchyard_diagram::svg::{Area, Colour, Font, SvgBuilder, TextStyle};

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: None,
    draw_main_part: |svg, canvas| draw_diagram(svg, canvas, 0.0, canvas.area.height),
    main_height: super::SINGLE_ROW_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    knob: knob::knob,
    outcome_metrics: super::requests::outcome,
};

/// The smallest height of the chart's card. A lower chart is left out.
const CHART_HEIGHT_MIN: f64 = 96.0;

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let area = canvas.area;
    let Some(system) = canvas.frame.system() else { return area.height };
    if canvas.is_short() {
        return draw_diagram(svg, canvas, 0.0, area.height);
    }
    let top = draw_headline(svg, canvas, &system.diagnosis);
    let bottom = draw_diagram(svg, canvas, top, area.height - top - GAP - CHART_HEIGHT_MIN);
    let card = Area { y: bottom + GAP, height: area.height - bottom - GAP, ..area };
    if card.height >= CHART_HEIGHT_MIN {
        let inner = draw_card_background(svg, card).inset(0.0, -8.0);
        TimeChart::new(system, canvas.lang).with_goal_summary().draw(svg, inner);
    }
    bottom.max(area.height)
}

/// Draws the diagram below `top`, and returns the y of its bottom edge.
fn draw_diagram(svg: &mut SvgBuilder, canvas: &Canvas, top: f64, max_height: f64) -> f64 {
    let Some(diagram) = SystemDiagram::new(canvas, max_height, false) else { return top };
    svg.transformed(0.0, top, 1.0, |svg| diagram.draw(svg, canvas));
    top + diagram.size()[1]
}

/// Draws the headline and its chain. The returned height does not depend on the words, so that the
/// diagram stands still in an animation.
fn draw_headline(svg: &mut SvgBuilder, canvas: &Canvas, diagnosis: &Diagnosis) -> f64 {
    let width = canvas.area.width;
    let (size, line_count) = match width {
        900.0.. => (18.0, 2),
        _ => (15.0, 3),
    };
    let headline = Font::bold(size).wrap(headline_text(diagnosis, canvas.lang), width, line_count);
    let title_style = TextStyle::new(size, Colour::Text).bold();
    let mut lines: Vec<_> = headline.into_iter().map(|line| (line, title_style)).collect();
    if lines.len() < line_count && !canvas.is_narrow() {
        let chain = captions::chain(diagnosis, canvas.lang);
        let wrapped = Font::plain(13.0).wrap(&chain, width, line_count - lines.len());
        lines.extend(wrapped.into_iter().map(|line| (line, TextStyle::new(13.0, Colour::Text))));
    }
    let line_height = size + 4.0;
    for (index, (line, style)) in lines.iter().enumerate() {
        svg.text(0.0, size + line_height * index as f64, *style, line);
    }
    line_height * line_count as f64 + 8.0
}
