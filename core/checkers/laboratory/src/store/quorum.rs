//! Replication without a leader (DeCandia et al., *Dynamo*, 2007), coordinated by the client.
//!
//! A key lives on the first `n` nodes of its preference list, its home replicas. A write goes to
//! all of them and waits for `w`; a read waits for `r` and returns the newest. With `write_back`
//! both have two phases, query and store (Attiya, Bar-Noy and Dolev 1995), and `r + w > n` then
//! makes the register linearizable. A sloppy quorum goes on along the ring until enough nodes have
//! answered. Anti-entropy and deletes are left out.

use super::network::Packet;
use super::script::Op;
use super::sim::{Event, Sim};
use super::state_machine::int_value;
use super::{ConflictResolution, Quorum, Store};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_diagram::{Severity, Text, text};
use switchyard_history::store::version_vector::Clock;
use switchyard_history::{Outcome, Value};

/// A sloppy quorum waits at most this fraction of the client's timeout for a silent node.
const WAITS_PER_TIMEOUT: u64 = 4;
/// The interval at which a node retries hinted handoff.
const HANDOFF_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Version {
    pub value: u32,
    /// The client's clock (or a counter, with write-back), followed by the write's index in the
    /// history to break ties.
    pub stamp: (u64, usize),
    /// The writes that the writing client knew of, with one entry per client. Only
    /// `ConflictResolution::Vectors` uses it to resolve conflicts.
    pub vector_clock: Arc<Clock>,
}

/// The stored versions of a key. Invariant: sorted by `stamp`, and none supersedes another.
pub(super) type Siblings = Vec<Version>;

impl Version {
    /// Returns the history index of the write that created this version.
    pub fn operation_index(&self) -> usize {
        let (_, index) = self.stamp;
        index
    }

    /// Returns whether a replica that has this version drops `other`.
    pub fn supersedes(&self, other: &Self, rule: ConflictResolution) -> bool {
        match rule {
            ConflictResolution::LastWriterWins => self.stamp >= other.stamp,
            ConflictResolution::Vectors => self.vector_clock.covers(&other.vector_clock),
        }
    }
}

#[derive(Clone, Default)]
pub(super) struct QuorumState {
    /// The stored versions, by node and key. Like the hints, they survive a crash.
    pub data: Vec<BTreeMap<String, Siblings>>,
    /// The hinted writes that each node holds, by the home replica's participant index and the key.
    pub hints: Vec<BTreeMap<(usize, String), Siblings>>,
    /// The vector clock of everything that a client has read and written, by client and key.
    contexts: BTreeMap<(usize, String), Clock>,
    /// The state of each operation, by its index in the history.
    rounds: Vec<Round>,
    /// Every write with its key.
    pub all_writes: Vec<(String, Version)>,
    /// The history indices of the writes that have reached a node.
    pub delivered_writes: BTreeSet<usize>,
}

/// The coordinating client's state for one operation.
#[derive(Clone, Default)]
struct Round {
    key: String,
    /// The value to write, or `None` for a read.
    value: Option<u32>,
    /// Whether the operation is in its store phase rather than its query phase.
    is_storing: bool,
    /// The participant indices of the nodes that have answered in this phase.
    answered: BTreeSet<usize>,
    /// The versions that each replica returned, updated when the replica is repaired.
    replies: Vec<(usize, Siblings)>,
    /// The newest versions among the replies, or the version being written.
    newest: Siblings,
    /// The spare nodes that have been asked in this phase, in ring order, each with the home
    /// replica that it substitutes for.
    substitutes: Vec<(usize, usize)>,
}

impl Round {
    /// Returns whether the replica `home`, or one of its substitutes, has answered in this phase.
    fn has_answer_for(&self, home: usize) -> bool {
        self.answered.contains(&home)
            || self
                .substitutes
                .iter()
                .any(|(spare, replaced)| *replaced == home && self.answered.contains(spare))
    }
}

impl QuorumState {
    pub fn new(store: &Store) -> Self {
        let nodes = store.quorum.as_ref().map_or(0, Quorum::ring_size);
        Self {
            data: vec![BTreeMap::new(); nodes],
            hints: vec![BTreeMap::new(); nodes],
            ..Self::default()
        }
    }
}

