//! Queue disciplines, which decide which waiting task runs next and whether it preempts a running
//! one.
//!
//! A discipline sees only [`Item`]s, times and, if it asks for one, a [`Cluster`], not the rest of
//! the simulation. Its order is defined by one number, [`QueueDiscipline::key`]: the smallest runs
//! first, and in most disciplines ties go to the earlier arrival, then to the lower ID. The same
//! number explains decisions and controls preemption. A waiting task preempts a running one only if
//! its key is strictly smaller, so a tie never causes a context switch. The lottery has no order;
//! its key reflects a task's tickets.
//!
//! `growth.rs` measures the cost of a decision with long queues; the reference manual has the
//! table.

mod cfs;
mod fcfs;
mod feedback;
mod hrrn;
mod levels;
mod lottery;
mod tickets;
pub(crate) mod mlfq;
pub(crate) mod task_heap;
mod task_deque;
mod task_index;
pub mod task_vec;
mod top_k;
// A priority queue for keys that change with time.
mod kinetic;
mod keyed_queue;
mod priority;
mod processor_sharing;
mod lifo;
mod round_robin;
mod sjf;
mod srtf;
mod stride;
mod virtual_clock;
mod edf;
mod rate_monotonic;
mod least_laxity;
mod wspt;
mod lpt;
mod backfill;
mod easy;
mod conservative;
mod tenants;
mod max_min;
mod drf;

#[cfg(all(test, not(target_arch = "wasm32")))]
mod growth;

#[cfg(test)]
mod machine_harness;
#[cfg(test)]
mod removal_tests;
#[cfg(test)]
mod worker_harness;

pub use levels::level_of_key;

use switchyard_base::candidate::{CandidateVerdict, DecisionCandidate, RECORDED_CANDIDATES_MAX};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, Resources, Speed, TaskId, TenantId};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::policy::{Entry, Extensible, Family, Policy};
use switchyard_base::rng::Rng;

/// A task as a queue sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    /// The task's ID.
    pub task: TaskId,
    /// The task's class.
    pub class: ClassId,
    /// Time of the task's arrival in the system, as opposed to this queue.
    pub arrival: Time,
    /// Time at which the task last entered this queue.
    pub queued: Time,
    /// The task's predicted total work, as time on a worker of speed 1.
    pub work: Duration,
    /// The predicted remaining work; zero for a task that has run longer than predicted.
    pub remaining: Duration,
    /// The work done so far (attained service). It is zero again when a task restarts.
    pub done: Duration,
    /// The true remaining work, which disciplines store but do not read.
    pub left: RemainingWork,
    /// The task's priority. A smaller number goes first.
    pub priority: i32,
    /// The task's deadline, or [`Time::NEVER`] if it has none.
    pub deadline: Time,
    /// The task's weight relative to other tasks; at least 1.
    pub weight: u32,
    /// The period of a periodic task, or [`Duration::LONGEST`] for other tasks.
    pub period: Duration,
    /// The tenant that owns the task.
    pub tenant: TenantId,
    /// The resources that the task needs while it runs.
    pub demand: Resources,
    /// The attempt number under which the task was dispatched. Disciplines pass it on unchanged.
    pub attempt: u32,
    /// The discipline's private state for this task. The discipline writes it, and the simulation
    /// preserves it while the task runs and passes it back with the task. It is 0 for a new arrival
    /// and after a change of discipline.
    pub mark: i64,
    /// The unused part of the task's time slice if it stopped early; otherwise zero.
    pub unspent: Duration,
}

/// The true remaining work of a task, which the simulation may read but a policy may not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RemainingWork(Duration);

impl RemainingWork {
    /// Creates the remaining work of an [`Item`].
    pub fn new(left: Duration) -> Self {
        Self(left)
    }

    /// Returns the work. Only the simulation may call this.
    #[doc(hidden)]
    pub fn get(self) -> Duration {
        self.0
    }
}

/// The reason why a task enters a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EnqueueReason {
    /// The task is new, or is restarting after its node was lost.
    Arrived,
    /// The task was running and was preempted.
    Preempted,
    /// The task was running and used up its time slice.
    Expired,
    /// The task's I/O has completed.
    Unblocked,
}

/// The part of a queue's past on which its order depends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueMemory {
    /// The order follows from the tasks alone.
    None,
    /// The order depends on the sequence in which the waiting tasks were enqueued.
    Sequence,
    /// The order depends on levels, turns, weights or a clock, which only the queue itself holds. A
    /// task that is enqueued as [`EnqueueReason::Preempted`] returns to its position.
    State,
}

