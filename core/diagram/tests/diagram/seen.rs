//! Helpers that read a drawing back from its SVG.

use roxmltree::{Document, Node};
use switchyard_diagram::{Drawing, Judged, Options, View};

/// Left, top, right, bottom.
pub type Bounds = [f64; 4];

pub fn at(judged: &Judged, view: View, width: u32) -> Drawing {
    judged.draw(&Options { view, width, ..Options::default() })
}

pub fn parse(drawing: &Drawing) -> Document<'_> {
    Document::parse(&drawing.svg).unwrap_or_else(|error| panic!("{error}: {}", drawing.svg))
}

pub fn number(node: Node, name: &str) -> f64 {
    node.attribute(name).and_then(|value| value.parse().ok()).unwrap_or_else(|| panic!("no {name} in {node:?}"))
}

pub fn part<'d>(document: &'d Document, name: &str) -> Option<Node<'d, 'd>> {
    document.descendants().find(|node| node.attribute("data-part") == Some(name))
}

pub fn stop<'d>(document: &'d Document, id: usize) -> Node<'d, 'd> {
    document.descendants().find(|node| node.attribute("data-stop") == Some(&id.to_string())).expect("a stop's element")
}

pub fn all<'d>(node: Node<'d, 'd>, tag: &'static str) -> impl Iterator<Item = Node<'d, 'd>> {
    node.descendants().filter(move |node| node.has_tag_name(tag))
}

pub fn words(node: Node) -> Vec<String> {
    node.descendants().filter(|it| it.has_tag_name("text")).map(|it| it.text().unwrap_or("").to_owned()).collect()
}

/// The first rectangle within an element.
pub fn rect(node: Node) -> Bounds {
    let rect = node.descendants().find(|it| it.has_tag_name("rect")).expect("a rectangle");
    let [x, y, width, height] = ["x", "y", "width", "height"].map(|name| number(rect, name));
    [x, y, x + width, y + height]
}

/// The numbers of the first path within an element.
pub fn path(node: Node) -> Vec<f64> {
    let data = node.descendants().find_map(|it| it.attribute("d")).expect("a path");
    data.split(['M', 'L', 'C', ' ']).filter_map(|part| part.parse().ok()).collect()
}

/// Where a text stands, by about the widths of Helvetica, which are not those that the layout reckons with.
pub fn text_bounds(text: Node) -> Bounds {
    let ems = |letter: char| match letter {
        'i' | 'j' | 'l' | 'I' | 'f' | 't' | 'r' | ' ' | '.' | ',' | ':' | ';' | '\'' | '(' | ')' | '[' | ']' | '/'
        | '-' => 0.28,
        'A'..='Z' | 'm' | 'w' => 0.7,
        '\u{2e80}'.. => 1.0,
        _ => 0.55,
    };
    let size = number(text, "font-size");
    let width = size * text.text().unwrap_or("").chars().map(ems).sum::<f64>();
    let moved = text.ancestors().find_map(|it| it.attribute("transform")).unwrap_or("(0 0)");
    let moved: Vec<f64> = moved.split(['(', ' ', ')']).filter_map(|part| part.parse().ok()).collect();
    let x = number(text, "x") + moved[0] - if text.has_attribute("text-anchor") { width / 2.0 } else { 0.0 };
    let y = number(text, "y") + moved[1];
    [x, y - 0.8 * size, x + width, y + 0.2 * size]
}

/// No text meets another or leaves the picture, and every stop has exactly one element.
pub fn assert_is_tidy(drawing: &Drawing, name: &str) {
    let document = parse(drawing);
    let root = document.root_element();
    let texts: Vec<_> = all(root, "text").map(|text| (text.text(), text_bounds(text))).collect();
    let width = number(root, "width");
    let height = number(root, "height");
    for (place, (text, a)) in texts.iter().enumerate() {
        assert!(a[0] >= -0.1, "{name}: {text:?} at {a:?}");
        assert!(a[1] >= 0.0, "{name}: {text:?} at {a:?}");
        assert!(a[2] <= width + 0.1, "{name}: {text:?} at {a:?}");
        assert!(a[3] <= height, "{name}: {text:?} at {a:?}");
        for (other, b) in &texts[..place] {
            assert!(
                a[2] <= b[0] || b[2] <= a[0] || a[3] <= b[1] || b[3] <= a[1],
                "{name}: {text:?} {a:?} meets {other:?} {b:?}"
            );
        }
    }
    let mut ids: Vec<usize> = root.descendants().filter_map(|it| it.attribute("data-stop")?.parse().ok()).collect();
    ids.sort_unstable();
    assert_eq!(ids, drawing.stops.iter().map(|stop| stop.id).collect::<Vec<_>>(), "{name}");
}
