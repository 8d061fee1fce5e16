//! The control plane on a still stage: the ring with its glyphs, or one disc.

use super::legend::{self, Legend, Symbol, add_to_legend, add_words};
use super::text_fit::width_of;
use crate::frame::Frame;
use crate::layout::geometry::Rect;
use crate::layout::partitions;
use crate::layout::ring::{self, CROWN, ControlNodeModel, ballot_at, centre_label, seat_at, side_of};
use crate::text::{Lang, Text};
use crate::wording::vocabulary::Vocabulary;
use std::f64::consts::TAU;
use switchyard::consensus::Role;
use switchyard::trace::Site;
use switchyard::view::{ControlView, Health};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle, number};

/// The boxes of the nodes in a ring that fills `area`.
pub fn node_rects(nodes: &[ControlView], area: Rect) -> Vec<(Site, Rect)> {
    let count = nodes.len();
    let size = area.width * if count > 5 { 0.16 } else { 0.19 };
    let place = |(place, node): (usize, &ControlView)| {
        let [x, y] = point(area, seat_at(place, count));
        (Site::Control(node.id), Rect { x: x - size / 2.0, y: y - size / 2.0, width: size, height: size })
    };
    nodes.iter().enumerate().map(place).collect()
}

/// A place in percent of the ring's box as a point.
fn point(area: Rect, [x, y]: [f64; 2]) -> [f64; 2] {
    [area.x + area.width * x / 100.0, area.y + area.height * y / 100.0]
}

/// The lines between nodes, what cuts them apart, and what stands in the middle.
pub fn mesh(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, area: Rect, legend: &mut Legend) {
    let view = &frame.view;
    let nodes = &frame.view.control;
    let count = nodes.len();
    let unit = area.width / 100.0;
    let [x, y] = point(area, [50.0, 50.0]);
    pen.circle(x, y, area.width * 0.36, Style::line(Colour::Line, 1.0));
    let groups = partitions::groups(view);
    let cut =
        |from: usize, to: usize| view.cuts.contains(&(Site::Control(nodes[from].id), Site::Control(nodes[to].id)));
    let drawn = |line: [f64; 4]| {
        let [x1, y1] = point(area, [line[0], line[1]]);
        let [x2, y2] = point(area, [line[2], line[3]]);
        [x1, y1, x2, y2]
    };
    for (a, b) in (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b))) {
        // Across a rift there is no way: the rift says so.
        if groups[a] != groups[b] {
            continue;
        }
        let [x1, y1] = seat_at(a, count);
        let [x2, y2] = seat_at(b, count);
        let (ab, ba) = (cut(a, b), cut(b, a));
        let look = match (ab, ba) {
            (false, false) => Style::line(Colour::Link, 1.0),
            (true, true) => Style::line(Colour::Bad, 2.0).dash("5 8"),
            _ => Style::line(Colour::Bad, 2.0).dash("16 7"),
        };
        pen.line(drawn([x1, y1, x2, y2]), look);
        if ab || ba {
            add_to_legend(legend, lang, Symbol::Cut, Text::FigureCut);
        }
        if ab != ba {
            // The way that is open.
            let (x, y, angle) = partitions::midpoint_and_angle(if ab { [x2, y2, x1, y1] } else { [x1, y1, x2, y2] });
            let [x, y] = point(area, [x, y]);
            arrowhead(pen, [x, y], angle, 7.0, Colour::Bad);
        }
    }
    for rift in partitions::partition_lines(&groups) {
        let parts = if count < 3 { vec![rift] } else { partitions::clip_centre(rift) };
        for part in parts {
            pen.line(drawn(part), Style::line(Colour::Bad, 1.1 * unit).dash("13 7"));
        }
        add_to_legend(legend, lang, Symbol::Cut, Text::FigureCut);
    }
    let Some([term, said, committed]) = centre_label(frame, lang) else { return };
    // Between three discs that are near there is no room for the second.
    let lines = [(&said, 6.0), (&committed, 24.0)];
    for (line, dy) in &lines[..if area.width < 260.0 { 1 } else { 2 }] {
        let wide = width_of(line, 12.0);
        pen.rect([x - wide / 2.0, y + dy - 2.0, wide, 17.0], 6.0, Style::fill(Colour::Stage));
        pen.text(x, y + dy + 11.0, TextStyle::new(12.0, Colour::Soft).middle(), line);
    }
    let wide = width_of(&term, 20.0);
    pen.rect([x - wide / 2.0, y - 22.0, wide, 22.0], 6.0, Style::fill(Colour::Stage));
    pen.text(x, y - 6.0, TextStyle::new(20.0, Colour::Text).bold().middle(), &term);
}

