//! Task sources: the arrivals of a workload.
//!
//! Each source of the workload is a separate client with its own random streams. A client sends
//! each task to the gateway (the system's entry point) on arrival, without waiting for an answer
//! (open loop). Clients that wait for answers are in the `resilience` module.

use crate::ledger::RETAINED_TASK_RECORDS;
use crate::world::batch::OptionalBatch;
use crate::world::clients::archive::TaskArchive;
use crate::world::clients::flags::TaskFlags;
use crate::world::clients::keys::TaskKey;
use crate::world::network::message::MessageBody;
use crate::world::scheduler::task_progress::Progress;
use crate::world::setup::{Setup, TaskAttributes, TaskGenerator};
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::ArrivalSampler;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::{ClassId, ContainerId, NodeId, Resources, Seq, TaskId};
use switchyard_base::rng::Rng;
use switchyard_policies::queue::{Item, RemainingWork};
use switchyard_text::{Message, message};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// A task as its client created it, with its runtime state and measurements.
#[derive(Clone, Debug)]
pub(in crate::world) struct Task {
    pub class: ClassId,
    /// The workload source whose client sent the task, if clients wait for answers.
    pub source: Option<u16>,
    /// Whether the task is a call between replicas, of which the control plane knows nothing.
    pub is_call: bool,
    /// The worker that has completed the task, if it is a call.
    pub answered_by: Option<NodeId>,
    pub arrival: Time,
    pub work: Duration,
    pub attributes: TaskAttributes,
    /// The index of the task's source and its index among the tasks that the scenario lists
    /// explicitly for that source, used to look up its name. `None` for a generated task.
    pub listed_position: Option<(u16, u32)>,
    /// The number of the attempt that the control plane recorded last.
    pub attempt: u32,
    /// The consensus term and attempt number with which the task's submission (attempt 0) or a
    /// worker's report about it was last proposed for the replicated log.
    pub last_proposal: Option<(u32, u32)>,
    /// The time at which the task first started running.
    pub first_run: Option<Time>,
    /// The number of workers that are running the task. It exceeds 1 while a node that was declared
    /// dead keeps running it.
    pub running_count: u16,
    /// Whether the task is blocked on I/O. Invariant: `false` while the task runs and after it has
    /// ended.
    pub in_io: bool,
    /// The end time of the current I/O, while `in_io` is set.
    pub io_ends: Time,
    /// The time spent running or in I/O before `busy_since`, including lost attempts.
    pub busy_time: Duration,
    /// The time at which the task last began to run or to do I/O.
    pub busy_since: Time,
    /// The container to which the task was last assigned, if it is a request to a service.
    pub container: Option<ContainerId>,
    /// The time since which the task has had no unmet dependency, or [`Time::NEVER`].
    pub ready_at: Time,
    pub ended_at: Option<Time>,
    /// Whether the task has ended without being completed.
    pub is_rejected: bool,
    /// Whether the record outlasts the task's end, because healing rules await its outcome.
    pub is_pinned: bool,
    /// The work predicted when the task was first dispatched. `None` means that the prediction
    /// equals the actual work.
    pub predicted_work: Option<Duration>,
    /// Whether the predictor has been called for this task.
    pub is_predicted: bool,
    /// Whether the task waits in the shared queue of its tier.
    pub is_in_shared_queue: bool,
    /// The scheduler's record of the task's last assignment.
    pub progress: Progress,
    /// The time at which the dispatcher assigned the task to its node, or found it already there.
    /// Before that, the time at which the task was recorded.
    pub dispatched_at: Time,
    /// The time at which the task was last assigned to a node. Unlike `dispatched_at`, it survives
    /// a failover.
    pub assigned_at: Time,
    /// The time at which the task first entered a central queue after `first_queued_attempt`
    /// attempts, or [`Time::NEVER`].
    pub first_queued: Time,
    pub first_queued_attempt: u32,
    /// The sequence number of the entry at `first_queued`, which orders those of one instant.
    pub queued_turn: u32,
    /// Whether a preemption led to the entry at `first_queued`.
    pub is_queued_as_preempted: bool,
    /// The per-task state of the central queue's discipline.
    pub queue_mark: i64,
    /// The unused part of the task's time slice when it was last stopped, for the central queue's
    /// discipline.
    pub unspent_slice: Duration,
    /// The end time of the task's last I/O, used with late binding (when tasks wait in the central
    /// queue).
    pub io_until: Time,
    /// The resources that the dispatcher has reserved for the task on its assigned node.
    pub reserved: Resources,
}

