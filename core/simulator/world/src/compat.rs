//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::ledger::{
    Command, ContainerCommand, ContainerRecord, Containers, Ledger, NodeRecord, Outcome,
    ReportOrder, TaskRecord,
};
use crate::progress::UnfinishedWork;
use crate::stats::{ClassStats, CpuMeters, TrendBuilder, Usage};
use crate::view::{
    AutoscalerIteration, ContainerStatus, FunnelView, GangView, HealingMetrics, JobTask, Trend,
    VertexView,
};
use crate::world::{ReplicaLog, Sharding, World};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ContainerId, NodeId, Seq, TaskId};
use switchyard_consensus::{Index, SessionId, Stamp, Violation};
use switchyard_policies::partition::ShardLayout;
use switchyard_scenario::{Input, Problem, Scenario};
use switchyard_trace::trace::Sink;

#[doc(hidden)]
impl Ledger {
    pub fn keep_sessions(&mut self, capacity: usize, open: impl Iterator<Item = SessionId>) {
        self.reset_sessions(capacity, open)
    }

    pub fn record(&mut self, stamp: Stamp, index: Index, command: &Command) -> Outcome {
        self.apply_client_command(stamp, index, command)
    }

    pub fn sessions(&self) -> usize {
        self.session_count()
    }

    pub fn strays(&self, node: NodeId) -> impl Iterator<Item = (TaskId, u32)> {
        self.orphans(node)
    }

    pub fn knows(&self, command: &Command) -> bool {
        self.is_recorded(command)
    }

    pub fn repeats(&self, command: &Command) -> bool {
        self.is_duplicate_report(command)
    }

    pub fn fences(&self, command: &Command) -> Option<u32> {
        self.fencing_attempt(command)
    }

    pub fn bytes(&self) -> u64 {
        self.snapshot_bytes()
    }

    pub fn open(&self) -> impl Iterator<Item = (TaskId, &TaskRecord)> {
        self.open_tasks()
    }

    pub fn found_shards(&mut self, replicas: usize, slots: Vec<NodeId>) {
        self.init_shards(replicas, slots);
    }
}

#[doc(hidden)]
impl NodeRecord {
    pub fn serves(&self) -> bool {
        self.is_in_service()
    }

    pub fn accepts(&self) -> bool {
        self.accepts_work()
    }
}

#[doc(hidden)]
impl ContainerRecord {
    pub fn holds(&self) -> Option<NodeId> {
        self.occupied_node()
    }
}

#[doc(hidden)]
impl Containers {
    pub fn next(&self) -> ContainerId {
        self.next_id()
    }

    pub fn bytes(&self) -> u64 {
        self.snapshot_bytes()
    }

    pub fn standing(
        &self,
        container: ContainerId,
        node: NodeId,
        attempt: u32,
        serial: u32,
    ) -> ReportOrder {
        self.classify_report(container, node, attempt, serial)
    }
}

#[doc(hidden)]
impl ContainerCommand {
    pub fn is_decided(&self) -> bool {
        self.is_orchestrator_decision()
    }
}

#[doc(hidden)]
impl UnfinishedWork {
    pub fn worded(&self, since: &str) -> String {
        self.describe(since)
    }
}

#[doc(hidden)]
impl ClassStats {
    pub fn tasks(&self) -> u64 {
        self.completed_count()
    }

    pub fn late(&self) -> u64 {
        self.late_count()
    }
}

#[doc(hidden)]
impl TrendBuilder {
    pub fn until(&self, now: Time) -> Trend {
        self.build_until(now)
    }
}

#[doc(hidden)]
impl Usage {
    pub fn end(&self) -> Time {
        self.bucket_end()
    }

    pub fn close(&mut self, now: Time, read: impl Fn(Time) -> CpuMeters) {
        self.close_buckets(now, read)
    }

