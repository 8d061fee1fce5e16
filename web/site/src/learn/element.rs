//! Finds and replaces the custom elements and fenced blocks in a chapter's Markdown.

pub use switchyard_diagram::escape_xml;

use anyhow::{Context as _, Result, bail};

/// A parsed element with its attributes and content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Element<'a> {
    attributes: Vec<(&'a str, &'a str)>,
    /// The text between the tags.
    pub inner: &'a str,
}

impl<'a> Element<'a> {
    /// Returns an attribute's value, or an empty string if it is absent.
    pub fn attribute(&self, name: &str) -> &'a str {
        self.attributes.iter().find(|(key, _)| *key == name).map_or("", |(_, value)| value)
    }

    /// Returns all attributes as name and value pairs.
    pub fn attributes(&self) -> impl Iterator<Item = (&'a str, &'a str)> + '_ {
        self.attributes.iter().copied()
    }

    /// Checks that the element has only `allowed` attributes.
    ///
    /// # Errors
    /// Returns an error naming the first unknown attribute.
    pub fn check_attributes(&self, allowed: &[&str]) -> Result<()> {
        match self.attributes().find(|(name, _)| !allowed.contains(name)) {
            Some((name, _)) => {
                bail!("there is no attribute {name:?}: expected one of {}", allowed.join(", "))
            }
            None => Ok(()),
        }
    }
}

/// Returns `text` with each `name` element replaced by the output of `render`.
///
/// # Errors
/// Returns an error if an element is unclosed or malformed, or if `render` fails.
pub fn replace_elements(
    text: &str,
    name: &str,
    mut render: impl FnMut(&Element<'_>) -> Result<String>,
) -> Result<String> {
    let opening = format!("<{name} ");
    let closing = format!("</{name}>");
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(&opening) {
        let (inside, after) =
            after.split_once(&closing).with_context(|| format!("{opening} without {closing}"))?;
        out.push_str(before);
        let element = parse_element(inside).with_context(|| format!("<{name} {inside}"))?;
        out.push_str(&render(&element).with_context(|| format!("<{name} {inside}"))?);
        rest = after;
    }
    out.push_str(rest);
    Ok(out)
}

/// Returns `text` with each fenced block of type `kind` replaced by the output of `render`.
///
/// # Errors
/// Returns an error if a block is unclosed or `render` fails.
pub fn replace_blocks(
    text: &str,
    kind: &str,
    mut render: impl FnMut(&str) -> Result<String>,
) -> Result<String> {
    let opening = format!("```{kind}\n");
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once(&opening) {
        let (block, after) =
            after.split_once("\n```").with_context(|| format!("{opening} without its end"))?;
        out.push_str(before);
        out.push_str(&render(block).with_context(|| format!("the {kind}"))?);
        rest = after;
    }
    out.push_str(rest);
    Ok(out)
}

/// Parses the attributes up to `>` and the content after it. Values have no escapes, since chapters
/// are trusted input.
fn parse_element(text: &str) -> Result<Element<'_>> {
    let mut attributes = Vec::new();
    let mut rest = text.trim_start();
    loop {
        if let Some(inner) = rest.strip_prefix('>') {
            return Ok(Element { attributes, inner: inner.trim() });
        }
        let Some((name, after)) = rest.split_once("=\"") else {
            bail!("expected name=\"value\" at {rest:.30}")
        };
        let (value, after) = after.split_once('"').context("a value without its end")?;
        attributes.push((name.trim(), value));
        rest = after.trim_start();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elements_are_found_with_their_attributes() {
        let text = "a <x-y scenario=\"one\"\n at=\"2s\">Some <b>words</b>.</x-y> b";
        let replaced = replace_elements(text, "x-y", |element| {
            assert!(element.check_attributes(&["scenario", "at"]).is_ok());
            assert!(element.check_attributes(&["at"]).is_err());
            Ok(format!(
                "[{} {} {}{}]",
                element.attribute("scenario"),
                element.attribute("at"),
                element.attribute("no"),
                element.inner
            ))
        });
        assert_eq!(replaced.unwrap(), "a [one 2s Some <b>words</b>.] b");
        assert!(replace_elements("<x-y a=\"b\">", "x-y", |_| Ok(String::new())).is_err());
        assert!(replace_elements("<x-y a=b></x-y>", "x-y", |_| Ok(String::new())).is_err());
    }

    #[test]
    fn blocks_are_found_by_their_kind() {
        let text = "a\n\n```question\nat: 2s\n```\n\n```text\nkept\n```\n";
        let replaced = replace_blocks(text, "question", |block| Ok(format!("[{block}]"))).unwrap();
        assert_eq!(replaced, "a\n\n[at: 2s]\n\n```text\nkept\n```\n");
        assert!(replace_blocks("```question\nat: 2s", "question", |_| Ok(String::new())).is_err());
    }
}
