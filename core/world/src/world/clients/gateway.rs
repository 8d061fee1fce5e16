//! The gateway as the client of a replicated control plane.
//!
//! It asks the control node that it believes to lead. A follower says who leads, and it asks there; no answer for a
//! while, and it asks the next one, but none that it knows to be silent: a leader that is slow to record one thing goes on
//! answering others, and what comes next would be lost at a node that is down. It goes on asking until it hears that it is
//! recorded.
//!
//! For each class of tasks it has a session with the ledger, open from the start, and what it asks for has a number in it
//! that stays the same through all of this: what is asked for twice is recorded once (dissertation section 6.3). A ledger
//! that keeps too many sessions closes one; the gateway then opens another and asks anew. Renewals take turns, or each new
//! session could close the previous one before its first command.
//!
//! Tasks pass a sliding window, as segments do in TCP: beyond [`WINDOW`] they wait in a backlog, in order, and are not sent.
//! So a session never needs more replies than the ledger keeps, and an outage costs the same in each of its seconds.

use crate::ledger::{Command, ContainerCommand};
use crate::world::control::host::ReplicatedPlane;
use crate::world::control::leader_search::LeaderSearch;
use crate::world::network::message::MessageBody;
use crate::world::{Timer, World};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, ReplicaId, Seq, TaskId};
use switchyard_base::order::{AscendingMap, sort_by_key};
use switchyard_base::pending::{Rank, TimerId};
use switchyard_consensus::{REPLICAS_MAX, REPLIES, ReplicaSet, SessionId, Stamp};
use switchyard_trace::trace::{AnySink, Site};

/// How long the gateway waits for an answer.
const TIMEOUT: Duration = Duration::from_millis(400);

/// The most commands that are open at once, and the most serials from a session's oldest open command to its newest.
pub(in crate::world) const WINDOW: usize = REPLIES;

/// How often it follows redirects before it waits.
const HOPS: u8 = 3;

#[derive(Clone, Debug)]
pub(in crate::world) struct Gateway {
    /// Who leads, as far as it knows.
    pub leader: ReplicaId,
    /// In which term it said so.
    term: u32,
    /// When something last came from each control node.
    heard: [Time; REPLICAS_MAX],
    /// Those that did not answer when they were asked, and have said nothing since.
    unresponsive: ReplicaSet,
    /// What is not known to be recorded.
    pub requests: AscendingMap<RequestKey, PendingRequest>,
    /// Submissions that wait for room in the window, oldest first.
    backlog: VecDeque<(Command, ClassId, Option<Seq>)>,
    /// When a command was last recorded, or the first was asked for after that.
    answered_at: Time,
    /// By class.
    sessions: Vec<ClientSession>,
    /// The highest number of a session so far.
    last_session: u32,
    /// How many sessions the ledger keeps open.
    sessions_max: usize,
    /// The new sessions whose registration waits for its turn, oldest first.
    renewals: VecDeque<SessionId>,
    search: LeaderSearch,
}

/// A session as its client knows it.
#[derive(Clone, Debug)]
struct ClientSession {
    id: SessionId,
    /// The number of its last command.
    serial: u32,
    /// The numbers of those that it waits for.
    unanswered: AscendingMap<u32, ()>,
    /// True until the ledger has opened it: meanwhile its commands wait.
    opening: bool,
    /// True from the registration of a renewed session until one of its commands is recorded.
    has_turn: bool,
}

/// What names something that is asked for: of which kind it is, and which.
pub(in crate::world) type RequestKey = (u8, u32);

/// The kind of [`Command::Register`].
const REGISTER: u8 = u8::MAX;

#[derive(Clone, Debug)]
pub(in crate::world) struct PendingRequest {
    command: Command,
    stamp: Stamp,
    target: ReplicaId,
    hops: u8,
    timer: TimerId,
    cause: Option<Seq>,
}

