//! SVG elements and their serialisation to XML.

use std::fmt::Write as _;

/// An element with its content. Values and text are plain: they are escaped when they are written.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Element {
    pub name: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub text: String,
    pub children: Vec<Element>,
}

impl Element {
    pub fn new(name: &'static str) -> Self {
        Self { name, ..Self::default() }
    }

    pub fn with(mut self, attribute: &'static str, value: impl Into<String>) -> Self {
        self.attributes.push((attribute, value.into()));
        self
    }

    /// Creates an element that contains only `text`.
    pub fn with_text(name: &'static str, text: &str) -> Self {
        Self { name, text: text.to_owned(), ..Self::default() }
    }

    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(key, _)| *key == name).map(|(_, value)| value.as_str())
    }

    /// Appends the element as XML.
    pub fn write(&self, out: &mut String) {
        let _ = write!(out, "<{}", self.name);
        for (name, value) in &self.attributes {
            let _ = write!(out, " {name}=\"{}\"", escape_xml(value));
        }
        if self.text.is_empty() && self.children.is_empty() {
            return out.push_str("/>\n");
        }
        out.push_str(if self.children.is_empty() { ">" } else { ">\n" });
        out.push_str(&escape_xml(&self.text));
        for child in &self.children {
            child.write(out);
        }
        let _ = writeln!(out, "</{}>", self.name);
    }
}

/// Formats `value` for SVG, rounded to two decimals and without trailing zeros.
pub fn svg_number(value: f64) -> String {
    let hundredths = (value * 100.0).round() as i64;
    let sign = if hundredths < 0 { "-" } else { "" };
    let hundredths = hundredths.unsigned_abs();
    match (hundredths / 100, hundredths % 100) {
        (integer, 0) => format!("{sign}{integer}"),
        (integer, fraction) if fraction % 10 == 0 => format!("{sign}{integer}.{}", fraction / 10),
        (integer, fraction) => format!("{sign}{integer}.{fraction:02}"),
    }
}

/// Escapes `text` for an SVG or HTML element or attribute, on one line. Characters that XML forbids
/// become U+FFFD.
pub fn escape_xml(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            '\t' | '\n' | '\r' => out.push(' '),
            '\0'..='\x1f' | '\x7f'..='\u{9f}' | '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            other => out.push(other),
        }
    }
    out
}
