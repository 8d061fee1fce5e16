//! Hosting: the traits by which a host is compiled for each protocol of the sum that `any` makes.

use super::{Effect, Outbox, Protocol};
use std::hash::{Hash, Hasher};

/// A protocol whose effects become those of the sum: one of the list, or the sum itself.
#[allow(missing_docs)]
pub trait IntoAny: Protocol {
    /// The sum of all protocols over the same commands.
    type Any: Protocol<Command = Self::Command, Snapshot = Self::Snapshot>;

    fn any_message(message: Self::Message) -> <Self::Any as Protocol>::Message;
    fn any_timer(timer: Self::Timer) -> <Self::Any as Protocol>::Timer;
    fn any_write(write: Self::Write) -> <Self::Any as Protocol>::Write;
    fn any_note(note: Self::Note) -> <Self::Any as Protocol>::Note;

    /// Moves all effects into an outbox of the sum.
    fn forward_effects(own: &mut Outbox<Self>, out: &mut Outbox<Self::Any>) {
        for effect in own.drain() {
            match effect {
                Effect::Persist(write) => out.persist(Self::any_write(write)),
                Effect::Send { to, message } => out.send_with(to, || Self::any_message(message)),
                Effect::SetTimer { timer, min, max } => out.set_timer(Self::any_timer(timer), min, max),
                Effect::CancelTimer(timer) => out.cancel_timer(Self::any_timer(timer)),
                Effect::Apply { first, entries } => out.apply(first, entries),
                Effect::Lead { term } => out.lead(term),
                Effect::Restore { index, state } => out.restore(index, state),
                Effect::TakeSnapshot { index } => out.take_snapshot(index),
                Effect::Respond(response) => out.respond(response),
                Effect::Note(note) => out.note(Self::any_note(note)),
            }
        }
    }
}

/// A protocol of the list.
pub trait Member: IntoAny {
    /// The replica inside the sum; `None` when it runs another protocol.
    fn hosted(any: &mut Self::Any) -> Option<&mut Hosted<Self>>;
}

/// A host that is compiled for each protocol of the sum `A`. It gets effects in the protocol's own types, without a copy, and asks
/// the replica without a `match` on the protocol.
pub trait Host<A: Protocol> {
    /// Calls `handler` on the replica, if it runs `P`, and performs the effects.
    fn step<P>(self, handler: impl FnOnce(&mut P, &mut Outbox<P>))
    where
        P: Member<Any = A, Command = A::Command, Snapshot = A::Snapshot>;
}

/// A replica, and the outbox that its handlers fill, whose room is used again.
#[derive(Debug)]
pub struct Hosted<P: Protocol> {
    /// The state machine.
    pub replica: P,
    /// `None` before the first step, and while a host holds it. Invariant: empty between steps.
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

/// Does `work` out of line: a run has one protocol, and the code of the others stays out of its way.
#[inline(never)]
pub(super) fn out_of_line<T>(work: impl FnOnce() -> T) -> T {
    work()
}

impl<P: Member> Hosted<P> {
    #[inline(never)]
    pub(super) fn start(start: impl FnOnce(&mut Outbox<P>) -> P, out: &mut Outbox<P::Any>) -> Self {
        let mut own = Outbox::with_options_of(out);
        let replica = start(&mut own);
        P::forward_effects(&mut own, out);
        Self { replica, out: None }
    }

    /// Calls a handler. Out of line, like [`out_of_line`].
    #[inline(never)]
    pub(super) fn call(&mut self, out: &mut Outbox<P::Any>, handler: impl FnOnce(&mut P, &mut Outbox<P>)) {
        let own = self.out.get_or_insert_default();
        own.copy_options(out);
        handler(&mut self.replica, own);
        P::forward_effects(own, out);
    }
}
