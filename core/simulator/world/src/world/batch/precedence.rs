//! The limits that waiting work puts on the requests behind it.
//!
//! A request must not delay the first task of the central queue. Depending on `gangs`, it must also
//! leave an earlier job the nodes that the job waits for, and the share that the job needs under
//! the `max` of a common queue.

use super::scheduler::{BatchScheduler, TaskRequest};
use std::cell::OnceCell;
use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Resources, TaskId};
use switchyard_base::order::sort_by_key;
use switchyard_policies::batch::hierarchy::Usage;
use switchyard_policies::batch::room::Reservation;
use switchyard_scenario::GangAdmission;

/// The conditions under which the tasks of a request may start.
#[derive(Default)]
pub(super) struct Constraints {
    pub head: Option<HeadReservation>,
    /// The nodes that are reserved for earlier jobs: one that lacks nodes, and one that waits at a
    /// common `max`.
    pub reservations: Vec<Reservation>,
    /// The time by which the tasks must end, because an earlier job then needs their share.
    pub deadline: Option<Time>,
}

impl Constraints {
    pub fn is_empty(&self) -> bool {
        self.head.is_none() && self.reservations.is_empty() && self.deadline.is_none()
    }

    /// Returns whether a task of size `need` may run on `node` until `end`.
    pub fn allows(&self, node: NodeId, need: &Resources, end: Time) -> bool {
        self.head.is_none_or(|mut head| head.try_admit(node, need, end))
            && self.reservations.iter().all(|reserved| reserved.allows(node, need, end))
            && self.deadline.is_none_or(|deadline| end <= deadline)
    }

    /// Records the start of a task that [`Self::allows`] accepted.
    pub fn record_start(&mut self, node: NodeId, need: &Resources, end: Time) {
        if let Some(head) = &mut self.head {
            head.try_admit(node, need, end);
        }
        for reservation in &mut self.reservations {
            reservation.record_backfill(node, need, end);
        }
    }
}

/// The reservation of the central queue's first task, on the node where it fits first.
#[derive(Clone, Copy)]
pub(super) struct HeadReservation {
    pub node: NodeId,
    pub at: Time,
    /// The resources of `node` that are free at the time `at`, beside those of the task.
    pub spare: Resources,
}

impl HeadReservation {
    /// Accounts for a task that runs on `node` until `end`. Returns `false` instead if that task
    /// would delay the reservation.
    fn try_admit(&mut self, node: NodeId, need: &Resources, end: Time) -> bool {
        if node == self.node && end > self.at {
            if !self.spare.fits(need) {
                return false;
            }
            self.spare.reserve(need);
        }
        true
    }
}

/// The requests that could not start in one scheduling step, and that later ones must respect.
/// Their reservations are made on demand, because each visits all running tasks.
#[derive(Default)]
pub(super) struct PassedRequests<'a> {
    /// The requests that lack nodes and have not been considered for `reservation`.
    blocked: Vec<TaskRequest>,
    /// The first blocked request that will fit, with its nodes.
    reservation: Option<(TaskRequest, Reservation)>,
    /// The requests that later ones must leave a share under each `max`.
    shares: Vec<(TaskRequest, OnceCell<Option<ShareReservation<'a>>>)>,
}

/// The predicted start of a request, and the usage of the queues just after it.
struct ShareReservation<'a> {
    at: Time,
    usage: Usage<'a>,
}

impl PassedRequests<'_> {
    /// Adds a request that waits for a queue to fall below its `max`.
    pub fn push_limited(&mut self, request: TaskRequest) {
        if self.shares.iter().all(|(earlier, _)| !earlier.is_like(&request)) {
            self.shares.push((request, OnceCell::new()));
        }
    }

    /// Adds a request that waits for nodes.
    pub fn push_blocked(&mut self, request: TaskRequest) {
        self.blocked.push(request);
        self.push_limited(request);
    }
}

