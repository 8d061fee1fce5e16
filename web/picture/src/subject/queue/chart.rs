//! The Gantt chart of the processor, a row for each task or class below it, and the figures beside them.

use super::model::{Model, NODE};
use super::score::{self, Row};
use crate::chart::Scale;
use crate::chart::bars::{Bars, caption_bar};
use crate::numbers::format_trimmed;
use crate::parts::{card, heading_style, headline_metric, label, pending_style, small_style, text_width};
use crate::subject::canvas::{Canvas, keyed_group};
use crate::subject::lanes::{duration_label, metric_line, round_times, time_labels};
use crate::subject::waiting;
use crate::text::Text;
use crate::ticks;
use std::fmt::Write as _;
use switchyard::clock::{Duration, SECOND, Time};
use switchyard::ids::{ClassId, TaskId};
use switchyard::view::{Span, TaskDetail, TaskPhase, TaskStatus};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, number};

const AXIS: f64 = 22.0;
const ROW_MIN: f64 = 13.0;
/// The pixels that a bar of a stream has on average, at least.
const BAR: f64 = 22.0;

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let inner = card(pen, area);
    let inner = draw_metric(pen, canvas, model, if area.height < 200.0 { area.inset(10.0, 7.0) } else { inner });
    let (title, rows) = score::rows(model);
    let slots = model.listed.map_or(rows.len(), |few| few.count).max(1);
    // With several processors, the rows of the history are theirs.
    let is_alone = model.frame.worker(NODE).is_some_and(|worker| worker.capacity[0] <= 1.0);
    let levels = if is_alone { model.level_rows(canvas.area.height) } else { 1 };
    let spare = inner.height - AXIS - ROW_MIN * slots as f64;
    let has_rows = spare >= (ROW_MIN * levels as f64).max(20.0);
    // A feedback queue has a row for each level, so that sinking and boosts leave a trace.
    let wanted = (0.16 * inner.height).clamp(20.0, 46.0).max(18.0 * levels as f64);
    let high = if has_rows { spare.min(wanted) } else { inner.height - AXIS + 4.0 };
    let names = rows
        .iter()
        .map(|row| text_width(heading_style(), &row.name) + 10.0)
        .fold(if levels > 1 { 52.0 } else { 38.0 }, f64::max)
        .min(0.28 * inner.width);
    let texts =
        rows.iter().map(|row| text_width(small_style(), &row.text) + 16.0).fold(56.0, f64::max).min(0.33 * inner.width);
    let side = if !has_rows {
        0.0
    } else if inner.width < 700.0 {
        texts
    } else {
        230.0
    };
    let strip = Area::new(inner.x + names, inner.y, inner.width - names - side - 8.0, high);
    let scale = Scale::new(strip, window(model, strip.width));
    pen.text(inner.x, strip.middle().1 + 5.0, TextStyle::new(13.0, Colour::Text).bold(), "CPU");
    processor(pen, model, scale, levels);
    let now = Style::line(Colour::Accent, 1.5);
    pen.line(
        [scale.x(model.recent_bars.now), strip.y - 3.0, scale.x(model.recent_bars.now), strip.bottom() + 3.0],
        now,
    );
    if !has_rows {
        return rows.iter().filter_map(|row| row.task).for_each(|detail| estimate(pen, detail, scale));
    }
    side_title(pen, canvas.translate(title), Area::new(strip.right() + 16.0, inner.y, side - 8.0, high + AXIS));
    let below = with_footer(pen, canvas, model, inner.split_top(high, AXIS).1, slots);
    table(pen, model, &rows, (below, slots), scale);
}

