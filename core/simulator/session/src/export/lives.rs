//! Task lifecycles, from arrival to end, built from the events. Only those not yet consumed are in
//! memory.

use super::busy_time::BusyTime;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, TaskId};
use switchyard_base::policy::Family;
use switchyard_policies::balance::Balance;
use switchyard_policies::place::Place;
use switchyard_policies::queue::Queue;
use switchyard_trace::trace::{
    DecisionCandidate, DecisionReason, Event, EventKind, RequeueReason, Rule,
};
use switchyard_world::world::World;

/// The lifecycle of one task.
pub struct TaskLifecycle {
    /// The task's ID.
    pub task: TaskId,
    /// The task's name.
    pub name: String,
    /// The task's class, which is the kind of workload that it belongs to.
    pub class: ClassId,
    /// The task's priority.
    pub priority: i32,
    /// The arrival time.
    pub arrival: Time,
    /// The amount of work that the task needs.
    pub work: Duration,
    /// The time at which the task first ran.
    pub first_run: Option<Time>,
    /// The time spent running or doing I/O, including lost attempts.
    pub ran: Duration,
    /// The time at which the task was completed or rejected.
    pub end: Option<Time>,
    /// The outcome: `completed`, `rejected` or `open`.
    pub outcome: &'static str,
    /// Whether the task was completed after its deadline.
    pub late: bool,
    /// The latest attempt.
    pub last: Option<Attempt>,
    /// The attempts before `last`, oldest first.
    pub earlier: Vec<Attempt>,
    /// The node and number of each running attempt. A task can run on two nodes if one of them was
    /// declared dead.
    running: Vec<(NodeId, u32)>,
    /// The accumulator from which `ran` is read.
    busy: BusyTime,
}

/// One assignment of a task to a node.
pub struct Attempt {
    /// The attempt's number among the task's attempts.
    pub number: u32,
    /// The node that the task was assigned to.
    pub node: NodeId,
    /// The time of the assignment.
    pub assigned: Time,
    /// The rule that chose the assignment.
    pub reason: DecisionReason,
    /// The score of the chosen candidate.
    pub score: Option<i64>,
    /// The time at which the attempt started running. An attempt ends when it is requeued, so a
    /// later start on a node that has not learnt of that does not count.
    pub started: Option<Time>,
    /// The time and reason of the task's return to the dispatcher.
    pub requeued: Option<(Time, &'static str)>,
}

/// A collector of task lifecycles, which holds each until the caller takes it.
#[derive(Default)]
pub struct LifecycleTracker {
    /// The lifecycles of unfinished tasks.
    open: BTreeMap<TaskId, Box<TaskLifecycle>>,
    ended: Vec<TaskLifecycle>,
    /// The task ID below which names have already been looked up.
    named_below: TaskId,
}

impl LifecycleTracker {
    /// Updates the lifecycles with `event`. If it is a decision, `candidates` are the options that
    /// were compared.
    pub fn on_event(&mut self, event: &Event, candidates: &[DecisionCandidate]) {
        match event.kind {
            EventKind::TaskArrived { task, class, work, priority } => {
                let lifecycle = TaskLifecycle {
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
                self.open.insert(task, Box::new(lifecycle));
            }
            EventKind::NodeCrashed { node, .. } | EventKind::NodeRemoved { node } => {
                for lifecycle in self.open.values_mut() {
                    lifecycle.stop(|(running_on, _)| running_on == node, event.at);
                }
            }
            EventKind::TaskCompleted { task, late, .. } => {
                self.end(task, event.at, "completed", late)
            }
            EventKind::TaskRejected { task, .. } => self.end(task, event.at, "rejected", false),
            EventKind::TaskAssigned { task, .. }
            | EventKind::TaskStarted { task, .. }
            | EventKind::TaskPreempted { task, .. }
            | EventKind::TaskFinished { task, .. }
            | EventKind::TaskBlocked { task, .. }
            | EventKind::TaskUnblocked { task }
            | EventKind::TaskRequeued { task, .. } => {
                if let Some(lifecycle) = self.open.get_mut(&task) {
                    lifecycle.on_event(event, candidates);
                }
            }
            _ => {}
        }
    }

    /// Removes and returns the lifecycles that ended since the last call. Call this often, because
    /// `world` discards the names of tasks that finished long ago.
    pub fn take_ended(&mut self, world: &World) -> impl Iterator<Item = TaskLifecycle> {
        for (task, lifecycle) in self.open.range_mut(self.named_below..) {
            lifecycle.name = world.task_name(*task);
            self.named_below = TaskId(task.0.saturating_add(1));
        }
        for lifecycle in self.ended.iter_mut().filter(|lifecycle| lifecycle.name.is_empty()) {
            lifecycle.name = world.task_name(lifecycle.task);
        }
        self.ended.drain(..)
    }

    /// Removes and returns the lifecycles of unfinished tasks, at the end of the run.
    pub fn take_open(&mut self) -> impl Iterator<Item = TaskLifecycle> + use<> {
        std::mem::take(&mut self.open).into_values().map(|lifecycle| *lifecycle)
    }

    fn end(&mut self, task: TaskId, at: Time, outcome: &'static str, late: bool) {
        if let Some(lifecycle) = self.open.remove(&task) {
            self.ended.push(TaskLifecycle {
                end: Some(at),
                outcome,
                late,
                ran: lifecycle.busy.total_until(at),
                ..*lifecycle
            });
        }
    }
}

impl TaskLifecycle {
    fn on_event(&mut self, event: &Event, candidates: &[DecisionCandidate]) {
        let at = event.at;
        match event.kind {
            EventKind::TaskAssigned { node, attempt: number, why: reason, .. } => {
                let score = DecisionCandidate::chosen_score(candidates);
                let next = Attempt {
                    number,
                    node,
                    assigned: at,
                    reason,
                    score,
                    started: None,
                    requeued: None,
                };
                self.earlier.extend(self.last.replace(next));
            }
            EventKind::TaskStarted { node, attempt, .. } => {
                self.first_run.get_or_insert(at);
                self.running.push((node, attempt));
                self.busy.start(at);
                let mut attempts = self.last.iter_mut().chain(self.earlier.iter_mut().rev());
                if let Some(attempt) = attempts.find(|candidate| candidate.number == attempt)
                    && attempt.requeued.is_none()
                {
                    attempt.started.get_or_insert(at);
                }
            }
            EventKind::TaskPreempted { node, attempt, .. }
            | EventKind::TaskFinished { node, attempt, .. } => {
                self.stop(|run| run == (node, attempt), at);
            }
            EventKind::TaskBlocked { node, attempt, until, .. } => {
                self.stop(|run| run == (node, attempt), at);
                self.busy.block(at, until);
            }
            EventKind::TaskUnblocked { .. } => self.ran = self.busy.total_until(at),
            EventKind::TaskRequeued { reason, .. } => {
                if let Some(last) = &mut self.last {
                    last.requeued.get_or_insert((at, requeue_reason(reason)));
                }
            }
            _ => {}
        }
    }

