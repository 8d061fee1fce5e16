//! The browser side of [`switchyard_view::embed::host_messages`]: messages exchanged with the
//! host page that embeds this one as a figure.

use crate::browser;
use js_sys::{Object, Reflect};
use serde::{Deserialize, Serialize};
use switchyard_view::embed::host_messages::{HostCommand, parse_command};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;

/// A command as the host page has sent it.
#[derive(Clone, Serialize, Deserialize)]
pub struct HostRequest {
    /// The number that the reply must carry.
    pub id: f64,
    verb: String,
    argument: String,
}

impl HostRequest {
    /// Parses the command.
    ///
    /// # Errors
    /// Returns an error if the verb is unknown, or the argument is invalid or too long.
    pub fn command(&self) -> Result<HostCommand, String> {
        parse_command(&self.verb, &self.argument)
    }
}

/// Returns the request in `event`, or `None` if that is not a command from the host page.
pub fn read_request(event: &MessageEvent) -> Option<HostRequest> {
    let parent = browser::window()?.parent().ok()??;
    let source = event.source()?;
    if !Object::is(&source, &parent)
        || browser::window().is_some_and(|window| Object::is(&window, &parent))
    {
        return None;
    }
    let data = event.data();
    let field = |name: &str| Reflect::get(&data, &name.into()).ok();
    // The `switchyard` field holds the protocol version.
    if !data.is_object() || field("switchyard")?.as_f64() != Some(1.0) {
        return None;
    }
    let text = |name: &str| field(name).and_then(|value| value.as_string()).unwrap_or_default();
    Some(HostRequest { id: field("id")?.as_f64()?, verb: text("do"), argument: text("with") })
}

/// Posts a message with the given fields to the host page.
pub fn post(fields: &[(&str, JsValue)]) {
    let Some(parent) = browser::window().and_then(|window| window.parent().ok()?) else { return };
    let message = Object::new();
    let version = ("switchyard", JsValue::from(1));
    for (name, value) in [&version].into_iter().chain(fields) {
        // Setting a property on a fresh object cannot fail.
        let _ = Reflect::set(&message, &JsValue::from(*name), value);
    }
    // Any origin may receive the messages: the figure shows only public data.
    let _ = parent.unchecked_into::<web_sys::Window>().post_message(&message, "*");
}

/// Posts the result of request `id` to the host page.
pub fn post_result(id: f64, result: Result<String, String>) {
    let fields = match result {
        Ok(state) => [("ok", true.into()), ("state", state.into())],
        Err(error) => [("ok", false.into()), ("error", error.into())],
    };
    post(&[&[("id", id.into())], &fields[..]].concat());
}
