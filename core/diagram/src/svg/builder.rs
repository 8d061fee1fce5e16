//! The pen: shapes and texts with colours by name.

use super::{Anchor, Area, Colour, ColourScheme, Element, Style, TextStyle, escaped, number};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The page's faces, but for `system-ui`, which on Linux is often wider than labels have room for.
pub const FONT_FAMILY: &str = "Inter, -apple-system, 'Segoe UI', Roboto, 'Helvetica Neue', Arial, 'Noto Sans', 'PingFang SC', \
                        'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/// Gathers elements, in the order in which they are painted.
pub struct SvgBuilder {
    paint: fn(Colour) -> &'static str,
    /// The dress of a file whose marks have classes, by which a page or a printer gives them other colours.
    colour_scheme: Option<ColourScheme>,
    elements: Vec<Element>,
    fills: BTreeSet<Colour>,
    strokes: BTreeSet<Colour>,
}

impl SvgBuilder {
    /// For a file: see [`SvgBuilder::finish`].
    pub fn new(colour_scheme: ColourScheme) -> Self {
        Self { colour_scheme: Some(colour_scheme), ..Self::painting(colour_scheme.paint()) }
    }

    /// With these values of colours, such as [`Colour::variable`], and no classes.
    pub fn painting(paint: fn(Colour) -> &'static str) -> Self {
        Self { paint, colour_scheme: None, elements: Vec::new(), fills: BTreeSet::new(), strokes: BTreeSet::new() }
    }

    pub fn rect(&mut self, area: impl Into<Area>, radius: f64, look: Style) {
        let Area { x, y, width, height } = area.into();
        let place = [("x", x), ("y", y), ("width", width.max(0.0)), ("height", height.max(0.0)), ("rx", radius)];
        self.shape("rect", &place[..if radius > 0.0 { 5 } else { 4 }], look);
    }

    pub fn circle(&mut self, x: f64, y: f64, radius: f64, look: Style) {
        self.shape("circle", &[("cx", x), ("cy", y), ("r", radius.max(0.0))], look);
    }

