//! Membership changes of a replicated control plane. They are made step by step through inputs to
//! the leader, or by a simulated operator who drives a whole change to completion, across leader
//! changes.

use crate::world::control::node::Replica;
use crate::world::control::plane::ControlPlane;
use crate::world::network::site::Sites;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::event_queue::EventRank;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    CONTROL_NODES_MAX, Change, Membership, Protocol as _, ReplicaSet, Request, RequestId,
};
use switchyard_scenario::{Input, MembershipMethod};
use switchyard_text::{Phrase, localise, phrase};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// The interval at which the operator checks the progress of a membership change and requests the
/// next step.
const OPERATOR_INTERVAL: Duration = Duration::from_millis(100);

impl World {
    /// Handles a membership `input`. Returns `false` for any other input.
    pub(in crate::world) fn on_membership_input(
        &mut self,
        input: &Input,
        sink: &mut AnySink<'_>,
    ) -> bool {
        let change = |change: fn(ReplicaId) -> Change, name: &str| {
            self.sites().member_id_by_name(name).map(change)
        };
        let change = match input {
            Input::SetReplicas { voters, way: method } => {
                let goal: ReplicaSet = voters
                    .iter()
                    .filter_map(|name| control_index(name).ok())
                    .map(ReplicaId)
                    .collect();
                self.ensure_control_nodes(
                    goal.iter().last().map_or(0, |last| last.index() + 1),
                    sink,
                );
                self.control_plane.set_target_voters(goal, *method, &mut self.timeline);
                return true;
            }
            Input::AddLearner(name) => change(Change::AddLearner, name),
            Input::Promote(name) => change(Change::AddVoter, name),
            Input::RemoveMember(name) => change(Change::Remove, name),
            _ => return false,
        };
        let (Ok(change), Some(leader)) = (change, self.control_plane.leader()) else { return true };

        if let Change::AddLearner(new) = change {
            self.ensure_control_nodes(new.index() + 1, sink);
        }
        if let Some(plane) = &mut self.control_plane.replicated {
            // A manual step cancels the operator's change, which would undo it.
            plane.target_voters = None;
        }

        let request = Request::Change(RequestId(0), change);
        self.step_on_request(leader, request, None, sink);
        true
    }

    /// Creates and starts control nodes until there are `count` of them.
    fn ensure_control_nodes(&mut self, count: usize, sink: &mut AnySink<'_>) {
        for index in self.control_plane.nodes.len()..count {
            let control = ReplicaId(index as u8);
            self.control_plane.add_node(self.setup.control_region, &self.setup);
            let cause =
                self.timeline.emit(sink, Site::Control(control), None, EventKind::ReplicaAdded);
            self.boot_replica(control, cause, sink);
        }
    }

    /// Runs the operator, which asks the leader for the next step towards the target membership.
    #[inline(never)]
    pub(in crate::world) fn run_membership_operator(&mut self, sink: &mut AnySink<'_>) {
        let Some((goal, method)) =
            self.control_plane.replicated.as_ref().and_then(|plane| plane.target_voters)
        else {
            return;
        };

        let leader = self
            .control_plane
            .leader()
            .filter(|leader| self.control_plane.nodes[leader.index()].serving);
        let is_healthy = |replica: &&Replica| replica.is_healthy();
        let replica = leader
            .and_then(|leader| self.control_plane.nodes[leader.index()].replica.as_deref())
            .filter(is_healthy);
        let members = replica
            .and_then(|replica| replica.process.as_ref())
            .map(|process| process.view().membership);

        if let (Some(leader), Some(members)) = (leader, members) {
            if members.voters == goal && !members.is_joint() && members.learners.is_empty() {
                if let Some(plane) = &mut self.control_plane.replicated {
                    plane.target_voters = None;
                }
                return;
            }
            if let Some(change) = next_step(goal, method, &members) {
                let request = Request::Change(RequestId(0), change);
                self.step_on_request(leader, request, None, sink);
            }
        }

        self.timeline.event_queue.push(
            self.timeline.now + OPERATOR_INTERVAL,
            EventRank::Timer,
            Timer::MembershipOperator,
        );
    }
}

