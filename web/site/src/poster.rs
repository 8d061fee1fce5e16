//! Posters: the stills of the sandbox that stand in for its picture while the program loads.
//!
//! The picture's layout depends on its size. The playground therefore has posters of many sizes,
//! and `static/loader/poster.js` stretches the closest one over the picture's area.

use anyhow::{Context as _, Error, Result};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use switchyard_api::builtin;
use switchyard_diagram::svg::{Colour, Element, SvgBuilder};
use switchyard_view::frame::Frame;
use switchyard_view::library::OPENING_KEY;
use switchyard_view::pictures::{Canvas, Picture};
use switchyard_view::player::Player;
use switchyard_view::text::Lang;

/// The widths of the picture on common screens, each with its usual heights, in CSS pixels.
const SIZES: [(u32, &[u32]); 17] = [
    (296, &[242, 322]),
    (336, &[312, 392, 452]),
    (366, &[312, 418, 492, 592]),
    (398, &[442, 492, 542, 672]),
    (560, &[322, 462, 602]),
    (740, &[312, 412, 542, 722, 862]),
    (796, &[236]),
    (890, &[250, 462, 582, 727]),
    (976, &[382, 472, 542, 722, 1042]),
    (1132, &[382, 452, 522, 602]),
    (1232, &[380, 440, 514, 594, 700]),
    (1318, &[400, 444, 490, 562]),
    (1392, &[500, 545, 590, 640, 694]),
    (1488, &[490, 530, 590, 660, 750]),
    (1660, &[690, 740, 790]),
    (1872, &[660, 705, 745, 800, 874]),
    (2512, &[1050, 1100]),
];
/// The width below which the hint has a row under the picture, as in `static/styles/rows.css`.
const HINT_WIDTH_MIN: f64 = 1_172.0;

/// Returns the width and height of each of the playground's posters.
pub fn sizes() -> impl Iterator<Item = [u32; 2]> {
    SIZES
        .into_iter()
        .flat_map(|(width, heights)| heights.iter().map(move |height| [width, *height]))
}

/// Writes the playground's posters into `folder`.
pub fn write_all(folder: &Path, lang: Lang) -> Result<()> {
    fs::create_dir_all(folder)?;
    let frame = open_sandbox()?.frame();
    for size @ [width, height] in sizes() {
        let (mut svg, canvas_size) = draw_shapes(&frame, lang, size.map(f64::from));
        let poster = json!({ "size": canvas_size, "elements": to_json(&svg.take_elements()) });
        fs::write(folder.join(format!("{width}x{height}.json")), poster.to_string())?;
    }
    Ok(())
}

/// Returns a player of the sandbox, at the time at which the playground opens.
pub fn open_sandbox() -> Result<Player> {
    Player::new(builtin::scenario(OPENING_KEY).context("a built-in scenario")?).map_err(Error::msg)
}

/// Returns the shapes of `frame` and the size of their canvas.
fn draw_shapes(frame: &Frame, lang: Lang, container: [f64; 2]) -> (SvgBuilder, [f64; 2]) {
    let size = Canvas::size_within(container, Canvas::SIZE_MAX);
    let mut canvas = Canvas::new(frame, lang, size);
    canvas.interaction.shows_hint = container[0] >= HINT_WIDTH_MIN;
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    (Picture::of_kind(frame.picture_kind).draw)(&mut svg, &canvas);
    (svg, size)
}

/// Converts `elements` to data, because the page never parses a string as markup.
fn to_json(elements: &[Element]) -> Value {
    let entry = |element: &Element| {
        json!([element.name, element.attributes, element.text, to_json(&element.children)])
    };
    elements.iter().map(entry).collect()
}
