//! Repair of pasted YAML: tab indentation, no-break spaces, a surrounding Markdown code fence, and
//! JavaScript-style comments in JSON.
//!
//! These repairs apply only to text that is not valid YAML, and they preserve line numbers. Nesting
//! is unambiguous if, of every two adjacent lines, one's indentation is a prefix of the other's.
//! Each tab then becomes two spaces, the width of a list's `- `. If the nesting would depend on the
//! tab width, the tabs stay and the parser reports their position.

use std::borrow::Cow;
use switchyard_base::yaml;

/// Returns `text` with common copy-and-paste damage repaired.
pub fn repair_yaml(text: &str) -> Cow<'_, str> {
    let is_json = text.trim_start().starts_with(['{', '[']);
    if is_json && let Cow::Owned(escaped) = escape_json(text) {
        return Cow::Owned(repair_yaml(&escaped).into_owned());
    }

    let indent_len = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let has_tabs =
        text.contains('\t') && text.lines().any(|line| line[..indent_len(line)].contains('\t'));
    let has_fence = text.trim_start().starts_with(FENCE);
    if !(has_tabs || has_fence || text.contains(NO_BREAK_SPACE) || is_json && text.contains("//"))
        || yaml::is_yaml(text)
    {
        return Cow::Borrowed(text);
    }

    let text = strip_fence(text).replace(NO_BREAK_SPACE, " ");
    let replace_tabs = has_tabs
        && is_tab_width_irrelevant(text.lines().map(|line| (line, &line[..indent_len(line)])));
    let mut clean = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let (indentation, rest) = line.split_at(indent_len(line));
        if replace_tabs {
            clean.push_str(&indentation.replace('\t', "  "))
        } else {
            clean.push_str(indentation)
        }
        clean.push_str(if is_json && rest.starts_with("//") { "\n" } else { rest });
    }
    Cow::Owned(clean)
}

/// Escapes the characters that JSON strings may contain literally but YAML strings may not.
pub(crate) fn escape_json(json: &str) -> Cow<'_, str> {
    let needs_escape = |ch: char| matches!(ch, '\u{7f}'..='\u{84}' | '\u{86}'..='\u{9f}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}');
    if !json.contains(needs_escape) {
        return Cow::Borrowed(json);
    }
    let mut text = String::with_capacity(json.len() + 64);
    for ch in json.chars() {
        if needs_escape(ch) {
            text.push_str(&format!("\\u{:04x}", u32::from(ch)))
        } else {
            text.push(ch)
        }
    }
    Cow::Owned(text)
}

/// The no-break space, which often replaces spaces in text copied from a web page.
const NO_BREAK_SPACE: char = '\u{a0}';

/// The delimiter of a Markdown code block.
const FENCE: &str = "```";

/// Removes a Markdown code fence around `text`, preserving line numbers.
pub fn strip_fence(text: &str) -> Cow<'_, str> {
    let start = text.len() - text.trim_start().len();
    if !text[start..].starts_with(FENCE) {
        return Cow::Borrowed(text);
    }
    let skipped_lines = text[..start].matches('\n').count() + 1;
    let inside = text[start..].split_once('\n').map_or("", |(_, rest)| rest);
    let inside = inside.rsplit_once("\n```").map_or(inside, |(inside, _)| inside);
    Cow::Owned(format!("{}{inside}\n", "\n".repeat(skipped_lines)))
}

fn is_tab_width_irrelevant<'a>(lines: impl Iterator<Item = (&'a str, &'a str)>) -> bool {
    let mut last = "";
    let mut lines = lines.filter(|(line, _)| !line.trim().is_empty());
    lines.all(|(_, indentation)| {
        let before = std::mem::replace(&mut last, indentation);
        indentation.starts_with(before) || before.starts_with(indentation)
    })
}
