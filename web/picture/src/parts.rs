//! Parts that pictures share, so that they look alike. Dashed means not yet; hatched means wasted.

use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The room between cards, and within their edges.
pub const GAP: f64 = 12.0;
/// The smallest size of text that can be read.
const SIZE_MIN: f64 = 11.0;

/// A text of the smallest size that is used.
pub fn small_style() -> TextStyle {
    TextStyle::new(12.0, Colour::Soft)
}

/// The name of a part of a picture.
pub fn heading_style() -> TextStyle {
    TextStyle::new(13.0, Colour::Soft).bold()
}

/// The name of a thing.
pub fn name_style() -> TextStyle {
    TextStyle::new(15.0, Colour::Text).bold()
}

/// The outline of what is not there yet.
pub fn pending_style() -> Style {
    Style::line(Colour::Strong, 1.0).dash("4 3")
}

/// The width of a text.
pub fn text_width(kind: TextStyle, text: &str) -> f64 {
    Font { size: kind.size, bold: kind.bold }.width(text)
}

/// A text in its room. One that is too wide is set smaller, then loses its explanation in parentheses, and only then its end.
pub fn label(pen: &mut SvgBuilder, (x, y): (f64, f64), kind: TextStyle, room: f64, text: &str) {
    match fit_label(kind, room, text) {
        Some((text, size)) => pen.text(x, y, TextStyle { size, ..kind }, text),
        None => pen.text(x, y, kind, &Font { size: kind.size, bold: kind.bold }.cut(text, room)),
    }
}

/// The form and the size in which [`label`] writes a text without cutting it.
pub fn fit_label(kind: TextStyle, room: f64, text: &str) -> Option<(&str, f64)> {
    let smaller =
        [kind.size, kind.size - 1.0, kind.size - 2.0].into_iter().filter(|size| *size >= kind.size.min(SIZE_MIN));
    let mut forms =
        [text, strip_parenthetical(text)].into_iter().flat_map(|text| smaller.clone().map(move |size| (text, size)));
    forms.find(|(text, size)| text_width(TextStyle { size: *size, ..kind }, text) <= room)
}

/// A name without the explanation in parentheses that it ends with.
pub fn strip_parenthetical(name: &str) -> &str {
    let start = name.strip_suffix([')', '）']).and_then(|rest| rest.rfind(['(', '（'])).filter(|start| *start > 0);
    start.map_or(name, |start| name[..start].trim_end())
}

/// The first of the texts that fits into the middle of an area, if one does.
pub fn centred_label(pen: &mut SvgBuilder, area: Area, kind: TextStyle, texts: &[&str]) {
    let fits = |text: &&&str| text_width(kind, text) + 4.0 <= area.width && kind.size <= area.height;
    if let Some(text) = texts.iter().find(fits) {
        let (x, y) = area.middle();
        pen.text(x, y + 0.35 * kind.size, kind.middle(), text);
    }
}

/// A card; returns the room within its edges.
pub fn card(pen: &mut SvgBuilder, area: Area) -> Area {
    pen.rect(area.inset(0.5, 0.5), 10.0, Style::fill(Colour::Panel).edge(Colour::Line, 1.0));
    area.inset(GAP, GAP)
}

/// A straight arrow.
pub fn arrow(pen: &mut SvgBuilder, from: (f64, f64), to: (f64, f64), colour: Colour) {
    pen.line([from.0, from.1, to.0, to.1], Style::line(colour, 1.5));
    pen.head(from, to, colour);
}

/// A short text on a rounded ground of a colour, around a point; returns its area.
pub fn pill(pen: &mut SvgBuilder, middle: (f64, f64), colour: Colour, text: &str) -> Area {
    let kind = TextStyle::new(12.0, Colour::OnClass).bold();
    let area = Area::around(middle, text_width(kind, text) + 16.0, 22.0);
    pen.rect(area, 11.0, Style::fill(colour));
    centred_label(pen, area, kind, &[text]);
    area
}

/// The number that a picture is about, under its name and above a note: 76 pixels high, or 54 without a note.
pub fn headline_metric(pen: &mut SvgBuilder, area: Area, colour: Colour, [name, value, note]: [&str; 3]) {
    label(pen, (area.x, area.y + 13.0), heading_style(), area.width, name);
    let size = (34.0 * area.width / (Font::bold(34.0).width(value) + 1.0)).clamp(14.0, 34.0);
    label(pen, (area.x, area.y + 49.0), TextStyle::new(size, colour).bold(), area.width, value);
    label(pen, (area.x, area.y + 72.0), small_style(), area.width, note);
}
