//! The order in which ids break ties: digits count as numbers, so `P2` comes before `P10`.

use std::cmp::Ordering;

/// Compares two ids. Only identical ids are equal: `P01` and `P1` are ordered as text.
pub(super) fn compare(left: &str, right: &str) -> Ordering {
    tokens(left).cmp(tokens(right)).then_with(|| left.cmp(right))
}

/// A run of digits, or any other single byte. The fields are compared in this order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Token<'a> {
    /// The byte itself, or `b'0'` for a run of digits.
    byte: u8,
    digit_count: usize,
    /// The digits without leading zeros. They are not parsed, because a number may have any length.
    digits: &'a [u8],
}

fn tokens(id: &str) -> impl Iterator<Item = Token<'_>> {
    id.as_bytes().chunk_by(|left, right| left.is_ascii_digit() && right.is_ascii_digit()).map(
        |chunk| {
            if !chunk[0].is_ascii_digit() {
                return Token { byte: chunk[0], digit_count: 0, digits: &[] };
            }
            let digits = &chunk[chunk.iter().take_while(|digit| **digit == b'0').count()..];
            Token { byte: b'0', digit_count: digits.len(), digits }
        },
    )
}
