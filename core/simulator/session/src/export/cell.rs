//! Escaping of text for CSV cells and terminals.
//!
//! A spreadsheet evaluates a cell that begins with `=`, `+`, `-`, `@`, a tab or a carriage return,
//! in quotes or not, and names come from other people's files and links (CSV injection). An
//! apostrophe in front makes it text.

use std::borrow::Cow;

/// Escapes `text` for a CSV cell by prefixing an apostrophe if a spreadsheet would treat it as a
/// formula. Negative numbers are unchanged.
///
/// A formula that already has leading apostrophes gets one more, so removing one always restores
/// the original.
///
/// ```
/// # mod switchyard { pub use switchyard_session::export; }
/// use switchyard::export::text_cell;
///
/// assert_eq!(["=1+1", "-1.5", "P1"].map(text_cell), ["'=1+1", "-1.5", "P1"]);
/// ```
pub fn text_cell(text: &str) -> Cow<'_, str> {
    // Some spreadsheets trim leading spaces before they check for a formula.
    let is_formula =
        text.trim_start_matches(['\'', ' ']).starts_with(['=', '+', '-', '@', '\t', '\r', '\n']);
    if is_formula && !is_negative_number(text) { format!("'{text}").into() } else { text.into() }
}

/// Writes `rows` as the tab-separated text that a spreadsheet takes from the clipboard. Cells are
/// escaped and quoted as in a CSV file.
pub fn tab_separated(rows: &[Vec<String>]) -> String {
    let mut writer =
        csv::WriterBuilder::new().delimiter(b'\t').flexible(true).from_writer(Vec::new());
    for row in rows {
        let cells = row.iter().map(|cell| text_cell(cell).into_owned());
        writer.write_record(cells).expect("writing to memory cannot fail");
    }
    let bytes = writer.into_inner().expect("writing to memory cannot fail");
    String::from_utf8(bytes).expect("the cells are text")
}

/// Returns `text` with all control characters except line feeds escaped, so that a terminal does
/// not interpret them.
pub fn escape_controls(text: &str) -> String {
    let mut escaped = String::new();
    for ch in text.chars() {
        if ch.is_control() && ch != '\n' {
            escaped += &format!("\\u{:04x}", u32::from(ch));
        } else {
            escaped.push(ch)
        }
    }
    escaped
}

fn is_negative_number(text: &str) -> bool {
    let are_digits =
        |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    text.strip_prefix('-').is_some_and(|number| number.splitn(2, '.').all(are_digits))
}
