//! Batches thousands of canvas shapes into one call to `static/scripts/painter.js`, which draws
//! them.
//!
//! Shapes of the same style are drawn together. The script reads their coordinates directly from a
//! contiguous buffer in wasm memory, with no copying and no allocation per shape.

use js_sys::Array;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = switchyardDiscs, catch)]
    fn discs(
        context: &CanvasRenderingContext2d,
        styles: &Array,
        runs: &[u32],
        coordinates: &[f32],
    ) -> Result<(), JsValue>;
    #[wasm_bindgen(js_name = switchyardBoxes, catch)]
    fn boxes(
        context: &CanvasRenderingContext2d,
        styles: &Array,
        runs: &[u32],
        coordinates: &[f32],
    ) -> Result<(), JsValue>;
}

/// A batch of shapes of one kind, grouped by style.
#[derive(Default)]
pub(super) struct DrawBatch {
    /// The coordinates of the queued shapes, indexed by style.
    by_style: Vec<Vec<f32>>,
    /// Flattened pairs of style index and shape count, passed to the script.
    runs: Vec<u32>,
    /// The coordinates of all shapes in the order of `runs`, passed to the script.
    coordinates: Vec<f32>,
}

impl DrawBatch {
    /// Queues a shape with the given style.
    pub(super) fn add<const N: usize>(&mut self, style_index: usize, coordinates: [f32; N]) {
        if self.by_style.len() <= style_index {
            self.by_style.resize_with(style_index + 1, Vec::new);
        }
        self.by_style[style_index].extend_from_slice(&coordinates);
    }

    /// Returns whether there is nothing to draw.
    pub(super) fn is_empty(&self) -> bool {
        self.by_style.iter().all(Vec::is_empty)
    }

    /// Clears the canvas, draws the queued shapes as discs and empties the batch.
    pub(super) fn draw_discs(&mut self, context: &CanvasRenderingContext2d, styles: &Array) {
        self.flatten(2);
        // The script ships with the page. If it were missing, only this drawing would be lost.
        let _ = discs(context, styles, &self.runs, &self.coordinates);
    }

    /// Draws the queued shapes as rectangles and empties the batch.
    pub(super) fn draw_boxes(&mut self, context: &CanvasRenderingContext2d, styles: &Array) {
        self.flatten(4);
        // Errors are ignored for the same reason as in `draw_discs`.
        let _ = boxes(context, styles, &self.runs, &self.coordinates);
    }

    fn flatten(&mut self, values_per_shape: usize) {
        self.runs.clear();
        self.coordinates.clear();
        for (style_index, coordinates) in
            self.by_style.iter_mut().enumerate().filter(|(_, coordinates)| !coordinates.is_empty())
        {
            self.runs.extend([style_index as u32, (coordinates.len() / values_per_shape) as u32]);
            self.coordinates.append(coordinates);
        }
    }
}

/// Sizes `canvas` to `width` by `height` CSS pixels at the device pixel ratio (at most 2). Returns
/// its 2D context and whether it was resized, which clears it.
pub(super) fn prepare_context(
    canvas: &HtmlCanvasElement,
    width: f64,
    height: f64,
) -> Option<(CanvasRenderingContext2d, bool)> {
    let pixel_ratio =
        web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()).clamp(1.0, 2.0);
    let size = ((width * pixel_ratio) as u32, (height * pixel_ratio) as u32);
    let is_resized = (canvas.width(), canvas.height()) != size;
    if is_resized {
        canvas.set_width(size.0);
        canvas.set_height(size.1);
    }
    let context = canvas.get_context("2d").ok()??.dyn_into::<CanvasRenderingContext2d>().ok()?;
    context.set_transform(pixel_ratio, 0.0, 0.0, pixel_ratio, 0.0, 0.0).ok()?;
    Some((context, is_resized))
}
