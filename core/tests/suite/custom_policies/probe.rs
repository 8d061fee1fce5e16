//! A test policy that implements the trait of every policy family (queue, balancer and so on), so
//! that its `target` parameter shows in the trace.

use super::PARAMS;
use switchyard::admit::{Admitter, Arrival};
use switchyard::balance::{Balancer, Context, NodeState, Request};
use switchyard::clock::{Duration, Time};
use switchyard::failure::Failure;
use switchyard::guard::{Call, Gate, Permit};
use switchyard::ids::{NodeId, TaskId};
use switchyard::place::{Placement, Placer};
use switchyard::policy::Values;
use switchyard::predict::{Predictor, TaskFeatures};
use switchyard::queue::{EnqueueReason, Item, QueueDiscipline};
use switchyard_api::detect::{self, Membership, Monitor};
use switchyard_api::heal::{self, Healer, Remedy, Signal};

/// The time from which detectors and healing rules wait for `target` seconds.
pub const COUNTDOWN_START: Time = Time(30_000_000);

#[derive(Clone, Default)]
pub struct Probe {
    /// The only parameter: a priority, node index, count or delay, depending on the trait.
    target: u64,
    /// The number of decisions so far, which a rewind must restore.
    decisions: u64,
    waiting: Vec<Item>,
    /// The task last passed to `set_next_item`.
    next_task: Option<TaskId>,
}

impl Probe {
    pub fn boxed(values: &Values) -> Box<Self> {
        Box::new(Self { target: values.by_key(PARAMS).count("target").into(), ..Self::default() })
    }

    fn distance(&self, priority: i32) -> u64 {
        self.target.abs_diff(priority as u64)
    }

    fn due(&self) -> Time {
        COUNTDOWN_START + Duration::from_secs(self.target)
    }

    /// Counts an attempt, and returns whether it is among the first `target` ones.
    fn take_quota(&mut self) -> bool {
        self.decisions += 1;
        self.decisions <= self.target
    }
}

/// Starts the task whose priority is `target` first.
impl QueueDiscipline for Probe {
    fn key(&self, _: Time, item: &Item) -> i64 {
        self.distance(item.priority) as i64
    }

    fn enqueue(&mut self, now: Time, item: Item, _: EnqueueReason) {
        let key = self.key(now, &item);
        let index = self.waiting.partition_point(|other| self.key(now, other) > key);
        self.waiting.insert(index, item);
    }

    fn peek(&mut self, _: Time) -> Option<&Item> {
        self.waiting.last()
    }

    fn dequeue(&mut self, _: Time) -> Option<Item> {
        self.waiting.pop()
    }

    fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.waiting.extract_if(.., |item| item.task == task).next()
    }

    fn len(&self) -> usize {
        self.waiting.len()
    }

    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        self.waiting.iter().any(predicate)
    }

    fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
        Box::new(self.clone())
    }
}

/// Sends every task to the node `target`.
impl Balancer for Probe {
    fn set_next_item(&mut self, item: &Item) {
        self.next_task = Some(item.task);
    }

    fn pick(&mut self, _: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        assert_eq!(self.next_task, Some(request.task));
        Some(nodes[self.target as usize].id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}

/// Lets every task wait for the node `target`.
impl Placer for Probe {
    fn set_next_item(&mut self, item: &Item) {
        self.next_task = Some(item.task);
    }

    fn place(
        &mut self,
        _: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        assert_eq!(self.next_task, Some(waiting[0].task));
        let node = &nodes[self.target as usize];
        node.can_take(&waiting[0]).then_some(Placement { task: 0, node: node.id })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(self.clone())
    }
}

/// Predicts the least work for the task whose priority is `target`.
impl Predictor for Probe {
    fn predict(&self, task: &TaskFeatures) -> Option<Duration> {
        Some(Duration::from_secs(1 + self.distance(task.priority)))
    }

    fn boxed_clone(&self) -> Box<dyn Predictor> {
        Box::new(self.clone())
    }
}

/// Lets a client send only its first `target` calls.
impl Gate for Probe {
    fn permit(&mut self, _: &Call) -> Permit {
        if self.take_quota() { Permit::Send } else { Permit::Refuse(Failure::BudgetSpent) }
    }
}

impl Admitter for Probe {
    fn admit(&mut self, _: &Arrival) -> Result<f64, Failure> {
        if self.take_quota() { Ok(0.0) } else { Err(Failure::Shed) }
    }
}

/// Suspects the node `target` seconds after `COUNTDOWN_START`, regardless of heartbeats.
impl Monitor for Probe {
    fn on_heartbeat(&mut self, _: Time, _: Time) -> bool {
        true
    }

    fn deadline(&self) -> f64 {
        self.due().0 as f64
    }

    fn suspicion(&self, now: Time) -> f64 {
        now.0 as f64 / self.deadline()
    }
}

impl Membership for Probe {
    fn on_period(&mut self, _: &mut detect::Context) {}

    fn on_message(&mut self, _: &mut detect::Context, _: usize, _: &detect::Message) {}

    fn suspicion(&self, _: usize, now: Time) -> f64 {
        Monitor::suspicion(self, now)
    }
}

/// Restarts the first node once.
impl Healer for Probe {
    fn on(&mut self, cx: &mut heal::Context, signal: Signal) {
        if signal == Signal::Due {
            self.decisions += 1;
            cx.remedies.push(Remedy::Restart { node: NodeId(0), after: Duration::ZERO });
        }
    }

    /// Returns when the healing rule next needs `Signal::Due`.
    fn next(&self) -> Option<Time> {
        (self.decisions == 0).then(|| self.due())
    }
}
