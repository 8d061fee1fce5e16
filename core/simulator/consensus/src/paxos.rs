//! Single-decree Paxos, in which a majority chooses one value, once (`decree`), repeated to build a
//! log.
//!
//! The first value that a control plane needs is the holder of the lock, which acts as the leader.
//! To replicate a scheduler, the holder then has each batch of commands chosen by a separate
//! decree, one after the other and each with both phases (`lock`). A replica that no longer hears
//! the holder proposes itself in the next decree. Multi-Paxos saves the cost of the repeated
//! phase 1.
//!
//! A decree is identified by the log index at which its value begins. The term of an entry is the
//! lock under which it was proposed, written like a ballot: `2.3` is the second lock, held by
//! replica n3.
//!
//! Source: L. Lamport, "Paxos Made Simple" (2001), section 2.
//!
//! Not implemented: membership changes, chunked snapshots.

mod params;
mod profile;
mod message;
pub mod decree;
mod backoff;
mod lock;
pub mod inspect;

pub use decree::Acceptor;
pub use message::{Message, Synod, Timer};
pub use params::{ENTRY, Params};
pub use profile::{Mistake, PROFILE, Why};

use super::group::ReplicaGroup;
use super::journal::LogExecutor;
use super::request_handling::{CommitWaiters, Serve as _};
use super::{
    Ballot, Details, Edit, Entries, Entry, Index, Invariant, Journal, Outbox, Protocol, ReplicaSet,
    ReplicaView, Request, Role, StartupConfig, Status, StorageSummary, Term, Value,
};
use backoff::Backoff;
use decree::Decree;
use std::collections::BTreeMap;
use switchyard_base::ids::ReplicaId;

/// A replica's durable state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(
    feature = "serde",
    serde(bound(deserialize = "C: Clone + serde::Deserialize<'de>, S: serde::Deserialize<'de>"))
)]
pub struct Storage<C, S> {
    chosen: Journal<C, S>,
    /// The acceptor state of each decree after the end of `chosen`.
    acceptors: BTreeMap<Index, Acceptor<Entries<C>>>,
}

impl<C, S> Default for Storage<C, S> {
    fn default() -> Self {
        Self { chosen: Journal::default(), acceptors: BTreeMap::new() }
    }
}

/// A change of the storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Write<C, S> {
    /// The new acceptor state of the decree at this index.
    Acceptor(Index, Acceptor<Entries<C>>),
    /// Chosen values. They are written with the next change of acceptor state or a compaction, so
    /// that a restarted replica need not learn them again.
    Chosen(Edit<C, S>),
}

/// A replica that runs Paxos over commands `C` and snapshots `S`.
#[derive(Clone, Debug, Hash)]
pub struct Paxos<C, S> {
    group: ReplicaGroup,
    params: Params,
    /// The log of chosen values. Invariant: every entry is applied.
    chosen: LogExecutor<C, S>,
    /// The index up to which `chosen` is on disk.
    stored_index: Index,
    /// The decrees after the end of `chosen`, by log index.
    decrees: BTreeMap<Index, Decree<Entries<C>>>,
    role: Role,
    /// The lock holder's entries that wait until the decree in progress is over.
    queue: Vec<Entry<C>>,
    /// The last log index that the lock holder has assigned to an entry.
    last_assigned: Index,
    backoff: Backoff,
    /// The actions that wait for the commit index to advance.
    commit_waiters: CommitWaiters,
}

