//! Helpers that read a drawing back from its SVG.

use roxmltree::{Document, Node};
use switchyard_diagram::{Drawing, JudgedRecording, Options, View};

/// A bounding box.
#[derive(Debug)]
pub struct Bounds {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

/// Draws `judged`, a recorded run with its consistency verdict, as the kind of picture `view`.
pub fn draw_at_width(judged: &JudgedRecording, view: View, width: u32) -> Drawing {
    judged.draw(&Options { view, width, ..Options::default() })
}

pub fn parse(drawing: &Drawing) -> Document<'_> {
    Document::parse(&drawing.svg).unwrap_or_else(|error| panic!("{error}: {}", drawing.svg))
}

pub fn numeric_attribute(node: Node, name: &str) -> f64 {
    node.attribute(name)
        .and_then(|value| value.parse().ok())
        .unwrap_or_else(|| panic!("no {name} in {node:?}"))
}

pub fn find_part<'d>(document: &'d Document, name: &str) -> Option<Node<'d, 'd>> {
    document.descendants().find(|node| node.attribute("data-part") == Some(name))
}

/// Returns the element of keyboard focus stop `id`.
pub fn find_focus_stop<'d>(document: &'d Document, id: usize) -> Node<'d, 'd> {
    document
        .descendants()
        .find(|node| node.attribute("data-stop") == Some(&id.to_string()))
        .expect("a stop's element")
}

pub fn elements_by_tag<'d>(
    node: Node<'d, 'd>,
    tag: &'static str,
) -> impl Iterator<Item = Node<'d, 'd>> {
    node.descendants().filter(move |node| node.has_tag_name(tag))
}

pub fn text_contents(node: Node) -> Vec<String> {
    node.descendants()
        .filter(|element| element.has_tag_name("text"))
        .map(|element| element.text().unwrap_or("").to_owned())
        .collect()
}

/// Returns the bounds of the first rectangle within `node`.
pub fn first_rect_bounds(node: Node) -> Bounds {
    let rect =
        node.descendants().find(|element| element.has_tag_name("rect")).expect("a rectangle");
    let [x, y, width, height] =
        ["x", "y", "width", "height"].map(|name| numeric_attribute(rect, name));
    Bounds { left: x, top: y, right: x + width, bottom: y + height }
}

/// Returns the coordinates of the first path within `node`.
pub fn first_path_coordinates(node: Node) -> Vec<f64> {
    let data = node.descendants().find_map(|element| element.attribute("d")).expect("a path");
    data.split(['M', 'L', 'C', ' ']).filter_map(|part| part.parse().ok()).collect()
}

/// Estimates the bounds of a text element from approximate Helvetica widths, which are independent
/// of the widths that the layout uses.
pub fn text_bounds(text: Node) -> Bounds {
    let ems = |ch: char| match ch {
        'i' | 'j' | 'l' | 'I' | 'f' | 't' | 'r' | ' ' | '.' | ',' | ':' | ';' | '\'' | '('
        | ')' | '[' | ']' | '/' | '-' => 0.28,
        'A'..='Z' | 'm' | 'w' => 0.7,
        '\u{2e80}'.. => 1.0,
        _ => 0.55,
    };
    let size = numeric_attribute(text, "font-size");
    let width = size * text.text().unwrap_or("").chars().map(ems).sum::<f64>();
    let translation =
        text.ancestors().find_map(|element| element.attribute("transform")).unwrap_or("(0 0)");
    let translation: Vec<f64> =
        translation.split(['(', ' ', ')']).filter_map(|part| part.parse().ok()).collect();
    let x = numeric_attribute(text, "x") + translation[0]
        - if text.has_attribute("text-anchor") { width / 2.0 } else { 0.0 };
    let y = numeric_attribute(text, "y") + translation[1];
    Bounds { left: x, top: y - 0.8 * size, right: x + width, bottom: y + 0.2 * size }
}

/// Asserts that no text overlaps another or leaves the picture, and that every keyboard focus stop
/// has exactly one element.
pub fn assert_valid_layout(drawing: &Drawing, name: &str) {
    let document = parse(drawing);
    let root = document.root_element();
    let texts: Vec<_> =
        elements_by_tag(root, "text").map(|text| (text.text(), text_bounds(text))).collect();
    let width = numeric_attribute(root, "width");
    let height = numeric_attribute(root, "height");
    for (index, (text, a)) in texts.iter().enumerate() {
        assert!(a.left >= -0.1, "{name}: {text:?} at {a:?}");
        assert!(a.top >= 0.0, "{name}: {text:?} at {a:?}");
        assert!(a.right <= width + 0.1, "{name}: {text:?} at {a:?}");
        assert!(a.bottom <= height, "{name}: {text:?} at {a:?}");
        for (other, b) in &texts[..index] {
            assert!(
                a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top,
                "{name}: {text:?} {a:?} meets {other:?} {b:?}"
            );
        }
    }
    let mut ids: Vec<usize> = root
        .descendants()
        .filter_map(|element| element.attribute("data-stop")?.parse().ok())
        .collect();
    ids.sort_unstable();
    assert_eq!(ids, drawing.stops.iter().map(|stop| stop.id).collect::<Vec<_>>(), "{name}");
}
