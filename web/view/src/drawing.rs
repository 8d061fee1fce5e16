//! Drawing helpers that give all pictures a consistent look. A dashed outline marks something
//! pending, and hatching marks waste.

use switchyard_diagram::svg::{
    Anchor, Area, Colour, Font, Style, SvgBuilder, TextStyle, svg_number,
};

/// The gap between cards, and the padding inside them.
pub const GAP: f64 = 12.0;
/// The colour of the task that the caption follows.
pub const FOLLOWED: Colour = Colour::Orange;
/// The colour of tasks, and of the wires on which they travel.
pub const TASK_FLOW: Colour = Colour::Teal;
/// The smallest legible font size.
const SIZE_MIN: f64 = 11.0;

/// A position as x and y.
pub type Point = (f64, f64);

/// Returns the point that is this `fraction` of the way from one point to another.
pub fn lerp(from: Point, to: Point, fraction: f64) -> Point {
    (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction)
}

/// Returns the style for small text.
pub fn small_style() -> TextStyle {
    TextStyle::new(12.0, Colour::MutedText)
}

/// Returns the style for the heading of a section of a picture.
pub fn heading_style() -> TextStyle {
    TextStyle::new(13.0, Colour::MutedText).bold()
}

/// Returns the style for the title of a card.
pub fn title_style() -> TextStyle {
    TextStyle::new(14.0, Colour::Text).bold()
}

/// Returns the style for the name of an object, such as a node.
pub fn name_style() -> TextStyle {
    TextStyle::new(15.0, Colour::Text).bold()
}

/// Returns the dashed outline for something that does not exist yet.
pub fn pending_style() -> Style {
    Style::line(Colour::StrongLine, 1.0).dash("4 3")
}

/// Returns the style of an invisible shape that receives clicks.
pub fn hit_area_style() -> Style {
    Style::fill(Colour::Panel).opacity(0.0)
}

/// Returns the width of `text` in `style`.
pub fn text_width(style: TextStyle, text: &str) -> f64 {
    Font { size: style.size, bold: style.bold }.width(text)
}

/// Draws `text` within `max_width`. Text that is too wide is first made smaller, then loses its
/// trailing parenthetical, and is truncated only as a last resort.
pub fn draw_label(
    svg: &mut SvgBuilder,
    (x, y): (f64, f64),
    style: TextStyle,
    max_width: f64,
    text: &str,
) {
    match fit_label(style, max_width, text) {
        Some((text, size)) => svg.text(x, y, TextStyle { size, ..style }, text),
        None => svg.text(
            x,
            y,
            style,
            &Font { size: style.size, bold: style.bold }.truncate(text, max_width),
        ),
    }
}

/// Returns the text and font size that [`draw_label`] would use, or `None` if it would have to
/// truncate.
pub fn fit_label(style: TextStyle, max_width: f64, text: &str) -> Option<(&str, f64)> {
    let sizes = [style.size, style.size - 1.0, style.size - 2.0]
        .into_iter()
        .filter(|size| *size >= style.size.min(SIZE_MIN));
    let mut candidates = [text, strip_parenthetical(text)]
        .into_iter()
        .flat_map(|text| sizes.clone().map(move |size| (text, size)));
    candidates
        .find(|(text, size)| text_width(TextStyle { size: *size, ..style }, text) <= max_width)
}

/// Returns `name` without its trailing parenthetical.
pub fn strip_parenthetical(name: &str) -> &str {
    let start = name
        .strip_suffix([')', '）'])
        .and_then(|rest| rest.rfind(['(', '（']))
        .filter(|start| *start > 0);
    start.map_or(name, |start| name[..start].trim_end())
}

/// Draws one line of text from the left edge of `area`, unless the area has no width.
pub fn draw_label_in(svg: &mut SvgBuilder, area: Area, style: TextStyle, text: &str) {
    if area.width > 0.0 {
        draw_label(svg, (area.x, area.middle().1 + 0.35 * style.size), style, area.width, text);
    }
}

