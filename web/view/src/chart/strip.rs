//! The schedule of one CPU as a textbook prints it: a row of bars with the names of their jobs,
//! above the times at which the bars begin and end.

use super::Scale;
use super::bars::{BarRenderer, bar_area};
use crate::drawing::text_width;
use switchyard_api::clock::Time;
use switchyard_api::jobs::GanttBar;
use switchyard_api::jobs::table::format_micros;
use switchyard_diagram::svg::{
    Area, Colour, Element, Font, Style, SvgBuilder, TextStyle, svg_number,
};

/// The size of a name in a narrow bar.
const SMALL_NAME_SIZE: f64 = 14.0;
/// The space that a name leaves in its bar, on both sides together.
const NAME_PADDING: f64 = 4.0;
/// The least distance between two times on a line.
const TIME_GAP: f64 = 6.0;
const TICK_LENGTH: f64 = 4.0;

/// The dimensions of a strip, in pixels.
#[derive(Clone, Copy)]
pub struct StripSize {
    bar_height: f64,
    name_size: f64,
    time_size: f64,
    /// The number of lines for the times.
    time_lines: usize,
    /// The distance by which a time may stand out at either end of the strip.
    overhang: f64,
}

impl StripSize {
    /// The size for a row of a table.
    pub const ROW: Self =
        Self { bar_height: 26.0, name_size: 14.0, time_size: 12.0, time_lines: 1, overhang: 0.0 };
    /// The size for the main chart of a page.
    pub const PAGE: Self = Self { bar_height: 42.0, ..Self::ROW };
    /// The size for a figure with margins, which must be legible on a slide.
    pub const SLIDE: Self =
        Self { bar_height: 76.0, name_size: 17.0, time_size: 17.0, time_lines: 2, overhang: 22.0 };

    /// Returns the height of a strip with its times.
    pub fn height(self) -> f64 {
        self.bar_height + 5.0 + self.line_height() * self.time_lines as f64
    }

    fn line_height(self) -> f64 {
        self.time_size + 3.0
    }

    fn time_style(self) -> TextStyle {
        TextStyle::new(self.time_size, Colour::Text).centred()
    }
}

/// The schedule of one CPU.
pub struct Strip<'a> {
    /// The bars, in the order of time.
    pub bars: &'a [GanttBar],
    /// The names of the jobs, by their indices.
    pub names: &'a [String],
    /// The times at the left and the right edge.
    pub span: (Time, Time),
    /// The time after which nothing is drawn.
    pub now: Time,
    pub size: StripSize,
}

impl Strip<'_> {
    /// Draws the strip with its top left corner at a point.
    pub fn draw(&self, svg: &mut SvgBuilder, (x, y): (f64, f64), width: f64) {
        let scale = Scale::new(Area::new(x, y, width, self.size.bar_height), self.span);
        svg.rect(scale.area.inset(0.5, 0.5), 3.0, Style::line(Colour::Line, 1.0));

        let mut renderer = BarRenderer::default();
        for bar in self.started_bars() {
            let area = bar_area(scale, scale.area, (bar.start, bar.end.min(self.now)));
            renderer.add(svg, area, Style::fill(job_colour(bar.job)));
            self.draw_name(svg, area, &self.names[bar.job]);
        }
        renderer.finish(svg);

        self.draw_times(svg, scale);
    }

    /// Returns the width at which every bar has room for its name and for the time of its end.
    pub fn legible_width(&self) -> f64 {
        let length = self.span.1.since(self.span.0).0 as f64;
        let mut width = 0.0_f64;
        for bar in self.bars {
            let name = Font::bold(SMALL_NAME_SIZE).width(&self.names[bar.job]) + NAME_PADDING;
            let time = text_width(self.size.time_style(), &format_micros(bar.end.0)) + TIME_GAP;
            let share = bar.end.since(bar.start).0 as f64 / length;
            // The extra pixel absorbs rounding.
            width = width.max((name.max(time) + 1.0) / share);
        }
        width
    }

    fn started_bars(&self) -> impl Iterator<Item = &GanttBar> {
        self.bars.iter().filter(|bar| bar.start < self.now)
    }

    /// Draws `name` across a bar if it fits, and otherwise along its longer side, shortened if
    /// necessary. A bar that is too thin for that has only its colour.
    fn draw_name(&self, svg: &mut SvgBuilder, bar: Area, name: &str) {
        if bar.width <= NAME_PADDING {
            return;
        }

        let (x, y) = bar.middle();
        for size in [self.size.name_size, SMALL_NAME_SIZE] {
            let style = TextStyle::new(size, Colour::TextOnFill).bold().centred();
            if text_width(style, name) + NAME_PADDING <= bar.width {
                return svg.text(x, y + 0.35 * size, style, name);
            }
        }

        if bar.width < SMALL_NAME_SIZE {
            return;
        }
        let style = TextStyle::new(SMALL_NAME_SIZE, Colour::TextOnFill).centred();
        let baseline = y + 0.35 * SMALL_NAME_SIZE;
        let length = bar.width.max(bar.height) - NAME_PADDING;
        let name = Font::plain(SMALL_NAME_SIZE).truncate(name, length);
        if bar.width >= bar.height {
            return svg.text(x, baseline, style, &name);
        }

        let turn = format!("rotate(-90 {} {})", svg_number(x), svg_number(y));
        svg.with_parent(Element::new("g").with("transform", turn), |svg| {
            svg.text(x, baseline, style, &name)
        });
    }

    /// Labels the beginning and the end of each bar. A time that would touch the one before goes
    /// into the next line, and is left out if all lines are taken.
    fn draw_times(&self, svg: &mut SvgBuilder, scale: Scale) {
        let mut times: Vec<_> = self.started_bars().flat_map(|bar| [bar.start, bar.end]).collect();
        times.retain(|at| *at <= self.now);
        times.dedup();

        let size = self.size;
        let bounds = scale.area.inset(-size.overhang, 0.0);
        let top = bounds.bottom();
        let mut free_from = vec![f64::MIN; size.time_lines];
        for at in times {
            let tick = scale.x(at);
            // A tiny quantum gives thousands of times, and most need not even be measured.
            if free_from.iter().all(|free| tick < *free) {
                continue;
            }

            let text = format_micros(at.0);
            let half = text_width(size.time_style(), &text) / 2.0;
            let x = tick.min(bounds.right() - half).max(bounds.x + half);
            let Some(line) = free_from.iter().position(|free| x - half >= *free) else { continue };

            free_from[line] = x + half + TIME_GAP;
            let baseline = top + 2.0 + size.line_height() * (line + 1) as f64;
            svg.line([tick, top, tick, top + TICK_LENGTH], Style::line(Colour::StrongLine, 1.0));
            svg.text(x, baseline, size.time_style(), &text);
        }
    }
}

