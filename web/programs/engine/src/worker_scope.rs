//! The web worker's side of the message channel to its page.

use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

/// Returns the name that the page gave this worker.
pub fn name() -> String {
    scope().name()
}

/// Calls `on_message` for every message, for the lifetime of the worker.
pub fn listen(mut on_message: impl FnMut(JsValue) + 'static) {
    EventListener::new(&scope(), "message", move |event| {
        on_message(event.unchecked_ref::<MessageEvent>().data())
    })
    .forget();
}

pub fn post(message: &JsValue) {
    // Posting fails only for values that cannot be cloned, and strings can.
    let _ = scope().post_message(message);
}
