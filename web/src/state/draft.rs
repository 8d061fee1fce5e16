//! Drafts: edited text that has not been applied, kept in local storage together with the base text
//! that it was edited from.
//!
//! A key holds `[base, text, base, text, ...]`, the newest draft first, and one draft for each
//! base.

use crate::browser;

/// Maximum total size in bytes of the drafts under one key, including their bases. A site has about
/// 5 MB of local storage.
const BYTES_MAX: usize = 500_000;
/// Maximum number of drafts under one key. The oldest is evicted first.
const DRAFTS_MAX: usize = 8;

/// A stored edit that has not been applied.
pub struct Draft {
    /// The text that was in effect while the draft was typed.
    pub base: String,
    /// The edited text.
    pub text: String,
}

impl Draft {
    /// Returns the newest draft under `key` that satisfies `predicate`.
    pub fn find(key: &str, predicate: impl Fn(&Self) -> bool) -> Option<Self> {
        read_all(key).into_iter().find(predicate)
    }

    /// Replaces the draft of `base` under `key`. Returns whether it was stored.
    pub fn save(key: &str, base: &str, text: &str) -> bool {
        Self::rebase(key, base, base, text)
    }

    /// Saves `text` as the draft of `base` and removes the draft of `old_base`. Returns whether it
    /// was stored.
    pub fn rebase(key: &str, old_base: &str, base: &str, text: &str) -> bool {
        let mut drafts = read_all(key);
        drafts.retain(|draft| draft.base != base && draft.base != old_base);
        drafts.insert(0, Self { base: base.to_owned(), text: text.to_owned() });
        let mut bytes = 0;
        let fits = |draft: &&Self| {
            bytes += draft.base.len() + draft.text.len();
            bytes <= BYTES_MAX
        };
        let count = drafts.iter().take(DRAFTS_MAX).take_while(fits).count();
        count > 0 && write_all(key, &drafts[..count])
    }

    /// Removes the draft of `base` under `key`.
    pub fn forget(key: &str, base: &str) {
        let mut drafts = read_all(key);
        drafts.retain(|draft| draft.base != base);
        if drafts.is_empty() {
            browser::remove_stored(&storage_key(key));
        } else {
            write_all(key, &drafts);
        }
    }
}

fn read_all(key: &str) -> Vec<Draft> {
    let stored: Option<Vec<String>> =
        browser::load_stored(&storage_key(key)).and_then(|json| serde_json::from_str(&json).ok());
    let mut texts = stored.unwrap_or_default().into_iter();
    std::iter::from_fn(|| Some(Draft { base: texts.next()?, text: texts.next()? })).collect()
}

fn write_all(key: &str, drafts: &[Draft]) -> bool {
    let texts: Vec<_> = drafts.iter().flat_map(|draft| [&draft.base, &draft.text]).collect();
    browser::try_store(&storage_key(key), &serde_json::json!(texts).to_string())
}

fn storage_key(key: &str) -> String {
    format!("typed.{key}")
}
