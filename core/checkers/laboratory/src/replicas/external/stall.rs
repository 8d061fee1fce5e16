//! Explains why a majority made no progress, by finding the first link of the chain that is missing:
//! a request, a vote, a stored entry, a reply or a commit.

use super::call::{Call, Input};
use super::clock::Times;
use super::cluster::{Cluster, replica_id};
use super::finding::{Blame, Finding};
use super::message_rules::is_up_to_date;
use super::progress::Reign;
use crate::replicas::step::join_names;
use switchyard_base::clock::Duration;
use switchyard_consensus::ReplicaSet;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{MessageKind, NodeState, Role, Rule, Timer};

/// The number of the clock's events that are shown if no single one is to blame.
const SHOWN_EVENTS: usize = 24;
/// The election timeout from which a lack of time explains a missing leader.
const SLOW_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Copy)]
pub(super) enum StallKind {
    NoLeader,
    /// The last call has ended the reign of this leader, and others were lost before.
    LostLeader(usize),
    NoCommit(Reign),
    /// The nodes have sent too many messages, during this reign if there is one.
    Flood(Option<Reign>),
}

/// A check of progress that has failed.
pub(super) struct Stall<'a> {
    pub kind: StallKind,
    pub majority: ReplicaSet,
    /// The position of the first call that the clock chose.
    pub first_call: usize,
    pub times: &'a Times,
}

/// The reason for a stall, and the position of the call that shows it best.
struct Explanation {
    reason: Text,
    call: Option<usize>,
    blame: Blame,
}

