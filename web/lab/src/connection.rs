//! The connection to a web worker. Dropping it ends the worker, so cancelling never waits.

use crate::protocol::{Reply, Request};
use js_sys::{Array, JsString};
use switchyard_browser::Worker;
use wasm_bindgen::JsValue;
use yew::Callback;

/// A built-in's name, a link, or a file's text. It stays in the browser's memory: copying megabytes into the program and
/// out again would block frames.
pub type Source = JsString;

/// A worker, which answers requests in their order; `None` where the browser refused to start one.
pub struct Connection(Option<Worker>);

impl Connection {
    /// Starts a worker. Its failure to start is a [`Reply::Lost`] like any later one.
    pub fn open(hear: Callback<Reply>) -> Self {
        let heard = hear.clone();
        let lost = hear.clone();
        let on_message = move |data: JsValue| {
            let reply = serde_json::from_str(&data.as_string().unwrap_or_default());
            heard.emit(reply.unwrap_or_else(|error| Reply::Lost(error.to_string())));
        };
        let worker = Worker::start("laboratory", on_message, move |message| lost.emit(Reply::Lost(message)));
        Self(worker.map_err(|why| wasm_bindgen_futures::spawn_local(async move { hear.emit(Reply::Lost(why)) })).ok())
    }

    /// Asks about a source.
    pub fn send(&self, request: &Request, source: &Source) {
        let request = serde_json::to_string(request).expect("a request has no map");
        if let Some(worker) = &self.0 {
            // Only what cannot be cloned is refused, and an array of strings can.
            let _ = worker.post(Array::of2(&request.into(), source).into());
        }
    }
}
