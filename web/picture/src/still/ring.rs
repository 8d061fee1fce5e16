//! Draws the control plane in the static cluster diagram: a ring of node icons, or a single disc if
//! it is not replicated.

use super::legend::{self, Legend, Symbol, add_legend_label, add_to_legend};
use super::text_fit::plain_text_width;
use crate::frame::Frame;
use crate::layout::geometry::Rect;
use crate::layout::partitions;
use crate::layout::ring::{
    self, CROWN_PATH, ControlNodeModel, centre_label, label_side, ring_position,
    vote_marker_position,
};
use crate::text::{Lang, Text};
use crate::wording::vocabulary::Vocabulary;
use std::f64::consts::TAU;
use switchyard::consensus::Role;
use switchyard::trace::Site;
use switchyard::view::{ControlView, Health};
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle, svg_number};

/// Returns the rectangles of the nodes in a ring that fills `area`.
pub fn node_rects(nodes: &[ControlView], area: Rect) -> Vec<(Site, Rect)> {
    let count = nodes.len();
    let size = area.width * if count > 5 { 0.16 } else { 0.19 };
    let node_rect = |(index, node): (usize, &ControlView)| {
        let [x, y] = percent_to_pixels(area, ring_position(index, count));
        (
            Site::Control(node.id),
            Rect { x: x - size / 2.0, y: y - size / 2.0, width: size, height: size },
        )
    };
    nodes.iter().enumerate().map(node_rect).collect()
}

/// Converts a position in percent of `area` to pixels.
fn percent_to_pixels(area: Rect, [x, y]: [f64; 2]) -> [f64; 2] {
    [area.x + area.width * x / 100.0, area.y + area.height * y / 100.0]
}

/// Draws the links between nodes, the partition lines, and the label in the centre.
pub fn draw_links_and_centre(
    svg: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    area: Rect,
    legend: &mut Legend,
) {
    let view = &frame.view;
    let nodes = &frame.view.control;
    let count = nodes.len();
    let unit = area.width / 100.0;
    let [x, y] = percent_to_pixels(area, [50.0, 50.0]);
    svg.circle(x, y, area.width * 0.36, Style::line(Colour::Line, 1.0));
    let groups = partitions::connected_components(view);
    let is_cut = |from: usize, to: usize| {
        view.cuts.contains(&(Site::Control(nodes[from].id), Site::Control(nodes[to].id)))
    };
    let to_pixels = |line: [f64; 4]| {
        let [x1, y1] = percent_to_pixels(area, [line[0], line[1]]);
        let [x2, y2] = percent_to_pixels(area, [line[2], line[3]]);
        [x1, y1, x2, y2]
    };
    for (a, b) in (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b))) {
        // Draw no link across a partition; the partition line already shows the cut.
        if groups[a] != groups[b] {
            continue;
        }
        let [x1, y1] = ring_position(a, count);
        let [x2, y2] = ring_position(b, count);
        let (ab, ba) = (is_cut(a, b), is_cut(b, a));
        let style = match (ab, ba) {
            (false, false) => Style::line(Colour::NetworkLink, 1.0),
            (true, true) => Style::line(Colour::Bad, 2.0).dash("5 8"),
            _ => Style::line(Colour::Bad, 2.0).dash("16 7"),
        };
        svg.line(to_pixels([x1, y1, x2, y2]), style);
        if ab || ba {
            add_to_legend(legend, lang, Symbol::Cut, Text::FigureCutLink);
        }
        if ab != ba {
            // The arrow points in the direction that still works.
            let (x, y, angle) = partitions::midpoint_and_angle(if ab {
                [x2, y2, x1, y1]
            } else {
                [x1, y1, x2, y2]
            });
            let [x, y] = percent_to_pixels(area, [x, y]);
            draw_arrowhead(svg, [x, y], angle, 7.0, Colour::Bad);
        }
    }
    for divider in partitions::partition_lines(&groups) {
        let parts = if count < 3 { vec![divider] } else { partitions::clip_centre(divider) };
        for part in parts {
            svg.line(to_pixels(part), Style::line(Colour::Bad, 1.1 * unit).dash("13 7"));
        }
        add_to_legend(legend, lang, Symbol::Cut, Text::FigureCutLink);
    }
    let Some([term, status, committed]) = centre_label(frame, lang) else { return };
    // A small ring has no space for the line with the number of committed entries.
    let lines = [(&status, 6.0), (&committed, 24.0)];
    for (line, dy) in &lines[..if area.width < 260.0 { 1 } else { 2 }] {
        let width = plain_text_width(line, 12.0);
        svg.rect(
            [x - width / 2.0, y + dy - 2.0, width, 17.0],
            6.0,
            Style::fill(Colour::StageBackground),
        );
        svg.text(x, y + dy + 11.0, TextStyle::new(12.0, Colour::MutedText).centred(), line);
    }
    let width = plain_text_width(&term, 20.0);
    svg.rect([x - width / 2.0, y - 22.0, width, 22.0], 6.0, Style::fill(Colour::StageBackground));
    svg.text(x, y - 6.0, TextStyle::new(20.0, Colour::Text).bold().centred(), &term);
}