impl Sites<'_> {
    /// Checks whether a membership `input` would be accepted. Returns `None` for any other input.
    pub fn check_membership_input(&self, input: &Input) -> Option<Result<(), String>> {
        let require = |name: &str, condition: fn(&Membership, ReplicaId) -> bool, error: Phrase| {
            let id = self.member_id_by_name(name)?;
            let members = self
                .control_plane
                .leader_membership()
                .ok_or(phrase!("there is no leader", "没有领导者"))?;
            if condition(&members, id) { Ok(()) } else { Err(format!("{name} {error}")) }
        };
        let require_exists = |name: &str| match self.control_by_name(name) {
            Some(_) => Ok(()),
            None => Err(localise!("there is no control node {name:?}", "没有控制节点“{name}”")),
        };

        Some(match input {
            Input::SetReplicas { .. }
            | Input::AddLearner(_)
            | Input::Promote(_)
            | Input::RemoveMember(_)
                if !self.control_plane.is_replicated() =>
            {
                Err(localise!("there are no control nodes", "没有控制节点"))
            }
            Input::SetReplicas { voters, .. } if voters.is_empty() => {
                Err(localise!("no voting member would be left", "这样就没有投票成员了"))
            }
            Input::SetReplicas { voters, .. } => {
                voters.iter().try_for_each(|name| control_index(name).map(drop))
            }
            Input::AddLearner(name) => require(
                name,
                |members, id| !members.all_members().contains(id),
                phrase!("is a member already", "已经是成员"),
            ),
            Input::Promote(name) => require_exists(name).and_then(|()| {
                require(
                    name,
                    |members, id| !members.voters.contains(id),
                    phrase!("votes already", "已经有投票权"),
                )
            }),
            Input::RemoveMember(name) => require_exists(name).and_then(|()| {
                require(
                    name,
                    |members, id| members.all_members().contains(id),
                    phrase!("is no member", "不是成员"),
                )
            }),
            _ => return None,
        })
    }

    /// Returns the ID of the control node called `name`, whether or not the node exists yet.
    fn member_id_by_name(&self, name: &str) -> Result<ReplicaId, String> {
        self.control_by_name(name).map_or_else(|| control_index(name).map(ReplicaId), Ok)
    }
}

impl ControlPlane {
    /// Returns the membership according to the leader.
    pub fn leader_membership(&self) -> Option<Membership> {
        let replica = self.nodes[self.leader()?.index()].replica.as_ref()?;
        replica.process.as_ref().map(|process| process.view().membership)
    }

    /// Starts the operator that changes the voters to `goal`, whose nodes must exist.
    fn set_target_voters(
        &mut self,
        goal: ReplicaSet,
        method: MembershipMethod,
        timeline: &mut Timeline,
    ) {
        if let Some(plane) = &mut self.replicated {
            let idle = plane.target_voters.replace((goal, method)).is_none();
            if idle {
                timeline.event_queue.push(
                    timeline.now,
                    EventRank::Timer,
                    Timer::MembershipOperator,
                );
            }
        }
    }
}

/// Parses a control node name such as `n1` into its index, whether or not the node exists.
fn control_index(name: &str) -> Result<u8, String> {
    let number = name.strip_prefix('n').and_then(|number| number.parse::<u8>().ok());
    let number = number.filter(|number| (1..=CONTROL_NODES_MAX as u8).contains(number));
    number.map(|number| number - 1).ok_or_else(|| {
        localise!(
            "{name:?} is not a control node: expected n1 to n{CONTROL_NODES_MAX}",
            "“{name}”不是控制节点：应为 n1 到 n{CONTROL_NODES_MAX}"
        )
    })
}

/// Returns the next membership change towards `goal`. New voters join as learners first and are
/// then promoted, all at once or one at a time. The other members are removed last.
fn next_step(goal: ReplicaSet, method: MembershipMethod, members: &Membership) -> Option<Change> {
    if members.is_joint() {
        return None; // the leader leaves the joint configuration by itself
    }
    let missing = goal.difference(members.voters);
    if let Some(new) = missing.difference(members.learners).iter().next() {
        return Some(Change::AddLearner(new));
    }
    match method {
        MembershipMethod::Joint => {
            Some(Change::Joint { voters: goal, learners: ReplicaSet::EMPTY })
        }
        MembershipMethod::Single => match missing.iter().next() {
            Some(new) => Some(Change::AddVoter(new)),
            None => members.all_members().difference(goal).iter().next().map(Change::Remove),
        },
    }
}
