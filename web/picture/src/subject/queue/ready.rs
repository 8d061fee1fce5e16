//! The ready queue and the CPU. A task is a block as long as its work, pale where that is done; the front is on the right.

use super::model::{Entry, Model, NODE};
use super::order::slice_of_level;
use crate::chart::bars::caption_bar;
use crate::parts::{
    arrow, centred_label, heading_style, label, name_style, pending_style, pill, small_style, text_width,
};
use crate::subject::canvas::{Canvas, ClickAction, button, keyed_group};
use crate::subject::lanes::{duration_label, truncate_name};
use crate::text::Text;
use switchyard::clock::Duration;
use switchyard::policy::Measure;
use switchyard::queue::LevelDiscipline;
use switchyard::view::{Health, Outcome, TaskPhase, TaskView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const HEADING: f64 = 20.0;
/// The room of the way back from the CPU.
const RETURN_PATH_SPACE: f64 = 30.0;
/// The height of the CPU below the queue, with its arrow.
const CPU_BELOW: f64 = 76.0;
/// The most blocks of all lanes that have their full size, and the width of the others.
const FULL_MAX: usize = 18;
const COMPACT_HEIGHT: f64 = 18.0;

/// A level of the queue, or the tasks that do I/O.
struct Lane<'a> {
    title: String,
    note: String,
    entries: Vec<&'a Entry<'a>>,
    /// How many more are in it.
    hidden: usize,
    is_io: bool,
}

/// The height that the queue and the CPU take of a canvas.
pub fn height(canvas: &Canvas, model: &Model) -> f64 {
    let lanes = (model.level_rows(canvas.area.height) + usize::from(model.has_io)) as f64;
    let (wanted, share) = match (canvas.is_low(), canvas.is_narrow()) {
        (true, _) => (HEADING + (lanes * 40.0).max(66.0), 0.57),
        (_, true) => (HEADING + (lanes * 54.0).max(72.0) + CPU_BELOW, 0.6),
        _ => (HEADING + (lanes * 76.0).max(0.25 * canvas.area.height).max(100.0) + RETURN_PATH_SPACE, 0.56),
    };
    wanted.min(share * canvas.area.height)
}

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let is_roomy = !canvas.is_low() && !canvas.is_narrow();
    let is_below = !canvas.is_low() && canvas.is_narrow();
    let body = area.split_top(HEADING, 0.0).1;
    let (queue, cpu) = if is_below {
        body.split_top(body.height - CPU_BELOW, 18.0)
    } else {
        let (gap, back) = if is_roomy { (0.055 * area.width, RETURN_PATH_SPACE) } else { (18.0, 0.0) };
        Area { height: body.height - back, ..body }.split_left(0.7 * area.width - gap, gap)
    };
    let cpu = cpu.inset(1.0, ((cpu.height - 160.0) / 2.0).max(if is_below { 0.0 } else { 5.0 }));
    head(pen, canvas, model, if canvas.is_narrow() { area } else { Area { y: area.y, ..queue } });
    let lanes = lanes(canvas, model);
    let place = |lane: usize| {
        let cell = queue.cell(lane, [1, lanes.len()], if is_roomy { 6.0 } else { 3.0 });
        Area { width: cell.width - if is_below && lanes[lane].is_io { 28.0 } else { 0.0 }, ..cell }
    };
    let next = lanes.iter().position(|lane| !lane.is_io && !lane.entries.is_empty());
    for (number, lane) in lanes.iter().enumerate() {
        let (fill, edge) =
            if next == Some(number) { (Colour::AccentWash, Colour::Accent) } else { (Colour::Panel, Colour::Line) };
        let look = if lane.is_io { pending_style() } else { Style::fill(fill).edge(edge, 1.0) };
        pen.rect(place(number).inset(0.5, 0.5), 8.0, look);
        let room = draw_title(pen, canvas, lane, place(number));
        blocks(pen, canvas, model, lane, (room, FULL_MAX / lanes.len()));
    }
    let colour = if next.is_some() { Colour::Accent } else { Colour::Strong };
    if is_below {
        // It leaves the lowest ready lane, past the tasks that do I/O.
        let from = place(lanes.len() - 1 - usize::from(model.has_io)).bottom();
        arrow(pen, (queue.right() - 14.0, from), (queue.right() - 14.0, cpu.y - 2.0), colour);
    } else {
        let y = next.map_or(cpu.middle().1, |next| place(next).middle().1);
        arrow(pen, (queue.right(), y), (cpu.x - 3.0, y.min(cpu.bottom() - 12.0).max(cpu.y + 12.0)), colour);
    }
    processor(pen, canvas, model, cpu);
    if is_roomy {
        return_path(pen, model, cpu, queue);
    }
}

