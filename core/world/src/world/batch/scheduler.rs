//! The batch scheduler: picks the next tasks of jobs, and their nodes.
//!
//! Queues are served in the order of their hierarchy, and a queue's jobs by priority and arrival. A job asks for one task, or
//! for its gang's minimum at once. A task goes to a node that holds its block; for `locality_wait` its job passes up the others
//! (delay scheduling: Zaharia et al. 2010). Copies get what no job can use.
//!
//! Without latency a message is handled within its sending, so [`BatchScheduler`] decides one step from the books as they are, and
//! the world takes it before the next is decided.

use super::batch_ledger::{BatchLedger, Claim};
use super::plan::StagePlan;
use super::{Batch, BatchTask};
use crate::progress::Cause;
use crate::world::scheduler::dispatch::Dispatcher;
use crate::world::{Timer, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Resources, TaskId};
use switchyard_base::order::Sort as _;
use switchyard_base::pending::TimerId;
use switchyard_policies::batch::hierarchy::{Amounts, Usage};
use switchyard_policies::batch::room::{FreeCapacity, Reservation};
use switchyard_scenario::GangAdmission;
use switchyard_trace::trace::{AnySink, JobEvent, Rule, Site};

/// So many of a job's first waiting tasks are searched for one whose block is on a node with room.
const WINDOW: usize = 4_096;

/// One look at the books.
pub(super) struct BatchScheduler<'a> {
    pub batch: &'a Batch,
    pub ledger: &'a BatchLedger,
    dispatcher: &'a Dispatcher,
    pub now: Time,
    /// What is free and not held for a gang.
    pub free_capacity: FreeCapacity,
    pub usage: Usage<'a>,
    /// Jobs that pass up nodes without their input.
    skipping: Vec<usize>,
    /// When another look may decide otherwise, although nothing has happened.
    pub wake_at: Time,
}

/// What a job asks for: so many tasks at once.
#[derive(Clone, Copy)]
pub(super) struct TaskRequest {
    pub job: usize,
    pub count: usize,
    /// Of each task.
    pub need: Resources,
}

impl TaskRequest {
    pub fn total(&self) -> Amounts {
        self.need.amounts::<i64>().map(|amount| amount * self.count as i64)
    }
}

pub(super) enum Step {
    /// Tasks of a job get their nodes.
    Place(usize, Vec<(TaskId, NodeId)>),
    /// A gang holds room on one more node.
    Hold(TaskRequest, NodeId),
    Reclaim(Claim),
}

impl Batch {
    /// When a task is expected to end that starts now on a node of this speed.
    pub(super) fn expected_end(&self, member: BatchTask, speed: u32, now: Time) -> Time {
        let left = self.plan.stages[member.job][member.stage].tasks[member.index]
            .expected_work
            .saturating_sub(member.checkpointed_work);
        now + Duration((left.0 as f64 * 1_000.0 / f64::from(speed)).min(Duration::LONGEST.0 as f64) as u64)
    }
}

impl Dispatcher {
    /// What is free on the nodes that take tasks.
    fn free_capacity(&self) -> FreeCapacity {
        let rule = self.eligibility(&Resources::default());
        FreeCapacity(self.nodes.iter().map(|node| rule.admits(node).then_some(node.free)).collect())
    }
}

impl<'a> BatchScheduler<'a> {
    pub fn new(batch: &'a Batch, ledger: &'a BatchLedger, dispatcher: &'a Dispatcher, now: Time) -> Self {
        let up = dispatcher.nodes.iter().filter(|node| node.up).map(|node| node.capacity.amounts::<i64>());
        let total = up.fold([0; 3], |sum: Amounts, node| std::array::from_fn(|it| sum[it] + node[it]));
        let free_capacity = dispatcher.free_capacity();
        let usage = batch.plan.queues.usage(total);
        let mut scheduler =
            Self { batch, ledger, dispatcher, now, free_capacity, usage, skipping: Vec::new(), wake_at: Time::NEVER };
        for (job, ledger) in
            ledger.jobs.iter().enumerate().filter(|(_, it)| it.assignments.len() + it.held_nodes.len() > 0)
        {
            scheduler.usage.add(batch.plan.queue_of[job], ledger.used, 1);
            let need = scheduler.need(job);
            for node in &ledger.held_nodes {
                scheduler.free_capacity.take(*node, &need);
            }
        }
        scheduler
    }