/// A machine, as seen by a discipline that watches the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    /// The node's ID. Machines are listed in ID order.
    pub node: NodeId,
    /// Whether the machine is in service and believed to be up.
    pub up: bool,
    /// The machine's total resources.
    pub capacity: Resources,
    /// The machine's free resources.
    pub free: Resources,
    /// The machine's speed, in thousandths.
    pub speed: u32,
}

/// A task that holds resources on a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlacedTask {
    /// The task, with its remaining work as of `since`.
    pub item: Item,
    /// The machine.
    pub node: NodeId,
    /// The time from which the task works. It is in the future while the task fetches its input.
    pub since: Time,
}

/// The machines visible to a queue: all of them for the central queue, and one worker for that
/// worker's local queue.
#[derive(Clone, Copy, Debug)]
pub struct Cluster<'a> {
    /// The machines.
    pub machines: &'a [Machine],
    /// The tasks that run on the machines or are in transit to them.
    pub held: &'a [PlacedTask],
}

/// A queue of tasks with a scheduling order.
///
/// Unless the queue changes in between, `dequeue(now)` returns the task that `peek(now)` returned.
/// A queue that is not empty may return nothing if no task should run yet.
///
/// Eight methods are required. [`key`](Self::key) defines the order, which [`peek`](Self::peek) and
/// [`dequeue`](Self::dequeue) must follow. [`enqueue`](Self::enqueue), [`remove`](Self::remove),
/// [`len`](Self::len) and [`any`](Self::any) manage the waiting tasks, and
/// [`boxed_clone`](Self::boxed_clone) lets a run be rewound. The other methods add preemption, time
/// slices and reservations. [`Policy::custom`] makes a value for `policies.queue`:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use std::collections::BTreeMap;
/// use switchyard::queue::{EnqueueReason, Item, QueueDiscipline, QueuePolicy};
/// use switchyard::{clock::Time, ids::TaskId, policy::Entry};
///
/// #[derive(Clone, Default)]
/// struct HeaviestFirst(BTreeMap<(i64, Time, TaskId), Item>);
///
/// impl QueueDiscipline for HeaviestFirst {
///     fn key(&self, _: Time, item: &Item) -> i64 {
///         -i64::from(item.weight)
///     }
///     fn enqueue(&mut self, now: Time, item: Item, _: EnqueueReason) {
///         self.0.insert((self.key(now, &item), item.arrival, item.task), item);
///     }
///     fn peek(&mut self, _: Time) -> Option<&Item> {
///         self.0.values().next()
///     }
///     fn dequeue(&mut self, _: Time) -> Option<Item> {
///         self.0.pop_first().map(|(_, item)| item)
///     }
///     fn remove(&mut self, task: TaskId) -> Option<Item> {
///         let key = *self.0.keys().find(|(_, _, id)| *id == task)?;
///         self.0.remove(&key)
///     }
///     fn len(&self) -> usize {
///         self.0.len()
///     }
///     fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
///         self.0.values().any(predicate)
///     }
///     fn boxed_clone(&self) -> Box<dyn QueueDiscipline> {
///         Box::new(self.clone())
///     }
/// }
///
/// static HEAVIEST_FIRST: Entry<dyn QueueDiscipline> =
///     Entry::new("heaviest_first", &[], |_| Box::new(HeaviestFirst::default()));
/// let queue = QueuePolicy::custom(&HEAVIEST_FIRST);
/// ```
pub trait QueueDiscipline: Send {
    /// Adds `item` to the queue.
    fn enqueue(&mut self, now: Time, item: Item, reason: EnqueueReason);

    /// Returns the task that would run next.
    fn peek(&mut self, now: Time) -> Option<&Item>;

    /// Removes and returns the task that runs next.
    fn dequeue(&mut self, now: Time) -> Option<Item>;

    /// Removes and returns `task`, if it is waiting.
    fn remove(&mut self, task: TaskId) -> Option<Item>;

    /// Returns the number of waiting tasks.
    fn len(&self) -> usize;

    /// Returns whether any waiting task satisfies `predicate`. Tasks are visited in any order,
    /// stopping at the first match.
    fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool;

    /// Returns the sort key of `item`; the smallest runs first. A running task is passed as
    /// `dequeue` returned it, including its `mark`, except that `item.remaining` and `item.done`
    /// are as of `now` and `item.queued` is when it last started running.
    fn key(&self, now: Time, item: &Item) -> i64;

