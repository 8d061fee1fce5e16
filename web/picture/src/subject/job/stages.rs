//! The stages of batch jobs: a tile for each task and a barrier between stages, or a bar for each stage.

use super::model::Model;
use super::tile::{State, draw_title, meter, stage_colour};
use crate::parts::{centred_label, heading_style, label, name_style, small_style, text_width};
use crate::subject::canvas::{ClickAction, button, keyed_group};
use crate::subject::lanes::truncate_name;
use crate::text::{Text, class_name};
use switchyard::view::{BatchJobView, BatchStageView, BatchStatus, BatchView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The most tasks of a stage that have a tile each.
const TILES_MAX: u32 = 128;

pub fn draw(pen: &mut SvgBuilder, model: &Model, batch: &BatchView, area: Area) {
    let has_tiles = |job: &BatchJobView| job.stages.len() <= 3 && job.stages.iter().all(|it| it.tasks <= TILES_MAX);
    match &batch.jobs[..] {
        [job] if has_tiles(job) && area.width >= 600.0 => flow(pen, model, job, area),
        [job] if has_tiles(job) && area.height >= 70.0 * job.stages.len() as f64 => {
            let mut rest = area;
            for (place, share) in shares(job).into_iter().enumerate() {
                let (own, below) = rest.split_top(share * (area.height + 8.0) - 8.0, 8.0);
                tiles(pen, model, (place, &job.stages[place]), own);
                rest = below;
            }
        }
        _ => bars(pen, model, batch, area),
    }
}

/// The share of the room for each stage. It grows with the root of its tasks, so that a small stage keeps its title.
fn shares(job: &BatchJobView) -> Vec<f64> {
    let size = |stage: &BatchStageView| f64::from(stage.tasks).sqrt() + 2.0;
    let all: f64 = job.stages.iter().map(size).sum();
    job.stages.iter().map(|stage| size(stage) / all).collect()
}

/// Stages from left to right, each with the barrier that waits for all its tasks.
fn flow(pen: &mut SvgBuilder, model: &Model, job: &BatchJobView, area: Area) {
    let count = job.stages.len();
    let mut rest = area;
    let link = 0.035 * area.width;
    let wide = (0.1 * area.width).max(78.0);
    let room = area.width + link - (wide + 2.0 * link) * count as f64;
    for (place, (stage, share)) in job.stages.iter().zip(shares(job)).enumerate() {
        let (own, after) = rest.split_left(share * room, link);
        let grid = tiles(pen, model, (place, stage), own);
        let is_last = place + 1 == count;
        let y = grid.middle().1;
        let is_done = stage.done == stage.tasks;
        let barrier = Area::new(after.x, y - 28.0, wide - 1.0, 56.0);
        for row in 0..4 {
            let edge = grid.cell(row, [1, 4], 0.0).middle().1;
            let mut fan = |from: f64, to: f64| {
                let bend = (from + to) / 2.0;
                pen.curve(
                    [(from, edge), (bend, edge), (bend, y), (to, y)],
                    Style::line(Colour::Link, 1.0).opacity(0.7),
                );
            };
            fan(own.right() + 2.0, barrier.x);
            if place > 0 {
                fan(own.x - 2.0, own.x - link);
            }
        }
        let colour = if is_done { State::Done } else { State::Held }.draw(
            pen,
            barrier,
            if is_done { Colour::Good } else { Colour::Text },
        );
        let (above, below) = barrier.inset(0.0, 9.0).split_top(20.0, 0.0);
        let has_output = model.frame.session().scenario().batch.iter().any(|it| it.jobs[0].stages[place].output > 0.0);
        let title = if is_last {
            Text::JobResult
        } else if has_output {
            Text::JobShuffle
        } else {
            Text::JobBarrier
        };
        centred_label(pen, above, TextStyle { colour, ..name_style() }, &[model.lang.translate(title)]);
        let needs = model.lang.fill(Text::JobNeedsAll, &[&stage.tasks.to_string()]);
        centred_label(pen, below, small_style(), &[if is_done { "✓" } else { &needs }]);
        rest = after.split_left(wide, link).1;
    }
}

/// The tasks of a stage of the only job, under its title; returns their area.
fn tiles(pen: &mut SvgBuilder, model: &Model, (place, stage): (usize, &BatchStageView), area: Area) -> Area {
    let session = model.frame.session();
    let count = stage.tasks as usize;
    let races = || model.stragglers.iter().filter(|race| race.original.member.place()[1] == place);
    let is_slow = |index: &usize| races().any(|race| race.original.member.place()[2] == *index);
    let slow: Vec<_> = (0..count).filter(is_slow).map(|index| (index + 1).to_string()).collect();
    let note = if slow.is_empty() { String::new() } else { model.lang.fill(Text::JobSlow, &[&slow.join(", ")]) };
    let grid = draw_title(
        pen,
        area,
        &title(model, &model.frame.class_name(model.lang, stage.class), stage),
        (&note, Colour::Bad),
    );
    let mut states = vec![State::Held; count];
    for member in session.world().job_tasks().filter(|member| member.place()[1] == place) {
        let runs = model.frame.view.workers.iter().flat_map(|it| &it.running).any(|task| task.id == member.id());
        // The core forgets a task some time after it has ended.
        let own = session.task(member.id()).map_or(State::Done, |it| State::of(Some(it.status), runs, true));
        let state = &mut states[member.place()[2]];
        if !member.is_copy() || own == State::Done {
            *state = own;
        }
    }
    let rows = ((count as f64 * grid.height / grid.width.max(1.0)).sqrt().round() as usize).clamp(1, count.max(1));
    for (index, state) in states.into_iter().enumerate() {
        let cell = grid.cell(index, [count.div_ceil(rows), rows], if grid.width < 300.0 { 2.0 } else { 4.0 });
        let race = races().find(|race| race.original.member.place()[2] == index);
        let draw = |pen: &mut SvgBuilder| {
            let own = Area { x: 0.0, y: 0.0, ..cell };
            let colour = state.draw(pen, own, if race.is_some() { Colour::Bad } else { stage_colour(stage.class) });
            centred_label(pen, own, TextStyle::new(11.0, colour), &[&(index + 1).to_string()]);
        };
        keyed_group(pen, &format!("tile-{state:?}-{place}-{index}"), (cell.x, cell.y), |pen| match race {
            Some(race) => button(pen, ClickAction::Task(race.original.task.id), &race.original.task.name, draw),
            None => draw(pen),
        });
    }
    grid
}

/// A bar for each stage, from the first job that has not ended on, as many as fit.
fn bars(pen: &mut SvgBuilder, model: &Model, batch: &BatchView, area: Area) {
    let session = model.frame.session();
    let most = ((area.height / 20.0) as usize).max(1);
    let stages = || batch.jobs.iter().flat_map(|job| job.stages.iter().map(move |stage| (job, stage)));
    let is_over = |job: &BatchJobView| matches!(job.status, BatchStatus::Done | BatchStatus::Failed);
    let behind = stages().take_while(|(job, stage)| is_over(job) || stage.done == stage.tasks).count();
    let shown: Vec<_> = stages().skip(behind.min(stages().count().saturating_sub(most))).take(most).collect();
    let titles = shown.iter().map(|(job, stage)| {
        let own = model.frame.class_name(model.lang, stage.class);
        let job = class_name(model.lang, &session.scenario().title, &job.name);
        title(model, &if batch.jobs.len() > 1 && job != own { format!("{job}/{own}") } else { own }, stage)
    });
    let titles: Vec<_> = titles.collect();
    let left =
        titles.iter().map(|title| text_width(heading_style(), title) + 8.0).fold(0.0, f64::max).min(0.62 * area.width);
    for (place, ((_, stage), title)) in shown.iter().zip(&titles).enumerate() {
        let row = area.cell(place, [1, shown.len()], 0.0);
        label(pen, (row.x, row.middle().1 + 4.0), heading_style(), left - 6.0, title);
        let bar = row.split_left(left, 0.0).1.inset(0.0, (row.height / 2.0 - 11.0).max(3.0));
        let colour = stage_colour(stage.class);
        let share = |tasks: u32| f64::from(tasks) / f64::from(stage.tasks.max(1));
        let done = meter(pen, bar, colour, share(stage.done));
        let running = Area { x: done.right(), width: bar.width * share(stage.running + stage.fetching), ..bar };
        let slow = model.stragglers.iter().filter(|race| race.original.task.class == stage.class).count();
        pen.rect(running, 2.0, Style::fill(colour).fill_opacity(0.4));
        pen.rect(
            Area { width: running.width.min(bar.width * share(slow as u32)), ..running },
            1.0,
            Style::fill(Colour::Bad),
        );
    }
}

fn title(model: &Model, name: &str, stage: &BatchStageView) -> String {
    let done = model.lang.fill(Text::StageDone, &[&stage.done.to_string(), &stage.tasks.to_string()]);
    model.lang.fill(Text::GraphLabel, &[&truncate_name(name), &done])
}
