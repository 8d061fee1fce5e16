//! Imperative painting of the elements of the stage (the picture of the cluster) that move on every
//! animation frame.
//!
//! Messages, task progress, the clock and the playheads are written directly to the DOM, and only
//! when they change. Yew owns all other attributes and never touches these. Over a tile map of many
//! workers, messages are drawn by a `MessageCanvas` instead. The data is read from the `World`,
//! because building a full view would cost much more. A paused page is not painted.

use super::dot::{Dot, set_attribute};
use super::message_canvas::MessageCanvas;
use super::style::MessageStyle;
use crate::browser;
use crate::state::tiles::Tiles;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use switchyard::clock::Time;
use switchyard::ids::{NodeId, ReplicaId, TaskId};
use switchyard::order::CollectOrdered as _;
use switchyard::trace::Site;
use switchyard::view::MessageView;
use switchyard::world::World;
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::geometry::{self, Point, Rect, Track};
use switchyard_picture::layout::tracks::StageLayout;
use switchyard_picture::numbers;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};

/// Number of distinct steps of a progress bar.
const STEPS: f64 = 500.0;
/// Number of distinct steps of bars and arcs if the user prefers reduced motion.
const REDUCED_MOTION_STEPS: u32 = 8;

/// Maximum number of messages drawn as individual SVG elements.
const DOTS_MAX: usize = 256;

/// A running task's bar.
struct ProgressBar {
    node: NodeId,
    task: TaskId,
    bar: HtmlElement,
    /// The displayed progress out of [`STEPS`], or `None` if unknown.
    done: Option<u32>,
}

/// The arc of a control node's election timer.
struct TimerArc {
    node: ReplicaId,
    circle: Element,
    /// The displayed remaining time, in thousandths of the full circle.
    remaining: Option<u32>,
}

/// Returns the start and end points of a message sent to or from a worker on the tile map.
fn map_endpoints(
    layout: &StageLayout,
    side: StageSide,
    message: &MessageView,
    viewport: Rect,
    tiles: &Tiles,
) -> Option<[Point; 2]> {
    let (node, other, is_to_worker) = match (message.from, message.to) {
        (other, Site::Worker(node)) => (node, other, true),
        (Site::Worker(node), other) => (node, other, false),
        _ => return None,
    };
    let tile = tiles.centre(side, node, viewport)?;
    let other_end =
        layout.rects.get(&other).copied().unwrap_or(layout.control_plane).disc_border_point(tile);
    Some(if is_to_worker { [other_end, tile] } else { [tile, other_end] })
}

/// The painter of the animated elements of one stage.
pub struct Painter {
    /// The side on which this stage is, since two are shown when runs are compared.
    side: StageSide,
    bars: Vec<ProgressBar>,
    dots: Vec<Dot>,
    arcs: Vec<TimerArc>,
    layout: StageLayout,
    /// Cached message paths, keyed by sender and receiver.
    tracks: BTreeMap<(Site, Site), Track>,
    /// The canvas for messages, if the workers are drawn as a tile map.
    message_canvas: Option<MessageCanvas>,
    reduced_motion: bool,
}

impl Painter {
    /// Creates a painter for the stage on `side`.
    pub fn new(side: StageSide) -> Self {
        Self {
            side,
            bars: Vec::new(),
            dots: Vec::new(),
            arcs: Vec::new(),
            layout: StageLayout::default(),
            tracks: BTreeMap::new(),
            message_canvas: None,
            reduced_motion: false,
        }
    }

