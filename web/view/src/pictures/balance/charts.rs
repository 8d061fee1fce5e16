//! The charts of the load balancing picture: the latency histogram, and the history of decisions or
//! of the central queue.

use super::columns::visible_workers;
use super::reason::{bandit_arm_names, bandit_arm_of};
use super::recent::{PICKS_MAX, Pick, RecentPicks};
use crate::chart::Scale;
use crate::drawing::{draw_label, heading_style, name_style, small_style, text_width};
use crate::frame::Frame;
use crate::numbers::{format_percent, format_seconds};
use crate::pictures::canvas::{baseline_style, keyed_group};
use crate::pictures::{Canvas, recent_events, waiting_chart};
use crate::text::Text;
use crate::timeline::PICKED_WORKERS_MAX;
use std::fmt::Write as _;
use switchyard_api::balance::Balance;
use switchyard_api::clock::Time;
use switchyard_api::policy::Family as _;
use switchyard_api::scenario::{Binding, Input, Step};
use switchyard_api::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// The maximum number of histogram bars. The simulator has two buckets per doubling of the latency.
const BARS_MAX: f64 = 24.0;
/// The minimum number of histogram bars.
const BARS_MIN: f64 = 10.0;

/// Returns whether one of the run's self-healing rules is a canary rollout.
pub fn has_canary(frame: &Frame) -> bool {
    frame
        .view
        .metrics
        .resilience
        .as_ref()
        .is_some_and(|it| it.policies.heal.0.iter().any(|rule| rule.key() == "canary"))
}

/// Draws the mean and the 99th percentile of the latency in one line.
pub fn draw_latency_summary(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    if canvas.frame.view.metrics.all.tasks > 0 {
        let [mean, tail] = latency_labels(canvas);
        let text = format!(
            "{}: {mean}{}{tail}",
            canvas.translate(Text::BalanceLatency),
            canvas.translate(Text::ListComma)
        );
        draw_label(
            svg,
            (area.x, area.y + 12.0),
            TextStyle::new(12.0, Colour::Text).bold(),
            area.width,
            &text,
        );
    }
}

fn latency_labels(canvas: &Canvas) -> [String; 2] {
    let stat = canvas.frame.view.metrics.all.turnaround;
    [(Text::BalanceMean, stat.mean), (Text::BalanceTail, stat.p99)]
        .map(|(text, it)| canvas.translate_with(text, &[&format_seconds(it)]))
}

/// Draws a title, and a note at the right if it fits. Returns the area below.
pub fn draw_title_row(
    svg: &mut SvgBuilder,
    area: Area,
    style: TextStyle,
    title: &str,
    note: &str,
) -> Area {
    draw_label(svg, (area.x, area.y + 12.0), style, area.width, title);
    if text_width(style, title) + text_width(small_style(), note) + 8.0 <= area.width {
        svg.text(area.right(), area.y + 12.0, small_style().right_aligned(), note);
    }
    area.split_top(20.0, 0.0).1
}

