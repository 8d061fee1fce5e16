//! The pipeline of one layer, from left to right. Cards stand above the flows; refusals and retries leave below them.

use super::model::{FailureRates, Layer, Model, format_per_second};
use super::{cards, station};
use crate::numbers::format_duration;
use crate::parts::{headline_metric, label, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use crate::wording::incident::{circuit_text, failure_texts};
use std::fmt::Write as _;
use switchyard::failure::Failure;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle, number};

/// The least width and height of a card.
const CARD: [f64; 2] = [170.0, 44.0];

/// A pipeline with its room.
struct Pipe<'a> {
    canvas: &'a Canvas<'a>,
    model: &'a Model,
    layer: &'a Layer,
    /// Above the flows, and below them.
    head: Area,
    foot: Area,
    /// At the height of the flows.
    clients: Area,
    flows: Area,
    queue: Area,
    servers: Area,
    out: Area,
}

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, model: &Model, layer: &Layer, area: Area) {
    let pipe = Pipe::new(canvas, model, layer, area);
    let posts = if pipe.has_cards() { pipe.cards(pen) } else { pipe.line(pen) };
    if pipe.foot.height >= 40.0 {
        pipe.retries(pen);
        pipe.refusals(pen, posts);
    } else {
        pipe.footnote(pen);
    }
    pipe.flows(pen, posts);
    pipe.outcome(pen);
    pipe.goodput(pen);
    if !canvas.is_narrow() {
        let caller = model.layers.get(layer.depth.wrapping_sub(1));
        station::clients(pen, canvas, (layer, caller), pipe.clients);
    }
    station::queue(pen, layer, pipe.queue);
    let right = if canvas.is_narrow() { area.right() } else { pipe.servers.right() };
    let words = Area { x: pipe.queue.x + 4.0, width: right - pipe.queue.x - 4.0, ..pipe.head };
    station::queue_words(pen, canvas, layer, words);
    station::servers(pen, canvas, layer, pipe.servers);
}

impl<'a> Pipe<'a> {
    fn new(canvas: &'a Canvas, model: &'a Model, layer: &'a Layer, area: Area) -> Self {
        let foot = match (area.height, layer.attempts_max > 1) {
            (280.0.., true) => 80.0,
            (190.0.., true) => 54.0,
            (190.0.., false) => 46.0,
            _ => 15.0,
        };
        // In a chain a line takes the place of the cards.
        let body = if model.layers.len() > 1 { (area.height - foot) * 0.7 } else { (area.height - foot) * 0.48 };
        let body = body.clamp(18.0 * layer.streams.len().max(2) as f64, 150.0);
        let (head, rest) = area.split_top((area.height - foot - body).max(15.0), 0.0);
        let (body, foot) = rest.split_top(rest.height - foot, 0.0);
        let box_width = (area.width * 0.09).clamp(if canvas.is_narrow() { 58.0 } else { 78.0 }, 120.0);
        let [first, last] = if canvas.is_narrow() { [0.0, 18.0] } else { [box_width, (area.width * 0.13).max(124.0)] };
        let (clients, rest) = body.split_left(first, 0.0);
        let between = rest.width - box_width - last;
        let (flows, rest) = rest.split_left(between * if canvas.is_narrow() { 0.66 } else { 0.64 }, 0.0);
        let (queue, rest) = rest.split_left(between - flows.width - 6.0, 6.0);
        let (servers, out) = rest.split_left(box_width, 0.0);
        Self { canvas, model, layer, head, foot, clients, flows, queue, servers, out }
    }

    fn has_cards(&self) -> bool {
        self.head.height >= CARD[1] && self.model.layers.len() == 1
    }

    /// The thickness of a flow. All flows of the picture have one scale.
    fn thickness(&self, rate: f64) -> f64 {
        let lane = self.flows.height / self.layer.streams.len().max(2) as f64 - 3.0;
        if rate > 1e-9 { (lane * rate / self.model.full_rate).clamp(2.0, lane.max(2.0)) } else { 0.0 }
    }

