//! The board of a level with one CPU: the CPU's strip, and a row for each task.

use super::board::{AXIS_HEIGHT, Board, Piece, Target, format_seconds, span};
use super::words::describe_option;
use crate::text::{Lang, Text};
use crate::wording::fill_text;
use switchyard_api::exercise::beat::{Play, ScoreKind, Task};

/// The row of the first task.
const FIRST_ROW: f64 = 1.0 + AXIS_HEIGHT;
/// The space above and below a bar in its row.
const BAR_MARGIN: f64 = 0.16;

pub(super) fn board(play: &Play, lang: Lang) -> Board {
    let level = play.level();
    let rows = FIRST_ROW + level.tasks.len() as f64;
    // The CPU is never idle, so every schedule ends at the same time.
    let seconds = level.naive.schedule.end().into();
    let mut board = Board { seconds, rows, has_notes: true, ..Board::default() };

    board.add_lane("lane", "CPU", 0.0, 1.0);
    for bar in &play.schedule().bars {
        let area = span(bar.start, bar.end, 0.0, 1.0);
        let piece = Piece::new(format!("cpu-{}", bar.start), "bar solid grows", area);
        board.pieces.push(piece.of_task(bar.task).with_text(&level.tasks[bar.task].name, ""));
    }

    for task in 0..level.tasks.len() {
        add_row(&mut board, play, task, lang);
    }
    board.add_axis(1.0, Some((play.now(), [0.0, rows])));
    board
}

fn add_row(board: &mut Board, play: &Play, index: usize, lang: Lang) {
    let (level, schedule, now) = (play.level(), play.schedule(), play.now());
    let task = &level.tasks[index];
    let row = board.add_lane("row", &task.name, FIRST_ROW + index as f64, 1.0);
    let in_row = |start, end| span(start, end, row.y, 1.0).inset(0.0, BAR_MARGIN);
    let mut add = |key: String, class, area, name: &str, detail: &str| {
        board.pieces.push(Piece::new(key, class, area).of_task(index).with_text(name, detail));
    };

    let is_wait_scored = level.score_kind == ScoreKind::Wait;
    let waits =
        if is_wait_scored { level.waiting_seconds(schedule, index, now) } else { Vec::new() };
    for (count, second) in (1..).zip(waits) {
        let class =
            if level.wait_limit.is_some_and(|limit| count > limit) { "dot bad" } else { "dot" };
        add(format!("dot-{index}-{second}"), class, in_row(second, second + 1), "", "");
    }
    for bar in schedule.bars_of(index) {
        add(format!("done-{}", bar.start), "bar done", in_row(bar.start, bar.end), &task.name, "");
    }

    let remaining = task.work - schedule.work_done(index);
    let is_option = play.decision().is_some_and(|decision| decision.options.contains(&index));
    if remaining > 0 {
        let start = task.arrival.max(now);
        let class = if is_option { "bar option" } else { "bar coming" };
        let (length, name, detail) = if level.hides_lengths {
            (1, "?", String::new())
        } else {
            (remaining, &*task.name, format_seconds(remaining))
        };
        add(format!("task-{index}"), class, in_row(start, start + length), name, &detail);
    }

    let (is_bad, note) = note(play, index, lang);
    if let Some(deadline) = task.deadline {
        let class = match (is_bad, remaining) {
            (true, _) => "flag bad",
            (false, 0) => "flag good",
            (false, _) => "flag",
        };
        let time = format_seconds(deadline);
        add(format!("flag-{index}"), class, in_row(deadline, deadline), "", &time);
    }
    add(format!("note-{index}"), if is_bad { "note bad" } else { "note" }, row, &note, "");

    if let Some(end) = play.preview(index).and_then(|preview| preview.end_of(index)) {
        let preview = Piece::new("preview".to_owned(), "bar preview", span(now, end, 0.0, 1.0));
        board.targets.push(Target {
            option: index,
            area: row,
            label: describe_option(play, index, lang),
            preview: vec![preview.of_task(index).with_text(&task.name, "")],
        });
    }
}

/// Returns the remark on the task with this `index`, and whether it is bad news.
fn note(play: &Play, index: usize, lang: Lang) -> (bool, String) {
    let (level, schedule, now) = (play.level(), play.schedule(), play.now());
    let Task { arrival, work, deadline, .. } = level.tasks[index];
    let completion = level.completion(schedule, index);

    if let Some(deadline) = deadline {
        let end = completion.unwrap_or(now + work);
        let text = match (completion, end > deadline) {
            (Some(_), true) => Text::BeatLateBy,
            (Some(_), false) => return (false, lang.translate(Text::BeatOnTime).to_owned()),
            (None, true) => Text::BeatWouldBeLate,
            (None, false) => Text::BeatToSpare,
        };
        return (end > deadline, fill_text(lang, text, &[&end.abs_diff(deadline)]));
    }

    let waited = level.waiting_seconds(schedule, index, now).len() as u32;
    match level.wait_limit {
        _ if arrival > now => (false, fill_text(lang, Text::BeatArrivesAt, &[&arrival])),
        Some(limit) => (waited > limit, fill_text(lang, Text::BeatWaitedOf, &[&waited, &limit])),
        None => (false, fill_text(lang, Text::BeatWaited, &[&waited])),
    }
}
