//! The Gantt chart of a job, with a row for each processor. The job's key metric and its
//! stragglers (slow tasks, which may race a speculative copy) are drawn beside or below it.

use super::model::{JobModel, JobStructure, RunningTask};
use super::straggler;
use super::tile::stage_colour;
use crate::chart::Scale;
use crate::chart::bars::{BarRenderer, caption_bar};
use crate::drawing::{
    draw_card_background, draw_centred_label, draw_headline_metric, draw_label, heading_style,
    hit_area_style, small_style, text_width,
};
use crate::numbers::format_trimmed;
use crate::pictures::canvas::{Canvas, ClickAction, clickable_group, keyed_group};
use crate::pictures::gantt_helpers::{
    RecentBars, axis_ticks, draw_metric_line, draw_time_labels, duration_label, seconds_label,
    shared_window,
};
use crate::text::{Lang, Text};
use crate::wording::metrics::format_measured;
use std::cell::OnceCell;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::view::{Health, Outcome, Span, TaskPhase, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const BARS_MAX: usize = 280;
/// The maximum number of rows for one node.
const NODE_ROWS_MAX: usize = 8;
/// The maximum number of rows in total.
const ROWS_MAX: usize = 64;
const ROW_HEIGHT_MIN: f64 = 3.5;
/// The width of the metrics beside the rows.
const SIDEBAR_WIDTH: f64 = 260.0;
const STRAGGLER_HEIGHT: f64 = 68.0;

/// A run's model with its rows, which both charts of a comparison read.
pub struct Chart<'a> {
    pub model: JobModel<'a>,
    rows: OnceCell<Rows>,
}

struct Rows {
    /// The result of [`row_offsets`].
    offsets: Vec<usize>,
    recent: RecentBars,
    /// The ends of the time axis that the run has on its own.
    window: (Time, Time),
}

impl<'a> Chart<'a> {
    pub fn new(canvas: &Canvas<'a>) -> Self {
        Self { model: JobModel::new(canvas.frame, canvas.lang), rows: OnceCell::new() }
    }

    /// Returns the rows that fit into `height`, which is the same for both charts of a comparison.
    fn rows(&self, height: f64) -> &Rows {
        self.rows.get_or_init(|| {
            let frame = self.model.frame;
            let max_rows = ((height / ROW_HEIGHT_MIN) as usize).clamp(NODE_ROWS_MAX, ROWS_MAX);
            let offsets = row_offsets(&frame.view.workers, max_rows);
            let recent = RecentBars::collect(frame, offsets.len() - 1, BARS_MAX);
            let window = recent.window(frame, expected_end(&self.model));
            Rows { offsets, recent, window }
        })
    }
}

