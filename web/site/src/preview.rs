//! Draws the picture that chat programs show with a link to the site: its live cluster under its name.

use crate::raster;
use anyhow::Result;
use std::fs;
use std::path::Path;
use switchyard_diagram::svg::{Area, Colour, ColourScheme, SvgBuilder, TextStyle};
use switchyard_site::landing::hero::first_frame;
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
    let size @ [width, height] = PREVIEW_SIZE.map(|side| f64::from(side / raster::SCALE));
    let mut svg = SvgBuilder::new(ColourScheme::Light);
    svg.text(MARGIN, 36.0, TextStyle::new(22.0, Colour::Text).bold(), TITLE);

    let frame = first_frame()?;
    let canvas = Canvas::new(&frame, Lang::En, CANVAS_SIZE);
    let area = Area::new(MARGIN, TITLE_HEIGHT, width - 2.0 * MARGIN, height - TITLE_HEIGHT - 12.0);
    draw_fitted(&mut svg, Picture::OVERVIEW, &canvas, area);

    let svg = svg.finish(size, Colour::StageBackground, Lang::En.tag(), TITLE, "");
    Ok(fs::write(out.join(PREVIEW_FILE), raster::png(&svg)?)?)
}
