//! Raft: one leader per term, elected by a majority, decides the order of a log that all replicas
//! copy.
//!
//! Time is divided into terms. A follower that hears from no leader for a randomized timeout
//! becomes a candidate in the next term and requests votes. A replica votes once per term, for a
//! candidate whose log is at least as up to date as its own, and a majority elects the leader
//! (`election`). The leader appends proposals to its log and replicates them. Each append names the
//! preceding entry, and a follower that lacks that entry rejects it, so the leader backtracks until
//! the logs match and then overwrites the conflicting entries (`replication`, `append`). An entry
//! of the leader's own term is committed, along with all earlier entries, once a majority has it;
//! committed entries are applied in order (`commit`). Any two majorities share a replica, which
//! votes only for logs at least as up to date as its own, so every later leader has every committed
//! entry.
//!
//! The extensions are: log compaction by snapshots, which are sent in chunks to followers that are
//! too far behind (`snapshot`); single-server and joint-consensus membership changes, and
//! non-voting learners (`membership`); reads without a log entry, confirmed by a heartbeat round or
//! a lease (`read`); and leadership transfer (`transfer`). Pre-vote, check-quorum and leader
//! stickiness keep partly connected replicas from disrupting the cluster. Each can be switched in
//! [`Params`].
//!
//! Sources: D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm"
//! (2014, extended version), called the paper; D. Ongaro, "Consensus: Bridging Theory and Practice"
//! (2014), called the dissertation. Two later fixes are included: a membership change waits for an
//! entry of the leader's term to commit (raft-dev, July 2015), and an acknowledgement never lowers
//! `match_index`.
//!
//! A leader may send entries while it writes them to its own disk (dissertation section 10.2.1):
//! see [`Protocol::release_early`].
//!
//! Not implemented: forwarding of proposals by followers (a follower replies with the leader's ID,
//! as in section 8 of the paper), witnesses, and weighted votes.

mod params;
mod message;
mod storage;
mod election;
mod replication;
mod append;
mod commit;
mod snapshot;
mod membership;
mod read;
mod transfer;
mod reason;
mod view;
mod preset;
pub mod given_logs;
mod policy_entry;
mod profile;

#[cfg(test)]
mod tests;

pub use crate::{Log, Reads};
pub use message::{Appended, Campaign, Message, Timer};
pub use params::{Params, Rules};
// Raft's entry in the table of selectable protocols.
pub use policy_entry::ENTRY;
pub use preset::{PresetRole, PresetState};
// The deliberate bugs that can be enabled, and the human-readable description of Raft.
pub use profile::{Mistake, PROFILE};
pub use reason::{AppendRule, FollowReason, LastEntry, ReadRule, TransferStep, VoteRule, Why};
pub use storage::{Snapshot, Storage, Write};

use super::{
    Entries, Entry, Index, Membership, Outbox, Payload, Protocol, ReplicaSet, ReplicaView, Request,
    RequestId, Role, StartupConfig, Status, StorageSummary, Term, Value,
};
use read::ReadQueue;
use replication::Peer;
use snapshot::IncomingSnapshot;
use switchyard_base::ids::ReplicaId;
use transfer::Transfer;

/// A replica that runs Raft over commands `C` and snapshots `S`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft<C, S> {
    id: ReplicaId,
    params: Params,
    initial_membership: Membership,
    /// The state that is durable, or will be before another replica learns of it.
    storage: Storage<C, S>,
    /// The latest configuration in the log. It takes effect when appended, whether or not it is
    /// committed.
    membership: Membership,
    /// The log index of `membership`.
    membership_index: Index,
    role: Role,
    /// The leader of the current term, if known.
    leader: Option<ReplicaId>,
    /// The highest index known to be committed. Invariant: only grows.
    commit_index: Index,
    /// The highest applied index. Invariant: at most `commit_index`.
    last_applied: Index,
    /// The voters that have granted their vote; empty unless campaigning.
    votes_granted: ReplicaSet,
    votes_refused: ReplicaSet,
    /// Whether a leader was heard within the minimum election timeout. Set only if
    /// `leader_stickiness` is enabled.
    leader_heard: bool,
    /// The snapshot that is arriving.
    incoming_snapshot: Option<IncomingSnapshot>,
    /// Reads that a leader has confirmed, each waiting until its read index is applied locally.
    waiting_reads: Vec<(RequestId, Index)>,
    leadership: Leadership,
}

