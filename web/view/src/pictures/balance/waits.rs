//! Draws the card that compares the run with its ghost: the total wait of all tasks, including those
//! that still wait, and the number of waiting tasks over time.

use super::charts::{draw_decision_history, draw_title_row, latency_summary};
use super::reason::balancer_name;
use super::recent::RecentPicks;
use super::tracks::{GHOST, WAITING, waiting_style};
use crate::chart::Scale;
use crate::drawing::{
    draw_card_background, draw_label, draw_wrapped, heading_style, small_style,
    strip_parenthetical, text_width, title_style,
};
use crate::frame::{Frame, Ghost, Totals};
use crate::numbers::{format_decimal, format_trimmed};
use crate::pictures::Canvas;
use crate::pictures::canvas::{keyed_group, test_group};
use crate::pictures::gantt_helpers::duration_label;
use crate::text::{Lang, Text, policy_name_by_key};
use crate::ticks;
use std::fmt::Write as _;
use switchyard_api::clock::Time;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::Binding;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// The height below which the waits are one line of text.
const CARD_HEIGHT_MIN: f64 = 70.0;
const CHART_HEIGHT_MIN: f64 = 72.0;
const LINE_HEIGHT: f64 = 17.0;
/// The width of one step of the chart, in pixels.
const STEP_WIDTH: f64 = 3.0;

/// Draws as much of the card as fits into `area`.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let ghost = super::yard::drawn_ghost(canvas);
    svg.with_parent(test_group("waits"), |svg| {
        if area.height < CARD_HEIGHT_MIN {
            return draw_line(svg, canvas, ghost, area);
        }

        let inner = draw_card_background(svg, area).inset(0.0, -4.0);
        let rest = match ghost {
            Some(ghost) => draw_comparison(svg, canvas, ghost, inner),
            None => draw_total(svg, canvas, inner),
        };
        if rest.height < CHART_HEIGHT_MIN {
            return;
        }

        // A lone run with a queue at each worker is best explained by where its tasks went.
        let frame = canvas.frame;
        if ghost.is_some() || frame.is_scheduling_sandbox || frame.view.binding == Binding::Late {
            draw_chart(svg, canvas, ghost, rest);
        } else {
            draw_decision_history(svg, canvas, recent, rest);
        }
    });
}

/// Returns the names of the policies in which the run of `frame` and its ghost differ, if they do.
pub fn policy_names(frame: &Frame, ghost: &Ghost, lang: Lang) -> Option<[&'static str; 2]> {
    let views = [&frame.view, &ghost.frame.view];
    let [played, other] = views;
    let names = if played.balance_policy.key != other.balance_policy.key {
        views.map(|view| balancer_name(lang, view.balance_policy.key))
    } else if played.queue_policy.key != other.queue_policy.key {
        views.map(|view| policy_name_by_key::<Queue>(lang, view.queue_policy.key))
    } else if played.binding != other.binding {
        views.map(|view| match view.binding {
            Binding::Late => lang.translate(Text::BalanceKnobLate),
            Binding::Early => lang.translate(Text::BalanceKnobEarly),
        })
    } else {
        return None;
    };
    Some(names.map(strip_parenthetical))
}

/// Returns the names of the run and of its ghost.
pub fn run_names(canvas: &Canvas, ghost: &Ghost) -> [String; 2] {
    match (policy_names(canvas.frame, ghost, canvas.lang), canvas.comparison) {
        (Some(names), _) => names.map(str::to_owned),
        (None, Some(comparison)) => comparison.names.clone(),
        (None, None) => {
            [Text::BalanceThisRun, Text::BalanceGreyRun].map(|it| canvas.translate(it).to_owned())
        }
    }
}

/// Formats a total wait in seconds, so that two of them can be compared at a glance.
pub fn format_total(seconds: f64) -> String {
    match seconds {
        ..0.05 => "0 s".to_owned(),
        ..9.95 => format_decimal(seconds, 1) + " s",
        ..1e6 => format_decimal(seconds, 0) + " s",
        _ => format_decimal(seconds / 3_600.0, 0) + " h",
    }
}

/// Returns the totals of the run of `frame` and of its ghost, without a full stop.
pub fn totals_in_line(frame: &Frame, ghost: &Ghost, lang: Lang) -> String {
    let [played, other] = ghost.compared_seconds(frame).map(format_total);
    let title = lang.translate(comparison_title(frame, ghost));
    lang.translate_with(Text::BalanceTotalsInLine, &[title, &played, &other])
}

