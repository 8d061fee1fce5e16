//! The imperative layer: the marks that move with every frame.
//!
//! Messages on their tracks, the progress of running tasks, the clock and the playheads are written straight into the DOM,
//! and only where something changed. Yew owns all other attributes and never touches these. Over a map of many workers
//! messages are a [`MessageSwarm`] instead. What moves is asked of the world, not of a view: a view tells much more and costs as
//! much. A paused page is not painted.

use super::dot::{Dot, write};
use super::style::MessageStyle;
use super::swarm::MessageSwarm;
use crate::browser;
use crate::state::tiles::Tiles;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use switchyard::clock::Time;
use switchyard::ids::{NodeId, ReplicaId, TaskId};
use switchyard::order::Gather as _;
use switchyard::trace::Site;
use switchyard::view::MessageView;
use switchyard::world::World;
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::geometry::{self, Point, Rect, Track};
use switchyard_picture::layout::tracks::StageLayout;
use switchyard_picture::numbers;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};

/// Steps of progress that can be told apart on a bar.
const STEPS: f64 = 500.0;
/// Where motion is unwelcome, bars and arcs show as many states.
const REDUCED_MOTION_STEPS: u32 = 8;

/// The most messages that are elements of their own.
const DOTS_MAX: usize = 256;

/// A running task's bar.
struct ProgressBar {
    node: NodeId,
    task: TaskId,
    bar: HtmlElement,
    /// What it shows, in steps of [`STEPS`]; `None` when that is not known.
    done: Option<u32>,
}

/// The arc of a control node's election timer.
struct TimerArc {
    node: ReplicaId,
    circle: Element,
    /// What it shows, in thousandths of the whole circle.
    remaining: Option<u32>,
}

/// Where a message begins and ends that leaves a worker on the map or goes to one.
fn map_endpoints(
    layout: &StageLayout,
    side: StageSide,
    message: &MessageView,
    frame: Rect,
    tiles: &Tiles,
) -> Option<[Point; 2]> {
    let (node, other, outward) = match (message.from, message.to) {
        (other, Site::Worker(node)) => (node, other, true),
        (Site::Worker(node), other) => (node, other, false),
        _ => return None,
    };
    let tile = tiles.centre(side, node, frame)?;
    let post = layout.rects.get(&other).copied().unwrap_or(layout.hub).disc_border(tile);
    Some(if outward { [post, tile] } else { [tile, post] })
}

/// Paints what moves on one stage.
pub struct Painter {
    side: StageSide,
    bars: Vec<ProgressBar>,
    dots: Vec<Dot>,
    arcs: Vec<TimerArc>,
    plan: StageLayout,
    /// Tracks that messages have taken, from one place to another.
    tracks: BTreeMap<(Site, Site), Track>,
    swarm: Option<MessageSwarm>,
    reduced_motion: bool,
}

impl Painter {
    /// Paints the stage of this side.
    pub fn new(side: StageSide) -> Self {
        Self {
            side,
            bars: Vec::new(),
            dots: Vec::new(),
            arcs: Vec::new(),
            plan: StageLayout::default(),
            tracks: BTreeMap::new(),
            swarm: None,
            reduced_motion: false,
        }
    }

    /// Finds the bars and arcs that Yew has drawn since.
    pub fn collect_elements(&mut self, document: &Document) {
        let known = std::mem::take(&mut self.bars);
        self.arcs.clear();
        let Some(scene_view) = self.element(document, "yard") else { return };
        self.collect_arcs(&scene_view);
        let Ok(found) = scene_view.query_selector_all("[data-run]") else { return };
        for place in 0..found.length() {
            let Some(bar) = found.get(place).and_then(|node| node.dyn_into::<HtmlElement>().ok()) else { continue };
            let Some(mark) = bar.get_attribute("data-run") else { continue };
            let Some((node, task)) = mark.split_once(':') else { continue };
            if let (Ok(node), Ok(task)) = (node.parse(), task.parse()) {
                let node = NodeId(node);
                let task = TaskId(task);
                let same =
                    |run: &&ProgressBar| run.node == node && run.task == task && run.bar.is_same_node(Some(&bar));
                let done = known.iter().find(same).and_then(|run| run.done);
                self.bars.push(ProgressBar { node, task, bar, done });
            }
        }
    }

    /// The stage's own element of this name.
    fn element(&self, document: &Document, name: &str) -> Option<Element> {
        document.get_element_by_id(&self.side.id(name))
    }

