//! The host of the consensus protocol: the state of a replicated control plane, and the start of
//! its replicas.
//!
//! The protocol is a pure state machine without a clock, network, randomness or disk. The `effects`
//! module provides them.

use crate::ledger::{Command, Ledger};
use crate::view::{DiskMetrics, ProtocolView};
use crate::world::World;
use crate::world::clients::probe::Probe;
use crate::world::control::call_gaps::ReorderWindow;
use crate::world::control::latest_ledger::LatestLedger;
use crate::world::control::membership::MembershipOperator;
use crate::world::control::node::{ControlNode, ProposalReason};
use crate::world::control::plane::ControlPlane;
use crate::world::network::link::Network;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{RegionId, ReplicaId, Seq};
use switchyard_base::order::AscendingMap;
use switchyard_base::rng::Rng;
use switchyard_consensus::{
    AnyMessage, AnyParams, AnyReplica, AnyStorage, AnyWrite, ControlPlaneConfig, ControlPolicy,
    Entry, Index, Membership, Outbox, Payload, Protocol, ProtocolParams as _, ReplicaSet,
    StartupConfig, Term,
};
use switchyard_scenario::Disks;
use switchyard_scenario::model::Model;
use switchyard_trace::check::LogChecker;
use switchyard_trace::trace::AnySink;

/// A running replica of the protocol. The state machine that it replicates is the [`Ledger`], the
/// scheduler's record of tasks and workers.
pub(in crate::world) type Process = AnyReplica<Command, Arc<Ledger>>;
pub(in crate::world) type Effect = switchyard_consensus::Effect<Process>;
pub(in crate::world) type Message = AnyMessage<Command, Arc<Ledger>>;
pub(in crate::world) type Storage = AnyStorage<Command, Arc<Ledger>>;
pub(in crate::world) type Write = AnyWrite<Command, Arc<Ledger>>;

/// The state that a simulation has only if its control plane is replicated.
#[derive(Clone)]
pub(in crate::world) struct ReplicatedPlane {
    pub params: AnyParams,
    pub protocol: ProtocolView,
    /// The client that measures the control plane, in a scenario that compares protocols
    /// (`compare`).
    pub probe: Option<Box<Probe>>,
    /// The configured time for a disk to make a write durable.
    pub sync_time: Duration,
    /// The scenario's disk settings, such as checksums.
    pub disks: Option<Disks>,
    /// The disk corruption counters, except `down` (nodes stopped by corruption) and `broken`
    /// (safety violations), which are computed on demand.
    pub disk_counts: DiskMetrics,
    pub seed: u64,
    /// Whether an input has started the first campaign, so that the random timeouts do not choose
    /// the first leader.
    pub is_first_leader_nominated: bool,
    /// The members at the start.
    pub initial_membership: Membership,
    /// The ledger before the first entry.
    pub initial_ledger: Arc<Ledger>,
    /// The most up-to-date ledger, which has every entry that any node has applied.
    pub latest_ledger: LatestLedger,
    /// The index of the last entry that any node has applied.
    pub last_applied: Index,
    /// The reasons for proposed entries, by index and term, kept until some node applies the entry.
    pub proposal_reasons: AscendingMap<(Index, Term), Box<ProposalReason>>,
    /// Used boxes for the next reasons, so that a proposal does not allocate.
    #[allow(clippy::vec_box)]
    pub spare_reasons: Vec<Box<ProposalReason>>,
    /// The distance by which submissions have overtaken each other, in a run with calls.
    pub reorder_window: ReorderWindow,
    /// The checker of safety invariants, which runs after every step of every replica.
    pub checker: LogChecker,
    pub packets: crate::world::network::datagram::Packets,
    /// The gateway through which clients submit tasks.
    pub gateway: crate::world::clients::gateway::Gateway,
    /// The replicas that were recovering when availability was last counted.
    pub recovering: ReplicaSet,
    /// The operator of the membership change in progress.
    pub membership_operator: Option<MembershipOperator>,
    /// The last recorded log index at the time that each read was requested, indexed by read.
    pub read_indices: Vec<Index>,
    pub failovers: Box<crate::world::failover::Failovers>,
    /// The central queue of the last leader, until a successor takes it over.
    pub left_queue: Option<crate::world::scheduler::handover::LeftQueue>,
    /// The predictor of the last leader, until a successor takes it over.
    pub left_predictor: Option<crate::world::scheduler::handover::LeftPredictor>,
    /// The workers' outgoing reports to the leader, indexed by worker.
    pub outboxes: Vec<crate::world::workers::reports::ReportOutbox>,
}

