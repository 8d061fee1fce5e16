//! The card of one worker: its condition, its running, waiting and stranded tasks, its containers
//! and its resources. A small card leaves out words first.

use crate::drawing::{
    FOLLOWED, draw_difference_mark, draw_label_in, draw_progress_bar, draw_with_emphasis,
    fit_label, small_style, text_width, title_style,
};
use crate::follow::unfinished::{
    detector_timer, format_countdown, is_silent, may_hold, stranded_tasks,
};
use crate::layout::card::{cut_off_label, describe_worker, is_cut_off, worker_condition};
use crate::numbers::format_percent;
use crate::pictures::canvas::{clickable, test_group};
use crate::pictures::cluster::chips::{Chip, SLOTS_MAX, Slots};
use crate::pictures::cluster::progress;
use crate::pictures::cluster::wires::draw_cut_mark;
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use switchyard_api::scenario::Binding;
use switchyard_api::trace::Site;
use switchyard_api::view::{Health, TaskDetail, TimerView, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle};

const HEIGHT_MAX: f64 = 124.0;
/// The maximum number of running tasks that have a progress bar.
const BARS_MAX: usize = 12;
const BAR_HEIGHT: f64 = 6.0;

/// Divides `area` among the cards of `count` workers.
pub(super) fn arrange(count: usize, area: Area, is_strip: bool) -> impl Iterator<Item = Area> {
    // Many cards in a low strip become narrower, so that they stay high enough for a finger.
    let strip_width_min = if count > 6 && area.height < 76.0 { 72.0 } else { 84.0 };
    let max_columns = (area.width / if is_strip { strip_width_min } else { 200.0 }) as usize;
    let full_rows = ((area.height / 76.0) as usize).max(1);
    let rows = count.div_ceil(count.div_ceil(full_rows).min(max_columns).max(1)).max(1);
    let gap = (area.height / rows as f64 / 9.0).floor().clamp(2.0, 9.0);
    let used = Area { height: area.height.min(rows as f64 * (HEIGHT_MAX + gap) - gap), ..area };
    (0..count).map(move |index| used.cell(index, [count.div_ceil(rows), rows], gap))
}

/// Draws the card of each worker in its area.
pub(super) fn draw_all(svg: &mut SvgBuilder, canvas: &Canvas, cards: &[(&WorkerView, Area)]) {
    // All names get the same width, so that the bars line up.
    let name_width =
        cards.iter().map(|(worker, _)| text_width(title_style(), &worker.name)).fold(0.0, f64::max);
    let stranded = stranded_tasks(canvas.frame);
    for (worker, area) in cards {
        let card = Card::new(canvas, worker, &stranded);
        svg.with_parent(test_group("worker"), |svg| draw(svg, &card, *area, name_width));
    }
}

/// Returns an empty group that selects `worker`.
pub(super) fn group(canvas: &Canvas, worker: &WorkerView) -> Element {
    let frame = canvas.frame;
    let differs = frame.branch_differences.workers.contains(&worker.id);
    let mut label = vec![describe_worker(worker, &frame.view, canvas.lang)];
    label.extend(cut_off_label(frame, canvas.lang, Site::Worker(worker.id)));
    if differs {
        label.push(canvas.translate(Text::Differs).to_owned());
    }
    let group = clickable(ClickAction::Worker(worker.id), &label.join(", "))
        .with("data-testid", format!("worker-{}", worker.name))
        .with("data-health", worker_condition(worker, &frame.view).0);
    if differs { group.with("data-differs", "") } else { group }
}

/// Returns the word for what is wrong with `worker`, if anything is.
pub(super) fn trouble(canvas: &Canvas, worker: &WorkerView) -> Option<Text> {
    let view = &canvas.frame.view;
    let (_, condition) = worker_condition(worker, view);
    if condition != Text::Up {
        return Some(condition);
    }
    is_silent(view, worker).then_some(Text::WorkerCutOff)
}

