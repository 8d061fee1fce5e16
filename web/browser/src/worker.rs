//! The page's handle to a web worker. Dropping it terminates the worker, so cancellation never
//! waits. This module uses the browser's API instead of `gloo-worker` for that reason, and to
//! detect a worker that fails to load.

use crate::site::report_missing;
use crate::{error_message, query_element, window};
use gloo_events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, WorkerOptions};

/// Returns the number of workers that can run in parallel, which is at least 1.
pub fn core_count() -> usize {
    window().map_or(0, |window| window.navigator().hardware_concurrency() as usize).max(1)
}

/// A web worker that signals readiness with its first message. Messages to it are queued until
/// then.
pub struct Worker {
    worker: web_sys::Worker,
    /// The queued messages, or `None` once the worker is ready.
    waiting: Rc<RefCell<Option<Vec<JsValue>>>>,
    /// Listeners that unregister before they are freed, because a worker terminated while loading
    /// may still raise an error.
    _listeners: [EventListener; 2],
}

impl Worker {
    /// Starts the worker script, whose content-hashed URL is in the page's `switchyard-worker` meta
    /// tag. `name` selects which application the worker serves.
    ///
    /// # Errors
    /// Returns an error with the browser's message if the worker cannot be created.
    pub fn start(
        name: &str,
        on_message: impl Fn(JsValue) + 'static,
        on_error: impl Fn(String) + 'static,
    ) -> Result<Self, String> {
        let url = query_element("meta[name='switchyard-worker']")
            .and_then(|meta| meta.get_attribute("content"));
        let url = url.unwrap_or_default();
        let options = WorkerOptions::new();
        options.set_name(name);
        let worker = web_sys::Worker::new_with_options(&url, &options)
            .map_err(|error| error_message(&error))?;
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let handle = worker.clone();
        let queue = Rc::clone(&waiting);
        let messages = EventListener::new(&worker, "message", move |event| {
            for message in queue.take().unwrap_or_default() {
                // A message that cannot be sent gets no reply, as if the worker had stopped.
                let _ = handle.post_message(&message);
            }
            on_message(event.unchecked_ref::<MessageEvent>().data());
        });
        let errors = EventListener::new(&worker, "error", move |event| {
            // A new deployment may have removed the script, in which case the site offers a reload.
            report_missing(&url);
            on_error(error_message(event));
        });
        Ok(Self { worker, waiting, _listeners: [messages, errors] })
    }

    /// Sends `message` to the worker, preserving order.
    ///
    /// # Errors
    /// Returns an error with the browser's message if `message` cannot be cloned.
    pub fn post(&self, message: JsValue) -> Result<(), String> {
        match &mut *self.waiting.borrow_mut() {
            Some(waiting) => waiting.push(message),
            None => self.worker.post_message(&message).map_err(|error| error_message(&error))?,
        }
        Ok(())
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}
