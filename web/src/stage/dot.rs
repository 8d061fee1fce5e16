//! The mark of one message: a circle whose shape and colour say what it is, with a sign inside an answer.

use super::style::MessageStyle;
use switchyard_picture::layout::geometry::Point;
use switchyard_picture::layout::message::{MINUS, PLUS};
use switchyard_picture::numbers;
use web_sys::{Document, Element};

const SVG: &str = "http://www.w3.org/2000/svg";

/// A circle that stands for one message at a time.
pub(super) struct Dot {
    circle: Element,
    /// What a reply says, inside the circle; made when it is first needed.
    sign: Option<Element>,
    granted: Option<bool>,
    /// `None` while it stands for nothing.
    style: Option<MessageStyle>,
    at: Option<Point>,
}

impl Dot {
    /// One more circle in this layer.
    pub(super) fn new(document: &Document, layer: &Element) -> Option<Self> {
        let circle = document.create_element_ns(Some(SVG), "circle").ok()?;
        layer.append_child(&circle).ok()?;
        Some(Self { circle, sign: None, granted: None, style: None, at: None })
    }

    /// False when the layer was drawn anew without it.
    pub(super) fn is_drawn(&self) -> bool {
        self.circle.is_connected()
    }

    /// Forgets where it is: the layout has changed.
    pub(super) fn clear_position(&mut self) {
        self.at = None;
    }

    /// No message needs it.
    pub(super) fn hide(&mut self, document: &Document, layer: &Element) {
        if self.style.take().is_some() {
            write(&self.circle, "class", "off");
        }
        self.set_label(document, layer, None);
    }

    pub(super) fn set_style(&mut self, look: MessageStyle) {
        if self.style != Some(look) {
            write(&self.circle, "class", &look.class());
            self.style = Some(look);
        }
    }

    /// Puts a plus or a minus inside.
    pub(super) fn set_label(&mut self, document: &Document, layer: &Element, granted: Option<bool>) {
        if self.granted == granted {
            return;
        }
        if self.sign.is_none() {
            let path = document.create_element_ns(Some(SVG), "path").ok();
            self.sign = path.filter(|path| layer.append_child(path).is_ok());
        }
        let Some(sign) = &self.sign else { return };
        write(sign, "class", if granted.is_some() { "sign" } else { "off" });
        write(sign, "d", if granted == Some(true) { PLUS } else { MINUS });
        self.granted = granted;
        self.at = None;
    }

    pub(super) fn move_to(&mut self, point: Point) {
        if self.at != Some(point) {
            let x = coordinate(point.x, 1);
            let y = coordinate(point.y, 1);
            if let Some(sign) = self.sign.as_ref().filter(|_| self.granted.is_some()) {
                write(sign, "transform", &format!("translate({x} {y})"));
            }
            write(&self.circle, "cx", &x);
            write(&self.circle, "cy", &y);
            self.at = Some(point);
        }
    }
}

pub(super) fn write(element: &Element, name: &str, value: &str) {
    // These names and values are always well formed, which is all that the browser objects to.
    let _ = element.set_attribute(name, value);
}

/// A coordinate with the minus that browsers read; people read another.
pub(crate) fn coordinate(value: f64, places: u32) -> String {
    let text = numbers::format_decimal(value, places);
    text.strip_prefix('−').map_or_else(|| text.clone(), |digits| format!("-{digits}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coordinates_are_for_browsers() {
        assert_eq!(coordinate(-7.0, 1), "-7.0");
        assert_eq!(coordinate(12.34, 1), "12.3");
    }
}
