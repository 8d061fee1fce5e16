//! The batch scheduler: picks the next tasks of jobs, and their nodes. A job runs as a sequence of
//! stages, each with its own tasks.
//!
//! A job requests one task, or its gang's minimum number of tasks at once. The requests are served
//! in the order of their [line](super::line).
//!
//! On a network without latency, a message is handled during the call that sends it. So
//! [`BatchScheduler`] decides only one step from the current state, and the world executes that
//! step before the next is decided.

use super::Batch;
use super::batch_ledger::{BatchLedger, PreemptionClaim};
use super::plan::StagePlan;
use super::precedence::{Constraints, HeadReservation, PassedRequests};
use crate::ledger::Ledger;
use crate::progress::Cause;
use crate::world::clients::source::Tasks;
use crate::world::context::{Context, ReadContext, context, read_context};
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::setup::Setup;
use crate::world::workers::table::Workers;
use crate::world::{Timer, World};
use std::cell::OnceCell;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{NodeId, ReplicaId, Resources, TaskId};
use switchyard_policies::batch::hierarchy::{Amounts, Usage};
use switchyard_policies::batch::room::FreeCapacity;
use switchyard_policies::queue::Item;
use switchyard_scenario::GangAdmission;
use switchyard_trace::trace::{AnySink, JobEvent, RejectReason, Rule, Site};

/// A short-lived view of the leader's state, from which one scheduling step is decided.
pub(super) struct BatchScheduler<'a> {
    pub batch: &'a Batch,
    /// The leader's record of each job's waiting and assigned tasks, and of the speculative copies.
    pub ledger: &'a BatchLedger,
    /// The control plane's replicated state.
    pub cluster_ledger: &'a Ledger,
    pub dispatcher: &'a Dispatcher,
    pub tasks: &'a Tasks,
    pub workers: &'a Workers,
    pub setup: &'a Setup,
    pub now: Time,
    /// The capacity that is free and not held for a gang.
    pub free_capacity: FreeCapacity,
    pub usage: Usage<'a>,
    /// The demand of the task that the central queue offers, if it offers one.
    pub head_demand: Option<Resources>,
    /// The cached result of [`Self::head_reservation`].
    pub head: OnceCell<Option<HeadReservation>>,
    /// The jobs that are skipping nodes that lack their input.
    pub skipping: Vec<usize>,
    /// The earliest time at which the decision may change even if no event occurs.
    pub wake_at: Time,
}

/// A job's request to start `count` tasks at once.
#[derive(Clone, Copy)]
pub(super) struct TaskRequest {
    pub job: usize,
    /// The queue of the job.
    pub queue: usize,
    pub count: usize,
    /// The resources that each task reserves on its node.
    pub need: Resources,
    /// The resources that each task counts for in its queue. Unlike `need`, they include the CPU
    /// under processor sharing.
    pub demand: Resources,
    /// The speculative copy that is to start, if the request is for one.
    pub copy: Option<TaskId>,
}

impl TaskRequest {
    pub fn total_demand(&self) -> Amounts {
        self.demand.amounts::<i64>().map(|amount| amount * self.count as i64)
    }

    /// Returns whether both requests ask for the same tasks in the same queue.
    pub fn is_like(&self, other: &Self) -> bool {
        (self.queue, self.count, self.demand) == (other.queue, other.count, other.demand)
    }
}

pub(super) enum Step {
    /// Assigns tasks of the job with this index to nodes.
    Place(usize, Vec<(TaskId, NodeId)>),
    /// Holds capacity on a node for one more member of a gang.
    Hold(TaskRequest, NodeId),
    /// Preempts tasks to free the capacity that a job claims.
    Reclaim(PreemptionClaim),
}

