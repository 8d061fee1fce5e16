//! Findings in English.

use super::{Describer, duration, key_name, pluralise};
use crate::verdict::{Anomaly, Dependency, Edge, Finding};

/// The most steps of a cycle that are shown.
const STEPS_MAX: usize = 12;

impl Describer<'_> {
    pub(super) fn finding(&self, finding: &Finding) -> Vec<String> {
        let name = |operation: &usize| self.name(*operation);
        let line = match finding {
            Finding::ThinAir { read } => format!("{} returns a value that no operation had written.", name(read)),
            Finding::Missed { read, missed } => {
                format!("{} must see {}, but returns an older value.", name(read), name(missed))
            }
            Finding::Reordered { earlier, later } => {
                format!("The store orders {} before {}, which its client had already seen.", name(later), name(earlier))
            }
            Finding::Stale { read, missed, versions, behind } => format!(
                "{} is {} behind: {} was answered {} before it began.",
                name(read),
                pluralise(*versions, "version"),
                name(missed),
                duration(self.history, *behind),
            ),
            Finding::TokenNotHigher { earlier, later } => {
                format!("{} got no higher token than {}.", name(later), name(earlier))
            }
            Finding::NotFenced { write, token, newer, highest } => {
                format!("{} was accepted with token {token}, after {} with token {highest}.", name(write), name(newer))
            }
            Finding::Circle { operations } => {
                let head = "Each of these has to come before the next, and the last before the first:";
                return format_steps(head, operations.iter().map(name));
            }
            Finding::Anomaly { anomaly, edges } => return self.anomaly(finding, *anomaly, edges),
        };
        vec![line]
    }

    fn anomaly(&self, finding: &Finding, anomaly: Anomaly, edges: &[Edge]) -> Vec<String> {
        let real_time = finding.real_time();
        let head = finding.elle_name().filter(|_| !real_time.is_empty()).map(|name| real_time_meaning(&name, anomaly));
        let mut gaps = real_time.iter().peekable();
        let mut lines = Vec::new();
        for edge in edges {
            lines.push(self.edge(edge));
            lines.extend(gaps.next_if(|(earlier, _)| *earlier == edge.to).map(|(earlier, later)| {
                format!("{} was answered before {} was called (real time)", self.name(*earlier), self.location(*later))
            }));
        }
        format_steps(head.as_deref().unwrap_or(meaning(anomaly)), lines.into_iter())
    }

    fn edge(&self, edge: &Edge) -> String {
        let (from, to, key) = (self.name(edge.from), self.name(edge.to), key_name(&edge.key));
        match edge.dependency {
            _ if edge.from == edge.to => format!("{from}, on {key}"),
            Dependency::Ww => format!("{from} wrote {key}, and {} wrote it later (ww)", self.location(edge.to)),
            Dependency::Wr => format!("{from} wrote {key}, and {} read that (wr)", self.location(edge.to)),
            Dependency::Rw => format!("{from} read {key} before {} wrote it (rw)", self.location(edge.to)),
            Dependency::Rr => format!("{from} and {to}, on {key}"),
        }
    }
}

fn format_steps(head: &str, steps: impl ExactSizeIterator<Item = String>) -> Vec<String> {
    let more = steps.len().checked_sub(STEPS_MAX).filter(|more| *more > 0).map(|more| format!("and {more} more"));
    let steps = steps.take(STEPS_MAX).chain(more).map(|step| format!("  {step}"));
    [head.to_owned()].into_iter().chain(steps).collect()
}

fn real_time_meaning(name: &str, anomaly: Anomaly) -> String {
    let what = match anomaly {
        Anomaly::G0 => "a write comes before that of a transaction which had ended",
        Anomaly::G1c => "a transaction sees the effect of one that was called after its end",
        Anomaly::GSingle => "a stale read misses a write that real time puts before it",
        _ => "each transaction has to come before the next, in a cycle",
    };
    format!("{name}: {what}.")
}

fn meaning(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::G0 => "G0, dirty write: the writes of transactions interleave.",
        Anomaly::G1a => "G1a, aborted read: a write was read whose transaction failed.",
        Anomaly::G1b => "G1b, intermediate read: a write was read that its own transaction went on to change.",
        Anomaly::G1c => "G1c, circular information flow: each transaction depends on the one before, in a cycle.",
        Anomaly::IncompatibleOrder => "Incompatible order: two reads of a list disagree on how it began.",
        Anomaly::Duplicate => "Duplicate: a list has an item twice that was appended once.",
        Anomaly::Internal => "Internal: a read contradicts the writes of its own transaction.",
        Anomaly::LostUpdate => "Lost update: a transaction wrote over a change that it had not seen.",
        Anomaly::GSingle => "G-single, read skew: a transaction comes after another, and misses one of its writes.",
        Anomaly::GNonadjacent => "G-nonadjacent, long fork: transactions see writes in orders that no snapshots give.",
        Anomaly::WriteSkew => "Write skew: each of two transactions overwrites what the other read.",
        Anomaly::G2 => "G2, anti-dependency cycle: each transaction has to come before the next, in a cycle.",
    }
}
