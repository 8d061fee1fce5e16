//! The comparison of a run with its baseline: the same picture of each, at the same time.

use super::canvas::{RunLabels, SIZE_MIN, test_group};
use super::{Canvas, Interaction, Picture};
use crate::drawing::{GAP, draw_label, small_style, text_width};
use crate::text::Text;
use switchyard_api::subject::PictureKind;
use switchyard_diagram::svg::{Colour, Element, Style, SvgBuilder, TextStyle};

/// The height of the line that names a run.
const HEADING_HEIGHT: f64 = 24.0;
/// The height of the lowest picture of a stacked run.
const LOW_HEIGHT: f64 = 160.0;
/// The space between the two pictures.
const SPACING: f64 = 16.0;
/// The colours of the headings of the run that is played and of its baseline.
const COLOURS: [Colour; 2] = [Colour::Accent, Colour::MutedText];

/// The headings of the run that is played and of its baseline. Pairs are in that order.
pub struct Comparison {
    /// The names of the two settings.
    pub names: [String; 2],
    /// The knob's two values, which replace names that are too long.
    pub values: Option<[String; 2]>,
    /// The key metric of each whole run. Both are empty until the ends are known.
    pub results: [String; 2],
}

impl Comparison {
    /// Draws `picture` for the canvas's frame and for its baseline, if it has one, and returns the
    /// height. The two are side by side if they fit, and otherwise stacked. A baseline that is the
    /// frame's ghost is part of the one picture.
    pub fn draw(&self, svg: &mut SvgBuilder, picture: Picture, canvas: &Canvas) -> f64 {
        let Some(baseline) = &canvas.frame.baseline else { return (picture.draw)(svg, canvas) };
        if canvas.frame.ghost.is_some() {
            let labels = RunLabels { names: self.names.clone(), results: self.results.clone() };
            return (picture.draw)(svg, &Canvas { comparison: Some(&labels), ..*canvas });
        }

        let is_stacked = canvas.area.width < 2.0 * SIZE_MIN[0] + SPACING;
        let runs = [canvas.frame, baseline];
        let cell = canvas.area.cell(0, if is_stacked { [1, 2] } else { [2, 1] }, SPACING);
        // These pictures have a low layout, in which the screen of a phone holds both runs.
        let can_be_low =
            matches!(canvas.frame.picture_kind, PictureKind::Requests | PictureKind::Job);
        let height_min = if is_stacked && can_be_low { LOW_HEIGHT } else { SIZE_MIN[1] };
        let size = [cell.width.max(SIZE_MIN[0]), (cell.height - HEADING_HEIGHT).max(height_min)];
        let half = |index: usize, interaction| Canvas {
            other_run: Some(runs[1 - index]),
            interaction,
            ..Canvas::exact(runs[index], canvas.lang, size)
        };
        let canvases = [half(0, canvas.interaction), half(1, Interaction::default())];
        let pair = RunPair { canvases, headings: Some(self), is_stacked };
        match picture.draw_pair {
            Some(draw_pair) => draw_pair(svg, &pair),
            None => pair.draw(svg, &|svg, canvas, _| (picture.draw)(svg, canvas)),
        }
    }

    /// Describes the state of the baseline in a sentence for a screen reader.
    pub fn describe(&self, picture: Picture, canvas: &Canvas) -> Option<String> {
        let caption = (picture.caption)(canvas.frame.baseline.as_ref()?, canvas.lang);
        Some(canvas.translate_with(Text::BaselineDescription, &[&self.names[1], &caption.text]))
    }

