//! The axes of the space-time diagram: the order of the participants' rows, and the
//! visible time range.

use crate::frame::Frame;
use std::collections::BTreeMap;
use switchyard_api::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_api::ids::{NodeId, ReplicaId};
use switchyard_api::trace::{Site, Trace};
use switchyard_api::view::Health;

/// The available window lengths (zoom levels), in microseconds.
pub const WINDOW_LENGTHS_US: [u64; 16] = [
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    MICROS_PER_SECOND,
    2 * MICROS_PER_SECOND,
    5 * MICROS_PER_SECOND,
    10 * MICROS_PER_SECOND,
    20 * MICROS_PER_SECOND,
    60 * MICROS_PER_SECOND,
    120 * MICROS_PER_SECOND,
    300 * MICROS_PER_SECOND,
    600 * MICROS_PER_SECOND,
    1_800 * MICROS_PER_SECOND,
    3_600 * MICROS_PER_SECOND,
];
/// The approximate number of events shown at the initial zoom level.
const EVENTS_TARGET: u64 = 420;
/// The maximum number of workers that get a row.
pub const WORKERS_MAX: usize = 40;
/// The position of the current time, as a fraction of the width.
const NOW_FRACTION: f64 = 0.72;
/// The number of events up to which a trace is too short to estimate its event rate.
const SHORT_TRACE_EVENTS: usize = 40;
/// The index in [`WINDOW_LENGTHS_US`] that is used for a short trace.
const DEFAULT_SPAN_INDEX: usize = 6;
/// The lowest index in [`WINDOW_LENGTHS_US`] that is chosen automatically.
const MIN_SPAN_INDEX: usize = 2;

/// The visible time range.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// The time at the left edge.
    pub from: Time,
    /// The length of the range.
    pub span: Duration,
}

impl Window {
    /// Returns a window around `now`. If `in_steps` is set (for reduced motion), the window
    /// advances by quarters of its length.
    pub fn around(now: Time, span: Duration, in_steps: bool) -> Self {
        let left = now.0.saturating_sub((span.0 as f64 * NOW_FRACTION) as u64);
        let quarter = (span.0 / 4).max(1);
        let from = if in_steps { left.next_multiple_of(quarter) } else { left };
        Self { from: Time(from), span }
    }

    /// Returns the time at the right edge.
    pub fn to(&self) -> Time {
        self.from + self.span
    }

    /// Returns the position of `at` as a fraction of the width. The result is outside 0 to 1 for
    /// times outside the window.
    pub fn fraction(&self, at: Time) -> f64 {
        (at.0 as f64 - self.from.0 as f64) / self.span.0.max(1) as f64
    }
}

/// Returns the index in [`WINDOW_LENGTHS_US`] of a window length that shows a readable number of
/// the events in `trace`.
pub fn default_zoom_index(trace: &Trace) -> usize {
    let times = trace.iter().next().zip(trace.iter().next_back());
    let Some((first, last)) = times else { return DEFAULT_SPAN_INDEX };
    if trace.len() <= SHORT_TRACE_EVENTS {
        return DEFAULT_SPAN_INDEX;
    }

    let target_length =
        u128::from(last.at.since(first.at).0) * u128::from(EVENTS_TARGET) / trace.len() as u128;
    WINDOW_LENGTHS_US
        .iter()
        .rposition(|span| u128::from(*span) <= target_length)
        .unwrap_or(0)
        .max(MIN_SPAN_INDEX)
}

/// The participant that a row represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Participant {
    /// All clients together.
    Clients,
    /// The gateway, through which tasks enter the cluster.
    Gateway,
    /// One control node, or the whole control plane if it is not replicated.
    Control(ReplicaId),
    /// A worker.
    Worker(NodeId),
}

/// The rows, from top to bottom.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ParticipantRows {
    /// The participant of each row.
    pub participants: Vec<Participant>,
    /// The row of each site, which is a place where events happen.
    indices: BTreeMap<Site, usize>,
}

impl ParticipantRows {
    /// Creates a row for each participant of the run. Only the first [`WORKERS_MAX`] workers and
    /// the `selected` one are included.
    pub fn new(frame: &Frame, selected: Option<NodeId>) -> Self {
        let view = &frame.view;
        let mut rows = Self::default();
        // Each task class has its own client.
        if !view.classes.is_empty() {
            let clients = view.classes.iter().map(|class| Site::Client(class.id));
            rows.add(Participant::Clients, clients);
        }
        if !view.workers.is_empty() || !view.classes.is_empty() {
            rows.add(Participant::Gateway, [Site::Gateway]);
        }

        if view.control.is_empty() {
            rows.add(Participant::Control(ReplicaId(0)), [Site::Control(ReplicaId(0))])
        } else {
            for node in &view.control {
                rows.add(Participant::Control(node.id), [Site::Control(node.id)]);
            }
        }

        let workers = view.workers.iter().filter(|worker| worker.health != Health::Removed);
        for (index, worker) in workers.enumerate() {
            if index < WORKERS_MAX || selected == Some(worker.id) {
                rows.add(Participant::Worker(worker.id), [Site::Worker(worker.id)]);
            }
        }
        rows
    }

    fn add(&mut self, owner: Participant, sites: impl IntoIterator<Item = Site>) {
        let index = self.participants.len();
        self.indices.extend(sites.into_iter().map(|site| (site, index)));
        self.participants.push(owner);
    }

    /// Returns the index of the row of `site`, counted from the top.
    pub fn index_of(&self, site: Site) -> Option<usize> {
        self.indices.get(&site).copied()
    }

    /// Returns the height of one row, given `height` pixels for all rows.
    pub fn row_height(&self, height: f64) -> f64 {
        const HEIGHT_MIN: f64 = 12.0;
        const HEIGHT_MAX: f64 = 34.0;
        (height / self.participants.len().max(1) as f64).clamp(HEIGHT_MIN, HEIGHT_MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use switchyard_api::builtin;

    #[test]
    fn window_keeps_now_in_its_right_third() {
        let span = Duration(1_000_000);
        assert_eq!(Window::around(Time(300_000), span, false).from, Time(0));
        let later = Window::around(Time(10_000_000), span, false);
        assert!((later.fraction(Time(10_000_000)) - NOW_FRACTION).abs() < 1e-6);
        assert_eq!(later.to(), Time(10_280_000));
    }

    #[test]
    fn stepped_window_always_contains_now() {
        let span = Duration(1_000_000);
        let windows: Vec<_> = (0..400)
            .map(|n| (Time(n * 10_000), Window::around(Time(n * 10_000), span, true)))
            .collect();
        assert!(windows.iter().all(|(now, window)| (0.0..=1.0).contains(&window.fraction(*now))));
        let mut starts: Vec<_> = windows.iter().map(|(_, window)| window.from).collect();
        starts.dedup();
        assert!(starts.len() < 16, "{}", starts.len());
    }

    #[test]
    fn every_site_has_a_row_and_the_initial_zoom_is_readable() {
        let mut player = Player::new(builtin::scenario("playground").unwrap()).unwrap();
        player.seek(Time(10_000_000));
        let frame = player.frame();
        let rows = ParticipantRows::new(&frame, None);
        assert_eq!(rows.participants.len(), 1 + 1 + 5 + 8);
        let session = frame.session();
        assert!(session.trace().iter().all(|event| rows.index_of(event.site).is_some()));
        let span = WINDOW_LENGTHS_US[default_zoom_index(session.trace())];
        let shown = session.trace().iter().filter(|event| event.at.0 > 10_000_000 - span).count();
        assert!((100..1_000).contains(&shown), "{shown} events in {span}");
    }
}
