//! Puzzles: exercises in which a student configures an experiment or a scenario with a few choices,
//! and a checker grades the result.
//!
//! A puzzle has so few combinations that its solutions are listed here, so completion codes (a
//! student's proof of a solution) are verified without the checkers. The website's build grades
//! every combination and fails if this list differs. The content of a code is the base64url
//! encoding of the choices (one byte each) and the four-byte checksum that every code has.

use super::completion_code::{CODE_PREFIX, checksum};
use super::{CodeError, Grade};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use switchyard_base::hint::truncate_for_message;

/// The key of each puzzle and its solutions in ascending order. A solution holds the index of the
/// selected option for each choice. Invariant: a released solution is never removed, since issued
/// codes contain it.
const SOLUTIONS: &[(&str, &[&[u8]])] = &[
    ("clocks", &[&[1, 2, 1]]),
    ("spares", &[&[1, 2]]),
    ("quorums", &[&[1, 2]]),
    ("linearizable", &[&[0, 0, 1, 0], &[0, 1, 0, 1], &[1, 0, 1, 0], &[1, 0, 1, 1]]),
    ("commit", &[&[1, 2, 1]]),
    ("alerts", &[&[1, 2]]),
    ("authentication", &[&[1, 2]]),
    ("security", &[&[2, 1, 1]]),
];

/// Returns the keys of all puzzles, in the order of the lessons.
pub fn keys() -> impl Iterator<Item = &'static str> {
    SOLUTIONS.iter().map(|(key, _)| *key)
}

/// Returns the solutions of the puzzle named `key`, if it exists.
pub fn solutions(key: &str) -> Option<&'static [&'static [u8]]> {
    SOLUTIONS.iter().find(|(entry_key, _)| *entry_key == key).map(|(_, solutions)| *solutions)
}

/// Returns the completion code for `choices`, if they solve the puzzle named `key`.
pub fn code(key: &str, choices: &[u8]) -> Option<String> {
    solutions(key)?.contains(&choices).then(|| encode_code(key, choices))
}

fn encode_code(key: &str, choices: &[u8]) -> String {
    format!(
        "{CODE_PREFIX}.{key}.{}",
        URL_SAFE_NO_PAD.encode([choices, &checksum(key, choices)].concat())
    )
}

/// Verifies a completion code and returns the key of the puzzle that it solves.
///
/// # Errors
/// Returns an error if the code does not prove a solution. A code for an exercise that is not a
/// puzzle gives [`CodeError::Unknown`].
pub fn verify(text: &str) -> Result<&'static str, CodeError> {
    let mut parts = text.trim().splitn(3, '.');
    let (Some(CODE_PREFIX), Some(name), Some(content)) = (parts.next(), parts.next(), parts.next())
    else {
        return Err(CodeError::NoCode(truncate_for_message(text)));
    };
    let &(key, solutions) = SOLUTIONS
        .iter()
        .find(|(key, _)| *key == name)
        .ok_or_else(|| CodeError::Unknown(truncate_for_message(name)))?;
    let bytes = URL_SAFE_NO_PAD.decode(content).unwrap_or_default();
    let checked = bytes
        .split_last_chunk::<4>()
        .filter(|(choices, stored_checksum)| **stored_checksum == checksum(key, choices));
    // A wrong checksum means that the code was changed after it was issued.
    let (choices, _) = checked.ok_or(CodeError::Changed)?;
    if solutions.contains(&choices) {
        Ok(key)
    } else {
        // A puzzle has no goals to reach on the way, no prohibitions to break and no trace to hash.
        // Its only goal applies at the end, and is missed.
        Err(CodeError::Unsolved(Grade {
            reached: Vec::new(),
            violation: None,
            end: vec![false],
            fingerprint: 0,
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_support::Edited as _;

    #[test]
    fn verify_accepts_only_the_unaltered_code_of_a_solution() {
        let solved = code("clocks", &[1, 2, 1]).unwrap();
        assert_eq!(verify(&solved), Ok("clocks"));
        assert_eq!(verify(&solved.edited("clocks", "commit")), Err(CodeError::Changed));
        assert_eq!(verify(&solved[..solved.len() - 1]), Err(CodeError::Changed));
        assert_eq!(verify("SY1.queues.AAAA"), Err(CodeError::Unknown("queues".to_owned())));
        assert_eq!(code("clocks", &[0, 0, 0]), None);
        assert!(matches!(verify(&encode_code("clocks", &[0, 0, 0])), Err(CodeError::Unsolved(_))));
    }
}
