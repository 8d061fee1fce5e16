//! Builds the view of the tasks that the gateway holds.

use crate::ledger::Command;
use crate::view::{Backlog, BacklogState, BacklogTask};
use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::control::plane::ControlPlane;
use switchyard_base::ids::{ReplicaId, TaskId};
use switchyard_trace::trace::Site;

impl World {
    /// Returns the gateway's backlog, listing at most `max_tasks` tasks. The backlog is empty
    /// unless the control plane is replicated.
    pub fn gateway_backlog(&self, max_tasks: usize) -> Backlog {
        let Some(plane) = &self.control_plane.replicated else { return Backlog::default() };
        let target = plane.gateway.leader;
        let reaches_leader = self.control_plane.nodes.get(target.index()).is_some_and(|node| {
            node.serving && node.replica.as_ref().is_some_and(|replica| replica.is_healthy())
        }) && !self.network.is_dead(Site::Gateway, Site::Control(target));
        let task_view = |command: &Command| {
            let Command::Submit { task, .. } = *command else { return None };
            let state = if self.control_plane.ledger().is_recorded(command) {
                BacklogState::Committed
            } else if self.control_plane.is_with_leader(task, &self.tasks) {
                BacklogState::NotCommitted
            } else if reaches_leader {
                BacklogState::OnItsWay
            } else {
                BacklogState::WaitingForLeader
            };
            Some(BacklogTask { id: task, class: self.tasks.class_of(task)?, state })
        };
        let (count, commands) = plane.gateway.submissions();
        Backlog { count, tasks: commands.take(max_tasks).filter_map(task_view).collect() }
    }
}

impl ControlPlane {
    /// Returns whether the leader that last received `task` still serves in the same term.
    fn is_with_leader(&self, task: TaskId, tasks: &Tasks) -> bool {
        let proposal = tasks.get(task).and_then(|task| task.last_proposal);
        let Some((term, _)) = proposal else { return false };
        let mut nodes = self.nodes.iter().zip(0..);
        nodes.any(|(node, id)| node.serving && self.serving_term(ReplicaId(id)) == term)
    }
}
