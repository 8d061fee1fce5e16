//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::primary_backup::Params;
use crate::raft::{PresetState, Raft, RaftOutbox};
use crate::{
    Ballot, Batch, Entries, Entry, Index, Log, Membership, Outbox, Protocol, ReplicaSet, Sessions,
    StartupConfig, Suffix, Term, Value,
};
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

#[doc(hidden)]
impl Ballot {
    #[must_use]
    pub const fn outbid(self, owner: ReplicaId) -> Self {
        self.next_round_for(owner)
    }
}

#[doc(hidden)]
impl<P: Protocol> Outbox<P> {
    pub fn of_messages() -> Self {
        Self::messages_only()
    }

    pub fn is_whole(&self) -> bool {
        self.keeps_all_effects()
    }

    pub fn lead(&mut self, term: Term) {
        self.announce_leadership(term)
    }

    pub fn take_snapshot(&mut self, index: Index) {
        self.request_snapshot(index)
    }

    pub fn note(&mut self, note: P::Note) {
        self.record_reason(note)
    }
}

#[doc(hidden)]
impl<C: Clone> Batch<C> {
    pub fn in_term(self, term: Term) -> Entries<C> {
        self.into_entries(term)
    }
}

#[doc(hidden)]
impl<C> Entries<C> {
    pub fn commands_of(&self) -> Option<Term> {
        self.commands_term()
    }

    pub fn keep(&mut self, from: usize, count: usize) {
        self.retain_range(from, count)
    }
}

#[doc(hidden)]
impl<C: Clone> Entries<C> {
    #[must_use]
    pub fn cut(&self, from: usize, count: usize) -> Self {
        self.slice(from, count)
    }

    pub fn copied(entries: &[Entry<C>]) -> Self {
        Self::from_slice(entries)
    }
}

#[doc(hidden)]
impl<C, S> Suffix<C, S> {
    pub fn last(&self) -> Index {
        self.last_index()
    }
}

#[doc(hidden)]
impl<C> Log<C> {
    pub const fn after(base_index: Index, base_term: Term) -> Self {
        Self::with_base(base_index, base_term)
    }
}

#[doc(hidden)]
impl ReplicaSet {
    pub fn first(count: usize) -> Self {
        Self::first_n(count)
    }
}

#[doc(hidden)]
impl Membership {
    pub const fn of(voters: ReplicaSet) -> Self {
        Self::from_voters(voters)
    }

    pub const fn votes(&self, id: ReplicaId) -> bool {
        self.is_voter(id)
    }

    pub const fn everybody(&self) -> ReplicaSet {
        self.all_members()
    }

    #[must_use]
    pub const fn settled(&self) -> Self {
        self.without_outgoing()
    }
}

#[doc(hidden)]
impl Params {
    pub fn hold(&self) -> Duration {
        self.serving_duration()
    }
}

#[doc(hidden)]
impl crate::raft::Params {
    pub fn paper() -> Self {
        Self::without_extensions()
    }
}

#[doc(hidden)]
impl<C: Value, S: Value> Raft<C, S> {
    pub fn in_setting(
        config: StartupConfig<Self>,
        preset: PresetState,
        out: &mut RaftOutbox<C, S>,
    ) -> Self {
        Self::from_preset(config, preset, out)
    }
}

#[doc(hidden)]
impl<R> Sessions<R> {
    pub fn replies(&self) -> usize {
        self.reply_count()
    }
}
