//! Long-term scheduling: under `multiprogramming`, a recorded task waits in the job pool until
//! memory has room for it, and only then is dispatched.

use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::builtin_policy;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{ReplicaId, Seq, TaskId};
use switchyard_base::program;
use switchyard_policies::queue::{EnqueueReason, QueueDiscipline, QueuePolicy};
use switchyard_scenario::Multiprogramming;
use switchyard_trace::trace::AnySink;

/// The only control node of a run with a job pool.
const CONTROL: ReplicaId = ReplicaId(0);

/// The tasks in memory, and those that wait to enter it.
#[derive(Clone)]
pub(in crate::world) struct JobPool {
    waiting: Box<dyn QueueDiscipline>,
    /// Invariant: `in_memory.len() <= limit`.
    in_memory: Vec<TaskId>,
    limit: usize,
    admission_timer: TimerId,
}

impl JobPool {
    /// Creates an empty pool for a run whose queue discipline is `queue`.
    pub fn new(settings: Multiprogramming, queue: &QueuePolicy) -> Self {
        program::never_in_small("job pools");
        let orders = [
            builtin_policy!(QueuePolicy, "fcfs"),
            builtin_policy!(QueuePolicy, "sjf"),
            builtin_policy!(QueuePolicy, "hrrn"),
            builtin_policy!(QueuePolicy, "priority"),
        ];
        // `queue` goes first, because both schedulers must agree on which priority is higher.
        let mut candidates = std::iter::once(queue).chain(&orders);
        let order = candidates.find(|order| order.key() == settings.admission.key());
        let waiting = order.expect("each order is a queue discipline").build();

        Self {
            waiting,
            in_memory: Vec::new(),
            limit: settings.limit as usize,
            admission_timer: TimerId::NONE,
        }
    }

    /// Returns whether `task` cannot enter memory before another task ends.
    pub fn keeps_out(&self, task: TaskId) -> bool {
        self.is_full() && !self.in_memory.contains(&task)
    }

    /// Forgets a task that has ended, and offers its memory to the others.
    #[cold]
    pub fn release(&mut self, task: TaskId, timeline: &mut Timeline) {
        match self.in_memory.iter().position(|other| *other == task) {
            Some(index) => _ = self.in_memory.swap_remove(index),
            None => _ = self.waiting.remove(task),
        }
        self.request_admission(timeline);
    }

    fn is_full(&self) -> bool {
        self.in_memory.len() == self.limit
    }

    /// Moves the admission behind the pending arrivals of this instant, so that they all compete.
    /// The timer ranks as an arrival, so a limit that is never reached changes no tie with the end
    /// of a slice or an I/O.
    fn request_admission(&mut self, timeline: &mut Timeline) {
        timeline.event_queue.cancel(self.admission_timer);
        self.admission_timer =
            timeline.event_queue.set_timer(timeline.now, EventRank::Arrival, Timer::AdmitFromPool);
    }

    #[cold]
    fn add(
        &mut self,
        task: TaskId,
        control_plane: &ControlPlane,
        tasks: &mut Tasks,
        timeline: &mut Timeline,
    ) {
        let now = timeline.now;
        control_plane.dispatcher(CONTROL).predict(task, tasks);
        let item = control_plane.nodes[CONTROL.index()].queue_item(task, tasks, now);
        if let Some(item) = item {
            self.waiting.enqueue(now, item, EnqueueReason::Arrived);
            self.request_admission(timeline);
        }
    }
}

impl World {
    /// Dispatches a task that waits for no other, through the job pool if the run has one.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn pool_or_dispatch(
        &mut self,
        control: ReplicaId,
        task: TaskId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some(pool) = &mut self.job_pool {
            pool.add(task, &self.control_plane, &mut self.tasks, &mut self.timeline);
        } else {
            self.dispatch_ready(control, task, cause, sink);
        }
    }

    /// Dispatches waiting tasks until memory is full.
    #[cold]
    #[inline(never)]
    pub(in crate::world) fn admit_from_pool(&mut self, sink: &mut AnySink<'_>) {
        while let Some(pool) = &mut self.job_pool
            && !pool.is_full()
            && let Some(item) = pool.waiting.dequeue(self.timeline.now)
        {
            pool.in_memory.push(item.task);
            self.dispatch_ready(CONTROL, item.task, None, sink);
        }
    }
}
