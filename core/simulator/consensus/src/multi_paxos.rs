//! Multi-Paxos: one instance of Paxos for each log index, with a single phase 1 for all of them.
//!
//! Any replica may lead. It asks a majority to promise its ballot and to report what they have
//! accepted, proposes the value of the highest ballot again in each open instance, and fills the
//! rest with no-ops (`proposer`). From then on a command takes one round trip. Acceptors take
//! instances in any order, so a log may have holes (`acceptor`, `instances`); values are applied in
//! order, never across a hole (`learner`).
//!
//! Sources: L. Lamport, "Paxos Made Simple" (2001), section 3; T. Chandra, R. Griesemer and J.
//! Redstone, "Paxos Made Live" (2007).
//!
//! Not implemented: membership changes, master leases, chunked snapshots.

mod params;
mod profile;
mod message;
mod instances;
#[cfg(feature = "serde")]
mod serialize;
mod acceptor;
mod proposer;
mod learner;

pub use instances::{Storage, Write};
pub use message::{Accepted, Message, Report, Timer};
pub use params::{ENTRY, Params};
pub use profile::{Mistake, PROFILE, Why};

use super::group::ReplicaGroup;
use super::request_handling::{CommitWaiters, Serve as _};
use super::{
    Ballot, Details, Entry, Index, Invariant, Outbox, Protocol, ReplicaSet, ReplicaView, Request,
    Role, StartupConfig, Status, StorageSummary, Term, VIEW_LOG_TERMS_MAX, Value,
};
use switchyard_base::ids::ReplicaId;

/// A replica that runs Multi-Paxos over commands `C` and snapshots `S`.
#[derive(Clone, Debug, Hash)]
pub struct MultiPaxos<C, S> {
    group: ReplicaGroup,
    params: Params,
    /// The durable state, plus the volatile record of which instances are chosen.
    #[doc(hidden)]
    pub state: Storage<C, S>,
    role: Role,
    leader: Option<ReplicaId>,
    /// The highest promised ballot that a `Nack` has reported.
    outbid_by: Ballot,
    /// The index up to which every instance is chosen and applied.
    commit: Index,
    /// The acceptors that have promised this candidate's ballot.
    promises: ReplicaSet,
    /// The accepted values that the promises reported.
    reported_values: Vec<Accepted<C>>,
    /// The last instance for which a leader has sent Accept.
    last_sent: Index,
    commit_waiters: CommitWaiters,
}

impl<C: Value, S: Value> Protocol for MultiPaxos<C, S> {
    type Command = C;
    type Snapshot = S;
    type Message = Message<C, S>;
    type Timer = Timer;
    type Storage = Storage<C, S>;
    type Write = Write<C, S>;
    type Params = Params;
    /// The reason for a decision, as recorded in the trace.
    type Note = Why;

    fn start(boot: StartupConfig<Self>, out: &mut Outbox<Self>) -> Self {
        if let Some(checkpoint) = &boot.storage.checkpoint {
            out.restore(checkpoint.index, checkpoint.state.clone());
        }
        out.record_reason(Why::Started { ballot: boot.storage.promised });
        boot.params.common.set_timeout(Timer::Failure, out);
        Self {
            group: ReplicaGroup::from_boot(&boot),
            params: boot.params,

            commit: boot.storage.base_index(),
            state: boot.storage,
            role: Role::Follower,
            leader: None,
            outbid_by: Ballot::NONE,
            promises: ReplicaSet::EMPTY,
            reported_values: Vec::new(),
            last_sent: Index::ZERO,
            commit_waiters: CommitWaiters::default(),
        }
    }