impl<C: Value, S: Value> Protocol for Paxos<C, S> {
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
        let mut chosen =
            LogExecutor::start(boot.storage.chosen, params.common.snapshot_entries, out);
        chosen.commit_up_to(chosen.last_index(), out);
        out.record_reason(Why::Started { lock: Ballot(chosen.log().last_term()) });
        params.common.set_timeout(Timer::Failure, out);
        let mut decrees = BTreeMap::new();
        for (index, acceptor) in boot.storage.acceptors {
            decrees.insert(index, Decree::new(group, params.mistake, acceptor));
        }
        let stored_index = chosen.last_index();
        let commit_waiters = CommitWaiters::default();
        Self {
            group,
            params,

            chosen,
            stored_index,
            decrees,
            role: Role::Follower,
            queue: Vec::new(),
            last_assigned: stored_index,
            backoff: Backoff::default(),
            commit_waiters,
        }
    }

    fn on_message(&mut self, from: ReplicaId, message: Message<C, S>, out: &mut Outbox<Self>) {
        match message {
            // Synod is Lamport's name for the protocol of a single decree.
            Message::Synod(decree, message) => self.on_synod(from, decree, message, out),
            Message::Alive { lock, last } => self.on_alive(from, lock, last, out),
            Message::Learn { last } => {
                out.send(from, Message::Values(self.chosen.suffix_after(last)))
            }
            Message::Values(values) => self.on_values(from, values, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, self.role) {
            (Timer::Failure, Role::Follower | Role::Candidate) => self.campaign(out),
            (Timer::Retry, Role::Leader) => {
                self.step_decree(self.first_unchosen(), out, Decree::retry)
            }
            (Timer::Heartbeat, Role::Leader | Role::Candidate) => self.on_heartbeat(out),
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
        self.serve(request, self.params.common.reads, out);
    }

    fn status(&self) -> Status {
        let lock = self.lock_ballot();
        let knows_holder = match self.role {
            Role::Follower => lock != Ballot::NONE && lock.owner() != self.group.id,
            role => role == Role::Leader,
        };
        self.chosen.status(self.role, lock.0, knows_holder.then(|| lock.owner()))
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        self.chosen.log().term_at(index)
    }

    fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.chosen.log().get(index)
    }

    /// Returns `false`, so that logs that share an entry are not checked for sharing all earlier
    /// ones (Log Matching). The log holds only chosen values, whose agreement is checked anyway.
    fn has_one_past(&self) -> bool {
        false
    }

    /// Returns the invariant that this replica violates, if any: `PeriodOrder` if it has accepted a
    /// ballot above its promise.
    fn broken(&self) -> Option<Invariant> {
        let Acceptor { promised, accepted } = &self.decrees.get(&self.first_unchosen())?.acceptor;
        // `AcceptWithoutPromise` deliberately lets the accepted ballot exceed the promise. The run
        // continues, to show that two values can then be chosen.
        let on_purpose = self.params.mistake == Some(Mistake::AcceptWithoutPromise);
        let (accepted_ballot, _) = accepted.as_ref()?;
        (*accepted_ballot > *promised && !on_purpose).then_some(Invariant::PeriodOrder)
    }

    fn last_proposed(&self) -> Index {
        if self.role == Role::Leader { self.last_assigned } else { self.chosen.last_index() }
    }

    fn view(&self) -> ReplicaView {
        ReplicaView::from_replica(
            self,
            self.group,
            self.decrees
                .get(&self.first_unchosen())
                .map_or(ReplicaSet::EMPTY, Decree::agreeing_acceptors),
        )
    }

    fn details(&self) -> Option<Details> {
        let acceptor = self
            .decrees
            .get(&self.first_unchosen())
            .map(|decree| decree.acceptor.clone())
            .unwrap_or_default();
        let accepted = acceptor.accepted.map_or(Ballot::NONE, |(ballot, _)| ballot);
        Some(Details {
            // The name of the replica's role.
            part: match self.role {
                Role::Leader => "lock holder",
                Role::Follower => "acceptor",
                _ => "proposer",
            },
            durable: vec![("promised", acceptor.promised.into()), ("accepted", accepted.into())],
            volatile: vec![
                ("decree", self.first_unchosen().into()),
                ("lock", self.lock_ballot().into()),
            ],
            chosen: Vec::new(),
        })
    }

    /// Lets only `Accept` be sent before pending writes are durable. It follows the replies to a
    /// `Prepare`, which was sent only after the proposer's ballot was durable.
    fn release_early(message: &mut Message<C, S>, _: &Storage<C, S>, _: Index) -> bool {
        matches!(message, Message::Synod(_, Synod::Accept { .. }))
    }

    fn write(storage: &mut Storage<C, S>, write: Write<C, S>) {
        match write {
            Write::Acceptor(decree, acceptor) => drop(storage.acceptors.insert(decree, acceptor)),
            Write::Chosen(edit) => {
                storage.chosen.edit(edit);
                storage.acceptors.retain(|decree, _| *decree > storage.chosen.log.last_index());
            }
        }
    }

    fn stored(storage: &Storage<C, S>) -> StorageSummary {
        storage.chosen.storage_summary(storage.chosen.log.last_term())
    }
}
