//! Splits Rhai into words. The source may be invalid, so it is scanned rather than parsed.

/// Returns the names, keywords and numbers of `source`, without those in comments and strings.
pub fn words(source: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut rest = source;
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '/' if rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
            '/' if rest.starts_with("/*") => rest[2..].find("*/").map_or(rest.len(), |end| end + 4),
            '"' | '\'' | '`' => string_length(first, rest),
            _ if is_identifier_char(first) => {
                let length = rest.find(|it| !is_identifier_char(it)).unwrap_or(rest.len());
                words.push(&rest[..length]);
                length
            }
            _ => first.len_utf8(),
        };
        rest = &rest[length..];
    }
    words
}

/// Returns whether `character` can be part of an identifier.
pub fn is_identifier_char(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// Returns the length of the string literal at the start of `rest`. Only a backtick string can span
/// lines.
fn string_length(quote: char, rest: &str) -> usize {
    let mut is_escaped = false;
    for (index, character) in rest.char_indices().skip(1) {
        match character {
            '\n' if quote != '`' => return index,
            _ if character == quote && !is_escaped => return index + 1,
            _ => is_escaped = character == '\\' && !is_escaped,
        }
    }
    rest.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_strings_have_no_words() {
        assert_eq!(words("fn f(t) { t.等 * 2 } // if"), ["fn", "f", "t", "t", "等", "2"]);
        assert_eq!(words(r#""a\"// b" iffy"#), ["iffy"]);
        assert_eq!(words("/* a\nb */ \"open\nlet /*/ x"), ["let"]);
    }
}
