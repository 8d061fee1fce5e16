//! Keeps the browser's URL in sync with the view that `Lab`, the root component of the laboratory
//! page, displays.

use super::{InputOrigin, Lab, ViewSettings};
use crate::address::{Query, student_parameter, with_student};
use crate::browser;
use crate::drafts::EntryText;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

/// Returns the view that the current URL requests, with no time window selected.
pub(super) fn settings_from_address() -> ViewSettings {
    let query = Query::parse(&browser::window().location().search().unwrap_or_default());
    ViewSettings { source: browser::fragment(), origin: InputOrigin::Address, query, window: None }
}

/// Returns the parameter `student` of the current URL.
pub(super) fn student_in_address() -> Option<String> {
    student_parameter(&browser::window().location().search().ok()?)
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
        let mut address = self.current_url().unwrap_or_else(browser::page_url);
        if let Some(student) = student_in_address() {
            address = with_student(&address, &student);
        }

        let window = browser::window();
        if let Ok(history) = window.history()
            && window.location().href().is_ok_and(|current| current != address)
        {
            let write = if adds_history_entry {
                web_sys::History::push_state_with_url
            } else {
                web_sys::History::replace_state_with_url
            };
            let _ = write(&history, &self.entry_state(), "", Some(&address));
        }
    }

    /// Lets the present entry of the history remember the typed text, which its URL may lack.
    pub(super) fn write_entry_text(&self) {
        if let Ok(history) = browser::window().history() {
            // A browser may limit the size and the rate. The draft has the text all the same.
            let _ = history.replace_state(&self.entry_state(), "");
        }
    }

    /// Opens the editor if there is typed text for the present entry of the history.
    pub(super) fn open_entry_text(&mut self) {
        self.drafts.open(read_entry_text(), browser::fragment().length() > 0);
        self.editing |= self.drafts.typed().is_some();
    }

    fn entry_state(&self) -> JsValue {
        let Some(EntryText { text, is_unsaved }) = self.drafts.entry_text() else {
            return JsValue::NULL;
        };
        Array::of2(&JsValue::from_str(&text), &is_unsaved.into()).into()
    }
}

fn read_entry_text() -> Option<EntryText> {
    let state: Array = browser::window().history().ok()?.state().ok()?.dyn_into().ok()?;
    Some(EntryText { text: state.get(0).as_string()?.into(), is_unsaved: state.get(1).is_truthy() })
}
