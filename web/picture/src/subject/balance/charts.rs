//! Beside the workers: the distribution of latencies, and the history of decisions or of the central queue.

use super::columns::visible_workers;
use super::reason::{arm_of, arms};
use super::recent::{PICKS_MAX, Pick, RecentPicks};
use crate::frame::Frame;
use crate::numbers::{format_percent, format_seconds};
use crate::parts::{heading_style, label, name_style, small_style, text_width};
use crate::subject::canvas::{baseline_style, keyed_group};
use crate::subject::{Canvas, waiting};
use crate::text::Text;
use std::fmt::Write as _;
use switchyard::balance::Balance;
use switchyard::policy::Family as _;
use switchyard::scenario::Binding;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, number};

/// The most bars and the fewest; the core has two to each doubling.
const BARS: [f64; 2] = [24.0, 10.0];

pub fn has_canary(frame: &Frame) -> bool {
    frame
        .view
        .metrics
        .resilience
        .as_ref()
        .is_some_and(|it| it.policies.heal.0.iter().any(|rule| rule.key() == "canary"))
}

/// The mean and the 99th percentile in one line.
pub fn draw_latency_summary(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let all = &canvas.frame.view.metrics.all;
    if all.tasks > 0 {
        let [mean, tail] = latency_labels(canvas);
        let text =
            format!("{}: {mean}{}{tail}", canvas.translate(Text::BalanceLatency), canvas.translate(Text::ListComma));
        label(pen, (area.x, area.y + 12.0), TextStyle::new(12.0, Colour::Text).bold(), area.width, &text);
    }
}

fn latency_labels(canvas: &Canvas) -> [String; 2] {
    let stat = canvas.frame.view.metrics.all.turnaround;
    [(Text::BalanceMean, stat.mean), (Text::BalanceTail, stat.p99)]
        .map(|(text, it)| canvas.fill(text, &[&format_seconds(it)]))
}

/// A title, and a note at the right where it fits; returns the room below.
pub fn title_row(pen: &mut SvgBuilder, area: Area, kind: TextStyle, title: &str, note: &str) -> Area {
    label(pen, (area.x, area.y + 12.0), kind, area.width, title);
    if text_width(kind, title) + text_width(small_style(), note) + 8.0 <= area.width {
        pen.text(area.right(), area.y + 12.0, small_style().end(), note);
    }
    area.split_top(20.0, 0.0).1
}

/// The histogram of the latencies so far. The first bar also has all that are shorter.
pub fn latencies(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let metrics = &canvas.frame.view.metrics;
    let text = if canvas.frame.baseline.is_some() { Text::BalanceLatencyGhost } else { Text::BalanceLatencyOf };
    let note = canvas.fill(text, &[&metrics.all.tasks.to_string()]);
    let area = title_row(pen, area, name_style(), canvas.translate(Text::BalanceLatency), &note);
    let bars = &metrics.series.latency.bars;
    let step = |seconds: f64| 2.0 * libm::log2((seconds * 1e6).max(1.0));
    let (Some(first), Some(last)) = (bars.first(), bars.last()) else {
        return label(pen, (area.x, area.y + 16.0), small_style(), area.width, canvas.translate(Text::BalanceNoneDone));
    };
    let earlier = canvas.frame.baseline.as_ref().map_or(&[][..], |it| &it.view.metrics.series.latency.bars);
    let high = step(earlier.last().map_or(last.0, |bar| bar.0.max(last.0))).round() + 1.0;
    let low = (step(first.0).round() - 1.0).clamp(high - BARS[0], high - BARS[1]);
    // Shares of all tasks, since the earlier run is a whole one.
    let [shares, earlier] = [bars, earlier].map(|bars: &[_]| {
        let mut shares = vec![0.0; (high - low) as usize];
        let all = bars.iter().map(|bar| f64::from(bar.1)).sum::<f64>();
        bars.iter()
            .for_each(|(top, count)| shares[(step(*top).round() - low - 1.0) as usize] += f64::from(*count) / all);
        shares
    });
    let chart = area.split_top(35.0, 0.0).1;
    let most = shares.iter().chain(&earlier).copied().fold(0.0, f64::max);
    let chart = Area { height: (chart.height - 16.0).max(1.0), ..chart };
    let x = |seconds: f64| chart.x + chart.width * ((step(seconds) - low) / (high - low));
    let mut outline = format!("M{} {}", number(chart.x), number(chart.bottom()));
    for (index, (share, before)) in shares.iter().zip(&earlier).enumerate() {
        let cell = chart.cell(index, [shares.len(), 1], 1.5);
        let _ = write!(outline, "V{}H{}", number(cell.bottom() - cell.height * before / most), number(cell.right()));
        if *share > 0.0 {
            pen.rect(cell.split_top(cell.height * (1.0 - share / most) - 1.0, 0.0).1, 1.0, Style::fill(Colour::Class0));
        }
    }
    if canvas.frame.baseline.is_some() {
        pen.path(&outline, baseline_style());
    }
    pen.line([chart.x, chart.bottom(), chart.right(), chart.bottom()], Style::line(Colour::Strong, 1.0));
    let between = [3e-3, 0.03, 0.3, 3.0, 30.0].into_iter().filter(|_| chart.width / (high - low) >= 17.0);
    for tick in [1e-4, 1e-3, 0.01, 0.1, 1.0, 10.0, 600.0, 36_000.0].into_iter().chain(between) {
        let text = format_seconds(tick);
        if (x(tick) - chart.middle().0).abs() + text_width(small_style(), &text) / 2.0 < chart.width / 2.0 + 6.0 {
            pen.text(x(tick), chart.bottom() + 15.0, TextStyle::new(11.0, Colour::Soft).middle(), &text);
        }
    }
    let stat = metrics.all.turnaround;
    let [mean, tail] = latency_labels(canvas);
    for (key, value, text, colour, y) in
        [("tail", stat.p99, tail, Colour::Bad, 12.0), ("mean", stat.mean, mean, Colour::Text, 28.0)]
    {
        let at = x(value).clamp(chart.x, chart.right());
        let kind = TextStyle::new(13.0, colour).bold();
        pen.line([at, area.y + y - 10.0, at, chart.bottom()], Style::line(colour, 1.5));
        let wide = text_width(kind, &text);
        let left = if at - 5.0 - wide >= chart.x { at - 5.0 - wide } else { (at + 5.0).min(chart.right() - wide) };
        keyed_group(pen, key, (0.0, 0.0), |pen| pen.haloed((left, area.y + y), kind, Colour::Panel, &text));
    }
}

