//! Plots the result of a search for the fewest replicas or workers that meet a latency goal: the
//! goal's statistic against the varied value, with confidence intervals.

use super::goal::LatencyGoal;
use super::system::CapacityVariable;
use crate::chart::line::{LineChart, Series};
use crate::drawing::small_style;
use crate::numbers::format_seconds;
use crate::text::{Lang, Text};
use switchyard_api::race::MinimumSearchResults;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// The largest multiple of the goal for which the y axis is extended. A value beyond the axis is
/// drawn as an arrow at the top.
const HEADROOM: f64 = 4.0;

/// Draws the trials that the search has completed so far.
pub fn draw_capacity_curve(
    svg: &mut SvgBuilder,
    area: Area,
    lang: Lang,
    (goal, variable): (&LatencyGoal, &CapacityVariable),
    findings: &MinimumSearchResults,
) {
    let (Some((low, _)), Some((high, _))) = (findings.trials.first(), findings.trials.last())
    else {
        return;
    };

    let means = findings.trials.iter().filter_map(|(_, trials)| Some(trials.estimate()?.mean));
    // The axis covers at least 1.6 times the goal, and has a margin of 15 % on top.
    let y_max =
        means.filter(|mean| *mean <= HEADROOM * goal.max).fold(1.6 * goal.max, f64::max) * 1.15;
    let plotted_value = |mean: Option<f64>| mean.filter(|mean| *mean <= y_max).unwrap_or(f64::NAN);
    let points = findings
        .trials
        .iter()
        .map(|(value, trials)| {
            (f64::from(*value), plotted_value(trials.estimate().map(|estimate| estimate.mean)))
        })
        .collect();
    let series = [Series::new("", points, Style::line(Colour::MutedText, 1.5))];

    // Drop tick labels that are within about 44 px of the previous one.
    let step = (f64::from(high - low + 1) * 44.0 / area.width).ceil();
    let mut ticks: Vec<_> =
        findings.trials.iter().map(|(value, _)| (f64::from(*value), value.to_string())).collect();
    ticks.dedup_by(|(later, _), (previous, _)| *later - *previous < step);

    let title = lang.translate_with(
        Text::BuildCurveTitle,
        &[LatencyGoal::statistic_name(lang, goal.statistic()), &variable.label(lang)],
    );
    let y_ticks = vec![(0.0, "0".to_owned()), (y_max, String::new())];
    let span = (f64::from(*low) - 0.9, f64::from(*high) + 0.5);
    let scale =
        LineChart { title: &title, series: &series, span, x_ticks: &ticks, x_name: "", y_ticks }
            .draw(svg, area);

    let plot_area = scale.area;
    let goal_y = scale.y(goal.max);
    svg.rect(
        Area::new(plot_area.x, goal_y, plot_area.width, plot_area.bottom() - goal_y),
        0.0,
        Style::fill(Colour::Good).fill_opacity(0.1),
    );
    svg.line([plot_area.x, goal_y, plot_area.right(), goal_y], Style::line(Colour::Good, 1.0));
    svg.text(
        plot_area.x + 4.0,
        (goal_y + 14.0).min(plot_area.bottom() - 2.0),
        small_style(),
        &lang.translate_with(Text::BuildGoalAt, &[&format_seconds(goal.max)]),
    );

    for (value, trials) in &findings.trials {
        let x = scale.x(f64::from(*value));
        let estimate = trials.estimate().filter(|estimate| estimate.mean <= y_max);
        // `met` counts the trials (one per seed) that met the goal.
        let colour =
            if trials.met as usize == trials.values.len() { Colour::Good } else { Colour::Bad };
        let Some(estimate) = estimate else {
            svg.line([x, plot_area.y + 16.0, x, plot_area.y + 2.0], Style::line(colour, 1.5));
            svg.arrowhead((x, plot_area.y + 16.0), (x, plot_area.y), colour);
            continue;
        };

        let y = scale.y(estimate.mean);
        if let Some([low, high]) = estimate.interval {
            svg.line(
                [x, scale.y(low.max(0.0)), x, scale.y(high.min(y_max))],
                Style::line(colour, 1.5),
            );
        }
        if findings.fewest == Some(*value) {
            svg.circle(x, y, 8.5, Style::fill(Colour::Panel).with_outline(colour, 1.5));
        }
        svg.circle(x, y, 4.0, Style::fill(colour));

        if step <= 1.0 {
            // Labels of values that meet the goal go above the goal line, where there is space.
            let (position, style) = if y < goal_y - 14.0 {
                ((x + 9.0, y + 2.0), small_style())
            } else {
                ((x, y.min(goal_y) - 9.0), small_style().centred())
            };
            svg.haloed_text(position, style, Colour::Panel, &format_seconds(estimate.mean));
        }
    }
}
