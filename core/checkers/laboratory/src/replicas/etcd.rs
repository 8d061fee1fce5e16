//! Writes a schedule (a sequence of deliveries, timeouts and faults) of Raft as the lines that
//! etcd's trace specification reads (`tla/Traceetcdraft.tla` of etcd-io/raft).
//!
//! etcd sends its own vote and its own acknowledgements to itself, and releases messages with
//! `Ready`. Replicas here do neither, so those lines are added. etcd also keeps its commit index
//! across a restart, so the tracer follows the commit and match indexes that the specification has.
//! Pre-votes, reads and learners have no lines.

mod line;
mod translate;

use super::record::Event;
use super::step::replica_name;
use super::{Host as _, Replicas, Step};
use line::{Action, Message, MessageKind, ReplicaState, TraceLine};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Index, REPLICAS_MAX, ReplicaSet, Role, Status, Term};
use translate::{skip_entries, to_etcd_message};

/// The minimum number of lines in a trace. The specification divides by a hundredth of the number
/// of lines to report its progress, which must not be zero.
const LINES_MIN: usize = 100;

/// A schedule of Raft in the form of etcd's TLA+ trace specification.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct EtcdTrace {
    /// A line of JSON for each event.
    pub text: String,
    /// A description of the first step that the specification cannot express. TLC will refuse the
    /// trace there.
    pub warning: Option<String>,
}

/// Returns the trace of `steps`. `replicas` must have event recording enabled.
pub(crate) fn etcd_trace(mut replicas: Replicas, steps: &[Step]) -> EtcdTrace {
    let mut warning = None;
    let voters = replicas.membership.voters;
    let mut tracer =
        Tracer { voters, nodes: vec![Node::default(); voters.len()], ..Tracer::default() };
    for id in voters.iter() {
        tracer.emit(id, Action::Local("InitState"));
    }

    for (number, step) in (1..).zip(steps) {
        let duplicated =
            if let Step::Duplicate(message) = step { replicas.index_of(message) } else { None };
        let original = duplicated.map(|index| replicas.network.in_flight[index].serial);
        replicas.take_step(step);
        let events = replicas.events.replace(Vec::new()).unwrap_or_default();
        if let Some(original) = original {
            tracer.by_serial.resize(replicas.network.sent_count, tracer.by_serial[original]);
            continue;
        }
        for delivery in events.chunk_by(|_, next| !matches!(next, Event::Arrived(_))) {
            if let Some(reason) = tracer.on_events(delivery) {
                warning.get_or_insert_with(|| format!("step {number}, {step}: {reason}"));
            }
        }
    }

    while tracer.lines.len() < LINES_MIN {
        tracer.emit(ReplicaId(0), Action::Local("Ready"));
    }

    let text = tracer
        .lines
        .iter()
        .flatten()
        .enumerate()
        .map(|(position, line)| line.to_json(position, voters))
        .collect();
    EtcdTrace { text, warning }
}

#[derive(Default)]
struct Tracer {
    voters: ReplicaSet,
    nodes: Vec<Node>,
    sent: Vec<SentMessage>,
    /// The index in `sent` of each message that has a line, by the message's serial number on the
    /// network. A duplicate shares the index of its original.
    by_serial: Vec<Option<usize>>,
    /// The lines of the trace, in groups. A group has one line, except that the line which sends a
    /// request is repeated for each time that the request arrives.
    lines: Vec<Vec<TraceLine>>,
}

#[derive(Clone, Default)]
struct Node {
    state: ReplicaState,
    /// The terms of all entries, including the compacted ones.
    log: Vec<Term>,
    match_index: [Index; REPLICAS_MAX],
}

struct SentMessage {
    message: Message,
    sender_log: Vec<Term>,
    /// The index in [`Tracer::lines`] of the lines that send the message.
    group: usize,
    has_arrived: bool,
}

impl Tracer {
    /// Traces events of which only the first can be the arrival of a message. Returns a warning if
    /// one cannot be expressed.
    fn on_events(&mut self, events: &[Event]) -> Option<String> {
        let mut warning = None;
        let response = events.iter().find_map(|event| match event {
            Event::Sent(from, to, message) => to_etcd_message(*from, *to, message),
            _ => None,
        });

        let mut is_received = false;
        for event in events {
            match *event {
                Event::Arrived(serial) => {
                    is_received =
                        self.by_serial[serial].is_some_and(|index| self.receive(index, response));
                }
                Event::Sent(from, to, ref message) => {
                    let is_between_voters = self.voters.contains(from) && self.voters.contains(to);
                    let index = if is_between_voters
                        && let Some(message) = to_etcd_message(from, to, message)
                        && (is_received
                            || matches!(message.kind, MessageKind::Vote | MessageKind::Append))
                    {
                        Some(self.send(message))
                    } else {
                        None
                    };
                    self.by_serial.push(index);
                }
                Event::Restarted(id) if self.voters.contains(id) => {
                    // The specification restarts from the state at the last `Ready`.
                    self.emit(id, Action::Local("Ready"));
                    self.nodes[id.index()].state.role = Role::Follower;
                    self.emit(id, Action::Local("InitState"));
                }
                Event::StatusChanged(id, before, after, vote) if self.voters.contains(id) => {
                    if after.term > before.term && after.role == Role::Follower && !is_received {
                        warning = Some(format!(
                            "{} learns of term {} from a pre-vote, a read or a learner, which etcd's specification cannot \
                             express: drop that message, or deliver a request_vote or an append of that term first",
                            replica_name(id),
                            after.term
                        ));
                    }
                    self.on_status_change(id, after, vote);
                }
                _ => {}
            }
        }
        warning
    }

