//! A fast path for machine-written block-style YAML, with one `key: value` or `- item` per line.
//!
//! Recursive descent over lines gives the same tree as the full parser, several times as fast. A
//! string that has escapes or spans lines is passed to the full parser on its own. On anything else
//! (anchors, tags, flow style, comments, a syntax error, an exceeded limit) the fast path gives up,
//! so it has no errors of its own.

use super::{
    DEPTH_MAX, KEYS_MAX, Node, Pair, SourcePosition, VALUES_MAX, Value, parse_documents,
    plain_scalar,
};
use std::borrow::Cow;

/// Maximum key length in the YAML specification.
const KEY_BYTES_MAX: usize = 1_024;

/// Returns the same result as [`super::parse_documents`] for maps in simple block style, and
/// `None` for any other text.
pub fn parse_block_documents(text: &str) -> Option<Vec<Node<'_>>> {
    let mut lines = Lines { text, ..Lines::default() };
    let mut documents = Vec::new();
    lines.advance();
    while !lines.unread.is_empty() {
        if lines.is_at_separator() {
            lines.advance();
        } else if lines.mark.column == 1 {
            documents.push(lines.map(0)?);
        } else {
            return None;
        }
    }
    Some(documents)
}

/// A cursor over the lines that are not blank.
#[derive(Default)]
struct Lines<'a> {
    text: &'a str,
    /// Byte offset of the current line.
    start: usize,
    /// Byte offset of the next line.
    next: usize,
    /// The rest of the current line, which starts at `mark`. At the end of the text it is empty,
    /// and the column is 0.
    unread: &'a str,
    /// The line and column of the cursor.
    mark: SourcePosition,
    /// The number of values parsed so far.
    values: u32,
    /// The entries of all open maps, so that each map is allocated once, in its final size.
    pairs: Vec<Pair<'a>>,
}

impl<'a> Lines<'a> {
    fn map(&mut self, depth: u32) -> Option<Node<'a>> {
        let mark = self.mark;
        let first = self.pairs.len();
        while self.mark.column == mark.column && !self.is_at_separator() {
            let key = key(self.unread)?;
            let key_mark = self.mark;
            let earlier = &self.pairs[first..];
            if earlier.len() == KEYS_MAX || earlier.iter().any(|pair| pair.key == key) {
                return None;
            }
            let node = self.value(key.len(), depth + 1)?;
            self.pairs.push(Pair { key: Cow::Borrowed(key), key_mark, node });
        }
        let pairs = self.pairs.drain(first..).collect();
        self.count_against_limit(Node { mark, value: Value::Map(pairs) })
    }

    /// Skips the key of `key_len` bytes at the cursor, and parses its value.
    fn value(&mut self, key_len: usize, depth: u32) -> Option<Node<'a>> {
        let start = self.start;
        let key_mark = self.mark;
        if depth >= DEPTH_MAX {
            return None;
        }

        self.skip(key_len + 1);
        let text = self.unread;
        let mark = self.mark;
        self.advance();

        let is_nested = self.mark.column > key_mark.column;
        let node = match text {
            "" if self.mark.column >= key_mark.column && self.is_at_item() => {
                return self.list(key_mark, depth);
            }
            "" if is_nested => return self.map(depth),
            "" => Node {
                mark: SourcePosition { column: key_mark.column + key_len as u32, ..mark },
                value: Value::Null,
            },
            _ if is_nested => self.parsed_text(start, key_mark)?,
            _ => match simple_value(text) {
                Some(value) => Node { mark, value },
                None => self.parsed_text(start, key_mark)?,
            },
        };
        self.count_against_limit(node)
    }

    fn list(&mut self, parent: SourcePosition, depth: u32) -> Option<Node<'a>> {
        let column = self.mark.column;
        let mut mark = self.mark;
        let mut items = Vec::new();
        while self.mark.column == column && self.is_at_item() {
            self.skip(1);
            let text = self.unread;
            let item_mark = self.mark;
            // If a list is not indented relative to its key, the full parser reports the position
            // after its first dash.
            if items.is_empty() && column == parent.column {
                mark = item_mark;
            }
            if key(text).is_some() {
                items.push(self.map(depth + 1)?);
                continue;
            }
            self.advance();
            items.push(match text {
                "" if self.mark.column > column => self.map(depth + 1)?,
                "" => self.count_against_limit(Node { mark: item_mark, value: Value::Null })?,
                _ => {
                    self.count_against_limit(Node { mark: item_mark, value: simple_value(text)? })?
                }
            });
        }
        self.count_against_limit(Node { mark, value: Value::List(items) })
    }

    /// Parses the string value of the entry at offset `start` with the full parser. Together with
    /// the lines nested under its key, an entry is a valid document.
    fn parsed_text(&mut self, start: usize, key: SourcePosition) -> Option<Node<'a>> {
        while self.mark.column > key.column {
            self.advance();
        }
        let entry = &self.text[start..self.start];
        // The parser ends a line at a carriage return too.
        if entry.lines().any(|line| line.contains('\r')) {
            return None;
        }
        let mut root = parse_documents(entry).ok()?.pop()?;
        if let Value::List(items) = &mut root.value {
            root = items.pop()?;
        }
        let Value::Map(mut pairs) = root.value else { return None };
        let mut node = pairs.pop()?.node;
        node.mark.line += key.line - 1;
        matches!(&node.value, Value::Text(text) if !text.trim_ascii().is_empty()).then_some(node)
    }

    fn count_against_limit(&mut self, node: Node<'a>) -> Option<Node<'a>> {
        self.values += 1;
        (self.values <= VALUES_MAX).then_some(node)
    }

    fn is_at_item(&self) -> bool {
        matches!(self.unread.as_bytes(), [b'-'] | [b'-', b' ', ..])
    }

    fn is_at_separator(&self) -> bool {
        self.mark.column == 1 && self.unread == "---"
    }

    /// Skips `bytes` bytes of ASCII, and the spaces after them.
    fn skip(&mut self, bytes: usize) {
        let bytes = bytes
            + self.unread.as_bytes()[bytes..].iter().take_while(|byte| **byte == b' ').count();
        self.unread = &self.unread[bytes..];
        self.mark.column += bytes as u32;
    }

    /// Moves to the content of the next line that has any.
    fn advance(&mut self) {
        self.unread = "";
        while self.unread.is_empty() {
            self.start = self.next;
            let rest = &self.text[self.start..];
            if rest.is_empty() {
                self.mark.column = 0;
                return;
            }
            let line = &rest[..rest.bytes().position(|byte| byte == b'\n').unwrap_or(rest.len())];
            self.next += rest.len().min(line.len() + 1);
            self.unread =
                if line.as_bytes().last() == Some(&b'\r') { &line[..line.len() - 1] } else { line };
            self.mark = SourcePosition { line: self.mark.line + 1, column: 1 };
            self.skip(0);
        }
    }
}

