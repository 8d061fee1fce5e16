//! A space-time diagram (Lamport 1978): a column for each node, time running down, and messages as
//! arrows.
//!
//! Marks (point events) and spans are always labelled. A message is labelled only if there is free
//! space, but always has a description for keyboard navigation.

mod scene;
mod notes;
mod layout;
mod arrows;

use crate::canvas::Canvas;
use crate::frame::{self, Picture};
use crate::svg::{Area, Colour, Font, Style};
use crate::time_format::TimeFormat;
use crate::{Mark, Message, Options, Recording, Severity, Stop, Text, TimeScale, window};
use arrows::Arrow;
use layout::{Event, Layout};
use scene::{Columns, Scene};
use switchyard_text::{translate, truncate_with_ellipsis};

/// The number of events that one picture shows of a long recording.
pub(crate) const PAGE_SIZE: usize = 80;
const NAME_FONT: Font = Font::bold(12.5);
const TIME_FONT: Font = Font::plain(11.0);
/// The height above which a picture repeats the participants' names at the bottom.
const SCREEN_HEIGHT: f64 = 600.0;

struct Diagram<'r> {
    /// The messages and events of the whole run.
    recording: &'r Recording,
    /// The part of the recording that is shown. Its `window` is the (start, end) of the visible
    /// time.
    scene: Scene<'r>,
    columns: Columns,
    layout: Layout,
    arrows: Vec<Arrow>,
    time_format: TimeFormat,
}

/// Draws the diagram. `cited` holds the operations that the caption mentions, as marks, and `focus`
/// holds their times.
pub(crate) fn draw(
    recording: &Recording,
    cited: &[Mark],
    focus: Vec<i64>,
    options: &Options,
) -> Picture {
    let mut canvas = frame::new_canvas(options);
    let language = options.language;
    let Some(scene) =
        Scene::new(recording, cited, focus, options).filter(|scene| !scene.participants.is_empty())
    else {
        return Picture::empty(
            options,
            &translate!(language, "There are no messages.", "没有消息。"),
        );
    };
    let time_format = TimeFormat::for_recording(recording, language);
    let times = scene
        .messages
        .iter()
        .map(|message| message.sent)
        .chain(scene.marks.iter().map(|mark| mark.at));
    let times = times
        .chain(scene.spans.iter().flat_map(|span| [span.from, span.to]))
        .chain([scene.window.1]);
    let left = times
        .map(|time| TIME_FONT.width(&time_format.rounded_tick_label(time, scene.window)))
        .fold(12.0, f64::max)
        .min(canvas.width * 0.22)
        + 4.0;
    let columns = Columns {
        left,
        width: (canvas.width - left) / scene.participants.len() as f64,
        count: scene.participants.len(),
    };
    let names: Vec<_> = scene
        .participants
        .iter()
        .map(|&participant| truncate_with_ellipsis(&recording.lanes[participant], 60))
        .collect();
    let top = draw_names(&mut canvas, columns, &names, 0.0);
    let layout = layout::lay_out(&scene, columns, top + 4.0, time_format);
    let arrows = arrows::arrows(&scene, &layout, columns);
    let diagram = Diagram { recording, scene, columns, layout, arrows, time_format };

    let bottom = diagram.layout.bottom;
    diagram.draw_grid(&mut canvas, top);
    let stops = diagram.draw_stops(&mut canvas);
    diagram.draw_labels(&mut canvas);
    let height = if bottom > SCREEN_HEIGHT {
        draw_names(&mut canvas, columns, &names, bottom)
    } else {
        bottom
    };
    let window = diagram.scene.window;
    let full_range = diagram.scene.full_range;
    Picture { canvas, height, focus_stops: stops, window, full_range, legend: diagram.legend() }
}

/// Draws the participants' names, alternating between two lines if they are wider than their
/// columns. Returns the y coordinate below them.
fn draw_names(canvas: &mut Canvas, columns: Columns, names: &[String], y: f64) -> f64 {
    let fit = |font: Font| names.iter().all(|name| font.width(name) <= columns.width - 2.0);
    let font = if fit(NAME_FONT) { NAME_FONT } else { Font::bold(11.0) };
    let lines = if fit(font) { 1 } else { 2 };
    for (column, name) in names.iter().enumerate() {
        let x = columns.x(column);
        let max_width =
            (columns.width * lines as f64).min(2.0 * x).min(2.0 * (canvas.width - x)) - 1.0;
        canvas.centred_text(
            (x, y + 11.0 + 16.0 * (column % lines) as f64),
            font,
            Colour::Text,
            &font.truncate(name, max_width),
        );
    }
    y + 6.0 + 16.0 * lines as f64
}

