//! The address bar, which always holds what is seen.

use super::{Lab, Origin, ViewSettings};
use crate::address::Query;
use crate::browser;
use wasm_bindgen::JsValue;

/// What the address asks for.
pub(super) fn settings_from_address() -> ViewSettings {
    let query = Query::read(&browser::window().location().search().unwrap_or_default());
    ViewSettings { source: browser::fragment(), origin: Origin::Address, query, window: None }
}

impl Lab {
    /// What stands after the `#`.
    pub(super) fn link(&self) -> Option<&str> {
        self.displayed.as_ref()?.shown.about.link.as_deref()
    }

    /// The whole address of what is seen.
    pub(super) fn address(&self) -> Option<String> {
        Some(self.displayed.as_ref()?.view_settings.query.address(&browser::page_url(), self.link()?))
    }

    /// Another subject is an `entry` of the browser's history; another look at the same one is not.
    pub(super) fn write_address(&self, entry: bool) {
        let address = self.address().unwrap_or_else(browser::page_url);
        let window = browser::window();
        if let Ok(history) = window.history()
            && window.location().href().is_ok_and(|there| there != address)
        {
            let write =
                if entry { web_sys::History::push_state_with_url } else { web_sys::History::replace_state_with_url };
            let _ = write(&history, &JsValue::NULL, "", Some(&address));
        }
    }
}
