//! The browser's interfaces: those of [`switchyard_browser`], and those that only the laboratory
//! (the page for experiments with distributed protocols) needs.

pub use switchyard_browser::{
    ResizeWatcher, copy_to_clipboard, document, error_message, focus_first, query_element,
};

use js_sys::{Array, JsString};
use switchyard_browser::{download, root_element, store};
use switchyard_diagram::Language;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition, Window};

/// Returns the page's window.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// Scrolls just far enough to make `element` visible.
pub fn scroll_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Focuses and clicks the button that matches `selector`.
pub fn click_button(selector: &str) {
    focus_first(selector);
    if let Some(element) = query_element(selector) {
        element.unchecked_ref::<HtmlElement>().click();
    }
}

/// Returns an attribute of `<html>`, where `boot.js` records the user's preferences.
fn preference(name: &str) -> Option<String> {
    root_element()?.get_attribute(name)
}

/// Sets an attribute of `<html>`, and stores the value under `key` for all pages of the site.
fn set_preference(attribute: &str, key: &str, value: &str) {
    if let Some(root) = root_element() {
        let _ = root.set_attribute(attribute, value);
    }
    store(key, value);
}

/// Returns whether the page is embedded in another page as a figure.
pub fn is_embedded() -> bool {
    preference("data-embed").is_some()
}

/// Returns the language of the page.
pub fn language() -> Language {
    Language::from_tag(&preference("lang").unwrap_or_default())
}

/// Changes the language, for all pages of the site.
pub fn set_language(language: Language) {
    set_preference("lang", "lang", language.tag());
}

/// Returns whether the dark theme is active.
pub fn is_dark() -> bool {
    preference("data-theme").map_or_else(switchyard_browser::prefers_dark, |theme| theme == "dark")
}

/// Switches between the light and the dark theme, for all pages of the site.
pub fn toggle_theme() {
    set_preference("data-theme", "theme", if is_dark() { "light" } else { "dark" });
}

/// Returns the page's URL without its query and fragment.
pub fn page_url() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Returns the percent-decoded URL fragment, without the `#`.
pub fn fragment() -> JsString {
    let hash = window().location().hash().unwrap_or_default();
    let hash = hash.strip_prefix('#').unwrap_or(&hash);
    js_sys::decode_uri_component(hash).unwrap_or_else(|_| hash.into())
}

/// Downloads `text` as a file called `name`.
pub fn download_text(text: &JsString, name: &str) -> Result<(), JsValue> {
    download(&Blob::new_with_str_sequence(&Array::of1(text))?, name)
}