pub fn draw(svg: &mut SvgBuilder, chart: &Chart, other: Option<&Chart>, area: Area) {
    let model = &chart.model;
    let inner = draw_card_background(svg, area);
    let inner =
        draw_metrics(svg, model, if area.height < 260.0 { area.inset(10.0, 7.0) } else { inner });
    let workers = &model.frame.view.workers;
    let body = inner.split_top(inner.height - 18.0, 0.0).0;
    let Rows { offsets, recent, window } = chart.rows(body.height);
    let shown = &workers[..offsets.len() - 1];
    let pitch = body.height / offsets[offsets.len() - 1].max(1) as f64;

    let names: Vec<_> = shown.iter().map(|worker| node_label(model.lang, worker)).collect();
    let omitted = workers.len() - shown.len();
    let omitted_label = if omitted > 0 { format!("+{omitted}") } else { String::new() };
    let min_label_width = text_width(small_style(), &omitted_label) + 12.0;
    let left = names
        .iter()
        .map(|name| text_width(heading_style(), name) + 8.0)
        .fold(min_label_width, f64::max)
        .min(0.32 * body.width);
    draw_label(svg, (body.x, body.bottom() + 16.0), small_style(), left - 10.0, &omitted_label);

    let window = shared_window(*window, other.map(|other| other.rows(body.height).window));
    let scale = Scale::new(body.split_left(left, 0.0).1, window);
    let row_area = |node: usize, row: usize| {
        let y = body.y + pitch * (offsets[node] + row).min(offsets[node + 1] - 1) as f64;
        Area { y, height: pitch, ..scale.area }.inset(0.0, (0.07 * pitch).max((pitch - 44.0) / 2.0))
    };

    for (node, (worker, name)) in shown.iter().zip(&names).enumerate() {
        let [top, bottom] =
            [offsets[node], offsets[node + 1]].map(|row| body.y + pitch * row as f64);
        svg.line([body.x, bottom, body.right(), bottom], Style::line(Colour::Line, 1.0));
        let colour =
            if matches!(worker.health, Health::Up) { Colour::MutedText } else { Colour::Bad };
        let text_style = TextStyle::new((bottom - top).clamp(11.0, 13.0), colour).bold();
        if bottom - top >= 10.0 {
            clickable_group(svg, ClickAction::Worker(worker.id), &worker.name, |svg| {
                svg.rect([body.x, top, left - 6.0, bottom - top], 0.0, hit_area_style());
                draw_label(svg, (body.x, (top + bottom) / 2.0 + 4.0), text_style, left - 6.0, name);
            });
        }
    }

    draw_bars(svg, model, recent, scale, row_area);
    svg.line(
        [scale.x(recent.now), body.y - 3.0, scale.x(recent.now), body.bottom()],
        Style::line(Colour::Accent, 1.5),
    );
    draw_time_labels(svg, scale, body.bottom(), recent.now, &axis_ticks(scale));
}

/// Returns the index of the first row of each node that fits within `max_rows`, followed by the
/// total number of their rows.
fn row_offsets(workers: &[WorkerView], max_rows: usize) -> Vec<usize> {
    let mut row_count = 0;
    // Resource 0 is the CPU.
    let bottoms = workers.iter().map(|worker| {
        row_count += (worker.capacity[0].ceil() as usize).clamp(1, NODE_ROWS_MAX);
        row_count
    });
    [0].into_iter().chain(bottoms.take_while(|bottom| *bottom <= max_rows)).collect()
}

fn node_label(lang: Lang, worker: &WorkerView) -> String {
    match worker.health {
        Health::Crashed | Health::Removed => format!("✕ {}", worker.name),
        Health::Paused => format!("{} · {}", worker.name, lang.translate(Text::Paused)),
        _ if worker.speed != 1.0 => format!("{} ×{}", worker.name, format_trimmed(worker.speed, 2)),
        _ => worker.name.clone(),
    }
}

/// Returns the time that the axis should reach, rounded up: the projected end of the running tasks,
/// and at least the earliest possible end of the job. For batch jobs with a time limit, the minimum
/// is half of that limit instead.
fn expected_end(model: &JobModel) -> Time {
    let world = model.frame.world();
    let view = &model.frame.view;
    let running = view
        .workers
        .iter()
        .take(ROWS_MAX)
        .flat_map(|it| it.running.iter().map(|task| (it.id, task.id)));
    let ends = running.filter_map(|(node, task)| world.projected_end(node, task));
    let min_end = match model.structure {
        JobStructure::Stages(_) if view.until != Time::NEVER => Time(view.until.0 / 2),
        _ => model.earliest_end,
    };
    let last = ends.fold(min_end, Time::max).0.max(1);
    let step = crate::ticks::time_step(Duration(last), 8).0;
    Time(last.div_ceil(step) * step)
}

