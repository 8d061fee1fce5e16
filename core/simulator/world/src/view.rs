//! The view: a snapshot of a run at one point in time, as plain data.
//!
//! The web page, the command line and the tests read these types. They have no behaviour and expose
//! no internals of the simulation. Colours, wording and layout are left to the consumer.

mod backlog;
mod batch;
mod container;
mod control;
mod disks;
mod elastic;
mod funnel;
mod gang;
mod job_task;
mod layer;
mod nulls;
mod prediction;
mod probe;
mod resilience;
mod scaling;

pub use backlog::{Backlog, BacklogState, BacklogTask};
pub use batch::{BatchJobView, BatchQueueView, BatchStageView, BatchStatus, BatchView};
pub use container::{
    ContainerCounts, ContainerStatus, ContainerView, DependencyView, DrainBlockerView, ServiceView,
};
pub use control::{ControlCounts, ControlView, EntryKind, EntryView, ProtocolView, TimerView};
pub use disks::DiskMetrics;
pub use elastic::{
    AutoscalerView, Bill, BillLine, CpuRecommendation, ElasticView, PoolMetrics, ShardMetrics,
};
// A funnel shows how the Kubernetes scheduler's filters and scores narrowed the nodes down to one.
pub use funnel::{FunnelNode, FunnelStage, FunnelView};
pub use gang::GangView;
pub use job_task::JobTask;
pub use layer::{BacklogMetrics, CacheMetrics, CallCounts, LayerView, ResourceUsage};
pub use prediction::{Delivery, Prediction};
pub use probe::{Failover, ProbeMetrics};
pub use resilience::{
    AlarmView, AvailabilityMetrics, ClientMetrics, ClientView, DetectorMetrics, FailureCount,
    HealingMetrics, ResilienceView, SpareOption, TierMetrics, Trend,
};
pub use scaling::AutoscalerIteration;

use nulls::serialize_with_nulls;
use serde::Serialize;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, RegionId, ReplicaId, Seq, TaskId, TenantId};
use switchyard_scenario::Binding;
use switchyard_trace::trace::{MessageKind, Site, Violation};

/// A snapshot of a run at one point in time.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct View {
    /// The simulated time of the snapshot.
    pub now: Time,
    /// The sequence number of the next event, which is the number of events so far.
    pub next: Seq,
    /// The end time of the run, or [`Time::NEVER`] if the scenario sets none.
    pub until: Time,
    /// Whether the run is over, with nothing left to happen.
    pub over: bool,
    // Early means on arrival, and late once a node has room.
    /// The point at which a task is bound to a node: early or late.
    pub binding: Binding,
    /// The active queue discipline.
    pub queue_policy: PolicyView,
    /// The active load balancing policy.
    pub balance_policy: PolicyView,
    /// The active placement policy.
    pub place_policy: PolicyView,
    /// The active predictor of task durations.
    pub predict_policy: PolicyView,
    /// The task classes, indexed by ID.
    pub classes: Vec<ClassView>,
    /// The protocol of the control plane; `None` with the control plane `none`.
    pub protocol: Option<ProtocolView>,
    /// The nodes of a replicated control plane, indexed by ID. Empty with the control plane `none`.
    pub control: Vec<ControlView>,
    /// The counters of the replicated control plane.
    pub control_tally: ControlCounts,
    // The gateway passes the clients' tasks to the control plane.
    /// The control node that the gateway believes to be the leader; `None` with the control plane
    /// `none`.
    pub gateway_leader: Option<ReplicaId>,
    /// The directed network links that are cut, as pairs of source and destination.
    pub cuts: Vec<(Site, Site)>,
    /// The first safety violation, if there was one.
    #[serde(rename = "broken")]
    pub violation: Option<Violation>,
    /// The event that reported the first safety violation.
    pub broken_at: Option<Seq>,
    /// The tasks that wait for a node: the central queue, followed by the shared queues of tiers.
    pub central: QueueView,
    /// The workers, indexed by ID, including removed ones.
    pub workers: Vec<WorkerView>,
    /// The services, indexed by ID.
    pub services: Vec<ServiceView>,
    /// The containers, oldest first.
    pub containers: Vec<ContainerView>,
    /// The container counts across all services.
    pub container_tally: ContainerCounts,
    /// Containers that keep nodes from being drained.
    pub protected: Vec<DrainBlockerView>,
    /// The messages in flight, oldest first, at most four times [`MAX_ITEMS_SHOWN`] of them.
    pub messages: Vec<MessageView>,
    /// The task counts by state.
    pub tally: TaskCounts,
    /// The metrics of the run so far.
    pub metrics: Metrics,
}

