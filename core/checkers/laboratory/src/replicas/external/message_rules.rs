//! The rules of stage 1 that relate a node's state to the messages that it gets and sends, and to
//! its timers. Those about logs are in `log_rules`.

use super::answer::TimerEffect;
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
        reaction.check_free_vote()?;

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

        let (name, kind) = (self.name, message.kind.name());
        if let Some(field) = changed_field(self.before, self.after) {
            let headline = text!(
                "{name} is in term {term}, but let a message of term {old} change its {field}.",
                "{name} 处于任期 {term}，却让任期 {old} 的消息改变了它的 {field}。"
            );
            return self.breaks(Rule::OldMessage, headline, Blame::Field(field)).fail();
        }
        // A refused vote has a rule of its own, and a leader's election timer means nothing.
        let is_refused_vote = message.kind == MessageKind::RequestVote && !self.grants_vote();
        if self.restarts_election_timer() && !is_refused_vote && self.before.role != Role::Leader {
            let headline = text!(
                "{name} is in term {term}, but reset its election timer for the {kind} of term {old}.",
                "{name} 处于任期 {term}，却因任期 {old} 的 {kind} 重置了选举计时器。"
            );
            return self.breaks(Rule::OldMessage, headline, Blame::Timer(Timer::Election)).fail();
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

    /// Checks what the call has done to the node's timers, which are now `running`.
    pub fn check_timers(&self, running: [Option<[Duration; 2]>; 2]) -> Checked {
        self.check_election_timer_effect()?;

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

    /// Checks that the node follows a later term, and the leader of its own term.
    fn check_following(&self) -> Checked {
        let Some((from, message)) = self.call.message() else { return Ok(()) };
        let Self { before, after, name, .. } = *self;
        let term = message.term;

        // Ignoring a reply that the node no longer waits for does no harm.
        let must_read = match message.kind {
            MessageKind::RequestVote | MessageKind::AppendEntries => true,
            MessageKind::RequestVoteReply => before.role == Role::Candidate,
            MessageKind::AppendEntriesReply => before.role == Role::Leader,
        };
        if term > before.term && must_read && after.term != term {
            let (kind, now) = (message.kind.name(), after.term);
            let headline = text!(
                "{name} saw term {term} in the {kind}, but is in term {now}.",
                "{name} 在 {kind} 中看到了任期 {term}，却处于任期 {now}。"
            );
            return self.breaks(Rule::NewTerm, headline, Blame::Field("term")).fail();
        }
        if after.role == Role::Follower {
            return Ok(());
        }

        if term > before.term && after.term == term {
            let headline = text!(
                "{name} learned of term {term}, but did not become a follower.",
                "{name} 得知了任期 {term}，却没有成为跟随者。"
            );
            return self.breaks(Rule::NewTerm, headline, Blame::Field("role")).fail();
        }
        if message.kind == MessageKind::AppendEntries && term == before.term {
            let leader = &self.names[from];
            let headline = text!(
                "{name} heard from {leader}, the leader of its term, but did not become a follower.",
                "{name} 收到了本任期领导者 {leader} 的消息，却没有成为跟随者。"
            );
            return self.breaks(Rule::CandidateYields, headline, Blame::Field("role")).fail();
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

    /// Checks that the node has granted a request that it had no reason to refuse.
    fn check_free_vote(&self) -> Checked {
        let Some((from, request)) = self.call.message_of(MessageKind::RequestVote) else {
            return Ok(());
        };
        // A voter that refuses a newer but shorter log probably compares only lengths, and then also
        // grants votes that are unsafe. Those are left to be found, and progress covers the rest.
        let is_eligible = if self.checks_logs {
            is_up_to_date(request, self.before)
                && request.sender_log_end.1 >= self.before.last_index()
        } else {
            self.before.log.is_empty()
        };
        if request.term <= self.before.term || !is_eligible || self.grants_vote() {
            return Ok(());
        }

        let (name, candidate, term) = (self.name, &self.names[from], request.term);
        let headline = text!(
            "{name} did not grant {candidate} its vote, although it had not voted in term {term} and its log is not ahead.",
            "{name} 在任期 {term} 还没有投过票，日志也不比 {candidate} 新，却没有投票给它。"
        );
        let refusal = self.call.find_reply(MessageKind::RequestVoteReply, false);
        self.breaks(Rule::FreeVote, headline, refusal.map_or(Blame::Missing, Blame::Send)).fail()
    }

    fn check_election_timer_effect(&self) -> Checked {
        let Some((from, message)) = self.call.message() else { return Ok(()) };
        let (name, sender) = (self.name, &self.names[from]);
        let is_restarted = self.restarts_election_timer();

        let (rule, headline) = match message.kind {
            MessageKind::RequestVote if self.grants_vote() => {
                if is_restarted || !self.has_new_vote() {
                    return Ok(());
                }
                let headline = text!(
                    "{name} voted for {sender}, but did not restart its election timer.",
                    "{name} 投票给了 {sender}，却没有重置选举计时器。"
                );
                (Rule::TimerRestarts, headline)
            }
            // A leader has no election timer, so it must start one when it steps down.
            MessageKind::RequestVote if is_restarted && self.before.role != Role::Leader => {
                let headline = text!(
                    "{name} refused {sender} its vote, but reset its election timer.",
                    "{name} 拒绝投票给 {sender}，却重置了选举计时器。"
                );
                (Rule::RefusalKeepsTimer, headline)
            }
            MessageKind::AppendEntries if message.term == self.after.term && !is_restarted => {
                let headline = text!(
                    "{name} heard from its leader {sender}, but did not restart its election timer.",
                    "{name} 收到了领导者 {sender} 的消息，却没有重置选举计时器。"
                );
                (Rule::TimerRestarts, headline)
            }
            _ => return Ok(()),
        };
        self.breaks(rule, headline, Blame::Timer(Timer::Election)).fail()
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

    fn has_new_vote(&self) -> bool {
        (self.before.term, self.before.voted_for) != (self.after.term, self.after.voted_for)
    }

    fn grants_vote(&self) -> bool {
        self.call.find_reply(MessageKind::RequestVoteReply, true).is_some()
    }

    fn restarts_election_timer(&self) -> bool {
        matches!(self.answer.timers[Timer::Election as usize], Some(TimerEffect::Set(_)))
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
