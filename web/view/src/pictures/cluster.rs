//! The picture of the whole cluster: clients and gateway, the ring of control nodes with its wires
//! and messages, the workers, and the replicated logs.
//!
//! The layout gives each part an area. Within the ring's area, the nodes have fixed positions, and
//! each later layer takes the space that the earlier ones leave: the button that heals a partition,
//! the wires, the nodes' labels, the hint, and the messages' labels.
//!
//! The ring, its messages and the logs are drawn from the plain data of [`state`].

pub(crate) mod geometry;
mod layout;

pub mod state;
pub(super) mod run_logs;
pub(super) mod log_status;
mod from_frame;
pub mod recorded;
mod hiding;
mod surroundings;
mod standalone;

mod ring;
mod nodes;
mod node_labels;
mod wires;
mod routes;
mod partition;

mod slots;
mod naming;
mod messages;

mod chips;
mod clients;
mod gateway;
mod workers;
mod logs;

pub(super) mod plain_ring;
pub(super) mod log_strip;

#[cfg(test)]
mod layout_tests;
#[cfg(test)]
mod truth_tests;

use super::canvas::test_group;
use super::metric_reader::control_plane_outcome;
use super::{Canvas, DEFAULT_MAIN_HEIGHT, Parts, Picture};
use crate::drawing::{heading_style, hit_area_style, small_style, text_width};
use crate::text::Text;
use crate::wording;
use geometry::Obstacles;
use layout::Layout;
use partition::{HealButton, Partition};
use ring::Ring;
use routes::Routes;
use state::StateCanvas;
use surroundings::{RunSurroundings, Surroundings};
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder};
use wires::Wires;

pub use naming::is_reply;

pub(super) const PICTURE: Picture = Picture {
    draw: |svg, canvas| draw(svg, canvas, &Layout::all_parts(canvas), false),
    draw_pair: None,
    draw_main_part: |svg, canvas| draw(svg, canvas, &Layout::ring_and_logs(canvas), false),
    main_height: DEFAULT_MAIN_HEIGHT,
    caption: wording::caption::caption,
    describe: wording::cluster::describe_cluster,
    knob: |_, _| None,
    outcome_metrics: control_plane_outcome,
};

pub(super) const RING_ONLY: Picture =
    Picture { draw: draw_ring_only, draw_main_part: draw_ring_only, ..PICTURE };

/// The width and height of a comfortable target for a finger.
const TOUCH_TARGET: f64 = 44.0;
/// The height of the row of headings above the columns.
const HEADING_HEIGHT: f64 = 24.0;
const HEADING_BASELINE: f64 = 15.0;
const POINTER_PATH: &str = "M1 6v15l4 -3.5l3 6l2.5 -1.2l-3 -5.8h5.5z";

/// Returns the height that [`draw_logs`] needs at this `width` to give each node a row.
pub fn logs_height(node_count: usize, width: f64) -> f64 {
    logs::height_for_rows(node_count, width)
}

/// Draws the logs alone in `area`. If the canvas is live, each name and entry has its subject in
/// the attribute `data-about`.
pub fn draw_logs(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let mut state = from_frame::ring(canvas.frame, canvas.lang);
    from_frame::add_logs(&mut state, canvas, false);
    logs::draw_alone(svg, &StateCanvas { state: &state, interaction: canvas.interaction }, area);
}

/// Draws a run that is about its logs: they have notes, and in a small canvas the ring gives way.
pub(super) fn draw_about_logs(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let layout = Layout::about_logs(canvas.area, canvas.frame.view.control.len());
    if layout.logs.is_some() || !canvas.interaction.shows(Parts::LOGS) {
        return draw(svg, canvas, &layout, true);
    }

    let mut state = from_frame::ring(canvas.frame, canvas.lang);
    from_frame::add_logs(&mut state, canvas, true);
    hiding::apply(&mut state, canvas, false);
    logs::draw(svg, &StateCanvas { state: &state, interaction: canvas.interaction }, canvas.area);
    canvas.area.height
}

fn draw_ring_only(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    draw(svg, canvas, &Layout::ring_only(canvas.area), false)
}

fn draw(svg: &mut SvgBuilder, canvas: &Canvas, layout: &Layout, has_log_notes: bool) -> f64 {
    let view = &canvas.frame.view;
    let layout = &layout.without_hidden(canvas);
    let ring = layout.arrange_ring(view.control.len());
    let workers =
        layout.workers.map(|area| workers::Layout::new(canvas, area, !layout.has_columns));

    if layout.has_columns {
        let columns = [
            (layout.clients, Text::RingClientsHeading),
            (layout.gateway, Text::RingGatewayHeading),
            (layout.workers, Text::Workers),
        ];
        for (area, heading) in columns {
            if let Some(area) = area {
                svg.text(area.x, HEADING_BASELINE, heading_style(), canvas.translate(heading));
            }
        }
    }

    if let Some(area) = layout.clients {
        svg.with_parent(part("clients"), |svg| clients::draw(svg, canvas, area));
    }
    if let Some(area) = layout.gateway {
        let draw = if layout.has_client { clients::draw_writer } else { gateway::draw };
        svg.with_parent(part("gateway"), |svg| draw(svg, canvas, area));
    }
    if let Some(workers) = &workers {
        svg.with_parent(part("workers"), |svg| workers.draw(svg, canvas));
    }

    let routes = Routes::new(layout, &ring, workers.as_ref());
    let mut state = from_frame::ring(canvas.frame, canvas.lang);
    if layout.gateway.is_none()
        && let Some(read) = gateway::read::Read::latest(canvas)
    {
        read.remark_on(&mut state, canvas);
    }
    let surroundings = RunSurroundings::new(canvas, &routes, &mut state.messages);
    if layout.logs.is_some() {
        from_frame::add_logs(&mut state, canvas, has_log_notes);
    }
    hiding::apply(&mut state, canvas, layout.has_client);
    let state_canvas = StateCanvas { state: &state, interaction: canvas.interaction };
    if let Some(area) = layout.logs {
        svg.with_parent(part("logs"), |svg| logs::draw(svg, &state_canvas, area));
    }

    // The control plane comes last, so that Tab leads from any node to the messages and wires.
    let test_id = if view.control.is_empty() { "control-plane" } else { "ring" };
    svg.with_parent(test_group(test_id), |svg| draw_ring(svg, &state_canvas, &ring, &surroundings));
    canvas.area.height
}

