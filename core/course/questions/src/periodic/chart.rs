//! The Gantt chart of periodic tasks: a row for each task, with its releases, deadlines and misses.

use super::{Job, Plan, Schedule, UNIT, format_time};
use crate::markup::{Lang, Markup, element, svg_element};
use switchyard_diagram::svg::{
    Colour, ColourScheme, Element, Font, Style, SvgBuilder, TextStyle, svg_number,
};

const ROW_HEIGHT: f64 = 57.0;
/// The distance from the top of a row to its time line.
const BASELINE: f64 = 39.0;
const BAR_HEIGHT: f64 = 19.0;
const ARROW_HEIGHT: f64 = 36.0;
const AXIS_HEIGHT: f64 = 22.0;
const LEGEND_HEIGHT: f64 = 24.0;
const LABEL_SIZE: f64 = 12.0;
const NAME_SIZE: f64 = 14.0;
const NAME_WIDTH_MAX: f64 = 96.0;
/// The width that a page's chart tries to give its shortest bar.
const BAR_WIDTH_MIN: f64 = 18.0;
/// The share of that width with which the chart makes do, if it then needs no scrolling.
const SQUEEZE_MIN: f64 = 0.75;
/// The width up to which a page's chart grows for its shortest bar.
const WIDTH_MAX: f64 = 6_000.0;
/// The width of a chart on a homework sheet.
const PAPER_WIDTH: f64 = 680.0;
/// The maximum number of grid lines that a student can count along.
const GRID_LINES_MAX: u64 = 80;

/// Draws the chart for a page that has `width` pixels. The names stay while the rest scrolls.
pub(super) fn for_page(schedule: &Schedule, width: f64, lang: Lang) -> Markup {
    let chart = Chart::new(&schedule.plan, &schedule.jobs, readable_width(schedule, width));
    let mut svg = SvgBuilder::with_palette(Colour::variable);
    chart.draw_names(&mut svg);
    let names = into_markup(&mut svg, [chart.names_width, chart.height()], None);
    chart.draw_rows(&mut svg);
    let rows = into_markup(&mut svg, [chart.rows_width, chart.height()], Some(title(lang)));
    let legend_width = draw_legend(&mut svg, lang);
    let legend = into_markup(&mut svg, [legend_width, LEGEND_HEIGHT], None);
    element("div.periodic-chart", vec![names, element("div.scroller", vec![rows]), legend])
}

/// Draws the chart for a homework sheet. Without `jobs`, it is a blank grid.
pub(super) fn for_paper(plan: &Plan, jobs: &[Job], lang: Lang) -> Markup {
    let chart = Chart { is_coloured: false, ..Chart::new(plan, jobs, PAPER_WIDTH) };
    let mut svg = SvgBuilder::with_palette(ColourScheme::Print.palette());
    let size = chart.draw_whole(&mut svg, lang);
    element("div.timeline", vec![into_markup(&mut svg, size, Some(title(lang)))])
}

/// Draws the chart as an SVG file.
pub(super) fn for_file(schedule: &Schedule, description: &str, lang: Lang) -> String {
    let chart = Chart::new(&schedule.plan, &schedule.jobs, readable_width(schedule, 960.0));
    let mut svg = SvgBuilder::new(ColourScheme::Light);
    let size = chart.draw_whole(&mut svg, lang);
    svg.finish(size, Colour::Panel, lang.tag(), schedule.plan.policy.name(lang), description)
}

struct Chart<'a> {
    plan: &'a Plan,
    jobs: &'a [Job],
    names_width: f64,
    rows_width: f64,
    /// The space on each side of the time axis, for half a label.
    margin: f64,
    is_coloured: bool,
}

impl<'a> Chart<'a> {
    fn new(plan: &'a Plan, jobs: &'a [Job], width: f64) -> Self {
        let widths = plan.tasks.iter().map(|task| Font::bold(NAME_SIZE).width(&task.name));
        let names_width = widths.fold(0.0, f64::max).min(NAME_WIDTH_MAX).ceil() + 8.0;
        let margin = label_width(plan.horizon + plan.tick()) / 2.0 + 6.0;
        let rows_width = (width - names_width).floor().max(4.0 * margin);
        Self { plan, jobs, names_width, rows_width, margin, is_coloured: true }
    }

    fn height(&self) -> f64 {
        ROW_HEIGHT * self.plan.tasks.len() as f64 + AXIS_HEIGHT
    }

    fn x(&self, time: u64) -> f64 {
        let share = time as f64 / self.plan.horizon as f64;
        self.margin + share * (self.rows_width - 2.0 * self.margin)
    }