/// Leader-only state, meaningless in other roles. `heartbeat_round` is never reset, so that a timer
/// from an earlier period of leadership is never mistaken for a current one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Leadership {
    /// Whether this term's first entry is applied, and with it everything that earlier leaders may
    /// have committed.
    is_ready: bool,
    /// The other members, in ascending order of ID.
    peers: Vec<Peer>,
    /// The latest round of heartbeats.
    heartbeat_round: u64,
    /// The latest round that a quorum has answered, which proves that the quorum still followed
    /// this leader after the round was sent.
    confirmed_round: u64,
    /// The latest round whose lease has expired. A lease is held while a later round is confirmed.
    lapsed_round: u64,
    reads: ReadQueue,
    transfer: Option<Transfer>,
    /// Whether this leader has asked a follower to campaign in this term, after which leader
    /// stickiness no longer protects its lease.
    gave_up_lease: bool,
}

/// The buffer that collects the effects of Raft's handlers.
pub type RaftOutbox<C, S> = Outbox<Raft<C, S>>;

impl<C: Value, S: Value> Protocol for Raft<C, S> {
    type Command = C;
    type Snapshot = S;
    type Message = Message<C, S>;
    type Timer = Timer;
    type Storage = Storage<C, S>;
    type Write = Write<C, S>;
    type Params = Params;
    /// The reason for a decision, which is recorded for the trace.
    type Note = Why;

    fn start(boot: StartupConfig<Self>, out: &mut Outbox<Self>) -> Self {
        let StartupConfig { id, params, membership: initial_membership, storage } = boot;
        let (membership_index, membership) = storage.membership(initial_membership);
        let applied =
            storage.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last_included_index);
        let mut raft = Self {
            id,
            params,
            initial_membership,
            storage,
            membership,
            membership_index,
            role: Role::Follower,
            leader: None,
            commit_index: applied,
            last_applied: applied,
            votes_granted: ReplicaSet::EMPTY,
            votes_refused: ReplicaSet::EMPTY,
            leader_heard: false,
            incoming_snapshot: None,
            waiting_reads: Vec::new(),
            leadership: Leadership::default(),
        };

        // Only the snapshot is known to be committed after a restart.
        if let Some(snapshot) = &raft.storage.snapshot {
            out.restore(snapshot.last_included_index, snapshot.state.clone());
        }
        raft.become_follower(raft.storage.current_term, None, FollowReason::Started, out);

