//! Builds the view of the control plane: the nodes with their logs and timers, and the messages
//! between them.

use crate::ledger::{Command, ContainerCommand};
use crate::view::{
    ControlCounts, ControlView, EntryKind, EntryView, Health, MessageView, TimerView,
};
use crate::world::control::host::Process;
use crate::world::control::node::{ControlNode, Replica};
use crate::world::control::plane::ControlPlane;
use crate::world::network::datagram;
use crate::world::network::link::Network;
use crate::world::setup::Setup;
use crate::world::statistics::Counts;
use switchyard_base::clock::Time;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    Index, MessagePurpose, Outbox, Payload, Protocol as _, ProtocolTimer as _, Role, StartupConfig,
    TimerPurpose, VIEW_LOG_TERMS_MAX,
};
use switchyard_trace::trace::Site;

impl ControlPlane {
    pub fn node_views(&self, setup: &Setup) -> Vec<ControlView> {
        let views = self
            .nodes
            .iter()
            .zip(0..)
            .filter_map(|(node, id)| self.node_view(ReplicaId(id), node, setup));
        views.collect()
    }

    /// Returns the control plane's totals. `offices` counts the leaders that began to serve.
    pub fn tally(&self, counts: &Counts, now: Time) -> ControlCounts {
        let terms = (0..self.nodes.len() as u8).map(|index| self.term_of(ReplicaId(index)).0);
        ControlCounts {
            term: terms.max().unwrap_or(0),
            offices: counts.leaderships,
            refused: counts.stale_term_refusals,
            stale_reads: counts.stale_reads,
            violations: counts.violations,
            leaderless_us: self
                .replicated
                .as_ref()
                .map_or(0, |_| now.0 - counts.has_leader.total_until(now).0),
            entries: self.replicated.as_ref().map_or(0, |plane| plane.last_applied.0),
        }
    }

    fn node_view(&self, id: ReplicaId, node: &ControlNode, setup: &Setup) -> Option<ControlView> {
        let replica = node.replica.as_deref()?;
        let plane = self.replicated.as_ref()?;

        // Show a node that is down with the state that a restart would recover.
        let restarted = replica.process.is_none().then(|| {
            let storage = replica.disk.storage.clone();
            let boot = StartupConfig {
                id,
                params: plane.params,
                membership: plane.initial_membership,
                storage,
            };
            Process::start(boot, &mut Outbox::without_notes())
        });
        let process = replica.process.as_ref().or(restarted.as_ref())?;
        let is_leader = replica.is_up() && process.status().role == Role::Leader;

        Some(ControlView {
            id,
            name: replica.name.to_string(),
            region: replica.region,
            region_name: setup.regions[replica.region.index()].clone(),
            health: if !replica.is_up() {
                Health::Crashed
            } else if replica.paused {
                Health::Paused
            } else if !replica.delay.is_zero() {
                Health::Slow
            } else {
                Health::Up
            },
            replica: process.view(),
            details: process.details(),
            lease: lease_view(replica),
            serving: node.serving,
            stale: is_leader && self.leader() != Some(id),
            election: timer_view(replica, TimerPurpose::Election),
            heartbeat: timer_view(replica, TimerPurpose::Heartbeat),
            log: last_entry_views(process),
            clock_rate: f64::from(replica.clock_rate) / 1_000.0,
            delay: replica.delay,
            unread: replica.inbox.len() as u32,
            unsynced: replica.pending_write_count(),
            disk_full: replica.disk.full,
            // The writes that the disk may falsely report as durable, then those that it now does.
            disk_lies: replica.disk.unsynced_max(),
            disk_owes: replica.disk.unsynced_count(),
            disk_forgot: replica.disk.lost_writes,
            disk_corrupted: replica
                .disk
                .corrupted_entries
                .iter()
                .map(|(index, _)| *index)
                .collect(),
            disk_misread: replica.disk.misread,
            disk_truncated: replica.disk.truncated,
            repairing: replica.repairing.is_some(),
            // The ledger is this node's copy of the scheduler's replicated state.
            sessions: node.ledger.session_count() as u32,
            open: node.ledger.open_tasks().count() as u32,
        })
    }

    /// Returns the messages in flight between control nodes, except those for reads.
    pub fn consensus_message_views(&self, network: &Network) -> impl Iterator<Item = MessageView> {
        let view = move |packet: &datagram::Packet| {
            let from = Site::Control(packet.from);
            let to = Site::Control(packet.to);
            let lost = packet.drop_reason.is_some()
                || network.is_cut(from, to)
                || !self.accepts_packet(packet.to, &packet.content);
            MessageView {
                id: packet.sent_seq.unwrap_or_default(),
                from,
                to,
                sent: packet.sent,
                due: packet.due,
                what: packet.kind,
                task: None,
                lost,
                granted: packet.content.is_granted(),
            }
        };
        let packets = self.replicated.iter().flat_map(|plane| plane.packets.iter());
        packets.filter(|packet| packet.kind.purpose() != Some(MessagePurpose::Read)).map(view)
    }
}