    fn stop(&mut self, should_stop: impl Fn((NodeId, u32)) -> bool, at: Time) {
        for _ in self.running.extract_if(.., |run| should_stop(*run)) {
            self.busy.stop(at);
            self.ran = self.busy.total_until(at);
        }
    }
}

impl Attempt {
    /// Returns the key of the policy that made the assignment, or the name of a built-in rule such
    /// as `kube`.
    pub fn rule_key(&self) -> &'static str {
        // A family is the table of all policies of one kind.
        fn key<F: Family>(index: u8) -> &'static str {
            F::table().get(usize::from(index)).map_or(F::NAME, |entry| entry.key)
        }
        match self.reason.rule {
            Rule::Queue(index) => key::<Queue>(index),
            Rule::Balance(index) => key::<Balance>(index),
            Rule::Place(index) => key::<Place>(index),
            Rule::Slice => "slice",
            // The worker followed a command of the control plane.
            Rule::Order => "order",
            // An earlier leader decided.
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

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_scenario::Scenario;
    use switchyard_trace::trace::Sink;

    struct TrackingSink(LifecycleTracker);

    impl Sink for TrackingSink {
        fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
            self.0.on_event(&event, candidates);
        }
    }

    #[test]
    fn an_attempt_does_not_start_after_it_was_requeued() {
        // The isolated worker reaches the second task long after it was declared dead.
        let text = "{version: 1, until: 60s, nodes: [{name: w1}],
            workload: [{tasks: [{work: 10s}, {work: 1s}]}],
            policies: {binding: early, detect: {heartbeat: 500ms, timeout: 2s}},
            script: [{at: 1s, isolate: w1}, {at: 20s, heal: all}]}";
        let mut world = World::new(&Scenario::parse(text).unwrap()).unwrap();
        let mut sink = TrackingSink(LifecycleTracker::default());
        world.run(Time::NEVER, &mut sink);

        let second = sink.0.take_ended(&world).find(|life| life.task == TaskId(1)).unwrap();
        let attempt = second.earlier.first().or(second.last.as_ref()).unwrap();
        assert!(attempt.requeued.unwrap().0 < second.first_run.unwrap());
        assert!(second.first_run < Some(Time(20_000_000)));
        assert_eq!(attempt.started, None);
    }
}
