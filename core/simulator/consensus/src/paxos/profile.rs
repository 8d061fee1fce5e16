//! The profile of Paxos: its terminology, the reasons for its decisions, and the deliberate bugs
//! (mistakes) that can be enabled.

use crate::DecisionKind::{Became, Committed, Other, Voted};
use crate::profile::{mistakes, reasons};
use crate::{Ballot, Index, Invariant, Numbering, Profile, ReplicaSet, Role};
use switchyard_base::ids::ReplicaId;

/// The human-readable description of Paxos.
pub const PROFILE: Profile = Profile {
    numbering: Numbering::Ballots,
    // This protocol's column in the table that compares protocols.
    rosetta: [
        // Term or equivalent.
        "lock",
        // Leader role.
        "lock holder",
        // Other roles.
        "acceptor",
        // Log position.
        "decree",
        // Election message.
        "Prepare, to propose itself as leader",
        // Who may lead.
        "any node",
        // Uncommitted entries after failover.
        "adopted in a new ballot",
        // Replication message.
        "Prepare, Accept, Chosen",
        // Committed.
        "chosen up to",
        // Messages per command.
        "5 (n − 1)",
        // Round trips per command.
        "2, to a majority",
        // Disk writes per command per replica.
        "2",
        // Messages for a new leader.
        "5 (n − 1)",
        // Disk writes for a new leader.
        "2",
    ],
    // The labels of the three phases of a failover.
    failover: ["decree", "decree", "first write"],
    // The extra invariant to check: no replica holds data from a ballot above its promise.
    promises: &[Invariant::PeriodOrder],
    mistakes: MISTAKES,
    reasons: REASONS,
};

// Each row: variant, key, the invariants that the bug can violate, and its description.
mistakes! {
    PromiseForgotten "promise_forgotten" [StateMachineSafety, LeaderCompleteness] "What if the promise were not on disk?";
    OwnValue "own_value" [StateMachineSafety, LeaderCompleteness] "What if a proposer ignored accepted values and kept its own?";
    AcceptWithoutPromise "accept_without_promise" [StateMachineSafety, LeaderCompleteness] "What if accepting a ballot did not promise it too?";
    SameBallot "same_ballot" [StateMachineSafety, LeaderCompleteness] "What if two proposers could use the same ballot?";
    AnyValue "any_value" [StateMachineSafety, LeaderCompleteness] "What if a proposer adopted any accepted value, whatever its ballot?";
}

// Each row: a reason with its fields => its protocol-independent kind, and its sentence. `binds` is
// whether the answer binds the voter.
reasons! { "PaxosWhy":
    Started { lock: Ballot } => Became(Role::Follower, lock.0),
        "{node} starts as an acceptor; its disk says that the last leader held lock {lock}";
    WantsLock { lock: Ballot, decree: Index } => Became(Role::Candidate, lock.0),
        "{node} proposes itself as leader (lock holder) in instance {decree}";
    Prepared { ballot: Ballot } => Other,
        "{node} asks for promises in ballot {ballot}";
    Promised { ballot: Ballot } => Other,
        "{node} promises ballot {ballot}: it has promised no higher ballot in this instance";
    Refused { ballot: Ballot, promised: Ballot } => Voted { binds: false },
        "{node} refuses ballot {ballot}: it has promised {promised}";
    Adopted { ballot: Ballot } => Other,
        "{node} proposes the value of ballot {ballot}: it may have been chosen already";
    Chosen { ballot: Ballot, acceptors: ReplicaSet } => Committed,
        "{node} knows that the value of ballot {ballot} is chosen: {acceptors} accepted it";
    HoldsLock { lock: Ballot } => Became(Role::Leader, lock.0),
        "{node} becomes leader with lock {lock}: a majority chose it";
    Follows { lock: Ballot, holder: ReplicaId } => Became(Role::Follower, lock.0),
        "{node} learns that {holder} is the leader, with lock {lock}";
    Learned { index: Index, from: ReplicaId } => Other,
        "{node} learns the chosen values up to index {index} from {from}";
    Compacted { index: Index } => Other,
        "{node} replaces the values up to index {index} by a snapshot";
}
