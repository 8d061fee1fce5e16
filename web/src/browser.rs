//! Browser APIs: re-exports from [`switchyard_browser`], and helpers that only the playground (the
//! simulator's main page) needs. None of them panics when the browser refuses a call.

pub mod save;

// `read` reads the files that the user opens.
pub use switchyard_browser::{
    ResizeWatcher, copy_to_clipboard, document, focus_first, load_all_stored, prefers_dark,
    prefers_reduced_motion, query_element, read, root_element, store_entries, window,
};

use gloo_timers::callback::Timeout;
use js_sys::{Date, Object, Reflect};
use switchyard_browser::matches_media;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Element, Event, HtmlElement, HtmlSelectElement, Response};

/// Minimum window width for two panels side by side, in CSS pixels.
pub const WIDE_WINDOW_PX: f64 = 1_200.0;
/// Upper limit of a JavaScript `Date`, in milliseconds since 1970.
const DATE_LIMIT_MS: u64 = 8_640_000_000_000_000;

/// Enters or leaves fullscreen. If the browser refuses to enter it, the page just fills its window.
pub fn set_fullscreen(enable: bool) {
    let receiver = if enable {
        root_element().map(JsValue::from)
    } else if is_fullscreen() {
        document().map(JsValue::from)
    } else {
        return;
    };
    let name = if enable { "requestFullscreen" } else { "exitFullscreen" };
    let Some(receiver) = receiver else { return };

    let method = Reflect::get(&receiver, &name.into())
        .ok()
        .and_then(|function| function.dyn_into::<js_sys::Function>().ok());
    // Await the returned promise, so that a refusal is not reported as an unhandled rejection.
    let promise = method
        .and_then(|function| function.call0(&receiver).ok())
        .and_then(|promise| promise.dyn_into::<js_sys::Promise>().ok());
    if let Some(promise) = promise {
        spawn_local(async move {
            let _ = JsFuture::from(promise).await;
        });
    }
}

/// Returns whether the page is in presentation mode.
pub fn is_presenting() -> bool {
    root_element().is_some_and(|root| root.has_attribute("data-present"))
}

/// Returns whether the page is in fullscreen.
pub fn is_fullscreen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Returns the width of the window in CSS pixels.
pub fn window_width() -> f64 {
    let width = window().and_then(|window| window.inner_width().ok());
    width.and_then(|width| width.as_f64()).unwrap_or_default()
}

/// Moves the focus to the element with this id.
pub fn focus(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        // SVG elements have the same `focus` method, so the unchecked cast works for them too. If
        // the element cannot be focused, the focus is unchanged.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

/// Moves the focus to the element with `id` after the pending render has finished.
pub fn focus_soon(id: String) {
    Timeout::new(0, move || focus(&id)).forget();
}

/// Returns the focused element, unless it is the document's body.
pub fn focused_element() -> Option<Element> {
    document()?.active_element().filter(|element| element.tag_name() != "BODY")
}

/// Returns whether the focused element matches `selector`.
pub fn focus_matches(selector: &str) -> bool {
    focused_element().is_some_and(|focused| focused.matches(selector).unwrap_or(false))
}

/// Moves the focus from any control to the page itself, also from the host of an embedded page.
pub fn focus_page() {
    // If the browser refuses either call, the focus is unchanged.
    let _ = window().map(|window| window.focus());
    let _ = focused_element().map(|focused| focused.unchecked_into::<HtmlElement>().blur());
}

/// Takes the focus from a field, which then reports what has been typed into it.
pub fn end_edit() {
    if focus_matches("input, textarea, [contenteditable]") {
        // If the browser refuses, the field keeps the focus.
        let _ = focused_element().map(|field| field.unchecked_into::<HtmlElement>().blur());
    }
}

/// Returns whether the document has an element with `id`.
pub fn element_exists(id: &str) -> bool {
    document().is_some_and(|document| document.get_element_by_id(id).is_some())
}

/// Returns the scroll height of the first element that matches `selector`, in CSS pixels.
pub fn height_of(selector: &str) -> Option<u32> {
    u32::try_from(query_element(selector)?.scroll_height()).ok()
}

/// Selects the text of the element that matches `selector` and copies it with the legacy
/// `execCommand`, which needs no permission inside an iframe.
pub fn select_and_copy(selector: &str) -> Option<()> {
    let target = query_element(selector)?;
    window()?.get_selection().ok()??.select_all_children(&target).ok()?;
    document()?.unchecked_into::<web_sys::HtmlDocument>().exec_command("copy").ok()?.then_some(())
}

/// Returns the key's name as written in `ACTIONS`. `Shift+` is added only for keys that are not
/// characters.
pub fn key_name(key: &str, shift: bool) -> String {
    if key.chars().count() == 1 {
        return key.to_ascii_lowercase();
    }
    if shift { format!("Shift+{key}") } else { key.to_owned() }
}

/// Clicks on the element with this id.
pub fn click(id: &str) {
    let element = document().and_then(|document| document.get_element_by_id(id));
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        element.click();
    }
}

