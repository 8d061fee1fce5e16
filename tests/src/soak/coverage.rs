//! Coverage goals of the soak test: hard cases of the scheduler, and every reason that a consensus
//! protocol can record for a decision.

use switchyard::trace::{DecisionCandidate, Event, EventKind, Sink};
use switchyard_api::consensus::raft::{self, FollowReason, VoteRule, Why};
use switchyard_api::consensus::{Reason as _, profile};

const STALE_ORDER_REFUSED: &str = "an order of a deposed leader refused by a worker";
const STALE_REPORT_REFUSED: &str = "a report of an outdated attempt refused";
const OPEN_TASKS_TAKEN_OVER: &str = "a new leader taking over tasks that are not done";
const SCHEDULER_GOALS: [&str; 3] =
    [STALE_ORDER_REFUSED, STALE_REPORT_REFUSED, OPEN_TASKS_TAKEN_OVER];

const SPLIT_VOTE: &str = "a split vote";
const LOG_TRUNCATED: &str = "a log cut back";
const SNAPSHOT_INSTALLED: &str = "a snapshot installed";
const COMMIT_HELD_BACK: &str = "an entry of an earlier term not committed by counting";
const VOTE_REFUSED: &str = "a vote refused for a log that is behind";
const QUORUM_LOST: &str = "a leader without a quorum stepping down";
const HIGHER_TERM_SEEN: &str = "a leader overtaken by a higher term";
const JOINT_ELECTION: &str = "a leader elected in a joint configuration";
const MEMBERSHIP_REVERTED: &str = "a change of the members taken back";
const RAFT_GOALS: [&str; 9] = [
    SPLIT_VOTE,
    LOG_TRUNCATED,
    SNAPSHOT_INSTALLED,
    COMMIT_HELD_BACK,
    VOTE_REFUSED,
    QUORUM_LOST,
    HIGHER_TERM_SEEN,
    JOINT_ELECTION,
    MEMBERSHIP_REVERTED,
];

pub(super) fn coverage_goals(protocol: &str) -> impl Iterator<Item = &'static str> {
    let reasons =
        profile(protocol).into_iter().flat_map(|profile| profile.reasons).map(|(key, _)| *key);
    let raft_goals: &[&str] = if protocol == raft::ENTRY.key { &RAFT_GOALS } else { &[] };
    SCHEDULER_GOALS.into_iter().chain(reasons).chain(raft_goals.iter().copied())
}

#[derive(Default)]
pub(super) struct CoverageTracker {
    pub goals_reached: Vec<&'static str>,
    /// Whether the most recently adopted membership is a joint configuration.
    joint: bool,
    /// The latest election.
    campaign: Campaign,
}

/// The election of one term.
#[derive(Default)]
struct Campaign {
    term: u64,
    candidates: u32,
    won: bool,
}

impl Sink for CoverageTracker {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        let goal = match &event.kind {
            EventKind::OrderRefused { .. } => Some(STALE_ORDER_REFUSED),
            EventKind::Fenced { .. } => Some(STALE_REPORT_REFUSED),
            EventKind::TookOffice { open: 1.., .. } => Some(OPEN_TASKS_TAKEN_OVER),
            EventKind::Protocol { note: reason } => Some(reason.key()),
            EventKind::Consensus { note: raft_decision } => self.raft_goal(raft_decision),
            _ => None,
        };
        if let Some(goal) = goal.filter(|goal| !self.goals_reached.contains(goal)) {
            self.goals_reached.push(goal);
        }
    }
}

impl CoverageTracker {
    /// Updates the election state and returns the goal in [`RAFT_GOALS`] that `decision` reaches,
    /// if any.
    fn raft_goal(&mut self, decision: &Why) -> Option<&'static str> {
        match *decision {
            Why::BecameCandidate { term, .. } if term.0 > self.campaign.term => {
                let Campaign { candidates, won, .. } = std::mem::replace(
                    &mut self.campaign,
                    Campaign { term: term.0, candidates: 1, won: false },
                );
                (candidates > 1 && !won).then_some(SPLIT_VOTE)
            }
            Why::BecameCandidate { term, .. } => {
                self.campaign.candidates += u32::from(term.0 == self.campaign.term);
                None
            }
            Why::BecameLeader { term, .. } => {
                self.campaign.won |= self.campaign.term == term.0;
                self.joint.then_some(JOINT_ELECTION)
            }
            Why::MembershipTaken { membership, .. } => {
                self.joint = membership.is_joint();
                None
            }
            Why::AppendAccepted { cut_after: Some(_), .. } => Some(LOG_TRUNCATED),
            Why::SnapshotInstalled { .. } => Some(SNAPSHOT_INSTALLED),
            Why::CommitHeldBack { .. } => Some(COMMIT_HELD_BACK),
            Why::Voted { rule: VoteRule::LogBehind, .. } => Some(VOTE_REFUSED),
            Why::BecameFollower { reason: FollowReason::QuorumSilent, .. } => Some(QUORUM_LOST),
            Why::BecameFollower { reason: FollowReason::HigherTerm, .. } => Some(HIGHER_TERM_SEEN),
            Why::MembershipReverted { .. } => Some(MEMBERSHIP_REVERTED),
            _ => None,
        }
    }
}
