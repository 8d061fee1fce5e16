//! The line in which jobs ask for capacity.
//!
//! Queues are served in the order of their hierarchy, and a queue's jobs by priority and arrival. A
//! speculative copy stands where its job does. Queues that use equal parts of their guarantees take
//! turns.
//!
//! That order changes whenever a task ends, so a job could lose its position just as its room
//! becomes free. The first job in line therefore stays ahead of the other queues until it starts.
//! So does the first job under each `max` that several queues share, but only among those queues.

use super::Batch;
use super::scheduler::{BatchScheduler, TaskRequest};
use crate::world::context::ReadContext;
use switchyard_base::ids::{NodeId, ReplicaId};
use switchyard_base::order::Sort as _;
use switchyard_scenario::GangAdmission;

/// The queue below which a reservation holds, or `None` for the whole cluster.
type Scope = Option<usize>;

/// The part of the order that the usage of the queues does not determine. Every leader knows it.
#[derive(Clone, Default)]
pub(super) struct Line {
    /// The jobs that have a reservation and run no task, those of inner scopes first.
    reserved_jobs: Vec<(usize, Scope)>,
    /// The number of each queue's latest start among all starts, or 0 before its first.
    last_turns: Vec<u64>,
    turn_count: u64,
}

impl Batch {
    /// Records that tasks of `job` start.
    pub(super) fn record_turn(&mut self, job: usize) {
        let line = &mut self.line;
        line.reserved_jobs.retain(|(reserved, _)| *reserved != job);
        line.turn_count += 1;
        for queue in self.plan.queues.path_to_root(self.plan.queue_of[job]) {
            line.last_turns.resize(line.last_turns.len().max(queue + 1), 0);
            line.last_turns[queue] = line.turn_count;
        }
    }

    /// Returns the number of times that tasks of a job have started.
    pub fn turn_count(&self) -> u64 {
        self.line.turn_count
    }

    /// Records, after a scheduling pass, which jobs have a reservation.
    pub(super) fn record_reservations(&mut self, control: ReplicaId, cx: &ReadContext<'_>) {
        let spec = &self.plan.spec;
        if spec.queues.len() < 2
            || !matches!(spec.gangs, GangAdmission::Backfill | GangAdmission::Strict)
        {
            return;
        }

        // A parent is listed before its children.
        let has_shared_max = |queue: &usize| {
            spec.queues[*queue].max < 1.0 && self.plan.jobs_by_queue[*queue].is_empty()
        };
        let scopes = (0..spec.queues.len()).rev().filter(has_shared_max).map(Some).chain([None]);
        let scheduler = self.scheduler(control, cx);
        let requests = scheduler.requests_with_limited();
        let reserve = |scope| Some((scheduler.job_to_reserve_for(&requests, scope)?, scope));
        self.line.reserved_jobs = scopes.filter_map(reserve).collect();
    }

    /// Returns the nodes that have room for a part of the first job in line.
    pub fn awaited_nodes(&self, control: ReplicaId, cx: &ReadContext<'_>) -> Vec<NodeId> {
        if self.ledgers.get(control.index()).is_none_or(|ledger| ledger.jobs.is_empty()) {
            return Vec::new();
        }
        let scheduler = self.scheduler(control, cx);
        let first = scheduler.requests().into_iter().find(|request| scheduler.will_fit(*request));
        let Some(request) = first else { return Vec::new() };
        let capacity = &scheduler.free_capacity;
        capacity.nodes().filter(|node| capacity.fit_count_on(*node, &request.need) > 0).collect()
    }
}

