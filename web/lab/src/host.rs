//! Messages between an embedded figure and the page around it, in the form that `static/scripts/figure.js` reads.
//!
//! The figure reports `ready`, `height` and `error`. It has no time that passes, so `state` is the only order that it takes.

use crate::browser;
use js_sys::{JSON, Object, Reflect};
use serde_json::{Value, json};
use switchyard_diagram::Caption;
use web_sys::MessageEvent;

/// The picture is there.
pub fn report_ready(story: Option<&Caption>) {
    post(json!({ "event": "ready", "state": state(story) }));
}

/// There will be no picture.
pub fn report_failure(message: &str) {
    post(json!({ "event": "error", "fatal": true, "message": message }));
}

/// How high the frame has to be, with its border.
pub fn report_height() {
    let height = browser::element("#lab").map(|page| page.get_bounding_client_rect().height().ceil() + 2.0);
    post(json!({ "event": "height", "height": height }));
}

/// Answers a message, if it is an order of the page around the figure.
pub fn answer(event: &MessageEvent, story: Option<&Caption>) -> Option<()> {
    let parent = browser::window().parent().ok()??;
    let field = |name: &str| Reflect::get(&event.data(), &name.into()).ok();
    if !Object::is(&event.source()?.into(), &parent) || field("switchyard")?.as_f64() != Some(1.0) {
        return None;
    }
    let id = field("id")?.as_f64()?;
    post(match field("do")?.as_string()?.as_str() {
        "state" => json!({ "id": id, "ok": true, "state": state(story) }),
        _ => json!({ "id": id, "ok": false, "error": "a figure of the laboratory takes only the order state" }),
    });
    Some(())
}

fn state(story: Option<&Caption>) -> String {
    json!({ "holds": story.and_then(|story| story.holds), "headline": story.map(|story| &story.headline) }).to_string()
}

fn post(mut message: Value) {
    message["switchyard"] = json!(1);
    if let (Ok(Some(parent)), Ok(message)) = (browser::window().parent(), JSON::parse(&message.to_string())) {
        // The page around a figure gave it its subject, so nothing here is a secret from that page.
        let _ = parent.post_message(&message, "*");
    }
}
