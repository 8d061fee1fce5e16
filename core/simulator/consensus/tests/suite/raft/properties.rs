//! Randomized tests: safety holds after every step, liveness holds once faults stop, and disabling
//! a rule of Raft violates safety.
//!
//! A failure names its seed: `SWITCHYARD_SEED=n cargo test -p switchyard-consensus --test suite
//! one_seed -- --nocapture` runs it.

use crate::raft::chaos::Chaos;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::Term;
use switchyard_consensus::raft::{FollowReason, ReadRule, Rules, TransferStep, VoteRule, Why};

/// Counts of the notable events that occurred in one or more runs.
#[derive(Default, Debug)]
pub struct Coverage {
    pub unsynced_writes_lost: usize,
    pub restarts_from_snapshot: usize,
    counts: BTreeMap<&'static str, usize>,
    candidates: BTreeMap<Term, BTreeSet<ReplicaId>>,
    elected: BTreeSet<Term>,
    /// Whether the most recently adopted membership is a joint configuration.
    joint: bool,
}

/// The events that must each occur across many seeds, or the runs were too easy.
const REQUIRED_EVENTS: [&str; 26] = [
    "election",
    "split vote",
    "vote refused: already voted",
    "vote refused: log behind",
    "vote refused: leader alive",
    "pre-vote lost",
    "leader deposed by a higher term",
    "leader without a quorum",
    "leader removed",
    "log truncated",
    "leader stepped back",
    "commit held back",
    "snapshot sent",
    "snapshot installed",
    "snapshot ignored",
    "snapshot restored at a restart",
    "joint configuration",
    "joint configuration interrupted",
    "membership reverted",
    "transfer completed",
    "transfer timed out",
    "read by quorum",
    "read by lease",
    "read waited",
    "lease ended",
    "unsynced write lost",
];

impl Coverage {
    fn count(&mut self, event: &'static str) {
        *self.counts.entry(event).or_default() += 1;
    }

    pub fn record_decision(&mut self, replica: ReplicaId, reason: &Why) {
        let event = match *reason {
            Why::BecameCandidate { term, .. } => {
                self.candidates.entry(term).or_default().insert(replica);
                return;
            }
            Why::BecameLeader { term, .. } => {
                self.elected.insert(term);
                if self.joint {
                    self.count("joint configuration interrupted");
                }
                "election"
            }
            Why::Voted { rule: VoteRule::AlreadyVoted, .. } => "vote refused: already voted",
            Why::Voted { rule: VoteRule::LogBehind, .. } => "vote refused: log behind",
            Why::Voted { rule: VoteRule::LeaderAlive, .. } => "vote refused: leader alive",
            Why::BecameFollower { reason: FollowReason::PreVoteLost, .. } => "pre-vote lost",
            Why::BecameFollower { reason: FollowReason::HigherTerm, .. } => {
                "leader deposed by a higher term"
            }
            Why::BecameFollower { reason: FollowReason::QuorumSilent, .. } => {
                "leader without a quorum"
            }
            Why::BecameFollower { reason: FollowReason::Removed, .. } => "leader removed",
            Why::AppendAccepted { cut_after: Some(_), .. } => "log truncated",
            Why::SteppedBack { .. } => "leader stepped back",
            Why::CommitHeldBack { .. } => "commit held back",
            Why::SnapshotSent { .. } => "snapshot sent",
            Why::SnapshotInstalled { .. } => "snapshot installed",
            Why::SnapshotIgnored { .. } => "snapshot ignored",
            Why::MembershipTaken { membership, .. } => {
                self.joint = membership.is_joint();
                if self.joint {
                    "joint configuration"
                } else {
                    return;
                }
            }
            Why::MembershipReverted { .. } => "membership reverted",
            Why::Transfer { step: TransferStep::TimeoutNowTaken, .. } => "transfer completed",
            Why::Transfer { step: TransferStep::TimedOut, .. } => "transfer timed out",
            Why::ReadConfirmed { rule: ReadRule::QuorumAnswered, .. } => "read by quorum",
            Why::ReadConfirmed { rule: ReadRule::Lease, .. } => "read by lease",
            Why::ReadWaits { .. } => "read waited",
            Why::LeaseEnded { .. } => "lease ended",
            _ => return,
        };
        self.count(event);
    }

