//! The position of the open card: near its part, clear of the logs, and over as few nodes as
//! possible. On a phone the style sheet ignores it and shows a sheet.

use super::hit_test::{GRID, NODES, bounds, find_all, find_bounds, selector_of};
use crate::browser;
use switchyard_diagram::svg::{Area, svg_number};
use switchyard_view::pictures::{ClickAction, distance_to_area};
use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlElement};

/// The space around the card, in pixels.
const GAP: f64 = 10.0;
/// The cost of covering a node, as an equivalent distance from the part in pixels.
const NODE_COST: f64 = 400.0;
/// The selector of the other parts that a card avoids if it can.
const SIDE_PARTS: &str = "[data-part=gateway], [data-part=workers], [data-touch=heal]";
/// The cost of covering one of the [`SIDE_PARTS`].
const SIDE_PART_COST: f64 = 120.0;
/// The cost of covering the logs or the card's own part, which outweighs all nodes.
const HIDING_COST: f64 = 10_000.0;
/// The cost of standing above or below the part instead of beside it.
const STACKING_COST: f64 = 300.0;

/// The areas that decide where a card goes.
struct Surroundings {
    window: Area,
    picture: Area,
    part: Area,
    nodes: Vec<Area>,
    side_parts: Vec<Area>,
    logs: Option<Area>,
}

/// Moves the open card next to `part`, or to the middle of a picture that does not show the part.
/// Returns `None` if there is no card.
pub(super) fn move_card(document: &Document, part: ClickAction) -> Option<()> {
    let card: HtmlElement = document.get_element_by_id("card")?.unchecked_into();
    let picture = card.parent_element()?;
    let is_gateway = part == ClickAction::Gateway;
    let part = find_bounds(&picture, &selector_of(part))
        .or_else(|| find_bounds(&picture, GRID))
        .unwrap_or_else(|| Area::centred_at(bounds(&picture).middle(), 0.0, 0.0));
    let all_bounds = |selector| find_all(&picture, selector).iter().map(bounds).collect();
    let surroundings = Surroundings {
        window: Area::new(0.0, 0.0, browser::window_width(), browser::window_height()),
        picture: bounds(&picture),
        part,
        nodes: all_bounds(NODES),
        side_parts: all_bounds(SIDE_PARTS),
        logs: find_bounds(&picture, "[data-part=logs]"),
    };
    let size = bounds(&card);
    let area = if is_gateway {
        // The gateway's card covers the names of the policies that it changes, and no node.
        surroundings.constrain(Area { x: part.right() - size.width, y: part.y, ..size })
    } else {
        surroundings.best_area(size)
    };
    let (side, tail_length) = surroundings.tail(area).unwrap_or(("none", 0.0));
    let tail_y = part.middle().1 - area.y;
    for (name, pixels) in
        [("--x", area.x), ("--y", area.y), ("--tail-y", tail_y), ("--tail-length", tail_length)]
    {
        card.style().set_property(name, &format!("{}px", svg_number(pixels.round()))).ok()?;
    }
    card.set_attribute("data-tail", side).ok()
}

impl Surroundings {
    /// Returns the cheapest position for a card of the size of `card`.
    fn best_area(&self, card: Area) -> Area {
        let centred = Area::centred_at(self.part.middle(), card.width, card.height);
        let mut best = (f64::INFINITY, centred);
        let mut consider = |x: f64, y: f64, extra_cost: f64| {
            let area = self.constrain(Area { x, y, ..card });
            let cost = self.cost(area) + extra_cost;
            if cost < best.0 {
                best = (cost, area);
            }
        };
        // Of two equal sides, the one that faces away from the middle covers fewer wires.
        let left_cost = (self.part.middle().0 - self.picture.middle().0).signum();
        for neighbour in self.nodes.iter().chain([&self.part]) {
            consider(neighbour.right() + GAP, centred.y, 0.0);
            consider(neighbour.x - GAP - card.width, centred.y, left_cost);
        }
        consider(centred.x, self.part.bottom() + GAP, STACKING_COST);
        consider(centred.x, self.part.y - GAP - card.height, STACKING_COST);
        best.1
    }

    /// Returns the side of `card` that has the line to the part, and the line's length. Returns
    /// `None` if the card is not beside the part, or if the line would strike through a node.
    fn tail(&self, card: Area) -> Option<(&'static str, f64)> {
        let (side, start, end) = if card.x > self.part.x {
            ("left", self.part.right(), card.x)
        } else {
            ("right", card.right(), self.part.x)
        };
        let line = Area::new(start, self.part.middle().1, end - start, 1.0);
        let is_blocked = self.nodes.iter().any(|node| *node != self.part && node.overlaps(line));
        (start <= end && !is_blocked).then_some((side, line.width))
    }

    /// Moves `card` into the window, and off the logs that are below or to the right of the part.
    fn constrain(&self, card: Area) -> Area {
        let (right, bottom) = match self.logs {
            Some(logs) if logs.x > self.part.right() => (logs.x, self.window.bottom()),
            Some(logs) if logs.y > self.part.y => (self.window.right(), logs.y),
            _ => (self.window.right(), self.window.bottom()),
        };
        let x = card.x.min(right - GAP - card.width).max(GAP);
        let y = card.y.max(self.picture.y).min(bottom - GAP - card.height).max(GAP);
        Area { x, y, ..card }
    }

    fn cost(&self, card: Area) -> f64 {
        let covered =
            |areas: &[Area]| areas.iter().filter(|area| area.overlaps(card)).count() as f64;
        distance_to_area(self.part.middle(), card)
            + NODE_COST * covered(&self.nodes)
            + SIDE_PART_COST * covered(&self.side_parts)
            + HIDING_COST * (covered(self.logs.as_slice()) + covered(&[self.part]))
    }
}
