//! The gateway as the client of a replicated control plane.
//!
//! The gateway sends each request to the control node that it believes to be the leader, and
//! follows a follower's redirect. After a timeout it tries the next node, skipping those known to
//! be unresponsive: a leader that is slow to commit one request still answers others, whereas
//! further requests would be lost at a node that is down. It retries until the request is
//! acknowledged as recorded.
//!
//! The gateway has one session with the ledger (the replicated state machine) per task class, open
//! from the start. Each request has a serial number in its session that stays the same across
//! retries, so a duplicate is recorded only once (Ongaro's Raft dissertation, section 6.3). A
//! ledger with too many sessions closes one, and the gateway then opens another and resends.
//! Renewals take turns, because otherwise each new session could evict the previous one before its
//! first command.
//!
//! Tasks pass through a sliding window, as segments do in TCP: beyond [`REQUEST_WINDOW`] they wait
//! unsent in an ordered backlog. So a session never needs more replies than the ledger keeps, and
//! the cost per second of an outage does not grow.

use crate::ledger::{Command, ContainerCommand};
use crate::world::control::answer_timer::AnswerTimer;
use crate::world::control::host::ReplicatedPlane;
use crate::world::control::leader_search::LeaderSearch;
use crate::world::network::message::MessageBody;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::Time;
use switchyard_base::event_queue::{EventRank, TimerId};
use switchyard_base::ids::{ClassId, ReplicaId, Seq, TaskId};
use switchyard_base::order::{AscendingMap, sort_by_key};
use switchyard_consensus::{REPLICAS_MAX, ReplicaSet, SESSION_REPLIES_MAX, SessionId, Stamp};
use switchyard_trace::trace::{AnySink, Site};

/// The shortest time that the gateway waits for an answer before it retries.
const TIMEOUT_MIN_MILLIS: u64 = 400;

/// The maximum number of pending commands, and the maximum range of serial numbers from a session's
/// oldest pending command to its newest.
pub(in crate::world) const REQUEST_WINDOW: usize = SESSION_REPLIES_MAX;

/// The maximum number of redirects that a request follows before it waits for its timeout.
const MAX_REDIRECTS: u8 = 3;

#[derive(Clone, Debug)]
pub(in crate::world) struct Gateway {
    /// The control node that the gateway believes to be the leader.
    pub leader: ReplicaId,
    /// The term of the latest leader announcement.
    term: u32,
    /// The time of the last message from each control node.
    last_heard: [Time; REPLICAS_MAX],
    /// The control nodes that did not answer a request and have sent nothing since.
    unresponsive: ReplicaSet,
    /// The requests that have not been acknowledged as recorded.
    pub requests: AscendingMap<RequestKey, PendingRequest>,
    /// Submissions that wait for room in the window, oldest first.
    backlog: VecDeque<(Command, ClassId, Option<Seq>)>,
    /// The time at which a command was last recorded, or at which a request was opened while none
    /// was pending.
    answered_at: Time,
    /// The sessions, indexed by task class.
    sessions: Vec<ClientSession>,
    /// The highest session ID so far.
    last_session: u32,
    /// The maximum number of sessions that the ledger keeps open.
    sessions_max: usize,
    /// The new sessions whose registration waits for its turn, oldest first.
    renewals: VecDeque<SessionId>,
    /// The redirects followed since a leader last served the gateway.
    search: LeaderSearch,
    answer_timer: AnswerTimer<RequestKey, TIMEOUT_MIN_MILLIS>,
}

/// The client's side of a session.
#[derive(Clone, Debug)]
struct ClientSession {
    id: SessionId,
    /// The serial number of the session's last command.
    serial: u32,
    /// The serial numbers of the commands that await an answer.
    unanswered: AscendingMap<u32, ()>,
    /// Whether the ledger has yet to open the session. Its commands wait until then.
    opening: bool,
    /// Whether this renewed session has sent its registration and none of its commands has been
    /// recorded yet.
    has_turn: bool,
}

