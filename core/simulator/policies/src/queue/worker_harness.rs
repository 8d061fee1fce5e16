//! A test harness that runs a queue discipline on one worker. It takes jobs and returns a Gantt
//! chart, both as text.
//!
//! A job is `arrival,work` in microseconds, followed by optional attributes: a bare number is its
//! priority, `d9` its deadline, `t9` its period, `w9` its weight, and `i2:5` an I/O of 5 after
//! every 2 of work. Jobs are called P1, P2, ... in input order. The harness is independent of the
//! simulator, so that the two check each other.

use super::{EnqueueReason, Item, QueueDiscipline, QueuePolicy, RemainingWork};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{Resources, TaskId, TenantId};

/// Returns the Gantt chart of `jobs` under `policy`, given in scenario syntax. Consecutive bars of
/// one task are merged.
pub(crate) fn gantt(policy: &str, jobs: &str) -> String {
    let mut items = Vec::new();
    let mut ios = Vec::new();
    for (id, job) in jobs.split(' ').enumerate() {
        let mut fields = job.split(',');
        let mut number = || fields.next().unwrap().parse().unwrap();
        let mut item = queue_item(id as u32, number(), number(), 0);
        let mut io = (0, 0);
        for field in fields {
            let number = || field[1..].parse().unwrap();
            match &field[..1] {
                "d" => item.deadline = Time(number()),
                "t" => item.period = Duration(number()),
                "w" => item.weight = number() as u32,
                "i" => {
                    io = field[1..]
                        .split_once(':')
                        .map(|(a, b)| (a.parse().unwrap(), b.parse().unwrap()))
                        .unwrap()
                }
                _ => item.priority = field.parse().unwrap(),
            }
        }
        items.push(item);
        ios.push(io);
    }
    format_bars(&run_with_io(&mut *parse_policy(policy).build(), &items, &ios))
}

pub(crate) fn format_bars(bars: &[Bar]) -> String {
    let formatted = bars.iter().map(|(task, start, end)| format!("P{} {start}-{end}", task.0 + 1));
    formatted.collect::<Vec<_>>().join(" ")
}

/// A bar of a Gantt chart: the task, its start and its end.
pub(crate) type Bar = (TaskId, u64, u64);

pub(crate) fn parse_policy(policy: &str) -> QueuePolicy {
    QueuePolicy::new(policy).unwrap_or_else(|| serde_json::from_str(policy).unwrap())
}

pub(crate) fn queue_item(id: u32, arrival: u64, work: u64, priority: i32) -> Item {
    Item {
        task: TaskId(id),
        arrival: Time(arrival),
        queued: Time(arrival),
        work: Duration(work),
        remaining: Duration(work),
        done: Duration::ZERO,
        // The true remaining work, whereas `remaining` is a prediction.
        left: RemainingWork::new(Duration(work)),
        class: switchyard_base::ids::ClassId(0),
        priority,
        deadline: Time::NEVER,
        weight: 1,
        period: Duration::LONGEST,
        tenant: TenantId(0),
        demand: Resources::default(),
        // The discipline's private state for the task.
        mark: 0,
        // The unused part of the last time slice.
        unspent: Duration::ZERO,
        attempt: 1,
    }
}

/// Runs `items` to completion.
pub(crate) fn run_to_completion(queue: &mut dyn QueueDiscipline, items: &[Item]) -> Vec<Bar> {
    run_with_io(queue, items, &vec![(0, 0); items.len()])
}

/// Runs `items` to completion. `ios` gives each task's work between I/Os (0 for no I/O) and the
/// length of each I/O.
pub(crate) fn run_with_io(
    queue: &mut dyn QueueDiscipline,
    items: &[Item],
    ios: &[(u64, u64)],
) -> Vec<Bar> {
    let mut arrivals = items.to_vec();
    arrivals.sort_by_key(|item| (item.arrival, item.task));
    let boost = queue.next_boost(Time::ZERO);
    let mut worker = Worker {
        queue,
        ios,
        arrivals: arrivals.into_iter().peekable(),
        running: None,
        blocked: VecDeque::new(),
        next_boost: boost,
        last_task: None,
        bars: Vec::new(),
    };
    let mut now = 0;
    while let Some(next) = worker.next_event(now) {
        now = next;
        worker.step(now);
    }
    worker.bars
}

struct Worker<'a> {
    queue: &'a mut dyn QueueDiscipline,
    /// Each task's work between I/Os, and the length of each I/O.
    ios: &'a [(u64, u64)],
    arrivals: std::iter::Peekable<std::vec::IntoIter<Item>>,
    running: Option<Running>,
    /// The tasks doing I/O, each with its end time, in the order in which they blocked.
    blocked: VecDeque<(u64, Item)>,
    /// The time of the discipline's next priority boost.
    next_boost: Option<Time>,
    last_task: Option<TaskId>,
    bars: Vec<Bar>,
}

/// The running task. `item.queued` is its start time, which may be in the future during a context
/// switch.
struct Running {
    item: Item,
    /// The remaining work at which the task blocks for I/O; 0 if it runs to completion.
    io_at: u64,
    slice_end: u64,
}

impl Running {
    fn work_left(&self, now: u64) -> u64 {
        self.item.remaining.0 - Time(now).since(self.item.queued).0
    }

    fn current_item(&self, now: u64) -> Item {
        let left = Duration(self.work_left(now));
        Item {
            remaining: left,
            done: self.item.work - left,
            left: RemainingWork::new(left),
            ..self.item
        }
    }