fn key_of(command: &Command) -> Option<RequestKey> {
    match *command {
        Command::Submit { task, .. } => Some((0, task.0)),
        Command::RemoveNode { node } => Some((1, node.0.into())),
        Command::SetPolicy { family, choice } => Some((2 + family as u8, choice.into())),
        Command::Container(
            ContainerCommand::Scale { order, .. }
            | ContainerCommand::Update { order, .. }
            | ContainerCommand::Cordon { order, .. }
            | ContainerCommand::Power { order, .. },
        ) => Some((100, order.into())),
        Command::Register { session } => Some((REGISTER, session.0)),
        _ => None,
    }
}

impl ClientSession {
    fn new(id: u32) -> Self {
        Self { id: SessionId(id), serial: 0, unanswered: AscendingMap::default(), opening: false, has_turn: false }
    }

    /// The next command of this session.
    fn next(&mut self) -> Stamp {
        self.serial += 1;
        self.unanswered.insert(self.serial, ());
        Stamp { session: self.id, serial: self.serial, unanswered: 0 }
    }
}

impl Gateway {
    /// A gateway with a session for each class of tasks.
    pub fn new(classes: usize, sessions_max: usize) -> Self {
        let sessions: Vec<_> = (1..=classes as u32).map(ClientSession::new).collect();
        let last_session = classes as u32;
        Self {
            leader: ReplicaId(0),
            term: 0,
            heard: [Time::ZERO; REPLICAS_MAX],
            unresponsive: ReplicaSet::EMPTY,
            requests: AscendingMap::default(),
            backlog: VecDeque::new(),
            answered_at: Time::ZERO,
            sessions,
            last_session,
            sessions_max,
            renewals: VecDeque::new(),
            search: LeaderSearch::default(),
        }
    }

    /// Since when it has had nothing recorded, if a task is among what it waits for.
    pub fn waits_since(&self, task: TaskId) -> Option<Time> {
        (!self.backlog.is_empty() || self.requests.get((0, task.0)).is_some()).then_some(self.answered_at)
    }

    /// True when the window has room for the next command of a class.
    fn has_capacity(&self, class: ClassId) -> bool {
        let span = |session: &ClientSession| Some(session.serial + 1 - session.unanswered.first_key()?);
        self.requests.len() < WINDOW && (self.sessions.get(class.index()).and_then(span).unwrap_or(0) as usize) < WINDOW
    }

    fn on_message_from(&mut self, from: ReplicaId, now: Time) {
        self.heard[from.index()] = now;
        self.unresponsive = self.unresponsive.without(from);
    }

    /// Records that the control node `from` has committed a pending command.
    fn on_recorded(&mut self, from: ReplicaId, command: &Command, now: Time) {
        if self.search.distrusts_redirects() {
            // The gateway has moved on if the commit took longer than its timeout, and no redirect would bring it back.
            self.leader = from;
        } else {
            self.search = LeaderSearch::default();
        }
        // A new session alone brings no task any further, and its commands have to reach the leader within its turn.
        if matches!(command, Command::Register { .. }) {
            self.leader = from;
        } else {
            self.answered_at = now;
        }
    }

    /// Whom to ask after a control node that had [`TIMEOUT`] to answer.
    fn next_target(&mut self, asked: ReplicaId, now: Time, nodes: u8) -> ReplicaId {
        if self.heard[asked.index()] + TIMEOUT < now {
            self.unresponsive = self.unresponsive.with(asked);
        }
        let next = |step| ReplicaId((asked.0 + step) % nodes);
        let next = (1..nodes).map(next).find(|node| !self.unresponsive.contains(*node)).unwrap_or_else(|| next(1));
        self.search.on_timeout(next, nodes)
    }

    /// The sessions that are open before anything is asked for.
    pub fn first_sessions(&self) -> impl Iterator<Item = SessionId> {
        self.sessions.iter().map(|session| session.id)
    }

    fn session(&mut self, id: SessionId) -> Option<&mut ClientSession> {
        self.sessions.iter_mut().find(|session| session.id == id)
    }

