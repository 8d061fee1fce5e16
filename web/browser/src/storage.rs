//! Access to `localStorage`, with the key prefix that all pages of the site share.

use crate::window;
use web_sys::Storage;

/// Returns the value stored under `key`.
pub fn load_stored(key: &str) -> Option<String> {
    storage()?.get_item(&format!("switchyard.{key}")).ok()?
}

/// Stores `value` under `key`, ignoring failure.
pub fn store(key: &str, value: &str) {
    try_store(key, value);
}

/// Stores `value` under `key`, and returns whether that succeeded.
pub fn try_store(key: &str, value: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(&format!("switchyard.{key}"), value).is_ok())
}

/// Removes the value stored under `key`.
pub fn remove_stored(key: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(&format!("switchyard.{key}"));
    }
}

fn storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}
