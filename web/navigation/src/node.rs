//! An element tree that is written as HTML for the static pages, and converted to virtual DOM for
//! the applications, which never parse markup.

use std::fmt;
use switchyard_diagram::escape_xml;

/// An element with its text, which follows its children.
#[derive(Clone, Debug)]
pub struct HtmlNode {
    /// The element's name, such as `nav`.
    pub tag: &'static str,
    /// The names and the unescaped values of the attributes.
    pub attributes: Vec<(&'static str, String)>,
    /// The child elements.
    pub children: Vec<HtmlNode>,
    /// The unescaped text, which may be empty.
    pub text: &'static str,
}

impl HtmlNode {
    pub(crate) fn new(
        tag: &'static str,
        attributes: &[(&'static str, &str)],
        children: Vec<Self>,
    ) -> Self {
        let attributes =
            attributes.iter().map(|(name, value)| (*name, (*value).to_owned())).collect();
        Self { tag, attributes, children, text: "" }
    }

    pub(crate) fn with_text(
        tag: &'static str,
        attributes: &[(&'static str, &str)],
        text: &'static str,
    ) -> Self {
        Self { text, ..Self::new(tag, attributes, Vec::new()) }
    }
}

impl fmt::Display for HtmlNode {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "<{}", self.tag)?;
        self.attributes
            .iter()
            .try_for_each(|(name, value)| write!(out, " {name}=\"{}\"", escape_xml(value)))?;
        out.write_str(">")?;
        self.children.iter().try_for_each(|child| child.fmt(out))?;
        write!(out, "{}</{}>", escape_xml(self.text), self.tag)
    }
}
