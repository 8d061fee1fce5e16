//! Fetches CodeMirror, whose file the bundler names in the page's `switchyard-editor` meta tag.

use crate::browser;
use gloo_events::EventListener;
use web_sys::Element;

/// The ID of the script element, which exists while the script is loading or has loaded.
const SCRIPT_ID: &str = "editor-script";

/// Starts to load the editor, unless that has been done or the page has none.
pub fn load_editor() {
    if !browser::element_exists(SCRIPT_ID) {
        // Without the script, the plain text area serves.
        let _ = append_script();
    }
}

/// Gives `area` the attribute `data-composing` while an input method is at work in it. CodeMirror
/// may arrive just then, and has to wait.
pub fn track_composition(area: &Element) -> Vec<EventListener> {
    let mut listeners = Vec::new();
    for (event, is_composing) in [("compositionstart", true), ("compositionend", false)] {
        let target = area.clone();
        listeners.push(EventListener::new(area, event, move |_| {
            let _ = target.toggle_attribute_with_force("data-composing", is_composing);
        }));
    }
    listeners
}

fn append_script() -> Option<()> {
    let url = browser::query_element("meta[name='switchyard-editor']")?.get_attribute("content")?;
    let script = browser::document()?.create_element("script").ok()?;
    script.set_id(SCRIPT_ID);
    script.set_attribute("src", &url).ok()?;

    // After a failure, the next editor that opens tries again.
    let failed = script.clone();
    EventListener::once(&script, "error", move |_| failed.remove()).forget();
    browser::query_element("head")?.append_child(&script).ok().map(drop)
}
