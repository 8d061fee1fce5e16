//! Describes the decisions of Raft nodes as sentences.

use super::fill_text;
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::consensus::raft::{
    AppendRule, FollowReason, ReadRule, TransferStep, VoteRule, Why,
};
use switchyard_api::consensus::{Membership, Refusal, ReplicaSet};
use switchyard_api::ids::ReplicaId;

/// Describes the `decision` of the control node `node` and its reason, without a full stop.
/// `frame`, a snapshot of the run, supplies the nodes' names.
pub fn describe_raft_decision(
    frame: &Frame,
    lang: Lang,
    node: ReplicaId,
    decision: &Why,
) -> String {
    let name = |id: ReplicaId| frame.replica_name(id);
    let fill = |text, values: &[&dyn ToString]| {
        fill_text(lang, text, &[&[&name(node) as &dyn ToString], values].concat())
    };

    match *decision {
        Why::BecameFollower { term, leader, reason } => {
            let leader = leader.map_or_else(String::new, name);
            fill(follow_text(reason, leader.is_empty()), &[&term, &leader])
        }
        Why::BecamePreCandidate { term } => fill(Text::WhyPreCandidate, &[&term]),
        Why::BecameCandidate { term, .. } => fill(Text::WhyCandidate, &[&term]),
        Why::BecameLeader { term, granted, voters } => {
            fill(Text::WhyLeader, &[&term, &granted, &voters])
        }
        Why::CannotCampaign { .. } => fill(Text::WhyCannotCampaign, &[]),
        Why::Voted { candidate, term, granted, .. } => {
            let text = if granted { Text::WhyVoteGranted } else { Text::WhyVoteRefused };
            fill(text, &[&name(candidate), &term, &vote_reason(frame, lang, decision)])
        }
        Why::VoteCounted { from, votes, needed, .. } => {
            fill(Text::WhyVoteCounted, &[&votes, &needed, &name(from)])
        }
        Why::AppendAccepted { leader, match_index, cut_after: None, .. } => {
            fill(Text::WhyAppended, &[&match_index, &name(leader)])
        }
        Why::AppendAccepted { match_index, cut_after: Some(cut), .. } => {
            fill(Text::WhyLogTruncated, &[&match_index, &cut])
        }
        Why::AppendRejected {
            leader, rule, term, prev_log_index, prev_log_term, own_term, ..
        } => match rule {
            AppendRule::StaleTerm => fill(Text::WhyAppendStale, &[&name(leader), &term]),
            AppendRule::LogTooShort => {
                fill(Text::WhyAppendShort, &[&name(leader), &prev_log_index])
            }
            AppendRule::TermDiffers => {
                let local_term = own_term.map_or_else(String::new, |term| term.to_string());
                fill(
                    Text::WhyAppendDiffers,
                    &[&name(leader), &prev_log_index, &local_term, &prev_log_term],
                )
            }
        },
        Why::SteppedBack { peer, from, to } => {
            fill(Text::WhyBacktracked, &[&name(peer), &to, &from])
        }
        Why::CommitAdvanced { to, .. } => fill(Text::WhyCommit, &[&to]),
        Why::CommitHeldBack { quorum_index, entry_term, term } => {
            fill(Text::WhyCommitDeferred, &[&quorum_index, &entry_term, &term])
        }
        Why::CommitLearned { to, .. } => fill(Text::WhyLearned, &[&to]),
        ref other => secondary_sentence(frame, lang, node, other),
    }
}