/// Returns the value of the `<select>` that fired `event`. After a choice by pointer, the element
/// is blurred so that the page's shortcuts work again. After a choice by keyboard, it keeps the
/// focus.
pub fn selected_value(event: &Event) -> Option<String> {
    let select: HtmlSelectElement = event.target()?.dyn_into().ok()?;
    // If the browser does not support `:focus-visible`, leave the focus unchanged.
    if !select.matches(":focus-visible").unwrap_or(true) {
        // A failure is harmless: the element just keeps the focus.
        let _ = select.blur();
    }
    Some(select.value())
}

/// Returns whether the window only fits one pane at a time, as on a phone. The media query matches
/// the style sheets.
pub fn is_narrow() -> bool {
    matches_media("(max-width: 639px), (max-width: 1023px) and (max-height: 559px)")
}

/// Returns whether the primary pointer is coarse, as on a touch screen.
pub fn is_touch_device() -> bool {
    matches_media("(pointer: coarse)")
}

/// Returns the height of the window in CSS pixels.
pub fn window_height() -> f64 {
    window()
        .and_then(|window| window.inner_height().ok())
        .and_then(|height| height.as_f64())
        .unwrap_or(800.0)
}

/// Returns whether the window has two columns. The media query matches the style sheets.
pub fn has_two_columns() -> bool {
    matches_media("(min-width: 1024px)")
}

/// Returns whether two panels fit side by side.
pub fn is_wide() -> bool {
    let width =
        window().and_then(|window| window.inner_width().ok()).and_then(|width| width.as_f64());
    width.unwrap_or(WIDE_WINDOW_PX) >= WIDE_WINDOW_PX
}

/// Returns whether the inspector (the details of the selected item) and the panels share a drawer.
/// The limits match `drawer.css`.
pub fn uses_drawer_layout() -> bool {
    window_width() >= 1024.0 && window_height() < 800.0
}

/// Fetches the site's file at `address` as text.
///
/// # Errors
/// Returns an error if the request fails or the response has an error status.
pub async fn fetch_text(address: &str) -> Result<String, String> {
    let describe_error =
        |error: JsValue| format!("{address}: {}", js_sys::Error::from(error).message());
    let window = window().ok_or("there is no window")?;
    let response = JsFuture::from(window.fetch_with_str(address))
        .await
        .map_err(describe_error)?
        .unchecked_into::<Response>();
    if !response.ok() {
        return Err(format!("{address}: {}", response.status()));
    }
    let text =
        JsFuture::from(response.text().map_err(describe_error)?).await.map_err(describe_error)?;
    text.as_string().ok_or_else(|| format!("{address}: no text"))
}

/// Returns the milliseconds since the page was opened.
pub fn now_ms() -> f64 {
    window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}

/// Formats `ms` (milliseconds since 1970) twice: for the locale `tag`, and in ISO 8601.
pub fn format_local_and_iso_time(ms: u64, tag: &str) -> (String, String) {
    let date = Date::new(&JsValue::from_f64(ms as f64));
    let style = Object::new();
    for part in ["dateStyle", "timeStyle"] {
        // Setting a property on a new object cannot fail.
        let _ = Reflect::set(&style, &part.into(), &"short".into());
    }
    // `toISOString` throws for a date that is out of range.
    let is_in_range = ms < DATE_LIMIT_MS;
    (
        date.to_locale_string(tag, &style).into(),
        if is_in_range { date.to_iso_string().into() } else { String::new() },
    )
}

/// Returns today's UTC date as `YYYY-MM-DD`, for file names.
pub fn today() -> String {
    String::from(Date::new_0().to_iso_string()).chars().take(10).collect()
}

/// Returns the browser's preferred language tag.
pub fn preferred_language() -> String {
    window().and_then(|window| window.navigator().language()).unwrap_or_default()
}

/// Calls `on_resize` whenever the element with `id` changes size.
pub fn watch_size(id: &str, on_resize: yew::Callback<()>) -> Option<ResizeWatcher> {
    ResizeWatcher::new(&document()?.get_element_by_id(id)?, move || on_resize.emit(()))
}
