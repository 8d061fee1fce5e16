//! Paints the space-time diagram on its canvas, with one horizontal row for each participant, such
//! as a node. The whole canvas is repainted, but only on a change such as a new time or highlighted
//! event.
//!
//! Lines of the same style are batched into one path, so a thousand messages need only a few
//! strokes.

use crate::widgets::colour::Colours;
use std::collections::BTreeMap;
use switchyard_api::causality::Cone;
use switchyard_api::clock::Time;
use switchyard_api::consensus::Role;
use switchyard_api::ids::{ClassId, Seq, TaskId};
use switchyard_api::trace::{MessageKind, Trace};
use switchyard_view::layout::space_time::axes::{ParticipantRows, Window};
use switchyard_view::layout::space_time::backdrop::{Interval, NodeActivity, sender_term};
use switchyard_view::layout::space_time::marks::{
    DiagramContents, EventDot, EventEmphasis, MessageLine,
};
use switchyard_view::ticks;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The height of the time axis, in pixels.
pub const AXIS_HEIGHT: f64 = 18.0;
const FULL_CIRCLE: f64 = std::f64::consts::TAU;

/// The data needed to paint one frame of the diagram.
pub struct Picture<'a> {
    /// The visible time range.
    pub window: Window,
    pub now: Time,
    /// The time up to which the run has been simulated.
    pub known_until: Time,
    pub rows: &'a ParticipantRows,
    /// The message lines and event dots.
    pub marks: &'a DiagramContents,
    /// The periods in which a node has a consensus role, is down or runs a task.
    pub intervals: &'a [Interval],
    pub trace: &'a Trace,
    /// The workload class of each task, which sets its colour, indexed by task ID.
    pub classes: &'a [ClassId],
    /// The selected task.
    pub selected_task: Option<TaskId>,
    /// The row of the selected participant.
    pub selected_row: Option<usize>,
    /// The selected event.
    pub selected_event: Option<Seq>,
    /// The causal past and future of the hovered or focused event.
    pub cone: Option<&'a Cone>,
    /// The hovered or focused event, followed by its chain of causes.
    pub chain: &'a [Seq],
}

/// A canvas with its size in CSS pixels.
pub struct Canvas {
    context: CanvasRenderingContext2d,
    pub width: f64,
    pub height: f64,
}

/// A line style: colour, width in quarter pixels, opacity in percent, and whether the line is
/// dashed.
type Style<'a> = (&'a str, u8, u8, bool);

