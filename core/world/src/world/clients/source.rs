//! Task sources: the arrivals of a workload.
//!
//! Each source of the workload is a client of its own with its own random streams. A client sends a task to the
//! gateway the moment it arrives and goes on. Clients that wait for answers are in `resilience`.

use crate::ledger::RETAINED;
use crate::world::clients::keys::TaskKey;
use crate::world::network::message::MessageBody;
use crate::world::setup::{Setup, TaskAttributes};
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::ArrivalSampler;
use switchyard_base::ids::{ClassId, ContainerId, Resources, Seq, TaskId};
use switchyard_base::pending::Rank;
use switchyard_base::rng::Rng;
use switchyard_policies::queue::{Item, RemainingWork};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// A task as its client made it, and what was measured of it since.
#[derive(Clone, Debug)]
pub(in crate::world) struct Task {
    pub class: ClassId,
    pub arrival: Time,
    pub work: Duration,
    pub attributes: TaskAttributes,
    /// Its place among the listed tasks of its source, for its name.
    pub listed_position: Option<(u16, u32)>,
    /// The attempt that was recorded last.
    pub attempt: u32,
    /// The term in which its submission (attempt 0) or a report of it was last proposed, and the attempt.
    pub last_proposal: Option<(u32, u32)>,
    pub first_run: Option<Time>,
    /// On how many workers it runs: more than one while a node that was declared dead goes on with it.
    pub running_count: u16,
    /// Invariant: false while it runs, and once it has ended.
    pub in_io: bool,
    /// When the I/O of `in_io` ends.
    pub io_ends: Time,
    /// How long it ran or did I/O until `busy_since`, lost attempts included.
    pub busy_time: Duration,
    /// When it last began to run or to do I/O.
    pub busy_since: Time,
    /// The container that a request was last given to.
    pub container: Option<ContainerId>,
    pub ended_at: Option<Time>,
    /// What its work was predicted to be when it was first dispatched; `None` when that is what it is.
    pub predicted_work: Option<Duration>,
    /// True once it was.
    pub is_predicted: bool,
    /// What it adds to the backlog of the node it is given to.
    pub backlog_work: Duration,
    /// When the dispatcher gave it to that node, or found it there; before that, when it was recorded.
    pub dispatched_at: Time,
    /// What the central queue's discipline remembers of it.
    pub queue_mark: i64,
    /// What it had not spent of its slice when it was last stopped, for the central queue's discipline.
    pub unspent_slice: Duration,
    /// When its last I/O is done, with late binding.
    pub io_until: Time,
    /// What the dispatcher counts as taken by it on the node it is given to.
    pub reserved: Resources,
}

