//! A builder for SVG shapes and text with named colours.

use super::{
    Anchor, Area, Colour, ColourScheme, Element, Style, TextStyle, escape_xml, svg_number,
};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The web page's font families, except `system-ui`, which on Linux is often too wide for the
/// labels.
pub const FONT_FAMILY: &str = "Inter, -apple-system, 'Segoe UI', Roboto, 'Helvetica Neue', Arial, 'Noto Sans', 'PingFang SC', \
                        'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif";

/// A collector of SVG elements, in painting order.
pub struct SvgBuilder {
    palette: fn(Colour) -> &'static str,
    /// The colour scheme of a standalone file. If set, elements get CSS classes, through which a
    /// page or a print style can recolour them.
    colour_scheme: Option<ColourScheme>,
    elements: Vec<Element>,
    fills: BTreeSet<Colour>,
    strokes: BTreeSet<Colour>,
}

impl SvgBuilder {
    /// Creates a builder for a standalone file, which [`SvgBuilder::finish`] returns.
    pub fn new(colour_scheme: ColourScheme) -> Self {
        Self { colour_scheme: Some(colour_scheme), ..Self::with_palette(colour_scheme.palette()) }
    }

    /// Creates a builder that resolves colours with `paint`, such as [`Colour::variable`], and
    /// emits no CSS classes.
    pub fn with_palette(paint: fn(Colour) -> &'static str) -> Self {
        Self {
            palette: paint,
            colour_scheme: None,
            elements: Vec::new(),
            fills: BTreeSet::new(),
            strokes: BTreeSet::new(),
        }
    }

    pub fn rect(&mut self, area: impl Into<Area>, radius: f64, style: Style) {
        let Area { x, y, width, height } = area.into();
        let geometry = [
            ("x", x),
            ("y", y),
            ("width", width.max(0.0)),
            ("height", height.max(0.0)),
            ("rx", radius),
        ];
        // Square corners need no `rx`, the last attribute.
        self.shape("rect", &geometry[..if radius > 0.0 { 5 } else { 4 }], style);
    }

    pub fn circle(&mut self, x: f64, y: f64, radius: f64, style: Style) {
        self.shape("circle", &[("cx", x), ("cy", y), ("r", radius.max(0.0))], style);
    }

