//! The background of the space-time diagram: roles, downtime, running tasks, and each task's class.

use super::axes::{Participant, ParticipantRows, Window};
use super::marks::MessageLine;
use crate::frame::Frame;
use switchyard_api::clock::Time;
use switchyard_api::consensus::Role;
use switchyard_api::ids::{ClassId, Seq, TaskId};
use switchyard_api::session::BranchId;
use switchyard_api::trace::{EventKind, Site};

/// The maximum number of bars for running tasks.
const BARS_MAX: usize = 600;

/// The workload class of each task in the part of the trace that has been read.
#[derive(Default)]
pub struct TaskClasses {
    /// The IDs of the run and of its branch (an alternative history) that were read.
    cache_key: Option<(u32, BranchId)>,
    /// The sequence number of the first unread event.
    next: Seq,
    pub by_task: Vec<ClassId>,
}

impl TaskClasses {
    /// Reads the new events of the trace. Starts over if the run or branch has changed.
    pub fn update(&mut self, frame: &Frame) {
        let cache_key = Some((frame.run_id, frame.branch));
        if self.cache_key != cache_key {
            *self = Self { cache_key, ..Self::default() };
        }
        for event in frame.session().trace().since(self.next) {
            if let EventKind::TaskArrived { task, class, .. } = event.kind {
                if self.by_task.len() <= task.index() {
                    self.by_task.resize(task.index() + 1, ClassId::default());
                }
                self.by_task[task.index()] = class;
            }
            self.next = Seq(event.seq.0 + 1);
        }
    }
}

/// Returns the intervals of all rows. They cover one extra window length on each side of `window`,
/// because time advances before they are recomputed.
pub fn intervals(frame: &Frame, rows: &ParticipantRows, window: Window) -> Vec<Interval> {
    let session = frame.session();
    let from = Time(window.from.0.saturating_sub(window.span.0));
    let to = window.to() + window.span;

    let mut intervals = Vec::new();
    for (row, owner) in rows.participants.iter().enumerate() {
        match *owner {
            Participant::Control(id) => {
                let role_intervals =
                    frame.timeline.term_history().spans_of(id).map(|(span, end)| {
                        let state = span.role.map_or(NodeActivity::Down, |role| {
                            NodeActivity::Role(span.term_ordinal, role)
                        });
                        Interval { row, from: span.from, to: end.unwrap_or(Time::NEVER), state }
                    });
                intervals.extend(
                    role_intervals.filter(|interval| interval.from <= to && interval.to >= from),
                );
            }
            Participant::Worker(id) => {
                let outages = frame.timeline.down_intervals(id).into_iter();
                intervals.extend(outages.map(|(from, to)| Interval {
                    row,
                    from,
                    to: to.unwrap_or(Time::NEVER),
                    state: NodeActivity::Down,
                }));
            }
            Participant::Clients | Participant::Gateway => {}
        }
    }

    let task_spans = session.spans();
    let started_count = task_spans.partition_point(|span| span.start <= to);
    for span in task_spans[..started_count]
        .iter()
        .rev()
        .filter(|span| span.end.is_none_or(|end| end >= from))
        .take(BARS_MAX)
    {
        if let Some(row) = rows.index_of(Site::Worker(span.node)) {
            let state = NodeActivity::Run(span.class, span.task);
            intervals.push(Interval {
                row,
                from: span.start,
                to: span.end.unwrap_or(Time::NEVER),
                state,
            });
        }
    }
    intervals
}

/// A time interval in one row of the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    pub row: usize,
    pub from: Time,
    pub to: Time,
    pub state: NodeActivity,
}

/// The state of a row's node during an [`Interval`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NodeActivity {
    /// A control node's term and role.
    Role(u64, Role),
    /// The node was down.
    Down,
    /// A worker ran a task.
    Run(ClassId, TaskId),
}

/// Returns the sender's term at the time that the message `line` was sent. Messages between control
/// nodes are coloured by this term.
pub fn sender_term(intervals: &[Interval], line: &MessageLine) -> Option<u64> {
    let (sender_row, _) = line.rows;
    let (sent, _) = line.times;
    intervals.iter().find_map(|interval| match interval.state {
        NodeActivity::Role(term, _)
            if interval.row == sender_row && interval.from <= sent && sent <= interval.to =>
        {
            Some(term)
        }
        _ => None,
    })
}
