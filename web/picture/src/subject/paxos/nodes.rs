//! An acceptor with what it has promised and accepted, and a proposer with its ballot and phase.

use super::decree::{Attempt, Decree};
use super::words;
use crate::numbers::length;
use crate::subject::canvas::{item, touchable};
use crate::subject::parts::{heading, inside, label, name, not_yet, small, width};
use crate::subject::{Canvas, Touch};
use crate::text::Text;
use switchyard::consensus::Role;
use switchyard::ids::ReplicaId;
use switchyard::view::{ControlView, Health};
use switchyard_diagram::svg::{Area, Ink, Look, Pen, Type};

/// The names of an acceptor's fields.
pub const FIELDS: [Text; 2] = [Text::PaxosPromised, Text::PaxosAccepted];

/// The colour of a proposer and of its ballots.
pub fn ink(proposer: ReplicaId) -> Ink {
    Ink::term(u64::from(proposer.0) + 1)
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

pub fn acceptor(pen: &mut Pen, canvas: &Canvas, decree: &Decree, node: &ControlView, card: Area) {
    let (own, is_down) = (Area { x: 0.0, y: 0.0, ..card }, node.health == Health::Crashed);
    let draw = |pen: &mut Pen| {
        let look = Look::fill(if is_down { Ink::BadWash } else { Ink::Panel });
        let edge = if decree.is_known_to(node.id) { look.edge(Ink::Good, 1.5) } else { look.edge(Ink::Line, 1.0) };
        pen.rect(own.inset(0.5, 0.5), 8.0, if is_down { look.edge(Ink::Bad, 1.5).dash("5 4") } else { edge });
        title(pen, canvas, decree, node, own);
        for (phase, (field, ballot)) in fields(own).into_iter().zip(decree.state(node)).enumerate() {
            if field.x > 78.0 && !is_flat(own) {
                label(pen, (12.0, field.middle().1 + 4.5), Type::new(14.0, Ink::Soft), 72.0, canvas.say(FIELDS[phase]));
            }
            let Some(ballot) = ballot else {
                pen.rect(field, 5.0, not_yet());
                inside(pen, field, small(), &[canvas.say(Text::PaxosNothing), "–"]);
                continue;
            };
            pen.rect(field, 5.0, Look::fill(ink(ballot.owner())).pale(if is_down { 0.6 } else { 1.0 }));
            let short = ballot.to_string();
            let long =
                if phase == 0 { short.clone() } else { words::proposal(canvas.frame, canvas.lang, decree, ballot) };
            let bare = long.replace(['“', '”'], "");
            let size = (0.5 * field.height).min(field.width / 5.8).clamp(11.0, 20.0).floor();
            inside(pen, field, Type::new(size, Ink::OnTerm).bold(), &[&long, &bare, &short]);
        }
    };
    touchable(pen, Touch::Replica(node.id), &canvas.fill(Text::PaxosAcceptor, &[&node.name]), |pen| {
        item(pen, &format!("acceptor-{}", node.id.0), (card.x, card.y), draw);
    });
}

/// An acceptor's name, and where there is room whether it is down or knows the value.
fn title(pen: &mut Pen, canvas: &Canvas, decree: &Decree, node: &ControlView, card: Area) {
    let kind = Type::new(13.0, Ink::Text).bold();
    if is_flat(card) {
        return inside(pen, Area { width: 32.0, ..card }, kind, &[&node.name]);
    }
    let top = Area { height: fields(card)[0].y, ..card };
    if card.width <= 150.0 {
        return inside(pen, top, kind, &[&node.name]);
    }
    let y = top.middle().1 + 5.5;
    label(pen, (12.0, y), name(), 40.0, &node.name);
    let (ink, text) = match (node.health, decree.chosen()) {
        (Health::Crashed, _) => (Ink::Bad, canvas.say(Text::Crashed).to_owned()),
        (Health::Paused, _) => (Ink::Bad, canvas.say(Text::Paused).to_owned()),
        (_, Some(chosen)) if decree.is_known_to(node.id) && decree.contradiction().is_none() => {
            (Ink::Good, canvas.fill(Text::PaxosKnows, &[&words::value(canvas.frame, canvas.lang, chosen.value)]))
        }
        _ => return,
    };
    label(pen, (card.width - 10.0, y), Type::new(12.0, ink).bold().end(), card.width - 66.0, &text);
}

/// The middle and the radius of the disc with a proposer's ballot.
pub fn disc(room: Area) -> ((f64, f64), f64) {
    match room.height {
        ..=60.0 => ((room.x + 21.0, room.middle().1), 18.0),
        _ => (room.middle(), ((room.height - 130.0) / 2.0).min(0.33 * room.width).max(20.0)),
    }
}

/// A proposer with its latest ballot, or the empty place of one.
pub fn proposer(pen: &mut Pen, canvas: &Canvas, decree: &Decree, attempt: Option<&Attempt>, room: Area) {
    let ((x, y), radius) = disc(room);
    let Some((attempt, node)) = attempt.and_then(|it| Some((it, canvas.frame.replica(it.proposer)?))) else {
        pen.circle(x, y, radius, not_yet());
        let lines = [(heading(), canvas.say(Text::PaxosProposer)), (small(), canvas.say(Text::PaxosNoProposer))];
        return around(pen, room, &lines[..1], &lines[1..]);
    };
    let (ink, ballot) = (ink(node.id), attempt.ballot.to_string());
    let strength = if node.health == Health::Crashed { 0.45 } else { 1.0 };
    pen.circle(x, y, radius + 0.1 * radius + 1.0, Look::fill(Ink::Panel).edge(ink, 1.0 + radius / 20.0).pale(strength));
    pen.circle(x, y, radius - 1.0, Look::fill(ink).pale(strength));
    let size = (0.62 * radius).min(radius * 1.7 * 12.0 / width(small().bold(), &ballot)).max(11.0).floor();
    let lower = if radius > 36.0 { 0.2 * radius } else { 0.0 };
    inside(
        pen,
        Area::around((x, y + lower), 2.0 * radius + 4.0, 40.0),
        Type::new(size, Ink::OnTerm).bold(),
        &[&ballot],
    );
    if lower > 0.0 {
        pen.text(x, y - 0.3 * radius, Type::new(12.0, Ink::OnTerm).middle(), canvas.say(Text::PaxosBallot));
    }
    let wish = if attempt.adopted.is_some() { Text::PaxosMust } else { Text::PaxosWants };
    let wish = canvas.fill(wish, &[&words::value(canvas.frame, canvas.lang, attempt.value)]);
    let title = format!("{} {}", canvas.say(Text::PaxosProposer), node.name);
    let ([phase, standing, retry], is_roomy) =
        (progress(canvas, decree, attempt, node), room.width > 135.0 && radius > 30.0);
    let size = if is_roomy { 15.0 } else { 12.0 };
    let title = if width(Type::new(size, ink).bold(), &title) + 48.0 > room.width && radius < 20.0 {
        &node.name
    } else {
        &title
    };
    let above = [(Type::new(size, Ink::Text).bold(), title.as_str()), (Type::new(size, ink).bold(), &wish)];
    let phase = if radius < 20.0 { phase.split([':', '：']).next().unwrap_or_default() } else { &phase };
    around(pen, room, &above, &[(Type::new(size - 1.0, Ink::Text), phase), (small(), &standing), (small(), &retry)]);
}

/// A proposer's phase, how far it has got, and when it will start a new ballot.
fn progress(canvas: &Canvas, decree: &Decree, attempt: &Attempt, node: &ControlView) -> [String; 3] {
    if node.health == Health::Crashed || decree.is_known_to(node.id) {
        let text = if node.health == Health::Crashed { Text::Crashed } else { Text::PaxosDone };
        return [canvas.say(text).to_owned(), String::new(), String::new()];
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
        canvas.fill(Text::PaxosRetries, &[&length(left)])
    });
    [canvas.say([Text::PaxosPhase1, Text::PaxosPhase2][attempt.phase]).to_owned(), standing, retry.unwrap_or_default()]
}

/// Lines above and below the disc, as many as fit; or, in a low room, three beside it.
fn around(pen: &mut Pen, room: Area, above: &[(Type, &str)], below: &[(Type, &str)]) {
    let ((x, y), radius) = disc(room);
    if room.height <= 60.0 {
        for (row, (kind, text)) in above.iter().chain(below).take(3).enumerate() {
            label(pen, (room.x + 47.0, room.y + 14.0 + 15.0 * row as f64), *kind, room.width - 47.0, text);
        }
        return;
    }
    let (step, reach) = (above[0].0.size + 4.0, 1.1 * radius + 3.0);
    let fitting = ((room.height / 2.0 - reach) / step) as usize;
    for (row, (kind, text)) in above.iter().take(fitting).rev().enumerate() {
        label(pen, (x, y - reach - 5.0 - step * row as f64), kind.middle(), room.width, text);
    }
    for (row, (kind, text)) in below.iter().take(fitting).enumerate() {
        label(pen, (x, y + reach + step * (row + 1) as f64 - 2.0), kind.middle(), room.width, text);
    }
}