fn draw(svg: &mut SvgBuilder, card: &Card, area: Area, name_width: f64) {
    let Card { canvas, worker, .. } = *card;
    let parts = card.lay_out(area, name_width);
    svg.with_parent(group(canvas, worker), |svg| {
        card.draw_background(svg, area);
        let style = TextStyle { size: if parts.is_full { 14.0 } else { 12.0 }, ..title_style() };
        draw_label_in(svg, parts.name, style, &worker.name);
        card.draw_status(svg, &parts);
        card.draw_meters(svg, parts.meters);
        card.draw_countdown_bar(svg, &parts);
    });
    if card.shows_progress(&parts) {
        card.draw_bars(svg, parts.bars);
    }
    card.draw_contents(svg, &parts);
    if is_cut_off(canvas.frame, Site::Worker(worker.id)) {
        svg.with_parent(test_group("cut"), |svg| {
            svg.transformed(area.right() - 5.0, area.y + 4.0, 0.7, |svg| {
                draw_cut_mark(svg, (0.0, 0.0))
            });
        });
    }
}

/// Draws the containers on `worker`.
pub(super) fn draw_containers(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    worker: &WorkerView,
    area: Area,
) {
    let containers = canvas.frame.view.containers.iter().filter(|it| it.node == Some(worker.id));
    let chips: Vec<Chip> = containers.clone().take(SLOTS_MAX).map(Chip::container).collect();
    Slots::fitting(canvas, area, &chips).draw(svg, canvas, &chips, containers.count());
}

struct Card<'a> {
    canvas: &'a Canvas<'a>,
    worker: &'a WorkerView,
    trouble: Option<Text>,
    /// The stranded tasks of all workers.
    stranded: &'a [TaskDetail],
    /// The timer after which the failure detector declares the worker dead.
    countdown: Option<TimerView>,
    has_queue: bool,
    has_containers: bool,
}

/// The areas of a card's parts. A part without width is left out.
#[derive(Default)]
struct Parts {
    /// Whether the card has room for the words "runs" and "queue".
    is_full: bool,
    name: Area,
    status: Area,
    bars: Area,
    /// The area of the queue and the containers.
    contents: Area,
    meters: Area,
}

impl<'a> Card<'a> {
    fn new(canvas: &'a Canvas<'a>, worker: &'a WorkerView, stranded: &'a [TaskDetail]) -> Self {
        let view = &canvas.frame.view;
        Self {
            canvas,
            worker,
            trouble: trouble(canvas, worker),
            stranded,
            countdown: detector_timer(canvas.frame, worker),
            has_queue: !view.classes.is_empty()
                && (view.binding != Binding::Late || is_silent(view, worker)),
            has_containers: !view.services.is_empty(),
        }
    }

    fn lay_out(&self, area: Area, name_width: f64) -> Parts {
        let has_tasks = !self.canvas.frame.view.classes.is_empty();
        let has_contents = self.has_queue || self.has_containers;
        let is_full = area.height >= 68.0 && area.width >= 150.0;
        let inner = area.inset(if is_full { 12.0 } else { 7.0 }, if is_full { 8.0 } else { 5.0 });
        let name_width = if is_full { (name_width + 4.0).max(38.0) } else { 0.87 * name_width }
            .min(0.5 * inner.width);

        let mut parts = Parts { is_full, ..Parts::default() };
        let mut activity;
        if area.height >= 46.0 {
            let head;
            (head, parts.contents) = inner.split_top(
                if is_full && has_tasks { 26.0 } else { 17.0 },
                if is_full { 7.0 } else { 3.0 },
            );
            (parts.name, activity) = head.split_left(name_width, 6.0);
        } else {
            (parts.name, activity) =
                Area::centred_at(area.middle(), inner.width, 12.0).split_left(name_width, 6.0);
            // In a very narrow line, the word for a fault takes the place of the contents.
            if has_contents && (self.trouble.is_none() || activity.width >= 110.0) {
                let share = if has_tasks || self.trouble.is_some() { 0.46 } else { 0.0 };
                (activity, parts.contents) = activity.split_left(share * activity.width, 5.0);
            }
        }

        if is_full && has_tasks {
            (parts.status, parts.bars) = activity.split_top(16.0, 2.0);
        } else if self.trouble.is_some() || !has_tasks {
            parts.status = activity;
        } else if activity.width >= 70.0 {
            (parts.status, parts.bars) = activity.split_left((0.4 * activity.width).max(44.0), 2.0);
        } else {
            parts.bars = activity;
        }

        // The bars of tasks that take one processor each say as much as a meter.
        if self.has_containers || self.worker.capacity[0] > 1.0 || self.worker.capacity[1] > 0.0 {
            self.place_meters(&mut parts, area, inner);
        }
        parts
    }

