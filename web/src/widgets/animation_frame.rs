//! Animation frames.

use crate::browser;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::Callback;

/// A wrapper around `requestAnimationFrame` with at most one pending request.
pub struct AnimationFrame {
    closure: Closure<dyn FnMut(f64)>,
    /// The ID of the pending request.
    pending: Rc<Cell<Option<i32>>>,
}

impl AnimationFrame {
    /// Creates a wrapper that calls `tick` for each requested frame, with the timestamp in
    /// milliseconds.
    pub fn new(tick: Callback<f64>) -> Self {
        let pending = Rc::new(Cell::new(None));
        let shared_pending = Rc::clone(&pending);
        let closure = Closure::new(move |ms: f64| {
            shared_pending.set(None);
            tick.emit(ms);
        });
        Self { closure, pending }
    }

    /// Requests the next frame, unless a request is already pending.
    pub fn request(&self) {
        if self.pending.get().is_some() {
            return;
        }
        let request_id = browser::window().and_then(|window| {
            window.request_animation_frame(self.closure.as_ref().unchecked_ref()).ok()
        });
        self.pending.set(request_id);
    }
}

impl Drop for AnimationFrame {
    fn drop(&mut self) {
        if let (Some(request_id), Some(window)) = (self.pending.get(), browser::window()) {
            // A request that cannot be cancelled has already fired.
            let _ = window.cancel_animation_frame(request_id);
        }
    }
}
