//! Time units that follow the numbers in a row, as in `P0 0 ms 9 ms`.

use super::number::time_unit;

/// Removes the white space between each number and its unit.
pub fn attach_units(text: &str) -> String {
    let mut attached = String::with_capacity(text.len());
    for piece in text.split_inclusive(char::is_whitespace) {
        let word = piece
            .split(|c: char| c.is_whitespace() || "()（）".contains(c))
            .next()
            .unwrap_or_default();
        // A single capital letter is more likely the name of a job or of a job class.
        let unit = if word.len() == 1 { time_unit(word) } else { time_unit(&word.to_lowercase()) };
        if unit.is_some() && attached.trim_end().ends_with(char::is_numeric) {
            attached.truncate(attached.trim_end().len());
        }
        attached.push_str(piece);
    }
    attached
}

/// Splits a time such as `9 ms` into its number and the seconds in its unit. Returns `None` if it
/// ends in no unit.
pub fn split_unit(time: &str) -> Option<(&str, f64)> {
    let end = time.trim_end_matches(|c: char| !c.is_numeric()).len();
    let (number, word) = time.split_at(end);
    if number.is_empty() {
        return None;
    }
    Some((number, time_unit(&word.trim().to_lowercase())?))
}

/// Returns the symbol of the time unit whose size is `seconds`.
pub fn unit_symbol(seconds: f64) -> &'static str {
    ["ns", "us", "ms", "min", "h", "d"]
        .into_iter()
        .find(|symbol| time_unit(symbol) == Some(seconds))
        .unwrap_or("s")
}
