//! Rewrites nested CSS rules as flat ones.
//!
//! The site supports Chrome 111 and Safari 16.4, which drop nested rules. Nesting is complete only
//! from Chrome 120 and Safari 17.2.

/// Returns `sheet` with each nested rule written out under its full selector, in the same order and
/// with the same specificity.
///
/// The sheet must have no comments.
pub fn flatten(sheet: &str) -> String {
    let mut output = String::new();
    let mut blocks: Vec<Block> = Vec::new();
    let mut declarations = String::new();
    for piece in split_after(sheet, &['{', '}', ';']) {
        let parent = blocks.last().and_then(|block| block.selector.as_deref());
        if let Some(prelude) = piece.strip_suffix('{').map(str::trim) {
            move_declarations(&mut declarations, parent, &mut output);
            let is_at_rule = prelude.starts_with('@');
            let selector = if is_at_rule {
                output.extend([prelude, "{"]);
                parent.map(str::to_owned)
            } else {
                Some(parent.map_or_else(|| prelude.to_owned(), |parent| resolve(prelude, parent)))
            };
            blocks.push(Block { selector, is_at_rule });
        } else if let Some(last) = piece.strip_suffix('}') {
            declarations += last;
            move_declarations(&mut declarations, parent, &mut output);
            if blocks.pop().is_some_and(|block| block.is_at_rule) {
                output.push('}');
            }
        } else {
            declarations += piece;
        }
    }
    output + &declarations
}

/// A block whose closing brace has not been read yet.
struct Block {
    /// The full selector that declarations in this block apply to, if there is one.
    selector: Option<String>,
    is_at_rule: bool,
}

/// Appends `declarations` to `output` as one rule, and clears them.
fn move_declarations(declarations: &mut String, selector: Option<&str>, output: &mut String) {
    let body = declarations.trim();
    match selector {
        Some(selector) if !body.is_empty() => output.extend([selector, "{", body, "}"]),
        _ => output.push_str(body),
    }
    declarations.clear();
}

/// Returns the full form of a list of selectors that is nested in `parent`.
fn resolve(selectors: &str, parent: &str) -> String {
    // The standard defines `&` as `:is(parent)`. A single parent at the start means the same
    // without the wrapper.
    let wrapped = format!(":is({parent})");
    let prefix = if split_after(parent, &[',']).len() == 1 { parent } else { &wrapped };
    let resolved = split_after(selectors, &[',']).into_iter().map(|selector| {
        let selector = selector.trim();
        match selector.strip_prefix('&') {
            Some(rest) => format!("{prefix}{}", rest.replace('&', &wrapped)),
            None if selector.contains('&') => selector.replace('&', &wrapped),
            None => format!("{prefix} {selector}"),
        }
    });
    resolved.collect()
}

/// Splits `text` after each of the `delimiters` that is outside strings and parentheses.
fn split_after<'a>(text: &'a str, delimiters: &[char]) -> Vec<&'a str> {
    let mut depth = 0_usize;
    let mut quote = None;
    let mut is_escaped = false;
    let is_delimiter = |c| {
        match c {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            _ if quote.is_some() => quote = quote.filter(|opening| *opening != c),
            '"' | '\'' => quote = Some(c),
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => return depth == 0 && delimiters.contains(&c),
        }
        false
    };
    text.split_inclusive(is_delimiter).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_rules_get_their_full_selectors() {
        for (nested, flat) in [
            ("a{top:0;b,:is(c,d){top:1px}left:0}", "a{top:0;}a b,a :is(c,d){top:1px}a{left:0}"),
            (
                "@media print{a{&:hover{> b{top:0}}}c{top:0}}",
                "@media print{a:hover > b{top:0}c{top:0}}",
            ),
            ("a,#b{c{top:0}}", ":is(a,#b) c{top:0}"),
            ("a b{c &{top:0}}", "c :is(a b){top:0}"),
            ("a{@media print{top:0;b{top:0}}}", "@media print{a{top:0;}a b{top:0}}"),
        ] {
            assert_eq!(flatten(nested), flat);
        }
    }

    #[test]
    fn flat_rules_stay_as_they_are() {
        for sheet in [
            "@layer a;@page{margin:0}@keyframes b{from{top:0}50%,to{top:1px}}",
            r#"a[b="{"]::after{content:"\"}'(";background:url(data:c;d)}e{top:0}"#,
        ] {
            assert_eq!(flatten(sheet), sheet);
        }
    }
}