/// Draws the first of `texts` that fits, if any, centred in `area`.
pub fn draw_centred_label(svg: &mut SvgBuilder, area: Area, style: TextStyle, texts: &[&str]) {
    let fits =
        |text: &&&str| text_width(style, text) + 4.0 <= area.width && style.size <= area.height;
    if let Some(text) = texts.iter().find(fits) {
        let (x, y) = area.middle();
        svg.text(x, y + 0.35 * style.size, style.centred(), text);
    }
}

/// Draws one line of `text` in which the last occurrence of `part`, if any, has `part_style`.
pub fn draw_with_emphasis(
    svg: &mut SvgBuilder,
    (x, y): (f64, f64),
    style: TextStyle,
    text: &str,
    part: &str,
    part_style: TextStyle,
) {
    let (before, after) = match text.rsplit_once(part) {
        Some(sides) if !part.is_empty() => sides,
        _ => return svg.text(x, y, style, text),
    };

    let spans = [(style, before), (part_style, part), (style, after)];
    let width = spans.iter().map(|(style, text)| text_width(*style, text)).sum();
    let mut x = aligned_left(x, width, style.anchor);
    for (style, text) in spans {
        // SVG ignores leading spaces, so each span is placed from its end.
        x += text_width(style, text);
        let left = x - text_width(style, text.trim_start());
        svg.text(left, y, TextStyle { anchor: Anchor::Start, ..style }, text);
    }
}

/// Returns the left edge of something of this `width` that is anchored at `x`.
pub fn aligned_left(x: f64, width: f64, anchor: Anchor) -> f64 {
    match anchor {
        Anchor::Start => x,
        Anchor::Middle => x - width / 2.0,
        Anchor::End => x - width,
    }
}

/// Draws a leader's crown, centred on a point. Its height is 0.6 times its `width`.
pub fn draw_crown(svg: &mut SvgBuilder, (x, y): (f64, f64), width: f64, style: Style) {
    const OUTLINE: [(f64, f64); 9] = [
        (0.0, 0.3),
        (-0.4, 0.3),
        (-0.5, -0.22),
        (-0.22, 0.0),
        (0.0, -0.3),
        (0.22, 0.0),
        (0.5, -0.22),
        (0.4, 0.3),
        (0.0, 0.3),
    ];
    svg.polyline(&OUTLINE.map(|(dx, dy)| (x + dx * width, y + dy * width)), style);
}

/// Outlines a shape with this corner `radius` whose state differs between two compared branches.
pub fn draw_difference_mark(svg: &mut SvgBuilder, area: Area, radius: f64) {
    svg.rect(area.inset(-3.0, -3.0), radius + 3.0, Style::line(Colour::Violet, 2.0).dash("5 3"));
}

/// Draws the symbol of a task class with the given `size`, centred on a point.
pub fn draw_class_symbol(
    svg: &mut SvgBuilder,
    class: u16,
    [x, y]: [f64; 2],
    size: f64,
    style: Style,
) {
    let half = size / 2.0;
    let mut path = |data: &[(f64, f64)]| {
        let corners = data.iter().chain(&data[..1]);
        let points: Vec<_> = corners.map(|(dx, dy)| (x + dx * half, y + dy * half)).collect();
        svg.polyline(&points, style);
    };
    match class % 8 {
        0 => svg.rect([x - half, y - half, size, size], size / 4.0, style),
        1 => svg.circle(x, y, half, style),
        2 => path(&[(0.0, -1.18), (1.18, 0.0), (0.0, 1.18), (-1.18, 0.0)]),
        3 => path(&[(0.0, -1.0), (1.0, 1.0), (-1.0, 1.0)]),
        4 => path(&[(-1.0, 1.0), (-1.0, 0.0), (-0.5, -0.86), (0.5, -0.86), (1.0, 0.0), (1.0, 1.0)]),
        5 => path(&[(-1.0, -1.0), (1.0, -1.0), (0.0, 1.0)]),
        6 => path(&[(-1.0, 0.0), (-0.3, -1.0), (1.0, -1.0), (1.0, 0.0), (0.3, 1.0), (-1.0, 1.0)]),
        _ => svg.rect([x - half, y - half * 0.6, size, size * 0.6], size / 6.0, style),
    }
}