pub(in crate::world) fn timer_view(replica: &Replica, wanted: TimerPurpose) -> Option<TimerView> {
    let armed = replica.timers.iter().flatten().find(|armed| armed.timer.alarm() == wanted)?;
    Some(TimerView { set: armed.set_at, due: armed.due })
}

pub(in crate::world) fn lease_view(replica: &Replica) -> Option<TimerView> {
    let timer = replica.process.as_ref()?.lease()?;
    replica
        .timers
        .iter()
        .flatten()
        .find(|armed| armed.timer == timer)
        .map(|armed| TimerView { set: armed.set_at, due: armed.due })
}

/// Returns the last [`VIEW_LOG_TERMS_MAX`] entries of a log.
fn last_entry_views(process: &Process) -> Vec<EntryView> {
    let status = process.status();
    // `status.base` is the last index that the log has discarded.
    let first = status.base.0.max(status.last.0.saturating_sub(VIEW_LOG_TERMS_MAX as u64));
    let shown = (first + 1..=status.last.0).map(Index);
    shown.filter_map(|index| Some(entry_view(index, process.entry(index)?))).collect()
}

pub(super) fn entry_view(index: Index, entry: &switchyard_consensus::Entry<Command>) -> EntryView {
    let view_of = |kind| EntryView {
        index,
        term: entry.term,
        what: kind,
        task: None,
        node: None,
        container: None,
        service: None,
        letter: None,
    };
    let view_with_task = |kind, task| EntryView { task: Some(task), ..view_of(kind) };

    match entry.payload {
        Payload::Noop => view_of(EntryKind::Noop),
        Payload::Membership(_) => view_of(EntryKind::Membership),
        Payload::Command { command, .. } => match command {
            Command::Submit { task, .. } => view_with_task(EntryKind::Submit, task),
            Command::Reject { task } => view_with_task(EntryKind::Reject, task),
            Command::Assign { task, node } => {
                EntryView { node: Some(node), ..view_with_task(EntryKind::Assign, task) }
            }
            Command::Finish { task, node, .. } => {
                EntryView { node: Some(node), ..view_with_task(EntryKind::Finish, task) }
            }
            Command::Return { task, node, .. } => {
                EntryView { node: Some(node), ..view_with_task(EntryKind::Return, task) }
            }
            Command::Requeue { task, .. } => view_with_task(EntryKind::Requeue, task),
            Command::Join { node, .. } => {
                EntryView { node: Some(node), ..view_of(EntryKind::Join) }
            }
            Command::NodeDown { node, .. } => {
                EntryView { node: Some(node), ..view_of(EntryKind::NodeDown) }
            }
            Command::NodeUp { node } => {
                EntryView { node: Some(node), ..view_of(EntryKind::NodeUp) }
            }
            Command::RemoveNode { node } => {
                EntryView { node: Some(node), ..view_of(EntryKind::RemoveNode) }
            }
            // A scripted write is named by a letter.
            Command::Write { letter: label, .. } => {
                EntryView { letter: label, ..view_of(EntryKind::Write) }
            }
            Command::Register { .. } => view_of(EntryKind::Register),
            Command::SetPolicy { .. } => view_of(EntryKind::SetPolicy),
            Command::Container(ref change) => EntryView {
                container: change.container(),
                service: change.service(),
                node: change.node(),
                ..view_of(match change {
                    ContainerCommand::Create { .. } => EntryKind::CreateContainer,
                    ContainerCommand::Place { .. } => EntryKind::PlaceContainer,
                    ContainerCommand::Report { .. } => EntryKind::ReportContainer,
                    ContainerCommand::Displace { .. } => EntryKind::DisplaceContainer,
                    ContainerCommand::Stop { .. } => EntryKind::StopContainer,
                    // `Fit` matches a daemon's replica count to the eligible nodes.
                    ContainerCommand::Scale { .. } | ContainerCommand::Fit { .. } => {
                        EntryKind::ScaleService
                    }
                    ContainerCommand::Update { .. } => EntryKind::UpdateService,
                    ContainerCommand::Settle { .. } => EntryKind::SettleService,
                    ContainerCommand::Fail { .. } => EntryKind::FailJob,
                    ContainerCommand::MoveShard { .. } => EntryKind::MoveShard,
                    ContainerCommand::Cordon { drain: true, .. } => EntryKind::DrainNode,
                    ContainerCommand::Cordon { drain: false, .. } => EntryKind::UncordonNode,
                    ContainerCommand::Drained { .. } => EntryKind::NodeDrained,
                    ContainerCommand::Power { up: false, .. } => EntryKind::ServicesDown,
                    ContainerCommand::Power { up: true, .. } => EntryKind::ServicesUp,
                })
            },
        },
    }
}
