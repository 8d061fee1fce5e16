//! The layout of proposers and acceptors, and the messages between them.

use super::decree::{Attempt, Decree};
use super::nodes::{self, colour};
use super::words;
use crate::parts::{centred_label, heading_style, label, small_style, text_width};
use crate::subject::Canvas;
use crate::text::Text;
use switchyard::ids::ReplicaId;
use switchyard::trace::{MessageKind, Site};
use switchyard::view::MessageView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 40;

type Point = (f64, f64);

/// The place of a proposer.
struct ProposerLayout {
    area: Area,
    /// Where its messages start and end.
    port: Point,
    /// The same at each acceptor.
    ends: Vec<Point>,
    /// The room for their labels.
    lane: Area,
}

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, area: Area) {
    let proposers = proposers(decree, if canvas.is_narrow() { 3 } else { 4 });
    let count = proposers.len().max(2);
    let (cards, seats) =
        if canvas.is_narrow() { in_rows(pen, canvas, area, count) } else { in_columns(pen, canvas, area, count) };
    for (seat, attempt) in seats.iter().zip(&proposers) {
        links(pen, canvas, seat, attempt.proposer);
    }
    for (node, card) in canvas.frame.view.control.iter().zip(cards) {
        nodes::acceptor(pen, canvas, decree, node, card);
    }
    let mut taken = Vec::new();
    let mut labels = Vec::new();
    for message in
        canvas.frame.view.messages.iter().filter(|it| decree.ballot_event(it.id).is_some()).take(MESSAGES_MAX)
    {
        labels.extend(draw_arrow(pen, canvas, decree, message, (&proposers, &seats)));
    }
    for (place, seat) in seats.iter().enumerate() {
        nodes::proposer(pen, canvas, decree, proposers.get(place).copied(), seat.area);
    }
    labels.iter().for_each(|label| label.draw(pen, &mut taken));
}

/// The latest ballot of each proposer that was active last, in the order in which the proposers first appeared.
fn proposers(decree: &Decree, most: usize) -> Vec<&Attempt> {
    let mut latest: Vec<&Attempt> = Vec::new();
    for attempt in decree.ballots() {
        let own = latest.iter().position(|other| other.proposer == attempt.proposer);
        match own.or_else(|| (0..latest.len()).min_by_key(|place| latest[*place].seq).filter(|_| latest.len() == most))
        {
            Some(place) => latest[place] = attempt,
            None => latest.push(attempt),
        }
    }
    latest
}

/// Acceptors in a column, with proposers on both sides.
fn in_columns(pen: &mut SvgBuilder, canvas: &Canvas, area: Area, proposers: usize) -> (Vec<Area>, Vec<ProposerLayout>) {
    let count = canvas.frame.view.control.len();
    let across = (0.23 * area.width).clamp(176.0, 230.0);
    let column = Area::new(area.middle().0 - across / 2.0, area.y + 20.0, across, area.height - 20.0);
    let gap = if column.height / count as f64 > 100.0 { 14.0 } else { 3.0 };
    let card = |place| column.cell(place, [1, count], gap);
    let cards: Vec<_> =
        (0..count).map(|it| Area::around(card(it).middle(), across, card(it).height.min(150.0))).collect();
    match cards.first().filter(|card| nodes::is_flat(**card)) {
        Some(card) => {
            for (field, text) in nodes::fields(*card).into_iter().zip(nodes::FIELDS) {
                pen.text(field.middle().0, area.y + 13.0, small_style().middle(), canvas.translate(text));
            }
        }
        None => {
            pen.text(area.middle().0, area.y + 12.0, heading_style().middle(), canvas.translate(Text::PaxosAcceptors))
        }
    }
    let own = (0.15 * area.width).clamp(112.0, 150.0);
    let seat = |place: usize| {
        let is_left = place.is_multiple_of(2);
        let (x, edge) = if is_left { (area.x, column.x - 3.0) } else { (area.right() - own, column.right() + 3.0) };
        let side = Area::new(x, column.y, own, column.height);
        let room = side.cell(place / 2, [1, (proposers + usize::from(is_left)) / 2], 0.0);
        let (middle, radius) = nodes::disc(room);
        let lane = Area::new(
            if is_left { side.right() } else { edge },
            column.y,
            column.x - area.x - own - 3.0,
            column.height,
        );
        let port = (middle.0 + if is_left { radius + 7.0 } else { -radius - 7.0 }, middle.1);
        ProposerLayout { area: room, port, ends: cards.iter().map(|card| (edge, card.middle().1)).collect(), lane }
    };
    let seats = (0..proposers).map(seat).collect();
    (cards, seats)
}

/// Proposers in a row above the acceptors.
fn in_rows(pen: &mut SvgBuilder, canvas: &Canvas, area: Area, proposers: usize) -> (Vec<Area>, Vec<ProposerLayout>) {
    let count = canvas.frame.view.control.len();
    let (above, rest) = area.split_top(50.0, 2.0);
    let (lane, below) = rest.split_top(rest.height - if canvas.is_low() { 72.0 } else { 90.0 }, 2.0);
    let (names, row) = below.split_left(if count <= 5 { 60.0 } else { 0.0 }, 0.0);
    let cards: Vec<_> = (0..count).map(|place| row.cell(place, [count, 1], 3.0)).collect();
    label(
        pen,
        (names.x, names.y + 16.0),
        TextStyle::new(11.0, Colour::Soft).bold(),
        names.width,
        canvas.translate(Text::PaxosAcceptors),
    );
    for (field, text) in cards.first().into_iter().flat_map(|card| nodes::fields(*card)).zip(nodes::FIELDS) {
        label(pen, (names.x, field.middle().1 + 4.0), small_style(), names.width, canvas.translate(text));
    }
    let seat = |place| {
        let room = above.cell(place, [proposers, 1], 4.0);
        let shift = 8.0 * place as f64 - 4.0;
        let ends = cards.iter().map(|card| (card.middle().0 + shift, lane.bottom())).collect();
        ProposerLayout { area: room, port: (room.middle().0, lane.y), ends, lane }
    };
    let seats = (0..proposers).map(seat).collect();
    (cards, seats)
}