/// The identity of a request: the kind of its command, and an ID within that kind.
pub(in crate::world) type RequestKey = (u8, u32);

// The kinds of command in a `RequestKey`.
const SUBMIT: u8 = 0;
const REMOVE_NODE: u8 = 1;
/// The first of a range of kinds, one for each policy family (queue discipline, load balancer and
/// so on).
const SET_POLICY: u8 = 2;
const CONTAINER: u8 = 100;
const REGISTER: u8 = u8::MAX;

#[derive(Clone, Debug)]
pub(in crate::world) struct PendingRequest {
    pub command: Command,
    /// The command's session and serial number, or the default outside a session.
    stamp: Stamp,
    target: ReplicaId,
    /// The number of redirects followed since the last timeout.
    hops: u8,
    timer: TimerId,
    cause: Option<Seq>,
}

fn key_of(command: &Command) -> Option<RequestKey> {
    match *command {
        Command::Submit { task, .. } => Some((SUBMIT, task.0)),
        Command::RemoveNode { node } => Some((REMOVE_NODE, node.0.into())),
        Command::SetPolicy { family, choice } => Some((SET_POLICY + family as u8, choice.into())),
        // `order` is the request's sequence number. `Power` stops or starts all services.
        Command::Container(
            ContainerCommand::Scale { order, .. }
            | ContainerCommand::Update { order, .. }
            | ContainerCommand::Cordon { order, .. }
            | ContainerCommand::Power { order, .. },
        ) => Some((CONTAINER, order.into())),
        Command::Register { session } => Some((REGISTER, session.0)),
        _ => None,
    }
}

impl ClientSession {
    fn new(id: u32) -> Self {
        Self {
            id: SessionId(id),
            serial: 0,
            unanswered: AscendingMap::default(),
            opening: false,
            has_turn: false,
        }
    }

    /// Allocates the stamp (session ID and serial number) for the session's next command.
    fn next_stamp(&mut self) -> Stamp {
        self.serial += 1;
        self.unanswered.insert(self.serial, ());
        Stamp { session: self.id, serial: self.serial, unanswered: 0 }
    }
}

impl Gateway {
    /// Creates a gateway with one session for each task class.
    pub fn new(classes: usize, sessions_max: usize) -> Self {
        let sessions: Vec<_> = (1..=classes as u32).map(ClientSession::new).collect();
        let last_session = classes as u32;
        Self {
            leader: ReplicaId(0),
            term: 0,
            last_heard: [Time::ZERO; REPLICAS_MAX],
            unresponsive: ReplicaSet::EMPTY,
            requests: AscendingMap::default(),
            backlog: VecDeque::new(),
            answered_at: Time::ZERO,
            sessions,
            last_session,
            sessions_max,
            renewals: VecDeque::new(),
            search: LeaderSearch::default(),
            answer_timer: AnswerTimer::default(),
        }
    }

    /// Returns the time since which nothing has been recorded, if `task` is pending or there is a
    /// backlog.
    pub fn stalled_since(&self, task: TaskId) -> Option<Time> {
        (!self.backlog.is_empty() || self.requests.get((SUBMIT, task.0)).is_some())
            .then_some(self.answered_at)
    }

    /// Returns the number of unacknowledged submissions, and their commands, oldest first.
    pub fn submissions(&self) -> (usize, impl Iterator<Item = &Command>) {
        let sent = || self.requests.iter().filter(|((kind, _), _)| *kind == SUBMIT);
        let unsent = self.backlog.iter().map(|(command, ..)| command);
        (sent().count() + unsent.len(), sent().map(|(_, request)| &request.command).chain(unsent))
    }

