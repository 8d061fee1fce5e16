//! The bars of the Gantt chart, built incrementally from events.

use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard_trace::trace::RequeueReason;
use switchyard_trace::trace::{Event, EventKind, Site, Trace};
use switchyard_world::view::{Outcome, Span, TaskPhase};

/// The maximum number of retained bars. The oldest are evicted a quarter at a time.
const SPANS_MAX: usize = 50_000;

/// The number of most recent tasks whose class (kind of workload) is retained.
const CLASSES_MAX: usize = 65_536;

/// The bars of one branch (alternative history) of a run. A bar's `stretch` is the task's phase,
/// and `started` is the sequence number of the event that began it.
#[derive(Clone, Debug, Default)]
pub(super) struct Spans {
    bars: Vec<Span>,
    /// The running tasks of each node, with the indices of their bars in `bars`.
    open: Vec<Vec<(TaskId, usize)>>,
    /// The indices of I/O bars that may not have ended yet.
    io: Vec<usize>,
    /// The class of each task, starting with the task whose ID is `first_task`.
    classes: VecDeque<ClassId>,
    first_task: u32,
}

impl Spans {
    /// Reconstructs the bars as they were before event `next`, from `trace` and the bars in `all`.
    pub fn before_event(trace: &Trace, all: &Self, next: Seq) -> Self {
        let mut spans =
            Self { classes: all.classes.clone(), first_task: all.first_task, ..Self::default() };
        // Copy the bars that are older than the trace, and rebuild the rest from its events.
        let first = trace.first_seq();
        for bar in all.bars.iter().filter(|bar| bar.started < first && bar.started < next) {
            // The event that ended a bar in the trace's first microsecond may have been discarded.
            let ended_later =
                trace.iter().next().is_some_and(|event| bar.end.is_none_or(|end| end > event.at));
            if bar.stretch == TaskPhase::Io {
                spans.io.push(spans.bars.len());
                spans.bars.push(*bar);
            } else if ended_later {
                let index = spans.bars.len();
                spans.open_on(bar.node).push((bar.task, index));
                spans.bars.push(Span { end: None, outcome: Outcome::Running, ..*bar });
            } else {
                spans.bars.push(*bar);
            }
        }
        for event in trace.iter() {
            spans.on_event(event);
        }
        spans
    }

    pub fn all(&self) -> &[Span] {
        &self.bars
    }

    pub fn on_event(&mut self, event: &Event) {
        match event.kind {
            EventKind::TaskArrived { task, class, .. } => self.arrive(task, class),
            EventKind::TaskStarted { task, node, attempt, .. } => {
                self.start(task, node, attempt, event)
            }
            EventKind::TaskFinished { task, node, .. } => {
                self.end(node, task, event.at, Outcome::Finished)
            }
            EventKind::TaskPreempted { task, node, .. } => {
                self.end(node, task, event.at, Outcome::Preempted)
            }
            EventKind::TaskBlocked { task, node, attempt, until, .. } => {
                self.end(node, task, event.at, Outcome::Blocked);
                self.block(task, node, attempt, until, event);
            }
            // The task is back at the dispatcher, so a failure of the node no longer affects its
            // I/O.
            EventKind::TaskRequeued { task, reason: RequeueReason::Blocked, .. } => {
                self.io.retain(|index| self.bars[*index].task != task);
            }
            EventKind::NodeCrashed { node, .. } | EventKind::NodeRemoved { node } => {
                for index in std::mem::take(&mut self.io) {
                    let bar = &self.bars[index];
                    if bar.node == node && bar.end > Some(event.at) {
                        self.close(index, event.at, Outcome::Lost)
                    } else {
                        self.io.push(index)
                    }
                }
                for (_, index) in std::mem::take(self.open_on(node)) {
                    self.close(index, event.at, Outcome::Lost);
                }
            }
            _ => {}
        }
    }

