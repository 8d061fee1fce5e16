//! The page's end of a worker. Dropping it ends the worker, so cancelling never waits.

use crate::browser;
use crate::protocol::{Reply, Request};
use gloo_events::EventListener;
use js_sys::{Array, JsString};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker};
use yew::Callback;

/// A built-in's name, a link, or a file's text. It stays in the browser's memory: copying megabytes into the program and
/// out again would block frames.
pub type Source = JsString;

/// A worker, which answers requests in their order.
pub struct Line {
    /// None where the browser refused to start one.
    worker: Option<Worker>,
    /// Requests that wait for the worker to start; `None` once it has.
    waiting: Rc<RefCell<Option<Vec<JsValue>>>>,
    _listeners: Vec<EventListener>,
}

impl Line {
    /// Starts a worker. Its failure to start is a [`Reply::Lost`] like any later one.
    pub fn open(hear: Callback<Reply>) -> Self {
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let address = browser::element("meta[name='switchyard-worker']").and_then(|meta| meta.get_attribute("content"));
        let worker = match Worker::new(&address.unwrap_or_default()) {
            Ok(worker) => worker,
            Err(error) => {
                wasm_bindgen_futures::spawn_local(async move { hear.emit(Reply::Lost(browser::message(&error))) });
                return Self { worker: None, waiting, _listeners: Vec::new() };
            }
        };
        let (lost, started, queue) = (hear.clone(), worker.clone(), Rc::clone(&waiting));
        let on_message = EventListener::new(&worker, "message", move |event| {
            let text = event.unchecked_ref::<MessageEvent>().data().as_string().unwrap_or_default();
            let reply = serde_json::from_str(&text).unwrap_or_else(|error| Reply::Lost(error.to_string()));
            for message in queue.take().unwrap_or_default() {
                post(&started, &message);
            }
            hear.emit(reply);
        });
        let on_error =
            EventListener::new(&worker, "error", move |event| lost.emit(Reply::Lost(browser::message(event))));
        Self { worker: Some(worker), waiting, _listeners: vec![on_message, on_error] }
    }

    /// Asks about a source.
    pub fn ask(&self, request: &Request, source: &Source) {
        let request = serde_json::to_string(request).expect("a request has no map");
        let message = Array::of2(&request.into(), source).into();
        match (&mut *self.waiting.borrow_mut(), &self.worker) {
            (Some(waiting), _) => waiting.push(message),
            (None, Some(worker)) => post(worker, &message),
            (None, None) => {}
        }
    }
}

fn post(worker: &Worker, message: &JsValue) {
    // Only what cannot be cloned is refused, and an array of strings can.
    let _ = worker.post_message(message);
}

impl Drop for Line {
    fn drop(&mut self) {
        if let Some(worker) = &self.worker {
            worker.terminate();
        }
    }
}