    pub fn stage(&self, job: usize) -> &'a StagePlan {
        &self.batch.plan.stages[job][self.batch.jobs[job].stage]
    }

    pub fn need(&self, job: usize) -> Resources {
        self.dispatcher.need(&self.stage(job).attributes.demand)
    }

    /// `None` for a job that has nothing to start.
    pub fn request(&self, job: usize) -> Option<TaskRequest> {
        let ledgers = &self.ledger.jobs[job];
        let progress = &self.batch.jobs[job];
        ledgers.waiting.front()?;
        let missing = self.stage(job).gang_size.saturating_sub(progress.done);
        let count = match if missing > 1 { ledgers.placed_originals(progress.stage).count() } else { missing } {
            placed if placed >= missing => 1,
            0 => missing,
            _ => return None, // a broken gang, whose members are on their way back
        };
        (ledgers.waiting.len() >= count).then(|| TaskRequest { job, count, need: self.need(job) })
    }

    /// What jobs ask for and their queues may hold, in the order in which they are served. A job that waits for its queue to
    /// fall below its `max` is not passed within that queue, unless every job may pass.
    pub fn requests(&self) -> Vec<TaskRequest> {
        let plan = &self.batch.plan;
        let mut asks = Vec::new();
        for queue in self.usage.order() {
            for ask in plan.jobs_by_queue[queue].iter().filter_map(|job| self.request(*job)) {
                if self.usage.admits(queue, ask.total()) {
                    asks.push(ask);
                } else if plan.spec.gangs != GangAdmission::Skip && self.usage.could_admit(queue, ask.total()) {
                    break;
                }
            }
        }
        if self.batch.plan.spec.gangs == GangAdmission::OneByOne {
            asks.order_by_key(|ask| self.ledger.jobs[ask.job].held_nodes.len());
        }
        asks
    }

    fn next(&mut self) -> Option<Step> {
        let spec = &self.batch.plan.spec;
        let asks = self.requests();
        if let Some(claim) = &self.ledger.claim {
            let own = asks.iter().find(|ask| ask.job == claim.job);
            if let Some(places) = own.and_then(|ask| self.choose(*ask, None, false)) {
                return Some(Step::Place(claim.job, places));
            }
            if !claim.victims.is_empty() {
                claim.nodes.iter().for_each(|node| self.free_capacity.0[node.index()] = None);
            }
        }
        let may_claim = spec.reclaim && self.ledger.claim.as_ref().is_none_or(|claim| claim.victims.is_empty());
        let mut blocked = Vec::new();
        let mut reservation = None;
        let mut claimed = Vec::new();
        // Jobs that are alike are many, and each count goes over all nodes.
        let mut counted: Option<(Resources, u64)> = None;
        for ask in asks {
            if spec.gangs == GangAdmission::OneByOne && ask.count > 1 {
                match self.hold(ask) {
                    Some(step) => return Some(step),
                    None => continue,
                }
            }
            let fit =
                counted.filter(|it| it.0 == ask.need).map_or_else(|| self.free_capacity.count(&ask.need), |it| it.1);
            counted = Some((ask.need, fit));
            if fit >= ask.count as u64 {
                reservation = reservation.or_else(|| self.reserve(&std::mem::take(&mut blocked)));
                match self.choose(ask, reservation.clone(), true) {
                    Some(places) => return Some(Step::Place(ask.job, places)),
                    None => continue,
                }
            }
            let queue = self.batch.plan.queue_of[ask.job];
            // A claim goes over all running tasks: one for each size that a queue asks for.
            if may_claim && !claimed.contains(&(queue, ask.total())) {
                claimed.push((queue, ask.total()));
                if let Some(claim) = self.claim(ask) {
                    return Some(Step::Reclaim(claim));
                }
            }
            match spec.gangs {
                GangAdmission::Strict if self.could_fit(ask) => return None,
                GangAdmission::Backfill => blocked.push(ask),
                _ => {}
            }
        }
        self.ledger.copies.first()?;
        self.place_copy(reservation.or_else(|| self.reserve(&blocked)).as_ref())
    }

    /// Whether it would fit if no task of a job ran. One that would not holds no other back.
    fn could_fit(&self, ask: TaskRequest) -> bool {
        self.reserve(&[ask]).is_some()
    }

    /// Room for the first of these that will ever have some.
    pub fn reserve(&self, blocked: &[TaskRequest]) -> Option<Reservation> {
        blocked.iter().find_map(|ask| {
            let given = self.ledger.jobs.iter().flat_map(|job| &job.assignments);
            let ending = given.map(|given| (given.expected_end.max(self.now), given.node, given.need)).collect();
            Reservation::new(self.free_capacity.clone(), ending, ask.need, ask.count as u64)
        })
    }

    fn end_on(&self, task: TaskId, node: NodeId) -> Time {
        let speed = self.dispatcher.nodes[node.index()].speed;
        self.batch.batch_task(task).map_or(Time::NEVER, |member| self.batch.expected_end(member, speed, self.now))
    }

    /// The best of some nodes for a task.
    fn node_for(
        &self,
        (task, need): (TaskId, &Resources),
        among: &mut dyn Iterator<Item = NodeId>,
        room: &FreeCapacity,
        reservation: Option<&Reservation>,
    ) -> Option<NodeId> {
        let is_allowed = |node: &NodeId| {
            reservation.is_none_or(|it| room.on(*node, need) > 0 && it.allows(*node, need, self.end_on(task, *node)))
        };
        room.widest(&mut among.filter(is_allowed), need)
    }

    /// Nodes for all that a job asks for, or for none.
    fn choose(
        &mut self,
        ask: TaskRequest,
        mut reservation: Option<Reservation>,
        may_pass: bool,
    ) -> Option<Vec<(TaskId, NodeId)>> {
        let stage = self.stage(ask.job);
        let ledgers = &self.ledger.jobs[ask.job];
        let need = &ask.need;
        let local = |(task, index): (TaskId, usize), room: &FreeCapacity, reservation: Option<&Reservation>| {
            self.node_for((task, need), &mut stage.block_holders(index).iter().copied(), room, reservation)
        };
        if ask.count == 1 && !stage.block_holders(0).is_empty() {
            let found = |waiting: &(TaskId, usize)| {
                Some((waiting.0, local(*waiting, &self.free_capacity, reservation.as_ref())?))
            };
            if let Some(place) = ledgers.waiting.iter().take(WINDOW).find_map(found) {
                return Some(vec![place]);
            }
            let until = ledgers.skipping_since.unwrap_or(self.now) + self.batch.plan.spec.locality_wait;
            if may_pass && self.now < until {
                self.skipping.push(ask.job);
                self.wake_at = self.wake_at.min(until);
                return None;
            }
        }
        let mut room = self.free_capacity.clone();
        let mut places = Vec::new();
        for &(task, index) in ledgers.waiting.iter().take(ask.count) {
            let anywhere = || self.node_for((task, need), &mut room.nodes(), &room, reservation.as_ref());
            let node = local((task, index), &room, reservation.as_ref()).or_else(anywhere)?;
            room.take(node, need);
            if let Some(reservation) = &mut reservation {
                reservation.pass(node, need, self.end_on(task, node));
            }
            places.push((task, node));
        }
        Some(places)
    }

    /// A gang that is placed one by one holds one more place, or starts on those that it has.
    fn hold(&self, ask: TaskRequest) -> Option<Step> {
        let ledgers = &self.ledger.jobs[ask.job];
        if ledgers.held_nodes.len() < ask.count {
            return Some(Step::Hold(ask, self.free_capacity.widest(&mut self.free_capacity.nodes(), &ask.need)?));
        }
        Some(Step::Place(
            ask.job,
            ledgers.waiting.iter().map(|(task, _)| *task).zip(ledgers.held_nodes.clone()).collect(),
        ))
    }

    /// A copy goes to a node that is not slow and does not have its original.
    fn place_copy(&self, reservation: Option<&Reservation>) -> Option<Step> {
        self.ledger.copies.iter().filter_map(|copy| self.batch.batch_task(*copy)).find_map(|copy| {
            let need = self.need(copy.job);
            let is_original =
                |task| self.batch.batch_task(task).is_some_and(|it| (it.stage, it.index) == (copy.stage, copy.index));
            let taken = self.ledger.jobs[copy.job]
                .assignments
                .iter()
                .find(|given| is_original(given.task))
                .map(|given| given.node);
            let is_fit = |node: &NodeId| Some(*node) != taken && self.batch.slow_nodes.get(node.index()) != Some(&true);
            let holders = self.stage(copy.job).block_holders(copy.index);
            let on = |among: &mut dyn Iterator<Item = NodeId>| {
                self.node_for((copy.task, &need), &mut among.filter(is_fit), &self.free_capacity, reservation)
            };
            let node = on(&mut holders.iter().copied()).or_else(|| on(&mut self.free_capacity.nodes()))?;
            let is_admitted = self.usage.admits(self.batch.plan.queue_of[copy.job], need.amounts());
            is_admitted.then(|| Step::Place(copy.job, vec![(copy.task, node)]))
        })
    }
}

