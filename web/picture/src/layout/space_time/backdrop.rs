//! The background of the space-time diagram: roles, downtime, running tasks, and each task's class.

use super::marks::Line;
use super::plan::{Owner, Rows, Window};
use crate::frame::Frame;
use switchyard::clock::Time;
use switchyard::consensus::Role;
use switchyard::ids::{ClassId, Seq, TaskId};
use switchyard::session::BranchId;
use switchyard::trace::{EventKind, Site};

/// The most bars of running tasks.
const BARS_MAX: usize = 600;

/// Classes by task, as far as the trace was read.
#[derive(Default)]
pub struct TaskClasses {
    cache_key: Option<(u32, BranchId)>,
    next: Seq,
    pub by_task: Vec<ClassId>,
}

impl TaskClasses {
    /// Reads on.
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

/// The stretches of all lanes, a window's length before and after what is shown, too: time goes on before they are read
/// again.
pub fn intervals(frame: &Frame, rows: &Rows, window: Window) -> Vec<Interval> {
    let session = frame.session();
    let from = Time(window.from.0.saturating_sub(window.span.0));
    let to = window.to() + window.span;
    let mut stretches = Vec::new();
    for (row, owner) in rows.owners.iter().enumerate() {
        match *owner {
            Owner::Control(id) => {
                let own = frame.timeline.term_history().of(id).map(|(span, end)| {
                    let state = span.role.map_or(LaneState::Down, |role| LaneState::Role(span.term, role));
                    Interval { row, from: span.from, to: end.unwrap_or(Time::NEVER), state }
                });
                stretches.extend(own.filter(|own| own.from <= to && own.to >= from));
            }
            Owner::Worker(id) => {
                let downs = frame.timeline.down_intervals(id).into_iter();
                stretches.extend(downs.map(|(from, to)| Interval {
                    row,
                    from,
                    to: to.unwrap_or(Time::NEVER),
                    state: LaneState::Down,
                }));
            }
            Owner::Clients | Owner::Gateway => {}
        }
    }
    let spans = session.spans();
    let begun = spans.partition_point(|span| span.start <= to);
    for span in spans[..begun].iter().rev().filter(|span| span.end.is_none_or(|end| end >= from)).take(BARS_MAX) {
        if let Some(row) = rows.of_site(Site::Worker(span.node)) {
            let state = LaneState::Run(span.class, span.task);
            stretches.push(Interval { row, from: span.start, to: span.end.unwrap_or(Time::NEVER), state });
        }
    }
    stretches
}

/// A stretch of a lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    pub row: usize,
    pub from: Time,
    pub to: Time,
    pub state: LaneState,
}

/// What a lane's owner was during a stretch.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LaneState {
    /// A control node in a term.
    Role(u64, Role),
    /// Down.
    Down,
    /// A worker ran a task.
    Run(ClassId, TaskId),
}

/// The term of a message's sender. What control nodes say to each other has its colour.
pub fn term_of(stretches: &[Interval], line: &Line) -> Option<u64> {
    let row = line.rows.0;
    let sent = line.times.0;
    stretches.iter().find_map(|stretch| match stretch.state {
        LaneState::Role(term, _) if stretch.row == row && stretch.from <= sent && sent <= stretch.to => Some(term),
        _ => None,
    })
}
