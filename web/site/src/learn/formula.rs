//! Converts LaTeX between dollar signs to MathML, which browsers and screen readers support without
//! JavaScript.

use anyhow::{Context as _, Result, anyhow};
use math_core::{LatexToMathML, MathCoreConfig, MathDisplay};
use mdbook_driver::book::Book;

/// Converts the formulas in all chapters to MathML.
///
/// # Errors
/// Returns an error, naming the chapter, if a formula is invalid.
pub fn typeset_book(mut book: Book) -> Result<Book> {
    let mut outcome = Ok(());
    book.for_each_chapter_mut(|chapter| match typeset(&chapter.content) {
        Ok(text) => chapter.content = text,
        Err(error) => outcome = Err(error.context(chapter.name.clone())),
    });
    outcome.map(|()| book)
}

/// Returns `markdown` with its formulas converted to MathML.
///
/// # Errors
/// Returns an error for the first invalid formula.
pub fn typeset(markdown: &str) -> Result<String> {
    let converter = LatexToMathML::new(MathCoreConfig::default(), Vec::new())
        .map_err(|error| anyhow!("{error:?}"))?;
    replace_formulas(markdown, |latex, display| {
        let converted = converter
            .convert_with_local_state(latex, display)
            .map_err(|error| anyhow!("${latex}$: {error}"))?;
        let mathml = escape_mathml(&converted.mathml);
        Ok(match display {
            // A word joiner keeps punctuation on the formula's line.
            MathDisplay::Inline => mathml + "\u{2060}",
            // A long formula scrolls, so it must be focusable.
            MathDisplay::Block => format!("<div class=\"formula\" tabindex=\"0\">{mathml}</div>"),
        })
    })
}

/// Returns `markdown` with each formula outside code replaced by the output of `render`.
///
/// # Errors
/// Returns an error if a delimiter is unclosed or `render` fails.
pub fn replace_formulas(
    markdown: &str,
    mut render: impl FnMut(&str, MathDisplay) -> Result<String>,
) -> Result<String> {
    let mut out = String::new();
    let mut rest = markdown;
    while let Some(start) = rest.find(['$', '`', '\\']) {
        let (before, from) = rest.split_at(start);
        out += before;

        let fence =
            ["```", "`", "$$", "$", "\\$", "\\"].into_iter().find(|fence| from.starts_with(fence));
        let fence = fence.context("the text starts with a delimiter")?;
        let after = &from[fence.len()..];
        if fence.starts_with('\\') {
            out += fence;
            rest = after;
            continue;
        }

        let (inside, after) = after
            .split_once(fence)
            .with_context(|| format!("{fence} without its end: {after:.40}"))?;
        out += &match fence {
            "$" => render(inside, MathDisplay::Inline)?,
            "$$" => render(inside, MathDisplay::Block)?,
            _ => [fence, inside, fence].concat(),
        };
        rest = after;
    }
    Ok(out + rest)
}

/// Escapes the characters that Markdown would interpret. Also renames `style`, which the content
/// security policy forbids, to `data-style`, from which the style sheet reads the alignment.
fn escape_mathml(mathml: &str) -> String {
    let escape = |c: char| match c {
        '*' | '_' | '[' | ']' | '\\' | '|' | '`' | '~' | '{' | '}' => {
            format!("&#{};", u32::from(c))
        }
        '\n' => " ".to_owned(),
        _ => c.to_string(),
    };
    mathml.replace(" style=\"", " data-style=\"").chars().map(escape).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_formula_becomes_mathml_and_code_and_prices_stay() {
        let text = typeset(
            "$L = \\lambda |W|$ costs \\$3, `$a$`\n\n$$\\frac{1}{2}$$\n\n```text\n$b\n```\n",
        )
        .unwrap();
        assert!(text.starts_with("<math><mi>L</mi><mo>=</mo><mi>λ</mi>"), "{text}");
        assert!(!text.contains('|'), "{text}");
        assert!(text.contains("costs \\$3, `$a$`"), "{text}");
        assert!(text.ends_with("```text\n$b\n```\n"), "{text}");
        assert!(
            text.contains(
                "<math display=\"block\"><mfrac><mn>1</mn><mn>2</mn></mfrac></math></div>"
            ),
            "{text}"
        );
    }

    #[test]
    fn a_wrong_formula_stops_the_build() {
        assert!(typeset("$\\nothing$").is_err());
        assert!(typeset("$x").is_err());
    }
}
