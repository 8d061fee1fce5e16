//! The words beside each control node: its role, its votes, and its timer or whatever else matters
//! most. A label that finds no space loses its lower lines.

use super::geometry::Obstacles;
use super::messages::draw_refusal;
use super::nodes::term_outside_disc;
use super::ring::Ring;
use super::state::{Node, StateCanvas};
use crate::drawing::{Point, aligned_left, small_style, text_width};
use crate::layout::card::health_names;
use crate::numbers::format_decimal;
use crate::pictures::Parts;
use crate::pictures::canvas::test_group;
use crate::text::Text;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::{Role, Votes};
use switchyard_api::view::Health;
use switchyard_diagram::svg::{Anchor, Area, Colour, Style, SvgBuilder, TextStyle};

const LINE_HEIGHT: f64 = 16.0;
/// The width that is reserved for a detail, so that its label stays in place as a timer runs.
const DETAIL_WIDTH_MIN: f64 = 106.0;
/// The distance between the dots of two votes.
const VOTE_PITCH: f64 = 13.0;

/// One line of a label.
enum Line {
    Title(&'static str, TextStyle),
    Votes(Votes, Colour),
    Detail(String),
    Remark(Colour, String),
}

/// Draws the labels that fit, and adds them to `obstacles`.
pub fn draw(svg: &mut SvgBuilder, canvas: &StateCanvas, ring: &Ring, obstacles: &mut Obstacles) {
    let nodes = &canvas.state.nodes;
    // Healthy followers choose last, and have no label in a crowded ring.
    let notable = nodes.iter().filter(|node| is_notable(node));
    let names_followers = !ring.is_crowded() && !canvas.interaction.is_plain;
    for node in notable.chain(nodes.iter().filter(|node| names_followers && !is_notable(node))) {
        let mut lines = lines(canvas, ring, node);
        remove_hidden(&mut lines, canvas, node);
        // A lone ring names all its messages, so the top label keeps clear of the wires.
        let mut centre = ring.centre(node.id);
        if node.id.index() == 0 && canvas.interaction.hidden.leaves_only_ring() {
            centre.1 -= 0.8 * ring.radius;
        }
        while !lines.is_empty() {
            let width = lines.iter().map(Line::width).fold(0.0, f64::max);
            let size = [width, LINE_HEIGHT * lines.len() as f64];
            if let Some((area, anchor)) = claim_space(ring, centre, size, obstacles) {
                svg.with_parent(test_group(&format!("role-{}", node.name)), |svg| {
                    let x = area.x - aligned_left(0.0, width, anchor);
                    for (row, line) in lines.iter().enumerate() {
                        line.draw(svg, (x, area.y + 12.0 + LINE_HEIGHT * row as f64), anchor);
                    }
                });
                break;
            }
            lines.pop();
        }
    }
}

/// Removes the lines about hidden parts. A node's poor health is always named.
fn remove_hidden(lines: &mut Vec<Line>, canvas: &StateCanvas, node: &Node) {
    let shows = |part| canvas.interaction.shows(part);
    let has_votes = lines.iter().any(|line| matches!(line, Line::Votes(..)));
    lines.retain(|line| match line {
        Line::Title(..) => shows(Parts::ROLES) || node.health != Health::Up,
        Line::Remark(..) => true,
        _ if has_votes => shows(Parts::VOTES),
        _ if node.has_lease && node.timer.is_some() && !node.stale => true,
        // The details speak of terms, or compete with a picture that is kept simple.
        _ => shows(Parts::ROLES) && shows(Parts::TERMS),
    });
}

fn is_notable(node: &Node) -> bool {
    node.replica.role != Role::Follower || node.health != Health::Up || node.remark.is_some()
}

fn lines(canvas: &StateCanvas, ring: &Ring, node: &Node) -> Vec<Line> {
    let role = node.role_label;
    let title = |text, colour| Line::Title(text, TextStyle::new(13.0, colour).bold());
    if node.health != Health::Up {
        let colour = if node.health == Health::Crashed { Colour::Bad } else { Colour::Text };
        let mut lines = vec![title(canvas.translate(health_names(node.health).1), colour)];
        let detail = if node.is_down() {
            node.repairing.then(|| canvas.translate(Text::Repairing))
        } else {
            Some(role)
        };
        lines.extend(detail.map(|detail| Line::Detail(detail.to_owned())));
        return lines;
    }

    if !is_notable(node) && !ring.has_label_space() {
        return vec![Line::Title(role, small_style())];
    }

    let colour = canvas.state.term_colour(node.replica.current_term);
    let mut lines = vec![if is_notable(node) {
        title(role, colour)
    } else {
        Line::Title(role, TextStyle::new(12.0, Colour::Text).bold())
    }];

    let votes = node.replica.votes;
    if let Some((colour, remark)) = node.remark.clone() {
        lines.push(Line::Remark(colour, remark));
    } else if matches!(node.replica.role, Role::Candidate | Role::PreCandidate)
        && !votes.granted.is_empty()
    {
        if !ring.is_crowded() {
            lines.push(Line::Votes(votes, colour));
        }
        let text = if canvas.state.is_raft { Text::RingVoteCount } else { Text::RingSupportCount };
        let (granted, all) = (votes.granted.len().to_string(), voter_count(votes).to_string());
        lines.push(Line::Detail(canvas.translate_with(text, &[&granted, &all])));
    } else {
        lines.extend(detail(canvas, ring, node).map(Line::Detail));
    }
    lines
}

/// Returns the most important fact about a healthy node, apart from its role.
fn detail(canvas: &StateCanvas, ring: &Ring, node: &Node) -> Option<String> {
    let (state, replica) = (canvas.state, &node.replica);
    let vocabulary = state.vocabulary;
    let newest_term = state.nodes.iter().map(|other| other.replica.current_term).max()?;
    let open_vote = replica.voted_for.filter(|id| *id != node.id && replica.leader.is_none());

    Some(if node.stale && newest_term > replica.current_term {
        vocabulary.fill(Text::RingUnawareOfTerm, &[&vocabulary.term_label(newest_term)])
    } else if node.disk_full {
        canvas.translate(Text::RingDiskFull).to_owned()
    } else if !replica.membership.all_members().contains(node.id) {
        canvas.translate(Text::RingNotAMember).to_owned()
    } else if node.lacks_majority {
        canvas.translate(Text::RingWithoutMajority).to_owned()
    } else if let Some(candidate) = open_vote {
        canvas.translate_with(Text::RingVotedFor, &[&state.nodes.get(candidate.index())?.name])
    } else if replica.role == Role::Leader && !node.has_lease {
        term_outside_disc(ring, vocabulary, node)?
    } else {
        let timer = node.timer?;
        let digits = if timer.total < Duration::SECOND { 2 } else { 1 };
        let seconds = format_decimal(timer.left.as_secs_f64(), digits);
        let text = if node.has_lease { Text::RingLeaseLeft } else { Text::RingTimeoutIn };
        canvas.translate_with(text, &[&seconds])
    })
}

/// Takes a free box of this size next to the node at a point, outside the ring if possible, and
/// returns it with the alignment of its text.
fn claim_space(
    ring: &Ring,
    (x, y): Point,
    [width, height]: [f64; 2],
    obstacles: &mut Obstacles,
) -> Option<(Area, Anchor)> {
    let (middle_x, middle_y) = ring.middle();
    let outwards = if x < middle_x - 1.0 { -1.0 } else { 1.0 };
    let vertical = if y < middle_y + 1.0 { -1.0 } else { 1.0 };
    let at_side = |side: f64, shift: f64| {
        let middle =
            (x + side * (ring.radius + 9.0 + width / 2.0), y + shift * (height / 2.0 + 5.0));
        (middle, if side < 0.0 { Anchor::End } else { Anchor::Start })
    };
    let stacked = |side: f64| ((x, y + side * (ring.radius + 3.0 + height / 2.0)), Anchor::Middle);
    let candidates = [
        at_side(outwards, 0.0),
        at_side(outwards, vertical),
        at_side(outwards, -vertical),
        stacked(vertical),
        stacked(-vertical),
        at_side(-outwards, -1.0),
        // Above a crown.
        ((x, y - 1.6 * ring.radius - height / 2.0), Anchor::Middle),
    ];
    let areas = candidates.map(|(middle, _)| obstacles.box_near(middle, width, height));
    obstacles.claim(&areas).map(|index| (areas[index], candidates[index].1))
}

fn remark_style(colour: Colour) -> TextStyle {
    TextStyle::new(12.0, colour).bold()
}

fn voter_count(votes: Votes) -> usize {
    votes.granted.union(votes.refused).union(votes.pending).len()
}

impl Line {
    fn width(&self) -> f64 {
        match self {
            Self::Title(text, style) => text_width(*style, text),
            Self::Votes(votes, _) => VOTE_PITCH * voter_count(*votes) as f64 - 3.0,
            Self::Detail(text) => text_width(small_style(), text).max(DETAIL_WIDTH_MIN),
            Self::Remark(colour, text) => text_width(remark_style(*colour), text),
        }
    }

