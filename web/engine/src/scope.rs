//! The worker's end of the line to its page.

use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

/// The name that the page gave this worker.
pub fn name() -> String {
    scope().name()
}

/// Hears messages for as long as the worker lives.
pub fn listen(mut on_message: impl FnMut(JsValue) + 'static) {
    EventListener::new(&scope(), "message", move |event| on_message(event.unchecked_ref::<MessageEvent>().data()))
        .forget();
}

pub fn post(message: &JsValue) {
    // Only what cannot be cloned is refused, and texts can.
    let _ = scope().post_message(message);
}
