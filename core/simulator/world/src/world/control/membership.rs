//! Membership changes of a replicated control plane.
//!
//! An input asks for a whole set of voters, or for one manual step such as a promotion. Either way
//! it sets a [`Goal`], in which the later of two requests wins. A simulated operator compares the
//! goal with the leader's membership and requests what is missing, until the goal is committed. A
//! change therefore survives a refusal and the loss of a leader.

mod goal;

use crate::world::control::plane::ControlPlane;
use crate::world::network::site::Sites;
use crate::world::{Timer, World};
use goal::{Goal, PeerFaults};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    CONTROL_NODES_MAX, Change, Membership, Protocol as _, ProtocolParams as _, ReplicaSet,
    ReplicaView, Request, RequestId, quorum,
};
use switchyard_scenario::Input;
use switchyard_text::{Message, message, phrase};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The interval at which the operator checks the progress of a membership change and requests the
/// next step.
const OPERATOR_INTERVAL: Duration = Duration::from_millis(100);

/// The time after which the operator checks that a manual step, which a leader has accepted, was
/// not lost with that leader.
const ACCEPTED_STEP_TIMEOUT: Duration = Duration::from_millis(500);

/// The state of the operator while a requested membership is not known to be committed.
#[derive(Clone, Copy)]
pub(in crate::world) struct MembershipOperator {
    goal: Goal,
    /// The time of the latest request.
    since: Time,
    /// The time of the next check. A timer for any other time is obsolete.
    check_at: Time,
    /// Whether the last check found the goal in the leader's log.
    awaits_commit: bool,
}

/// A requested membership that is not committed yet.
#[derive(Clone, Copy)]
pub(in crate::world) struct UnfinishedMembershipChange {
    /// The time of the latest request.
    pub since: Time,
    /// The state of the members that explains the wait, if any. A faulty network or disk may also
    /// explain it.
    pub obstacle: Option<MembershipObstacle>,
}

/// A legitimate reason why a membership change waits.
#[derive(Clone, Copy)]
pub(in crate::world) enum MembershipObstacle {
    /// No majority of the old or of the new voters is up.
    NoQuorum,
    /// This future voter has not caught up, because it is down, cut off or too slow for the load.
    LearnerBehind(ReplicaId),
}

impl World {
    /// Handles a membership `input`. Returns `false` for any other input.
    pub(in crate::world) fn on_membership_input(
        &mut self,
        input: &Input,
        sink: &mut AnySink<'_>,
    ) -> bool {
        if let Input::SetReplicas { voters, mode: method } = input {
            let voters: ReplicaSet =
                voters.iter().filter_map(|name| control_index(name).ok()).map(ReplicaId).collect();
            self.ensure_control_nodes(
                voters.iter().last().map_or(0, |last| last.index() + 1),
                sink,
            );

            // An operator that is busy with another set of voters keeps its pace.
            let check_at = match self.control_plane.membership_operator() {
                Some(busy) if busy.goal.method.is_some() && !busy.awaits_commit => busy.check_at,
                _ => self.timeline.now,
            };
            self.set_membership_goal(Goal::from_voters(voters, *method), check_at);
            return true;
        }

        let Some((_, step)) = self.sites().manual_step(input) else { return false };
        if let Ok(step) = step {
            self.take_manual_step(step, sink);
        }
        true
    }

