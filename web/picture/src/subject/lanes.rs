//! Gantt charts that grow with the run: the bars so far, their times, and the last thing that happened to a task.
//!
//! Unlike [`crate::chart::gantt`], nothing here shows the known future.

use super::knob::{Choice, Knob};
use crate::chart::Scale;
use crate::chart::bars::bar_area;
use crate::frame::Frame;
use crate::numbers::{format_duration, format_trimmed};
use crate::parts::{heading_style, label, small_style, text_width};
use crate::text::{Lang, Text, name_of_key, unfinished_sentence};
use crate::ticks;
use crate::wording::caption::StageCaption;
use switchyard::clock::{Duration, SECOND, Time};
use switchyard::policy::Family;
use switchyard::scenario::{Scenario, TaskSpec};
use switchyard::trace::{Event, EventKind};
use switchyard::view::{Outcome, Span};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// How many bars and how many events are looked back over.
const SPANS_LOOK_BACK: usize = 5_000;
const EVENTS_LOOK_BACK: usize = 400;
/// Up to here times are told in seconds, as textbooks do.
const SECONDS_MAX: u64 = 1_000 * SECOND;

/// The latest bars of a run, as they are now.
pub struct RecentBars {
    /// In the order of their start. One that goes on has no end.
    pub bars: Vec<Span>,
    /// From when on they are complete.
    pub from: Time,
    /// Now, or the end of the last bar when all work is over.
    pub now: Time,
}

impl RecentBars {
    /// About `most` bars of the first so many nodes.
    pub fn of(frame: &Frame, nodes: usize, most: usize) -> Self {
        let session = frame.session();
        let view = &frame.view;
        let begun = &session.spans()[..session.spans().partition_point(|span| span.started < view.next)];
        let (older, recent) = begun.split_at(begun.len().saturating_sub(SPANS_LOOK_BACK));
        let mut bars = Vec::new();
        let mut from = None;
        for span in recent.iter().rev().filter(|span| span.node.index() < nodes) {
            let is_open = span.end.is_none_or(|end| end > view.now);
            if from.is_none() || (is_open || span.end > from) && bars.len() < most + most / 4 {
                bars.push(if is_open { Span { end: None, outcome: Outcome::Running, ..*span } } else { *span });
            }
            from = from.or((bars.len() == most).then_some(span.start));
        }
        bars.reverse();
        let is_done = view.over && view.tally.running + view.tally.waiting == 0;
        let last = recent.iter().filter_map(|span| span.end).max().filter(|_| is_done);
        let from = from.or(older.last().map(|span| span.start)).unwrap_or_default();
        Self { bars, from, now: last.unwrap_or(view.now).min(view.now) }
    }

    /// The ends of the time axis, for a run that is expected to last until `least`. It grows in round steps.
    pub fn window(&self, frame: &Frame, least: Time) -> (Time, Time) {
        let step = ticks::time_step(self.now.since(self.from), 4).0;
        let to = if frame.view.over {
            self.now
        } else if self.from == Time::ZERO && self.now <= least {
            least
        } else {
            Time(self.now.0.div_ceil(step) * step)
        };
        (self.from, to.min(frame.view.until).max(Time(self.from.0 + 1)))
    }

    /// Where a bar lies in a lane; `None` when it is before the axis.
    pub fn area(&self, scale: Scale, bar: &Span, lane: Area) -> Option<Area> {
        let end = bar.end.unwrap_or(self.now);
        (end > scale.span.0).then(|| bar_area(scale, lane, (bar.start, end)))
    }
}

/// Times in the 20 pixels below `y`: now first, then those of `times` that have room.
pub fn time_labels(pen: &mut SvgBuilder, scale: Scale, y: f64, now: Time, times: &[(Time, String)]) {
    let mut taken: Vec<(f64, f64)> = Vec::new();
    let present = (now, duration_label(now.since(Time::ZERO)));
    for (place, (at, text)) in [&present].into_iter().chain(times).enumerate() {
        let kind = if place == 0 { TextStyle::new(12.0, Colour::Accent).bold() } else { small_style() };
        let x = scale.x(*at);
        let half = text_width(kind, text) / 2.0;
        let middle = x.min(scale.area.right() + 8.0 - half).max(scale.area.x - 8.0 + half);
        if taken.iter().all(|(other, reach)| (middle - other).abs() >= half + reach + 3.0) {
            pen.line([x, y, x, y + 4.0], Style::line(Colour::Strong, 1.0));
            pen.text(middle, y + 16.0, kind.middle(), text);
            taken.push((middle, half));
        }
    }
}

