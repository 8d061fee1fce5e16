//! Exercises on replication protocols other than Raft. A test vector puts one server in a `given`
//! state and feeds it events; a script drives several servers.
//!
//! Cases may number their servers freely. A server's `ReplicaId` is the rank of its number, except
//! that the view service of primary-backup comes last. Commands are strings.

pub(super) mod multi_paxos;
pub(super) mod paxos;
pub(super) mod paxos_run;
pub(super) mod primary_backup;
pub(super) mod script;
pub(super) mod vr;
pub(super) mod zab;

use super::{Answer, JsonInput, Problem};
use serde_json::{Value, json};
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::Sort as _;
use switchyard_consensus::{
    Ballot, Edit, Effect, Entries, Entry, Index, Journal, Membership, Outbox, Payload, Proposal,
    Protocol, REPLICAS_MAX, ReplicaSet, Request, RequestId, Stamp, StartupConfig, Suffix, Term,
};

/// The largest round, epoch, view, index or time of a case.
const NUMBER_MAX: i64 = 1_000_000_000;
/// The maximum number of events or steps in a case.
const EVENTS_MAX: usize = 1_000;
/// The text that cases use for a log entry without a command.
const NOOP: &str = "no-op";

type ReadResult<T> = Result<T, Problem>;

/// Reads the values that exercises on protocols share.
trait ProtocolInput: Sized {
    fn as_count(&self) -> ReadResult<u64>;
    fn count(&self, key: &str) -> ReadResult<u64>;
    fn index(&self, key: &str) -> ReadResult<Index>;
    fn count_or(&self, key: &str, default: u64) -> ReadResult<u64>;
    fn events(&self, key: &str) -> ReadResult<Vec<Self>>;
    /// Reads the field `key` as a list of commands, which is empty by default.
    fn commands(&self, key: &str) -> ReadResult<Entries<String>>;
    fn unknown_event<T>(&self) -> ReadResult<T>;
}

impl ProtocolInput for JsonInput<'_> {
    fn as_count(&self) -> ReadResult<u64> {
        Ok(self.as_integer(0, NUMBER_MAX)? as u64)
    }

    fn count(&self, key: &str) -> ReadResult<u64> {
        Ok(self.integer(key, 0, NUMBER_MAX)? as u64)
    }

    fn index(&self, key: &str) -> ReadResult<Index> {
        self.count(key).map(Index)
    }

    fn count_or(&self, key: &str, default: u64) -> ReadResult<u64> {
        self.field_or(key, default, Self::as_count)
    }

    fn events(&self, key: &str) -> ReadResult<Vec<Self>> {
        let events = self.list(key)?;
        if events.len() > EVENTS_MAX {
            return Err(self.problem_at(key, format!("expected at most {EVENTS_MAX}")));
        }
        Ok(events)
    }

    fn commands(&self, key: &str) -> ReadResult<Entries<String>> {
        self.field_or(key, Vec::new(), Self::items)?
            .iter()
            .map(|command| command.as_text().map(command_entry))
            .collect()
    }

    fn unknown_event<T>(&self) -> ReadResult<T> {
        Err(self
            .field("type", "a text")?
            .mismatch("a message, a timer or a request of this protocol"))
    }
}

/// The server numbers used in a case, indexed by `ReplicaId`.
struct ServerNumbers(Vec<u64>);

impl ServerNumbers {
    fn from_inputs(numbers: &[JsonInput], parent: &JsonInput) -> ReadResult<Self> {
        let mut numbers =
            numbers.iter().map(JsonInput::as_count).collect::<ReadResult<Vec<_>>>()?;
        numbers.order_by(Ord::cmp);
        numbers.dedup();
        if (1..REPLICAS_MAX).contains(&numbers.len()) {
            Ok(Self(numbers))
        } else {
            Err(parent.problem(format!("expected 1 to {} servers", REPLICAS_MAX - 1)))
        }
    }

    fn from_voters(case: &JsonInput) -> ReadResult<Self> {
        Self::from_inputs(&case.list("voters")?, &case.field("voters", "a list")?)
    }

    fn all(&self) -> ReplicaSet {
        ReplicaSet::first_n(self.0.len())
    }

    fn find(&self, number: u64) -> Option<ReplicaId> {
        self.0.iter().position(|candidate| *candidate == number).map(|index| ReplicaId(index as u8))
    }

    fn read_id(&self, number: &JsonInput) -> ReadResult<ReplicaId> {
        self.find(number.as_count()?).ok_or_else(|| number.mismatch("one of the servers"))
    }

    fn read_id_field(&self, input: &JsonInput, key: &str) -> ReadResult<ReplicaId> {
        self.read_id(&input.field(key, "a server")?)
    }

    fn read_replica_set(&self, input: &JsonInput, key: &str) -> ReadResult<ReplicaSet> {
        input
            .field_or(key, Vec::new(), JsonInput::items)?
            .iter()
            .map(|number| self.read_id(number))
            .collect()
    }

    fn number(&self, id: ReplicaId) -> u64 {
        self.0[id.index()]
    }

    fn as_ballot(&self, ballot: &JsonInput) -> ReadResult<Ballot> {
        let [round, server] = ballot.as_pair("a round and a server")?;
        Ok(Ballot::new(round.as_integer(1, NUMBER_MAX)? as u64, self.read_id(&server)?))
    }

