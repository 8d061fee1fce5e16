//! Test support: reads the bars of the tracks back from the picture's SVG elements.

use super::PICTURE;
use crate::frame::Frame;
use crate::pictures::Canvas;
use crate::text::Lang;
use switchyard_diagram::svg::{Area, Colour, Element, SvgBuilder};

/// The elements of a drawn picture of load balancing.
pub struct DrawnYard(Element);

impl DrawnYard {
    pub fn new(frame: &Frame, size: [f64; 2]) -> Self {
        Self::on(&Canvas::new(frame, Lang::En, size))
    }

    pub fn on(canvas: &Canvas) -> Self {
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        (PICTURE.draw)(&mut svg, canvas);
        Self(Element { children: svg.take_elements(), ..Element::new("svg") })
    }

    /// Returns the group with this test ID.
    pub fn group(&self, id: &str) -> Option<&Element> {
        find(&self.0, id)
    }

    /// Returns the bars of the run on the track with this test ID, from its head.
    pub fn bars(&self, id: &str) -> Vec<Area> {
        let mut bars = Vec::new();
        for child in &self.group(id).unwrap().children {
            let rect =
                if child.attribute("data-touch").is_some() { &child.children[0] } else { child };
            if rect.name == "rect" {
                let [x, y, width, height] =
                    ["x", "y", "width", "height"].map(|it| number(rect, it));
                bars.push(Area::new(x, y, width, height));
            }
        }
        bars
    }

    /// Returns the widths of the ghost's bars on the track with this test ID, from its head.
    pub fn ghost_widths(&self, id: &str) -> Vec<f64> {
        let Some(path) = self.group(id).unwrap().children.first() else { return Vec::new() };
        let pieces = path.attribute("d").unwrap().split('h').skip(1);
        pieces.map(|piece| piece.split('v').next().unwrap().parse().unwrap()).collect()
    }

    /// Returns the number of tasks that the track with this test ID says that it leaves out.
    pub fn overflow(&self, id: &str) -> usize {
        let Some(chip) = find(self.group(id).unwrap(), "overflow") else { return 0 };
        chip.children[1].text.parse().unwrap_or(0)
    }

    /// Returns the width of the legend's ruler, and its label.
    pub fn ruler(&self) -> (f64, &str) {
        let [ruler, label, ..] = &self.group("legend").unwrap().children[..] else {
            panic!("no ruler")
        };
        let points: Vec<_> = ruler.attribute("d").unwrap()[1..].split('L').collect();
        let x = |point: &str| point.split(' ').next().unwrap().parse::<f64>().unwrap();
        (x(points[3]) - x(points[0]), &label.text)
    }
}

fn number(element: &Element, name: &str) -> f64 {
    element.attribute(name).unwrap().parse().unwrap()
}

fn find<'a>(element: &'a Element, id: &str) -> Option<&'a Element> {
    if element.attribute("data-testid") == Some(id) {
        return Some(element);
    }
    element.children.iter().find_map(|child| find(child, id))
}
