//! A worker's reports to a replicated control plane, and their retransmission.
//!
//! A worker remembers the highest term it has heard of: an order of an earlier one comes from a leader that was
//! deposed and does not know, and is refused. What it has to report it keeps until a leader says that it is recorded,
//! and repeats to the next leader. An order that it has already, under the same attempt number, it does not take
//! twice. A crash takes all of this but the term and the `results`, which are on its disk.
//!
//! While something is not acknowledged, a worker asks another control node every [`TIMEOUT`]. One that does not lead
//! names the leader, so that costs a round trip. One that is down names no leader and loses what it is told: the worker goes
//! back to the leader that it had, asks that node no more, and from then on leaves a leader only when a report has waited
//! [`TIMEOUT`] since it was said, not since the worker last looked.

use crate::world::control::leader_search::LeaderSearch;
use crate::world::network::link::Envelope;
use crate::world::network::message::MessageBody;
use crate::world::workers::results::StoredResult;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId, Seq, TaskId};
use switchyard_base::pending::Lane;
use switchyard_consensus::ReplicaSet;
use switchyard_policies::queue::Item;
use switchyard_trace::trace::{AnySink, EventKind, MessageKind, Site};

/// How long a worker waits for an answer to what it reported.
const TIMEOUT: Duration = Duration::from_millis(500);

/// After so many heartbeats without a word it turns to the next control node.
const SILENT_BEATS_MAX: u8 = 3;

/// How often it follows redirects before it waits.
const REDIRECTS_MAX: u8 = 3;

/// How many reports that were acknowledged it remembers.
const ACKED_MAX: usize = 64;

/// A report that is not acknowledged: which control nodes were told, and when the last of them was.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct UnackedReport {
    body: MessageBody,
    notified: ReplicaSet,
    at: Time,
}

#[derive(Clone, Debug, Default)]
pub(in crate::world) struct ReportOutbox {
    /// Who leads, as far as it knows.
    pub leader: ReplicaId,
    /// The highest term it has heard of.
    pub term: u32,
    /// Its unacknowledged reports, oldest first.
    pub unacked: Vec<UnackedReport>,
    /// The results among these, in a scenario with `disks.results`.
    pub results: Vec<StoredResult>,
    /// True while its [`Timer::ResendReports`] is pending.
    has_timer: bool,
    /// Whom it asked last, and the leader that it had before; `None` once it was answered.
    asked: Option<(ReplicaId, ReplicaId)>,
    /// Control nodes that did not answer, and that it has not heard of since.
    unresponsive: ReplicaSet,
    /// The control node that has acknowledged a report since the worker last tried another one.
    acknowledged_by: Option<ReplicaId>,
    search: LeaderSearch,
    /// The number of heartbeats since a leader last answered, or a redirect was followed.
    silent_beats: u8,
    /// How often it followed redirects since it last waited.
    redirect_count: u8,
    /// Attempts that are over, newest last.
    ended_attempts: VecDeque<(TaskId, u32)>,
    /// The highest task of any order so far. An order for a higher one is new, without a search of the queue.
    highest_task: Option<TaskId>,
}

impl ReportOutbox {
    /// Forgets what is not on the disk.
    pub fn clear_volatile(&mut self) {
        let results = std::mem::take(&mut self.results);
        let Self { leader, term, has_timer, highest_task, .. } = *self;
        *self = Self { leader, term, has_timer, highest_task, results, ..Self::default() };
    }

    /// Something came from a control node.
    fn on_message_from(&mut self, from: ReplicaId) {
        self.unresponsive = self.unresponsive.without(from);
        self.asked = self.asked.filter(|(asked, _)| *asked != from);
    }

    /// Records that the control node `from` has committed a report.
    fn on_acknowledged(&mut self, from: ReplicaId) {
        self.silent_beats = 0;
        self.acknowledged_by = Some(from);
        self.search = LeaderSearch::default();
    }

