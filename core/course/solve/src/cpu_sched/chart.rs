//! The Gantt chart of a run, drawn from its events as they happen.
//!
//! A bar's start is derived from the work done, because a context switch delays the real start. In
//! a multi-level queue each bar belongs to one level. When a task starts, its level is decoded from
//! its queue sort key, which is its score among the decision's candidates. A priority boost moves
//! all tasks to the highest level.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::order::Sort as _;
use switchyard_policies::queue::level_of_key;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};

/// An interval during which a task runs.
#[derive(Clone, Copy)]
pub struct Bar {
    /// The task that runs.
    pub task: TaskId,
    /// The time at which the task starts or resumes.
    pub start: Time,
    /// The time at which the task stops.
    pub end: Time,
    /// The queue level. 0 is the highest, and is also used if there are no levels.
    pub level: i64,
}

/// A Gantt chart under construction.
pub struct Chart {
    /// Each task's remaining work when it last started, or zero while it is not running.
    remaining: Vec<Duration>,
    bars: Vec<Bar>,
    /// The task of each start, in order.
    pub(super) start_order: Vec<TaskId>,
    /// Each task's total time in I/O, and the end of its last I/O.
    pub(super) io_total_and_end: Vec<(Duration, Time)>,
    /// The time at which each task first entered a ready queue or began an I/O.
    pub(super) admitted: Vec<Time>,
    pub(super) kind: ChartKind,
    /// The level that each task runs on.
    level: Vec<i64>,
    /// The running tasks and their start times. Empty for `ChartKind::Plain`.
    running: Vec<(TaskId, Time)>,
}

/// The kind of scheduling that a chart shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChartKind {
    /// One task at a time on each processor.
    Plain,
    /// One task at a time on each processor, with queue levels.
    Levels,
    /// Processor sharing, where a task's start cannot be derived from its work done.
    Shared,
}

impl Chart {
    /// Creates an empty chart for a run whose task IDs are below `tasks`.
    pub fn new(tasks: usize) -> Self {
        Self {
            remaining: vec![Duration::ZERO; tasks],
            bars: Vec::new(),
            start_order: Vec::new(),
            io_total_and_end: vec![Default::default(); tasks],
            admitted: vec![Time::NEVER; tasks],
            kind: ChartKind::Plain,
            level: vec![0; tasks],
            running: Vec::new(),
        }
    }

    fn start(
        &mut self,
        task: TaskId,
        at: Time,
        remaining: Duration,
        candidates: &[DecisionCandidate],
    ) {
        self.remaining[task.index()] = remaining;
        self.start_order.push(task);
        if self.kind == ChartKind::Levels {
            self.level[task.index()] =
                DecisionCandidate::chosen_score(candidates).map_or(0, level_of_key);
        }
        if self.kind != ChartKind::Plain {
            self.running.push((task, at));
        }
    }

    fn stop(&mut self, task: TaskId, end: Time, remaining: Duration) {
        // A task that is preempted during the switch to it has not started.
        let done = std::mem::take(&mut self.remaining[task.index()]).saturating_sub(remaining);
        let position = self.running.iter().position(|(other, _)| *other == task);
        let since = position.map(|index| self.running.swap_remove(index).1);
        let start = match since {
            Some(since) if self.kind == ChartKind::Shared => since,
            _ => Time(end.0 - done.0),
        };
        if !done.is_zero() {
            self.bars.push(Bar { task, start, end, level: self.level[task.index()] });
        }
    }

    /// Moves all running tasks to the highest level at time `at`.
    fn boost(&mut self, at: Time) {
        for (task, since) in std::mem::take(&mut self.running) {
            let remaining = self.remaining[task.index()].saturating_sub(at.since(since));
            self.stop(task, at, remaining);
            self.remaining[task.index()] = remaining;
            self.level[task.index()] = 0;
            self.running.push((task, at));
        }
    }

    /// Takes task 0 out of the finished chart, renumbers the others, and moves them `lead` earlier.
    pub(super) fn remove_first_task(&mut self, lead: Duration) {
        self.bars.retain(|bar| bar.task.index() > 0);
        self.start_order.retain(|task| task.index() > 0);
        self.io_total_and_end.remove(0);
        self.admitted.remove(0);

        for task in self.bars.iter_mut().map(|bar| &mut bar.task).chain(&mut self.start_order) {
            task.0 -= 1;
        }

        let bar_times = self.bars.iter_mut().flat_map(|bar| [&mut bar.start, &mut bar.end]);
        let io_ends = self.io_total_and_end.iter_mut().map(|(_, end)| end);
        for time in bar_times.chain(io_ends).chain(&mut self.admitted) {
            time.0 = time.0.saturating_sub(lead.0);
        }
    }

    /// Returns the time at which the last bar ends.
    pub fn end(&self) -> Time {
        self.bars.iter().map(|bar| bar.end).max().unwrap_or(Time::ZERO)
    }

    /// Returns the bars in order of start time, merging adjacent bars of the same task and level.
    pub fn merged_bars(&self) -> Vec<Bar> {
        let mut bars = self.bars.clone();
        bars.order_by_key(|bar| (bar.start, bar.end, bar.task));
        let mut merged: Vec<Bar> = Vec::new();
        let mut last: Vec<Option<usize>> = vec![None; self.remaining.len()];
        for bar in bars {
            let previous = last[bar.task.index()].map(|index| &mut merged[index]);
            match previous
                .filter(|previous| previous.end == bar.start && previous.level == bar.level)
            {
                Some(previous) => previous.end = bar.end,
                None => {
                    last[bar.task.index()] = Some(merged.len());
                    merged.push(bar);
                }
            }
        }
        merged
    }
}

impl Sink for Chart {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        if let EventKind::TaskQueued { task, .. } | EventKind::TaskBlocked { task, .. } = event.kind
        {
            self.admitted[task.index()] = event.at.min(self.admitted[task.index()]);
        }
        match event.kind {
            EventKind::TaskStarted { task, remaining, .. } => {
                self.start(task, event.at, remaining, candidates)
            }
            EventKind::QueueBoosted => self.boost(event.at),
            EventKind::TaskPreempted { task, remaining, .. } => {
                self.stop(task, event.at, remaining)
            }
            EventKind::TaskBlocked { task, remaining, until, .. } => {
                let (io_total, _) = self.io_total_and_end[task.index()];
                self.io_total_and_end[task.index()] = (io_total + until.since(event.at), until);
                self.stop(task, event.at, remaining);
            }
            EventKind::TaskFinished { task, .. } => self.stop(task, event.at, Duration::ZERO),
            _ => {}
        }
    }
}
