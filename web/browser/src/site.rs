//! Bindings to `static/header/header.js`. A page without it, such as an embed, finds nothing and keeps its files.

use crate::window;
use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// Searches the site. The promise gives an array of `{href, kind, title}`, the best first.
pub fn search(words: &str) -> Option<Promise> {
    call("find", &words.into(), &JsValue::UNDEFINED)
}

/// Leaves the page for the program in `folder`, which opens the files. The promise fails where the browser stores nothing.
pub fn hand_over(files: &Array, folder: &str) -> Option<Promise> {
    call("handOver", files, &folder.into())
}

/// Starts to encode SVG figures as `webm` or `gif`. The promise gives the function that `static/clip/clip.js` describes.
pub fn encode_clip(frames: &Array, format: &str) -> Option<Promise> {
    call("clip", frames, &format.into())
}

/// Has the site ask its host about a file that did not load: after a new deployment, it offers to reload.
pub(crate) fn report_missing(address: &str) {
    let _ = call("missing", &address.into(), &JsValue::UNDEFINED);
}

pub(crate) fn call(name: &str, first: &JsValue, second: &JsValue) -> Option<Promise> {
    let site = Reflect::get(&window()?.into(), &"switchyardSite".into()).ok()?;
    let function: Function = Reflect::get(&site, &name.into()).ok()?.dyn_into().ok()?;
    Some(function.call2(&site, first, second).ok()?.unchecked_into())
}