/// Draws a card and returns the area inside its padding.
pub fn draw_card_background(svg: &mut SvgBuilder, area: Area) -> Area {
    svg.rect(
        area.inset(0.5, 0.5),
        10.0,
        Style::fill(Colour::Panel).with_outline(Colour::Line, 1.0),
    );
    area.inset(GAP, GAP)
}

/// Draws `text` wrapped into as many lines as fit in `area`.
pub fn draw_wrapped(svg: &mut SvgBuilder, area: Area, style: TextStyle, text: &str) {
    let max_lines = (area.height / 15.0) as usize;
    if max_lines == 1 {
        return draw_label(svg, (area.x, area.y + 12.0), style, area.width, text);
    }
    for (index, line) in
        Font::plain(style.size).wrap(text, area.width, max_lines).iter().take(max_lines).enumerate()
    {
        svg.text(area.x, area.y + 12.0 + 15.0 * index as f64, style, line);
    }
}

/// Draws a progress bar filled to the fraction `share`, and returns the filled area.
pub fn draw_progress_bar(svg: &mut SvgBuilder, area: Area, colour: Colour, share: f64) -> Area {
    let filled = Area { width: area.width * share.clamp(0.0, 1.0), ..area };
    svg.rect(area, 3.0, Style::fill(colour).fill_opacity(0.16));
    svg.rect(filled, 3.0, Style::fill(colour));
    filled
}

/// Draws a cross, the symbol for a loss or a failure.
pub fn draw_cross(svg: &mut SvgBuilder, (x, y): Point, arm: f64, width: f64) {
    let [l, r, t, b] = [x - arm, x + arm, y - arm, y + arm].map(svg_number);
    svg.path(&format!("M{l} {t}L{r} {b}M{l} {b}L{r} {t}"), Style::line(Colour::Bad, width));
}

/// Draws a straight arrow.
pub fn draw_straight_arrow(svg: &mut SvgBuilder, from: (f64, f64), to: (f64, f64), colour: Colour) {
    svg.line([from.0, from.1, to.0, to.1], Style::line(colour, 1.5));
    svg.arrowhead(from, to, colour);
}

/// Draws a short text on a rounded, coloured background centred on `middle`, and returns its area.
pub fn draw_pill(svg: &mut SvgBuilder, middle: (f64, f64), colour: Colour, text: &str) -> Area {
    let style = TextStyle::new(12.0, Colour::TextOnFill).bold();
    let area = Area::centred_at(middle, text_width(style, text) + 16.0, 22.0);
    svg.rect(area, 11.0, Style::fill(colour));
    draw_centred_label(svg, area, style, &[text]);
    area
}

/// Draws a picture's main metric in large type, with its name above and a note below. The height is
/// 76 pixels, or 54 without a note.
pub fn draw_headline_metric(
    svg: &mut SvgBuilder,
    area: Area,
    colour: Colour,
    [name, value, note]: [&str; 3],
) {
    draw_label(svg, (area.x, area.y + 13.0), heading_style(), area.width, name);
    let size = (34.0 * area.width / (Font::bold(34.0).width(value) + 1.0)).clamp(14.0, 34.0);
    draw_label(
        svg,
        (area.x, area.y + 49.0),
        TextStyle::new(size, colour).bold(),
        area.width,
        value,
    );
    draw_label(svg, (area.x, area.y + 72.0), small_style(), area.width, note);
}
