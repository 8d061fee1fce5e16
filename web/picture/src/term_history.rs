//! The term history: each control node's role in each term, for the terms panel.
//!
//! Read from the trace event by event, so that the past and the known future are both there. Bounded: what comes after
//! the last that is kept is left out.

use std::collections::BTreeMap;
use switchyard::clock::Time;
use switchyard::consensus::{Milestone, Role, Term};
use switchyard::ids::{ReplicaId, Seq};
use switchyard::trace::{Event, EventKind, Site};

/// The most spans that are kept.
const SPANS_MAX: usize = 3_000;

/// A span of time in which a control node had one role in one term. It ends where the node's next one begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleSpan {
    /// The control node.
    pub node: ReplicaId,
    /// The event that began it.
    pub seq: Seq,
    /// The start time.
    pub from: Time,
    /// The term, ballot, epoch or view.
    pub period: Term,
    /// The number that gives the period its colour.
    pub term: u64,
    /// The role; `None` while the node is down.
    pub role: Option<Role>,
}

/// Every span that is known, in the order of their beginnings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TermHistory(Vec<RoleSpan>);

impl TermHistory {
    /// Takes in one event.
    pub fn record(&mut self, event: &Event) {
        let Site::Control(node) = event.site else { return };
        if self.0.len() >= SPANS_MAX {
            return;
        }
        let known = self.0.iter().rev().find(|span| span.node == node);
        let ordinal = |period: Term| match &event.kind {
            EventKind::Protocol { note } => note.numbering().ordinal(period),
            _ => period.0,
        };
        let ((period, term), role) = match event.kind.milestone() {
            Some(Milestone::Became(role, period)) => ((period, ordinal(period)), Some(role)),
            None if matches!(event.kind, EventKind::ReplicaCrashed { .. }) => {
                (known.map(|span| (span.period, span.term)).unwrap_or_default(), None)
            }
            _ => return,
        };
        if known.is_none_or(|span| (span.period, span.role) != (period, role)) {
            self.0.push(RoleSpan { node, seq: event.seq, from: event.at, period, term, role });
        }
    }

    /// The stretches of one node with their ends; the last one is open.
    pub fn of(&self, node: ReplicaId) -> impl Iterator<Item = (RoleSpan, Option<Time>)> + '_ {
        let mut own = self.0.iter().filter(move |span| span.node == node).copied().peekable();
        std::iter::from_fn(move || {
            let span = own.next()?;
            Some((span, own.peek().map(|next| next.from)))
        })
    }

    /// Who led in which term, the last first: the term, from when, and until when that node was something else.
    pub fn leaders(&self) -> Vec<(u64, Time, Option<Time>)> {
        let mut ends = BTreeMap::new();
        let all = self.0.iter().rev().map(|span| (span, ends.insert(span.node, span.from)));
        let led = all.filter(|(span, _)| span.role == Some(Role::Leader));
        led.map(|(span, end)| (span.term, span.from, end)).collect()
    }
}
