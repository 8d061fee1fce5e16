//! The stages of batch jobs: a tile for each task and a barrier between stages, or a bar for each
//! stage.

use super::model::JobModel;
use super::tile::{TileState, draw_title, stage_colour};
use crate::drawing::{
    draw_centred_label, draw_label, draw_progress_bar, heading_style, name_style, small_style,
    text_width,
};
use crate::pictures::canvas::{ClickAction, clickable_group, keyed_group};
use crate::pictures::names::truncate_name;
use crate::text::{Text, class_name};
use switchyard_api::view::{BatchJobView, BatchStageView, BatchStatus, BatchView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The maximum number of tasks in a stage for which each task gets a tile.
const TILES_MAX: u32 = 128;
/// The position of the stage index in the result of `JobTask::indices`.
const STAGE_INDEX: usize = 1;
/// The position of the task index in the result of `JobTask::indices`.
const TASK_INDEX: usize = 2;

pub fn draw(svg: &mut SvgBuilder, model: &JobModel, batch: &BatchView, area: Area) {
    let has_tiles = |job: &BatchJobView| {
        job.stages.len() <= 3 && job.stages.iter().all(|it| it.tasks <= TILES_MAX)
    };
    match &batch.jobs[..] {
        [job] if has_tiles(job) && area.width >= 600.0 => draw_pipeline(svg, model, job, area),
        [job] if has_tiles(job) && area.height >= 70.0 * job.stages.len() as f64 => {
            let mut rest = area;
            for (stage_index, share) in shares(job).into_iter().enumerate() {
                let (stage_area, below) = rest.split_top(share * (area.height + 8.0) - 8.0, 8.0);
                draw_tiles(svg, model, (stage_index, &job.stages[stage_index]), stage_area);
                rest = below;
            }
        }
        _ => draw_stage_bars(svg, model, batch, area),
    }
}

/// Returns each stage's fraction of the space. It grows with the square root of the number of
/// tasks, so that a small stage still fits its title.
fn shares(job: &BatchJobView) -> Vec<f64> {
    let size = |stage: &BatchStageView| f64::from(stage.tasks).sqrt() + 2.0;
    let total: f64 = job.stages.iter().map(size).sum();
    job.stages.iter().map(|stage| size(stage) / total).collect()
}

/// Draws the stages from left to right, each followed by the barrier that waits for all its tasks.
fn draw_pipeline(svg: &mut SvgBuilder, model: &JobModel, job: &BatchJobView, area: Area) {
    let count = job.stages.len();
    let mut rest = area;
    let link_width = 0.035 * area.width;
    let barrier_width = (0.1 * area.width).max(78.0);
    let stages_width = area.width + link_width - (barrier_width + 2.0 * link_width) * count as f64;

    for (stage_index, (stage, share)) in job.stages.iter().zip(shares(job)).enumerate() {
        let (stage_area, after) = rest.split_left(share * stages_width, link_width);
        let grid = draw_tiles(svg, model, (stage_index, stage), stage_area);
        let is_last = stage_index + 1 == count;
        let y = grid.middle().1;
        let is_done = stage.done == stage.tasks;
        let barrier = Area::new(after.x, y - 28.0, barrier_width - 1.0, 56.0);

        for row in 0..4 {
            let edge = grid.cell(row, [1, 4], 0.0).middle().1;
            let mut draw_link = |from: f64, to: f64| {
                let bend = (from + to) / 2.0;
                svg.curve(
                    [(from, edge), (bend, edge), (bend, y), (to, y)],
                    Style::line(Colour::NetworkLink, 1.0).opacity(0.7),
                );
            };
            draw_link(stage_area.right() + 2.0, barrier.x);
            if stage_index > 0 {
                draw_link(stage_area.x - 2.0, stage_area.x - link_width);
            }
        }

        let colour = if is_done { TileState::Done } else { TileState::NotReady }.draw(
            svg,
            barrier,
            if is_done { Colour::Good } else { Colour::Text },
        );
        let (above, below) = barrier.inset(0.0, 9.0).split_top(20.0, 0.0);
        let has_output = model
            .frame
            .session()
            .model()
            .batch
            .iter()
            .any(|it| it.jobs[0].stages[stage_index].output > 0.0);
        let title = if is_last {
            Text::JobResult
        } else if has_output {
            Text::JobShuffle
        } else {
            Text::JobBarrier
        };
        draw_centred_label(
            svg,
            above,
            TextStyle { colour, ..name_style() },
            &[model.lang.translate(title)],
        );
        let barrier_note =
            model.lang.translate_with(Text::JobNeedsAll, &[&stage.tasks.to_string()]);
        draw_centred_label(svg, below, small_style(), &[if is_done { "✓" } else { &barrier_note }]);

        rest = after.split_left(barrier_width, link_width).1;
    }
}

/// Draws the title and task tiles of a stage, in a run with a single job. Returns the area of the
/// tiles.
fn draw_tiles(
    svg: &mut SvgBuilder,
    model: &JobModel,
    (stage_index, stage): (usize, &BatchStageView),
    area: Area,
) -> Area {
    let world = model.frame.world();
    let count = stage.tasks as usize;
    // A straggler is a slow task. `original` is the task itself, as opposed to its speculative
    // copy.
    let stragglers = || {
        model
            .stragglers
            .iter()
            .filter(|straggler| straggler.original.job_task.indices()[STAGE_INDEX] == stage_index)
    };
    let is_slow = |index: &usize| {
        stragglers().any(|straggler| straggler.original.job_task.indices()[TASK_INDEX] == *index)
    };
    let slow: Vec<_> = (0..count).filter(is_slow).map(|index| (index + 1).to_string()).collect();
    let note = if slow.is_empty() {
        String::new()
    } else {
        model.lang.translate_with(Text::JobSlow, &[&slow.join(", ")])
    };
    let grid = draw_title(
        svg,
        area,
        &title(model, &model.frame.class_name(model.lang, stage.class), stage),
        (&note, Colour::Bad),
    );

    let mut states = vec![TileState::NotReady; count];
    for job_task in world.job_tasks().filter(|member| member.indices()[STAGE_INDEX] == stage_index)
    {
        let is_running = model
            .frame
            .view
            .workers
            .iter()
            .flat_map(|it| &it.running)
            .any(|task| task.id == job_task.id());
        // The simulator discards a task some time after it has ended.
        let task_state = world.task_detail(job_task.id()).map_or(TileState::Done, |it| {
            TileState::from_status(Some(it.status), is_running, true)
        });
        let state = &mut states[job_task.indices()[TASK_INDEX]];
        if !job_task.is_copy() || task_state == TileState::Done {
            *state = task_state;
        }
    }

    let rows = ((count as f64 * grid.height / grid.width.max(1.0)).sqrt().round() as usize)
        .clamp(1, count.max(1));
    for (index, state) in states.into_iter().enumerate() {
        let cell = grid.cell(
            index,
            [count.div_ceil(rows), rows],
            if grid.width < 300.0 { 2.0 } else { 4.0 },
        );
        let straggler = stragglers()
            .find(|straggler| straggler.original.job_task.indices()[TASK_INDEX] == index);
        let draw = |svg: &mut SvgBuilder| {
            let tile_area = Area { x: 0.0, y: 0.0, ..cell };
            let colour = state.draw(
                svg,
                tile_area,
                if straggler.is_some() { Colour::Bad } else { stage_colour(stage.class) },
            );
            draw_centred_label(
                svg,
                tile_area,
                TextStyle::new(11.0, colour),
                &[&(index + 1).to_string()],
            );
        };
        keyed_group(
            svg,
            &format!("tile-{state:?}-{stage_index}-{index}"),
            (cell.x, cell.y),
            |svg| match straggler {
                Some(straggler) => clickable_group(
                    svg,
                    ClickAction::Task(straggler.original.task.id),
                    &straggler.original.task.name,
                    draw,
                ),
                None => draw(svg),
            },
        );
    }
    grid
}

/// Draws a progress bar for as many stages as fit. Finished stages at the start are skipped if
/// there are too many.
fn draw_stage_bars(svg: &mut SvgBuilder, model: &JobModel, batch: &BatchView, area: Area) {
    let session = model.frame.session();
    let max_rows = ((area.height / 20.0) as usize).max(1);
    let stages =
        || batch.jobs.iter().flat_map(|job| job.stages.iter().map(move |stage| (job, stage)));
    let is_over =
        |job: &BatchJobView| matches!(job.status, BatchStatus::Done | BatchStatus::Failed);
    let finished_count =
        stages().take_while(|(job, stage)| is_over(job) || stage.done == stage.tasks).count();
    let shown: Vec<_> = stages()
        .skip(finished_count.min(stages().count().saturating_sub(max_rows)))
        .take(max_rows)
        .collect();

    let titles = shown.iter().map(|(job, stage)| {
        let stage_name = model.frame.class_name(model.lang, stage.class);
        let job = class_name(model.lang, &session.model().title, &job.name);
        title(
            model,
            &if batch.jobs.len() > 1 && job != stage_name {
                format!("{job}/{stage_name}")
            } else {
                stage_name
            },
            stage,
        )
    });
    let titles: Vec<_> = titles.collect();
    let left = titles
        .iter()
        .map(|title| text_width(heading_style(), title) + 8.0)
        .fold(0.0, f64::max)
        .min(0.62 * area.width);

    for (stage_index, ((_, stage), title)) in shown.iter().zip(&titles).enumerate() {
        let row = area.cell(stage_index, [1, shown.len()], 0.0);
        draw_label(svg, (row.x, row.middle().1 + 4.0), heading_style(), left - 6.0, title);
        let bar = row.split_left(left, 0.0).1.inset(0.0, (row.height / 2.0 - 11.0).max(3.0));
        let colour = stage_colour(stage.class);
        let share = |tasks: u32| f64::from(tasks) / f64::from(stage.tasks.max(1));
        let done = draw_progress_bar(svg, bar, colour, share(stage.done));
        let running = Area {
            x: done.right(),
            width: bar.width * share(stage.running + stage.fetching),
            ..bar
        };
        let slow = model
            .stragglers
            .iter()
            .filter(|straggler| straggler.original.task.class == stage.class)
            .count();
        svg.rect(running, 2.0, Style::fill(colour).fill_opacity(0.4));
        svg.rect(
            Area { width: running.width.min(bar.width * share(slow as u32)), ..running },
            1.0,
            Style::fill(Colour::Bad),
        );
    }
}

fn title(model: &JobModel, name: &str, stage: &BatchStageView) -> String {
    let done = model
        .lang
        .translate_with(Text::StageDone, &[&stage.done.to_string(), &stage.tasks.to_string()]);
    model.lang.translate_with(Text::GraphLabel, &[&truncate_name(name), &done])
}
