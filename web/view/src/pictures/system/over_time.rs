//! The chart of a system's whole run: latency, errors, backlog and load, with the goals, the faults
//! and the previous design as a dashed ghost.

mod panel;

use crate::builder::Fault;
use crate::chart::Scale;
use crate::chart::line::Series;
use crate::drawing::{
    Point, aligned_left, draw_centred_label, draw_class_symbol, draw_label, small_style, text_width,
};
use crate::frame::{SystemFrame, SystemRun};
use crate::numbers::{format_bounded_share, format_seconds, format_share};
use crate::pictures::canvas::test_group;
use crate::pictures::cluster::geometry::Obstacles;
use crate::text::{Lang, Text};
use crate::timeline::labels::time_label;
use panel::{Axis, Panel, Quantity};
use switchyard_api::clock::Time;
use switchyard_api::diagnosis::GoalKind;
use switchyard_api::system::SystemHistory;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The width of the labels of the vertical axes.
const AXIS_WIDTH: f64 = 58.0;
/// The height of the row that names the faults.
const FAULT_ROW: f64 = 16.0;
/// The height of the time axis.
const TIME_ROW: f64 = 20.0;
const PANEL_HEIGHT_MIN: f64 = 32.0;
const PANEL_GAP: f64 = 18.0;
/// The width of the goal's summary, which gets at most a quarter of the chart.
const SUMMARY_WIDTH: f64 = 130.0;
/// The number of inputs that are searched for faults.
const INPUTS_MAX: usize = 48;
/// The number of good windows with which a run must end to count as recovered.
const RECOVERED_WINDOWS_MIN: usize = 3;
/// The index of the diamond among the symbols of classes.
const DIAMOND: u16 = 2;

/// The chart of a system's run over time.
pub struct TimeChart {
    system: SystemFrame,
    panels: Vec<Panel>,
    lang: Lang,
    wants_summary: bool,
    ghost_name: String,
}

impl TimeChart {
    /// Creates the chart of `system`.
    pub fn new(system: &SystemFrame, lang: Lang) -> Self {
        Self {
            system: system.clone(),
            panels: Panel::all(system, lang),
            lang,
            wants_summary: false,
            ghost_name: String::new(),
        }
    }

    /// Adds the result of the latency goal, for a chart that has no goal card beside it.
    #[must_use]
    pub fn with_goal_summary(self) -> Self {
        Self { wants_summary: true, ..self }
    }

    /// Names the ghost, for a chart that has no legend above it.
    #[must_use]
    pub fn with_ghost_name(self, name: &str) -> Self {
        Self { ghost_name: name.to_owned(), ..self }
    }

    /// Returns the time that is plotted at `x` when the chart fills `area`.
    pub fn time_at(&self, area: Area, x: f64) -> Time {
        let Scale { area, span: (_, end), .. } = self.scale(area);
        Time((((x - area.x) / area.width).clamp(0.0, 1.0) * end.0 as f64) as u64)
    }

    /// Describes the peak of each quantity for screen readers.
    pub fn describe(&self) -> String {
        let mut sentences = Vec::new();
        for panel in Panel::choose(&self.panels, usize::MAX) {
            let higher = |a: (Time, f64), b: &(Time, f64)| if b.1 > a.1 { *b } else { a };
            let (at, peak) = panel.points.iter().fold((Time::ZERO, 0.0), higher);
            let [peak, at] = [panel.quantity.format(peak), time_label(at)];
            sentences.push(self.lang.translate_with(Text::TrendPeak, &[&panel.title, &peak, &at]));
        }
        self.lang.join_sentences(sentences)
    }

