//! The lexer of DOT: tokens with their positions.

use super::label::html_text;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::{ReadError, SourcePosition};
use switchyard_text::{message, phrase};

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Token {
    /// An identifier: a bare word, a number, a quoted string or HTML. Only bare words can be
    /// keywords.
    Name { text: String, is_bare: bool },
    /// The directed edge operator `->`.
    Arrow,
    /// The undirected edge operator `--`.
    UndirectedEdge,
    /// One of `{ } [ ] = ; , : +`
    Punctuation(char),
}

pub(super) struct Lexer<'a> {
    text: &'a str,
    /// The byte offset of the first unread character.
    offset: usize,
    line: u32,
    /// The number of characters read on the current line.
    column: u32,
    /// Whether only whitespace has been read on the current line.
    is_line_blank: bool,
}

impl<'a> Lexer<'a> {
    pub fn new(text: &'a str) -> Self {
        Self { text, offset: 0, line: 1, column: 0, is_line_blank: true }
    }

    /// Returns the next token and its source position, or `None` at the end of the input.
    pub fn next(&mut self) -> Result<Option<(Token, SourcePosition)>, ReadError> {
        self.skip_trivia()?;
        let position = self.position();
        let rest = &self.text[self.offset..];
        let Some(first) = rest.chars().next() else { return Ok(None) };

        let token = match first {
            '-' if rest.starts_with("->") => self.take(2, Token::Arrow),
            '-' if rest.starts_with("--") => self.take(2, Token::UndirectedEdge),
            '{' | '}' | '[' | ']' | '=' | ';' | ',' | ':' | '+' => {
                self.take(1, Token::Punctuation(first))
            }
            '"' => self.quoted(position)?,
            '<' => self.html(position)?,
            first if first.is_ascii_digit() || first == '-' || first == '.' => {
                self.number(position)?
            }
            first if is_letter(first) => {
                let end =
                    rest.find(|c: char| !is_letter(c) && !c.is_ascii_digit()).unwrap_or(rest.len());
                let text = rest[..end].to_owned();
                self.take(end, Token::Name { text, is_bare: true })
            }
            other => {
                return Err(ReadError::at(
                    position,
                    message!("{other:?} has no meaning here", "“{other}”在这里没有意义"),
                ));
            }
        };
        Ok(Some((token, position)))
    }

    fn take(&mut self, length: usize, token: Token) -> Token {
        self.advance(length);
        token
    }

    fn advance(&mut self, length: usize) {
        for character in self.text[self.offset..self.offset + length].chars() {
            match character {
                '\n' => {
                    self.line += 1;
                    self.column = 0;
                    self.is_line_blank = true;
                }
                other => {
                    self.column += 1;
                    self.is_line_blank &= other.is_whitespace();
                }
            }
        }
        self.offset += length;
    }

    fn position(&self) -> SourcePosition {
        SourcePosition { line: self.line, column: self.column + 1 }
    }

    /// Skips whitespace, comments and preprocessor lines.
    fn skip_trivia(&mut self) -> Result<(), ReadError> {
        loop {
            let rest = &self.text[self.offset..];
            let blank = rest.len() - rest.trim_start().len();
            self.advance(blank);
            let rest = &self.text[self.offset..];
            if rest.starts_with("//") || rest.starts_with('#') && self.is_line_blank {
                self.advance(rest.find('\n').unwrap_or(rest.len()));
            } else if let Some(comment) = rest.strip_prefix("/*") {
                let Some(end) = comment.find("*/") else {
                    return Err(ReadError::at(
                        self.position(),
                        phrase!("unterminated comment", "这个注释没有结束"),
                    ));
                };
                self.advance(end + "/**/".len());
            } else {
                return Ok(());
            }
        }
    }

    fn quoted(&mut self, position: SourcePosition) -> Result<Token, ReadError> {
        let rest = &self.text[self.offset..];
        let mut text = String::new();
        let mut characters = rest.char_indices().skip(1);
        while let Some((offset, character)) = characters.next() {
            match character {
                '"' => return Ok(self.take(offset + 1, Token::Name { text, is_bare: false })),
                '\\' => match characters.next() {
                    Some((_, '"')) => text.push('"'),
                    Some((_, '\n')) => {}
                    Some((_, other)) => text.extend(['\\', other]),
                    None => break,
                },
                other => text.push(other),
            }
        }
        Err(ReadError::at(position, phrase!("unterminated string", "这个引号中的文本没有结束")))
    }

    fn html(&mut self, position: SourcePosition) -> Result<Token, ReadError> {
        let rest = &self.text[self.offset..];
        let mut depth = 0_u32;
        for (offset, character) in rest.char_indices() {
            match character {
                '<' => depth += 1,
                '>' => depth -= 1,
                _ => {}
            }
            if depth == 0 {
                let text = html_text(&rest[1..offset]);
                return Ok(self.take(offset + 1, Token::Name { text, is_bare: false }));
            }
        }
        Err(ReadError::at(position, phrase!("unterminated HTML", "这段 HTML 没有结束")))
    }

    fn number(&mut self, position: SourcePosition) -> Result<Token, ReadError> {
        let rest = &self.text[self.offset..];
        let sign = usize::from(rest.starts_with('-'));
        let end = rest[sign..]
            .find(|c: char| !c.is_ascii_digit() && c != '.')
            .map_or(rest.len(), |end| end + sign);
        let text = &rest[..end];

        match text.parse::<f64>() {
            Ok(_) if rest[end..].starts_with(is_letter) => {
                let word = rest
                    .split(|c: char| c.is_whitespace() || "[]{};,=".contains(c))
                    .next()
                    .unwrap_or(text);
                Err(ReadError::at(
                    position,
                    message!(
                        "{:?} is neither a name nor a number: put it in quotes",
                        "“{}”既不是名称也不是数：请加上引号",
                        truncate_for_message(word)
                    ),
                ))
            }
            Ok(_) => {
                let text = text.to_owned();
                Ok(self.take(end, Token::Name { text, is_bare: false }))
            }
            Err(_) => Err(ReadError::at(
                position,
                message!(
                    "{:?} is neither a name nor a number",
                    "“{}”既不是名称也不是数",
                    truncate_for_message(text)
                ),
            )),
        }
    }
}

fn is_letter(character: char) -> bool {
    character.is_ascii_alphabetic() || character == '_' || !character.is_ascii()
}