    /// Chooses who is told everything again, now that it is time to look; `None` when all reports can still be answered.
    fn choose_resend_target(&mut self, now: Time, nodes: u8) -> Option<ReplicaId> {
        if let Some((asked, before)) = self.asked.take() {
            self.unresponsive = self.unresponsive.with(asked);
            if self.unresponsive.len() >= usize::from(nodes) {
                self.unresponsive = ReplicaSet::EMPTY;
            }
            if self.leader == asked {
                return Some(before);
            }
        }
        let is_overdue = |said: &UnackedReport| said.at + TIMEOUT <= now;
        if !self.unresponsive.is_empty() && !self.unacked.iter().any(is_overdue) {
            return None;
        }
        let mut others = (1..=nodes).map(|step| ReplicaId((self.leader.0 + step) % nodes));
        let next = others.clone().find(|node| !self.unresponsive.contains(*node)).or_else(|| others.next())?;
        let next = self.search.on_timeout(next, nodes);
        self.acknowledged_by = None;
        self.asked = Some((next, self.leader));
        Some(next)
    }

    /// The tasks whose reports are not acknowledged.
    pub fn unacked_tasks(&self) -> impl Iterator<Item = TaskId> {
        self.unacked.iter().filter_map(|said| said.body.task())
    }

    /// Forgets what it had to say, where `is_settled`.
    fn remove_settled(&mut self, is_settled: impl Fn(&MessageBody) -> bool) {
        self.unacked.retain(|said| !is_settled(&said.body));
    }
}

/// What a worker says and has acknowledged: the attempt, or the start.
fn attempt_of(body: &MessageBody) -> Option<(TaskId, u32)> {
    match *body {
        MessageBody::Report { task, attempt, .. } | MessageBody::Returned { task, attempt, .. } => {
            Some((task, attempt))
        }
        _ => None,
    }
}

