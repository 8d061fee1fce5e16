//! The workers side by side, each under its queue, and the ways to those that the last decision looked at.

use super::reason::Reason;
use super::recent::RecentPicks;
use crate::frame::Frame;
use crate::numbers::{format_percent, format_trimmed};
use crate::parts::{centred_label, label, pending_style, pill, small_style, text_width};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::{Canvas, ClickAction};
use crate::text::{Lang, Text};
use crate::ticks;
use switchyard::ids::{NodeId, TaskId};
use switchyard::view::{Health, TaskView, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The most columns, and the least width of one.
const COLUMNS_MAX: usize = 24;
const COLUMN_WIDTH_MIN: f64 = 17.0;
const LINE: f64 = 14.0;

/// What all columns have in common; heights from the top of a column.
struct Shape {
    width: f64,
    /// Where the queue ends and the worker begins.
    floor: f64,
    /// The height of a worker, and of a task that waits.
    worker: f64,
    task: f64,
    /// The task of the decision that is shown.
    marked: Option<TaskId>,
}

/// The workers that are drawn, in their order: of too many, those that matter and then the first.
pub fn visible_workers(frame: &Frame, most: usize, matters: impl Fn(&WorkerView) -> bool) -> Vec<&WorkerView> {
    let present = || frame.view.workers.iter().filter(|worker| worker.health != Health::Removed || matters(worker));
    let mut spare = most.saturating_sub(present().filter(|worker| matters(worker)).count());
    let is_drawn = |worker: &&WorkerView| matters(worker) || spare.checked_sub(1).map(|left| spare = left).is_some();
    present().filter(is_drawn).take(most).collect()
}

pub fn is_ejected(frame: &Frame, node: NodeId) -> bool {
    frame.view.metrics.resilience.as_ref().is_some_and(|it| it.ejected.contains(&node))
}

/// Why a worker takes no tasks, if it takes none.
pub fn unavailable_reason(frame: &Frame, worker: &WorkerView) -> Option<Text> {
    match worker.health {
        Health::Crashed => Some(Text::Crashed),
        Health::Paused => Some(Text::Paused),
        Health::Removed => Some(Text::Removed),
        _ if is_ejected(frame, worker.id) => Some(Text::BalanceEjected),
        _ => worker.suspected.then_some(Text::Suspected),
    }
}

pub fn worker_label(frame: &Frame, lang: Lang, worker: &WorkerView) -> String {
    let state =
        unavailable_reason(frame, worker).unwrap_or(if worker.health == Health::Slow { Text::Slow } else { Text::Up });
    let [running, waiting] = [worker.running.len(), worker.queue.length].map(|count| count.to_string());
    lang.fill(
        Text::WorkerLabel,
        &[&worker.name, lang.translate(state), &running, &waiting, &format_percent(worker.utilisation)],
    )
}

/// `source` is where the ways to the workers begin, where a balancer is drawn.
pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area, source: Option<(f64, f64)>) {
    let frame = canvas.frame;
    let pick = recent.shown_pick(canvas.frame);
    let labels = pick.map_or(Vec::new(), |pick| Reason::of(frame, canvas.lang, pick).labels);
    let longest = frame.view.workers.iter().max_by_key(|worker| worker.queue.length).filter(|it| it.queue.length > 0);
    let matters = |it: &WorkerView| labels.iter().any(|of| of.0 == it.id) || longest.is_some_and(|of| of.id == it.id);
    let workers = visible_workers(frame, COLUMNS_MAX.min((area.width / COLUMN_WIDTH_MIN) as usize), matters);
    let fan = source.map_or(0.0, |_| if area.height < 200.0 { 12.0 } else { area.height * 0.19 });
    let (pills, all) = area.split_top(fan, 0.0).1.split_top(22.0, 3.0);
    let all = note_omitted(pen, canvas, all, workers.len());
    let cell = |place| all.cell(place, [workers.len(), 1], 0.0);
    let body = Area { height: all.height - column_labels(pen, canvas, &workers, all), ..all };
    let shape = Shape::of(frame, Area { width: cell(0).width, ..body }, pick.map(|pick| pick.task));
    let mut taken = Vec::new();
    for (place, worker) in workers.iter().enumerate() {
        let x = cell(place).middle().0;
        let rank = labels.iter().position(|of| of.0 == worker.id);
        let top = all.y + shape.floor - shape.task * worker.queue.length as f64 - LINE - 4.0;
        if rank.is_some() {
            let look = if rank == Some(0) {
                Style::fill(Colour::AccentWash).edge(Colour::Accent, 1.5)
            } else {
                pending_style()
            };
            pen.rect(Area::new(x - shape.width / 2.0 - 3.0, all.y, shape.width + 6.0, body.height + 3.0), 8.0, look);
        }
        route(pen, source, [x, pills.y, top.max(all.y)], rank);
        keyed_group(pen, &format!("worker-{}", worker.id.0), (x, all.y), |pen| {
            button(pen, ClickAction::Worker(worker.id), &worker_label(frame, canvas.lang, worker), |pen| {
                shape.queue(pen, worker);
                shape.worker(pen, canvas, worker);
            });
        });
    }
    for (rank, (node, text)) in labels.iter().enumerate() {
        if let Some(place) = workers.iter().position(|worker| worker.id == *node) {
            score(pen, pills, cell(place).middle().0, (rank, text), &mut taken);
        }
    }
}