impl Task {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn new(
        class: ClassId,
        arrival: Time,
        work: Duration,
        attributes: TaskAttributes,
        listed_position: Option<(u16, u32)>,
    ) -> Self {
        Self {
            class,
            source: None,
            is_call: false,
            answered_by: None,
            arrival,
            work,
            attributes,
            listed_position,
            attempt: 0,
            last_proposal: None,
            first_run: None,
            running_count: 0,
            in_io: false,
            io_ends: Time::ZERO,
            busy_time: Duration::ZERO,
            busy_since: arrival,
            container: None,
            ready_at: arrival,
            ended_at: None,
            is_rejected: false,
            is_pinned: false,
            predicted_work: None,
            is_predicted: false,
            is_in_shared_queue: false,
            progress: Progress::default(),
            dispatched_at: arrival,
            assigned_at: arrival,
            first_queued: Time::NEVER,
            first_queued_attempt: 0,
            queued_turn: 0,
            is_queued_as_preempted: false,
            queue_mark: 0,
            unspent_slice: Duration::ZERO,
            io_until: Time::ZERO,
            reserved: Resources::default(),
        }
    }

    /// Builds the queue `Item` for this task, with `left` of its work remaining.
    #[inline]
    pub fn to_queue_item(&self, task: TaskId, left: Duration, attempt: u32) -> Item {
        let work = self.predicted_work.unwrap_or(self.work);
        let done = self.work.saturating_sub(left);
        // `remaining` is the predicted remaining work; `left` is the true amount.
        // `unspent` is the unused part of the task's time slice.
        Item {
            task,
            arrival: self.arrival,
            queued: self.arrival,
            work,
            remaining: work.saturating_sub(done),
            done,
            left: RemainingWork::new(left),
            class: self.class,
            priority: self.attributes.priority,
            deadline: self
                .attributes
                .deadline
                .map_or(Time::NEVER, |deadline| self.arrival + deadline),
            weight: self.attributes.weight,
            period: self.attributes.period.unwrap_or(Duration::LONGEST),
            tenant: self.attributes.tenant,
            demand: self.attributes.demand,
            attempt,
            mark: 0,
            unspent: Duration::ZERO,
        }
    }
}

/// The table of tasks, which retains the most recent ones and all that have not ended.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Tasks {
    /// The retained tasks. Invariant: `retained[i]` has the ID `forgotten + i`.
    retained: VecDeque<Task>,
    /// The number of ended tasks that were dropped from the front.
    forgotten: u32,
    /// Extra state of the tasks that have not ended, such as why one was dropped. Empty in a run
    /// without extensions (optional subsystems such as clients that wait for answers).
    pub flags: BTreeMap<TaskId, TaskFlags>,
    pub archive: TaskArchive,
}

impl Tasks {
    #[inline]
    pub fn get(&self, task: TaskId) -> Option<&Task> {
        self.retained.get(task.0.wrapping_sub(self.forgotten) as usize)
    }

    #[inline]
    pub fn get_mut(&mut self, task: TaskId) -> Option<&mut Task> {
        self.retained.get_mut(task.0.wrapping_sub(self.forgotten) as usize)
    }

    #[inline]
    pub fn class_of(&self, task: TaskId) -> Option<ClassId> {
        self.get(task).map(|task| task.class)
    }

    /// Clears the per-task state of the queue discipline, which is meaningless after a change of
    /// discipline.
    pub fn clear_queue_state(&mut self) {
        for task in &mut self.retained {
            task.queue_mark = 0;
            task.unspent_slice = Duration::ZERO;
        }
    }

    /// Returns the ID of the oldest retained task. All older tasks have ended.
    pub fn first_id(&self) -> TaskId {
        TaskId(self.forgotten)
    }

    /// Returns the ID that the next task will have.
    pub fn next_id(&self) -> TaskId {
        TaskId(self.forgotten + self.retained.len() as u32)
    }

    /// Returns the number of retained tasks.
    pub fn len(&self) -> usize {
        self.retained.len()
    }

