//! The rules of stage 1 that relate a node's state to the messages that it gets and sends, and to
//! its timers. Those about logs are in `log_rules`, and those that only cost time in `speed_rules`.

use super::call::{Input, Reaction};
use super::cluster::replica_id;
use super::finding::{Blame, Checked};
use super::message::Message;
use switchyard_base::clock::Duration;
use switchyard_consensus::ReplicaSet;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{MessageKind, NodeState, Role, Rule, Timer};

/// The votes that have really reached each node, whatever the node has counted.
#[derive(Clone)]
pub(super) struct MessageRules {
    /// The last term in which each node got a vote from another, and the voters of that term.
    votes: Vec<(u64, ReplicaSet)>,
}

impl MessageRules {
    pub fn new(node_count: usize) -> Self {
        Self { votes: vec![(0, ReplicaSet::EMPTY); node_count] }
    }

    /// Returns the number of votes that `node` has in `term`, including its own.
    pub fn vote_count(&self, node: usize, term: u64) -> usize {
        let (vote_term, voters) = self.votes[node];
        if vote_term == term { voters.len() + 1 } else { 1 }
    }

    /// Checks the node's term, role and vote against the message or timeout that it has handled.
    pub fn check_election(&mut self, reaction: &Reaction) -> Checked {
        let Reaction { call, before, after, name, .. } = *reaction;
        if let Some((from, reply)) = call.message_of(MessageKind::RequestVoteReply)
            && reply.granted
            && reply.term == before.term
        {
            let (term, voters) = self.votes[call.node];
            let voters = if term == reply.term { voters } else { ReplicaSet::EMPTY };
            self.votes[call.node] = (reply.term, voters.with(replica_id(from)));
        }

        reaction.check_following()?;
        reaction.check_timeout()?;
        reaction.check_new_vote()?;

        let term = after.term;
        let votes = self.vote_count(call.node, term);
        let count = self.votes.len();
        if after.role == Role::Leader && 2 * votes <= count {
            let headline = text!(
                "{name} leads term {term}, in which it has the votes of only {votes} of {count} nodes.",
                "{name} 成为任期 {term} 的领导者，但在这个任期里，{count} 个节点中只有 {votes} 个投票给它。"
            );
            return reaction.breaks(Rule::MajorityOfVotes, headline, Blame::Field("role")).fail();
        }
        Ok(())
    }
}

