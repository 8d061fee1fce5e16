//! The Gantt chart of a run, drawn from its events as they happen.
//!
//! What a task did of its work tells when it really began: a worker that turns to another task first loses some time.
//! With levels, a bar is of one level: where tasks are on levels, what was compared for a start tells which, and a boost
//! puts all on the highest.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::TaskId;
use switchyard_base::order::Sort as _;
use switchyard_policies::queue::level_of;
use switchyard_trace::trace::{Candidate, Event, EventKind, Sink};

/// A stretch of running.
#[derive(Clone, Copy)]
pub(super) struct Bar {
    pub task: TaskId,
    pub start: Time,
    pub end: Time,
    /// 0 is the highest; 0 without levels.
    pub level: i64,
}

/// What is drawn so far.
pub(super) struct Chart {
    /// What was left of each task when it was put to run; zero while it does not run.
    remaining: Vec<Duration>,
    bars: Vec<Bar>,
    /// Which task was put to run, each time.
    pub start_order: Vec<TaskId>,
    /// Each task's time in I/O, and when its last one ends.
    pub io: Vec<(Duration, Time)>,
    pub kind: ChartKind,
    /// The level that each task runs on.
    level: Vec<i64>,
    /// Those that run, since when; not in a plain chart.
    running: Vec<(TaskId, Time)>,
}

/// What a chart is of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChartKind {
    /// One task at a time on each processor.
    Plain,
    /// The same, with levels.
    Levels,
    /// Tasks that share a processor: what they did of their work does not tell when they began.
    Shared,
}

impl Chart {
    pub fn new(tasks: usize) -> Self {
        Self {
            remaining: vec![Duration::ZERO; tasks],
            bars: Vec::new(),
            start_order: Vec::new(),
            io: vec![Default::default(); tasks],
            kind: ChartKind::Plain,
            level: vec![0; tasks],
            running: Vec::new(),
        }
    }

    fn start(&mut self, task: TaskId, at: Time, remaining: Duration, candidates: &[Candidate]) {
        self.remaining[task.index()] = remaining;
        self.start_order.push(task);
        if self.kind == ChartKind::Levels {
            self.level[task.index()] = Candidate::chosen_score(candidates).map_or(0, level_of);
        }
        if self.kind != ChartKind::Plain {
            self.running.push((task, at));
        }
    }

    fn stop(&mut self, task: TaskId, end: Time, remaining: Duration) {
        // A task that is preempted during the switch to it has not started.
        let done = std::mem::take(&mut self.remaining[task.index()]).saturating_sub(remaining);
        let known = self.running.iter().position(|(other, _)| *other == task);
        let since = known.map(|place| self.running.swap_remove(place).1);
        let start = since.filter(|_| self.kind == ChartKind::Shared).unwrap_or(Time(end.0 - done.0));
        if !done.is_zero() {
            self.bars.push(Bar { task, start, end, level: self.level[task.index()] });
        }
    }

    /// Whatever runs is on the highest level from now on.
    fn boost(&mut self, at: Time) {
        for (task, since) in std::mem::take(&mut self.running) {
            let left = self.remaining[task.index()].saturating_sub(at.since(since));
            self.stop(task, at, left);
            self.remaining[task.index()] = left;
            self.level[task.index()] = 0;
            self.running.push((task, at));
        }
    }

    /// Returns the time at which the last bar ends.
    pub fn end(&self) -> Time {
        self.bars.iter().map(|bar| bar.end).max().unwrap_or(Time::ZERO)
    }

    /// The bars in the order of their starts; those of one task on one level that follow each other without a gap are one.
    pub fn merged_bars(&self) -> Vec<Bar> {
        let mut bars = self.bars.clone();
        bars.order_by_key(|bar| (bar.start, bar.end, bar.task));
        let mut merged: Vec<Bar> = Vec::new();
        let mut last: Vec<Option<usize>> = vec![None; self.remaining.len()];
        for bar in bars {
            let before = last[bar.task.index()].map(|place| &mut merged[place]);
            match before.filter(|before| before.end == bar.start && before.level == bar.level) {
                Some(before) => before.end = bar.end,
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
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        match event.kind {
            EventKind::TaskStarted { task, remaining, .. } => self.start(task, event.at, remaining, candidates),
            EventKind::QueueBoosted => self.boost(event.at),
            EventKind::TaskPreempted { task, remaining, .. } => self.stop(task, event.at, remaining),
            EventKind::TaskBlocked { task, remaining, until, .. } => {
                self.io[task.index()] = (self.io[task.index()].0 + until.since(event.at), until);
                self.stop(task, event.at, remaining);
            }
            EventKind::TaskFinished { task, .. } => self.stop(task, event.at, Duration::ZERO),
            _ => {}
        }
    }
}
