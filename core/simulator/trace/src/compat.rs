//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::check::LogChecker;
use crate::predicate::{
    EventCategories, EventCategory, ExpectationTarget, ParseError, Predicate, ValidNames,
};
use crate::trace::{
    DecisionCandidate, Event, EventKind, Fingerprint, MessageKind, ResilienceEvent, Sink,
    StopReason, Trace,
};
use switchyard_base::clock::Time;
use switchyard_base::ids::{ReplicaId, Seq};
use switchyard_consensus::{Index, MessageName};

#[doc(hidden)]
impl LogChecker {
    pub fn crashed(&mut self, id: ReplicaId) {
        self.record_crash(id)
    }

    pub fn withdraw(&mut self, applied: Index) {
        self.retract_commits(applied)
    }
}

#[doc(hidden)]
impl Predicate {
    pub fn on(category: EventCategory) -> Self {
        Self::on_event(category)
    }

    pub fn check(&self, names: &ValidNames<'_>) -> Result<(), ParseError> {
        self.check_names(names)
    }

    pub fn has_figure(&self) -> bool {
        self.has_metric()
    }

    pub fn happening(&self) -> Option<EventCategory> {
        self.event_category()
    }
}

#[doc(hidden)]
impl ExpectationTarget {
    pub fn check(&self, names: &ValidNames<'_>) -> Result<(), ParseError> {
        self.check_names(names)
    }
}

#[doc(hidden)]
impl EventCategory {
    pub fn is(self, event: &Event) -> bool {
        self.matches(event)
    }
}

#[doc(hidden)]
impl EventCategories {
    pub fn of(event: &Event) -> Self {
        Self::from_event(event)
    }

    #[must_use]
    pub fn and(self, other: Self) -> Self {
        self.union(other)
    }

    pub fn has(self, category: EventCategory) -> bool {
        self.contains(category)
    }
}

#[doc(hidden)]
impl ValidNames<'_> {
    #[must_use]
    pub fn and(
        self,
        workers: impl IntoIterator<Item = String>,
        control: impl IntoIterator<Item = String>,
    ) -> Self {
        self.with_nodes(workers, control)
    }
}

#[doc(hidden)]
impl MessageKind {
    pub fn between_replicas(name: MessageName) -> Self {
        Self::from_consensus_message(name)
    }
}

#[doc(hidden)]
impl EventKind {
    pub fn incident(&self) -> Option<ResilienceEvent> {
        self.resilience_event()
    }
}

#[doc(hidden)]
impl StopReason {
    pub fn comes_back(self) -> bool {
        self.is_rescheduled()
    }
}

#[doc(hidden)]
impl Fingerprint {
    pub fn take(&mut self, event: &Event, candidates: &[DecisionCandidate]) {
        self.add_event(event, candidates)
    }

    pub fn before(&mut self, sink: &mut impl Sink) -> impl Sink {
        self.wrap_sink(sink)
    }
}

#[doc(hidden)]
impl Trace {
    pub fn first(&self) -> Seq {
        self.first_seq()
    }

    pub fn first_at(&self, at: Time) -> Seq {
        self.first_seq_at_or_after(at)
    }
}