/// Returns the colour of the job with this `index` in its set.
pub fn job_colour(index: usize) -> Colour {
    Colour::for_class(index as u16)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a bar of `Editor` until 20, one of `Shell` until 21, and one of `Editor` until 40.
    fn bars() -> [GanttBar; 3] {
        [(0, 0, 20), (1, 20, 21), (0, 21, 40)].map(|(job, start, end)| GanttBar {
            job,
            start: Time(start * 1_000_000),
            end: Time(end * 1_000_000),
        })
    }

    /// Draws `bars` at `width`, or else at their legible width.
    fn draw(bars: &[GanttBar], size: StripSize, width: Option<f64>) -> Vec<Element> {
        let names = ["Editor", "Shell"].map(str::to_owned);
        let span = (Time::ZERO, bars[bars.len() - 1].end);
        let strip = Strip { bars, names: &names, span, now: Time::NEVER, size };
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        strip.draw(&mut svg, (0.0, 0.0), width.unwrap_or_else(|| strip.legible_width()));
        svg.take_elements()
    }

    /// Returns the texts among `elements`, with a turned one in brackets.
    fn texts(elements: &[Element]) -> String {
        let text = |element: &Element| match element.name {
            "text" => Some(element.text.clone()),
            "g" => Some(format!("[{}]", texts(&element.children))),
            _ => None,
        };
        elements.iter().filter_map(text).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_legible_width_has_room_for_every_name_and_time() {
        let drawn = draw(&bars(), StripSize::PAGE, None);
        assert_eq!(texts(&drawn), "Editor Shell Editor 0 20 21 40");
    }

    #[test]
    fn a_narrow_bar_has_its_name_turned_and_its_end_in_the_second_line() {
        let drawn = draw(&bars(), StripSize::SLIDE, Some(640.0));
        assert_eq!(texts(&drawn), "Editor [Shell] Editor 0 20 21 40");
    }

    #[test]
    fn a_time_is_left_out_if_no_line_has_room() {
        let drawn = draw(&bars(), StripSize::PAGE, Some(640.0));
        assert_eq!(texts(&drawn), "Editor [Shell] Editor 0 20 40");
    }

    #[test]
    fn thousands_of_turns_need_few_elements() {
        let turn = |index: u64| GanttBar {
            job: index as usize % 2,
            start: Time(index * 1_000),
            end: Time((index + 1) * 1_000),
        };
        let bars: Vec<_> = (0..10_000).map(turn).collect();
        let count = draw(&bars, StripSize::PAGE, Some(1_000.0)).len();
        assert!(count < 100, "{count} elements");
    }
}
