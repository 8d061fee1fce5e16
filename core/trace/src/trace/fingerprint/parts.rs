//! The hash of an event from its parts, inlined where the event happens: its head, its kind, its candidates.
//!
//! The kind is known there, so nothing is left but the folding of its words: no event is built, matched or dropped. These functions
//! repeat what `derive(Hash)` does, which cannot be forced inline. [`Fingerprint::take`] is the definition. The golden
//! fingerprints hold both to the same values: their test uses these functions natively, and `take` in wasm.

use super::Fingerprint;
use crate::trace::{Candidate, EventKind, MessageKind, Site};
use std::hash::Hash;
use std::mem::discriminant;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_consensus::AnyNote;

/// The discriminants of [`EventKind::Consensus`] and [`EventKind::Protocol`]. Released fingerprints depend on them.
const CONSENSUS: isize = 26;
const PROTOCOL: isize = 77;

/// Folds in each value. A tuple's `hash` would not be inlined.
macro_rules! fold {
    ($hash:ident: $($value:expr),+) => {{ $($value.hash($hash);)+ }};
}

#[doc(hidden)]
impl Fingerprint {
    /// The fields of an event before its kind.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn hash_head(&mut self, seq: Seq, at: Time, site: Site, cause: Option<Seq>) {
        fold!(self: seq, at);
        self.hash_site(site);
        fold!(self: cause);
    }

    /// Any kind. Those that every task or message has are inlined.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn hash_kind(&mut self, kind: EventKind) {
        let tag = discriminant(&kind);
        match kind {
            EventKind::TaskArrived { task, class, work, priority } => fold!(self: tag, task, class, work, priority),
            EventKind::TaskSubmitted { task } => fold!(self: tag, task),
            EventKind::TaskAssigned { task, node, attempt, why } => fold!(self: tag, task, node, attempt, why),
            EventKind::TaskQueued { task, length } => fold!(self: tag, task, length),
            EventKind::TaskStarted { task, node, attempt, remaining, why } => {
                fold!(self: tag, task, node, attempt, remaining, why);
            }
            EventKind::TaskFinished { task, node, attempt } => fold!(self: tag, task, node, attempt),
            EventKind::TaskCompleted { task, node, attempt, turnaround, late } => {
                fold!(self: tag, task, node, attempt, turnaround, late);
            }
            EventKind::MessageSent { to, due, what, task } => {
                fold!(self: tag);
                self.hash_site(to);
                fold!(self: due);
                self.hash_message_kind(what);
                fold!(self: task);
            }
            EventKind::MessageDelivered { message, what } => {
                fold!(self: tag, message);
                self.hash_message_kind(what);
            }
            other => return *self = self.with(other),
        }
        // These kinds own nothing, and the call that drops them would need them in memory.
        std::mem::forget(kind);
    }

    /// The kind that tells of a protocol's decision, without its box.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn hash_note(&mut self, note: &AnyNote) {
        match note {
            AnyNote::Raft(why) => fold!(self: CONSENSUS, why),
            other => fold!(self: PROTOCOL, other),
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn hash_candidates(&mut self, candidates: &[Candidate]) {
        if !candidates.is_empty() {
            *self = self.with_each(candidates);
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn hash_site(&mut self, site: Site) {
        let tag = discriminant(&site);
        match site {
            Site::Client(class) => fold!(self: tag, class),
            Site::Gateway => fold!(self: tag),
            Site::Control(control) => fold!(self: tag, control),
            Site::Worker(node) => fold!(self: tag, node),
        }
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn hash_message_kind(&mut self, what: MessageKind) {
        match what {
            MessageKind::Protocol(_) | MessageKind::Resilience(_) | MessageKind::Repair(_) => *self = self.with(what),
            _ => fold!(self: discriminant(&what)),
        }
    }

    /// Out of line and by value, so that the hash stays in a register on both sides of the call.
    #[inline(never)]
    fn with(mut self, value: impl Hash) -> Self {
        value.hash(&mut self);
        self
    }

    #[inline(never)]
    fn with_each(mut self, candidates: &[Candidate]) -> Self {
        Candidate::hash_slice(candidates, &mut self);
        self
    }
}
