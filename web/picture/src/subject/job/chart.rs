//! A lane for each processor, with the figure of the job and its races beside or below them.

use super::model::{Model, RunningTask, Shape};
use super::straggler;
use super::tile::stage_colour;
use crate::chart::Scale;
use crate::chart::bars::{Bars, caption_bar};
use crate::numbers::format_trimmed;
use crate::parts::{card, centred_label, heading_style, headline_metric, label, small_style, text_width};
use crate::subject::canvas::{Canvas, keyed_group};
use crate::subject::lanes::{RecentBars, duration_label, metric_line, round_times, seconds_label, time_labels};
use crate::text::Text;
use switchyard::clock::{Duration, Time};
use switchyard::view::{Health, Outcome, Span, TaskPhase, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const BARS_MAX: usize = 280;
/// The most lanes of one node and of all, and the least height of one.
const NODE_LANES_MAX: usize = 8;
const LANES_MAX: usize = 64;
const LANE_MIN: f64 = 3.5;
/// The room of the figure beside the lanes, and that of a race.
const SIDE: f64 = 260.0;
const RACE: f64 = 68.0;

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let inner = card(pen, area);
    let inner = draw_metrics(pen, model, if area.height < 260.0 { area.inset(10.0, 7.0) } else { inner });
    let workers = &canvas.frame.view.workers;
    let body = inner.split_top(inner.height - 18.0, 0.0).0;
    let tops = lane_offsets(workers, ((body.height / LANE_MIN) as usize).clamp(NODE_LANES_MAX, LANES_MAX));
    let shown = &workers[..tops.len() - 1];
    let pitch = body.height / tops[tops.len() - 1].max(1) as f64;
    let names: Vec<_> = shown.iter().map(node_label).collect();
    let more =
        Some(workers.len() - shown.len()).filter(|more| *more > 0).map_or(String::new(), |more| format!("+{more}"));
    let least = text_width(small_style(), &more) + 12.0;
    let left =
        names.iter().map(|name| text_width(heading_style(), name) + 8.0).fold(least, f64::max).min(0.32 * body.width);
    label(pen, (body.x, body.bottom() + 16.0), small_style(), left - 10.0, &more);
    let past = RecentBars::of(canvas.frame, shown.len(), BARS_MAX);
    let scale = Scale::new(body.split_left(left, 0.0).1, past.window(canvas.frame, horizon(model)));
    let lane = |node: usize, lane: usize| {
        let y = body.y + pitch * (tops[node] + lane).min(tops[node + 1] - 1) as f64;
        Area { y, height: pitch, ..scale.area }.inset(0.0, (0.07 * pitch).max((pitch - 44.0) / 2.0))
    };
    for (node, (worker, name)) in shown.iter().zip(&names).enumerate() {
        let [top, bottom] = [tops[node], tops[node + 1]].map(|lane| body.y + pitch * lane as f64);
        pen.line([body.x, bottom, body.right(), bottom], Style::line(Colour::Line, 1.0));
        let colour = if matches!(worker.health, Health::Up) { Colour::Soft } else { Colour::Bad };
        let kind = TextStyle::new((bottom - top).clamp(11.0, 13.0), colour).bold();
        label(
            pen,
            (body.x, (top + bottom) / 2.0 + 4.0),
            kind,
            left - 6.0,
            if bottom - top >= 10.0 { name } else { "" },
        );
    }
    bars(pen, model, &past, scale, lane);
    pen.line([scale.x(past.now), body.y - 3.0, scale.x(past.now), body.bottom()], Style::line(Colour::Accent, 1.5));
    time_labels(pen, scale, body.bottom(), past.now, &round_times(scale));
}

/// The first lane of each node that has room among `most` lanes, and the number of all of these lanes.
fn lane_offsets(workers: &[WorkerView], most: usize) -> Vec<usize> {
    let mut below = 0;
    let bottoms = workers.iter().map(|worker| {
        below += (worker.capacity[0].ceil() as usize).clamp(1, NODE_LANES_MAX);
        below
    });
    [0].into_iter().chain(bottoms.take_while(|bottom| *bottom <= most)).collect()
}