impl Batch {
    pub(super) fn scheduler<'a>(
        &'a self,
        control: ReplicaId,
        cx: &ReadContext<'a>,
    ) -> BatchScheduler<'a> {
        BatchScheduler::new(
            self,
            &self.ledgers[control.index()],
            cx.control_plane.dispatcher(control),
            cx,
        )
    }

    /// Returns the reason why no job can start in an idle cluster, or `None` if one could.
    pub fn gang_obstacle(&self, cx: &ReadContext<'_>) -> Option<Cause> {
        let (control, dispatcher) = cx.control_plane.acting_dispatcher()?;
        let batch_ledger = self
            .ledgers
            .get(control.index())
            .filter(|batch_ledger| !batch_ledger.jobs.is_empty())?;
        let scheduler = BatchScheduler::new(self, batch_ledger, dispatcher, cx);
        let has_requests = (0..batch_ledger.jobs.len()).any(|job| scheduler.request(job).is_some());
        let lacks_capacity = |request: &TaskRequest| {
            scheduler.free_capacity.total_fit_count(&request.need)
                < request.count.saturating_sub(batch_ledger.jobs[request.job].held_nodes.len())
                    as u64
        };
        let holders = batch_ledger.jobs.iter().filter(|job| !job.held_nodes.is_empty()).count();
        let is_stuck = has_requests
            && dispatcher.central_queue.is_empty()
            && dispatcher.nodes.iter().all(|node| node.active == 0)
            && scheduler.requests().iter().all(lacks_capacity);
        is_stuck.then_some(if holders > 1 { Cause::GangDeadlock } else { Cause::GangTooLarge })
    }

    /// Drops held capacity if its node is gone, a task of the central queue has taken it, or its
    /// job no longer needs it.
    fn drop_stale_holds(&mut self, control: ReplicaId, cx: &ReadContext<'_>) {
        if self.plan.spec.gangs != GangAdmission::OneByOne {
            return;
        }
        let mut capacity = cx.control_plane.dispatcher(control).free_capacity();
        let scheduler = self.scheduler(control, cx);
        let requests: Vec<_> = (0..self.jobs.len()).map(|job| scheduler.request(job)).collect();
        for (job_ledger, request) in self.batch_ledger_mut(control).jobs.iter_mut().zip(requests) {
            job_ledger.held_nodes.truncate(
                request.filter(|request| request.count > 1).map_or(0, |request| request.count),
            );
            job_ledger.held_nodes.retain(|node| {
                request.is_some_and(|request| capacity.try_allocate(*node, &request.need))
            });
        }
    }

    /// Moves `task` from the waiting tasks to the assignments, and returns the item to propose.
    fn assign_waiting_task(
        &mut self,
        control: ReplicaId,
        job: usize,
        task: TaskId,
        node: NodeId,
        emits_events: bool,
        cx: &mut Context<'_>,
    ) -> Option<Item> {
        let is_local =
            self.batch_task(task).is_some_and(|batch_task| self.holds_input(batch_task, node));
        let BatchLedger { jobs, copies, claim, .. } = self.batch_ledger_mut(control);
        let job_ledger = &mut jobs[job];
        match job_ledger.waiting.binary_search_by_key(&task, |(task, _)| *task) {
            Ok(index) => drop(job_ledger.waiting.remove(index)),
            Err(_) => copies.retain(|copy| *copy != task),
        }
        job_ledger.held_nodes.clear();
        if is_local || job_ledger.waiting.is_empty() {
            job_ledger.skipping_since = None;
        }
        claim.take_if(|claim| claim.job == job);

        let now = cx.timeline.now;
        let item = cx.control_plane.nodes[control.index()].queue_item(task, cx.tasks, now)?;
        let item = self.resume_from_checkpoint(item, cx.workers, cx.tasks, now);

        if emits_events {
            cx.control_plane.dispatcher_mut(control).mark_eligible(&item.demand);
        }
        let need = cx.control_plane.dispatcher(control).resources_to_reserve(&item.demand);
        self.record_assignment(control, task, node, need);
        Some(item)
    }
}

fn add_resources(sum: &mut Amounts, resources: &Resources) {
    for (sum, amount) in sum.iter_mut().zip(resources.amounts::<i64>()) {
        *sum += amount;
    }
}

impl<'a> BatchScheduler<'a> {
    pub fn new(
        batch: &'a Batch,
        ledger: &'a BatchLedger,
        dispatcher: &'a Dispatcher,
        cx: &ReadContext<'a>,
    ) -> Self {
        // The guarantees divide what is free and what jobs hold, but a `max` is a share of all.
        let mut total = [0; 3];
        let mut available = [0; 3];
        for node in dispatcher.nodes.iter().filter(|node| node.up) {
            let load = ledger.loads.get(node.id.index()).copied().unwrap_or_default();
            add_resources(&mut total, &node.capacity);
            add_resources(&mut available, &node.free);
            add_resources(&mut available, &load.reserved);
        }
        let usage = batch.plan.queues.empty_usage(total).with_available(available);
        let free_capacity = dispatcher.free_capacity();
        let mut scheduler = Self {
            batch,
            ledger,
            cluster_ledger: cx.control_plane.ledger(),
            dispatcher,
            tasks: cx.tasks,
            workers: cx.workers,
            setup: cx.setup,
            now: cx.now,
            free_capacity,
            usage,
            head_demand: None,
            head: OnceCell::new(),
            skipping: Vec::new(),
            wake_at: Time::NEVER,
        };

        for (job, ledger) in ledger.jobs.iter().enumerate().filter(|(_, job_ledger)| {
            job_ledger.assignments.len() + job_ledger.held_nodes.len() > 0
        }) {
            scheduler.usage.add(batch.plan.queue_of[job], ledger.used, 1);
            let need = scheduler.task_demand(job);
            for node in &ledger.held_nodes {
                scheduler.free_capacity.try_allocate(*node, &need);
            }
        }
        scheduler
    }

