//! A picture's frame: in a page only the `svg` element, in a file also the story and the legend.

use crate::canvas::Canvas;
use crate::svg::{Area, Colour, FONT_FAMILY, Font, Style, escaped, number};
use crate::{Caption, Drawing, Language, Options, Stop, Theme};

const MARGIN: f64 = 16.0;
/// The most lines of one paragraph, and the most reasons and facts of a picture.
const LINES_MAX: usize = 12;
const ITEMS_MAX: usize = 16;

/// A picture without its frame.
pub(crate) struct Picture {
    pub pen: Canvas,
    pub height: f64,
    pub stops: Vec<Stop>,
    pub window: (i64, i64),
    pub whole: (i64, i64),
    /// Sentences.
    pub legend: Vec<String>,
}

impl Picture {
    /// A sentence in the place of a picture.
    pub fn empty(options: &Options, sentence: &str) -> Self {
        let mut pen = new_canvas(options);
        let height = paragraph(&mut pen, (0.0, 12.0), Font::plain(13.0), Colour::Soft, sentence) + 12.0;
        Self { pen, height, stops: Vec::new(), window: (0, 0), whole: (0, 0), legend: Vec::new() }
    }
}

/// A pen as wide as the picture inside the frame.
pub(crate) fn new_canvas(options: &Options) -> Canvas {
    let margins = if options.theme == Theme::Page { 0.0 } else { 2.0 * MARGIN };
    Canvas::new(options.theme, width(options) - margins)
}

pub(crate) fn finish(picture: Picture, story: &Caption, options: &Options) -> Drawing {
    let legend = options.language.paragraph(picture.legend);
    let width = width(options);
    let title = escaped(&story.headline);
    let (height, attributes, content) = if options.theme == Theme::Page {
        (picture.height, format!(r#" aria-label="{title}""#), picture.pen.written())
    } else {
        let mut pen = new_canvas(options);
        let y = paragraph(
            &mut pen,
            (0.0, MARGIN),
            Font::bold(if width < 500.0 { 16.0 } else { 19.0 }),
            Colour::Text,
            &story.headline,
        );
        let top = paragraph(&mut pen, (0.0, y + 2.0), Font::plain(13.5), Colour::Soft, &story.summary) + 12.0;
        let height = footer(&mut pen, top + picture.height + 10.0, story, &legend, options.language) + MARGIN;
        let mut ground = Canvas::new(options.theme, width);
        ground.rect(Area::new(0.0, 0.0, width, height.ceil()), 0.0, Style::fill(Colour::Ground));
        let reasons = story.reasons.iter().flat_map(|(question, answer)| [question.clone(), answer.clone()]);
        let description = escaped(&options.language.paragraph([story.summary.clone()].into_iter().chain(reasons)));
        let ground = ground.written();
        let words = pen.written();
        let inside = picture.pen.written();
        let top = number(top);
        let content = format!(
            "<title>{title}</title>\n<desc>{description}</desc>\n{ground}\n<g transform=\"translate({MARGIN} 0)\">{words}</g>\n\
             <g transform=\"translate({MARGIN} {top})\">{inside}</g>"
        );
        (height, String::new(), content)
    };
    let width = number(width);
    let height = number(height.ceil());
    let language = if options.language == Language::En { "en" } else { "zh-Hans" };
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" lang=\"{language}\" font-family=\"{FONT_FAMILY}\"{attributes}>\n{content}\n</svg>\n"
    );
    Drawing { svg, stops: picture.stops, window: picture.window, whole: picture.whole, legend }
}

fn width(options: &Options) -> f64 {
    options.width.clamp(240, 4000).into()
}

/// Questions stand beside their answers where there is room, and above them elsewhere.
fn footer(pen: &mut Canvas, mut y: f64, story: &Caption, legend: &str, language: Language) -> f64 {
    let asks = Font::bold(13.5);
    let answers = Font::plain(13.5);
    let reasons = &story.reasons[..story.reasons.len().min(ITEMS_MAX)];
    let column = reasons.iter().map(|(question, _)| asks.width(question) + 16.0).fold(0.0, f64::max);
    let width = pen.width;
    let rule = |pen: &mut Canvas, y: f64| pen.polyline(&[(0.0, y), (width, y)], Style::line(Colour::Line, 1.0));
    for (question, answer) in reasons {
        rule(pen, y);
        let below = paragraph(pen, (0.0, y + 9.0), asks, Colour::Text, question);
        let start = if column < pen.width * 0.4 { (column, y + 9.0) } else { (0.0, below) };
        y = paragraph(pen, start, answers, Colour::Text, answer) + 9.0;
    }
    rule(pen, y);
    let facts = language.paragraph(story.facts.iter().take(ITEMS_MAX).cloned());
    y = paragraph(pen, (0.0, y + 9.0), Font::plain(12.0), Colour::Text, &facts);
    paragraph(pen, (0.0, y + 2.0), Font::plain(12.0), Colour::Soft, legend)
}

/// Writes from a corner to the right edge, and returns the height at which the paragraph ends.
fn paragraph(pen: &mut Canvas, (x, mut y): (f64, f64), font: Font, colour: Colour, text: &str) -> f64 {
    for line in font.wrap(text, pen.width - x, LINES_MAX) {
        pen.text((x, y + font.size * 0.7), font, colour, &line);
        y += font.size * 1.4;
    }
    y
}