impl Stall<'_> {
    /// Gives `cluster` its finding, and drops the calls after the one that shows it.
    pub fn report(&self, cluster: &mut Cluster) {
        let Explanation { reason: Text { en, zh }, call, blame } = match self.kind {
            StallKind::NoLeader => self.explain_election(cluster),
            StallKind::LostLeader(leader) => self.explain_loss(cluster, leader),
            StallKind::NoCommit(reign) => self.explain_replication(cluster, reign),
            StallKind::Flood(reign) => self.explain_flood(cluster, reign),
        };

        let (nodes, zh_nodes) = (join_names(self.majority, ", "), join_names(self.majority, "、"));
        let Text { en: symptom, zh: zh_symptom } = match self.kind {
            StallKind::NoLeader => text!("elects no leader", "选不出领导者"),
            StallKind::LostLeader(_) => text!("keeps no leader", "无法维持稳定的领导者"),
            StallKind::NoCommit(_) => text!("does not commit a command", "无法提交命令"),
            StallKind::Flood(_) => text!("floods the network", "用消息淹没了网络"),
        };
        let headline = text!(
            "A majority ({nodes}) {symptom}. {en}",
            "多数节点（{zh_nodes}）{zh_symptom}。{zh}"
        );

        let node = call.map(|position| cluster.calls[position].node);
        cluster
            .calls
            .truncate(call.map_or(self.first_call + SHOWN_EVENTS, |position| position + 1));
        cluster.finding =
            Some(Box::new(Finding { rule: Rule::Progress, node, headline, blame, index: None }));
    }

    fn explain_election(&self, cluster: &Cluster) -> Explanation {
        if let Some(position) = self.find_wasted_majority(cluster) {
            let call = &cluster.calls[position];
            let (name, term) = (&cluster.names[call.node], call.after().term);
            let reason = text!(
                "{name} got the votes of a majority in term {term}, but did not become the leader.",
                "{name} 在任期 {term} 获得了多数选票，却没有成为领导者。"
            );
            return Explanation::missing_at(position, reason);
        }

        let is_timeout = |call: &Call| matches!(call.input, Input::Timer(Timer::Election));
        let Some(first_timeout) = find_call(cluster, self.first_call, is_timeout) else {
            return Explanation::without_call(text!(
                "No election timer fires within 10 seconds.",
                "10 秒之内没有任何选举计时器到期。"
            ));
        };
        for peer in self.members() {
            let forgets_peer = |call: &Call| {
                is_timeout(call)
                    && call.node != peer
                    && !sends(call, MessageKind::RequestVote, peer)
            };
            if let Some(position) = find_call(cluster, self.first_call, forgets_peer) {
                let (name, peer) =
                    (&cluster.names[cluster.calls[position].node], &cluster.names[peer]);
                let reason = text!(
                    "{name} started an election, but sent {peer} no RequestVote.",
                    "{name} 发起了选举，却没有向 {peer} 发送 RequestVote。"
                );
                return Explanation::missing_at(position, reason);
            }
        }

        if let Some(explanation) = self.explain_refusal(cluster) {
            return explanation;
        }

        let node = &cluster.nodes[cluster.calls[first_timeout].node];
        let [min, max] = node.timers[Timer::Election as usize].unwrap_or_default();
        let reason = if max >= SLOW_TIMEOUT {
            text!(
                "Election timeouts from {min} to {max} leave too few elections for 10 seconds.",
                "选举超时在 {min} 到 {max} 之间，10 秒之内能进行的选举太少。"
            )
        } else {
            text!(
                "The candidates keep splitting the vote, with election timeouts from {min} to {max}. The range must be wide and random, and well above the 20ms of a round trip.",
                "选举超时在 {min} 到 {max} 之间，候选人一再瓜分选票。超时必须在足够宽的范围内随机选取，并且远大于一次往返所需的 20ms。"
            )
        };
        Explanation { reason, call: Some(first_timeout), blame: Blame::Timer(Timer::Election) }
    }

    /// Explains the stall by a vote that a node was free to grant, if it has refused one.
    fn explain_refusal(&self, cluster: &Cluster) -> Option<Explanation> {
        if let Some(explanation) = self.explain_by_delay(cluster, &[Rule::FreeVote], |_| true) {
            return Some(explanation);
        }

        for (position, call) in cluster.calls.iter().enumerate().skip(self.first_call) {
            if let Some((from, request)) = call.message_of(MessageKind::RequestVote)
                && request.term > call.before.term
                && is_up_to_date(request, &call.before)
                && call.find_reply(MessageKind::RequestVoteReply, true).is_none()
            {
                let (name, candidate) = (&cluster.names[call.node], &cluster.names[from]);
                let reason = text!(
                    "{name} refuses {candidate} its vote, although {candidate}'s log is as up to date: a later last term counts for more than length.",
                    "{candidate} 的日志并不落后，{name} 却拒绝投票给它：比较日志时，最后一个条目的任期比长度更重要。"
                );
                return Some(Explanation::missing_at(position, reason));
            }
        }
        None
    }

    /// Returns the position of a call after which a candidate had a majority, and stayed candidate.
    fn find_wasted_majority(&self, cluster: &Cluster) -> Option<usize> {
        let mut voters = vec![ReplicaSet::EMPTY; cluster.nodes.len()];
        for (position, call) in cluster.calls.iter().enumerate().skip(self.first_call) {
            let after = call.after();
            if after.term != call.before.term {
                voters[call.node] = ReplicaSet::EMPTY;
            }
            if let Some((from, reply)) = call.message_of(MessageKind::RequestVoteReply)
                && reply.granted
                && (reply.term, Role::Candidate) == (after.term, after.role)
            {
                voters[call.node] = voters[call.node].with(replica_id(from));
                if voters[call.node].len() + 1 >= self.majority.len() {
                    return Some(position);
                }
            }
        }
        None
    }

    fn explain_loss(&self, cluster: &Cluster, leader: usize) -> Explanation {
        let last = cluster.calls.len() - 1;
        let call = &cluster.calls[last];
        let (name, leader_name) = (&cluster.names[call.node], &cluster.names[leader]);
        if call.node == leader {
            let reason = text!(
                "{name} gave up its lead, although there was no later term.",
                "并没有更大的任期，{name} 却放弃了领导地位。"
            );
            return Explanation { reason, call: Some(last), blame: Blame::Field("role") };
        }
        if !matches!(call.input, Input::Timer(Timer::Election)) {
            let reason = text!(
                "{name} left the term of {leader_name} without an election timeout.",
                "{name} 的选举计时器没有到期，它却离开了 {leader_name} 的任期。"
            );
            return Explanation { reason, call: Some(last), blame: Blame::Field("term") };
        }

        let hears_leader = |earlier: &Call| {
            earlier.node == call.node && earlier.message_of(MessageKind::AppendEntries).is_some()
        };
        let rules = [Rule::TimerRestarts, Rule::CandidateYields];
        if let Some(explanation) = self.explain_by_delay(cluster, &rules, hears_leader) {
            return explanation;
        }

        let mut restarts = self.times.election_timers.range(..last).map(|(position, _)| position);
        let previous = restarts.rfind(|position| cluster.calls[**position].node == call.node);
        let since = previous.and_then(|it| self.times.calls.get(it)).copied().unwrap_or_default();
        let silence = self.times.calls[&last].since(since).0 / 1_000;
        let reason = text!(
            "{name} timed out after {silence} ms without a message from {leader_name}. A leader must send heartbeats to every peer more often than that.",
            "{name} 有 {silence} ms 没有收到 {leader_name} 的消息，于是超时。领导者必须更频繁地向每个节点发送心跳。"
        );
        Explanation { reason, call: Some(last), blame: Blame::Nothing }
    }

    /// Explains a flood by a follower that never gets its entries, or else by a reply's answer.
    fn explain_flood(&self, cluster: &Cluster, reign: Option<Reign>) -> Explanation {
        if let Some(reign) = reign
            && let Some((command, _)) = reign.command
        {
            let has_command =
                |id| cluster.state(id).log.iter().any(|entry| entry.command == Some(command));
            if has_command(reign.leader) && !self.members().all(has_command) {
                return self.explain_replication(cluster, reign);
            }
        }

        let reason = text!(
            "They send messages without end, for example by answering each reply with new requests.",
            "它们无休止地发送消息，比如每收到一个回复就发出新的请求。"
        );
        // By the end, the calls that keep the flood going outnumber all others.
        let answers_reply = |call: &Call| {
            let is_reply = call.message_of(MessageKind::AppendEntriesReply).is_some();
            is_reply && call.answer().is_some_and(|answer| !answer.messages.is_empty())
        };
        let Some(late) = cluster.calls[self.first_call..].iter().rfind(|it| answers_reply(it))
        else {
            return Explanation::without_call(reason);
        };
        let granted = |call: &Call| call.message().map(|(_, reply)| reply.granted);
        let is_alike = |call: &Call| answers_reply(call) && granted(call) == granted(late);
        let call = find_call(cluster, self.first_call, is_alike);
        Explanation { reason, call, blame: Blame::Send(0) }
    }

    /// Explains the stall by the first call that `matches` and has broken one of these `rules` of
    /// speed. A node that breaks such a rule every time is not merely slow.
    fn explain_by_delay(
        &self,
        cluster: &Cluster,
        rules: &[Rule],
        matches: impl Fn(&Call) -> bool,
    ) -> Option<Explanation> {
        let is_cause = |call: &Call| {
            matches(call) && call.delay.as_ref().is_some_and(|delay| rules.contains(&delay.rule))
        };
        let position = find_call(cluster, self.first_call, is_cause)?;
        let Finding { headline, blame, .. } = *cluster.calls[position].delay.clone()?;
        Some(Explanation { reason: headline, call: Some(position), blame })
    }

    fn explain_replication(&self, cluster: &Cluster, reign: Reign) -> Explanation {
        let (command, command_call) = reign.command.expect("a reign without a command is done");
        let leader = reign.leader;
        let name = &cluster.names[leader];
        let log = &cluster.state(leader).log;
        let Some(position) = log.iter().position(|entry| entry.command == Some(command)) else {
            let reason = text!(
                "{name} did not append command {command} to its log.",
                "{name} 没有把命令 {command} 追加到日志中。"
            );
            return Explanation::missing_at(command_call, reason);
        };

        let index = position as u64 + 1;
        let has_entry = |state: &NodeState| state.entry(index) == Some(log[position]);
        let mut last_stored = command_call;
        for peer in self.members().filter(|id| *id != leader) {
            let stores = |call: &Call| call.node == peer && has_entry(call.after());
            let Some(stored) = find_call(cluster, command_call, stores) else {
                return self.explain_missing_entry(cluster, reign, peer, index);
            };
            last_stored = last_stored.max(stored);
        }

        if cluster.state(leader).commit_index < index {
            self.explain_missing_commit(cluster, leader, last_stored, index)
        } else {
            self.explain_lagging_follower(cluster, last_stored, index)
        }
    }

    /// Explains why `peer` never stored the entry at `index`.
    fn explain_missing_entry(
        &self,
        cluster: &Cluster,
        reign: Reign,
        peer: usize,
        index: u64,
    ) -> Explanation {
        let rules = [Rule::AcceptsMatch, Rule::CandidateYields];
        if let Some(explanation) = self.explain_by_delay(cluster, &rules, |call| call.node == peer)
        {
            return explanation;
        }

        let (name, peer_name) = (&cluster.names[reign.leader], &cluster.names[peer]);
        let command_call = reign.command.map_or(self.first_call, |(_, call)| call);
        let calls = || cluster.calls.iter().enumerate().skip(command_call);
        let mut requests = calls().filter_map(|(position, call)| {
            let (_, request) = call.message_of(MessageKind::AppendEntries)?;
            (call.node == peer).then_some((position, call, request.log_index))
        });

        // The last request shows where the leader is stuck, and the first such one is shown.
        let stuck_at = requests.clone().next_back().map(|(.., previous)| previous);
        let Some((position, call, previous)) = requests.find(|it| Some(it.2) == stuck_at) else {
            let reason = text!(
                "{name} sends {peer_name} no AppendEntries.",
                "{name} 没有向 {peer_name} 发送 AppendEntries。"
            );
            return Explanation::missing_at(command_call, reason);
        };

        let Some((_, reply)) = call.replies(MessageKind::AppendEntriesReply).next() else {
            let reason = text!(
                "{peer_name} does not answer {name}'s AppendEntries.",
                "{peer_name} 没有回复 {name} 的 AppendEntries。"
            );
            return Explanation::missing_at(position, reason);
        };
        let reason = if reply.granted {
            text!(
                "{name} keeps sending {peer_name} prevLogIndex {previous}, and never gets to entry {index}.",
                "{name} 一直向 {peer_name} 发送 prevLogIndex {previous}，始终没有发出条目 {index}。"
            )
        } else {
            text!(
                "{peer_name} keeps refusing prevLogIndex {previous}, and {name} does not go back to an earlier one.",
                "{peer_name} 一再拒绝 prevLogIndex {previous}，{name} 却没有退回到更早的位置。"
            )
        };
        let handled = find_call(cluster, position, |call| handles_message_of(call, position));
        Explanation::missing_at(handled.unwrap_or(position), reason)
    }

    /// Explains why the leader did not commit `index`, which the majority has since the call at
    /// `stored`.
    fn explain_missing_commit(
        &self,
        cluster: &Cluster,
        leader: usize,
        stored: usize,
        index: u64,
    ) -> Explanation {
        let name = &cluster.names[leader];
        let Some(handled) = find_call(cluster, stored, |call| handles_message_of(call, stored))
        else {
            let peer = &cluster.names[cluster.calls[stored].node];
            let reason = text!(
                "{peer} stored entry {index}, but sent {name} no reply.",
                "{peer} 保存了条目 {index}，却没有回复 {name}。"
            );
            return Explanation::missing_at(stored, reason);
        };

        let reason = text!(
            "They all have entry {index}, but {name} never commits it.",
            "它们都有条目 {index}，{name} 却始终没有提交它。"
        );
        Explanation::missing_at(handled, reason)
    }

    /// Explains why a follower did not commit `index`, although its leader did.
    fn explain_lagging_follower(
        &self,
        cluster: &Cluster,
        stored: usize,
        index: u64,
    ) -> Explanation {
        let lagging = self.members().find(|id| cluster.state(*id).commit_index < index);
        let peer = lagging.expect("some node of the majority has not committed the command");
        let peer_name = &cluster.names[peer];

        let is_told = |call: &Call| {
            let request = call.message_of(MessageKind::AppendEntries);
            call.node == peer && request.is_some_and(|(_, request)| request.leader_commit >= index)
        };
        if let Some(position) = find_call(cluster, stored, is_told) {
            let reason = text!(
                "{peer_name} has entry {index} and is told that it is committed, but its commitIndex stays below it.",
                "{peer_name} 有条目 {index}，也得知它已提交，但 commitIndex 始终没有跟上。"
            );
            return Explanation::missing_at(position, reason);
        }
        Explanation::without_call(text!(
            "The leader has committed entry {index}, but no leaderCommit tells {peer_name} so.",
            "领导者已经提交了条目 {index}，却没有通过 leaderCommit 告诉 {peer_name}。"
        ))
    }

    fn members(&self) -> impl Iterator<Item = usize> {
        self.majority.iter().map(|id| id.index())
    }
}

impl Explanation {
    fn missing_at(call: usize, reason: Text) -> Self {
        Self { reason, call: Some(call), blame: Blame::Missing }
    }

    fn without_call(reason: Text) -> Self {
        Self { reason, call: None, blame: Blame::Nothing }
    }
}

/// Returns the position of the first call from `first` on that `matches`.
fn find_call(cluster: &Cluster, first: usize, matches: impl Fn(&Call) -> bool) -> Option<usize> {
    (first..cluster.calls.len()).find(|position| matches(&cluster.calls[*position]))
}

fn sends(call: &Call, kind: MessageKind, to: usize) -> bool {
    let mut messages = call.answer().into_iter().flat_map(|answer| &answer.messages);
    messages.any(|message| (message.kind, message.to) == (kind, to))
}

/// Returns whether `call` handles a message that the call at `origin` sent.
fn handles_message_of(call: &Call, origin: usize) -> bool {
    matches!(&call.input, Input::Message(envelope) if envelope.message.origin == origin)
}
