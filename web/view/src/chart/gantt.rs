//! The Gantt chart of a run: a row of tracks for each node, and a bar for each span (a period in
//! which a task runs or does I/O). Time that is already simulated but lies after the playhead is
//! dimmed.
//!
//! A node that runs several tasks at once has a track for each, followed by tracks for tasks that do
//! I/O. Spans beyond the track limit are drawn in the last track. A long run shows a window that
//! advances in steps.

use super::Scale;
use super::bars::{BarRenderer, bar_area, caption_bar};
use crate::frame::Frame;
use crate::ticks;
use switchyard_api::clock::Time;
use switchyard_api::ids::NodeId;
use switchyard_api::view::{Health, Outcome, Span, TaskPhase, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder};

/// The number of bars above which the window is shortened, because the bars would be too narrow to
/// read and point at.
pub const BARS_MAX: usize = 400;
/// The maximum number of rows. If there are more workers, only those with bars get a row.
const ROWS_MAX: usize = 120;
/// The maximum number of tracks per row, applied separately to running tasks and to tasks that do
/// I/O.
const TRACKS_MAX: u32 = 16;

/// The time interval that the chart shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// The time at the left edge.
    pub from: Time,
    /// The time at the right edge.
    pub to: Time,
}

impl Window {
    /// Returns the whole timeline, or, if it has too many `bars`, a window around `now` that holds
    /// a readable number of them.
    pub fn around(now: Time, timeline_end: Time, bars: usize) -> Self {
        if bars <= BARS_MAX {
            return Self { from: Time::ZERO, to: timeline_end };
        }
        let target_length = timeline_end.0 as f64 * BARS_MAX as f64 / bars as f64;
        // The window is five steps long, and `now` lies in the last step.
        let step = ticks::time_step(switchyard_api::clock::Duration(target_length as u64), 5).0;
        let last = (now.0 / step + 1) * step;
        Self { from: Time(last.saturating_sub(5 * step)), to: Time(last.max(5 * step)) }
    }

    /// Returns whether any part of `span` lies in the window.
    pub fn overlaps(&self, span: &Span) -> bool {
        span.start < self.to && span.end.is_none_or(|end| end > self.from)
    }

    /// Returns the position of time `at`, in percent of the chart's width.
    pub fn percent(&self, at: Time) -> f64 {
        let at = at.max(self.from).min(self.to);
        at.since(self.from).0 as f64 / self.to.since(self.from).0.max(1) as f64 * 100.0
    }
}

/// Returns the window to show and the spans that overlap it.
pub fn visible_spans<'a>(frame: &Frame, spans: &'a [Span]) -> (Window, Vec<&'a Span>) {
    let timeline_end = ticks::timeline_end(frame.simulated_until).min(frame.timeline_end);
    let window = Window::around(frame.view.now, timeline_end, spans.len());
    (window, spans.iter().filter(|span| window.overlaps(span)).collect())
}

/// A node's row. `first_track` is the index of its first track, counted over all rows, and `tracks` is
/// its number of tracks. The I/O tracks come last.
#[derive(Clone)]
pub struct Row {
    pub node: NodeId,
    pub name: String,
    pub first_track: u32,
    pub tracks: u32,
    /// The number of tracks for running tasks.
    run_tracks: u32,
}

impl Row {
    /// Returns the index of the track of `span` within this row.
    fn track(&self, span: &Span) -> u32 {
        let track = u32::from(span.lane).min(TRACKS_MAX - 1);
        // A span's `stretch` is its phase.
        match span.stretch {
            TaskPhase::Run => track,
            TaskPhase::Io => self.run_tracks + track,
        }
    }
}

/// Returns the number of tracks that each node needs, as `[running, I/O]`.
fn tracks_per_node(spans: &[&Span]) -> Vec<[u32; 2]> {
    let mut tracks = Vec::new();
    for span in spans {
        if tracks.len() <= span.node.index() {
            tracks.resize(span.node.index() + 1, [0; 2]);
        }
        let count = &mut tracks[span.node.index()][usize::from(span.stretch == TaskPhase::Io)];
        *count = (u32::from(span.lane) + 1).min(TRACKS_MAX).max(*count);
    }
    tracks
}