    /// Finds room for named meters, or else puts thin ones along the bottom edge of the card.
    fn place_meters(&self, parts: &mut Parts, card: Area, inner: Area) {
        let contents_height_min = if self.has_queue || self.has_containers { 38.0 } else { 14.0 };
        if self.trouble.is_none() && parts.bars.width <= 0.0 && parts.status.width >= 160.0 {
            parts.meters = parts.status.split_left(8.0, 0.0).1;
        } else if inner.width >= 140.0 && parts.contents.height >= contents_height_min {
            (parts.contents, parts.meters) =
                parts.contents.split_top(parts.contents.height - 16.0, 3.0);
        } else if card.height >= 22.0 {
            parts.meters = Area { y: card.bottom() - 5.0, height: 2.0, ..inner };
        }
    }

    fn is_stopped(&self) -> bool {
        matches!(self.worker.health, Health::Crashed | Health::Paused)
    }

    /// Returns whether the running tasks are drawn as bars. Otherwise they are chips.
    fn shows_progress(&self, parts: &Parts) -> bool {
        parts.bars.width > 0.0 && !self.is_stopped()
    }

    fn trouble_colour(&self) -> Colour {
        match self.trouble {
            Some(Text::Spare | Text::Draining) => Colour::MutedText,
            _ => Colour::Bad,
        }
    }

    fn draw_background(&self, svg: &mut SvgBuilder, area: Area) {
        let radius = (area.height / 4.0).min(10.0);
        let fill = Style::fill(if self.is_stopped() { Colour::BadTint } else { Colour::Panel });
        let style = if self.canvas.is_selected(ClickAction::Worker(self.worker.id)) {
            fill.with_outline(Colour::Accent, 2.0)
        } else if self.trouble.is_some() {
            fill.with_outline(self.trouble_colour(), 1.0).dash("4 3")
        } else {
            fill.with_outline(Colour::Line, 1.0)
        };
        svg.rect(area.inset(0.5, 0.5), radius, style);
        if self.canvas.frame.branch_differences.workers.contains(&self.worker.id) {
            draw_difference_mark(svg, area.inset(3.0, 3.0), radius - 3.0);
        }
    }

    /// Names the worker's trouble or, failing that, a task that it runs.
    fn draw_status(&self, svg: &mut SvgBuilder, parts: &Parts) {
        let canvas = self.canvas;
        let view = &canvas.frame.view;
        let area = parts.status;
        if let Some(trouble) = self.trouble {
            let style = TextStyle::new(12.0, self.trouble_colour()).bold();
            let word = canvas.translate(trouble);
            draw_label_in(svg, area, style, word);
            return self.draw_detection(svg, area.split_left(text_width(style, word), 5.0).1);
        }

        let running = &self.worker.running;
        let followed = running.iter().find(|task| canvas.frame.followed_task == Some(task.id));
        let Some(task) = followed.or(running.first()) else {
            let is_serving =
                view.metrics.resilience.as_ref().is_some_and(|it| it.availability.is_some());
            if !self.has_containers {
                draw_label_in(
                    svg,
                    area,
                    small_style(),
                    canvas.translate(if is_serving { Text::Serving } else { Text::Idle }),
                );
            }
            return;
        };

        let names = match running.len() - 1 {
            0 => task.name.clone(),
            others => {
                canvas.translate_with(Text::RunningPlusMore, &[&task.name, &others.to_string()])
            }
        };
        let sentence = canvas.translate_with(Text::WorkerRuns, &[&names]);
        let strong =
            TextStyle::new(12.0, if followed.is_some() { FOLLOWED } else { Colour::Text }).bold();
        if parts.is_full && text_width(strong, &sentence) <= area.width {
            draw_with_emphasis(
                svg,
                (area.x, area.middle().1 + 4.2),
                small_style(),
                &sentence,
                &names,
                strong,
            );
        } else {
            let text = if text_width(strong, &names) <= area.width { &names } else { &task.name };
            let style = if followed.is_some() { strong } else { small_style() };
            let fits = fit_label(style, area.width, text).is_some();
            let text = if fits { text.as_str() } else { canvas.translate(Text::WorkerBusy) };
            draw_label_in(svg, area, style, text);
        }
    }

