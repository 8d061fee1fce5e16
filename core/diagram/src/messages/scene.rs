//! The selection of the lanes, messages, marks and spans that are shown.

use crate::window::WindowBudget;
use crate::{Mark, Message, Options, Recording, Severity, Span};
use std::collections::BTreeSet;
use std::ptr;

const BUDGET: WindowBudget = WindowBudget { whole: 240, part: super::PAGE, max: 400 };
const LANES_MAX: usize = 40;
const LANE_WIDTH_MIN: f64 = 30.0;
/// More messages that never arrive would hide those that do.
const UNDELIVERED_MAX: usize = 40;

/// The part of a recording that is shown. Every lane that its parts name is in `lanes`.
pub(super) struct Scene<'r> {
    pub window: (i64, i64),
    pub whole: (i64, i64),
    /// Places in the recording's lanes, rising.
    pub lanes: Vec<usize>,
    pub messages: Vec<&'r Message>,
    pub marks: Vec<&'r Mark>,
    /// For each of `marks`, where the recording knows causes: the place in `messages` of the one that led to it.
    pub causes: Vec<Option<usize>>,
    pub spans: Vec<&'r Span>,
    /// The time of the violation, if that is within the window.
    pub broken: Option<i64>,
    pub undelivered_left_out: usize,
    pub others_left_out: usize,
}

impl<'r> Scene<'r> {
    /// None when nothing happens on any lane.
    pub fn new(recording: &'r Recording, cited: &'r [Mark], mut focus: Vec<i64>, options: &Options) -> Option<Self> {
        let exists = |lane: usize| lane < recording.lanes.len();
        let mut messages: Vec<_> = recording.messages.iter().filter(|it| exists(it.from) && exists(it.to)).collect();
        let mut marks: Vec<_> = cited.iter().chain(&recording.marks).filter(|it| exists(it.lane)).collect();
        let mut spans: Vec<_> = recording.spans.iter().filter(|it| exists(it.lane)).collect();
        let starts = messages.iter().map(|it| it.sent).chain(marks.iter().map(|it| it.at));
        let mut starts: Vec<_> = starts.chain(spans.iter().map(|it| it.from)).collect();
        starts.sort_unstable();
        let broken = recording.broken.as_ref().map(|broken| broken.at);
        let ends = messages.iter().filter_map(|it| it.arrived).chain(spans.iter().map(|it| it.to)).chain(broken);
        let whole = (broken.into_iter().fold(*starts.first()?, i64::min), ends.fold(*starts.last()?, i64::max));
        let first_bad = marks.iter().find(|mark| focus.is_empty() && mark.tone == Severity::Bad).map(|mark| mark.at);
        focus.extend(broken.or(first_bad));
        let window = BUDGET.window(&starts, whole, &focus, options.window);

        let inside = |time: i64| (window.0..=window.1).contains(&time);
        messages.retain(|it| inside(it.sent) || it.arrived.is_some_and(inside));
        marks.retain(|it| inside(it.at));
        spans.retain(|it| it.from <= window.1 && it.to.max(it.from) >= window.0);
        let undelivered = messages.iter().filter(|it| it.arrived.is_none()).count();
        let undelivered_left_out =
            if undelivered > UNDELIVERED_MAX && undelivered < messages.len() { undelivered } else { 0 };
        messages.retain(|it| it.arrived.is_some() || undelivered_left_out == 0);
        let all = messages.len() + marks.len() + spans.len();

        // Lanes on which something stands out have the first claim, and idle ones the last.
        let room = (((f64::from(options.width) - 80.0) / LANE_WIDTH_MIN) as usize).clamp(5, LANES_MAX);
        let toned = |tone| marks.iter().filter(move |mark| mark.tone == tone).map(|mark| mark.lane);
        let claims =
            toned(Severity::Bad).chain(toned(Severity::Fault)).chain(messages.iter().flat_map(|it| [it.from, it.to]));
        let claims = claims.chain(marks.iter().map(|it| it.lane)).chain(spans.iter().map(|it| it.lane));
        let idle = (0..recording.lanes.len()).filter(|_| recording.lanes.len() <= 7);
        let mut lanes = BTreeSet::new();
        for lane in claims.chain(idle) {
            if lanes.len() < room {
                lanes.insert(lane);
            }
        }
        messages.retain(|it| lanes.contains(&it.from) && lanes.contains(&it.to));
        marks.retain(|it| lanes.contains(&it.lane));
        spans.retain(|it| lanes.contains(&it.lane));
        // A window cannot part what happens at one instant.
        messages.truncate(BUDGET.max);
        marks.truncate(BUDGET.max);
        spans.truncate(BUDGET.max);
        let others_left_out = all - messages.len() - marks.len() - spans.len();
        let lanes = lanes.into_iter().collect();
        let broken = broken.filter(|at| inside(*at));
        let cause = |mark: &&Mark| {
            let (_, cause) = recording.marks.iter().zip(&recording.causes).find(|(it, _)| ptr::eq(*it, *mark))?;
            let cause = recording.messages.get((*cause)?)?;
            messages.iter().position(|it| ptr::eq(*it, cause))
        };
        let causes = if recording.causes.is_empty() { Vec::new() } else { marks.iter().map(cause).collect() };
        Some(Self {
            window,
            whole,
            lanes,
            messages,
            marks,
            causes,
            spans,
            broken,
            undelivered_left_out,
            others_left_out,
        })
    }

    pub fn column(&self, lane: usize) -> usize {
        self.lanes.partition_point(|shown| *shown < lane)
    }

    /// When a message arrives, if that is shown.
    pub fn arrival(&self, message: &Message) -> Option<i64> {
        message.arrived.map(|at| at.max(message.sent)).filter(|at| *at <= self.window.1)
    }
}

/// The places of the lanes.
#[derive(Clone, Copy)]
pub(super) struct Columns {
    pub left: f64,
    pub width: f64,
    pub count: usize,
}

impl Columns {
    pub fn x(self, column: usize) -> f64 {
        self.left + self.width * (column as f64 + 0.5)
    }

    pub fn right(self) -> f64 {
        self.left + self.width * self.count as f64
    }
}
