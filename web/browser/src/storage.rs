//! Access to `localStorage`, with the key prefix that all pages of the site share.

use crate::window;
use std::rc::Rc;
use switchyard_drafts::storage::Write;
use web_sys::Storage;

/// Returns the value stored under `key`.
pub fn load_stored(key: &str) -> Option<String> {
    storage()?.get_item(&format!("switchyard.{key}")).ok()?
}

/// Returns all keys of the site with their values.
pub fn load_all_stored() -> Vec<(String, Rc<str>)> {
    let mut values = Vec::new();
    let Some(storage) = storage() else { return values };
    for index in 0..storage.length().unwrap_or_default() {
        if let Ok(Some(name)) = storage.key(index)
            && let Some(key) = name.strip_prefix("switchyard.")
            && let Ok(Some(value)) = storage.get_item(&name)
        {
            values.push((key.to_owned(), value.into()));
        }
    }
    values
}

/// Stores `value` under `key`, ignoring failure.
pub fn store(key: &str, value: &str) {
    try_store(key, value);
}

/// Writes the entries of `write` until the browser refuses one, and returns the rest.
pub fn store_entries(mut write: Write) -> Option<Write> {
    while let Some((key, value)) = write.entries.first() {
        match value {
            Some(value) if !try_store(key, value) => return Some(write),
            Some(_) => {}
            None => remove_stored(key),
        }
        write.entries.remove(0);
    }
    None
}

/// Stores `value` under `key`, and returns whether that succeeded.
fn try_store(key: &str, value: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(&format!("switchyard.{key}"), value).is_ok())
}

fn remove_stored(key: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(&format!("switchyard.{key}"));
    }
}

fn storage() -> Option<Storage> {
    window()?.local_storage().ok()?
}