fn lanes<'a>(canvas: &Canvas, model: &'a Model) -> Vec<Lane<'a>> {
    let count = model.level_rows(canvas.area.height);
    let policy = &canvas.frame.view.queue_policy;
    let lane = |level: usize| {
        let is_last = level + 1 == count;
        let title = match model.level_label(level, count) {
            _ if model.order.measure != Measure::Level => String::new(),
            number if canvas.is_narrow() => number,
            number => canvas.fill(Text::QueueLevel, &[&number]),
        };
        let slice = slice_of_level(policy, level).map(|slice| canvas.fill(Text::QueueSlice, &[&duration_label(slice)]));
        let entries = model.waiting.iter().filter(|it| model.order.level(it.key).min(count - 1) == level).collect();
        let hidden = if is_last { model.waiting_count - model.waiting.len() } else { 0 };
        let note = match LevelDiscipline::of(level, policy.params.iter().map(|(_, value)| value)) {
            LevelDiscipline::RoundRobin => slice.unwrap_or_default(),
            LevelDiscipline::Fcfs => "FCFS".to_owned(),
            LevelDiscipline::Sjf => "SJF".to_owned(),
        };
        Lane { title, note, entries, hidden, is_io: false }
    };
    let io = || {
        let title = "I/O".to_owned();
        let note = canvas.translate(Text::QueueNotReady).to_owned();
        Lane { title, note, entries: model.blocked.iter().collect(), hidden: 0, is_io: true }
    };
    (0..count).map(lane).chain(model.has_io.then(io)).collect()
}

fn head(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let rule = canvas.translate(model.order.rule);
    let whole = canvas.fill(Text::QueueReady, &[rule]);
    let front = canvas.translate(Text::QueueFront);
    let spare = area.width - text_width(heading_style(), &whole);
    label(pen, (area.x, area.y + 13.0), heading_style(), area.width, if spare < 0.0 { rule } else { &whole });
    if spare > 50.0 && !canvas.is_narrow() && model.order.measure != Measure::Share {
        pen.text(area.right() - 10.0, area.y + 13.0, heading_style().end(), front);
    }
}

/// Writes the title of a lane; returns the room for its blocks.
fn draw_title(pen: &mut SvgBuilder, canvas: &Canvas, lane: &Lane, area: Area) -> Area {
    let inner = area.inset(8.0, (0.1 * area.height).min(8.0).max((area.height - 84.0) / 2.0));
    if lane.title.is_empty() {
        return inner;
    }
    let wide = if canvas.is_narrow() { 28.0 } else { 88.0 };
    let y = area.middle().1;
    let has_note = !canvas.is_narrow() && area.height >= 38.0;
    let kind = if canvas.is_narrow() { heading_style() } else { name_style() };
    label(pen, (inner.x, y + if has_note { -2.0 } else { 5.0 }), kind, wide, &lane.title);
    label(pen, (inner.x, y + 14.0), small_style(), wide, if has_note { &lane.note } else { "" });
    inner.split_left(wide, 2.0).1
}

/// The tasks of a lane: at most `most` at their full size with their keys, those behind them slim, and the rest as a number.
fn blocks(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, lane: &Lane, (room, most): (Area, usize)) {
    let high = if room.height >= 36.0 { room.height - 16.0 } else { room.height };
    if lane.entries.is_empty() && lane.hidden == 0 {
        let slot = Area::new(room.right() - 64.0, room.y, 64.0, room.height).inset(0.0, 0.12 * room.height);
        pen.rect(slot, 5.0, pending_style());
        return centred_label(pen, slot, small_style(), &[canvas.translate(Text::QueueEmpty)]);
    }
    let widths = widths(canvas, model, lane, (room.width, most));
    let mut x = room.right();
    for (entry, wide) in lane.entries.iter().zip(&widths) {
        x -= wide;
        let value = if lane.is_io {
            duration_label(Duration(entry.key as u64))
        } else {
            model.order.format_key(entry.task, entry.key)
        };
        let [named, value] = match lane.is_io.then(|| model.device(entry)) {
            None => [model.order.key_label(canvas.lang, &value), value],
            Some(None) => [canvas.fill(Text::QueueUntil, &[&value]), value],
            Some(Some((device, true))) => {
                [canvas.fill(Text::QueueForDevice, &[&device]), canvas.translate(Text::QueueWaits).to_owned()]
            }
            Some(Some((device, false))) => [format!("{device} {}", canvas.fill(Text::QueueUntil, &[&value])), device],
        };
        keyed_group(pen, &format!("task-{}", entry.task.id.0), (x + 3.0, room.y), |pen| {
            block(pen, model, entry.task, [wide - 3.0, high]);
            centred_label(
                pen,
                Area::new(-2.0, high + 1.0, wide + 1.0, room.height - high),
                small_style(),
                &[&named, &value],
            );
        });
    }
    let rest = lane.entries.len() - widths.len() + lane.hidden;
    if rest > 0 {
        keyed_group(pen, &format!("more-{}", lane.title), (room.x, room.y + high / 2.0 + 4.0), |pen| {
            label(pen, (0.0, 0.0), heading_style(), x - room.x, &format!("+{rest}"));
        });
    }
}