impl Canvas {
    /// Wraps `element`, scaling its resolution to the device pixel ratio (at most 3).
    pub fn from_element(element: &HtmlCanvasElement) -> Option<Self> {
        let width = f64::from(element.client_width());
        let height = f64::from(element.client_height());
        let pixel_ratio =
            web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()).clamp(1.0, 3.0);
        let pixel_width = (width * pixel_ratio) as u32;
        let pixel_height = (height * pixel_ratio) as u32;
        if (element.width(), element.height()) != (pixel_width, pixel_height) {
            element.set_width(pixel_width);
            element.set_height(pixel_height);
        }
        let context: CanvasRenderingContext2d = element.get_context("2d").ok()??.dyn_into().ok()?;
        context.set_transform(pixel_ratio, 0.0, 0.0, pixel_ratio, 0.0, 0.0).ok()?;
        Some(Self { context, width, height })
    }

    /// Returns the height of one row.
    pub fn row_height(&self, rows: &ParticipantRows) -> f64 {
        (self.height - AXIS_HEIGHT) / rows.participants.len().max(1) as f64
    }

    /// Returns the y coordinate of the centre of `row`.
    pub fn y(&self, rows: &ParticipantRows, row: usize) -> f64 {
        AXIS_HEIGHT + self.row_height(rows) * (row as f64 + 0.5)
    }

    /// Returns the x coordinate of time `at`.
    pub fn x(&self, window: &Window, at: Time) -> f64 {
        window.fraction(at) * self.width
    }

    /// Clears the canvas and paints the whole diagram.
    pub fn paint(&self, colours: &Colours, picture: &Picture) {
        let context = &self.context;
        // The canvas is collapsed when another part of the page takes all the space.
        if self.width < 40.0 {
            return;
        }
        context.set_global_alpha(1.0);
        context.clear_rect(0.0, 0.0, self.width, self.height);
        self.background(colours, picture);
        for interval in picture.intervals {
            self.interval(colours, picture, interval);
        }
        if let Some(cone) = picture.cone {
            self.cone(colours, picture, cone);
        }
        self.lines(colours, picture);
        for dot in &picture.marks.dots {
            self.dot(colours, picture, dot);
        }
        self.playhead(colours, picture);
        self.cause_chain(colours, picture);
    }

    /// Paints the time axis, the row lines and the highlight of the selected row.
    fn background(&self, colours: &Colours, picture: &Picture) {
        let context = &self.context;
        let row_height = self.row_height(picture.rows);
        if let Some(row) = picture.selected_row {
            self.fill(&colours.accent, 0.09);
            context.fill_rect(0.0, AXIS_HEIGHT + row as f64 * row_height, self.width, row_height);
        }

        let labels = ticks::time_ticks(
            picture.window.from,
            picture.window.to(),
            (self.width / 110.0).max(2.0) as u64,
        );
        context.begin_path();
        for row in 0..picture.rows.participants.len() {
            let y = self.y(picture.rows, row).round() + 0.5;
            context.move_to(0.0, y);
            context.line_to(self.width, y);
        }
        for (at, _) in &labels {
            let x = self.x(&picture.window, *at).round() + 0.5;
            context.move_to(x, AXIS_HEIGHT);
            context.line_to(x, self.height);
        }
        self.stroke((&colours.line, 4, 100, false));

        self.fill(&colours.muted_text, 1.0);
        context.set_font(&format!("11px {}", colours.font_family));
        context.set_text_align("center");
        context.set_text_baseline("middle");
        for (at, label) in &labels {
            let x = self.x(&picture.window, *at).min(self.width - 18.0).max(18.0);
            // If drawing a label fails, its grid line is still shown.
            let _ = context.fill_text(label, x, AXIS_HEIGHT / 2.0);
        }
    }

    fn interval(&self, colours: &Colours, picture: &Picture, interval: &Interval) {
        let context = &self.context;
        let left = self.x(&picture.window, interval.from).max(-4.0);
        // An open interval extends to the latest simulated time.
        let to = if interval.to == Time::NEVER {
            picture.known_until.max(picture.now)
        } else {
            interval.to
        };
        let right = self.x(&picture.window, to).min(self.width + 4.0);
        if right <= left {
            return;
        }

        let row_height = self.row_height(picture.rows);
        let y = self.y(picture.rows, interval.row);
        let bar = |fraction: f64| {
            context.fill_rect(
                left,
                y - row_height * fraction / 2.0,
                (right - left).max(1.0),
                row_height * fraction,
            )
        };

        match interval.state {
            NodeActivity::Role(term, Role::Leader) => {
                self.fill(colours.term(term - 1), 0.34);
                bar(0.78);
            }
            NodeActivity::Role(term, Role::Candidate | Role::PreCandidate) => {
                // Candidates are striped, as in the terms panel.
                self.fill(colours.term(term.saturating_sub(1)), 0.5);
                let mut x = left;
                while x < right {
                    context.fill_rect(
                        x,
                        y - row_height * 0.39,
                        3.0_f64.min(right - x),
                        row_height * 0.78,
                    );
                    x += 6.0;
                }
            }
            NodeActivity::Role(_, Role::Follower) => {}
            NodeActivity::Down => {
                self.fill(&colours.panel, 1.0);
                context.fill_rect(left, y - 1.5, right - left, 3.0);
                self.path([(left, y, right, y)]);
                self.stroke((&colours.bad, 5, 80, true));
            }
            NodeActivity::Run(class, task) => {
                let is_selected = picture.selected_task == Some(task);
                self.fill(colours.task_class(class.0), if is_selected { 0.85 } else { 0.3 });
                bar(if is_selected { 0.62 } else { 0.46 });
            }
        }
    }

    /// Shades the light cone: on each row, everything up to the last event of the causal past and
    /// from the first event of the causal future.
    fn cone(&self, colours: &Colours, picture: &Picture, cone: &Cone) {
        let row_height = self.row_height(picture.rows);
        let mut past = BTreeMap::new();
        let mut future = BTreeMap::new();
        let at = |seq: &Seq| picture.trace.get(*seq).map(|event| event.at);
        for (row, at) in cone
            .past
            .iter()
            .filter_map(|(site, seq)| Some((picture.rows.index_of(*site)?, at(seq)?)))
        {
            past.entry(row).and_modify(|last: &mut Time| *last = at.max(*last)).or_insert(at);
        }
        for (row, at) in cone
            .future
            .iter()
            .filter_map(|(site, seq)| Some((picture.rows.index_of(*site)?, at(seq)?)))
        {
            future.entry(row).and_modify(|first: &mut Time| *first = at.min(*first)).or_insert(at);
        }

        self.fill(&colours.accent, 0.15);
        for (row, at) in past {
            let x = self.x(&picture.window, at).min(self.width).max(0.0);
            self.context.fill_rect(0.0, AXIS_HEIGHT + row as f64 * row_height, x, row_height);
        }

        self.fill(colours.task_class(1), 0.17);
        for (row, at) in future {
            let x = self.x(&picture.window, at).min(self.width).max(0.0);
            self.context.fill_rect(
                x,
                AXIS_HEIGHT + row as f64 * row_height,
                self.width - x,
                row_height,
            );
        }
    }

    fn lines(&self, colours: &Colours, picture: &Picture) {
        let mut lines_by_style: BTreeMap<Style, Vec<[f64; 4]>> = BTreeMap::new();
        let mut crosses = Vec::new();
        for line in &picture.marks.lines {
            let ends = self.line_endpoints(picture, line);
            if line.lost {
                let [_, _, end_x, end_y] = ends;
                crosses.push((end_x, end_y));
            }
            lines_by_style.entry(self.line_style(colours, picture, line)).or_default().push(ends);
        }
        for (style, ends) in lines_by_style {
            self.path(ends.into_iter().map(|[x1, y1, x2, y2]| (x1, y1, x2, y2)));
            self.stroke(style);
        }
        let cross_radius = 3.4;
        self.path(crosses.iter().flat_map(|(x, y)| {
            [
                (x - cross_radius, y - cross_radius, x + cross_radius, y + cross_radius),
                (x - cross_radius, y + cross_radius, x + cross_radius, y - cross_radius),
            ]
        }));
        self.stroke((&colours.bad, 8, 100, false));
    }

    /// Returns `[x1, y1, x2, y2]` for a message's line. The line of a lost message stops at three
    /// quarters of its length, where the cross is drawn.
    pub fn line_endpoints(&self, picture: &Picture, line: &MessageLine) -> [f64; 4] {
        let (sent_at, arrives_at) = line.times;
        let (sender_row, receiver_row) = line.rows;
        let x1 = self.x(&picture.window, sent_at);
        let y1 = self.y(picture.rows, sender_row);
        let x2 = self.x(&picture.window, arrives_at);
        let y2 = self.y(picture.rows, receiver_row);
        let fraction = if line.lost { 0.75 } else { 1.0 };
        [x1, y1, x1 + (x2 - x1) * fraction, y1 + (y2 - y1) * fraction]
    }

    fn line_style<'a>(
        &self,
        colours: &'a Colours,
        picture: &Picture,
        line: &MessageLine,
    ) -> Style<'a> {
        if let Some(cone) = picture.cone {
            let event = |seq: Seq| picture.trace.get(seq);
            let arrived = if line.lost { None } else { line.end };
            let in_past = arrived.and_then(event).is_some_and(|end| cone.past_contains(end));
            let in_future =
                event(line.sent).is_some_and(|sent| cone.future_contains(sent, picture.trace));
            return match (in_past, in_future) {
                (true, _) => (&colours.accent, 6, 90, false),
                (_, true) => (colours.task_class(1), 6, 90, line.lost),
                _ => (&colours.muted_text, 3, 14, line.lost),
            };
        }

        let is_selected = picture.selected_task.is_some() && line.task == picture.selected_task;
        let faded = picture.selected_task.is_some() && !is_selected;
        let (colour, width, opacity) = match line.kind {
            MessageKind::Heartbeat
            | MessageKind::LeaderBeat
            | MessageKind::Ack
            | MessageKind::AppendReply => (colours.muted_text.as_str(), 3, 34),
            _ => match line.task.and_then(|task| picture.classes.get(task.index())) {
                Some(class) => (colours.task_class(class.0), 5, 85),
                None => (
                    sender_term(picture.intervals, line)
                        .map_or(colours.muted_text.as_str(), |term| {
                            colours.term(term.saturating_sub(1))
                        }),
                    5,
                    75,
                ),
            },
        };

        match (is_selected, faded) {
            (true, _) => (colour, 9, 100, line.lost),
            (_, true) => (colour, width, opacity / 3, line.lost),
            _ => (colour, width, opacity, line.lost),
        }
    }

    fn dot(&self, colours: &Colours, picture: &Picture, dot: &EventDot) {
        let context = &self.context;
        let x = self.x(&picture.window, dot.at);
        let y = self.y(picture.rows, dot.row);
        let class = dot.task.and_then(|task| picture.classes.get(task.index()));
        let outside = picture.cone.is_some_and(|cone| {
            picture.trace.get(dot.seq).is_none_or(|event| {
                !cone.past_contains(event) && !cone.future_contains(event, picture.trace)
            })
        });
        let faded = outside
            || (picture.selected_task.is_some()
                && dot.task != picture.selected_task
                && dot.emphasis == EventEmphasis::Plain);

        let disc = |radius: f64| {
            context.begin_path();
            // `arc` cannot fail for a positive radius.
            let _ = context.arc(x, y, radius, 0.0, FULL_CIRCLE);
            context.fill();
        };
        let opacity = if faded { 0.22 } else { 1.0 };

        match dot.emphasis {
            EventEmphasis::Light => {
                self.fill(&colours.muted_text, 0.5 * opacity);
                disc(1.3);
            }
            EventEmphasis::Plain => {
                self.fill(
                    class.map_or(&colours.text, |class| colours.task_class(class.0)),
                    opacity,
                );
                disc(2.5);
            }
            EventEmphasis::Elected => {
                self.fill(&colours.text, opacity);
                context.begin_path();
                // The outline of a crown.
                for (index, (dx, dy)) in [
                    (-6.0, 4.0),
                    (-7.0, -4.0),
                    (-3.0, 0.0),
                    (0.0, -6.0),
                    (3.0, 0.0),
                    (7.0, -4.0),
                    (6.0, 4.0),
                ]
                .into_iter()
                .enumerate()
                {
                    if index == 0 {
                        context.move_to(x + dx, y + dy)
                    } else {
                        context.line_to(x + dx, y + dy)
                    }
                }
                context.close_path();
                context.fill();
            }
            EventEmphasis::Fault => {
                let cross_radius = 4.5;
                self.path([
                    (x - cross_radius, y - cross_radius, x + cross_radius, y + cross_radius),
                    (x - cross_radius, y + cross_radius, x + cross_radius, y - cross_radius),
                ]);
                self.stroke((&colours.bad, 11, (opacity * 100.0) as u8, false));
            }
            EventEmphasis::Recovery => {
                self.path([(x, y - 5.0, x, y + 5.0)]);
                self.stroke((&colours.good, 11, (opacity * 100.0) as u8, false));
            }
        }
    }

    /// Dims the area after the current time and draws a vertical line at that time.
    fn playhead(&self, colours: &Colours, picture: &Picture) {
        let x = self.x(&picture.window, picture.now);
        let height = self.height - AXIS_HEIGHT;
        if x < self.width {
            self.fill(&colours.panel, 0.55);
            self.context.fill_rect(x, AXIS_HEIGHT, self.width - x, height);
        }
        self.fill(&colours.accent, 1.0);
        self.context.fill_rect(x - 1.0, AXIS_HEIGHT, 2.0, height);
    }

    /// Paints the chain of causes as connected rings, and circles the highlighted and selected
    /// events.
    fn cause_chain(&self, colours: &Colours, picture: &Picture) {
        let position = |seq: Seq| {
            let event = picture.trace.get(seq)?;
            Some((
                self.x(&picture.window, event.at),
                self.y(picture.rows, picture.rows.index_of(event.site)?),
            ))
        };
        let points: Vec<_> = picture.chain.iter().filter_map(|seq| position(*seq)).collect();
        self.path(points.windows(2).map(|pair| (pair[0].0, pair[0].1, pair[1].0, pair[1].1)));
        self.stroke((&colours.text, 6, 85, false));

        let ring = |(x, y): (f64, f64), radius: f64, style: Style| {
            self.context.begin_path();
            // `arc` cannot fail for a positive radius.
            let _ = self.context.arc(x, y, radius, 0.0, FULL_CIRCLE);
            self.stroke(style);
        };
        for point in points.iter().skip(1) {
            ring(*point, 3.5, (&colours.text, 6, 85, false));
        }
        // `cone.of` is the highlighted event, at the cone's apex.
        if let Some(point) = picture.cone.and_then(|cone| position(cone.of)) {
            ring(point, 6.0, (&colours.text, 8, 100, false));
        }
        if let Some(point) = picture.selected_event.and_then(position) {
            ring(point, 7.0, (&colours.accent, 9, 100, false));
        }
    }

    fn path(&self, lines: impl IntoIterator<Item = (f64, f64, f64, f64)>) {
        self.context.begin_path();
        for (x1, y1, x2, y2) in lines {
            self.context.move_to(x1, y1);
            self.context.line_to(x2, y2);
        }
    }

    fn stroke(&self, (colour, width, opacity, dashed): Style) {
        let context = &self.context;
        context.set_stroke_style_str(colour);
        context.set_line_width(f64::from(width) / 4.0);
        context.set_global_alpha(f64::from(opacity) / 100.0);
        let dashes = js_sys::Array::new();
        if dashed {
            dashes.push(&JsValue::from(4));
            dashes.push(&JsValue::from(3));
        }
        // `set_line_dash` cannot fail for an empty list or two positive lengths.
        let _ = context.set_line_dash(&dashes);
        context.stroke();
    }

    fn fill(&self, colour: &str, opacity: f64) {
        self.context.set_fill_style_str(colour);
        self.context.set_global_alpha(opacity);
    }
}
