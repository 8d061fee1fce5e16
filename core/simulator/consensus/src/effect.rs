//! Effects: the output of a handler, and the outbox that collects it.

use super::{Entries, Index, Protocol, Response, Term};
use std::fmt;
use std::vec::Drain;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;

/// An action that the host must perform for a replica.
#[derive(Clone)]
#[repr(u8)] // an explicit tag is faster to read than a niche-encoded one
pub enum Effect<P: Protocol> {
    /// Make the write durable before any other effect of the same handler becomes visible, except
    /// for messages that [`Protocol::release_early`] accepts.
    Persist(P::Write),
    /// Send `message` to another replica.
    Send {
        /// The recipient.
        to: ReplicaId,
        /// The message to send.
        message: P::Message,
    },
    /// Call [`Protocol::on_timer`] after a delay drawn uniformly from `min..=max`. Replaces a
    /// pending `timer`.
    SetTimer {
        /// The timer to set.
        timer: P::Timer,
        /// The shortest delay.
        min: Duration,
        /// The longest delay.
        max: Duration,
    },
    /// Cancel the timer if it is pending.
    CancelTimer(P::Timer),
    /// Apply committed entries to the state machine, in order. Each entry is delivered once between
    /// two starts of the replica.
    Apply {
        /// The log index of the first entry.
        first: Index,
        /// The entries, including no-ops and membership changes.
        entries: Entries<P::Command>,
    },
    /// Start acting as the leader: this replica leads in `term`, and everything that earlier
    /// leaders may have committed is applied.
    Lead {
        /// The term in which the replica leads.
        term: Term,
    },
    /// Replace the state machine's state with a snapshot that covers all entries up to and
    /// including `index`.
    Restore {
        /// The last entry that the state contains.
        index: Index,
        /// The state.
        state: P::Snapshot,
    },
    /// The log has grown long: answer, when convenient, with [`super::Request::Snapshot`] for the
    /// state after `index`.
    TakeSnapshot {
        /// The last entry applied.
        index: Index,
    },
    /// The answer to a request.
    Respond(Response),
    /// Record the reason for a decision.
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

/// The kinds of effects in an [`Outbox`], so that a host can skip a pass over them.
#[derive(Clone, Copy, Debug, Default)]
pub struct EffectKinds {
    /// Whether there is a note or a change of a timer, which never wait for a write.
    pub has_immediate: bool,
    /// Whether there is an effect other than a note or a change of a timer.
    pub has_deferrable: bool,
    /// Whether there is an [`Effect::Persist`].
    pub has_writes: bool,
    /// Whether there is an [`Effect::Respond`].
    pub has_responses: bool,
}

impl EffectKinds {
    #[inline(always)]
    fn add<P: Protocol>(&mut self, effect: &Effect<P>) {
        match effect {
            Effect::Note(_) | Effect::SetTimer { .. } | Effect::CancelTimer(_) => {
                self.has_immediate = true;
                return;
            }
            Effect::Persist(_) => self.has_writes = true,
            Effect::Respond(_) => self.has_responses = true,
            _ => {}
        }
        self.has_deferrable = true;
    }
}

/// A buffer that collects the effects of handlers. One outbox can serve many handlers and replicas,
/// which reuses its allocation.
#[derive(Clone, Debug)]
pub struct Outbox<P: Protocol> {
    effects: Vec<Effect<P>>,
    /// The kinds that were added since `effects` was last emptied.
    kinds: EffectKinds,
    /// Whether [`Effect::Note`]s are recorded.
    keeps_notes: bool,
    /// Whether effects other than messages, responses and notes are recorded.
    keeps_all: bool,
}

impl<P: Protocol> Default for Outbox<P> {
    fn default() -> Self {
        Self {
            effects: Vec::new(),
            kinds: EffectKinds::default(),
            keeps_notes: true,
            keeps_all: true,
        }
    }
}

impl<P: Protocol> Outbox<P> {
    /// Creates an outbox that drops notes, for runs that are not traced.
    pub fn without_notes() -> Self {
        Self { keeps_notes: false, ..Self::default() }
    }

    /// Creates an outbox that keeps only messages and responses. It suits in-memory replicas whose
    /// host has no clock and reads their logs directly.
    pub fn messages_only() -> Self {
        Self { keeps_notes: false, keeps_all: false, ..Self::default() }
    }

    /// Sets whether notes are recorded from now on.
    pub fn keep_notes(&mut self, notes: bool) {
        self.keeps_notes = notes;
    }

    /// Creates an empty outbox that keeps the same kinds of effects as `other`.
    pub(super) fn with_options_of<Q: Protocol>(other: &Outbox<Q>) -> Self {
        Self { keeps_notes: other.keeps_notes, keeps_all: other.keeps_all, ..Self::default() }
    }