/// An arrowhead that points at an angle in degrees.
pub fn arrowhead(pen: &mut SvgBuilder, [x, y]: [f64; 2], angle: f64, size: f64, colour: Colour) {
    let (sin, cos) = libm::sincos(angle * TAU / 360.0);
    let at = |along: f64, across: f64| {
        format!("{} {}", number(x + along * cos - across * sin), number(y + along * sin + across * cos))
    };
    let half = size / 2.0;
    pen.path(&format!("M{}L{}L{}Z", at(-half, -half), at(half, 0.0), at(-half, half)), Style::fill(colour));
}

/// The glyphs of all nodes, with their names.
pub fn glyphs(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, area: Rect, legend: &mut Legend) {
    let nodes = &frame.view.control;
    let count = nodes.len();
    let words = Vocabulary::of(&frame.view, lang);
    for (place, (node, (_, at))) in nodes.iter().zip(node_rects(nodes, area)).enumerate() {
        let seat = ControlNodeModel::of(node, nodes, words);
        pen.moved(at.x, at.y, at.width / 80.0, |pen| glyph(pen, frame, node, &seat, place, count));
        name(pen, lang, &seat, side_of(seat_at(place, count)), at);
        let term = seat.term;
        match seat.role {
            _ if seat.health == Health::Crashed => add_to_legend(legend, lang, Symbol::Down, Text::Crashed),
            Role::Leader => add_words(legend, Symbol::Crown(term), words.role_name(Role::Leader)),
            Role::Candidate | Role::PreCandidate => {
                add_words(legend, Symbol::Candidate(term), words.role_name(Role::Candidate))
            }
            Role::Follower => {}
        }
        if seat.has_timer && seat.health != Health::Crashed {
            add_to_legend(legend, lang, Symbol::Timer(term), if seat.leased { Text::Lease } else { Text::ElectionIn });
        }
    }
}

/// The glyph, in a box of 80 by 80.
fn glyph(pen: &mut SvgBuilder, frame: &Frame, node: &ControlView, seat: &ControlNodeModel, place: usize, count: usize) {
    let colour = Colour::term(seat.term);
    let shape = seat.shape_class();
    let leads = seat.role == Role::Leader && seat.health != Health::Crashed;
    let crashed = seat.health == Health::Crashed;
    pen.circle(40.0, 40.0, 40.0, Style::fill(Colour::Stage));
    let rim = Style::line(if leads && !seat.leased { colour } else { Colour::Line }, 4.0);
    let rim = match shape {
        "leader stale" => rim.dash("4 6"),
        "learner" => rim.dash("2 5"),
        _ => rim,
    };
    pen.circle(40.0, 40.0, 36.0, rim);
    if let Some(timer) = node.election.as_ref().or(node.lease.as_ref()).filter(|_| seat.has_timer && !crashed) {
        let left = timer.due.since(frame.view.now).0 as f64 / timer.due.since(timer.set).0.max(1) as f64;
        arc(pen, left.clamp(0.0, 1.0), colour);
    }
    let (body, pale) = match (shape, seat.health) {
        (_, Health::Crashed) => (Style::fill(Colour::Line).edge(Colour::Strong, 1.2).dash("4 3"), true),
        (_, Health::Paused) => (Style::fill(colour).fill_opacity(0.5).edge(colour, 2.0).dash("9 5"), true),
        ("leader stale", _) => (Style::fill(colour).fill_opacity(0.45), true),
        ("candidate asking", _) => (Style::fill(colour).fill_opacity(0.35).edge(colour, 1.2).dash("3 3"), true),
        (_, Health::Slow) => (Style::fill(colour).fill_opacity(0.72), false),
        _ => (Style::fill(colour), false),
    };
    match shape {
        "learner" => pen.rect([15.0, 15.0, 50.0, 50.0], 12.0, body),
        _ => pen.circle(40.0, 40.0, 29.0, body),
    }
    let on = if pale { Colour::Text } else { Colour::OnTerm };
    for ballot in &seat.ballots {
        let [x, y] = ballot_at(ballot, place, count);
        match ballot.kind {
            "granted" => pen.circle(x, y, 4.2, Style::fill(on)),
            "refused" => {
                pen.circle(x, y, 4.2, Style::line(on, 1.3));
                let [l, r, t, b] = [x - 2.0, x + 2.0, y - 2.0, y + 2.0].map(number);
                pen.path(&format!("M{l} {t}L{r} {b}M{l} {b}L{r} {t}"), Style::line(on, 1.4));
            }
            _ => pen.circle(x, y, 4.2, Style::line(on, 1.3).dash("2 2")),
        }
    }
    let size = if shape.starts_with("candidate") { 15.0 } else { 19.0 };
    let on = if crashed { Colour::Soft } else { on };
    pen.text(40.0, 40.0 + size * 0.36, TextStyle::new(size, on).bold().middle(), &seat.term_label);
    if leads {
        pen.moved(0.0, -13.0, 1.0, |pen| {
            pen.path(CROWN, Style::line(Colour::Stage, 3.0));
            pen.path(
                CROWN,
                if seat.stale { Style::fill(Colour::Stage).edge(colour, 1.6) } else { Style::fill(colour) },
            );
        });
    }
    if crashed {
        pen.circle(64.0, 16.0, 10.0, Style::fill(Colour::Stage).edge(Colour::Bad, 2.0));
        legend::cross(pen, [64.0, 16.0], 4.0, 2.4);
    }
}

