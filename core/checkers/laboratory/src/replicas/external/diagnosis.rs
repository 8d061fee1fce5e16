//! Decides what a report puts first: its headline, the line to blame, and the order of its clues.

use super::blame::{Blamed, find_line};
use super::clues::Evidence;
use super::cluster::Cluster;
use super::finding::Finding;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{Clue, CodeLine};

/// The parts of a report that point at the student's code.
pub(super) struct Diagnosis {
    pub headline: Text,
    pub line: Option<CodeLine>,
    pub clues: Vec<Clue>,
}

/// Returns the likeliest causes of `finding`, with which the run of `cluster` has ended.
pub(super) fn diagnose(cluster: &Cluster, finding: &Finding, evidence: &Evidence) -> Diagnosis {
    // Such a condition lets correct lines run at the wrong time, so none of them is named.
    if let Some(line) = evidence.assigned_condition() {
        let (number, Text { en, zh }) = (line.number, &finding.headline);
        let headline = text!(
            "The condition on line {number} assigns with = instead of comparing with ===. {en}",
            "第 {number} 行的条件用 = 赋值，而没有用 === 比较。{zh}"
        );
        return Diagnosis { headline, line: Some(line), clues: evidence.slips() };
    }

    // A likely slip says more than the function in which some statement is missing.
    let mut clues = evidence.slips();
    let blamed = cluster.calls.len().checked_sub(1).and_then(|it| find_line(cluster, it, finding));
    let line = match (blamed, clues.first().and_then(|clue| clue.line)) {
        (Some(Blamed::Statement(line)), _) | (Some(Blamed::Function(line)), None) => Some(line),
        (_, Some(number)) => {
            Some(CodeLine { number, callers: Vec::new(), note: clues[0].note.clone() })
        }
        (None, None) => None,
    };

    evidence.add_context(&mut clues, line.as_ref().map(|line| line.number));
    clues.retain(|clue| line.as_ref().is_none_or(|line| line.note != clue.note));
    Diagnosis { headline: finding.headline.clone(), line, clues }
}
