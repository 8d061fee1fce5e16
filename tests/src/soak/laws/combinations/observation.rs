//! Runs a combination, and reconstructs its requests and tasks from the events.

use std::collections::{BTreeMap, BTreeSet};
use switchyard::clock::Time;
use switchyard::ids::{ClassId, NodeId, TaskId};
use switchyard::scenario::Scenario;
use switchyard::system::SystemHistory;
use switchyard::trace::{DecisionCandidate, Event, EventKind, ResilienceEvent, Sink, Site};
use switchyard::view::LayerView;
use switchyard::world::World;

/// A time at which requests are open and most faults are under way.
const MIDWAY: Time = Time(900_000);

/// The step limit. Exceeding it indicates an endless loop.
const STEPS_MAX: u64 = 200_000;

/// A finished run, with the observations that the laws check.
pub struct Run {
    pub(super) scenario: Scenario,
    /// The world at `MIDWAY`.
    pub(super) midway: World,
    pub(super) world: World,
    /// The metrics of each class at the end.
    pub(super) layers: Vec<LayerView>,
    pub(super) history: History,
    /// The history that the world itself has recorded.
    pub system: SystemHistory,
}

#[derive(Default)]
pub struct History {
    /// The requests, indexed by id.
    pub requests: Vec<Request>,
    pub tasks: BTreeMap<TaskId, Task>,
    /// The first event that cannot follow the earlier ones.
    pub impossible_event: Option<Event>,
    /// The nodes that are crashed or paused.
    stopped_nodes: BTreeSet<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Request {
    pub start: Time,
    pub class: ClassId,
    pub end: Option<Time>,
    pub is_answered: bool,
    /// The times of the retries and hedged copies.
    pub retries: Vec<Time>,
}

/// The life of a task. Times are in seconds.
#[derive(Debug)]
pub struct Task {
    pub class: ClassId,
    pub work: f64,
    pub arrival: f64,
    /// The number of times that a replica sent the task as a call.
    pub sends: u32,
    /// Whether the task was taken off a replica, or lost with it.
    pub was_interrupted: bool,
    /// The node on which the task started last.
    node: Option<NodeId>,
    pub start: Option<f64>,
    /// The time at which the task finished on its replica.
    pub finish: Option<f64>,
    /// The time at which the task was completed or rejected.
    pub end: Option<f64>,
}

impl Run {
    /// Runs `scenario` to its end.
    pub fn new(scenario: &Scenario) -> Self {
        let mut world = World::new(scenario).expect("the scenario was checked");
        world.record_system();
        let mut history = History::default();
        assert!(world.run_with_step_limit(MIDWAY, STEPS_MAX, &mut history), "the run does not end");
        let midway = world.clone();
        assert!(
            world.run_with_step_limit(Time::NEVER, STEPS_MAX, &mut history),
            "the run does not end"
        );
        let system = world.system_history().expect("the system is recorded");
        Self { scenario: scenario.clone(), midway, layers: world.layers(), world, history, system }
    }

    /// Checks that both runs have the same requests, with the same times and results.
    pub fn check_same_outcomes(&self, other: &Self) -> Result<(), String> {
        let [first, second] = [self, other].map(|run| {
            let mut requests = run.history.requests.clone();
            requests.sort();
            requests
        });
        match (0..=first.len()).find(|index| first.get(*index) != second.get(*index)) {
            Some(index) => Err(format!("{:?} becomes {:?}", first.get(index), second.get(index))),
            None => Ok(()),
        }
    }
}

impl History {
    /// Records `event`, and returns whether it can follow the earlier events.
    fn record(&mut self, event: &Event) -> bool {
        let at = event.at.as_secs_f64();
        let is_stopped =
            matches!(event.site, Site::Worker(node) if self.stopped_nodes.contains(&node));

        match event.kind {
            EventKind::TaskArrived { task: id, class, work, .. } => {
                let work = work.as_secs_f64();
                let task = Task {
                    class,
                    work,
                    arrival: at,
                    sends: 0,
                    was_interrupted: false,
                    node: None,
                    start: None,
                    finish: None,
                    end: None,
                };
                self.tasks.insert(id, task).is_none()
            }
            EventKind::TaskSubmitted { .. } => !is_stopped,
            EventKind::TaskAssigned { task, .. } if matches!(event.site, Site::Worker(_)) => {
                self.task(task).sends += 1;
                self.task(task).end.is_none()
            }
            EventKind::TaskRequeued { task, .. } => {
                self.task(task).was_interrupted = true;
                self.task(task).end.is_none()
            }
            EventKind::TaskStarted { task, node, .. } => {
                self.task(task).node = Some(node);
                self.task(task).start.get_or_insert(at);
                !is_stopped
            }
            EventKind::TaskFinished { task, .. } => {
                self.task(task).finish = Some(at);
                !is_stopped && self.task(task).start.is_some()
            }
            EventKind::TaskCompleted { task, .. } | EventKind::TaskRejected { task, .. } => {
                self.task(task).end.replace(at).is_none()
            }
            EventKind::NodeCrashed { node, .. } => {
                // A new leader may repeat the order for such a task without requeueing it.
                for task in self.tasks.values_mut() {
                    task.was_interrupted |= task.node == Some(node) && task.finish.is_none();
                }
                self.stopped_nodes.insert(node);
                true
            }
            EventKind::NodePaused { node } => {
                self.stopped_nodes.insert(node);
                true
            }
            EventKind::NodeRestarted { node } | EventKind::NodeResumed { node } => {
                self.stopped_nodes.remove(&node);
                true
            }
            EventKind::Resilience(ref incident) => self.record_request(event, incident),
            _ => true,
        }
    }

    fn record_request(&mut self, event: &Event, incident: &ResilienceEvent) -> bool {
        match (incident, event.site) {
            (ResilienceEvent::RequestStarted { request, .. }, Site::Client(class)) => {
                self.requests.push(Request {
                    start: event.at,
                    class,
                    end: None,
                    is_answered: false,
                    retries: Vec::new(),
                });
                request.index() + 1 == self.requests.len()
            }
            (ResilienceEvent::RequestAnswered { request, task, .. }, _) => {
                let request = &mut self.requests[request.index()];
                request.is_answered = true;
                request.end.replace(event.at).is_none() && self.task(*task).finish.is_some()
            }
            (ResilienceEvent::RequestRetried { request, .. }, _) => {
                let request = &mut self.requests[request.index()];
                request.retries.push(event.at);
                request.end.is_none()
            }
            (ResilienceEvent::RequestFailed { request, .. }, _) => {
                self.requests[request.index()].end.replace(event.at).is_none()
            }
            _ => true,
        }
    }

    fn task(&mut self, id: TaskId) -> &mut Task {
        self.tasks.get_mut(&id).expect("the first event of a task is its arrival")
    }
}

impl Sink for History {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        if !self.record(&event) {
            self.impossible_event.get_or_insert(event);
        }
    }
}
