//! Reconstructs a run from its events, for comparison with the metrics that it reports.

use super::setup::Setup;
use switchyard::clock::Time;
use switchyard::export::tasks::Table;
use switchyard::ids::NodeId;
use switchyard::trace::{DecisionCandidate, Event, EventKind, ResilienceEvent, Sink};
use switchyard::view::View;
use switchyard::world::World;

pub struct RunRecord {
    /// The description from which the run's scenario was built.
    pub setup: Setup,
    pub world: World,
    pub view: View,
    pub events: Events,
}

/// The data collected from a run's events. Times are in seconds.
#[derive(Default)]
pub struct Events {
    /// The tasks, indexed by id.
    pub tasks: Vec<Task>,
    /// The finished execution intervals, ordered by end time.
    pub runs: Vec<ExecutionInterval>,
    running: Vec<ExecutionInterval>,
    pub requests_started: u64,
    pub requests_answered: u64,
    pub requests_failed: u64,
    /// The per-task table that the simulator exports.
    pub task_table: Table,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Task {
    /// Whether the task belongs to the first task class, `main`.
    pub is_main: bool,
    pub arrival: f64,
    pub work: f64,
    pub first_run: Option<f64>,
    pub end: Option<f64>,
    /// The node on which the task completed.
    pub node: Option<NodeId>,
}

/// An interval in which a task ran, with the work that it did.
pub struct ExecutionInterval {
    /// The task's index and the attempt's number.
    attempt: (usize, u32),
    pub node: NodeId,
    pub start: f64,
    pub end: f64,
    pub work: f64,
}

impl Setup {
    pub fn run(&self) -> RunRecord {
        let mut world = crate::soak::build_world(&self.scenario());
        let mut events = Events::default();
        assert!(
            world.run_with_step_limit(Time::NEVER, 5_000_000, &mut events),
            "the run does not end"
        );
        RunRecord { setup: self.clone(), view: world.view(), world, events }
    }
}

impl Events {
    fn stop(&mut self, attempt: (usize, u32), end: f64, remaining_work: f64) {
        let stopped = self.running.extract_if(.., |run| run.attempt == attempt).last();
        self.runs.extend(stopped.map(|run| ExecutionInterval {
            end,
            work: run.work - remaining_work,
            ..run
        }));
    }
}

impl Sink for Events {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        let at = event.at.as_secs_f64();
        match event.kind {
            EventKind::TaskArrived { class, work, .. } => {
                self.tasks.push(Task {
                    is_main: class.0 == 0,
                    arrival: at,
                    work: work.as_secs_f64(),
                    ..Task::default()
                });
            }
            EventKind::TaskStarted { task, node, attempt, remaining, .. } => {
                self.tasks[task.index()].first_run.get_or_insert(at);
                self.running.push(ExecutionInterval {
                    attempt: (task.index(), attempt),
                    node,
                    start: at,
                    end: at,
                    work: remaining.as_secs_f64(),
                });
            }
            EventKind::TaskPreempted { task, attempt, remaining, .. }
            | EventKind::TaskBlocked { task, attempt, remaining, .. } => {
                self.stop((task.index(), attempt), at, remaining.as_secs_f64());
            }
            EventKind::TaskFinished { task, attempt, .. } => {
                self.stop((task.index(), attempt), at, 0.0)
            }
            EventKind::TaskCompleted { task, node, .. } => {
                self.tasks[task.index()].end = Some(at);
                self.tasks[task.index()].node = Some(node);
            }
            EventKind::TaskRejected { task, .. } => self.tasks[task.index()].end = Some(at),
            EventKind::Resilience(ref incident) => match **incident {
                ResilienceEvent::RequestStarted { .. } => self.requests_started += 1,
                ResilienceEvent::RequestAnswered { .. } => self.requests_answered += 1,
                ResilienceEvent::RequestFailed { .. } => self.requests_failed += 1,
                _ => {}
            },
            _ => {}
        }

        self.task_table.emit(event, candidates);
    }
}
