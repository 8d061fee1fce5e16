//! Drafts: typed text that is not in force, kept in local storage together with the text that it was typed over.

use crate::{address, browser};

/// The most bytes of a draft with its base. All of a site's local storage has about 5 MB.
const BYTES_MAX: usize = 500_000;

/// A kept text.
pub struct Draft {
    /// What was in force while it was typed.
    pub base: String,
    /// What was typed.
    pub text: String,
}

impl Draft {
    /// The draft under `key`. A figure in another page has none: it shows what its author chose.
    pub fn read(key: &str) -> Option<Self> {
        let stored = browser::stored(&storage_key(key)?)?;
        let (base, text) = serde_json::from_str(&stored).ok()?;
        Some(Self { base, text })
    }

    /// Replaces the draft under `key`.
    pub fn keep(key: &str, base: &str, text: &str) {
        if let Some(key) = storage_key(key).filter(|_| base.len() + text.len() <= BYTES_MAX) {
            browser::store(&key, &serde_json::json!([base, text]).to_string());
        }
    }

    /// Removes the draft under `key`.
    pub fn forget(key: &str) {
        if let Some(key) = storage_key(key) {
            browser::forget(&key);
        }
    }
}

fn storage_key(key: &str) -> Option<String> {
    (!address::is_embedded()).then(|| format!("typed.{key}"))
}
