//! Effects: the output of a handler, and the outbox that collects it.

use super::{Entries, Index, Protocol, Response, Term};
use std::fmt;
use std::vec::Drain;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// Something the host has to do for a replica.
#[derive(Clone)]
#[repr(u8)] // a tag of its own is quicker to read than one in a niche
pub enum Effect<P: Protocol> {
    /// Make this durable, before any other effect of the same handler shows.
    Persist(P::Write),
    /// Send `message` to another replica.
    Send {
        /// Who gets it.
        to: ReplicaId,
        /// What.
        message: P::Message,
    },
    /// Call [`Protocol::on_timer`] after a delay drawn evenly from `min..=max`. Replaces a pending `timer`.
    SetTimer {
        /// Its name.
        timer: P::Timer,
        /// The shortest delay.
        min: Duration,
        /// The longest delay.
        max: Duration,
    },
    /// Forget the pending timer of this name, if there is one.
    CancelTimer(P::Timer),
    /// Apply committed entries to the state machine, in order. Every entry is named once between two starts.
    Apply {
        /// The place of the first of them.
        first: Index,
        /// The entries; those that are no commands of the host are among them.
        entries: Entries<P::Command>,
    },
    /// This replica decides from here on: it leads in `term`, and everything that earlier leaders may have committed is applied.
    Lead {
        /// The term in which it leads.
        term: Term,
    },
    /// Replace the state machine's state: everything up to and including `index` is in it.
    Restore {
        /// The last entry that the state contains.
        index: Index,
        /// The state.
        state: P::Snapshot,
    },
    /// The log has grown long: answer, when convenient, with [`super::Request::Snapshot`] for the state after `index`.
    TakeSnapshot {
        /// The last entry applied.
        index: Index,
    },
    /// The answer to a request.
    Respond(Response),
    /// The reason of a decision.
    Note(P::Note),
}

impl<P: Protocol> fmt::Debug for Effect<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Persist(write) => write!(f, "persist {write:?}"),
            Self::Send { to, message } => write!(f, "send {to} {message:?}"),
            Self::SetTimer { timer, min, max } => write!(f, "set {timer:?} {min}..={max}"),
            Self::CancelTimer(timer) => write!(f, "cancel {timer:?}"),
            Self::Apply { first, entries } => write!(f, "apply {first}.. {entries:?}"),
            Self::Lead { term } => write!(f, "lead {term}"),
            Self::Restore { index, .. } => write!(f, "restore {index}"),
            Self::TakeSnapshot { index } => write!(f, "take snapshot {index}"),
            Self::Respond(response) => write!(f, "respond {response:?}"),
            Self::Note(note) => write!(f, "note {note:?}"),
        }
    }
}

/// Where handlers leave their effects. One outbox serves many handlers and many replicas; its room is reused.
#[derive(Clone, Debug)]
pub struct Outbox<P: Protocol> {
    effects: Vec<Effect<P>>,
    /// False when the host does not read notes.
    keeps_notes: bool,
    /// False where messages and answers are all that is wanted.
    keeps_all: bool,
}

impl<P: Protocol> Default for Outbox<P> {
    fn default() -> Self {
        Self { effects: Vec::new(), keeps_notes: true, keeps_all: true }
    }
}

impl<P: Protocol> Outbox<P> {
    /// An outbox that drops notes: for runs that are not traced.
    pub fn without_notes() -> Self {
        Self { keeps_notes: false, ..Self::default() }
    }

    /// An outbox that keeps messages and answers and drops all else: for replicas that live in memory only, in a host that
    /// has no clock and looks at their logs itself.
    pub fn of_messages() -> Self {
        Self { keeps_notes: false, keeps_all: false, ..Self::default() }
    }

    /// Says whether notes are kept from here on.
    #[doc(hidden)]
    pub fn keep_notes(&mut self, notes: bool) {
        self.keeps_notes = notes;
    }

    /// An empty outbox that keeps what another one does.
    pub(super) fn with_options_of<Q: Protocol>(other: &Outbox<Q>) -> Self {
        Self { effects: Vec::new(), keeps_notes: other.keeps_notes, keeps_all: other.keeps_all }
    }

