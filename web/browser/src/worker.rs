//! The page's end of a web worker. Dropping it ends the worker, so cancelling never waits. That, and hearing of a worker that
//! cannot be loaded, is why this stands on the browser's own interface and not on `gloo-worker`.

use crate::site::report_missing;
use crate::{element, error_message, window};
use gloo_events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, WorkerOptions};

/// How many workers can run at once: at least 1.
pub fn cores() -> usize {
    window().map_or(0, |window| window.navigator().hardware_concurrency() as usize).max(1)
}

/// A worker whose program announces itself with a first message. It cannot listen before, so messages wait until then.
pub struct Worker {
    worker: web_sys::Worker,
    /// `None` once the worker listens.
    waiting: Rc<RefCell<Option<Vec<JsValue>>>>,
    /// A worker that is ended while it loads may still raise an error: these remove themselves before they are freed.
    _listeners: [EventListener; 2],
}

impl Worker {
    /// Starts the program that the page's frame names; the file's name changes with its content. `name` tells it whom to serve.
    ///
    /// # Errors
    /// Why there is no worker, in the browser's words.
    pub fn start(
        name: &str,
        on_message: impl Fn(JsValue) + 'static,
        on_error: impl Fn(String) + 'static,
    ) -> Result<Self, String> {
        let address = element("meta[name='switchyard-worker']").and_then(|meta| meta.get_attribute("content"));
        let address = address.unwrap_or_default();
        let options = WorkerOptions::new();
        options.set_name(name);
        let worker = web_sys::Worker::new_with_options(&address, &options).map_err(|error| error_message(&error))?;
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let started = worker.clone();
        let queue = Rc::clone(&waiting);
        let messages = EventListener::new(&worker, "message", move |event| {
            for message in queue.take().unwrap_or_default() {
                // What cannot be sent is not answered, as when the worker is gone.
                let _ = started.post_message(&message);
            }
            on_message(event.unchecked_ref::<MessageEvent>().data());
        });
        let errors = EventListener::new(&worker, "error", move |event| {
            report_missing(&address);
            on_error(error_message(event));
        });
        Ok(Self { worker, waiting, _listeners: [messages, errors] })
    }

    /// Sends a message after those before it.
    ///
    /// # Errors
    /// Why it cannot be cloned, in the browser's words.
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
