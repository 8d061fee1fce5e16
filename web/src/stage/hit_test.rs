//! The parts of a drawn picture and their positions in the window.

use crate::state::Scene;
use crate::state::action::picture_offers;
use crate::state::picture::worker_of;
use switchyard_api::ids::{NodeId, ReplicaId};
use switchyard_api::view::View;
use switchyard_diagram::svg::Area;
use switchyard_view::drawing::Point;
use switchyard_view::layout::heat_map::MapLayout;
use switchyard_view::pictures::{ClickAction, distance_to_area, distance_to_segment};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent, PointerEvent};

/// The selector of the control nodes.
pub(super) const NODES: &str = "[data-part=nodes] [data-touch]";
/// The selector of a grid whose workers are too many to have an element each.
pub(super) const GRID: &str = "[data-grid]";
/// The selector of the workers that have an element each.
pub(super) const WORKERS: &str = "[data-touch^=worker]";
/// The selector of the map of many workers, with its buttons.
pub(super) const ZOOMABLE: &str = "[data-zoomable], [data-touch^=zoom]";
/// The distance by which a press may miss a moving message, in pixels.
const MOVING_REACH: f64 = 20.0;
/// The distance by which a finger may miss the scissors or a paused message, in pixels.
const FINGER_REACH: f64 = 12.0;
/// The distance by which a finger may miss a wire, which is half of a touch target.
const FINGER_WIRE_REACH: f64 = 22.0;
/// The distance by which the mouse may miss a wire, in pixels.
const MOUSE_WIRE_REACH: f64 = 7.0;

/// Returns the selector of the element that shows `part`.
pub(super) fn selector_of(part: ClickAction) -> String {
    format!("[data-touch={}]", part.token())
}

/// Returns the part that `element` shows.
pub(super) fn part_of(element: &Element) -> Option<ClickAction> {
    ClickAction::parse(&element.get_attribute("data-touch")?)
}

