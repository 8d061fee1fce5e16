//! Replays a schedule as a series of states, from which the laboratory's page draws the cluster.

use super::ballots::BallotHistory;
use super::labels::{describe_role_change, summarise_message};
use super::node::{Node, Register};
use super::record::Event;
use super::step::replica_name;
use super::{Replicas, Step};
use std::sync::Arc;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    AnyMessage, ControlPolicy, Datum, Details, Entry, Index, MessageName, Numbering, Protocol as _,
    ReplicaView, Term,
};
use switchyard_diagram::{Text, text};

/// The number of states beyond which the deliveries of one step no longer get a state each.
const DETAILED_STATES_MAX: usize = 1_000;

/// The states through which a schedule leads its replicas.
#[derive(Clone, Debug)]
pub struct Replay {
    /// The name of the protocol in scenario files.
    pub protocol: &'static str,
    /// The protocol's encoding of its ballots or epochs as terms.
    pub numbering: Numbering,
    /// The initial state, and then that after each delivery and after each other step.
    pub states: Vec<ReplayState>,
    /// All messages, in the order of sending.
    pub messages: Vec<ReplayMessage>,
}

/// The replicas after one event.
#[derive(Clone, Debug, Default)]
pub struct ReplayState {
    /// The number of the step to which the event belongs, or 0 at the start.
    pub step: usize,
    /// The replicas, indexed by ID.
    pub replicas: Vec<ReplayReplica>,
    /// The index of the message whose arrival is the event, if it is one.
    pub arrived: Option<usize>,
    /// The sentences about any other event, and about the effects.
    pub sentences: Vec<Text>,
}

/// The state of one replica.
#[derive(Clone, Debug)]
pub struct ReplayReplica {
    /// The replica's name.
    pub name: String,
    /// The replica's role, term and indexes.
    pub view: ReplicaView,
    /// The state in the protocol's own terminology, if it has one.
    pub details: Option<Details>,
    /// The entries after the snapshot.
    pub log: Vec<ReplayEntry>,
    /// The promise and the accepted proposal of a Paxos acceptor, which its log does not show.
    pub note: Option<Text>,
}

/// An entry in a log or a message.
#[derive(Clone, Debug)]
pub struct ReplayEntry {
    /// The entry's index.
    pub index: Index,
    /// The entry's term.
    pub term: Term,
    /// The entry's value, or `None` for a no-op.
    pub value: Option<String>,
}

/// A message, and the states between which it is in flight.
#[derive(Clone, Debug)]
pub struct ReplayMessage {
    /// The sender.
    pub from: ReplicaId,
    /// The receiver.
    pub to: ReplicaId,
    /// The kind of message.
    pub name: MessageName,
    /// The ballot and the value of a Paxos message. It is empty for other protocols.
    pub summary: String,
    /// The names and values of the fields, apart from the entries.
    pub fields: Vec<(&'static str, Datum)>,
    /// The entries that the message carries.
    pub entries: Vec<ReplayEntry>,
    /// Whether a reply grants or refuses its request.
    pub granted: Option<bool>,
    /// The index of the first state after the message was sent.
    pub sent: usize,
    /// The index of the first state after the message has arrived, if it ever does.
    pub arrived: Option<usize>,
}

/// Replays `steps` on `replicas`, which must have event recording enabled. A step that is not
/// enabled is skipped.
pub(crate) fn replay_steps(
    mut replicas: Replicas,
    control: &ControlPolicy,
    steps: &[Step],
) -> Replay {
    let mut builder = Builder {
        control,
        ballots: BallotHistory::new(replicas.nodes.len()),
        replay: Replay {
            protocol: control.key(),
            numbering: control.term_numbering(),
            states: Vec::new(),
            messages: Vec::new(),
        },
        next: ReplayState::default(),
    };
    builder.read_step(&mut replicas);

    for (number, step) in (1..).zip(steps) {
        builder.next.step = number;
        if !replicas.take_step(step) {
            continue;
        }
        if !matches!(step, Step::Deliver(_) | Step::Exchange(_) | Step::Talk(_)) {
            builder.next.sentences.push(step.describe(control));
        }
        builder.read_step(&mut replicas);
    }
    builder.replay
}

struct Builder<'a> {
    control: &'a ControlPolicy,
    ballots: BallotHistory,
    replay: Replay,
    /// The state that the events since the last one lead to, as yet without its replicas.
    next: ReplayState,
}

