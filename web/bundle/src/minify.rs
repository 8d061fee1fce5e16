//! Scripts and style sheets without their comments and their indentation.

use crate::nesting::flatten;

/// A script without indentation, empty lines and lines of comment. In none of the site's does a string have any that count.
pub fn minify_script(script: &str) -> String {
    let lines = script.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with("//"));
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// A text without its comments.
pub fn strip_comments(text: &str, opening: &str, closing: &str) -> String {
    text.split(closing).map(|part| part.split_once(opening).map_or(part, |(code, _)| code)).collect()
}

/// A style sheet without comments, indentation and the spaces around punctuation. No string in the page's sheets has any of these.
/// Nested rules are flattened.
pub fn minify_css(sheet: &str) -> String {
    let code = strip_comments(sheet, "/*", "*/");
    let lines = code.lines().map(str::trim).filter(|line| !line.is_empty()).flat_map(|line| [line, "\n"]).collect();
    let tight = [("; }", "}"), (" { ", "{"), ("; ", ";"), (": ", ":"), (", ", ","), (" {\n", "{"), ("}\n", "}")];
    flatten(&tight.into_iter().fold(lines, |sheet: String, (wide, narrow)| sheet.replace(wide, narrow)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_style_sheet_loses_its_comments_and_keeps_the_spaces_that_count() {
        assert_eq!(
            minify_css("/* A\n b. */\na\n  b :is(c, d) { top: calc(1px + 2px); left: 0; } /* C. */\n"),
            "a\nb :is(c,d){top:calc(1px + 2px);left:0}"
        );
    }
}