    /// Returns the tasks that have not ended.
    pub fn unfinished(&self) -> impl Iterator<Item = (TaskId, &Task)> {
        (self.forgotten..)
            .map(TaskId)
            .zip(&self.retained)
            .filter(|(_, task)| task.ended_at.is_none())
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn add(&mut self, build: impl FnOnce() -> Task) -> &Task {
        while self.retained.len() > RETAINED_TASK_RECORDS
            && self.retained[0].ended_at.is_some()
            && !self.retained[0].is_pinned
        {
            self.retained.pop_front();
            self.forgotten += 1;
        }
        // With room to spare, the task is built in its place.
        while self.retained.len() == self.retained.capacity() {
            self.retained.reserve(1);
        }
        self.retained.push_back_mut(build())
    }

    /// Returns the display name of a task.
    pub fn name_of_task(&self, id: TaskId, batch_jobs: &OptionalBatch, setup: &Setup) -> String {
        let listed = self.get(id).and_then(|task| task.listed_position);
        let name = listed.and_then(|position| setup.listed_at(position).name.clone());
        name.or_else(|| batch_jobs.get()?.task_name(id)).unwrap_or_else(|| id.to_string())
    }
}

/// The progress and random streams of one workload source.
#[derive(Clone, Debug)]
struct SourceState {
    arrivals: Option<ArrivalSampler>,
    arrival_rng: Rng,
    service_rng: Rng,
    key_rng: Rng,
    /// The number of tasks generated so far.
    sent: u64,
    /// The index of the next task among those that the scenario lists explicitly.
    cursor: u32,
    /// The arrival rate, in percent of the one that the scenario gives.
    load_percent: u32,
    /// The time of the next generated task, even if that is after the source's end. It is `None`
    /// once the source has reached its limit.
    pending: Option<Time>,
}

/// The sources of the workload, in the order of the scenario.
#[derive(Clone)]
pub(in crate::world) struct Sources {
    states: Vec<SourceState>,
}

impl Sources {
    pub fn new(setup: &Setup, seed: u64) -> Result<Self, Message> {
        let source = |(index, source): (usize, &crate::world::setup::SourceSetup)| {
            let stream = |stream_name| {
                Rng::stream(
                    seed,
                    &format!("{stream_name}/{index}/{}", setup.classes[source.class.index()]),
                )
            };
            SourceState {
                arrivals: source.generator.as_ref().map(|generator| generator.arrivals.clone()),
                arrival_rng: stream("arrivals"),
                service_rng: stream("service"),
                key_rng: stream("keys"),
                sent: 0,
                cursor: 0,
                load_percent: 100,
                pending: None,
            }
        };
        u16::try_from(setup.sources.len())
            .map_err(|_| message!("more than 65535 sources", "来源超过 65535 个"))?;
        Ok(Self { states: setup.sources.iter().enumerate().map(source).collect() })
    }

    /// Returns the random streams of all sources.
    pub fn rngs_mut(&mut self) -> impl Iterator<Item = &mut Rng> {
        self.states
            .iter_mut()
            .flat_map(|state| [&mut state.arrival_rng, &mut state.service_rng, &mut state.key_rng])
    }

    pub fn start(&mut self, setup: &Setup, timeline: &mut Timeline) {
        for source in 0..self.states.len() as u16 {
            let source_setup = &setup.sources[source as usize];
            let at = match (&source_setup.generator, source_setup.listed_tasks.first()) {
                (Some(generator), _) => {
                    let state = &mut self.states[source as usize];
                    state.pending = state
                        .arrivals
                        .as_mut()
                        .map(|arrivals| arrivals.next(generator.start, &mut state.arrival_rng));
                    state.pending
                }
                (None, first) => first.map(|task| task.arrival),
            };
            schedule_arrival(source, at, setup, timeline);
        }
    }

    /// Sets the arrival rate of the sources of `class`, or of all, to `percent` of their own.
    pub fn set_load(
        &mut self,
        percent: u32,
        class: Option<&str>,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        for (index, generator) in generators(class, setup) {
            let state = &mut self.states[index];
            let old_percent = std::mem::replace(&mut state.load_percent, percent);
            let (Some(arrivals), Some(pending)) = (&mut state.arrivals, state.pending) else {
                continue;
            };
            let now = timeline.now.max(generator.start);
            if old_percent == percent || now > generator.end {
                continue;
            }

            let factors = [old_percent, percent].map(|percent| f64::from(percent) / 100.0);
            let rng = &mut state.arrival_rng;
            state.pending = Some(arrivals.rescale(&generator.arrivals, factors, now, pending, rng));
            timeline.event_queue.remove_matching(Timer::Arrival(index as u16));
            schedule_arrival(index as u16, state.pending, setup, timeline);
        }
    }
}

/// Returns the index and the generator of each source of `class`, or of any class, that has one.
pub(in crate::world) fn generators<'a>(
    class: Option<&'a str>,
    setup: &'a Setup,
) -> impl Iterator<Item = (usize, &'a TaskGenerator)> {
    setup.sources.iter().enumerate().filter_map(move |(index, source)| {
        let is_selected = class.is_none_or(|class| *class == *setup.classes[source.class.index()]);
        if is_selected { Some((index, source.generator.as_ref()?)) } else { None }
    })
}

