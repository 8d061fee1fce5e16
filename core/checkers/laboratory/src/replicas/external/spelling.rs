//! Guesses the name that a student meant.

use switchyard_base::hint::nearest_word;
use switchyard_own_raft::MessageKind;

/// The fields of a node that the checker reads.
pub(super) const NODE_FIELDS: [&str; 7] =
    ["term", "role", "votedFor", "log", "commitIndex", "nextIndex", "matchIndex"];

/// Names from the paper and from other languages, each with the one that it has here.
const SYNONYMS: [(&str, &str); 7] = [
    ("currentTerm", "term"),
    ("state", "role"),
    ("add", "push"),
    ("append", "push"),
    ("has", "includes"),
    ("contains", "includes"),
    ("size", "length"),
];
/// The length from which a name within another suggests that they mean the same.
const CONTAINED_LENGTH_MIN: usize = 4;

/// Returns the one of `candidates` of which `word` is very likely a misspelling.
pub(super) fn likely_word<'a>(word: &str, candidates: &'a [impl AsRef<str>]) -> Option<&'a str> {
    let candidates: Vec<&str> = candidates.iter().map(AsRef::as_ref).collect();
    if candidates.contains(&word) {
        return None;
    }
    if let Some(meant) = candidates.iter().find(|meant| SYNONYMS.contains(&(word, meant))) {
        return Some(meant);
    }

    let lowercase: Vec<String> = candidates.iter().map(|it| it.to_ascii_lowercase()).collect();
    let lowercase: Vec<&str> = lowercase.iter().map(String::as_str).collect();
    let nearest = nearest_word(word, &lowercase)?;
    lowercase.iter().position(|candidate| *candidate == nearest).map(|index| candidates[index])
}

/// Returns whether `word` is a name that the paper or another language has for something.
pub(super) fn is_synonym(word: &str) -> bool {
    SYNONYMS.iter().any(|(synonym, _)| *synonym == word)
}

/// Returns the type of message that `word` paraphrases, as `AppendEntryResponse` does.
pub(super) fn likely_type(word: &str) -> Option<&'static str> {
    let is_reply = word.ends_with("Reply") || word.ends_with("Response");
    let kind = match (word.starts_with("Append"), word.contains("Vote"), is_reply) {
        (true, _, false) => MessageKind::AppendEntries,
        (true, _, true) => MessageKind::AppendEntriesReply,
        (false, true, false) => MessageKind::RequestVote,
        (false, true, true) => MessageKind::RequestVoteReply,
        (false, false, _) => return None,
    };
    (kind.name() != word).then_some(kind.name())
}

/// Returns the result of [`likely_word`], or else a candidate that is part of `word` or contains it.
pub(super) fn similar_word<'a>(word: &str, candidates: &'a [String]) -> Option<&'a str> {
    if let Some(meant) = likely_word(word, candidates) {
        return Some(meant);
    }

    let word = word.to_ascii_lowercase();
    candidates.iter().map(String::as_str).find(|candidate| {
        let candidate = candidate.to_ascii_lowercase();
        let is_contained = word.contains(&candidate) || candidate.contains(&word);
        is_contained && word != candidate && word.len().min(candidate.len()) >= CONTAINED_LENGTH_MIN
    })
}
