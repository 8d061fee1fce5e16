//! Timers: the kinds of entries in the event queue, and their dispatch to handlers.

use super::World;
use super::workers::server::ServerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, RequestId, TaskId};
use switchyard_trace::trace::AnySink;

/// An entry of the event queue. Each variant describes what happens when it fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Timer {
    /// The next task of the workload source with this index arrives.
    Arrival(u16),
    /// A timer of a control node's protocol is due.
    Replica { control: ReplicaId, index: u16 },
    /// A message between control nodes arrives, or is lost.
    Packet(u32),
    /// A slow control node finishes processing its current inbox entry.
    InboxDone(ReplicaId),
    /// A control node's disk has made something durable.
    Synced(ReplicaId),
    /// A control node asks its peers again for a corrupted entry.
    Repair(ReplicaId),
    /// The proposals that a leader refused are submitted to it again.
    RetryProposals(ReplicaId),
    /// The simulated operator checks the progress of a membership change.
    MembershipOperator,
    /// A request from the clients' gateway to the control plane times out. The fields are the kind
    /// of its command and its ID within that kind.
    GatewayTimeout(u8, u32),
    /// A worker checks for reports that no leader has acknowledged, and sends them again.
    ResendReports(NodeId),
    /// A worker may return the requests that it has refused.
    ReturnRefused(NodeId),
    /// The step of the scenario's script with this index happens.
    ScriptStep(u32),
    /// A message arrives, or is lost.
    Deliver(u32),
    /// A lost message is sent again.
    Resend(u32),
    /// A running task ends or leaves for an I/O, or its slice is over.
    TaskStop {
        node: NodeId,
        task: TaskId,
        /// The low byte of the attempt number, so that a `Timer` fits in eight bytes.
        attempt: u8,
    },
    /// Tasks of the job pool enter memory.
    AdmitFromPool,
    /// The I/O of a task is done.
    Unblock { node: NodeId, task: TaskId },
    /// A task returns from its I/O to the central queue.
    CentralUnblock { control: ReplicaId, task: TaskId },
    /// A server's queue boosts the priorities of its tasks.
    Boost(ServerId),
    /// The central queue boosts the priorities of its tasks.
    BoostCentral(ReplicaId),
    /// A task in a server's queue may have waited long enough to start.
    Overtaking(ServerId),
    /// A task in the central queue may have waited long enough to start.
    OvertakingCentral(ReplicaId),
    /// A task in the shared queue with this number may have waited long enough to start.
    OvertakingShared(u16),
    /// A container's next lifecycle step or health check is due.
    Container { node: NodeId, container: ContainerId },
    /// A worker sends a heartbeat.
    Heartbeat(NodeId),
    /// A control node's failure detector checks how long a worker has been silent.
    LivenessCheck { control: ReplicaId, node: NodeId },
    /// The eviction delay of the containers on a lost worker ends.
    Evict { control: ReplicaId, node: NodeId },
    /// Replicas take tasks from shared queues.
    ServeQueues,
    /// The probe client, which measures the control plane, sends a write.
    Probe,
    // Timers of the `requests` module. A nested enum would make every timer larger.
    /// The think time of a closed-loop client ends. The fields are the index of its workload source
    /// and its number there.
    ThinkEnd(u16, u32),
    /// A client makes its next attempt at a request.
    Attempt(RequestId),
    /// A client gives up a request with this failure.
    GiveUp(RequestId, Failure),
    /// An attempt times out at its client.
    Timeout(TaskId),
    /// A client withdraws its attempt, unless that has started.
    Renege(TaskId),
    /// A reply has reached its client.
    Answer(TaskId),
    /// The admission delay of a task at the gateway ends.
    GatewayRelease(TaskId),
    /// A call has been given a connection, or its delay ends.
    AdvanceCall(TaskId),
    /// Replicas take the steps of their calls that were deferred.
    CallerSteps,
    /// The dispatcher learns that a request has failed with its worker.
    ConnectionReset(TaskId),
    /// The deadline of a running task passes.
    Expire(NodeId, TaskId),
    // Timers of the `supervision` module.
    /// Half a period of the failure detector is over.
    DetectorHalfPeriod,
    /// A message of the membership protocol arrives.
    Datagram(u32),
    /// The healing policies are due to run.
    Heal,
    /// The alarm with this index is evaluated.
    Alarm(u16),
    /// A unit of a redundant service may fail.
    UnitFailure(NodeId),
    /// The repair of a unit of a redundant service ends.
    Repaired(NodeId),
    /// A standby unit finishes taking over.
    Takeover(NodeId),
    /// A failure domain fails or is repaired.
    FailureDomain(u16),
    /// The deferred action with this number is due.
    DeferredAction(u32),
    // Timers of the `elastic` module.
    /// The horizontal autoscaler with this index evaluates its metrics.
    ScaleService(u16),
    /// The node autoscaler runs.
    ScaleNodes,
    /// A node that was ordered has started.
    Provisioned,
    /// A spot node gets notice that it will be reclaimed.
    SpotNotice(NodeId),
    /// A spot node is reclaimed.
    SpotEnd(NodeId),
    /// The placement of shards is due to be rebalanced.
    Rebalance,
    /// A node has received the whole of a shard.
    ShardCopied(NodeId),
    /// The time series of replicas, nodes, cost and shard moves get their next sample.
    SampleTrend,
    // Timers of the `batch` module.
    /// The next stage of the job with this index begins.
    BeginStage(u16),
    /// The batch scheduler runs again.
    Reschedule,
    /// Stragglers are checked for speculative execution.
    Speculate,
}

