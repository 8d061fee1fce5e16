//! The members on a circle. Heartbeats go to the monitor in its middle; in SWIM and gossip the monitor is a member like the others.
//! A ring around a member fills as its patience runs out.

use super::lanes::{ALIVE, StateStyle};
use super::model::{DetectorModel, Method, is_down};
use super::traffic::{self, Member, Message};
use crate::parts::{centred_label, label, small_style, text_width};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::past;
use crate::subject::{Canvas, ClickAction};
use crate::text::Text;
use std::f64::consts::TAU;
use switchyard::detect::swim::Status;
use switchyard::view::{Health, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, number};

type Point = (f64, f64);

struct Circle<'a> {
    canvas: &'a Canvas<'a>,
    watch: &'a DetectorModel<'a>,
    /// Of a member's disc.
    radius: f64,
    seats: Vec<(Option<&'a WorkerView>, Point)>,
    /// Where words stand, which labels of arrows have to avoid.
    label_areas: Vec<Area>,
}

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, watch: &DetectorModel, area: Area) {
    let radius = (area.height.min(area.width) / 14.0).clamp(15.0, 36.0);
    let room = Area { height: area.height - 14.0, ..area }.inset((1.6 * radius).max(46.0), radius + 3.0);
    let (x, y) = room.middle();
    let across = (room.width / 2.0).min(room.height);
    let down = room.height / 2.0;
    let has_hub = watch.method == Method::Heartbeats;
    let count = (watch.drawn_workers.len() + usize::from(!has_hub)) as f64;
    // No seat lies straight above or below a hub, where the circle is flattest.
    let first = if has_hub { 0.5 } else { 1.0 };
    let seat = |(place, worker): (usize, &&'_ WorkerView)| {
        let angle = TAU * (place as f64 + first) / count;
        (worker.id, (x + across * libm::sin(angle), y - down * libm::cos(angle)))
    };
    let workers = watch.drawn_workers.iter().enumerate().map(seat).map(|(id, at)| (canvas.frame.worker(id), at));
    let seats = [(None, (x, if has_hub { y } else { y - down }))].into_iter().chain(workers).collect();
    let mut circle = Circle { canvas, watch, radius, seats, label_areas: Vec::new() };
    if !has_hub {
        let [left, top, a, b, both] = [x - across, y, across, down, 2.0 * across].map(number);
        pen.path(
            &format!("M{left} {top}a{a} {b} 0 1 0 {both} 0a{a} {b} 0 1 0 -{both} 0"),
            Style::line(Colour::Line, 1.5),
        );
    }
    let messages = traffic::recent(canvas.frame, watch);
    let probe = traffic::probe(&messages, watch);
    circle.traffic(pen, &messages);
    circle.probe(pen, &probe);
    (0..circle.seats.len()).for_each(|place| circle.member(pen, place));
    circle.steps(pen, &probe);
    let more = canvas.frame.view.workers.len() - watch.drawn_workers.len();
    if more > 0 {
        label(pen, (area.x, area.y + 11.0), small_style(), 70.0, &canvas.fill(Text::PictureMore, &[&more.to_string()]));
    }
}

