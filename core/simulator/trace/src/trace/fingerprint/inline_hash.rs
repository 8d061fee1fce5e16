//! Adds an event to a run's `Fingerprint` (the hash of its trace) from its parts: header, kind and
//! the candidates that a decision compared. The code is inlined at the point where the event is
//! emitted.
//!
//! The kind is a compile-time constant there, so only the hashing remains: no event is built,
//! matched or dropped. These functions duplicate `derive(Hash)`, which cannot be forced inline.
//! [`Fingerprint::add_event`] is the reference implementation, and a test in `tests/hosts` compares
//! the two on every built-in scenario.

use super::Fingerprint;
use crate::trace::{CandidateId, DecisionCandidate, EventKind, MessageKind, ResilienceEvent, Site};
use std::hash::Hash;
use std::hint::cold_path;
use std::mem::discriminant;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_consensus::AnyNote;

/// The discriminants of [`EventKind::Consensus`], [`EventKind::Protocol`] and
/// [`EventKind::Resilience`]. Released fingerprints depend on them.
const CONSENSUS: isize = 26;
const PROTOCOL: isize = 77;
const RESILIENCE: isize = 78;

/// Hashes each value in turn. A tuple's `hash` would not be inlined.
macro_rules! fold {
    ($hash:ident: $($value:expr),+) => {{ $($value.hash($hash);)+ }};
}

impl Fingerprint {
    /// Hashes the fields of an event that precede its kind. `site` is the participant at which it
    /// occurred.
    #[inline(always)]
    pub fn hash_header(&mut self, seq: Seq, at: Time, site: Site, cause: Option<Seq>) {
        fold!(self: seq, at);
        self.hash_site(site);
        fold!(self: cause);
    }

    /// Hashes an event's kind. The kinds that occur for every task or message are inlined.
    #[inline(always)]
    pub fn hash_kind(&mut self, kind: EventKind) {
        let tag = discriminant(&kind);
        match kind {
            EventKind::TaskArrived { task, class, work, priority } => {
                fold!(self: tag, task, class, work, priority)
            }
            EventKind::TaskSubmitted { task } => fold!(self: tag, task),
            EventKind::TaskAssigned { task, node, attempt, why: reason } => {
                fold!(self: tag, task, node, attempt, reason)
            }
            EventKind::TaskQueued { task, length } => fold!(self: tag, task, length),
            EventKind::TaskStarted { task, node, attempt, remaining, why: reason } => {
                fold!(self: tag, task, node, attempt, remaining, reason);
            }
            EventKind::TaskFinished { task, node, attempt } => {
                fold!(self: tag, task, node, attempt)
            }
            EventKind::TaskCompleted { task, node, attempt, turnaround, late } => {
                fold!(self: tag, task, node, attempt, turnaround, late);
            }
            EventKind::MessageSent { to, due, what: message_kind, task } => {
                fold!(self: tag);
                self.hash_site(to);
                fold!(self: due);
                self.hash_message_kind(message_kind);
                fold!(self: task);
            }
            EventKind::MessageDelivered { message, what: message_kind } => {
                fold!(self: tag, message);
                self.hash_message_kind(message_kind);
            }
            other => return *self = self.with(other),
        }

        // The inlined kinds own no heap data, and calling their destructor would force them into
        // memory.
        std::mem::forget(kind);
    }

    /// Hashes the event kind for `event` without boxing it.
    #[inline(always)]
    pub fn hash_resilience_event(&mut self, event: ResilienceEvent) {
        let tag = discriminant(&event);
        fold!(self: RESILIENCE);
        match event {
            ResilienceEvent::RequestStarted { request, client } => {
                fold!(self: tag, request, client)
            }
            ResilienceEvent::RequestAnswered { request, task, attempts, latency } => {
                fold!(self: tag, request, task, attempts, latency)
            }
            other => *self = self.with(other),
        }
    }

    /// Hashes the event kind for `note`, the reason for a consensus protocol's decision, without
    /// boxing the note.
    #[inline(always)]
    pub fn hash_note(&mut self, note: &AnyNote) {
        match note {
            AnyNote::Raft(reason) => fold!(self: CONSENSUS, reason),
            other => fold!(self: PROTOCOL, other),
        }
    }

    /// Adds the candidates of a decision to the hash.
    #[inline(always)]
    pub fn hash_candidates(&mut self, candidates: &[DecisionCandidate]) {
        if !candidates.is_empty() {
            *self = self.with_each(candidates);
        }
    }

    #[inline(always)]
    fn hash_site(&mut self, site: Site) {
        let tag = discriminant(&site);
        match site {
            Site::Client(class) => fold!(self: tag, class),
            Site::Gateway => fold!(self: tag),
            Site::Control(control) => fold!(self: tag, control),
            Site::Worker(node) => fold!(self: tag, node),
        }
    }

    #[inline(always)]
    fn hash_message_kind(&mut self, message_kind: MessageKind) {
        match message_kind {
            MessageKind::Protocol(_) | MessageKind::Resilience(_) | MessageKind::Repair(_) => {
                cold_path();
                *self = self.with(message_kind)
            }
            _ => fold!(self: discriminant(&message_kind)),
        }
    }

    /// Returns the fingerprint with `value` hashed in. Out of line and by value, so that the hash
    /// stays in a register on both sides of the call.
    #[inline(never)]
    fn with(mut self, value: impl Hash) -> Self {
        value.hash(&mut self);
        self
    }

    #[inline(never)]
    fn with_each(mut self, candidates: &[DecisionCandidate]) -> Self {
        let hash = &mut self;
        for DecisionCandidate { who, score, verdict } in candidates {
            // Two comparisons cost less than the jump table of the derived function.
            match *who {
                CandidateId::Task(task) => fold!(hash: discriminant(who), task),
                CandidateId::Node(node) => fold!(hash: discriminant(who), node),
                other => {
                    cold_path();
                    fold!(hash: other);
                }
            }
            fold!(hash: score, verdict);
        }
        self
    }
}
