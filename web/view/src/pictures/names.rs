//! The length of the names that captions and labels quote.

use crate::layout::layers::truncate;

/// The maximum number of characters of a name in a sentence.
const NAME_CHARS_MAX: usize = 24;

/// Shortens `name` so that the sentence around it still fits.
pub fn truncate_name(name: &str) -> String {
    truncate(name, NAME_CHARS_MAX)
}