    /// Draws, at the right end of `area`, the time until the failure detector notices the worker's
    /// silence, or whether it has noticed.
    fn draw_detection(&self, svg: &mut SvgBuilder, area: Area) {
        let canvas = self.canvas;
        let resilience = canvas.frame.view.metrics.resilience.as_ref();
        let has_adaptive_detector = resilience.is_some_and(|it| it.policies.detector.is_some());
        let labels = match self.countdown {
            Some(timer) => {
                let left = format_countdown(timer, canvas.frame.view.now);
                vec![canvas.translate_with(Text::WorkerTimeout, &[&left]), left]
            }
            None if self.worker.suspected && self.is_stopped() => {
                vec![canvas.translate(Text::WorkerDetected).to_owned()]
            }
            // An adaptive detector has no fixed time at which it will notice.
            None if self.is_stopped() && has_adaptive_detector => {
                vec![canvas.translate(Text::WorkerUndetected).to_owned()]
            }
            None => return,
        };
        let style = TextStyle::new(11.0, Colour::Text).right_aligned();
        if let Some(label) = labels.iter().find(|label| text_width(style, label) <= area.width) {
            svg.with_parent(test_group("detection"), |svg| {
                svg.text(area.right(), area.middle().1 + 4.2, style, label);
            });
        }
    }

    /// Draws the detector's timer as a shrinking bar, where a working worker shows its progress.
    fn draw_countdown_bar(&self, svg: &mut SvgBuilder, parts: &Parts) {
        if let Some(timer) = self.countdown
            && self.is_stopped()
            && parts.bars.width > 0.0
        {
            let track = Area::centred_at(parts.bars.middle(), parts.bars.width, BAR_HEIGHT);
            let passed = progress(timer.set, timer.due, self.canvas.frame.view.now);
            draw_progress_bar(svg, track, Colour::Bad, 1.0 - passed);
        }
    }

    /// Returns chips for the worker's tasks that are neither in its queue nor drawn as bars.
    fn unqueued_chips(&self, parts: &Parts) -> Vec<Chip> {
        let Self { canvas, worker, .. } = *self;
        let mut chips = Vec::new();
        if self.trouble.is_some() && !self.shows_progress(parts) {
            for task in &worker.running {
                // A worker that was declared dead holds only outdated attempts.
                chips.push(if self.is_stopped() && !worker.suspected {
                    Chip::stranded(canvas, task)
                } else {
                    Chip::from_view(canvas, task, "run")
                });
            }
        }
        for TaskDetail { task, node, .. } in self.stranded {
            let is_running = worker.running.iter().any(|running| running.id == task.id);
            if *node == Some(worker.id) && !is_running && !may_hold(&worker.queue, task.id) {
                chips.push(Chip::stranded(canvas, task));
            }
        }
        chips
    }

