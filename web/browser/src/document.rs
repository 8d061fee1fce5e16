//! The window, the document and its elements.

use js_sys::Reflect;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlElement, ResizeObserver, Window};

/// Returns the browser's `window` object, which every page has.
pub fn window() -> Option<Window> {
    web_sys::window()
}

/// Returns the page's document.
pub fn document() -> Option<Document> {
    window()?.document()
}

/// Returns the root `<html>` element, which carries the language and the theme.
pub fn root_element() -> Option<Element> {
    document()?.document_element()
}

/// Returns the first element that matches `selector`.
pub fn query_element(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Moves the focus to the first element that a selector matches.
pub fn focus_first(selector: &str) {
    if let Some(element) = query_element(selector) {
        // SVG elements have the same `focus` method, so the unchecked cast works for them too. If
        // the element cannot be focused, the focus does not move.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

/// Returns the `message` property of a JavaScript error or error event.
pub fn error_message(error: &JsValue) -> String {
    Reflect::get(error, &"message".into())
        .ok()
        .and_then(|message| message.as_string())
        .unwrap_or_default()
}

/// A `ResizeObserver` for one element, which disconnects when dropped.
pub struct ResizeWatcher {
    observer: ResizeObserver,
    _closure: Closure<dyn FnMut()>,
}

impl ResizeWatcher {
    /// Calls `on_resize` once for the current size of `element`, and again whenever that changes.
    pub fn new(element: &Element, on_resize: impl FnMut() + 'static) -> Option<Self> {
        let closure = Closure::<dyn FnMut()>::new(on_resize);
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
