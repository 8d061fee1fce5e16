//! Coverage goals of the soak: hard cases of the scheduler, and every reason that a protocol can give.

use switchyard::consensus::raft::{self, FollowReason, VoteRule, Why};
use switchyard::consensus::{Reason as _, profile};
use switchyard::trace::{Candidate, Event, EventKind, Sink};

const SCHEDULER: [&str; 3] = [
    "an order of a deposed leader refused by a worker",
    "a report of an outdated attempt refused",
    "a new leader taking over tasks that are not done",
];

const RAFT: [&str; 9] = [
    "a split vote",
    "a log cut back",
    "a snapshot installed",
    "an entry of an earlier term not committed by counting",
    "a vote refused for a log that is behind",
    "a leader without a quorum stepping down",
    "a leader overtaken by a higher term",
    "a leader elected in a joint configuration",
    "a change of the members taken back",
];

pub(super) fn sometimes(protocol: &str) -> impl Iterator<Item = &'static str> {
    let reasons = profile(protocol).into_iter().flat_map(|profile| profile.reasons).map(|(key, _)| *key);
    SCHEDULER.into_iter().chain(reasons).chain(RAFT.into_iter().filter(move |_| protocol == raft::ENTRY.key))
}

#[derive(Default)]
pub(super) struct Witness {
    pub happened: Vec<&'static str>,
    /// Whether the members that were taken last are joint.
    joint: bool,
    /// The last term with a campaign, how many candidates it had, and whether one of them won.
    campaign: (u64, u32, bool),
}

impl Sink for Witness {
    fn emit(&mut self, event: Event, _candidates: &[Candidate]) {
        let what = match &event.kind {
            EventKind::OrderRefused { .. } => Some(SCHEDULER[0]),
            EventKind::Fenced { .. } => Some(SCHEDULER[1]),
            EventKind::TookOffice { open: 1.., .. } => Some(SCHEDULER[2]),
            EventKind::Protocol { note } => Some(note.key()),
            EventKind::Consensus { note } => self.place_of(note).map(|place| RAFT[place]),
            _ => None,
        };
        if let Some(what) = what.filter(|what| !self.happened.contains(what)) {
            self.happened.push(what);
        }
    }
}

impl Witness {
    /// Which of [`RAFT`] a decision shows.
    fn place_of(&mut self, why: &Why) -> Option<usize> {
        match *why {
            Why::BecameCandidate { term, .. } if term.0 > self.campaign.0 => {
                let (_, candidates, won) = std::mem::replace(&mut self.campaign, (term.0, 1, false));
                (candidates > 1 && !won).then_some(0)
            }
            Why::BecameCandidate { term, .. } => {
                self.campaign.1 += u32::from(term.0 == self.campaign.0);
                None
            }
            Why::BecameLeader { term, .. } => {
                self.campaign.2 |= self.campaign.0 == term.0;
                self.joint.then_some(7)
            }
            Why::MembershipTaken { membership, .. } => {
                self.joint = membership.is_joint();
                None
            }
            Why::AppendAccepted { cut_after: Some(_), .. } => Some(1),
            Why::SnapshotInstalled { .. } => Some(2),
            Why::CommitHeldBack { .. } => Some(3),
            Why::Voted { rule: VoteRule::LogBehind, .. } => Some(4),
            Why::BecameFollower { reason: FollowReason::QuorumSilent, .. } => Some(5),
            Why::BecameFollower { reason: FollowReason::HigherTerm, .. } => Some(6),
            Why::MembershipReverted { .. } => Some(8),
            _ => None,
        }
    }
}