impl<'a> BatchScheduler<'a> {
    /// Returns the constraints on `request`, which has this [`deadline`](Self::deadline) and comes
    /// after the `passed` requests.
    pub fn constraints(
        &self,
        request: TaskRequest,
        may_reclaim: bool,
        deadline: Option<Time>,
        passed: &mut PassedRequests<'a>,
    ) -> Constraints {
        if passed.reservation.is_none() {
            passed.reservation = self.reserve(&std::mem::take(&mut passed.blocked));
        }

        let mut reservations = Vec::new();
        let limited = self.reserve_for_limited(request, passed);
        for (holder, reservation) in passed.reservation.iter().chain(&limited) {
            if !may_reclaim || !self.could_preempt(request, *holder) {
                reservations.push(reservation.clone());
            }
        }
        Constraints { head: self.head_reservation(), reservations, deadline }
    }

    /// Returns the first of the `passed` requests that waits at a `max` above `request`, with the
    /// nodes that it needs once that `max` admits it.
    fn reserve_for_limited(
        &self,
        request: TaskRequest,
        passed: &PassedRequests<'a>,
    ) -> Option<(TaskRequest, Reservation)> {
        let queues = &self.batch.plan.queues;
        let (holder, share) = passed.shares.iter().find(|(earlier, _)| {
            let limit = self.limiting_queue(earlier);
            queues.path_to_root(request.queue).any(|queue| Some(queue) == limit)
        })?;
        let start = share.get_or_init(|| self.reserve_share(*holder)).as_ref()?.at;

        let mut ending = self.predicted_releases();
        for (end, ..) in &mut ending {
            *end = start.max(*end);
        }
        let capacity = self.free_capacity.clone();
        Some((*holder, Reservation::new(capacity, ending, holder.need, holder.count as u64)?))
    }

    /// Returns the time by which the tasks of `request` must end, if a `max` does not admit them
    /// together with one of the `passed` requests. In strict order, that time is zero.
    pub fn deadline(
        &self,
        request: TaskRequest,
        may_reclaim: bool,
        passed: &PassedRequests<'a>,
    ) -> Option<Time> {
        let (holder, share) = passed.shares.iter().find_map(|(earlier, share)| {
            if !self.exceed_common_max(*earlier, request) {
                return None;
            }
            Some((*earlier, share.get_or_init(|| self.reserve_share(*earlier)).as_ref()?))
        })?;

        if self.batch.plan.spec.gangs == GangAdmission::Strict {
            return Some(Time::ZERO);
        }
        let is_exempt = share.usage.admits(request.queue, request.total_demand())
            || (may_reclaim && self.could_preempt(request, holder));
        (!is_exempt).then_some(share.at)
    }

    /// Returns the reservation of the central queue's first task, if that waits for capacity.
    pub fn head_reservation(&self) -> Option<HeadReservation> {
        *self.head.get_or_init(|| self.reserve_for_head())
    }

    /// Returns whether starting tasks of size `need` on these nodes would delay `head`.
    pub fn delays_head(
        &self,
        mut head: HeadReservation,
        need: &Resources,
        placements: &[(TaskId, NodeId)],
    ) -> bool {
        for &(task, node) in placements {
            if !head.try_admit(node, need, self.expected_end_on(task, node)) {
                return true;
            }
        }
        false
    }

