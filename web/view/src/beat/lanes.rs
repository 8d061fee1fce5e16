//! The board of a level with several CPUs: a tray of tasks above a lane for each CPU. A task keeps
//! its place in the tray until it is chosen, and then slides into its lane.

use super::board::{AXIS_HEIGHT, Board, Piece, Target, format_seconds, span};
use super::stacking::lanes_of_bars;
use super::words::describe_option;
use crate::text::{Lang, Text};
use crate::wording::fill_text;
use switchyard_api::exercise::beat::{Level, MoveKind, Play, Schedule, ScoreKind};
use switchyard_diagram::svg::Area;

/// The space between the tray and the lanes, in rows. It holds the stars of the finishing lines.
const TRAY_GAP: f64 = 0.6;
/// The space between two tasks in the tray, in seconds.
const TASK_GAP: f64 = 0.8;
/// The space between two columns of a graph, in seconds.
const ARROW_LENGTH: f64 = 1.4;
/// The space above and below a bar in its lane, in rows.
const BAR_MARGIN: f64 = 0.06;
/// The height of one CPU of a tall task in the tray, in rows.
const TRAY_CPU_HEIGHT: f64 = 0.72;

pub(super) fn board(play: &Play, lang: Lang) -> Board {
    let level = play.level();
    let options = play.decision().map_or(&[][..], |decision| &decision.options);
    let previews: Vec<_> =
        options.iter().filter_map(|it| Some((*it, play.preview(*it)?))).collect();
    let usual_seconds = f64::from(level.naive.schedule.end() + 1);
    let seconds = previews.iter().map(|(_, it)| it.end().into()).fold(usual_seconds, f64::max);

    let slots = tray(play, usual_seconds, seconds);
    let top = slots.iter().map(|slot| slot.bottom()).fold(2.0, f64::max) + TRAY_GAP;
    let bottom = top + (level.worker_count * level.cpu_count) as f64;
    let mut board = Board { seconds, rows: bottom + AXIS_HEIGHT, ..Board::default() };
    add_lanes(&mut board, level, top);
    if level.score_kind == ScoreKind::End {
        add_finishing_lines(&mut board, level, [top, bottom]);
    }
    add_tasks(&mut board, play, &slots, top, lang);
    board.add_axis(bottom, Some((play.now(), [top, bottom])));

    for (option, schedule) in previews {
        let is_deal = level.move_kind == MoveKind::Deal;
        let task = if is_deal { play.moves().len() } else { option };
        let area =
            if is_deal { Area::new(0.0, top + option as f64, seconds, 1.0) } else { slots[task] };
        let mut preview = bars(level, &schedule, top, "bar preview");
        preview.retain(|piece| piece.task == Some(task));
        if is_deal {
            let wait = level.waiting_seconds(&schedule, task, 0).len();
            preview[0].detail = fill_text(lang, Text::BeatWouldWait, &[&wait]);
        }
        board.targets.push(Target {
            option,
            area,
            label: describe_option(play, option, lang),
            preview,
        });
    }
    board
}

/// Adds a lane for each CPU, from the row `top` on.
pub(super) fn add_lanes(board: &mut Board, level: &Level, top: f64) {
    for lane in 0..level.worker_count * level.cpu_count {
        let name = if level.worker_count > 1 {
            level.worker_name(lane)
        } else {
            format!("CPU {}", lane + 1)
        };
        board.add_lane("lane", &name, top + lane as f64 + BAR_MARGIN, 1.0 - 2.0 * BAR_MARGIN);
    }
}

/// Returns the pieces of the bars of `schedule`, in lanes that begin at the row `top`.
pub(super) fn bars(
    level: &Level,
    schedule: &Schedule,
    top: f64,
    class: &'static str,
) -> Vec<Piece> {
    let mut pieces = Vec::<Piece>::new();
    for (bar, blocks) in schedule.bars.iter().zip(lanes_of_bars(level, schedule)) {
        for block in blocks {
            let area = span(bar.start, bar.end, top + block.start as f64, block.len() as f64);
            let part = pieces.iter().filter(|piece| piece.task == Some(bar.task)).count();
            let piece =
                Piece::new(format!("task-{}-{part}", bar.task), class, area.inset(0.0, BAR_MARGIN));
            let length = format_seconds(bar.end - bar.start);
            pieces.push(piece.of_task(bar.task).with_text(&level.tasks[bar.task].name, &length));
        }
    }
    pieces
}

fn add_finishing_lines(board: &mut Board, level: &Level, [top, bottom]: [f64; 2]) {
    for (stars, mark) in (1..).zip(level.marks()) {
        let Some(second) = mark else { continue };
        let line =
            Piece::new(format!("mark-{stars}"), "finish", span(second, second, top, bottom - top));
        board.pieces.push(line.with_text("★", &stars.to_string()));
    }
}