    /// Finds the progress bars and timer arcs in the DOM after Yew has rendered.
    pub fn collect_elements(&mut self, document: &Document) {
        let previous_bars = std::mem::take(&mut self.bars);
        self.arcs.clear();
        let Some(stage_element) = self.element(document, "yard") else { return };
        self.collect_arcs(&stage_element);
        let Ok(matches) = stage_element.query_selector_all("[data-run]") else { return };
        for index in 0..matches.length() {
            let Some(bar) = matches.get(index).and_then(|node| node.dyn_into::<HtmlElement>().ok())
            else {
                continue;
            };
            let Some(attribute) = bar.get_attribute("data-run") else { continue };
            let Some((node, task)) = attribute.split_once(':') else { continue };
            if let (Ok(node), Ok(task)) = (node.parse(), task.parse()) {
                let node = NodeId(node);
                let task = TaskId(task);
                let is_same_bar = |progress_bar: &&ProgressBar| {
                    progress_bar.node == node
                        && progress_bar.task == task
                        && progress_bar.bar.is_same_node(Some(&bar))
                };
                let done = previous_bars
                    .iter()
                    .find(is_same_bar)
                    .and_then(|progress_bar| progress_bar.done);
                self.bars.push(ProgressBar { node, task, bar, done });
            }
        }
    }

    /// Returns the element called `name` on this painter's stage.
    fn element(&self, document: &Document, name: &str) -> Option<Element> {
        document.get_element_by_id(&self.side.element_id(name))
    }

    fn collect_arcs(&mut self, stage_element: &Element) {
        let Ok(matches) = stage_element.query_selector_all("[data-timer]") else { return };
        for index in 0..matches.length() {
            let Some(circle) = matches.get(index).and_then(|node| node.dyn_into::<Element>().ok())
            else {
                continue;
            };
            if let Some(node) =
                circle.get_attribute("data-timer").and_then(|number| number.parse().ok())
            {
                self.arcs.push(TimerArc { node: ReplicaId(node), circle, remaining: None });
            }
        }
    }

    /// Measures element positions and draws the message tracks. Call this whenever the layout may
    /// have changed.
    pub fn measure(&mut self, document: &Document) {
        self.reduced_motion = browser::prefers_reduced_motion();
        self.tracks.clear();
        self.message_canvas = None;
        self.layout = StageLayout::default();
        let Some(stage_element) = self.element(document, "yard") else { return };
        let Some((gateway, control_plane)) =
            rect(&stage_element, "gateway").zip(rect(&stage_element, "hub"))
        else {
            return;
        };
        let is_gateway_shown = gateway.width > 0.0;
        // `collect` would add a sort and the bulk builder of `BTreeMap` to the wasm binary.
        let mut rects: BTreeMap<_, _> = sites(&stage_element).into_iter().collect_ordered();
        let mut clients = rects
            .iter()
            .filter(|(site, _)| matches!(site, Site::Client(_)))
            .map(|(_, bounds)| bounds.x);
        let first = clients.next();
        let clients_in_column = clients.all(|x| first.is_some_and(|first| (x - first).abs() < 1.0));
        if is_gateway_shown {
            rects.insert(Site::Gateway, gateway);
        }
        self.layout = StageLayout {
            rects,
            control_plane,
            worker_grid: rect(&stage_element, "grid").unwrap_or_default(),
            clients_in_column,
        };
        if let Some(path) = self.element(document, "rails") {
            set_attribute(&path, "d", &self.layout.static_tracks_path());
        }
        if let Some(path) = self.element(document, "edge") {
            // If there are too many workers for a track each, draw one edge whose width reflects
            // the traffic.
            let has_worker_cards =
                self.layout.rects.keys().any(|site| matches!(site, Site::Worker(_)));
            let edge = (!has_worker_cards && self.layout.worker_grid.width > 0.0).then(|| {
                geometry::straight_track(control_plane, self.layout.worker_grid).svg_path()
            });
            set_attribute(&path, "d", &edge.unwrap_or_default());
        }
        self.message_canvas =
            stage_element.query_selector(".map-frame").ok().flatten().and_then(|map| {
                MessageCanvas::new(&stage_element, relative_rect(&stage_element, &map))
            });
        self.dots.iter_mut().for_each(Dot::clear_position);
    }

    /// Updates the progress bars, timers and messages that changed since the last frame.
    pub fn paint_stage(&mut self, document: &Document, world: &World, tiles: &Tiles) {
        self.paint_progress(world);
        self.paint_timers(world);
        self.paint_messages(document, world, tiles);
    }

