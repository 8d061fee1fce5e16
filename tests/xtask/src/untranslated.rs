//! Finds errors that are written only in English.
//!
//! The core's error types require both languages, but released functions return a plain `String`,
//! for which the compiler would accept any literal.

use std::path::Path;

use anyhow::{Result, ensure};

use crate::source_search::search_rust_files;

/// The folders in `core` of the crates whose errors the playground shows.
const TRANSLATED_CRATES: [&str; 8] = [
    "foundation/base",
    "readers/import",
    "simulator/policies",
    "simulator/scenario",
    "simulator/script",
    "simulator/session",
    "simulator/trace",
    "simulator/world",
];
/// The source texts after which an expression is an error.
const ERROR_OPENINGS: [&str; 4] = ["Err(", "ok_or(", "ok_or_else(||", "map_err(|_|"];

/// Checks the translated crates of the workspace at `root`.
///
/// # Errors
/// Lists each error without a translation, with its file and line.
pub fn check(root: &Path) -> Result<()> {
    let folders = TRANSLATED_CRATES.map(|name| root.join("core").join(name).join("src"));
    let findings = search_rust_files(&folders, english_errors)?;
    ensure!(
        findings.is_empty(),
        "write these errors with `localise!(ENGLISH, CHINESE)`:\n{}",
        findings.join("\n")
    );
    Ok(())
}

/// Returns the line number and the text of each error that is a literal or a `format!` with words.
fn english_errors(source: &str) -> Vec<(usize, &str)> {
    let source = source.split("\nmod tests {").next().unwrap_or_default();
    let error_at = |(start, opening): (usize, &str)| {
        let expression = source[start + opening.len()..].trim_start_matches([' ', '\n', '{']);
        let literal = expression.trim_start_matches("format!(").trim_start().strip_prefix('"')?;
        let (text, _) = literal.split_once('"')?;
        // Every second piece is a placeholder.
        let mut fixed_pieces = text.split(['{', '}']).step_by(2);
        let has_words = fixed_pieces.any(|piece| piece.contains(char::is_alphabetic));
        has_words.then(|| (source[..=start].lines().count(), text))
    };
    ERROR_OPENINGS.iter().flat_map(|text| source.match_indices(text)).filter_map(error_at).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_with_untranslated_words_are_found() {
        let source = r#"Err(localise!("full", "已满"))
            Err(format!("{name} {cause}"))
            Err(format!(
                "{name} is down"))
            node.ok_or("no node")"#;
        assert_eq!(english_errors(source), [(3, "{name} is down"), (5, "no node")]);
    }
}
