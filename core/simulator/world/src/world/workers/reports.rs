//! A worker's reports (of task outcomes and container states) to a replicated control plane, and
//! their retransmission. Orders are the control plane's commands to the worker.
//!
//! A worker remembers the highest term that it has seen, and refuses orders of earlier terms, which
//! come from a deposed leader. It keeps each report until a leader acknowledges it, and repeats it
//! to the next leader. It ignores a duplicate order with the same attempt number. A crash loses all
//! of this except the term and the `results`, which are on its disk.
//!
//! While a report is unacknowledged, the worker tries another control node after each timeout. A
//! follower redirects it to the leader, which costs a round trip. A node that is down does not
//! answer and loses the reports. The worker then returns to its previous leader and stops trying
//! that node. From then on it leaves a leader only when a report has waited a timeout since it
//! was sent, rather than since the worker's last check.

use crate::world::control::answer_timer::AnswerTimer;
use crate::world::control::leader_search::LeaderSearch;
use crate::world::control::plane::ControlPlane;
use crate::world::network::link::Envelope;
use crate::world::network::message::MessageBody;
use crate::world::workers::results::StoredResult;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::Lane;
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_consensus::ReplicaSet;
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, EventKind, MessageKind, Site};

/// The shortest time that a worker waits for the acknowledgement of a report.
const TIMEOUT_MIN_MILLIS: u64 = 500;

/// Number of unanswered heartbeats after which a worker tries the next control node.
const UNANSWERED_HEARTBEATS_MAX: u8 = 3;

/// Maximum number of redirects that a worker follows before it waits for a timeout.
const REDIRECTS_MAX: u8 = 3;

/// Number of ended attempts that a worker remembers, to recognise duplicate orders after their
/// reports are acknowledged.
const ENDED_ATTEMPTS_MAX: usize = 64;

/// An unacknowledged report, with the control nodes that it was sent to and the time of its last
/// transmission.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct UnackedReport {
    pub body: MessageBody,
    notified: ReplicaSet,
    sent_at: Time,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ReportOutbox {
    /// The control node that the worker believes to be the leader.
    pub leader: ReplicaId,
    /// The highest term that the worker has seen.
    pub term: u32,
    /// The unacknowledged reports, oldest first.
    pub unacked: Vec<UnackedReport>,
    /// The unacknowledged results stored on disk, in a scenario with `disks.results`.
    pub results: Vec<StoredResult>,
    /// Whether the worker's [`Timer::ResendReports`] is pending.
    has_timer: bool,
    /// The control node tried last and the previous leader, or `None` once the tried node has
    /// answered.
    last_tried: Option<(ReplicaId, ReplicaId)>,
    /// Control nodes that did not answer and have sent nothing since.
    unresponsive: ReplicaSet,
    /// The control node that has acknowledged a report since the worker last tried another one.
    acknowledged_by: Option<ReplicaId>,
    /// The state that keeps the search for a leader from circling through stale redirects.
    search: LeaderSearch,
    /// The timeout for acknowledgements, measured on the reports of attempts.
    answer_timer: AnswerTimer<(TaskId, u32), TIMEOUT_MIN_MILLIS>,
    /// The number of heartbeats since a leader last answered, or a redirect was followed.
    unanswered_heartbeats: u8,
    /// Number of redirects followed since the last timeout.
    redirect_count: u8,
    /// Recently ended attempts, newest last.
    ended_attempts: VecDeque<(TaskId, u32)>,
    /// The highest task of any order so far. An order for a higher one is new, without a search of
    /// the queue.
    highest_task: Option<TaskId>,
}

impl ReportOutbox {
    /// Forgets what a crash loses. The term and the results on disk stay, as do the presumed
    /// leader, `has_timer` and `highest_task`.
    pub fn clear_volatile(&mut self) {
        let results = std::mem::take(&mut self.results);
        let Self { leader, term, has_timer, highest_task, .. } = *self;
        *self = Self { leader, term, has_timer, highest_task, results, ..Self::default() };
    }

    /// Records that control node `from` is responsive.
    fn on_message_from(&mut self, from: ReplicaId) {
        self.unresponsive = self.unresponsive.without(from);
        self.last_tried = self.last_tried.filter(|(tried, _)| *tried != from);
    }

    /// Records that the control node `from` has committed a report.
    fn on_acknowledged(&mut self, from: ReplicaId) {
        self.unanswered_heartbeats = 0;
        self.acknowledged_by = Some(from);
        self.search = LeaderSearch::default();
    }