/// Draws everything in the ring's area, from the bottom layer to the top.
fn draw_ring(
    svg: &mut SvgBuilder,
    canvas: &StateCanvas,
    ring: &Ring,
    surroundings: &dyn Surroundings,
) {
    let state = canvas.state;
    let partition = Partition::new(state, ring);
    let wires = Wires::new(canvas, ring, &partition);
    let mut obstacles = ring.obstacles();
    let leaders = state.nodes.iter().filter(|node| node.wears_crown());
    obstacles.boxes.extend(leaders.map(|node| ring.crown(node.id)));
    // The button ignores the task wires, so that it stays in place when the leader changes.
    let heal_button = HealButton::place(canvas, &partition, &mut obstacles);

    if canvas.interaction.is_live && state.nodes.len() > 1 {
        svg.with_parent(test_group("ring-area").with("data-ring", ""), |svg| {
            svg.rect(ring.area, 0.0, hit_area_style());
        });
    }
    svg.with_parent(part("background").with("pointer-events", "none"), |svg| {
        ring.draw_background(svg);
        surroundings.draw_background(svg, &mut obstacles);
        partition.draw(svg);
        wires.draw(svg);
    });

    obstacles.lines.extend(partition.lines.iter().cloned());
    svg.with_parent(part("labels").with("pointer-events", "none"), |svg| {
        node_labels::draw(svg, canvas, ring, &mut obstacles);
        if state.nodes.len() > 1 && !canvas.interaction.hidden.leaves_only_ring() {
            draw_hint(svg, canvas, ring, &mut obstacles);
        }
    });
    svg.with_parent(part("nodes"), |svg| {
        if state.nodes.is_empty() {
            surroundings.draw_substitute(svg, &mut obstacles);
        } else {
            nodes::draw(svg, canvas, ring);
        }
    });

    svg.with_parent(part("messages"), |svg| {
        let placements = surroundings.place_messages(svg, &obstacles);
        messages::draw(svg, canvas, &placements, &partition, &obstacles);
    });
    svg.with_parent(part("wires"), |svg| {
        wires.draw_buttons(svg);
        if let Some(button) = heal_button {
            button.draw(svg);
        }
    });
    wires.draw_highlight(svg, &obstacles);
}

/// Draws the hint to the right of the ring, if it fits there. Its space is taken even when it is
/// hidden, so that no message moves when the first click hides it.
fn draw_hint(svg: &mut SvgBuilder, canvas: &StateCanvas, ring: &Ring, obstacles: &mut Obstacles) {
    let lines = [Text::RingHintClick, Text::RingHintDraw].map(|text| canvas.translate(text));
    let width = 22.0 + text_width(small_style(), lines[0]).max(text_width(small_style(), lines[1]));
    let x = ring.area.right() - width - 12.0;
    // No task wire passes through the upper corner, so the hint stays there whichever node leads.
    let areas = [ring.area.y, ring.area.bottom() - 32.0].map(|y| Area::new(x, y, width, 32.0));
    if ring.centres.iter().all(|centre| centre.0 - ring.radius < x)
        && let Some(index) = obstacles.claim(&areas)
        && canvas.interaction.shows_hint
    {
        svg.with_parent(test_group("hint"), |svg| {
            svg.transformed(x, areas[index].y, 1.0, |svg| {
                svg.path(
                    POINTER_PATH,
                    Style::fill(Colour::Panel).with_outline(Colour::MutedText, 1.3),
                );
                svg.text(22.0, 12.0, small_style(), lines[0]);
                svg.text(22.0, 28.0, small_style(), lines[1]);
            });
        });
    }
}

/// Returns an empty group for a part of the picture. The page matches elements by their order, so
/// the groups keep a change in one part from rewriting the others.
fn part(name: &str) -> Element {
    Element::new("g").with("data-part", name)
}

/// Returns the style of the halo behind a selected node or message.
fn selection_style() -> Style {
    Style::fill(Colour::AccentTint).with_outline(Colour::Accent, 2.0)
}

/// Returns the fraction of the time from `start` to `end` that has passed at `now`.
fn progress(start: Time, end: Time, now: Time) -> f64 {
    (now.since(start).0 as f64 / end.since(start).0.max(1) as f64).min(1.0)
}
