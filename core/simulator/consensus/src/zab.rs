//! Zab, ZooKeeper's atomic broadcast: a leader's transactions are delivered in the order proposed,
//! and only after all those of earlier epochs.
//!
//! Replicas without a leader vote for the most advanced among them (`election`). The one they elect
//! has a majority promise a new epoch, takes the best history of that majority, and has a majority
//! store it whole (`recovery`). Only then does it broadcast: Propose, Ack, Commit (`broadcast`).
//!
//! Zab runs over connections, so its host keeps each link in order. A follower that finds a
//! proposal missing treats its connection as broken and joins again.
//!
//! Sources: F. Junqueira, B. Reed and M. Serafini, "Zab: High-performance broadcast for
//! primary-backup systems" (DSN 2011); A. Medeiros, "ZooKeeper's atomic broadcast protocol: Theory
//! and practice" (2012).
//!
//! Simplifications: histories are sent in full, not as differences; a replica that looks for a
//! leader trusts any replica that claims to lead; entries are commands, not the state changes that
//! they cause. Not implemented: observers, membership changes.

mod params;
mod profile;
mod message;
mod storage;
mod election;
mod recovery;
mod broadcast;

pub use message::{History, Message, Timer, Vote, Zxid};
pub use params::{ENTRY, Params};
pub use profile::{Mistake, PROFILE, Why};
pub use storage::{Storage, Write};

use super::group::{Acks, ReplicaGroup};
use super::journal::LogExecutor;
use super::request_handling::{CommitWaiters, Serve as _};
use super::{
    Details, Entry, Index, Invariant, Outbox, Protocol, ReplicaSet, ReplicaView, Request, Role,
    StartupConfig, Status, StorageSummary, Term, Value,
};
use election::Election;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// The phases, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// The replica looks for a prospective leader.
    Election,
    /// The prospective leader establishes a new epoch.
    Discovery,
    /// The followers take the leader's history.
    Synchronization,
    /// The leader proposes and commits transactions.
    Broadcast,
}

/// The progress of a leader's followers through the phases. The leader is in none of the sets.
#[derive(Clone, Debug, Default, Hash)]
struct Followers {
    /// The followers that have sent `FollowerInfo`.
    joined: ReplicaSet,
    /// Whether the leader's `accepted_epoch` is already the new epoch.
    has_epoch: bool,
    /// The followers that have sent `AckEpoch`.
    promised: ReplicaSet,
    /// The followers that are sent `NewLeader` and every proposal after it.
    connected: ReplicaSet,
    /// The followers that have sent `AckNewLeader`.
    synchronized: ReplicaSet,
    /// The followers that have answered since the last quorum check.
    heard: ReplicaSet,
    /// The highest log index that each replica has acknowledged.
    acks: Acks,
}

/// A replica that runs Zab over commands `C` and snapshots `S`.
#[derive(Clone, Debug, Hash)]
pub struct Zab<C, S> {
    group: ReplicaGroup,
    params: Params,
    /// The last epoch that this replica has promised.
    accepted_epoch: Term,
    /// The last epoch whose history this replica has adopted.
    current_epoch: Term,
    /// The log, with its commit index.
    history: LogExecutor<C, S>,
    /// The ZooKeeper transaction ID (an epoch and a counter) of the last entry.
    last_zxid: Zxid,
    #[doc(hidden)]
    pub phase: Phase,
    /// The prospective or established leader; `None` during an election.
    leader: Option<ReplicaId>,
    election: Election,
    /// The candidates that this replica has elected and that did not answer. Votes for them are
    /// ignored.
    unresponsive: ReplicaSet,
    /// Whether, in this election, a new round without a better vote has already interrupted the
    /// wait for `Timer::Settle`, which makes a vote final.
    was_interrupted: bool,
    followers: Followers,
    /// The highest epoch in a `FollowerInfo`.
    highest_epoch: Term,
    /// The sender, current epoch and history of the best `AckEpoch`, if its history is better than
    /// the leader's.
    best_history: Option<(ReplicaId, Term, History<C, S>)>,
    /// The write of a new history that the deliberate bug [`Mistake::AckBeforeDisk`] defers until
    /// the next write.
    deferred_write: Option<Write<C, S>>,
    /// The actions that wait for the commit index to advance.
    commit_waiters: CommitWaiters,
}

