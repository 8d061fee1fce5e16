//! The tokenizer of predicates, which are conditions on a run that users write as text. Each token
//! has its position.

use super::ParseError;
use switchyard_base::hint::truncate_for_message;
use switchyard_text::{Message, message};

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Token {
    pub kind: TokenKind,
    /// The position of the first character, counted from 1.
    pub at: usize,
    pub length: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum TokenKind {
    Word(String),
    /// A quoted name.
    Name(String),
    Number(f64),
    Symbol(&'static str),
}

/// Each symbol's spelling and canonical form. Longer spellings come before their prefixes.
const SYMBOLS: [(&str, &str); 14] = [
    ("<=", "<="),
    (">=", ">="),
    ("==", "="),
    ("!=", "!="),
    ("<>", "!="),
    ("≤", "<="),
    ("≥", ">="),
    ("≠", "!="),
    ("<", "<"),
    (">", ">"),
    ("=", "="),
    ("(", "("),
    (")", ")"),
    ("!", "not"),
];

/// The unit suffixes of numbers, with their scale factors.
pub(super) const UNITS: [(&str, f64); 8] = [
    ("s", 1.0),
    ("ms", 1e-3),
    ("us", 1e-6),
    ("µs", 1e-6),
    ("m", 60.0),
    ("min", 60.0),
    ("h", 3_600.0),
    ("%", 0.01),
];

pub(super) fn tokenize(text: &str) -> Result<Vec<Token>, ParseError> {
    let chars: Vec<char> = text.chars().collect();
    let mut tokens = Vec::new();
    let mut index = 0;
    while index < chars.len() {
        if chars[index].is_whitespace() {
            index += 1;
            continue;
        }
        let (kind, length) = read_token(&chars[index..]).map_err(|message| ParseError {
            at: index + 1,
            length: 1,
            message,
        })?;
        tokens.push(Token { kind, at: index + 1, length });
        index += length;
    }
    Ok(tokens)
}

fn read_token(rest: &[char]) -> Result<(TokenKind, usize), Message> {
    let first = rest[0];
    if first == '"' || first == '\'' {
        let Some(end) = rest[1..].iter().position(|c| *c == first) else {
            return Err(message!(
                "the quotation mark {first} is never closed",
                "引号 {first} 没有配对"
            ));
        };
        return Ok((TokenKind::Name(rest[1..=end].iter().collect()), end + 2));
    }

    for (spelling, canonical) in SYMBOLS {
        if spelling.chars().eq(rest.iter().copied().take(spelling.chars().count())) {
            return Ok((TokenKind::Symbol(canonical), spelling.chars().count()));
        }
    }

    let is_word_char = |c: &char| c.is_alphanumeric() || "._-%/:".contains(*c);
    if !(first.is_alphanumeric() || first == '.' || first == '-' || first == '_') {
        return Err(message!(
            "the character {first:?} is not allowed here",
            "这里的“{first}”没有意义"
        ));
    }
    let length = rest.iter().take_while(|c| is_word_char(c)).count();
    let word: String = rest[..length].iter().collect();

    let is_number = first.is_ascii_digit()
        || ((first == '.' || first == '-') && rest.get(1).is_some_and(char::is_ascii_digit));
    if !is_number {
        return Ok((TokenKind::Word(word), length));
    }
    match parse_number(&word) {
        Some(value) => Ok((TokenKind::Number(value), length)),
        None => Err(message!(
            "{:?} is not a number: expected one such as 10, 0.5, 250ms or 90%",
            "“{}”不是数：应为 10、0.5、250ms 或 90% 这样的数",
            truncate_for_message(&word)
        )),
    }
}

fn parse_number(word: &str) -> Option<f64> {
    let end = word.rfind(|c: char| c.is_ascii_digit() || c == '.').map_or(0, |last| last + 1);
    let (digits, unit) = word.split_at(end);
    if digits.bytes().any(|byte| !(byte.is_ascii_digit() || byte == b'.' || byte == b'-')) {
        return None;
    }
    let scale = match unit {
        "" => 1.0,
        unit => UNITS.iter().find(|(name, _)| *name == unit).map(|(_, scale)| *scale)?,
    };
    digits
        .parse()
        .ok()
        .filter(|value: &f64| value.is_finite())
        .map(|value| apply_unit(value, scale))
}

/// Multiplies `value` by the `scale` of a unit, so that `700ms` is exactly the number `0.7`.
pub(super) fn apply_unit(value: f64, scale: f64) -> f64 {
    if scale == 1.0 {
        return value;
    }

    // Rounding to the 15 decimal digits that an `f64` preserves removes the product's error.
    let product = value * scale;
    format!("{product:.14e}").parse().unwrap_or(product)
}
