//! The tokens of a Rhai source, for its colours.
//!
//! This is no parser: it takes any text, also a wrong one, and the tokens of a line always add up to that line.

/// What a token is coloured as.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Names, operators and space.
    Plain,
    /// A word of the language.
    Keyword,
    /// A number, a string or a truth value.
    Literal,
    /// A name after a dot.
    Field,
    /// A comment.
    Comment,
}

/// A piece of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Token<'a> {
    /// Its colour.
    pub kind: Kind,
    /// Its text.
    pub text: &'a str,
}

const KEYWORDS: &str =
    "fn let const if else switch for in while loop do until break continue return throw try catch this";

/// The tokens of each line.
pub fn lines(source: &str) -> Vec<Vec<Token<'_>>> {
    let mut lines = Vec::new();
    let mut line = Vec::new();
    let mut rest = source;
    while let Some(first) = rest.chars().next() {
        let (kind, length) = token(first, rest, &source[..source.len() - rest.len()]);
        for (place, text) in rest[..length].split('\n').enumerate() {
            if place > 0 {
                lines.push(std::mem::take(&mut line));
            }
            line.extend((!text.is_empty()).then_some(Token { kind, text }));
        }
        rest = &rest[length..];
    }
    lines.push(line);
    lines
}

/// Whether a character can be part of a name.
pub fn is_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// The kind and the length in bytes of the token that `rest` begins with.
fn token(first: char, rest: &str, before: &str) -> (Kind, usize) {
    let run = |is: fn(char) -> bool| rest.find(|character| !is(character)).unwrap_or(rest.len());
    match first {
        '/' if rest.starts_with("//") => (Kind::Comment, run(|character| character != '\n')),
        '/' if rest.starts_with("/*") => (Kind::Comment, rest[2..].find("*/").map_or(rest.len(), |end| end + 4)),
        '"' | '\'' | '`' => (Kind::Literal, string_length(first, rest)),
        _ if first.is_whitespace() => (Kind::Plain, run(char::is_whitespace)),
        _ if is_word(first) => {
            let word = &rest[..run(is_word)];
            let kind = if first.is_ascii_digit() || word == "true" || word == "false" {
                Kind::Literal
            } else if before.ends_with('.') && !before.ends_with("..") {
                Kind::Field
            } else if KEYWORDS.split(' ').any(|keyword| keyword == word) {
                Kind::Keyword
            } else {
                Kind::Plain
            };
            (kind, word.len())
        }
        '.' if before.ends_with(|it: char| it.is_ascii_digit())
            && rest[1..].starts_with(|it: char| it.is_ascii_digit()) =>
        {
            (Kind::Literal, 1)
        }
        _ => (Kind::Plain, first.len_utf8()),
    }
}

/// The length of a string. Only one in backticks goes on after its line.
fn string_length(quote: char, rest: &str) -> usize {
    let mut is_escaped = false;
    for (place, character) in rest.char_indices().skip(1) {
        match character {
            '\n' if quote != '`' => return place,
            _ if character == quote && !is_escaped => return place + 1,
            _ => is_escaped = character == '\\' && !is_escaped,
        }
    }
    rest.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The source with each token that has a colour in brackets, after the first letter of its kind.
    fn marked(source: &str) -> String {
        let token = |token: &Token| match token.kind {
            Kind::Plain => token.text.to_owned(),
            kind => format!("{}[{}]", &format!("{kind:?}")[..1], token.text),
        };
        lines(source).iter().map(|line| line.iter().map(token).collect::<String>()).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn tokens_have_their_kinds() {
        assert_eq!(marked("fn f(t) { t.work * 2 } // if"), "K[fn] f(t) { t.F[work] * L[2] } C[// if]");
        assert_eq!(marked("for i in 0..n { 1.5 }"), "K[for] i K[in] L[0]..n { L[1]L[.]L[5] }");
        assert_eq!(marked(r#""a\"// b" iffy"#), r#"L["a\"// b"] iffy"#);
        assert_eq!(marked("/* a\nb */ \"open\nlet"), "C[/* a]\nC[b */] L[\"open]\nK[let]");
    }

    #[test]
    fn the_tokens_of_any_text_add_up_to_it() {
        for source in ["", "\n\n", "/*/", "'", "`a\n\n", "等待 “x” 😀.é\t1.", "\"\\"] {
            let texts = lines(source).into_iter().map(|line| line.iter().map(|it| it.text).collect::<String>());
            assert_eq!(texts.collect::<Vec<_>>().join("\n"), source);
        }
    }
}