/// The parts that handle a replica's responses and its loss of the leadership.
pub(in crate::world) struct ReplicaHost<'a> {
    pub control_plane: &'a mut ControlPlane,
    pub stats: &'a mut Statistics,
    pub timeline: &'a mut Timeline,
    pub network: &'a Network,
    pub setup: &'a Setup,
}

impl World {
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(in crate::world) fn replica_host(&mut self) -> ReplicaHost<'_> {
        ReplicaHost {
            control_plane: &mut self.control_plane,
            stats: &mut self.stats,
            timeline: &mut self.timeline,
            network: &self.network,
            setup: &self.setup,
        }
    }

    /// Creates the control nodes of a replicated control plane. The workers must already exist.
    pub(in crate::world) fn init_control_nodes(
        &mut self,
        control: &ControlPolicy,
        model: &Model<'_>,
    ) {
        let ControlPlaneConfig::Replicas { nodes, sync: sync_time, sessions, params } =
            *control.build()
        else {
            return;
        };

        let seed = model.seed;
        let regions = &model.network.control;
        let voters = ReplicaSet::first_n(nodes as usize);

        let task_class_count = self.setup.classes.len();
        let gateway =
            crate::world::clients::gateway::Gateway::new(task_class_count, sessions as usize);
        let mut initial_ledger = self.control_plane.nodes[0].ledger.clone();
        initial_ledger.reset_sessions(sessions as usize, gateway.session_ids());
        let initial_ledger = Arc::new(initial_ledger);

        let plane = ReplicatedPlane {
            params,
            protocol: ProtocolView {
                key: control.key(),
                numbering: control.term_numbering(),
                mistake: control.injected_bug(),
            },
            probe: model
                .compare
                .as_ref()
                .map(|compare| Box::new(Probe::new(compare, self.setup.warm_up_end))),
            sync_time,
            disks: model.disks,
            disk_counts: DiskMetrics::default(),
            seed,
            is_first_leader_nominated: false,
            initial_membership: Membership { voters, ..Membership::default() },
            latest_ledger: LatestLedger::Separate(Box::new(Ledger::clone(&initial_ledger))),
            initial_ledger,
            last_applied: Index::ZERO,
            proposal_reasons: AscendingMap::default(),
            spare_reasons: Vec::new(),
            reorder_window: ReorderWindow::default(),
            checker: LogChecker::default(),
            packets: crate::world::network::datagram::Packets::new(
                seed,
                params.abilities().ordered_links,
            ),
            gateway,
            recovering: ReplicaSet::EMPTY,
            membership_operator: None,
            read_indices: Vec::new(),
            failovers: Box::default(),
            left_queue: None,
            left_predictor: None,
            outboxes: vec![
                crate::world::workers::reports::ReportOutbox::default();
                self.workers.len()
            ],
        };
        self.control_plane.replicated = Some(Box::new(plane));

        // Compared protocols get the same random draws for their messages.
        if model.compare.is_some() {
            self.network.use_common_seed(seed);
        }
        self.control_plane.schedule_probe(&mut self.timeline);

        self.control_plane.dispatcher_mut(ReplicaId(0)).cancel_liveness_timers(&mut self.timeline);
        self.control_plane.nodes.clear();
        for index in 0..nodes {
            let region = regions
                .get(index as usize)
                .map_or(self.setup.control_region, |name| self.setup.region(Some(name)));
            self.control_plane.add_node(region, &self.setup);
        }
        self.control_plane.write_logs(&model.logs);

        for control in voters.iter() {
            // A first start only sets timers, and may record on disk that it happened. No notes
            // (explanations of decisions, for the trace) are needed.
            let mut out = Outbox::without_notes();
            self.control_plane.load_replica(control, &mut out);
            for effect in out.drain() {
                match effect {
                    Effect::SetTimer { timer, min, max } => {
                        let common_timeouts = self.common_timeouts();
                        let timeline = &mut self.timeline;
                        self.control_plane.update_replica(control, |replica| {
                            replica.set_timer(control, timer, [min, max], common_timeouts, timeline)
                        });
                    }
                    Effect::Persist(write) => self
                        .control_plane
                        .update_replica(control, |replica| replica.disk.write(write)),
                    _ => {}
                }
            }
        }
    }

    /// Starts or restarts the replica of a node from what is on its disk.
    pub(in crate::world) fn boot_replica(
        &mut self,
        control: ReplicaId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let mut out = Outbox::default();
        out.keep_notes(sink.is_enabled);
        self.control_plane.load_replica(control, &mut out);
        self.process_outbox(control, &mut out, None, cause, sink);
    }
}