    fn draw(&self, svg: &mut SvgBuilder, (x, y): Point, anchor: Anchor) {
        let mut draw_text = |style: TextStyle, text: &str| {
            svg.text(x, y, TextStyle { anchor, ..style }, text);
        };
        match self {
            Self::Title(text, style) => draw_text(*style, text),
            Self::Detail(text) => draw_text(small_style(), text),
            Self::Remark(colour, text) => draw_text(remark_style(*colour), text),
            Self::Votes(votes, colour) => {
                let first = (aligned_left(x, self.width(), anchor) + 5.0, y - 4.0);
                svg.with_parent(test_group("votes"), |svg| draw_votes(svg, first, *votes, *colour));
            }
        }
    }
}

/// Draws a dot for each granted vote, a bar for each refusal and a circle for each open request.
fn draw_votes(svg: &mut SvgBuilder, (left, y): Point, votes: Votes, colour: Colour) {
    for index in 0..voter_count(votes) {
        let x = left + VOTE_PITCH * index as f64;
        if index < votes.granted.len() {
            svg.circle(x, y, 5.0, Style::fill(colour));
        } else if index < votes.granted.len() + votes.refused.len() {
            draw_refusal(svg, (x, y), 3.8);
        } else {
            svg.circle(x, y, 4.4, Style::line(Colour::MutedText, 1.2));
        }
    }
}