    /// Updates the stage, the clock and the playhead.
    pub fn paint(&mut self, document: &Document, world: &World, timeline_end: Time, tiles: &Tiles) {
        let now = world.now();
        self.paint_stage(document, world, tiles);
        let fraction = now.0 as f64 / timeline_end.0.max(1) as f64;
        move_marker(document.get_element_by_id("playhead"), fraction);
        if let Some(clock) = document.get_element_by_id("clock") {
            let text = numbers::format_time(now);
            if clock.text_content().as_deref() != Some(&text) {
                clock.set_text_content(Some(&text));
            }
        }
    }

    fn paint_progress(&mut self, world: &World) {
        for progress_bar in &mut self.bars {
            let done = world.task_progress(progress_bar.node, progress_bar.task).unwrap_or(1.0);
            let done =
                quantise((done.clamp(0.0, 1.0) * STEPS) as u32, STEPS as u32, self.reduced_motion);
            if progress_bar.done != Some(done) {
                progress_bar.done = Some(done);
                let transform =
                    format!("scaleX({})", numbers::format_decimal(f64::from(done) / STEPS, 3));
                // If the browser rejects the property, the style sheet's value applies.
                let _ = progress_bar.bar.style().set_property("transform", &transform);
            }
        }
    }

    /// Writes how much is left of each election timer.
    fn paint_timers(&mut self, world: &World) {
        for arc in &mut self.arcs {
            let Some(timer) = world.election_timer(arc.node) else { continue };
            let timeout = timer.due.since(timer.set).0.max(1);
            let remaining = (timer.due.since(world.now()).0 * 1_000 / timeout).min(1_000) as u32;
            let remaining = quantise(remaining, 1_000, self.reduced_motion);
            if arc.remaining != Some(remaining) {
                arc.remaining = Some(remaining);
                set_attribute(&arc.circle, "stroke-dasharray", &format!("{remaining} 1000"));
            }
        }
    }

    fn paint_messages(&mut self, document: &Document, world: &World, tiles: &Tiles) {
        let Some(layer) = self.element(document, "marks") else { return };
        if self.dots.first().is_some_and(|dot| !dot.is_in_document()) {
            self.dots.clear();
        }
        let now = world.now();
        let mut used = 0;
        let mut message_canvas = self.message_canvas.take();
        for message in world.messages() {
            let fraction = self.progress(&message, now);
            if let Some(message_canvas) = &mut message_canvas {
                if let Some(ends) =
                    map_endpoints(&self.layout, self.side, &message, message_canvas.viewport, tiles)
                {
                    message_canvas.add(MessageStyle::from_message(&message, world), ends, fraction);
                    continue;
                }
                // Messages between control nodes stay SVG dots: they are few, and replies carry a
                // plus or minus.
                let is_between_replicas =
                    matches!((message.from, message.to), (Site::Control(_), Site::Control(_)));
                if let Some(point) =
                    self.position(&message, fraction).filter(|_| !is_between_replicas)
                {
                    message_canvas.add(
                        MessageStyle::from_message(&message, world),
                        [point; 2],
                        0.0,
                    );
                    continue;
                }
            }
            let Some(point) = self.position(&message, fraction).filter(|_| used < DOTS_MAX) else {
                continue;
            };
            if used == self.dots.len() {
                let Some(dot) = Dot::new(document, &layer) else { return };
                self.dots.push(dot);
            }
            let dot = &mut self.dots[used];
            dot.set_style(MessageStyle::from_message(&message, world));
            dot.set_sign(document, &layer, message.granted);
            dot.move_to(point);
            used += 1;
        }
        self.message_canvas = message_canvas;
        if let Some(message_canvas) = &mut self.message_canvas {
            message_canvas.draw();
        }
        for dot in &mut self.dots[used..] {
            dot.hide(document, &layer);
        }
    }

    /// Returns the fraction of its track that `message` has travelled. Under reduced motion, each
    /// message stays at a slightly different fixed position while in flight.
    fn progress(&self, message: &MessageView, now: Time) -> f64 {
        if self.reduced_motion {
            resting_progress(message.id.0)
        } else {
            now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64
        }
    }

