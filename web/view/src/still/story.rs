//! The figures of a story: one of its steps, or a storyboard of them all. Each step has its sentence,
//! and shows only the parts that the story has introduced.

use super::picture::{Emphasis, draw_fitted};
use super::sheet::Sheet;
use super::storyboard::{Storyboard, canvas_size};
use super::{FigureKind, FigureOptions, broken_rules, frame_at};
use crate::drawing::{draw_label, name_style};
use crate::frame::Frame;
use crate::layout::protocols::protocol_names;
use crate::numbers::format_time;
use crate::pictures::{Canvas, Parts, Picture};
use crate::player::Player;
use crate::story::{Limits, Reading, Story};
use crate::text::{Lang, Text};
use switchyard_api::hint;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};
use switchyard_text::{Message, message};

/// No reader waits for a figure, so only the number of simulation steps limits the search.
const LIMITS: Limits = Limits { reduced_motion: true, is_out_of_time: &|| false };
/// The number of lines that hold the longest sentence in the narrowest figure.
const SENTENCE_LINES_MAX: usize = 20;

/// The steps of a story that a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepChoice {
    /// The step with this number, from 1.
    One(usize),
    /// All steps, as a storyboard.
    All,
}

impl StepChoice {
    /// Parses a number or `all`. The empty text is the first step.
    ///
    /// # Errors
    /// Returns an error for any other text.
    pub fn parse(text: &str) -> Result<Self, Message> {
        match text.trim() {
            "" => Ok(Self::One(1)),
            "all" => Ok(Self::All),
            number => number.parse().map(Self::One).map_err(|_| {
                let text = hint::truncate_for_message(text);
                message!(
                    "step is {text:?}: expected a number or all",
                    "step 为“{text}”：应为数字或 all"
                )
            }),
        }
    }
}

/// Renders the `steps` of the story `source`.
///
/// # Errors
/// Returns an error if the story has no such step, or if a step on the way never comes.
pub fn draw_story(
    source: Story,
    steps: StepChoice,
    request: &FigureOptions,
) -> Result<String, String> {
    let count = source.steps.len();
    if let StepChoice::One(number) = steps
        && !(1..=count).contains(&number)
    {
        return Err(message!(
            "step is {number}: expected 1 to {count}, or all",
            "step 为 {number}：应为 1 至 {count}，或 all"
        )
        .into());
    }

    let (reading, player) = Reading::open(source, "", LIMITS)?;
    let mut teller = Teller { reading, player, request };
    match steps {
        StepChoice::One(number) => teller.draw_step(number),
        StepChoice::All => teller.draw_storyboard(),
    }
}

/// A story on its way through the steps of a figure.
struct Teller<'a> {
    reading: Reading,
    player: Player,
    request: &'a FigureOptions,
}

impl Teller<'_> {
    fn draw_step(&mut self, number: usize) -> Result<String, String> {
        let lang = self.request.lang;
        let frame = self.go_to(number)?;
        let sentence = self.sentence();
        let request = FigureOptions { hidden: self.reading.hidden(), ..self.request.clone() };

        let mut sheet = Sheet::new(&frame, &request);
        sheet.transcript.push(sentence.clone());
        sheet.transcript.extend(broken_rules(&frame, lang));
        sheet.add_views(&frame, Emphasis { pointed: self.reading.pointed(), rival: None });
        sheet.bottom += 6.0;
        sheet.add_paragraph(&sentence, TextStyle::new(18.0, Colour::Text), SENTENCE_LINES_MAX);
        sheet.add_broken_rules(&frame);

        let step = lang.translate_with(Text::StoryStepNumber, &[&number.to_string()]);
        let title = format!("{} · {step} · {}", self.title(), format_time(frame.view.now));
        Ok(sheet.finish(&title, ""))
    }

    fn draw_storyboard(&mut self) -> Result<String, String> {
        let lang = self.request.lang;
        let first = self.go_to(1)?;
        let request = FigureOptions { kind: FigureKind::Storyboard, ..self.request.clone() };
        let mut sheet = Sheet::new(&first, &request);
        sheet.transcript.extend(broken_rules(&first, lang));

        let style = TextStyle::new(14.0, Colour::Text);
        let mut storyboard = Storyboard::new(&mut sheet, style, SENTENCE_LINES_MAX);
        for number in 1..=self.reading.story.steps.len() {
            let frame = self.go_to(number)?;
            storyboard.add_panel(frame.view.now, &self.sentence(), &|svg, area| {
                draw_panel(svg, &frame, &self.reading, lang, area);
            });
        }

        sheet.add_broken_rules(&first);
        let title = format!("{} · {}", self.title(), lang.translate(Text::Storyboard));
        Ok(sheet.finish(&title, ""))
    }

    /// Goes on to the step with this `number`, and returns its frame.
    fn go_to(&mut self, number: usize) -> Result<Frame, String> {
        self.reading.skip_to(number, &mut self.player, LIMITS);
        if let Some(obstacle) = self.reading.describe_obstacle(self.request.lang) {
            return Err(obstacle);
        }

        let now = self.player.session().borrow().now();
        self.player.set_ghost_enabled(!self.reading.hidden().contains(Parts::LOGS));
        let request = FigureOptions { kind: FigureKind::TopicPicture, ..FigureOptions::default() };
        Ok(frame_at(&mut self.player, now, &request))
    }

    fn sentence(&self) -> String {
        self.reading.sentence(self.request.lang).into_iter().map(|(piece, _)| piece).collect()
    }

    fn title(&self) -> &str {
        self.reading.story.title.translate(self.request.lang.tag())
    }
}

/// Draws the picture of the present step into `area`, or the ring of each compared protocol.
fn draw_panel(svg: &mut SvgBuilder, frame: &Frame, reading: &Reading, lang: Lang, area: Area) {
    let protocols = &frame.protocol_frames;
    if protocols.is_empty() {
        let mut canvas = Canvas::new(frame, lang, canvas_size(area));
        canvas.interaction.hidden = reading.hidden();
        canvas.interaction.selected = reading.pointed();
        return draw_fitted(svg, Picture::of_kind(frame.picture_kind), &canvas, area);
    }

    for (index, (lane, name)) in protocols.iter().zip(protocol_names(protocols, lang)).enumerate() {
        let cell = area.cell(index, [2, protocols.len().div_ceil(2)], 8.0);
        let (heading, ring) = cell.split_top(20.0, 0.0);
        draw_label(svg, (heading.x, heading.y + 14.0), name_style(), heading.width, &name);
        let mut canvas = Canvas::exact(lane, lang, [260.0, 200.0]);
        canvas.interaction.hidden = reading.hidden();
        draw_fitted(svg, Picture::RING_ONLY, &canvas, ring);
    }
}