fn node_label(worker: &WorkerView) -> String {
    match worker.health {
        Health::Crashed | Health::Removed => format!("✕ {}", worker.name),
        _ if worker.speed != 1.0 => format!("{} ×{}", worker.name, format_trimmed(worker.speed, 2)),
        _ => worker.name.clone(),
    }
}

/// The time that the axis should reach: the end of what runs, and at least the earliest end of all.
fn horizon(model: &Model) -> Time {
    let session = model.frame.session();
    let view = &model.frame.view;
    let running = view.workers.iter().take(LANES_MAX).flat_map(|it| it.running.iter().map(|task| (it.id, task.id)));
    let ends = running.filter_map(|(node, task)| session.world().projected_end(node, task));
    let least = match model.shape {
        Shape::Stages(_) if view.until != Time::NEVER => Time(view.until.0 / 2),
        _ => model.earliest_end,
    };
    let last = ends.fold(least, Time::max).0.max(1);
    let step = crate::ticks::time_step(Duration(last), 8).0;
    Time(last.div_ceil(step) * step)
}

/// Draws the figure and the races; returns the room that is left.
fn draw_metrics(pen: &mut SvgBuilder, model: &Model, area: Area) -> Area {
    let lang = model.lang;
    let view = &model.frame.view;
    let [idle, all] = model.idle_counts();
    let (name, value) = if view.over && model.done == model.total {
        (lang.translate(Text::JobMakespan), seconds_label(view.metrics.makespan))
    } else {
        (lang.translate(Text::JobIdle), format!("{idle} / {all}"))
    };
    let is_batch = matches!(model.shape, Shape::Stages(_));
    if area.width < 800.0 || is_batch && area.height < 108.0 + RACE {
        let high = if !is_batch {
            18.0
        } else if area.height < 200.0 {
            34.0
        } else {
            56.0
        };
        let (rest, below) = area.split_top(area.height - high - 6.0, 6.0);
        match model.stragglers.first() {
            Some(first) => straggler::draw(pen, model, first, below),
            None => {
                keyed_group(pen, "figure", (0.0, 0.0), |pen| metric_line(pen, below, Colour::Text, [name, &value]));
                notes(pen, model, below.split_top(18.0, 0.0).1);
            }
        }
        return rest;
    }
    let (rest, side) = area.split_left(area.width - 24.0 - if is_batch { SIDE } else { 190.0 }, 24.0);
    pen.line([side.x - 12.0, side.y, side.x - 12.0, side.bottom()], Style::line(Colour::Line, 1.0));
    keyed_group(pen, "figure", (0.0, 0.0), |pen| headline_metric(pen, side, Colour::Text, [name, &value, ""]));
    let mut below = side.split_top(62.0, 0.0).1;
    below = below.split_top(notes(pen, model, below), 12.0).1;
    let count = model.stragglers.len().min(((below.height + 12.0) / (RACE + 12.0)) as usize);
    for (place, race) in model.stragglers.iter().enumerate().take(count) {
        let cell = below.cell(place, [1, count], 12.0);
        straggler::draw(pen, model, race, Area { height: cell.height.min(1.5 * RACE), ..cell });
    }
    rest
}

/// Further figures and what the bars mean, a line each as far as they fit; returns their height.
fn notes(pen: &mut SvgBuilder, model: &Model, area: Area) -> f64 {
    let lang = model.lang;
    let metrics = &model.frame.view.metrics;
    let lines = match model.shape {
        Shape::Stages(batch) => [
            lang.fill(Text::JobCopiesWon, &[&batch.copies_won.to_string(), &batch.copies.to_string()]),
            lang.fill(Text::JobWasted, &[&seconds_label(batch.wasted)]),
        ],
        Shape::Graph(_) => [Text::JobLegendCritical, Text::JobLegendFetch].map(|text| lang.translate(text).to_owned()),
        Shape::Bag => [
            lang.fill(Text::JobMeanTurnaround, &[&seconds_label(metrics.all.turnaround.mean)]),
            lang.fill(Text::JobLongestTurnaround, &[&seconds_label(metrics.all.turnaround.max)]),
        ],
    };
    let count = lines.len().min((area.height / 16.0) as usize);
    for (place, line) in lines.iter().enumerate().take(count) {
        label(pen, (area.x, area.y + 13.0 + 17.0 * place as f64), small_style(), area.width, line);
    }
    17.0 * count as f64
}