    /// Draws as many panels as fit in `area`.
    pub fn draw(&self, svg: &mut SvgBuilder, area: Area) {
        let whole = self.scale(area);
        let count = ((whole.area.height + PANEL_GAP) / (PANEL_HEIGHT_MIN + PANEL_GAP)) as usize;
        let panels = Panel::choose(&self.panels, count.max(1));
        let bounds = Area { width: whole.area.right() - area.x, ..area };
        let mut labels = Labels::new(bounds, whole);

        let mut ticks = whole.ticks();
        for (at, label) in &mut ticks {
            *label = time_label(*at);
        }
        whole.draw_axis(svg, &ticks);
        self.draw_faults(svg, &mut labels, whole);
        whole.draw_vertical_line(svg, self.system.now, Style::line(Colour::Accent, 1.5));

        for (index, panel) in panels.iter().enumerate() {
            let axis = panel.axis();
            let scale = Scale {
                area: whole.area.cell(index, [1, panels.len()], PANEL_GAP),
                range: (axis.linear(axis.ends[0]), axis.linear(axis.ends[1])),
                ..whole
            };
            let plot = Plot { panel, axis, scale };
            plot.draw_axis(svg, &mut labels);
            plot.draw_lines(svg);
            plot.draw_title(svg, &mut labels, self.lang);
            if let Some(point) = panel.points.iter().find(|(at, _)| *at == self.system.window.end) {
                plot.draw_reading(svg, &mut labels, *point);
            }
        }

        if !self.ghost_name.is_empty() {
            let text = self.lang.translate_with(Text::TrendDashed, &[&self.ghost_name]);
            let corner = (whole.area.right() - 1.0, whole.area.y - 4.0);
            labels.draw(svg, corner, small_style().right_aligned(), &text);
        }
        self.draw_recovery(svg, &mut labels, whole);
        self.draw_summary(svg, area);
    }

    /// Returns the scale of the time axis, whose area holds all panels.
    fn scale(&self, area: Area) -> Scale {
        let history = self.system.history();
        let end = self.system.run.scenario.until.unwrap_or(history.end());
        let summary_width = self.summarised_goal(area).map_or(0.0, |_| SUMMARY_WIDTH);
        let plot = Area::new(
            area.x + AXIS_WIDTH,
            area.y + FAULT_ROW,
            (area.width - AXIS_WIDTH - summary_width).max(1.0),
            (area.height - FAULT_ROW - TIME_ROW).max(1.0),
        );
        Scale::new(plot, (Time::ZERO, end.max(Time(1_000))))
    }

    fn draw_faults(&self, svg: &mut SvgBuilder, labels: &mut Labels, scale: Scale) {
        let inputs = &self.system.history().inputs;
        let area = scale.area;
        let style = TextStyle::new(12.0, Colour::Bad).bold();
        let mut names = Vec::new();
        for (fault, _) in Fault::from_script(&inputs[..inputs.len().min(INPUTS_MAX)]) {
            let x = scale.x(fault.from);
            if let Some(to) = fault.to {
                let band = Area { x, width: scale.x(to) - x, ..area };
                svg.rect(band, 0.0, Style::fill(Colour::Bad).fill_opacity(0.1));
            }
            svg.line([x, area.y - 8.0, x, area.bottom()], Style::line(Colour::Bad, 1.0));
            draw_class_symbol(svg, DIAMOND, [x, area.y - 8.0], 9.0, Style::fill(Colour::Bad));
            labels.reserve(Area::centred_at((x, area.y - 8.0), 10.0, 10.0));
            names.push((x, fault.name(self.lang)));
        }
        for (x, name) in names {
            let y = area.y - 4.0;
            let fits_left = x - 9.0 - text_width(style, &name) >= area.x;
            if !(fits_left && labels.draw(svg, (x - 9.0, y), style.right_aligned(), &name)) {
                labels.draw(svg, (x + 9.0, y), style, &name);
            }
        }
    }

    /// Notes when the run meets its goals again, and whether the previous design never does.
    fn draw_recovery(&self, svg: &mut SvgBuilder, labels: &mut Labels, scale: Scale) {
        let history = self.system.history();
        let good_count = self.good_windows_at_end(history);
        if !history.is_complete || good_count < RECOVERED_WINDOWS_MIN {
            return;
        }
        let y = scale.area.y - 4.0;
        if good_count < history.windows.len() {
            let at = history.windows[history.windows.len() - good_count].end;
            let time = time_label(at);
            let text = self.lang.translate_with(Text::TrendRecovers, &[&time]);
            let style = TextStyle::new(12.0, Colour::Accent).bold();
            labels.draw(svg, (scale.x(at), y), style.centred(), &text);
        }
        let previous = self.system.previous.as_ref().map(|run| &run.history);
        if previous.is_some_and(|it| it.is_complete && self.good_windows_at_end(it) == 0) {
            let text = self.lang.translate(Text::TrendPreviousNeverRecovers);
            labels.draw(svg, (scale.area.right() - 1.0, y), small_style().right_aligned(), text);
        }
    }

