//! The rules and the safety properties that can be checked from the nodes' states alone. They also
//! serve for programs that only report their state.

use super::finding::{Blame, Checked, Finding};
use std::collections::BTreeMap;
use std::rc::Rc;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{self as consensus, Index, Invariant, Status, Term};
use switchyard_diagram::text;
use switchyard_own_raft::{Entry, NodeState, Role, Rule, Stage};
use switchyard_trace::check::{CheckedReplica, LogChecker};

#[derive(Clone)]
pub(super) struct StateRules {
    checks_logs: bool,
    names: Rc<[String]>,
    /// The current state of each node.
    pub states: Vec<Rc<NodeState>>,
    /// The first leader of each term, with the last state in which it led.
    leaders: BTreeMap<u64, (usize, Rc<NodeState>)>,
    /// The entries that leaders have committed.
    committed: Vec<Entry>,
    properties: LogChecker,
}

/// A change of one node's state.
pub(super) struct StateChange {
    node: usize,
    before: Rc<NodeState>,
    after: Rc<NodeState>,
    is_restart: bool,
    /// The number of entries at the start of the log that are unchanged.
    kept: u64,
}

impl StateRules {
    pub fn new(stage: Stage, names: Rc<[String]>) -> Self {
        Self {
            checks_logs: stage >= Stage::Replication,
            states: vec![Rc::default(); names.len()],
            names,
            leaders: BTreeMap::new(),
            committed: Vec::new(),
            properties: LogChecker::default(),
        }
    }

    /// Records the new state of `node`, and returns the change, which is yet to be checked.
    pub fn update(&mut self, node: usize, after: Rc<NodeState>, is_restart: bool) -> StateChange {
        if after.role == Role::Leader {
            let leader = self.leaders.entry(after.term).or_insert((node, Rc::clone(&after)));
            if leader.0 == node {
                leader.1 = Rc::clone(&after);
            }
        }

        let before = std::mem::replace(&mut self.states[node], Rc::clone(&after));
        let kept = common_length(&before.log, &after.log);
        StateChange { node, before, after, is_restart, kept }
    }

    /// Checks that a restart has kept the term, the vote and the log.
    pub fn check_durability(&self, change: &StateChange) -> Checked {
        let StateChange { node, before, after, kept, .. } = change;
        if !change.is_restart {
            return Ok(());
        }

        let name = &self.names[*node];
        let lost = |headline, field| {
            Finding::new(Rule::Durability, *node, headline, Blame::Unsaved(field))
        };
        if after.term != before.term {
            let (old, new) = (before.term, after.term);
            let headline = text!(
                "{name} was in term {old}, and restarted in term {new}.",
                "{name} 原本处于任期 {old}，重启后却是任期 {new}。"
            );
            return lost(headline, "term").fail();
        }
        if after.voted_for != before.voted_for {
            let headline = match before.voted_for.map(|id| &self.names[id]) {
                Some(vote) => text!(
                    "{name} forgot its vote for {vote} when it restarted.",
                    "{name} 重启后忘记了自己投给 {vote} 的票。"
                ),
                None => text!(
                    "{name} had not voted in this term, but restarted with a vote.",
                    "{name} 在本任期还没有投票，重启后却有了投票记录。"
                ),
            };
            return lost(headline, "votedFor").fail();
        }
        if after.log != before.log {
            let index = kept + 1;
            let headline = if *kept < before.last_index() {
                text!(
                    "{name} lost entry {index} when it restarted.",
                    "{name} 重启后丢失了条目 {index}。"
                )
            } else {
                text!(
                    "{name} restarted with an entry {index} that it did not have before.",
                    "{name} 重启后多出了原本没有的条目 {index}。"
                )
            };
            return lost(headline, "log").at_index(index).fail();
        }
        Ok(())
    }

    /// Checks that the term has not fallen, and that a vote has not changed within it.
    pub fn check_term_and_vote(&self, change: &StateChange) -> Checked {
        let StateChange { node, before, after, .. } = change;
        let name = &self.names[*node];
        let (old, term) = (before.term, after.term);
        if term < old {
            let headline = text!(
                "{name} went back from term {old} to term {term}.",
                "{name} 从任期 {old} 退回到了任期 {term}。"
            );
            return Finding::new(Rule::TermsRise, *node, headline, Blame::Field("term")).fail();
        }

        let Some(first) = before.voted_for else { return Ok(()) };
        if term > old || after.voted_for == Some(first) {
            return Ok(());
        }
        let first = &self.names[first];
        let headline = match after.voted_for.map(|id| &self.names[id]) {
            Some(second) => text!(
                "{name} voted for {first} and then for {second}, both in term {term}.",
                "{name} 在任期 {term} 先投票给 {first}，又投票给 {second}。"
            ),
            None => text!(
                "{name} forgot its vote for {first}, although it is still in term {term}.",
                "{name} 仍处于任期 {term}，却清除了自己投给 {first} 的票。"
            ),
        };
        Finding::new(Rule::OneVote, *node, headline, Blame::Field("votedFor")).fail()
    }

