//! Chooses the kind of picture that visualises a scenario. The choice is derived from the
//! scenario's content, so every file has one.

use switchyard_consensus::ControlPolicy;
use switchyard_scenario::model::{Model, SourceModel};
use switchyard_scenario::{Binding, Input};

/// The topic of a scenario, which determines the picture that visualises it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureKind {
    /// The whole system: gateway, control plane and workers.
    Cluster,
    /// A queue discipline on one node.
    Queue,
    /// Load balancing over several nodes.
    Balance,
    /// Hashing and shards.
    Ring,
    /// Placement, backfilling, gangs and shares of teams.
    Packing,
    /// Graphs and bags of tasks, and jobs in stages.
    Job,
    /// Autoscalers, node pools and rolling updates.
    Autoscale,
    /// Timeouts, retries, client-side guards such as circuit breakers, and load shedding.
    Requests,
    /// Failure detectors, spares and zones.
    Detector,
    /// Single-decree Paxos.
    Paxos,
    /// Replicated logs and their disks.
    Logs,
    /// A system of tiers, with the calls between them.
    System,
    /// The kube-scheduler's filters and scores, for containers on nodes with taints.
    Funnel,
}

/// Queue disciplines that divide the nodes' capacity among tasks.
const PACKING_QUEUES: [&str; 4] = ["easy", "conservative", "drf", "max_min"];

impl PictureKind {
    /// Returns the picture kind for a run, from the first rule that applies.
    pub fn from_model(model: &Model) -> Self {
        let scripted =
            |predicate: fn(&Input) -> bool| model.script.iter().any(|step| predicate(&step.input));
        let compares_protocols = model.compare.is_some();
        let has_sharded_data = model.data.is_some();
        if compares_protocols {
            Self::Cluster
        } else if has_tiers(model) {
            Self::System
        } else if model.autoscale.is_some() || scripted(|input| matches!(input, Input::Update(_))) {
            Self::Autoscale
        } else if has_sharded_data {
            Self::Ring
        } else if model.batch.is_some() {
            kind_from_batch(model)
        } else if model.is_replicated() {
            kind_from_replication(model)
        } else {
            kind_from_policies(model)
        }
    }

    /// Returns the kind's name in `switchyard list scenario --json`.
    pub fn key(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Queue => "queue",
            Self::Balance => "balance",
            Self::Ring => "ring",
            Self::Packing => "packing",
            Self::Job => "job",
            Self::Autoscale => "autoscale",
            Self::Requests => "requests",
            Self::Detector => "detector",
            Self::Paxos => "paxos",
            Self::Logs => "logs",
            Self::System => "system",
            Self::Funnel => "funnel",
        }
    }
}

/// Returns whether one class calls another, or each class serves clients on nodes that it names.
fn has_tiers(model: &Model) -> bool {
    let has_client_settings = model.client().is_some();
    let is_tier = |source: SourceModel| !source.tier().nodes.is_empty() && has_client_settings;
    model.has_calls() || model.has_sources() && model.sources().all(is_tier)
}

fn kind_from_batch(model: &Model) -> PictureKind {
    let is_packed = model.batch.as_ref().is_some_and(|batch| {
        !batch.queues.is_empty()
            || batch.jobs.iter().flat_map(|job| &job.stages).any(|stage| stage.gang > 1)
    });
    if is_packed { PictureKind::Packing } else { PictureKind::Job }
}

fn kind_from_replication(model: &Model) -> PictureKind {
    let is_about_logs = |input: &Input| {
        matches!(
            input,
            Input::LyingDisk { .. }
                | Input::CorruptDisk { .. }
                | Input::Snapshot(_)
                | Input::FillDisk(_)
        )
    };
    if model.control.as_ref().is_some_and(|protocol| protocol.key() == "paxos") {
        PictureKind::Paxos
    } else if !model.logs.is_empty()
        || model.script.iter().any(|step| is_about_logs(&step.input))
        || model.control.as_ref().is_some_and(compacts_early)
    {
        PictureKind::Logs
    } else {
        PictureKind::Cluster
    }
}

/// Returns whether snapshots are enabled and taken after fewer than 1,000 log entries.
fn compacts_early(protocol: &ControlPolicy) -> bool {
    let index = protocol.entry().params.iter().position(|param| param.key == "snapshot_entries");
    index.is_some_and(|index| (1..1_000).contains(&protocol.values().integer(index)))
}

fn kind_from_policies(model: &Model) -> PictureKind {
    let tasks = || model.workload.iter().flat_map(|source| &source.tasks);
    let nodes: u32 = model.nodes.iter().map(|node| u32::from(node.count)).sum();
    let has_late_binding = *model.binding().value == Binding::Late;
    let has_clients = model.client().is_some()
        || model.retry().value.is_some()
        || !model.guard().value.is_empty()
        || !model.admit().value.is_empty();
    let has_sizes = model.sources().any(|source| source.cpu.is_some())
        || tasks().any(|task| task.cpu.is_some());
    let is_bag_of_tasks =
        model.sources().all(|source| source.arrivals.is_none() && source.clients.is_none());
    let has_crash = model.script.iter().any(|step| matches!(step.input, Input::Crash(_)));
    let has_regions = model.nodes.iter().any(|node| node.region.is_some());
    let has_failing_containers = model.services.iter().any(|service| service.fails.is_some());
    // Such a run ends with empty nodes, and only the containers' lifetimes show the order.
    let stops_in_order = model.stops_services_in_order();
    let has_taints = model.nodes.iter().any(|node| !node.taints.is_empty());
    let has_detector_policy = model.policies.detector.is_some();
    let has_heartbeat_timeout = model.policies.detect.is_some();

    if has_failing_containers || stops_in_order {
        PictureKind::Autoscale
    } else if !model.services.is_empty() {
        if has_taints { PictureKind::Funnel } else { PictureKind::Cluster }
    } else if model.redundancy.is_some() || has_detector_policy {
        PictureKind::Detector
    } else if !model.has_sources()
        || !model.policies.heal.is_empty() && has_heartbeat_timeout && !has_clients
    {
        PictureKind::Cluster
    } else if !model.policies.heal.is_empty() && nodes > 1 {
        PictureKind::Balance
    } else if has_clients {
        PictureKind::Requests
    } else if tasks().any(|task| !task.after.is_empty()) {
        PictureKind::Job
    } else if !has_late_binding
        && nodes > 1
        && model.sources().any(|source| source.keys().is_some())
    {
        PictureKind::Ring
    } else if has_late_binding && (has_sizes || PACKING_QUEUES.contains(&model.queue().value.key()))
    {
        PictureKind::Packing
    } else if nodes <= 1 {
        PictureKind::Queue
    } else if has_late_binding && is_bag_of_tasks {
        PictureKind::Job
    } else if has_crash && has_heartbeat_timeout && !has_regions {
        PictureKind::Cluster
    } else {
        PictureKind::Balance
    }
}
