//! Drafts: typed text that is not in force, kept in local storage together with the text that it was typed over.

use crate::browser;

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
    /// The draft under `key`.
    pub fn read(key: &str) -> Option<Self> {
        let stored = browser::load(&storage_key(key))?;
        let (base, text) = serde_json::from_str(&stored).ok()?;
        Some(Self { base, text })
    }

    /// Replaces the draft under `key`; false when the browser does not keep it.
    pub fn save(key: &str, base: &str, text: &str) -> bool {
        let fits = base.len() + text.len() <= BYTES_MAX;
        fits && browser::try_store(&storage_key(key), &serde_json::json!([base, text]).to_string())
    }

    /// Removes the draft under `key`.
    pub fn forget(key: &str) {
        browser::remove(&storage_key(key));
    }
}

fn storage_key(key: &str) -> String {
    format!("typed.{key}")
}