const _: () = assert!(size_of::<Timer>() == 8);

impl World {
    /// Calls the handler of `timer`. The `match` has no wildcard, so that a timer without a handler
    /// does not compile. Rare handlers are `#[inline(never)]`, to keep the main event loop small.
    #[inline(always)] // Keeps this `match` inside the main event loop.
    pub(super) fn on_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        match timer {
            Timer::Arrival(source) => self.on_arrival(source, sink),
            Timer::TaskStop { node, task, attempt } => {
                self.on_task_timer(node, task, attempt, sink)
            }
            Timer::AdmitFromPool => self.admit_from_pool(sink),
            Timer::Unblock { node, task } => self.on_unblock(node, task, sink),
            Timer::CentralUnblock { control, task } => {
                self.queueing().on_central_unblock(control, task, sink)
            }
            Timer::Boost(server) => {
                self.workers.on_boost(server, &self.active_policies, &mut self.timeline, sink)
            }
            Timer::BoostCentral(control) => self.queueing().on_boost_central(control, sink),
            Timer::Overtaking(server) => self.workers.on_overtaking(server),
            Timer::OvertakingCentral(control) => {
                self.control_plane.nodes[control.index()].request_decision()
            }
            Timer::OvertakingShared(number) => {
                self.routes.queues.wake(number.into(), &mut self.timeline)
            }
            Timer::Container { node, container } => {
                (self.parts.expect_containers().on_container_due)(self, node, container, sink)
            }
            Timer::Deliver(slot) => self.on_message_due(slot, sink),
            Timer::Resend(slot) => self.on_resend(slot, sink),
            Timer::Heartbeat(node) => self.on_heartbeat_due(node, sink),
            Timer::LivenessCheck { control, node } => self.on_liveness_timer(control, node, sink),
            Timer::Evict { control, node } => {
                (self.parts.expect_containers().on_evict)(self, control, node, sink)
            }
            Timer::Replica { control, index } => self.on_replica_timer(control, index, sink),
            Timer::Packet(slot) => self.on_packet(slot, sink),
            Timer::InboxDone(control) => self.on_inbox_done(control, sink),
            Timer::Synced(control) => self.on_disk_synced(control, sink),
            Timer::Repair(control) => self.on_repair_due(control, sink),
            Timer::Probe => self.on_probe(sink),
            Timer::MembershipOperator => self.run_membership_operator(sink),
            Timer::RetryProposals(control) => self.control_plane.retry_refused_proposals(control),
            Timer::GatewayTimeout(kind, number) => self.on_gateway_timeout((kind, number), sink),
            Timer::ResendReports(node) => self.on_resend_reports(node, sink),
            Timer::ReturnRefused(node) => self.workers.request_fit_check(node),
            Timer::ScriptStep(index) => self.on_script_step(index as usize, sink),
            Timer::ServeQueues => self.serve_queues(sink),
            // Almost every request has this timer, so it skips the second dispatch.
            Timer::Answer(task) => (self.parts.expect_resilience().on_reply)(self, task, sink),
            Timer::ThinkEnd(..)
            | Timer::Attempt(_)
            | Timer::GiveUp(..)
            | Timer::Timeout(_)
            | Timer::Renege(_)
            | Timer::GatewayRelease(_)
            | Timer::AdvanceCall(_)
            | Timer::CallerSteps
            | Timer::ConnectionReset(_)
            | Timer::Expire(..) => {
                (self.parts.expect_resilience().on_request_timer)(self, timer, sink)
            }
            Timer::DetectorHalfPeriod
            | Timer::Datagram(_)
            | Timer::Heal
            | Timer::Alarm(_)
            | Timer::UnitFailure(_)
            | Timer::Repaired(_)
            | Timer::Takeover(_)
            | Timer::FailureDomain(_)
            | Timer::DeferredAction(_) => {
                (self.parts.expect_resilience().on_supervision_timer)(self, timer, sink)
            }
            Timer::ScaleService(_)
            | Timer::ScaleNodes
            | Timer::Provisioned
            | Timer::SpotNotice(_)
            | Timer::SpotEnd(_)
            | Timer::Rebalance
            | Timer::ShardCopied(_)
            | Timer::SampleTrend => {
                (self.parts.expect_elasticity().on_elastic_timer)(self, timer, sink)
            }
            Timer::BeginStage(_) | Timer::Reschedule | Timer::Speculate => {
                (self.parts.expect_batch().on_batch_timer)(self, timer, sink)
            }
        }
    }
}
