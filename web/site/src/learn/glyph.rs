//! Inline versions of the figures' symbols for use in prose, written as `{{glyph leader}}`.
//!
//! The shapes match the control nodes of the cluster picture. The classes in `book.css` give them
//! the same colour variables.

use anyhow::{Result, bail};

/// Returns the symbol `name` as inline SVG. It is hidden from screen readers, because the adjacent
/// text names it.
///
/// # Errors
/// Returns an error if there is no such symbol.
pub fn svg(name: &str) -> Result<String> {
    let shapes = match name {
        "leader" => r#"<path class="g-crown" d="M10 66L3 26l21 17 16-23 16 23 21-17-7 40z"/>"#,
        "follower" => r#"<circle class="g-node" cx="40" cy="40" r="33"/>"#,
        "candidate" => r#"<circle class="g-node g-candidate" cx="40" cy="40" r="33"/>"#,
        "timer" => {
            r#"<circle class="g-node g-elapsed" cx="40" cy="40" r="33"/><path class="g-node" d="M40 7A33 33 0 1 1 11 56"/>"#
        }
        _ => bail!("there is no sign {name:?}: expected leader, follower, candidate or timer"),
    };
    Ok(format!(
        "<svg class=\"glyph\" viewBox=\"0 0 80 80\" aria-hidden=\"true\" focusable=\"false\">{shapes}</svg>"
    ))
}
