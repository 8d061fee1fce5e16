//! Local storage, under the keys that all pages of the site read.

use crate::window;
use web_sys::Storage;

/// What was stored under `key`.
pub fn load(key: &str) -> Option<String> {
    storage()?.get_item(&format!("switchyard.{key}")).ok()?
}

/// Stores `value`; a browser that does not allow it forgets.
pub fn store(key: &str, value: &str) {
    try_store(key, value);
}

/// The same; false when it was not stored.
pub fn try_store(key: &str, value: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(&format!("switchyard.{key}"), value).is_ok())
}

/// Forgets what was stored under `key`.
pub fn remove(key: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(&format!("switchyard.{key}"));
    }
}

fn storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}