    /// Draws the progress of the running tasks, side by side.
    fn draw_bars(&self, svg: &mut SvgBuilder, area: Area) {
        let track = Area::centred_at(area.middle(), area.width, BAR_HEIGHT);
        let running = &self.worker.running;
        if running.is_empty() {
            svg.rect(track, BAR_HEIGHT / 2.0, Style::fill(Colour::Line).opacity(0.6));
        }
        let count = running.len().min(BARS_MAX).min((area.width / 8.0) as usize);
        for (position, task) in running[..count].iter().enumerate() {
            let chip = Chip::from_view(self.canvas, task, "run");
            let done = 1.0 - task.remaining.0 as f64 / task.work.0.max(1) as f64;
            svg.with_parent(chip.group(self.canvas), |svg| {
                draw_progress_bar(svg, track.cell(position, [count, 1], 2.0), chip.colour, done);
            });
        }
    }

    fn draw_contents(&self, svg: &mut SvgBuilder, parts: &Parts) {
        let mut area = parts.contents;
        if area.width <= 0.0 {
            return;
        }

        if self.worker.results > 0 && area.height >= 38.0 {
            let line;
            (area, line) = area.split_top(area.height - 16.0, 2.0);
            self.draw_results(svg, line);
        }

        let mut chips = self.unqueued_chips(parts);
        if self.has_containers {
            let containers;
            (containers, area) =
                area.split_left(area.width * if self.has_queue { 0.55 } else { 1.0 }, 6.0);
            draw_containers(svg, self.canvas, self.worker, containers);
        } else if self.has_queue && parts.is_full {
            let label;
            (label, area) = area.split_left(parts.name.width, 6.0);
            let has_stranded = self.stranded.iter().any(|it| it.node == Some(self.worker.id));
            let word = if has_stranded { Text::WorkerStranded } else { Text::WorkerQueue };
            draw_label_in(
                svg,
                Area { height: 22.0, ..label },
                small_style(),
                self.canvas.translate(word),
            );
        }

        if self.has_queue {
            let queue = &self.worker.queue;
            let total = chips.len() + queue.length + queue.blocked.len();
            chips.append(&mut Chip::queue(self.canvas, queue));
            let has_names = area.height >= 16.0 && area.width >= 64.0;
            let mut slots = if has_names {
                Slots::named(self.canvas, area, &chips)
            } else {
                Slots::small(area)
            };
            slots.outlined = queue.limit.map_or(slots.count, |limit| limit as usize);
            slots.draw(svg, self.canvas, &chips, total);
        }
    }

    /// Counts the results on the worker's disk or, if any are corrupted, those.
    fn draw_results(&self, svg: &mut SvgBuilder, area: Area) {
        let (text, count, style) = match self.worker.results_corrupted {
            0 => (Text::WorkerResultsOnDisk, self.worker.results, small_style()),
            count => {
                (Text::WorkerResultsCorrupted, count, TextStyle::new(12.0, Colour::Bad).bold())
            }
        };
        let label = self.canvas.translate_with(text, &[&count.to_string()]);
        svg.with_parent(test_group("results"), |svg| draw_label_in(svg, area, style, &label));
    }

    /// Draws the shares of the processors and the memory that are in use.
    fn draw_meters(&self, svg: &mut SvgBuilder, area: Area) {
        for (resource, name) in [Text::Cpu, Text::Memory].into_iter().enumerate() {
            let capacity = self.worker.capacity[resource];
            if capacity <= 0.0 || area.width <= 0.0 {
                continue;
            }
            let share = self.worker.used[resource] / capacity;
            let count = if self.worker.capacity[1] > 0.0 { 2 } else { 1 };
            let mut bar = area.cell(resource, [count, 1], 8.0);
            if area.height > BAR_HEIGHT {
                let style = TextStyle::new(11.0, Colour::MutedText);
                let mut text = self.canvas.translate(name).to_owned();
                let mut width = text_width(style, &text);
                if bar.width >= 140.0 {
                    text = format!("{text} {} %", format_percent(share));
                    width += 38.0;
                }
                let (label, rest) = bar.split_left(width, 5.0);
                draw_label_in(svg, label, style, &text);
                bar = Area::centred_at(rest.middle(), rest.width, 4.0);
            }
            draw_progress_bar(svg, bar, Colour::MutedText, share);
        }
    }
}