    /// Adds the counts of another run.
    fn merge(&mut self, other: Self) {
        let split = other
            .candidates
            .iter()
            .filter(|(term, candidates)| candidates.len() > 1 && !other.elected.contains(term));
        let counted = [
            ("split vote", split.count()),
            ("unsynced write lost", other.unsynced_writes_lost),
            ("snapshot restored at a restart", other.restarts_from_snapshot),
        ];
        for (event, times) in other.counts.into_iter().chain(counted) {
            *self.counts.entry(event).or_default() += times;
        }
    }
}

/// Runs a cluster under random faults for each of `seeds`, with the safety `rules` of Raft that are
/// enabled. Returns the combined coverage, or the first failing seed with its violation.
fn run(seeds: impl Iterator<Item = u64>, rules: Rules) -> Result<Coverage, (u64, String)> {
    let mut coverage = Coverage::default();
    for seed in seeds {
        let mut chaos = Chaos::new(seed, rules);
        chaos.run().map_err(|violation| (seed, violation))?;
        coverage.merge(chaos.coverage);
    }
    Ok(coverage)
}

/// The default number of seeds, limited by the time budget of the test suite and lower in the
/// browser.
const SEEDS: u64 = if cfg!(target_arch = "wasm32") { 100 } else { 2_000 };

fn seeds() -> u64 {
    std::env::var("SWITCHYARD_SEEDS").ok().and_then(|seeds| seeds.parse().ok()).unwrap_or(SEEDS)
}

#[test]
fn all_properties_hold_and_every_required_event_occurs() {
    let result = run(0..seeds(), Rules::ALL);
    let coverage = result.unwrap_or_else(|(seed, violation)| panic!("seed {seed}, {violation}"));
    if seeds() >= 2_000 {
        let missing: Vec<_> =
            REQUIRED_EVENTS.iter().filter(|event| !coverage.counts.contains_key(*event)).collect();
        assert!(missing.is_empty(), "{missing:?} never happened: {:?}", coverage.counts);
        assert!(coverage.counts.values().all(|times| *times > 0), "{:?}", coverage.counts);
    }
}

/// Reruns the seed in `SWITCHYARD_SEED`, to debug a failure.
#[cfg(not(target_arch = "wasm32"))]
#[test]
fn one_seed() {
    if let Some(seed) = std::env::var("SWITCHYARD_SEED").ok().and_then(|seed| seed.parse().ok()) {
        run(seed..seed + 1, Rules::ALL)
            .unwrap_or_else(|(seed, violation)| panic!("seed {seed}, {violation}"));
    }
}

/// Asserts that one of `seeds` violates safety under `rules`, in which a rule is disabled.
fn assert_safety_violated(rules: Rules, seeds: std::ops::Range<u64>) {
    let first = seeds.start;
    let end = seeds.end;
    match run(seeds, rules) {
        Err((seed, violation)) => {
            assert!(!violation.starts_with("liveness"), "seed {seed}: {violation}");
            println!("seed {seed} of {first}..{end}: {violation}");
        }
        Ok(_) => panic!("{rules:?} violates nothing in the seeds {first}..{end}"),
    }
}

#[test]
fn without_persisted_votes_something_breaks() {
    assert_safety_violated(Rules { vote_persisted: false, ..Rules::ALL }, 0..2_000);
}

#[test]
fn without_comparing_logs_something_breaks() {
    assert_safety_violated(Rules { log_up_to_date: false, ..Rules::ALL }, 0..2_000);
}

#[test]
fn without_the_own_term_rule_something_breaks() {
    assert_safety_violated(Rules { own_term_commit: false, ..Rules::ALL }, 0..2_000);
}

#[test]
fn with_two_votes_a_term_something_breaks() {
    assert_safety_violated(Rules { one_vote_per_term: false, ..Rules::ALL }, 0..2_000);
}

#[test]
fn with_one_majority_in_a_joint_configuration_something_breaks() {
    assert_safety_violated(Rules { joint_majorities: false, ..Rules::ALL }, 0..2_000);
}