    /// Draws the names, the rows and the legend in one picture, and returns its size.
    fn draw_whole(&self, svg: &mut SvgBuilder, lang: Lang) -> [f64; 2] {
        self.draw_names(svg);
        svg.transformed(self.names_width, 0.0, 1.0, |svg| self.draw_rows(svg));
        let mut height = self.height();
        if !self.jobs.is_empty() {
            svg.transformed(self.names_width, height, 1.0, |svg| {
                draw_legend(svg, lang);
            });
            height += LEGEND_HEIGHT;
        }
        [self.names_width + self.rows_width, height]
    }

    fn draw_names(&self, svg: &mut SvgBuilder) {
        for (index, task) in self.plan.tasks.iter().enumerate() {
            let name = Font::bold(NAME_SIZE).truncate(&task.name, NAME_WIDTH_MAX);
            let style = TextStyle::new(NAME_SIZE, Colour::Text).bold();
            svg.text(2.0, baseline(index) - 5.0, style, &name);
        }
    }

    fn draw_rows(&self, svg: &mut SvgBuilder) {
        self.draw_axis(svg);
        for task in 0..self.plan.tasks.len() {
            let y = baseline(task);
            let line = [self.x(0), y, self.x(self.plan.horizon), y];
            svg.line(line, Style::line(Colour::StrongLine, 1.0));

            let jobs: Vec<_> = self.jobs.iter().filter(|job| job.release.task == task).collect();
            for job in &jobs {
                self.draw_bars(svg, job);
            }
            for job in &jobs {
                draw_release(svg, self.x(job.release.time), y);
            }
            for job in jobs.iter().filter(|job| job.deadline <= self.plan.horizon) {
                draw_deadline(svg, self.x(job.deadline), y, job.is_missed);
            }
            self.draw_times(svg, &jobs, y);
        }
    }

    fn draw_axis(&self, svg: &mut SvgBuilder) {
        let horizon = self.plan.horizon;
        let bottom = self.height() - AXIS_HEIGHT;
        let distance_min = 2.0 * self.margin + 12.0;
        let tick = self.plan.tick();
        let mut step =
            round_step(&|step| step >= tick.min(UNIT) && self.x(step) - self.x(0) >= distance_min);

        // A blank chart has a line for each slot that the student fills in.
        let has_slots = self.jobs.is_empty() && horizon / tick <= GRID_LINES_MAX;
        if has_slots {
            step = step.next_multiple_of(tick);
        }
        let grid_step = if has_slots { tick } else { step };

        for time in (0..=horizon / grid_step).map(|count| count * grid_step) {
            let x = self.x(time);
            let is_labelled = time.is_multiple_of(step);
            // A line must not cross the times below the bars.
            for task in 0..self.plan.tasks.len() {
                let y = baseline(task);
                svg.line([x, y - ARROW_HEIGHT, x, y], Style::line(Colour::Line, 1.0));
            }
            if is_labelled {
                svg.line([x, bottom, x, bottom + 5.0], Style::line(Colour::StrongLine, 1.0));
                let style = TextStyle::new(LABEL_SIZE, Colour::MutedText).centred();
                svg.text(x, bottom + 18.0, style, &format_time(time));
            }
        }
        let axis = [self.x(0), bottom, self.x(horizon), bottom];
        svg.line(axis, Style::line(Colour::StrongLine, 1.0));
    }

    fn draw_bars(&self, svg: &mut SvgBuilder, job: &Job) {
        let top = baseline(job.release.task) - BAR_HEIGHT;
        let area = |start: u64, end: u64| {
            [self.x(start), top, (self.x(end) - self.x(start)).max(1.0), BAR_HEIGHT]
        };
        let style = if self.is_coloured {
            Style::fill(Colour::for_class(job.release.task as u16))
        } else {
            Style::fill(Colour::Line).with_outline(Colour::Text, 1.0)
        };

        for &(start, end) in &job.runs {
            if start < job.deadline {
                svg.rect(area(start, end.min(job.deadline)), 2.0, style);
            }
            if end > job.deadline {
                draw_late_bar(svg, area(start.max(job.deadline), end));
            }
        }
    }

    /// Writes the start and end of each bar below it, as far as there is space.
    fn draw_times(&self, svg: &mut SvgBuilder, jobs: &[&Job], y: f64) {
        let mut times: Vec<u128> = Vec::new();
        for &(start, end) in jobs.iter().flat_map(|job| &job.runs) {
            times.extend([u128::from(start), u128::from(end)]);
        }
        switchyard_base::order::sort(&mut times);

        let mut free_from = 0.0;
        for time in times.into_iter().map(|time| time as u64) {
            let x = self.x(time);
            let half_width = label_width(time) / 2.0;
            if x - half_width >= free_from && x + half_width <= self.rows_width {
                let style = TextStyle::new(LABEL_SIZE, Colour::Text).centred();
                svg.text(x, y + 13.0, style, &format_time(time));
                free_from = x + half_width + 3.0;
            }
        }
    }
}