/// Adds each task, in its slot or in its lane. The tasks keep their order, so that their elements do.
fn add_tasks(board: &mut Board, play: &Play, slots: &[Area], top: f64, lang: Lang) {
    let level = play.level();
    let placed = bars(level, play.schedule(), top, "bar solid");
    let is_deal = level.move_kind == MoveKind::Deal;

    for (index, (task, slot)) in level.tasks.iter().zip(slots).enumerate() {
        let slot = slot.inset(0.0, 2.0 * BAR_MARGIN);
        for &earlier in &task.after {
            let from = slots[earlier];
            board.arrows.push([(from.right(), from.middle().1), (slot.x, slot.middle().1)]);
        }

        if play.schedule().start_of(index).is_some() {
            if !is_deal {
                let left = Piece::new(format!("slot-{index}"), "bar left", slot);
                board.pieces.push(left.with_text(&task.name, ""));
            }
            board.pieces.extend(placed.iter().filter(|piece| piece.task == Some(index)).cloned());
            continue;
        }

        let mut detail = format_seconds(task.work);
        let class = match play.decision() {
            _ if is_deal && index == play.moves().len() => "bar solid",
            _ if is_deal => {
                let note = Area { y: slot.bottom(), height: 0.5, ..slot };
                let arrival = fill_text(lang, Text::BeatAt, &[&task.arrival]);
                board
                    .pieces
                    .push(Piece::new(format!("at-{index}"), "under", note).with_text(&arrival, ""));
                "bar coming chip"
            }
            Some(decision) if decision.options.contains(&index) => "bar option",
            _ => "bar coming",
        };
        if task.cpus > 1 {
            detail = fill_text(lang, Text::BeatOnCpus, &[&detail, &task.cpus]);
        }
        let class = if task.cpus > 1 { "bar option tall" } else { class };
        let piece = Piece::new(format!("task-{index}-0"), class, slot);
        board.pieces.push(piece.of_task(index).with_text(&task.name, &detail));
    }
}

/// Returns the slot of each task. The slots fit into `usual_seconds`, and the board has `seconds`.
fn tray(play: &Play, usual_seconds: f64, seconds: f64) -> Vec<Area> {
    let level = play.level();
    if level.move_kind == MoveKind::Deal {
        line_of_arrivals(play, seconds)
    } else if level.tasks.iter().any(|task| !task.after.is_empty()) {
        graph(level)
    } else {
        shelves(level, usual_seconds)
    }
}

/// Puts the task that is being dealt at its arrival, below a row of those that are still to come.
fn line_of_arrivals(play: &Play, seconds: f64) -> Vec<Area> {
    let tasks = &play.level().tasks;
    let pitch = seconds / (tasks.len() - 1) as f64;
    let mut slots = Vec::new();
    for (index, task) in tasks.iter().enumerate() {
        slots.push(if index <= play.moves().len() {
            span(task.arrival, task.arrival + task.work, 1.4, 1.0)
        } else {
            Area::new(pitch * (index - 1) as f64, 0.0, pitch * 0.92, 0.9)
        });
    }
    slots
}

/// Puts each task one column to the right of the last that it waits for, and level with those tasks
/// if it is alone in its column.
fn graph(level: &Level) -> Vec<Area> {
    let mut columns = Vec::<usize>::new();
    for task in &level.tasks {
        columns.push(task.after.iter().map(|earlier| columns[*earlier] + 1).max().unwrap_or(0));
    }

    let mut slots = Vec::<Area>::new();
    for (task, column) in level.tasks.iter().zip(&columns) {
        let to_the_left = slots.iter().zip(&columns).filter(|(_, other)| *other < column);
        let x = to_the_left.map(|(slot, _)| slot.right() + ARROW_LENGTH).fold(0.0, f64::max);
        let y = if columns.iter().filter(|other| *other == column).count() == 1 {
            task.after.iter().map(|earlier| slots[*earlier].y).sum::<f64>()
                / task.after.len() as f64
        } else {
            columns[..slots.len()].iter().filter(|other| *other == column).count() as f64
        };
        slots.push(Area::new(x, y, task.work.into(), 1.0));
    }
    slots
}

/// Puts the tasks side by side in their order, on as many shelves of this `width` as they need.
fn shelves(level: &Level, width: f64) -> Vec<Area> {
    let mut slots = Vec::<Area>::new();
    let (mut x, mut y) = (0.0, 0.0);
    for task in &level.tasks {
        let work = f64::from(task.work);
        if x + work > width {
            (x, y) = (0.0, slots.iter().map(|slot| slot.bottom()).fold(0.0, f64::max));
        }
        slots.push(Area::new(x, y, work, (task.cpus as f64 * TRAY_CPU_HEIGHT).max(1.0)));
        x += work + TASK_GAP;
    }
    slots
}
