//! The layout of the proposers and acceptors of one Paxos decree, and the messages between them.
//! Each control-plane node (`view.control`) is an acceptor, drawn as a card.

use super::captions;
use super::decree::{BallotAttempt, DecreeHistory};
use super::nodes::{self, proposer_colour};
use crate::drawing::{
    Point, draw_centred_label, draw_label, heading_style, small_style, text_width,
};
use crate::pictures::Canvas;
use crate::pictures::canvas::{ClickAction, clickable, message_group};
use crate::text::Text;
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_api::trace::{MessageKind, Site};
use switchyard_api::view::MessageView;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The maximum number of messages that are drawn.
const MESSAGES_MAX: usize = 40;

/// The position of a proposer and of its links to the acceptors.
struct ProposerLayout {
    area: Area,
    /// The point at the proposer where its messages start and end.
    port: Point,
    /// The point at each acceptor where the proposer's messages start and end.
    acceptor_ports: Vec<Point>,
    /// The area available for message labels.
    label_area: Area,
}

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, decree: &DecreeHistory, area: Area) {
    let proposers = proposers(decree, if canvas.is_narrow() { 3 } else { 4 });
    let count = proposers.len().max(2);
    let (cards, layouts) = if canvas.is_narrow() {
        lay_out_in_rows(svg, canvas, area, count)
    } else {
        lay_out_in_columns(svg, canvas, area, count)
    };

    for (layout, attempt) in layouts.iter().zip(&proposers) {
        draw_links(svg, canvas, layout, attempt.proposer);
    }
    for (node, card) in canvas.frame.view.control.iter().zip(cards) {
        nodes::draw_acceptor(svg, canvas, decree, node, card);
    }

    let mut occupied = Vec::new();
    let mut labels = Vec::new();
    for message in canvas
        .frame
        .view
        .messages
        .iter()
        .filter(|message| decree.ballot_event(message.id).is_some())
        .take(MESSAGES_MAX)
    {
        labels.extend(draw_arrow(svg, canvas, decree, message, (&proposers, &layouts)));
    }

    for (index, layout) in layouts.iter().enumerate() {
        let attempt = proposers.get(index).copied();
        let first = svg.element_count();
        nodes::draw_proposer(svg, canvas, decree, attempt, layout.area);
        if let Some(attempt) = attempt {
            let name = canvas.frame.replica_name(attempt.proposer);
            svg.group_from(first, clickable(ClickAction::Replica(attempt.proposer), &name));
        }
    }
    for label in &labels {
        message_group(svg, canvas, label.message, |svg| label.draw(svg, &mut occupied));
    }
}

/// Returns the latest ballot of each of the `limit` most recently active proposers, in order of
/// first appearance. A new proposer beyond the limit takes the slot of the least recently active
/// one.
fn proposers(decree: &DecreeHistory, limit: usize) -> Vec<&BallotAttempt> {
    let mut latest: Vec<&BallotAttempt> = Vec::new();
    for attempt in decree.ballots() {
        let mut slot = latest.iter().position(|other| other.proposer == attempt.proposer);
        if slot.is_none() && latest.len() == limit {
            slot = (0..latest.len()).min_by_key(|index| latest[*index].seq);
        }
        match slot {
            Some(index) => latest[index] = attempt,
            None => latest.push(attempt),
        }
    }
    latest
}

