//! Local storage, under the keys that all pages of the site read.

use crate::window;
use web_sys::Storage;

/// What was stored under `key`.
pub fn stored(key: &str) -> Option<String> {
    storage()?.get_item(&format!("switchyard.{key}")).ok()?
}

/// Stores `value`; a browser that does not allow it forgets.
pub fn store(key: &str, value: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(&format!("switchyard.{key}"), value);
    }
}

/// Forgets what was stored under `key`.
pub fn forget(key: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(&format!("switchyard.{key}"));
    }
}

fn storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}
