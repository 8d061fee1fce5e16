//! Queue disciplines: which waiting task runs next, and whether it may take the place of a running one.
//!
//! A discipline is a leaf: it sees [`Item`]s, times and nothing else of the world. Its order is told by one number,
//! [`QueueDiscipline::key`]: the smallest runs first, ties go to the earlier arrival, then to the lower id. The same
//! number explains the decision, and decides preemption: a waiting task takes a running one's place only when its
//! key is strictly smaller, so that a tie never costs a switch. A lottery has no order: its key is what it weighs.
//!
//! `growth.rs` counts what a decision costs with long queues; the reference has the table.

mod cfs;
mod fcfs;
mod feedback;
mod hrrn;
mod levels;
mod lottery;
mod tickets;
mod mlfq;
pub(crate) mod task_heap;
mod top_k;
mod kinetic;
mod keyed_queue;
mod priority;
mod processor_sharing;
mod lifo;
mod round_robin;
mod sjf;
mod srtf;
mod stride;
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

// The released names.
pub use self::{EnqueueReason as Entrance, RemainingWork as Left};
#[cfg(test)]
mod one_machine;
#[cfg(test)]
mod one_worker;

pub use levels::level_of;
#[doc(hidden)]
pub use mlfq::LevelDiscipline;

use switchyard_base::candidate::{CANDIDATES, Candidate, Verdict};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, Resources, TaskId, TenantId};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_base::policy::{Entry, Family, Policy};
use switchyard_base::rng::Rng;

/// A task as a queue sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    /// Which task.
    pub task: TaskId,
    /// When it arrived in the system, not in this queue.
    pub arrival: Time,
    /// When it entered this queue, this time.
    pub queued: Time,
    /// Its whole work as it is predicted to be, as time on a worker of speed 1.
    pub work: Duration,
    /// The part of it still to be done; zero for a task that outlives its prediction.
    pub remaining: Duration,
    /// What it has done of its work: its attained service. A task that is begun anew has done nothing.
    pub done: Duration,
    /// What is really left. Queues only carry it.
    pub left: RemainingWork,
    /// The smaller number goes first.
    pub priority: i32,
    /// When it should be done, [`Time::NEVER`] without a deadline.
    pub deadline: Time,
    /// Its share beside other tasks; at least 1.
    pub weight: u32,
    /// The time between it and the next of its kind, [`Duration::LONGEST`] when it has none.
    pub period: Duration,
    /// Whose it is.
    pub tenant: TenantId,
    /// What it needs while it runs.
    pub demand: Resources,
    /// The attempt number under which it was given out; queues only carry it.
    pub attempt: u32,
    /// What the discipline wants to remember of a task while it runs: written by `dequeue`, kept by the world as it
    /// is and handed back with the task. 0 for a task that arrives, and after another discipline was put in force.
    pub mark: i64,
    /// What it has not spent of the slice it was given, when it stopped before the end of it; zero when there is none.
    pub unspent: Duration,
}

/// What is really left of a task's work: the world's to know, not a policy's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(Rust, packed(2))] // an item stays as small as without the class
pub struct RemainingWork {
    work: Duration,
    /// For scripts. It stands here because the released [`Item`] can gain no field.
    class: ClassId,
}

impl RemainingWork {
    #[doc(hidden)]
    pub fn new(left: Duration) -> Self {
        Self::of_class(left, ClassId(0))
    }

    #[doc(hidden)]
    pub fn of_class(work: Duration, class: ClassId) -> Self {
        Self { work, class }
    }

    #[doc(hidden)]
    pub fn class(self) -> ClassId {
        self.class
    }

    #[doc(hidden)]
    pub fn get(self) -> Duration {
        self.work
    }
}

/// How a task comes into a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EnqueueReason {
    /// For the first time, or anew after its node was lost.
    Arrived,
    /// It was running and another took its place.
    Preempted,
    /// It was running and used up its slice.
    Expired,
    /// It was waiting for an I/O that is done now.
    Unblocked,
}

/// A machine, as a queue sees it that looks at machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    /// Which node. Machines are given in the order of their ids.
    pub node: NodeId,
    /// False for one that is believed to be down, or was removed.
    pub up: bool,
    /// What it has in all.
    pub capacity: Resources,
    /// Its free resources.
    pub free: Resources,
    /// Its speed in thousandths.
    pub speed: u32,
}

/// A task that holds a part of a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held {
    /// The task; what remains of it is as of `since`.
    pub item: Item,
    /// The machine.
    pub node: NodeId,
    /// Since when.
    pub since: Time,
}

/// What a queue may know besides the tasks that wait in it: for a central queue all machines, for a worker's own queue
/// that worker.
#[derive(Clone, Copy, Debug)]
pub struct Cluster<'a> {
    /// The machines.
    pub machines: &'a [Machine],
    /// What runs on them, or is on its way there.
    pub held: &'a [Held],
}

/// A queue with its order.
///
/// Between a `peek` and the next change the discipline shows and gives the same task: `dequeue(now)` returns what
/// `peek(now)` showed. A queue that is not empty may show nothing, when nothing should run yet.
pub trait QueueDiscipline: Send {
    /// Takes `item` in.
    fn enqueue(&mut self, now: Time, item: Item, reason: EnqueueReason);

    /// The task that would run next.
    fn peek(&mut self, now: Time) -> Option<&Item>;