/// Draws the key metric and the stragglers. Returns the remaining area.
fn draw_metrics(svg: &mut SvgBuilder, model: &JobModel, area: Area) -> Area {
    let lang = model.lang;
    let view = &model.frame.view;
    let [idle, total] = model.idle_counts();
    let (name, value) = if view.over && model.done == model.total {
        (lang.translate(Text::JobMakespan), seconds_label(view.metrics.makespan))
    } else {
        (lang.translate(Text::JobIdle), format!("{idle} / {total}"))
    };

    let is_batch = matches!(model.structure, JobStructure::Stages(_));
    if area.width < 800.0 || is_batch && area.height < 108.0 + STRAGGLER_HEIGHT {
        let height = if !is_batch {
            18.0
        } else if area.height < 200.0 {
            34.0
        } else {
            56.0
        };
        let (rest, below) = area.split_top(area.height - height - 6.0, 6.0);
        match model.stragglers.first() {
            Some(first) => straggler::draw(svg, model, first, below),
            None => {
                keyed_group(svg, "figure", (0.0, 0.0), |svg| {
                    draw_metric_line(svg, below, Colour::Text, [name, &value])
                });
                draw_notes(svg, model, below.split_top(18.0, 0.0).1);
            }
        }
        return rest;
    }

    let (rest, side) =
        area.split_left(area.width - 24.0 - if is_batch { SIDEBAR_WIDTH } else { 190.0 }, 24.0);
    svg.line([side.x - 12.0, side.y, side.x - 12.0, side.bottom()], Style::line(Colour::Line, 1.0));
    keyed_group(svg, "figure", (0.0, 0.0), |svg| {
        draw_headline_metric(svg, side, Colour::Text, [name, &value, ""])
    });
    let mut below = side.split_top(62.0, 0.0).1;
    below = below.split_top(draw_notes(svg, model, below), 12.0).1;

    let count =
        model.stragglers.len().min(((below.height + 12.0) / (STRAGGLER_HEIGHT + 12.0)) as usize);
    for (index, straggler) in model.stragglers.iter().enumerate().take(count) {
        let cell = below.cell(index, [1, count], 12.0);
        straggler::draw(
            svg,
            model,
            straggler,
            Area { height: cell.height.min(1.5 * STRAGGLER_HEIGHT), ..cell },
        );
    }
    rest
}

/// Draws further metrics or the legend, as many lines as fit. Returns their height.
fn draw_notes(svg: &mut SvgBuilder, model: &JobModel, area: Area) -> f64 {
    let lang = model.lang;
    let metrics = &model.frame.view.metrics;
    let lines = match model.structure {
        JobStructure::Stages(batch) => [
            lang.translate_with(
                Text::JobCopiesWon,
                &[&batch.copies_won.to_string(), &batch.copies.to_string()],
            ),
            lang.translate_with(Text::JobWasted, &[&seconds_label(batch.wasted)]),
        ],
        JobStructure::Graph(..) => [Text::JobLegendCritical, Text::JobLegendFetch]
            .map(|text| lang.translate(text).to_owned()),
        JobStructure::Independent => [
            lang.translate_with(
                Text::JobMeanTurnaround,
                &[&format_measured(&metrics.all, seconds_label(metrics.all.turnaround.mean))],
            ),
            lang.translate_with(
                Text::JobLongestTurnaround,
                &[&format_measured(&metrics.all, seconds_label(metrics.all.turnaround.max))],
            ),
        ],
    };

    let count = lines.len().min((area.height / 16.0) as usize);
    for (index, line) in lines.iter().enumerate().take(count) {
        draw_label(
            svg,
            (area.x, area.y + 13.0 + 17.0 * index as f64),
            small_style(),
            area.width,
            line,
        );
    }
    17.0 * count as f64
}

