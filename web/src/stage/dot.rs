//! The SVG marker of a message: a circle styled by message kind, with a plus or minus inside a
//! granted or refused reply.

use super::style::MessageStyle;
use switchyard_picture::layout::geometry::Point;
use switchyard_picture::layout::message::{MINUS_SIGN_PATH, PLUS_SIGN_PATH};
use switchyard_picture::numbers;
use web_sys::{Document, Element};

const SVG_NAMESPACE: &str = "http://www.w3.org/2000/svg";

/// A reusable circle that represents one message at a time.
pub(super) struct Dot {
    circle: Element,
    /// The plus or minus inside a reply's circle, created on first use.
    sign: Option<Element>,
    /// Whether the reply grants its request, or `None` if the message has no sign.
    granted: Option<bool>,
    /// The current style, or `None` while the dot is unused.
    style: Option<MessageStyle>,
    at: Option<Point>,
}

impl Dot {
    /// Creates a circle and appends it to `layer`.
    pub(super) fn new(document: &Document, layer: &Element) -> Option<Self> {
        let circle = document.create_element_ns(Some(SVG_NAMESPACE), "circle").ok()?;
        layer.append_child(&circle).ok()?;
        Some(Self { circle, sign: None, granted: None, style: None, at: None })
    }

    /// Returns whether the circle is still in the document. Re-creating the layer detaches it.
    pub(super) fn is_in_document(&self) -> bool {
        self.circle.is_connected()
    }

    /// Clears the cached position after a layout change.
    pub(super) fn clear_position(&mut self) {
        self.at = None;
    }

    /// Hides the dot while no message uses it.
    pub(super) fn hide(&mut self, document: &Document, layer: &Element) {
        if self.style.take().is_some() {
            set_attribute(&self.circle, "class", "off");
        }
        self.set_sign(document, layer, None);
    }

    pub(super) fn set_style(&mut self, style: MessageStyle) {
        if self.style != Some(style) {
            set_attribute(&self.circle, "class", &style.class());
            self.style = Some(style);
        }
    }

    /// Shows a plus if `granted` is true, a minus if it is false, and no sign for `None`.
    pub(super) fn set_sign(&mut self, document: &Document, layer: &Element, granted: Option<bool>) {
        if self.granted == granted {
            return;
        }
        if self.sign.is_none() {
            let path = document.create_element_ns(Some(SVG_NAMESPACE), "path").ok();
            self.sign = path.filter(|path| layer.append_child(path).is_ok());
        }
        let Some(sign) = &self.sign else { return };
        set_attribute(sign, "class", if granted.is_some() { "sign" } else { "off" });
        set_attribute(
            sign,
            "d",
            if granted == Some(true) { PLUS_SIGN_PATH } else { MINUS_SIGN_PATH },
        );
        self.granted = granted;
        self.at = None;
    }

    pub(super) fn move_to(&mut self, point: Point) {
        if self.at != Some(point) {
            let x = format_coordinate(point.x, 1);
            let y = format_coordinate(point.y, 1);
            if let Some(sign) = self.sign.as_ref().filter(|_| self.granted.is_some()) {
                set_attribute(sign, "transform", &format!("translate({x} {y})"));
            }
            set_attribute(&self.circle, "cx", &x);
            set_attribute(&self.circle, "cy", &y);
            self.at = Some(point);
        }
    }
}

pub(super) fn set_attribute(element: &Element, name: &str, value: &str) {
    // `set_attribute` fails only on malformed input, which the callers never pass.
    let _ = element.set_attribute(name, value);
}

/// Formats a coordinate with an ASCII minus, since browsers cannot parse the typographic one.
pub(crate) fn format_coordinate(value: f64, decimals: u32) -> String {
    let text = numbers::format_decimal(value, decimals);
    text.strip_prefix('−').map_or_else(|| text.clone(), |digits| format!("-{digits}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coordinates_use_an_ascii_minus() {
        assert_eq!(format_coordinate(-7.0, 1), "-7.0");
        assert_eq!(format_coordinate(12.34, 1), "12.3");
    }
}