    /// Checks that the node has deleted no entry that the leader of its term has.
    pub fn check_deletion(&self, change: &StateChange) -> Checked {
        let StateChange { node, before, after, .. } = change;
        let index = change.kept + 1;
        // By Log Matching, a leader that lacks the first deleted entry lacks the later ones too.
        if self.checks_logs
            && let Some(deleted) = before.entry(index)
            && let Some((leader, leader_state)) = self.leaders.get(&after.term)
            && leader != node
            && leader_state.entry(index) == Some(deleted)
        {
            let name = &self.names[*node];
            let headline = text!(
                "{name} deleted entry {index}, which its leader still has.",
                "{name} 删除了条目 {index}，而它的领导者仍有这个条目。"
            );
            let finding = Finding::new(Rule::KeepEntries, *node, headline, Blame::Deletion);
            return finding.at_index(index).fail();
        }
        Ok(())
    }

    /// Checks a leader's `matchIndex`, and any node's `commitIndex`.
    pub fn check_replication(&mut self, change: &StateChange) -> Checked {
        let StateChange { node, before, after, .. } = change;
        if !self.checks_logs {
            return Ok(());
        }
        if after.role == Role::Leader {
            self.check_match_indexes(*node, after)?;
        }

        // The commit index may fall: by figure 2, it does so when a short AppendEntries is late.
        let index = after.commit_index;
        if index <= before.commit_index.min(change.kept) {
            return Ok(());
        }
        // A Maelstrom program may begin its log with a placeholder of term 0.
        let is_placeholder = after.entry(index).is_some_and(|entry| entry.term == 0);
        if is_placeholder || index <= common_length(&after.log, &self.committed) {
            return Ok(());
        }

        self.check_new_commit(*node, after)?;
        if index > self.committed.len() as u64 {
            self.committed = after.log[..index as usize].to_vec();
        }
        Ok(())
    }

    /// Checks the safety properties of the paper's figure 3.
    pub fn check_properties(&mut self, change: &StateChange) -> Checked {
        let StateChange { node, before, after, kept, .. } = change;
        let id = ReplicaId(*node as u8);
        if change.is_restart {
            self.properties.record_crash(id);
        } else if self.checks_logs && *kept < before.last_index() {
            self.properties.record_rewrite(id);
        }

        let replica = ReportedReplica { state: after, has_log: self.checks_logs };
        match self.properties.check_replica(id, &replica) {
            Ok(()) => Ok(()),
            Err(violation) => {
                self.describe_violation(change, violation.invariant, violation.index.0).fail()
            }
        }
    }

    fn check_match_indexes(&self, node: usize, leader: &NodeState) -> Checked {
        for (peer, (state, matched)) in self.states.iter().zip(&leader.match_index).enumerate() {
            let Some(index) = matched.and_then(|index| u64::try_from(index).ok()) else { continue };
            let is_true =
                leader.entry(index).is_some_and(|entry| state.entry(index) == Some(entry));
            if is_true || index == 0 || peer == node || state.term > leader.term {
                continue;
            }

            let (name, peer_name) = (&self.names[node], &self.names[peer]);
            let shared = common_length(&leader.log, &state.log);
            let headline = text!(
                "{name}'s matchIndex for {peer_name} is {index}, but their logs match only up to index {shared}.",
                "{name} 记录的 {peer_name} 的 matchIndex 是 {index}，但两者的日志只到索引 {shared} 为止相同。"
            );
            let finding = Finding::new(Rule::MatchIndex, node, headline, Blame::MatchIndex(peer));
            return finding.at_index(index).fail();
        }
        Ok(())
    }