    pub fn line(&mut self, [x1, y1, x2, y2]: [f64; 4], look: Style) {
        self.shape("line", &[("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2)], look);
    }

    pub fn path(&mut self, data: &str, look: Style) {
        if !data.is_empty() {
            self.add(Element::new("path").with("d", data), look);
        }
    }

    /// Straight lines through the points.
    pub fn polyline(&mut self, points: &[(f64, f64)], look: Style) {
        let mut data = String::new();
        for (x, y) in points {
            let _ = write!(data, "{}{} {}", if data.is_empty() { 'M' } else { 'L' }, number(*x), number(*y));
        }
        self.path(&data, look);
    }

    /// A cubic Bézier curve.
    pub fn curve(&mut self, points: [(f64, f64); 4], look: Style) {
        let [a, b, c, d] = points.map(|(x, y)| format!("{} {}", number(x), number(y)));
        self.path(&format!("M{a}C{b} {c} {d}"), look);
    }

    /// The head of an arrow that comes from `from`. A marker would need an id, which two pictures in a page would share.
    pub fn head(&mut self, from: (f64, f64), (x, y): (f64, f64), colour: Colour) {
        let (dx, dy) = (x - from.0, y - from.1);
        let length = (dx * dx + dy * dy).sqrt().max(0.01);
        let (dx, dy) = (dx / length, dy / length);
        let corner = |side: f64| (x - 8.0 * dx + side * dy, y - 8.0 * dy - side * dx);
        self.polyline(&[corner(3.4), (x, y), corner(-3.4)], Style::fill(colour));
    }

    /// Slanting lines within a box, so that a state is seen without colour.
    pub fn hatch(&mut self, area: impl Into<Area>, step: f64, look: Style) {
        let Area { x, y, width, height } = area.into();
        let mut data = String::new();
        let mut along = step;
        while along < width + height {
            // From the upper edge, or the right one, down to the left edge, or the lower one.
            let (x1, y1) = if along < width { (x + along, y) } else { (x + width, y + along - width) };
            let (x2, y2) = if along < height { (x, y + along) } else { (x + along - height, y + height) };
            let _ = write!(data, "M{} {}L{} {}", number(x1), number(y1), number(x2), number(y2));
            along += step;
        }
        self.path(&data, look);
    }

    /// A text in one line, on the baseline `y`.
    pub fn text(&mut self, x: f64, y: f64, kind: TextStyle, text: &str) {
        self.text_element(Element::saying("text", text), (x, y), kind, Style::fill(kind.colour));
    }

    /// The same among lines, which a halo of the ground's colour hides close to its letters.
    pub fn haloed(&mut self, at: (f64, f64), kind: TextStyle, ground: Colour, text: &str) {
        let text = Element::saying("text", text).with("stroke-linejoin", "round").with("paint-order", "stroke");
        self.text_element(text, at, kind, Style::fill(kind.colour).edge(ground, 3.0));
    }

    /// What `draw` draws, moved and made smaller or larger.
    pub fn moved(&mut self, x: f64, y: f64, scale: f64, draw: impl FnOnce(&mut Self)) {
        let mut transform = format!("translate({} {})", number(x), number(y));
        if scale != 1.0 {
            let _ = write!(transform, " scale({}e-2)", number(scale * 100.0));
        }
        self.within(Element::new("g").with("transform", transform), draw);
    }

    /// What `draw` draws, as a link.
    pub fn linked(&mut self, address: &str, draw: impl FnOnce(&mut Self)) {
        self.within(Element::new("a").with("href", address), draw);
    }

    /// What `draw` draws, as further children of `parent`.
    pub fn within(&mut self, parent: Element, draw: impl FnOnce(&mut Self)) {
        let first = self.count();
        draw(self);
        self.gather(first, parent);
    }

    /// The number of elements so far, for [`SvgBuilder::gather`].
    pub fn count(&self) -> usize {
        self.elements.len()
    }

    /// Makes the elements from the number `first` on children of `parent`.
    pub fn gather(&mut self, first: usize, mut parent: Element) {
        parent.children.extend(self.elements.drain(first..));
        self.elements.push(parent);
    }

    /// The elements so far; the pen is empty afterwards.
    pub fn take(&mut self) -> Vec<Element> {
        std::mem::take(&mut self.elements)
    }

    /// The whole file on its ground; `title` and `description` are for screen readers.
    pub fn finish(
        mut self,
        [width, height]: [f64; 2],
        ground: Colour,
        lang: &str,
        title: &str,
        description: &str,
    ) -> String {
        self.rect([0.0, 0.0, width, height], 0.0, Style::fill(ground));
        self.elements.rotate_right(1);
        let w = number(width);
        let h = number(height);
        let colour_scheme = self.colour_scheme.unwrap_or_default().class_name();
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"switchyard-{colour_scheme}\" width=\"{w}\" height=\"{h}\" \
             viewBox=\"0 0 {w} {h}\" role=\"img\" xml:lang=\"{lang}\" font-family=\"{FONT_FAMILY}\">\n\
             <title>{}</title>\n<desc>{}</desc>\n",
            escaped(title),
            escaped(description)
        );
        if let Some(colour_scheme) = self.colour_scheme {
            svg += &format!("<style>\n{}</style>\n", colour_scheme.css_rules(&self.fills, &self.strokes));
        }
        self.elements.iter().for_each(|element| element.write(&mut svg));
        svg + "</svg>\n"
    }

    fn text_element(&mut self, mut text: Element, (x, y): (f64, f64), kind: TextStyle, look: Style) {
        if text.text.is_empty() {
            return;
        }
        text = text.with("x", number(x)).with("y", number(y)).with("font-size", number(kind.size));
        if kind.bold {
            text = text.with("font-weight", "600");
        }
        let text = match kind.anchor {
            Anchor::Start => text,
            Anchor::Middle => text.with("text-anchor", "middle"),
            Anchor::End => text.with("text-anchor", "end"),
        };
        self.add(text, look);
    }

    fn shape(&mut self, name: &'static str, place: &[(&'static str, f64)], look: Style) {
        let attributes = place.iter().map(|(name, value)| (*name, number(*value))).collect();
        self.add(Element { attributes, ..Element::new(name) }, look);
    }

    fn add(&mut self, mut element: Element, look: Style) {
        let mut set = |name, value: String| element.attributes.push((name, value));
        if self.colour_scheme.is_some() {
            let class = |(kind, colour): (&str, Option<Colour>)| Some(format!("{kind}-{}", colour?.key()));
            set(
                "class",
                [("f", look.fill), ("s", look.stroke)].into_iter().filter_map(class).collect::<Vec<_>>().join(" "),
            );
            self.fills.extend(look.fill);
            self.strokes.extend(look.stroke);
        }
        set("fill", look.fill.map_or("none", self.paint).to_owned());
        if look.fill.is_some() && look.fill_opacity < 1.0 {
            set("fill-opacity", number(look.fill_opacity));
        }
        if let Some(colour) = look.stroke {
            set("stroke", (self.paint)(colour).to_owned());
            set("stroke-width", number(look.width));
            if !look.dash.is_empty() {
                set("stroke-dasharray", look.dash.to_owned());
            }
        }
        if look.opacity < 1.0 {
            set("opacity", number(look.opacity));
        }
        self.elements.push(element);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hatching_stays_within_its_box() {
        let mut pen = SvgBuilder::new(ColourScheme::Light);
        pen.hatch([10.0, 20.0, 30.0, 8.0], 5.0, Style::line(Colour::Soft, 1.0));
        let data = pen.elements[0].attribute("d").unwrap_or_default();
        let numbers: Vec<f64> = data.split(['M', 'L', ' ']).filter_map(|part| part.parse().ok()).collect();
        let points: Vec<_> = numbers.chunks_exact(2).collect();
        assert!(points.len() > 10, "{points:?}");
        assert!(points.iter().all(|at| (10.0..=40.0).contains(&at[0])), "{points:?}");
        assert!(points.iter().all(|at| (20.0..=28.0).contains(&at[1])), "{points:?}");
    }
}
