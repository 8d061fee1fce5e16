//! The host of the consensus protocol: the state of a replicated control plane, and the start of its replicas.
//!
//! The protocol is a value without clock, network, randomness or disk. `effects` gives it those.

use crate::ledger::{Command, Ledger};
use crate::view::{DiskFigures, ProtocolView};
use crate::world::World;
use crate::world::clients::probe::Probe;
use crate::world::control::node::{ControlNode, ProposalReason};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::Duration;
use switchyard_base::ids::{RegionId, ReplicaId, Seq};
use switchyard_base::order::AscendingMap;
use switchyard_base::rng::Rng;
use switchyard_consensus::{
    AnyMessage, AnyParams, AnyReplica, AnyStorage, AnyWrite, Boot, ControlPolicy, Entry, Index, Membership, Outbox,
    Payload, Plan, Protocol, ReplicaSet, Role, Settings as _, Term,
};
use switchyard_scenario::{ChangeWay, Disks, Input, Scenario, Step};
use switchyard_trace::check::LogChecker;
use switchyard_trace::trace::{AnySink, Candidate, EventKind, Site, Violation};

/// A running replica of the protocol.
pub(in crate::world) type Process = AnyReplica<Command, Arc<Ledger>>;
pub(in crate::world) type Effect = switchyard_consensus::Effect<Process>;
pub(in crate::world) type Message = AnyMessage<Command, Arc<Ledger>>;
pub(in crate::world) type Storage = AnyStorage<Command, Arc<Ledger>>;
pub(in crate::world) type Write = AnyWrite<Command, Arc<Ledger>>;

/// What a world with a replicated control plane has besides.
#[derive(Clone)]
pub(in crate::world) struct ReplicatedPlane {
    pub params: AnyParams,
    pub protocol: ProtocolView,
    /// There in a scenario with `compare`.
    pub probe: Option<Box<Probe>>,
    /// How long a disk takes.
    pub sync_time: Duration,
    pub disks: Option<Disks>,
    /// Without `down` and `broken`, which are not counted here.
    pub disk_counts: DiskFigures,
    pub seed: u64,
    /// Whether the script starts the first campaign, so that the drawn timeouts do not choose the first leader.
    pub is_first_leader_nominated: bool,
    /// The members at the start.
    pub initial_membership: Membership,
    /// The ledger before the first entry.
    pub initial_ledger: Arc<Ledger>,
    /// The ledger that is furthest on: with every entry that was applied anywhere.
    pub ledger: Ledger,
    /// The last of these entries.
    pub last_applied: Index,
    /// Why entries were proposed, for when they are recorded, whichever node records them. By index and term.
    pub proposal_reasons: AscendingMap<(Index, Term), ProposalReason>,
    /// Lists of candidates that reasons have given back, so that a decision allocates none.
    pub spare_lists: Vec<Vec<Candidate>>,
    /// Looks at every step of every replica.
    pub checker: LogChecker,
    pub packets: crate::world::network::datagram::Packets,
    pub gateway: crate::world::clients::gateway::Gateway,
    /// The replicas that were recovering when availability was last counted.
    pub recovering: ReplicaSet,
    /// Who is to vote in the end, and how to get there.
    pub target_voters: Option<(ReplicaSet, ChangeWay)>,
    /// What was recorded when each read was asked, by its number.
    pub read_indices: Vec<Index>,
    pub failovers: Box<crate::world::failover::Failovers>,
    /// By worker.
    pub outboxes: Vec<crate::world::workers::reports::ReportOutbox>,
}