    /// Returns whether the window has room for the next command of `class`.
    fn has_capacity(&self, class: ClassId) -> bool {
        let span =
            |session: &ClientSession| Some(session.serial + 1 - session.unanswered.first_key()?);
        self.requests.len() < REQUEST_WINDOW
            && (self.sessions.get(class.index()).and_then(span).unwrap_or(0) as usize)
                < REQUEST_WINDOW
    }

    fn on_message_from(&mut self, from: ReplicaId, now: Time) {
        self.last_heard[from.index()] = now;
        self.unresponsive = self.unresponsive.without(from);
    }

    /// Records that the control node `from` has committed a pending command.
    fn on_recorded(&mut self, from: ReplicaId, command: &Command, now: Time) {
        if key_of(command).is_some_and(|key| self.answer_timer.on_answer(key, from, now)) {
            self.leader = from;
        }
        if self.search.distrusts_redirects() {
            // The gateway has moved on if the commit took longer than its timeout, and no redirect
            // would bring it back.
            self.leader = from;
        } else {
            self.search = LeaderSearch::default();
        }
        // Registering a session is not progress for any task, so `answered_at` stays. The session's
        // commands must reach the leader within its turn.
        if matches!(command, Command::Register { .. }) {
            self.leader = from;
        } else {
            self.answered_at = now;
        }
    }

    /// Returns the control node to try after `previous` failed to answer in time.
    fn next_target(&mut self, previous: ReplicaId, now: Time, node_count: u8) -> ReplicaId {
        if self.last_heard[previous.index()] + self.answer_timer.timeout() < now {
            self.unresponsive = self.unresponsive.with(previous);
        }
        let next = |step| ReplicaId((previous.0 + step) % node_count);
        let next = (1..node_count)
            .map(next)
            .find(|node| !self.unresponsive.contains(*node))
            .unwrap_or_else(|| next(1));
        self.search.on_timeout(next, node_count)
    }

    /// Returns the IDs of the current sessions. At the start of a run, these are the sessions that
    /// the ledger opens in advance.
    pub fn session_ids(&self) -> impl Iterator<Item = SessionId> {
        self.sessions.iter().map(|session| session.id)
    }

    fn session(&mut self, id: SessionId) -> Option<&mut ClientSession> {
        self.sessions.iter_mut().find(|session| session.id == id)
    }

    /// Removes and returns a pending request that has been recorded.
    fn complete(&mut self, key: RequestKey) -> Option<PendingRequest> {
        let request = self.requests.remove(key)?;
        if let Some(session) = self.session(request.stamp.session) {
            session.unanswered.remove(request.stamp.serial);
            session.has_turn = false;
        }
        Some(request)
    }

    /// Returns the pending requests of session `id`, ordered by serial number.
    fn requests_in(&self, id: SessionId) -> Vec<RequestKey> {
        let pending = self
            .requests
            .iter()
            .filter(|(_, request)| request.stamp.session == id && request.stamp.serial > 0);
        let mut pending: Vec<_> =
            pending.map(|(key, request)| (request.stamp.serial, key)).collect();
        sort_by_key(&mut pending, |(serial, _)| (0, *serial));
        pending.into_iter().map(|(_, key)| key).collect()
    }

    /// Replaces a session that the ledger has closed, moves its pending requests to the new
    /// session, and returns the new ID.
    fn renew(&mut self, closed: SessionId) -> Option<SessionId> {
        let keys = self.requests_in(closed);
        let id = self.last_session + 1;
        let session = self.session(closed).filter(|session| !session.opening)?;
        *session = ClientSession { opening: true, ..ClientSession::new(id) };
        let stamps: Vec<_> = keys.iter().map(|_| session.next_stamp()).collect();
        self.last_session = id;
        for (key, stamp) in keys.into_iter().zip(stamps) {
            if let Some(request) = self.requests.get_mut(key) {
                request.stamp = stamp;
            }
        }
        Some(SessionId(id))
    }