/// The maximum number of items that a view includes from one list. The full length is reported
/// separately.
pub const MAX_ITEMS_SHOWN: usize = 64;

/// An active policy.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PolicyView {
    /// The name of the policy in scenario files.
    pub key: &'static str,
    /// The policy's parameters as pairs of key and value, as written in scenario files.
    pub params: Vec<(&'static str, switchyard_base::policy::Value)>,
}

impl PolicyView {
    #[doc(hidden)]
    pub fn from_policy<F: switchyard_base::policy::Family>(
        policy: &switchyard_base::policy::Policy<F>,
    ) -> Self {
        Self {
            key: policy.key(),
            params: policy.params().map(|(param, value)| (param.key, value.clone())).collect(),
        }
    }
}

/// A class of tasks.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClassView {
    /// The ID of the class.
    pub id: ClassId,
    /// The name of the class.
    pub name: String,
    /// The metrics of the tasks in this class.
    pub metrics: TaskSummary,
}

/// Tasks that wait, in the order in which they would run if nothing changed, at most
/// [`MAX_ITEMS_SHOWN`] of them.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct QueueView {
    /// The total number of waiting tasks.
    pub length: usize,
    /// The capacity of the queue, if it is bounded.
    pub limit: Option<u32>,
    /// The tasks at the front of the queue.
    pub tasks: Vec<TaskView>,
    /// The tasks that are blocked on I/O and will return to this queue, soonest first, at most
    /// [`MAX_ITEMS_SHOWN`] of them. They do not count as waiting in the queue.
    pub blocked: Vec<BlockedView>,
}

/// A task that is blocked on I/O.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BlockedView {
    /// The blocked task.
    pub task: TaskView,
    /// The time at which the I/O completes.
    pub until: Time,
}

/// A worker node.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct WorkerView {
    /// The ID of the worker.
    pub id: NodeId,
    /// The name of the worker.
    pub name: String,
    /// The region of the worker.
    pub region: RegionId,
    /// The region's name; empty when the scenario has none.
    pub region_name: String,
    /// The actual health of the worker.
    pub health: Health,
    /// Whether the failure detector believes, rightly or wrongly, that the worker is down.
    pub suspected: bool,
    /// Whether the worker is being drained or has been, and so gets no new work.
    pub cordoned: bool,
    /// The taints that keep containers off the worker, each as `key=value`.
    pub taints: Vec<String>,
    /// The control node that the worker believes to be the leader; `None` with the control plane
    /// `none`.
    pub leader: Option<ReplicaId>,
    /// The highest term that the worker has seen. It refuses orders from earlier terms.
    pub term: u32,
    /// The number of the worker's reports that no leader has acknowledged yet.
    pub unacknowledged: u32,
    /// The number of task results on the worker's disk, in a scenario with `disks.results`.
    pub results: u32,
    /// The number of results on the worker's disk that are corrupted.
    pub results_corrupted: u32,
    /// The current speed. At speed 1, the worker does one second of work per second.
    pub speed: f64,
    /// The speed with which the worker was created.
    pub nominal_speed: f64,
    /// The fraction of `speed` at which each task runs. It is below 1 when the worker shares its
    /// processors among more tasks than it has processors.
    pub part: f64,
    /// The relative share of the tasks that the worker should get.
    pub weight: u32,
    /// The price of the worker per hour, if the scenario states one.
    pub price: Option<f64>,
    /// The worker's total resources: processors, memory, disk.
    pub capacity: [f64; 3],
    /// The part of `capacity` that running tasks hold.
    pub used: [f64; 3],
    /// The running tasks, including those that wait for their calls.
    pub running: Vec<TaskView>,
    /// The worker's local queue.
    pub queue: QueueView,
    /// The mean fraction of the worker's processors that were in use while it was up.
    pub utilisation: f64,
    /// The number of tasks that the worker has finished.
    pub finished: u64,
}