fn lerp(from: Point, to: Point, share: f64) -> Point {
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

pub fn heart(pen: &mut SvgBuilder, (x, y): Point, look: Style) {
    pen.path(&format!("M{} {}c-12 -8 -4 -14 0 -8c4 -6 12 0 0 8z", number(x), number(y + 5.0)), look);
}

fn cross(pen: &mut SvgBuilder, (x, y): Point) {
    pen.path(&format!("M{} {}m-5 -5l10 10m0 -10l-10 10", number(x), number(y)), Style::line(Colour::Bad, 2.2));
}

impl Circle<'_> {
    /// The way from one member's edge to another's.
    fn segment(&self, ends: [Member; 2]) -> [Point; 2] {
        let seat =
            |member| self.seats.iter().find(|seat| seat.0.map(|it| it.id) == member).map_or((0.0, 0.0), |it| it.1);
        let [from, to] = ends.map(seat);
        let share = ((self.radius + 7.0) / libm::hypot(to.0 - from.0, to.1 - from.1).max(1.0)).min(0.45);
        [lerp(from, to, share), lerp(to, from, share)]
    }

    /// Who has turned to whom in this period, and the messages on their way.
    fn traffic(&self, pen: &mut SvgBuilder, messages: &[Message]) {
        let now = self.canvas.frame.view.now;
        let method = self.watch.method;
        for worker in self.watch.drawn_workers.iter().filter(|_| method == Method::Heartbeats) {
            let [from, to] = self.segment([Some(worker.id), None]);
            let look = Style::line(Colour::Strong, 1.2);
            pen.line([from.0, from.1, to.0, to.1], if is_down(worker) { look.dash("2 5") } else { look });
            pen.head(from, to, if is_down(worker) { Colour::Line } else { Colour::Strong });
        }
        for message in messages.iter().rev().take(200) {
            let [from, to] = self.segment([message.from, message.to]);
            if message.is_periodic() && now < message.sent + self.watch.period {
                let colour = if method == Method::Gossip { Colour::Accent } else { Colour::Strong };
                pen.line(
                    [from.0, from.1, to.0, to.1],
                    Style::line(colour, 1.5).opacity(if method == Method::Gossip { 1.0 } else { 0.4 }),
                );
                if message.is_lost { cross(pen, to) } else { pen.head(from, to, colour) }
            }
            if now < message.due {
                let at = lerp(from, to, now.since(message.sent).0 as f64 / message.due.since(message.sent).0 as f64);
                match method {
                    Method::Heartbeats => heart(pen, at, Style::fill(Colour::Term1)),
                    _ => pen.circle(at.0, at.1, 4.5, Style::fill(Colour::Accent)),
                }
            }
        }
    }

    fn probe(&self, pen: &mut SvgBuilder, steps: &[Vec<&Message>; 3]) {
        for (step, message) in steps.iter().enumerate().flat_map(|(step, all)| all.iter().map(move |it| (step, it))) {
            let [from, to] = self.segment([message.from, message.to]);
            let colour = if step == 0 && !steps[1].is_empty() { Colour::Bad } else { Colour::Accent };
            pen.line(
                [from.0, from.1, to.0, to.1],
                Style::line(colour, 2.2).dash(if message.is_lost { "5 4" } else { "" }),
            );
            if message.is_lost { cross(pen, to) } else { pen.head(from, to, colour) }
        }
    }

    /// A label for each step of the probe, at the first free place on one of its arrows.
    fn steps(&mut self, pen: &mut SvgBuilder, steps: &[Vec<&Message>; 3]) {
        let is_small = self.radius < 24.0;
        let is_silent = !steps[1].is_empty();
        let first = if is_silent && !is_small { Text::DetectorStepSilent } else { Text::DetectorStepPing };
        let second = if is_small { Text::DetectorStepAskShort } else { Text::DetectorStepAsk };
        for (step, text) in [first, second, Text::DetectorStepIndirect].into_iter().enumerate() {
            let text = self.canvas.fill(text, &[&Font::bold(12.0).cut(&self.watch.focus.name, 50.0)]);
            let colour = if step == 0 && is_silent { Colour::Bad } else { Colour::Accent };
            let kind = TextStyle::new(12.0, colour).bold();
            let ways = steps[step].iter().map(|message| self.segment([message.from, message.to]));
            let points = ways.flat_map(|[from, to]| [0.5, 0.35, 0.65, 0.2, 0.8].map(|share| lerp(from, to, share)));
            let mut places =
                points.map(|at| Area::around(at, text_width(kind, &text) + 14.0, if is_small { 17.0 } else { 22.0 }));
            let is_free = |area: &Area| {
                area.x >= 0.0
                    && area.right() <= self.canvas.area.right()
                    && !self.label_areas.iter().any(|it| it.meets(*area))
            };
            if let Some(area) = places.find(is_free) {
                pen.rect(area, area.height / 2.0, Style::fill(Colour::Panel).edge(colour, 1.3));
                centred_label(pen, area, kind, &[&text]);
                self.label_areas.push(area);
            }
        }
    }

    /// The words below a member with their tone, and how much of its patience is spent.
    fn state(&self, member: Option<&WorkerView>) -> Option<(String, StateStyle, f64)> {
        let canvas = self.canvas;
        let focus = self.watch.focus;
        let world = past::world(self.canvas.frame);
        let plain = |tone: StateStyle, spent| Some((canvas.translate(tone.0).to_owned(), tone, spent));
        if self.watch.method == Method::Heartbeats {
            let worker = member?;
            let heard = world.silences(worker.id).last().map(|silence| silence[0].0);
            let now = canvas.frame.view.now;
            let share = heard.zip(world.heartbeat_deadline(worker.id));
            let spent = share.map_or(0.0, |(from, to)| now.since(from).0 as f64 / to.since(from).0.max(1) as f64);
            return plain(StateStyle::of_verdict(is_down(worker), worker.suspected), spent);
        }
        if let Some(worker) = member.filter(|worker| is_down(worker)) {
            return plain(
                StateStyle(
                    if worker.health == Health::Paused { Text::Paused } else { Text::Crashed },
                    Colour::Bad,
                    true,
                ),
                0.0,
            );
        }
        let id = member.map(|worker| worker.id);
        let opinion = world.opinion(id, focus.id).filter(|_| id != Some(focus.id))?;
        let (word, tone) = match (opinion.counter(), StateStyle::of(opinion.status(), self.watch.method)) {
            (Some(count), tone) if opinion.status() != Status::Confirm => (
                canvas.fill(Text::DetectorCount, &[&count.to_string()]),
                if opinion.timeout_fraction() < 0.4 { ALIVE } else { tone },
            ),
            (_, tone) => (canvas.translate(tone.0).to_owned(), tone),
        };
        let about = canvas.fill(Text::RequestsBecause, &[&Font::bold(12.0).cut(&focus.name, 30.0), &word]);
        Some((
            if text_width(tone.text_style(), &about) <= 3.4 * self.radius { about } else { word },
            tone,
            opinion.timeout_fraction(),
        ))
    }

    fn member(&mut self, pen: &mut SvgBuilder, place: usize) {
        let (member, at) = self.seats[place];
        let radius = self.radius;
        let state = self.state(member);
        let name = member.map_or(self.canvas.translate(Text::DetectorMonitor), |it| &it.name);
        let kind = TextStyle::new((radius * if member.is_some() { 0.55 } else { 0.4 }).max(11.0), Colour::Text)
            .bold()
            .middle();
        let wide = if member.is_some() { 2.0 * radius } else { (text_width(kind, name) + 10.0).max(2.0 * radius) };
        let tag = state.as_ref().map(|(text, tone, _)| {
            Area::around(
                (0.0, radius + 4.0),
                text_width(tone.text_style(), text) + 8.0,
                if radius < 24.0 { 16.0 } else { 22.0 },
            )
        });
        let disc = Area::around((0.0, 0.0), wide, 2.0 * radius);
        self.label_areas.extend([disc].into_iter().chain(tag).map(|it| Area { x: it.x + at.0, y: it.y + at.1, ..it }));
        let look = match member {
            Some(worker) if is_down(worker) => Style::fill(Colour::Line).edge(Colour::Bad, 1.5).dash("4 3"),
            Some(worker) if worker.id == self.watch.focus.id => {
                Style::fill(Colour::AccentWash).edge(Colour::Accent, 1.5)
            }
            _ => Style::fill(Colour::Panel).edge(Colour::Strong, 1.2),
        };
        let draw = |pen: &mut SvgBuilder| {
            pen.rect(disc, radius, look);
            label(pen, (0.0, 0.33 * kind.size), kind, wide - 4.0, name);
            if let Some(((text, tone, spent), tag)) = state.as_ref().zip(tag) {
                ring(pen, disc, *spent, tone.1);
                pen.rect(tag, 6.0, Style::fill(Colour::Panel));
                pen.rect(tag, 6.0, tone.style().edge(tone.1, 1.0));
                centred_label(pen, tag, tone.text_style(), &[text]);
            }
        };
        keyed_group(pen, &format!("member-{place}"), at, |pen| match member {
            Some(worker) => button(pen, ClickAction::Worker(worker.id), name, draw),
            None => draw(pen),
        });
    }
}

/// A share of the edge of a disc around the origin, clockwise from the top.
fn ring(pen: &mut SvgBuilder, disc: Area, share: f64, colour: Colour) {
    let across = disc.width / 2.0;
    let down = disc.height / 2.0;
    let angle = |step: u32| TAU * share.min(1.0) * f64::from(step) / 32.0;
    let points = (0..=32).map(angle).map(|angle| (across * libm::sin(angle), -down * libm::cos(angle)));
    pen.polyline(&points.filter(|_| share > 0.0).collect::<Vec<_>>(), Style::line(colour, (down / 7.0).max(3.0)));
}