    /// Returns the requested membership change that is not committed yet, if there is one.
    pub(in crate::world) fn unfinished_membership_change(
        &self,
    ) -> Option<UnfinishedMembershipChange> {
        let MembershipOperator { goal, since, .. } = self.control_plane.membership_operator()?;
        let mut up = ReplicaSet::EMPTY;
        for (node, id) in self.control_plane.nodes.iter().zip(0..) {
            if node.replica.as_ref()?.is_healthy() {
                up = up.with(ReplicaId(id));
            }
        }

        // Without a leader, the node with the most recent log has the membership that counts.
        let views = up.iter().filter_map(|id| self.control_plane.protocol_view(id));
        let leader = self.control_plane.serving_control();
        let latest = views.max_by_key(|view| {
            let last_term = view.log_terms.last().copied().or(view.snapshot.map(|(_, term)| term));
            (Some(view.id) == leader, last_term, view.last_index)
        });

        let obstacle = match latest {
            Some(view) if self.control_plane.has_committed(goal, &view) => return None,
            Some(view)
                if !view.membership.voters.is_empty()
                    && quorum::is_quorum(&view.membership, up) =>
            {
                let learners = goal.voters.intersection(view.membership.learners);
                let unresponsive = self.peer_faults(view.id).unresponsive();
                let behind = view.peers.iter().find(|peer| {
                    learners.contains(peer.id)
                        && (unresponsive.contains(peer.id) || peer.match_index < view.last_index)
                });
                behind.map(|peer| MembershipObstacle::LearnerBehind(peer.id))
            }
            _ => Some(MembershipObstacle::NoQuorum),
        };
        Some(UnfinishedMembershipChange { since, obstacle })
    }

    /// Asks the leader for `step` at once, and lets the operator repeat it if necessary.
    fn take_manual_step(&mut self, step: Change, sink: &mut AnySink<'_>) {
        if let Change::AddLearner(new) = step {
            self.ensure_control_nodes(new.index() + 1, sink);
        }
        let goal = self.control_plane.membership_goal().with_step(step);

        let before = self.control_plane.leader_membership();
        if let Some((leader, members)) = self.control_plane.leader().zip(before) {
            // A promotion that overtook its `add_learner` would add a voter with an empty log.
            let missing = goal.missing_learners(&members);
            if !matches!(step, Change::AddVoter(id) if missing.contains(id)) {
                self.step_on_request(leader, Request::Change(RequestId(0), step), None, sink);
            }
        }

        let is_accepted = self.control_plane.leader_membership() != before;
        let delay = if is_accepted { ACCEPTED_STEP_TIMEOUT } else { OPERATOR_INTERVAL };
        self.set_membership_goal(goal, self.timeline.now + delay);
    }

    fn set_membership_goal(&mut self, goal: Goal, check_at: Time) {
        let since = self.timeline.now;
        self.schedule_operator(MembershipOperator { goal, since, check_at, awaits_commit: false });
    }

    fn schedule_operator(&mut self, operator: MembershipOperator) {
        let Some(plane) = &mut self.control_plane.replicated else { return };
        plane.membership_operator = Some(operator);
        self.timeline.event_queue.push(
            operator.check_at,
            EventRank::Timer,
            Timer::MembershipOperator,
        );
    }

    /// Creates and starts control nodes until there are `count` of them.
    fn ensure_control_nodes(&mut self, count: usize, sink: &mut AnySink<'_>) {
        for index in self.control_plane.nodes.len()..count {
            let control = ReplicaId(index as u8);
            self.control_plane.add_node(self.setup.control_region, &self.setup);
            self.spread_site_faults();
            let cause =
                self.timeline.emit(sink, Site::Control(control), None, EventKind::ReplicaAdded);
            self.boot_replica(control, cause, sink);
        }
    }

    /// Runs the operator, which asks the leader for the next step towards the target membership.
    #[inline(never)]
    pub(in crate::world) fn run_membership_operator(&mut self, sink: &mut AnySink<'_>) {
        let Some(mut operator) = self.control_plane.membership_operator() else { return };
        if operator.check_at != self.timeline.now {
            return;
        }

        if let Some(leader) = self.control_plane.serving_control()
            && let Some(view) = self.control_plane.protocol_view(leader)
            // The leader leaves a joint configuration by itself.
            && !view.membership.is_joint()
        {
            if self.control_plane.has_committed(operator.goal, &view) {
                if let Some(plane) = &mut self.control_plane.replicated {
                    plane.membership_operator = None;
                }
                return;
            }
            let change = operator.goal.next_change(&view.membership, self.peer_faults(leader));
            operator.awaits_commit = change.is_none();
            if let Some(change) = change
                && !self.must_postpone(change, operator.goal, &view)
            {
                self.step_on_request(leader, Request::Change(RequestId(0), change), None, sink);
            }
        }

        operator.check_at = self.timeline.now + OPERATOR_INTERVAL;
        self.schedule_operator(operator);
    }

