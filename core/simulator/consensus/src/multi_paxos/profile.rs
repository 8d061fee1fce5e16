//! The profile of Multi-Paxos: its terminology, the reasons for its decisions, and the deliberate
//! bugs (mistakes) that can be enabled.

use crate::DecisionKind::{Became, Committed, Other, Voted};
use crate::profile::{mistakes, reasons};
use crate::{Ballot, Index, Invariant, Numbering, Profile, ReplicaSet, Role};
use switchyard_base::ids::ReplicaId;

/// The human-readable description of Multi-Paxos.
pub const PROFILE: Profile = Profile {
    numbering: Numbering::Ballots,
    // This protocol's column in the table that compares protocols.
    rosetta: [
        // Term or equivalent.
        "ballot",
        // Leader role.
        "proposer",
        // Other roles.
        "acceptor",
        // Log position.
        "instance",
        // Election message.
        "Prepare, once for all instances",
        // Who may lead.
        "any node",
        // Uncommitted entries after failover.
        "adopted one by one; holes become no-ops",
        // Replication message.
        "Accept",
        // Committed.
        "chosen up to",
        // Messages per command.
        "2 (n − 1)",
        // Round trips per command.
        "1, to a majority",
        // Disk writes per command per replica.
        "1",
        // Messages for a new leader.
        "2 (n − 1), and the open instances",
        // Disk writes for a new leader.
        "1",
    ],
    // The labels of the three phases of a failover.
    failover: ["promises", "promises", "open instances"],
    // The extra invariant to check: no replica holds data from a ballot above its promise.
    promises: &[Invariant::PeriodOrder],
    mistakes: MISTAKES,
    reasons: REASONS,
};

// Each row: variant, key, the invariants that the bug can violate, and its description.
mistakes! {
    NoAdoption "no_adoption" [LeaderCompleteness, StateMachineSafety] "What if a new leader preferred its own values to those of the highest ballot?";
    CommitAnyBallot "commit_any_ballot" [StateMachineSafety] "What if Commit also counted for values of older ballots?";
    PromisePerInstance "promise_per_instance" [StateMachineSafety, LeaderCompleteness] "What if a promise did not hold for new instances?";
    HolesIgnored "holes_ignored" [StateMachineSafety] "What if a replica skipped the holes in its log?";
}

// Each row: a reason with its fields => its protocol-independent kind, and its sentence. `binds` is
// whether the answer binds the voter.
reasons! { "MultiPaxosWhy":
    Started { ballot: Ballot } => Became(Role::Follower, ballot.0),
        "{node} starts as an acceptor; its disk has the promise of ballot {ballot}";
    Prepared { ballot: Ballot, first: Index } => Became(Role::Candidate, ballot.0),
        "{node} asks for promises in ballot {ballot}, for every instance from {first} on";
    Promised { ballot: Ballot, proposer: ReplicaId } => Became(Role::Follower, ballot.0),
        "{node} promises ballot {ballot} to {proposer}: it has promised no higher ballot";
    Refused { ballot: Ballot, promised: Ballot } => Voted { binds: false },
        "{node} refuses ballot {ballot}: it has promised {promised}";
    Outbid { ballot: Ballot, by: Ballot } => Became(Role::Follower, ballot.0),
        "{node} gives up ballot {ballot}: an acceptor has promised {by}";
    Leads { ballot: Ballot, promises: ReplicaSet } => Became(Role::Leader, ballot.0),
        "{node} leads in ballot {ballot}, with the promises of {promises}";
    Adopted { values: u64 } => Other,
        "{node} proposes again what may have been chosen before; open instances: {values}";
    FilledHoles { holes: u64 } => Other,
        "{node} proposes no-ops where no promise reported a value; holes: {holes}";
    Chosen { instance: Index } => Committed,
        "{node} applies up to instance {instance}: a majority has accepted each";
    ChosenAhead { instance: Index, open: Index } => Other,
        "{node} cannot apply instance {instance} although it is chosen: {open} is still open";
    Learned { instance: Index, from: ReplicaId } => Other,
        "{node} learns the chosen values up to instance {instance} from {from}";
    Restored { instance: Index } => Other,
        "{node} installs a snapshot up to instance {instance}";
    Compacted { instance: Index } => Other,
        "{node} replaces the instances up to {instance} by a snapshot";
}