impl World {
    /// Makes the control nodes of a replicated control plane. The workers are there already.
    pub(in crate::world) fn init_control_nodes(&mut self, control: &ControlPolicy, scenario: &Scenario) {
        let Plan::Replicas { nodes, sync: sync_time, sessions, params } = *control.build() else { return };
        let seed = scenario.seed;
        let regions = &scenario.network.control;
        let voters = ReplicaSet::first(nodes as usize);
        let gateway = crate::world::clients::gateway::Gateway::new(self.setup.classes.len(), sessions as usize);
        let mut initial_ledger = self.control_nodes[0].ledger.clone();
        initial_ledger.keep_sessions(sessions as usize, gateway.first_sessions());
        let initial_ledger = Arc::new(initial_ledger);
        let nominates = |step: &Step| matches!(step.input, Input::Timeout(_)) && step.at.0 < params.patience()[0].0;
        let plane = ReplicatedPlane {
            params,
            protocol: ProtocolView { key: control.key(), numbering: control.numbering(), mistake: control.mistake() },
            probe: scenario.compare.as_ref().map(|compare| Box::new(Probe::new(compare, self.setup.warm_up_end))),
            sync_time,
            disks: scenario.disks,
            disk_counts: DiskFigures::default(),
            seed,
            is_first_leader_nominated: scenario.script.iter().any(nominates),
            initial_membership: Membership { voters, ..Membership::default() },
            ledger: (*initial_ledger).clone(),
            initial_ledger,
            last_applied: Index::ZERO,
            proposal_reasons: AscendingMap::default(),
            spare_lists: Vec::new(),
            checker: LogChecker::default(),
            packets: crate::world::network::datagram::Packets::new(seed, params.abilities().ordered_links),
            gateway,
            recovering: ReplicaSet::EMPTY,
            target_voters: None,
            read_indices: Vec::new(),
            failovers: Box::default(),
            outboxes: vec![crate::world::workers::reports::ReportOutbox::default(); self.workers.len()],
        };
        self.replicated_plane = Some(Box::new(plane));
        self.network.common_seed = scenario.compare.as_ref().map(|_| seed);
        self.schedule_probe();
        self.unwatch_all(ReplicaId(0));
        self.control_nodes.clear();
        for place in 0..nodes {
            let region =
                regions.get(place as usize).map_or(self.setup.control_region, |name| self.setup.region(Some(name)));
            self.add_control(region);
        }
        self.write_logs(&scenario.logs);
        for control in voters.iter() {
            // A first start only sets timers, and may note that it happened.
            let mut out = Outbox::without_notes();
            self.load_replica(control, &mut out);
            for effect in out.drain() {
                match effect {
                    Effect::SetTimer { timer, min, max } => self.set_timer::<Process>(control, timer, min, max),
                    Effect::Persist(write) => self.update_replica(control, |replica| replica.disk.write(write)),
                    _ => {}
                }
            }
        }
    }

    /// What stands on the disks at the start.
    fn write_logs(&mut self, logs: &BTreeMap<String, Vec<u64>>) {
        let Some((latest, plane)) = logs.values().flatten().max().zip(self.replicated_plane.as_ref()) else { return };
        for replica in self.control_nodes.iter_mut().filter_map(|node| node.replica.as_mut()) {
            let terms = logs.get(&*replica.name).into_iter().flatten();
            let entries = terms.map(|term| Entry { term: Term(*term), payload: Payload::Noop });
            if let Some(storage) = Process::with_log(&plane.params, Term(*latest), entries.collect()) {
                replica.disk.storage = storage;
            }
        }
    }

    /// Adds a control node that is down and no member yet.
    pub(in crate::world) fn add_control(&mut self, region: RegionId) {
        let Some(plane) = &self.replicated_plane else { return };
        let name: Arc<str> = format!("n{}", self.control_nodes.len() + 1).into();
        let rng = Rng::stream(plane.seed, &format!("control/{name}"));
        let sync = plane.sync_time;
        self.control_nodes.push(ControlNode::replicated(name, region, self.no_dispatcher(), sync, rng));
    }

    /// Starts or restarts the replica of a node from what is on its disk.
    pub(in crate::world) fn boot_replica(&mut self, control: ReplicaId, cause: Option<Seq>, sink: &mut AnySink<'_>) {
        let mut out = Outbox::default();
        out.keep_notes(sink.on);
        self.load_replica(control, &mut out);
        self.perform(control, &mut out, cause, sink);
    }

    /// Makes the replica of a node from what is on its disk.
    fn load_replica(&mut self, control: ReplicaId, out: &mut Outbox<Process>) {
        let Some(plane) = &self.replicated_plane else { return };
        let params = plane.params;
        let initial = plane.initial_ledger.clone();
        let node = &mut self.control_nodes[control.index()];
        let Some(replica) = &mut node.replica else { return };
        let membership = if plane.initial_membership.voters.contains(control) {
            plane.initial_membership
        } else {
            Membership::default()
        };
        node.ledger = (*initial).clone();
        replica.applied = Index::ZERO;
        replica.commit_at_snapshot = Index::ZERO;
        let boot = Boot { id: control, params, membership, storage: replica.disk.storage.clone() };
        let process = replica.process.insert(Process::start(boot, out));
        if let Some(mistake) = plane.protocol.mistake {
            process.break_rule(mistake);
        }
    }

    /// An invariant was violated.
    pub(in crate::world) fn report_violation(
        &mut self,
        violation: Violation,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let told = self.emit(sink, Site::Control(violation.replica), cause, EventKind::Broken { violation });
        self.counts.violations += 1;
        if self.violation.is_none() {
            self.violation = Some(violation);
            self.violation_seq = told;
        }
    }

    /// The node that leads in the latest term, as far as any node that is up knows of itself.
    pub(in crate::world) fn leader(&self) -> Option<ReplicaId> {
        let leading = |node: &ControlNode| {
            let status = node.replica.as_ref()?.process.as_ref()?.status();
            (status.role == Role::Leader).then_some(status.term)
        };
        let leaders = self.control_nodes.iter().zip(0..).filter_map(|(node, id)| Some((leading(node)?, id)));
        leaders.max().map(|(_, id)| ReplicaId(id))
    }
}
