//! An acceptor with what it has promised and accepted, and a proposer with its ballot and phase.

use super::decree::{Attempt, Decree};
use super::words;
use crate::numbers::format_duration;
use crate::parts::{centred_label, heading_style, label, name_style, pending_style, small_style, text_width};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::{Canvas, ClickAction};
use crate::text::Text;
use switchyard::consensus::Role;
use switchyard::ids::ReplicaId;
use switchyard::view::{ControlView, Health};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The names of an acceptor's fields.
pub const FIELDS: [Text; 2] = [Text::PaxosPromised, Text::PaxosAccepted];

/// The colour of a proposer and of its ballots.
pub fn colour(proposer: ReplicaId) -> Colour {
    Colour::term(u64::from(proposer.0) + 1)
}

/// True for a card whose fields stand beside its name.
pub fn is_flat(card: Area) -> bool {
    card.height < 68.0
}

/// Where the fields of a card are.
pub fn fields(card: Area) -> [Area; 2] {
    if is_flat(card) {
        let (promised, accepted) =
            card.inset(5.0, (0.12 * card.height).floor()).split_left(26.0, 0.0).1.split_left(56.0, 6.0);
        return [promised, accepted];
    }
    let margin = if card.width > 150.0 && card.height > 100.0 { 10.0 } else { 3.0 };
    let below = card.inset(margin, margin).split_top(0.14 * card.height + 9.0, 0.0).1;
    let right = below.split_left(if card.width > 150.0 { 80.0 } else { 0.0 }, 0.0).1;
    [0, 1].map(|place| right.cell(place, [1, 2], 3.0 + 0.3 * margin))
}

pub fn acceptor(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, node: &ControlView, card: Area) {
    let own = Area { x: 0.0, y: 0.0, ..card };
    let is_down = node.health == Health::Crashed;
    let draw = |pen: &mut SvgBuilder| {
        let look = Style::fill(if is_down { Colour::BadWash } else { Colour::Panel });
        let edge =
            if decree.is_known_to(node.id) { look.edge(Colour::Good, 1.5) } else { look.edge(Colour::Line, 1.0) };
        pen.rect(own.inset(0.5, 0.5), 8.0, if is_down { look.edge(Colour::Bad, 1.5).dash("5 4") } else { edge });
        title(pen, canvas, decree, node, own);
        for (phase, (field, ballot)) in fields(own).into_iter().zip(decree.acceptor_ballots(node)).enumerate() {
            if field.x > 78.0 && !is_flat(own) {
                label(
                    pen,
                    (12.0, field.middle().1 + 4.5),
                    TextStyle::new(14.0, Colour::Soft),
                    72.0,
                    canvas.translate(FIELDS[phase]),
                );
            }
            let Some(ballot) = ballot else {
                pen.rect(field, 5.0, pending_style());
                centred_label(pen, field, small_style(), &[canvas.translate(Text::PaxosNothing), "–"]);
                continue;
            };
            pen.rect(field, 5.0, Style::fill(colour(ballot.owner())).opacity(if is_down { 0.6 } else { 1.0 }));
            let short = ballot.to_string();
            let long = if phase == 0 {
                short.clone()
            } else {
                words::proposal_label(canvas.frame, canvas.lang, decree, ballot)
            };
            let bare = long.replace(['“', '”'], "");
            let size = (0.5 * field.height).min(field.width / 5.8).clamp(11.0, 20.0).floor();
            centred_label(pen, field, TextStyle::new(size, Colour::OnTerm).bold(), &[&long, &bare, &short]);
        }
    };
    button(pen, ClickAction::Replica(node.id), &canvas.fill(Text::PaxosAcceptor, &[&node.name]), |pen| {
        keyed_group(pen, &format!("acceptor-{}", node.id.0), (card.x, card.y), draw);
    });
}

/// An acceptor's name, and where there is room whether it is down or knows the value.
fn title(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, node: &ControlView, card: Area) {
    let kind = TextStyle::new(13.0, Colour::Text).bold();
    if is_flat(card) {
        return centred_label(pen, Area { width: 32.0, ..card }, kind, &[&node.name]);
    }
    let top = Area { height: fields(card)[0].y, ..card };
    if card.width <= 150.0 {
        return centred_label(pen, top, kind, &[&node.name]);
    }
    let y = top.middle().1 + 5.5;
    label(pen, (12.0, y), name_style(), 40.0, &node.name);
    let (colour, text) = match (node.health, decree.chosen()) {
        (Health::Crashed, _) => (Colour::Bad, canvas.translate(Text::Crashed).to_owned()),
        (Health::Paused, _) => (Colour::Bad, canvas.translate(Text::Paused).to_owned()),
        (_, Some(chosen)) if decree.is_known_to(node.id) && decree.contradiction().is_none() => (
            Colour::Good,
            canvas.fill(Text::PaxosKnows, &[&words::value_label(canvas.frame, canvas.lang, chosen.value)]),
        ),
        _ => return,
    };
    label(pen, (card.width - 10.0, y), TextStyle::new(12.0, colour).bold().end(), card.width - 66.0, &text);
}

/// The middle and the radius of the disc with a proposer's ballot.
pub fn disc(room: Area) -> ((f64, f64), f64) {
    match room.height {
        ..=60.0 => ((room.x + 21.0, room.middle().1), 18.0),
        _ => (room.middle(), ((room.height - 130.0) / 2.0).min(0.33 * room.width).max(20.0)),
    }
}

