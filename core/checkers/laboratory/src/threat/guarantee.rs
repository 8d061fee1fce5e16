//! The checker of security and safety properties, which observes the whole run without taking part.
//! A mark is a label on a participant's timeline in the run's diagram.

use super::control::RaftMessage;
use super::envelope::{Command, Refusal};
use super::sim::{AttackSimulation, SUSPICION_TIMEOUT};
use std::collections::BTreeMap;
use switchyard_consensus::{Index, Protocol as _, Term, raft};
use switchyard_diagram::{Severity, Text, ViolatedProperty, text};

/// A checked property. The variants are ordered from most to least severe, and the most severe
/// violation becomes the verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Guarantee {
    ElectionSafety,
    LeaderCompleteness,
    TamperEvidence,
    FailureDetection,
    Availability,
    Authenticity,
    Confidentiality,
}

#[derive(Default)]
pub(super) struct Checker {
    /// The first violation of each property.
    pub violations: BTreeMap<Guarantee, ViolatedProperty>,
    /// The commands that clients really sent.
    pub issued_commands: Vec<Command>,
    /// The commands that have taken effect.
    pub executed: Vec<Command>,
    /// The commands whose tasks have started, or were cancelled or refused.
    pub settled_commands: Vec<Command>,
    /// The numbers of the tasks that have started on a worker.
    pub started_tasks: Vec<u32>,
    /// The highest log index that any replica has applied.
    pub applied: Index,
    /// The participant index of each term's leader.
    leaders: BTreeMap<Term, usize>,
    /// The control nodes whose logs failed the audit.
    pub failed_audits: Vec<usize>,
}

impl Guarantee {
    fn key(self) -> &'static str {
        match self {
            Self::ElectionSafety => "election_safety",
            Self::LeaderCompleteness => "leader_completeness",
            Self::TamperEvidence => "tamper_evidence",
            Self::FailureDetection => "detection",
            Self::Availability => "availability",
            Self::Authenticity => "authenticity",
            Self::Confidentiality => "confidentiality",
        }
    }

    /// Returns the property as a clause for use within a sentence.
    pub fn description(self) -> Text {
        match self {
            Self::ElectionSafety => text!("a term has one leader", "每个任期只有一个领导者"),
            Self::LeaderCompleteness => text!("committed entries stay", "已提交的条目不会丢失"),
            Self::TamperEvidence => {
                text!("an edit of the audit log is noticed", "审计日志被改动会被发现")
            }
            Self::FailureDetection => text!("a dead worker is suspected", "失效的工作节点会被察觉"),
            Self::Availability => text!("submitted tasks start in time", "提交的任务按时开始"),
            Self::Authenticity => text!(
                "only the clients' own commands take effect, once each",
                "只有客户端发出的命令才生效，且只生效一次"
            ),
            Self::Confidentiality => text!("the inputs of tasks stay secret", "任务的输入不会泄露"),
        }
    }
}