    /// Where the guards and admission stand in the flows, if they have no cards.
    fn gate_positions(&self) -> [f64; 2] {
        [self.flows.right() - 36.0, self.flows.right() - 14.0]
    }

    /// The cards that have room, of what is on. Returns where the guards and admission stand.
    fn cards(&self, pen: &mut SvgBuilder) -> [f64; 2] {
        let gauges = &self.layer.gauges;
        let mut posts = self.gate_positions();
        let x = if self.canvas.is_narrow() || self.flows.width >= 2.0 * CARD[0] { self.flows.x } else { self.head.x };
        let mut room = Area { x, width: self.flows.right() - x, ..self.head }.split_top(self.head.height - 6.0, 0.0).0;
        let most = ((room.width / CARD[0]) as usize).max(1);
        let chosen: Vec<_> = [1, 2, 0].into_iter().filter(|place| gauges[*place].is_on).take(most).collect();
        let weight = |place: usize| [1.5, 1.8, 1.8][place];
        let unit = (room.width / chosen.iter().copied().map(weight).sum::<f64>()).min(CARD[0]);
        for place in (0..3).filter(|place| chosen.contains(place)) {
            let (card, rest) = room.split_left(unit * weight(place) - 8.0, 8.0);
            cards::draw(pen, self.canvas, self.layer, place, card);
            if place > 0 {
                posts[place - 1] = card.right() - 18.0;
            }
            room = rest;
        }
        [posts[0].min(posts[1] - if gauges[2].is_on { 22.0 } else { 0.0 }), posts[1]]
    }

    /// Instead of cards: the layer's name, and its first reading or else its attempts.
    fn line(&self, pen: &mut SvgBuilder) -> [f64; 2] {
        let layer = self.layer;
        let canvas = self.canvas;
        let y = self.head.bottom() - 4.0;
        let size = if self.head.height >= 24.0 && !canvas.is_narrow() { 15.0 } else { 12.0 };
        let (bold, name) =
            (TextStyle::new(size, Colour::Text).bold(), Font::bold(size).cut(&layer.name, self.flows.width / 2.0));
        pen.text(self.flows.x, y, bold, &name);
        let mut room = Area { y: y - 11.0, height: 12.0, ..self.flows }.split_left(text_width(bold, &name), 4.0).1;
        let reading = layer.gauges.iter().flat_map(|gauge| &gauge.readings).next();
        if let Some(reading) = reading.filter(|_| room.width > 360.0) {
            let bar;
            (room, bar) = room.split_left(room.width - 130.0, 0.0);
            cards::level(pen, reading, bar.inset(6.0, 0.0));
        }
        let text = match reading.map(|reading| (reading.circuit, &reading.text)) {
            Some((Some(circuit), _)) => canvas.fill(Text::BreakerIs, &[canvas.translate(circuit_text(circuit))]),
            Some((None, text)) => text.clone(),
            None if layer.attempts_max > 1 => canvas.fill(Text::RequestsUpTo, &[&layer.attempts_max.to_string()]),
            None => String::new(),
        };
        label(pen, (room.x, y), small_style(), room.width, &text);
        self.gate_positions()
    }

    /// Each stream, which narrows at the posts that refuse some of it.
    fn flows(&self, pen: &mut SvgBuilder, posts: [f64; 2]) {
        let streams = &self.layer.streams;
        let edges = [self.flows.x, posts[0], posts[1].max(posts[0]), self.flows.right()];
        for (place, stream) in streams.iter().enumerate() {
            let y = self.flows.cell(place, [1, streams.len()], 0.0).middle().1;
            let rates = [stream.sent + stream.refused[0], stream.sent, stream.sent - stream.refused[1]];
            for (ends, rate) in edges.windows(2).zip(rates) {
                self.band(pen, [ends[0], ends[1]], y, rate, stream.colour);
            }
            let first = if self.layer.gauges[1].is_on { posts[0] } else { posts[1] };
            keyed_group(pen, &format!("stream-{}-{place}", self.layer.depth), (0.0, 0.0), |pen| {
                tag(pen, (self.flows.x + 4.0, y), first - self.flows.x - 10.0, stream.colour, (&stream.name, rates[0]));
            });
        }
        for (x, _) in posts.into_iter().zip(&self.layer.gauges[1..]).filter(|(_, gauge)| gauge.is_on) {
            let top = self.flows.y - if self.has_cards() { 6.0 } else { 0.0 };
            pen.rect([x - 2.0, top, 4.0, self.flows.bottom() - top], 2.0, Style::fill(Colour::Text));
        }
    }

