//! Animation state: the moving parts of the simulation, read for every frame, where building a
//! whole view (a snapshot for display) would cost more than the drawing.

use crate::view::{MAX_ITEMS_SHOWN, MessageView, TimerView};
use crate::world::World;
use crate::world::clients::source::Tasks;
use crate::world::control::host::Process;
use crate::world::control::plane::ControlPlane;
use crate::world::network::link::{InFlight, Network};
use crate::world::network::site::Sites;
use crate::world::view::control::{lease_view, timer_view};
use switchyard_base::ids::{NodeId, ReplicaId, TaskId};
use switchyard_base::order::sort_by_key;
use switchyard_consensus::{Protocol as _, Term, TimerPurpose};

impl World {
    /// Returns all messages in flight. The order is unspecified, but messages keep their relative
    /// order while they are in flight.
    pub fn messages(&self) -> impl Iterator<Item = MessageView> {
        let on_the_wire = self.network.in_flight().filter(|flight| !flight.awaits_resend);
        on_the_wire
            .map(|flight| self.network.message_view(flight, self.sites(), &self.tasks))
            .chain(self.control_plane.consensus_message_views(&self.network))
    }

    /// Returns the completed fraction of a task's work, from 0 to 1, or `None` if it is not running
    /// on `node`.
    pub fn task_progress(&self, node: NodeId, task: TaskId) -> Option<f64> {
        let Some((server, running)) = self.workers.running_on(node, task) else {
            // A task that waits for calls has done all its work.
            let mut servers = self.workers.get(node)?.servers();
            return servers.any(|server| server.awaiting_task(task).is_some()).then_some(1.0);
        };
        let left = server.remaining_work(running, self.timeline.now);
        Some(1.0 - left.0 as f64 / self.tasks.get(task)?.work.0.max(1) as f64)
    }

    /// Returns a control node's election timer if it is set, or else the lease that the node holds
    /// or has granted.
    pub fn election_timer(&self, id: ReplicaId) -> Option<TimerView> {
        let replica = self.control_plane.nodes.get(id.index())?.replica.as_deref()?;
        timer_view(replica, TimerPurpose::Election).or_else(|| lease_view(replica))
    }

    /// Returns the term of a control node, whether up or down, or 0 if it has none.
    pub fn current_term(&self, id: ReplicaId) -> u64 {
        self.control_plane.current_term(id)
    }

    /// Returns the ordinal of a control node's leadership period (term, view or ballot round),
    /// counted from 1. The ballots of one round count as one period.
    pub fn period_ordinal(&self, id: ReplicaId) -> u64 {
        self.control_plane.replicated.as_ref().map_or(0, |plane| {
            plane.protocol.numbering.ordinal(Term(self.control_plane.current_term(id)))
        })
    }
}

impl ControlPlane {
    /// Returns the term of a control node, whether up or down, or 0 if it has none.
    pub fn current_term(&self, id: ReplicaId) -> u64 {
        let replica = self.nodes.get(id.index()).and_then(|node| node.replica.as_deref());
        let term_on_disk =
            replica.map_or(0, |replica| Process::stored(&replica.disk.storage).term.0);
        term_on_disk.max(self.nodes.get(id.index()).map_or(0, |_| self.term_of(id).0))
    }
}

impl Network {
    fn message_view(&self, flight: &InFlight, sites: Sites<'_>, tasks: &Tasks) -> MessageView {
        let envelope = &flight.envelope;
        let link_drops_everything = self.is_dead(envelope.from, envelope.to);
        let lost = flight.drops_before_delivery > 0
            || flight.drop_reason.is_some()
            || link_drops_everything
            || !sites.is_reachable(envelope.to);
        let task = envelope.body.task();
        MessageView {
            id: envelope.cause.unwrap_or_default(),
            from: envelope.from,
            to: envelope.to,
            sent: flight.sent,
            due: flight.due,
            what: envelope.body.kind(),
            task: task.and_then(|task| Some((task, tasks.class_of(task)?))),
            lost,
            // Whether the message grants or refuses a request, if it answers one.
            granted: envelope.body.is_granted(),
        }
    }
}

/// Returns the oldest messages in flight, as many as a view shows.
pub(in crate::world) fn oldest_messages(
    messages: impl Iterator<Item = MessageView>,
) -> Vec<MessageView> {
    let mut views: Vec<_> = messages.collect();
    sort_by_key(&mut views, |message| (message.id.0, 0));
    // A view lists four times as many messages as tasks of one queue.
    views.truncate(MAX_ITEMS_SHOWN * 4);
    views
}