impl World {
    /// Returns the arrival rate of the source with this `index`, in percent of the one that the
    /// scenario gives. Only `set_load` changes it.
    pub fn load_percent(&self, index: usize) -> Option<u32> {
        Some(self.sources.states.get(index)?.load_percent)
    }

    /// Returns whether the source with this `index` has arrivals, and has reached neither its limit
    /// nor its end.
    pub fn can_source_send(&self, index: usize) -> bool {
        let generator = self.setup.sources.get(index).and_then(|source| source.generator.as_ref());
        generator.is_some_and(|generator| {
            self.timeline.now <= generator.end && self.sources.states[index].pending.is_some()
        })
    }

    #[inline]
    pub(in crate::world) fn on_arrival(&mut self, source: u16, sink: &mut AnySink<'_>) {
        let index = source as usize;
        let setup = &self.setup.sources[index];
        let state = &mut self.sources.states[index];
        let class = setup.class;

        if let (Some(generator), Some(service)) = (&setup.generator, &setup.service) {
            let work = service.sample(&mut state.service_rng);
            state.sent += 1;
            let has_more = state.sent < generator.limit;
            let next = match &mut state.arrivals {
                Some(arrivals) if has_more => {
                    Some(arrivals.next(self.timeline.now, &mut state.arrival_rng))
                }
                _ => None,
            };
            state.pending = next;

            let mut attributes = setup.attributes;
            if let Some(keys) = &generator.keys {
                attributes.key = TaskKey::Numbered(keys.sample(&mut state.key_rng));
            }

            schedule_arrival(source, next, &self.setup, &mut self.timeline);
            self.handle_arrival(source, (class, work, attributes), None, sink);
        } else {
            let cursor = state.cursor;
            let listed = &setup.listed_tasks[cursor as usize];
            let class = listed.class;
            let work = listed.work;
            let attributes = listed.attributes;

            state.cursor += 1;
            let next = setup.listed_tasks.get(cursor as usize + 1).map(|task| task.arrival);
            schedule_arrival(source, next, &self.setup, &mut self.timeline);
            self.handle_arrival(source, (class, work, attributes), Some((source, cursor)), sink);
        }
    }

    /// Handles an arrival at `source`: submits a task, or starts a request if clients wait for
    /// answers.
    #[inline]
    pub(in crate::world) fn handle_arrival(
        &mut self,
        source: u16,
        task @ (class, work, attributes): (ClassId, Duration, TaskAttributes),
        listed_position: Option<(u16, u32)>,
        sink: &mut AnySink<'_>,
    ) {
        if self.extensions.has_clients() {
            (self.parts.expect_resilience().start_open_loop_request)(
                self,
                source,
                task,
                listed_position,
                sink,
            )
        } else {
            self.submit(class, work, attributes, listed_position, None, sink)
        }
    }

    /// Creates a task and sends it from its client to the gateway.
    #[inline]
    pub(in crate::world) fn submit(
        &mut self,
        class: ClassId,
        work: Duration,
        attributes: TaskAttributes,
        listed_position: Option<(u16, u32)>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let now = self.timeline.now;
        let build = || Task::new(class, now, work, attributes, listed_position);
        let (task, cause) = self.add_task(build, cause, sink);
        self.send(Site::Client(class), Site::Gateway, MessageBody::Submit { task }, cause, sink);
    }

    /// Adds the task that `build` returns, and returns its ID with the event of its arrival.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn add_task(
        &mut self,
        build: impl FnOnce() -> Task,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> (TaskId, Option<Seq>) {
        let task = self.tasks.next_id();
        let Task {
            class,
            arrival,
            work,
            attributes: TaskAttributes { priority, .. },
            listed_position,
            ..
        } = *self.tasks.add(build);
        if let Some(position) = listed_position {
            // A listed task may be a vertex of the dependency graph.
            self.dependencies.register_vertex(task, position, &self.setup);
            if self.setup.listed_at(position).name.is_some() {
                self.tasks.archive.add_named(task, position);
            }
        }
        self.stats.record_arrival(arrival);
        let kind = EventKind::TaskArrived { task, class, work, priority };
        // `emit_frequent` is the fast path for events that every task has.
        (task, self.timeline.emit_frequent(sink, Site::Client(class), cause, kind))
    }
}

fn schedule_arrival(source: u16, at: Option<Time>, setup: &Setup, timeline: &mut Timeline) {
    let end = setup.sources[source as usize]
        .generator
        .as_ref()
        .map_or(Time::NEVER, |generator| generator.end);
    if let Some(at) = at.filter(|at| *at <= end && *at < Time::NEVER) {
        timeline.event_queue.push(at, EventRank::Arrival, Timer::Arrival(source));
    }
}
