//! The votes for a candidate in a new term (section 5.4.1 of the Raft paper).

use super::wording::{name, names};
use super::{Log, last_term};
use crate::markup::Lang;
use switchyard_consensus::Term;
use switchyard_consensus::raft::given_logs::last_entry;
use switchyard_text::translate;

/// The votes that one candidate can get.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// The candidate.
    pub candidate: usize,
    /// Whether each node would give its vote. The candidate votes for itself.
    pub votes: Vec<bool>,
}

impl Election {
    pub(super) fn new(logs: &[impl AsRef<[Term]>], candidate: usize) -> Self {
        let last = last_entry(logs[candidate].as_ref());
        Self { candidate, votes: logs.iter().map(|log| last_entry(log.as_ref()) <= last).collect() }
    }

    /// Returns the nodes that would give their votes, including the candidate.
    pub fn voters(&self) -> Vec<usize> {
        (0..self.votes.len()).filter(|&node| self.votes[node]).collect()
    }

    /// Returns the number of votes.
    pub fn count(&self) -> usize {
        self.votes.iter().filter(|vote| **vote).count()
    }

    /// Returns whether more than half of all nodes would give their votes.
    pub fn is_won(&self) -> bool {
        2 * self.count() > self.votes.len()
    }

    /// Returns the voters without the candidate.
    pub(super) fn supporters(&self) -> Vec<usize> {
        let mut voters = self.voters();
        voters.retain(|node| *node != self.candidate);
        voters
    }

    /// Explains why nodes refuse the candidate, or says that none does.
    pub(super) fn explain_refusals(&self, logs: &[Log], lang: Lang) -> String {
        let candidate = name(self.candidate);
        let term = last_term(&logs[self.candidate]);
        let (later, longer): (Vec<_>, Vec<_>) = (0..logs.len())
            .filter(|&node| !self.votes[node])
            .partition(|&node| last_term(&logs[node]) > term);
        if later.is_empty() && longer.is_empty() {
            return translate!(
                lang,
                "Nobody refuses {candidate}: no log is more up to date than its own.",
                "没有节点拒绝 {candidate}：谁的日志都不比它的新。"
            );
        }

        let is_empty = logs[self.candidate].is_empty();
        let later_reason = match later[..] {
            _ if is_empty => {
                translate!(lang, "{candidate}’s log is empty", "{candidate} 的日志是空的")
            }
            [node] => {
                let other = last_term(&logs[node]);
                translate!(
                    lang,
                    "its last term, {other}, is later than {candidate}’s last term, {term}",
                    "它的最后任期 {other} 大于 {candidate} 的最后任期 {term}"
                )
            }
            _ => translate!(
                lang,
                "their last terms are later than its last term, {term}",
                "它们的最后任期都大于 {candidate} 的最后任期 {term}"
            ),
        };
        let longer_reason = if longer.len() == 1 {
            translate!(
                lang,
                "its log also ends in term {term}, but is longer",
                "它的最后任期也是 {term}，但日志更长"
            )
        } else {
            translate!(
                lang,
                "their logs also end in term {term}, but are longer",
                "它们的最后任期也是 {term}，但日志更长"
            )
        };

        let mut sentences = Vec::new();
        for (nodes, reason) in [(later, later_reason), (longer, longer_reason)] {
            if !nodes.is_empty() {
                let verb = lang.pick(if nodes.len() == 1 { "refuses" } else { "refuse" }, "拒绝");
                let nodes = names(&nodes, lang);
                sentences.push(translate!(
                    lang,
                    "{nodes} {verb} {candidate}: {reason}.",
                    "{nodes} {verb} {candidate}：{reason}。"
                ));
            }
        }
        lang.join_sentences(sentences)
    }
}
