//! Traits that let a host, the code that drives a replica, be monomorphized for each protocol
//! inside `AnyReplica`, the enum of all protocols' replicas.

use super::{Effect, Outbox, Protocol};
use std::hash::{Hash, Hasher};

/// A protocol whose effects convert into those of `AnyReplica`: a concrete protocol, or
/// `AnyReplica` itself.
#[allow(missing_docs)]
pub trait IntoAny: Protocol {
    /// The enum of all protocols with the same command and snapshot types.
    type Any: Protocol<Command = Self::Command, Snapshot = Self::Snapshot>;

    fn any_message(message: Self::Message) -> <Self::Any as Protocol>::Message;
    fn any_timer(timer: Self::Timer) -> <Self::Any as Protocol>::Timer;
    fn any_write(write: Self::Write) -> <Self::Any as Protocol>::Write;
    /// Converts a note, which is the reason for one of the replica's decisions.
    fn any_note(note: Self::Note) -> <Self::Any as Protocol>::Note;

    /// Returns this protocol's storage inside `any`, if it can be written to without a conversion.
    fn storage_in(_any: &mut <Self::Any as Protocol>::Storage) -> Option<&mut Self::Storage> {
        None
    }

    /// Converts all effects of `source` and moves them into `out`.
    fn forward_effects(source: &mut Outbox<Self>, out: &mut Outbox<Self::Any>) {
        for effect in source.drain() {
            match effect {
                Effect::Persist(write) => out.persist(Self::any_write(write)),
                Effect::Send { to, message } => out.send_with(to, || Self::any_message(message)),
                Effect::SetTimer { timer, min, max } => {
                    out.set_timer(Self::any_timer(timer), min, max)
                }
                Effect::CancelTimer(timer) => out.cancel_timer(Self::any_timer(timer)),
                Effect::Apply { first, entries } => out.apply(first, entries),
                Effect::Lead { term } => out.announce_leadership(term),
                Effect::Restore { index, state } => out.restore(index, state),
                Effect::TakeSnapshot { index } => out.request_snapshot(index),
                Effect::Respond(response) => out.respond(response),
                Effect::Note(note) => out.record_reason(Self::any_note(note)),
            }
        }
    }
}

/// A concrete protocol that is a variant of `AnyReplica`.
pub trait Member: IntoAny {
    /// Returns the replica inside `any`, or `None` if it runs another protocol.
    fn hosted(any: &mut Self::Any) -> Option<&mut Hosted<Self>>;
}

/// A host that is compiled for each protocol of the enum `A`. It gets effects in the protocol's own
/// types, without a copy, and queries the replica without a `match` on the protocol.
pub trait Host<A: Protocol> {
    /// Calls `handler` on the replica, if it runs `P`, and performs the effects.
    fn step<P>(self, handler: impl FnOnce(&mut P, &mut Outbox<P>))
    where
        P: Member<Any = A, Command = A::Command, Snapshot = A::Snapshot>;
}

/// A replica and the reusable outbox that its handlers fill.
#[derive(Debug)]
pub struct Hosted<P: Protocol> {
    /// The replica's protocol state.
    pub replica: P,
    /// The outbox; `None` before the first step and while a host has taken it. Invariant: empty
    /// between steps.
    pub out: Option<Box<Outbox<P>>>,
}

impl<P: Protocol> Clone for Hosted<P> {
    fn clone(&self) -> Self {
        out_of_line(|| Self { replica: self.replica.clone(), out: None })
    }
}

impl<P: Protocol + Hash> Hash for Hosted<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.replica.hash(state);
    }
}

/// Calls `work` without inlining it. A run uses only one protocol, so this keeps the code of the
/// others off its hot path.
#[inline(never)]
pub(super) fn out_of_line<T>(work: impl FnOnce() -> T) -> T {
    work()
}

impl<P: Member> Hosted<P> {
    #[inline(never)]
    pub(super) fn start(start: impl FnOnce(&mut Outbox<P>) -> P, out: &mut Outbox<P::Any>) -> Self {
        let mut typed_outbox = Outbox::with_options_of(out);
        let replica = start(&mut typed_outbox);
        P::forward_effects(&mut typed_outbox, out);
        Self { replica, out: None }
    }

    /// Calls `handler` and forwards its effects to `out`. Never inlined, for the same reason as
    /// [`out_of_line`].
    #[inline(never)]
    pub(super) fn call(
        &mut self,
        out: &mut Outbox<P::Any>,
        handler: impl FnOnce(&mut P, &mut Outbox<P>),
    ) {
        let typed_outbox = self.out.get_or_insert_default();
        typed_outbox.copy_options(out);
        handler(&mut self.replica, typed_outbox);
        P::forward_effects(typed_outbox, out);
    }
}
