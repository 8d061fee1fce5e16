//! Parts that pictures share, so that they look alike. Dashed means not yet; hatched means wasted.

use switchyard_diagram::svg::{Area, Font, Ink, Look, Pen, Type};

/// The room between cards, and within their edges.
pub const GAP: f64 = 12.0;

/// A text of the smallest size that is used.
pub fn small() -> Type {
    Type::new(12.0, Ink::Soft)
}

/// The name of a part of a picture.
pub fn heading() -> Type {
    Type::new(13.0, Ink::Soft).bold()
}

/// The name of a thing.
pub fn name() -> Type {
    Type::new(15.0, Ink::Text).bold()
}

/// The outline of what is not there yet.
pub fn not_yet() -> Look {
    Look::line(Ink::Strong, 1.0).dash("4 3")
}

/// The width of a text.
pub fn width(kind: Type, text: &str) -> f64 {
    Font { size: kind.size, bold: kind.bold }.width(text)
}

/// A text on the baseline `y`, cut to the room that it has.
pub fn label(pen: &mut Pen, (x, y): (f64, f64), kind: Type, room: f64, text: &str) {
    pen.text(x, y, kind, &Font { size: kind.size, bold: kind.bold }.cut(text, room));
}

/// The first of the texts that fits into the middle of an area, if one does.
pub fn inside(pen: &mut Pen, area: Area, kind: Type, texts: &[&str]) {
    let fits = |text: &&&str| width(kind, text) + 4.0 <= area.width && kind.size <= area.height;
    if let Some(text) = texts.iter().find(fits) {
        let (x, y) = area.middle();
        pen.text(x, y + 0.35 * kind.size, kind.middle(), text);
    }
}

/// A card; returns the room within its edges.
pub fn card(pen: &mut Pen, area: Area) -> Area {
    pen.rect(area.inset(0.5, 0.5), 10.0, Look::fill(Ink::Panel).edge(Ink::Line, 1.0));
    area.inset(GAP, GAP)
}

/// A straight arrow.
pub fn arrow(pen: &mut Pen, from: (f64, f64), to: (f64, f64), ink: Ink) {
    pen.line([from.0, from.1, to.0, to.1], Look::line(ink, 1.5));
    pen.head(from, to, ink);
}

/// A short text on a rounded ground of a colour, around a point; returns its area.
pub fn pill(pen: &mut Pen, middle: (f64, f64), ink: Ink, text: &str) -> Area {
    let kind = Type::new(12.0, Ink::OnClass).bold();
    let area = Area::around(middle, width(kind, text) + 16.0, 22.0);
    pen.rect(area, 11.0, Look::fill(ink));
    inside(pen, area, kind, &[text]);
    area
}

/// The number that a picture is about, under its name and above a note: 76 pixels high, or 54 without a note.
pub fn figure(pen: &mut Pen, area: Area, ink: Ink, [name, value, note]: [&str; 3]) {
    label(pen, (area.x, area.y + 13.0), heading(), area.width, name);
    let size = (34.0 * area.width / (Font::bold(34.0).width(value) + 1.0)).clamp(14.0, 34.0);
    label(pen, (area.x, area.y + 49.0), Type::new(size, ink).bold(), area.width, value);
    label(pen, (area.x, area.y + 72.0), small(), area.width, note);
}