impl World {
    /// A worker has something to say that must not be lost.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn send_report(
        &mut self,
        node: NodeId,
        body: MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        if self.replicated_plane.is_some() {
            self.report_replicated(node, body, cause, sink)
        } else {
            self.send(Site::Worker(node), Site::Control(ReplicaId(0)), body, cause, sink)
        }
    }

    #[inline(never)]
    fn report_replicated(&mut self, node: NodeId, body: MessageBody, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if let Some(plane) = &mut self.replicated_plane {
            let post = &mut plane.outboxes[node.index()];
            if let MessageBody::ContainerState { container, .. } = body {
                // Only how far a container is now matters.
                let earlier = |said: &MessageBody| matches!(said, MessageBody::ContainerState { container: other, .. } if *other == container);
                post.remove_settled(earlier);
            }
            post.unacked.push(UnackedReport { body, notified: ReplicaSet::EMPTY.with(post.leader), at: self.now });
            if let MessageBody::Report { task, attempt, corrupted } = body
                && plane.disks.is_some_and(|disks| disks.results)
            {
                post.results.push(StoredResult { task, attempt, corrupted });
            }
            if let Some(attempt) = attempt_of(&body) {
                post.ended_attempts.push_back(attempt);
                if post.ended_attempts.len() > ACKED_MAX {
                    post.ended_attempts.pop_front();
                }
            }
            if !std::mem::replace(&mut post.has_timer, true) {
                self.event_queue.push_in(Lane::Retransmission, self.now + TIMEOUT, Timer::ResendReports(node));
            }
        }
        self.send(Site::Worker(node), self.control_of(node), body, cause, sink);
    }

    /// Where a worker sends what it has to say.
    #[inline]
    pub(in crate::world) fn control_of(&self, node: NodeId) -> Site {
        Site::Control(self.replicated_plane.as_ref().map_or(ReplicaId(0), |plane| plane.outboxes[node.index()].leader))
    }

    /// Something that a worker reported was not acknowledged when it last looked, or since.
    #[inline(never)]
    pub(in crate::world) fn on_resend_reports(&mut self, node: NodeId, sink: &mut AnySink<'_>) {
        let nodes = self.control_nodes.len() as u8;
        let Some(plane) = &mut self.replicated_plane else { return };
        let post = &mut plane.outboxes[node.index()];
        post.has_timer = !post.unacked.is_empty() && self.workers[node.index()].is_reachable();
        if !post.has_timer {
            return;
        }
        let well = self.workers[node.index()].is_healthy();
        let notified = if well { post.choose_resend_target(self.now, nodes) } else { None };
        // The next look is due with the oldest report that can still be answered.
        let since = post.unacked.iter().map(|said| said.at).min().filter(|_| well && notified.is_none());
        let next = since.unwrap_or(self.now) + TIMEOUT;
        self.event_queue.push_in(Lane::Retransmission, next, Timer::ResendReports(node));
        if let Some(leader) = notified {
            post.redirect_count = 0;
            post.leader = leader;
            self.repeat_reports(node, None, sink);
        }
    }

    /// Tells the leader everything that is not acknowledged.
    fn repeat_reports(&mut self, node: NodeId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        self.resend_reports(node, |_, _| true, cause, sink);
    }

    /// A control node that gives orders turns out to lead, and another one was believed to: what only that one was told may
    /// be lost.
    #[cold]
    fn adopt_leader(&mut self, node: NodeId, leader: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        if let Some(plane) = &mut self.replicated_plane {
            plane.outboxes[node.index()].leader = leader;
        }
        self.resend_reports(node, |said, leader| !said.notified.contains(leader), cause, sink);
    }

    fn resend_reports(
        &mut self,
        node: NodeId,
        which: fn(&UnackedReport, ReplicaId) -> bool,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let post = &mut plane.outboxes[node.index()];
        let leader = post.leader;
        let mut bodies = Vec::new();
        for said in post.unacked.iter_mut().filter(|said| which(said, leader)) {
            said.notified = said.notified.with(leader);
            said.at = self.now;
            bodies.push(said.body);
        }
        for body in bodies {
            self.send(Site::Worker(node), Site::Control(leader), body, cause, sink);
        }
    }

    /// A worker sends a heartbeat; after too many without a word it turns to the next control node.
    #[inline(never)]
    pub(in crate::world) fn count_heartbeat(&mut self, node: NodeId) {
        let nodes = self.control_nodes.len() as u8;
        let Some(plane) = &mut self.replicated_plane else { return };
        let post = &mut plane.outboxes[node.index()];
        post.silent_beats += 1;
        if post.silent_beats > SILENT_BEATS_MAX {
            post.silent_beats = 0;
            post.redirect_count = 0;
            post.acknowledged_by = None;
            post.leader = post.search.on_timeout(ReplicaId((post.leader.0 + 1) % nodes), nodes);
        }
    }

    /// What a worker makes of a message of a replicated control plane before it does what it says; true when it is to
    /// do so.
    #[inline(never)]
    pub(in crate::world) fn accept_from_leader(
        &mut self,
        node: NodeId,
        envelope: &Envelope,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let cause = envelope.cause;
        let Site::Control(from) = envelope.from else { return false };
        let Some(plane) = &mut self.replicated_plane else { return true };
        let post = &mut plane.outboxes[node.index()];
        post.on_message_from(from);
        let refusal = |task, attempt, term, what| {
            move |current| EventKind::OrderRefused { task, node, attempt, term, current, what }
        };
        match envelope.body {
            MessageBody::Order { term, ref item } => {
                let refusal = refusal(item.task, item.attempt, term, MessageKind::Order);
                self.is_current_term(node, from, term, refusal, cause, sink) && self.is_new(node, item, cause, sink)
            }
            MessageBody::Recall { task, attempt, term } => {
                self.is_current_term(node, from, term, refusal(task, attempt, term, MessageKind::Recall), cause, sink)
            }
            MessageBody::RunContainer { term, container, attempt, .. }
            | MessageBody::StopContainer { term, container, attempt } => {
                let refusal = |current| EventKind::ContainerOrderRefused { container, node, attempt, term, current };
                self.is_current_term(node, from, term, refusal, cause, sink)
            }
            MessageBody::ContainerAck { container, serial } => {
                let noted = |said: &MessageBody| match *said {
                    MessageBody::ContainerState { container: other, state, .. } => {
                        other == container && state.serial <= serial
                    }
                    _ => false,
                };
                post.remove_settled(noted);
                post.on_acknowledged(from);
                self.on_state_acked(node, container, serial);
                false
            }
            MessageBody::Ack { task, attempt } => {
                post.on_acknowledged(from);
                post.remove_settled(|body| attempt_of(body) == Some((task, attempt)));
                post.results.retain(|kept| (kept.task, kept.attempt) != (task, attempt));
                false
            }
            MessageBody::Welcome { boot } => {
                post.on_acknowledged(from);
                post.remove_settled(|body| matches!(body, MessageBody::Hello { boot: said } if *said <= boot));
                false
            }
            MessageBody::Announce { term, is_renewal } if term >= post.term => {
                post.silent_beats = 0;
                if term > post.term {
                    post.acknowledged_by = None;
                    post.search = LeaderSearch::default();
                }
                if term > post.term || post.leader != from || is_renewal {
                    post.term = term;
                    post.leader = from;
                    post.redirect_count = 0;
                    self.repeat_reports(node, cause, sink);
                    self.repeat_states(node, cause, sink);
                }
                false
            }
            MessageBody::Redirect { leader: Some(leader), .. } if post.leader == from => {
                if post.redirect_count < REDIRECTS_MAX {
                    post.redirect_count += 1;
                    post.silent_beats = 0;
                    post.search.on_redirect();
                    post.leader = leader;
                    self.repeat_reports(node, cause, sink);
                }
                false
            }
            // The sender knows no leader, or is a deposed one. That is no answer to a heartbeat, and the real leader will soon
            // miss this worker.
            MessageBody::Redirect { .. } | MessageBody::Announce { .. } if post.leader == from => {
                if let Some(leader) = post.acknowledged_by.take().filter(|leader| *leader != from) {
                    self.adopt_leader(node, leader, cause, sink);
                }
                false
            }
            _ => false,
        }
    }

    /// Whether what a control node wants is of the latest term that the worker knows; else it is refused, with the event
    /// that `refusal` makes of the worker's term.
    fn is_current_term(
        &mut self,
        node: NodeId,
        from: ReplicaId,
        term: u32,
        refusal: impl FnOnce(u32) -> EventKind,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let Some(plane) = &mut self.replicated_plane else { return true };
        let post = &mut plane.outboxes[node.index()];
        let current = post.term;
        if term < current {
            self.counts.stale_term_refusals += 1;
            self.emit(sink, Site::Worker(node), cause, refusal(current));
            return false;
        }
        post.term = term;
        post.silent_beats = 0;
        if post.leader != from {
            self.adopt_leader(node, from, cause, sink);
        }
        true
    }

    /// Whether a worker does not have an order yet. What it has done already it reports again; an earlier attempt at
    /// the same task it drops.
    fn is_new(&mut self, node: NodeId, item: &Item, cause: Option<Seq>, sink: &mut AnySink<'_>) -> bool {
        let Item { task, attempt, .. } = *item;
        let Some(plane) = &mut self.replicated_plane else { return true };
        let post = &mut plane.outboxes[node.index()];
        if post.highest_task < Some(task) {
            post.highest_task = Some(task);
            return true;
        }
        let report = post.unacked.iter().map(|said| said.body).find(|body| attempt_of(body) == Some((task, attempt)));
        if report.is_some() || post.ended_attempts.contains(&(task, attempt)) {
            if let Some(report) = report {
                self.send(Site::Worker(node), self.control_of(node), report, cause, sink);
            }
            return false;
        }
        match self.find_in_servers(node, |server| server.find(|item| item.task == task)) {
            Some((_, held)) if held.attempt >= attempt => false,
            Some((id, _)) => {
                self.drop_attempt(id, task, cause, sink);
                true
            }
            None => true,
        }
    }
}