/// Draws the histogram of the latencies so far, and the outline of the other run's over the same
/// period. The first bar includes all shorter latencies.
pub fn draw_latency_histogram(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let text =
        canvas.other_run.map_or(Text::BalanceLatencyNote, |_| Text::BalanceLatencyWithBaseline);
    let metrics = &canvas.frame.view.metrics;
    let note = canvas.translate_with(text, &[&metrics.all.tasks.to_string()]);
    let area =
        draw_title_row(svg, area, name_style(), canvas.translate(Text::BalanceLatency), &note);

    let bars = &metrics.series.latency.bars;
    let bucket = |seconds: f64| 2.0 * libm::log2((seconds * 1e6).max(1.0));
    let (Some(&(first_upper_bound, _)), Some(&(last_upper_bound, _))) = (bars.first(), bars.last())
    else {
        return draw_label(
            svg,
            (area.x, area.y + 16.0),
            small_style(),
            area.width,
            canvas.translate(Text::BalanceNoneDone),
        );
    };

    let baseline = canvas.other_run.map_or(&[][..], |it| &it.view.metrics.series.latency.bars);
    let end_bucket = bucket(
        baseline
            .last()
            .map_or(last_upper_bound, |&(upper_bound, _)| upper_bound.max(last_upper_bound)),
    )
    .round()
        + 1.0;
    let lowest = baseline.first().map_or(first_upper_bound, |bar| bar.0.min(first_upper_bound));
    let first_bucket =
        (bucket(lowest).round() - 1.0).clamp(end_bucket - BARS_MAX, end_bucket - BARS_MIN);

    // Use fractions rather than counts, because the runs may finish different numbers of tasks.
    let [shares, baseline] = [bars, baseline].map(|bars: &[_]| {
        let mut shares = vec![0.0; (end_bucket - first_bucket) as usize];
        let total = bars.iter().map(|&(_, count)| f64::from(count)).sum::<f64>();
        for (upper_bound, count) in bars {
            let index = (bucket(*upper_bound).round() - first_bucket - 1.0) as usize;
            shares[index] += f64::from(*count) / total;
        }
        shares
    });

    let chart = area.split_top(35.0, 0.0).1;
    let max_share = shares.iter().chain(&baseline).copied().fold(0.0, f64::max);
    let chart = Area { height: (chart.height - 16.0).max(1.0), ..chart };
    let x = |seconds: f64| {
        chart.x + chart.width * ((bucket(seconds) - first_bucket) / (end_bucket - first_bucket))
    };

    let mut outline = format!("M{} {}", svg_number(chart.x), svg_number(chart.bottom()));
    for (index, (share, baseline_share)) in shares.iter().zip(&baseline).enumerate() {
        let cell = chart.cell(index, [shares.len(), 1], 1.5);
        let _ = write!(
            outline,
            "V{}H{}",
            svg_number(cell.bottom() - cell.height * baseline_share / max_share),
            svg_number(cell.right())
        );
        if *share > 0.0 {
            svg.rect(
                cell.split_top(cell.height * (1.0 - share / max_share) - 1.0, 0.0).1,
                1.0,
                Style::fill(Colour::Indigo),
            );
        }
    }
    if canvas.other_run.is_some() {
        svg.path(&outline, baseline_style());
    }

    svg.line(
        [chart.x, chart.bottom(), chart.right(), chart.bottom()],
        Style::line(Colour::StrongLine, 1.0),
    );
    let is_wide = chart.width / (end_bucket - first_bucket) >= 17.0;
    let minor_ticks: &[f64] = if is_wide { &[3e-3, 0.03, 0.3, 3.0, 30.0] } else { &[] };
    for &tick in [1e-4, 1e-3, 0.01, 0.1, 1.0, 10.0, 600.0, 36_000.0].iter().chain(minor_ticks) {
        let text = format_seconds(tick);
        if (x(tick) - chart.middle().0).abs() + text_width(small_style(), &text) / 2.0
            < chart.width / 2.0 + 6.0
        {
            svg.text(
                x(tick),
                chart.bottom() + 15.0,
                TextStyle::new(11.0, Colour::MutedText).centred(),
                &text,
            );
        }
    }

    let stat = metrics.all.turnaround;
    let [mean, tail] = latency_labels(canvas);
    for (key, value, text, colour, y) in [
        ("tail", stat.p99, tail, Colour::Orange, 12.0),
        ("mean", stat.mean, mean, Colour::Text, 28.0),
    ] {
        let marker_x = x(value).clamp(chart.x, chart.right());
        let style = TextStyle::new(13.0, colour).bold();
        svg.line([marker_x, area.y + y - 10.0, marker_x, chart.bottom()], Style::line(colour, 1.5));
        let width = text_width(style, &text);
        let left = if marker_x - 5.0 - width >= chart.x {
            marker_x - 5.0 - width
        } else {
            (marker_x + 5.0).min(chart.right() - width)
        };
        keyed_group(svg, key, (0.0, 0.0), |svg| {
            svg.haloed_text((left, area.y + y), style, Colour::Panel, &text)
        });
    }
}