        // A replica that granted a lease may have forgotten it in the crash, so it waits before it
        // votes.
        if raft.params.reads == Reads::Lease && raft.storage.current_term > Term(0) {
            raft.on_leader_heard(out);
        }
        raft
    }

    fn on_message(&mut self, from: ReplicaId, message: Self::Message, out: &mut Outbox<Self>) {
        // The two frequent kinds spare the jump table of `term`.
        let current_term = self.storage.current_term;
        let is_current = if let Message::AppendEntriesReply { term, .. } = message {
            term == current_term
        } else if let Message::AppendEntries { term, .. } = message {
            term == current_term
        } else {
            message.has_term(current_term)
        };
        if !is_current && !self.check_term(from, &message, out) {
            return self.on_stale_message(from, message, out);
        }

        match message {
            Message::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
                round,
                ..
            } => {
                let previous = LastEntry { term: prev_log_term, index: prev_log_index };
                self.on_append_entries(from, previous, entries, leader_commit, round, out);
            }
            Message::AppendEntriesReply { round, outcome, .. } => {
                self.on_append_entries_reply(from, round, outcome, out);
            }
            Message::RequestVote { term, last_log_index, last_log_term, campaign } => {
                let last = LastEntry { term: last_log_term, index: last_log_index };
                self.on_request_vote(from, term, last, campaign, out);
            }
            // A pre-vote is granted for a term that no replica is in yet.
            Message::RequestVoteReply { term, granted: true, pre_vote: true } => {
                self.on_pre_vote_granted(from, term, out);
            }
            Message::RequestVoteReply { granted, pre_vote, .. } => {
                self.on_request_vote_reply(from, granted, pre_vote, out);
            }
            Message::InstallSnapshot { .. } => self.on_install_snapshot(from, message, out),
            Message::InstallSnapshotReply {
                last_included_index,
                received,
                installed,
                round,
                ..
            } => {
                self.on_peer_heard(from, round, out);
                self.on_install_snapshot_reply(
                    from,
                    last_included_index,
                    received,
                    installed,
                    round,
                    out,
                );
            }
            Message::TimeoutNow { term } => self.on_timeout_now(from, term, out),
            Message::ReadIndex { id, reads: read_mode, .. } => {
                self.on_read_index(from, id, read_mode, out)
            }
            Message::ReadIndexReply { id, index, .. } => self.on_read_index_reply(id, index, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<Self>) {
        let is_leader = self.role == Role::Leader;
        match timer {
            Timer::Election if !is_leader => self.on_election_timeout(out),
            Timer::Stickiness => self.leader_heard = false,
            Timer::Heartbeat if is_leader => self.on_heartbeat_timeout(out),
            Timer::CheckQuorum if is_leader => self.on_check_quorum(out),
            Timer::Lease(round) if is_leader => self.on_lease_lapsed(round, out),
            Timer::Transfer if is_leader => self.on_transfer_timeout(out),
            _ => out.record_reason(Why::Ignored {
                from: None,
                term: self.storage.current_term,
                timer: Some(timer),
            }),
        }
    }

    fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
        match request {
            Request::Propose(proposal) => self.on_propose(proposal, out),
            Request::ProposeAll(proposals) => self.on_propose_all(proposals, out),
            Request::ProposeBatch(id, batch) => self.on_propose_batch(id, batch, out),
            Request::Read(id) => self.on_read(id, self.params.reads, out),
            Request::ReadAs(id, read_mode) => self.on_read(id, read_mode, out),
            Request::Change(id, change) => self.on_change(id, change, out),
            Request::Transfer { id, to } => self.on_transfer(id, to, out),
            Request::Snapshot { index, state, bytes } => {
                self.on_snapshot_taken(index, state, bytes, out)
            }
            Request::Campaign if self.role != Role::Leader => self.on_election_timeout(out),
            Request::Campaign => {}
        }
    }

    fn status(&self) -> Status {
        Status {
            role: self.role,
            term: self.storage.current_term,
            leader: self.leader,
            commit: self.commit_index,
            base: self.storage.log.base_index(),
            last: self.storage.log.last_index(),
        }
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        self.storage.log.term_at(index)
    }

    #[inline(always)]
    fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.storage.log.get(index)
    }

    #[inline(always)]
    fn entries_from(&self, index: Index) -> &[Entry<C>] {
        self.storage.log.run_from(index)
    }

    fn view(&self) -> ReplicaView {
        self.as_view()
    }

    /// Returns whether `message` may be sent before the pending disk writes are durable. If so,
    /// limits its commit index to `applied`.
    fn release_early(message: &mut Message<C, S>, durable: &Storage<C, S>, applied: Index) -> bool {
        let is_term_durable = message.term() == durable.current_term;
        match message {
            Message::AppendEntries { prev_log_index, entries, leader_commit, .. }
                if is_term_durable =>
            {
                // A membership change relies on the commit of the previous one, which may have
                // counted a pending write.
                let last_durable = durable.log.last_index();
                let mut pending = entries.iter().skip(last_durable.since(*prev_log_index) as usize);
                if *leader_commit > last_durable
                    && pending.any(|entry| matches!(entry.payload, Payload::Membership(_)))
                {
                    return false;
                }
                *leader_commit = applied.min(*leader_commit);
                true
            }
            Message::InstallSnapshot { last_included_index, .. } => {
                is_term_durable && *last_included_index <= applied
            }
            _ => false,
        }
    }

    fn write(storage: &mut Storage<C, S>, write: Write<C, S>) {
        storage.write(write);
    }

    #[inline(always)]
    fn write_in_place(storage: &mut Storage<C, S>, write: &mut Write<C, S>) -> bool {
        let Write::Append { previous, entries } = write else { return false };
        storage.log.append_shared(*previous, entries);
        true
    }

    #[inline]
    fn placeholder_message() -> Option<Message<C, S>> {
        Some(Message::TimeoutNow { term: Term(0) })
    }

    fn stored(storage: &Storage<C, S>) -> StorageSummary {
        StorageSummary {
            term: storage.current_term,
            base: storage.log.base_index(),
            last: storage.log.last_index(),
        }
    }

    fn with_log(_: &Params, latest: Term, entries: Entries<C>) -> Option<Storage<C, S>> {
        let mut storage = Storage { current_term: latest, ..Storage::default() };
        storage.log.append(Index::ZERO, entries);
        Some(storage)
    }
}

