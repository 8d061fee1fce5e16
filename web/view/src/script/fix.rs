//! The place of a script's error in its source, and the fix that the error suggests.

use super::words::is_identifier_char;
use std::ops::Range;
use switchyard_api::script::ScriptError;

/// Returns the byte range that a script error refers to. If the error suggests a fix, that is the
/// occurrence of the misspelled word nearest to its column; otherwise it is the word or symbol at
/// its column.
pub fn error_range(source: &str, error: &ScriptError) -> Option<Range<usize>> {
    let line_index = (error.line as usize).checked_sub(1)?;
    let start: usize = source.split('\n').take(line_index).map(|line| line.len() + 1).sum();
    let line = source.split('\n').nth(line_index)?;
    let column = line
        .char_indices()
        .nth((error.column as usize).saturating_sub(1))
        .map_or(line.len(), |(offset, _)| offset);

    let (offset, length) = match &error.fix {
        Some((misspelled, _)) => {
            let joins = |left: &str, right: &str| {
                left.ends_with(is_identifier_char) && right.starts_with(is_identifier_char)
            };
            let is_whole_word = |offset: &usize| {
                !joins(&line[..*offset], misspelled)
                    && !joins(misspelled, &line[offset + misspelled.len()..])
            };
            let offsets = line
                .match_indices(misspelled.as_str())
                .map(|(offset, _)| offset)
                .filter(is_whole_word);
            (offsets.min_by_key(|offset| offset.abs_diff(column))?, misspelled.len())
        }
        None if error.column == 0 => return None,
        None => {
            let rest = &line[column..];
            (
                column,
                rest.find(|it| !is_identifier_char(it))
                    .unwrap_or(rest.len())
                    .max(rest.chars().next()?.len_utf8()),
            )
        }
    };
    Some(start + offset..start + offset + length)
}

/// Returns `source` with the fix that `error` suggests, or `None` if there is no suggestion or the
/// word is no longer there.
pub fn fixed_source(source: &str, error: &ScriptError) -> Option<String> {
    let range = error_range(source, error)?;
    let (_, replacement) = error.fix.as_ref()?;
    Some([&source[..range.start], replacement, &source[range.end..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fix_replaces_the_whole_word_on_its_line() {
        let error = |line| ScriptError::new(line, "").with_suggestion("wor", Some("work"));
        let source = "// 等 wor\nworth + task.wor";
        assert_eq!(fixed_source(source, &error(2)).unwrap(), "// 等 wor\nworth + task.work");
        assert_eq!(
            [
                fixed_source("worth", &error(1)),
                fixed_source(source, &error(3)),
                fixed_source(source, &error(0))
            ],
            [None, None, None]
        );
    }
}