    fn good_windows_at_end(&self, history: &SystemHistory) -> usize {
        let is_good = |index: &usize| {
            !self.system.run.goals.iter().any(|goal| goal.is_missed(history, *index))
        };
        (0..history.windows.len()).rev().take_while(is_good).count()
    }

    /// Returns the index and the quantile of the latency goal, if `area` has its summary.
    fn summarised_goal(&self, area: Area) -> Option<(usize, f64)> {
        let goals = &self.system.run.goals;
        let index = goals.iter().position(|goal| goal.metric.starts_with("requests."))?;
        let GoalKind::Latency { quantile } = goals[index].kind else { return None };
        (self.wants_summary && area.width >= 4.0 * SUMMARY_WIDTH).then_some((index, quantile?))
    }

    fn draw_summary(&self, svg: &mut SvgBuilder, area: Area) {
        let Some((index, quantile)) = self.summarised_goal(area) else { return };
        let goal = &self.system.run.goals[index];
        let share_of = |run: &SystemRun| {
            if run.goals.get(index) != Some(goal) {
                return None;
            }
            run.end.as_ref()?.goal_shares[index]
        };
        let percent = |share| format_bounded_share(share, f64::floor);
        let Some(share) = share_of(&self.system.run) else { return };

        let (sign, colour) =
            if share >= quantile { ("✓", Colour::Good) } else { ("×", Colour::Bad) };
        let note = |text, value: String| self.lang.translate_with(text, &[&value]);
        let width = SUMMARY_WIDTH - 20.0;
        let mut line = |y: f64, style, text: String| {
            draw_label(svg, (area.right() - width, area.y + y), style, width, &text);
        };
        line(18.0, small_style(), note(Text::TrendUnder, format_seconds(goal.max)));
        line(41.0, TextStyle::new(17.0, colour).bold(), format!("{sign} {}", percent(share)));
        line(60.0, small_style(), note(Text::TrendGoal, format_share(quantile)));
        if let Some(previous) = self.system.previous.as_deref().and_then(share_of) {
            line(76.0, small_style(), note(Text::TrendPrevious, percent(previous)));
        }
    }
}

/// A panel with its position.
struct Plot<'a> {
    panel: &'a Panel,
    axis: Axis,
    scale: Scale,
}

