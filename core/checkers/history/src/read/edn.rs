//! A parser for EDN that also accepts JSON, by treating commas and the colon after a string key as
//! whitespace. Tags are dropped.

use crate::{Error, SourcePosition, Value};

/// Maximum nesting depth of lists and tags. Histories need five levels.
const DEPTH_MAX: usize = 64;

pub(super) struct Reader<'t> {
    text: &'t str,
    offset: usize,
    /// The last computed position, with its byte offset. Invariant: not beyond `offset`.
    last_position: (usize, SourcePosition),
}

/// Returns whether `text` begins with a map or a list of maps.
pub(super) fn starts_with_map(text: &str) -> bool {
    let mut reader = Reader::new(text, SourcePosition::default());
    let closer = reader.open_list();
    reader.skip_blanks();
    match reader.rest().as_bytes() {
        [b'{', ..] | [b'#', b'_', ..] => true,
        [b'#', ..] => {
            reader.word().len() > 1 && reader.rest().trim_start_matches(' ').starts_with('{')
        }
        rest => closer.is_some() && rest.first().copied().is_none_or(|byte| Some(byte) == closer),
    }
}

/// Parses `text` as exactly one value. `start` is the text's position in its file.
pub(super) fn parse_single(text: &str, start: SourcePosition) -> Result<Value, Error> {
    let mut reader = Reader::new(text, start);
    let value = reader.value(0)?;
    reader.skip_blanks();
    if reader.rest().is_empty() {
        Ok(value)
    } else {
        Err(reader.position().error("expected nothing after the value"))
    }
}

impl<'t> Reader<'t> {
    pub(super) fn new(text: &'t str, start: SourcePosition) -> Self {
        Self { text, offset: 0, last_position: (0, start) }
    }

    /// Consumes the opening bracket of a list, if there is one, and returns the matching closing
    /// bracket.
    pub(super) fn open_list(&mut self) -> Option<u8> {
        self.skip_blanks();
        let closer = match self.peek()? {
            b'[' => b']',
            b'(' => b')',
            _ => return None,
        };
        self.offset += 1;
        Some(closer)
    }

    /// Returns whether another value comes before `closer`, or before the end of the text if
    /// `closer` is `None`.
    pub(super) fn has_more(&mut self, closer: Option<u8>, depth: usize) -> Result<bool, Error> {
        loop {
            self.skip_blanks();
            match (self.peek(), closer) {
                (Some(b'#'), _) if self.rest().starts_with("#_") => {
                    self.offset += 2;
                    self.value(depth + 1)?;
                }
                (None, None) => return Ok(false),
                (None, Some(closer)) => {
                    return Err(self
                        .position()
                        .error(format!("the text ends here: expected {}", char::from(closer))));
                }
                (next, _) if next == closer => {
                    self.offset += 1;
                    return Ok(false);
                }
                _ => return Ok(true),
            }
        }
    }

    pub(super) fn value(&mut self, depth: usize) -> Result<Value, Error> {
        if depth > DEPTH_MAX {
            return Err(self
                .position()
                .error(format!("this is nested too deeply: expected at most {DEPTH_MAX} levels")));
        }
        if !self.has_more(None, depth)? {
            return Err(self.position().error("the text ends here: expected a value"));
        }
        if let Some(closer) = self.open_list() {
            return self.values(closer, depth).map(Value::List);
        }
        match self.rest().as_bytes() {
            [b'{', ..] => self.map(depth),
            [b'"', ..] => self.string().map(Value::Text),
            [b'#', b'{', ..] => {
                self.offset += 2;
                // Sorting makes sets equal regardless of the order of their members.
                let mut members = self.values(b'}', depth)?;
                members.sort();
                Ok(Value::List(members))
            }
            [b'#', next, ..] if *next != b'#' => {
                self.word();
                self.value(depth + 1)
            }
            [closer @ (b']' | b')' | b'}'), ..] => {
                Err(self.position().error(format!("expected a value, not {}", char::from(*closer))))
            }
            _ => Ok(parse_atom(self.word())),
        }
    }

