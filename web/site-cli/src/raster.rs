//! Rasterises an SVG figure to PNG, in the site's font. Other characters use the system's fonts.

use anyhow::{Context as _, Result, ensure};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{FontdbResolver, Options, Resolvers, Tree, fontdb};

/// Output pixels per CSS pixel along each axis, enough for print and high-density screens.
pub const SCALE: u32 = 2;
/// Maximum number of pixels in an image.
const PIXELS_MAX: u64 = 200_000_000;
/// Both weights of the site's font.
const FONT_FILES: [&[u8]; 2] = [
    include_bytes!("../../../static/font/inter-regular.ttf"),
    include_bytes!("../../../static/font/inter-semibold.ttf"),
];

/// Renders `svg` and returns the bytes of a PNG file.
///
/// # Errors
/// Returns an error if the image is too large.
pub fn png(svg: &str) -> Result<Vec<u8>> {
    let tree = parse(svg)?;
    let size = tree.size().to_int_size();
    let width = size.width() * SCALE;
    let height = size.height() * SCALE;
    ensure!(
        u64::from(width) * u64::from(height) <= PIXELS_MAX,
        "{width} by {height} pixels are too many: write it as .svg"
    );
    let mut picture = Pixmap::new(width, height).context("a picture has a size")?;
    resvg::render(&tree, Transform::from_scale(SCALE as f32, SCALE as f32), &mut picture.as_mut());
    Ok(picture.encode_png()?)
}

fn parse(svg: &str) -> Result<Tree> {
    let fonts = FontdbResolver::new(load_fonts);
    let resolvers = Resolvers { font: &fonts, ..Resolvers::default() };
    Tree::from_str(&resolve_css_vars(svg), &Options::default(), &resolvers)
        .context("the picture cannot be read back")
}

fn load_fonts() -> fontdb::Database {
    let mut fonts = fontdb::Database::new();
    // The first matching face wins, so an installed version of Inter changes nothing.
    for file in FONT_FILES {
        fonts.load_font_data(file.to_vec());
    }
    fonts.load_system_fonts();
    fonts
}

/// Replaces CSS variables with their fallback values: `var(--ink, #123456)` becomes `#123456`.
fn resolve_css_vars(svg: &str) -> String {
    let mut out = String::with_capacity(svg.len());
    let mut parts = svg.split("var(--");
    out.push_str(parts.next().unwrap_or_default());
    for part in parts {
        let (name, rest) = part.split_once(')').unwrap_or((part, ""));
        out.push_str(name.split_once(',').map_or("none", |(_, value)| value.trim()));
        out.push_str(rest);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_diagram::svg::{FONT_FAMILY, Font};

    #[test]
    fn text_is_as_wide_as_the_layout_assumes() {
        let text = "AppendEntries → “Wait” for Zoë, µs…";
        for (font, weight) in [(Font::plain(20.0), 400), (Font::bold(20.0), 600)] {
            let svg = format!(
                "<svg xmlns='http://www.w3.org/2000/svg' font-family=\"{FONT_FAMILY}\">\
                 <text y='20' font-size='20' font-weight='{weight}'>{text}</text></svg>"
            );
            let drawn = f64::from(parse(&svg).unwrap().root().bounding_box().unwrap().width());
            assert!((drawn - font.width(text)).abs() < 0.5, "{drawn} px at weight {weight}");
        }
    }

    #[test]
    fn css_variables_resolve_to_their_fallbacks() {
        let style = ".a{fill:var(--ink, #123456);stroke:var(--line,#fff)} .b{fill:#000}";
        assert_eq!(resolve_css_vars(style), ".a{fill:#123456;stroke:#fff} .b{fill:#000}");
    }

    #[test]
    fn png_is_scaled_by_two_and_keeps_colours() {
        let svg = "<svg xmlns='http://www.w3.org/2000/svg' width='20' height='10'><style>.a{fill:var(--x,#0000ff)}</style><rect class='a' width='10' height='10'/></svg>";
        let picture = Pixmap::decode_png(&png(svg).unwrap()).unwrap();
        assert_eq!(picture.width(), 40);
        assert_eq!(picture.height(), 20);
        let at = |x, y| picture.pixel(x, y).map(|pixel| (pixel.red(), pixel.blue(), pixel.alpha()));
        assert_eq!(at(5, 5), Some((0, 255, 255)));
        assert_eq!(at(30, 5), Some((0, 0, 0)));
    }
}
