//! Draws thousands of messages as small discs on a canvas over the worker map (the heat map of a
//! large cluster), with one call per animation frame.

use super::draw_batch::{self, DrawBatch};
use super::style::MessageStyle;
use crate::widgets::colour::Colours;
use js_sys::Array;
use switchyard_picture::layout::geometry::{Point, Rect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement};

/// Stroke width of hollow discs, in pixels.
const STROKE_WIDTH: f64 = 1.2;

/// The message canvas and the discs queued for the next frame.
pub(super) struct MessageCanvas {
    /// The visible area of the worker map.
    pub viewport: Rect,
    context: CanvasRenderingContext2d,
    /// The `[radius, colour, filled, opacity]` of each `MessageStyle`.
    styles: Array,
    batch: DrawBatch,
    /// Whether the canvas is blank.
    empty: bool,
}

impl MessageCanvas {
    /// Sets up the canvas to cover all of `scene_view`. Returns `None` if the map is not visible.
    pub(super) fn new(scene_view: &Element, viewport: Rect) -> Option<Self> {
        if viewport.width <= 0.0 {
            return None;
        }
        let canvas: HtmlCanvasElement =
            scene_view.query_selector(".swarm").ok()??.dyn_into().ok()?;
        // The canvas must cover the scrollable area. Shrink it first, so that it does not enlarge
        // that area itself.
        let set_size = |width: i32, height: i32| {
            let style = canvas.style();
            let width = style.set_property("width", &format!("{width}px"));
            width.and(style.set_property("height", &format!("{height}px"))).ok()
        };
        set_size(0, 0)?;
        let width = scene_view.scroll_width();
        let height = scene_view.scroll_height();
        set_size(width, height)?;
        let (context, _) =
            draw_batch::prepare_context(&canvas, f64::from(width), f64::from(height))?;
        context.set_line_width(STROKE_WIDTH);
        let colours = Colours::read();
        let to_js = |style: MessageStyle| {
            let (radius, colour, filled, opacity) = style.canvas_style(&colours);
            let [radius, opacity] = [radius, opacity].map(JsValue::from_f64);
            Array::of4(&radius, &JsValue::from_str(colour), &JsValue::from_bool(filled), &opacity)
        };
        Some(Self {
            viewport,
            context,
            styles: MessageStyle::all().map(to_js).collect(),
            batch: DrawBatch::default(),
            empty: false,
        })
    }

    /// Queues a disc at `fraction` of the distance between `from` and `to`.
    pub(super) fn add(&mut self, style: MessageStyle, [from, to]: [Point; 2], fraction: f64) {
        let fraction = fraction.clamp(0.0, 1.0);
        let interpolate = |from: f64, to: f64| (from + (to - from) * fraction) as f32;
        self.batch.add(style.index(), [interpolate(from.x, to.x), interpolate(from.y, to.y)]);
    }

    /// Replaces the canvas contents with the discs queued since the last call.
    pub(super) fn draw(&mut self) {
        let empty = self.batch.is_empty();
        if !(empty && self.empty) {
            self.batch.draw_discs(&self.context, &self.styles);
        }
        self.empty = empty;
    }
}