/// Draws the balancer's recent picks of a worker or the history of the waiting tasks, which says
/// more about a central queue and about two runs with a slow worker.
pub fn draw_decision_history(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    recent: &RecentPicks,
    area: Area,
) {
    let frame = canvas.frame;
    let has_slow_worker = canvas.other_run.is_some()
        && matches!(frame.session().model().script()[..], [Step { input: Input::Slow(_), .. }, ..]);
    if frame.view.binding == Binding::Late || has_slow_worker {
        let scale = waiting_chart::draw_chart(svg, canvas, Text::BalanceWaiting, area);
        scale.draw_vertical_line(svg, frame.view.now, Style::line(Colour::Accent, 1.5));
        return;
    }

    let arms = bandit_arm_names(frame, canvas.lang);
    let workers = visible_workers(frame, ((area.height - 20.0) / 7.0) as usize, |_| false);
    // The latest picks may be long after the fault or the change that a finished run was about.
    let is_subject_past = !frame.timeline.marks().is_empty()
        && recent.count(|pick| pick.has_failed || pick.previous_node.is_some()) == 0;
    if frame.view.over && is_subject_past && frame.view.workers.len() <= PICKED_WORKERS_MAX {
        return draw_all_picks(svg, canvas, &workers, area);
    }

    let (title, names) = if arms.is_empty() {
        (Text::BalanceRecentPicks, workers.iter().map(|worker| worker.name.as_str()).collect())
    } else {
        (Text::BalanceRecentBanditArms, arms.clone())
    };
    let row_of = |pick: &Pick| {
        if arms.is_empty() {
            workers.iter().position(|worker| worker.id == pick.node)
        } else {
            bandit_arm_of(frame, pick)
        }
    };

    let is_canary_run = has_canary(frame);
    let is_other_policy = |index: usize| {
        Balance::entry_at(index).is_some_and(|it| it.key != frame.view.balance_policy.key)
    };
    let is_highlighted = |pick: &Pick| {
        if is_canary_run {
            pick.balancer.is_some_and(is_other_policy)
        } else {
            pick.previous_node.is_some()
        }
    };
    let note = if recent.count(|pick| pick.has_failed) > 0 {
        canvas.translate(Text::BalanceFailed)
    } else if recent.count(is_highlighted) == 0 {
        ""
    } else {
        canvas.translate(if is_canary_run {
            Text::BalanceCanaryLegend
        } else {
            Text::BalanceMovedTaskLegend
        })
    };
    let area = draw_title_row(svg, area, heading_style(), canvas.translate(title), note);

    let rows: Vec<_> = recent.picks.iter().map(row_of).collect();
    let share = |row| {
        rows.iter().filter(|pick_row| **pick_row == Some(row)).count() as f64
            / rows.len().max(1) as f64
    };
    let (track, row_height) = draw_history_rows(svg, canvas, area, &names, &share);
    let pitch = track.width / PICKS_MAX as f64;
    for (age, (pick, row)) in recent.picks.iter().zip(rows).enumerate() {
        let Some(row) = row else { continue };
        let x = track.right() - pitch * (age as f64 + 0.5);
        let y = track.y + row_height * (row as f64 + 0.5);
        let cross_style = Style::line(Colour::Bad, 1.5);
        let mark_height = (row_height * 0.5).clamp(5.0, 16.0);
        if pick.has_failed {
            svg.line([x - 3.5, y - 4.0, x + 3.5, y + 4.0], cross_style);
            svg.line([x - 3.5, y + 4.0, x + 3.5, y - 4.0], cross_style);
        } else if is_highlighted(pick) {
            svg.rect(
                Area::centred_at((x, y), pitch + 0.5, mark_height * 1.8),
                1.0,
                Style::fill(Colour::Orange),
            );
        } else {
            svg.rect(
                Area::centred_at((x, y), pitch * 0.85, mark_height),
                1.0,
                Style::fill(Colour::for_class(pick.class.0)),
            );
        }
    }
}