/// The health of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "NodeHealth"))]
#[serde(rename_all = "snake_case")]
pub enum Health {
    /// The node works normally.
    Up,
    /// The node works, but below its nominal speed.
    Slow,
    /// The node is frozen.
    Paused,
    /// The node is down.
    Crashed,
    /// The node has been taken out of service.
    Removed,
}

/// A task.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TaskView {
    /// The ID of the task.
    pub id: TaskId,
    /// The name of the task.
    pub name: String,
    /// The class of the task.
    pub class: ClassId,
    /// The tenant that owns the task.
    pub tenant: TenantId,
    /// The priority of the task. A smaller number goes first.
    pub priority: i32,
    /// The arrival time.
    pub arrival: Time,
    /// The total work of the task.
    pub work: Duration,
    /// The work that remains to be done.
    pub remaining: Duration,
    /// The predicted total work, which the policies use for their decisions.
    pub predicted: Duration,
    /// The time at which the task entered this queue or, if it is running, last started to run.
    pub since: Time,
    /// The deadline, or [`Time::NEVER`] (null in JSON) if the task has none.
    #[serde(serialize_with = "null_for_never")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Time>"))]
    pub deadline: Time,
    /// The resources that the task needs while it runs: processors, memory, disk.
    pub demand: [f64; 3],
    /// The number of times that the task has been assigned to a node.
    pub attempt: u32,
}

fn null_for_never<S: serde::Serializer>(time: &Time, serializer: S) -> Result<S::Ok, S::Error> {
    if *time == Time::NEVER && serializer.is_human_readable() {
        serializer.serialize_none()
    } else {
        time.serialize(serializer)
    }
}

/// The full details of one task, as shown in the web page's inspector.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct TaskDetail {
    /// The basic attributes of the task.
    pub task: TaskView,
    /// The task's routing key, if it has one.
    pub key: Option<String>,
    // The ledger is the control plane's replicated record of tasks and nodes.
    /// The status of the task in the ledger.
    pub status: TaskStatus,
    /// The node to which the task was last assigned.
    pub node: Option<NodeId>,
    /// The time at which the task first started to run.
    pub first_run: Option<Time>,
    /// The time at which the current I/O completes, if the task is blocked.
    pub blocked: Option<Time>,
    /// The time at which the ledger recorded the task as completed.
    pub completed: Option<Time>,
}

/// A task in the dependency graph, with the properties that are fixed for the whole run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct VertexView {
    /// The name of the task, or empty if it has none.
    pub name: String,
    /// The class of the task.
    pub class: ClassId,
    /// The total work of the task.
    pub work: Duration,
    /// The indices of the vertices that the task depends on.
    pub after: Vec<u32>,
    /// The length of the longest chain of tasks that precede this one.
    pub level: u32,
    /// Whether the task is on the critical path, the path through the graph with the most work.
    /// Exactly one path is marked: ties go to the path through the lowest indices.
    pub critical: bool,
}

/// The progress of a task in the dependency graph.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct VertexProgress {
    /// The ID of the task, once it has arrived.
    pub task: Option<TaskId>,
    /// The status of the task, once the ledger has recorded it.
    pub status: Option<TaskStatus>,
    /// Whether the task is running.
    pub running: bool,
    /// Whether the task no longer waits for any dependency.
    pub free: bool,
    /// The node to which the task was last assigned.
    pub node: Option<NodeId>,
}

