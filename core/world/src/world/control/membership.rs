//! Membership changes of a replicated control plane: step by step through inputs to the leader, or by a simulated
//! operator who sees a whole change through, across leader changes.

use crate::world::control::node::Replica;
use crate::world::{Timer, World};
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_base::pending::Rank;
use switchyard_consensus::{CONTROL_NODES, Change, Membership, Protocol as _, ReplicaSet, Request, RequestId};
use switchyard_scenario::{ChangeWay, Input};
use switchyard_trace::trace::{AnySink, EventKind, Site};

/// How often the operator looks how far a change of members has come, and asks for the next step.
const OPERATOR_INTERVAL: Duration = Duration::from_millis(100);

impl World {
    /// Whether an input is about members, and then whether it would be taken.
    pub(in crate::world) fn check_membership_input(&self, input: &Input) -> Option<Result<(), String>> {
        let asked = |name: &str, wanted: fn(&Membership, ReplicaId) -> bool, otherwise: &str| {
            let id = self.member(name)?;
            let members = self.members().ok_or("there is no leader")?;
            if wanted(&members, id) { Ok(()) } else { Err(format!("{name} {otherwise}")) }
        };
        let there = |name: &str| match self.control_by_name(name) {
            Some(_) => Ok(()),
            None => Err(format!("there is no control node {name:?}")),
        };
        Some(match input {
            Input::SetReplicas { .. } | Input::AddLearner(_) | Input::Promote(_) | Input::RemoveMember(_)
                if self.replicated_plane.is_none() =>
            {
                Err("there are no control nodes".to_owned())
            }
            Input::SetReplicas { voters, .. } if voters.is_empty() => Err("no voting member would be left".to_owned()),
            Input::SetReplicas { voters, .. } => voters.iter().try_for_each(|name| control_index(name).map(drop)),
            Input::AddLearner(name) => {
                asked(name, |members, id| !members.everybody().contains(id), "is a member already")
            }
            Input::Promote(name) => {
                there(name).and_then(|()| asked(name, |members, id| !members.voters.contains(id), "votes already"))
            }
            Input::RemoveMember(name) => {
                there(name).and_then(|()| asked(name, |members, id| members.everybody().contains(id), "is no member"))
            }
            _ => return None,
        })
    }

    /// Does what such an input says; false when it is about something else.
    pub(in crate::world) fn on_membership_input(&mut self, input: &Input, sink: &mut AnySink<'_>) -> bool {
        let change = |change: fn(ReplicaId) -> Change, name: &str| self.member(name).map(change);
        let change = match input {
            Input::SetReplicas { voters, way } => return self.set_replicas(voters, *way, sink),
            Input::AddLearner(name) => change(Change::AddLearner, name),
            Input::Promote(name) => change(Change::AddVoter, name),
            Input::RemoveMember(name) => change(Change::Remove, name),
            _ => return false,
        };
        let (Ok(change), Some(leader)) = (change, self.leader()) else { return true };
        if let Change::AddLearner(new) = change {
            self.make_controls(new.index() + 1, sink);
        }
        if let Some(plane) = &mut self.replicated_plane {
            // A manual step cancels the operator's change, which would undo it.
            plane.target_voters = None;
        }
        let request = Request::Change(RequestId(0), change);
        self.step_on_request(leader, request, None, sink);
        true
    }

    /// The control node with this name, there or not.
    fn member(&self, name: &str) -> Result<ReplicaId, String> {
        self.control_by_name(name).map_or_else(|| control_index(name).map(ReplicaId), Ok)
    }

    /// The members as the leader has them.
    pub(in crate::world) fn members(&self) -> Option<Membership> {
        let replica = self.control_nodes[self.leader()?.index()].replica.as_ref()?;
        replica.process.as_ref().map(|process| process.view().membership)
    }

    /// Makes control nodes until there are so many.
    fn make_controls(&mut self, count: usize, sink: &mut AnySink<'_>) {
        for made in self.control_nodes.len()..count {
            let control = ReplicaId(made as u8);
            self.add_control(self.setup.control_region);
            let cause = self.emit(sink, Site::Control(control), None, EventKind::ReplicaAdded);
            self.boot_replica(control, cause, sink);
        }
    }

    /// Makes the control nodes that are not there, and lets the operator see to the rest.
    fn set_replicas(&mut self, voters: &[String], way: ChangeWay, sink: &mut AnySink<'_>) -> bool {
        let goal: ReplicaSet = voters.iter().filter_map(|name| control_index(name).ok()).map(ReplicaId).collect();
        self.make_controls(goal.iter().last().map_or(0, |last| last.index() + 1), sink);
        if let Some(plane) = &mut self.replicated_plane {
            let idle = plane.target_voters.replace((goal, way)).is_none();
            if idle {
                self.event_queue.push(self.now, Rank::Timer, Timer::MembershipOperator);
            }
        }
        true
    }

    /// The operator asks the leader for the next step towards the members that are wanted.
    #[inline(never)]
    pub(in crate::world) fn on_operator(&mut self, sink: &mut AnySink<'_>) {
        let Some((goal, way)) = self.replicated_plane.as_ref().and_then(|plane| plane.target_voters) else { return };
        let leader = self.leader().filter(|leader| self.control_nodes[leader.index()].serving);
        let well = |replica: &&Replica| replica.is_healthy();
        let replica = leader.and_then(|leader| self.control_nodes[leader.index()].replica.as_deref()).filter(well);
        let members = replica.and_then(|replica| replica.process.as_ref()).map(|process| process.view().membership);
        if let (Some(leader), Some(members)) = (leader, members) {
            if members.voters == goal && !members.is_joint() && members.learners.is_empty() {
                if let Some(plane) = &mut self.replicated_plane {
                    plane.target_voters = None;
                }
                return;
            }
            if let Some(change) = next_step(goal, way, &members) {
                let request = Request::Change(RequestId(0), change);
                self.step_on_request(leader, request, None, sink);
            }
        }
        self.event_queue.push(self.now + OPERATOR_INTERVAL, Rank::Timer, Timer::MembershipOperator);
    }
}

/// The place of the control node with this name, there or not.
fn control_index(name: &str) -> Result<u8, String> {
    let place = name.strip_prefix('n').and_then(|place| place.parse::<u8>().ok());
    let place = place.filter(|place| (1..=CONTROL_NODES as u8).contains(place));
    place.map(|place| place - 1).ok_or_else(|| format!("{name:?} is no control node: expected n1 to n{CONTROL_NODES}"))
}

/// New voters learn first; then they vote, all at once or one after the other; then others leave.
fn next_step(goal: ReplicaSet, way: ChangeWay, members: &Membership) -> Option<Change> {
    if members.is_joint() {
        return None; // the leader leaves it by itself
    }
    let missing = goal.difference(members.voters);
    if let Some(new) = missing.difference(members.learners).iter().next() {
        return Some(Change::AddLearner(new));
    }
    match way {
        ChangeWay::Joint => Some(Change::Joint { voters: goal, learners: ReplicaSet::EMPTY }),
        ChangeWay::Single => match missing.iter().next() {
            Some(new) => Some(Change::AddVoter(new)),
            None => members.everybody().difference(goal).iter().next().map(Change::Remove),
        },
    }
}