    /// Checks a commit index whose entry no leader has committed before.
    fn check_new_commit(&self, node: usize, state: &NodeState) -> Checked {
        let name = &self.names[node];
        let index = state.commit_index;
        let is_leader = state.role == Role::Leader;
        let fail = |rule, headline| {
            Finding::new(rule, node, headline, Blame::Field("commitIndex")).at_index(index).fail()
        };

        let Some(entry) = state.entry(index) else {
            let last = state.last_index();
            let headline = text!(
                "{name}'s commitIndex is {index}, but its log ends at index {last}.",
                "{name} 的 commitIndex 是 {index}，但它的日志只到索引 {last}。"
            );
            let rule = if is_leader { Rule::CommitByMajority } else { Rule::FollowerCommit };
            return fail(rule, headline);
        };
        if !is_leader {
            let headline = if index > self.committed.len() as u64 {
                text!(
                    "{name} committed entry {index}, which no leader has committed.",
                    "{name} 提交了条目 {index}，但还没有领导者提交过它。"
                )
            } else {
                text!(
                    "{name} committed its own entry {index}, but a leader has committed another one there.",
                    "{name} 提交了自己的条目 {index}，但领导者在这个位置提交的是另一个条目。"
                )
            };
            return fail(Rule::FollowerCommit, headline);
        }

        let count = self.states.len();
        let copies = self.states.iter().filter(|other| other.entry(index) == Some(entry)).count();
        if 2 * copies <= count {
            let headline = text!(
                "{name} committed entry {index}, which is on only {copies} of {count} nodes.",
                "{name} 提交了条目 {index}，但 {count} 个节点中只有 {copies} 个保存了它。"
            );
            return fail(Rule::CommitByMajority, headline);
        }
        if entry.term != state.term && copies < count {
            let (old, term) = (entry.term, state.term);
            let headline = text!(
                "{name} leads term {term}, and committed entry {index} of term {old} by counting its copies.",
                "{name} 是任期 {term} 的领导者，却通过计数提交了任期 {old} 的条目 {index}。"
            );
            return fail(Rule::CommitOwnTerm, headline);
        }
        Ok(())
    }

    fn describe_violation(
        &self,
        change: &StateChange,
        invariant: Invariant,
        index: u64,
    ) -> Finding {
        let node = change.node;
        let name = &self.names[node];
        let term = change.after.term;

        match invariant {
            Invariant::ElectionSafety => {
                let first = &self.names[self.leaders.get(&term).map_or(node, |leader| leader.0)];
                let headline = text!(
                    "{first} and {name} were both elected in term {term}.",
                    "{first} 和 {name} 都在任期 {term} 当选。"
                );
                Finding::new(Rule::ElectionSafety, node, headline, Blame::Field("role"))
            }
            Invariant::LeaderAppendOnly => {
                let index = change.kept + 1;
                let headline = text!(
                    "{name} is the leader, and removed entry {index} from its own log.",
                    "{name} 身为领导者，却从自己的日志中删除了条目 {index}。"
                );
                Finding::new(Rule::LeaderAppendOnly, node, headline, Blame::Deletion)
                    .at_index(index)
            }
            Invariant::LogMatching => {
                let headline = text!(
                    "{name}'s entry {index} has the same term as another log's, but the logs differ up to it.",
                    "{name} 的条目 {index} 与另一份日志的任期相同，但两份日志到此为止并不一致。"
                );
                Finding::new(Rule::LogMatching, node, headline, Blame::Field("log")).at_index(index)
            }
            Invariant::LeaderCompleteness => {
                let headline = text!(
                    "{name} leads term {term} without entry {index}, which was committed.",
                    "{name} 成为任期 {term} 的领导者，却没有已提交的条目 {index}。"
                );
                // The bug lies in an earlier step, and not in the line that counts the votes.
                Finding::new(Rule::LeaderCompleteness, node, headline, Blame::Nothing)
                    .at_index(index)
            }
            // A reported replica has no lease and no invariants of its own.
            _ => {
                let headline = text!(
                    "{name} committed an entry {index} that differs from the one committed before.",
                    "{name} 提交的条目 {index} 与此前提交的不同。"
                );
                Finding::new(Rule::StateMachineSafety, node, headline, Blame::Nothing)
                    .at_index(index)
            }
        }
    }
}

/// Returns the number of entries at the start of two logs that are equal.
pub(super) fn common_length(left: &[Entry], right: &[Entry]) -> u64 {
    left.iter().zip(right).take_while(|(left, right)| left == right).count() as u64
}

/// A node as the checker of logs reads it.
struct ReportedReplica<'a> {
    state: &'a NodeState,
    /// Whether the log is checked. Otherwise it appears to be empty.
    has_log: bool,
}

impl CheckedReplica for ReportedReplica<'_> {
    fn checked_status(&self) -> Status {
        let role = match self.state.role {
            Role::Follower => consensus::Role::Follower,
            Role::Candidate => consensus::Role::Candidate,
            Role::Leader => consensus::Role::Leader,
        };
        let mut status = Status { role, term: Term(self.state.term), ..Status::default() };
        if self.has_log {
            status.last = Index(self.state.last_index());
            status.commit = Index(self.state.commit_index).min(status.last);
        }
        status
    }

    fn entry_term(&self, index: Index) -> Option<Term> {
        if index == Index::ZERO {
            return Some(Term(0));
        }
        self.state.entry(index.0).map(|entry| Term(entry.term))
    }

    fn entry_digest(&self, index: Index) -> Option<(Term, u64)> {
        let entry = self.state.entry(index.0)?;
        Some((Term(entry.term), entry.command.unwrap_or(u64::MAX)))
    }
}