impl<C: Value, S: Value> Protocol for Zab<C, S> {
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
        let group = ReplicaGroup::from_boot(&boot);
        let params = boot.params;
        let Storage { accepted_epoch, current_epoch, history, last_zxid } = boot.storage;
        out.set_timer(Timer::Failure, Duration::ZERO, Duration::ZERO);
        Self {
            group,
            params,
            accepted_epoch,
            current_epoch,
            history: LogExecutor::start(history, params.common.snapshot_entries, out),
            last_zxid,
            phase: Phase::Election,
            leader: None,
            election: Election::new(
                0,
                Vote { epoch: current_epoch, zxid: last_zxid, id: group.id },
            ),
            unresponsive: ReplicaSet::EMPTY,
            was_interrupted: false,
            followers: Followers::default(),
            highest_epoch: Term(0),
            best_history: None,
            deferred_write: None,
            commit_waiters: CommitWaiters::default(),
        }
    }

    fn on_message(&mut self, from: ReplicaId, message: Message<C, S>, out: &mut Outbox<Self>) {
        let follows = self.leader == Some(from);
        let leads_in =
            |epoch| self.is_leading() && self.followers.has_epoch && epoch == self.accepted_epoch;
        let follows_in =
            |epoch| follows && self.phase == Phase::Broadcast && epoch == self.current_epoch;

        match message {
            Message::Vote { round, vote } => self.on_vote(from, round, vote, out),
            Message::Leading if self.phase == Phase::Election => self.follow(from, out),
            // The host has chosen the sender to lead, which skips the election.
            Message::Nominate => self.follow(from, out),
            Message::FollowerInfo { accepted_epoch } => {
                self.on_follower_info(from, accepted_epoch, out)
            }
            Message::NewEpoch { epoch } if follows => self.on_new_epoch(from, epoch, out),
            Message::AckEpoch { epoch, current_epoch, history } if leads_in(epoch) => {
                self.on_ack_epoch(from, current_epoch, history, out);
            }
            Message::NewLeader { epoch, history } if follows => {
                self.on_new_leader(from, epoch, history, out)
            }
            Message::AckNewLeader { epoch, last } if leads_in(epoch) => {
                self.on_ack_new_leader(from, last, out)
            }
            Message::CommitLeader { epoch, commit } if follows => {
                self.on_commit_leader(epoch, commit, out)
            }
            Message::Propose { zxid, entries } => self.on_propose(from, zxid, entries, out),
            Message::Ack { zxid } if leads_in(zxid.epoch) => {
                self.on_ack(from, self.index_of(zxid), out)
            }
            Message::Commit { zxid } if follows_in(zxid.epoch) => {
                self.history.commit_up_to(self.index_of(zxid), out);
            }
            Message::Ping { epoch, last, commit } if follows_in(epoch) => {
                self.on_ping(from, last, commit, out)
            }
            Message::Pong { epoch, last } if leads_in(epoch) => self.on_ack(from, last, out),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, self.status().role) {
            (Timer::Failure, role) if role != Role::Leader => self.on_timeout(out),
            (Timer::Settle, Role::PreCandidate) => self.on_vote_final(out),
            (Timer::Heartbeat, Role::PreCandidate) => self.broadcast_vote(out),
            (Timer::Heartbeat, Role::Leader) => self.ping(out),
            (Timer::Quorum, Role::Leader | Role::Candidate) => self.check_quorum(out),
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
        self.serve(request, self.params.common.reads, out);
    }

    fn status(&self) -> Status {
        let role = match (self.phase, self.is_leading()) {
            (Phase::Election, _) => Role::PreCandidate,
            (Phase::Broadcast, true) => Role::Leader,
            (_, true) => Role::Candidate,
            (_, false) => Role::Follower,
        };
        self.history.status(role, self.accepted_epoch, self.leader)
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        self.history.log().term_at(index)
    }

    fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.history.log().get(index)
    }

    /// Returns the invariant that this replica violates, if any: `PeriodOrder` if its epochs are
    /// out of order.
    fn broken(&self) -> Option<Invariant> {
        (![self.last_zxid.epoch, self.current_epoch, self.accepted_epoch].is_sorted())
            .then_some(Invariant::PeriodOrder)
    }

    fn view(&self) -> ReplicaView {
        let support = match self.phase {
            Phase::Election => self.election.agreeing,
            Phase::Discovery => self.followers.promised,
            _ => self.followers.synchronized,
        };
        let peers =
            self.followers.acks.peer_views(self.followers.synchronized, self.history.last_index());
        ReplicaView {
            peers,
            ..ReplicaView::from_replica(self, self.group, support.with(self.group.id))
        }
    }

    fn details(&self) -> Option<Details> {
        let vote = (self.phase == Phase::Election).then(|| ("vote", self.election.vote.id.into()));
        Some(Details {
            // The name of the replica's role or phase.
            part: match self.phase {
                Phase::Election => "looking",
                Phase::Discovery => "discovery",
                Phase::Synchronization => "syncing",
                Phase::Broadcast if self.is_leading() => "leader",
                Phase::Broadcast => "follower",
            },
            durable: vec![
                ("acceptedEpoch", self.accepted_epoch.into()),
                ("currentEpoch", self.current_epoch.into()),
                ("lastZxid", self.last_zxid.into()),
            ],
            volatile: [("delivered", self.history.commit_index().into())]
                .into_iter()
                .chain(vote)
                .collect(),
            chosen: Vec::new(),
        })
    }

    /// Releases a leader's messages early (before pending writes are durable) once its epoch is
    /// durable, so that they stay in order. `Commit` waits, because it may safely arrive late. A
    /// follower's `Pong` is released too, and then acknowledges only durable entries.
    fn release_early(message: &mut Message<C, S>, durable: &Storage<C, S>, applied: Index) -> bool {
        match message {
            Message::Leading => true,
            Message::NewEpoch { epoch }
            | Message::NewLeader { epoch, .. }
            | Message::Propose { zxid: Zxid { epoch, .. }, .. } => *epoch == durable.current_epoch,
            Message::CommitLeader { epoch, commit } | Message::Ping { epoch, commit, .. }
                if *epoch == durable.current_epoch =>
            {
                *commit = applied.min(*commit);
                true
            }
            Message::Pong { epoch, last } if *epoch == durable.current_epoch => {
                *last = durable.history.log.last_index().min(*last);
                true
            }
            _ => false,
        }
    }

    fn write(storage: &mut Storage<C, S>, write: Write<C, S>) {
        storage.write(write);
    }

    fn stored(storage: &Storage<C, S>) -> StorageSummary {
        storage.history.storage_summary(storage.accepted_epoch)
    }
}

impl<C: Value, S: Value> Zab<C, S> {
    /// Sets the leader, phase, commit index and followers, to set up the initial state of an
    /// exercise.
    #[doc(hidden)]
    pub fn assume_state(
        &mut self,
        leader: Option<ReplicaId>,
        phase: Phase,
        commit: Index,
        followers: ReplicaSet,
    ) {
        self.leader = leader;
        self.phase = phase;
        self.history.commit_up_to(commit, &mut Outbox::<Self>::messages_only());
        let synchronized = followers.without(self.group.id);
        let has_epoch = phase > Phase::Discovery;
        self.followers =
            Followers { has_epoch, connected: synchronized, synchronized, ..Followers::default() };
    }

    fn is_leading(&self) -> bool {
        self.leader == Some(self.group.id)
    }

    /// Returns whether `followers` and this replica together form a majority.
    fn is_quorum(&self, followers: ReplicaSet) -> bool {
        self.group.is_majority(followers.with(self.group.id))
    }

    fn persist(&mut self, write: Write<C, S>, out: &mut Outbox<Self>) {
        if let Some(earlier) = self.deferred_write.take() {
            out.persist(earlier);
        }
        out.persist(write);
    }
}
