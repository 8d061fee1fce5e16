//! The map of workers, for clusters too large to show a detailed card per worker: a tile for each,
//! grouped by region.
//!
//! Up to `TILES_MAX` workers, a tile shows processor load and queue length; above that, only a heat
//! map colour. On a new frame, only the tiles that changed are repainted on the canvas. The map is
//! zoomed with buttons, a pinch or Ctrl and the wheel, and panned by scrolling. It is a single tab
//! stop, with arrow keys moving between tiles. Tile positions are published in
//! [`Tiles`](crate::state::tiles::Tiles) for the painter that draws messages above them.

use super::draw_batch::{self, DrawBatch};
use crate::browser::{self, ResizeWatcher};
use crate::state::{Command, Scene, SelectedItem};
use crate::widgets::colour::Colours;
use js_sys::Array;
use switchyard::ids::{NodeId, RegionId};
use switchyard::view::{Health, WorkerView};
use switchyard_picture::layout::heat_map::{LoadLevel, MapLayout};
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::theme::Theme;
use wasm_bindgen::JsValue;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement};
use yew::{Component, Context, Html, KeyboardEvent, NodeRef, PointerEvent, WheelEvent, html};

/// Maximum number of tiles with queue bars. Larger clusters are drawn as a plain heat map.
pub const TILES_MAX: usize = 500;
/// Maximum zoom factor, relative to the size at which the whole map fits.
const ZOOM_MAX: f64 = 8.0;
/// Queue length at which a tile's bar is full.
const FULL_QUEUE: usize = 6;
/// Zoom factor per button press.
const ZOOM_STEP: f64 = 1.5;
/// Zoom factor per wheel event.
const WHEEL_ZOOM_STEP: f64 = 1.15;

/// A message to the [`TileMap`] component.
pub enum Msg {
    /// The map's container was resized.
    Resized,
    /// The pointer moved to the given x and y on the canvas.
    PointerMoved(f64, f64),
    /// The map was scrolled.
    Scrolled,
    /// A touch began, moved or ended. Holds the pointer ID and its position, which is `None` at the
    /// end.
    Finger(i32, Option<(f64, f64)>),
    /// The pointer or the keyboard focus left the map.
    Leave,
    /// An arrow key was pressed. Holds the offset in columns and rows.
    MoveFocus(i64, i64),
    /// A zoom by the given factor, or `None` to fit the map to its container.
    Zoom(Option<f64>),
}

/// The inputs of the layout: the map's size and each worker's region.
#[derive(Default, PartialEq)]
struct LayoutKey {
    width: f64,
    height: f64,
    workers: Vec<(NodeId, RegionId)>,
}

/// The appearance of a tile.
#[derive(Clone, Copy, PartialEq)]
struct TileStyle {
    heat: LoadLevel,
    /// Queue length, capped at `FULL_QUEUE`.
    waiting: u8,
}

impl TileStyle {
    fn from_worker(worker: &WorkerView) -> Self {
        Self {
            heat: LoadLevel::from_worker(worker),
            waiting: worker.queue.length.min(FULL_QUEUE) as u8,
        }
    }
}

/// The worker map component.
pub struct TileMap {
    container: NodeRef,
    canvas: NodeRef,
    resize_watcher: Option<ResizeWatcher>,
    /// Width and height of the container, in pixels.
    available_size: (f64, f64),
    zoom: f64,
    /// Scroll offset from the last scroll event, cached because reading it forces a browser layout.
    scroll: (i32, i32),
    layout: MapLayout,
    /// The inputs from which `layout` was computed.
    layout_key: LayoutKey,
    colours: Option<(Theme, Lang, Colours)>,
    /// The style in which each tile was last painted.
    painted: Vec<TileStyle>,
    /// Whether the last paint outlined any tiles as differing from the compared branch (an
    /// alternative history of the run, shown beside it).
    has_outlines: bool,
    /// The rectangles that are waiting to be drawn together.
    batch: DrawBatch,
    /// The worker whose tile is hovered or has the keyboard focus.
    target: Option<NodeId>,
    /// The active touches.
    fingers: Vec<Finger>,
}