    /// A stretch of a flow, with chevrons that move with the clock; a dashed line where nothing flows.
    fn band(&self, pen: &mut SvgBuilder, [from, to]: [f64; 2], y: f64, rate: f64, colour: Colour) {
        let thick = self.thickness(rate);
        if thick == 0.0 {
            return pen.line([from, y, to, y], Style::line(colour, 1.0).dash("4 4"));
        }
        pen.rect([from, y - thick / 2.0, to - from + 0.5, thick], 0.0, Style::fill(colour));
        let mut path = String::new();
        let half = (thick / 2.0 - 2.0).min(7.0);
        let phase = (self.canvas.frame.view.now.0 % 1_000_000) as f64 / 1e6;
        let places = (0..).map(|step| ((from / 64.0).floor() + f64::from(step) + phase) * 64.0);
        for x in places.take_while(|x| x + half < to).filter(|x| *x > from && half > 2.0) {
            let _ = write!(path, "M{0} {1}l{2} {2}l-{2} {2}", number(x), number(y - half), number(half));
        }
        pen.path(&path, Style::line(Colour::OnClass, 2.0).opacity(0.55));
    }

    /// An arrow downwards for what guards and admission refuse and what the server drops.
    fn refusals(&self, pen: &mut SvgBuilder, posts: [f64; 2]) {
        let mut free = self.foot.x;
        let y = self.foot.y;
        let depth = if self.foot.height >= 70.0 { 30.0 } else { 22.0 };
        for (place, x) in [posts[0], posts[1], self.queue.right() - 20.0].into_iter().enumerate() {
            let Some(text) = self.loss(&self.layer.lost[place]) else { continue };
            let half = (self.thickness(self.layer.lost[place].sum()) / 2.0).clamp(1.5, 14.0);
            let side = [(half, 0.0), (half, depth - 11.0), (half + 5.0, depth - 11.0), (0.0, depth)];
            let outline = side.into_iter().chain(side.into_iter().rev().map(|(across, down)| (-across, down)));
            pen.polyline(
                &outline.map(|(across, down)| (x + across, y + down)).collect::<Vec<_>>(),
                Style::fill(Colour::Bad),
            );
            let end = x - half - 9.0;
            keyed_group(pen, &format!("lost-{}-{place}", self.layer.depth), (0.0, 0.0), |pen| {
                let plain =
                    self.canvas.fill(Text::RequestsRefused, &[&format_per_second(self.layer.lost[place].sum())]);
                let text = if Font::bold(12.0).width(&text) <= end - free { &text } else { &plain };
                let text = Font::bold(12.0).cut(text, end - free);
                pen.haloed(
                    (end, y + depth - 7.0),
                    TextStyle::new(12.0, Colour::Bad).bold().end(),
                    Colour::Stage,
                    &text,
                );
            });
            free = x + half + 9.0;
        }
    }

    /// A rate with its chief reason.
    fn loss(&self, reasons: &FailureRates) -> Option<String> {
        let reason = self.canvas.translate(failure_texts(reasons.most_frequent()?)[0]);
        Some(format!("{} {reason}", format_per_second(reasons.sum())))
    }

