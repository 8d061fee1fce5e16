//! The membership that a run's requests ask for, and the order of the changes that lead to it.

use switchyard_consensus::{Change, Membership, REPLICAS_MAX, ReplicaSet};
use switchyard_scenario::MembershipMethod;

/// The roles that control nodes are to have. A node in none of the sets keeps its role.
#[derive(Clone, Copy, Default)]
pub(super) struct Goal {
    /// The nodes that join as learners. They stay learners unless they are also in `voters`.
    joining: ReplicaSet,
    pub voters: ReplicaSet,
    /// The nodes that leave. Invariant: they are in neither of the other sets.
    removed: ReplicaSet,
    /// The method of `set_replicas`, or `None` if the goal consists of manual steps.
    pub method: Option<MembershipMethod>,
}

/// The control nodes that cannot acknowledge a leader's entry within an election timeout.
#[derive(Clone, Copy, Default)]
pub(super) struct PeerFaults {
    /// The nodes that are down, paused, cut off from the leader or out of disk space.
    pub unreachable: ReplicaSet,
    /// The nodes whose messages or disk writes take an election timeout or longer.
    pub slow: ReplicaSet,
}

impl PeerFaults {
    pub fn unresponsive(self) -> ReplicaSet {
        self.unreachable.union(self.slow)
    }
}

impl Goal {
    /// Returns the goal of a cluster that consists of `voters` alone.
    pub fn from_voters(voters: ReplicaSet, method: MembershipMethod) -> Self {
        let removed = ReplicaSet::first_n(REPLICAS_MAX).difference(voters);
        Self { joining: voters, voters, removed, method: Some(method) }
    }

    /// Returns the goal after a manual `step`. The step overrides earlier steps for its node, and
    /// cancels a `set_replicas`, which would undo it.
    pub fn with_step(self, step: Change) -> Self {
        let mut goal = if self.method.is_some() { Self::default() } else { self };
        match step {
            Change::AddLearner(id) => {
                goal.joining = goal.joining.with(id);
                goal.voters = goal.voters.without(id);
                goal.removed = goal.removed.without(id);
            }
            Change::AddVoter(id) => {
                goal.voters = goal.voters.with(id);
                goal.removed = goal.removed.without(id);
            }
            Change::Remove(id) => {
                goal.joining = goal.joining.without(id);
                goal.voters = goal.voters.without(id);
                goal.removed = goal.removed.with(id);
            }
            Change::Joint { .. } => {}
        }
        goal
    }

    /// Returns whether `step` is valid for the role that this goal gives to its node.
    pub fn is_revised_by(self, step: Change) -> bool {
        match step {
            Change::AddLearner(id) => self.removed.contains(id),
            Change::AddVoter(id) => self.non_voters().contains(id),
            Change::Remove(id) => self.joining.union(self.voters).contains(id),
            Change::Joint { .. } => false,
        }
    }

    /// Returns the voters that a cluster of `members` has once it has reached the goal.
    pub fn final_voters(self, members: &Membership) -> ReplicaSet {
        members.voters.union(self.voters).difference(self.non_voters())
    }

    /// Returns the nodes that have yet to be added to `members` as learners.
    pub fn missing_learners(self, members: &Membership) -> ReplicaSet {
        self.joining.difference(members.all_members())
    }

    /// Returns the next change of `members`, or `None` if none is left to request. New voters join
    /// as learners first and are then promoted, all at once or one at a time. The other members
    /// are removed last.
    pub fn next_change(self, members: &Membership, faults: PeerFaults) -> Option<Change> {
        if let Some(new) = self.missing_learners(members).iter().next() {
            return Some(Change::AddLearner(new));
        }
        if self.method == Some(MembershipMethod::Joint) {
            let change = Change::Joint { voters: self.voters, learners: ReplicaSet::EMPTY };
            return (*members != Membership::from_voters(self.voters)).then_some(change);
        }
        let new_voters = self.voters.difference(members.voters);
        // Manual promotions are independent, so a dead learner must not hold up a live one.
        let live = new_voters.difference(faults.unresponsive()).iter().next();
        let preferred = if self.method.is_none() { live } else { None };
        if let Some(new) = preferred.or(new_voters.iter().next()) {
            return Some(Change::AddVoter(new));
        }

        // A voter that is to become a learner leaves, and then joins again.
        let mut surplus = members.learners.intersection(self.removed);
        if members.voters.len() > 1 {
            surplus = surplus.union(members.voters.intersection(self.non_voters()));
        }
        // Removing a live voter before a dead one could leave the live ones without a majority.
        // A slow voter still counts towards one.
        let voters = surplus.intersection(members.voters);
        [voters.intersection(faults.unreachable), voters.intersection(faults.slow), surplus]
            .iter()
            .find_map(|candidates| candidates.iter().next())
            .map(Change::Remove)
    }

    fn non_voters(self) -> ReplicaSet {
        self.removed.union(self.joining.difference(self.voters))
    }
}