    fn ballot(&self, input: &JsonInput, key: &str) -> ReadResult<Ballot> {
        self.as_ballot(&input.field(key, "a ballot")?)
    }

    fn ballot_json(&self, ballot: Ballot) -> Value {
        json!((ballot != Ballot::NONE).then(|| [ballot.round(), self.number(ballot.owner())]))
    }

    /// Adds the field `to` to `message`.
    fn with_receiver(&self, to: ReplicaId, mut message: Value) -> Value {
        message["to"] = self.number(to).into();
        message
    }
}

/// A replica with its disk, and the effects of its last step.
struct Server<P: Protocol> {
    replica: P,
    /// The configuration from which the replica restarts, including its disk contents.
    boot: StartupConfig<P>,
    effects: Vec<Effect<P>>,
}

impl<P: Protocol<Command = String>> Server<P> {
    fn new(id: ReplicaId, servers: &ServerNumbers, params: P::Params, storage: P::Storage) -> Self {
        Self::start(StartupConfig {
            id,
            params,
            membership: Membership::from_voters(servers.all()),
            storage,
        })
    }

    fn start(boot: StartupConfig<P>) -> Self {
        // Notes, which explain a replica's decisions, are not needed here.
        let mut out = Outbox::without_notes();
        let mut server =
            Self { replica: P::start(boot.clone(), &mut out), boot, effects: Vec::new() };
        server.apply_effects(out);
        server
    }

    fn restart(&mut self) {
        *self = Self::start(self.boot.clone());
    }

    fn step(&mut self, handler: impl FnOnce(&mut P, &mut Outbox<P>)) {
        let mut out = Outbox::without_notes();
        handler(&mut self.replica, &mut out);
        self.apply_effects(out);
    }

    fn apply_effects(&mut self, out: Outbox<P>) {
        self.effects = out.into_effects();
        for effect in &self.effects {
            if let Effect::Persist(write) = effect {
                P::write(&mut self.boot.storage, write.clone());
            }
        }
    }

    fn receive(&mut self, message: P::Message, from: ReplicaId) {
        self.step(|replica, out| replica.on_message(from, message, out));
    }

    fn fire_timer(&mut self, timer: P::Timer) {
        self.step(|replica, out| replica.on_timer(timer, out));
    }

    fn submit(&mut self, request: Request<String, P::Snapshot>) {
        self.step(|replica, out| replica.on_request(request, out));
    }

    /// Proposes `command`. `stamp` is its client session and serial number, by which retries are
    /// recognised.
    fn propose(&mut self, command: &str, stamp: Stamp) {
        self.submit(Request::Propose(Proposal {
            id: RequestId(0),
            stamp,
            command: command.to_owned(),
        }));
    }

    fn sent_messages(&self) -> impl Iterator<Item = (ReplicaId, &P::Message)> {
        self.effects.iter().filter_map(|effect| match effect {
            Effect::Send { to, message } => Some((*to, message)),
            _ => None,
        })
    }

    /// Returns the last step's messages as JSON. Cases use one message per entry, whereas a replica
    /// may batch several.
    fn sent_json(
        &self,
        servers: &ServerNumbers,
        to_json: impl Fn(&P::Message) -> Vec<Value>,
    ) -> Vec<Value> {
        self.sent_messages()
            .flat_map(|(to, message)| {
                to_json(message).into_iter().map(move |json| servers.with_receiver(to, json))
            })
            .collect()
    }

    /// Returns the entries that the last step applied, with their indices.
    fn applied_entries(&self) -> impl Iterator<Item = (u64, &Entry<String>)> {
        let runs = self.effects.iter().filter_map(|effect| match effect {
            Effect::Apply { first, entries } => Some((first.0..).zip(entries.iter())),
            _ => None,
        });
        runs.flatten()
    }
}

fn command_entry(command: &str) -> Entry<String> {
    Entry {
        term: Term(0),
        payload: Payload::Command { stamp: Stamp::default(), command: command.to_owned() },
    }
}

fn command_text(entry: &Entry<String>) -> &str {
    match &entry.payload {
        Payload::Command { command, .. } => command,
        _ => NOOP,
    }
}

fn command_texts(log: &Suffix<String, ()>) -> Vec<&str> {
    log.entries.iter().map(command_text).collect()
}

fn log_suffix(previous: Index, entries: Entries<String>) -> Box<Suffix<String, ()>> {
    Box::new(Suffix { checkpoint: None, previous, entries })
}

fn journal_from_entries(entries: Entries<String>) -> Journal<String, ()> {
    let mut journal = Journal::default();
    journal.edit(Edit::Append(entries));
    journal
}

fn name_of<T: PartialEq>(options: &[(&'static str, T)], value: &T) -> &'static str {
    options.iter().find(|(_, candidate)| candidate == value).map_or("", |(name, _)| name)
}

pub(super) fn answer_from_json(fields: &Value) -> Answer {
    let fields = fields.as_object().into_iter().flatten();
    Answer::Map(fields.map(|(key, value)| (key.clone(), Answer::Verbatim(value.clone()))).collect())
}