/// The status of a task in the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum TaskStatus {
    /// The task is recorded and waits for a node.
    Waiting,
    /// The task is assigned to a node, where it is queued or running.
    Assigned,
    /// The task is completed.
    Completed,
    /// The task was rejected.
    Rejected,
}

/// A message in flight. It has covered the fraction (now − sent) / (due − sent) of its path.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct MessageView {
    /// The event that sent the message.
    pub id: Seq,
    /// The sender.
    pub from: Site,
    /// The recipient.
    pub to: Site,
    /// The time at which the message was sent.
    pub sent: Time,
    /// The time at which the message arrives.
    pub due: Time,
    /// The kind of message.
    pub what: MessageKind,
    /// The task that the message is about, with its class.
    pub task: Option<(TaskId, ClassId)>,
    /// Whether the network will drop the message.
    pub lost: bool,
    /// Whether the message grants or refuses a request; `None` if it is not such a reply.
    pub granted: Option<bool>,
}

/// Task counts. `arrived` is the sum of `submitting`, `waiting`, `running`, `completed` and
/// `rejected`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "Tally"))]
pub struct TaskCounts {
    /// The number of tasks that clients have sent.
    pub arrived: u64,
    /// The number of tasks that are sent but not yet recorded in the ledger.
    pub submitting: u64,
    /// The number of tasks that are in the central queue or a worker's queue, in transit to a
    /// worker, or blocked on I/O.
    pub waiting: u64,
    /// The number of running tasks.
    pub running: u64,
    /// The number of tasks recorded as completed.
    pub completed: u64,
    /// The number of rejected tasks.
    pub rejected: u64,
    /// The number of times that a task was taken away from its node and requeued, for example
    /// because the node was lost.
    pub requeued: u64,
    // An order tells a worker to run a task, and a report tells the leader of the result.
    /// Orders and reports refused because their attempt number was not the current one.
    pub fenced: u64,
    /// The number of times that a task was assigned to a different node than the previous task with
    /// the same key.
    pub moved: u64,
    /// The number of times that a running task was preempted or recalled. The end of a time slice
    /// does not count.
    pub preempted: u64,
}

/// The metrics of a run so far. Once the run is over, its times also cover the open work: a task or
/// a request counts with its time so far wherever that raises a statistic.
#[derive(Clone, Debug, Default, PartialEq)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Metrics {
    /// The statistics of all tasks that arrived after the warm-up.
    pub all: TaskSummary,
    /// The time from the first arrival to the last completion, in seconds. If the run ends with
    /// open tasks, it lasts until that end.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub makespan: f64,
    /// The number of tasks completed per second since the end of the warm-up.
    pub throughput: f64,
    /// Busy processor time divided by the processor time of all nodes while they were up,
    /// since the end of the warm-up.
    pub utilisation: f64,
    /// Mean number of tasks in the system (waiting, running or blocked on I/O) since the end of the
    /// warm-up.
    pub mean_in_system: f64,
    /// Mean number of tasks that neither run nor do I/O, since the end of the warm-up.
    pub mean_waiting: f64,
    /// The mean absolute difference between the predicted and the actual work of completed tasks,
    /// in seconds.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub prediction_error: f64,
    /// Jain's fairness index of the nodes' utilisation: 1 when all are equally busy, 1/n when one
    /// does it all.
    pub balance: f64,
    /// Jain's fairness index of the tenants' mean slowdowns: 1 when all tenants were slowed down
    /// alike. Tenants that complete nothing count too. With fewer than two tenants, it is the index
    /// of the tasks' slowdowns.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub fairness: f64,
    /// The number of tasks that missed their deadline: completed late, rejected, or overdue and
    /// unfinished.
    pub missed: u64,
    /// The total cost of the nodes: each node's price multiplied by its time in service. It is
    /// `None` unless every node has a price.
    pub cost: Option<f64>,
    /// The part of `cost` that went into busy processors.
    pub cost_used: Option<f64>,
    /// The time series of the run.
    pub series: Series,
    // The probe client sends writes to measure the control plane.
    /// The measurements of the probe client, in a scenario with `compare`.
    #[cfg_attr(feature = "schema", schemars(skip_serializing_if = "Option::is_none"))]
    pub probe: Option<ProbeMetrics>,
    /// Clients, detection, healing, alarms and availability, where the run has any of them.
    #[cfg_attr(feature = "schema", schemars(skip_serializing_if = "Option::is_none"))]
    pub resilience: Option<Box<ResilienceView>>,
    /// Autoscalers, the bill and data, where the run has autoscalers, sharded data, or containers
    /// that serve a task class.
    #[cfg_attr(feature = "schema", schemars(skip_serializing_if = "Option::is_none"))]
    #[cfg_attr(feature = "schema", schemars(with = "Option<ElasticView>"))]
    pub elastic: Option<switchyard_scenario::Shared<ElasticView>>,
    /// Batch jobs and their queues, where the run has jobs.
    #[cfg_attr(feature = "schema", schemars(skip_serializing_if = "Option::is_none"))]
    #[cfg_attr(feature = "schema", schemars(with = "Option<BatchView>"))]
    pub batch: Option<switchyard_scenario::Shared<BatchView>>,
    /// Corrupted data, in a scenario with `disks`.
    #[cfg_attr(feature = "schema", schemars(skip_serializing_if = "Option::is_none"))]
    pub disks: Option<DiskMetrics>,
}

