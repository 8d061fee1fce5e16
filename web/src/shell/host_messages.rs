//! The browser side of [`switchyard_view::embed::host_messages`] and [`crate::state::splice`]:
//! messages exchanged with the host page that embeds this one as a figure.

use crate::browser;
use crate::state::splice::StateReply;
use js_sys::{JSON, Object, Reflect};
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
    let data = data_from_host(event)?;
    let field = |name: &str| Reflect::get(&data, &name.into()).ok();
    // The `switchyard` field holds the protocol version.
    if field("switchyard")?.as_f64() != Some(1.0) {
        return None;
    }
    let text = |name: &str| field(name).and_then(|value| value.as_string()).unwrap_or_default();
    Some(HostRequest { id: field("id")?.as_f64()?, verb: text("do"), argument: text("with") })
}

/// Returns the answer in `event`, or `None` if that is not the host page's answer about a state.
pub fn read_state_reply(event: &MessageEvent) -> Option<StateReply> {
    let data = data_from_host(event)?;
    let field = |name: &str| Reflect::get(&data, &name.into()).unwrap_or_default();
    if field("subject").as_string()? != "SPLICE.getState.response" {
        return None;
    }

    let state = field("state");
    let state = if field("error").is_truthy() {
        None
    } else if state.is_undefined() {
        Some(String::new())
    } else {
        // A host that keeps a state as JSON may return that text.
        state.as_string().or_else(|| JSON::stringify(&state).ok()?.as_string())
    };
    Some(StateReply { message_id: field("message_id").as_string()?, state })
}

/// Posts a message of the SPLICE protocol, given as JSON.
pub fn post_splice(json: &str) {
    if let Ok(message) = JSON::parse(json) {
        post_to_host(&message);
    }
}

/// Tells a host that speaks the SPLICE protocol the `height` that the frame needs.
pub fn post_frame_size(height: u32) {
    let (id, width) = (js_sys::Math::random(), browser::window_width());
    post_splice(&format!(
        r#"{{"subject":"lti.frameResize","message_id":"switchyard-{id}","height":{height},"width":{width}}}"#
    ));
}

/// Posts a message with the given fields to the host page.
pub fn post(fields: &[(&str, JsValue)]) {
    let message = Object::new();
    let version = ("switchyard", JsValue::from(1));
    for (name, value) in [&version].into_iter().chain(fields) {
        // Setting a property on a fresh object cannot fail.
        let _ = Reflect::set(&message, &JsValue::from(*name), value);
    }
    post_to_host(&message);
}

/// Posts the result of request `id` to the host page.
pub fn post_result(id: f64, result: Result<String, String>) {
    let fields = match result {
        Ok(state) => [("ok", true.into()), ("state", state.into())],
        Err(error) => [("ok", false.into()), ("error", error.into())],
    };
    post(&[&[("id", id.into())], &fields[..]].concat());
}

/// Returns the object in `event`, if the page that embeds this one has sent it.
fn data_from_host(event: &MessageEvent) -> Option<JsValue> {
    let window = browser::window()?;
    let parent = window.parent().ok()??;
    let source = event.source()?;
    let is_from_host = Object::is(&source, &parent) && !Object::is(&window, &parent);
    let data = event.data();
    (is_from_host && data.is_object()).then_some(data)
}

fn post_to_host(message: &JsValue) {
    let Some(parent) = browser::window().and_then(|window| window.parent().ok()?) else { return };
    // Any site may be the host, and the host of a frame never changes.
    let _ = parent.unchecked_into::<web_sys::Window>().post_message(message, "*");
}