/// Returns the rows of the nodes, in order.
pub fn rows(workers: &[WorkerView], spans: &[&Span]) -> Vec<Row> {
    let mut top = 0;
    let track_counts = tracks_per_node(spans);
    // If there are too many workers, keep only those that have bars.
    let has_too_many = workers.len() > ROWS_MAX;
    workers
        .iter()
        .filter_map(|worker| {
            let [run_tracks, io_tracks] =
                track_counts.get(worker.id.index()).copied().unwrap_or_default();
            if run_tracks == 0 && (has_too_many || worker.health == Health::Removed) {
                return None;
            }
            let run_tracks = run_tracks.max(1);
            let tracks = run_tracks + io_tracks;
            let row = Row {
                node: worker.id,
                name: worker.name.clone(),
                first_track: top,
                tracks,
                run_tracks,
            };
            top += tracks;
            Some(row)
        })
        .take(ROWS_MAX)
        .collect()
}

/// Returns the total number of tracks in `rows`.
pub fn track_count(rows: &[Row]) -> u32 {
    rows.last().map_or(1, |row| row.first_track + row.tracks)
}

pub struct Gantt<'a> {
    /// The mapping from time to horizontal position in the chart's area.
    pub scale: Scale,
    pub rows: &'a [Row],
    pub now: Time,
    /// The time at which unfinished bars end. After a rewind it is later than `now`.
    pub known_until: Time,
    /// The caption of a bar.
    pub caption: &'a dyn Fn(&Span) -> String,
    /// An element to put around each bar. Without one, thin bars share a path.
    pub wrap_bar: Option<fn(&Span) -> Element>,
}

impl Gantt<'_> {
    pub fn row_area(&self, row: &Row) -> Area {
        let area = self.scale.area;
        let track = area.height / f64::from(track_count(self.rows));
        Area {
            y: area.y + f64::from(row.first_track) * track,
            height: f64::from(row.tracks) * track,
            ..area
        }
    }

    /// Returns the rectangle for the part of `span` between two times, or `None` if that part is
    /// empty or the span's node has no row.
    pub fn span_area(&self, span: &Span, (from, to): (Time, Time)) -> Option<Area> {
        let row = &self.rows[self.rows.binary_search_by_key(&span.node, |row| row.node).ok()?];
        let track =
            self.row_area(row).cell(row.track(span) as usize, [1, row.tracks as usize], 0.0);
        let end = span.end.unwrap_or(self.known_until.max(self.now));
        let area = bar_area(
            self.scale,
            track.inset(0.0, (track.height / 10.0).min(2.0)),
            (span.start.max(from), end.min(to)),
        );
        (area.width > 0.0).then_some(area)
    }

    /// Draws the bars, the grid, the time axis, the outages and the playhead. Returns whether an
    /// outage was drawn.
    pub fn draw(&self, svg: &mut SvgBuilder, frame: &Frame, spans: &[&Span]) -> bool {
        let scale = self.scale;
        let line = Style::line(Colour::Line, 1.0);
        let ticks = self.scale.ticks();
        for (at, _) in &ticks {
            scale.draw_vertical_line(svg, *at, line);
        }
        scale.draw_axis(svg, &ticks);

        let mut has_outage = false;
        for row in self.rows {
            let area = self.row_area(row);
            svg.line([area.x, area.bottom(), area.right(), area.bottom()], line);
            for (from, to) in frame.timeline.down_intervals(row.node) {
                let down =
                    bar_area(scale, area.inset(0.0, 1.0), (from, to.unwrap_or(self.known_until)));
                let first_element = svg.element_count();
                if down.width > 0.5 {
                    svg.hatch(down, 8.0, Style::line(Colour::Bad, 2.0).opacity(0.35));
                    has_outage = true;
                }
                if from >= self.now && svg.element_count() > first_element {
                    svg.group_from(first_element, future_group());
                }
            }
        }

        self.draw_bars(svg, spans);
        scale.draw_vertical_line(svg, self.now, Style::line(Colour::Accent, 2.0));
        has_outage
    }

    fn draw_bars(&self, svg: &mut SvgBuilder, spans: &[&Span]) {
        self.draw_part(svg, spans, (Time::ZERO, self.now));
        if self.now < self.scale.span.1 {
            svg.with_parent(future_group(), |svg| {
                self.draw_part(svg, spans, (self.now, Time::NEVER))
            });
        }
    }

    fn draw_part(&self, svg: &mut SvgBuilder, spans: &[&Span], part: (Time, Time)) {
        let mut bars = BarRenderer::default();
        let mut captions = Vec::new();
        for span in spans {
            let Some(area) = self.span_area(span, part) else { continue };
            let first_element = svg.element_count();
            bars.add(svg, area, style(span));
            if let Some(group) = self.wrap_bar {
                std::mem::take(&mut bars).finish(svg);
                svg.group_from(first_element, group(span));
            }

            // A bar that the playhead divides is labelled on its longer part.
            let is_longer = self
                .span_area(span, (Time::ZERO, Time::NEVER))
                .is_some_and(|full_bar| 2.0 * area.width > full_bar.width);
            if is_longer
                && area.width > 12.0
                && span.stretch == TaskPhase::Run
                && span.outcome != Outcome::Lost
            {
                captions.push((area, (self.caption)(span)));
            }
        }
        bars.finish(svg);

        let (_, part_end) = part;
        let colour = if part_end == Time::NEVER { Colour::Text } else { Colour::TextOnFill };
        svg.with_parent(Element::new("g").with("class", "span-names"), |svg| {
            for (area, text) in &captions {
                caption_bar(svg, *area, colour, &[text]);
            }
        });
    }
}

