//! The browser's interfaces, as far as the page needs them. What a browser refuses (storage, history in a sandbox) is left
//! undone: the page is whole without it.

use js_sys::{Array, JsString, Reflect};
use switchyard_diagram::Language;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, Document, Element, HtmlAnchorElement, HtmlElement, ResizeObserver, ScrollIntoViewOptions,
    ScrollLogicalPosition, Url, Window,
};
use yew::Callback;

/// The page's window.
pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

/// The page's document.
pub fn document() -> Document {
    window().document().expect("a window has a document")
}

/// The first element that a selector matches.
pub fn element(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

/// Moves the focus, and scrolls no farther than it has to.
pub fn focus(selector: &str) {
    if let Some(element) = element(selector) {
        let _ = element.unchecked_ref::<HtmlElement>().focus();
    }
}

/// Scrolls an element into sight, and no farther.
pub fn reveal(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Presses a button, which gets the focus.
pub fn press(selector: &str) {
    focus(selector);
    if let Some(element) = element(selector) {
        element.unchecked_ref::<HtmlElement>().click();
    }
}

/// An attribute of `<html>`, where `boot.js` leaves what was chosen.
fn chosen(name: &str) -> Option<String> {
    document().document_element()?.get_attribute(name)
}

/// Sets an attribute of `<html>`, and keeps it under the key that all pages of the site read.
fn choose(attribute: &str, key: &str, value: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute(attribute, value);
    }
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, value);
    }
}

/// Whether the page is a figure in another.
pub fn is_embedded() -> bool {
    chosen("data-embed").is_some()
}

/// The language of the page.
pub fn language() -> Language {
    if chosen("lang").is_some_and(|tag| tag.starts_with("zh")) { Language::Zh } else { Language::En }
}

/// Changes the language, for all pages of the site.
pub fn set_language(language: Language) {
    choose("lang", "switchyard.lang", &say!(language, "en", "zh-CN"));
}

/// Whether the dark theme is seen.
pub fn is_dark() -> bool {
    let system = || window().match_media("(prefers-color-scheme: dark)").ok().flatten().is_some_and(|it| it.matches());
    chosen("data-theme").map_or_else(system, |theme| theme == "dark")
}

/// Changes to the other theme than is seen, for all pages of the site.
pub fn switch_theme() {
    choose("data-theme", "switchyard.theme", if is_dark() { "light" } else { "dark" });
}

/// The page's address without query and fragment.
pub fn page() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// What stands after the address's `#`, without its escapes.
pub fn fragment() -> JsString {
    let hash = window().location().hash().unwrap_or_default();
    let hash = hash.strip_prefix('#').unwrap_or(&hash);
    js_sys::decode_uri_component(hash).unwrap_or_else(|_| hash.into())
}

/// The `message` of an error or of an error's event.
pub fn message(error: &JsValue) -> String {
    Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string()).unwrap_or_default()
}

/// Lets the browser save a text as a file.
pub fn save(text: &JsString, name: &str) -> Result<(), JsValue> {
    let address = Url::create_object_url_with_blob(&Blob::new_with_str_sequence(&Array::of1(text))?)?;
    let anchor: HtmlAnchorElement = document().create_element("a")?.unchecked_into();
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&address)
}

/// Puts a text on the clipboard; false where the browser has none for this page.
pub async fn copy(text: &str) -> bool {
    let clipboard = window().navigator().clipboard();
    !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(text)).await.is_ok()
}

/// Reports changes of an element's size until it is dropped.
pub struct Resizes {
    observer: ResizeObserver,
    _closure: Closure<dyn FnMut()>,
}

impl Resizes {
    /// Begins with a report of the size that the element has.
    pub fn of(element: &Element, tell: Callback<()>) -> Option<Self> {
        let closure = Closure::<dyn FnMut()>::new(move || tell.emit(()));
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _closure: closure })
    }
}

impl Drop for Resizes {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