    /// Chooses the control node that gets all reports again when the resend timer fires. Returns
    /// `None` if all reports may still be answered.
    fn choose_resend_target(&mut self, now: Time, node_count: u8) -> Option<ReplicaId> {
        if let Some((tried, previous_leader)) = self.last_tried.take() {
            self.unresponsive = self.unresponsive.with(tried);
            if self.unresponsive.len() >= usize::from(node_count) {
                self.unresponsive = ReplicaSet::EMPTY;
            }
            if self.leader == tried {
                return Some(previous_leader);
            }
        }
        let timeout = self.answer_timer.timeout();
        let is_overdue = |report: &UnackedReport| report.sent_at + timeout <= now;
        let is_patient = !self.unresponsive.is_empty() || self.answer_timer.is_lengthened();
        if is_patient && !self.unacked.iter().any(is_overdue) {
            return None;
        }
        let mut others =
            (1..=node_count).map(|step| ReplicaId((self.leader.0 + step) % node_count));
        let next = others
            .clone()
            .find(|node| !self.unresponsive.contains(*node))
            .or_else(|| others.next())?;
        let next = self.search.on_timeout(next, node_count);
        self.acknowledged_by = None;
        self.last_tried = Some((next, self.leader));
        Some(next)
    }

    /// Returns the tasks whose reports are not acknowledged.
    pub fn unacked_tasks(&self) -> impl Iterator<Item = TaskId> {
        self.unacked.iter().filter_map(|report| report.body.task())
    }

    /// Removes the unacknowledged reports for which `is_settled` holds.
    fn remove_settled(&mut self, is_settled: impl Fn(&MessageBody) -> bool) {
        self.unacked.retain(|report| !is_settled(&report.body));
    }
}

/// Returns the task and the attempt number of a `Report` (the task finished) or `Returned` (the
/// task was handed back unfinished) message.
fn attempt_of(body: &MessageBody) -> Option<(TaskId, u32)> {
    match *body {
        MessageBody::Report { task, attempt, .. } | MessageBody::Returned { task, attempt, .. } => {
            Some((task, attempt))
        }
        _ => None,
    }
}

