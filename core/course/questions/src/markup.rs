//! Documents as trees of elements, in English or Chinese.
//!
//! The command line writes a tree as HTML, and a page builds its elements from the same tree. Tags
//! and classes are constants of the program, so a student's name can only ever be text.

use serde::Serialize;
use std::fmt;
use switchyard_diagram::svg::{Element, escape_xml};

pub use switchyard_text::Language as Lang;

/// A text node, or an HTML element with its content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum Markup {
    /// Plain text.
    Text(String),
    /// An HTML element.
    Element {
        /// The element's tag name.
        tag: &'static str,
        /// The element's CSS classes, which may be empty.
        class: &'static str,
        /// The element's child nodes.
        children: Vec<Markup>,
    },
    /// An SVG element of a diagram.
    Svg {
        /// The element's tag name.
        tag: &'static str,
        /// An empty text, so that every element has this field.
        class: &'static str,
        /// The name and value of each attribute.
        attributes: Vec<(&'static str, String)>,
        /// The element's child nodes.
        children: Vec<Markup>,
    },
}

/// Converts an element of a diagram, with its content.
pub fn svg_element(Element { name, attributes, text, children }: Element) -> Markup {
    let text = (!text.is_empty()).then_some(Markup::Text(text));
    let children = text.into_iter().chain(children.into_iter().map(svg_element)).collect();
    Markup::Svg { tag: name, class: "", attributes, children }
}

/// Creates an element from a selector such as `td` or `td.bad`.
pub fn element(selector: &'static str, children: Vec<Markup>) -> Markup {
    let (tag, class) = selector.split_once('.').unwrap_or((selector, ""));
    Markup::Element { tag, class, children }
}

/// Creates an element that contains only `text`.
pub fn text_element(selector: &'static str, text: &str) -> Markup {
    element(selector, vec![Markup::Text(text.to_owned())])
}

/// Creates a table with a header row.
pub fn table(selector: &'static str, head: &[&str], rows: Vec<Markup>) -> Markup {
    let head = element("tr", head.iter().map(|name| text_element("th", name)).collect());
    element(selector, vec![element("thead", vec![head]), element("tbody", rows)])
}

/// Creates a table row whose first cell is a row header.
pub fn table_row(selector: &'static str, cells: &[String]) -> Markup {
    let cell =
        |(index, cell): (usize, &String)| text_element(if index == 0 { "th" } else { "td" }, cell);
    element(selector, cells.iter().enumerate().map(cell).collect())
}

/// Writes the tree as HTML.
impl fmt::Display for Markup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => {
                f.write_str(&text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;"))
            }
            Self::Element { tag, class, children } | Self::Svg { tag, class, children, .. } => {
                write!(f, "<{tag}")?;
                if !class.is_empty() {
                    write!(f, " class=\"{class}\"")?;
                }
                if let Self::Svg { attributes, .. } = self {
                    for (name, value) in attributes {
                        write!(f, " {name}=\"{}\"", escape_xml(value))?;
                    }
                }
                f.write_str(">")?;
                children.iter().try_for_each(|child| child.fmt(f))?;
                write!(f, "</{tag}>")
            }
        }
    }
}
