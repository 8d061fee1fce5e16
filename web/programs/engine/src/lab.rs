//! The background worker of the laboratory, the page that checks histories and runs experiments:
//! reads requests, and posts what the [`Handler`] replies.

mod handler;
mod replay;
mod search;

use crate::worker_scope;
use handler::Handler;
use js_sys::{Array, Date};
use switchyard_lab::protocol::Reply;
use wasm_bindgen::{JsCast, JsValue};

/// The minimum interval between progress reports, in milliseconds. The page re-renders for each
/// one.
const PROGRESS_INTERVAL_MS: f64 = 100.0;

/// Starts answering the page's requests.
pub fn serve() {
    // Cache the handler of the last source (a built-in example's name, a link or a file's text), so
    // that a long history is parsed and checked once but can be drawn many times.
    let mut cached: Option<(JsValue, Result<Handler, String>)> = None;
    worker_scope::listen(move |message| {
        let message: Array = message.unchecked_into();
        let request = message.get(0).as_string().unwrap_or_default();
        let source = message.get(1);
        cached.take_if(|(cached_source, _)| *cached_source != source);
        let (_, handler) = cached.get_or_insert_with(|| {
            (source.clone(), Handler::open(&source.as_string().unwrap_or_default()))
        });
        let mut last_report_ms = Date::now();
        let mut report = |progress: Reply| {
            if Date::now() - last_report_ms >= PROGRESS_INTERVAL_MS {
                last_report_ms = Date::now();
                post(&progress);
            }
        };
        let reply = match (handler, serde_json::from_str(&request)) {
            (Ok(handler), Ok(request)) => handler.answer(request, &mut report),
            (Err(error), _) => Err(error.clone()),
            (_, Err(error)) => Err(error.to_string()),
        };
        post(&reply.unwrap_or_else(Reply::Refused));
    });
    post(&Reply::Ready(handler::catalogue()));
}

fn post(reply: &Reply) {
    worker_scope::post(
        &serde_json::to_string(reply).expect("a reply always serialises to JSON").into(),
    );
}
