//! The window, the document and its elements.

use js_sys::Reflect;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, ResizeObserver, Window};

/// The window, which every page has.
pub fn window() -> Option<Window> {
    web_sys::window()
}

/// The document.
pub fn document() -> Option<Document> {
    window()?.document()
}

/// The element of the whole document, which carries language and theme.
pub fn root() -> Option<Element> {
    document()?.document_element()
}

/// The first element that a selector matches.
pub fn element(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Moves the focus to the first element that a selector matches.
pub fn focus_first(selector: &str) {
    if let Some(element) = element(selector) {
        // Elements of drawings are focused alike, under another interface. One that cannot be focused leaves the focus.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

/// The `message` of an error or of an error's event.
pub fn error_message(error: &JsValue) -> String {
    Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string()).unwrap_or_default()
}

/// A resize observer of one element, until it is dropped.
pub struct ResizeWatcher {
    observer: ResizeObserver,
    _closure: Closure<dyn FnMut()>,
}

impl ResizeWatcher {
    /// Calls `changed` for the size that the element has, and for every later one.
    pub fn of(element: &Element, changed: impl FnMut() + 'static) -> Option<Self> {
        let closure = Closure::<dyn FnMut()>::new(changed);
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _closure: closure })
    }
}

impl Drop for ResizeWatcher {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