impl<C: Value, S: Value> Raft<C, S> {
    /// Returns the state that this replica has persisted or asked to persist.
    pub fn storage(&self) -> &Storage<C, S> {
        &self.storage
    }

    /// Returns the replica's role.
    pub fn role(&self) -> Role {
        self.role
    }

    /// Returns the highest index known to be committed.
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// Returns the current leader, if known.
    pub fn leader(&self) -> Option<ReplicaId> {
        self.leader
    }

    /// Returns the latest term that the replica has seen.
    pub fn term(&self) -> Term {
        self.storage.current_term
    }

    /// Returns the replica's parameters.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// Returns the term and index of the last log entry.
    fn last_entry(&self) -> LastEntry {
        LastEntry { term: self.storage.log.last_term(), index: self.storage.log.last_index() }
    }

    /// Persists the current term and vote.
    fn persist_vote(
        &mut self,
        current_term: Term,
        voted_for: Option<ReplicaId>,
        out: &mut RaftOutbox<C, S>,
    ) {
        self.storage.current_term = current_term;
        self.storage.voted_for = voted_for;
        // Each of `rules` can be switched off to show what breaks without it.
        let voted_for = if self.params.rules.vote_persisted { voted_for } else { None };
        out.persist(Write::Vote { current_term, voted_for });
    }

    /// Persists `entries` after `previous`, and refreshes the membership if that changes it.
    #[inline(always)]
    fn persist_entries(
        &mut self,
        previous: Index,
        entries: Entries<C>,
        out: &mut RaftOutbox<C, S>,
    ) {
        out.persist_with(|| Write::Append { previous, entries: entries.clone() });
        if self.storage.log.append(previous, entries) {
            self.refresh_membership(out);
        }
    }

    /// Applies `write` to the in-memory storage and asks the host to persist it.
    fn persist(&mut self, write: Write<C, S>, out: &mut RaftOutbox<C, S>) {
        self.storage.write(write.clone());
        out.persist(write);
    }

    /// Returns the membership that quorums are computed from.
    fn quorum_membership(&self) -> Membership {
        if self.params.rules.joint_majorities {
            self.membership
        } else {
            self.membership.without_outgoing()
        }
    }

    /// Handles a message whose term differs from the current one. Steps down for a later term, and
    /// returns `false` for an earlier one. Vote requests and granted pre-votes always pass, because
    /// their handlers check the term.
    #[cold]
    fn check_term(
        &mut self,
        from: ReplicaId,
        message: &Message<C, S>,
        out: &mut RaftOutbox<C, S>,
    ) -> bool {
        let term = message.term();
        match message {
            Message::RequestVote { .. }
            | Message::RequestVoteReply { granted: true, pre_vote: true, .. } => true,
            _ if term < self.storage.current_term => false,
            _ => {
                let is_from_leader = matches!(
                    message,
                    Message::AppendEntries { .. } | Message::InstallSnapshot { .. }
                );
                self.become_follower(
                    term,
                    is_from_leader.then_some(from),
                    FollowReason::HigherTerm,
                    out,
                );
                true
            }
        }
    }

    /// Handles a message from an earlier term. Replies with the current term to a stale leader or a
    /// forwarded read, and drops other messages.
    fn on_stale_message(
        &mut self,
        from: ReplicaId,
        message: Message<C, S>,
        out: &mut RaftOutbox<C, S>,
    ) {
        let term = self.storage.current_term;
        match message {
            other if !self.params.rules.stale_answered => {
                out.record_reason(Why::Ignored {
                    from: Some(from),
                    term: other.term(),
                    timer: None,
                });
            }
            Message::AppendEntries { prev_log_index, prev_log_term, term: stale, .. } => {
                out.record_reason(Why::AppendRejected {
                    leader: from,
                    rule: AppendRule::StaleTerm,
                    term: stale,
                    prev_log_index,
                    prev_log_term,
                    own_term: self.storage.log.term_at(prev_log_index),
                    hint: None,
                });
                out.send(
                    from,
                    Message::AppendEntriesReply { term, round: 0, outcome: Appended::Stale },
                );
            }
            Message::InstallSnapshot { .. } => {
                out.send(
                    from,
                    Message::AppendEntriesReply { term, round: 0, outcome: Appended::Stale },
                );
            }
            Message::ReadIndex { id, .. } => {
                out.send(from, Message::ReadIndexReply { term, id, index: None })
            }
            other => out.record_reason(Why::Ignored {
                from: Some(from),
                term: other.term(),
                timer: None,
            }),
        }
    }
}
