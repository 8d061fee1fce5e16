//! Helpers for error messages: "did you mean" suggestions, and truncation of long texts.

use switchyard_text::{Message, suggestion_suffix};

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
    let distance = |candidate: &str| strsim::osa_distance(&word.to_ascii_lowercase(), candidate);
    let (distance, candidate) =
        candidates.iter().map(|candidate| (distance(candidate), *candidate)).min()?;
    (distance <= (candidate.len() / 3).min(2)).then_some(candidate)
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