    pub fn stage(&self, job: usize) -> &'a StagePlan {
        &self.batch.plan.stages[job][self.batch.jobs[job].stage]
    }

    pub fn task_demand(&self, job: usize) -> Resources {
        self.dispatcher.resources_to_reserve(&self.stage(job).attributes.demand)
    }

    /// Returns the next request of `job`, or `None` if it has nothing to start.
    pub fn request(&self, job: usize) -> Option<TaskRequest> {
        let job_ledger = &self.ledger.jobs[job];
        let progress = &self.batch.jobs[job];
        job_ledger.waiting.front()?;
        let missing = self.stage(job).gang_size.saturating_sub(progress.completed_tasks);
        let count = match if missing > 1 {
            job_ledger.placed_originals(progress.stage).count()
        } else {
            missing
        } {
            placed if placed >= missing => 1,
            0 => missing,
            _ => return None, // an incomplete gang, whose remaining members are being recalled
        };
        (job_ledger.waiting.len() >= count).then(|| self.request_of(job, count))
    }

    /// Returns a request for `count` tasks of the current stage of `job`.
    pub fn request_of(&self, job: usize, count: usize) -> TaskRequest {
        TaskRequest {
            job,
            queue: self.batch.plan.queue_of[job],
            count,
            need: self.task_demand(job),
            demand: self.stage(job).attributes.demand,
            copy: None,
        }
    }

    /// Returns the queue whose `max` keeps `request` waiting, if any.
    pub fn limiting_queue(&self, request: &TaskRequest) -> Option<usize> {
        self.usage.limiting_queue(request.queue, request.total_demand())
    }

    fn next_step(&mut self) -> Option<Step> {
        let spec = &self.batch.plan.spec;
        let requests = self.line();
        if let Some(claim) = &self.ledger.claim {
            let claimant = requests.iter().find(|it| it.job == claim.job && it.copy.is_none());
            if let Some(request) = claimant
                && self.limiting_queue(request).is_none()
            {
                // The claim was checked against the central queue when it was planned.
                let head = self.head_reservation().filter(|head| !claim.nodes.contains(&head.node));
                let constraints = Constraints { head, ..Constraints::default() };
                if let Some(placements) = self.choose_nodes(*request, constraints, false) {
                    return Some(Step::Place(claim.job, placements));
                }
            }
            if !claim.victims.is_empty() {
                for node in &claim.nodes {
                    self.free_capacity.0[node.index()] = None;
                }
                // The victims that have stopped must not use up the limit again on other nodes.
                if claim.is_limited
                    && let Some(request) = claimant
                {
                    self.usage.add(request.queue, request.total_demand(), 1);
                }
            }
        }

        let may_claim =
            spec.reclaim && self.ledger.claim.as_ref().is_none_or(|claim| claim.victims.is_empty());
        let mut passed = PassedRequests::default();
        let mut claimed = Vec::new();
        // Cache the last count, because many jobs have the same demand and each count visits all
        // nodes.
        let mut cached_count: Option<(Resources, u64)> = None;
        for request in requests {
            if request.copy.is_some() {
                match self.place_copy(request, &mut passed) {
                    Some(step) => return Some(step),
                    None => continue,
                }
            }
            if self.limiting_queue(&request).is_some() {
                if may_claim && let Some(claim) = self.claim_once(request, &mut claimed) {
                    return Some(Step::Reclaim(claim));
                }
                if matches!(spec.gangs, GangAdmission::Strict | GangAdmission::Backfill) {
                    passed.push_limited(request);
                }
                continue;
            }
            if spec.gangs == GangAdmission::OneByOne && request.count > 1 {
                match self.hold(request) {
                    Some(step) => return Some(step),
                    None => continue,
                }
            }

            let fitting_tasks = cached_count.filter(|(need, _)| *need == request.need).map_or_else(
                || self.free_capacity.total_fit_count(&request.need),
                |(_, count)| count,
            );
            cached_count = Some((request.need, fitting_tasks));
            let fits = fitting_tasks >= request.count as u64;
            let deadline = self.deadline(request, spec.reclaim, &passed);
            if fits {
                let constraints = self.constraints(request, spec.reclaim, deadline, &mut passed);
                if let Some(placements) = self.choose_nodes(request, constraints, true) {
                    return Some(Step::Place(request.job, placements));
                }
            }
            // A job that waits for locality or for its turn under a `max` does not lack capacity.
            if deadline.is_some() || self.skipping.last() == Some(&request.job) {
                continue;
            }

            if may_claim && let Some(claim) = self.claim_once(request, &mut claimed) {
                return Some(Step::Reclaim(claim));
            }
            match spec.gangs {
                GangAdmission::Strict if fits || self.could_fit(request) => return None,
                GangAdmission::Backfill => passed.push_blocked(request),
                _ => {}
            }
        }
        None
    }
}