    /// Makes this outbox keep the same kinds of effects as `other` from now on.
    pub(super) fn copy_options<Q: Protocol>(&mut self, other: &Outbox<Q>) {
        self.keeps_notes = other.keeps_notes;
        self.keeps_all = other.keeps_all;
    }

    /// Returns `false` if only messages and responses are kept, so that the caller can skip
    /// building other effects.
    #[inline]
    pub fn keeps_all_effects(&self) -> bool {
        self.keeps_all
    }

    /// Returns the kinds of the collected effects. It may also name those of effects that were
    /// taken singly.
    #[doc(hidden)]
    #[inline]
    pub fn kinds(&self) -> EffectKinds {
        self.kinds
    }

    /// Removes and returns all effects in insertion order.
    pub fn drain(&mut self) -> Drain<'_, Effect<P>> {
        self.kinds = EffectKinds::default();
        self.effects.drain(..)
    }

    /// Removes and returns the messages that need not wait for pending writes. See
    /// [`Protocol::release_early`].
    pub fn take_early_messages(
        &mut self,
        durable: &P::Storage,
        applied: Index,
    ) -> Vec<(ReplicaId, P::Message)> {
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
        self.kinds = EffectKinds::default();
        self.effects.clear();
    }

    /// Returns all effects in insertion order, consuming the outbox.
    pub fn into_effects(self) -> Vec<Effect<P>> {
        self.effects
    }

    /// Returns the effects collected so far.
    pub fn effects(&self) -> &[Effect<P>] {
        &self.effects
    }

    /// Returns the effects collected so far, so that a host can take their contents in place.
    #[doc(hidden)]
    pub fn effects_mut(&mut self) -> &mut [Effect<P>] {
        &mut self.effects
    }

    /// Asks for `write` to be made durable.
    #[inline]
    pub fn persist(&mut self, write: P::Write) {
        self.persist_with(|| write);
    }

    /// Asks for the result of `write` to be made durable. The write is constructed in place, and
    /// only if this outbox keeps writes.
    #[inline(always)]
    pub(super) fn persist_with(&mut self, write: impl FnOnce() -> P::Write) {
        if self.keeps_all {
            self.push_with(|| Effect::Persist(write()));
        }
    }

    /// Sends `message`.
    #[inline]
    pub fn send(&mut self, to: ReplicaId, message: P::Message) {
        self.push_with(|| Effect::Send { to, message });
    }

    /// Sends the result of `message`, constructing it in place, which is cheaper than moving it
    /// into the outbox.
    #[inline(always)]
    pub fn send_with(&mut self, to: ReplicaId, message: impl FnOnce() -> P::Message) {
        self.push_with(|| Effect::Send { to, message: message() });
    }

    /// Sets `timer` to a delay between `min` and `max`.
    #[inline]
    pub fn set_timer(&mut self, timer: P::Timer, min: Duration, max: Duration) {
        if self.keeps_all {
            self.push_with(|| Effect::SetTimer { timer, min, max });
        }
    }

    /// Cancels a timer.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        if self.keeps_all {
            self.push_with(|| Effect::CancelTimer(timer));
        }
    }

    /// Asks the host to apply the committed `entries`, which start at the index `first`.
    #[inline]
    pub fn apply(&mut self, first: Index, entries: Entries<P::Command>) {
        if self.keeps_all {
            self.push_with(|| Effect::Apply { first, entries });
        }
    }

    /// Announces that this replica acts as the leader of `term` from now on.
    pub fn announce_leadership(&mut self, term: Term) {
        if self.keeps_all {
            self.push_with(|| Effect::Lead { term });
        }
    }

    /// Asks the host to replace the state machine's state with `state`, which covers the log up to
    /// `index`.
    pub fn restore(&mut self, index: Index, state: P::Snapshot) {
        if self.keeps_all {
            self.push_with(|| Effect::Restore { index, state });
        }
    }

    /// Asks for a snapshot.
    pub fn request_snapshot(&mut self, index: Index) {
        if self.keeps_all {
            self.push_with(|| Effect::TakeSnapshot { index });
        }
    }

    /// Answers a request.
    #[inline]
    pub fn respond(&mut self, response: Response) {
        self.push_with(|| Effect::Respond(response));
    }

    /// Records the reason for a decision.
    #[inline]
    pub fn record_reason(&mut self, note: P::Note) {
        if self.keeps_notes {
            self.push_with(|| Effect::Note(note));
        }
    }

    /// Appends an effect. Reserves capacity first, so that the effect is constructed in place and
    /// not copied.
    #[inline(always)]
    fn push_with(&mut self, effect: impl FnOnce() -> Effect<P>) {
        // The loop proves to the compiler that there is spare capacity, so it drops the check in
        // `push`.
        while self.effects.len() == self.effects.capacity() {
            self.grow();
        }
        let effect = effect();
        self.kinds.add(&effect);
        self.effects.push(effect);
    }

    #[cold]
    fn grow(&mut self) {
        self.effects.reserve(1);
    }
}
