//! Gantt chart data as CSV: a row for each interval in which a task ran on a node. Times in
//! seconds.

use super::{io_error, seconds_cell, text_cell};
use std::collections::BTreeMap;
use std::io::{self, Write};
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_world::world::World;

const HEADER: [&str; 7] = ["node", "task", "class", "attempt", "start", "end", "outcome"];

/// An event sink that collects the bars of a Gantt chart.
#[derive(Default)]
pub struct Bars {
    bars: Vec<Bar>,
    /// The indices in `bars` of the bars that have not ended.
    open: BTreeMap<(NodeId, TaskId), usize>,
    /// The class of each task, indexed by task ID.
    classes: Vec<ClassId>,
    task_names: Vec<String>,
}

struct Bar {
    node: NodeId,
    task: TaskId,
    attempt: u32,
    start: Time,
    end: Option<Time>,
    outcome: &'static str,
}

impl Bars {
    /// Stores the names of the tasks that arrived since the last call, because `world` discards
    /// tasks that finished long ago.
    pub fn record_task_names(&mut self, world: &World) {
        for task in self.task_names.len()..self.classes.len() {
            self.task_names.push(world.task_name(TaskId(task as u32)));
        }
    }

    /// Writes the bars in order of their start. The `end` cell is empty for a task that is still
    /// running.
    ///
    /// # Errors
    /// Returns an error if writing to `out` fails.
    pub fn write(&self, world: &World, out: impl Write) -> io::Result<()> {
        let mut csv = csv::Writer::from_writer(out);
        csv.write_record(HEADER).map_err(io_error)?;
        for bar in &self.bars {
            let class = self.classes.get(bar.task.index()).copied().unwrap_or_default();
            let name = self.task_names.get(bar.task.index()).cloned();
            csv.write_record([
                &*text_cell(&world.node_name(bar.node)),
                &text_cell(&name.unwrap_or_else(|| bar.task.to_string())),
                &text_cell(&world.class_name(class)),
                &bar.attempt.to_string(),
                &seconds_cell(Some(bar.start)),
                &seconds_cell(bar.end),
                bar.outcome,
            ])
            .map_err(io_error)?;
        }
        csv.flush()
    }

    fn end(&mut self, node: NodeId, task: TaskId, at: Time, outcome: &'static str) {
        if let Some(index) = self.open.remove(&(node, task)) {
            self.bars[index].end = Some(at);
            self.bars[index].outcome = outcome;
        }
    }
}

impl Sink for Bars {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        let at = event.at;
        match event.kind {
            EventKind::TaskArrived { class, .. } => self.classes.push(class),
            EventKind::TaskStarted { task, node, attempt, .. } => {
                self.open.insert((node, task), self.bars.len());
                self.bars.push(Bar {
                    node,
                    task,
                    attempt,
                    start: at,
                    end: None,
                    outcome: "running",
                });
            }
            EventKind::TaskPreempted { task, node, .. } => self.end(node, task, at, "preempted"),
            EventKind::TaskBlocked { task, node, .. } => self.end(node, task, at, "blocked"),
            EventKind::TaskFinished { task, node, .. } => self.end(node, task, at, "finished"),
            EventKind::NodeCrashed { node, .. } | EventKind::NodeRemoved { node } => {
                let open_on_node = self.open.range((node, TaskId(0))..=(node, TaskId(u32::MAX)));
                for task in open_on_node.map(|(&(_, task), _)| task).collect::<Vec<_>>() {
                    self.end(node, task, at, "lost");
                }
            }
            _ => {}
        }
    }
}