fn title(lang: Lang) -> &'static str {
    lang.pick("Gantt chart", "甘特图")
}

fn baseline(task: usize) -> f64 {
    ROW_HEIGHT * task as f64 + BASELINE
}

fn label_width(time: u64) -> f64 {
    Font::plain(LABEL_SIZE).width(&format_time(time))
}

/// Returns `available`, or more if the shortest bar would be too narrow.
fn readable_width(schedule: &Schedule, available: f64) -> f64 {
    let runs = schedule.jobs.iter().flat_map(|job| &job.runs);
    let shortest = runs.map(|(start, end)| end - start).min().unwrap_or(u64::MAX);
    let needed = schedule.plan.horizon as f64 / shortest as f64 * BAR_WIDTH_MIN;
    // One sliver among long bars is no reason to stretch the chart.
    let needed = needed.min(schedule.bar_count() as f64 * 3.0 * BAR_WIDTH_MIN);
    let width = if needed * SQUEEZE_MIN <= available { available } else { needed };
    width.min(WIDTH_MAX)
}

/// Returns the first of 1, 2, 5, 10, 20 and so on that is wide enough.
fn round_step(is_wide_enough: &dyn Fn(u64) -> bool) -> u64 {
    let steps = (0..17).flat_map(|exponent| [1, 2, 5].map(|digit| digit * 10_u64.pow(exponent)));
    steps.into_iter().find(|step| is_wide_enough(*step)).unwrap_or(u64::MAX / 2)
}

fn draw_release(svg: &mut SvgBuilder, x: f64, y: f64) {
    let top = y - ARROW_HEIGHT;
    svg.line([x, y, x, top], Style::line(Colour::Text, 1.25));
    svg.polyline(
        &[(x - 4.0, top + 5.0), (x, top), (x + 4.0, top + 5.0)],
        Style::line(Colour::Text, 1.25),
    );
}

/// Draws a triangle that points down at the top of the bars, or a cross for a miss.
fn draw_deadline(svg: &mut SvgBuilder, x: f64, y: f64, is_missed: bool) {
    let tip = y - BAR_HEIGHT;
    if is_missed {
        let middle = tip - 7.0;
        svg.line([x, y, x, tip], Style::line(Colour::Bad, 2.0));
        svg.circle(x, middle, 8.0, Style::fill(Colour::Bad));
        for slope in [-3.5, 3.5] {
            let stroke = [x - 3.5, middle - slope, x + 3.5, middle + slope];
            svg.line(stroke, Style::line(Colour::Panel, 2.0));
        }
    } else {
        let [left, top] = [x - 4.5, tip - 7.0].map(svg_number);
        svg.line([x, y, x, tip], Style::line(Colour::Text, 1.25));
        svg.path(&format!("M{left} {top}h9l-4.5 7z"), Style::fill(Colour::Text));
    }
}

fn draw_late_bar(svg: &mut SvgBuilder, area: [f64; 4]) {
    svg.rect(area, 0.0, Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.0));
    svg.hatch(area, 6.0, Style::line(Colour::Bad, 1.0));
}

/// Draws the meaning of the marks, and returns its width.
fn draw_legend(svg: &mut SvgBuilder, lang: Lang) -> f64 {
    let labels =
        lang.pick(["release", "deadline", "missed", "late"], ["释放", "截止", "错过", "逾期运行"]);
    let mut x = 10.0;
    for (index, label) in labels.into_iter().enumerate() {
        svg.transformed(x, 1.0, 0.6, |svg| match index {
            0 => draw_release(svg, 0.0, ARROW_HEIGHT),
            1 | 2 => draw_deadline(svg, 0.0, ARROW_HEIGHT, index == 2),
            _ => draw_late_bar(svg, [-10.0, 12.0, 20.0, BAR_HEIGHT]),
        });
        svg.text(x + 10.0, 18.0, TextStyle::new(LABEL_SIZE, Colour::MutedText), label);
        x += Font::plain(LABEL_SIZE).width(label) + 30.0;
    }
    x - 10.0
}

/// Moves what `svg` has drawn into an `<svg>` element. Without a label, screen readers skip it.
fn into_markup(svg: &mut SvgBuilder, size: [f64; 2], label: Option<&str>) -> Markup {
    let [width, height] = size.map(svg_number);
    let root = Element::new("svg").with("viewBox", format!("0 0 {width} {height}"));
    let root = root.with("width", width).with("height", height);
    let mut root = match label {
        Some(label) => root.with("role", "img").with("aria-label", label),
        None => root.with("aria-hidden", "true"),
    };
    root.children = svg.take_elements();
    svg_element(root)
}
