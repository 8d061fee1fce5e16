//! The connection to a web worker. Dropping it ends the worker, so cancelling never waits.

use crate::protocol::{Reply, Request};
use js_sys::{Array, JsString};
use switchyard_browser::Worker;
use wasm_bindgen::JsValue;
use yew::Callback;

/// The experiment that a request is about: a built-in example's name, a link, or a file's text. It
/// remains a JavaScript string, because copying megabytes into and out of wasm memory would block
/// rendering.
pub type Source = JsString;

/// A web worker that answers requests in order. Holds `None` if the browser refused to start it.
pub struct WorkerConnection(Option<Worker>);

impl WorkerConnection {
    /// Starts a worker. A failure to start is reported as [`Reply::Lost`], like any later failure.
    pub fn open(callback: Callback<Reply>) -> Self {
        let on_reply = callback.clone();
        let on_lost = callback.clone();
        let on_message = move |data: JsValue| {
            let reply = serde_json::from_str(&data.as_string().unwrap_or_default());
            on_reply.emit(reply.unwrap_or_else(|error| Reply::Lost(error.to_string())));
        };
        let worker = Worker::start("laboratory", on_message, move |message| {
            on_lost.emit(Reply::Lost(message))
        });
        Self(
            worker
                .map_err(|reason| {
                    wasm_bindgen_futures::spawn_local(
                        async move { callback.emit(Reply::Lost(reason)) },
                    )
                })
                .ok(),
        )
    }

    /// Sends `request` about `source` to the worker.
    pub fn send(&self, request: &Request, source: &Source) {
        let request = serde_json::to_string(request).expect("a request always serialises to JSON");
        if let Some(worker) = &self.0 {
            // Posting fails only for values that cannot be cloned, and an array of strings can.
            let _ = worker.post(Array::of2(&request.into(), source).into());
        }
    }
}