/// Returns the innermost element that matches `selector` and contains the target of `event`.
pub(super) fn enclosing(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Returns the part that received `event`.
pub(super) fn event_part(event: &Event) -> Option<ClickAction> {
    part_of(&enclosing(event, "[data-touch]")?)
}

/// Returns the part of `drawing` that the pointer is on or narrowly misses. A nearby message takes
/// precedence over a wire.
pub(super) fn pointed_part(
    scene: &Scene,
    drawing: &Element,
    event: &PointerEvent,
) -> Option<ClickAction> {
    let point = position(event);
    let target = scene.ui.picture.target;
    let exact = event_part(event).or_else(|| {
        enclosing(event, GRID)?;
        grid_worker(drawing, &scene.frame.view, point).map(ClickAction::Worker)
    });
    // Wires receive no pointer events, because the tab order puts them on top of the messages.
    let wire_reach = if is_touch(event) { FINGER_WIRE_REACH } else { MOUSE_WIRE_REACH };
    let hit = exact.or_else(|| nearest_wire(drawing, point, wire_reach));

    if is_touch(event) {
        // The second tap on a wire or on its scissors cuts it, even if a message is passing.
        let is_on_scissors = find_all(drawing, "[data-part=wire-tip] > :is(circle, rect)")
            .iter()
            .any(|shape| distance_to_area(point, bounds(shape)) < FINGER_REACH);
        if is_on_scissors || hit.is_some() && hit == target {
            return target;
        }
    }

    // A level waits with messages on its wires. If no move concerns them, they leave the wire free.
    let offers = |kind| picture_offers(&scene.frame, &scene.ui, kind);
    if scene.ui.mode.turns.is_some()
        && matches!(exact, None | Some(ClickAction::Message(_)))
        && offers("partition")
        && !(offers("drop") || offers("delay"))
        && let Some(wire) = nearest_wire(drawing, point, wire_reach)
    {
        return Some(wire);
    }

    let reach = match exact {
        None if scene.frame.playing => MOVING_REACH,
        None if is_touch(event) => FINGER_REACH,
        _ => return hit,
    };
    nearest_box(drawing, "[data-member=messages]", point, reach).or(hit)
}

/// Returns the worker in `drawing` that is at `point` or nearest to it.
pub(super) fn nearest_worker(drawing: &Element, view: &View, point: Point) -> Option<NodeId> {
    let part = nearest_box(drawing, WORKERS, point, f64::INFINITY);
    part.and_then(worker_of).or_else(|| grid_worker(drawing, view, point))
}

pub(super) fn is_touch(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Returns the positions of the tiles in `grid`, in the units of the drawing.
pub(super) fn grid_layout(grid: &Element, view: &View) -> Option<MapLayout> {
    MapLayout::from_attribute(view, &grid.get_attribute("data-grid")?)
}

/// Returns the centre of each control node in `picture`.
pub(super) fn node_centres(picture: &Element) -> Vec<(ReplicaId, Point)> {
    let centre = |node: &Element| match part_of(node)? {
        ClickAction::Replica(id) => Some((id, bounds(node).middle())),
        _ => None,
    };
    find_all(picture, NODES).iter().filter_map(centre).collect()
}

/// Returns the descendants of `parent` that match `selector`.
pub(super) fn find_all(parent: &Element, selector: &str) -> Vec<Element> {
    let Ok(found) = parent.query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|index| Some(found.get(index)?.unchecked_into())).collect()
}

/// Returns the bounds of the first descendant of `parent` that matches `selector`.
pub(super) fn find_bounds(parent: &Element, selector: &str) -> Option<Area> {
    Some(bounds(&parent.query_selector(selector).ok()??))
}

pub(super) fn bounds(element: &Element) -> Area {
    let rect = element.get_bounding_client_rect();
    Area::new(rect.x(), rect.y(), rect.width(), rect.height())
}

pub(super) fn position(event: &MouseEvent) -> Point {
    (f64::from(event.client_x()), f64::from(event.client_y()))
}

/// Returns the part that matches `selector` and has the smallest `gap` below `reach`.
fn nearest(
    drawing: &Element,
    selector: &str,
    reach: f64,
    gap: &dyn Fn(&Element) -> Option<f64>,
) -> Option<ClickAction> {
    let mut best = (reach, None);
    for element in find_all(drawing, selector) {
        if let Some(gap) = gap(&element).filter(|gap| *gap < best.0) {
            best = (gap, part_of(&element));
        }
    }
    best.1
}

fn nearest_box(drawing: &Element, selector: &str, point: Point, reach: f64) -> Option<ClickAction> {
    nearest(drawing, selector, reach, &|element| Some(distance_to_area(point, bounds(element))))
}

fn nearest_wire(drawing: &Element, point: Point, reach: f64) -> Option<ClickAction> {
    let centres = node_centres(drawing);
    let centre = |id| Some(centres.iter().find(|(node, _)| *node == id)?.1);
    let gap = |wire: &Element| match part_of(wire)? {
        ClickAction::Wire(from, to) => Some(distance_to_segment(point, centre(from)?, centre(to)?)),
        _ => None,
    };
    nearest(drawing, "[data-member=wires]", reach, &gap)
}

/// Returns the worker whose tile of a [`GRID`] contains a point of the window.
fn grid_worker(drawing: &Element, view: &View, (x, y): Point) -> Option<NodeId> {
    let layout = grid_layout(&drawing.query_selector(GRID).ok()??, view)?;
    let view_box = drawing.get_attribute("viewBox")?;
    let mut size = view_box.split(' ').skip(2).filter_map(|number| number.parse::<f64>().ok());
    let (width, height) = size.next().zip(size.next())?;
    // The view box is scaled to fit its element, and centred in it.
    let shown = bounds(drawing);
    let scale = (shown.width / width).min(shown.height / height);
    let origin = Area::centred_at(shown.middle(), width * scale, height * scale);
    layout.worker_at((x - origin.x) / scale, (y - origin.y) / scale)
}