serialize_with_nulls!(Metrics as metrics {
    all,
    makespan if metrics.series.completed.iter().any(|count| *count > 0),
    throughput, utilisation, mean_in_system, mean_waiting,
    prediction_error if metrics.all.tasks > 0,
    balance,
    fairness if metrics.all.tasks > 0,
    missed, cost, cost_used, series;
    probe, resilience, elastic, batch, disks
});

/// Statistics of tasks, with times in seconds. Percentiles use the nearest rank: the
/// smallest observed value such that at least p percent are no larger. Beyond the first 1,024 tasks
/// they come from a histogram with a relative bucket width of 1/64, so they are at most 1.6 % too
/// high.
#[derive(Clone, Debug, Default, PartialEq)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "Summary"))]
pub struct TaskSummary {
    /// The number of completed tasks.
    pub tasks: u64,
    /// The time from a task's arrival until it first runs.
    pub response: Stat,
    /// The turnaround time minus the time that a task ran or did I/O.
    pub wait: Stat,
    /// The time from a task's arrival until the ledger records it as completed.
    pub turnaround: Stat,
    /// The turnaround time divided by a task's work; 1 is best.
    pub slowdown: Stat,
    /// Jain's fairness index of the slowdowns: 1 when all tasks were slowed down alike.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub fairness: f64,
    /// The number of tasks with a deadline that were completed, or are unfinished and past it.
    pub due: u64,
    /// The number of tasks that were completed after their deadline, or are unfinished and past it.
    pub late: u64,
    /// The maximum lateness (completion time minus deadline) in seconds, which is negative if all
    /// tasks were on time. In this field and in `mean_tardiness`, an unfinished task past its
    /// deadline counts as if it ended now.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub max_lateness: f64,
    /// The mean tardiness of tasks with a deadline, in seconds: the time from deadline to
    /// completion, or 0 for a task that was on time.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub mean_tardiness: f64,
    /// Mean turnaround in which each task counts by its weight, seconds.
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub weighted_turnaround: f64,
    /// The part of `late` that is unfinished.
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub overdue: u64,
    /// The longest turnaround time of a completed task, in seconds.
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub longest_completed: f64,
}