/// The widths of the first blocks of a lane, gaps included.
fn widths(canvas: &Canvas, model: &Model, lane: &Lane, (room, most): (f64, usize)) -> Vec<f64> {
    let sample = if matches!(model.order.measure, Measure::Priority) { "0" } else { "000.0 s" };
    let least =
        if room < 400.0 { 50.0 } else { text_width(small_style(), &model.order.key_label(canvas.lang, sample)) + 8.0 };
    let done = &canvas.frame.view.metrics.all;
    let per_second = match model.listed {
        Some(few) => 1.4 * room / few.work.as_secs_f64().max(1e-6),
        None => least / (done.turnaround.mean - done.wait.mean).max(if done.tasks == 0 { 1.0 } else { 1e-6 }),
    };
    let widest = if model.listed.is_some() { room } else { 3.0 * least };
    let full = |entry: &&Entry| (per_second * entry.task.work.as_secs_f64()).min(widest).max(least);
    let mut widths: Vec<f64> = lane.entries.iter().take(most).map(full).collect();
    let sum: f64 = widths.iter().sum();
    let spare = room - least * widths.len() as f64;
    if sum > room && spare >= 0.0 && widths.len() == lane.entries.len() {
        return widths.iter().map(|wide| least + (wide - least) * spare / (sum - room + spare)).collect();
    }
    let slim = if room < COMPACT_HEIGHT * lane.entries.len() as f64 + 2.0 * least {
        COMPACT_HEIGHT / 2.0
    } else {
        COMPACT_HEIGHT
    };
    let needs = |widths: &[f64]| widths.iter().sum::<f64>() + slim * (lane.entries.len() - widths.len()) as f64;
    while widths.len() > 1 && needs(&widths) > room {
        widths.pop();
    }
    let mut left = if needs(&widths) > room || lane.hidden > 0 { room - 62.0 } else { room + 0.5 };
    widths.resize(lane.entries.len(), slim);
    widths.retain(|wide| {
        left -= wide;
        left >= 0.0
    });
    widths
}

/// A task, from the origin.
fn block(pen: &mut SvgBuilder, model: &Model, task: &TaskView, [wide, high]: [f64; 2]) {
    let colour = model.colour(task.id, task.class);
    let whole = Area::new(0.0, 0.0, wide, high);
    if wide <= COMPACT_HEIGHT {
        return pen.rect(whole, 3.0, Style::fill(colour));
    }
    let done = task.work.saturating_sub(task.remaining);
    let left = duration_label(task.remaining);
    let (pale, solid) = whole.split_left(wide * done.0 as f64 / task.work.0.max(1) as f64, 0.0);
    let told = model.lang.fill(Text::QueueLeft, &[&task.name, &left]);
    button(pen, ClickAction::Task(task.id), &told, |pen| {
        pen.rect(whole, 5.0, Style::fill(colour).fill_opacity(0.22));
        pen.rect(solid, 5.0, Style::fill(colour));
        let kind = TextStyle::new(12.0, Colour::Text);
        let both = format!("{} · {left}", task.name);
        if solid.width >= text_width(name_style(), &task.name) + 4.0 || solid.width > pale.width {
            caption_bar(pen, solid, Colour::OnClass, &[&told, &both, &task.name]);
            centred_label(pen, pale, kind, &[&model.lang.fill(Text::QueueDone, &[&duration_label(done)])]);
        } else {
            caption_bar(pen, pale, Colour::Text, &[&told, &both, &task.name]);
        }
    });
}