    fn collect_arcs(&mut self, scene_view: &Element) {
        let Ok(found) = scene_view.query_selector_all("[data-timer]") else { return };
        for place in 0..found.length() {
            let Some(circle) = found.get(place).and_then(|node| node.dyn_into::<Element>().ok()) else { continue };
            if let Some(node) = circle.get_attribute("data-timer").and_then(|number| number.parse().ok()) {
                self.arcs.push(TimerArc { node: ReplicaId(node), circle, remaining: None });
            }
        }
    }

    /// Measures where things stand, and lays the tracks. To be called when the layout may have changed.
    pub fn measure(&mut self, document: &Document) {
        self.reduced_motion = browser::prefers_reduced_motion();
        self.tracks.clear();
        self.swarm = None;
        self.plan = StageLayout::default();
        let Some(scene_view) = self.element(document, "yard") else { return };
        let Some((gateway, hub)) = rect(&scene_view, "gateway").zip(rect(&scene_view, "hub")) else { return };
        let shown = gateway.width > 0.0;
        // `collect` would bring a sort and a second way to build a tree into the page.
        let mut rects: BTreeMap<_, _> = sites(&scene_view).into_iter().gather();
        let mut clients = rects.iter().filter(|(site, _)| matches!(site, Site::Client(_))).map(|(_, place)| place.x);
        let first = clients.next();
        let clients_in_column = clients.all(|x| first.is_some_and(|first| (x - first).abs() < 1.0));
        if shown {
            rects.insert(Site::Gateway, gateway);
        }
        self.plan = StageLayout { rects, hub, grid: rect(&scene_view, "grid").unwrap_or_default(), clients_in_column };
        if let Some(path) = self.element(document, "rails") {
            write(&path, "d", &self.plan.rails());
        }
        if let Some(path) = self.element(document, "edge") {
            // Too many workers for a track each: one edge, as heavy as what goes over it.
            let each = self.plan.rects.keys().any(|site| matches!(site, Site::Worker(_)));
            let edge = (!each && self.plan.grid.width > 0.0).then(|| geometry::straight(hub, self.plan.grid).path());
            write(&path, "d", &edge.unwrap_or_default());
        }
        self.swarm = scene_view
            .query_selector(".map-frame")
            .ok()
            .flatten()
            .and_then(|map| MessageSwarm::over(&scene_view, relative_rect(&scene_view, &map)));
        self.dots.iter_mut().for_each(Dot::clear_position);
    }

    /// Writes what differs from what stands on the stage.
    pub fn paint_stage(&mut self, document: &Document, world: &World, tiles: &Tiles) {
        self.paint_progress(world);
        self.paint_timers(world);
        self.paint_messages(document, world, tiles);
    }

    /// The same, and the clock and the playhead.
    pub fn paint(&mut self, document: &Document, world: &World, reach: Time, tiles: &Tiles) {
        let now = world.now();
        self.paint_stage(document, world, tiles);
        let share = now.0 as f64 / reach.0.max(1) as f64;
        slide(document.get_element_by_id("playhead"), share);
        if let Some(clock) = document.get_element_by_id("clock") {
            let text = numbers::format_time(now);
            if clock.text_content().as_deref() != Some(&text) {
                clock.set_text_content(Some(&text));
            }
        }
    }

    fn paint_progress(&mut self, world: &World) {
        for run in &mut self.bars {
            let done = world.done(run.node, run.task).unwrap_or(1.0);
            let done = quantise((done.clamp(0.0, 1.0) * STEPS) as u32, STEPS as u32, self.reduced_motion);
            if run.done != Some(done) {
                run.done = Some(done);
                let transform = format!("scaleX({})", numbers::format_decimal(f64::from(done) / STEPS, 3));
                // A style that the browser does not take is drawn as the sheet has it.
                let _ = run.bar.style().set_property("transform", &transform);
            }
        }
    }

    /// Writes how much is left of each election timer.
    fn paint_timers(&mut self, world: &World) {
        for arc in &mut self.arcs {
            let Some(timer) = world.election_timer(arc.node) else { continue };
            let whole = timer.due.since(timer.set).0.max(1);
            let left = (timer.due.since(world.now()).0 * 1_000 / whole).min(1_000) as u32;
            let left = quantise(left, 1_000, self.reduced_motion);
            if arc.remaining != Some(left) {
                arc.remaining = Some(left);
                write(&arc.circle, "stroke-dasharray", &format!("{left} 1000"));
            }
        }
    }