    /// It is recorded: the gateway stops waiting for it.
    fn complete(&mut self, number: RequestKey) -> Option<PendingRequest> {
        let ask = self.requests.remove(number)?;
        if let Some(session) = self.session(ask.stamp.session) {
            session.unanswered.remove(ask.stamp.serial);
            session.has_turn = false;
        }
        Some(ask)
    }

    /// What is asked for within a session, in the order of its numbers.
    fn requests_in(&self, id: SessionId) -> Vec<RequestKey> {
        let asks = self.requests.iter().filter(|(_, ask)| ask.stamp.session == id && ask.stamp.serial > 0);
        let mut asks: Vec<_> = asks.map(|(number, ask)| (ask.stamp.serial, number)).collect();
        sort_by_key(&mut asks, |(serial, _)| (0, *serial));
        asks.into_iter().map(|(_, number)| number).collect()
    }

    /// The ledger has closed a session: another takes its place, with everything that was asked for in it.
    fn renew(&mut self, closed: SessionId) -> Option<SessionId> {
        let numbers = self.requests_in(closed);
        let id = self.last_session + 1;
        let session = self.session(closed).filter(|session| !session.opening)?;
        *session = ClientSession { opening: true, ..ClientSession::new(id) };
        let stamps: Vec<_> = numbers.iter().map(|_| session.next()).collect();
        self.last_session = id;
        for (number, stamp) in numbers.into_iter().zip(stamps) {
            if let Some(ask) = self.requests.get_mut(number) {
                ask.stamp = stamp;
            }
        }
        Some(SessionId(id))
    }

    /// Returns the next session to register, if the ledger has room for it beside the renewed sessions that are still unused.
    fn next_renewal(&mut self) -> Option<SessionId> {
        let unused = self.sessions.iter().filter(|session| session.has_turn && !session.unanswered.is_empty());
        let id = self.renewals.pop_front_if(|_| unused.count() < self.sessions_max.max(1))?;
        self.session(id)?.has_turn = true;
        Some(id)
    }
}

impl World {
    /// Asks for something to be recorded.
    #[inline(never)]
    pub(in crate::world) fn send_request(&mut self, command: Command, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let class = match command {
            Command::Submit { task, .. } => self.class_of(task),
            _ => None,
        };
        let Some(ReplicatedPlane { gateway, .. }) = self.replicated_plane.as_deref_mut() else { return };
        match class.filter(|class| !gateway.backlog.is_empty() || !gateway.has_capacity(*class)) {
            Some(class) => gateway.backlog.push_back((command, class, cause)),
            None => self.open_request(command, class, cause, sink),
        }
    }

    /// Sends as much of the backlog as the window has room for.
    fn slide_window(&mut self, sink: &mut AnySink<'_>) {
        while let Some(ReplicatedPlane { gateway, .. }) = self.replicated_plane.as_deref_mut()
            && let Some(&(command, class, cause)) = gateway.backlog.front()
            && gateway.has_capacity(class)
        {
            gateway.backlog.pop_front();
            self.open_request(command, Some(class), cause, sink);
        }
    }

    fn open_request(&mut self, command: Command, class: Option<ClassId>, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let Some(number) = key_of(&command) else { return };
        let Gateway { requests, sessions, leader, answered_at, .. } = &mut plane.gateway;
        if requests.is_empty() {
            *answered_at = self.now;
        }
        if requests.get(number).is_none() {
            let session = class.and_then(|class| sessions.get_mut(class.index()));
            let stamp = session.map_or_else(Stamp::default, ClientSession::next);
            requests.insert(
                number,
                PendingRequest { command, stamp, target: *leader, hops: 0, timer: TimerId::NONE, cause },
            );
        }
        self.resend_request(number, cause, sink);
    }

