//! Recognises a script in what a student typed or saved, and the changes that editors make to it.

use switchyard::class::INVISIBLE_CHARS;
use switchyard_text::to_half_width;

/// The texts with which a script can begin.
const SCRIPT_STARTS: [&str; 6] = ["//", "/*", "fn ", "private fn ", "let ", "const "];
/// The traces of HTML, of RTF, and of a link in Canvas's quiz report.
const MARKUP: [&str; 8] = ["&lt;", "&gt;", "&amp;", "&nbsp;", "<br", "</", "{\\rtf", "] (http"];

pub fn has_function(text: &str) -> bool {
    text.contains(['{', '｛'])
        && text.split(|ch: char| !ch.is_alphanumeric()).any(|word| word == "fn")
}

pub fn starts_like_script(text: &str) -> bool {
    SCRIPT_STARTS.iter().any(|start| text.trim_start().starts_with(start))
}

/// Returns whether the code in `text` has markup, or a symbol that a word processor substitutes for
/// an operator.
pub fn has_markup(text: &str) -> bool {
    text.lines().map(without_comment).any(|code| {
        code.contains(['≤', '≥', '≠', '…', '⇒']) || MARKUP.iter().any(|mark| code.contains(mark))
    })
}

/// Returns `text` without the prose around and between its declarations, or `None` if it has no
/// prose. This is a guess, which does not know about brackets in strings.
pub fn remove_prose(text: &str) -> Option<String> {
    let mut script = String::new();
    let mut has_prose = false;
    let mut depth = 0_usize;
    let mut is_in_comment = false;

    for line in normalise_typography(text).lines() {
        let code = without_comment(line).trim();
        let mut kept = line;
        if is_in_comment || code.starts_with("/*") {
            is_in_comment = !line.contains("*/");
        } else if depth > 0 || starts_like_script(code) || code.starts_with(['{', '}']) {
            depth += code.matches(['{', '(', '[']).count();
            depth = depth.saturating_sub(code.matches(['}', ')', ']']).count());
            if depth == 0
                && !code.ends_with(['}', ';'])
                && let Some(end) = code.rfind('}')
            {
                kept = &code[..=end];
            }
        } else if !code.is_empty() {
            kept = "";
        }

        has_prose |= kept != line;
        script += kept;
        script.push('\n');
    }
    has_prose.then_some(script)
}

/// Replaces the characters that word processors, web pages and Chinese keyboards substitute for
/// ASCII, and removes invisible characters.
pub fn normalise_typography(text: &str) -> String {
    let to_ascii = |ch: char| match ch {
        _ if INVISIBLE_CHARS.contains(&ch) => None,
        '“' | '”' | '„' => Some('"'),
        '‘' | '’' => Some('\''),
        '‐' | '‑' | '–' | '—' | '−' => Some('-'),
        _ if ch.is_whitespace() && !ch.is_ascii() => Some(' '),
        _ => Some(to_half_width(ch)),
    };
    text.chars().filter_map(to_ascii).collect()
}

fn without_comment(line: &str) -> &str {
    line.split("//").next().unwrap_or(line)
}