impl Task {
    /// What a queue sees of it when so much is left.
    #[inline]
    pub fn item(&self, task: TaskId, left: Duration, attempt: u32) -> Item {
        let work = self.predicted_work.unwrap_or(self.work);
        let done = self.work.saturating_sub(left);
        Item {
            task,
            arrival: self.arrival,
            queued: self.arrival,
            work,
            remaining: work.saturating_sub(done),
            done,
            left: RemainingWork::of_class(left, self.class),
            priority: self.attributes.priority,
            deadline: self.attributes.deadline.map_or(Time::NEVER, |deadline| self.arrival + deadline),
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

/// The newest tasks, and all that are not done.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct Tasks {
    /// Invariant: `known[i]` is numbered `forgotten + i`.
    known: VecDeque<Task>,
    forgotten: u32,
    /// So many of the first in `known` have ended. Each is looked at soon after its end, since it has left the processor's cache by
    /// the time that it is forgotten.
    settled: usize,
}

impl Tasks {
    #[inline]
    pub fn get(&self, task: TaskId) -> Option<&Task> {
        self.known.get(task.0.wrapping_sub(self.forgotten) as usize)
    }

    #[inline]
    pub fn get_mut(&mut self, task: TaskId) -> Option<&mut Task> {
        self.known.get_mut(task.0.wrapping_sub(self.forgotten) as usize)
    }

    /// Another discipline is in force: what the one before remembered of tasks means nothing to it.
    pub fn forget_marks(&mut self) {
        for task in &mut self.known {
            task.queue_mark = 0;
            task.unspent_slice = Duration::ZERO;
        }
    }

    /// The number that the next task will have.
    pub fn next_id(&self) -> TaskId {
        TaskId(self.forgotten + self.known.len() as u32)
    }

    /// How many are known.
    pub fn len(&self) -> usize {
        self.known.len()
    }

    /// Those that have not ended.
    pub fn open(&self) -> impl Iterator<Item = (TaskId, &Task)> {
        (self.forgotten..).map(TaskId).zip(&self.known).filter(|(_, task)| task.ended_at.is_none())
    }

    /// The first that is so.
    pub fn find_id(&self, is: impl Fn(TaskId) -> bool) -> Option<TaskId> {
        (self.forgotten..).map(TaskId).take(self.known.len()).find(|task| is(*task))
    }

    #[inline]
    fn add(&mut self, task: Task) -> TaskId {
        while self.known.get(self.settled).is_some_and(|task| task.ended_at.is_some()) {
            self.settled += 1;
        }
        while self.known.len() > RETAINED && self.settled > 0 {
            self.known.pop_front();
            self.forgotten += 1;
            self.settled -= 1;
        }
        self.known.push_back(task);
        TaskId(self.forgotten + (self.known.len() - 1) as u32)
    }
}

/// Where a source is in its work.
#[derive(Clone, Debug)]
pub(in crate::world) struct SourceState {
    arrivals: Option<ArrivalSampler>,
    gaps: Rng,
    services: Rng,
    keys: Rng,
    sent: u64,
    /// The next listed task.
    cursor: u32,
}

impl SourceState {
    pub fn all(setup: &Setup, seed: u64) -> Result<Vec<Self>, String> {
        let source = |(place, source): (usize, &crate::world::setup::SourceSetup)| {
            let stream = |what| Rng::stream(seed, &format!("{what}/{place}/{}", setup.classes[source.class.index()]));
            Self {
                arrivals: source.generator.as_ref().map(|drawn| drawn.arrivals.clone()),
                gaps: stream("arrivals"),
                services: stream("service"),
                keys: stream("keys"),
                sent: 0,
                cursor: 0,
            }
        };
        u16::try_from(setup.sources.len()).map_err(|_| "more than 65535 sources".to_owned())?;
        Ok(setup.sources.iter().enumerate().map(source).collect())
    }

    pub fn streams(&mut self) -> [&mut Rng; 3] {
        [&mut self.gaps, &mut self.services, &mut self.keys]
    }
}

impl World {
    pub(in crate::world) fn start_sources(&mut self) {
        for source in 0..self.sources.len() as u16 {
            let setup = &self.setup.sources[source as usize];
            let at = match (&setup.generator, setup.listed_tasks.first()) {
                (Some(drawn), _) => {
                    let state = &mut self.sources[source as usize];
                    state.arrivals.as_mut().map(|arrivals| arrivals.next(drawn.start, &mut state.gaps))
                }
                (None, first) => first.map(|task| task.arrival),
            };
            self.schedule_arrival(source, at);
        }
    }

    fn schedule_arrival(&mut self, source: u16, at: Option<Time>) {
        let end = self.setup.sources[source as usize].generator.as_ref().map_or(Time::NEVER, |drawn| drawn.end);
        if let Some(at) = at.filter(|at| *at <= end && *at < Time::NEVER) {
            self.event_queue.push(at, Rank::Arrival, Timer::Arrival(source));
        }
    }

    #[inline]
    pub(in crate::world) fn on_arrival(&mut self, source: u16, sink: &mut AnySink<'_>) {
        let place = source as usize;
        let setup = &self.setup.sources[place];
        let state = &mut self.sources[place];
        let class = setup.class;
        if let (Some(drawn), Some(service)) = (&setup.generator, &setup.service) {
            let work = service.sample(&mut state.services);
            state.sent += 1;
            let more = state.sent < drawn.limit;
            let next = state.arrivals.as_mut().filter(|_| more).map(|it| it.next(self.now, &mut state.gaps));
            let mut traits = setup.attributes;
            if let Some(keys) = &drawn.keys {
                traits.key = TaskKey::Numbered(keys.sample(&mut state.keys));
            }
            self.schedule_arrival(source, next);
            self.arrive(source, (class, work, traits), None, sink);
        } else {
            let cursor = state.cursor;
            let listed = &setup.listed_tasks[cursor as usize];
            let class = listed.class;
            let work = listed.work;
            let traits = listed.attributes;
            state.cursor += 1;
            let next = setup.listed_tasks.get(cursor as usize + 1).map(|task| task.arrival);
            self.schedule_arrival(source, next);
            self.arrive(source, (class, work, traits), Some((source, cursor)), sink);
        }
    }

    /// A source has a new task, or a new request where clients wait for answers.
    #[inline]
    pub(in crate::world) fn arrive(
        &mut self,
        source: u16,
        task @ (class, work, traits): (ClassId, Duration, TaskAttributes),
        listed: Option<(u16, u32)>,
        sink: &mut AnySink<'_>,
    ) {
        if self.has_clients() {
            self.start_open_request(source, task, listed, sink)
        } else {
            self.submit(class, work, traits, listed, None, sink)
        }
    }

    /// A client has a new task and sends it.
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
        let arrival = self.now;
        let task = self.tasks.add(Task {
            class,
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
            ended_at: None,
            predicted_work: None,
            is_predicted: false,
            backlog_work: Duration::ZERO,
            dispatched_at: arrival,
            queue_mark: 0,
            unspent_slice: Duration::ZERO,
            io_until: Time::ZERO,
            reserved: Resources::default(),
        });
        self.register_vertex(task, listed_position);
        self.counts.arrived += 1;
        self.first_arrival.get_or_insert(arrival);
        self.flow.wait(arrival);
        let kind = EventKind::TaskArrived { task, class, work, priority: attributes.priority };
        let cause = self.emit_routine(sink, Site::Client(class), cause, kind);
        self.send(Site::Client(class), Site::Gateway, MessageBody::Submit { task }, cause, sink);
    }

    /// The name of a task.
    pub(in crate::world) fn name_of_task(&self, id: TaskId) -> String {
        let listed = self.tasks.get(id).and_then(|task| task.listed_position);
        let name = listed
            .and_then(|(source, place)| self.setup.sources[source as usize].listed_tasks[place as usize].name.clone());
        name.or_else(|| self.batch.as_ref().and_then(|_| self.batch_task_name(id))).unwrap_or_else(|| id.to_string())
    }
}