    /// The way back to the clients, with a dot for each request that waits on it; without retries, what fails.
    fn retries(&self, pen: &mut SvgBuilder) {
        let layer = self.layer;
        let canvas = self.canvas;
        let high = if self.foot.height >= 70.0 { 42.0 } else { 24.0 };
        let [left, right] = [self.clients.middle().0.max(self.foot.x + 10.0), self.queue.x + 22.0];
        let y = self.foot.bottom() - high / 2.0;
        let fails = self.loss(&layer.failed);
        let fails = fails.map(|text| canvas.fill(Text::RequestsFail, &[&text])).unwrap_or_default();
        let bad = TextStyle::new(12.0, Colour::Bad).bold();
        if layer.attempts_max == 1 {
            let is_told = layer.lost.iter().any(|lost| lost.most_frequent() == layer.failed.most_frequent());
            return label(pen, (self.foot.x, y + 8.0), bad, right - self.foot.x, if is_told { "" } else { &fails });
        }
        let thick = self.thickness(layer.retried).min(if canvas.is_narrow() { 18.0 } else { high });
        let [a, b, top, low] = [left, right, self.foot.y, y - 14.0].map(number);
        let way = format!("M{b} {top}V{low}q0 14 -14 14H{}q-14 0 -14 -14M{a} {low}V{top}", number(left + 14.0));
        let look = if thick > 0.0 {
            Style::line(Colour::Class1, thick).opacity(0.3)
        } else {
            Style::line(Colour::Class1, 1.0).dash("4 4")
        };
        pen.path(&way, look);
        pen.head((left, y), (left, self.foot.y + 1.0), Colour::Class1);
        self.retry_words(pen, Area::new(left, y - high / 2.0, right - left, high), thick, &fails);
    }

    /// The words and the dots on a way back of this thickness.
    fn retry_words(&self, pen: &mut SvgBuilder, area: Area, thick: f64, fails: &str) {
        let (middle, y) = area.middle();
        let bad = TextStyle::new(12.0, Colour::Bad).bold();
        let kind = TextStyle::new(if area.height > 30.0 { 13.0 } else { 12.0 }, Colour::Text).bold().middle();
        let room = area.width - 16.0;
        let texts = self.retry_texts();
        let text = texts.iter().find(|text| text_width(kind, text) <= room).unwrap_or(&texts[1]);
        let is_double = area.height > 30.0 && !fails.is_empty();
        let base = y + if is_double { -4.0 } else { 4.0 };
        let ground = Area::around((middle, base - 4.0), text_width(kind, text).min(room) + 10.0, 16.0);
        pen.rect(ground, 4.0, Style::fill(Colour::Stage).fill_opacity(if thick < 8.0 { 1.0 } else { 0.0 }));
        label(pen, (middle, base), kind, room, text);
        label(pen, (middle, y + 15.0), bad.middle(), room, if is_double { fails } else { "" });
        let columns = ((ground.x - area.x - 24.0) / 9.0) as usize;
        for place in 0..self.layer.backing_off.min(3 * columns).min(90) {
            let down = [0.0, -8.0, 8.0][place % 3];
            pen.circle(area.x + 22.0 + 9.0 * (place / 3) as f64, y + down, 3.4, Style::fill(Colour::Class1));
        }
    }

    /// What goes back, in full and in short.
    fn retry_texts(&self) -> [String; 2] {
        let layer = self.layer;
        let canvas = self.canvas;
        let rate = format_per_second(self.layer.retried);
        let short = match (layer.backing_off, layer.retried > 0.0) {
            (0, false) => return [0; 2].map(|_| canvas.translate(Text::RequestsNoneAgain).to_owned()),
            (0, true) => canvas.fill(Text::RequestsAgain, &[&rate]),
            (count, _) => canvas.fill(Text::RequestsBackingOff, &[&count.to_string()]),
        };
        let reason = layer.failed_attempts.most_frequent();
        let why = match (layer.hedge.or(layer.timeout.filter(|_| reason == Some(Failure::Timeout))), reason) {
            (Some(wait), _) => canvas.fill(Text::RequestsNoAnswer, &[&format_duration(wait)]),
            (None, Some(reason)) => canvas.translate(failure_texts(reason)[0]).to_owned(),
            (None, None) => return [short.clone(), short],
        };
        [canvas.fill(Text::RequestsBecause, &[&why, &short]), short]
    }