impl AttackSimulation<'_> {
    /// Checks election safety for a new leader. A second leader in one term ends the run, since
    /// Raft's assumptions no longer hold.
    pub fn on_elected(&mut self, participant: usize) {
        let term = self.nodes[&participant].raft.term();
        let Some(other) =
            self.checker.leaders.insert(term, participant).filter(|other| *other != participant)
        else {
            return self.record_mark(
                participant,
                Severity::Good,
                text!("leads in term {term}", "成为任期 {term} 的领导者"),
            );
        };
        let first = self.participant_name(other.min(participant));
        let second = self.participant_name(other.max(participant));
        let sentence = text!(
            "{first} and {second} both lead in term {term}.",
            "{first} 和 {second} 都是任期 {term} 的领导者。"
        );
        self.record_violation(
            Guarantee::ElectionSafety,
            participant,
            text!("also leads in term {term}", "也成为任期 {term} 的领导者"),
            sentence,
        );
        self.end = self.now;
    }

    /// Returns false, and ends the run, if `message` shows that a leader of the node's term or a
    /// later one lacks an entry that the node knows to be committed.
    pub fn check_leader_completeness(&mut self, participant: usize, message: &RaftMessage) -> bool {
        let raft::Message::AppendEntries { term, prev_log_index, prev_log_term, entries, .. } =
            message
        else {
            return true;
        };
        let raft = &self.nodes[&participant].raft;
        let terms = [*prev_log_term].into_iter().chain(entries.iter().map(|entry| entry.term));
        let mut sent = terms.enumerate().map(|(offset, term)| (prev_log_index.plus(offset), term));
        let differs = |index, term| {
            index <= raft.commit_index()
                && raft.term_at(index).is_some_and(|local_term| local_term != term)
        };
        if *term < raft.term() || !sent.any(|(index, term)| differs(index, term)) {
            return true;
        }
        let sentence = text!(
            "The leader of term {term} lacks a committed entry.",
            "任期 {term} 的领导者缺少一个已提交的条目。"
        );
        self.record_violation(
            Guarantee::LeaderCompleteness,
            participant,
            text!("would lose a committed entry", "已提交的条目将被覆盖"),
            sentence,
        );
        self.end = self.now;
        false
    }

    pub fn on_executed(&mut self, participant: usize, command: &Command) {
        let client = self.participant_name(command.client);
        let label = command.action.label();
        if !self.checker.issued_commands.contains(command) {
            let sentence = text!(
                "“{label}” takes effect in the name of {client}, who never sent it.",
                "“{label}”以 {client} 的名义生效，而 {client} 从未发出过它。"
            );
            self.record_violation(
                Guarantee::Authenticity,
                participant,
                text!("obeys a forged command", "执行了伪造的命令"),
                sentence,
            );
        } else if self.checker.executed.contains(command) {
            self.on_repeated(participant, command);
        }
        self.checker.executed.push(command.clone());
    }

    /// Records that `command` takes effect for a second time at `participant`.
    pub fn on_repeated(&mut self, participant: usize, command: &Command) {
        let client = self.participant_name(command.client);
        let label = command.action.label();
        let sentence = text!(
            "{client} sent “{label}” once, and it takes effect twice.",
            "{client} 只发出一次“{label}”，它却生效了两次。"
        );
        self.record_violation(
            Guarantee::Authenticity,
            participant,
            text!("obeys a second time", "再次执行同一命令"),
            sentence,
        );
    }

    pub fn on_secret_input_leaked(&mut self, client: usize) {
        let client = self.participant_name(client);
        let sentence = text!(
            "The attacker knows the secret input of a task of {client}.",
            "攻击者得知了 {client} 的任务的机密输入。"
        );
        self.record_violation(
            Guarantee::Confidentiality,
            self.attacker_index(),
            text!("reads a secret input", "读到机密输入"),
            sentence,
        );
    }

    pub fn on_start_deadline(&mut self, command: &Command) {
        if self.checker.settled_commands.contains(command) {
            return;
        }

        let client = self.participant_name(command.client);
        // `threat` is the configuration of the attack experiment.
        let start_timeout = self.threat.patience;
        let leader = self.leader();
        let Text { en, zh } =
            if self.refusals.iter().any(|(_, refusal)| *refusal == Refusal::CertificateExpired) {
                text!(": certificates have expired", "：证书已经过期")
            } else if !self.is_leader(leader) {
                text!(": no control node leads", "：没有领导者")
            } else if !self
                .threat
                .worker_indices()
                .any(|worker| self.nodes[&leader].scheduler.is_in_service(worker))
            {
                text!(": no worker is in service", "：没有可用的工作节点")
            } else {
                Text::default()
            };
        let sentence = text!(
            "A task of {client} does not start within {start_timeout}{en}.",
            "{client} 的任务在 {start_timeout} 内没有开始{zh}。"
        );

        self.record_violation(
            Guarantee::Availability,
            command.client,
            text!("still waits", "仍在等待"),
            sentence,
        );
    }

    /// Checks a heartbeat that a leader has accepted. A full timeout after the worker's crash, no
    /// genuine heartbeat can still be in flight.
    pub fn on_heartbeat(&mut self, participant: usize, worker: usize) {
        let is_long_dead =
            self.crash_times.get(&worker).is_some_and(|crash| self.now > crash + SUSPICION_TIMEOUT);
        if is_long_dead && !self.checker.violations.contains_key(&Guarantee::FailureDetection) {
            let leader = self.participant_name(participant);
            let worker = self.participant_name(worker);
            let sentence = text!(
                "{worker} is dead, and {leader} believes it is alive.",
                "{worker} 已经宕机，{leader} 却以为它还活着。"
            );
            self.record_violation(
                Guarantee::FailureDetection,
                participant,
                text!("trusts the dead {worker}", "仍信任已宕机的 {worker}"),
                sentence,
            );
        }
    }

    pub fn verify_audit_logs(&mut self) {
        for participant in self.threat.control_node_indices() {
            let log = &self.nodes[&participant].audit_log;
            let node = self.participant_name(participant);
            if !log.verify() {
                self.checker.failed_audits.push(participant);
                self.record_mark(
                    participant,
                    Severity::Good,
                    text!("the audit finds the edit", "审计发现日志被改动"),
                );
            } else if !log.is_complete() {
                let sentence = text!(
                    "An entry is gone from the audit log of {node}, and the audit finds nothing.",
                    "{node} 的审计日志少了一条记录，审计却毫无察觉。"
                );
                self.record_violation(
                    Guarantee::TamperEvidence,
                    participant,
                    text!("passes the audit", "通过了审计"),
                    sentence,
                );
            }
        }
    }

    fn record_violation(
        &mut self,
        guarantee: Guarantee,
        participant: usize,
        mark: Text,
        text: Text,
    ) {
        self.record_mark(participant, Severity::Bad, mark);
        self.checker.violations.entry(guarantee).or_insert(ViolatedProperty {
            promise: guarantee.key(),
            at: self.now as i64,
            text,
        });
    }
}