impl World {
    /// Assigns all batch tasks that can start now, and recalls those that must stop.
    #[inline(never)]
    pub(in crate::world) fn schedule_jobs(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        if self.control_plane.is_replicated() && !self.control_plane.nodes[control.index()].serving
        {
            return;
        }

        let batch = self.batch_jobs.expect_jobs_mut();
        // The first use creates the ledger, which the steps below index directly.
        batch.batch_ledger_mut(control);
        for (task, cause) in batch.cancelled.clone() {
            if self.batch_jobs.expect_jobs_mut().withdraw_cancelled(control, task, cause) {
                self.reject(control, task, RejectReason::Dropped, cause, sink);
            }
        }

        let batch = self.batch_jobs.expect_jobs_mut();
        batch.stop_incomplete_gangs(control, &mut self.timeline, sink);
        batch.drop_stale_holds(control, &read_context!(self));
        let mut next_wake = self.send_recalls(control, sink);

        let central_queue = &mut self.control_plane.dispatcher_mut(control).central_queue;
        let head_demand = central_queue.peek(self.timeline.now).map(|head| head.demand);

        // Wait while the central queue is preempting tasks, because the freed capacity is meant for
        // that queue.
        while self.control_plane.dispatcher(control).recalled.is_empty() {
            let batch = self.batch_jobs.expect_jobs_mut();
            let mut scheduler = batch.scheduler(control, &read_context!(self));
            scheduler.head_demand = head_demand;
            let step = scheduler.next_step();
            let BatchScheduler { skipping, wake_at: retry_at, .. } = scheduler;

            let now = self.timeline.now;
            let batch_ledger = batch.batch_ledger_mut(control);
            for job in skipping {
                batch_ledger.jobs[job].skipping_since.get_or_insert(now);
            }
            batch_ledger.claim.take_if(|claim| claim.victims.is_empty());

            match step {
                Some(Step::Place(job, placements)) => {
                    batch.record_turn(job);
                    self.place_batch_tasks(control, job, &placements, sink)
                }
                Some(Step::Hold(request, node)) => {
                    let holds = &mut batch_ledger.jobs[request.job].held_nodes;
                    holds.push(node);
                    let job = request.job as u16;
                    let held = holds.len() as u32;
                    let needed = request.count as u32;
                    self.timeline.emit_job_event(
                        sink,
                        Site::Control(control),
                        None,
                        JobEvent::GangHolding { job, held, needed },
                    );
                }
                Some(Step::Reclaim(claim)) => {
                    batch.mark_victims(control, claim, &mut self.timeline, sink);
                    next_wake = next_wake.min(self.send_recalls(control, sink));
                }
                None => {
                    next_wake = next_wake.min(retry_at);
                    break;
                }
            }
        }

        let batch = self.batch_jobs.expect_jobs_mut();
        batch.record_reservations(control, &read_context!(self));
        batch.record_starved_queues(control, &read_context!(self));
        let previous_timer = std::mem::replace(&mut batch.wake_timer, TimerId::NONE);
        self.timeline.event_queue.cancel(previous_timer);
        batch.wake_timer = self.timeline.set_timer_at(next_wake, Timer::Reschedule);
    }

    fn place_batch_tasks(
        &mut self,
        control: ReplicaId,
        job: usize,
        placements: &[(TaskId, NodeId)],
        sink: &mut AnySink<'_>,
    ) {
        let admitted = JobEvent::GangAdmitted { job: job as u16, members: placements.len() as u32 };
        let cause = if placements.len() > 1 {
            self.timeline.emit_job_event(sink, Site::Control(control), None, admitted)
        } else {
            None
        };

        for &(task, node) in placements {
            if let Some(item) = self.batch_jobs.expect_jobs_mut().assign_waiting_task(
                control,
                job,
                task,
                node,
                sink.is_enabled,
                &mut context!(self),
            ) {
                self.propose_assignment(control, &item, node, Rule::Batch, cause, sink);
            }
        }
    }
}
