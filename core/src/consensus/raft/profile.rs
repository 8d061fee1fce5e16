//! Raft for readers: its words and its classic mistakes.

use super::Rules;
use crate::consensus::profile::mistakes;
use crate::consensus::{Invariant, Numbering, Profile};

/// Raft for readers. Its reasons have several sentences each, which the page has.
pub const PROFILE: Profile = Profile {
    numbering: Numbering::FromOne,
    rosetta: [
        "term",
        "leader",
        "follower",
        "index",
        "RequestVote",
        "a node whose log is up to date",
        "keeps its term, commits with a later entry",
        "AppendEntries",
        "commitIndex",
        "2 (n − 1)",
        "1, to a majority",
        "1",
        "2 (n − 1), and a no-op",
        "1",
    ],
    failover: ["pre-votes", "votes", "no-op"],
    promises: &[Invariant::LogMatching],
    mistakes: MISTAKES,
    reasons: &[],
};

mistakes! {
    VoteForgotten "vote_forgotten" [ElectionSafety] "What if the vote were not on disk?";
    AnyLog "any_log" [LeaderCompleteness] "What if a log that is behind got votes too?";
    CommitOldTerm "commit_old_term" [LeaderCompleteness, StateMachineSafety] "What if entries of old terms were committed by counting?";
    VoteTwice "vote_twice" [ElectionSafety] "What if a node voted twice in a term?";
    OneMajority "one_majority" [ElectionSafety, LeaderCompleteness, StateMachineSafety] "What if a joint configuration needed only the new majority?";
}

impl Rules {
    pub(super) fn but(mistake: Option<Mistake>) -> Self {
        Self {
            vote_persisted: mistake != Some(Mistake::VoteForgotten),
            log_up_to_date: mistake != Some(Mistake::AnyLog),
            own_term_commit: mistake != Some(Mistake::CommitOldTerm),
            one_vote_per_term: mistake != Some(Mistake::VoteTwice),
            joint_majorities: mistake != Some(Mistake::OneMajority),
        }
    }
}
