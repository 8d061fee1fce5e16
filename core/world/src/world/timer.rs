//! Timers: the kinds of entries in the event queue, and their dispatch to handlers.

use super::World;
use super::workers::server::ServerId;
use switchyard_base::failure::Failure;
use switchyard_base::ids::{ContainerId, NodeId, ReplicaId, RequestId, TaskId};
use switchyard_trace::trace::AnySink;

/// Something that is due at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Timer {
    /// A source's next task arrives.
    Arrival(u16),
    /// A timer of a control node's protocol is due.
    Replica {
        control: ReplicaId,
        index: u16,
    },
    /// A message between control nodes arrives, or is lost.
    Packet(u32),
    /// A slow control node is done with what it is at.
    InboxDone(ReplicaId),
    /// A control node's disk has made something durable.
    Synced(ReplicaId),
    /// A control node asks its peers again for a corrupted entry.
    Repair(ReplicaId),
    /// A leader is offered again what it refused.
    RetryDrafts(ReplicaId),
    /// The operator looks how far a change of members has come.
    MembershipOperator,
    /// The gateway has no answer yet to what it asked for.
    GatewayTimeout(u8, u32),
    /// No leader acknowledged what a worker reported.
    ResendReports(NodeId),
    /// A worker may return the requests that it has refused.
    ReturnRefused(NodeId),
    /// An input of the script happens.
    ScriptStep(u32),
    /// A message arrives, or is lost.
    Deliver(u32),
    /// A lost message is sent again.
    Resend(u32),
    /// A running task ends or leaves for an I/O, or its slice is over.
    TaskStop {
        node: NodeId,
        task: TaskId,
        /// Its low byte: a timer has eight bytes.
        attempt: u8,
    },
    /// The I/O of a task is done.
    Unblock {
        node: NodeId,
        task: TaskId,
    },
    /// A task returns from its I/O to the central queue.
    CentralUnblock {
        control: ReplicaId,
        task: TaskId,
    },
    /// A server's queue changes its order by itself.
    Boost(ServerId),
    /// So does the central queue.
    BoostCentral(ReplicaId),
    /// Something happens to a container on a worker.
    Container {
        node: NodeId,
        container: ContainerId,
    },
    /// A worker says that it is alive.
    Heartbeat(NodeId),
    /// The detector of a control node looks at how long a worker has been silent.
    Suspect {
        control: ReplicaId,
        node: NodeId,
    },
    /// Containers have been bound to a lost worker for long enough.
    Evict {
        control: ReplicaId,
        node: NodeId,
    },
    /// The probe writes.
    Probe,
    // Those of `resilience`. An enum within this one would make every timer larger.
    /// A client of a closed loop has thought enough.
    ThinkEnd(u16, u32),
    /// The next attempt at a request.
    Attempt(RequestId),
    GiveUp(RequestId, Failure),
    Timeout(TaskId),
    /// A client withdraws its attempt, unless that has started.
    Patience(TaskId),
    /// A reply has reached its client.
    Answer(TaskId),
    /// The gateway has held a task back for long enough.
    GatewayRelease(TaskId),
    /// A task's work is done, and it calls the next layer.
    CallNextLayer(TaskId),
    /// The deadline of a running task.
    Expire(NodeId, TaskId),
    /// Half a period of the detector is over.
    Detect,
    /// A message between members arrives.
    Datagram(u32),
    Heal,
    Alarm(u16),
    /// A unit may fail.
    UnitFailure(NodeId),
    Repaired(NodeId),
    Takeover(NodeId),
    /// A failure domain fails, or is mended.
    FailureDomain(u16),
    Action(u32),
    // Those of `elastic`.
    /// The horizontal autoscaler at this place looks.
    ScaleService(u16),
    ScaleNodes,
    /// A node that was ordered has started.
    Provisioned,
    SpotNotice(NodeId),
    SpotEnd(NodeId),
    Rebalance,
    /// A node has received the whole of a shard.
    ShardCopied(NodeId),
    SampleTrend,
    // Those of `batch`.
    /// The next stage of the job at this place begins.
    BeginStage(u16),
    /// The batch scheduler looks again.
    Reschedule,
    Speculate,
}

const _: () = assert!(size_of::<Timer>() == 8);

impl World {
    #[inline(always)] // the loop and its one switch
    pub(super) fn on_timer(&mut self, timer: Timer, sink: &mut AnySink<'_>) {
        match timer {
            Timer::Arrival(source) => self.on_arrival(source, sink),
            Timer::TaskStop { node, task, attempt } => self.on_run_end(node, task, attempt, sink),
            Timer::Unblock { node, task } => self.on_unblock(node, task, sink),
            Timer::CentralUnblock { control, task } => self.on_central_unblock(control, task, sink),
            Timer::Boost(server) => self.on_boost(server, sink),
            Timer::BoostCentral(control) => self.on_boost_central(control, sink),
            Timer::Container { node, container } => self.on_container_due(node, container, sink),
            Timer::Deliver(slot) => self.on_message_due(slot, sink),
            Timer::Resend(slot) => self.on_resend(slot, sink),
            Timer::Heartbeat(node) => self.on_heartbeat_due(node, sink),
            Timer::Suspect { control, node } => self.on_suspect(control, node, sink),
            Timer::Evict { control, node } => self.on_evict(control, node, sink),
            Timer::Replica { control, index } => self.on_replica_timer(control, index, sink),
            Timer::Packet(slot) => self.on_packet(slot, sink),
            Timer::InboxDone(control) => self.on_inbox_done(control, sink),
            Timer::Synced(control) => self.on_synced(control, sink),
            Timer::Repair(control) => self.on_repair_due(control, sink),
            Timer::Probe => self.on_probe(sink),
            Timer::MembershipOperator => self.on_operator(sink),
            Timer::RetryDrafts(control) => self.on_retry_drafts(control),
            Timer::GatewayTimeout(kind, number) => self.on_gateway_timeout((kind, number), sink),
            Timer::ResendReports(node) => self.on_resend_reports(node, sink),
            Timer::ReturnRefused(node) => self.request_fit_check(node),
            Timer::ScriptStep(index) => self.on_script_step(index as usize, sink),
            Timer::BeginStage(_) | Timer::Reschedule | Timer::Speculate => self.on_batch_timer(timer, sink),
            Timer::ScaleService(_)
            | Timer::ScaleNodes
            | Timer::Provisioned
            | Timer::SpotNotice(_)
            | Timer::SpotEnd(_)
            | Timer::Rebalance
            | Timer::ShardCopied(_)
            | Timer::SampleTrend => self.on_elastic_timer(timer, sink),
            _ => self.on_resilience_timer(timer, sink),
        }
    }
}