    fn resend_request(&mut self, number: RequestKey, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let gateway = &mut plane.gateway;
        let leader = gateway.leader;
        let Some(ask) = gateway.requests.get_mut(number) else { return };
        self.event_queue.cancel(std::mem::replace(&mut ask.timer, TimerId::NONE));
        let mut stamp = ask.stamp;
        if let Some(session) = gateway.sessions.iter().find(|session| session.id == stamp.session) {
            if session.opening {
                return;
            }
            stamp.unanswered = session.unanswered.first_key().unwrap_or(stamp.serial);
        }
        ask.timer = self.event_queue.set(self.now + TIMEOUT, Rank::Timer, Timer::GatewayTimeout(number.0, number.1));
        ask.target = leader;
        let command = ask.command;
        self.send(Site::Gateway, Site::Control(leader), MessageBody::CommandRequest { command, stamp }, cause, sink);
    }

    /// No answer for a while: the next control node is asked, unless another one is believed to lead by now.
    #[inline(never)]
    pub(in crate::world) fn on_gateway_timeout(&mut self, number: RequestKey, sink: &mut AnySink<'_>) {
        let nodes = self.control_nodes.len() as u8;
        let Some(plane) = &mut self.replicated_plane else { return };
        let Some(ask) = plane.gateway.requests.get_mut(number) else { return };
        ask.hops = 0;
        ask.timer = TimerId::NONE;
        let cause = ask.cause;
        if ask.target == plane.gateway.leader {
            let asked = ask.target;
            plane.gateway.leader = plane.gateway.next_target(asked, self.now, nodes);
        }
        self.resend_request(number, cause, sink);
    }

    /// A control node has something to say to the gateway.
    pub(in crate::world) fn on_control_answer(
        &mut self,
        from: ReplicaId,
        body: &MessageBody,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let gateway = &mut plane.gateway;
        gateway.on_message_from(from, self.now);
        match *body {
            MessageBody::Recorded { command: Command::Write { sent, letter: None } } => {
                let way = self.network.mean_latency + self.region_latency(Site::Control(from), Site::Gateway, || None);
                let now = self.now;
                self.probe().into_iter().for_each(|probe| probe.on_answer(sent, way, now));
            }
            MessageBody::Recorded { command } => {
                let number = key_of(&command);
                if let Some(ask) = number.and_then(|number| gateway.complete(number)) {
                    self.event_queue.cancel(ask.timer);
                    gateway.on_recorded(from, &command, self.now);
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
            MessageBody::Reply { task } => {
                let passed = self.resilience.is_some() && self.pass_reply(task, cause, sink);
                if let Some(class) = self.class_of(task).filter(|_| !passed) {
                    self.send(Site::Gateway, Site::Client(class), MessageBody::Reply { task }, cause, sink);
                }
            }
            MessageBody::Announce { term, .. } if term >= gateway.term => {
                gateway.term = term;
                gateway.leader = from;
                gateway.search = LeaderSearch::default();
                let all: Vec<_> = gateway.requests.iter().map(|(number, _)| number).collect();
                for number in all {
                    self.resend_request(number, cause, sink);
                }
                if self.resilience.is_some() {
                    self.pass_lost_replies(cause, sink);
                }
            }
            MessageBody::Redirect { leader, about: Some(command) } => {
                let Some(number) = key_of(&command) else { return };
                let Some(ask) = gateway.requests.get_mut(number) else { return };
                let Some(leader) = leader.filter(|_| ask.hops < HOPS && ask.target == from) else { return };
                ask.hops += 1;
                gateway.search.on_redirect();
                gateway.leader = leader;
                self.resend_request(number, cause, sink);
            }
            _ => {}
        }
    }

    /// Registers the renewed sessions whose turn has come.
    fn register_sessions(&mut self, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        while let Some(session) = self.replicated_plane.as_mut().and_then(|plane| plane.gateway.next_renewal()) {
            self.send_request(Command::Register { session }, cause, sink);
        }
    }

    /// What waited for a session is asked for.
    fn on_session_opened(&mut self, id: SessionId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let Some(plane) = &mut self.replicated_plane else { return };
        let Some(session) = plane.gateway.session(id).filter(|session| session.opening) else { return };
        session.opening = false;
        for number in plane.gateway.requests_in(id) {
            self.resend_request(number, cause, sink);
        }
    }
}
