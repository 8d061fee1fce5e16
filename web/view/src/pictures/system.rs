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
use crate::drawing::{GAP, draw_card_background, draw_label, text_width};
use switchyard_api::diagnosis::Diagnosis;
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
/// The height of a line of the headline or its chain.
const LINE_HEIGHT: f64 = 21.0;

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
        1100.0.. => (18.0, 2),
        _ => (16.0, 3),
    };
    let headline = Font::bold(size).wrap(headline_text(diagnosis, canvas.lang), width, line_count);
    for (index, line) in headline.iter().enumerate() {
        svg.text(
            0.0,
            size + LINE_HEIGHT * index as f64,
            TextStyle::new(size, Colour::Text).bold(),
            line,
        );
    }
    let area = Area::new(0.0, 0.0, width, LINE_HEIGHT * line_count as f64);
    if !canvas.is_narrow() {
        draw_chain(
            svg,
            canvas,
            diagnosis,
            area.split_top(LINE_HEIGHT * headline.len() as f64, 0.0).1,
        );
    }
    area.height + 8.0
}

/// Draws as many of the steps from the cause to the symptom as fit in `area`.
fn draw_chain(svg: &mut SvgBuilder, canvas: &Canvas, diagnosis: &Diagnosis, area: Area) {
    let plain = TextStyle::new(13.0, Colour::Text);
    let steps = diagnosis.chain.iter().map(|step| {
        (step.number.zip(Some(step.role)), plain, format!("{} →", step.text.get(canvas.lang)))
    });
    let red = TextStyle::new(13.0, Colour::Bad).bold();
    let symptom = diagnosis.symptom.as_ref().map(|it| (None, red, it.get(canvas.lang).to_owned()));
    let mut x = 0.0;
    let mut y = area.y + 18.0;
    for (number, style, text) in steps.chain(symptom) {
        let indent = if number.is_some() { 23.0 } else { 0.0 };
        let width = indent + text_width(style, &text);
        if x > 0.0 && x + width > area.width {
            x = 0.0;
            y += LINE_HEIGHT;
        }
        if y > area.bottom() {
            return;
        }
        if let Some((number, role)) = number {
            marks::draw_step_number(svg, (x + 9.0, y - 4.5), marks::role_colour(role), number);
        }
        draw_label(svg, (x + indent, y), style, area.width - indent, &text);
        x += width + 6.0;
    }
}