    /// Returns the next session to register, if the ledger has room for it beside the renewed
    /// sessions that are still unused.
    fn next_renewal(&mut self) -> Option<SessionId> {
        let unused = self
            .sessions
            .iter()
            .filter(|session| session.has_turn && !session.unanswered.is_empty());
        let id = self.renewals.pop_front_if(|_| unused.count() < self.sessions_max.max(1))?;
        self.session(id)?.has_turn = true;
        Some(id)
    }
}

impl World {
    /// Asks the control plane to record `command`. A submission that does not fit in the window
    /// goes to the backlog.
    #[inline(never)]
    pub(in crate::world) fn send_request(
        &mut self,
        command: Command,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let class = match command {
            Command::Submit { task, .. } => self.tasks.class_of(task),
            _ => None,
        };
        let Some(ReplicatedPlane { gateway, .. }) = self.control_plane.replicated.as_deref_mut()
        else {
            return;
        };
        match class.filter(|class| !gateway.backlog.is_empty() || !gateway.has_capacity(*class)) {
            Some(class) => gateway.backlog.push_back((command, class, cause)),
            None => self.open_request(command, class, cause, sink),
        }
    }

    /// Sends as much of the backlog as the window has room for.
    fn slide_window(&mut self, sink: &mut AnySink<'_>) {
        while let Some(ReplicatedPlane { gateway, .. }) =
            self.control_plane.replicated.as_deref_mut()
            && let Some(&(command, class, cause)) = gateway.backlog.front()
            && gateway.has_capacity(class)
        {
            gateway.backlog.pop_front();
            self.open_request(command, Some(class), cause, sink);
        }
    }

    #[cfg_attr(inline_request_paths, inline(always))]
    fn open_request(
        &mut self,
        command: Command,
        class: Option<ClassId>,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let Some(key) = key_of(&command) else { return };
        let Gateway { requests, sessions, leader, answered_at, .. } = &mut plane.gateway;

        if requests.is_empty() {
            *answered_at = self.timeline.now;
        }
        if requests.last_key() < Some(key) || requests.get(key).is_none() {
            let session = class.and_then(|class| sessions.get_mut(class.index()));
            let stamp = session.map_or_else(Stamp::default, ClientSession::next_stamp);
            requests.insert(
                key,
                PendingRequest {
                    command,
                    stamp,
                    target: *leader,
                    hops: 0,
                    timer: TimerId::NONE,
                    cause,
                },
            );
        }

        self.resend_request(key, cause, sink);
    }

    fn resend_request(&mut self, key: RequestKey, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let gateway = &mut plane.gateway;
        let leader = gateway.leader;
        let Some(request) = gateway.requests.get_mut(key) else { return };
        self.timeline.event_queue.cancel(std::mem::replace(&mut request.timer, TimerId::NONE));
        let mut stamp = request.stamp;
        if let Some(session) = gateway.sessions.iter().find(|session| session.id == stamp.session) {
            if session.opening {
                return;
            }
            stamp.unanswered = session.unanswered.first_key().unwrap_or(stamp.serial);
        }
        request.timer = self.timeline.event_queue.set_timer(
            self.timeline.now + gateway.answer_timer.timeout(),
            EventRank::Timer,
            Timer::GatewayTimeout(key.0, key.1),
        );
        request.target = leader;
        gateway.answer_timer.on_sent(key, leader, self.timeline.now);
        let command = request.command;
        self.send(
            Site::Gateway,
            Site::Control(leader),
            MessageBody::CommandRequest { command, stamp },
            cause,
            sink,
        );
    }

    /// Resends a request that timed out. It goes to the next control node, unless the believed
    /// leader has changed in the meantime.
    #[inline(never)]
    pub(in crate::world) fn on_gateway_timeout(&mut self, key: RequestKey, sink: &mut AnySink<'_>) {
        let node_count = self.control_plane.nodes.len() as u8;
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let Some(request) = plane.gateway.requests.get_mut(key) else { return };
        request.hops = 0;
        request.timer = TimerId::NONE;
        let cause = request.cause;
        if request.target == plane.gateway.leader {
            let previous = request.target;
            plane.gateway.leader =
                plane.gateway.next_target(previous, self.timeline.now, node_count);
        }
        self.resend_request(key, cause, sink);
    }