/// Draws an arrowhead that points at `angle`, in degrees.
pub fn draw_arrowhead(
    svg: &mut SvgBuilder,
    [x, y]: [f64; 2],
    angle: f64,
    size: f64,
    colour: Colour,
) {
    let (sin, cos) = libm::sincos(angle * TAU / 360.0);
    let rotated = |along: f64, across: f64| {
        format!(
            "{} {}",
            svg_number(x + along * cos - across * sin),
            svg_number(y + along * sin + across * cos)
        )
    };
    let half = size / 2.0;
    svg.path(
        &format!("M{}L{}L{}Z", rotated(-half, -half), rotated(half, 0.0), rotated(-half, half)),
        Style::fill(colour),
    );
}

/// Draws the icons of all nodes, with their names.
pub fn draw_nodes(
    svg: &mut SvgBuilder,
    frame: &Frame,
    lang: Lang,
    area: Rect,
    legend: &mut Legend,
) {
    let nodes = &frame.view.control;
    let count = nodes.len();
    // The protocol's own words for terms and roles.
    let vocabulary = Vocabulary::from_view(&frame.view, lang);
    for (index, (node, (_, rect))) in nodes.iter().zip(node_rects(nodes, area)).enumerate() {
        let model = ControlNodeModel::new(node, nodes, vocabulary);
        svg.transformed(rect.x, rect.y, rect.width / 80.0, |svg| {
            draw_node_icon(svg, frame, node, &model, index, count)
        });
        draw_node_name(svg, lang, &model, label_side(ring_position(index, count)), rect);
        let term = model.term;
        match model.role {
            _ if model.health == Health::Crashed => {
                add_to_legend(legend, lang, Symbol::Hatched, Text::Crashed)
            }
            Role::Leader => {
                add_legend_label(legend, Symbol::Crown(term), vocabulary.role_name(Role::Leader))
            }
            Role::Candidate | Role::PreCandidate => add_legend_label(
                legend,
                Symbol::Candidate(term),
                vocabulary.role_name(Role::Candidate),
            ),
            Role::Follower => {}
        }
        if model.has_timer && model.health != Health::Crashed {
            add_to_legend(
                legend,
                lang,
                Symbol::Timer(term),
                if model.leased { Text::Lease } else { Text::ElectionTimer },
            );
        }
    }
}

/// Draws a node's icon in a box of 80 by 80.
fn draw_node_icon(
    svg: &mut SvgBuilder,
    frame: &Frame,
    node: &ControlView,
    model: &ControlNodeModel,
    index: usize,
    count: usize,
) {
    let colour = Colour::for_term(model.term);
    let shape = model.shape_class();
    let is_leader = model.role == Role::Leader && model.health != Health::Crashed;
    let crashed = model.health == Health::Crashed;
    svg.circle(40.0, 40.0, 40.0, Style::fill(Colour::StageBackground));
    let rim = Style::line(if is_leader && !model.leased { colour } else { Colour::Line }, 4.0);
    let rim = match shape {
        "leader stale" => rim.dash("4 6"),
        "learner" => rim.dash("2 5"),
        _ => rim,
    };
    svg.circle(40.0, 40.0, 36.0, rim);
    if let Some(timer) =
        node.election.as_ref().or(node.lease.as_ref()).filter(|_| model.has_timer && !crashed)
    {
        let remaining =
            timer.due.since(frame.view.now).0 as f64 / timer.due.since(timer.set).0.max(1) as f64;
        draw_timer_arc(svg, remaining.clamp(0.0, 1.0), colour);
    }
    let (body, pale) = match (shape, model.health) {
        (_, Health::Crashed) => {
            (Style::fill(Colour::Line).with_outline(Colour::StrongLine, 1.2).dash("4 3"), true)
        }
        (_, Health::Paused) => {
            (Style::fill(colour).fill_opacity(0.5).with_outline(colour, 2.0).dash("9 5"), true)
        }
        ("leader stale", _) => (Style::fill(colour).fill_opacity(0.45), true),
        ("candidate asking", _) => {
            (Style::fill(colour).fill_opacity(0.35).with_outline(colour, 1.2).dash("3 3"), true)
        }
        (_, Health::Slow) => (Style::fill(colour).fill_opacity(0.72), false),
        _ => (Style::fill(colour), false),
    };
    match shape {
        "learner" => svg.rect([15.0, 15.0, 50.0, 50.0], 12.0, body),
        _ => svg.circle(40.0, 40.0, 29.0, body),
    }
    let foreground = if pale { Colour::Text } else { Colour::TextOnTerm };
    for vote in &model.vote_markers {
        let [x, y] = vote_marker_position(vote, index, count);
        match vote.kind {
            "granted" => svg.circle(x, y, 4.2, Style::fill(foreground)),
            "refused" => {
                svg.circle(x, y, 4.2, Style::line(foreground, 1.3));
                let [l, r, t, b] = [x - 2.0, x + 2.0, y - 2.0, y + 2.0].map(svg_number);
                svg.path(
                    &format!("M{l} {t}L{r} {b}M{l} {b}L{r} {t}"),
                    Style::line(foreground, 1.4),
                );
            }
            _ => svg.circle(x, y, 4.2, Style::line(foreground, 1.3).dash("2 2")),
        }
    }
    let size = if shape.starts_with("candidate") { 15.0 } else { 19.0 };
    let foreground = if crashed { Colour::MutedText } else { foreground };
    svg.text(
        40.0,
        40.0 + size * 0.36,
        TextStyle::new(size, foreground).bold().centred(),
        &model.term_label,
    );
    if is_leader {
        svg.transformed(0.0, -13.0, 1.0, |svg| {
            svg.path(CROWN_PATH, Style::line(Colour::StageBackground, 3.0));
            svg.path(
                CROWN_PATH,
                if model.stale {
                    Style::fill(Colour::StageBackground).with_outline(colour, 1.6)
                } else {
                    Style::fill(colour)
                },
            );
        });
    }
    if crashed {
        svg.circle(
            64.0,
            16.0,
            10.0,
            Style::fill(Colour::StageBackground).with_outline(Colour::Bad, 2.0),
        );
        legend::draw_cross(svg, [64.0, 16.0], 4.0, 2.4);
    }
}

