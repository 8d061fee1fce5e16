//! The Gantt chart: its window of time, and a row of lanes for each node.

use crate::frame::Frame;
use crate::ticks;
use switchyard::clock::Time;
use switchyard::ids::NodeId;
use switchyard::view::{Health, Span, TaskPhase};

/// More bars than this in one window and the window becomes shorter: bars would be too short to read and point at.
pub const BARS: usize = 400;
/// More workers than this and only those with bars have a row, so many at most.
const ROWS: usize = 120;
/// The most lanes of one row for tasks that run, and for tasks that do I/O.
const LANES: u32 = 16;

/// The stretch of time that the chart shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// Its left end.
    pub from: Time,
    /// Its right end.
    pub to: Time,
}

impl Window {
    /// The whole timeline, or as much around now as holds a readable number of bars.
    pub fn of(now: Time, reach: Time, bars: usize) -> Self {
        if bars <= BARS {
            return Self { from: Time::ZERO, to: reach };
        }
        let wanted = reach.0 as f64 * BARS as f64 / bars as f64;
        let step = ticks::time_step(switchyard::clock::Duration(wanted as u64), 5).0;
        let last = (now.0 / step + 1) * step;
        Self { from: Time(last.saturating_sub(5 * step)), to: Time(last.max(5 * step)) }
    }

    /// True for a bar of which some part lies in it.
    pub fn shows(&self, span: &Span) -> bool {
        span.start < self.to && span.end.is_none_or(|end| end > self.from)
    }

    /// A moment's place, in percent of the chart's width.
    pub fn percent(&self, at: Time) -> f64 {
        let at = at.max(self.from).min(self.to);
        at.since(self.from).0 as f64 / self.to.since(self.from).0.max(1) as f64 * 100.0
    }
}

/// The stretch of time to show, and the bars in it.
pub fn shown<'a>(frame: &Frame, spans: &'a [Span]) -> (Window, Vec<&'a Span>) {
    let reach = ticks::reach(frame.known_until).min(frame.reach);
    let window = Window::of(frame.view.now, reach, spans.len());
    (window, spans.iter().filter(|span| window.shows(span)).collect())
}

/// A node's row: its first lane, counted over all rows, and how many it has, those of I/O last.
pub struct Row {
    pub node: NodeId,
    pub name: String,
    pub top: u32,
    pub lanes: u32,
    runs: u32,
}

impl Row {
    /// Which of its lanes a bar is in.
    pub fn lane(&self, span: &Span) -> u32 {
        let lane = u32::from(span.lane).min(LANES - 1);
        match span.stretch {
            TaskPhase::Run => lane,
            TaskPhase::Io => self.runs + lane,
        }
    }
}

/// How many lanes the bars of each node take, those that run and those of I/O.
fn lanes(shown: &[&Span]) -> Vec<[u32; 2]> {
    let mut lanes = Vec::new();
    for span in shown {
        if lanes.len() <= span.node.index() {
            lanes.resize(span.node.index() + 1, [0; 2]);
        }
        let most = &mut lanes[span.node.index()][usize::from(span.stretch == TaskPhase::Io)];
        *most = (u32::from(span.lane) + 1).min(LANES).max(*most);
    }
    lanes
}

/// The rows of the nodes, in order.
pub fn rows(frame: &Frame, shown: &[&Span]) -> Vec<Row> {
    let mut top = 0;
    let taken = lanes(shown);
    let workers = frame.view.workers.iter();
    // Of very many, those that have something to show.
    let many = workers.len() > ROWS;
    workers
        .filter_map(|worker| {
            let [runs, blocked] = taken.get(worker.id.index()).copied().unwrap_or_default();
            if runs == 0 && (many || worker.health == Health::Removed) {
                return None;
            }
            let runs = runs.max(1);
            let lanes = runs + blocked;
            let row = Row { node: worker.id, name: worker.name.clone(), top, lanes, runs };
            top += lanes;
            Some(row)
        })
        .take(ROWS)
        .collect()
}
