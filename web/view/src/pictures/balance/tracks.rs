//! Draws the tracks: their beds, the bars of the tasks, the ghost's bars and the workers.

use super::flights::Flight;
use super::train::{self, Bar, BarState, Train};
use super::worker_box;
use super::yard::Yard;
use crate::drawing::{draw_centred_label, draw_class_symbol, text_width};
use crate::numbers::{format_decimal, format_duration};
use crate::pictures::canvas::{clickable_group, test_group};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use std::f64::consts::TAU;
use std::fmt::Write as _;
use switchyard_api::clock::Duration;
use switchyard_api::ids::ClassId;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// The colour of waiting tasks in a run with one class.
pub const WAITING: Colour = Colour::Waiting;
/// The colour of the ghost.
pub const GHOST: Colour = Colour::StrongLine;
/// The height from which a bar has a clock or a label, and can be clicked.
const DETAILED_HEIGHT: f64 = 16.0;
/// The width at the end of a lane that is kept for the count of the tasks that are left out.
const OVERFLOW_WIDTH: f64 = 56.0;

/// The strip along which the bars of a train lie.
#[derive(Clone, Copy)]
pub struct Lane {
    pub area: Area,
    /// The width of one second of work, in pixels.
    pub scale: f64,
    /// Whether the head of the train is at the left end, and not at the right.
    pub is_reversed: bool,
}

impl Lane {
    /// Returns the x at this many `seconds` of work from the head, within the lane.
    pub fn x(self, seconds: f64) -> f64 {
        let distance = (seconds * self.scale).min(self.area.width);
        if self.is_reversed { self.area.x + distance } else { self.area.right() - distance }
    }

    /// Returns the area of `bar`, cut off at the end of the lane.
    pub fn area_of(self, bar: &Bar) -> Area {
        self.area_up_to(bar, f64::INFINITY)
    }

    /// Returns the part of the area of `bar` that is within this many `seconds` of the head.
    fn area_up_to(self, bar: &Bar, seconds: f64) -> Area {
        let [head, tail] = [bar.start, bar.end()].map(|end| self.x(end.min(seconds)));
        let [row, rows] = bar.row;
        let height = self.area.height / rows as f64;
        Area::new(head.min(tail), self.area.y + height * row as f64, (head - tail).abs(), height)
    }
}

/// Returns the lanes of the run and of its ghost on the track with this `index`.
pub fn lanes(yard: &Yard, index: usize) -> [Lane; 2] {
    let areas: [Area; 2] = yard.lanes(index).into();
    areas.map(|area| Lane { area, scale: yard.scale(), is_reversed: false })
}

/// Returns the style of a track's background.
pub fn bed_style() -> Style {
    Style::fill(Colour::Line).fill_opacity(0.55)
}

/// Returns the colour of a task of `class` that does not run yet. It is the class's own colour only
/// if there are several to tell apart.
pub fn waiting_colour(canvas: &Canvas, class: ClassId) -> Colour {
    if canvas.frame.view.classes.len() > 1 { Colour::for_class(class.0) } else { WAITING }
}

/// Draws the backgrounds of all tracks.
pub fn draw_beds(svg: &mut SvgBuilder, yard: &Yard) {
    svg.with_parent(test_group("beds"), |svg| {
        for index in 0..yard.workers.len() {
            let bed = yard.bed(index);
            // The bed reaches under the worker's box, which hides its rounded end.
            let reach = Area { width: bed.width + 12.0, ..bed };
            svg.rect(reach, (bed.height / 2.0).min(9.0), bed_style());
        }
    });
}

/// Draws the trains of the run and of its ghost, and the workers.
pub fn draw(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    yard: &Yard,
    trains: &[Train],
    flights: &[Flight],
) {
    let ghost_trains = yard.ghost.map(|ghost| train::of_workers(&ghost.frame, yard));
    for (index, (worker, train)) in yard.workers.iter().zip(trains).enumerate() {
        let [lane, ghost_lane] = lanes(yard, index);
        svg.with_parent(test_group(&format!("track-{}", worker.id.0)), |svg| {
            draw_train(svg, canvas, lane, train, yard.span, flights);
            if canvas.frame.view.over {
                let length = canvas.frame.timeline.longest_queue(worker.id);
                draw_longest_queue(svg, canvas, lane, train, length);
            }
        });
        if let Some(ghost_trains) = &ghost_trains {
            svg.with_parent(test_group(&format!("ghost-{}", worker.id.0)), |svg| {
                draw_ghost_train(svg, ghost_lane, &ghost_trains[index]);
            });
        }
        worker_box::draw(svg, canvas, yard, index);
    }
}

