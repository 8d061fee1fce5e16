//! The still space-time diagram: a lane for each participant, and a slanted line for each message. The rows, the messages and
//! what lies behind them are those of the page's panel; the picture ends at the moment it is of.

use super::legend::{self, Legend, Symbol, add_to_legend, add_words};
use super::text_fit::truncate;
use crate::frame::Frame;
use crate::layout::space_time::backdrop::{self, Interval, LaneState, TaskClasses};
use crate::layout::space_time::marks::{Dot, Line, Marks, Weight};
use crate::layout::space_time::plan::{Owner, Rows, SPANS, Window, best_span_index};
use crate::text::{Lang, Text};
use crate::ticks;
use crate::wording::vocabulary::Vocabulary;
use std::collections::BTreeMap;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::Role;
use switchyard::trace::MessageKind;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle, number};

const MARGIN: f64 = 20.0;
const NAMES_WIDTH: f64 = 84.0;
const TOP: f64 = 36.0;
/// The most messages of a picture.
const LINES_MAX: usize = 260;

/// How the lines of one look are told apart: colour, quarters of a pixel, percent, dashed.
type Stroke = (Colour, u8, u8, bool);

struct Picture<'a> {
    frame: &'a Frame,
    rows: Rows,
    window: Window,
    intervals: Vec<Interval>,
    classes: TaskClasses,
    lane_height: f64,
    left: f64,
    right: f64,
}