    /// Returns a boxed copy of the queue, including its waiting tasks.
    fn boxed_clone(&self) -> Box<dyn QueueDiscipline>;

    /// Returns whether no task is waiting.
    fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns `task`, if it is waiting. The default takes linear time; the built-in disciplines
    /// index a long queue when it is first searched.
    fn find(&mut self, task: TaskId) -> Option<Item> {
        let mut found = None;
        self.any(&mut |item| {
            found = (item.task == task).then_some(*item);
            found.is_some()
        });
        found
    }

    /// Calls `visit` on every waiting task, in the order of [`Self::any`].
    fn for_each(&self, visit: &mut dyn FnMut(&Item)) {
        self.any(&mut |item| {
            visit(item);
            false
        });
    }

    /// Returns the first `count` tasks, ordered by key, arrival and ID.
    fn first(&self, now: Time, count: usize) -> Vec<Item> {
        top_k::smallest_by_key(count, &|item| self.key(now, item), &|predicate| self.any(predicate))
    }

    /// Records the candidates of the decision for `head`: that task, then the first few others.
    // As a trait method, this is compiled with each discipline's own `any` and `key`.
    fn record_candidates(&self, now: Time, head: &Item, candidates: &mut Vec<DecisionCandidate>) {
        candidates.push(DecisionCandidate {
            verdict: CandidateVerdict::Chosen,
            ..DecisionCandidate::task(head.task, self.key(now, head))
        });
        if self.len() == 1 {
            return;
        }
        self.any(&mut |item| {
            if item.task != head.task && candidates.len() < RECORDED_CANDIDATES_MAX {
                candidates.push(DecisionCandidate::task(item.task, self.key(now, item)));
            }
            candidates.len() >= RECORDED_CANDIDATES_MAX
        });
    }

    /// Returns the part of the queue's past that a new leader needs in order to continue it.
    #[doc(hidden)]
    fn memory(&self) -> QueueMemory {
        QueueMemory::None
    }

    /// Announces that the next `enqueue` is of a task whose assignment a former leader has lost.
    #[doc(hidden)]
    fn expect_lost_assignment(&mut self) {}

    /// Sets the queue's random stream. It is called before the first `enqueue`.
    fn set_chance(&mut self, _rng: Rng) {}

    /// Sets the speed at which the queue's tasks run: that of its worker, or of the fastest worker
    /// if it serves several. It may be called at any time, and counts as a change of the queue.
    fn set_speed(&mut self, _speed: Speed) {}

    /// Returns whether a waiting task with a strictly smaller key preempts a running one.
    fn preemptive(&self) -> bool {
        false
    }

    /// Returns the time at which to take the key of a waiting task that is compared with the
    /// running ones.
    #[doc(hidden)]
    fn comparison_time(&self, now: Time) -> Time {
        now
    }

    /// Returns whether tasks gain rank by waiting, so that [`Self::next_overtaking`] must be
    /// called. Such a discipline has no boosts, and its running tasks have `item.queued == now`
    /// when they are compared for a preemption.
    #[doc(hidden)]
    fn ages(&self) -> bool {
        false
    }

    /// Returns the next time at which the head may become able to start through waiting alone.
    /// The caller asks after `peek(now)` has returned a task that cannot start.
    ///
    /// `key_to_beat` returns the key below which a task with the given demand can start. That is
    /// `i64::MAX` if it fits without a preemption, and `None` if no key is enough.
    #[doc(hidden)]
    fn next_overtaking(
        &self,
        _now: Time,
        _key_to_beat: &dyn Fn(&Resources) -> Option<i64>,
    ) -> Option<Time> {
        None
    }

    /// Returns whether the order depends on the machines and their running tasks.
    fn watches(&self) -> bool {
        false
    }

    /// Updates the queue's view of the cluster. If [`Self::watches`] is true, this is called before
    /// each `peek` that will be acted on, and counts as a change of the queue.
    fn watch(&mut self, _now: Time, _cluster: &Cluster) {}

    /// Lets the queue ask how long its tasks would fetch their input on each of `nodes`. If tasks
    /// depend on each other, this is called before each [`Self::watch`].
    #[doc(hidden)]
    fn learn_fetch_times(
        &mut self,
        _nodes: &[NodeId],
        _fetch: &dyn Fn(TaskId, NodeId) -> Duration,
    ) {
    }

    /// Returns the running tasks that must be preempted before the queue offers another task, as of
    /// the last [`Self::watch`].
    fn reclaimed(&self) -> &[PlacedTask] {
        &[]
    }

