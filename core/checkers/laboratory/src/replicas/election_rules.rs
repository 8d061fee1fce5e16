//! Checks two rules of Raft's elections: refusing a vote leaves the election timer running, and a
//! pre-vote counts only for the term that it names. Breaking them harms only progress, which a
//! finite schedule of messages and timeouts cannot observe directly.

use super::node::Register;
use crate::guarantee::Guarantee;
use switchyard_consensus::raft::Message;
use switchyard_consensus::{AnyMessage, Role, Status};

/// The reaction of a replica to one message.
pub(super) struct Reaction {
    pub before: Status,
    pub after: Status,
    pub refused_vote: bool,
    pub restarted_election_timer: bool,
}

impl Reaction {
    /// Returns the rule that this reaction to `message` breaks. `Register` is the replicated state
    /// machine.
    pub fn violation(&self, message: &AnyMessage<u8, Register>) -> Option<Guarantee> {
        // A leader has no election timer, so it must start one when it steps down.
        if self.refused_vote && self.restarted_election_timer && self.before.role != Role::Leader {
            return Some(Guarantee::ElectionTimer);
        }
        let AnyMessage::Raft(Message::RequestVoteReply { term, granted: true, pre_vote: true }) =
            *message
        else {
            return None;
        };
        (self.after.term > self.before.term && self.after.term != term)
            .then_some(Guarantee::PreVoteTerm)
    }
}

pub(super) fn is_refused_vote(message: &AnyMessage<u8, Register>) -> bool {
    matches!(message, AnyMessage::Raft(Message::RequestVoteReply { granted: false, .. }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_consensus::raft::Campaign;
    use switchyard_consensus::{Index, Term};

    fn from_term_1_to_2(role: Role, refused_vote: bool) -> Reaction {
        let before = Status { role, term: Term(1), ..Status::default() };
        Reaction {
            before,
            after: Status { term: Term(2), ..before },
            refused_vote,
            restarted_election_timer: true,
        }
    }

    #[test]
    fn only_a_leader_may_start_its_timer_when_it_refuses_a_vote() {
        let request = AnyMessage::Raft(Message::RequestVote {
            term: Term(2),
            last_log_index: Index::ZERO,
            last_log_term: Term(0),
            campaign: Campaign::Election,
        });
        assert_eq!(
            from_term_1_to_2(Role::Follower, true).violation(&request),
            Some(Guarantee::ElectionTimer)
        );
        assert_eq!(from_term_1_to_2(Role::Leader, true).violation(&request), None);
    }

    #[test]
    fn a_pre_vote_may_start_only_the_term_that_it_names() {
        let grant = |term| {
            AnyMessage::Raft(Message::RequestVoteReply { term, granted: true, pre_vote: true })
        };
        let reaction = from_term_1_to_2(Role::PreCandidate, false);
        assert_eq!(reaction.violation(&grant(Term(1))), Some(Guarantee::PreVoteTerm));
        assert_eq!(reaction.violation(&grant(Term(2))), None);
    }
}
