//! The selection of what a space-time diagram shows: participants, messages, marks (instantaneous
//! events) and spans (events with a duration).

use crate::window::WindowBudget;
use crate::{Mark, Message, Options, Recording, Severity, Span};
use std::collections::BTreeSet;
use std::ptr;

/// The limits on the number of events in one picture. `requested_max` applies to a time window that
/// the user chose.
const BUDGET: WindowBudget =
    WindowBudget { show_all_max: 240, page_size: super::PAGE_SIZE, requested_max: 400 };
const PARTICIPANTS_MAX: usize = 40;
/// The number of participants up to which idle participants are shown too.
const FEW_PARTICIPANTS: usize = 7;
const COLUMN_WIDTH_MIN: f64 = 30.0;
/// The number of undelivered messages above which they are omitted, because they would hide the
/// delivered ones. They are kept if no message is delivered.
const UNDELIVERED_MAX: usize = 40;

/// The part of a recorded run that is shown. `participants` includes every participant that its
/// messages, marks and spans refer to.
pub(super) struct Scene<'r> {
    /// The visible time range.
    pub window: (i64, i64),
    pub full_range: (i64, i64),
    /// Indices into the recording's participants, in ascending order.
    pub participants: Vec<usize>,
    pub messages: Vec<&'r Message>,
    pub marks: Vec<&'r Mark>,
    /// The index in `messages` of the message that caused each of `marks`. Empty if the recording
    /// has no causes.
    pub causes: Vec<Option<usize>>,
    pub spans: Vec<&'r Span>,
    /// The time of the violation, if that is within the window.
    pub violation_time: Option<i64>,
    pub undelivered_left_out: usize,
    /// The number of events in the window that are omitted for lack of space.
    pub others_left_out: usize,
}

impl<'r> Scene<'r> {
    /// Selects the events to show. `cited` marks the operations that the caption mentions, and
    /// `focus` has the times that the window should include. Returns `None` if no participant has
    /// any events.
    pub fn new(
        recording: &'r Recording,
        cited: &'r [Mark],
        mut focus: Vec<i64>,
        options: &Options,
    ) -> Option<Self> {
        let exists = |participant: usize| participant < recording.lanes.len();
        let mut messages: Vec<_> = recording
            .messages
            .iter()
            .filter(|message| exists(message.from) && exists(message.to))
            .collect();
        let mut marks: Vec<_> =
            cited.iter().chain(&recording.marks).filter(|mark| exists(mark.lane)).collect();
        let mut spans: Vec<_> = recording.spans.iter().filter(|span| exists(span.lane)).collect();

        let starts =
            messages.iter().map(|message| message.sent).chain(marks.iter().map(|mark| mark.at));
        let mut starts: Vec<_> = starts.chain(spans.iter().map(|span| span.from)).collect();
        starts.sort_unstable();
        // `broken` is the violation of a checked property, and a mark's `tone` is its severity.
        let violation = recording.violated.as_ref().map(|violation| violation.at);
        let ends = messages
            .iter()
            .filter_map(|message| message.arrived)
            .chain(spans.iter().map(|span| span.to))
            .chain(violation);
        let full_range = (
            violation.into_iter().fold(*starts.first()?, i64::min),
            ends.fold(*starts.last()?, i64::max),
        );

        let first_bad = marks
            .iter()
            .find(|mark| focus.is_empty() && mark.severity == Severity::Bad)
            .map(|mark| mark.at);
        focus.extend(violation.or(first_bad));
        let window = BUDGET.choose_window(&starts, full_range, &focus, options.window);

        let is_in_window = |time: i64| (window.0..=window.1).contains(&time);
        messages.retain(|message| {
            is_in_window(message.sent) || message.arrived.is_some_and(is_in_window)
        });
        marks.retain(|mark| is_in_window(mark.at));
        spans.retain(|span| span.from <= window.1 && span.to.max(span.from) >= window.0);
        let undelivered = messages.iter().filter(|message| message.arrived.is_none()).count();
        let undelivered_left_out = if undelivered > UNDELIVERED_MAX && undelivered < messages.len()
        {
            undelivered
        } else {
            0
        };
        messages.retain(|message| message.arrived.is_some() || undelivered_left_out == 0);
        let event_count = messages.len() + marks.len() + spans.len();

        // If not all participants fit, prefer those with violations or faults, and take idle ones
        // last.
        let max_participants = (((f64::from(options.width) - 80.0) / COLUMN_WIDTH_MIN) as usize)
            .clamp(5, PARTICIPANTS_MAX);
        let participants_with_severity = |severity| {
            marks.iter().filter(move |mark| mark.severity == severity).map(|mark| mark.lane)
        };
        let participants_by_priority = participants_with_severity(Severity::Bad)
            .chain(participants_with_severity(Severity::Fault))
            .chain(messages.iter().flat_map(|message| [message.from, message.to]));
        let participants_by_priority = participants_by_priority
            .chain(marks.iter().map(|mark| mark.lane))
            .chain(spans.iter().map(|span| span.lane));
        let idle =
            if recording.lanes.len() <= FEW_PARTICIPANTS { 0..recording.lanes.len() } else { 0..0 };
        let mut participants = BTreeSet::new();
        for participant in participants_by_priority.chain(idle) {
            if participants.len() < max_participants {
                participants.insert(participant);
            }
        }

        messages.retain(|message| {
            participants.contains(&message.from) && participants.contains(&message.to)
        });
        marks.retain(|mark| participants.contains(&mark.lane));
        spans.retain(|span| participants.contains(&span.lane));
        // A time window cannot split the events of one instant, so limit their number separately.
        messages.truncate(BUDGET.requested_max);
        marks.truncate(BUDGET.requested_max);
        spans.truncate(BUDGET.requested_max);
        let others_left_out = event_count - messages.len() - marks.len() - spans.len();
        let participants = participants.into_iter().collect();
        let violation = violation.filter(|at| is_in_window(*at));

        let cause = |mark: &&Mark| {
            let (_, cause) = recording
                .marks
                .iter()
                .zip(&recording.causes)
                .find(|(candidate, _)| ptr::eq(*candidate, *mark))?;
            let cause = recording.messages.get((*cause)?)?;
            messages.iter().position(|candidate| ptr::eq(*candidate, cause))
        };
        let causes = if recording.causes.is_empty() {
            Vec::new()
        } else {
            marks.iter().map(cause).collect()
        };

        Some(Self {
            window,
            full_range,
            participants,
            messages,
            marks,
            causes,
            spans,
            violation_time: violation,
            undelivered_left_out,
            others_left_out,
        })
    }

    pub fn column(&self, participant: usize) -> usize {
        self.participants.partition_point(|shown| *shown < participant)
    }

    /// Returns the arrival time of `message`, unless it never arrives or does so after the visible
    /// time range.
    pub fn visible_arrival_time(&self, message: &Message) -> Option<i64> {
        message.arrived.map(|at| at.max(message.sent)).filter(|at| *at <= self.window.1)
    }
}

/// The horizontal layout of the participants, as `count` columns of equal `width`.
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