    fn on_message(&mut self, from: ReplicaId, message: Message<C, S>, out: &mut Outbox<Self>) {
        match message {
            Message::Prepare { ballot, first } => self.on_prepare(from, ballot, first, out),
            Message::Promise { ballot, report } => self.on_promise(from, ballot, *report, out),
            Message::Accept { ballot, first, entries, commit } => {
                self.on_accept(from, ballot, first, entries, commit, out)
            }
            Message::Accepted { ballot, first, last } => {
                self.on_accepted(from, ballot, first, last, out)
            }
            Message::Commit { ballot, commit } => self.on_commit(from, ballot, commit, out),
            Message::Learn { first } => self.on_learn(from, first, out),
            Message::Values(values) => self.on_values(from, *values, out),
            Message::Nack { promised, .. } => self.on_nack(promised, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, self.role == Role::Leader) {
            (Timer::Failure, false) => self.campaign(out),
            (Timer::Heartbeat, true) => self.on_heartbeat(out),
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
        self.serve(request, self.params.common.reads, out);
    }

    #[inline]
    fn status(&self) -> Status {
        let StorageSummary { term, base, last } = Self::stored(&self.state);
        Status { role: self.role, term, leader: self.leader, commit: self.commit, base, last }
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        let checkpoint =
            self.state.checkpoint.as_ref().filter(|checkpoint| checkpoint.index == index);
        self.entry(index).map(|entry| entry.term).or(checkpoint.map(|checkpoint| checkpoint.term))
    }

    fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.state.get(index).map(|instance| instance.entry)
    }

    /// Returns `false`, because Multi-Paxos does not guarantee Raft's Log Matching property.
    fn has_one_past(&self) -> bool {
        false
    }

    /// Returns the violated invariant, if any. `PeriodOrder` requires that no accepted ballot
    /// exceeds the promised one.
    fn broken(&self) -> Option<Invariant> {
        let exceeds_promise = |index| {
            self.state.get(index).is_some_and(|instance| instance.ballot > self.state.promised)
        };
        (exceeds_promise(self.commit.next()) || exceeds_promise(self.state.last_index()))
            .then_some(Invariant::PeriodOrder)
    }

    fn view(&self) -> ReplicaView {
        let mut view = ReplicaView::from_replica(self, self.group, self.promises);
        // An entry keeps the term of its first proposal, but the view shows the ballot in which it
        // was last accepted.
        for (term, index) in view.log_terms.iter_mut().rev().zip((1..=view.last_index.0).rev()) {
            *term =
                self.state.get(Index(index)).map_or(*term, |instance| instance.ballot.0.max(*term));
        }
        view
    }

    fn details(&self) -> Option<Details> {
        let shown_after =
            Index(self.state.last_index().0.saturating_sub(VIEW_LOG_TERMS_MAX as u64))
                .max(self.commit);
        let chosen =
            self.state.instances_from(shown_after.next()).filter(|(_, instance)| instance.chosen);
        Some(Details {
            // The protocol's own name for the role.
            part: match self.role {
                Role::Leader => "proposer",
                Role::Follower => "acceptor",
                _ => "preparing",
            },
            durable: vec![
                ("promised", self.state.promised.into()),
                ("lastAccepted", self.state.last_index().into()),
            ],
            volatile: vec![("chosenUpTo", self.commit.into())],
            chosen: chosen.map(|(index, _)| index).collect(),
        })
    }

    /// Returns whether `message` may be sent while earlier writes are not yet durable.
    fn release_early(message: &mut Message<C, S>, durable: &Storage<C, S>, applied: Index) -> bool {
        match message {
            Message::Accept { ballot, commit, .. } | Message::Commit { ballot, commit }
                if *ballot == durable.promised =>
            {
                *commit = applied.min(*commit);
                true
            }
            _ => false,
        }
    }

    fn write(storage: &mut Storage<C, S>, write: Write<C, S>) {
        storage.write(write);
    }

    #[inline]
    fn stored(storage: &Storage<C, S>) -> StorageSummary {
        StorageSummary {
            term: storage.promised.0,
            base: storage.base_index(),
            last: storage.last_index(),
        }
    }
}

impl<C: Value, S: Value> MultiPaxos<C, S> {
    /// Gives the replica `role` in its promised ballot, to set up the initial state of an exercise.
    #[doc(hidden)]
    pub fn assume_role(&mut self, role: Role, out: &mut Outbox<Self>) {
        self.role = role;
        self.promises = self.group.only_self();
        self.last_sent = self.state.last_index();
        self.apply_chosen(out);
    }

    fn persist(&mut self, write: Write<C, S>, out: &mut Outbox<Self>) {
        self.state.write(write.clone());
        out.persist(write);
    }
}
