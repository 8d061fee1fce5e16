//! Rendering of a consistency checker's findings as English text.

use super::{Describer, format_duration, key_name, pluralise};
use crate::transactions::WriteEvidence;
use crate::verdict::{Anomaly, Dependency, Edge, Finding};

/// Maximum number of steps shown for a cycle.
const STEPS_MAX: usize = 12;

impl Describer<'_> {
    pub(super) fn describe_finding(&self, finding: &Finding) -> Vec<String> {
        let name = |operation: &usize| self.operation_label(*operation);
        let line = match finding {
            Finding::ThinAir { read } => {
                format!("{} returns a value that no operation had written.", name(read))
            }
            Finding::Missed { read, missed } => {
                format!("{} must see {}, but returns an older value.", name(read), name(missed))
            }
            Finding::Reordered { earlier, later } => {
                format!(
                    "The store orders {} before {}, which its client had already seen.",
                    name(later),
                    name(earlier)
                )
            }
            Finding::Stale { read, missed, versions, behind } => format!(
                "{} is {} behind: {} was answered {} before it began.",
                name(read),
                pluralise(*versions, "version"),
                name(missed),
                format_duration(self.history, *behind),
            ),
            Finding::TokenNotHigher { earlier, later } => {
                format!("{} got no higher token than {}.", name(later), name(earlier))
            }
            Finding::NotFenced { write, token, newer, highest } => {
                format!(
                    "{} was accepted with token {token}, after {} with token {highest}.",
                    name(write),
                    name(newer)
                )
            }
            Finding::Circle { operations } => {
                let heading =
                    "Each of these has to come before the next, and the last before the first:";
                return format_steps(heading, operations.iter().map(name));
            }
            Finding::Anomaly { anomaly, edges } => return self.anomaly(finding, *anomaly, edges),
        };
        vec![line]
    }

    fn anomaly(&self, finding: &Finding, anomaly: Anomaly, edges: &[Edge]) -> Vec<String> {
        let real_time = finding.real_time_edges();
        // The heading uses the name that Jepsen's Elle checker gives to the anomaly.
        let heading = match finding.elle_name() {
            Some(name) if !real_time.is_empty() => {
                &format!("{name}: {}.", self.real_time_heading(edges))
            }
            _ if finding.is_torn_append() => {
                "Incompatible order: a list has an append without the earlier ones of its transaction before it."
            }
            _ => anomaly_heading(anomaly),
        };

        let mut real_time_edges = real_time.iter().peekable();
        let mut lines = Vec::new();
        for edge in edges {
            // Describing an edge can take a pass over the history, so steps that are only counted
            // stay empty.
            lines.push(if lines.len() < STEPS_MAX { self.edge(edge) } else { String::new() });
            if let Some((earlier, later)) =
                real_time_edges.next_if(|(earlier, _)| *earlier == edge.to)
            {
                lines.push(format!(
                    "{} was answered before {} was called (real time)",
                    self.operation_label(*earlier),
                    self.location(*later)
                ));
            }
        }
        format_steps(heading, lines.into_iter())
    }

    /// Describes a dependency between two transactions: write-write (ww), write-read (wr),
    /// read-write (rw) or read-read (rr).
    fn edge(&self, edge: &Edge) -> String {
        let from = self.operation_label(edge.from);
        let to = self.operation_label(edge.to);
        let key = key_name(&edge.key);
        match edge.dependency {
            _ if edge.from == edge.to => format!("{from}, on {key}"),
            Dependency::Ww => format!("{from} {} (ww)", self.write_evidence(edge)),
            Dependency::Wr => {
                format!("{from} wrote {key}, and {} read that (wr)", self.location(edge.to))
            }
            Dependency::Rw => format!(
                "{from} read {key} and did not see a write of {} (rw)",
                self.location(edge.to)
            ),
            Dependency::Rr => format!("{from} and {to}, on {key}"),
        }
    }

    /// Describes a ww dependency, as the rest of a sentence whose subject is the first writer.
    fn write_evidence(&self, edge: &Edge) -> String {
        let key = key_name(&edge.key);
        let to = self.location(edge.to);
        match WriteEvidence::find(self.history, edge) {
            WriteEvidence::ListOrder { reader } => {
                format!(
                    "appended to {key}, and {} read a list with that item before one of {to}",
                    self.location(reader)
                )
            }
            WriteEvidence::MissingItem { reader, item } => {
                let reader = self.location(reader);
                format!(
                    "appended to {key}, and {reader} read a list that has that item but lacks the {item} of {to}"
                )
            }
            WriteEvidence::Overwritten => {
                format!("wrote {key}, and {to} read that and overwrote it")
            }
            WriteEvidence::SameRead => {
                format!("and {to} both read the same value of {key} and then wrote it")
            }
            WriteEvidence::RealTime => {
                format!(
                    "wrote {key}, and was answered before {to}, which also wrote it, was called"
                )
            }
            WriteEvidence::Unobserved => format!("and {to} both wrote {key}"),
        }
    }

    /// Summarises a cycle that contains real-time edges. Only a cycle with a single data dependency
    /// shows which transactions are at fault.
    fn real_time_heading(&self, edges: &[Edge]) -> &'static str {
        const CYCLE: &str =
            "no order of these transactions agrees with both the reads and real time";
        let [edge] = edges else { return CYCLE };
        match edge.dependency {
            Dependency::Ww => match WriteEvidence::find(self.history, edge) {
                WriteEvidence::MissingItem { .. } => {
                    "an acknowledged append is missing from a list that has a later one"
                }
                WriteEvidence::ListOrder { .. } => {
                    "a list has two appends in the opposite order to real time"
                }
                _ => CYCLE,
            },
            Dependency::Wr => "a transaction sees the effect of one that was called after its end",
            Dependency::Rw => "a stale read misses a write that real time puts before it",
            Dependency::Rr => CYCLE,
        }
    }
}