fn comparison_title(frame: &Frame, ghost: &Ghost) -> Text {
    if ghost.compares_waits(frame) { Text::BalanceTotalWait } else { Text::BalanceTotalTime }
}

fn draw_line(svg: &mut SvgBuilder, canvas: &Canvas, ghost: Option<&Ghost>, area: Area) {
    let text = match ghost {
        Some(ghost) => totals_in_line(canvas.frame, ghost, canvas.lang),
        None => {
            let total = format_total(Totals::since_start(canvas.frame).waited);
            let label = canvas.translate(Text::BalanceTotalWait);
            canvas.translate_with(Text::LabelAndValue, &[label, &total])
        }
    };
    let style = TextStyle::new(12.0, Colour::Text).bold();
    draw_label(svg, (area.x, area.y + 13.0), style, area.width, &text);
}

/// Draws the total wait of a run without a ghost, and returns the area below.
fn draw_total(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) -> Area {
    let total = format_total(Totals::since_start(canvas.frame).waited);
    let value_style = TextStyle::new(20.0, Colour::Text).bold().right_aligned();
    let title_width = area.width - text_width(value_style, &total) - 8.0;
    let title = canvas.translate(Text::BalanceTotalWaitSoFar);
    draw_label(svg, (area.x, area.y + 18.0), title_style(), title_width, title);
    keyed_group(svg, "total", (0.0, 0.0), |svg| {
        svg.text(area.right(), area.y + 19.0, value_style, &total);
    });

    // The latency in the sandbox includes the way from the clients, and would confuse. A race and a
    // still picture have no control with which to follow the hint.
    let (note, line_count) = if !canvas.frame.is_scheduling_sandbox {
        (latency_summary(canvas), 1.0)
    } else if canvas.other_run.is_none() && canvas.interaction.is_live {
        (canvas.translate(Text::BalanceGhostHint).to_owned(), 2.0)
    } else {
        (String::new(), 0.0)
    };
    let (note_area, rest) = area.split_top(28.0, 0.0).1.split_top(15.0 * line_count, 10.0);
    draw_wrapped(svg, note_area, small_style(), &note);
    rest
}

/// Draws the totals of the run and its ghost as two bars, and returns the area below.
fn draw_comparison(svg: &mut SvgBuilder, canvas: &Canvas, ghost: &Ghost, area: Area) -> Area {
    let note =
        if ghost.changed_at.is_some() { Text::BalanceSinceSwitch } else { Text::BalanceSameTasks };
    let title = canvas.translate(comparison_title(canvas.frame, ghost));
    let mut rest = draw_title_row(svg, area, title_style(), title, canvas.translate(note));

    let totals = ghost.compared_seconds(canvas.frame);
    let longest = totals[0].max(totals[1]).max(1e-3);
    let row_height = (rest.height / 2.0).min(30.0);
    for (index, name) in run_names(canvas, ghost).iter().enumerate() {
        let (key, colour, text_colour) =
            [("total", WAITING, Colour::Text), ("ghost-total", GHOST, Colour::MutedText)][index];
        let value = format_total(totals[index]);
        let value_style = TextStyle::new(16.0, text_colour).bold().right_aligned();
        let name_width = rest.width - text_width(value_style, &value) - 8.0;

        let y = rest.y + row_height - 13.0;
        draw_label(svg, (rest.x, y), TextStyle::new(13.0, text_colour), name_width, name);
        keyed_group(svg, key, (0.0, 0.0), |svg| {
            svg.text(rest.right(), y + 1.0, value_style, &value)
        });
        let width = (rest.width * totals[index] / longest).max(2.0).round();
        svg.rect([rest.x, y + 5.0, width, 6.0], 3.0, Style::fill(colour));
        rest = rest.split_top(row_height, 0.0).1;
    }

    for line in comparison_lines(canvas, ghost) {
        if rest.height >= LINE_HEIGHT {
            draw_label(svg, (rest.x, rest.y + 15.0), small_style(), rest.width, &line);
            rest = rest.split_top(LINE_HEIGHT, 0.0).1;
        }
    }
    rest.split_top(8.0, 0.0).1
}

