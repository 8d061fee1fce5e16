//! Styles for SVG files that pages show as images. An image inherits nothing from its page, and
//! cannot load other files.

/// The style sheet that contains the site's font.
const FONT_CSS: &str = include_str!("../../../static/font/font.css");

/// Returns `svg` with the site's font inside.
pub fn with_font(svg: &str) -> String {
    svg.replacen("</svg>", &format!("<style>{FONT_CSS}</style></svg>"), 1)
}
