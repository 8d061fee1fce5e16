//! Puzzles: the exercises of the laboratory, in which a student makes a few choices and a checker judges the result.
//!
//! A puzzle has so few combinations that its solutions are listed here, and a code is verified without the checkers. The site's
//! build judges every combination, and stops when the list differs. The content of a code is base64url of the choices, a byte
//! each, and the four bytes that check any code.

use super::code::{FORMAT, checksum};
use super::{Grade, Refused};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use switchyard_base::hint::short;

/// Each puzzle's key and solutions, in rising order. A solution has the place of the chosen option for each choice.
/// Invariant: a released solution stays, since codes carry it.
const SOLUTIONS: &[(&str, &[&[u8]])] = &[
    ("clocks", &[&[1, 2, 1]]),
    ("quorums", &[&[1, 2]]),
    ("linearizable", &[&[0, 0, 1, 0], &[0, 1, 0, 1], &[1, 0, 1, 0], &[1, 0, 1, 1]]),
    ("commit", &[&[1, 2, 1]]),
    ("security", &[&[2, 1, 1]]),
];

/// The keys of all puzzles, in the order of the lessons.
pub fn keys() -> impl Iterator<Item = &'static str> {
    SOLUTIONS.iter().map(|(key, _)| *key)
}

/// The solutions of the puzzle with this key, if there is one.
pub fn solutions(key: &str) -> Option<&'static [&'static [u8]]> {
    SOLUTIONS.iter().find(|(known, _)| *known == key).map(|(_, solutions)| *solutions)
}

/// The completion code for choices that solve a puzzle.
pub fn code(key: &str, choices: &[u8]) -> Option<String> {
    solutions(key)?.contains(&choices).then(|| encode_code(key, choices))
}

fn encode_code(key: &str, choices: &[u8]) -> String {
    format!("{FORMAT}.{key}.{}", URL_SAFE_NO_PAD.encode([choices, &checksum(key, choices)].concat()))
}

/// The key of the puzzle that a code solves.
///
/// # Errors
/// Why it is no proof; the code of any other exercise is [`Refused::Unknown`].
pub fn verify(text: &str) -> Result<&'static str, Refused> {
    let mut parts = text.trim().splitn(3, '.');
    let (Some(FORMAT), Some(name), Some(content)) = (parts.next(), parts.next(), parts.next()) else {
        return Err(Refused::NoCode(short(text)));
    };
    let &(key, solutions) =
        SOLUTIONS.iter().find(|(key, _)| *key == name).ok_or_else(|| Refused::Unknown(short(name)))?;
    let bytes = URL_SAFE_NO_PAD.decode(content).unwrap_or_default();
    let checked = bytes.split_last_chunk::<4>().filter(|(choices, sum)| **sum == checksum(key, choices));
    if solutions.contains(&checked.ok_or(Refused::Changed)?.0) {
        Ok(key)
    } else {
        Err(Refused::Unsolved(Grade { reached: Vec::new(), broken: None, end: vec![false], fingerprint: 0 }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_unchanged_code_of_a_solution_holds() {
        let solved = code("clocks", &[1, 2, 1]).unwrap();
        assert_eq!(verify(&solved), Ok("clocks"));
        assert_eq!(verify(&solved.replace("clocks", "commit")), Err(Refused::Changed));
        assert_eq!(verify(&solved[..solved.len() - 1]), Err(Refused::Changed));
        assert_eq!(verify("SY1.queues.AAAA"), Err(Refused::Unknown("queues".to_owned())));
        assert_eq!(code("clocks", &[0, 0, 0]), None);
        assert!(matches!(verify(&encode_code("clocks", &[0, 0, 0])), Err(Refused::Unsolved(_))));
    }
}
