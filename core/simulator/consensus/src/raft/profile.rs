//! The profile of Raft: its terminology and the deliberate bugs (mistakes) that can be enabled.

use super::Rules;
use crate::profile::mistakes;
use crate::{Invariant, Numbering, Profile};
use switchyard_base::policy::KeyedValues;

/// The human-readable description of Raft. `reasons` is empty, because each of Raft's reasons has
/// several sentences, which the web page defines.
pub const PROFILE: Profile = Profile {
    numbering: Numbering::FromOne,
    // Raft's column in the table that compares the protocols.
    rosetta: [
        "term",
        "leader",
        "follower",
        "index",
        "RequestVote",
        // Who may lead.
        "a node whose log is up to date",
        // What happens to an uncommitted entry after a failover.
        "keeps its term, commits with a later entry",
        "AppendEntries",
        "commitIndex",
        // Per command: messages, round trips, and disk writes per replica.
        "2 (n − 1)",
        "1, to a majority",
        "1",
        // For a new leader: messages and disk writes.
        "2 (n − 1), and a no-op",
        "1",
    ],
    failover: ["pre-votes", "votes", "no-op"],
    // The invariants that Raft guarantees beyond those of every protocol.
    promises: &[Invariant::LogMatching],
    mistakes: MISTAKES,
    reasons: &[],
};

// Each row has a variant of `Mistake`, its key in scenarios, the invariants that it can violate,
// and a question that describes it.
mistakes! {
    VoteForgotten "vote_forgotten" [ElectionSafety] "What if the vote were not on disk?";
    AnyLog "any_log" [LeaderCompleteness] "What if a candidate with an outdated log got votes too?";
    CommitOldTerm "commit_old_term" [LeaderCompleteness, StateMachineSafety] "What if entries of old terms were committed by counting?";
    VoteTwice "vote_twice" [ElectionSafety] "What if a node voted twice in a term?";
    OneMajority "one_majority" [ElectionSafety, LeaderCompleteness, StateMachineSafety] "What if a joint configuration needed only the new majority?";
    NoConsistencyCheck "no_consistency_check" [LogMatching, LeaderCompleteness, StateMachineSafety] "What if a follower appended without checking the entry before?";
    VoteCountedTwice "vote_counted_twice" [ElectionSafety, LeaderCompleteness, StateMachineSafety] "What if a vote that arrives twice counted twice?";
    LearnerCounted "learner_counted" [LeaderCompleteness, StateMachineSafety] "What if learners counted towards a commit?";
    EarlyRead "early_read" [] "What if a new leader answered reads before it has committed in its term?";
    StaleIgnored "stale_ignored" [] "What if a leader of an old term got no answer?";
    StaleAppendCuts "stale_append_cuts" [LeaderCompleteness, StateMachineSafety] "What if a late append cut off the entries after it?";
    CommitUnmatched "commit_unmatched" [LeaderCompleteness, StateMachineSafety] "What if a follower committed beyond what it has matched?";
    AckLastIndex "ack_last_index" [LeaderCompleteness, StateMachineSafety] "What if a follower acknowledged its last index, not the matched one?";
    EarlyChange "early_change" [LeaderCompleteness, StateMachineSafety] "What if a new leader changed the members before it has committed in its term?";
}

impl Rules {
    /// Returns the rules of Raft that stay in force under the mistake that the parameter `values`
    /// select.
    pub(super) fn from_values(values: KeyedValues<'_>) -> Self {
        let mistake = Mistake::from_values(values);
        Self {
            vote_persisted: mistake != Some(Mistake::VoteForgotten),
            log_up_to_date: mistake != Some(Mistake::AnyLog),
            own_term_commit: mistake != Some(Mistake::CommitOldTerm),
            one_vote_per_term: mistake != Some(Mistake::VoteTwice),
            joint_majorities: mistake != Some(Mistake::OneMajority),
            consistency_check: mistake != Some(Mistake::NoConsistencyCheck),
            votes_are_a_set: mistake != Some(Mistake::VoteCountedTwice),
            only_voters_commit: mistake != Some(Mistake::LearnerCounted),
            read_after_commit: mistake != Some(Mistake::EarlyRead),
            stale_answered: mistake != Some(Mistake::StaleIgnored),
            only_conflicts_cut: mistake != Some(Mistake::StaleAppendCuts),
            only_matched_commit: mistake != Some(Mistake::CommitUnmatched),
            only_matched_acknowledged: mistake != Some(Mistake::AckLastIndex),
            change_after_commit: mistake != Some(Mistake::EarlyChange),
        }
    }
}