fn format_steps(heading: &str, steps: impl ExactSizeIterator<Item = String>) -> Vec<String> {
    let omitted = steps
        .len()
        .checked_sub(STEPS_MAX)
        .filter(|omitted| *omitted > 0)
        .map(|omitted| format!("and {omitted} more"));
    let steps = steps.take(STEPS_MAX).chain(omitted).map(|step| format!("  {step}"));
    [heading.to_owned()].into_iter().chain(steps).collect()
}

fn anomaly_heading(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::G0 => {
            "G0, dirty write: no order of these transactions explains what became of their writes."
        }
        Anomaly::G1a => "G1a, aborted read: a write was read whose transaction failed.",
        Anomaly::G1b => {
            "G1b, intermediate read: a write was read that its own transaction went on to change."
        }
        Anomaly::G1c => {
            "G1c, circular information flow: each transaction depends on the one before, in a cycle."
        }
        Anomaly::IncompatibleOrder => {
            "Incompatible order: two reads of a list disagree on how it began."
        }
        Anomaly::Duplicate => "Duplicate: a list has an item twice that was appended once.",
        Anomaly::Internal => "Internal: a read contradicts the writes of its own transaction.",
        Anomaly::LostUpdate => {
            "Lost update: a transaction read and wrote a key without seeing another's change to it."
        }
        Anomaly::GSingle => {
            "G-single, read skew: a transaction has to follow another, and yet misses one of its writes."
        }
        Anomaly::GNonadjacent => {
            "G-nonadjacent, long fork: transactions see writes in orders that no snapshots give."
        }
        Anomaly::WriteSkew => {
            "Write skew: each of two transactions overwrites what the other read."
        }
        Anomaly::G2 => {
            "G2, anti-dependency cycle: each transaction has to come before the next, in a cycle."
        }
    }
}