    /// Returns whether `change` is a removal that must wait until a leader reaches a majority.
    ///
    /// Until then, nothing shows which of the silent voters will come back. If the leader
    /// removed one that does, it might never get a majority of the rest. Nor could the others elect
    /// a leader, because they need its vote and lack its last entry.
    fn must_postpone(&self, change: Change, goal: Goal, leader: &ReplicaView) -> bool {
        let Change::Remove(member) = change else { return false };
        let members = &leader.membership;
        let remaining = members.voters.without(member);
        // The order matters neither for a learner nor for the last voter that has to leave.
        if remaining == members.voters || remaining == goal.final_voters(members) {
            return false;
        }
        if quorum::is_quorum(members, self.reachable_nodes(leader.id)) {
            return false;
        }

        // The removal is harmless if some working node has a majority of the rest on its side.
        let remaining = Membership::from_voters(remaining);
        !members.voters.iter().any(|voter| {
            let side = self.reachable_nodes(voter);
            side.contains(voter) && quorum::is_quorum(&remaining, side.with(leader.id))
        })
    }

    /// Returns the control nodes that can write entries, and exchange messages with `from`.
    fn reachable_nodes(&self, from: ReplicaId) -> ReplicaSet {
        let is_cut = |from, to| self.network.is_dead(Site::Control(from), Site::Control(to));
        self.control_plane.replicas_matching(&|id, replica| {
            let is_connected = id == from || !(is_cut(from, id) || is_cut(id, from));
            is_connected && replica.is_healthy() && !replica.disk.full
        })
    }

    /// Returns the control nodes that cannot acknowledge an entry of `leader` within an election
    /// timeout.
    fn peer_faults(&self, leader: ReplicaId) -> PeerFaults {
        let Some(plane) = &self.control_plane.replicated else { return PeerFaults::default() };
        let [min_election_timeout, _] = plane.params.patience();
        let peers = ReplicaSet::first_n(self.control_plane.nodes.len()).without(leader);
        let slow = self.control_plane.replicas_matching(&|_, replica| {
            replica.delay.max(replica.disk.sync_time) >= min_election_timeout
        });
        PeerFaults {
            unreachable: peers.difference(self.reachable_nodes(leader)),
            slow: peers.intersection(slow),
        }
    }
}