    pub fn line(&mut self, [x1, y1, x2, y2]: [f64; 4], style: Style) {
        self.shape("line", &[("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2)], style);
    }

    pub fn path(&mut self, data: &str, style: Style) {
        if !data.is_empty() {
            self.add(Element::new("path").with("d", data), style);
        }
    }

    /// Draws straight lines through `points`.
    pub fn polyline(&mut self, points: &[(f64, f64)], style: Style) {
        let mut data = String::new();
        for (x, y) in points {
            let _ = write!(
                data,
                "{}{} {}",
                if data.is_empty() { 'M' } else { 'L' },
                svg_number(*x),
                svg_number(*y)
            );
        }
        self.path(&data, style);
    }

    /// Draws a cubic Bézier curve.
    pub fn curve(&mut self, points: [(f64, f64); 4], style: Style) {
        let [a, b, c, d] = points.map(|(x, y)| format!("{} {}", svg_number(x), svg_number(y)));
        self.path(&format!("M{a}C{b} {c} {d}"), style);
    }

    /// Draws an arrowhead at `(x, y)` that points away from `from`. An SVG marker would need an ID,
    /// which could clash between two pictures in a page.
    pub fn arrowhead(&mut self, from: (f64, f64), (x, y): (f64, f64), colour: Colour) {
        let (dx, dy) = (x - from.0, y - from.1);
        let length = (dx * dx + dy * dy).sqrt().max(0.01);
        let (dx, dy) = (dx / length, dy / length);
        let corner = |side: f64| (x - 8.0 * dx + side * dy, y - 8.0 * dy - side * dx);
        self.polyline(&[corner(3.4), (x, y), corner(-3.4)], Style::fill(colour));
    }

    /// Fills `area` with diagonal lines, so that a state is recognisable without colour.
    pub fn hatch(&mut self, area: impl Into<Area>, step: f64, style: Style) {
        let Area { x, y, width, height } = area.into();
        let mut data = String::new();
        let mut offset = step;
        while offset < width + height {
            // Each line runs from the top or right edge down to the left or bottom edge.
            let (x1, y1) =
                if offset < width { (x + offset, y) } else { (x + width, y + offset - width) };
            let (x2, y2) =
                if offset < height { (x, y + offset) } else { (x + offset - height, y + height) };
            let _ = write!(
                data,
                "M{} {}L{} {}",
                svg_number(x1),
                svg_number(y1),
                svg_number(x2),
                svg_number(y2)
            );
            offset += step;
        }
        self.path(&data, style);
    }

    /// Draws one line of text on the baseline `y`.
    pub fn text(&mut self, x: f64, y: f64, text_style: TextStyle, text: &str) {
        self.text_element(
            Element::with_text("text", text),
            (x, y),
            text_style,
            Style::fill(text_style.colour),
        );
    }

    /// Draws one line of text with a halo in the `background` colour, which hides lines close to
    /// the glyphs.
    pub fn haloed_text(
        &mut self,
        at: (f64, f64),
        text_style: TextStyle,
        background: Colour,
        text: &str,
    ) {
        let text = Element::with_text("text", text)
            .with("stroke-linejoin", "round")
            .with("paint-order", "stroke");
        self.text_element(
            text,
            at,
            text_style,
            Style::fill(text_style.colour).with_outline(background, 3.0),
        );
    }

    /// Wraps the output of `draw` in a group that is translated by `(x, y)` and scaled by `scale`.
    pub fn transformed(&mut self, x: f64, y: f64, scale: f64, draw: impl FnOnce(&mut Self)) {
        let mut transform = format!("translate({} {})", svg_number(x), svg_number(y));
        if scale != 1.0 {
            let _ = write!(transform, " scale({}e-2)", svg_number(scale * 100.0));
        }
        self.with_parent(Element::new("g").with("transform", transform), draw);
    }

    /// Wraps the output of `draw` in a link to `address`.
    pub fn linked(&mut self, address: &str, draw: impl FnOnce(&mut Self)) {
        self.with_parent(Element::new("a").with("href", address), draw);
    }

    /// Adds `parent`, with the output of `draw` appended to its children.
    pub fn with_parent(&mut self, parent: Element, draw: impl FnOnce(&mut Self)) {
        let first = self.element_count();
        draw(self);
        self.group_from(first, parent);
    }

    /// Returns the number of top-level elements so far, for [`SvgBuilder::group_from`].
    pub fn element_count(&self) -> usize {
        self.elements.len()
    }

    /// Moves the elements from index `first` on into `parent`, and adds `parent` instead.
    pub fn group_from(&mut self, first: usize, mut parent: Element) {
        parent.children.extend(self.elements.drain(first..));
        self.elements.push(parent);
    }

    /// Removes and returns all elements.
    pub fn take_elements(&mut self) -> Vec<Element> {
        std::mem::take(&mut self.elements)
    }

    /// Returns the complete SVG file, drawn on `background`. `title` and `description` are for
    /// screen readers.
    pub fn finish(
        mut self,
        [width, height]: [f64; 2],
        background: Colour,
        lang: &str,
        title: &str,
        description: &str,
    ) -> String {
        self.rect([0.0, 0.0, width, height], 0.0, Style::fill(background));
        self.elements.rotate_right(1);

        let w = svg_number(width);
        let h = svg_number(height);
        let colour_scheme = self.colour_scheme.unwrap_or_default().class_name();
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"switchyard-{colour_scheme}\" width=\"{w}\" height=\"{h}\" \
             viewBox=\"0 0 {w} {h}\" role=\"img\" xml:lang=\"{lang}\" font-family=\"{FONT_FAMILY}\">\n\
             <title>{}</title>\n<desc>{}</desc>\n",
            escape_xml(title),
            escape_xml(description)
        );
        if let Some(colour_scheme) = self.colour_scheme {
            svg += &format!(
                "<style>\n{}</style>\n",
                colour_scheme.css_rules(&self.fills, &self.strokes)
            );
        }
        for element in &self.elements {
            element.write(&mut svg);
        }
        svg + "</svg>\n"
    }

    fn text_element(
        &mut self,
        mut text: Element,
        (x, y): (f64, f64),
        text_style: TextStyle,
        style: Style,
    ) {
        if text.text.is_empty() {
            return;
        }
        text = text
            .with("x", svg_number(x))
            .with("y", svg_number(y))
            .with("font-size", svg_number(text_style.size));
        if text_style.bold {
            text = text.with("font-weight", "600");
        }
        let text = match text_style.anchor {
            Anchor::Start => text,
            Anchor::Middle => text.with("text-anchor", "middle"),
            Anchor::End => text.with("text-anchor", "end"),
        };
        self.add(text, style);
    }

    fn shape(&mut self, name: &'static str, geometry: &[(&'static str, f64)], style: Style) {
        let attributes = geometry.iter().map(|(name, value)| (*name, svg_number(*value))).collect();
        self.add(Element { attributes, ..Element::new(name) }, style);
    }

    fn add(&mut self, mut element: Element, style: Style) {
        let mut set = |name, value: String| element.attributes.push((name, value));
        if self.colour_scheme.is_some() {
            let class = |(prefix, colour): (&str, Option<Colour>)| {
                Some(format!("{prefix}-{}", colour?.key()))
            };
            set(
                "class",
                [("f", style.fill), ("s", style.stroke)]
                    .into_iter()
                    .filter_map(class)
                    .collect::<Vec<_>>()
                    .join(" "),
            );
            self.fills.extend(style.fill);
            self.strokes.extend(style.stroke);
        }

        set("fill", style.fill.map_or("none", self.palette).to_owned());
        if style.fill.is_some() && style.fill_opacity < 1.0 {
            set("fill-opacity", svg_number(style.fill_opacity));
        }
        if let Some(colour) = style.stroke {
            set("stroke", (self.palette)(colour).to_owned());
            set("stroke-width", svg_number(style.width));
            if !style.dash.is_empty() {
                set("stroke-dasharray", style.dash.to_owned());
            }
        }
        if style.opacity < 1.0 {
            set("opacity", svg_number(style.opacity));
        }

        self.elements.push(element);
    }
}