impl Reaction<'_> {
    /// Checks that a message of an older term has changed nothing.
    pub fn check_old_message(&self) -> Checked {
        let Some((_, message)) = self.call.message() else { return Ok(()) };
        let (old, term) = (message.term, self.before.term);
        if old >= term {
            return Ok(());
        }

        let name = self.name;
        if let Some(field) = changed_field(self.before, self.after) {
            let headline = text!(
                "{name} is in term {term}, but let a message of term {old} change its {field}.",
                "{name} 处于任期 {term}，却让任期 {old} 的消息改变了它的 {field}。"
            );
            return self.breaks(Rule::OldMessage, headline, Blame::Field(field)).fail();
        }
        Ok(())
    }

    /// Checks that each message that the node has sent agrees with its state.
    pub fn check_messages(&self) -> Checked {
        for (position, message) in self.answer.messages.iter().enumerate() {
            let mut contradiction = self.election_contradiction(message);
            if self.checks_logs && contradiction.is_none() {
                contradiction = self.log_contradiction(message);
            }
            if let Some(headline) = contradiction {
                return self.breaks(Rule::TruthfulMessages, headline, Blame::Send(position)).fail();
            }
        }
        Ok(())
    }

    /// Checks that the timers that are now `running` include one that the node's role needs.
    pub fn check_timers(&self, running: [Option<[Duration; 2]>; 2]) -> Checked {
        let name = self.name;
        let (timer, headline) = match running {
            [None, None] if self.after.role == Role::Leader => (
                Timer::Heartbeat,
                text!(
                    "{name} is the leader, but has no timer for its next heartbeat.",
                    "{name} 是领导者，却没有用来发送下一次心跳的计时器。"
                ),
            ),
            [None, _] if self.after.role != Role::Leader => (
                Timer::Election,
                text!(
                    "{name} has no election timer running, so it will never start an election.",
                    "{name} 的选举计时器没有在运行，所以它永远不会发起选举。"
                ),
            ),
            _ => return Ok(()),
        };
        self.breaks(Rule::TimerRuns, headline, Blame::Timer(timer)).fail()
    }

    /// Says that the node has not taken the later term of `message`.
    pub fn describe_missed_term(&self, message: &Message) -> Text {
        let (name, term, now) = (self.name, message.term, self.after.term);
        let kind = message.kind.name();
        text!(
            "{name} saw term {term} in the {kind}, but is in term {now}.",
            "{name} 在 {kind} 中看到了任期 {term}，却处于任期 {now}。"
        )
    }

    /// Checks that the node follows the later term of a request, or of a reply that it acts on.
    fn check_following(&self) -> Checked {
        let Some((_, message)) = self.call.message() else { return Ok(()) };
        let Self { before, after, name, .. } = *self;
        let term = message.term;
        if term <= before.term {
            return Ok(());
        }

        let is_request =
            matches!(message.kind, MessageKind::RequestVote | MessageKind::AppendEntries);
        if after.term != term && (is_request || after.term != before.term) {
            let headline = self.describe_missed_term(message);
            return self.breaks(Rule::NewTerm, headline, Blame::Field("term")).fail();
        }
        if after.term == term && after.role != Role::Follower {
            let headline = text!(
                "{name} learned of term {term}, but did not become a follower.",
                "{name} 得知了任期 {term}，却没有成为跟随者。"
            );
            return self.breaks(Rule::NewTerm, headline, Blame::Field("role")).fail();
        }
        Ok(())
    }

    /// Checks that an election timeout has started an election.
    fn check_timeout(&self) -> Checked {
        let Self { call, before, after, name, .. } = *self;
        if !matches!(call.input, Input::Timer(Timer::Election)) || before.role == Role::Leader {
            return Ok(());
        }

        if after.term == before.term {
            let headline = text!(
                "{name} timed out, but did not start a new term.",
                "{name} 超时了，却没有进入新的任期。"
            );
            return self.breaks(Rule::TimerRuns, headline, Blame::Missing).fail();
        }
        if after.role == Role::Follower {
            let headline = text!(
                "{name} timed out, but did not become a candidate.",
                "{name} 超时了，却没有成为候选人。"
            );
            return self.breaks(Rule::TimerRuns, headline, Blame::Field("role")).fail();
        }
        Ok(())
    }

    /// Checks the vote with which the node ends the call, if it is the first one of its term.
    fn check_new_vote(&self) -> Checked {
        let Self { call, before, after, name, .. } = *self;
        let term = after.term;
        let wrong_vote =
            |rule, headline| self.breaks(rule, headline, Blame::Field("votedFor")).fail();

        if after.role != Role::Follower {
            if after.voted_for == Some(call.node) {
                return Ok(());
            }
            let headline = text!(
                "{name} stands for election in term {term}, but has not voted for itself.",
                "{name} 在任期 {term} 参选，却没有投票给自己。"
            );
            return wrong_vote(Rule::OneVote, headline);
        }
        let Some(vote) = after.voted_for else { return Ok(()) };
        if !self.has_new_vote() {
            return Ok(());
        }

        let candidate = &self.names[vote];
        let message =
            call.message().filter(|(from, message)| (*from, message.term) == (vote, term));
        match message.map(|(_, message)| (message.kind, message)) {
            // Some implementations note the leader as their vote, which only prevents other votes.
            Some((MessageKind::AppendEntries, _)) => Ok(()),
            Some((MessageKind::RequestVote, request)) => {
                if !self.checks_logs || is_up_to_date(request, before) {
                    return Ok(());
                }
                let (their_term, their_index) = request.sender_log_end;
                let (last_term, last_index) = (before.last_term(), before.last_index());
                let headline = text!(
                    "{name} voted for {candidate}, whose log is behind: it ends at index {their_index} in term {their_term}, and {name}'s at index {last_index} in term {last_term}.",
                    "{name} 投票给了日志落后的 {candidate}：{candidate} 的日志止于任期 {their_term} 的索引 {their_index}，而 {name} 的止于任期 {last_term} 的索引 {last_index}。"
                );
                wrong_vote(Rule::UpToDateVote, headline)
            }
            _ if before.voted_for == Some(vote) => {
                let headline = text!(
                    "{name} entered term {term}, but kept its old vote for {candidate}.",
                    "{name} 进入了任期 {term}，却还保留着以前投给 {candidate} 的票。"
                );
                wrong_vote(Rule::OneVote, headline)
            }
            _ => {
                let headline = text!(
                    "{name} voted for {candidate}, which has not asked for its vote in term {term}.",
                    "{name} 投票给了 {candidate}，但后者在任期 {term} 并没有请求它投票。"
                );
                wrong_vote(Rule::OneVote, headline)
            }
        }
    }

    /// Describes how `message` contradicts its sender's term, role or vote, if it does.
    fn election_contradiction(&self, message: &Message) -> Option<Text> {
        let Self { after, name, .. } = *self;
        let (kind, to) = (message.kind.name(), &self.names[message.to]);

        if message.term != after.term {
            let (claimed, term) = (message.term, after.term);
            return Some(text!(
                "{name} is in term {term}, but its {kind} says term {claimed}.",
                "{name} 处于任期 {term}，它的 {kind} 却写着任期 {claimed}。"
            ));
        }
        if let Some(sender) = message.claimed_sender
            && sender != self.call.node
        {
            let sender = &self.names[sender];
            return Some(text!(
                "{name}'s {kind} claims to come from {sender}.",
                "{name} 的 {kind} 自称来自 {sender}。"
            ));
        }

        match message.kind {
            // A new leader may still have asked for the missing votes in the same handler.
            MessageKind::RequestVote if after.role == Role::Follower => Some(text!(
                "{name} is not a candidate, but sent a RequestVote.",
                "{name} 不是候选人，却发送了 RequestVote。"
            )),
            MessageKind::AppendEntries if after.role != Role::Leader => Some(text!(
                "{name} is not the leader, but sent an AppendEntries.",
                "{name} 不是领导者，却发送了 AppendEntries。"
            )),
            MessageKind::RequestVoteReply
                if message.granted && after.voted_for != Some(message.to) =>
            {
                Some(text!(
                    "{name} granted {to} its vote, but its votedFor is not {to}.",
                    "{name} 答复说投票给 {to}，它的 votedFor 却不是 {to}。"
                ))
            }
            _ => None,
        }
    }

    pub fn has_new_vote(&self) -> bool {
        (self.before.term, self.before.voted_for) != (self.after.term, self.after.voted_for)
    }

    pub fn grants_vote(&self) -> bool {
        self.call.find_reply(MessageKind::RequestVoteReply, true).is_some()
    }
}

/// Returns whether the log of the sender of `request` is at least as up to date as the `voter`'s.
pub(super) fn is_up_to_date(request: &Message, voter: &NodeState) -> bool {
    request.sender_log_end >= (voter.last_term(), voter.last_index())
}

/// Returns the name of the first reported field that differs between two states.
fn changed_field(before: &NodeState, after: &NodeState) -> Option<&'static str> {
    let fields = [
        ("term", before.term != after.term),
        ("role", before.role != after.role),
        ("votedFor", before.voted_for != after.voted_for),
        ("log", before.log != after.log),
        ("matchIndex", before.match_index != after.match_index),
        ("nextIndex", before.next_index != after.next_index),
        ("commitIndex", before.commit_index != after.commit_index),
    ];
    fields.into_iter().find(|(_, differs)| *differs).map(|(name, _)| name)
}
