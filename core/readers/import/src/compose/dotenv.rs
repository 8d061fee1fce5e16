//! `.env` files: a line `NAME=value` for each variable.
//!
//! A value may be single-quoted (literal), double-quoted (with variables and escapes such as `\n`)
//! or unquoted, in which case ` #` begins a comment. Quoted values may span several lines.

/// A variable of a `.env` file.
#[derive(Debug, PartialEq)]
pub struct EnvVariable<'t> {
    /// The variable's name.
    pub name: &'t str,
    /// The value without its quotes. Variables in it are not yet interpolated.
    pub value: String,
    /// Whether the value is exempt from variable interpolation.
    pub literal: bool,
}

/// Parses a `.env` file. Returns its variables and the number of the first invalid line, if any.
pub fn parse_env_file(text: &str) -> (Vec<EnvVariable<'_>>, Option<usize>) {
    let mut lines = Vec::new();
    let mut first_invalid = None;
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
        // `NAME: value` is also accepted. A name without a value is skipped.
        let (name, value) = match line.split_once(['=', ':']) {
            Some((name, value)) => (name.trim(), Some(value.trim_start_matches([' ', '\t']))),
            None => (line.trim(), None),
        };
        if name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "_.-".contains(c))
        {
            first_invalid = first_invalid.or(Some(begin));
            continue;
        }

        let Some(value) = value else { continue };
        // `start` is the byte offset in `text` just after the opening quote, if there is one.
        let start = value.as_ptr() as usize - text.as_ptr() as usize + 1;
        let quote = value.chars().next().filter(|first| "'\"".contains(*first));
        match quote.and_then(|quote| Some((quote, quoted(&text[start..], quote)?))) {
            Some((quote, (value, length))) => {
                // The rest of the line after the closing quote is a comment.
                rest = text[start + length..].split_once('\n').map_or("", |(_, after)| after);
                lines.push(EnvVariable { name, value, literal: quote == '\'' });
            }
            None => lines.push(EnvVariable {
                name,
                value: strip_comment(value).to_owned(),
                literal: false,
            }),
        }
    }

    (lines, first_invalid.map(|begin| text[..begin].matches('\n').count() + 1))
}

/// Removes a trailing comment from an unquoted value.
fn strip_comment(value: &str) -> &str {
    let end = value.find(" #").or_else(|| value.find("\t#")).unwrap_or(value.len());
    if value.starts_with('#') { "" } else { value[..end].trim_end() }
}

/// Returns the unescaped text before the closing `quote` and the number of bytes consumed,
/// including the quote. Returns `None` if the quote is not closed.
fn quoted(text: &str, quote: char) -> Option<(String, usize)> {
    let mut value = String::new();
    let mut chars = text.char_indices();
    while let Some((offset, ch)) = chars.next() {
        match ch {
            ch if ch == quote => return Some((value, offset + 1)),
            '\\' => match chars.next()?.1 {
                next if next == quote => value.push(next),
                'n' if quote == '"' => value.push('\n'),
                'r' if quote == '"' => value.push('\r'),
                't' if quote == '"' => value.push('\t'),
                '\\' if quote == '"' => value.push('\\'),
                // `$$` becomes a literal dollar sign during interpolation.
                '$' if quote == '"' => value.push_str("$$"),
                next => value.extend(['\\', next]),
            },
            ch => value.push(ch),
        }
    }
    None
}