/// Draws a row for each worker with the tasks that it got in each part of the run, and its faults.
fn draw_all_picks(svg: &mut SvgBuilder, canvas: &Canvas, workers: &[&WorkerView], area: Area) {
    let frame = canvas.frame;
    let row_of = |node| workers.iter().position(|worker| worker.id == node);
    let picks = |worker: &WorkerView| frame.timeline.picks(worker.id);
    let count = |worker: &WorkerView| f64::from(picks(worker).iter().sum::<u32>());
    let total = frame.view.workers.iter().map(count).sum::<f64>().max(1.0);

    let faults = recent_events::faults(frame);
    let has_faults = faults.iter().any(|fault| fault.node.is_some());
    let mut marks = frame.timeline.marks().iter();
    let canary_start = marks.find(|mark| mark.label == Text::MarkCanary).map(|mark| mark.at);
    let note = match canary_start {
        Some(_) => canvas.translate(Text::BalanceCanaryPeriod),
        None if has_faults => canvas.translate(Text::BalanceFaultLegend),
        None => "",
    };
    let area =
        draw_title_row(svg, area, heading_style(), canvas.translate(Text::BalanceAllPicks), note);
    let names: Vec<_> = workers.iter().map(|worker| worker.name.as_str()).collect();
    let area = area.split_top(area.height - 20.0, 0.0).0;
    let (track, _) =
        draw_history_rows(svg, canvas, area, &names, &|row| count(workers[row]) / total);
    let scale = Scale::new(track, (Time::ZERO, frame.view.now));
    scale.draw_default_axis(svg);

    if let Some(start) = canary_start {
        let verdict = marks.find(|it| matches!(it.label, Text::MarkRollBack | Text::MarkHealing));
        let [x, right] = [start, verdict.map_or(frame.view.now, |it| it.at)].map(|at| scale.x(at));
        let band = Area { x, width: right - x, ..track };
        svg.rect(band, 0.0, Style::fill(Colour::Orange).fill_opacity(0.2));
    }
    let row_area = |row| track.cell(row, [1, workers.len()], 0.0).inset(0.0, 1.0);
    for fault in faults.iter().take(PICKS_MAX) {
        let Some(row) = fault.node.and_then(row_of) else { continue };
        let [x, right] = [fault.from, fault.to.unwrap_or(frame.view.now)].map(|at| scale.x(at));
        let band = Area { x, width: right - x, ..row_area(row) };
        svg.rect(band, 0.0, Style::fill(Colour::Bad).fill_opacity(0.3));
    }

    let max_count = workers.iter().flat_map(|worker| picks(worker)).copied().fold(1, u32::max);
    let pitch = track.width * frame.timeline.pick_period().0 as f64 / frame.view.now.0 as f64;
    let mut path = String::new();
    for (row, worker) in workers.iter().enumerate() {
        let row = row_area(row);
        for (period, count) in picks(worker).iter().enumerate().filter(|(_, count)| **count > 0) {
            let height = row.height * f64::from(*count) / f64::from(max_count);
            let x = row.x + pitch * period as f64;
            let width = (0.7 * pitch).min(row.right() - x);
            let [x, top, width, height] =
                [x, row.middle().1 - height / 2.0, width, height].map(svg_number);
            let _ = write!(path, "M{x} {top}h{width}v{height}H{x}z");
        }
    }
    svg.path(&path, Style::fill(Colour::Indigo));
}

/// Draws a row for each name, with its share of the decisions. Returns the plot area and the row
/// height.
fn draw_history_rows(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    area: Area,
    names: &[&str],
    share: &dyn Fn(usize) -> f64,
) -> (Area, f64) {
    let style = TextStyle::new(11.0, Colour::MutedText);
    let row_height = area.height / names.len().max(1) as f64;
    let left =
        names.iter().map(|name| text_width(style, name)).fold(0.0, f64::max).min(area.width * 0.66);
    let track = Area::new(area.x + left + 6.0, area.y, area.width - left - 46.0, area.height);
    for (row, name) in names.iter().enumerate() {
        let y = area.y + row_height * (row as f64 + 0.5);
        svg.line([track.x, y, track.right(), y], Style::line(Colour::Line, 1.0));
        if row_height >= 11.0 || row % 2 == 0 {
            draw_label(svg, (area.x, y + 4.0), style, left + 0.01, name);
            svg.text(
                area.right(),
                y + 4.0,
                style.right_aligned(),
                &canvas.translate_with(Text::BalancePercent, &[&format_percent(share(row))]),
            );
        }
    }
    (track, row_height)
}