// `Sim` simulates the store that `self.store` configures. `work_spent` counts its effort, which is
// limited.
impl<'a> Sim<'a> {
    pub fn quorum(&self) -> &'a Quorum {
        self.store.quorum.as_ref().expect("only a quorum store runs quorum rounds")
    }

    /// Returns the participant indices of all nodes in ring order, starting at the position of
    /// `key`. The key `x` starts at n1.
    pub fn preference_list(&self, key: &str) -> impl Iterator<Item = usize> + use<> {
        let first = self.first_node_index();
        let ring = self.quorum().ring_size();
        let start = key.bytes().map(usize::from).sum::<usize>().abs_diff(usize::from(b'x'));
        (0..ring).map(move |step| first + (start + step) % ring)
    }

    pub fn begin_quorum_round(&mut self, client: usize, op: usize, operation: Op) {
        let (key, value) = match operation {
            Op::Read(key) => (key, None),
            Op::Write(key, value) => (key, Some(value)),
            Op::Cas(_) | Op::Transaction(_) => unreachable!("a quorum store only reads and writes"),
        };
        self.quorum_state.rounds.push(Round { key, value, ..Round::default() });
        self.schedule_after(self.store.clients.timeout, client, Event::Deadline(op));
        match value {
            Some(value) if !self.quorum().write_back => {
                let clock_offset = self
                    .quorum()
                    .ahead
                    .get(&self.participant_names[client])
                    .copied()
                    .unwrap_or_default();
                self.write(client, op, value, (self.now + clock_offset).0);
            }
            _ => self.begin_phase(client, op),
        }
    }

    pub fn on_query(&mut self, (client, participant): (usize, usize), op: usize, key: &str) {
        let node = participant - self.first_node_index();
        let rule = self.quorum().versions;
        let mut versions = self.quorum_state.data[node].get(key).cloned().unwrap_or_default();
        let hints = &self.quorum_state.hints[node];
        if !hints.is_empty() {
            for home in self.preference_list(key) {
                if let Some(hinted) = hints.get(&(home, key.to_owned())) {
                    merge_versions(&mut versions, hinted, rule);
                }
            }
        }

        self.work_spent += versions.len() as u64;
        self.send(participant, client, Packet::QueryReply { op, versions });
    }

    pub fn on_query_reply(
        &mut self,
        (participant, client): (usize, usize),
        op: usize,
        versions: Siblings,
    ) {
        let quorum = self.quorum();
        let is_pending = self.is_pending(client, op);
        let round = &mut self.quorum_state.rounds[op];
        if round.is_storing {
            return;
        }

        self.work_spent += (round.newest.len() + versions.len()) as u64;
        merge_versions(&mut round.newest, &versions, quorum.versions);
        round.answered.insert(participant);
        round.replies.push((participant, versions));

        match round.value {
            _ if round.answered.len() < quorum.r as usize => {}
            _ if !is_pending => self.send_read_repairs(client, op),
            Some(value) => {
                let highest =
                    round.newest.last().map_or(0, |&Version { stamp: (counter, _), .. }| counter);
                self.write(client, op, value, highest + 1);
            }
            None if quorum.write_back => {
                round.is_storing = true;
                self.begin_phase(client, op);
            }
            None => {
                self.send_read_repairs(client, op);
                self.end_round(client, op);
            }
        }
    }

    pub fn on_stored(&mut self, (participant, client): (usize, usize), op: usize) {
        self.quorum_state.rounds[op].answered.insert(participant);
        if self.is_pending(client, op)
            && self.quorum_state.rounds[op].answered.len() >= self.quorum().w as usize
        {
            self.end_round(client, op);
        }
    }

    /// Stores `versions` at a node, either as a replica or as a hint for `home`.
    pub fn store_versions(
        &mut self,
        participant: usize,
        home: Option<usize>,
        key: &str,
        versions: &[Version],
    ) {
        let node = participant - self.first_node_index();
        let rule = self.quorum().versions;
        if home.is_some() && self.quorum_state.hints[node].is_empty() {
            self.schedule_after(HANDOFF_INTERVAL, participant, Event::Handoff);
        }
        let stored = match home {
            Some(home) => self.quorum_state.hints[node].entry((home, key.to_owned())).or_default(),
            None => self.quorum_state.data[node].entry(key.to_owned()).or_default(),
        };
        self.work_spent += (stored.len() + versions.len()) as u64;
        self.quorum_state.delivered_writes.extend(versions.iter().map(Version::operation_index));
        if merge_versions(stored, versions, rule) {
            let value = read_value(stored);
            let home = home.map(|home| self.participant_names[home].clone());
            // A mark is a labelled event in the run's diagram.
            self.record_mark(participant, Severity::Plain, || match home {
                Some(home) => {
                    text!("keeps {key} = {value} for {home}", "替 {home} 暂存 {key} = {value}")
                }
                None => store_label(key, &value),
            });
        }
    }

    /// Sends the request to the next nodes of the preference list, in place of the replicas for
    /// which no node has replied (sloppy quorum). `is_storing` names the phase that timed out.
    pub fn on_quorum_timeout(&mut self, client: usize, op: usize, is_storing: bool) {
        let round = &self.quorum_state.rounds[op];
        if !self.is_pending(client, op) || round.is_storing != is_storing {
            return;
        }

        let preferred: Vec<_> = self.preference_list(&round.key).collect();
        let (homes, spares) = preferred.split_at(self.quorum().n as usize);
        let untried = &spares[round.substitutes.len()..];
        let silent: Vec<_> =
            homes.iter().copied().filter(|home| !round.has_answer_for(*home)).collect();
        for (&home, &spare) in silent.iter().zip(untried) {
            self.quorum_state.rounds[op].substitutes.push((spare, home));
            self.send_replica_request(client, op, spare, Some(home));
        }

        if untried.len() > silent.len() {
            let wait = self.substitute_wait(op, untried.len() - silent.len());
            self.schedule_after(wait, client, Event::QuorumTimeout { op, is_storing });
        }
    }

    pub fn on_deadline(&mut self, client: usize, op: usize) {
        if self.is_pending(client, op) {
            self.finish_operation(client, Outcome::Unknown);
        }
    }

    pub fn on_handoff(&mut self, participant: usize) {
        let hints = self.quorum_state.hints[participant - self.first_node_index()].clone();
        if !hints.is_empty() {
            self.schedule_after(HANDOFF_INTERVAL, participant, Event::Handoff);
        }
        self.work_spent += hints.len() as u64;
        for ((home, key), versions) in hints {
            self.send(participant, home, Packet::Handoff { key, versions });
        }
    }

    pub fn on_handed_off(
        &mut self,
        (home, participant): (usize, usize),
        key: String,
        versions: &[Version],
    ) {
        let node = participant - self.first_node_index();
        let hint = (home, key);
        if self.quorum_state.hints[node].get(&hint).is_some_and(|stored| stored == versions) {
            self.quorum_state.hints[node].remove(&hint);
        }
    }

    fn is_pending(&self, client: usize, op: usize) -> bool {
        self.clients[client].open_operation.is_some_and(|(open, _)| open == op)
    }

    /// Returns the longest time that a sloppy quorum waits for a silent node.
    fn max_wait(&self) -> Duration {
        Duration(self.store.clients.timeout.0 / WAITS_PER_TIMEOUT)
    }

    /// Returns how long to wait for the substitutes that have just been asked. The wait is short
    /// enough to leave each of the `untried` spare nodes as much time before the deadline.
    fn substitute_wait(&self, op: usize, untried: usize) -> Duration {
        let mut allowed = self.store.clients.timeout.0;
        if self.quorum().write_back && !self.quorum_state.rounds[op].is_storing {
            // The store phase has to pass the same silent nodes, and gets the other half.
            allowed /= 2;
        }
        let end = self.journal.operations[op].called as u64 + allowed;
        let share = end.saturating_sub(self.now.0) / (untried as u64 + 1);
        Duration(share).min(self.max_wait())
    }

    fn write(&mut self, client: usize, op: usize, value: u32, stamp: u64) {
        let round = &mut self.quorum_state.rounds[op];
        let context = self.quorum_state.contexts.entry((client, round.key.clone())).or_default();
        // With write-back, the client also knows the version that its query has returned.
        for queried in &round.newest {
            context.merge(&queried.vector_clock);
        }
        *context.0.entry(self.participant_names[client].clone()).or_default() += 1;
        let version =
            Version { value, stamp: (stamp, op), vector_clock: Arc::new(context.clone()) };
        // The run's journal keeps each write's position in the store's write order.
        self.journal.write_ranks.insert((round.key.clone(), value), version.stamp);
        self.quorum_state.all_writes.push((round.key.clone(), version.clone()));
        round.newest = vec![version];
        round.is_storing = true;
        self.begin_phase(client, op);
    }

    fn begin_phase(&mut self, client: usize, op: usize) {
        let round = &mut self.quorum_state.rounds[op];
        round.answered.clear();
        round.substitutes.clear();
        let is_storing = round.is_storing;

        for participant in
            self.preference_list(&self.quorum_state.rounds[op].key).take(self.quorum().n as usize)
        {
            self.send_replica_request(client, op, participant, None);
        }
        if self.quorum().sloppy {
            self.schedule_after(self.max_wait(), client, Event::QuorumTimeout { op, is_storing });
        }
    }

    fn send_replica_request(
        &mut self,
        client: usize,
        op: usize,
        participant: usize,
        home: Option<usize>,
    ) {
        let round = &self.quorum_state.rounds[op];
        let packet = if round.is_storing {
            Packet::Put {
                op: Some(op),
                key: round.key.clone(),
                versions: round.newest.clone(),
                home,
            }
        } else {
            Packet::Query { op, key: round.key.clone() }
        };
        self.send(client, participant, packet);
    }

    fn send_read_repairs(&mut self, client: usize, op: usize) {
        if !self.quorum().read_repair {
            return;
        }
        let Round { key, newest, replies, .. } = self.quorum_state.rounds[op].clone();
        let homes: Vec<_> = self.preference_list(&key).take(self.quorum().n as usize).collect();
        for (index, (participant, versions)) in replies.iter().enumerate() {
            if *versions != newest && homes.contains(participant) {
                let (_, replica_versions) = &mut self.quorum_state.rounds[op].replies[index];
                replica_versions.clone_from(&newest);
                self.send(
                    client,
                    *participant,
                    Packet::Put {
                        op: None,
                        key: key.clone(),
                        versions: newest.clone(),
                        home: None,
                    },
                );
            }
        }
    }

    fn end_round(&mut self, client: usize, op: usize) {
        let round = &self.quorum_state.rounds[op];
        let context = self.quorum_state.contexts.entry((client, round.key.clone())).or_default();
        for version in &round.newest {
            context.merge(&version.vector_clock);
        }
        let answer = if round.value.is_some() { Value::Nil } else { read_value(&round.newest) };
        self.finish_operation(client, Outcome::Ok(answer));
    }
}

/// Adds the `versions` that nothing in `stored` supersedes, and removes those that they supersede.
/// Returns whether `stored` changed.
pub(super) fn merge_versions(
    stored: &mut Siblings,
    versions: &[Version],
    rule: ConflictResolution,
) -> bool {
    let mut has_changed = false;
    for version in versions {
        let is_stored = stored.iter().any(|old| old.stamp == version.stamp);
        if !is_stored && !stored.iter().any(|old| old.supersedes(version, rule)) {
            stored.retain(|old| !version.supersedes(old, rule));
            stored.insert(stored.partition_point(|old| old.stamp < version.stamp), version.clone());
            has_changed = true;
        }
    }
    has_changed
}

/// Returns the result of a read: 0 if there is no version, and a list if there are siblings.
pub(super) fn read_value(versions: &[Version]) -> Value {
    match versions {
        [] => int_value(0),
        [version] => int_value(version.value),
        siblings => Value::List(siblings.iter().map(|version| int_value(version.value)).collect()),
    }
}

pub(super) fn store_label(key: &str, value: &Value) -> Text {
    text!("stores {key} = {value}", "存入 {key} = {value}")
}