fn bars(pen: &mut SvgBuilder, model: &Model, past: &RecentBars, scale: Scale, lane: impl Fn(usize, usize) -> Area) {
    let session = model.frame.session();
    let mut bars = Bars::default();
    let mut taken = Vec::<Area>::new();
    for bar in past.bars.iter().filter(|bar| bar.stretch == TaskPhase::Run) {
        let lane = lane(bar.node.index(), bar.lane.into());
        let Some(whole) = past.area(scale, bar, lane) else { continue };
        let fetch = scale.x(bar.start + session.world().fetch_time(bar.node, bar.task)) - whole.x;
        let (fetching, area) = whole.split_left(fetch.min(whole.width), 0.0);
        let (colour, texts) = style(model, bar);
        let is_open = bar.end.is_none();
        let is_wasted = bar.outcome == Outcome::Lost
            || bar.outcome == Outcome::Preempted && session.world().job_task(bar.task).is_some();
        if fetching.width > 0.0 {
            pen.hatch(fetching, 5.0, Style::line(colour, 1.0).opacity(0.7));
        }
        bars.add(pen, area, Style::fill(colour).fill_opacity(if is_open { 1.0 } else { 0.28 }));
        if is_wasted {
            pen.hatch(area, 7.0, Style::line(colour, 1.0).opacity(0.45));
        }
        // Tasks that need less than a processor share a lane: only one of them is named.
        if taken.iter().any(|other| other.meets(whole.inset(0.5, 0.5))) {
            continue;
        }
        taken.push(whole);
        caption_bar(
            pen,
            area,
            if is_open { Colour::OnClass } else { Colour::Text },
            &texts.each_ref().map(String::as_str),
        );
        if let Some(end) = session.world().projected_end(bar.node, bar.task).filter(|_| is_open) {
            let ahead = Area { x: whole.right(), width: scale.x(end) - whole.right(), ..lane };
            pen.rect(ahead.inset(0.0, 0.5), 2.0, Style::fill(colour).fill_opacity(0.07).edge(colour, 1.0).dash("4 3"));
            forecast(pen, model, bar, ahead, colour);
        }
    }
    bars.finish(pen);
}

/// The colour of a bar, and what may be written on it.
fn style(model: &Model, bar: &Span) -> (Colour, [String; 2]) {
    let session = model.frame.session();
    let name = session.task_name(bar.task);
    if let Some(member) = session.world().job_task(bar.task) {
        let is_raced = model.stragglers.iter().any(|race| race.original.task.id == bar.task);
        return match member.slowdown() {
            _ if member.is_copy() => (
                Colour::Good,
                [
                    model.lang.fill(Text::JobCopyOf, &[name.trim_end_matches('\'')]),
                    model.lang.translate(Text::JobCopy).to_owned(),
                ],
            ),
            times if times > 1.0 => {
                (Colour::Bad, [model.lang.fill(Text::JobTimesSlower, &[&name, &format_trimmed(times, 1)]), name])
            }
            _ if is_raced => (Colour::Bad, [name, String::new()]),
            _ => (stage_colour(bar.class), Default::default()),
        };
    }
    if let Some(vertex) = model.vertex(bar.task) {
        return (if vertex.critical { Colour::Bad } else { Colour::Accent }, [name, String::new()]);
    }
    let work = session.task(bar.task).map(|detail| detail.task.work).unwrap_or_default();
    (
        if work >= model.long_threshold { Colour::Class1 } else { Colour::Accent },
        [format!("{name} · {}", duration_label(work)), duration_label(work)],
    )
}

/// When a task of a race will end, on the part of its bar that is still to come.
fn forecast(pen: &mut SvgBuilder, model: &Model, bar: &Span, ahead: Area, colour: Colour) {
    let mut runners = model.stragglers.iter().flat_map(|race| [Some(race.original), race.copy]).flatten();
    let Some(RunningTask { end, .. }) = runners.find(|runner| runner.task.id == bar.task) else { return };
    let end = duration_label(end.since(Time::ZERO));
    centred_label(
        pen,
        ahead,
        TextStyle::new(11.0, colour).bold(),
        &[&model.lang.fill(Text::JobWouldEnd, &[&end]), &end],
    );
}