    /// Returns the current line and column. Counting resumes from the previous call, so all calls
    /// together take one pass.
    pub(super) fn position(&mut self) -> SourcePosition {
        let (from, mut position) = self.last_position;
        let mut passed = &self.text[from..self.offset];
        if let Some((before, last)) = passed.rsplit_once('\n') {
            position = SourcePosition {
                line: position.line + 1 + before.matches('\n').count(),
                column: 1,
            };
            passed = last;
        }
        position.column += passed.chars().count();
        self.last_position = (self.offset, position);
        position
    }

    fn values(&mut self, closer: u8, depth: usize) -> Result<Vec<Value>, Error> {
        let mut values = Vec::new();
        while self.has_more(Some(closer), depth)? {
            values.push(self.value(depth + 1)?);
        }
        Ok(values)
    }

    fn map(&mut self, depth: usize) -> Result<Value, Error> {
        self.offset += 1;
        let mut fields = Vec::new();
        while self.has_more(Some(b'}'), depth)? {
            let is_quoted = self.peek() == Some(b'"');
            let key = self.value(depth + 1)?;
            let blanks = self.rest().len() - self.rest().trim_start().len();
            let after = &self.rest()[blanks..];
            if is_quoted
                && after.starts_with(':')
                && (blanks == 0 || !after[1..].starts_with(char::is_alphabetic))
            {
                self.offset += blanks + 1;
            }
            fields.push((key, self.value(depth + 1)?));
        }
        // Sorting makes maps equal regardless of their key order.
        fields.sort();
        Ok(Value::Map(fields))
    }

    fn string(&mut self) -> Result<String, Error> {
        let mut text = String::new();
        let mut chars = self.rest().char_indices().skip(1);
        while let Some((offset, ch)) = chars.next() {
            match ch {
                '"' => {
                    self.offset += offset + 1;
                    return Ok(text);
                }
                '\\' => match chars.next().map(|(_, escaped)| escaped) {
                    Some('n') => text.push('\n'),
                    Some('t') => text.push('\t'),
                    Some('r') => text.push('\r'),
                    Some('u') => {
                        let digits: String =
                            chars.by_ref().take(4).map(|(_, digit)| digit).collect();
                        // Half of a surrogate pair is kept as its escape sequence, which still
                        // keeps values distinct.
                        match u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32) {
                            Some(ch) => text.push(ch),
                            None => text += &format!("\\u{digits}"),
                        }
                    }
                    other => text.extend(other),
                },
                _ => text.push(ch),
            }
        }

        Err(self.position().error("this string is not closed: expected a closing \""))
    }

    /// Consumes a token up to the next whitespace or delimiter, taking at least one character.
    fn word(&mut self) -> &'t str {
        let rest = self.rest();
        let ends = |byte: &u8| byte.is_ascii_whitespace() || b",;\"()[]{}".contains(byte);
        let length =
            rest.as_bytes().iter().skip(1).position(ends).map_or(rest.len(), |end| end + 1);
        self.offset += length;
        &rest[..length]
    }

    fn skip_blanks(&mut self) {
        while let Some(byte) = self.peek() {
            self.offset += match byte {
                b';' => self.rest().find('\n').unwrap_or(self.rest().len()),
                byte if byte == b',' || byte.is_ascii_whitespace() => 1,
                _ => return,
            };
        }
    }

    fn rest(&self) -> &'t str {
        &self.text[self.offset..]
    }

    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.offset).copied()
    }
}

pub(super) fn parse_atom(word: &str) -> Value {
    match word {
        "nil" | "null" => Value::Nil,
        "true" => Value::Flag(true),
        "false" => Value::Flag(false),
        _ => {
            match word.strip_suffix('N').or_else(|| word.strip_suffix(".0")).unwrap_or(word).parse()
            {
                Ok(number) => Value::Int(number),
                Err(_) => word.strip_prefix(':').unwrap_or(word).into(),
            }
        }
    }
}