    /// Instead of arrows below the flows: the greatest loss.
    fn footnote(&self, pen: &mut SvgBuilder) {
        let all = self.layer.lost.iter().chain([&self.layer.failed_attempts, &self.layer.failed]);
        let worst = all.reduce(|most, other| if other.sum() > most.sum() + 1e-9 { other } else { most });
        let text = worst.and_then(|reasons| self.loss(reasons)).unwrap_or_default();
        let bad = TextStyle::new(12.0, Colour::Bad).bold();
        label(pen, (self.flows.x, self.foot.y + 12.0), bad, self.flows.width, &text);
    }

    /// What leaves the servers: answers in time, and wasted work.
    fn outcome(&self, pen: &mut SvgBuilder) {
        let layer = self.layer;
        let canvas = self.canvas;
        let out = self.out;
        let both =
            [(Text::RequestsInTime, layer.answered, Colour::Good), (Text::RequestsWasted, layer.wasted, Colour::Soft)];
        for (place, (name, rate, colour)) in both.into_iter().enumerate() {
            let y = out.cell(place, [1, 2], 0.0).middle().1;
            let half = self.thickness(rate) / 2.0;
            let end = out.right() - 11.0;
            self.band(pen, [out.x, end], y, rate, colour);
            if place == 1 && half > 0.0 {
                pen.hatch([out.x, y - half, end - out.x, 2.0 * half], 9.0, Style::line(Colour::Stage, 1.0));
            }
            pen.polyline(&[(end, y - half.max(4.0)), (out.right(), y), (end, y + half.max(4.0))], Style::fill(colour));
            if !canvas.is_narrow() {
                tag(pen, (out.x + 3.0, y), out.width - 12.0, colour, (canvas.translate(name), rate));
            } else if place == 1 && rate > 0.0 {
                let text = format!("{} {}", canvas.translate(name), format_per_second(rate));
                let room = out.right() - self.queue.x - 34.0;
                label(pen, (out.right(), self.foot.bottom() - 3.0), small_style().bold().end(), room, &text);
            }
        }
    }

    /// Above the outcome of the outermost layer.
    fn goodput(&self, pen: &mut SvgBuilder) {
        let layer = self.layer;
        let canvas = self.canvas;
        let out = self.out;
        let room = Area { x: out.x + 12.0, width: out.width - 12.0, ..self.head };
        let name = canvas.translate(Text::RequestsGoodput);
        let value = format_per_second(layer.answered);
        if layer.depth == 0 && !canvas.is_narrow() {
            let note = canvas.fill(Text::RequestsOfAsked, &[&format_per_second(layer.requested)]);
            keyed_group(pen, "goodput", (0.0, 0.0), |pen| match room.height {
                80.0.. => headline_metric(
                    pen,
                    Area { y: room.bottom() - 78.0, ..room },
                    layer.goodput_colour(),
                    [name, &value, &note],
                ),
                54.0.. => headline_metric(
                    pen,
                    Area { y: room.bottom() - 54.0, ..room },
                    layer.goodput_colour(),
                    [name, &value, ""],
                ),
                _ => {
                    let kind =
                        TextStyle::new(if out.width > 150.0 { 15.0 } else { 12.0 }, layer.goodput_colour()).bold();
                    label(pen, (room.x, room.bottom() - 3.0), kind, room.width, &format!("{name} {value}"));
                }
            });
        }
    }
}

/// The name and the rate of a flow on a ground of its colour, which a thick flow swallows. The name gives way to the rate.
fn tag(pen: &mut SvgBuilder, (x, y): (f64, f64), room: f64, colour: Colour, (name, rate): (&str, f64)) {
    let kind = TextStyle::new(12.0, Colour::OnClass).bold();
    let rate = format_per_second(rate);
    let name = Font::bold(12.0).cut(name, room - 12.0 - text_width(kind, &rate));
    let text = format!("{name} {rate}");
    pen.rect([x, y - 8.5, text_width(kind, &text) + 8.0, 17.0], 5.0, Style::fill(colour));
    pen.text(x + 4.0, y + 4.0, kind, &text);
}