impl Builder<'_> {
    /// Reads the events of the step that `replicas` have just taken.
    fn read_step(&mut self, replicas: &mut Replicas) {
        let mut is_complete = false;
        for event in replicas.events.iter_mut().flat_map(std::mem::take) {
            is_complete = false;
            match event {
                Event::Sent(from, to, message) => self.add_message(from, to, &message),
                Event::Arrived(serial) => {
                    self.replay.messages[serial].arrived = Some(self.replay.states.len());
                    self.next.arrived = Some(serial);
                }
                Event::Handled(nodes) if self.replay.states.len() < DETAILED_STATES_MAX => {
                    self.add_state(&nodes);
                    is_complete = true;
                }
                Event::StatusChanged(id, before, after, _) => {
                    if let Some((change, _)) = describe_role_change(self.control, before, after) {
                        self.add_sentence(id, change);
                    }
                    let commit = after.commit;
                    if commit > before.commit && !self.is_paxos() {
                        self.add_sentence(id, text!("commits entry {commit}", "提交条目 {commit}"));
                    }
                }
                Event::PaxosChanged(id, state) => {
                    for (change, _) in self.ballots.update(id, state) {
                        self.add_sentence(id, change);
                    }
                }
                Event::ReadAnswered(_, Some(value)) => {
                    let sentence = text!("The read returns {value}.", "读请求返回 {value}。");
                    self.next.sentences.push(sentence);
                }
                _ => {}
            }
        }
        if !is_complete {
            self.add_state(&replicas.nodes);
        }
    }

    fn is_paxos(&self) -> bool {
        self.control.key() == "paxos"
    }

    fn add_sentence(&mut self, id: ReplicaId, Text { en, zh }: Text) {
        let name = replica_name(id);
        self.next.sentences.push(text!("{name}: {en}.", "{name}：{zh}。"));
    }

    fn add_message(&mut self, from: ReplicaId, to: ReplicaId, message: &AnyMessage<u8, Register>) {
        let mut entries = Vec::new();
        if let Some((first, carried)) = message.entries() {
            for (offset, entry) in carried.iter().enumerate() {
                entries.push(self.entry(first.plus(offset), entry));
            }
        }

        self.replay.messages.push(ReplayMessage {
            from,
            to,
            name: message.name(),
            summary: summarise_message(message, &self.ballots).unwrap_or_default(),
            fields: message.fields(from),
            entries,
            granted: message.grants(),
            sent: self.replay.states.len(),
            arrived: None,
        });
    }

    fn add_state(&mut self, nodes: &[Arc<Node>]) {
        let mut state = std::mem::take(&mut self.next);
        self.next.step = state.step;

        for Node { replica, .. } in nodes.iter().map(Arc::as_ref) {
            let view = replica.view();
            let mut log = Vec::new();
            for index in (view.first_index.0..=view.last_index.0).map(Index) {
                log.extend(replica.entry(index).map(|entry| self.entry(index, entry)));
            }
            let note =
                self.is_paxos().then(|| self.ballots.describe_acceptor(view.id, view.last_index));
            let (name, details) = (replica_name(view.id), replica.details());
            state.replicas.push(ReplayReplica { name, view, details, log, note });
        }
        self.replay.states.push(state);
    }

    fn entry(&self, index: Index, entry: &Entry<u8>) -> ReplayEntry {
        let value = if self.is_paxos() {
            Some(self.ballots.format_value(index, std::slice::from_ref(entry)))
        } else {
            entry.command().map(|command| format!("x={command}"))
        };
        ReplayEntry { index, term: entry.term, value }
    }
}