    fn position(&mut self, message: &MessageView, fraction: f64) -> Option<Point> {
        let track = match self.tracks.entry((message.from, message.to)) {
            Entry::Occupied(entry) => entry.into_mut(),
            Entry::Vacant(entry) => entry.insert(self.layout.track(message.from, message.to)?),
        };
        Some(track.point_at(fraction))
    }
}

/// Returns a fixed fraction near the middle of the track, scattered by message ID so that messages
/// rarely overlap.
fn resting_progress(message: u64) -> f64 {
    // The Fibonacci ratio 377/610 approximates the golden section, which spreads consecutive IDs
    // evenly.
    0.3 + 0.4 * (message * 377 % 610) as f64 / 610.0
}

/// Rounds `value`, which is at most `max`, down to a coarse step if `reduced_motion` is set.
fn quantise(value: u32, max: u32, reduced_motion: bool) -> u32 {
    let step = max.div_ceil(REDUCED_MOTION_STEPS);
    if reduced_motion { value / step * step } else { value }
}

/// Moves `marker` to `fraction` of its container's width.
fn move_marker(marker: Option<Element>, fraction: f64) {
    let Some(marker) = marker.and_then(|marker| marker.dyn_into::<HtmlElement>().ok()) else {
        return;
    };
    let left = format!("{}%", numbers::format_decimal(fraction.clamp(0.0, 1.0) * 100.0, 3));
    if marker.get_attribute("data-at").as_deref() != Some(&left) {
        // Browsers normalise percentages, so keep the written value in `data-at` for comparison.
        set_attribute(&marker, "data-at", &left);
        let _ = marker.style().set_property("left", &left);
    }
}

/// Returns the bounds of every client, worker and control node on the stage.
fn sites(stage_element: &Element) -> Vec<(Site, Rect)> {
    let Ok(matches) = stage_element.query_selector_all("[data-site]") else { return Vec::new() };
    let elements =
        (0..matches.length()).filter_map(|index| matches.get(index)?.dyn_into::<Element>().ok());
    elements
        .filter_map(|element| {
            let name = element.get_attribute("data-site")?;
            let (kind, number) = name.split_once('-')?;
            let site = match kind {
                "client" => Site::Client(switchyard::ids::ClassId(number.parse().ok()?)),
                "worker" => Site::Worker(NodeId(number.parse().ok()?)),
                "control" => Site::Control(ReplicaId(number.parse().ok()?)),
                _ => return None,
            };
            Some((site, relative_rect(stage_element, &element)))
        })
        .collect()
}

fn rect(stage_element: &Element, site: &str) -> Option<Rect> {
    let element = stage_element.query_selector(&format!("[data-site='{site}']")).ok()??;
    Some(relative_rect(stage_element, &element))
}

fn relative_rect(stage_element: &Element, element: &Element) -> Rect {
    let outer = stage_element.get_bounding_client_rect();
    let inner = element.get_bounding_client_rect();
    let scroll_x = f64::from(stage_element.scroll_left());
    let scroll_y = f64::from(stage_element.scroll_top());
    Rect {
        x: inner.x() - outer.x() + scroll_x,
        y: inner.y() - outer.y() + scroll_y,
        width: inner.width(),
        height: inner.height(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reduced_motion_fixes_message_positions_and_quantises_bars() {
        let positions: Vec<_> = (0..40).map(resting_progress).collect();
        assert!(positions.iter().all(|position| (0.3..0.7).contains(position)));
        assert!(
            (1..40).all(|next| (positions[next] - positions[next - 1]).abs() > 0.05),
            "{positions:?}"
        );
        let mut states: Vec<_> = (0..=500).map(|value| quantise(value, 500, true)).collect();
        states.dedup();
        assert_eq!(states.len(), REDUCED_MOTION_STEPS as usize, "{states:?}");
        assert_eq!(states[0], 0, "{states:?}");
        assert_eq!(quantise(123, 500, false), 123);
    }
}
