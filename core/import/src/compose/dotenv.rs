//! `.env` files: a line `NAME=value` for each variable.
//!
//! Values may stand in single quotes (nothing in them means anything), in double quotes (with variables and `\n`), or in
//! none, where ` #` begins a comment; quoted ones may go over several lines.

/// A variable of a `.env` file.
#[derive(Debug, PartialEq)]
pub(super) struct Line<'t> {
    pub name: &'t str,
    pub value: String,
    /// Whether variables in the value stay as they are.
    pub literal: bool,
}

/// Every variable of the text, and the number of the first line that is none.
pub(super) fn lines(text: &str) -> (Vec<Line<'_>>, Option<usize>) {
    let mut lines = Vec::new();
    let mut wrong = None;
    let mut rest = text;
    while !rest.is_empty() {
        let (line, after) = rest.split_once('\n').unwrap_or((rest, ""));
        let begin = text.len() - rest.len();
        rest = after;
        let line = line.trim_start();
        if line.trim_end().is_empty() || line.starts_with('#') {
            continue;
        }
        let line = line.strip_prefix("export ").unwrap_or(line);
        // `NAME: value` is taken, too; a name alone says nothing of its value.
        let (name, value) = match line.split_once(['=', ':']) {
            Some((name, value)) => (name.trim(), Some(value.trim_start_matches([' ', '\t']))),
            None => (line.trim(), None),
        };
        if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c)) {
            wrong = wrong.or(Some(begin));
            continue;
        }
        let Some(value) = value else { continue };
        let start = value.as_ptr() as usize - text.as_ptr() as usize + 1;
        let quote = value.chars().next().filter(|first| "'\"".contains(*first));
        match quote.and_then(|quote| Some((quote, quoted(&text[start..], quote)?))) {
            Some((quote, (value, length))) => {
                // What follows the closing quote in its line is a comment.
                rest = text[start + length..].split_once('\n').map_or("", |(_, after)| after);
                lines.push(Line { name, value, literal: quote == '\'' });
            }
            None => lines.push(Line { name, value: strip_comment(value).to_owned(), literal: false }),
        }
    }
    (lines, wrong.map(|begin| text[..begin].matches('\n').count() + 1))
}

/// A value without quotes: up to a comment.
fn strip_comment(value: &str) -> &str {
    let end = value.find(" #").or_else(|| value.find("\t#")).unwrap_or(value.len());
    if value.starts_with('#') { "" } else { value[..end].trim_end() }
}

/// What stands before the closing quote, and how long that is with the quote; `None` where it is not closed.
fn quoted(text: &str, quote: char) -> Option<(String, usize)> {
    let mut value = String::new();
    let mut letters = text.char_indices();
    while let Some((place, letter)) = letters.next() {
        match letter {
            letter if letter == quote => return Some((value, place + 1)),
            '\\' => match letters.next()?.1 {
                next if next == quote => value.push(next),
                'n' if quote == '"' => value.push('\n'),
                'r' if quote == '"' => value.push('\r'),
                't' if quote == '"' => value.push('\t'),
                '\\' if quote == '"' => value.push('\\'),
                // A dollar that stands for itself.
                '$' if quote == '"' => value.push_str("$$"),
                next => value.extend(['\\', next]),
            },
            letter => value.push(letter),
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_variables_with_their_values() {
        let text = "# a comment\n\nA=1\r\nexport B = two words # three\nC='$A # \\'x\\''\nD=\"a\\n\\$b\" # c\nE=x# y\nF=\n\
                    G: yaml\nH='one\ntwo'\nI=\"open\nALONE\nJ=#none\nwhat is this\n=x\nK=a=b";
        let expected = [
            ("A", "1", false),
            ("B", "two words", false),
            ("C", "$A # 'x'", true),
            ("D", "a\n$$b", false),
            ("E", "x# y", false),
            ("F", "", false),
            ("G", "yaml", false),
            ("H", "one\ntwo", true),
            ("I", "\"open", false),
            ("J", "", false),
            ("K", "a=b", false),
        ];
        let (found, wrong) = lines(text);
        let found: Vec<_> = found.iter().map(|it| (it.name, it.value.as_str(), it.literal)).collect();
        assert_eq!(found, expected.to_vec());
        assert_eq!(wrong, Some(15));
    }

    #[test]
    fn many_open_quotes_take_no_long_time() {
        assert_eq!(lines(&"A=\"\n".repeat(100_001)).0.len(), 50_001);
    }
}