/// A proposer with its latest ballot, or the empty place of one.
pub fn proposer(pen: &mut SvgBuilder, canvas: &Canvas, decree: &Decree, attempt: Option<&Attempt>, room: Area) {
    let ((x, y), radius) = disc(room);
    let Some((attempt, node)) = attempt.and_then(|it| Some((it, canvas.frame.replica(it.proposer)?))) else {
        pen.circle(x, y, radius, pending_style());
        let lines = [
            (heading_style(), canvas.translate(Text::PaxosProposer)),
            (small_style(), canvas.translate(Text::PaxosNoProposer)),
        ];
        return draw_disc_labels(pen, room, &lines[..1], &lines[1..]);
    };
    let colour = colour(node.id);
    let ballot = attempt.ballot.to_string();
    let strength = if node.health == Health::Crashed { 0.45 } else { 1.0 };
    pen.circle(
        x,
        y,
        radius + 0.1 * radius + 1.0,
        Style::fill(Colour::Panel).edge(colour, 1.0 + radius / 20.0).opacity(strength),
    );
    pen.circle(x, y, radius - 1.0, Style::fill(colour).opacity(strength));
    let size = (0.62 * radius).min(radius * 1.7 * 12.0 / text_width(small_style().bold(), &ballot)).max(11.0).floor();
    let lower = if radius > 36.0 { 0.2 * radius } else { 0.0 };
    centred_label(
        pen,
        Area::around((x, y + lower), 2.0 * radius + 4.0, 40.0),
        TextStyle::new(size, Colour::OnTerm).bold(),
        &[&ballot],
    );
    if lower > 0.0 {
        pen.text(
            x,
            y - 0.3 * radius,
            TextStyle::new(12.0, Colour::OnTerm).middle(),
            canvas.translate(Text::PaxosBallot),
        );
    }
    let wish = if attempt.adopted.is_some() { Text::PaxosMust } else { Text::PaxosWants };
    let wish = canvas.fill(wish, &[&words::value_label(canvas.frame, canvas.lang, attempt.value)]);
    let title = format!("{} {}", canvas.translate(Text::PaxosProposer), node.name);
    let [phase, standing, retry] = progress(canvas, decree, attempt, node);
    let is_roomy = room.width > 135.0 && radius > 30.0;
    let size = if is_roomy { 15.0 } else { 12.0 };
    let title = if text_width(TextStyle::new(size, colour).bold(), &title) + 48.0 > room.width && radius < 20.0 {
        &node.name
    } else {
        &title
    };
    let above =
        [(TextStyle::new(size, Colour::Text).bold(), title.as_str()), (TextStyle::new(size, colour).bold(), &wish)];
    let phase = if radius < 20.0 { phase.split([':', '：']).next().unwrap_or_default() } else { &phase };
    draw_disc_labels(
        pen,
        room,
        &above,
        &[(TextStyle::new(size - 1.0, Colour::Text), phase), (small_style(), &standing), (small_style(), &retry)],
    );
}

/// A proposer's phase, how far it has got, and when it will start a new ballot.
fn progress(canvas: &Canvas, decree: &Decree, attempt: &Attempt, node: &ControlView) -> [String; 3] {
    if node.health == Health::Crashed || decree.is_known_to(node.id) {
        let text = if node.health == Health::Crashed { Text::Crashed } else { Text::PaxosDone };
        return [canvas.translate(text).to_owned(), String::new(), String::new()];
    }
    // Only a node that asks for the lock tells which answers have reached it.
    let agreed =
        if node.replica.role == Role::Candidate { node.replica.votes.granted } else { attempt.agreed[attempt.phase] };
    let counts = [agreed.len().min(decree.majority), decree.majority].map(|it| it.to_string());
    let standing = match attempt.outbid_by {
        Some(higher) => canvas.fill(Text::PaxosOutbid, &[&higher.to_string()]),
        None => canvas.fill([Text::PaxosPromises, Text::PaxosAcceptances][attempt.phase], &[&counts[0], &counts[1]]),
    };
    let retry = node.election.map(|timer| {
        let mut left = timer.due.since(canvas.frame.view.now);
        left.0 = left.0.div_ceil(1_000) * 1_000;
        canvas.fill(Text::PaxosRetries, &[&format_duration(left)])
    });
    [
        canvas.translate([Text::PaxosPhase1, Text::PaxosPhase2][attempt.phase]).to_owned(),
        standing,
        retry.unwrap_or_default(),
    ]
}

/// Lines above and below the disc, as many as fit; or, in a low room, three beside it.
fn draw_disc_labels(pen: &mut SvgBuilder, room: Area, above: &[(TextStyle, &str)], below: &[(TextStyle, &str)]) {
    let ((x, y), radius) = disc(room);
    if room.height <= 60.0 {
        for (row, (kind, text)) in above.iter().chain(below).take(3).enumerate() {
            label(pen, (room.x + 47.0, room.y + 14.0 + 15.0 * row as f64), *kind, room.width - 47.0, text);
        }
        return;
    }
    let step = above[0].0.size + 4.0;
    let reach = 1.1 * radius + 3.0;
    let fitting = ((room.height / 2.0 - reach) / step) as usize;
    for (row, (kind, text)) in above.iter().take(fitting).rev().enumerate() {
        label(pen, (x, y - reach - 5.0 - step * row as f64), kind.middle(), room.width, text);
    }
    for (row, (kind, text)) in below.iter().take(fitting).enumerate() {
        label(pen, (x, y + reach + step * (row + 1) as f64 - 2.0), kind.middle(), room.width, text);
    }
}
