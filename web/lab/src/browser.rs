//! The browser's interfaces: those of [`switchyard_browser`], and those that only the laboratory needs.

pub use switchyard_browser::{ResizeWatcher, copy, document, element, error_message, focus_first};

use js_sys::{Array, JsString};
use switchyard_browser::{download, root, store};
use switchyard_diagram::Language;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, Window};

/// The page's window.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// Scrolls an element into sight, and no farther.
pub fn scroll_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Presses a button, which gets the focus.
pub fn press(selector: &str) {
    focus_first(selector);
    if let Some(element) = element(selector) {
        element.unchecked_ref::<HtmlElement>().click();
    }
}

/// An attribute of `<html>`, where `boot.js` leaves what was chosen.
fn preference(name: &str) -> Option<String> {
    root()?.get_attribute(name)
}

/// Sets an attribute of `<html>`, and keeps it under the key that all pages of the site read.
fn set_preference(attribute: &str, key: &str, value: &str) {
    if let Some(root) = root() {
        let _ = root.set_attribute(attribute, value);
    }
    store(key, value);
}

/// Whether the page is a figure in another.
pub fn is_embedded() -> bool {
    preference("data-embed").is_some()
}

/// The language of the page.
pub fn language() -> Language {
    Language::of_tag(&preference("lang").unwrap_or_default())
}

/// Changes the language, for all pages of the site.
pub fn set_language(language: Language) {
    set_preference("lang", "lang", language.tag());
}

/// Whether the dark theme is seen.
pub fn is_dark() -> bool {
    preference("data-theme").map_or_else(switchyard_browser::is_dark, |theme| theme == "dark")
}

/// Changes to the other theme than is seen, for all pages of the site.
pub fn toggle_theme() {
    set_preference("data-theme", "theme", if is_dark() { "light" } else { "dark" });
}

/// The page's address without query and fragment.
pub fn page_url() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// What stands after the address's `#`, without its escapes.
pub fn fragment() -> JsString {
    let hash = window().location().hash().unwrap_or_default();
    let hash = hash.strip_prefix('#').unwrap_or(&hash);
    js_sys::decode_uri_component(hash).unwrap_or_else(|_| hash.into())
}

/// Lets the browser save a text as a file.
pub fn save(text: &JsString, name: &str) -> Result<(), JsValue> {
    download(&Blob::new_with_str_sequence(&Array::of1(text))?, name)
}