pub fn history(pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let frame = canvas.frame;
    if frame.view.binding == Binding::Late {
        waiting::chart(pen, canvas, Text::BalanceWaiting, area);
        return;
    }
    let arms = arms(frame, canvas.lang);
    let workers = visible_workers(frame, ((area.height - 20.0) / 7.0) as usize, |_| false);
    let (title, names) = if arms.is_empty() {
        (Text::BalanceLast, workers.iter().map(|worker| worker.name.as_str()).collect())
    } else {
        (Text::BalanceLastArms, arms.clone())
    };
    let row_of = |pick: &Pick| {
        if arms.is_empty() { workers.iter().position(|worker| worker.id == pick.node) } else { arm_of(frame, pick) }
    };
    let is_tried = has_canary(frame);
    let is_other = |place: usize| Balance::entry_at(place).is_some_and(|it| it.key != frame.view.balance_policy.key);
    let is_tall = |pick: &Pick| if is_tried { pick.balancer.is_some_and(is_other) } else { pick.from.is_some() };
    let note = if recent.count(|pick| pick.has_failed) > 0 {
        canvas.translate(Text::BalanceFailed)
    } else if recent.count(is_tall) == 0 {
        ""
    } else {
        canvas.translate(if is_tried { Text::BalanceOnTrial } else { Text::BalanceMoved })
    };
    let area = title_row(pen, area, heading_style(), canvas.translate(title), note);
    let rows: Vec<_> = recent.picks.iter().map(row_of).collect();
    let (track, each) = tracks(pen, canvas, area, &names, &rows);
    let pitch = track.width / PICKS_MAX as f64;
    for (age, (pick, row)) in recent.picks.iter().zip(rows).enumerate() {
        let Some(row) = row else { continue };
        let x = track.right() - pitch * (age as f64 + 0.5);
        let y = track.y + each * (row as f64 + 0.5);
        let look = Style::line(Colour::Bad, 1.5);
        let high = (each * 0.5).clamp(5.0, 16.0);
        if pick.has_failed {
            pen.line([x - 3.5, y - 4.0, x + 3.5, y + 4.0], look);
            pen.line([x - 3.5, y + 4.0, x + 3.5, y - 4.0], look);
        } else if is_tall(pick) {
            pen.rect(Area::around((x, y), pitch + 0.5, high * 1.8), 1.0, Style::fill(Colour::Class1));
        } else {
            pen.rect(Area::around((x, y), pitch * 0.85, high), 1.0, Style::fill(Colour::class(pick.class.0)));
        }
    }
}

/// A track for each name, with its share of the decisions; returns the room of the tracks and the height of one.
fn tracks(pen: &mut SvgBuilder, canvas: &Canvas, area: Area, names: &[&str], rows: &[Option<usize>]) -> (Area, f64) {
    let kind = TextStyle::new(11.0, Colour::Soft);
    let each = area.height / names.len().max(1) as f64;
    let left = names.iter().map(|name| text_width(kind, name)).fold(0.0, f64::max).min(area.width * 0.66);
    let track = Area::new(area.x + left + 6.0, area.y, area.width - left - 46.0, area.height);
    for (row, name) in names.iter().enumerate() {
        let y = area.y + each * (row as f64 + 0.5);
        pen.line([track.x, y, track.right(), y], Style::line(Colour::Line, 1.0));
        if each >= 11.0 || row % 2 == 0 {
            let share = rows.iter().filter(|of| **of == Some(row)).count() as f64 / rows.len().max(1) as f64;
            label(pen, (area.x, y + 4.0), kind, left + 0.01, name);
            pen.text(area.right(), y + 4.0, kind.end(), &canvas.fill(Text::BalancePercent, &[&format_percent(share)]));
        }
    }
    (track, each)
}