serialize_with_nulls!(TaskSummary as summary {
    tasks, response, wait, turnaround, slowdown,
    fairness if summary.tasks > 0,
    due, late,
    max_lateness if summary.due > 0,
    mean_tardiness if summary.due > 0,
    weighted_turnaround if summary.tasks > 0,
});

/// The mean, percentiles and maximum of one measurement over many tasks. Without samples, they are
/// 0 here and `null` in JSON.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[allow(missing_docs)]
pub struct Stat {
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub mean: f64,
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub p50: f64,
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub p90: f64,
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub p95: f64,
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub p99: f64,
    #[cfg_attr(feature = "schema", schemars(with = "Option<f64>"))]
    pub max: f64,
    /// Whether anything was measured.
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub has_samples: bool,
}

serialize_with_nulls!(Stat as stat {
    mean if stat.has_samples,
    p50 if stat.has_samples,
    p90 if stat.has_samples,
    p95 if stat.has_samples,
    p99 if stat.has_samples,
    max if stat.has_samples,
});

/// Time series in buckets of equal width. The width doubles whenever there would be more than
/// [`SERIES_BUCKETS`] buckets.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Series {
    /// The width of a bucket.
    pub width: Duration,
    /// Mean number of waiting tasks in each bucket.
    pub waiting: Vec<f32>,
    /// Mean number of running tasks in each bucket.
    pub running: Vec<f32>,
    /// Tasks completed in each bucket.
    pub completed: Vec<u32>,
    /// The share of all processors in service that was in use in each bucket.
    pub busy: Vec<f32>,
    /// The turnaround times of completed tasks.
    pub latency: Latency,
}

/// Turnaround times of completed tasks, in seconds: percentiles over time, in at most
/// [`LATENCY_BUCKETS`] buckets of equal width, and the distribution over the whole run. Percentiles
/// use the nearest rank and are too high by at most 1/16.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Latency {
    /// The width of a bucket.
    pub width: Duration,
    /// The median turnaround of the tasks completed in each bucket, or 0 for an empty bucket.
    pub p50: Vec<f32>,
    /// The 95th percentile of the turnaround in each bucket.
    pub p95: Vec<f32>,
    /// The 99th percentile of the turnaround in each bucket.
    pub p99: Vec<f32>,
    /// The histogram of the whole run, as ascending pairs of inclusive upper bound and task count.
    /// Empty bars are omitted. There are two bars per power of two.
    pub bars: Vec<(f64, u32)>,
}

/// The maximum number of time buckets in a [`Latency`].
pub const LATENCY_BUCKETS: usize = 32;

/// The maximum number of buckets in a [`Series`].
pub const SERIES_BUCKETS: usize = 512;

/// An interval in which a task ran or did I/O on a node: one bar of the Gantt chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Span {
    /// The node that the task was on.
    pub node: NodeId,
    /// The ID of the task.
    pub task: TaskId,
    /// Whether the task ran or did I/O.
    pub stretch: TaskPhase,
    /// The class of the task.
    pub class: ClassId,
    /// The attempt number.
    pub attempt: u32,
    /// The start time.
    pub start: Time,
    /// The end time, or `None` while the task runs. The end of an I/O is known from its start.
    pub end: Option<Time>,
    /// The reason why the span ended.
    pub outcome: Outcome,
    /// The lane on the node, counted from 0: a node that runs several tasks at once has several.
    /// I/O has lanes of its own.
    pub lane: u16,
    /// The event that began the span.
    pub started: Seq,
}

/// The activity of a task during a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Stretch"))]
#[serde(rename_all = "snake_case")]
pub enum TaskPhase {
    /// The task runs.
    Run,
    /// The task does I/O.
    Io,
}

/// The reason why a task's span ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "SpanOutcome"))]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The span has not ended yet.
    Running,
    /// The task was done.
    Finished,
    /// The task was preempted by another, or its time slice ended.
    Preempted,
    /// The task blocked on I/O.
    Blocked,
    /// The node was lost or taken out of service.
    Lost,
}