/// Lays out the acceptors in a column with proposers on both sides, and draws the headings. Returns
/// the acceptors' areas and the proposers' layouts.
fn lay_out_in_columns(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    area: Area,
    proposers: usize,
) -> (Vec<Area>, Vec<ProposerLayout>) {
    let count = canvas.frame.view.control.len();
    let width = (0.23 * area.width).clamp(176.0, 230.0);
    let column = Area::new(area.middle().0 - width / 2.0, area.y + 20.0, width, area.height - 20.0);
    let gap = if column.height / count as f64 > 100.0 { 14.0 } else { 3.0 };
    let card = |index| column.cell(index, [1, count], gap);
    let cards: Vec<_> = (0..count)
        .map(|index| Area::centred_at(card(index).middle(), width, card(index).height.min(150.0)))
        .collect();

    match cards.first().filter(|card| nodes::has_inline_fields(**card)) {
        Some(card) => {
            for (field, text) in
                nodes::field_areas(*card).into_iter().zip(nodes::ACCEPTOR_FIELD_LABELS)
            {
                svg.text(
                    field.middle().0,
                    area.y + 13.0,
                    small_style().centred(),
                    canvas.translate(text),
                );
            }
        }
        None => svg.text(
            area.middle().0,
            area.y + 12.0,
            heading_style().centred(),
            canvas.translate(Text::PaxosAcceptors),
        ),
    }

    let proposer_width = (0.15 * area.width).clamp(112.0, 150.0);
    let layout = |index: usize| {
        let is_left = index.is_multiple_of(2);
        let (x, edge) = if is_left {
            (area.x, column.x - 3.0)
        } else {
            (area.right() - proposer_width, column.right() + 3.0)
        };
        let side = Area::new(x, column.y, proposer_width, column.height);
        let proposer_area = side.cell(index / 2, [1, (proposers + usize::from(is_left)) / 2], 0.0);
        let (middle, radius) = nodes::ballot_disc(proposer_area);
        let label_area = Area::new(
            if is_left { side.right() } else { edge },
            column.y,
            column.x - area.x - proposer_width - 3.0,
            column.height,
        );
        let port = (middle.0 + if is_left { radius + 7.0 } else { -radius - 7.0 }, middle.1);
        ProposerLayout {
            area: proposer_area,
            port,
            acceptor_ports: cards.iter().map(|card| (edge, card.middle().1)).collect(),
            label_area,
        }
    };
    let layouts = (0..proposers).map(layout).collect();
    (cards, layouts)
}

/// Lays out the proposers in a row above the acceptors, and draws the headings. Returns the
/// acceptors' areas and the proposers' layouts.
fn lay_out_in_rows(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    area: Area,
    proposers: usize,
) -> (Vec<Area>, Vec<ProposerLayout>) {
    let count = canvas.frame.view.control.len();
    let (above, rest) = area.split_top(50.0, 2.0);
    let (label_area, below) =
        rest.split_top(rest.height - if canvas.is_short() { 72.0 } else { 90.0 }, 2.0);
    let (names, row) = below.split_left(if count <= 5 { 60.0 } else { 0.0 }, 0.0);
    let cards: Vec<_> = (0..count).map(|index| row.cell(index, [count, 1], 3.0)).collect();

    draw_label(
        svg,
        (names.x, names.y + 16.0),
        TextStyle::new(11.0, Colour::MutedText).bold(),
        names.width,
        canvas.translate(Text::PaxosAcceptors),
    );
    for (field, text) in cards
        .first()
        .into_iter()
        .flat_map(|card| nodes::field_areas(*card))
        .zip(nodes::ACCEPTOR_FIELD_LABELS)
    {
        draw_label(
            svg,
            (names.x, field.middle().1 + 4.0),
            small_style(),
            names.width,
            canvas.translate(text),
        );
    }

    let layout = |index| {
        let proposer_area = above.cell(index, [proposers, 1], 4.0);
        let shift = 8.0 * index as f64 - 4.0;
        let ends =
            cards.iter().map(|card| (card.middle().0 + shift, label_area.bottom())).collect();
        ProposerLayout {
            area: proposer_area,
            port: (proposer_area.middle().0, label_area.y),
            acceptor_ports: ends,
            label_area,
        }
    };
    let layouts = (0..proposers).map(layout).collect();
    (cards, layouts)
}

/// Draws a proposer's links: dotted to the acceptor on the same node, and red where the network is
/// cut.
fn draw_links(svg: &mut SvgBuilder, canvas: &Canvas, layout: &ProposerLayout, proposer: ReplicaId) {
    let view = &canvas.frame.view;
    for (node, end) in view.control.iter().zip(&layout.acceptor_ports) {
        let source = Site::Control(proposer);
        let target = Site::Control(node.id);
        let style = if node.id == proposer {
            Style::line(proposer_colour(proposer), 2.0).dash("1 5").opacity(0.7)
        } else if view.cuts.contains(&(source, target)) {
            Style::line(Colour::Bad, 1.5).dash("8 8")
        } else {
            Style::line(Colour::NetworkLink, 1.0).opacity(0.3)
        };
        svg.line([layout.port.0, layout.port.1, end.0, end.1], style);
    }
}

/// The label of a message in flight.
struct Label {
    message: Seq,
    segment: [Point; 2],
    /// The fraction of its way that the message has travelled.
    progress: f64,
    /// The area within which the label must stay.
    label_area: Area,
    colour: Colour,
    is_request: bool,
    /// The text with the message's value, the text without it, and an explanation to draw below it.
    texts: [String; 3],
}