impl BatchScheduler<'_> {
    /// Returns the jobs' requests that their queues' limits admit, in scheduling order.
    pub fn requests(&self) -> Vec<TaskRequest> {
        let mut requests = self.requests_with_limited();
        requests.retain(|request| self.limiting_queue(request).is_none());
        requests
    }

    /// Returns the jobs' requests in scheduling order, including those that wait for a queue to
    /// fall below its `max`.
    pub fn requests_with_limited(&self) -> Vec<TaskRequest> {
        let mut requests = self.line();
        requests.retain(|request| request.copy.is_none());
        requests
    }

    /// Returns the requests of jobs and of speculative copies in scheduling order. A job that waits
    /// at a `max` hides the later jobs of its queue, unless they may overtake it.
    pub fn line(&self) -> Vec<TaskRequest> {
        let plan = &self.batch.plan;
        let copies: Vec<_> =
            self.ledger.copies.iter().filter_map(|copy| self.batch.batch_task(*copy)).collect();
        let mut requests = Vec::new();
        for queue in self.usage.service_order_after(&self.batch.line.last_turns) {
            for &job in &plan.jobs_by_queue[queue] {
                if let Some(request) = self.request(job)
                    && self.usage.could_admit(queue, request.total_demand())
                {
                    requests.push(request);
                    if !self.usage.admits(queue, request.total_demand())
                        && matches!(
                            plan.spec.gangs,
                            GangAdmission::Strict | GangAdmission::OneByOne
                        )
                    {
                        break;
                    }
                }
                for copy in copies.iter().filter(|copy| copy.job == job) {
                    requests.push(TaskRequest { copy: Some(copy.task), ..self.request_of(job, 1) });
                }
            }
        }

        if plan.spec.gangs == GangAdmission::OneByOne {
            requests.order_by_key(|request| self.ledger.jobs[request.job].held_nodes.len());
        }
        for &(job, scope) in &self.batch.line.reserved_jobs {
            self.advance(&mut requests, job, scope);
        }
        requests
    }

    /// Moves `job` ahead of the other queues in `scope`, apart from the requests that could reclaim
    /// from it. Its own queue keeps its order, so that priorities hold.
    fn advance(&self, requests: &mut [TaskRequest], job: usize, scope: Scope) {
        let Some(end) = requests.iter().position(|request| request.job == job) else { return };
        let reserved = requests[end];
        let start = requests.iter().position(|it| self.is_within(it.queue, scope)).unwrap_or(end);
        let outranks = |other: &TaskRequest| {
            other.queue == reserved.queue && other.copy.is_none() && self.will_fit(*other)
        };
        if requests[start..end].iter().any(outranks) {
            return;
        }

        let may_reclaim = self.batch.plan.spec.reclaim;
        requests[start..=end].order_by_key(|request| {
            !(request.job == job || may_reclaim && self.could_preempt(*request, reserved))
        });
    }

    /// Returns the first job of `requests` in `scope`, if it lacks capacity and runs no task. A job
    /// that runs has had its turn, and a queue without a guarantee has no claim against the others.
    fn job_to_reserve_for(&self, requests: &[TaskRequest], scope: Scope) -> Option<usize> {
        let is_running = |job: usize| !self.ledger.jobs[job].assignments.is_empty();
        let position = requests.iter().position(|request| {
            // A job that waits at an inner `max` does not compete in this scope yet.
            let limit = self.limiting_queue(request);
            self.is_within(request.queue, scope)
                && limit.is_none_or(|limit| Some(limit) == scope || !self.is_within(limit, scope))
                && (is_running(request.job) || self.will_fit(*request))
        })?;

        let first = requests[position];
        let gives_way = self.ledger.jobs[first.job].skipping_since.is_some()
            || requests[..position].iter().any(|earlier| {
                self.is_within(earlier.queue, scope) && self.exceed_common_max(*earlier, first)
            });
        let has_guarantee = self.batch.plan.queues.guaranteed_share(first.queue) > 0.0;
        (has_guarantee && !gives_way && !is_running(first.job)).then_some(first.job)
    }

    fn is_within(&self, queue: usize, scope: Scope) -> bool {
        scope.is_none_or(|scope| self.batch.plan.queues.path_to_root(queue).any(|it| it == scope))
    }

    /// Returns whether the nodes have room for `request` now, or once their tasks have ended.
    fn will_fit(&self, request: TaskRequest) -> bool {
        self.free_capacity.total_fit_count(&request.need) >= request.count as u64
            || self.could_fit(request)
    }
}