/// Round times of an axis.
pub fn round_times(scale: Scale) -> Vec<(Time, String)> {
    let (from, to) = scale.span;
    let mut times = ticks::time_ticks(from, to, (scale.area.width / 70.0).max(2.0) as u64);
    if to.0 < SECONDS_MAX {
        times.iter_mut().for_each(|(at, text)| *text = format_trimmed(at.as_secs_f64(), 6));
    }
    times
}

/// A length of time.
pub fn duration_label(span: Duration) -> String {
    match span.0 {
        100_000..10_000_000 => format!("{} s", format_trimmed(span.as_secs_f64(), 2)),
        10_000_000..100_000_000 => format!("{} s", format_trimmed(span.as_secs_f64(), 1)),
        100_000_000..SECONDS_MAX => format!("{} s", format_trimmed(span.as_secs_f64(), 0)),
        _ => format_duration(span),
    }
}

/// The same of seconds, as the core's figures give them.
pub fn seconds_label(value: f64) -> String {
    duration_label(Duration::from_secs_f64(value).unwrap_or_default())
}

/// A figure in one line of 18 pixels, where there is no room for [`crate::parts::figure`].
pub fn metric_line(pen: &mut SvgBuilder, area: Area, colour: Colour, [name, value]: [&str; 2]) {
    let kind = TextStyle::new(17.0, colour).bold();
    label(pen, (area.x, area.y + 14.0), heading_style(), area.width - text_width(kind, value) - 8.0, name);
    pen.text(area.right(), area.y + 15.0, kind.end(), value);
}

/// All tasks of a scenario that lists them, if they are at most so many.
pub fn listed_tasks(scenario: &Scenario, most: usize) -> Option<Vec<&TaskSpec>> {
    let is_listed = scenario.workload.iter().all(|source| source.arrivals.is_none() && source.clients.is_none());
    let tasks: Vec<_> = scenario.workload.iter().flat_map(|source| &source.tasks).take(most + 1).collect();
    (is_listed && tasks.len() <= most).then_some(tasks)
}

/// Of the last moment at which something of a rank above 0 happened, the latest event of the highest rank. What befalls a
/// node outranks everything.
pub fn latest_ranked_event(frame: &Frame, rank: fn(&EventKind) -> u8) -> Option<Event> {
    let rank = |event: &Event| match event.kind {
        EventKind::NodeCrashed { .. }
        | EventKind::NodeRestarted { .. }
        | EventKind::NodePaused { .. }
        | EventKind::NodeResumed { .. }
        | EventKind::NodeSlowed { .. }
        | EventKind::PolicyChanged { .. } => u8::MAX,
        _ => rank(&event.kind),
    };
    let trace = frame.trace();
    let mut told = trace.until(frame.view.next).rev().take(EVENTS_LOOK_BACK).filter(|event| rank(event) > 0).peekable();
    let at = told.peek()?.at;
    told.take_while(|event| event.at == at).min_by_key(|event| u8::MAX - rank(event)).cloned()
}

/// The result of a run. Work that is stuck takes the place of `more`.
pub fn result_caption(frame: &Frame, lang: Lang, said: String, more: String) -> StageCaption {
    let stuck = frame.session().world().progress().unfinished.filter(|unfinished| unfinished.stuck > 0);
    StageCaption { text: said, detail: stuck.map_or(more, |stuck| unfinished_sentence(lang, &stuck)) }
}

/// A name, short enough for a sentence.
pub fn truncate_name(name: &str) -> String {
    crate::layout::layers::truncate(name, 24)
}

/// A knob for the policies of a family.
pub fn policy_knob<F: Family>(lang: Lang, label: Text, own: &str, usual: &[&str]) -> Knob {
    let name = |key: &str| name_of_key::<F>(lang, key);
    Knob::categorical(lang.translate(label), own, usual, |key| {
        Choice::new(name(key), &format!("policies.{}", F::NAME), key)
    })
}