/// The rows, in an area that has so many slots: names before the axis, figures behind it.
fn table(pen: &mut SvgBuilder, model: &Model, rows: &[Row], (area, slots): (Area, usize), scale: Scale) {
    let strip = scale.area;
    let now = scale.x(model.recent_bars.now);
    pen.line([now, area.y, now, area.bottom()], Style::line(Colour::Accent, 1.5).opacity(0.6));

    let most = rows.iter().map(|row| row.value.max(row.mark.unwrap_or(0.0))).fold(1e-9, f64::max);
    for (place, row) in rows.iter().enumerate() {
        let line = area.cell(place, [1, slots], 0.0);
        let colour = model.colour(row.task.map_or(TaskId(0), |detail| detail.task.id), row.class);
        label(
            pen,
            (line.x, line.middle().1 + 4.0),
            TextStyle::new(13.0, colour).bold(),
            strip.x - area.x - 8.0,
            &row.name,
        );
        history(pen, model, row, Scale { area: Area { x: strip.x, width: strip.width, ..line }, ..scale });
        let cell = line.split_left(strip.right() - area.x + 16.0, 0.0).1;
        keyed_group(pen, &format!("row-{place}"), (cell.x, cell.middle().1), |pen| {
            row_metric(pen, row, colour, cell.width, most)
        });
    }
}

/// Draws the figure of the run; returns the room that is left.
fn draw_metric(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) -> Area {
    let score = score::metric(model);
    let colour = if score.is_bad { Colour::Bad } else { Colour::Text };
    if canvas.is_narrow() || area.width < 800.0 && area.height >= 150.0 {
        let (rest, line) = area.split_top(area.height - 22.0, 4.0);
        keyed_group(pen, "figure", (0.0, 0.0), |pen| metric_line(pen, line, colour, [score.name, &score.value]));
        return rest;
    }
    let (rest, side) = area.split_left(area.width - 204.0, 24.0);
    pen.line([side.x - 12.0, side.y, side.x - 12.0, side.bottom()], Style::line(Colour::Line, 1.0));
    let note = if side.height >= 76.0 { score.note.as_str() } else { "" };
    let side = side.inset(0.0, ((side.height - 76.0) / 2.0).max(0.0));
    keyed_group(pen, "figure", (0.0, 0.0), |pen| headline_metric(pen, side, colour, [score.name, &score.value, note]));
    rest
}

/// Draws what has room below the rows: the legend, and the length of the queue of a stream. Returns the room of the rows.
fn with_footer(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, mut area: Area, rows: usize) -> Area {
    let has_deadlines = model.has_deadlines();
    let rows_need = 24.0 * rows as f64;
    if model.listed.is_none() && !has_deadlines && area.height >= rows_need + 100.0 {
        let (above, below) = area.split_top(rows_need.max(0.25 * area.height), 6.0);
        waiting::chart(pen, canvas, Text::QueueLengthOverRun, below);
        return above;
    }
    if area.height >= 17.0 * rows as f64 + 18.0 {
        let more = if has_deadlines {
            canvas.translate(Text::QueueLegendDeadlines)
        } else if model.has_io {
            canvas.translate(Text::QueueLegendIo)
        } else if model.listed.is_some() && canvas.frame.view.predict_policy.key != "exact" {
            canvas.translate(Text::QueueLegendEstimates)
        } else {
            ""
        };
        let legend = format!("{}{more}", canvas.translate(Text::QueueLegend));
        label(pen, (area.x, area.bottom()), TextStyle::new(11.0, Colour::Soft), area.width, &legend);
        area.height -= 16.0;
    }
    area
}

/// The whole run of few tasks; of a stream, as much before now as can be read.
fn window(model: &Model, wide: f64) -> (Time, Time) {
    let past = &model.recent_bars;
    let until = model.frame.view.until;
    if let Some(few) = model.listed {
        return past.window(model.frame, few.end);
    }
    let bars = (wide / if model.has_deadlines() { 2.0 * BAR } else { BAR }).max(7.0) as u64;
    let span = match past.bars.len() as u64 {
        0..8 => ticks::timeline_end(past.now).0.max(60 * SECOND),
        count => ticks::time_step(Duration(past.now.since(past.from).0 / count * bars), 1).0,
    };
    let to = (past.now.0 + span / 16).max(span).min(if model.frame.view.over { past.now.0 } else { until.0 }).max(1);
    // Tasks before the oldest that is known would have bars, but neither arrivals nor deadlines.
    (Time(to.saturating_sub(span)).max(past.from).min(Time(to - 1)), Time(to))
}