/// Draws the `remaining` fraction of an election timer or lease as an arc, clockwise from the top.
fn draw_timer_arc(svg: &mut SvgBuilder, remaining: f64, colour: Colour) {
    let style = Style::line(colour, 4.0);
    if remaining > 0.999 {
        svg.circle(40.0, 40.0, 36.0, style);
    } else if remaining > 0.001 {
        let (sin, cos) = libm::sincos(TAU * remaining);
        let [x, y] = [40.0 + 36.0 * sin, 40.0 - 36.0 * cos].map(svg_number);
        svg.path(&format!("M40 4A36 36 0 {} 1 {x} {y}", u8::from(remaining > 0.5)), style);
    }
}

/// Draws a node's name outside the ring, with its role or its fault.
fn draw_node_name(
    svg: &mut SvgBuilder,
    lang: Lang,
    model: &ControlNodeModel,
    side: &str,
    rect: Rect,
) {
    let (_, condition) = model.health_label();
    let status = condition.map_or(model.role_label, |text| lang.translate(text));
    let status_style = match model.health {
        Health::Crashed => TextStyle::new(11.0, Colour::Bad).bold(),
        _ => TextStyle::new(11.0, Colour::MutedText),
    };
    let name_style = TextStyle::new(13.0, Colour::Text).bold();
    let middle = rect.middle();
    let crown_height =
        if model.role == Role::Leader && model.health != Health::Crashed { 9.0 } else { 0.0 };
    let (x, y, name_style, status_style) = match side {
        "north" => {
            (middle.x, rect.y - 19.0 - crown_height, name_style.centred(), status_style.centred())
        }
        "south" => {
            (middle.x, rect.y + rect.height + 16.0, name_style.centred(), status_style.centred())
        }
        "east" => (rect.x + rect.width + 8.0, middle.y - 1.0, name_style, status_style),
        _ => {
            (rect.x - 8.0, middle.y - 1.0, name_style.right_aligned(), status_style.right_aligned())
        }
    };
    svg.text(x, y, name_style, &model.name);
    svg.text(x, y + 13.5, status_style, status);
}

/// Draws an unreplicated control plane as a single disc. It is labelled as the ledger (the
/// scheduler's state machine), and shows the number of recorded tasks or ready containers.
pub fn draw_unreplicated(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, rect: Rect) {
    let middle = rect.middle();
    let (count, label) = ring::control_plane_counter(&frame.view);
    svg.circle(
        middle.x,
        middle.y,
        rect.width / 2.0 + 6.5,
        Style::fill(Colour::StageBackground).with_outline(Colour::Line, 1.0),
    );
    svg.circle(
        middle.x,
        middle.y,
        rect.width / 2.0,
        Style::fill(Colour::Panel).with_outline(Colour::Line, 1.0),
    );
    svg.text(
        middle.x,
        middle.y - 18.0,
        TextStyle::new(12.0, Colour::MutedText).bold().centred(),
        lang.translate(Text::Ledger),
    );
    let size = if count.chars().count() > 7 { 19.0 } else { 26.0 };
    svg.text(middle.x, middle.y + 9.0, TextStyle::new(size, Colour::Text).bold().centred(), &count);
    svg.text(
        middle.x,
        middle.y + 27.0,
        TextStyle::new(11.5, Colour::MutedText).centred(),
        lang.translate(label),
    );
}