/// An active touch, with its position in the window.
struct Finger {
    id: i32,
    x: f64,
    y: f64,
}

impl Component for TileMap {
    type Message = Msg;
    /// The page's shared render state. `frame` is a snapshot of the run, and `frame.side` says
    /// whether that is the current or the compared branch.
    type Properties = Scene;

    fn create(_cx: &Context<Self>) -> Self {
        Self {
            container: NodeRef::default(),
            canvas: NodeRef::default(),
            resize_watcher: None,
            available_size: (0.0, 0.0),
            zoom: 1.0,
            scroll: (0, 0),
            layout: MapLayout::default(),
            layout_key: LayoutKey::default(),
            colours: None,
            painted: Vec::new(),
            has_outlines: false,
            batch: DrawBatch::default(),
            target: None,
            fingers: Vec::new(),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Resized => return self.measure(),
            Msg::Scrolled => {
                let container = self.container.cast::<Element>();
                self.scroll = container
                    .map_or((0, 0), |container| (container.scroll_left(), container.scroll_top()));
                self.publish_layout(cx);
                return false;
            }
            Msg::PointerMoved(x, y) => {
                let found = self.layout.worker_at(x, y);
                return std::mem::replace(&mut self.target, found) != found;
            }
            Msg::Finger(id, position) => return self.pinch(id, position),
            Msg::Leave => return self.target.take().is_some(),
            Msg::MoveFocus(columns, rows) => {
                let current = self.target.or(match cx.props().ui.selected {
                    SelectedItem::Worker(id) => Some(id),
                    _ => None,
                });
                self.target = self.layout.neighbour(current, columns, rows);
            }
            Msg::Zoom(factor) => {
                self.zoom = factor.map_or(1.0, |factor| (self.zoom * factor).clamp(1.0, ZOOM_MAX));
                return true;
            }
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        if old.frame.playing != cx.props().frame.playing {
            self.colours = None;
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let count = scene
            .frame
            .view
            .workers
            .iter()
            .filter(|worker| worker.health != Health::Removed)
            .count();
        let link = cx.link();
        let width = self.available_size.0 * self.zoom;
        let height = self.available_size.1 * self.zoom;
        let chosen = match scene.ui.selected {
            SelectedItem::Worker(id) => Some(id),
            _ => None,
        };
        let position =
            |event: &PointerEvent| (f64::from(event.offset_x()), f64::from(event.offset_y()));
        let target = self.target;
        let emit = scene.emit.clone();
        let onclick = move |_| {
            if let Some(id) = target {
                emit.emit(Command::Select(SelectedItem::Worker(id)));
            }
        };
        let finger = |down: bool| {
            link.callback(move |event: PointerEvent| {
                let at = (f64::from(event.client_x()), f64::from(event.client_y()));
                Msg::Finger(event.pointer_id(), down.then_some(at))
            })
        };
        let onpointermove = {
            let link = link.clone();
            move |event: PointerEvent| {
                if event.pointer_type() == "touch" {
                    let at = (f64::from(event.client_x()), f64::from(event.client_y()));
                    link.send_message(Msg::Finger(event.pointer_id(), Some(at)));
                } else {
                    let (x, y) = position(&event);
                    link.send_message(Msg::PointerMoved(x, y));
                }
            }
        };
        let onwheel = {
            let link = link.clone();
            move |event: WheelEvent| {
                // A trackpad pinch arrives as a wheel event with the control key set.
                if event.ctrl_key() {
                    event.prevent_default();
                    link.send_message(Msg::Zoom(Some(if event.delta_y() < 0.0 {
                        WHEEL_ZOOM_STEP
                    } else {
                        1.0 / WHEEL_ZOOM_STEP
                    })));
                }
            }
        };
        let button = |symbol: &'static str, factor: Option<f64>, text: Text, id: &'static str| {
            html! {
                <button class="plain boxed" data-testid={id} title={scene.translate(text)} aria-label={scene.translate(text)}
                    onclick={link.callback(move |_| Msg::Zoom(factor))}>{ symbol }</button>
            }
        };
        html! {
            <div class="map" data-site="grid" data-testid="field" data-count={count.to_string()}>
                <div class="map-frame" id={scene.frame.side.element_id("field")} ref={self.container.clone()} tabindex="0" role="application" data-testid="field-map"
                    data-aim={target.map(|id| id.0.to_string())} aria-label={scene.translate_with(Text::WorkerMapLabel, &[&count.to_string()])} aria-describedby={scene.frame.side.element_id("field-said")}
                    onscroll={link.callback(|_| Msg::Scrolled)} onkeydown={self.key_handler(cx)} onblur={link.callback(|_| Msg::Leave)} {onwheel}>
                    <canvas ref={self.canvas.clone()} aria-hidden="true" ~style={format!("width:{width}px;height:{height}px")}
                        {onpointermove} onpointerdown={finger(true)} onpointerup={finger(false)} onpointercancel={finger(false)}
                        onpointerleave={link.callback(|_| Msg::Leave)} {onclick} />
                    { self.tile_outline(chosen, "map-chosen") }
                    { self.tile_outline(target, "map-aim") }
                </div>
                <div class="map-foot">
                    <p id={scene.frame.side.element_id("field-said")} role="status" data-testid="field-said">{ self.status_text(scene, count) }</p>
                    { button("−", Some(1.0 / ZOOM_STEP), Text::ZoomOut, "field-smaller") }
                    { button("+", Some(ZOOM_STEP), Text::ZoomIn, "field-larger") }
                    { button("⤢", None, Text::ZoomToFit, "field-fit") }
                </div>
            </div>
        }
    }

    fn rendered(&mut self, cx: &Context<Self>, first: bool) {
        if first {
            self.resize_watcher = browser::watch_size(
                &cx.props().frame.side.element_id("field"),
                cx.link().callback(|()| Msg::Resized),
            );
            if self.measure() {
                return cx.link().send_message(Msg::Zoom(Some(1.0)));
            }
        }
        self.paint(cx);
    }
}

impl TileMap {
    /// Updates `available_size` from the container, and returns whether it changed.
    fn measure(&mut self) -> bool {
        let Some(container) = self.container.cast::<Element>() else { return false };
        let bounds = container.get_bounding_client_rect();
        let size =
            ((bounds.width() - 2.0).floor().max(0.0), (bounds.height() - 2.0).floor().max(0.0));
        std::mem::replace(&mut self.available_size, size) != size
    }

    /// Updates touch `id` and zooms by the change in distance between the first two touches.
    /// Returns whether that distance changed.
    fn pinch(&mut self, id: i32, position: Option<(f64, f64)>) -> bool {
        let distance = |fingers: &[Finger]| match fingers {
            [a, b, ..] => Some(((a.x - b.x).powi(2) + (a.y - b.y).powi(2)).sqrt().max(1.0)),
            _ => None,
        };
        let before = distance(&self.fingers);
        match (self.fingers.iter().position(|finger| finger.id == id), position) {
            (Some(index), Some((x, y))) => self.fingers[index] = Finger { id, x, y },
            (Some(index), None) => drop(self.fingers.remove(index)),
            (None, Some((x, y))) => self.fingers.push(Finger { id, x, y }),
            (None, None) => {}
        }
        let (Some(before), Some(after)) = (before, distance(&self.fingers)) else { return false };
        self.zoom = (self.zoom * after / before).clamp(1.0, ZOOM_MAX);
        before != after
    }

    fn key_handler(&self, cx: &Context<Self>) -> impl Fn(KeyboardEvent) + 'static {
        let link = cx.link().clone();
        let emit = cx.props().emit.clone();
        let target = self.target;
        move |event: KeyboardEvent| {
            match (event.key().as_str(), target) {
                ("ArrowLeft", _) => link.send_message(Msg::MoveFocus(-1, 0)),
                ("ArrowRight", _) => link.send_message(Msg::MoveFocus(1, 0)),
                ("ArrowUp", _) => link.send_message(Msg::MoveFocus(0, -1)),
                ("ArrowDown", _) => link.send_message(Msg::MoveFocus(0, 1)),
                ("Enter", Some(id)) => emit.emit(Command::Select(SelectedItem::Worker(id))),
                _ => return,
            }
            event.prevent_default();
        }
    }

    /// Describes the hovered or focused worker, or else summarises all workers.
    fn status_text(&self, scene: &Scene, count: usize) -> String {
        let view = &scene.frame.view;
        let describe = |worker: &WorkerView| {
            let health = if worker.health == Health::Crashed { Text::Crashed } else { Text::Up };
            let [running, waiting] =
                [worker.running.len(), worker.queue.length].map(|count| count.to_string());
            format!(
                "{} · {}",
                worker.name,
                scene.translate_with(
                    Text::WorkerTooltip,
                    &[scene.translate(health), &running, &waiting]
                )
            )
        };
        if let Some(worker) = self.target.and_then(|id| scene.frame.worker(id)) {
            return describe(worker);
        }
        let down = view.workers.iter().filter(|worker| worker.health == Health::Crashed).count();
        let busy = view.workers.iter().filter(|worker| !worker.running.is_empty()).count();
        scene.translate_with(
            Text::WorkerMapSummary,
            &[&count.to_string(), &busy.to_string(), &down.to_string()],
        )
    }

    fn paint(&mut self, cx: &Context<Self>) {
        let scene = cx.props();
        let view = &scene.frame.view;
        let shown: Vec<&WorkerView> =
            view.workers.iter().filter(|worker| worker.health != Health::Removed).collect();
        let width = self.available_size.0 * self.zoom;
        let height = self.available_size.1 * self.zoom;
        let workers = shown.iter().map(|worker| (worker.id, worker.region)).collect();
        let layout_key = LayoutKey { width, height, workers };
        let is_new_layout = self.layout_key != layout_key;
        if is_new_layout {
            let regions =
                shown.iter().map(|worker| (worker.id, worker.region, worker.region_name.as_str()));
            self.layout = MapLayout::new(regions, width, height);
            self.layout_key = layout_key;
        }
        self.publish_layout(cx);
        let Some(canvas) = self.canvas.cast::<HtmlCanvasElement>() else { return };
        let Some((context, was_cleared)) = draw_batch::prepare_context(&canvas, width, height)
        else {
            return;
        };
        let are_colours_current = self
            .colours
            .as_ref()
            .is_some_and(|(theme, lang, _)| (*theme, *lang) == (scene.ui.theme, scene.ui.lang));
        if !are_colours_current {
            self.colours = Some((scene.ui.theme, scene.ui.lang, Colours::read()));
        }
        let Some((_, _, colours)) = &self.colours else { return };
        let tile_styles: Vec<_> =
            shown.iter().map(|worker| TileStyle::from_worker(worker)).collect();
        let differing = &scene.frame.branch_differences.workers;
        // Outlines extend beyond their tiles, so drawing or removing them needs a full repaint.
        let has_outlines =
            std::mem::replace(&mut self.has_outlines, !differing.is_empty()) || self.has_outlines;
        let repaints_all = has_outlines
            || is_new_layout
            || was_cleared
            || !are_colours_current
            || self.painted.len() != tile_styles.len();
        if repaints_all {
            context.clear_rect(0.0, 0.0, width, height);
            self.paint_region_names(&context, colours);
        }
        let shows_queues = tile_styles.len() <= TILES_MAX;
        for (index, (style, tile)) in tile_styles.iter().zip(&self.layout.tiles).enumerate() {
            if !repaints_all && self.painted[index] == *style {
                continue;
            }
            let side = tile.side();
            let [x, y, side_px] = [tile.x, tile.y, side].map(|length| length as f32);
            if !repaints_all {
                self.batch.add(ERASE_STYLE, [x, y, side_px, side_px]);
            }
            self.batch.add(FIRST_HEAT_STYLE + style.heat as usize, [x, y, side_px, side_px]);
            if shows_queues && style.waiting > 0 {
                // A bar along the bottom shows the queue length.
                let bar_height = (side * 0.22).max(2.0);
                let bar_width = side * f64::from(style.waiting) / FULL_QUEUE as f64;
                self.batch.add(
                    QUEUE_BAR_STYLE,
                    [x, (tile.y + side - bar_height) as f32, bar_width as f32, bar_height as f32],
                );
            }
        }
        self.batch.draw_boxes(&context, &styles(colours));
        self.outline_differences(&context, colours, differing);
        self.painted = tile_styles;
    }

    fn paint_region_names(&self, context: &CanvasRenderingContext2d, colours: &Colours) {
        context.set_global_alpha(1.0);
        context.set_fill_style_str(&colours.muted_text);
        context.set_font(&format!("11px {}", colours.font_family));
        for (name, x, y) in &self.layout.region_labels {
            // If drawing a name fails, the grouping of tiles still shows the region.
            let _ = context.fill_text(name, *x, *y);
        }
    }

    /// Outlines the tiles of `workers`, whose state differs in the compared branch.
    fn outline_differences(
        &self,
        context: &CanvasRenderingContext2d,
        colours: &Colours,
        workers: &[NodeId],
    ) {
        if workers.is_empty() {
            return;
        }
        context.begin_path();
        for tile in workers.iter().filter_map(|id| self.layout.tile(*id)) {
            context.rect(tile.x - 0.5, tile.y - 0.5, tile.side() + 1.0, tile.side() + 1.0);
        }
        context.set_global_alpha(1.0);
        context.set_stroke_style_str(&colours.text);
        context.set_line_width(1.5);
        context.stroke();
    }

    /// Publishes the tile positions for the message painter.
    fn publish_layout(&self, cx: &Context<Self>) {
        let scene = cx.props();
        let centres = self.layout.tiles.iter().map(|tile| {
            let half = tile.side() / 2.0;
            (tile.id, [(tile.x + half) as f32, (tile.y + half) as f32])
        });
        scene.tiles.set_layout(scene.frame.side, centres, self.available_size, self.scroll);
    }

    /// Renders an outline around a worker's tile.
    fn tile_outline(&self, id: Option<NodeId>, class: &'static str) -> Html {
        let Some(tile) = id.and_then(|id| self.layout.tile(id)) else { return html! {} };
        let side = tile.side() + 2.0;
        let style = format!(
            "left:{}px;top:{}px;width:{side}px;height:{side}px",
            tile.x - 1.0,
            tile.y - 1.0
        );
        html! { <span class={class} ~style={style}></span> }
    }
}

/// Index in `styles` of the style that erases a tile.
const ERASE_STYLE: usize = 0;
/// Index in `styles` of the first heat level.
const FIRST_HEAT_STYLE: usize = 1;
/// Index in `styles` of the queue bar.
const QUEUE_BAR_STYLE: usize = FIRST_HEAT_STYLE + LoadLevel::ALL.len();

/// Returns the rectangle styles as the colour and opacity pairs that `static/scripts/painter.js`
/// expects.
fn styles(colours: &Colours) -> Array {
    let erase = [("", 1.0)].into_iter();
    let all = erase
        .chain(LoadLevel::ALL.iter().map(|heat| heat_style(*heat, colours)))
        .chain([(colours.text.as_str(), 0.75)]);
    all.map(|(colour, opacity)| Array::of2(&JsValue::from_str(colour), &JsValue::from_f64(opacity)))
        .collect()
}

/// Renders the legend entries for the heat levels.
pub fn legend(scene: &Scene) -> Html {
    let shades = [
        (LoadLevel::Idle, Text::Idle),
        (LoadLevel::Busy, Text::WorkerBusy),
        (LoadLevel::Warm, Text::WorkerSomeWaiting),
        (LoadLevel::Hot, Text::WorkerManyWaiting),
    ];
    let item = |(heat, text): (LoadLevel, Text)| {
        let class = format!("heat {}", heat.css_class());
        html! { <li><span {class}></span>{ scene.translate(text) }</li> }
    };
    html! { <>{ for shades.into_iter().map(item) }</> }
}

/// Returns the colour and opacity of a heat level.
fn heat_style(heat: LoadLevel, colours: &Colours) -> (&str, f64) {
    match heat {
        LoadLevel::Down => (&colours.bad, 0.85),
        LoadLevel::Idle => (&colours.muted_text, 0.18),
        LoadLevel::Busy => (&colours.accent, 0.42),
        LoadLevel::Warm => (colours.task_class(1), 0.75),
        LoadLevel::Hot => (colours.task_class(1), 1.0),
    }
}