/// Says how many workers are left out, in a line of its own; returns the room for the others.
fn note_omitted(pen: &mut SvgBuilder, canvas: &Canvas, area: Area, drawn: usize) -> Area {
    let present = canvas.frame.view.workers.iter().filter(|worker| worker.health != Health::Removed).count();
    if present <= drawn {
        return area;
    }
    let text = canvas.fill(Text::PictureMore, &[&(present - drawn).to_string()]);
    pen.text(area.right(), area.bottom() - 3.0, small_style().end(), &text);
    Area { height: area.height - LINE, ..area }
}

/// The way from the balancer to a column: its axis, where it turns straight, and its end.
fn route(pen: &mut SvgBuilder, source: Option<(f64, f64)>, [x, straight, end]: [f64; 3], rank: Option<usize>) {
    let look = match rank {
        Some(0) => Style::line(Colour::Accent, 3.0),
        Some(_) => Style::line(Colour::Soft, 1.5).dash("4 3"),
        None => Style::line(Colour::Strong, 1.0).opacity(0.3),
    };
    if let Some(from) = source {
        let half = (from.1 + straight) / 2.0;
        pen.curve([from, (from.0, half + (straight - half) * 0.6), (x, half), (x, straight)], look);
    }
    match rank {
        Some(0) if end > straight + 36.0 => {
            pen.line([x, straight, x, end - 6.0], look);
            pen.polyline(&[(x - 6.0, end - 10.0), (x, end), (x + 6.0, end - 10.0)], Style::fill(Colour::Accent));
        }
        None if source.is_some() => pen.line([x, straight, x, end], look),
        _ => {}
    }
}

/// A worker's score above its column. The closest rival's gives way to the side; further ones are left out where they do not fit.
fn score(pen: &mut SvgBuilder, band: Area, x: f64, (rank, text): (usize, &str), taken: &mut Vec<Area>) {
    let text = Font::bold(12.0).cut(text, band.width * 0.6);
    let text = if rank == 0 { format!("{text} ✓").trim().to_owned() } else { text };
    let wide = Font::bold(12.0).width(&text) + 17.0;
    let at = |x: f64| Area::new((x - wide / 2.0).min(band.right() - wide).max(band.x), band.y, wide, band.height);
    let beside = taken.first().filter(|_| rank == 1).map(|first| {
        if x < first.middle().0 { at(first.x - wide / 2.0 - 1.0) } else { at(first.right() + wide / 2.0 + 1.0) }
    });
    if let Some(area) = [at(x)].into_iter().chain(beside).find(|area| !taken.iter().any(|other| other.meets(*area))) {
        let colour = if rank == 0 { Colour::Accent } else { Colour::Soft };
        keyed_group(pen, &format!("score-{rank}"), (0.0, 0.0), |pen| {
            taken.push(pill(pen, area.middle(), colour, &text))
        });
    }
}