/// What is left of the time to an election, from the top clockwise.
fn arc(pen: &mut SvgBuilder, left: f64, colour: Colour) {
    let look = Style::line(colour, 4.0);
    if left > 0.999 {
        pen.circle(40.0, 40.0, 36.0, look);
    } else if left > 0.001 {
        let (sin, cos) = libm::sincos(TAU * left);
        let [x, y] = [40.0 + 36.0 * sin, 40.0 - 36.0 * cos].map(number);
        pen.path(&format!("M40 4A36 36 0 {} 1 {x} {y}", u8::from(left > 0.5)), look);
    }
}

/// A node's name outside the ring, with what it is or what ails it.
fn name(pen: &mut SvgBuilder, lang: Lang, seat: &ControlNodeModel, side: &str, at: Rect) {
    let (_, condition) = seat.health_label();
    let said = condition.map_or(seat.role_label, |text| lang.translate(text));
    let small = match seat.health {
        Health::Crashed => TextStyle::new(11.0, Colour::Bad).bold(),
        _ => TextStyle::new(11.0, Colour::Soft),
    };
    let large = TextStyle::new(13.0, Colour::Text).bold();
    let middle = at.middle();
    let crown = if seat.role == Role::Leader && seat.health != Health::Crashed { 9.0 } else { 0.0 };
    let (x, y, large, small) = match side {
        "north" => (middle.x, at.y - 19.0 - crown, large.middle(), small.middle()),
        "south" => (middle.x, at.y + at.height + 16.0, large.middle(), small.middle()),
        "east" => (at.x + at.width + 8.0, middle.y - 1.0, large, small),
        _ => (at.x - 8.0, middle.y - 1.0, large.end(), small.end()),
    };
    pen.text(x, y, large, &seat.name);
    pen.text(x, y + 13.5, small, said);
}

/// A control plane that is not replicated: the ledger as one disc.
pub fn disc(pen: &mut SvgBuilder, frame: &Frame, lang: Lang, at: Rect) {
    let middle = at.middle();
    let (big, small) = ring::ledger_count(&frame.view);
    pen.circle(middle.x, middle.y, at.width / 2.0 + 6.5, Style::fill(Colour::Stage).edge(Colour::Line, 1.0));
    pen.circle(middle.x, middle.y, at.width / 2.0, Style::fill(Colour::Panel).edge(Colour::Line, 1.0));
    pen.text(
        middle.x,
        middle.y - 18.0,
        TextStyle::new(12.0, Colour::Soft).bold().middle(),
        lang.translate(Text::Ledger),
    );
    let size = if big.chars().count() > 7 { 19.0 } else { 26.0 };
    pen.text(middle.x, middle.y + 9.0, TextStyle::new(size, Colour::Text).bold().middle(), &big);
    pen.text(middle.x, middle.y + 27.0, TextStyle::new(11.5, Colour::Soft).middle(), lang.translate(small));
}
