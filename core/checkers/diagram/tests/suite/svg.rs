//! The parts of which pictures are made: text, numbers, shapes and colours.

use switchyard_diagram::svg::{
    Area, Colour, ColourScheme, Style, SvgBuilder, escape_xml, svg_number,
};

#[test]
fn escape_xml_replaces_markup_and_control_characters() {
    assert_eq!(escape_xml("<b a=\"1\">&'\u{1}\n"), "&lt;b a=&quot;1&quot;&gt;&amp;&#39;\u{fffd} ");
}

#[test]
fn numbers_are_short_and_never_exponents() {
    assert_eq!(
        [0.1 + 0.2, -0.001, 12.046, 1e7, -3.5].map(svg_number),
        ["0.3", "0", "12.05", "10000000", "-3.5"]
    );
}

#[test]
fn hatching_stays_within_its_box() {
    let mut svg = SvgBuilder::new(ColourScheme::Light);
    svg.hatch([10.0, 20.0, 30.0, 8.0], 5.0, Style::line(Colour::MutedText, 1.0));
    let elements = svg.take_elements();
    let data = elements[0].attribute("d").unwrap_or_default();
    let numbers: Vec<f64> =
        data.split(['M', 'L', ' ']).filter_map(|part| part.parse().ok()).collect();
    let (points, _) = numbers.as_chunks::<2>();
    assert!(points.len() > 10, "{points:?}");
    assert!(points.iter().all(|point| (10.0..=40.0).contains(&point[0])), "{points:?}");
    assert!(points.iter().all(|point| (20.0..=28.0).contains(&point[1])), "{points:?}");
}

#[test]
fn a_line_crosses_only_the_areas_on_it() {
    let (from, to) = ((100.0, 0.0), (0.0, 50.0));
    let areas = [(50.0, 25.0), (20.0, 10.0), (130.0, 0.0)];
    let crossed = areas.map(|middle| Area::centred_at(middle, 40.0, 11.0).is_crossed_by(from, to));
    assert_eq!(crossed, [true, false, false]);
}

#[test]
#[cfg(not(target_arch = "wasm32"))]
fn colours_match_the_style_sheet() {
    let sheet = std::fs::read_to_string("../../../static/styles/tokens.css").unwrap();
    let (light, rest) = sheet.split_once("@media (prefers-color-scheme: dark)").unwrap();
    let (_, dark) = rest.split_once(":root[data-theme=\"dark\"]").unwrap();
    // `Tint`, the shading that shows how busy a node's card is, must be white in print, so it
    // has no variable in the page's style sheet.
    for colour in Colour::ALL.iter().filter(|colour| **colour != Colour::Tint) {
        let property = colour.variable().strip_prefix("var(").unwrap().strip_suffix(')').unwrap();
        for (part, colour_scheme) in [(light, ColourScheme::Light), (dark, ColourScheme::Dark)] {
            let line = format!("{property}: {};", colour_scheme.palette()(*colour));
            assert!(part.contains(&line), "{line}");
        }
    }
}

#[test]
fn print_scheme_is_greyscale() {
    for colour in Colour::ALL {
        let hex = ColourScheme::Print.palette()(*colour);
        assert!(hex[1..3] == hex[3..5], "{colour:?} {hex}");
        assert!(hex[3..5] == hex[5..7], "{colour:?} {hex}");
    }
}
