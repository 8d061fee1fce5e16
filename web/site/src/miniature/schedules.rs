//! Miniatures that are Gantt charts.

use super::{CONTENT, bold, draw_block, draw_row_text, run_builtin, time_slice};
use anyhow::{Context as _, Result};
use switchyard_api::clock::Time;
use switchyard_api::session::Session;
use switchyard_api::trace::{JobEvent, ResilienceEvent};
use switchyard_api::view::Span;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};
use switchyard_view::drawing::{name_style, small_style};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::{Lang, class_name};

/// The colours of tasks, in the order of their arrival.
const TASK_COLOURS: [Colour; 3] = [Colour::Indigo, Colour::Orange, Colour::Teal];

/// Draws the convoy above the same tasks with the shortest first.
pub fn convoy(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let shortest_first = run_builtin("convoy-sjf")?;
    let rows = [
        (&*run, lang.pick("First come, first served", "先来先服务")),
        (&shortest_first, lang.pick("Shortest job first", "短作业优先")),
    ];
    for (index, (run, name)) in rows.into_iter().enumerate() {
        let (heading, row) = CONTENT.cell(index, [1, 2], 6.0).split_top(14.0, 3.0);
        draw_row_text(svg, row.x, heading, small_style(), name);
        draw_processor(svg, run, Area { width: 228.0, ..row });
        draw_row_text(svg, row.right(), row, name_style().right_aligned(), &mean_wait(run));
    }
    svg.text(
        CONTENT.right(),
        21.0,
        small_style().right_aligned(),
        lang.pick("mean wait", "平均等待"),
    );
    Ok(())
}

/// Draws the textbook's round robin exercise with its answer.
pub fn round_robin(svg: &mut SvgBuilder, lang: Lang) -> Result<()> {
    let run = run_builtin("round-robin-quantum")?;
    let row = Area { y: 32.0, height: 36.0, ..CONTENT };
    svg.text(row.x, 23.0, small_style(), lang.pick("Round robin", "时间片轮转"));
    let answer = format!("{} {}", lang.pick("mean wait", "平均等待"), mean_wait(&run));
    svg.text(row.right(), 23.0, bold(Colour::Text).right_aligned(), &answer);
    draw_processor(svg, &run, row);
    for at in run.spans().iter().map(|span| period(span)[1]).chain([Time::ZERO]) {
        let x = time_slice(row, busy_period(&run), [at, at]).x;
        svg.text(x, 85.0, small_style().centred(), &format_trimmed(at.as_secs_f64(), 1));
    }
    Ok(())
}

/// Draws the jobs of one machine, each as high as the number of its processors.
pub fn backfilling(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let [processors, ..] = run.view().workers.first().context("no machine")?.capacity;
    let mut free_at = vec![Time::ZERO; processors as usize];
    let unit = CONTENT.height / processors;
    for span in run.spans() {
        let [start, end] = period(span);
        let [demand, ..] = run.task(span.task).context("an unknown task")?.task.demand;
        let is_free = |times: &[Time]| times.iter().all(|at| *at <= start);
        let first = free_at.windows(demand as usize).position(is_free).context("no room")?;
        free_at[first..][..demand as usize].fill(end);
        let y = CONTENT.bottom() - unit * (first as f64 + demand);
        let row = Area { y, height: unit * demand, ..CONTENT };
        let area = time_slice(row, busy_period(run), [start, end]).inset(1.0, 1.0);
        let mut label =
            class_name(lang, &run.model().title, &run.class_name(span.class)).to_owned();
        // Tasks are numbered in the order of their arrival.
        let overtaken = run
            .spans()
            .iter()
            .filter(|other| other.task < span.task && other.start > start)
            .count();
        if overtaken > 1 {
            label += lang.pick(" jumps ahead", "插队");
        }
        draw_block(svg, area, if overtaken > 0 { Colour::Orange } else { Colour::Indigo }, &label);
    }
    Ok(())
}

/// Draws the processors of two nodes until a copy on one overtakes a straggler on the other.
pub fn straggler(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let span_of = |task| run.spans().iter().find(|span| span.task == task);
    let race = run.trace().iter().find_map(|event| match event.kind.resilience_event()? {
        ResilienceEvent::Batch(JobEvent::TaskCancelled { task, winner: Some(copy) })
            if copy > task =>
        {
            Some((span_of(task)?, span_of(copy)?, event.at))
        }
        _ => None,
    });
    let (slow, copy, end) = race.context("no copy wins")?;

    let is_shown = |span: &&Span| [slow.node, copy.node].contains(&span.node) && span.start < end;
    let mut spans: Vec<_> = run.spans().iter().filter(is_shown).collect();
    spans.sort_by_key(|span| (span.node, span.lane));
    let processors: Vec<_> = spans.chunk_by(|a, b| (a.node, a.lane) == (b.node, b.lane)).collect();

    for (index, processor) in processors.iter().enumerate() {
        let row = Area { width: 206.0, ..CONTENT }.cell(index, [1, processors.len()], 3.0);
        for span in *processor {
            let area = time_slice(row, [Time::ZERO, end], period(span)).inset(1.0, 0.0);
            let note_x = row.right() + 6.0;
            if span.task == slow.task {
                draw_block(svg, area, Colour::Bad, lang.pick("straggler", "慢任务"));
                draw_row_text(
                    svg,
                    note_x,
                    row,
                    bold(Colour::Bad),
                    lang.pick("cancelled", "被取消"),
                );
            } else if span.task == copy.task {
                draw_block(svg, area, Colour::Good, lang.pick("copy", "备份"));
                draw_row_text(
                    svg,
                    note_x,
                    row,
                    bold(Colour::Good),
                    lang.pick("ends first", "先完成"),
                );
            } else {
                svg.rect(area, 3.0, Style::fill(Colour::Indigo).fill_opacity(0.3));
            }
        }
    }
    Ok(())
}

/// Draws the tasks of a run that has one processor.
fn draw_processor(svg: &mut SvgBuilder, run: &Session, row: Area) {
    for span in run.spans() {
        let area = time_slice(row, busy_period(run), period(span)).inset(0.75, 0.0);
        let colour = TASK_COLOURS[span.task.0 as usize % TASK_COLOURS.len()];
        draw_block(svg, area, colour, &run.task_name(span.task));
    }
}

fn period(span: &Span) -> [Time; 2] {
    [span.start, span.end.unwrap_or(Time::NEVER)]
}

/// Returns the period from the start of `run` to the end of its last task.
fn busy_period(run: &Session) -> [Time; 2] {
    [Time::ZERO, run.spans().iter().filter_map(|span| span.end).max().unwrap_or(run.now())]
}

fn mean_wait(run: &Session) -> String {
    format!("{} s", format_trimmed(run.view().metrics.all.wait.mean, 2))
}