    /// Writes the lines that send `message`, and returns its index in `sent`.
    fn send(&mut self, mut message: Message) -> usize {
        let node = &self.nodes[message.from.index()];
        if message.kind == MessageKind::Append {
            let matched = node.match_index[message.to.index()];
            skip_entries(&mut message, matched, &node.log);
            message.commit = message.commit.max(node.state.commit).min(message.last_entry_index());
        } else if message.kind == MessageKind::AppendResponse && !message.reject {
            // etcd answers a late append with its commit index.
            message.index = message.index.max(node.state.commit);
        }
        self.sent.push(SentMessage {
            message,
            sender_log: node.log.clone(),
            group: self.lines.len(),
            has_arrived: false,
        });
        self.emit(message.from, Action::Send(message));
        self.emit(message.from, Action::Local("Ready"));
        self.sent.len() - 1
    }

    /// Writes the arrival of a message. Returns false if the trace treats the message as lost.
    fn receive(&mut self, index: usize, response: Option<Message>) -> bool {
        let sent = &mut self.sent[index];
        let mut message = sent.message;
        let node = &mut self.nodes[message.to.index()];
        let state = node.state;

        match message.kind {
            // The specification cannot send a response twice, and the second copy would change
            // nothing.
            MessageKind::VoteResponse | MessageKind::AppendResponse if sent.has_arrived => {
                return false;
            }
            MessageKind::Vote
                if response.is_some_and(|response| {
                    node.is_refusal_due_to_stickiness(&message, &response)
                }) =>
            {
                return false;
            }
            MessageKind::Append if response.is_some_and(|response| !response.reject) => {
                node.accept(&mut message, &sent.sender_log)
            }
            MessageKind::AppendResponse if message.term == state.term => {
                let matched = &mut node.match_index[message.from.index()];
                *matched = message.index.max(*matched);
            }
            _ => {}
        }

        // A duplicate is sent together with its original, because the sender's state may have
        // changed since.
        let group = &mut self.lines[sent.group];
        let send = TraceLine { action: Action::Send(message), ..group[0] };
        if !sent.has_arrived {
            group.clear();
        }
        group.push(send);
        sent.has_arrived = true;

        self.lines.push(vec![TraceLine {
            id: message.to,
            state,
            action: Action::Receive(message),
        }]);
        true
    }

    /// Writes the lines for a status change. One handler corresponds to several actions of the
    /// specification, and each line has the state after its action.
    fn on_status_change(&mut self, id: ReplicaId, after: Status, vote: Option<ReplicaId>) {
        let before = self.nodes[id.index()].state;
        let role = if after.role == Role::PreCandidate { Role::Follower } else { after.role };
        let state = ReplicaState { role, term: after.term, vote, ..before };
        let is_new_term = after.term != before.term;

        if role == Role::Follower && (is_new_term || before.role != role) {
            let vote = if is_new_term { None } else { vote };
            self.change(id, "BecomeFollower", ReplicaState { vote, ..state });
        } else if is_new_term {
            self.change(id, "BecomeCandidate", ReplicaState { role: Role::Candidate, ..state });
            self.send_to_itself(Message::new(MessageKind::VoteResponse, id, id, after.term));
        }

        if role == Role::Leader && before.role != role {
            self.nodes[id.index()].match_index.fill(Index::ZERO);
            self.change(id, "BecomeLeader", state);
        }
        while role == Role::Leader && self.nodes[id.index()].state.last_index < after.last {
            self.replicate(id);
        }

        self.nodes[id.index()].state = ReplicaState {
            last_index: after.last,
            commit: after.commit.max(before.commit),
            ..state
        };
        if role == Role::Leader && after.commit > before.commit {
            self.emit(id, Action::Local("Commit"));
        }
    }

    fn replicate(&mut self, id: ReplicaId) {
        self.emit(id, Action::Local("Replicate"));
        let Node { state, log, .. } = &mut self.nodes[id.index()];
        log.push(state.term);
        state.last_index = state.last_index.next();
        let response = Message {
            index: state.last_index,
            ..Message::new(MessageKind::AppendResponse, id, id, state.term)
        };
        self.send_to_itself(response);
    }

    fn send_to_itself(&mut self, message: Message) {
        let index = self.send(message);
        self.receive(index, None);
    }

    fn change(&mut self, id: ReplicaId, name: &'static str, state: ReplicaState) {
        self.nodes[id.index()].state = state;
        self.emit(id, Action::Local(name));
    }

    fn emit(&mut self, id: ReplicaId, action: Action) {
        self.lines.push(vec![TraceLine { id, state: self.nodes[id.index()].state, action }]);
    }
}

impl Node {
    /// Returns whether only leader stickiness, which the specification lacks, explains this
    /// response to a vote request.
    fn is_refusal_due_to_stickiness(&self, request: &Message, response: &Message) -> bool {
        let last_entry = (self.log.last().copied().unwrap_or_default(), self.state.last_index);
        let could_vote = request.term == self.state.term
            && self.state.vote.is_none_or(|vote| vote == request.from)
            && (request.log_term, request.index) >= last_entry;
        response.reject && (could_vote || response.term < request.term)
    }

    /// Stores the entries of an append, and shortens the append to one that the specification would
    /// store too.
    fn accept(&mut self, append: &mut Message, sender_log: &[Term]) {
        if append.last_entry_index() <= self.state.commit {
            return;
        }
        // etcd ignores the whole of an append that begins below its commit index.
        skip_entries(append, self.state.commit, sender_log);
        let prefix = &sender_log[..sender_log.len().min(append.last_entry_index().0 as usize)];
        if !self.log.starts_with(prefix) {
            self.log = prefix.to_vec();
        }
        self.state.commit = self.state.commit.max(append.commit);
    }
}