    /// Keeps from here on what another one does.
    pub(super) fn copy_options<Q: Protocol>(&mut self, other: &Outbox<Q>) {
        self.keeps_notes = other.keeps_notes;
        self.keeps_all = other.keeps_all;
    }

    /// False when only messages and answers are kept, so that nothing else need be made.
    #[inline]
    pub fn is_whole(&self) -> bool {
        self.keeps_all
    }

    /// Takes everything out, in the order in which it was put in.
    pub fn drain(&mut self) -> Drain<'_, Effect<P>> {
        self.effects.drain(..)
    }

    /// Removes and returns the messages that need not wait for pending writes. See [`Protocol::release_early`].
    pub fn take_early_messages(&mut self, durable: &P::Storage, applied: Index) -> Vec<(ReplicaId, P::Message)> {
        let is_early = |effect: &mut Effect<P>| match effect {
            Effect::Send { message, .. } => P::release_early(message, durable, applied),
            _ => false,
        };
        let mut messages = Vec::new();
        for effect in self.effects.extract_if(.., is_early) {
            if let Effect::Send { to, message } = effect {
                messages.push((to, message));
            }
        }
        messages
    }

    /// Discards all effects.
    #[inline]
    pub fn clear(&mut self) {
        self.effects.clear();
    }

    /// Everything, in the order in which it was put in.
    pub fn into_effects(self) -> Vec<Effect<P>> {
        self.effects
    }

    /// What is in it.
    pub fn effects(&self) -> &[Effect<P>] {
        &self.effects
    }

    /// Asks for `write` to be made durable.
    #[inline]
    pub fn persist(&mut self, write: P::Write) {
        self.persist_with(|| write);
    }

    /// The same for a write that is made in its place in the outbox, and only if it is kept.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn persist_with(&mut self, write: impl FnOnce() -> P::Write) {
        if self.keeps_all {
            self.put(|| Effect::Persist(write()));
        }
    }

    /// Sends `message`.
    #[inline]
    pub fn send(&mut self, to: ReplicaId, message: P::Message) {
        self.put(|| Effect::Send { to, message });
    }

    /// Sends a message that is made in its place in the outbox: cheaper than one that is moved there.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn send_with(&mut self, to: ReplicaId, message: impl FnOnce() -> P::Message) {
        self.put(|| Effect::Send { to, message: message() });
    }

    /// Sets a timer to something between `min` and `max`.
    #[inline]
    pub fn set_timer(&mut self, timer: P::Timer, min: Duration, max: Duration) {
        if self.keeps_all {
            self.put(|| Effect::SetTimer { timer, min, max });
        }
    }

    /// Cancels a timer.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        if self.keeps_all {
            self.put(|| Effect::CancelTimer(timer));
        }
    }

    /// Applies committed entries.
    #[inline]
    pub fn apply(&mut self, first: Index, entries: Entries<P::Command>) {
        if self.keeps_all {
            self.put(|| Effect::Apply { first, entries });
        }
    }

    /// Says that this replica decides from here on.
    pub fn lead(&mut self, term: Term) {
        if self.keeps_all {
            self.put(|| Effect::Lead { term });
        }
    }

    /// Replaces the state machine's state.
    pub fn restore(&mut self, index: Index, state: P::Snapshot) {
        if self.keeps_all {
            self.put(|| Effect::Restore { index, state });
        }
    }

    /// Asks for a snapshot.
    pub fn take_snapshot(&mut self, index: Index) {
        if self.keeps_all {
            self.put(|| Effect::TakeSnapshot { index });
        }
    }

    /// Answers a request.
    #[inline]
    pub fn respond(&mut self, response: Response) {
        self.put(|| Effect::Respond(response));
    }

    /// Notes the reason of a decision.
    #[inline]
    pub fn note(&mut self, note: P::Note) {
        if self.keeps_notes {
            self.put(|| Effect::Note(note));
        }
    }

    /// Makes room first, so that the effect is built in its place and not copied there.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn put(&mut self, effect: impl FnOnce() -> Effect<P>) {
        // After a loop the compiler knows that there is room, and drops the check in `push`.
        while self.effects.len() == self.effects.capacity() {
            self.effects.reserve(1);
        }
        self.effects.push(effect());
    }
}
