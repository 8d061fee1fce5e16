//! Messages between an embedded figure and the page around it, in the form that
//! `static/scripts/figure.js` reads.
//!
//! The figure reports `ready`, `height` and `error`. It has no playback, so `state` is the only
//! command that it accepts.

use crate::browser;
use js_sys::{JSON, Object, Reflect};
use serde_json::{Value, json};
use switchyard_diagram::Caption;
use web_sys::MessageEvent;

/// Notifies the host page that the picture is displayed.
pub fn report_ready(caption: Option<&Caption>) {
    post(json!({ "event": "ready", "state": state(caption) }));
}

/// Notifies the host page of a fatal error.
pub fn report_failure(message: &str) {
    post(json!({ "event": "error", "fatal": true, "message": message }));
}

/// Sends the host page the height that the iframe needs, including its border.
pub fn report_height() {
    // The border takes 1 px at the top and 1 px at the bottom.
    let height = browser::query_element("#lab")
        .map(|page| page.get_bounding_client_rect().height().ceil() + 2.0);
    post(json!({ "event": "height", "height": height }));
}

/// Replies to `event` if it is a command from the host page.
pub fn answer_command(event: &MessageEvent, caption: Option<&Caption>) -> Option<()> {
    let parent = browser::window().parent().ok()??;
    let field = |name: &str| Reflect::get(&event.data(), &name.into()).ok();
    if !Object::is(&event.source()?.into(), &parent) || field("switchyard")?.as_f64() != Some(1.0) {
        return None;
    }
    let id = field("id")?.as_f64()?;
    post(match field("do")?.as_string()?.as_str() {
        "state" => json!({ "id": id, "ok": true, "state": state(caption) }),
        _ => {
            json!({ "id": id, "ok": false, "error": "a figure of the laboratory takes only the order state" })
        }
    });
    Some(())
}

/// Returns the figure's state as JSON: whether the checked property holds, and the headline.
fn state(caption: Option<&Caption>) -> String {
    json!({ "holds": caption.and_then(|caption| caption.holds), "headline": caption.map(|caption| &caption.headline) })
        .to_string()
}

fn post(mut message: Value) {
    message["switchyard"] = json!(1);
    if let (Ok(Some(parent)), Ok(message)) =
        (browser::window().parent(), JSON::parse(&message.to_string()))
    {
        // Any target origin is fine: the host page supplied the input, so nothing here is secret
        // from it.
        let _ = parent.post_message(&message, "*");
    }
}