/// Who had the processor when, with the times at the boundaries.
fn processor(pen: &mut SvgBuilder, model: &Model, scale: Scale, levels: usize) {
    let strip = scale.area;
    let past = &model.recent_bars;
    let mut bars = Bars::default();
    let runs = || past.bars.iter().filter(|bar| bar.stretch == TaskPhase::Run);
    let levels = Some(levels).filter(|levels| *levels > 1 && strip.height >= ROW_MIN * *levels as f64);
    let lane = |bar: &Span| levels.map_or(bar.lane.into(), |levels| model.level_of(bar).min(levels - 1));
    let lanes = levels.unwrap_or_else(|| runs().map(|bar| lane(bar) + 1).max().unwrap_or(1).min(8));
    for level in 0..levels.unwrap_or(0) {
        let row = strip.cell(level, [1, lanes], 1.0);
        pen.text(strip.x - 5.0, row.middle().1 + 4.0, small_style().end(), &model.level_label(level, lanes));
    }
    pen.rect(strip.split_left(scale.x(past.now) - strip.x, 0.0).1, 3.0, pending_style().opacity(0.5));
    let mut times = Vec::new();
    for (bar, lane) in runs().map(|bar| (bar, lane(bar))).filter(|(_, lane)| *lane < lanes) {
        let Some(area) = past.area(scale, bar, strip.cell(lane, [1, lanes], 1.0)) else { continue };
        bars.add(pen, area, Style::fill(model.colour(bar.task, bar.class)));
        caption_bar(pen, area, Colour::OnClass, &[model.detail(bar.task).map_or("", |detail| &detail.task.name)]);
        times.extend([bar.start].into_iter().chain(bar.end).filter(|at| *at >= scale.span.0));
    }
    bars.finish(pen);
    times.dedup();
    let has_room = model.listed.is_some() && (times.len() as f64) < strip.width / 16.0 && scale.span.1.0 >= SECOND;
    let bounds = times.iter().chain([&scale.span.1]).map(|at| (*at, format_trimmed(at.as_secs_f64(), 2)));
    time_labels(pen, scale, strip.bottom(), past.now, &if has_room { bounds.collect() } else { round_times(scale) });
}

/// When the tasks of a row arrived, waited, ran, did I/O and were due.
fn history(pen: &mut SvgBuilder, model: &Model, row: &Row, scale: Scale) {
    let is_own = |task: TaskId, class: ClassId| row.task.map_or(class == row.class, |own| own.task.id == task);
    let colour = model.colour(row.task.map_or(TaskId(0), |detail| detail.task.id), row.class);
    let lane = scale.area.inset(0.0, (0.18 * scale.area.height).max((scale.area.height - 26.0) / 2.0));
    let end = |detail: &TaskDetail| detail.completed.unwrap_or(model.recent_bars.now);
    let shown = |it: &&TaskDetail| it.status != TaskStatus::Rejected && end(it) >= scale.span.0;
    let tasks = || model.tasks.iter().filter(|it| is_own(it.task.id, it.task.class)).filter(shown);
    let y = lane.middle().1;
    let mut waits = String::new();
    let mut reached = Time::ZERO;
    for detail in tasks() {
        let [from, to] = [detail.task.arrival, end(detail)].map(|at| number(scale.x(at.max(reached))));
        let _ = write!(waits, "M{from} {}H{to}", number(y));
        reached = reached.max(end(detail));
    }
    pen.path(&waits, Style::line(colour, 1.5).dash("1.5 3"));
    let mut bars = Bars::default();
    for bar in model.recent_bars.bars.iter().filter(|bar| is_own(bar.task, bar.class)) {
        let Some(area) = model.recent_bars.area(scale, bar, lane) else { continue };
        match bar.stretch {
            TaskPhase::Run => bars.add(pen, area, Style::fill(colour)),
            TaskPhase::Io => bars.add(pen, area.inset(0.0, (lane.height - 4.0) / 2.0), Style::fill(Colour::Strong)),
        }
    }
    bars.finish(pen);
    let is_sparse = (tasks().count() as f64) < lane.width / 24.0 || model.has_deadlines();
    for detail in tasks() {
        if is_sparse && detail.task.arrival >= scale.span.0 {
            pen.circle(scale.x(detail.task.arrival), y, 3.5, Style::fill(Colour::Panel).edge(colour, 1.5));
        }
        deadline(pen, detail, end(detail), Scale { area: lane, ..scale });
    }
    if let Some(detail) = row.task {
        estimate(pen, detail, Scale { area: lane, ..scale });
        tick(pen, model, detail, Scale { area: lane, ..scale });
    }
}