    fn stops_at(&self) -> u64 {
        self.item.queued.0 + self.item.remaining.0 - self.io_at
    }
}

impl Worker<'_> {
    fn next_event(&mut self, now: u64) -> Option<u64> {
        let arrival = self.arrivals.peek().map(|item| item.arrival.0);
        let run = self.running.as_ref().map(|run| run.stops_at().min(run.slice_end));
        let io_end = self.blocked.iter().map(|(end, _)| *end).min();
        let next = arrival.into_iter().chain(run).chain(io_end).min()?;
        // The harness compares aging tasks at every tick, so it needs no prediction from the queue.
        let next = if self.queue.ages() { next.min(now + 1) } else { next };
        Some(next.min(self.next_boost.map_or(u64::MAX, |at| at.0)).max(now))
    }

    fn step(&mut self, now: u64) {
        if self
            .running
            .as_ref()
            .is_some_and(|run| run.item.queued.0 <= now && run.stops_at() <= now)
        {
            self.finish_or_block(now);
        }
        let arrivals_precede_slice_end = self.queue.arrival_first();
        if arrivals_precede_slice_end {
            self.boost(now);
            self.take_arrivals(now);
            self.end_slice(now);
        } else {
            self.end_slice(now);
            self.boost(now);
            self.take_arrivals(now);
        }
        self.preempt(now);
        while self.running.is_none() && self.start(now) {
            if self.running.as_ref().is_some_and(|run| run.item.remaining.is_zero()) {
                self.stop(now);
            }
        }
    }

    fn take_arrivals(&mut self, now: u64) {
        while let Some(item) = self.arrivals.next_if(|item| item.arrival.0 <= now) {
            self.queue.enqueue(Time(now), item, EnqueueReason::Arrived);
        }
        while let Some(index) = self.blocked.iter().position(|(end, _)| *end <= now) {
            let (_, mut item) =
                self.blocked.remove(index).expect("the index is that of a blocked task");
            let (io_interval, io_length) = self.ios[item.task.index()];
            let busy_time = item.done + Duration(item.done.0 / io_interval * io_length);
            self.queue.set_busy_time(&mut item, busy_time);
            self.queue.enqueue(
                Time(now),
                Item { queued: Time(now), ..item },
                EnqueueReason::Unblocked,
            );
        }
    }

    fn boost(&mut self, now: u64) {
        if self.next_boost != Some(Time(now)) {
            return;
        }
        self.next_boost = self.queue.next_boost(Time(now));
        self.queue.boost();
        for (_, item) in &mut self.blocked {
            self.queue.boosted(item);
        }
        if let Some(run) = &mut self.running {
            self.queue.boosted(&mut run.item);
            run.slice_end = self.queue.slice(&run.item).map_or(u64::MAX, |slice| now + slice.0);
        }
    }

    fn finish_or_block(&mut self, now: u64) {
        let mut item = self.stop(now);
        if !item.remaining.is_zero() {
            self.queue.block(&mut item);
            let (_, io_length) = self.ios[item.task.index()];
            self.blocked.push_back((now + io_length, item));
        }
    }

    fn end_slice(&mut self, now: u64) {
        let Some(run) = self.running.as_mut().filter(|run| run.slice_end <= now) else { return };
        // A lone task continues with a new slice, unless the discipline requeues even that one.
        if self.queue.is_empty() && !self.queue.requeues_alone() {
            let item = Item { unspent: Duration::ZERO, ..run.current_item(now) };
            run.slice_end =
                self.queue.renew(Time(now), &item).map_or(u64::MAX, |slice| now + slice.0);
            return;
        }
        let item = self.stop(now);
        self.queue.enqueue(Time(now), item, EnqueueReason::Expired);
    }

    fn preempt(&mut self, now: u64) {
        let (Some(run), Some(&head)) = (&self.running, self.queue.peek(Time(now))) else { return };
        if self.queue.preemptive()
            && self.queue.key(Time(now), &head) < self.queue.key(Time(now), &run.current_item(now))
        {
            let item = self.stop(now);
            self.queue.enqueue(Time(now), item, EnqueueReason::Preempted);
        }
    }

    fn start(&mut self, now: u64) -> bool {
        let Some(item) = self.queue.dequeue(Time(now)) else { return false };
        let is_switch = self.last_task.is_some_and(|last| last != item.task);
        let start = if is_switch { now + self.queue.context_switch().0 } else { now };
        let slice_end = self.queue.slice(&item).map_or(u64::MAX, |slice| start + slice.0);
        let (io_interval, _) = self.ios[item.task.index()];
        let done = item.work.0 - item.remaining.0;
        let io_at = done
            .checked_div(io_interval)
            .map_or(0, |times| item.work.0.saturating_sub((times + 1) * io_interval));
        self.last_task = Some(item.task);
        self.running =
            Some(Running { item: Item { queued: Time(start), ..item }, io_at, slice_end });
        true
    }

    /// Takes the running task off the worker and draws its bar.
    fn stop(&mut self, now: u64) -> Item {
        let run = self.running.take().expect("a task runs");
        let start = run.item.queued.0;
        match self.bars.last_mut() {
            Some((task, _, end)) if *task == run.item.task && *end == start => *end = now,
            _ => self.bars.push((run.item.task, start.min(now), now)),
        }
        let unspent = if run.slice_end == u64::MAX { 0 } else { run.slice_end - now.max(start) };
        Item { queued: Time(now), unspent: Duration(unspent), ..run.current_item(now) }
    }
}