impl ControlPlane {
    /// Replaces the ledger of `control` with `state`, which contains all entries up to `index`.
    #[cold]
    pub(super) fn restore_ledger(&mut self, control: ReplicaId, index: Index, state: &Ledger) {
        self.unshare_latest_ledger(control);
        self.nodes[control.index()].ledger = state.clone();
        self.update_replica(control, |replica| replica.applied = index);
    }

    /// Writes the scenario's initial logs to the disks. `logs` maps a node's name to the terms of
    /// its entries.
    fn write_logs(&mut self, logs: &BTreeMap<String, Vec<u64>>) {
        let Some((latest_term, plane)) =
            logs.values().flatten().max().zip(self.replicated.as_ref())
        else {
            return;
        };
        for replica in self.nodes.iter_mut().filter_map(|node| node.replica.as_mut()) {
            let terms = logs.get(&*replica.name).into_iter().flatten();
            let entries = terms.map(|term| Entry { term: Term(*term), payload: Payload::Noop });
            if let Some(storage) =
                Process::with_log(&plane.params, Term(*latest_term), entries.collect())
            {
                replica.disk.storage = storage;
            }
        }
    }

    /// Adds a control node that is down and not yet a member.
    pub fn add_node(&mut self, region: RegionId, setup: &Setup) {
        let Some(plane) = &self.replicated else { return };
        let name: Arc<str> = format!("n{}", self.nodes.len() + 1).into();
        let rng = Rng::stream(plane.seed, &format!("control/{name}"));
        let sync = plane.sync_time;
        self.nodes.push(ControlNode::replicated(
            name,
            region,
            Dispatcher::placeholder(setup),
            sync,
            rng,
        ));
    }

    /// Creates the protocol instance of a node from the contents of its disk.
    fn load_replica(&mut self, control: ReplicaId, out: &mut Outbox<Process>) {
        let Some(plane) = &self.replicated else { return };
        let params = plane.params;
        let initial = plane.initial_ledger.clone();

        let membership = if plane.initial_membership.voters.contains(control) {
            plane.initial_membership
        } else {
            Membership::default()
        };

        self.restore_ledger(control, Index::ZERO, &initial);
        let Some(replica) = &mut self.nodes[control.index()].replica else { return };
        replica.commit_at_snapshot = Index::ZERO;
        let boot = StartupConfig {
            id: control,
            params,
            membership,
            storage: replica.disk.storage.clone(),
        };
        replica.process = Some(Process::start(boot, out));
    }
}
