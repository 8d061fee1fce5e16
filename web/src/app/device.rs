//! Reads the state of the user's device for the page.

use crate::browser;
use crate::page::{Device, Focus};
use js_sys::{Date, Math};

/// Returns the device as it is now.
pub(super) fn read() -> Device {
    // A figure that is saved as a single file has no worker.
    let has_worker = browser::query_element("meta[name=switchyard-worker]").is_some();
    Device {
        stopwatch: browser::now_ms,
        date_ms: Date::now() as u64,
        random: Math::random(),
        prefers_reduced_motion: browser::prefers_reduced_motion(),
        prefers_dark: browser::prefers_dark(),
        is_narrow: browser::is_narrow(),
        has_two_columns: browser::has_two_columns(),
        is_wide: browser::is_wide(),
        uses_drawer_layout: browser::uses_drawer_layout(),
        worker_count: if has_worker { switchyard_browser::core_count() } else { 0 },
        focus: Focus {
            is_in_inspector: browser::focus_matches(".side :focus-visible"),
            is_in_card: browser::focus_matches("#card:focus-visible, #card :focus-visible"),
            is_in_picture: browser::focus_matches(".picture :focus"),
        },
    }
}
