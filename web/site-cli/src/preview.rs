//! Draws the picture that chat programs show with a link to the site: its live cluster under its name.

use crate::raster;
use anyhow::Result;
use std::fs;
use std::path::Path;
use switchyard_books::landing::hero::first_frame;
use switchyard_diagram::svg::{Area, Colour, ColourScheme, SvgBuilder, TextStyle};
use switchyard_view::pictures::{Canvas, Picture};
use switchyard_view::still::draw_fitted;
use switchyard_view::text::Lang;
use xtask::site::{PREVIEW_FILE, PREVIEW_SIZE};

const TITLE: &str = "Switchyard: consensus and scheduling, to watch, play and write";
/// The size for which the cluster is laid out, before it is fitted into the picture.
const CANVAS_SIZE: [f64; 2] = [1_000.0, 440.0];
const MARGIN: f64 = 20.0;
const TITLE_HEIGHT: f64 = 52.0;

/// Writes the picture into the site's folder.
pub fn write(out: &Path) -> Result<()> {
    Ok(fs::write(out.join(PREVIEW_FILE), draw()?)?)
}

/// Returns the bytes of the PNG file.
fn draw() -> Result<Vec<u8>> {
    let size @ [width, height] = PREVIEW_SIZE.map(|side| f64::from(side / raster::SCALE));
    let mut svg = SvgBuilder::new(ColourScheme::Light);
    svg.text(MARGIN, 36.0, TextStyle::new(22.0, Colour::Text).bold(), TITLE);

    let frame = first_frame()?;
    let canvas = Canvas::new(&frame, Lang::En, CANVAS_SIZE);
    let area = Area::new(MARGIN, TITLE_HEIGHT, width - 2.0 * MARGIN, height - TITLE_HEIGHT - 12.0);
    draw_fitted(&mut svg, Picture::OVERVIEW, &canvas, area);

    let svg = svg.finish(size, Colour::StageBackground, Lang::En.tag(), TITLE, "");
    raster::png(&svg)
}

#[cfg(test)]
mod tests {
    use super::*;
    use resvg::tiny_skia::Pixmap;

    #[test]
    fn the_preview_has_the_announced_size_and_is_not_blank() -> Result<()> {
        let picture = Pixmap::decode_png(&draw()?)?;
        assert_eq!([picture.width(), picture.height()], PREVIEW_SIZE);

        let background = picture.pixels()[0];
        assert!(picture.pixels().iter().filter(|pixel| **pixel != background).count() > 10_000);
        Ok(())
    }
}
