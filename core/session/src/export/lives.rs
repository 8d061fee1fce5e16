//! Task lifecycles, from arrival to end, built from the events. Only those not yet consumed are in memory.

use super::busy_time::BusyTime;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_base::policy::Family;
use switchyard_policies::balance::Balance;
use switchyard_policies::place::Place;
use switchyard_policies::queue::Queue;
use switchyard_trace::trace::{Candidate, DecisionReason, Event, EventKind, RequeueReason, Rule};
use switchyard_world::world::World;

/// What became of a task.
pub struct Life {
    /// Its number.
    pub task: TaskId,
    /// Its name.
    pub name: String,
    /// Its class.
    pub class: ClassId,
    /// Its priority.
    pub priority: i32,
    /// When it arrived.
    pub arrival: Time,
    /// How much work it is.
    pub work: Duration,
    /// When it first ran.
    pub first_run: Option<Time>,
    /// How long it ran or did I/O, lost attempts included.
    pub ran: Duration,
    /// When it was completed or rejected.
    pub end: Option<Time>,
    /// `completed`, `rejected` or `open`.
    pub outcome: &'static str,
    /// True when it was completed after its deadline.
    pub late: bool,
    /// Its latest attempt.
    pub last: Option<Attempt>,
    /// Those before that one, in order.
    pub earlier: Vec<Attempt>,
    /// Where it runs, as which attempt: on two nodes if one of them was declared dead.
    running: Vec<(NodeId, u32)>,
    busy: BusyTime,
}

/// One time that a task was given to a node.
pub struct Attempt {
    /// Its number among those of the task.
    pub number: u32,
    /// The node.
    pub node: NodeId,
    /// When the task was given to it.
    pub assigned: Time,
    /// The rule that decided.
    pub why: DecisionReason,
    /// The number by which the chosen candidate was compared.
    pub score: Option<i64>,
    /// When it began to run.
    pub started: Option<Time>,
    /// When and why the task went back to the dispatcher.
    pub requeued: Option<(Time, &'static str)>,
}

/// The tasks of a run that have not been taken.
#[derive(Default)]
pub struct Lives {
    open: BTreeMap<TaskId, Box<Life>>,
    ended: Vec<Life>,
    /// Tasks below this number have their names.
    named_below: TaskId,
}

impl Lives {
    /// Takes note of an event.
    pub fn follow(&mut self, event: &Event, candidates: &[Candidate]) {
        match event.kind {
            EventKind::TaskArrived { task, class, work, priority } => {
                let life = Life {
                    task,
                    name: String::new(),
                    class,
                    priority,
                    arrival: event.at,
                    work,
                    first_run: None,
                    ran: Duration::ZERO,
                    end: None,
                    outcome: "open",
                    late: false,
                    last: None,
                    earlier: Vec::new(),
                    running: Vec::new(),
                    busy: BusyTime::default(),
                };
                self.open.insert(task, Box::new(life));
            }
            EventKind::NodeCrashed { node, .. } | EventKind::NodeRemoved { node } => {
                self.open.values_mut().for_each(|life| life.stop(|run| run.0 == node, event.at));
            }
            EventKind::TaskCompleted { task, late, .. } => self.end(task, event.at, "completed", late),
            EventKind::TaskRejected { task, .. } => self.end(task, event.at, "rejected", false),
            EventKind::TaskAssigned { task, .. }
            | EventKind::TaskStarted { task, .. }
            | EventKind::TaskPreempted { task, .. }
            | EventKind::TaskFinished { task, .. }
            | EventKind::TaskBlocked { task, .. }
            | EventKind::TaskUnblocked { task }
            | EventKind::TaskRequeued { task, .. } => {
                if let Some(life) = self.open.get_mut(&task) {
                    life.follow(event, candidates);
                }
            }
            _ => {}
        }
    }

    /// Those that ended since the last call. It has to come often: the world forgets the names of tasks that are long done.
    pub fn take_ended(&mut self, world: &World) -> impl Iterator<Item = Life> {
        for (task, life) in self.open.range_mut(self.named_below..) {
            life.name = world.task_name(*task);
            self.named_below = TaskId(task.0.saturating_add(1));
        }
        for life in self.ended.iter_mut().filter(|life| life.name.is_empty()) {
            life.name = world.task_name(life.task);
        }
        self.ended.drain(..)
    }

    /// Those that the end of the run finds open.
    pub fn take_open(&mut self) -> impl Iterator<Item = Life> + use<> {
        std::mem::take(&mut self.open).into_values().map(|life| *life)
    }

    fn end(&mut self, task: TaskId, at: Time, outcome: &'static str, late: bool) {
        if let Some(life) = self.open.remove(&task) {
            self.ended.push(Life { end: Some(at), outcome, late, ran: life.busy.until(at), ..*life });
        }
    }
}

impl Life {
    fn follow(&mut self, event: &Event, candidates: &[Candidate]) {
        let at = event.at;
        match event.kind {
            EventKind::TaskAssigned { node, attempt: number, why, .. } => {
                let score = Candidate::chosen_score(candidates);
                let next = Attempt { number, node, assigned: at, why, score, started: None, requeued: None };
                self.earlier.extend(self.last.replace(next));
            }
            EventKind::TaskStarted { node, attempt, .. } => {
                self.first_run.get_or_insert(at);
                self.running.push((node, attempt));
                self.busy.start(at);
                let mut attempts = self.last.iter_mut().chain(self.earlier.iter_mut().rev());
                if let Some(attempt) = attempts.find(|it| it.number == attempt) {
                    attempt.started.get_or_insert(at);
                }
            }
            EventKind::TaskPreempted { node, attempt, .. } | EventKind::TaskFinished { node, attempt, .. } => {
                self.stop(|run| run == (node, attempt), at);
            }
            EventKind::TaskBlocked { node, attempt, until, .. } => {
                self.stop(|run| run == (node, attempt), at);
                self.busy.block(at, until);
            }
            EventKind::TaskUnblocked { .. } => self.ran = self.busy.until(at),
            EventKind::TaskRequeued { reason, .. } => {
                if let Some(last) = &mut self.last {
                    last.requeued.get_or_insert((at, requeue_reason(reason)));
                }
            }
            _ => {}
        }
    }

    fn stop(&mut self, which: impl Fn((NodeId, u32)) -> bool, at: Time) {
        for _ in self.running.extract_if(.., |run| which(*run)) {
            self.busy.stop(at);
            self.ran = self.busy.until(at);
        }
    }
}

impl Attempt {
    /// The key of the policy that decided.
    pub fn rule(&self) -> &'static str {
        fn key<F: Family>(place: u8) -> &'static str {
            F::TABLE.get(usize::from(place)).map_or(F::NAME, |entry| entry.key)
        }
        match self.why.rule {
            Rule::Queue(place) => key::<Queue>(place),
            Rule::Balance(place) => key::<Balance>(place),
            Rule::Place(place) => key::<Place>(place),
            Rule::Slice => "slice",
            Rule::Order => "order",
            Rule::Inherited => "inherited",
            Rule::Kube => "kube",
            Rule::Batch => "batch",
        }
    }
}

fn requeue_reason(reason: RequeueReason) -> &'static str {
    match reason {
        RequeueReason::NodeLost => "node_lost",
        RequeueReason::NodeRemoved => "node_removed",
        RequeueReason::NodeRestarted => "node_restarted",
        RequeueReason::Preempted => "preempted",
        RequeueReason::SliceOver => "slice_over",
        RequeueReason::Blocked => "blocked",
        RequeueReason::Dropped => "dropped",
    }
}
