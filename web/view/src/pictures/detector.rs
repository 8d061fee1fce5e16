//! The failure detection picture: which nodes monitor which, what each believes about one focused
//! worker, and how quickly and how accurately it is declared dead. For a redundant service, whose
//! spares react to such verdicts, the picture shows its units (machines) and the availability
//! instead.

mod model;
mod timelines; // Timelines of opinions and verdicts, one row per node.
mod traffic;
mod circle;
mod curve;
mod units;
mod captions;
#[cfg(test)]
mod tests;

use super::canvas::keyed_group;
use super::metric_reader::{Metric, MetricReader};
use super::requests::knob::parameter_knob;
use super::{Canvas, Knob, KnobChoice, Picture};
use crate::drawing::{
    GAP, draw_card_background, draw_headline_metric, draw_label, heading_style, small_style,
    text_width,
};
use crate::numbers::{NO_VALUE, format_decimal, format_seconds, format_trimmed};
use crate::text::{Lang, Text, policy_name};
use model::{DetectionMethod, DetectorModel};
use switchyard_api::scenario::model::Model;
use switchyard_api::standby::{Standby, StandbyPolicy};
use switchyard_api::view::AvailabilityMetrics;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: None,
    draw_main_part,
    main_height: super::DEFAULT_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    knob,
    outcome_metrics: outcome,
};

/// Each detector's key, its most important parameter, and preset values for that parameter.
/// Durations are in seconds.
const KEY_PARAMS: [(&str, &str, &[f64]); 5] = [
    ("fixed_timeout", "timeout", &[1.1, 1.3, 1.6, 2.0, 3.0, 5.0]),
    ("phi_accrual", "threshold", &[1.0, 2.0, 4.0, 8.0, 16.0]),
    ("chen", "margin", &[0.1, 0.25, 0.5, 1.0, 2.0]),
    ("swim", "indirect", &[0.0, 1.0, 2.0, 3.0, 5.0]),
    ("gossip", "fail", &[3.0, 5.0, 10.0, 15.0, 20.0]),
];

/// A name, a value and its colour.
type CardMetric = (Text, String, Colour);

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    if let Some(metrics) = canvas.frame.view.metrics.availability() {
        draw_redundancy(svg, canvas, metrics);
    } else if let Some(model) = DetectorModel::from_frame(canvas.frame) {
        draw_detection(svg, canvas, &model);
    }
    canvas.area.height
}

/// Draws only the nodes, without metrics or charts.
fn draw_main_part(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    if canvas.frame.view.metrics.availability().is_some() {
        units::draw(svg, canvas, canvas.area);
    } else if let Some(model) = DetectorModel::from_frame(canvas.frame) {
        circle::draw(svg, canvas, &model, canvas.area);
    }
    canvas.area.height
}

fn draw_detection(svg: &mut SvgBuilder, canvas: &Canvas, model: &DetectorModel) {
    let Some(counts) = canvas.frame.view.metrics.detector() else { return };
    let time = if let Some(time) = counts.measured_time_to_detect() {
        format_seconds(time)
    } else {
        NO_VALUE.to_owned()
    };
    let colour = if counts.false_alarms > 0 { Colour::Bad } else { Colour::Text };
    let metrics = [
        (Text::TimeToDetect, time, Colour::Text),
        (Text::FalseAlarms, counts.false_alarms.to_string(), colour),
        (Text::DetectorMessages, format_trimmed(counts.messages, 1), Colour::Text),
    ];

    let has_heartbeats = model.method == DetectionMethod::Heartbeats;
    let chart = if has_heartbeats { curve::draw } else { timelines::draw_opinions };
    let area = canvas.area;
    let is_tall = canvas.area.height >= 480.0;
    if area.width >= 1_000.0 && is_tall {
        let (left, right) = area.split_left(area.width * 0.46, GAP);
        let right = draw_metrics(svg, canvas, &metrics, right);
        let (upper, lower) = right.split_top(right.height * 0.53, GAP);
        circle::draw(svg, canvas, model, left);
        let [upper, lower] = [upper, lower].map(|area| draw_card_background(svg, area));
        chart(svg, canvas, model, upper);
        return timelines::draw_verdicts(svg, canvas, model, lower);
    }

    let area = draw_metrics(svg, canvas, &metrics, area);
    match (canvas.is_narrow() || is_tall, canvas.is_short()) {
        (true, true) if has_heartbeats => chart(svg, canvas, model, area),
        (true, true) => circle::draw(svg, canvas, model, area),
        (is_stacked, _) => {
            let (first, second) = if is_stacked {
                area.split_top(area.height * 0.55, 6.0)
            } else {
                area.split_left(area.width * 0.46, GAP)
            };
            circle::draw(svg, canvas, model, first);
            let inner = draw_card_background(svg, second);
            chart(svg, canvas, model, inner);
        }
    }
}

