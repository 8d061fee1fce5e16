//! The chart of the load balancing picture that shows which workers got the tasks.

use super::reason::{bandit_arm_names, bandit_arm_of};
use super::recent::{PICKS_MAX, Pick, RecentPicks};
use super::workers::visible_workers;
use crate::chart::Scale;
use crate::drawing::{draw_label, heading_style, small_style, text_width};
use crate::frame::Frame;
use crate::numbers::{format_percent, format_seconds};
use crate::pictures::{Canvas, recent_events};
use crate::text::Text;
use crate::timeline::PICKED_WORKERS_MAX;
use std::fmt::Write as _;
use switchyard_api::balance::Balance;
use switchyard_api::clock::Time;
use switchyard_api::policy::Family as _;
use switchyard_api::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// Returns whether one of the run's self-healing rules is a canary rollout.
pub fn has_canary(frame: &Frame) -> bool {
    frame
        .view
        .metrics
        .resilience
        .as_ref()
        .is_some_and(|it| it.policies.heal.0.iter().any(|rule| rule.key() == "canary"))
}

/// Returns the mean and the 99th percentile of the latency so far, as one line.
pub fn latency_summary(canvas: &Canvas) -> String {
    let all = &canvas.frame.view.metrics.all;
    if all.tasks == 0 {
        return canvas.translate(Text::BalanceNoneDone).to_owned();
    }
    let [mean, tail] = [all.turnaround.mean, all.turnaround.p99].map(format_seconds);
    canvas.translate_with(Text::BalanceLatencySummary, &[&mean, &tail])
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

/// Draws the balancer's recent picks of a worker, or all its picks at the end of a run with faults.
pub fn draw_decision_history(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    recent: &RecentPicks,
    area: Area,
) {
    let frame = canvas.frame;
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