/// The names at the foot of the columns, in two rows where one is too tight, and what sets workers apart; returns their height.
fn column_labels(pen: &mut SvgBuilder, canvas: &Canvas, workers: &[&WorkerView], area: Area) -> f64 {
    let each = area.width / workers.len().max(1) as f64;
    let kind = TextStyle::new(if each < 70.0 { 11.0 } else { 13.0 }, Colour::Text).middle();
    let rows = 1 + usize::from(workers.iter().any(|worker| text_width(kind, &worker.name) > each - 1.0));
    let notes: Vec<_> = workers.iter().map(|worker| notes(canvas, worker)).collect();
    let lines = notes.iter().map(Vec::len).max().unwrap_or(0).min(if area.height < 170.0 { 1 } else { 2 });
    let height = (rows + lines) as f64 * LINE + 7.0;
    for (place, (worker, notes)) in workers.iter().zip(notes).enumerate() {
        let x = area.x + each * (place as f64 + 0.5);
        let top = area.bottom() - height + 4.0;
        let reach = each * rows as f64 / 2.0;
        let left = (x - reach).max(area.x);
        let right = (x + reach).min(area.right());
        let half = text_width(kind, &worker.name).min(right - left - 1.0) / 2.0;
        let at = (x.min(right - half).max(left + half), top + (place % rows + 1) as f64 * LINE - 1.0);
        label(pen, at, kind, 2.0 * half + 0.01, &worker.name);
        for (line, (colour, [long, brief])) in notes.iter().take(lines).enumerate() {
            let room = Area::new(x - each / 2.0 - 1.0, top + (rows + line) as f64 * LINE + 2.0, each + 2.0, LINE);
            centred_label(pen, room, TextStyle::new(kind.size.min(12.0), *colour), &[long, brief]);
        }
    }
    height
}

/// What is special about a worker, the gravest first, each in full and in brief.
fn notes(canvas: &Canvas, worker: &WorkerView) -> Vec<(Colour, [String; 2])> {
    let view = &canvas.frame.view;
    let mut notes = Vec::new();
    notes.extend(
        unavailable_reason(canvas.frame, worker)
            .map(|text| (Colour::Bad, [canvas.translate(text).to_owned(), "×".to_owned()])),
    );
    let errors =
        view.metrics.resilience.as_ref().map(|it| *it.errors.nodes.get(&worker.name).unwrap_or(&it.errors.rate));
    if let Some(share) = errors.filter(|share| *share > 0.0).map(format_percent) {
        notes.push((Colour::Bad, [Text::BalanceErrors, Text::BalancePercent].map(|text| canvas.fill(text, &[&share]))));
    }
    if worker.health == Health::Slow || view.workers.iter().any(|other| other.nominal_speed != worker.nominal_speed) {
        let speed = format_trimmed(worker.speed, 2) + "×";
        let colour = if worker.health == Health::Slow { Colour::Bad } else { Colour::Soft };
        notes.push((colour, [canvas.fill(Text::BalanceSpeed, &[&speed]), speed]));
    }
    if view.workers.iter().any(|other| other.weight != worker.weight) {
        notes.push((Colour::Soft, [canvas.fill(Text::BalanceWeight, &[&worker.weight.to_string()]), String::new()]));
    }
    notes
}

