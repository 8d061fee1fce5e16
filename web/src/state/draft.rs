//! Drafts: typed text that is not in force, kept in local storage together with the text that it was typed over.
//!
//! A key holds `[base, text, base, text, ...]`, the newest draft first, and one draft for each base.

use crate::browser;

/// The most bytes of the drafts under one key, with their bases. All of a site's local storage has about 5 MB.
const BYTES_MAX: usize = 500_000;
/// The most drafts under one key; the oldest gives way.
const DRAFTS_MAX: usize = 8;

/// A kept text.
pub struct Draft {
    /// What was in force while it was typed.
    pub base: String,
    /// What was typed.
    pub text: String,
}

impl Draft {
    /// The newest draft under `key` that fits.
    pub fn find(key: &str, fits: impl Fn(&Self) -> bool) -> Option<Self> {
        read_all(key).into_iter().find(fits)
    }

    /// Replaces the draft of `base` under `key`; false when the browser does not keep it.
    pub fn save(key: &str, base: &str, text: &str) -> bool {
        Self::rebase(key, base, base, text)
    }

    /// The same for a draft that was typed over `old_base` until now.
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
            browser::remove(&storage_key(key));
        } else {
            write_all(key, &drafts);
        }
    }
}

fn read_all(key: &str) -> Vec<Draft> {
    let stored: Option<Vec<String>> = browser::load(&storage_key(key)).and_then(|it| serde_json::from_str(&it).ok());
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