/// Draws the bars of `train`. A waiting bar is as warm as it gets after half of `span`.
pub fn draw_train(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    lane: Lane,
    train: &Train,
    span: f64,
    flights: &[Flight],
) {
    let world = canvas.frame.world();
    let has_overflow = train.overflow > 0 || train.length * lane.scale > lane.area.width;
    // The count of the tasks that are left out may cover this part of the lane.
    let detailed_seconds =
        if has_overflow { (lane.area.width - OVERFLOW_WIDTH) / lane.scale } else { f64::INFINITY };
    for bar in &train.bars {
        let area = lane.area_of(bar);
        let waited = world.queueing_time(bar.task);
        let age = (2.0 * waited.as_secs_f64() / span).min(1.0);
        // A bar is pale until the disc that stands for its way from the balancer has reached it.
        let flight = flights.iter().find(|flight| flight.task == bar.task);
        let opacity = flight.map_or(1.0, |flight| 0.25 + 0.75 * flight.progress.powi(3));

        if lane.area.height < DETAILED_HEIGHT {
            draw_body(svg, canvas, bar, area, age, opacity);
            continue;
        }
        let label = describe_bar(canvas, bar);
        clickable_group(svg, ClickAction::Task(bar.task), &label, |svg| {
            draw_body(svg, canvas, bar, area, age, opacity);
            let uncovered = lane.area_up_to(bar, detailed_seconds);
            if flight.is_none() && area.height >= DETAILED_HEIGHT {
                draw_details(svg, canvas, bar, uncovered, age);
            }
        });
    }

    if has_overflow {
        draw_overflow(svg, canvas, lane, train);
    }
}

/// Draws the ghost's `train` as one path.
pub fn draw_ghost_train(svg: &mut SvgBuilder, lane: Lane, train: &Train) {
    let mut path = String::new();
    for bar in &train.bars {
        let area = lane.area_of(bar);
        let [x, y, width, height] = [area.x, area.y, area.width, area.height].map(svg_number);
        let _ = write!(path, "M{x} {y}h{width}v{height}H{x}z");
    }
    // The outline has the colour of the background, and so separates the bars.
    let gap = if lane.area.height < 6.0 { 0.8 } else { 2.0 };
    svg.path(
        &path,
        Style::fill(GHOST).fill_opacity(0.75).with_outline(Colour::StageBackground, gap),
    );

    if train.overflow > 0 || train.length * lane.scale > lane.area.width {
        let direction = if lane.is_reversed { 1.0 } else { -1.0 };
        let (x, y) = (lane.x(train.length) + 2.0 * direction, lane.area.middle().1);
        let tip = [(x, y - 4.0), (x + 7.0 * direction, y), (x, y + 4.0)];
        svg.polyline(&tip, Style::fill(GHOST));
    }
}

/// Returns the style of a waiting task in `colour`, which deepens with its `age` from 0 to 1.
pub fn waiting_style(colour: Colour, age: f64) -> Style {
    // Coarse steps spare the page a change of style in every frame.
    let warmth = (age * 8.0).floor() / 8.0;
    if colour == WAITING {
        Style::fill(WAITING).fill_opacity(0.3 + 0.7 * warmth).with_outline(Colour::Orange, 1.0)
    } else {
        // The colour of a class stays pale, because a running task has it in full.
        Style::fill(colour).fill_opacity(0.12 + 0.3 * warmth).with_outline(colour, 1.0)
    }
}

fn draw_body(svg: &mut SvgBuilder, canvas: &Canvas, bar: &Bar, area: Area, age: f64, opacity: f64) {
    let class_colour = Colour::for_class(bar.class.0);
    let waiting = waiting_style(waiting_colour(canvas, bar.class), age);
    let style = match bar.state {
        BarState::Running => Style::fill(class_colour).with_outline(Colour::StageBackground, 1.0),
        BarState::Waiting => waiting,
        BarState::Interrupted => waiting.with_outline(class_colour, 2.0),
        BarState::Stranded => {
            Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.2).dash("4 3")
        }
    };
    svg.rect(area, (area.height / 4.0).min(6.0), style.opacity(opacity));
}