    fn reserve_for_head(&self) -> Option<HeadReservation> {
        let central_queue = &self.dispatcher.central_queue;
        if central_queue.is_empty() {
            return None;
        }
        // A discipline that watches the nodes offers no task until one fits.
        let first_demand = || central_queue.first(self.now, 1).pop().map(|item| item.demand);
        let need = self.dispatcher.resources_to_reserve(&self.head_demand.or_else(first_demand)?);

        // The task may take the capacity that a gang holds.
        let mut capacity = self.dispatcher.free_capacity();
        let mut ending = self.predicted_releases();
        sort_by_key(&mut ending, |(end, node, _)| (end.0, node.0.into()));
        let mut start = capacity.node_with_most_free_cpu(&mut capacity.nodes(), &need);
        // A task that fits and was not dispatched waits for a node that its placement policy
        // prefers.
        if start.is_some() && !self.dispatcher.needs_decision {
            let awaited = self.awaited_node(&need, &ending)?;
            ending.retain(|(_, node, _)| *node == awaited);
            start = None;
        }

        let mut at = self.now;
        for (end, node, released) in ending {
            if start.is_some() && end > at {
                break;
            }
            at = end;
            if capacity.release(node, &released, &need) > 0 {
                start = start.or(Some(node));
            }
        }
        let node = start?;
        capacity.try_allocate(node, &need);
        Some(HeadReservation { node, at, spare: capacity.0[node.index()]? })
    }

    /// Returns the node that would finish the central queue's first task soonest, among those that
    /// have no room for its `need` until some of the sorted `ending` tasks have ended.
    fn awaited_node(
        &self,
        need: &Resources,
        ending: &[(Time, NodeId, Resources)],
    ) -> Option<NodeId> {
        let work = self.dispatcher.central_queue.first(self.now, 1).pop()?.remaining;
        let mut capacity = self.dispatcher.free_capacity();
        let mut best: Option<(Time, NodeId)> = None;
        for &(end, node, released) in ending {
            let had_room = capacity.fit_count_on(node, need) > 0;
            if capacity.release(node, &released, need) > 0 && !had_room {
                let finish = end + self.dispatcher.nodes[node.index()].time_for(work);
                if best.is_none_or(|(earliest, _)| finish < earliest) {
                    best = Some((finish, node));
                }
            }
        }
        best.map(|(_, node)| node)
    }

    /// Predicts when both the nodes and every `max` admit `request`. Returns `None` if it never
    /// fits on the nodes.
    fn reserve_share(&self, request: TaskRequest) -> Option<ShareReservation<'a>> {
        let mut at = self.now;
        if self.free_capacity.total_fit_count(&request.need) < request.count as u64 {
            let (_, reservation) = self.reserve(&[request])?;
            at = reservation.at;
        }

        let mut ending = Vec::new();
        for (job, &queue) in self.ledger.jobs.iter().zip(&self.batch.plan.queue_of) {
            for assignment in &job.assignments {
                ending.push((self.predicted_end(assignment), queue, assignment.demand));
            }
        }
        sort_by_key(&mut ending, |(end, ..)| (end.0, 0));

        let mut usage = self.usage.clone();
        for (end, queue, released) in ending {
            if end > at && usage.admits(request.queue, request.total_demand()) {
                break;
            }
            at = at.max(end);
            usage.add(queue, released.amounts(), -1);
        }
        usage.add(request.queue, request.total_demand(), 1);
        Some(ShareReservation { at, usage })
    }

    /// Returns whether a queue that contains both requests would exceed its `max` if both started.
    pub fn exceed_common_max(&self, first: TaskRequest, second: TaskRequest) -> bool {
        let queues = &self.batch.plan.queues;
        let common = queues
            .path_to_root(first.queue)
            .find(|queue| queues.path_to_root(second.queue).any(|other| other == *queue));
        let demand = std::array::from_fn(|resource| {
            first.total_demand()[resource] + second.total_demand()[resource]
        });
        common.is_some_and(|queue| !self.usage.admits(queue, demand))
    }

    /// Returns whether `request` could reclaim from `earlier` as soon as that had started. It then
    /// need not wait for it.
    pub fn could_preempt(&self, request: TaskRequest, earlier: TaskRequest) -> bool {
        let mut usage = self.usage.clone();
        usage.add(earlier.queue, earlier.total_demand(), 1);
        usage.may_preempt(request.queue, request.total_demand(), earlier.queue)
    }
}