/// Returns what the total hides: failed requests or else the longest wait, and the results of the
/// whole runs. The number of lines stays the same when those results become known.
fn comparison_lines(canvas: &Canvas, ghost: &Ghost) -> Vec<String> {
    let totals = ghost.totals(canvas.frame);
    let against =
        |text, [played, other]: [String; 2]| canvas.translate_with(text, &[&played, &other]);
    let mut lines = Vec::new();
    if totals.iter().any(|totals| totals.failed > 0) {
        lines.push(against(Text::BalanceFailedAgainst, totals.map(|it| it.failed.to_string())));
    } else {
        let longest = [canvas.frame, &ghost.frame]
            .map(|frame| format_total(frame.world().longest_queueing_time().as_secs_f64()));
        lines.push(against(Text::BalanceLongestAgainst, longest));
    }

    if let Some(comparison) = canvas.comparison {
        let [played, other] = &comparison.results;
        lines.push(played.clone());
        if other.is_empty() {
            lines.push(String::new());
        } else {
            lines.push(canvas.translate_with(Text::BalanceGreyResult, &[other]));
        }
    }
    lines
}

/// Draws the number of waiting tasks over time. The area under each curve is its total wait.
fn draw_chart(svg: &mut SvgBuilder, canvas: &Canvas, ghost: Option<&Ghost>, area: Area) {
    let view = &canvas.frame.view;
    let end = if view.over {
        view.now.max(Time(1))
    } else {
        ticks::doubling_end(view.now).min(view.until)
    };
    let plot = Area::new(area.x, area.y + 21.0, area.width, area.height - 21.0 - 17.0);
    let mut scale = Scale::new(plot, (Time::ZERO, end));

    let played = steps(canvas.frame, scale);
    let other = ghost.map_or(Vec::new(), |ghost| steps(&ghost.frame, scale));
    let top = ticks::axis_max(played.iter().chain(&other).copied().fold(4.0, f64::max));
    scale.range = (0.0, top);

    let note = canvas.translate_with(Text::BalanceChartTop, &[&format_trimmed(top, 0)]);
    draw_title_row(svg, area, heading_style(), canvas.translate(Text::BalanceWaiting), &note);
    svg.line([plot.x, plot.y, plot.right(), plot.y], Style::line(Colour::Line, 1.0));
    svg.line(
        [plot.x, plot.bottom(), plot.right(), plot.bottom()],
        Style::line(Colour::StrongLine, 1.0),
    );
    let y = plot.bottom() + 14.0;
    let label_style = TextStyle::new(11.0, Colour::MutedText);
    svg.text(plot.x, y, label_style, "0 s");
    svg.text(plot.right(), y, label_style.right_aligned(), &duration_label(end.since(Time::ZERO)));

    svg.path(&area_path(&other, scale), Style::fill(GHOST).fill_opacity(0.45));
    svg.path(&area_path(&played, scale), waiting_style(WAITING, 0.5));
    if let Some(at) = ghost.and_then(|ghost| ghost.changed_at) {
        scale.draw_vertical_line(svg, at, Style::line(Colour::Accent, 1.5).dash("3 4"));
        let text = canvas.translate(Text::BalanceSwitched);
        let style = TextStyle::new(11.0, Colour::Accent).bold().centred();
        let margin = text_width(style, text) / 2.0;
        let x = scale.x(at).min(plot.right() - margin - 62.0).max(plot.x + margin + 24.0);
        if plot.width >= 2.0 * margin + 86.0 {
            svg.text(x, y, style, text);
        }
    }
}

/// Returns the mean number of waiting tasks in each step of the chart, up to the frame's time.
fn steps(frame: &Frame, scale: Scale) -> Vec<f64> {
    let (width, means) = frame.world().queueing_series();
    let step_count = (scale.area.width / STEP_WIDTH).max(1.0);
    let buckets_per_step = scale.span.1.0 as f64 / step_count / width.0 as f64;

    let mut steps = Vec::new();
    for step in 0..step_count as usize {
        let first = (step as f64 * buckets_per_step) as usize;
        if first >= means.len() {
            break;
        }
        let end = (((step + 1) as f64 * buckets_per_step) as usize).clamp(first + 1, means.len());
        let sum: f32 = means[first..end].iter().sum();
        steps.push(f64::from(sum) / (end - first) as f64);
    }
    steps
}

/// Returns the outline of the area under `steps`, in whole pixels.
fn area_path(steps: &[f64], scale: Scale) -> String {
    if steps.is_empty() {
        return String::new();
    }
    let plot = scale.area;
    let mut path = format!("M{} {}", svg_number(plot.x), svg_number(plot.bottom()));
    let mut previous_height = 0;
    let mut run_width = 0;
    for value in steps {
        let height = (plot.bottom() - scale.y(*value) + 0.5) as i32;
        if height != previous_height {
            let _ = write!(path, "h{run_width}v{}", previous_height - height);
            previous_height = height;
            run_width = 0;
        }
        run_width += STEP_WIDTH as i32;
    }
    let _ = write!(path, "h{run_width}v{previous_height}z");
    path
}