/// Returns the key at the start of `text`, if it is a plain word followed by a colon.
fn key(text: &str) -> Option<&str> {
    let end = text.bytes().position(|byte| {
        !byte.is_ascii_alphanumeric() && !matches!(byte, b'.' | b'/' | b'-' | b'_')
    })?;
    let has_colon = matches!(text.as_bytes()[end..], [b':'] | [b':', b' ', ..]);
    (has_colon && (1..=KEY_BYTES_MAX).contains(&end)).then(|| &text[..end])
}

/// Parses a plain word, a quoted string without escapes, or an empty collection.
fn simple_value(text: &str) -> Option<Value<'_>> {
    match text.as_bytes() {
        b"{}" => Some(Value::Map(Vec::new())),
        b"[]" => Some(Value::List(Vec::new())),
        [open @ (b'"' | b'\''), inner @ .., close] if open == close => {
            let is_literal = inner
                .iter()
                .all(|byte| matches!(byte, b' '..=b'~') && byte != open && *byte != b'\\');
            is_literal.then(|| Value::Text(Cow::Borrowed(&text[1..=inner.len()])))
        }
        [.., b':'] => None,
        [b'-', first, rest @ ..] | [first, rest @ ..] => {
            let is_word = first.is_ascii_alphanumeric() && rest.iter().all(u8::is_ascii_graphic);
            is_word.then(|| plain_scalar(Cow::Borrowed(text)))
        }
        [] => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;
    use switchyard_support::Edited as _;

    const SAMPLE: &str = "\
kind: List
items:
- name: web:1.0
  annotations:

  labels:
    example.org/a: \"true\"
    b: {}
  priority: -10
-
  names:
    - one
    - 'two'
    -
  conditions:
  - message: '0/3 nodes: it''s
      full'
    note: |
      größer

    reason: two
      lines
  -
---
ready: true
last:
";

    /// Asserts that the fast path agrees with the full parser. Returns `false` if the fast path
    /// gives up.
    fn check_fast_path(text: &str) -> bool {
        let Some(fast) = parse_block_documents(text) else { return false };
        assert_eq!(format!("Ok({fast:?})"), format!("{:?}", parse_documents(text)), "{text:?}");
        true
    }

    #[test]
    fn values_and_positions_match_the_full_parser() {
        assert!(check_fast_path(SAMPLE));
        assert!(check_fast_path(&SAMPLE.edited("\n", "\r\n")));
        let pieces: Vec<_> =
            "; ;  ;\n;\n  ;\r;\t;-;- ;:;: ;#; #;';\";\\;|;>+;&a ;*a;!!str ;? ;[;];{;,;é;\0;b: 1;---;...;<<"
                .split(';')
                .collect();
        let mut rng = Rng::stream(1, "block style");
        let mut accepted = 0;
        for _ in 0..5_000 {
            let mut text = SAMPLE.to_owned();
            for _ in 0..=rng.below(3) {
                let from = text.floor_char_boundary(rng.below(text.len() as u64) as usize);
                let to = text.floor_char_boundary(from + (rng.below(3) * rng.below(8)) as usize);
                text.replace_range(from..to, pieces[rng.below(pieces.len() as u64) as usize]);
            }
            accepted += usize::from(check_fast_path(&text));
        }
        assert!(accepted > 300, "{accepted}");
    }

    #[test]
    fn fast_path_gives_up_at_limits() {
        let too_deep: String =
            (0..=DEPTH_MAX as usize).map(|depth| " ".repeat(depth) + "a:\n").collect();
        let too_many_keys: String = (0..=KEYS_MAX).map(|key| format!("{key}:\n")).collect();
        assert!(!check_fast_path(&too_deep));
        assert!(!check_fast_path(&too_many_keys));
        assert!(!check_fast_path("a: 1\na: 2"));
    }
}
