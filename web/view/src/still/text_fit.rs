//! Text measurement, truncation and wrapping.

use switchyard_diagram::svg::Font;

/// Returns the width of `text` at font `size`.
pub fn plain_text_width(text: &str, size: f64) -> f64 {
    Font::plain(size).width(text)
}

/// Truncates `text` to fit in `width`.
pub fn truncate(text: &str, size: f64, width: f64) -> String {
    Font::plain(size).truncate(text, width)
}

/// Wraps `text` into at most `max_lines` lines of `width`. Any remainder is replaced by an
/// ellipsis.
pub fn wrap(text: &str, size: f64, width: f64, max_lines: usize) -> Vec<String> {
    Font::plain(size).wrap(text, width, max_lines)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_cut_and_wrapped_where_their_language_allows() {
        assert_eq!(truncate("short", 10.0, 100.0), "short");
        assert!(truncate("a very long name of a worker", 10.0, 60.0).ends_with('…'));
        assert_eq!(wrap("one two three four", 10.0, 54.0, 4), ["one two", "three four"]);
        assert_eq!(wrap("一二三四五，六", 10.0, 50.0, 4), ["一二三四", "五，六"]);
        let cut = wrap("one two three four five six", 10.0, 50.0, 2);
        assert!(cut.len() == 2, "{cut:?}");
        assert!(cut[1].ends_with('…'), "{cut:?}");
    }
}