    fn arrive(&mut self, task: TaskId, class: ClassId) {
        let Some(index) = task.0.checked_sub(self.first_task) else { return };
        // The ID is known if the arrival is being replayed, or belonged to another task in the
        // future of the parent branch.
        if let Some(known) = self.classes.get_mut(index as usize) {
            *known = class;
        }
        if index as usize != self.classes.len() {
            return;
        }

        self.classes.push_back(class);
        if self.classes.len() > CLASSES_MAX {
            self.classes.pop_front();
            self.first_task += 1;
        }
    }

    /// Adds a bar for a task's I/O, in the node's first free I/O row of the chart.
    fn block(&mut self, task: TaskId, node: NodeId, attempt: u32, until: Time, event: &Event) {
        if self.bars.len() == SPANS_MAX {
            self.evict_oldest();
        }
        self.io.retain(|index| self.bars[*index].end > Some(event.at));
        let is_occupied = |row: u16| {
            self.io
                .iter()
                .any(|index| self.bars[*index].node == node && self.bars[*index].lane == row)
        };
        let row = (0..u16::MAX).find(|row| !is_occupied(*row)).unwrap_or(u16::MAX);
        let bar = self.bar(task, node, attempt, event);
        self.io.push(self.bars.len());
        let end = Some(until);
        let outcome = Outcome::Finished;
        self.bars.push(Span { stretch: TaskPhase::Io, end, outcome, lane: row, ..bar });
    }

    /// Returns an open-ended bar that starts at `event`.
    fn bar(&self, task: TaskId, node: NodeId, attempt: u32, event: &Event) -> Span {
        let class = task
            .0
            .checked_sub(self.first_task)
            .and_then(|index| self.classes.get(index as usize).copied());
        Span {
            node,
            task,
            stretch: TaskPhase::Run,
            class: class.unwrap_or_default(),
            attempt,
            start: event.at,
            end: None,
            outcome: Outcome::Running,
            lane: 0,
            started: event.seq,
        }
    }

    fn start(&mut self, task: TaskId, node: NodeId, attempt: u32, event: &Event) {
        if self.bars.len() == SPANS_MAX {
            self.evict_oldest();
        }
        assert!(event.site == Site::Worker(node), "a task starts on its own worker");
        let open_bars = std::mem::take(self.open_on(node));
        let is_occupied =
            |row: u16| open_bars.iter().any(|(_, index)| self.bars[*index].lane == row);
        let row = (0..u16::MAX).find(|row| !is_occupied(*row)).unwrap_or(u16::MAX);
        *self.open_on(node) = open_bars;
        let index = self.bars.len();
        self.open_on(node).push((task, index));
        let bar = self.bar(task, node, attempt, event);
        self.bars.push(Span { lane: row, ..bar });
    }

    fn end(&mut self, node: NodeId, task: TaskId, at: Time, outcome: Outcome) {
        let open_bars = self.open_on(node);
        if let Some(open) = open_bars.iter().rposition(|(open_task, _)| *open_task == task) {
            let (_, index) = open_bars.remove(open);
            self.close(index, at, outcome);
        }
    }

    fn close(&mut self, index: usize, at: Time, outcome: Outcome) {
        let bar = &mut self.bars[index];
        bar.end = Some(at);
        bar.outcome = outcome;
    }

    fn open_on(&mut self, node: NodeId) -> &mut Vec<(TaskId, usize)> {
        if self.open.len() <= node.index() {
            self.open.resize(node.index() + 1, Vec::new());
        }
        &mut self.open[node.index()]
    }

    /// Evicts the oldest quarter of the bars, except those of tasks that are still running.
    fn evict_oldest(&mut self) {
        let cut = SPANS_MAX / 4;
        let mut count = 0;
        self.bars.retain(|bar| {
            count += 1;
            count > cut || bar.end.is_none()
        });
        self.open.clear();
        self.io.clear();
        for index in 0..self.bars.len() {
            let Span { node, task, end, stretch: phase, .. } = self.bars[index];
            match (phase, end) {
                (TaskPhase::Run, None) => self.open_on(node).push((task, index)),
                (TaskPhase::Io, _) => self.io.push(index),
                _ => {}
            }
        }
    }
}
