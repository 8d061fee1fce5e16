//! Keeps the browser's URL in sync with the view that `Lab`, the root component of the laboratory
//! page, displays.

use super::{InputOrigin, Lab, ViewSettings};
use crate::address::Query;
use crate::browser;
use wasm_bindgen::JsValue;

/// Returns the view that the current URL requests, with no time window selected.
pub(super) fn settings_from_address() -> ViewSettings {
    let query = Query::parse(&browser::window().location().search().unwrap_or_default());
    ViewSettings { source: browser::fragment(), origin: InputOrigin::Address, query, window: None }
}

impl Lab {
    /// Returns the URL fragment that encodes the displayed scenario or file.
    pub(super) fn url_fragment(&self) -> Option<&str> {
        self.displayed.as_ref()?.rendered.info.link.as_deref()
    }

    /// Returns the full URL of the displayed view.
    pub(super) fn current_url(&self) -> Option<String> {
        Some(
            self.displayed
                .as_ref()?
                .view_settings
                .query
                .to_url(&browser::page_url(), self.url_fragment()?),
        )
    }

    /// Updates the browser's URL. Pushes a history entry if `adds_history_entry` is true, and
    /// otherwise replaces the current one.
    pub(super) fn write_address(&self, adds_history_entry: bool) {
        let address = self.current_url().unwrap_or_else(browser::page_url);
        let window = browser::window();
        if let Ok(history) = window.history()
            && window.location().href().is_ok_and(|current| current != address)
        {
            let write = if adds_history_entry {
                web_sys::History::push_state_with_url
            } else {
                web_sys::History::replace_state_with_url
            };
            let _ = write(&history, &JsValue::NULL, "", Some(&address));
        }
    }
}
