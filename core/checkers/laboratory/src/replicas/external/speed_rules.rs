//! The rules whose breaking only costs time. A search first goes on past them, so that they hide no
//! worse bug.

use super::answer::TimerEffect;
use super::call::{Input, Reaction};
use super::finding::{Blame, Checked};
use super::message_rules::is_up_to_date;
use switchyard_diagram::text;
use switchyard_own_raft::{MessageKind, Role, Rule, Timer};

impl Reaction<'_> {
    /// Checks all rules of speed.
    pub fn check_speed(&self) -> Checked {
        self.check_first_role()?;
        self.check_old_message_timer()?;
        self.check_yielding()?;
        self.check_free_vote()?;
        self.check_acceptance_of_match()?;
        self.check_election_timer_effect()
    }

    fn check_first_role(&self) -> Checked {
        let is_start = matches!(self.call.input, Input::Start | Input::Restart);
        if !is_start || self.after.role == Role::Follower {
            return Ok(());
        }

        let (name, role) = (self.name, self.after.role.name());
        let headline = text!(
            "{name} came back as a {role}, and not as a follower.",
            "{name} 启动后的 role 是 {role}，而不是 follower。"
        );
        self.breaks(Rule::StartsAsFollower, headline, Blame::Field("role")).fail()
    }

    fn check_old_message_timer(&self) -> Checked {
        let Some((_, message)) = self.call.message() else { return Ok(()) };
        let (old, term) = (message.term, self.before.term);

        // A refused vote has a rule of its own, and a leader's election timer means nothing.
        let is_refused_vote = message.kind == MessageKind::RequestVote && !self.grants_vote();
        let is_exempt = is_refused_vote || self.before.role == Role::Leader;
        if old >= term || is_exempt || !self.restarts_election_timer() {
            return Ok(());
        }

        let (name, kind) = (self.name, message.kind.name());
        let headline = text!(
            "{name} is in term {term}, but reset its election timer for the {kind} of term {old}.",
            "{name} 处于任期 {term}，却因任期 {old} 的 {kind} 重置了选举计时器。"
        );
        self.breaks(Rule::OldMessageKeepsTimer, headline, Blame::Timer(Timer::Election)).fail()
    }

    /// Checks that the node gives way to a later term in a reply, and to the leader of its term.
    fn check_yielding(&self) -> Checked {
        let Some((from, message)) = self.call.message() else { return Ok(()) };
        let Self { before, after, name, .. } = *self;
        let term = message.term;

        // Ignoring a reply that the node no longer waits for costs nothing.
        let is_awaited = match message.kind {
            MessageKind::RequestVote | MessageKind::AppendEntries => false,
            MessageKind::RequestVoteReply => before.role == Role::Candidate,
            MessageKind::AppendEntriesReply => before.role == Role::Leader,
        };
        if is_awaited && term > after.term {
            let headline = self.describe_missed_term(message);
            return self.breaks(Rule::NewTermInReply, headline, Blame::Field("term")).fail();
        }

        let is_from_leader = message.kind == MessageKind::AppendEntries && term == before.term;
        if is_from_leader && after.role != Role::Follower {
            let leader = &self.names[from];
            let headline = text!(
                "{name} heard from {leader}, the leader of its term, but did not become a follower.",
                "{name} 收到了本任期领导者 {leader} 的消息，却没有成为跟随者。"
            );
            return self.breaks(Rule::CandidateYields, headline, Blame::Field("role")).fail();
        }
        Ok(())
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

    fn restarts_election_timer(&self) -> bool {
        matches!(self.answer.timers[Timer::Election as usize], Some(TimerEffect::Set(_)))
    }
}