/// The connections of a proposer: dotted to the acceptor in its own node, and red where they are cut.
fn links(pen: &mut SvgBuilder, canvas: &Canvas, seat: &ProposerLayout, proposer: ReplicaId) {
    let view = &canvas.frame.view;
    for (node, end) in view.control.iter().zip(&seat.ends) {
        let here = Site::Control(proposer);
        let there = Site::Control(node.id);
        let look = if node.id == proposer {
            Style::line(colour(proposer), 2.0).dash("1 5").opacity(0.7)
        } else if view.cuts.contains(&(here, there)) {
            Style::line(Colour::Bad, 1.5).dash("8 8")
        } else {
            Style::line(Colour::Link, 1.0).opacity(0.3)
        };
        pen.line([seat.port.0, seat.port.1, end.0, end.1], look);
    }
}

/// The label of a message, on its way.
struct Label {
    segment: [Point; 2],
    progress: f64,
    lane: Area,
    colour: Colour,
    is_request: bool,
    /// With what it carries and without, and a note.
    texts: [String; 3],
}

/// Draws the arrow of a message.
fn draw_arrow(
    pen: &mut SvgBuilder,
    canvas: &Canvas,
    decree: &Decree,
    message: &MessageView,
    (proposers, seats): (&[&Attempt], &[ProposerLayout]),
) -> Option<Label> {
    let (Site::Control(from), Site::Control(to), MessageKind::Protocol(name)) =
        (message.from, message.to, message.what)
    else {
        return None;
    };
    let is_request = matches!(name.name(), "Prepare" | "Accept" | "Chosen");
    let (proposer, acceptor) = if is_request { (from, to) } else { (to, from) };
    let seat = &seats[proposers.iter().position(|attempt| attempt.proposer == proposer)?];
    let end = *seat.ends.get(acceptor.index())?;
    let segment = if is_request { [seat.port, end] } else { [end, seat.port] };
    let colour = if message.granted == Some(false) { Colour::Bad } else { colour(proposer) };
    pen.line(
        [segment[0].0, segment[0].1, segment[1].0, segment[1].1],
        Style::line(colour, 1.8).dash(if message.lost { "3 5" } else { "" }),
    );
    pen.head(segment[0], segment[1], colour);
    let done = canvas.frame.view.now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64;
    let texts = words::message_labels(canvas.frame, canvas.lang, decree, decree.ballot_event(message.id)?, name.name());
    Some(Label { segment, progress: done.min(1.0), lane: seat.lane, colour, is_request, texts })
}

impl Label {
    /// Where the message is, or as near as other labels allow; a dot if there is no room.
    fn draw(&self, pen: &mut SvgBuilder, taken: &mut Vec<Area>) {
        let is_roomy = self.lane.height > 300.0 && self.lane.width > 200.0;
        let [from, to] = self.segment;
        let lane = self.lane;
        let kind = TextStyle::new(
            if is_roomy { 14.0 } else { 11.0 },
            if self.is_request { Colour::OnTerm } else { self.colour },
        )
        .bold();
        let room = if lane.width > lane.height && !is_roomy { lane.width / 3.0 } else { lane.width };
        let text = self.texts[..2].iter().find(|text| text_width(kind, text) + 12.0 <= room).unwrap_or(&self.texts[1]);
        let note = Some(&self.texts[2])
            .filter(|note| is_roomy && !note.is_empty() && text_width(small_style(), note) < lane.width);
        let across = text_width(kind, text) + 12.0;
        let high = kind.size + if is_roomy { 12.0 } else { 7.0 };
        let whole = (
            note.map_or(across, |note| across.max(text_width(small_style(), note))),
            high + note.map_or(0.0, |_| 17.0),
        );
        let at = |part: f64| (from.0 + (to.0 - from.0) * part, from.1 + (to.1 - from.1) * part);
        let place = |shift: f64| {
            let (x, y) = at(0.25 + 0.5 * self.progress + shift);
            let x = (x - whole.0 / 2.0).min(lane.right() - whole.0).max(lane.x);
            Area::new(x, (y - high / 2.0).min(lane.bottom() - whole.1).max(lane.y), whole.0, whole.1)
        };
        let is_free = |area: &Area| whole.0 <= lane.width && !taken.iter().any(|other| other.meets(*area));
        let Some(area) = [0.0, 0.12, -0.12, 0.25, -0.25, 0.4, -0.4].map(place).into_iter().find(is_free) else {
            let (x, y) = at(self.progress);
            return pen.circle(x, y, 4.0, Style::fill(self.colour));
        };
        taken.push(area);
        let pill = Area::around((area.middle().0, area.y + high / 2.0), across, high);
        pen.rect(
            pill,
            high / 2.0,
            Style::fill(if self.is_request { self.colour } else { Colour::Panel }).edge(self.colour, 1.5),
        );
        centred_label(pen, pill, kind, &[text]);
        if let Some(note) = note {
            let room =
                Area::around((area.middle().0, area.bottom() - 7.0), 0.9 * text_width(small_style(), note), 14.0);
            pen.rect(room, 4.0, Style::fill(Colour::Stage));
            pen.text(area.middle().0, area.bottom() - 3.0, TextStyle::new(12.0, self.colour).middle(), note);
        }
    }
}
