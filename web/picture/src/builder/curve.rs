//! The curve of a search: the goal's statistic by the value that was varied, with confidence intervals.

use super::goal::Goal;
use super::system::Variable;
use crate::chart::line::{LineChart, Series};
use crate::numbers::format_seconds;
use crate::parts::small_style;
use crate::text::{Lang, Text};
use switchyard::race::Findings;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// The axis ends at most at so many times the goal; what is higher stands at its top, with an arrow.
const HEADROOM: f64 = 4.0;

/// Draws what is known so far.
pub fn draw_curve(
    pen: &mut SvgBuilder,
    area: Area,
    lang: Lang,
    (goal, variable): (&Goal, &Variable),
    found: &Findings,
) {
    let (Some((low, _)), Some((high, _))) = (found.trials.first(), found.trials.last()) else { return };
    let means = || found.trials.iter().filter_map(|(_, trials)| trials.estimate()).map(|estimate| estimate.mean);
    let top = means().filter(|mean| *mean <= HEADROOM * goal.max).fold(1.6 * goal.max, f64::max) * 1.15;
    let shown = |mean: Option<f64>| mean.filter(|mean| *mean <= top).unwrap_or(f64::NAN);
    let points = found.trials.iter().map(|(at, it)| (f64::from(*at), shown(it.estimate().map(|it| it.mean)))).collect();
    let series = [Series::new("", points, Style::line(Colour::Soft, 1.5))];
    // Neighbours that are too close share no label.
    let step = (f64::from(high - low + 1) * 44.0 / area.width).ceil();
    let mut ticks: Vec<_> = found.trials.iter().map(|(at, _)| (f64::from(*at), at.to_string())).collect();
    ticks.dedup_by(|later, first| later.0 - first.0 < step);
    let title = lang.fill(Text::BuildCurve, &[Goal::name(lang, goal.statistic()), &variable.label(lang)]);
    let y_ticks = vec![(0.0, "0".to_owned()), (top, String::new())];
    let span = (f64::from(*low) - 0.9, f64::from(*high) + 0.5);
    let scale =
        LineChart { title: &title, series: &series, span, x_ticks: &ticks, x_name: "", y_ticks }.draw(pen, area);
    let inner = scale.area;
    let bound = scale.y(goal.max);
    pen.rect(
        Area::new(inner.x, bound, inner.width, inner.bottom() - bound),
        0.0,
        Style::fill(Colour::Good).fill_opacity(0.1),
    );
    pen.line([inner.x, bound, inner.right(), bound], Style::line(Colour::Good, 1.0));
    pen.text(
        inner.x + 4.0,
        (bound + 14.0).min(inner.bottom() - 2.0),
        small_style(),
        &lang.fill(Text::BuildGoalAt, &[&format_seconds(goal.max)]),
    );
    for (value, trials) in &found.trials {
        let x = scale.x(f64::from(*value));
        let estimate = trials.estimate().filter(|it| it.mean <= top);
        let colour = if trials.met as usize == trials.values.len() { Colour::Good } else { Colour::Bad };
        let Some(estimate) = estimate else {
            pen.line([x, inner.y + 16.0, x, inner.y + 2.0], Style::line(colour, 1.5));
            pen.head((x, inner.y + 16.0), (x, inner.y), colour);
            continue;
        };
        let y = scale.y(estimate.mean);
        if let Some([low, high]) = estimate.interval {
            pen.line([x, scale.y(low.max(0.0)), x, scale.y(high.min(top))], Style::line(colour, 1.5));
        }
        if found.fewest == Some(*value) {
            pen.circle(x, y, 8.5, Style::fill(Colour::Panel).edge(colour, 1.5));
        }
        pen.circle(x, y, 4.0, Style::fill(colour));
        if step <= 1.0 {
            // Values that meet the goal stand above its line, where there is room.
            let (at, style) = if y < bound - 14.0 {
                ((x + 9.0, y + 2.0), small_style())
            } else {
                ((x, y.min(bound) - 9.0), small_style().middle())
            };
            pen.haloed(at, style, Colour::Panel, &format_seconds(estimate.mean));
        }
    }
}
