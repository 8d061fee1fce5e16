//! Downloads and the clipboard.

use crate::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlAnchorElement, Url};

/// Starts a browser download of `blob` with the file name `name`.
///
/// # Errors
/// Returns an error if the browser throws an exception.
pub fn download(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let url = Url::create_object_url_with_blob(blob)?;
    let anchor: HtmlAnchorElement =
        document().ok_or(JsValue::NULL)?.create_element("a")?.unchecked_into();
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&url)
}

/// Copies `text` to the clipboard, and resolves to whether that succeeded. The write starts
/// immediately, while the click still counts as a user gesture. A page without HTTPS has no
/// clipboard.
pub fn copy_to_clipboard(text: &str) -> impl Future<Output = bool> + use<> {
    let clipboard = window()
        .map(|window| window.navigator().clipboard())
        .filter(|clipboard| !clipboard.is_undefined());
    let written = clipboard.map(|clipboard| JsFuture::from(clipboard.write_text(text)));
    async move {
        match written {
            Some(written) => written.await.is_ok(),
            None => false,
        }
    }
}