/// Returns the SVG group for content after the playhead, which the page's style sheet dims.
fn future_group() -> Element {
    Element::new("g").with("class", "future")
}

fn style(span: &Span) -> Style {
    let colour = Colour::for_class(span.class.0);
    match span.outcome {
        Outcome::Lost => {
            Style::fill(colour).fill_opacity(0.4).with_outline(Colour::Bad, 1.4).dash("3 2")
        }
        _ if span.stretch == TaskPhase::Io => {
            Style::fill(colour).fill_opacity(0.28).with_outline(colour, 1.2).dash("2 2")
        }
        _ => Style::fill(colour),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::ids::{ClassId, Seq, TaskId};

    #[test]
    fn a_short_run_is_shown_whole() {
        let window = Window::around(Time(3_000_000), Time(60_000_000), 100);
        assert_eq!(window, Window { from: Time(0), to: Time(60_000_000) });
        assert_eq!(window.percent(Time(15_000_000)), 25.0);
        assert_eq!(window.percent(Time(90_000_000)), 100.0);
    }

    #[test]
    fn a_long_run_is_shown_in_steps_around_now() {
        let window_at = |now| Window::around(Time(now), Time(600_000_000), 10 * BARS_MAX);
        assert_eq!(window_at(301_000_000), window_at(318_000_000));
        assert!(window_at(301_000_000).from <= Time(301_000_000));
        assert!(window_at(301_000_000).to > Time(301_000_000));
        assert_eq!(window_at(0).from, Time(0));
    }

    #[test]
    fn the_playhead_divides_a_bar_and_ends_a_running_one() {
        let rows = [0, 1].map(|node| Row {
            node: NodeId(node),
            name: String::new(),
            first_track: 2 * u32::from(node),
            tracks: 2,
            run_tracks: 2,
        });
        let scale = Scale::new(Area::new(0.0, 0.0, 100.0, 40.0), (Time(0), Time(100)));
        let now = Time(50);
        let chart = Gantt {
            scale,
            rows: &rows,
            now,
            known_until: now,
            caption: &|_| String::new(),
            wrap_bar: None,
        };

        let parts = |node, track, end: Option<u64>| {
            let task = TaskId(0);
            let class = ClassId(0);
            let start_event = Seq(0);
            let phase = TaskPhase::Run;
            let outcome = Outcome::Finished;
            let node = NodeId(node);
            let start = Time(40);
            let end = end.map(Time);
            let span = Span {
                node,
                task,
                stretch: phase,
                class,
                attempt: 1,
                start,
                end,
                outcome,
                lane: track,
                started: start_event,
            };
            [(Time::ZERO, now), (now, Time::NEVER)].map(|part| chart.span_area(&span, part))
        };

        assert_eq!(
            parts(1, 0, Some(60)),
            [Some(Area::new(40.0, 21.0, 10.0, 8.0)), Some(Area::new(50.0, 21.0, 10.0, 8.0))]
        );
        assert_eq!(parts(0, 1, None), [Some(Area::new(40.0, 11.0, 10.0, 8.0)), None]);
    }
}