    fn paint_messages(&mut self, document: &Document, world: &World, tiles: &Tiles) {
        let Some(layer) = self.element(document, "marks") else { return };
        if self.dots.first().is_some_and(|dot| !dot.is_drawn()) {
            self.dots.clear();
        }
        let now = world.now();
        let mut used = 0;
        let mut swarm = self.swarm.take();
        for message in world.messages() {
            let share = self.progress(&message, now);
            if let Some(swarm) = &mut swarm {
                if let Some(ends) = map_endpoints(&self.plan, self.side, &message, swarm.viewport, tiles) {
                    swarm.add(MessageStyle::of(&message, world), ends, share);
                    continue;
                }
                // Control nodes are few, and their answers have signs.
                let votes = matches!((message.from, message.to), (Site::Control(_), Site::Control(_)));
                if let Some(point) = self.position(&message, share).filter(|_| !votes) {
                    swarm.add(MessageStyle::of(&message, world), [point; 2], 0.0);
                    continue;
                }
            }
            let Some(point) = self.position(&message, share).filter(|_| used < DOTS_MAX) else { continue };
            if used == self.dots.len() {
                let Some(dot) = Dot::new(document, &layer) else { return };
                self.dots.push(dot);
            }
            let dot = &mut self.dots[used];
            dot.set_style(MessageStyle::of(&message, world));
            dot.set_label(document, &layer, message.granted);
            dot.move_to(point);
            used += 1;
        }
        self.swarm = swarm;
        if let Some(swarm) = &mut self.swarm {
            swarm.draw();
        }
        for dot in &mut self.dots[used..] {
            dot.hide(document, &layer);
        }
    }

    /// How far a message is. Where motion is unwelcome, it stands on its track as long as it is on its way, each a little
    /// aside from the others.
    fn progress(&self, message: &MessageView, now: Time) -> f64 {
        if self.reduced_motion {
            resting_progress(message.id.0)
        } else {
            now.since(message.sent).0 as f64 / message.due.since(message.sent).0.max(1) as f64
        }
    }

    fn position(&mut self, message: &MessageView, share: f64) -> Option<Point> {
        let track = match self.tracks.entry((message.from, message.to)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(self.plan.track(message.from, message.to)?),
        };
        Some(track.at(share))
    }
}

/// The place of a message that does not move, as a share of its track: in the middle, and seldom on top of another.
fn resting_progress(message: u64) -> f64 {
    0.3 + 0.4 * (message * 377 % 610) as f64 / 610.0
}

/// A figure out of `most`, in few states where motion is unwelcome.
fn quantise(value: u32, most: u32, still: bool) -> u32 {
    let state = most.div_ceil(REDUCED_MOTION_STEPS);
    if still { value / state * state } else { value }
}

/// Moves a marker to a share of the box it stands in.
fn slide(marker: Option<Element>, share: f64) {
    let Some(marker) = marker.and_then(|marker| marker.dyn_into::<HtmlElement>().ok()) else { return };
    let left = format!("{}%", numbers::format_decimal(share.clamp(0.0, 1.0) * 100.0, 3));
    if marker.get_attribute("data-at").as_deref() != Some(&left) {
        // A browser writes percentages its own way, so what was written is remembered beside it.
        write(&marker, "data-at", &left);
        let _ = marker.style().set_property("left", &left);
    }
}

/// Every client and worker on the stage, and where it stands.
fn sites(scene_view: &Element) -> Vec<(Site, Rect)> {
    let Ok(found) = scene_view.query_selector_all("[data-site]") else { return Vec::new() };
    let elements = (0..found.length()).filter_map(|place| found.get(place)?.dyn_into::<Element>().ok());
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
            Some((site, relative_rect(scene_view, &element)))
        })
        .collect()
}

fn rect(scene_view: &Element, site: &str) -> Option<Rect> {
    let element = scene_view.query_selector(&format!("[data-site='{site}']")).ok()??;
    Some(relative_rect(scene_view, &element))
}

fn relative_rect(scene_view: &Element, element: &Element) -> Rect {
    let outer = scene_view.get_bounding_client_rect();
    let inner = element.get_bounding_client_rect();
    let right = f64::from(scene_view.scroll_left());
    let down = f64::from(scene_view.scroll_top());
    Rect {
        x: inner.x() - outer.x() + right,
        y: inner.y() - outer.y() + down,
        width: inner.width(),
        height: inner.height(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn where_motion_is_unwelcome_marks_stand_and_bars_have_few_states() {
        let places: Vec<_> = (0..40).map(resting_progress).collect();
        assert!(places.iter().all(|place| (0.3..0.7).contains(place)));
        assert!((1..40).all(|next| (places[next] - places[next - 1]).abs() > 0.05), "{places:?}");
        let mut states: Vec<_> = (0..=500).map(|value| quantise(value, 500, true)).collect();
        states.dedup();
        assert_eq!(states.len(), REDUCED_MOTION_STEPS as usize, "{states:?}");
        assert_eq!(states[0], 0, "{states:?}");
        assert_eq!(quantise(123, 500, false), 123);
    }
}