impl Diagram<'_> {
    fn draw_grid(&self, canvas: &mut Canvas, top: f64) {
        let mut next_free_y = 0.0;
        let mut previous_tick = String::new();
        let has_grid_lines =
            self.time_format.scale == TimeScale::Steps && self.layout.instants.len() <= 60;
        for &(time, y) in &self.layout.instants {
            let tick = self.time_format.rounded_tick_label(time, self.scene.window);
            if y >= next_free_y
                && tick != previous_tick
                && TIME_FONT.width(&tick) < self.columns.left
            {
                let end = if has_grid_lines { canvas.width } else { self.columns.left };
                canvas.polyline(&[(0.0, y), (end, y)], Style::line(Colour::Line, 1.0));
                canvas.text((0.0, y + 8.0), TIME_FONT, Colour::MutedText, &tick);
                previous_tick = tick;
                next_free_y = y + if has_grid_lines { 13.0 } else { 44.0 };
            }
        }
        for column in 0..self.columns.count {
            let x = self.columns.x(column);
            canvas.polyline(
                &[(x, top), (x, self.layout.bottom)],
                Style::line(Colour::StrongLine, 1.0),
            );
        }
    }

    /// Draws the events and returns their keyboard focus stops in time order. Notes (the text boxes
    /// of marks and spans, coloured by their `tone` or severity) are drawn over the arrows.
    fn draw_stops(&self, canvas: &mut Canvas) -> Vec<Stop> {
        let mut events = Vec::new();
        let mut stops = Vec::new();
        for &(at, event) in &self.layout.events {
            if let Some((participant, sentence)) = self.describe(event) {
                let row = participant.map_or(0, |participant| self.scene.column(participant));
                stops.push(Stop { id: stops.len(), row, at, sentence });
                events.push(event);
            }
        }

        for span in 0..self.scene.spans.len() {
            self.draw_span(canvas, span);
        }

        let (note_events, line_events): (Vec<_>, Vec<_>) = events
            .into_iter()
            .zip(&stops)
            .partition(|(event, _)| self.layout.notes.contains_key(event));
        for (event, stop) in line_events.into_iter().chain(note_events) {
            canvas.focus_group(stop, |canvas| match event {
                Event::Send(index) | Event::Arrive(index) => self.arrows[index].draw(canvas),
                Event::Mark(index) => notes::draw(
                    canvas,
                    &self.layout.notes[&event],
                    self.scene.marks[index].severity,
                    9.0,
                ),
                Event::SpanStart(index) => notes::draw(
                    canvas,
                    &self.layout.notes[&event],
                    self.scene.spans[index].severity,
                    1.0,
                ),
                Event::Violation => {
                    canvas.named_group("line", |canvas| self.draw_violation(canvas))
                }
                Event::SpanEnd(_) => {}
            });
        }
        stops
    }

    /// Returns the participant and description of `event`, or `None` if it is not
    /// keyboard-focusable.
    fn describe(&self, event: Event) -> Option<(Option<usize>, String)> {
        let scene = &self.scene;
        let time_format = self.time_format;
        let language = self.time_format.language;
        let name =
            |participant: usize| truncate_with_ellipsis(&self.recording.lanes[participant], 60);
        let short_text = |text: &Text| {
            truncate_with_ellipsis(text.get(language).trim_end_matches(['.', '。']), 300)
        };

        match event {
            Event::Arrive(index) if scene.messages[index].sent >= scene.window.0 => None,
            Event::Send(index) | Event::Arrive(index) => {
                let message = scene.messages[index];
                let participant =
                    if event == Event::Send(index) { message.from } else { message.to };
                Some((
                    Some(participant),
                    arrows::describe_message(
                        message,
                        [message.from, message.to].map(name),
                        time_format,
                    ),
                ))
            }
            Event::Mark(index) => {
                let mark = scene.marks[index];
                let at = time_format.timestamp(mark.at);
                let name = name(mark.lane);
                let text = short_text(&mark.text);
                Some((
                    Some(mark.lane),
                    translate!(language, "At {at}, {name}: {text}.", "{at}，{name}：{text}。"),
                ))
            }
            Event::SpanStart(index) => {
                let span = scene.spans[index];
                let from = time_format.timestamp(span.from);
                let to = time_format.timestamp(span.to);
                let name = name(span.lane);
                let text = short_text(&span.text);
                let duration = time_format
                    .span_duration(span)
                    .map(|duration| translate!(language, ", {duration}", "，历时 {duration}"));
                let text = text + &duration.unwrap_or_default();
                Some((
                    Some(span.lane),
                    translate!(
                        language,
                        "From {from} to {to}, {name}: {text}.",
                        "{from} 至 {to}，{name}：{text}。"
                    ),
                ))
            }
            Event::SpanEnd(_) => None,
            Event::Violation => {
                let violation = self.recording.violated.as_ref()?;
                Some((None, violation.text.get(language).to_owned()))
            }
        }
    }

    /// Draws the bar of a span, shifted slightly to the right if it begins within other spans of
    /// its participant.
    fn draw_span(&self, canvas: &mut Canvas, index: usize) {
        let span = self.scene.spans[index];
        let enclosing = self.scene.spans[..index]
            .iter()
            .filter(|other| other.lane == span.lane && other.to > span.from);
        let x =
            self.columns.x(self.scene.column(span.lane)) + 4.0 * enclosing.count().min(3) as f64;
        let from = self.layout.event_y[&Event::SpanStart(index)];
        let to =
            self.layout.event_y.get(&Event::SpanEnd(index)).copied().unwrap_or(self.layout.bottom);
        let area = Area::new(x - 4.0, from, 8.0, to - from);
        let colour = Colour::for_severity(span.severity);
        canvas.rect(area, 1.0, Style::fill(Colour::Panel));
        canvas.rect(area, 1.0, Style::fill(colour).opacity(0.22));
        canvas.rect(area, 1.0, notes::with_severity_outline(Style::default(), span.severity));
    }

    fn draw_violation(&self, canvas: &mut Canvas) {
        let y = self.layout.event_y[&Event::Violation];
        let label =
            translate!(self.time_format.language, "property violated here", "性质在此被违反");
        let width = canvas.width;
        canvas.polyline(&[(self.columns.left, y), (width, y)], Style::line(Colour::Bad, 2.5));
        canvas.boxed_label(
            &[(f64::midpoint(self.columns.left, canvas.width), y + 11.0)],
            Font::bold(12.5),
            Colour::Bad,
            &label,
        );
    }

    /// Labels the arrows. Delivered messages get the free space first.
    fn draw_labels(&self, canvas: &mut Canvas) {
        let mut labelled = Vec::new();
        let (arriving, others): (Vec<_>, Vec<_>) =
            self.arrows.iter().zip(&self.scene.messages).partition(|(arrow, _)| arrow.arrives());
        for (arrow, message) in arriving.into_iter().chain(others) {
            let broadcast = (arrow.origin(), &message.label);
            if !labelled.contains(&broadcast)
                && arrow.try_draw_label(canvas, self.columns, &message.label, &self.arrows)
            {
                labelled.push(broadcast);
            }
        }
    }

    fn legend(&self) -> Vec<String> {
        let scene = &self.scene;
        let language = self.time_format.language;
        let undelivered = scene.undelivered_left_out;
        let others = scene.others_left_out;
        let time = match self.time_format.scale {
            TimeScale::Steps => translate!(language, "Steps run downwards.", "步骤自上而下。"),
            _ => translate!(
                language,
                "Time runs downwards, not to scale.",
                "时间自上而下，不按比例。"
            ),
        };
        let mut legend = vec![time];

        if !scene.messages.is_empty() {
            legend.push(translate!(language, "Arrow: a message.", "箭头：消息。"));
        }
        let is_cut_off = |message: &&Message| {
            message.sent < scene.window.0 || message.arrived > Some(scene.window.1)
        };
        if scene.messages.iter().any(is_cut_off) {
            legend.push(translate!(
                language,
                "Stub: its other end is outside the picture.",
                "短线：另一端在图外。"
            ));
        }
        if scene.messages.iter().any(|message| message.arrived.is_none()) {
            legend.push(translate!(
                language,
                "Stub with a ring: not delivered.",
                "带圆圈的短线：未送达。"
            ));
        }
        if !scene.spans.is_empty() {
            legend.push(translate!(language, "Bar: a span of time.", "竖条：一段时间。"));
        }

        let severities = || {
            scene
                .marks
                .iter()
                .map(|mark| mark.severity)
                .chain(scene.spans.iter().map(|span| span.severity))
        };
        let used = [Severity::Good, Severity::Fault, Severity::Bad]
            .into_iter()
            .filter(|severity| severities().any(|shown| shown == *severity));
        legend.extend(used.map(|severity| notes::legend_entry(severity, language)));

        legend.push(window::describe(self.time_format, scene.window, scene.full_range));
        if undelivered > 0 {
            legend.push(translate!(
                language,
                "Undelivered messages left out: {undelivered}.",
                "{undelivered} 条未送达的消息未画出。"
            ));
        }
        if others > 0 {
            legend.push(translate!(
                language,
                "Events left out for lack of room: {others}.",
                "空间不足，{others} 个事件未画出。"
            ));
        }
        legend
    }
}
