//! Helpers for error messages: "did you mean" suggestions, and truncation of long texts.

/// ` (did you mean "x"?)` for the word of `known` that is a slip for each three letters away from `word`, and two at
/// most; else nothing.
pub fn hint(word: &str, known: &[&str]) -> String {
    nearest_word(word, known).map(|other| format!(" (did you mean {other:?}?)")).unwrap_or_default()
}

/// The word that [`hint`] suggests.
#[doc(hidden)]
pub fn nearest_word<'a>(word: &str, known: &[&'a str]) -> Option<&'a str> {
    // Longer than any known word by more than two slips: not worth comparing.
    if word.len() > 64 {
        return None;
    }
    let slips = |other: &str| strsim::osa_distance(&word.to_ascii_lowercase(), other);
    let (slips, other) = known.iter().map(|other| (slips(other), *other)).min()?;
    (slips <= (other.len() / 3).min(2)).then_some(other)
}

/// What a message shows of a text that may be long.
pub fn short(text: &str) -> String {
    cut(text, 40)
}

/// The first `shown` characters of a text, and whether there were more.
pub fn cut(text: &str, shown: usize) -> String {
    match text.char_indices().nth(shown) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::hint;

    #[test]
    fn near_words_are_offered_and_far_ones_are_not() {
        assert_eq!(hint("fcsf", &["sjf", "fcfs"]), " (did you mean \"fcfs\"?)");
        assert_eq!(hint("Nodes", &["nodes"]), " (did you mean \"nodes\"?)");
        assert_eq!(hint("lottery", &["sjf", "fcfs"]), "");
        assert_eq!(hint("fifo", &["fcfs"]), "");
        assert_eq!(hint("B", &["A"]), "");
    }
}