impl World {
    pub(super) fn batch_scheduler(&self, control: ReplicaId) -> BatchScheduler<'_> {
        let batch = self.batch();
        BatchScheduler::new(
            batch,
            &batch.ledgers[control.index()],
            &self.control_nodes[control.index()].dispatcher,
            self.now,
        )
    }

    /// Why no job can start, in a cluster where nothing runs; `None` when one could.
    pub(in crate::world) fn gang_obstacle(&self) -> Option<Cause> {
        let (control, dispatcher) = self.acting_dispatcher()?;
        let ledgers = self.batch().ledgers.get(control.index()).filter(|ledgers| !ledgers.jobs.is_empty())?;
        let scheduler = BatchScheduler::new(self.batch(), ledgers, dispatcher, self.now);
        let is_asked = (0..ledgers.jobs.len()).any(|job| scheduler.request(job).is_some());
        let is_short = |ask: &TaskRequest| {
            scheduler.free_capacity.count(&ask.need)
                < ask.count.saturating_sub(ledgers.jobs[ask.job].held_nodes.len()) as u64
        };
        let holders = ledgers.jobs.iter().filter(|job| !job.held_nodes.is_empty()).count();
        let is_stuck = is_asked
            && dispatcher.central_queue.is_empty()
            && dispatcher.nodes.iter().all(|node| node.active == 0)
            && scheduler.requests().iter().all(is_short);
        is_stuck.then_some(if holders > 1 { Cause::GangDeadlock } else { Cause::GangTooLarge })
    }

    /// Gives out what can be given out of jobs, and recalls what has to stop.
    #[inline(never)]
    pub(in crate::world) fn schedule_jobs(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        if self.replicated_plane.is_some() && !self.control_nodes[control.index()].serving {
            return;
        }
        self.batch_mut().batch_ledger_mut(control);
        self.withdraw_cancelled(control, sink);
        self.stop_broken_gangs(control, sink);
        self.drop_stale_holds(control);
        let mut wake = self.send_recalls(control, sink);
        // The room that the central queue makes is its own.
        while self.control_nodes[control.index()].dispatcher.recalled.is_empty() {
            let mut scheduler = self.batch_scheduler(control);
            let step = scheduler.next();
            let BatchScheduler { skipping, wake_at: again, .. } = scheduler;
            let now = self.now;
            let ledgers = self.batch_mut().batch_ledger_mut(control);
            for job in skipping {
                ledgers.jobs[job].skipping_since.get_or_insert(now);
            }
            ledgers.claim.take_if(|claim| claim.victims.is_empty());
            match step {
                Some(Step::Place(job, places)) => self.place_batch_tasks(control, job, &places, sink),
                Some(Step::Hold(ask, node)) => {
                    let holds = &mut ledgers.jobs[ask.job].held_nodes;
                    holds.push(node);
                    let job = ask.job as u16;
                    let held = holds.len() as u32;
                    let needed = ask.count as u32;
                    self.emit_job_event(
                        sink,
                        Site::Control(control),
                        None,
                        JobEvent::GangHolding { job, held, needed },
                    );
                }
                Some(Step::Reclaim(claim)) => {
                    self.mark_victims(control, claim, sink);
                    wake = wake.min(self.send_recalls(control, sink));
                }
                None => {
                    wake = wake.min(again);
                    break;
                }
            }
        }
        self.note_starved(control);
        let last = std::mem::replace(&mut self.batch_mut().wake_timer, TimerId::NONE);
        self.event_queue.cancel(last);
        self.batch_mut().wake_timer = self.set_timer_at(wake, Timer::Reschedule);
    }

    /// Room that is held is lost with its node, to a task of the central queue, or with its job.
    fn drop_stale_holds(&mut self, control: ReplicaId) {
        if self.batch().plan.spec.gangs != GangAdmission::OneByOne {
            return;
        }
        let mut room = self.control_nodes[control.index()].dispatcher.free_capacity();
        let scheduler = self.batch_scheduler(control);
        let asks: Vec<_> = (0..self.batch().jobs.len()).map(|job| scheduler.request(job)).collect();
        for (ledgers, ask) in self.batch_mut().batch_ledger_mut(control).jobs.iter_mut().zip(asks) {
            ledgers.held_nodes.truncate(ask.filter(|ask| ask.count > 1).map_or(0, |ask| ask.count));
            ledgers.held_nodes.retain(|node| ask.is_some_and(|ask| room.take(*node, &ask.need)));
        }
    }

    fn place_batch_tasks(
        &mut self,
        control: ReplicaId,
        job: usize,
        places: &[(TaskId, NodeId)],
        sink: &mut AnySink<'_>,
    ) {
        let admitted = JobEvent::GangAdmitted { job: job as u16, members: places.len() as u32 };
        let cause =
            (places.len() > 1).then(|| self.emit_job_event(sink, Site::Control(control), None, admitted)).flatten();
        for &(task, node) in places {
            let batch = self.batch_mut();
            let is_local = batch
                .batch_task(task)
                .is_some_and(|it| batch.plan.stages[job][it.stage].block_holders(it.index).contains(&node));
            let BatchLedger { jobs, copies, claim } = batch.batch_ledger_mut(control);
            let ledgers = &mut jobs[job];
            match ledgers.waiting.binary_search_by_key(&task, |(task, _)| *task) {
                Ok(place) => drop(ledgers.waiting.remove(place)),
                Err(_) => copies.retain(|copy| *copy != task),
            }
            ledgers.held_nodes.clear();
            ledgers.skipping_since.take_if(|_| is_local || ledgers.waiting.is_empty());
            claim.take_if(|claim| claim.job == job);
            let Some(item) = self.queue_item(control, task).map(|item| self.resume_from_checkpoint(item)) else {
                continue;
            };
            if sink.on {
                self.control_nodes[control.index()].dispatcher.mark_eligible(&item.demand);
            }
            let need = self.control_nodes[control.index()].dispatcher.need(&item.demand);
            self.record_batch_assignment(control, task, node, need);
            self.propose_assignment(control, &item, node, Rule::Batch, cause, sink);
        }
    }
}