    pub fn shares(&self, now: Time, read: impl Fn(Time) -> CpuMeters) -> Vec<f32> {
        self.utilisation_series(now, read)
    }
}

#[doc(hidden)]
impl ContainerStatus {
    pub fn is_over(self) -> bool {
        self.is_terminal()
    }
}

#[doc(hidden)]
impl GangView {
    pub fn holds(&self) -> &[NodeId] {
        self.held_nodes()
    }
}

#[doc(hidden)]
impl JobTask {
    pub fn place(self) -> [usize; 3] {
        self.indices()
    }
}

#[doc(hidden)]
impl HealingMetrics {
    pub fn named(&self) -> [(&'static str, u64); 9] {
        self.named_counts()
    }
}

#[doc(hidden)]
impl AutoscalerIteration {
    pub fn by_metric(&self) -> u32 {
        self.replicas_by_metric()
    }
}

#[doc(hidden)]
impl World {
    pub fn by_chance(scenario: &Scenario, seed_offset: u64) -> Result<Self, Problem> {
        Self::with_seed_offset(scenario, seed_offset)
    }

    pub fn broken(&self) -> Option<Violation> {
        self.violation()
    }

    pub fn until(&self) -> Time {
        self.end_time()
    }

    pub fn scheduled(&self) -> usize {
        self.added_input_count()
    }

    pub fn await_input(&mut self, expects_input: bool) {
        self.set_expects_input(expects_input)
    }

    pub fn is_lull(&self) -> bool {
        self.is_idle()
    }

    pub fn weight(&self) -> usize {
        self.size_bytes()
    }

    pub fn run_some<S: Sink>(&mut self, until: Time, steps: u64, sink: &mut S) -> bool {
        self.run_with_step_limit(until, steps, sink)
    }

    pub fn allows(&self, input: &Input) -> Result<(), String> {
        self.validate_input(input)
    }

    pub fn graph(&self) -> Vec<VertexView> {
        self.dependency_graph()
    }

    pub fn scaling_turn(&self, autoscaler: usize) -> Option<AutoscalerIteration> {
        self.last_autoscaler_iteration(autoscaler)
    }

    pub fn ordered_nodes(&self) -> Vec<(usize, Time)> {
        self.provisioning_nodes()
    }

    pub fn cancelled(&self) -> u64 {
        self.cancelled_count()
    }

    pub fn unavailable(&self) -> Duration {
        self.unavailable_time()
    }

    pub fn funnel(&self, seq: Seq) -> Option<FunnelView> {
        self.placement_explanation(seq)
    }

    pub fn prospect(&self, task: TaskId) -> Option<FunnelView> {
        self.preview_placement(task)
    }

    pub fn has_funnel(&self, seq: Seq) -> bool {
        self.has_placement_explanation(seq)
    }

    pub fn funnels(&self) -> impl DoubleEndedIterator<Item = Seq> {
        self.explainable_placements()
    }

    pub fn is_script_output_cut(&self) -> bool {
        self.is_script_output_truncated()
    }

    pub fn done(&self, node: NodeId, task: TaskId) -> Option<f64> {
        self.task_progress(node, task)
    }

    pub fn width_and_tenant(&self, task: TaskId) -> Option<(f64, usize)> {
        self.cpu_demand_and_tenant(task)
    }
}

#[doc(hidden)]
impl<'a> Sharding<'a> {
    pub fn previous(self) -> Option<&'a ShardLayout> {
        self.previous_layout()
    }

    pub fn has(self, node: NodeId, shard: u32) -> bool {
        self.has_copy(node, shard)
    }

    pub fn incoming(self, node: NodeId) -> Option<(u32, NodeId, Option<Seq>)> {
        self.incoming_transfer(node)
    }
}

#[doc(hidden)]
impl ReplicaLog<'_> {
    pub fn confirmed(&self) -> Index {
        self.last_confirmed_index()
    }

    pub fn durable(&self) -> Index {
        self.last_durable_index()
    }
}