/// Draws the clock of a waiting task, and the work that is left of a long or interrupted one.
fn draw_details(svg: &mut SvgBuilder, canvas: &Canvas, bar: &Bar, area: Area, age: f64) {
    let left = format_work(bar.remaining);
    let long_text = canvas.translate_with(Text::BalanceLeft, &[&left]);
    let is_plain = canvas.interaction.is_plain;
    if bar.state == BarState::Running && is_plain {
        return;
    }
    if bar.state == BarState::Running {
        let style = TextStyle::new(12.0, Colour::TextOnFill).bold();
        return draw_centred_label(svg, area.inset(4.0, 0.0), style, &[&long_text, &left]);
    }
    if bar.state == BarState::Stranded {
        let style = TextStyle::new(12.0, Colour::Bad).bold();
        return draw_centred_label(svg, area, style, &[canvas.translate(Text::BalanceStuck)]);
    }

    let radius = (area.height / 4.0).min(area.width / 2.0 - 3.5).min(8.0);
    if radius < 3.5 {
        return;
    }
    let mut texts = Vec::new();
    if bar.state == BarState::Interrupted {
        texts.push(canvas.translate_with(Text::BalanceInterrupted, &[&left]));
        texts.push(canvas.translate(Text::BalanceWasInterrupted).to_owned());
    }
    if !is_plain {
        texts.push(left);
    }
    let style = TextStyle::new(12.0, Colour::Text);
    let has_classes = canvas.frame.view.classes.len() > 1;
    let margins = 2.0 * radius + if has_classes { 40.0 } else { 26.0 };
    let text = texts.iter().find(|text| margins + text_width(style, text) <= area.width);
    let (middle_x, y) = area.middle();
    let x = if text.is_some() { area.right() - radius - 10.0 } else { middle_x };
    draw_clock(svg, (x, y), radius, age);
    if let Some(text) = text {
        svg.text(x - radius - 8.0, y + 4.2, style.right_aligned(), text);
    }

    // Colour alone must not tell the classes apart.
    if has_classes && area.width >= 2.0 * radius + 36.0 {
        let fill = Style::fill(Colour::for_class(bar.class.0));
        draw_class_symbol(svg, bar.class.0, [area.x + 9.0, y], 8.0, fill);
    }
}

/// Draws a clock whose face is filled to the fraction `age`.
pub fn draw_clock(svg: &mut SvgBuilder, (x, y): (f64, f64), radius: f64, age: f64) {
    const STEPS: f64 = 24.0;

    svg.circle(x, y, radius, Style::line(Colour::Text, 1.0));
    let angle = TAU * ((age * STEPS).floor() / STEPS).clamp(0.02, 0.99);
    let is_large_arc = u8::from(angle > TAU / 2.0);
    let [end_x, end_y] = [x + radius * libm::sin(angle), y - radius * libm::cos(angle)];
    let [x, y, r, end_x, end_y] = [x, y, radius, end_x, end_y].map(svg_number);
    let sector = format!("M{x} {y}v-{r}A{r} {r} 0 {is_large_arc} 1 {end_x} {end_y}z");
    svg.path(&sector, Style::fill(Colour::Text));
}

/// Marks the tail of a train that is longer than its track, with the number of tasks left out.
fn draw_overflow(svg: &mut SvgBuilder, canvas: &Canvas, lane: Lane, train: &Train) {
    let text = match train.overflow {
        0 => "…".to_owned(),
        count => canvas.translate_with(Text::MoreTasks, &[&count.to_string()]),
    };
    let style =
        TextStyle::new(if lane.area.height < DETAILED_HEIGHT { 11.0 } else { 12.0 }, Colour::Text)
            .bold();
    let width = text_width(style, &text) + 10.0;
    let outward = if lane.is_reversed { 1.0 } else { -1.0 };
    let x = (lane.x(train.length) + outward * (width / 2.0 + 2.0))
        .min(lane.area.right() - width / 2.0)
        .max(lane.area.x + width / 2.0);
    let chip =
        Area::centred_at((x, lane.area.middle().1), width, lane.area.height.clamp(11.0, 20.0));
    svg.with_parent(test_group("overflow"), |svg| {
        svg.rect(chip, 4.0, Style::fill(Colour::Panel).with_outline(Colour::StrongLine, 1.0));
        draw_centred_label(svg, chip, style, &[&text]);
    });
}

/// Notes the longest queue that a track has had, if there is room behind its `train`. A task passes
/// through the queue even if it starts at once, so a length of 1 does not count.
fn draw_longest_queue(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    lane: Lane,
    train: &Train,
    length: usize,
) {
    let text = canvas.translate_with(Text::BalanceLongestQueue, &[&length.to_string()]);
    let style = TextStyle::new(11.0, Colour::MutedText);
    let x = lane.area.x + 48.0;
    if length > 1 && train.overflow == 0 && x + text_width(style, &text) < lane.x(train.length) {
        svg.haloed_text((x, lane.area.middle().1 + 4.0), style, Colour::StageBackground, &text);
    }
}

fn describe_bar(canvas: &Canvas, bar: &Bar) -> String {
    let text = match bar.state {
        BarState::Running => Text::BalanceTaskRuns,
        BarState::Waiting | BarState::Interrupted => Text::BalanceTaskWaits,
        BarState::Stranded => Text::BalanceTaskStuck,
    };
    canvas.translate_with(text, &[&canvas.frame.task_name(bar.task)])
}

/// Formats remaining work with few digits, so that its label can be read while it shrinks.
fn format_work(work: Duration) -> String {
    match work.0 {
        100_000..60_000_000 => format_decimal(work.as_secs_f64(), 1) + " s",
        _ => format_duration(work),
    }
}
