//! Events: numbers each one and hands it to the sink, with the candidates that its decision
//! compared.

use super::World;
use switchyard_base::ids::Seq;
use switchyard_consensus::AnyNote;
use switchyard_trace::trace::{AnySink, Event, EventKind, Site};

impl World {
    /// Emits an event and returns its sequence number, for use as the cause of later events.
    /// Returns `None` if the sink is off.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn emit(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        kind: EventKind,
    ) -> Option<Seq> {
        if sink.is_enabled { Some(self.emit_to_sink(sink, site, cause, kind)) } else { None }
    }

    /// Emits an event like [`Self::emit`], with a fast path for a sink that only computes a
    /// fingerprint. It generates several times as much code, so it is meant for events that every
    /// task or message has.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn emit_frequent(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        kind: EventKind,
    ) -> Option<Seq> {
        let Some(fingerprint) = sink.fingerprint() else {
            return self.emit(sink, site, cause, kind);
        };
        let mut hash = *fingerprint;
        hash.hash_header(self.next_seq, self.now, site, cause);
        hash.hash_kind(kind);
        hash.hash_candidates(&self.candidates);
        *fingerprint = hash;
        Some(self.count_event())
    }

    /// Emits a consensus protocol's `note` about a decision, with the fast path of
    /// [`Self::emit_frequent`]. Protocols produce notes only if the sink is on.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn emit_note(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        note: &AnyNote,
    ) -> Seq {
        let Some(fingerprint) = sink.fingerprint() else {
            return self.emit_to_sink(sink, site, cause, (*note).into());
        };
        fingerprint.hash_header(self.next_seq, self.now, site, cause);
        fingerprint.hash_note(note);
        fingerprint.hash_candidates(&self.candidates);
        self.count_event()
    }

    #[cfg_attr(inline_hot_paths, inline(always))]
    fn emit_to_sink(
        &mut self,
        sink: &mut AnySink<'_>,
        site: Site,
        cause: Option<Seq>,
        kind: EventKind,
    ) -> Seq {
        sink.emit(Event { seq: self.next_seq, at: self.now, site, cause, kind }, &self.candidates);
        self.count_event()
    }

    /// Advances the sequence number and resets the decision state after an event was emitted.
    /// Returns that event's number.
    #[cfg_attr(inline_hot_paths, inline(always))]
    fn count_event(&mut self) -> Seq {
        let seq = self.next_seq;
        self.next_seq.0 += 1;
        self.candidates.clear();
        if self.decision.is_some() {
            self.keep_decision(seq);
        }
        seq
    }

    #[cold]
    fn keep_decision(&mut self, seq: Seq) {
        if let Some(decision) = self.decision.take() {
            self.recent_decisions.push(seq, decision);
        }
    }
}
