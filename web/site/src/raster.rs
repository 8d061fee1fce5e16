//! Rasterises an SVG figure to PNG, using the system's fonts.

use anyhow::{Context as _, Result, bail, ensure};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::{Options, Tree};

/// Output pixels per CSS pixel along each axis, enough for print and high-density screens.
const SCALE: u32 = 2;
/// Maximum number of pixels in an image.
const PIXELS_MAX: u64 = 200_000_000;
/// Commonly installed sans-serif fonts, in order of preference.
const FONT_FAMILIES: [&str; 8] = [
    "Inter",
    "Noto Sans",
    "DejaVu Sans",
    "Liberation Sans",
    "Roboto",
    "Arial",
    "Helvetica",
    "Segoe UI",
];

/// Renders `svg` and returns the bytes of a PNG file.
///
/// # Errors
/// Returns an error if no font is installed or the image is too large.
pub fn png(svg: &str) -> Result<Vec<u8>> {
    let mut options = Options::default();
    let fonts = options.fontdb_mut();
    fonts.load_system_fonts();
    let is_installed = |name: &&str| {
        fonts.faces().any(|face| face.families.iter().any(|(family, _)| family == name))
    };
    let preferred =
        FONT_FAMILIES.iter().find(|name| is_installed(name)).map(|name| (*name).to_owned());
    let fallback = || Some(fonts.faces().next()?.families.first()?.0.clone());
    let Some(face) = preferred.or_else(fallback) else {
        bail!("there is no font on this machine: write the figure as .svg")
    };
    fonts.set_sans_serif_family(face);
    let tree = Tree::from_str(&resolve_css_vars(svg), &options)
        .context("the picture cannot be read back")?;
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