    /// Takes out the task that runs next.
    fn dequeue(&mut self, now: Time) -> Option<Item>;

    /// Takes out one particular task.
    fn remove(&mut self, task: TaskId) -> Option<Item>;

    /// How many wait.
    fn len(&self) -> usize;

    /// True when no task waits.
    fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Looks at the waiting tasks, in any order, until one is so; true when one is.
    fn any(&self, is: &mut dyn FnMut(&Item) -> bool) -> bool;

    /// Shows every waiting task, in the same order.
    fn for_each(&self, show: &mut dyn FnMut(&Item)) {
        self.any(&mut |item| {
            show(item);
            false
        });
    }

    /// The first `count` in the order of key, arrival and id.
    fn first(&self, now: Time, count: usize) -> Vec<Item> {
        top_k::first(count, &|item| self.key(now, item), &|is| self.any(is))
    }

    /// What the order compares: the smallest runs first. A running task is shown as `dequeue` gave it, its `mark`
    /// included, except that `item.remaining` and `item.done` are as of `now` and `item.queued` is when it was last put to run.
    fn key(&self, now: Time, item: &Item) -> i64;

    /// Notes the candidates of a decision for `head`: that task, then the first others. It is a method so that each discipline
    /// compiles it with its own `any` and `key`.
    #[doc(hidden)]
    fn explain(&self, now: Time, head: &Item, why: &mut Vec<Candidate>) {
        why.push(Candidate { verdict: Verdict::Chosen, ..Candidate::task(head.task, self.key(now, head)) });
        if self.len() == 1 {
            return;
        }
        self.any(&mut |item| {
            if item.task != head.task && why.len() < CANDIDATES {
                why.push(Candidate::task(item.task, self.key(now, item)));
            }
            why.len() >= CANDIDATES
        });
    }

    /// Gives it chance of its own, before anything waits in it.
    fn set_chance(&mut self, _chance: Rng) {}

    /// True when a waiting task with a strictly smaller key takes the place of a running one.
    fn preemptive(&self) -> bool {
        false
    }

    /// True when the order depends on the machines and on what runs there.
    fn watches(&self) -> bool {
        false
    }

    /// Looks at them. For a queue that watches this comes before each `peek` that is to be acted on, and counts as a
    /// change.
    fn watch(&mut self, _now: Time, _cluster: &Cluster) {}

    /// Running tasks that have to be called back before it shows another task, as of the last look.
    fn reclaimed(&self) -> &[Held] {
        &[]
    }

    /// Tells it that it is a worker's own queue, for which nothing is called back.
    fn set_local(&mut self) {}

    /// The machine that the task shown by `peek` must go to; `None` leaves that to the balancer.
    fn place(&self) -> Option<NodeId> {
        None
    }

    /// How long a task put to run now may run before it goes back to the queue; `None` for as long as it needs.
    fn slice(&self, _item: &Item) -> Option<Duration> {
        None
    }

    /// A task whose slice is over goes on, since no other waits: how long until it is looked at again.
    fn renew(&mut self, now: Time, item: &Item) -> Option<Duration> {
        let _ = now;
        self.slice(item)
    }

    /// True when a task whose slice is over goes through the queue even when it is empty; otherwise it then
    /// goes on with a new slice.
    fn requeues_alone(&self) -> bool {
        false
    }

    /// True when all tasks run at once and share the processors: no task waits for one.
    fn shares(&self) -> bool {
        false
    }

    /// A running task leaves its processor for an I/O: changes what is remembered of it until it is back.
    fn block(&self, _item: &mut Item) {}

    /// True when it wants [`Self::note_burst`] to be called.
    #[doc(hidden)]
    fn notes_bursts(&self) -> bool {
        false
    }

    /// A task is about to be enqueued. Its present CPU burst ends when it has done `end` of its work; `None` for
    /// its last burst.
    #[doc(hidden)]
    fn note_burst(&self, _item: &mut Item, _end: Option<Duration>) {}

    /// The first moment after `now` at which the order changes by itself.
    fn next_boost(&self, _now: Time) -> Option<Time> {
        None
    }

    /// That moment has come: changes the order of those that wait. It comes after the ends of slices of its instant,
    /// and before the arrivals.
    fn boost(&mut self) {}

    /// What the last boost makes of a task that runs or does I/O. Its slice begins anew.
    fn boosted(&self, _item: &mut Item) {}

    /// Time lost whenever a worker turns from one task to another.
    fn context_switch(&self) -> Duration {
        Duration::ZERO
    }

    /// True when a task that arrives at the very moment a slice ends is queued before the task whose slice ended.
    fn arrival_first(&self) -> bool {
        true
    }

    /// A copy with everything that waits in it.
    fn boxed_clone(&self) -> Box<dyn QueueDiscipline>;
}

/// The family of queue disciplines.
pub struct Queue;

/// A queue discipline with its parameters.
pub type QueuePolicy = Policy<Queue>;

impl Family for Queue {
    type Object = dyn QueueDiscipline;
    const NAME: &'static str = "queue";
    const ABBREVIATIONS: &'static [(&'static str, &'static str)] = &[("rr", "round_robin")];
    const LATER_PARAMS: &'static [&'static str] =
        &["next_burst", "larger_first", "preempted_to_back", "fcfs_levels", "sjf_levels"];
    const SCRIPTED: Option<&'static ScriptSupport<dyn QueueDiscipline>> = Some(&crate::script::queue::SCRIPTED);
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
