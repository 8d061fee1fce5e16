//! The frame around a picture: only the `svg` element when embedded in a page, plus the caption and
//! legend in a standalone file.

use crate::canvas::Canvas;
use crate::svg::{Area, Colour, FONT_FAMILY, Font, Style, escape_xml, svg_number};
use crate::{Caption, Drawing, Language, Options, Stop, Theme};

const MARGIN: f64 = 16.0;
/// The maximum number of lines in one paragraph.
const LINES_MAX: usize = 12;
/// The maximum number of a caption's reasons (questions with answers), and of its facts (general
/// statements), that are drawn.
const ITEMS_MAX: usize = 16;

/// A picture without its frame.
pub(crate) struct Picture {
    pub canvas: Canvas,
    pub height: f64,
    /// The elements that the keyboard focus can move to.
    pub focus_stops: Vec<Stop>,
    /// The start and end of the time range that is shown.
    pub window: (i64, i64),
    /// The start and end of the whole time range.
    pub full_range: (i64, i64),
    /// The sentences of the legend.
    pub legend: Vec<String>,
}

impl Picture {
    /// Creates a placeholder picture that shows only `sentence`.
    pub fn empty(options: &Options, sentence: &str) -> Self {
        let mut canvas = new_canvas(options);
        let height = draw_paragraph(
            &mut canvas,
            (0.0, 12.0),
            Font::plain(13.0),
            Colour::MutedText,
            sentence,
        ) + 12.0;
        Self {
            canvas,
            height,
            focus_stops: Vec::new(),
            window: (0, 0),
            full_range: (0, 0),
            legend: Vec::new(),
        }
    }
}

/// Creates a canvas as wide as the picture inside the frame.
pub(crate) fn new_canvas(options: &Options) -> Canvas {
    // `Theme::Page` is for a picture that is embedded in a page.
    let margins = if options.theme == Theme::Page { 0.0 } else { 2.0 * MARGIN };
    Canvas::new(options.theme, width(options) - margins)
}

pub(crate) fn into_drawing(picture: Picture, caption: &Caption, options: &Options) -> Drawing {
    let legend = options.language.join_sentences(picture.legend);
    let width = width(options);
    let title = escape_xml(&caption.headline);

    let (height, attributes, content) = if options.theme == Theme::Page {
        (picture.height, format!(r#" aria-label="{title}""#), picture.canvas.into_xml())
    } else {
        let mut canvas = new_canvas(options);
        let y = draw_paragraph(
            &mut canvas,
            (0.0, MARGIN),
            Font::bold(if width < 500.0 { 16.0 } else { 19.0 }),
            Colour::Text,
            &caption.headline,
        );
        let top = draw_paragraph(
            &mut canvas,
            (0.0, y + 2.0),
            Font::plain(13.5),
            Colour::MutedText,
            &caption.summary,
        ) + 12.0;
        let height = draw_footer(
            &mut canvas,
            top + picture.height + 10.0,
            caption,
            &legend,
            options.language,
        ) + MARGIN;

        let mut background = Canvas::new(options.theme, width);
        background.rect(
            Area::new(0.0, 0.0, width, height.ceil()),
            0.0,
            Style::fill(Colour::PageBackground),
        );

        let reasons = caption
            .reasons
            .iter()
            .flat_map(|(question, answer)| [question.clone(), answer.clone()]);
        let description = escape_xml(
            &options.language.join_sentences([caption.summary.clone()].into_iter().chain(reasons)),
        );

        let background = background.into_xml();
        let caption_xml = canvas.into_xml();
        let picture_xml = picture.canvas.into_xml();
        let top = svg_number(top);
        let content = format!(
            "<title>{title}</title>\n<desc>{description}</desc>\n{background}\n<g transform=\"translate({MARGIN} 0)\">{caption_xml}</g>\n\
             <g transform=\"translate({MARGIN} {top})\">{picture_xml}</g>"
        );
        (height, String::new(), content)
    };

    let width = svg_number(width);
    let height = svg_number(height.ceil());
    let language = if options.language == Language::En { "en" } else { "zh-Hans" };
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" lang=\"{language}\" font-family=\"{FONT_FAMILY}\"{attributes}>\n{content}\n</svg>\n"
    );
    Drawing {
        svg,
        stops: picture.focus_stops,
        window: picture.window,
        whole: picture.full_range,
        legend,
    }
}

fn width(options: &Options) -> f64 {
    options.width.clamp(240, 4000).into()
}

/// Draws the caption's reasons and facts and the legend, and returns the y coordinate below them.
/// Questions go beside their answers if there is enough width, and above them otherwise.
fn draw_footer(
    canvas: &mut Canvas,
    mut y: f64,
    caption: &Caption,
    legend: &str,
    language: Language,
) -> f64 {
    let question_font = Font::bold(13.5);
    let answer_font = Font::plain(13.5);
    let reasons = &caption.reasons[..caption.reasons.len().min(ITEMS_MAX)];
    let question_column_width = reasons
        .iter()
        .map(|(question, _)| question_font.width(question) + 16.0)
        .fold(0.0, f64::max);
    let width = canvas.width;
    let draw_rule = |canvas: &mut Canvas, y: f64| {
        canvas.polyline(&[(0.0, y), (width, y)], Style::line(Colour::Line, 1.0))
    };

    for (question, answer) in reasons {
        draw_rule(canvas, y);
        let below = draw_paragraph(canvas, (0.0, y + 9.0), question_font, Colour::Text, question);
        let start = if question_column_width < canvas.width * 0.4 {
            (question_column_width, y + 9.0)
        } else {
            (0.0, below)
        };
        y = draw_paragraph(canvas, start, answer_font, Colour::Text, answer) + 9.0;
    }

    draw_rule(canvas, y);
    let facts = language.join_sentences(caption.facts.iter().take(ITEMS_MAX).cloned());
    y = draw_paragraph(canvas, (0.0, y + 9.0), Font::plain(12.0), Colour::Text, &facts);
    draw_paragraph(canvas, (0.0, y + 2.0), Font::plain(12.0), Colour::MutedText, legend)
}

/// Draws wrapped text from the top-left corner `(x, y)` to the right edge, and returns the y
/// coordinate below it.
fn draw_paragraph(
    canvas: &mut Canvas,
    (x, mut y): (f64, f64),
    font: Font,
    colour: Colour,
    text: &str,
) -> f64 {
    for line in font.wrap(text, canvas.width - x, LINES_MAX) {
        canvas.text((x, y + font.size * 0.7), font, colour, &line);
        y += font.size * 1.4;
    }
    y
}