impl World {
    /// Sends a worker's report reliably. With a replicated control plane, it is repeated until it
    /// is acknowledged.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn send_report(
        &mut self,
        node: NodeId,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.control_plane.is_replicated() {
            self.report_replicated(node, body, cause, sink)
        } else {
            self.send(Site::Worker(node), Site::Control(ReplicaId(0)), body, cause, sink)
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn report_replicated(
        &mut self,
        node: NodeId,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let outbox = &mut plane.outboxes[node.index()];
        if let MessageBody::ContainerState { container, .. } = body {
            // Only a container's latest state matters.
            let is_superseded = |report: &MessageBody| matches!(report, MessageBody::ContainerState { container: other, .. } if *other == container);
            outbox.remove_settled(is_superseded);
        }
        outbox.unacked.push(UnackedReport {
            body,
            notified: ReplicaSet::EMPTY.with(outbox.leader),
            sent_at: self.timeline.now,
        });

        if let MessageBody::Report { task, attempt, corrupted } = body
            && plane.disks.is_some_and(|disks| disks.results)
        {
            outbox.results.push(StoredResult { task, attempt, corrupted });
        }
        if let Some(attempt) = attempt_of(&body) {
            outbox.answer_timer.on_sent(attempt, outbox.leader, self.timeline.now);
            outbox.ended_attempts.push_back(attempt);
            if outbox.ended_attempts.len() > ENDED_ATTEMPTS_MAX {
                outbox.ended_attempts.pop_front();
            }
        }

        if !std::mem::replace(&mut outbox.has_timer, true) {
            // A lane of the event queue is a fast path for timers that are added nearly in
            // order.
            self.timeline.event_queue.push_to_lane(
                Lane::Retransmission,
                self.timeline.now + outbox.answer_timer.timeout(),
                Timer::ResendReports(node),
            );
        }

        let leader = Site::Control(outbox.leader);
        self.send_over_link(Site::Worker(node), leader, body, cause, sink);
    }

    /// Handles a worker's resend timer: repeats the unacknowledged reports if necessary, and sets
    /// the timer again.
    #[inline(never)]
    pub(in crate::world) fn on_resend_reports(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let node_count = self.control_plane.nodes.len() as u8;
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let outbox = &mut plane.outboxes[node.index()];
        outbox.has_timer = !outbox.unacked.is_empty() && self.workers[node].is_reachable();
        if !outbox.has_timer {
            return;
        }

        let is_healthy = self.workers[node].is_healthy();
        let target = if is_healthy {
            outbox.choose_resend_target(self.timeline.now, node_count)
        } else {
            None
        };

        // The next check is due when the oldest report that can still be answered times out.
        let since = if is_healthy && target.is_none() {
            outbox.unacked.iter().map(|report| report.sent_at).min()
        } else {
            None
        };
        let next = since.unwrap_or(self.timeline.now) + outbox.answer_timer.timeout();
        self.timeline.event_queue.push_to_lane(
            Lane::Retransmission,
            next,
            Timer::ResendReports(node),
        );

        if let Some(leader) = target {
            outbox.redirect_count = 0;
            outbox.leader = leader;
            self.repeat_reports(node, None, sink);
        }
    }

    /// Sends all unacknowledged reports to the presumed leader.
    fn repeat_reports(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        self.resend_reports(node, |_, _| true, cause, sink);
    }

    /// Switches to `leader` and sends it the reports that it has not been sent yet, since those
    /// sent only to another node may be lost.
    #[cold]
    fn adopt_leader(
        &mut self,
        node: NodeId,
        leader: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if let Some(plane) = &mut self.control_plane.replicated {
            plane.outboxes[node.index()].leader = leader;
        }
        self.resend_reports(node, |report, leader| !report.notified.contains(leader), cause, sink);
    }

    fn resend_reports(
        &mut self,
        node: NodeId,
        should_resend: fn(&UnackedReport, ReplicaId) -> bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let outbox = &mut plane.outboxes[node.index()];
        let leader = outbox.leader;
        let mut bodies = Vec::new();
        for report in outbox.unacked.iter_mut().filter(|report| should_resend(report, leader)) {
            report.notified = report.notified.with(leader);
            report.sent_at = self.timeline.now;
            bodies.push(report.body);
            if let Some(attempt) = attempt_of(&report.body) {
                outbox.answer_timer.on_sent(attempt, leader, self.timeline.now);
            }
        }
        for body in bodies {
            self.send(Site::Worker(node), Site::Control(leader), body, cause, sink);
        }
    }

    /// Handles the terms, acknowledgements and redirects in a message from a replicated control
    /// plane. Returns whether the message is an order that the worker must carry out.
    #[inline(never)]
    pub(in crate::world) fn accept_from_leader(
        &mut self,
        node: NodeId,
        envelope: &Envelope,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let cause = envelope.cause;
        let Site::Control(from) = envelope.from else { return false };
        let Some(plane) = &mut self.control_plane.replicated else { return true };
        let outbox = &mut plane.outboxes[node.index()];
        outbox.on_message_from(from);

        let refusal = |task, attempt, term, kind| {
            move |current| EventKind::OrderRefused {
                task,
                node,
                attempt,
                term,
                current,
                what: kind,
            }
        };

        match envelope.body {
            MessageBody::Order { term, ref item } => {
                let refusal = refusal(item.task, item.attempt, term, MessageKind::Order);
                self.is_current_term(node, from, term, refusal, cause, sink)
                    && self.is_new_order(node, item, cause, sink)
            }
            MessageBody::Recall { task, attempt, term } => self.is_current_term(
                node,
                from,
                term,
                refusal(task, attempt, term, MessageKind::Recall),
                cause,
                sink,
            ),
            MessageBody::RunContainer { term, container, attempt, .. }
            | MessageBody::StopContainer { term, container, attempt, .. } => {
                let refusal = |current| EventKind::ContainerOrderRefused {
                    container,
                    node,
                    attempt,
                    term,
                    current,
                };
                self.is_current_term(node, from, term, refusal, cause, sink)
            }
            MessageBody::ContainerAck { container, attempt, serial } => {
                let is_acked = |report: &MessageBody| match *report {
                    MessageBody::ContainerState { container: other, attempt: reported, state } => {
                        (other, reported) == (container, attempt) && state.serial <= serial
                    }
                    _ => false,
                };
                outbox.remove_settled(is_acked);
                outbox.on_acknowledged(from);
                self.workers.on_container_state_acked(node, (container, attempt), serial);
                false
            }
            MessageBody::Ack { task, attempt } => {
                outbox.answer_timer.on_answer((task, attempt), from, self.timeline.now);
                outbox.on_acknowledged(from);
                outbox.remove_settled(|body| attempt_of(body) == Some((task, attempt)));
                outbox.results.retain(|result| (result.task, result.attempt) != (task, attempt));
                false
            }
            // `Welcome` acknowledges the `Hello` that a worker sends when it starts. `boot` counts
            // its starts.
            MessageBody::Welcome { boot } => {
                outbox.on_acknowledged(from);
                outbox.remove_settled(
                    |body| matches!(body, MessageBody::Hello { boot: reported_boot } if *reported_boot <= boot),
                );
                false
            }
            MessageBody::Announce { term, is_renewal } if term >= outbox.term => {
                outbox.unanswered_heartbeats = 0;
                if term > outbox.term {
                    outbox.acknowledged_by = None;
                    outbox.search = LeaderSearch::default();
                    outbox.answer_timer.on_new_leader();
                }
                if term > outbox.term || outbox.leader != from || is_renewal {
                    outbox.term = term;
                    outbox.leader = from;
                    outbox.redirect_count = 0;
                    self.repeat_reports(node, cause, sink);
                    if let Some(part) = self.parts.containers {
                        (part.resend_container_states)(self, node, cause, sink);
                    }
                }
                false
            }
            MessageBody::Redirect { leader: Some(leader), .. } if outbox.leader == from => {
                if outbox.redirect_count < REDIRECTS_MAX {
                    outbox.redirect_count += 1;
                    outbox.unanswered_heartbeats = 0;
                    outbox.search.on_redirect();
                    outbox.leader = leader;
                    self.repeat_reports(node, cause, sink);
                }
                false
            }
            // The sender knows no leader, or is a deposed one. That is no answer to a heartbeat,
            // and the real leader will soon miss this worker.
            MessageBody::Redirect { .. } | MessageBody::Announce { .. }
                if outbox.leader == from =>
            {
                if let Some(leader) = outbox.acknowledged_by.take().filter(|leader| *leader != from)
                {
                    self.adopt_leader(node, leader, cause, sink);
                }
                false
            }
            _ => false,
        }
    }

    /// Returns whether `term` is at least the worker's highest term, and if so adopts it and its
    /// leader. Otherwise emits the event that `refusal` builds from the worker's term.
    fn is_current_term(
        &mut self,
        node: NodeId,
        from: ReplicaId,
        term: u32,
        refusal: impl FnOnce(u32) -> EventKind,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let Some(plane) = &mut self.control_plane.replicated else { return true };
        let outbox = &mut plane.outboxes[node.index()];
        let current = outbox.term;
        if term < current {
            self.stats.counts.stale_term_refusals += 1;
            self.timeline.emit(sink, Site::Worker(node), cause, refusal(current));
            return false;
        }
        outbox.term = term;
        outbox.unanswered_heartbeats = 0;
        if outbox.leader != from {
            self.adopt_leader(node, from, cause, sink);
        }
        // The worker has missed this leader's announcement.
        if term > current
            && let Some(part) = self.parts.containers
        {
            (part.resend_container_states)(self, node, cause, sink);
        }
        true
    }

    /// Returns whether an order is new to the worker. A duplicate of an ended attempt makes it
    /// repeat any unacknowledged report. An earlier attempt at the same task is dropped.
    fn is_new_order(
        &mut self,
        node: NodeId,
        item: &Item,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let Item { task, attempt, .. } = *item;
        let Some(plane) = &mut self.control_plane.replicated else { return true };
        let outbox = &mut plane.outboxes[node.index()];
        if outbox.highest_task < Some(task) {
            outbox.highest_task = Some(task);
            return true;
        }

        let report = outbox
            .unacked
            .iter()
            .map(|report| report.body)
            .find(|body| attempt_of(body) == Some((task, attempt)));
        if report.is_some() || outbox.ended_attempts.contains(&(task, attempt)) {
            if let Some(report) = report {
                self.send(
                    Site::Worker(node),
                    self.control_plane.presumed_leader_site(node),
                    report,
                    cause,
                    sink,
                );
            }
            return false;
        }

        // A server is one of the worker's task queues, with the processors that serve it.
        match self.workers.find_attempt(node, task, None, &self.tasks, &self.setup) {
            Some((_, held)) if held.attempt >= attempt => false,
            Some((id, held)) => {
                if let Some(requests) = self.extensions.requests_mut() {
                    let mut items = self.workers[node].current_items(self.timeline.now);
                    let held = items.find(|other| other.task == task).unwrap_or(held);
                    requests.waste_outdated_copy(task, held.attempt, held.left.get());
                }
                self.runner().drop_attempt(id, task, cause, sink);
                true
            }
            None => true,
        }
    }
}

impl ControlPlane {
    /// Returns the control node to which a worker sends its messages.
    #[inline]
    pub fn presumed_leader_site(&self, node: NodeId) -> Site {
        Site::Control(
            self.replicated
                .as_ref()
                .map_or(ReplicaId(0), |plane| plane.outboxes[node.index()].leader),
        )
    }

    /// Counts a worker's heartbeat. After too many unanswered ones, the worker tries the next
    /// control node.
    #[inline(never)]
    pub fn count_heartbeat(&mut self, node: NodeId) {
        let node_count = self.nodes.len() as u8;
        let Some(plane) = &mut self.replicated else { return };
        let outbox = &mut plane.outboxes[node.index()];
        outbox.unanswered_heartbeats += 1;
        if outbox.unanswered_heartbeats > UNANSWERED_HEARTBEATS_MAX {
            outbox.unanswered_heartbeats = 0;
            outbox.redirect_count = 0;
            outbox.acknowledged_by = None;
            outbox.leader =
                outbox.search.on_timeout(ReplicaId((outbox.leader.0 + 1) % node_count), node_count);
        }
    }
}