impl Plot<'_> {
    fn y(&self, value: f64) -> f64 {
        self.scale.y(self.axis.linear(value))
    }

    fn draw_axis(&self, svg: &mut SvgBuilder, labels: &mut Labels) {
        let area = self.scale.area;
        let mut tick = |value: f64, text_style: TextStyle, line_style| {
            let y = self.y(value);
            let text = if value > 0.0 { self.panel.quantity.format(value) } else { "0".to_owned() };
            if labels.draw(svg, (area.x - 7.0, y + 4.0), text_style.right_aligned(), &text) {
                svg.line([area.x, y, area.right(), y], line_style);
            }
        };
        if let Some(limit) = self.panel.limit {
            let dashed = Style::line(Colour::Good, 1.0).dash("4 3");
            tick(limit, TextStyle::new(12.0, Colour::Good).bold(), dashed);
        }
        for value in &self.axis.ticks {
            tick(*value, small_style(), Style::line(Colour::Line, 1.0));
        }
        let base = [area.x, area.bottom(), area.right(), area.bottom()];
        svg.line(base, Style::line(Colour::StrongLine, 1.0));
    }

    fn draw_lines(&self, svg: &mut SvgBuilder) {
        let Panel { quantity, points, ghost, .. } = self.panel;
        let series = |points: &[(Time, f64)], style| {
            let shown = points.iter().filter(|(at, _)| *at <= self.scale.span.1);
            Series::new("", shown.map(|(at, it)| (*at, self.axis.linear(*it))).collect(), style)
        };
        if !ghost.is_empty() {
            let line = series(ghost, Style::line(Colour::StrongLine, 1.5).dash("4 3"));
            svg.with_parent(test_group("ghost"), |svg| line.draw(svg, self.scale));
        }
        let colour = quantity.colour();
        let fill = (*quantity != Quantity::Latency).then(|| Style::fill(colour).fill_opacity(0.14));
        Series { fill, ..series(points, Style::line(colour, 2.0)) }.draw(svg, self.scale);
    }

    /// Draws the title at the top of the panel or, if a line passes there, at the bottom or above.
    fn draw_title(&self, svg: &mut SvgBuilder, labels: &mut Labels, lang: Lang) {
        let style = TextStyle::new(13.0, text_colour(self.panel.quantity)).bold();
        let Panel { title, points, limit, .. } = self.panel;
        let area = self.scale.area;
        let x = area.x + 6.0;
        let right = x + text_width(style, title) + 6.0;
        let is_clear = |y: &f64| {
            let below = points.iter().take_while(|(at, _)| self.scale.x(*at) < right);
            !below
                .map(|(_, value)| value)
                .chain(limit)
                .any(|it| (y - 11.0..y + 3.0).contains(&self.y(*it)))
        };
        let rows = [area.y + 14.0, area.bottom() - 5.0, area.y - 3.0];
        let mut candidates = rows.into_iter().filter(is_clear).chain(rows);
        let Some(y) = candidates.find(|y| labels.draw(svg, (x, *y), style, title)) else { return };
        if self.axis.is_logarithmic && self.scale.area.width > 320.0 {
            labels.draw(svg, (right, y), small_style(), lang.translate(Text::TrendLogScale));
        }
    }

    /// Marks the point of the window at the playhead, and shows its value beside it.
    fn draw_reading(&self, svg: &mut SvgBuilder, labels: &mut Labels, (at, value): (Time, f64)) {
        let quantity = self.panel.quantity;
        if value == 0.0 {
            return;
        }
        let (x, y) = (self.scale.x(at), self.y(value));
        svg.circle(x, y, 4.0, Style::fill(quantity.colour()).with_outline(Colour::Panel, 1.5));
        let text = quantity.format(value);
        let style = TextStyle::new(12.0, Colour::TextOnFill).bold();
        let width = text_width(style, &text) + 12.0;
        let area = self.scale.area;
        for (side, dy) in [(1.0, -14.0), (1.0, 14.0), (-1.0, -14.0), (-1.0, 14.0), (1.0, 30.0)] {
            let middle = (x + side * (8.0 + width / 2.0), (y + dy).min(area.bottom() - 9.0));
            let tag = Area::centred_at(middle, width, 18.0);
            if tag.y >= area.y && tag.x >= area.x && labels.reserve(tag) {
                svg.rect(tag, 4.0, Style::fill(text_colour(quantity)));
                return draw_centred_label(svg, tag, style, &[&text]);
            }
        }
    }
}

/// Returns the colour of a panel's texts. The latency's own colour is too faint in the dark theme.
fn text_colour(quantity: Quantity) -> Colour {
    if quantity == Quantity::Latency { Colour::Accent } else { quantity.colour() }
}

/// The space that labels have taken. A label that would touch an earlier one is left out.
struct Labels(Obstacles);

impl Labels {
    fn new(bounds: Area, time_axis: Scale) -> Self {
        let ticks = Area { y: time_axis.area.bottom() + 4.0, height: TIME_ROW, ..time_axis.area };
        Self(Obstacles { bounds, boxes: vec![ticks], ..Obstacles::default() })
    }

    /// Takes `area` if it is free, and returns whether it was.
    fn reserve(&mut self, area: Area) -> bool {
        let is_free = self.0.is_free(area);
        if is_free {
            self.0.boxes.push(area);
        }
        is_free
    }

    /// Draws `text` if its space is free, and returns whether it was.
    fn draw(&mut self, svg: &mut SvgBuilder, (x, y): Point, style: TextStyle, text: &str) -> bool {
        let width = text_width(style, text);
        let left = aligned_left(x, width, style.anchor);
        let is_free = self.reserve(Area::new(left, y - 10.5, width, 13.5));
        if is_free {
            svg.haloed_text((x, y), style, Colour::Panel, text);
        }
        is_free
    }
}