impl Shape {
    fn of(frame: &Frame, column: Area, marked: Option<TaskId>) -> Self {
        let width = (column.width * 0.8).min(column.width - 5.0).min(84.0);
        let worker = (column.height * 0.3).min(width.max(24.0)).min(64.0);
        let floor = column.height - worker;
        let longest = frame.view.workers.iter().map(|worker| worker.queue.length).max().unwrap_or(0);
        // The scale changes in round steps, so that blocks do not shiver.
        let step = ticks::axis_max(longest.max(5) as f64) / 5.0;
        let task = ((floor - LINE - 3.0).max(1.0) / ((longest.max(5) as f64 / step).ceil() * step)).min(width * 0.85);
        Self { width, floor, worker, task, marked }
    }

    fn style(&self, task: &TaskView) -> Style {
        if self.marked == Some(task.id) {
            Style::fill(Colour::Accent)
        } else {
            Style::fill(Colour::class(task.class.0)).fill_opacity(0.5)
        }
    }

    /// A block for each task that waits, or one bar where blocks would be too flat; and their number.
    fn queue(&self, pen: &mut SvgBuilder, worker: &WorkerView) {
        let (Some(first), count) = (worker.queue.tasks.first(), worker.queue.length) else { return };
        let wide = self.width * 0.82;
        let top = self.floor - self.task * count as f64;
        if self.task < 5.0 || count > 40 {
            pen.rect(
                [-wide / 2.0, top - 2.0, wide, self.floor - top],
                2.0,
                Style::fill(Colour::class(first.class.0)).fill_opacity(0.5),
            );
        } else {
            for (place, task) in worker.queue.tasks.iter().enumerate() {
                let block = [-wide / 2.0, self.floor - self.task * (place + 1) as f64, wide, self.task * 0.88 - 0.5];
                pen.rect(block, (self.task / 6.0).min(5.0), self.style(task));
            }
        }
        let room = Area::around((0.0, top - 9.0), self.width + 8.0, LINE);
        centred_label(
            pen,
            room,
            TextStyle::new(if self.width < 30.0 { 11.0 } else { 13.0 }, Colour::Text).bold(),
            &[&count.to_string()],
        );
    }

    /// The worker, with what is left of each task that it runs.
    fn worker(&self, pen: &mut SvgBuilder, canvas: &Canvas, worker: &WorkerView) {
        let area = Area::new(-self.width / 2.0, self.floor, self.width, self.worker);
        let is_absent = unavailable_reason(canvas.frame, worker).is_some();
        let look = if is_absent || worker.health == Health::Slow {
            Style::fill(Colour::BadWash).edge(Colour::Bad, 1.5)
        } else {
            Style::fill(Colour::Panel).edge(Colour::Strong, 1.0)
        };
        let margin = self.width.min(self.worker) / 8.0;
        pen.rect(area, margin + 1.0, look);
        let inner = area.inset(margin, margin);
        let running = worker.running.len().min(8);
        for (place, task) in worker.running.iter().take(running).enumerate() {
            let slot = inner.cell(place, [running, 1], 1.0);
            let done = slot.height * (1.0 - task.remaining.0 as f64 / task.work.0.max(1) as f64).clamp(0.0, 1.0);
            pen.rect(slot, 3.0, self.style(task).opacity(0.35));
            pen.rect(slot.split_top(done, 0.0).1, 3.0, self.style(task));
            let kind = TextStyle::new(12.0, Colour::Text).bold().middle();
            if text_width(kind, &task.name) + 12.0 <= slot.width && slot.height >= 20.0 && !is_absent {
                pen.haloed((slot.middle().0, slot.middle().1 + 4.0), kind, Colour::Panel, &task.name);
            }
        }
        if is_absent {
            pen.hatch(area.inset(2.0, 2.0), 8.0, Style::line(Colour::Bad, 1.0));
        } else if running == 0 {
            centred_label(pen, area, TextStyle::new(11.0, Colour::Soft), &[canvas.translate(Text::Idle)]);
        }
    }
}