    /// Draws the name of run `index` above the origin, and its result if there is room left.
    fn draw_heading(&self, svg: &mut SvgBuilder, index: usize, width: f64) {
        let style = TextStyle::new(13.0, COLOURS[index]).bold();
        let y = 12.0 - HEADING_HEIGHT;
        let are_too_long = self.names.iter().any(|name| text_width(style, name) > width);
        let names = match &self.values {
            Some(values) if are_too_long => values,
            _ => &self.names,
        };
        draw_label(svg, (0.0, y), style, width, &names[index]);
        svg.line([0.0, y + 6.0, width, y + 6.0], Style::line(COLOURS[index], 1.5));

        let results_fit = names.iter().zip(&self.results).all(|(name, result)| {
            text_width(style, name) + GAP + text_width(small_style(), result) <= width
        });
        if results_fit {
            svg.text(width, y, small_style().right_aligned(), &self.results[index]);
        }
    }
}

/// Draws one run of a race, on the scales that it shares with the canvas's other run, and returns
/// its height.
pub fn draw_raced(svg: &mut SvgBuilder, picture: Picture, canvas: &Canvas) -> f64 {
    let draw = |svg: &mut SvgBuilder| match picture.draw_pair.zip(canvas.other_run) {
        Some((draw_pair, other)) => {
            let other = Canvas { frame: other, other_run: Some(canvas.frame), ..*canvas };
            let canvases = [Canvas { ..*canvas }, other];
            draw_pair(svg, &RunPair { canvases, headings: None, is_stacked: false })
        }
        None => (picture.draw)(svg, canvas),
    };
    if canvas.interaction.is_live { draw(svg) } else { draw_passive(svg, draw) }
}

/// The layout of the two runs of a comparison.
pub(super) struct RunPair<'a> {
    /// The canvases of the two runs, which have the same size.
    pub canvases: [Canvas<'a>; 2],
    /// The headings. Without them, only the first run is drawn.
    headings: Option<&'a Comparison>,
    is_stacked: bool,
}

impl RunPair<'_> {
    /// Draws each run below its heading, and returns the total height. `draw_run` receives a run's
    /// canvas and index, and returns the height of its picture.
    pub fn draw(
        &self,
        svg: &mut SvgBuilder,
        draw_run: &dyn Fn(&mut SvgBuilder, &Canvas, usize) -> f64,
    ) -> f64 {
        let Some(headings) = self.headings else { return draw_run(svg, &self.canvases[0], 0) };
        let mut bottom = 0.0_f64;
        for (index, canvas) in self.canvases.iter().enumerate() {
            let is_baseline = index == 1;
            let (left, top) = match (is_baseline, self.is_stacked) {
                (false, _) => (0.0, 0.0),
                (true, false) => (canvas.area.width + SPACING, 0.0),
                (true, true) => (0.0, bottom + SPACING),
            };
            let draw = |svg: &mut SvgBuilder| draw_run(svg, canvas, index);
            svg.transformed(left, top + HEADING_HEIGHT, 1.0, |svg| {
                headings.draw_heading(svg, index, canvas.area.width);
                let height = if is_baseline { draw_passive(svg, draw) } else { draw(svg) };
                bottom = bottom.max(top + HEADING_HEIGHT + height.max(canvas.area.height));
            });
        }
        bottom
    }
}

/// Draws a picture whose parts cannot be clicked, because inspectors show only the played run.
/// Returns its height.
fn draw_passive(svg: &mut SvgBuilder, draw: impl FnOnce(&mut SvgBuilder) -> f64) -> f64 {
    // The picture is drawn with `svg` itself, which knows the colours of a page or of a still.
    let earlier = svg.take_elements();
    let height = draw(svg);
    let mut group = test_group("baseline").with("class", "baseline");
    group.children = svg.take_elements();
    for element in earlier {
        svg.with_parent(element, |_| {});
    }

    for child in &mut group.children {
        make_passive(child);
    }
    svg.with_parent(group, |_| {});
    height
}

/// Removes the click actions in `element`, and keeps its keys apart from those of the played run.
fn make_passive(element: &mut Element) {
    element.attributes.retain_mut(|(name, value)| {
        if matches!(*name, "data-key" | "data-testid") {
            value.insert_str(0, "baseline-");
        }
        !matches!(*name, "data-touch" | "aria-label")
    });
    for child in &mut element.children {
        make_passive(child);
    }
}
