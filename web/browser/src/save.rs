//! Downloads and the clipboard.

use crate::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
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

/// Puts `text` on the clipboard at once, while the click still counts, and tells later whether the browser took it. A page
/// without https has no clipboard.
pub fn copy(text: &str) -> impl Future<Output = bool> + use<> {
    let clipboard = window().map(|window| window.navigator().clipboard()).filter(|it| !it.is_undefined());
    let written = clipboard.map(|clipboard| JsFuture::from(clipboard.write_text(text)));
    async move {
        match written {
            Some(written) => written.await.is_ok(),
            None => false,
        }
    }
}
