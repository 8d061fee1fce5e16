//! Downloads and the clipboard.

use crate::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, HtmlAnchorElement, Url};

/// Lets the browser save a blob under a name, where it saves files.
///
/// # Errors
/// What the browser throws.
pub fn download(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let address = Url::create_object_url_with_blob(blob)?;
    let anchor: HtmlAnchorElement = document().ok_or(JsValue::NULL)?.create_element("a")?.unchecked_into();
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&address)
}

/// Puts `text` on the clipboard; `None` where the browser has none for this page, as on an address without https.
pub fn copy(text: &str) -> Option<js_sys::Promise> {
    let clipboard = window()?.navigator().clipboard();
    if clipboard.is_undefined() {
        return None;
    }
    Some(clipboard.write_text(text))
}
