//! The browser's interfaces: those of [`switchyard_browser`], and those that only the playground needs. Everything fails softly.

pub mod save;

pub use switchyard_browser::{
    ResizeWatcher, copy, document, focus_first, is_dark, load, prefers_reduced_motion, read, remove, root, store,
    try_store, window,
};

use gloo_timers::callback::Timeout;
use js_sys::{Date, Object, Reflect};
use switchyard_browser::{element, matches_media};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Element, Event, HtmlElement, HtmlSelectElement, Response};

/// Where there is room for two panels side by side, in CSS pixels.
pub const WIDE_WINDOW_PX: f64 = 1_200.0;

/// Asks the browser for the whole screen, or gives it back. It may refuse: then the page fills its window.
pub fn set_fullscreen(fill: bool) {
    let owner =
        if fill { root().map(JsValue::from) } else { document().filter(|_| is_fullscreen()).map(JsValue::from) };
    let name = if fill { "requestFullscreen" } else { "exitFullscreen" };
    let Some(owner) = owner else { return };
    let asked = Reflect::get(&owner, &name.into()).ok().and_then(|ask| ask.dyn_into::<js_sys::Function>().ok());
    // The answer is a promise, of which a refusal has to be taken note of.
    let answer =
        asked.and_then(|ask| ask.call0(&owner).ok()).and_then(|answer| answer.dyn_into::<js_sys::Promise>().ok());
    if let Some(answer) = answer {
        spawn_local(async move {
            let _ = JsFuture::from(answer).await;
        });
    }
}

/// True while a run is presented.
pub fn is_presenting() -> bool {
    root().is_some_and(|root| root.has_attribute("data-present"))
}

/// True while the page has the whole screen.
pub fn is_fullscreen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// The width of the window in CSS pixels.
pub fn width() -> f64 {
    let width = window().and_then(|window| window.inner_width().ok());
    width.and_then(|width| width.as_f64()).unwrap_or_default()
}

/// Moves the focus to the element with this id.
pub fn focus(id: &str) {
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        // Elements of drawings are focused alike, under another interface. One that cannot be focused leaves the focus.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}

/// The same once what is drawn now is there.
pub fn focus_soon(id: String) {
    Timeout::new(0, move || focus(&id)).forget();
}

/// What has the focus; the page as a whole does not count.
pub fn focused() -> Option<Element> {
    document()?.active_element().filter(|element| element.tag_name() != "BODY")
}

/// True when the focus is within what this selector finds, or nowhere.
pub fn focus_is_in(selector: &str) -> bool {
    focused().is_none_or(|focused| focused.closest(selector).is_ok_and(|found| found.is_some()))
}

/// True when an element with this id is in the document.
pub fn element_exists(id: &str) -> bool {
    document().is_some_and(|document| document.get_element_by_id(id).is_some())
}

/// How high the first element of this kind is with all that is in it, in CSS pixels.
pub fn height_of(selector: &str) -> Option<u32> {
    u32::try_from(element(selector)?.scroll_height()).ok()
}

/// Selects the text of an element, and copies it in the old way, which a frame may do without a permission.
pub fn select_and_copy(selector: &str) -> Option<()> {
    let shown = element(selector)?;
    window()?.get_selection().ok()??.select_all_children(&shown).ok()?;
    document()?.unchecked_into::<web_sys::HtmlDocument>().exec_command("copy").ok()?.then_some(())
}

/// Clicks on the element with this id.
pub fn click(id: &str) {
    let element = document().and_then(|document| document.get_element_by_id(id));
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        element.click();
    }
}

/// What was chosen in a chooser. After a choice by pointer the keys are the page's again; after a choice by keyboard
/// the focus stays.
pub fn selected_value(event: &Event) -> Option<String> {
    let chooser: HtmlSelectElement = event.target()?.dyn_into().ok()?;
    // A browser that cannot tell leaves the focus where it is.
    if !chooser.matches(":focus-visible").unwrap_or(true) {
        // A chooser that cannot lose the focus keeps it.
        let _ = chooser.blur();
    }
    Some(chooser.value())
}

/// True where there is room for one part of the page at a time, as on a phone: as style sheets have it.
pub fn is_narrow() -> bool {
    matches_media("(max-width: 639px), (max-width: 1023px) and (max-height: 559px)")
}

/// True where fingers point.
pub fn is_touch_device() -> bool {
    matches_media("(pointer: coarse)")
}

fn window_px() -> f64 {
    let width = window().and_then(|window| window.inner_width().ok()).and_then(|width| width.as_f64());
    width.unwrap_or(1_024.0)
}

/// About how wide the timeline is, in CSS pixels, from the window alone: asking the element would make the browser lay out.
pub fn timeline_px() -> f64 {
    let width = window_px();
    // A phone gives it the whole width; elsewhere the other controls of the transport stand beside it.
    let beside = if width < 640.0 { 24.0 } else { 560.0 };
    (width - beside).max(120.0)
}

/// The height of the window in CSS pixels.
pub fn height() -> f64 {
    window().and_then(|window| window.inner_height().ok()).and_then(|height| height.as_f64()).unwrap_or(800.0)
}

/// True where two panels have room side by side.
pub fn is_wide() -> bool {
    let width = window().and_then(|window| window.inner_width().ok()).and_then(|width| width.as_f64());
    width.unwrap_or(WIDE_WINDOW_PX) >= WIDE_WINDOW_PX
}

/// True where inspector and panels share a drawer, as in `drawer.css`.
pub fn has_drawer() -> bool {
    width() >= 1024.0 && height() < 800.0
}

/// The text of a file of the site.
///
/// # Errors
/// Why it does not come.
pub async fn fetch_text(address: &str) -> Result<String, String> {
    let said = |error: JsValue| format!("{address}: {}", js_sys::Error::from(error).message());
    let window = window().ok_or("there is no window")?;
    let answer = JsFuture::from(window.fetch_with_str(address)).await.map_err(said)?.unchecked_into::<Response>();
    if !answer.ok() {
        return Err(format!("{address}: {}", answer.status()));
    }
    let text = JsFuture::from(answer.text().map_err(said)?).await.map_err(said)?;
    text.as_string().ok_or_else(|| format!("{address}: no text"))
}

/// Milliseconds since the page was opened.
pub fn now_ms() -> f64 {
    window().and_then(|window| window.performance()).map_or(0.0, |performance| performance.now())
}

/// A moment, in milliseconds since 1970: as people who speak the language of this tag read it, and as machines do.
pub fn date_and_time(ms: u64, tag: &str) -> (String, String) {
    let date = Date::new(&JsValue::from_f64(ms as f64));
    let style = Object::new();
    for part in ["dateStyle", "timeStyle"] {
        // An object made here takes every key.
        let _ = Reflect::set(&style, &part.into(), &"short".into());
    }
    // Later than any calendar, it has no name; asking for one would be an error.
    let known = ms < 8_640_000_000_000_000;
    (date.to_locale_string(tag, &style).into(), if known { date.to_iso_string().into() } else { String::new() })
}

/// Today, as file names have it.
pub fn today() -> String {
    String::from(Date::new_0().to_iso_string()).chars().take(10).collect()
}

/// What the browser says it prefers to speak.
pub fn preferred_language() -> String {
    window().and_then(|window| window.navigator().language()).unwrap_or_default()
}

/// Calls `changed` whenever the element with this id has another size.
pub fn watch_size(id: &str, changed: yew::Callback<()>) -> Option<ResizeWatcher> {
    ResizeWatcher::of(&document()?.get_element_by_id(id)?, move || changed.emit(()))
}
