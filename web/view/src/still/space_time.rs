//! The static space-time diagram: a row for each participant, and a slanted line for each message.
//! It uses the same rows, messages and background as the page's panel, and ends at the figure's
//! time.

use super::legend::{self, Legend, Symbol, add_legend_label, add_to_legend};
use super::text_fit::truncate;
use crate::drawing::{draw_cross, draw_crown};
use crate::frame::Frame;
use crate::layout::space_time::axes::{
    Participant, ParticipantRows, WINDOW_LENGTHS_US, Window, default_zoom_index,
};
use crate::layout::space_time::backdrop::{self, Interval, NodeActivity, TaskClasses};
use crate::layout::space_time::marks::{DiagramContents, EventDot, EventEmphasis, MessageLine};
use crate::text::{Lang, Text};
use crate::ticks;
use crate::wording::vocabulary::Vocabulary;
use std::collections::BTreeMap;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::Role;
use switchyard_api::trace::MessageKind;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle, svg_number};

const MARGIN: f64 = 20.0;
const NAMES_WIDTH: f64 = 84.0;
const TOP: f64 = 36.0;
/// The maximum number of messages in a readable diagram.
const LINES_MAX: usize = 260;

/// The style by which message lines are grouped into paths.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Stroke {
    colour: Colour,
    width_quarter_pixels: u8,
    opacity_percent: u8,
    is_dashed: bool,
}

struct SpaceTimeDiagram<'a> {
    frame: &'a Frame,
    rows: ParticipantRows,
    window: Window,
    intervals: Vec<Interval>,
    /// The workload class of each task, which determines its colour.
    classes: TaskClasses,
    row_height: f64,
    left: f64,
    right: f64,
}

/// Draws the diagram and returns its height.
pub fn draw(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let rows = ParticipantRows::new(frame, None);
    let now = frame.view.now;
    let session = frame.session();
    let read_window = |span_index: usize| {
        let span = WINDOW_LENGTHS_US[span_index].min(now.0.max(1));
        let window = Window { from: Time(now.0.saturating_sub(span)), span: Duration(span) };
        (window, DiagramContents::from_trace(session.trace(), &window, &rows))
    };
    // A static picture has no tooltips, so zoom in until the messages can be distinguished.
    let span_indexes = (0..=default_zoom_index(session.trace())).rev();
    let readable =
        span_indexes.map(read_window).find(|(_, contents)| contents.lines.len() <= LINES_MAX);
    let (window, contents) = readable.unwrap_or_else(|| read_window(0));

    let mut classes = TaskClasses::default();
    classes.update(frame);
    let row_height = (420.0 / rows.participants.len().max(1) as f64).clamp(14.0, 34.0);
    let intervals = backdrop::intervals(frame, &rows, window);
    let picture = SpaceTimeDiagram {
        frame,
        rows,
        window,
        intervals,
        classes,
        row_height,
        left: MARGIN + NAMES_WIDTH,
        right: width - MARGIN,
    };

    picture.draw_background(svg, lang);
    let mut legend = Legend::new();
    for interval in &picture.intervals {
        picture.draw_interval(svg, lang, interval, &mut legend);
    }
    picture.draw_messages(svg, lang, &contents.lines, &mut legend);
    for dot in contents.dots.iter().filter(|dot| dot.at >= window.from && dot.at <= now) {
        picture.draw_event(svg, dot);
    }

    let bottom = TOP + row_height * picture.rows.participants.len() as f64;
    svg.line([picture.right, TOP, picture.right, bottom], Style::line(Colour::Accent, 1.5));
    legend.extend(legend::class_legend(frame, lang));
    bottom + 12.0 + legend::draw_legend(svg, &legend, [MARGIN, bottom + 12.0], width - 2.0 * MARGIN)
}