/// Returns the reason for a vote as a clause, or an empty string for any other `decision`.
pub(super) fn vote_reason(frame: &Frame, lang: Lang, decision: &Why) -> String {
    let Why::Voted { rule, own_term, voted_for, candidate_last, own_last, .. } = *decision else {
        return String::new();
    };
    match rule {
        VoteRule::FirstCome => lang.translate(Text::VoteFirstCome).to_owned(),
        VoteRule::SameCandidate => lang.translate(Text::VoteSame).to_owned(),
        VoteRule::CouldWin => lang.translate(Text::VoteCouldWin).to_owned(),
        VoteRule::LeaderAlive => lang.translate(Text::VoteLeaderAlive).to_owned(),
        VoteRule::StaleTerm => lang.translate_with(Text::VoteStale, &[&own_term.to_string()]),
        VoteRule::AlreadyVoted => lang.translate_with(
            Text::VoteAlreadyCast,
            &[&voted_for.map_or_else(String::new, |id| frame.replica_name(id))],
        ),
        VoteRule::LogBehind => {
            let last_entries =
                [candidate_last.term.0, candidate_last.index.0, own_last.term.0, own_last.index.0];
            lang.translate_with(
                Text::VoteLogBehind,
                &last_entries.map(|end| end.to_string()).each_ref().map(String::as_str),
            )
        }
    }
}

/// Describes the less common decisions: snapshots, reads, leadership transfers, membership changes,
/// refused requests, quorum checks and ignored messages.
fn secondary_sentence(frame: &Frame, lang: Lang, node: ReplicaId, decision: &Why) -> String {
    let name = |id: ReplicaId| frame.replica_name(id);
    let fill = |text, values: &[&dyn ToString]| {
        fill_text(lang, text, &[&[&name(node) as &dyn ToString], values].concat())
    };

    match *decision {
        Why::LogCompacted { base, .. } => fill(Text::WhyCompacted, &[&base]),
        Why::SnapshotSent { peer, last_included_index, .. } => {
            fill(Text::WhySnapshotSent, &[&name(peer), &last_included_index])
        }
        Why::SnapshotInstalled { last_included_index, .. } => {
            fill(Text::WhySnapshotInstalled, &[&last_included_index])
        }
        Why::SnapshotIgnored { last_included_index, .. } => {
            fill(Text::WhySnapshotIgnored, &[&last_included_index])
        }
        Why::ReadConfirmed { index, rule, .. } => {
            let rule = match rule {
                ReadRule::QuorumAnswered => Text::ReadQuorum,
                ReadRule::Lease => Text::ReadLease,
                ReadRule::Local => Text::ReadLocal,
            };
            fill(Text::WhyRead, &[&index, &lang.translate(rule)])
        }
        Why::ReadWaits { term, .. } => fill(Text::WhyReadWaits, &[&term]),
        Why::Transfer { to, step } => {
            let step = match step {
                TransferStep::CatchingUp => Text::TransferCatching,
                TransferStep::TimeoutNowSent => Text::TransferSent,
                TransferStep::TimeoutNowTaken => Text::TransferAccepted,
                TransferStep::TimedOut => Text::TransferTimedOut,
                TransferStep::Refused => Text::TransferRefused,
            };
            fill(Text::WhyTransfer, &[&name(to), &lang.translate(step)])
        }
        Why::MembershipTaken { index, membership } => {
            fill(Text::WhyMembers, &[&index, &format_voters(frame, &membership)])
        }
        Why::MembershipReverted { index, membership } => {
            fill(Text::WhyMembersReverted, &[&index, &format_voters(frame, &membership)])
        }
        Why::MembershipCommitted { index, membership } => {
            fill(Text::WhyMembersSettled, &[&index, &format_voters(frame, &membership)])
        }
        Why::RequestRefused { reason } => {
            fill(Text::WhyRequestRefused, &[&lang.translate(refusal_text(reason))])
        }
        Why::QuorumChecked { heard, voters, .. } => {
            fill(Text::WhyQuorumChecked, &[&heard, &voters])
        }
        Why::LeaseEnded { .. } => fill(Text::WhyLeaseEnded, &[]),
        _ => fill(Text::WhyIgnored, &[]),
    }
}