    /// Marks the queue as a worker's local queue, for which no tasks are reclaimed.
    fn set_local(&mut self) {}

    /// Returns the machine that the task from `peek` must run on, or `None` to leave that to the
    /// balancer.
    fn place(&self) -> Option<NodeId> {
        None
    }

    /// Returns the time slice for a task that starts running now, or `None` if it may run for as
    /// long as it needs.
    fn slice(&self, _item: &Item) -> Option<Duration> {
        None
    }

    /// Returns the next time slice for a task that continues after its slice because no other task
    /// is waiting.
    fn renew(&mut self, now: Time, item: &Item) -> Option<Duration> {
        let _ = now;
        self.slice(item)
    }

    /// Returns whether a task whose slice has ended is requeued even if the queue is empty.
    /// Otherwise it continues with a new slice.
    fn requeues_alone(&self) -> bool {
        false
    }

    /// Returns whether all tasks run at once and share the processors, so that none waits for one.
    fn shares(&self) -> bool {
        false
    }

    /// Updates the state stored in `item` when a running task blocks for I/O.
    fn block(&self, _item: &mut Item) {}

    /// Returns whether the discipline needs [`Self::set_burst_end`] and [`Self::set_busy_time`] to
    /// be called.
    fn tracks_bursts(&self) -> bool {
        false
    }

    /// Records the current CPU burst of a task that is about to be enqueued. The burst ends when
    /// the task has done `end` of its work; `None` means that it is the last burst.
    fn set_burst_end(&self, _item: &mut Item, _end: Option<Duration>) {}

    /// Records the time that a task which is about to be enqueued has spent running or in I/O. The
    /// rest of the time since its arrival is its waiting time.
    fn set_busy_time(&self, _item: &mut Item, _busy_time: Duration) {}

    /// Returns the first time after `now` at which the queue reorders itself, as in a priority
    /// boost.
    fn next_boost(&self, _now: Time) -> Option<Time> {
        None
    }

    /// Reorders the waiting tasks at the time given by [`Self::next_boost`]. Within that instant,
    /// it runs after slices end and before arrivals.
    fn boost(&mut self) {}

    /// Applies the last boost to a task that is running or doing I/O. The task's slice restarts.
    fn boosted(&self, _item: &mut Item) {}

    /// Returns the time lost whenever a worker switches between tasks.
    fn context_switch(&self) -> Duration {
        Duration::ZERO
    }

    /// Returns whether a task that arrives exactly when a slice ends is queued before the task
    /// whose slice ended.
    fn arrival_first(&self) -> bool {
        true
    }
}

impl Clone for Box<dyn QueueDiscipline> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// The family of queue disciplines.
pub struct Queue;

/// A queue discipline with its parameters.
pub type QueuePolicy = Policy<Queue>;

impl Extensible for Queue {}

impl Family for Queue {
    type Object = dyn QueueDiscipline;
    const NAME: &'static str = "queue";
    const ABBREVIATIONS: &'static [(&'static str, &'static str)] = &[("rr", "round_robin")];
    // The parameters that were added after a release, which are serialised only if they differ from
    // their default.
    const LATER_PARAMS: &'static [&'static str] = &[
        "next_burst",
        "larger_first",
        "preempted_to_back",
        "fcfs_levels",
        "sjf_levels",
        "fixed_levels",
        "arrivals_ahead",
        "preempt_every",
        "io_counts_as_waiting",
    ];
    const SCRIPTED: Option<&'static ScriptSupport<dyn QueueDiscipline>> =
        Some(&crate::script::queue::SCRIPTED);
    const SMALL_TABLE: &'static [Entry<dyn QueueDiscipline>] = &[fcfs::ENTRY];
    const TABLE: &'static [Entry<dyn QueueDiscipline>] = &[
        fcfs::ENTRY,
        sjf::ENTRY,
        srtf::ENTRY,
        priority::ENTRY,
        round_robin::ENTRY,
        edf::ENTRY,
        rate_monotonic::ENTRY,
        least_laxity::ENTRY,
        wspt::ENTRY,
        lpt::ENTRY,
        easy::ENTRY,
        conservative::ENTRY,
        max_min::ENTRY,
        drf::ENTRY,
        hrrn::ENTRY,
        mlfq::ENTRY,
        feedback::ENTRY,
        lottery::ENTRY,
        stride::ENTRY,
        cfs::ENTRY,
        processor_sharing::ENTRY,
        lifo::ENTRY,
    ];
}