impl SpaceTimeDiagram<'_> {
    fn x(&self, at: Time) -> f64 {
        self.left + self.window.fraction(at) * (self.right - self.left)
    }

    fn y(&self, row: usize) -> f64 {
        TOP + self.row_height * (row as f64 + 0.5)
    }

    /// Draws the time axis, the rows and their names.
    fn draw_background(&self, svg: &mut SvgBuilder, lang: Lang) {
        let bottom = TOP + self.row_height * self.rows.participants.len() as f64;
        let max_ticks = ((self.right - self.left) / 110.0).max(2.0) as u64;
        for (at, label) in ticks::time_ticks(self.window.from, self.window.to(), max_ticks) {
            let x = self.x(at);
            svg.line([x, TOP, x, bottom], Style::line(Colour::Line, 1.0));
            let x = x.clamp(self.left + 14.0, self.right - 14.0);
            svg.text(x, TOP - 10.0, TextStyle::new(11.0, Colour::MutedText).centred(), &label);
        }

        let is_unreplicated = self.frame.view.control.is_empty();
        for (row, owner) in self.rows.participants.iter().enumerate() {
            let name = match *owner {
                Participant::Clients => lang.translate(Text::ParticipantClients).to_owned(),
                Participant::Gateway => lang.translate(Text::Gateway).to_owned(),
                Participant::Control(_) if is_unreplicated => {
                    lang.translate(Text::ParticipantControl).to_owned()
                }
                Participant::Control(id) => self.frame.replica_name(id),
                Participant::Worker(id) => self.frame.node_name(id),
            };
            let y = self.y(row);
            svg.line([self.left, y, self.right, y], Style::line(Colour::Line, 1.0));
            svg.text(
                self.left - 10.0,
                y + 4.2,
                TextStyle::new(12.0, Colour::Text).right_aligned(),
                &truncate(&name, 12.0, NAMES_WIDTH - 12.0),
            );
        }
    }

    fn draw_interval(
        &self,
        svg: &mut SvgBuilder,
        lang: Lang,
        interval: &Interval,
        legend: &mut Legend,
    ) {
        let left = self.x(interval.from).max(self.left);
        let right = self.x(interval.to.min(self.window.to())).min(self.right);
        if right <= left {
            return;
        }

        let y = self.y(interval.row);
        let vocabulary = Vocabulary::from_view(&self.frame.view, lang);
        let bar = |fraction: f64| {
            [
                left,
                y - self.row_height * fraction / 2.0,
                (right - left).max(1.0),
                self.row_height * fraction,
            ]
        };

        match interval.state {
            NodeActivity::Role(term, Role::Leader) => {
                svg.rect(bar(0.78), 3.0, Style::fill(Colour::for_term(term)).fill_opacity(0.3));
                add_legend_label(legend, Symbol::Leader(term), vocabulary.role_name(Role::Leader));
            }
            NodeActivity::Role(term, Role::Candidate | Role::PreCandidate) => {
                svg.hatch(bar(0.78), 6.0, Style::line(Colour::for_term(term), 2.5));
                add_legend_label(
                    legend,
                    Symbol::Candidate(term),
                    vocabulary.role_name(Role::Candidate),
                );
            }
            NodeActivity::Role(_, Role::Follower) => {}
            NodeActivity::Down => {
                svg.rect([left, y - 1.5, right - left, 3.0], 0.0, Style::fill(Colour::Panel));
                svg.line([left, y, right, y], Style::line(Colour::Bad, 1.4).dash("4 3"));
                add_to_legend(legend, lang, Symbol::Stroke(Colour::Bad, "4 3"), Text::Crashed);
            }
            NodeActivity::Run(class, _) => {
                svg.rect(bar(0.46), 2.0, Style::fill(Colour::for_class(class.0)).fill_opacity(0.32))
            }
        }
    }

    fn draw_messages(
        &self,
        svg: &mut SvgBuilder,
        lang: Lang,
        lines: &[MessageLine],
        legend: &mut Legend,
    ) {
        let mut strokes: BTreeMap<Stroke, String> = BTreeMap::new();
        let mut heads: BTreeMap<Colour, String> = BTreeMap::new();
        let mut lost = Vec::new();
        for line in lines {
            let Some(([x1, y1, x2, y2], is_end_visible)) = self.clip_line(line) else { continue };
            let stroke = self.stroke(line);
            strokes.entry(stroke).or_default().push_str(&format!(
                "M{} {}L{} {}",
                svg_number(x1),
                svg_number(y1),
                svg_number(x2),
                svg_number(y2)
            ));

            let length = ((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1)).sqrt();
            if line.lost && is_end_visible {
                lost.push([x2, y2]);
            } else if is_end_visible && stroke.width_quarter_pixels > 3 && length > 8.0 {
                let (ux, uy) = ((x2 - x1) / length, (y2 - y1) / length);
                let side = |across: f64| {
                    format!(
                        "{} {}",
                        svg_number(x2 - 6.0 * ux - across * uy),
                        svg_number(y2 - 6.0 * uy + across * ux)
                    )
                };
                let head =
                    format!("M{} {}L{}L{}Z", svg_number(x2), svg_number(y2), side(2.4), side(-2.4));
                heads.entry(stroke.colour).or_default().push_str(&head);
            }
        }

        for (stroke, path_data) in &strokes {
            let style = Style::line(stroke.colour, f64::from(stroke.width_quarter_pixels) / 4.0)
                .opacity(f64::from(stroke.opacity_percent) / 100.0);
            svg.path(path_data, if stroke.is_dashed { style.dash("4 3") } else { style });
        }
        for (colour, path_data) in &heads {
            svg.path(path_data, Style::fill(*colour));
        }
        for at in &lost {
            draw_cross(svg, (*at).into(), 3.6, 2.0);
        }
        if !lost.is_empty() {
            add_to_legend(legend, lang, Symbol::Lost, Text::FigureLost);
        }
    }

    /// Clips `line` to the diagram, and also returns whether the message ends within it. A run may
    /// end while a message is in flight.
    fn clip_line(&self, line: &MessageLine) -> Option<([f64; 4], bool)> {
        let (sent_at, arrives_at) = line.times;
        let (sender_row, receiver_row) = line.rows;
        let (x1, y1) = (self.x(sent_at), self.y(sender_row));
        let (x2, y2) = (self.x(arrives_at), self.y(receiver_row));
        // A lost message stops three quarters of the way to its receiver.
        let fraction = if line.lost { 0.75 } else { 1.0 };
        let x2 = x1 + (x2 - x1) * fraction;
        let y2 = y1 + (y2 - y1) * fraction;
        if x2 < self.left || x1 > self.right {
            return None;
        }
        let y_at = |x: f64| y1 + (y2 - y1) * (x - x1) / (x2 - x1).max(1e-9);
        let left = x1.max(self.left);
        let right = x2.min(self.right);
        let start = if x1 < self.left { [left, y_at(left)] } else { [x1, y1] };
        let end = if x2 > self.right { [right, y_at(right)] } else { [x2, y2] };
        Some(([start[0], start[1], end[0], end[1]], x2 <= self.right && line.end.is_some()))
    }

    fn stroke(&self, line: &MessageLine) -> Stroke {
        let class = line.task.and_then(|task| self.classes.by_task.get(task.index()));
        match (line.kind, class) {
            (
                MessageKind::Heartbeat
                | MessageKind::LeaderBeat
                | MessageKind::Ack
                | MessageKind::AppendReply,
                _,
            ) => Stroke {
                colour: Colour::MutedText,
                width_quarter_pixels: 3,
                opacity_percent: 40,
                is_dashed: line.lost,
            },
            (_, Some(class)) => Stroke {
                colour: Colour::for_class(class.0),
                width_quarter_pixels: 5,
                opacity_percent: 90,
                is_dashed: line.lost,
            },
            (_, None) => {
                let colour = backdrop::sender_term(&self.intervals, line)
                    .map_or(Colour::MutedText, Colour::for_term);
                Stroke {
                    colour,
                    width_quarter_pixels: 5,
                    opacity_percent: 80,
                    is_dashed: line.lost,
                }
            }
        }
    }

    fn draw_event(&self, svg: &mut SvgBuilder, dot: &EventDot) {
        let (x, y) = (self.x(dot.at), self.y(dot.row));
        let class = dot.task.and_then(|task| self.classes.by_task.get(task.index()));
        match dot.emphasis {
            EventEmphasis::Light => {
                svg.circle(x, y, 1.3, Style::fill(Colour::MutedText).fill_opacity(0.5))
            }
            EventEmphasis::Plain => svg.circle(
                x,
                y,
                2.5,
                Style::fill(class.map_or(Colour::Text, |class| Colour::for_class(class.0))),
            ),
            EventEmphasis::Elected => draw_crown(svg, (x, y), 15.0, Style::fill(Colour::Text)),
            EventEmphasis::Fault => draw_cross(svg, (x, y), 4.5, 2.75),
            EventEmphasis::Recovery => {
                svg.line([x, y - 5.0, x, y + 5.0], Style::line(Colour::Good, 2.75))
            }
        }
    }
}
