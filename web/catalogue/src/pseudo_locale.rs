//! Pseudo-localisation for tests: English with accents, 40 % longer, in brackets. Text that
//! bypasses the translation catalogue is recognisable by its plain letters, and layouts too tight
//! for German or Finnish show truncated text.
//!
//! `localStorage["switchyard.lang"] = "x-pseudo"` switches it on when the page is loaded.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};

/// The language tag of the pseudo-locale, as used in the `lang` attribute.
pub const TAG: &str = "x-pseudo";

static IS_ENABLED: AtomicBool = AtomicBool::new(false);

thread_local! {
    /// The cache of pseudo-localised strings. They are leaked, because the page's strings live as
    /// long as the page.
    static CACHE: RefCell<BTreeMap<&'static str, &'static str>> = const { RefCell::new(BTreeMap::new()) };
}

/// Enables pseudo-localisation if `tag` is [`TAG`], and disables it otherwise.
pub fn init(tag: &str) {
    IS_ENABLED.store(tag == TAG, Ordering::Relaxed);
}

/// Returns the pseudo-localised form of `text` if pseudo-localisation is enabled, or else `text`.
pub fn apply(text: &'static str) -> &'static str {
    if IS_ENABLED.load(Ordering::Relaxed) { pseudo_localise_cached(text) } else { text }
}

fn pseudo_localise_cached(text: &'static str) -> &'static str {
    CACHE.with_borrow_mut(|cache| {
        *cache.entry(text).or_insert_with(|| String::leak(pseudo_localise(text)))
    })
}

/// The accented lower-case and upper-case alphabets. The letters are as wide as the plain ones, but
/// extend further up or down.
const ACCENTED: [&str; 2] = ["åƀćđéƒğĥíĵķĺɱñóþɋŕšţúṽŵẋýž", "ÅƁĆĐÉƑĞĤÍĴĶĹṀÑÓÞɊŔŠŢÚṼŴẊÝŽ"];

/// Pseudo-localises `text`: accents every letter outside placeholders and appends words to make it
/// 40 % longer. For example, `Stop {0} now` becomes `[Šţóþ {0} ñóŵ one]`.
fn pseudo_localise(text: &str) -> String {
    let mut out = String::from("[");
    let mut in_placeholder = false;
    for ch in text.chars() {
        in_placeholder = (in_placeholder || ch == '{') && ch != '}';
        let accented = match ch {
            _ if in_placeholder => None,
            'a'..='z' => ACCENTED[0].chars().nth(ch as usize - 'a' as usize),
            'A'..='Z' => ACCENTED[1].chars().nth(ch as usize - 'A' as usize),
            _ => None,
        };
        out.push(accented.unwrap_or(ch));
    }
    let padding_len = text.chars().count() * 2 / 5;
    let mut filler_words = ["one", "two", "three", "four", "five", "six"].into_iter().cycle();
    let mut added = 0;
    while added < padding_len {
        let word = filler_words.next().unwrap_or_default();
        let word: String = word.chars().take((padding_len - added).max(1)).collect();
        added += word.len() + 1;
        out = out + " " + &word;
    }
    out + "]"
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Text;

    #[test]
    fn every_string_is_two_fifths_longer_with_its_placeholders() {
        for text in Text::all() {
            let plain = text.english();
            let long = pseudo_localise(text.english());
            assert!(long.chars().count() * 10 >= plain.chars().count() * 14, "{long}");
            for index in 0..9 {
                let placeholder = format!("{{{index}}}");
                assert_eq!(
                    long.matches(&placeholder).count(),
                    plain.matches(&placeholder).count(),
                    "{long}"
                );
            }
        }
        assert_eq!(pseudo_localise("Stop {0} now"), "[Šţóþ {0} ñóŵ one]");
    }
}