/// Draws the arrow of a message and returns its label, which the caller draws later.
fn draw_arrow(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    decree: &DecreeHistory,
    message: &MessageView,
    (proposers, layouts): (&[&BallotAttempt], &[ProposerLayout]),
) -> Option<Label> {
    let (Site::Control(from), Site::Control(to), MessageKind::Protocol(name)) =
        (message.from, message.to, message.what)
    else {
        return None;
    };
    let is_request = matches!(name.name(), "Prepare" | "Accept" | "Chosen");
    let (proposer, acceptor) = if is_request { (from, to) } else { (to, from) };
    let layout = &layouts[proposers.iter().position(|attempt| attempt.proposer == proposer)?];
    let end = *layout.acceptor_ports.get(acceptor.index())?;
    let segment = if is_request { [layout.port, end] } else { [end, layout.port] };

    let colour =
        if message.granted == Some(false) { Colour::Bad } else { proposer_colour(proposer) };
    svg.line(
        [segment[0].0, segment[0].1, segment[1].0, segment[1].1],
        Style::line(colour, 1.8).dash(if message.lost { "3 5" } else { "" }),
    );
    svg.arrowhead(segment[0], segment[1], colour);

    let progress = canvas.frame.view.now.since(message.sent).0 as f64
        / message.due.since(message.sent).0.max(1) as f64;
    let texts =
        captions::message_labels(canvas, decree, decree.ballot_event(message.id)?, name.name());
    Some(Label {
        message: message.id,
        segment,
        progress: progress.min(1.0),
        label_area: layout.label_area,
        colour,
        is_request,
        texts,
    })
}

impl Label {
    /// Draws the label as near to the message's position as the `occupied` areas allow, or a dot if
    /// there is no space.
    fn draw(&self, svg: &mut SvgBuilder, occupied: &mut Vec<Area>) {
        let is_large = self.label_area.height > 300.0 && self.label_area.width > 200.0;
        let [from, to] = self.segment;
        let label_area = self.label_area;
        let style = TextStyle::new(
            if is_large { 14.0 } else { 11.0 },
            if self.is_request { Colour::TextOnTerm } else { self.colour },
        )
        .bold();
        let max_width = if label_area.width > label_area.height && !is_large {
            label_area.width / 3.0
        } else {
            label_area.width
        };
        let [long_text, short_text, note] = &self.texts;
        let text = [long_text, short_text]
            .into_iter()
            .find(|text| text_width(style, text) + 12.0 <= max_width)
            .unwrap_or(short_text);
        let note = Some(note).filter(|note| {
            is_large && !note.is_empty() && text_width(small_style(), note) < label_area.width
        });
        let width = text_width(style, text) + 12.0;
        let height = style.size + if is_large { 12.0 } else { 7.0 };
        let (total_width, total_height) = (
            note.map_or(width, |note| width.max(text_width(small_style(), note))),
            height + note.map_or(0.0, |_| 17.0),
        );

        let point_at = |fraction: f64| {
            (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction)
        };
        let candidate_area = |shift: f64| {
            let (x, y) = point_at(0.25 + 0.5 * self.progress + shift);
            let x = (x - total_width / 2.0).min(label_area.right() - total_width).max(label_area.x);
            Area::new(
                x,
                (y - height / 2.0).min(label_area.bottom() - total_height).max(label_area.y),
                total_width,
                total_height,
            )
        };
        let is_free = |area: &Area| {
            total_width <= label_area.width && !occupied.iter().any(|other| other.overlaps(*area))
        };
        let Some(area) = [0.0, 0.12, -0.12, 0.25, -0.25, 0.4, -0.4]
            .map(candidate_area)
            .into_iter()
            .find(is_free)
        else {
            let (x, y) = point_at(self.progress);
            return svg.circle(x, y, 4.0, Style::fill(self.colour));
        };

        occupied.push(area);
        let pill = Area::centred_at((area.middle().0, area.y + height / 2.0), width, height);
        svg.rect(
            pill,
            height / 2.0,
            Style::fill(if self.is_request { self.colour } else { Colour::Panel })
                .with_outline(self.colour, 1.5),
        );
        draw_centred_label(svg, pill, style, &[text]);
        if let Some(note) = note {
            let note_area = Area::centred_at(
                (area.middle().0, area.bottom() - 7.0),
                0.9 * text_width(small_style(), note),
                14.0,
            );
            svg.rect(note_area, 4.0, Style::fill(Colour::StageBackground));
            svg.text(
                area.middle().0,
                area.bottom() - 3.0,
                TextStyle::new(12.0, self.colour).centred(),
                note,
            );
        }
    }
}