fn draw_redundancy(svg: &mut SvgBuilder, canvas: &Canvas, counts: &AvailabilityMetrics) {
    let share = |share: f64| format!("{} %", format_decimal(share * 100.0, 3));
    let formula = counts.formula.map_or(NO_VALUE.to_owned(), share);
    let metrics = [
        (Text::DetectorAvailable, share(counts.measured), Colour::Text),
        (
            Text::DetectorOutages,
            counts.outages.to_string(),
            if counts.outages > 0 { Colour::Bad } else { Colour::Text },
        ),
        (Text::AvailabilityFormula, formula, Colour::MutedText),
    ];

    let area = canvas.area;
    if area.width >= 1_000.0 && area.height >= 480.0 {
        let (upper, lower) = area.split_top(area.height * 0.53, GAP);
        let (left, right) = upper.split_left(area.width * 0.56, 2.0 * GAP);
        let right = draw_metrics(svg, canvas, &metrics, right);
        let [right, lower] = [right, lower].map(|area| draw_card_background(svg, area));
        units::draw(svg, canvas, left);
        units::draw_spare_options(svg, canvas, counts, right);
        return units::draw_history(svg, canvas, lower);
    }

    let area = draw_metrics(svg, canvas, &metrics, area);
    let (first, second) = match (canvas.is_narrow() || area.height >= 400.0, canvas.is_short()) {
        (true, true) => return units::draw(svg, canvas, area),
        (true, false) => area.split_top(area.height * 0.5, GAP),
        (false, _) => area.split_left(area.width * 0.48, GAP),
    };
    units::draw(svg, canvas, first);
    let inner = draw_card_background(svg, second);
    units::draw_history(svg, canvas, inner);
}

/// Draws `metrics` at the top of `area`, as cards or in one line. Returns the area below them.
fn draw_metrics(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    metrics: &[CardMetric; 3],
    area: Area,
) -> Area {
    let has_cards = canvas.area.height >= 480.0 && !canvas.is_narrow();
    let (row, rest) =
        area.split_top(if has_cards { 74.0 } else { 22.0 }, if has_cards { GAP } else { 4.0 });

    let mut x = row.x;
    for (index, (name, value, colour)) in metrics.iter().enumerate() {
        let name = canvas.translate(*name);
        let value_style =
            TextStyle::new(if row.width < 320.0 { 13.0 } else { 16.0 }, *colour).bold();
        keyed_group(svg, &format!("figure-{index}"), (0.0, 0.0), |svg| {
            if has_cards {
                let inner = draw_card_background(svg, row.cell(index, [3, 1], GAP));
                return draw_headline_metric(
                    svg,
                    Area { y: inner.y - 2.0, ..inner },
                    *colour,
                    [name, value, ""],
                );
            }

            let value_x = x + text_width(small_style(), name) + 5.0;
            if value_x + text_width(value_style, value) <= row.right() {
                svg.text(x, row.y + 16.0, small_style(), name);
                svg.text(value_x, row.y + 16.0, value_style, value);
            }
            x = value_x + text_width(value_style, value) + 14.0;
        });
    }
    rest
}

/// Draws a section title and returns the area below it.
fn draw_title(svg: &mut SvgBuilder, area: Area, title: &str) -> Area {
    draw_label(svg, (area.x, area.y + 12.0), heading_style(), area.width, title);
    area.split_top(20.0, 0.0).1
}

/// Returns the knob: the one scenario setting that the user can adjust in this picture.
fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    let Some(redundancy) = &model.redundancy else {
        let policy = model.policies.detector.as_ref()?;
        let (_, key, presets) =
            KEY_PARAMS.iter().find(|(detector, ..)| *detector == policy.key())?;
        return parameter_knob(lang, "detect", policy, key, presets);
    };

    let needed = f64::from(redundancy.needed);
    let count = model.nodes.iter().map(|it| f64::from(it.count)).sum::<f64>();
    if model.nodes.len() == 1 && count >= needed + 2.0 && count < 900.0 && model.script.is_empty() {
        let choice = |spares| {
            KnobChoice::new(
                format_trimmed(spares, 0),
                "nodes.0.count",
                format_trimmed(needed + spares, 0),
            )
        };
        return Some(Knob::numeric(
            lang.translate(Text::DetectorSpares),
            count - needed,
            &[0.0, 1.0, 2.0, 3.0, 4.0],
            choice,
        ));
    }

    if redundancy.zone_mttf.or(redundancy.region_mttf).is_some() && count > 1.0 {
        let presets: Vec<_> =
            (0..5).rev().map(|fewer| count - f64::from(fewer)).filter(|it| *it >= 1.0).collect();
        let choice = |needed| {
            KnobChoice::new(
                format_trimmed(needed, 0),
                "redundancy.needed",
                format_trimmed(needed, 0),
            )
        };
        return Some(Knob::numeric(lang.translate(Text::DetectorNeeded), needed, &presets, choice));
    }

    let current = model.policies.standby.as_ref().map_or("", StandbyPolicy::key);
    Some(Knob::categorical(
        lang.translate(Text::StandbyFamily),
        current,
        &["cold", "warm", "hot", "active_active"],
        |key| {
            let name =
                StandbyPolicy::new(key).map(|policy| policy_name::<Standby>(lang, policy.entry()));
            KnobChoice::new(
                name.unwrap_or(lang.translate(Text::KnobOriginalValue)),
                "policies.standby",
                key,
            )
        },
    ))
}

/// Selects the metrics by which two finished runs are compared, the most relevant first.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    vec![
        metrics.by_key("availability_downtime"),
        metrics.by_key("availability_price"),
        metrics.by_key("detector_time"),
        metrics.by_key("detector_false_alarms"),
        metrics.by_key("detector_messages"),
    ]
}
