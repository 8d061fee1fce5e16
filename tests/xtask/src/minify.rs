//! Minifies scripts and style sheets by removing comments and indentation.

use crate::css_nesting::flatten;

/// Removes indentation, empty lines and comment lines from `script`. No string literal in the
/// site's scripts depends on these.
pub fn minify_script(script: &str) -> String {
    let lines =
        script.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with("//"));
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// Removes the comments delimited by `opening` and `closing` from `text`.
pub fn strip_comments(text: &str, opening: &str, closing: &str) -> String {
    text.split(closing)
        .map(|part| part.split_once(opening).map_or(part, |(code, _)| code))
        .collect()
}

/// Removes comments, indentation and spaces around punctuation from `sheet`, and flattens nested
/// rules. No string literal in the site's style sheets contains any of these.
pub fn minify_css(sheet: &str) -> String {
    let code = strip_comments(sheet, "/*", "*/");
    let lines = code
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .flat_map(|line| [line, "\n"])
        .collect();
    let replacements = [
        ("; }", "}"),
        (" { ", "{"),
        ("; ", ";"),
        (": ", ":"),
        (", ", ","),
        (" {\n", "{"),
        ("}\n", "}"),
    ];
    flatten(
        &replacements.into_iter().fold(lines, |sheet: String, (from, to)| sheet.replace(from, to)),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_style_sheet_loses_its_comments_and_keeps_the_spaces_that_count() {
        assert_eq!(
            minify_css(
                "/* A\n b. */\na\n  b :is(c, d) { top: calc(1px + 2px); left: 0; } /* C. */\n"
            ),
            "a\nb :is(c,d){top:calc(1px + 2px);left:0}"
        );
    }
}
