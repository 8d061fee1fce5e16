//! Schedules, and the runs of the simulator that they come from.

use crate::start::create_world;
use switchyard_base::clock::{MICROS_PER_SECOND, Time};
use switchyard_base::ids::TaskId;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};

/// A period in which a task runs without a break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The index of the task, which is that of its letter in the alphabet.
    pub task: usize,
    /// The index of the worker.
    pub worker: usize,
    /// The second at which the period begins.
    pub start: u32,
    /// The second at which it ends.
    pub end: u32,
}

/// The bars of a run, or of the part of it that has been decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// The bars, in the order of their starts.
    pub bars: Vec<Bar>,
}

impl Schedule {
    /// Runs `scenario`. Tasks whose names begin with the same letter count as parts of one task.
    pub(super) fn of_run(scenario: Scenario) -> Self {
        let mut world = create_world(&scenario).expect("a level's runs are valid");
        let mut recorder = Recorder::default();
        world.run(Time::NEVER, &mut recorder);

        let mut bars = Vec::<Bar>::new();
        for (id, bar) in recorder.0 {
            let name = world.task_detail(id).expect("a short run keeps its tasks").task.name;
            let bar = Bar { task: usize::from(name.as_bytes()[0] - b'A'), ..bar };
            match bars.last_mut() {
                Some(last) if last.task == bar.task && last.end == bar.start => last.end = bar.end,
                _ if bar.start < bar.end => bars.push(bar),
                _ => {}
            }
        }
        Self { bars }
    }

    /// Returns the bars of `task`.
    pub fn bars_of(&self, task: usize) -> impl DoubleEndedIterator<Item = &Bar> {
        self.bars.iter().filter(move |bar| bar.task == task)
    }

    /// Returns the second at which `task` first runs.
    pub fn start_of(&self, task: usize) -> Option<u32> {
        self.bars_of(task).next().map(|bar| bar.start)
    }

    /// Returns the second at which the last bar of `task` ends.
    pub fn end_of(&self, task: usize) -> Option<u32> {
        self.bars_of(task).next_back().map(|bar| bar.end)
    }

    /// Returns the seconds of work that the bars of `task` cover.
    pub fn work_done(&self, task: usize) -> u32 {
        self.bars_of(task).map(|bar| bar.end - bar.start).sum()
    }

    /// Returns the second at which the last bar ends.
    pub fn end(&self) -> u32 {
        self.bars.iter().map(|bar| bar.end).max().unwrap_or(0)
    }
}

/// Returns the whole seconds in a number of `micros`.
pub(super) fn seconds(micros: u64) -> u32 {
    (micros / MICROS_PER_SECOND) as u32
}

/// A sink that collects the periods in which each task runs.
#[derive(Default)]
struct Recorder(Vec<(TaskId, Bar)>);

impl Sink for Recorder {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        let now = seconds(event.at.0);
        match event.kind {
            EventKind::TaskStarted { task, node, .. } => {
                self.0.push((task, Bar { task: 0, worker: node.index(), start: now, end: now }));
            }
            EventKind::TaskPreempted { task, .. } | EventKind::TaskFinished { task, .. } => {
                if let Some((_, bar)) = self.0.iter_mut().rfind(|(id, _)| *id == task) {
                    bar.end = now;
                }
            }
            _ => {}
        }
    }
}