fn refusal_text(reason: Refusal) -> Text {
    match reason {
        Refusal::Transferring => Text::RefusalTransferring,
        Refusal::ChangeInProgress => Text::RefusalChange,
        Refusal::NothingCommittedInTerm => Text::RefusalNothingCommittedInTerm,
        Refusal::NoVoters => Text::RefusalVoters,
        Refusal::NoChange => Text::RefusalNoChange,
        Refusal::NotCaughtUp => Text::RefusalBehind,
        Refusal::NotAVoter => Text::RefusalNoVoter,
        Refusal::Busy => Text::RefusalBusy,
        Refusal::LeadershipLost => Text::RefusalLeadershipLost,
        Refusal::Unsupported => Text::RefusalUnsupported,
    }
}

fn follow_text(reason: FollowReason, no_leader: bool) -> Text {
    match reason {
        FollowReason::Started => Text::WhyFollowStarted,
        FollowReason::LeaderFound if !no_leader => Text::WhyFollowLeader,
        FollowReason::HigherTerm | FollowReason::LeaderFound => Text::WhyFollowTerm,
        FollowReason::PreVoteLost => Text::WhyFollowPreVote,
        FollowReason::QuorumSilent => Text::WhyFollowNoQuorum,
        FollowReason::Removed => Text::WhyFollowRemoved,
    }
}

/// Formats the voters' names. A joint configuration is shown as `old → new`.
pub(super) fn format_voters(frame: &Frame, membership: &Membership) -> String {
    let names =
        |set: ReplicaSet| set.iter().map(|id| frame.replica_name(id)).collect::<Vec<_>>().join(" ");
    match membership.outgoing {
        outgoing if outgoing.is_empty() => names(membership.voters),
        outgoing => format!("{} → {}", names(outgoing), names(membership.voters)),
    }
}

/// Returns the literature reference for the rule behind `decision`, or an empty string if there is
/// none.
pub fn citation(decision: &Why) -> &'static str {
    match decision {
        Why::BecameFollower { reason: FollowReason::QuorumSilent, .. }
        | Why::QuorumChecked { .. } => "Ongaro, dissertation, section 6.2",
        Why::BecameFollower { reason: FollowReason::PreVoteLost, .. }
        | Why::BecamePreCandidate { .. } => "Ongaro, dissertation, section 9.6",
        Why::Voted { rule: VoteRule::LeaderAlive, .. } => "Raft, section 6",
        Why::Voted { rule: VoteRule::CouldWin, .. } => "Ongaro, dissertation, section 9.6",
        Why::Voted { rule: VoteRule::LogBehind, .. } => "Raft, section 5.4.1",
        Why::BecameFollower { .. }
        | Why::BecameCandidate { .. }
        | Why::BecameLeader { .. }
        | Why::CannotCampaign { .. }
        | Why::Voted { .. }
        | Why::VoteCounted { .. } => "Raft, section 5.2",
        Why::AppendAccepted { .. } | Why::AppendRejected { .. } | Why::SteppedBack { .. } => {
            "Raft, section 5.3"
        }
        Why::CommitAdvanced { .. } | Why::CommitHeldBack { .. } => "Raft, section 5.4.2",
        Why::CommitLearned { .. } => "Raft, section 5.3",
        Why::LogCompacted { .. }
        | Why::SnapshotSent { .. }
        | Why::SnapshotInstalled { .. }
        | Why::SnapshotIgnored { .. } => "Raft, section 7",
        Why::ReadConfirmed { .. } | Why::ReadWaits { .. } | Why::LeaseEnded { .. } => {
            "Raft, section 8; dissertation, section 6.4"
        }
        Why::Transfer { .. } => "Ongaro, dissertation, section 3.10",
        Why::MembershipTaken { .. }
        | Why::MembershipReverted { .. }
        | Why::MembershipCommitted { .. } => "Raft, section 6",
        Why::RequestRefused { reason: Refusal::NothingCommittedInTerm } => {
            "Ongaro, raft-dev, July 2015"
        }
        Why::RequestRefused { reason: Refusal::ChangeInProgress } => {
            "Ongaro, dissertation, section 4.1"
        }
        Why::RequestRefused { reason: Refusal::NotCaughtUp } => {
            "Ongaro, dissertation, section 4.2.1"
        }
        Why::RequestRefused { .. } | Why::Ignored { .. } => "",
    }
}