impl Sites<'_> {
    /// Checks whether a membership `input` would be accepted. Returns `None` for any other input.
    pub fn check_membership_input(&self, input: &Input) -> Option<Result<(), Message>> {
        let verdict = match input {
            Input::SetReplicas { voters, .. } if voters.is_empty() => Err(describe_no_voters()),
            Input::SetReplicas { voters, .. } => {
                voters.iter().try_for_each(|name| control_index(name).map(drop))
            }
            Input::Promote(name) | Input::RemoveMember(name)
                if self.control_by_name(name).is_none() =>
            {
                Err(message!("there is no control node {name:?}", "没有控制节点“{name}”"))
            }
            _ => {
                let (name, step) = self.manual_step(input)?;
                step.and_then(|step| self.check_manual_step(name, step))
            }
        };
        if !self.control_plane.is_replicated() {
            return Some(Err(message!("there are no control nodes", "没有控制节点")));
        }
        Some(verdict)
    }

    /// Returns the leader's reason if `input` is a transfer that it refuses. Such an input is still
    /// applied, so that the trace shows the refusal.
    pub fn check_transfer_target(&self, input: &Input) -> Result<(), Message> {
        if let Input::Transfer(name) = input
            && let Some(target) = self.control_by_name(name)
            && let Some(members) = self.control_plane.leader_membership()
            && !members.voters.contains(target)
        {
            return Err(message!("{name} is not a voter", "{name} 没有投票权"));
        }
        Ok(())
    }

    /// Checks a `step` for the node `name` against the leader's membership and against the requests
    /// that are on their way.
    fn check_manual_step(&self, name: &str, step: Change) -> Result<(), Message> {
        let goal = self.control_plane.membership_goal();
        let members = self.control_plane.leader_membership();
        if members.is_some_and(|members| goal.with_step(step).final_voters(&members).is_empty()) {
            return Err(describe_no_voters());
        }
        if goal.is_revised_by(step) {
            return Ok(());
        }

        let members = members.ok_or(phrase!("there is no leader", "没有领导者"))?;
        let error = match step {
            Change::AddLearner(id) if members.all_members().contains(id) => {
                phrase!("is a member already", "已经是成员")
            }
            Change::AddVoter(id) if members.voters.contains(id) => {
                phrase!("votes already", "已经有投票权")
            }
            Change::Remove(id) if !members.all_members().contains(id) => {
                phrase!("is no member", "不是成员")
            }
            _ => return Ok(()),
        };
        Err(message!("{name} {error}", "{name} {error}"))
    }

    /// Returns the name of the node and the requested change, if `input` is a manual step.
    fn manual_step<'a>(&self, input: &'a Input) -> Option<(&'a str, Result<Change, Message>)> {
        let (name, change): (_, fn(ReplicaId) -> Change) = match input {
            Input::AddLearner(name) => (name, Change::AddLearner),
            Input::Promote(name) => (name, Change::AddVoter),
            Input::RemoveMember(name) => (name, Change::Remove),
            _ => return None,
        };
        Some((name, self.member_id_by_name(name).map(change)))
    }

    /// Returns the ID of the control node called `name`, whether or not the node exists yet.
    fn member_id_by_name(&self, name: &str) -> Result<ReplicaId, Message> {
        self.control_by_name(name).map_or_else(|| control_index(name).map(ReplicaId), Ok)
    }
}

impl ControlPlane {
    /// Returns the membership according to the leader.
    pub fn leader_membership(&self) -> Option<Membership> {
        Some(self.protocol_view(self.leader()?)?.membership)
    }

    fn protocol_view(&self, control: ReplicaId) -> Option<ReplicaView> {
        Some(self.nodes[control.index()].replica.as_ref()?.process.as_ref()?.view())
    }

    fn membership_operator(&self) -> Option<MembershipOperator> {
        self.replicated.as_ref()?.membership_operator
    }

    fn membership_goal(&self) -> Goal {
        self.membership_operator().map(|operator| operator.goal).unwrap_or_default()
    }

    /// Returns whether the membership in `view` meets `goal`, and is the latest committed one.
    fn has_committed(&self, goal: Goal, view: &ReplicaView) -> bool {
        // An entry is applied only once it is durable. A deposed leader's commit index is behind.
        let is_current = self.replicated.as_ref().is_some_and(|plane| {
            (view.membership_index..=view.commit_index).contains(&plane.last_applied)
        });
        is_current
            && !view.membership.is_joint()
            && goal.next_change(&view.membership, PeerFaults::default()).is_none()
    }
}

fn describe_no_voters() -> Message {
    message!("no voting member would be left", "这样就没有投票成员了")
}

/// Parses a control node name such as `n1` into its index, whether or not the node exists.
fn control_index(name: &str) -> Result<u8, Message> {
    let number = name.strip_prefix('n').and_then(|number| number.parse::<u8>().ok());
    let number = number.filter(|number| (1..=CONTROL_NODES_MAX as u8).contains(number));
    number.map(|number| number - 1).ok_or_else(|| {
        message!(
            "{name:?} is not a control node: expected n1 to n{CONTROL_NODES_MAX}",
            "“{name}”不是控制节点：应为 n1 到 n{CONTROL_NODES_MAX}"
        )
    })
}