/// Draws the diagram; tells how high it is.
pub fn lanes(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> f64 {
    let rows = Rows::of(frame, None);
    let now = frame.view.now;
    let session = frame.session();
    let ending = |place: usize| {
        let span = SPANS[place].min(now.0.max(1));
        let window = Window { from: Time(now.0.saturating_sub(span)), span: Duration(span) };
        (window, Marks::read(session.trace(), &window, &rows))
    };
    // A still picture has no tooltips: it has to be read as it is.
    let places = (0..=best_span_index(session.trace())).rev();
    let readable = places.map(ending).find(|(_, marks)| marks.lines.len() <= LINES_MAX);
    let (window, marks) = readable.unwrap_or_else(|| ending(0));
    let mut classes = TaskClasses::default();
    classes.update(frame);
    let lane_height = (420.0 / rows.owners.len().max(1) as f64).clamp(14.0, 34.0);
    let intervals = backdrop::intervals(frame, &rows, window);
    let picture = Picture {
        frame,
        rows,
        window,
        intervals,
        classes,
        lane_height,
        left: MARGIN + NAMES_WIDTH,
        right: width - MARGIN,
    };
    picture.background(pen, lang);
    let mut legend = Legend::new();
    for stretch in &picture.intervals {
        picture.interval(pen, lang, stretch, &mut legend);
    }
    picture.lines(pen, lang, &marks.lines, &mut legend);
    for dot in marks.dots.iter().filter(|dot| dot.at >= window.from && dot.at <= now) {
        picture.dot(pen, dot);
    }
    let bottom = TOP + lane_height * picture.rows.owners.len() as f64;
    pen.line([picture.right, TOP, picture.right, bottom], Style::line(Colour::Accent, 1.5));
    legend.extend(legend::class_legend(frame, lang));
    bottom + 12.0 + legend::legend(pen, &legend, [MARGIN, bottom + 12.0], width - 2.0 * MARGIN, Colour::Panel)
}

impl Picture<'_> {
    fn x(&self, at: Time) -> f64 {
        self.left + self.window.fraction(at) * (self.right - self.left)
    }

    fn y(&self, row: usize) -> f64 {
        TOP + self.lane_height * (row as f64 + 0.5)
    }

    /// The time axis, the lanes and their names.
    fn background(&self, pen: &mut SvgBuilder, lang: Lang) {
        let bottom = TOP + self.lane_height * self.rows.owners.len() as f64;
        let most = ((self.right - self.left) / 110.0).max(2.0) as u64;
        for (at, label) in ticks::time_ticks(self.window.from, self.window.to(), most) {
            let x = self.x(at);
            pen.line([x, TOP, x, bottom], Style::line(Colour::Line, 1.0));
            let x = x.clamp(self.left + 14.0, self.right - 14.0);
            pen.text(x, TOP - 10.0, TextStyle::new(11.0, Colour::Soft).middle(), &label);
        }
        let alone = self.frame.view.control.is_empty();
        for (row, owner) in self.rows.owners.iter().enumerate() {
            let name = match *owner {
                Owner::Clients => lang.translate(Text::LaneClients).to_owned(),
                Owner::Gateway => lang.translate(Text::Gateway).to_owned(),
                Owner::Control(_) if alone => lang.translate(Text::LaneControl).to_owned(),
                Owner::Control(id) => self.frame.replica_name(id),
                Owner::Worker(id) => self.frame.node_name(id),
            };
            let y = self.y(row);
            pen.line([self.left, y, self.right, y], Style::line(Colour::Line, 1.0));
            pen.text(
                self.left - 10.0,
                y + 4.2,
                TextStyle::new(12.0, Colour::Text).end(),
                &truncate(&name, 12.0, NAMES_WIDTH - 12.0),
            );
        }
    }

    fn interval(&self, pen: &mut SvgBuilder, lang: Lang, stretch: &Interval, legend: &mut Legend) {
        let left = self.x(stretch.from).max(self.left);
        let right = self.x(stretch.to.min(self.window.to())).min(self.right);
        if right <= left {
            return;
        }
        let y = self.y(stretch.row);
        let words = Vocabulary::of(&self.frame.view, lang);
        let bar =
            |part: f64| [left, y - self.lane_height * part / 2.0, (right - left).max(1.0), self.lane_height * part];
        match stretch.state {
            LaneState::Role(term, Role::Leader) => {
                pen.rect(bar(0.78), 3.0, Style::fill(Colour::term(term)).fill_opacity(0.3));
                add_words(legend, Symbol::Crown(term), words.role_name(Role::Leader));
            }
            LaneState::Role(term, Role::Candidate | Role::PreCandidate) => {
                pen.hatch(bar(0.78), 6.0, Style::line(Colour::term(term), 2.5));
                add_words(legend, Symbol::Candidate(term), words.role_name(Role::Candidate));
            }
            LaneState::Role(_, Role::Follower) => {}
            LaneState::Down => {
                pen.rect([left, y - 1.5, right - left, 3.0], 0.0, Style::fill(Colour::Panel));
                pen.line([left, y, right, y], Style::line(Colour::Bad, 1.4).dash("4 3"));
                add_to_legend(legend, lang, Symbol::Stroke(Colour::Bad, "4 3"), Text::Crashed);
            }
            LaneState::Run(class, _) => {
                pen.rect(bar(0.46), 2.0, Style::fill(Colour::class(class.0)).fill_opacity(0.32))
            }
        }
    }

    fn lines(&self, pen: &mut SvgBuilder, lang: Lang, lines: &[Line], legend: &mut Legend) {
        let mut strokes: BTreeMap<Stroke, String> = BTreeMap::new();
        let mut heads: BTreeMap<Colour, String> = BTreeMap::new();
        let mut lost = Vec::new();
        for line in lines {
            let Some(([x1, y1, x2, y2], ends_here)) = self.clip_line(line) else { continue };
            let stroke = self.stroke(line);
            strokes.entry(stroke).or_default().push_str(&format!(
                "M{} {}L{} {}",
                number(x1),
                number(y1),
                number(x2),
                number(y2)
            ));
            let far = ((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1)).sqrt();
            if line.lost && ends_here {
                lost.push([x2, y2]);
            } else if ends_here && stroke.1 > 3 && far > 8.0 {
                let (ux, uy) = ((x2 - x1) / far, (y2 - y1) / far);
                let side = |across: f64| {
                    format!("{} {}", number(x2 - 6.0 * ux - across * uy), number(y2 - 6.0 * uy + across * ux))
                };
                let head = format!("M{} {}L{}L{}Z", number(x2), number(y2), side(2.4), side(-2.4));
                heads.entry(stroke.0).or_default().push_str(&head);
            }
        }
        for ((colour, width, opacity, dashed), data) in &strokes {
            let look = Style::line(*colour, f64::from(*width) / 4.0).opacity(f64::from(*opacity) / 100.0);
            pen.path(data, if *dashed { look.dash("4 3") } else { look });
        }
        for (colour, data) in &heads {
            pen.path(data, Style::fill(*colour));
        }
        for at in &lost {
            legend::cross(pen, *at, 3.6, 2.0);
        }
        if !lost.is_empty() {
            add_to_legend(legend, lang, Symbol::Lost, Text::FigureLost);
        }
    }

    /// A line as far as it lies in the picture, and whether it ends there. A run may end while a message is in flight.
    fn clip_line(&self, line: &Line) -> Option<([f64; 4], bool)> {
        let (x1, y1) = (self.x(line.times.0), self.y(line.rows.0));
        let (x2, y2) = (self.x(line.times.1), self.y(line.rows.1));
        let part = if line.lost { 0.75 } else { 1.0 };
        let x2 = x1 + (x2 - x1) * part;
        let y2 = y1 + (y2 - y1) * part;
        if x2 < self.left || x1 > self.right {
            return None;
        }
        let at = |x: f64| y1 + (y2 - y1) * (x - x1) / (x2 - x1).max(1e-9);
        let left = x1.max(self.left);
        let right = x2.min(self.right);
        let start = if x1 < self.left { [left, at(left)] } else { [x1, y1] };
        let end = if x2 > self.right { [right, at(right)] } else { [x2, y2] };
        Some(([start[0], start[1], end[0], end[1]], x2 <= self.right && line.end.is_some()))
    }

    fn stroke(&self, line: &Line) -> Stroke {
        let class = line.task.and_then(|task| self.classes.by_task.get(task.index()));
        match (line.kind, class) {
            (MessageKind::Heartbeat | MessageKind::LeaderBeat | MessageKind::Ack | MessageKind::AppendReply, _) => {
                (Colour::Soft, 3, 40, line.lost)
            }
            (_, Some(class)) => (Colour::class(class.0), 5, 90, line.lost),
            (_, None) => {
                (backdrop::term_of(&self.intervals, line).map_or(Colour::Soft, Colour::term), 5, 80, line.lost)
            }
        }
    }

    fn dot(&self, pen: &mut SvgBuilder, dot: &Dot) {
        let (x, y) = (self.x(dot.at), self.y(dot.row));
        let class = dot.task.and_then(|task| self.classes.by_task.get(task.index()));
        match dot.weight {
            Weight::Light => pen.circle(x, y, 1.3, Style::fill(Colour::Soft).fill_opacity(0.5)),
            Weight::Plain => {
                pen.circle(x, y, 2.5, Style::fill(class.map_or(Colour::Text, |class| Colour::class(class.0))))
            }
            Weight::Elected => {
                let data = "M-6 4L-7 -4L-3 0L0 -6L3 0L7 -4L6 4Z";
                pen.moved(x, y, 1.0, |pen| pen.path(data, Style::fill(Colour::Text)));
            }
            Weight::Fault => legend::cross(pen, [x, y], 4.5, 2.75),
            Weight::Recovery => pen.line([x, y - 5.0, x, y + 5.0], Style::line(Colour::Good, 2.75)),
        }
    }
}
