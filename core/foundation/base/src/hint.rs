//! Helpers for error messages: "did you mean" suggestions, and truncation of long texts.

use switchyard_text::{Message, suggestion_suffix};

/// The largest number of edits between a word and its suggestion.
const EDITS_MAX: usize = 2;

/// Returns ` (did you mean "x"?)` for the candidate closest to `word`, or an empty string if none
/// is close. One edit is allowed per three letters of the candidate, and two at most.
pub fn spelling_hint(word: &str, candidates: &[&str]) -> Message {
    suggestion_suffix(nearest_word(word, candidates))
}

/// Returns the candidate that [`spelling_hint`] would suggest.
pub fn nearest_word<'a>(word: &str, candidates: &[&'a str]) -> Option<&'a str> {
    // Skip very long words, which are costly to compare and unlikely to be close to a candidate.
    if word.len() > 64 {
        return None;
    }

    // Each character by which two lengths differ takes an edit, which rules out most candidates.
    let word = word.to_ascii_lowercase();
    let length = word.chars().count();
    let (distance, candidate) = candidates
        .iter()
        .filter(|candidate| candidate.chars().count().abs_diff(length) <= EDITS_MAX)
        .map(|candidate| (strsim::osa_distance(&word, candidate), *candidate))
        .min()?;
    (distance <= (candidate.len() / 3).min(EDITS_MAX)).then_some(candidate)
}

/// Truncates `text` to 40 characters and an ellipsis, for quoting in a message.
pub fn truncate_for_message(text: &str) -> String {
    truncate_chars(text, 40)
}

/// Returns the first `max_chars` characters of `text`, followed by `...` if there were more.
pub fn truncate_chars(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::spelling_hint;

    #[test]
    fn near_words_are_offered_and_far_ones_are_not() {
        assert_eq!(spelling_hint("fcsf", &["sjf", "fcfs"]), " (did you mean \"fcfs\"?)");
        assert_eq!(spelling_hint("Nodes", &["nodes"]), " (did you mean \"nodes\"?)");
        assert_eq!(spelling_hint("lottery", &["sjf", "fcfs"]), "");
        assert_eq!(spelling_hint("fifo", &["fcfs"]), "");
        assert_eq!(spelling_hint("B", &["A"]), "");
    }
}
