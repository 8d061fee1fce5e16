//! Repair of pasted YAML: tabs before a line, no-break spaces, a fence of Markdown around the text, and
//! comments that only JavaScript knows.
//!
//! Only a text that is no YAML as it stands is changed, and each line stays where it was. Which of two lines is deeper is
//! plain as long as one's indentation begins with the other's; then each tab may stand for two blanks, as wide as the `- `
//! of a list. Where the width of a tab would decide, it stays, and the parser names its place.

use std::borrow::Cow;
use switchyard_base::yaml;

/// The text as it was meant.
#[doc(hidden)]
pub fn repair_yaml(text: &str) -> Cow<'_, str> {
    let is_json = text.trim_start().starts_with(['{', '[']);
    if let Some(escaped) = is_json.then(|| escape_json(text)).filter(|text| matches!(text, Cow::Owned(_))) {
        return Cow::Owned(repair_yaml(&escaped).into_owned());
    }
    let indented = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let has_tabs = text.contains('\t') && text.lines().any(|line| line[..indented(line)].contains('\t'));
    let has_fence = text.trim_start().starts_with(FENCE);
    if !(has_tabs || has_fence || text.contains(NO_BREAK) || is_json && text.contains("//")) || yaml::is_yaml(text) {
        return Cow::Borrowed(text);
    }
    let text = strip_fence(text).replace(NO_BREAK, " ");
    let tabs = has_tabs && widths_do_not_matter(text.lines().map(|line| (line, &line[..indented(line)])));
    let mut clean = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let (indentation, rest) = line.split_at(indented(line));
        if tabs {
            clean.push_str(&indentation.replace('\t', "  "))
        } else {
            clean.push_str(indentation)
        }
        clean.push_str(if is_json && rest.starts_with("//") { "\n" } else { rest });
    }
    Cow::Owned(clean)
}

/// JSON with escapes for the characters that its texts may hold as they are, and those of YAML may not.
pub(crate) fn escape_json(json: &str) -> Cow<'_, str> {
    let is_barred = |letter: char| matches!(letter, '\u{7f}'..='\u{84}' | '\u{86}'..='\u{9f}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}');
    if !json.contains(is_barred) {
        return Cow::Borrowed(json);
    }
    let mut text = String::with_capacity(json.len() + 64);
    for letter in json.chars() {
        if is_barred(letter) { text.push_str(&format!("\\u{:04x}", u32::from(letter))) } else { text.push(letter) }
    }
    Cow::Owned(text)
}

/// What copying from a page puts where blanks were.
const NO_BREAK: char = '\u{a0}';

/// What Markdown puts around a text.
const FENCE: &str = "```";

/// The text inside a fence of Markdown, its lines where they were.
#[doc(hidden)]
pub fn strip_fence(text: &str) -> Cow<'_, str> {
    let start = text.len() - text.trim_start().len();
    if !text[start..].starts_with(FENCE) {
        return Cow::Borrowed(text);
    }
    let above = text[..start].matches('\n').count() + 1;
    let inside = text[start..].split_once('\n').map_or("", |(_, rest)| rest);
    let inside = inside.rsplit_once("\n```").map_or(inside, |(inside, _)| inside);
    Cow::Owned(format!("{}{inside}\n", "\n".repeat(above)))
}

fn widths_do_not_matter<'a>(lines: impl Iterator<Item = (&'a str, &'a str)>) -> bool {
    let mut last = "";
    let mut lines = lines.filter(|(line, _)| !line.trim().is_empty());
    lines.all(|(_, indentation)| {
        let before = std::mem::replace(&mut last, indentation);
        indentation.starts_with(before) || before.starts_with(indentation)
    })
}