    /// Handles a message from a control node to the gateway.
    pub(in crate::world) fn on_control_answer(
        &mut self,
        from: ReplicaId,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let gateway = &mut plane.gateway;
        gateway.on_message_from(from, self.timeline.now);

        match *body {
            // A write without a value (`letter`) comes from the probe, a client that measures
            // availability.
            MessageBody::Recorded { command: Command::Write { sent, letter: None } } => {
                let one_way_latency = self.network.mean_latency
                    + self.sites().region_latency(
                        Site::Control(from),
                        Site::Gateway,
                        &self.tasks,
                        || None,
                    );
                let now = self.timeline.now;
                if let Some(probe) = self.control_plane.probe() {
                    probe.on_answer(sent, one_way_latency, now);
                }
            }
            MessageBody::Recorded { command } => {
                let key = key_of(&command);
                if let Some(request) = key.and_then(|key| gateway.complete(key)) {
                    self.timeline.event_queue.cancel(request.timer);
                    gateway.on_recorded(from, &command, self.timeline.now);
                }

                if let Command::Register { session } = command {
                    self.on_session_opened(session, cause, sink);
                }
                self.register_sessions(cause, sink);
                self.slide_window(sink);
            }
            // A deposed leader does not know the sessions that its successor has opened.
            MessageBody::SessionExpired { session, term } if term >= gateway.term => {
                if let Some(session) = gateway.renew(session) {
                    gateway.renewals.push_back(session);
                    self.register_sessions(cause, sink);
                }
            }
            MessageBody::Reply { task } => self.pass_reply_on(task, cause, sink),
            MessageBody::Announce { term, .. } if term >= gateway.term => {
                gateway.term = term;
                gateway.leader = from;
                gateway.search = LeaderSearch::default();
                gateway.answer_timer.on_new_leader();

                let keys: Vec<_> = gateway.requests.iter().map(|(key, _)| key).collect();
                for key in keys {
                    self.resend_request(key, cause, sink);
                }
                if self.extensions.has_resilience() {
                    (self.parts.expect_resilience().forward_lost_replies)(self, cause, sink);
                }
            }
            MessageBody::Redirect { leader, about: Some(command) } => {
                let Some(key) = key_of(&command) else { return };
                let Some(request) = gateway.requests.get_mut(key) else { return };
                let Some(leader) = leader else { return };
                if request.hops >= MAX_REDIRECTS || request.target != from {
                    return;
                }

                request.hops += 1;
                gateway.search.on_redirect();
                gateway.leader = leader;
                self.resend_request(key, cause, sink);
            }
            _ => {}
        }
    }

    /// Passes the control plane's reply for `task` on to its client.
    fn pass_reply_on(&mut self, task: TaskId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let forwarded = self.extensions.has_resilience() && self.forward_reply(task, cause, sink);
        if !forwarded && let Some(class) = self.tasks.class_of(task) {
            self.send(Site::Gateway, Site::Client(class), MessageBody::Reply { task }, cause, sink);
        }
    }

    /// Registers the renewed sessions whose turn has come.
    fn register_sessions(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        while let Some(session) =
            self.control_plane.replicated.as_mut().and_then(|plane| plane.gateway.next_renewal())
        {
            self.send_request(Command::Register { session }, cause, sink);
        }
    }

    /// Sends the requests that were waiting for session `id` to open.
    fn on_session_opened(&mut self, id: SessionId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        let Some(session) = plane.gateway.session(id).filter(|session| session.opening) else {
            return;
        };
        session.opening = false;
        for key in plane.gateway.requests_in(id) {
            self.resend_request(key, cause, sink);
        }
    }
}
