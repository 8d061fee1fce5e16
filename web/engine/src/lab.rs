//! The laboratory's background worker: reads requests, and posts what the [`Handler`] replies.

mod handler;
mod search;

use crate::scope;
use handler::Handler;
use js_sys::{Array, Date};
use switchyard_lab::protocol::Reply;
use wasm_bindgen::{JsCast, JsValue};

/// The least time between two reports of progress, in milliseconds: the page renders for each.
const PROGRESS_INTERVAL_MS: f64 = 100.0;

/// Takes requests and answers them.
pub fn serve() {
    // The handler of the last source: a long history is read and judged once, and drawn many times.
    let mut open: Option<(JsValue, Result<Handler, String>)> = None;
    scope::listen(move |message| {
        let message: Array = message.unchecked_into();
        let request = message.get(0).as_string().unwrap_or_default();
        let source = message.get(1);
        open.take_if(|(known, _)| *known != source);
        let (_, handler) =
            open.get_or_insert_with(|| (source.clone(), Handler::open(&source.as_string().unwrap_or_default())));
        let mut reported = Date::now();
        let mut report = |progress: Reply| {
            if Date::now() - reported >= PROGRESS_INTERVAL_MS {
                reported = Date::now();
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
    scope::post(&serde_json::to_string(reply).expect("a reply has no map").into());
}