fn draw_bars(
    svg: &mut SvgBuilder,
    model: &JobModel,
    recent: &RecentBars,
    scale: Scale,
    row_area: impl Fn(usize, usize) -> Area,
) {
    let world = model.frame.world();
    let mut bars = BarRenderer::default();
    let mut labelled = Vec::<Area>::new();
    // A bar is a stretch of either running or I/O.
    for bar in recent.bars.iter().filter(|bar| bar.stretch == TaskPhase::Run) {
        let row = row_area(bar.node.index(), bar.lane.into());
        let Some(full_bar) = recent.area(scale, bar, row) else { continue };
        let input_fetch_width =
            scale.x(world.fetch_end(bar.node, bar.task, bar.start)) - full_bar.x;
        let (fetching, area) = full_bar.split_left(input_fetch_width.min(full_bar.width), 0.0);

        let (colour, texts) = bar_colour_and_labels(model, bar);
        let is_running = bar.end.is_none();
        let is_wasted = bar.outcome == Outcome::Lost
            || bar.outcome == Outcome::Preempted && world.job_task(bar.task).is_some();
        if fetching.width > 0.0 {
            svg.hatch(fetching, 5.0, Style::line(colour, 1.0).opacity(0.7));
        }
        bars.add(svg, area, Style::fill(colour).fill_opacity(if is_running { 1.0 } else { 0.28 }));
        if is_wasted {
            svg.hatch(area, 7.0, Style::line(colour, 1.0).opacity(0.45));
        }

        // Tasks that need less than a processor share a row, so label only one of them.
        if labelled.iter().any(|other| other.overlaps(full_bar.inset(0.5, 0.5))) {
            continue;
        }
        labelled.push(full_bar);
        caption_bar(
            svg,
            area,
            if is_running { Colour::TextOnFill } else { Colour::Text },
            &texts.each_ref().map(String::as_str),
        );

        if is_running && let Some(end) = world.projected_end(bar.node, bar.task) {
            let projection =
                Area { x: full_bar.right(), width: scale.x(end) - full_bar.right(), ..row };
            svg.rect(
                projection.inset(0.0, 0.5),
                2.0,
                Style::fill(colour).fill_opacity(0.07).with_outline(colour, 1.0).dash("4 3"),
            );
            draw_projected_end(svg, model, bar, projection, colour);
        }
    }
    bars.finish(svg);
}

/// Returns the colour of `bar` and its candidate labels.
fn bar_colour_and_labels(model: &JobModel, bar: &Span) -> (Colour, [String; 2]) {
    let world = model.frame.world();
    let name = world.task_name(bar.task);
    if let Some(member) = world.job_task(bar.task) {
        let is_straggler =
            model.stragglers.iter().any(|straggler| straggler.original.task.id == bar.task);
        return match member.slowdown() {
            _ if member.is_copy() => (
                Colour::Good,
                [
                    model.lang.translate_with(Text::JobCopyOf, &[name.trim_end_matches('\'')]),
                    model.lang.translate(Text::JobCopy).to_owned(),
                ],
            ),
            slowdown if slowdown > 1.0 => (
                Colour::Bad,
                [
                    model.lang.translate_with(
                        Text::JobTimesSlower,
                        &[&name, &format_trimmed(slowdown, 1)],
                    ),
                    name,
                ],
            ),
            _ if is_straggler => (Colour::Bad, [name, String::new()]),
            _ => (stage_colour(bar.class), Default::default()),
        };
    }

    if let Some(vertex) = model.vertex(bar.task) {
        return (
            if vertex.critical { Colour::Orange } else { Colour::Accent },
            [name, String::new()],
        );
    }

    let work = world.task_detail(bar.task).map(|detail| detail.task.work).unwrap_or_default();
    (
        if work >= model.long_threshold { Colour::Orange } else { Colour::Accent },
        [format!("{name} · {}", duration_label(work)), duration_label(work)],
    )
}

/// Draws the projected end time of a straggler or its copy on `ahead`, the future part of its bar.
fn draw_projected_end(
    svg: &mut SvgBuilder,
    model: &JobModel,
    bar: &Span,
    projection: Area,
    colour: Colour,
) {
    let mut runners = model
        .stragglers
        .iter()
        .flat_map(|straggler| [Some(straggler.original), straggler.copy])
        .flatten();
    let Some(RunningTask { end, .. }) = runners.find(|runner| runner.task.id == bar.task) else {
        return;
    };
    let end = duration_label(end.since(Time::ZERO));
    draw_centred_label(
        svg,
        projection,
        TextStyle::new(11.0, colour).bold(),
        &[&model.lang.translate_with(Text::JobWouldEnd, &[&end]), &end],
    );
}