fn processor(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, area: Area) {
    let worker = canvas.frame.worker(NODE);
    for pin in 0..(area.width / 36.0) as usize {
        let x = area.inset(6.0, 0.0).cell(pin, [(area.width / 36.0) as usize, 1], 0.0).middle().0;
        pen.rect([x - 6.0, area.y - 5.0, 12.0, area.height + 10.0], 1.0, Style::fill(Colour::Strong));
    }
    let fault = match worker.map(|worker| worker.health) {
        Some(Health::Up | Health::Slow) => None,
        Some(Health::Paused) => Some(Text::Paused),
        _ => Some(Text::Crashed),
    };
    pen.rect(
        area,
        10.0,
        Style::fill(Colour::Panel).edge(if fault.is_some() { Colour::Bad } else { Colour::Text }, 2.0),
    );
    let pad = (0.1 * area.height).min(14.0);
    let (top, mut body) = area.inset(pad.max(8.0), pad).split_top(14.0, 0.6 * pad);
    pen.text(top.x, top.y + 12.0, name_style(), "CPU");
    let note = fault.map_or_else(|| cpu_note(canvas, model), |fault| canvas.translate(fault).to_owned());
    if text_width(small_style(), &note) <= top.width - 40.0 {
        pen.text(top.right(), top.y + 12.0, small_style().end(), &note);
    }
    if model.running.is_empty() {
        pen.rect(body, 5.0, pending_style());
        return centred_label(pen, body, small_style(), &[canvas.translate(fault.unwrap_or(Text::Idle))]);
    }
    if let [only] = &model.running[..] {
        body.height -= slice(pen, canvas, only.task, body);
    }
    let count = model.running.len().max(worker.map_or(1, |worker| worker.capacity[0] as usize)).min(6);
    let rows = count.min((body.height / 17.0) as usize).max(1);
    for (place, entry) in model.running.iter().take(count).enumerate() {
        let cell = body.cell(place, [count.div_ceil(rows), rows], 3.0);
        let key = format!("task-{}", entry.task.id.0);
        keyed_group(pen, &key, (cell.x, cell.y), |pen| block(pen, model, entry.task, [cell.width, cell.height]));
    }
}

/// By what right the running tasks have the processor.
fn cpu_note(canvas: &Canvas, model: &Model) -> String {
    let order = model.order;
    let part = canvas.frame.worker(NODE).map_or(1.0, |worker| worker.part);
    match &model.running[..] {
        all @ [_, _, ..] if part < 1.0 => {
            canvas.fill(Text::QueueEachAt, &[&all.len().to_string(), &crate::numbers::format_percent(part)])
        }
        [only] if order.measure == Measure::Level => {
            canvas.fill(Text::QueueFromLevel, &[&(order.level(only.key) + 1).to_string()])
        }
        [only] if !order.is_positional() => order.key_label(canvas.lang, &order.format_key(only.task, only.key)),
        [] | [_] => String::new(),
        all => canvas.fill(Text::StageRunning, &[&all.len().to_string()]),
    }
}

/// How much of its time slice a task has used, at the bottom of an area; returns the height that this took.
fn slice(pen: &mut SvgBuilder, canvas: &Canvas, task: &TaskView, area: Area) -> f64 {
    let Some([whole, left]) = canvas.frame.session().world().time_slice(NODE, task.id) else { return 0.0 };
    let used = whole.saturating_sub(left);
    let taken = if area.height >= 50.0 { 28.0 } else { 7.0 };
    let meter = Area::new(area.x, area.bottom() - taken + 3.0, area.width, 4.0);
    pen.rect(meter, 2.0, Style::fill(Colour::Line));
    pen.rect(
        Area { width: area.width * used.0 as f64 / whole.0.max(1) as f64, ..meter },
        2.0,
        Style::fill(Colour::Text),
    );
    let [used, whole] = [used, whole].map(duration_label);
    let texts = [canvas.fill(Text::QueueSliceUsed, &[&used, &whole]), canvas.fill(Text::QueueSlice, &[&whole])];
    let below = Area::new(area.x, meter.bottom() + 4.0, area.width, taken - 11.0);
    centred_label(pen, below, TextStyle::new(12.0, Colour::Text), &[&texts[0], &texts[1]]);
    taken
}

/// The way of the task that last lost the processor, while it waits for it again.
fn return_path(pen: &mut SvgBuilder, model: &Model, cpu: Area, queue: Area) {
    let last = model.recent_bars.bars.iter().rfind(|bar| bar.stretch == TaskPhase::Run && bar.end.is_some());
    let Some(entry) =
        last.filter(|bar| bar.outcome == Outcome::Preempted).and_then(|bar| model.waiting_entry(bar.task))
    else {
        return;
    };
    let colour = model.colour(entry.task.id, entry.task.class);
    let y = queue.bottom() + RETURN_PATH_SPACE - 11.0;
    let from = cpu.middle().0;
    let to = queue.x + 40.0;
    let way = [(from, cpu.bottom() + 6.0), (from, y), (to, y), (to, queue.bottom() + 6.0)];
    pen.polyline(&way, Style::line(colour, 1.5).dash("5 4"));
    pen.head((to, y), (to, queue.bottom() + 1.0), colour);
    let text = if model.order.measure == Measure::Level { Text::QueueBackOnLevel } else { Text::QueueBack };
    let level = (model.order.level(entry.key) + 1).to_string();
    pill(pen, ((from + to) / 2.0, y), colour, &model.lang.fill(text, &[&truncate_name(&entry.task.name), &level]));
}