/// How long a task was expected to run, from its start.
fn estimate(pen: &mut SvgBuilder, detail: &TaskDetail, scale: Scale) {
    if let Some(start) = detail.first_run.filter(|_| detail.task.predicted != detail.task.work) {
        let x = scale.x(start);
        let end = scale.x(start + detail.task.predicted);
        pen.rect(
            Area { x, width: end - x, ..scale.area }.inset(0.0, -1.5),
            3.0,
            Style::line(Colour::Text, 1.0).dash("3 2"),
        );
    }
}

/// When a task was done, behind its last bar.
fn tick(pen: &mut SvgBuilder, model: &Model, detail: &TaskDetail, scale: Scale) {
    let Some(at) = detail.completed.filter(|at| *at >= scale.span.0) else { return };
    let kind = TextStyle::new(12.0, Colour::Good);
    let x = scale.x(at) + 5.0;
    let told = model.lang.fill(Text::QueueDoneAt, &[&duration_label(at.since(Time::ZERO))]);
    let text = if x + text_width(kind, &told) <= scale.area.right() { &told } else { "✓" };
    pen.haloed((x, scale.area.middle().1 + 4.0), kind, Colour::Panel, text);
}

/// A wedge at a task's deadline; a cross when the task was not done by then, with a line to its end.
fn deadline(pen: &mut SvgBuilder, detail: &TaskDetail, end: Time, scale: Scale) {
    let due = detail.task.deadline;
    let lane = scale.area;
    let (x, y) = (scale.x(due), lane.y - 2.0);
    if due < scale.span.0 || due > scale.span.1 {
        return;
    }
    if end <= due {
        return pen.polyline(&[(x - 4.0, y - 4.0), (x + 4.0, y - 4.0), (x, y + 3.0)], Style::fill(Colour::Text));
    }
    keyed_group(pen, &format!("missed-{}", detail.task.id.0), (0.0, 0.0), |pen| {
        pen.line([x, y, scale.x(end), y], Style::line(Colour::Bad, 1.5));
        pen.circle(x, y, 6.0, Style::fill(Colour::Bad));
        let cross = format!("M{} {}l5 5m0 -5l-5 5", number(x - 2.5), number(y - 2.5));
        pen.path(&cross, Style::line(Colour::OnClass, 1.5));
    });
}

/// The name of the figures of the rows, at the bottom of an area.
fn side_title(pen: &mut SvgBuilder, title: &str, area: Area) {
    let kind = TextStyle::new(if area.width < 150.0 { 11.0 } else { 12.0 }, Colour::Soft).bold();
    let lines = Font::bold(kind.size).wrap(title, area.width, 3);
    for (place, line) in lines.iter().rev().enumerate() {
        pen.text(area.x, area.bottom() - 6.0 - 13.0 * place as f64, kind, line);
    }
}

/// The figure of a row, from the middle of its left edge; where there is room also as a bar, over the outline of its mark.
fn row_metric(pen: &mut SvgBuilder, row: &Row, colour: Colour, wide: f64, most: f64) {
    let text = if row.mark.is_some() { 108.0 } else { 60.0 };
    label(pen, (8.0, 4.0), TextStyle::new(12.0, Colour::Text), wide - 6.0, &row.text);
    if wide >= 200.0 {
        let length = |value: f64| (wide - text - 8.0) * value / most;
        pen.rect([text + 8.0, -4.0, length(row.value), 8.0], 2.0, Style::fill(colour).fill_opacity(0.55));
        if let Some(mark) = row.mark {
            pen.rect([text + 8.0, -6.0, length(mark), 12.0], 2.0, Style::line(Colour::Text, 1.0).dash("3 2"));
        }
    }
}
