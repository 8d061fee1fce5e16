//! Documents as trees of elements, in English or Chinese.
//!
//! The command line writes a tree as HTML, and a page builds its elements from the same tree. Tags and classes are
//! constants of the program, so a student's name can only ever be text.

use serde::Serialize;
use std::fmt;

pub use switchyard_text::Language as Lang;

/// A text, or an element of HTML with its content.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
#[non_exhaustive]
pub enum Markup {
    /// Plain text.
    Text(String),
    /// An element.
    Element {
        /// Its tag name.
        tag: &'static str,
        /// Its classes; may be empty.
        class: &'static str,
        /// Its content.
        children: Vec<Markup>,
    },
}

/// An element by its selector: `td`, or `td.bad`.
pub(crate) fn element(selector: &'static str, children: Vec<Markup>) -> Markup {
    let (tag, class) = selector.split_once('.').unwrap_or((selector, ""));
    Markup::Element { tag, class, children }
}

/// An element that holds a text.
pub(crate) fn text(selector: &'static str, text: &str) -> Markup {
    element(selector, vec![Markup::Text(text.to_owned())])
}

/// A table with a header row.
pub(crate) fn table(selector: &'static str, head: &[&str], rows: Vec<Markup>) -> Markup {
    let head = element("tr", head.iter().map(|name| text("th", name)).collect());
    element(selector, vec![element("thead", vec![head]), element("tbody", rows)])
}

/// A row whose first cell is its header.
pub(crate) fn row(selector: &'static str, cells: &[String]) -> Markup {
    let cell = |(place, cell): (usize, &String)| text(if place == 0 { "th" } else { "td" }, cell);
    element(selector, cells.iter().enumerate().map(cell).collect())
}

/// As HTML.
impl fmt::Display for Markup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(&text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")),
            Self::Element { tag, class, children } => {
                match *class {
                    "" => write!(f, "<{tag}>")?,
                    class => write!(f, "<{tag} class=\"{class}\">")?,
                }
                children.iter().try_for_each(|child| child.fmt(f))?;
                write!(f, "</{tag}>")
            }
        }
    }
}
