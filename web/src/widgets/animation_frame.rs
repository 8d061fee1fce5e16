//! Animation frames.

use crate::browser;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use yew::Callback;

/// Asks for one animation frame at a time.
pub struct AnimationFrame {
    closure: Closure<dyn FnMut(f64)>,
    /// The frame that was asked for and has not come.
    pending: Rc<Cell<Option<i32>>>,
}

impl AnimationFrame {
    /// Each frame that was asked for calls `tick` with its time in milliseconds.
    pub fn new(tick: Callback<f64>) -> Self {
        let pending = Rc::new(Cell::new(None));
        let asked = Rc::clone(&pending);
        let closure = Closure::new(move |ms: f64| {
            asked.set(None);
            tick.emit(ms);
        });
        Self { closure, pending }
    }

    /// Asks for the next frame, unless it was asked for already.
    pub fn request(&self) {
        if self.pending.get().is_some() {
            return;
        }
        let asked = browser::window()
            .and_then(|window| window.request_animation_frame(self.closure.as_ref().unchecked_ref()).ok());
        self.pending.set(asked);
    }
}

impl Drop for AnimationFrame {
    fn drop(&mut self) {
        if let (Some(asked), Some(window)) = (self.pending.get(), browser::window()) {
            // A frame that cannot be called off has come already.
            let _ = window.cancel_animation_frame(asked);
        }
    }
}
