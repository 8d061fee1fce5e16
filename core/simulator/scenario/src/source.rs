//! The sources of a workload, their tasks, and the attributes that both may set.

use crate::{
    Arrivals, Binding, CacheSpec, Call, Calls, DEFAULT_CLASS, Distribution, Keys, OnCrash,
    ServiceTime, is_default, is_zero,
};
use serde::{Deserialize, Serialize};
use smart_default::SmartDefault;
use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::Stack;
use switchyard_base::program;
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::guard::Guard;
use switchyard_policies::queue::QueuePolicy;
use switchyard_policies::retry::RetryPolicy;

/// Adds the task attributes to a struct. `$default` starts the sentence that documents each
/// default. `#[serde(flatten)]` is not used, because it would lose the position of an error. A
/// file is written with its keys in the order of the fields.
macro_rules! with_task_attributes {
    ($default:literal, $(#[$meta:meta])* pub struct $name:ident { $($body:tt)* }
     $(followed by { $($rest:tt)* })?) => {
        $(#[$meta])*
        #[derive(Clone, Debug, SmartDefault, PartialEq, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(deny_unknown_fields)]
        pub struct $name {
            $($body)*
            /// Priority of a task: a smaller number runs first.
            #[doc = concat!($default, "0.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub priority: Option<i32>,
            /// CPU cores that a task holds while it runs.
            #[doc = concat!($default, "1.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub cpu: Option<f64>,
            /// Memory that a task holds while it runs, in the unit of the nodes' `memory`.
            #[doc = concat!($default, "0.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub memory: Option<f64>,
            /// Disk space that a task holds while it runs, in the unit of the nodes' `disk`.
            #[doc = concat!($default, "0.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub disk: Option<f64>,
            /// Relative deadline: the time from a task's arrival by which it should be done.
            #[doc = concat!($default, "no deadline.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub deadline: Option<Duration>,
            /// The user's estimate of a task's work, read by the predictors `estimate` and
            /// `least_squares`.
            #[doc = concat!($default, "no estimate.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub estimate: Option<Duration>,
            /// Weight of a task under proportional-share and weighted policies, such as its number
            /// of lottery tickets.
            #[doc = concat!($default, "1.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub weight: Option<u32>,
            /// Period of a task, by which rate-monotonic scheduling ranks it; it does not make the
            /// task repeat.
            #[doc = concat!($default, "the interval of `deterministic` arrivals, or no period.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub period: Option<Duration>,
            /// I/O bursts, during which a task releases its CPU.
            #[doc = concat!($default, "no I/O.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub io: Option<Io>,
            /// Tenant that owns a task, for the fair-share policies. Only tenants that `workload`
            /// names exist.
            #[doc = concat!($default, "one unnamed tenant.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub tenant: Option<String>,
            /// Region of the client that sends a task.
            #[doc = concat!($default, "the unnamed region.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub region: Option<String>,
            /// Routing key, such as a session or user ID: hashing balancers send equal keys to the
            /// same node.
            #[doc = concat!($default, "a unique key per task.")]
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub key: Option<String>,
            $($($rest)*)?
        }

        impl $name {
            /// Returns the task attributes that this value sets.
            pub fn declared_attributes(&self) -> DeclaredAttributes<'_> {
                DeclaredAttributes {
                    priority: self.priority,
                    cpu: self.cpu,
                    memory: self.memory,
                    disk: self.disk,
                    deadline: self.deadline,
                    estimate: self.estimate,
                    weight: self.weight,
                    period: self.period,
                    io: self.io,
                    tenant: self.tenant.as_deref(),
                    region: self.region.as_deref(),
                    key: self.key.as_deref(),
                }
            }
        }
    };
}

with_task_attributes! {
"Default: ",
/// Task source: a list of `tasks`, or tasks generated from `arrivals` (or `think`) and `service`.
pub struct Source {
    /// Class name of the source's tasks, by which metrics and colours are grouped. A further source
    /// of a class takes the keys of the tier from the first, unless it sets its own. Outside the
    /// default class, it also takes `nodes`, `calls`, `key` or `keys`, `timeout` and `retry`.
    #[serde(default = "default_class")]
    #[default(default_class())]
    pub class: String,
    /// Explicit list of tasks, instead of `arrivals`. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tasks: Vec<TaskSpec>,
    /// Arrival process of generated tasks; needs `service`. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "crate::schema::arrivals"))]
    pub arrivals: Option<Arrivals>,
    /// Service time distribution: the work of a generated task, as time on a worker of speed 1.
    /// Required unless the source lists its `tasks`. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "crate::schema::service"))]
    pub service: Option<ServiceTime>,
    /// Key distribution from which generated tasks draw their routing keys, instead of one `key`.
    /// Default: a unique key per task.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keys: Option<Keys>,
    /// Maximum number of generated tasks. Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<u64>,
    /// Time at which the source starts generating tasks. Default 0 s.
    #[serde(default, skip_serializing_if = "is_default")]
    pub start: Time,
    /// Time at which the source stops generating tasks. Default: the end of the run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub end: Option<Time>,
    /// Number of clients that share the source's requests, each with its own guards. Default 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clients: Option<u32>,
    /// Think time of a closed loop, instead of `arrivals`: each client waits this long, sends a
    /// request and waits for its outcome. Default: an open loop.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub think: Option<Distribution>,
    /// Downstream class that each task calls when its own work is done, or a list of calls that it
    /// makes in turn. A class that is only called needs no `arrivals`, and without a `priority` its
    /// calls have that of their caller. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(schema_with = "crate::schema::calls"))]
    pub calls: Option<Calls>,
    /// Workers that may run the source's tasks, each by its name, its group, its node pool, its
    /// region or a label. Default: all workers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<String>"))]
    pub nodes: Option<Vec<String>>,
    /// Timeout of one attempt, for this source. For a message, it starts when a consumer takes the
    /// message. Default: `policies.client.timeout`, or none for a message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeout: Option<Duration>,
    /// Retry policy for this source. Default: `policies.retry`, or none for a message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retry: Option<RetryPolicy>,
    /// Share of poison requests, from 0 to 1: each crashes every worker that runs it. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub poison: f64,
}
followed by {
    /// Whether a task keeps its CPU on the worker until its calls are answered, as a thread of a
    /// pool does. Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub holds_worker: bool,
    /// Name of the service whose containers run the tasks of the class. Default: the service that
    /// `autoscale` names for the class, or none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub served_by: Option<String>,
    /// Patience: the time after which a client withdraws an attempt that has not started, which
    /// counts as a timeout. Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub patience: Option<Distribution>,
    /// Maximum number of requests in progress on each replica. A request holds its thread until it
    /// is answered, and the working threads share the replica's cores. Default: a request takes
    /// whole cores while it works.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub threads: Option<u32>,
    /// Load balancer that picks a replica of this tier. Default: `policies.balance`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub balance: Option<BalancePolicy>,
    /// Queue discipline of this tier. Default: `policies.queue`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub queue: Option<QueuePolicy>,
    /// Maximum number of waiting requests per queue of this tier. Default: `policies.queue_limit`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub queue_limit: Option<u32>,
    /// Binding of this tier: `late` gives it one shared queue, from which a replica takes a request
    /// when it has a free thread or core. Default: `policies.binding`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub binding: Option<Binding>,
    /// Size of the connection pool that each calling replica has for this tier. All its calls to
    /// the tier share the pool, except those that set `connections`. Default: no limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<u32>,
    /// Class whose tier also serves this class, with the same replicas, threads and queues.
    /// Default: the class has its own tier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tier: Option<String>,
    /// Admission control for the requests of this class; `[]` means none. Default:
    /// `policies.admit`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub admit: Option<Stack<Admit>>,
    /// Guards of each client and each calling replica of this class; `[]` means none. Default:
    /// `policies.guard`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub guard: Option<Stack<Guard>>,
    /// Outcome of a client's request, or of an asynchronous call from a shared queue, whose replica
    /// crashes. Other calls always fail. Default `rerun`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_crash: Option<OnCrash>,
    /// Cache on each replica: a hit is answered at once, and a miss makes the class's `calls`.
    /// Default: no cache.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(deserialize_with = "program::read_unless_small")]
    pub cache: Option<CacheSpec>,
    /// Whether a retry of a request of this class avoids the replica that just failed. Default
    /// false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub avoid_failed: bool,
}
}

/// Attributes of a task besides its arrival and work; `None` where one is not set.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[allow(missing_docs)]
pub struct DeclaredAttributes<'a> {
    pub priority: Option<i32>,
    pub cpu: Option<f64>,
    pub memory: Option<f64>,
    pub disk: Option<f64>,
    pub deadline: Option<Duration>,
    pub estimate: Option<Duration>,
    pub weight: Option<u32>,
    pub period: Option<Duration>,
    pub io: Option<Io>,
    pub tenant: Option<&'a str>,
    pub region: Option<&'a str>,
    pub key: Option<&'a str>,
}

impl DeclaredAttributes<'_> {
    /// Returns these attributes, taking the unset ones from `defaults`.
    #[must_use]
    pub fn or(self, defaults: Self) -> Self {
        Self {
            priority: self.priority.or(defaults.priority),
            cpu: self.cpu.or(defaults.cpu),
            memory: self.memory.or(defaults.memory),
            disk: self.disk.or(defaults.disk),
            deadline: self.deadline.or(defaults.deadline),
            estimate: self.estimate.or(defaults.estimate),
            weight: self.weight.or(defaults.weight),
            period: self.period.or(defaults.period),
            io: self.io.or(defaults.io),
            tenant: self.tenant.or(defaults.tenant),
            region: self.region.or(defaults.region),
            key: self.key.or(defaults.key),
        }
    }
}

/// I/O pattern: after each CPU burst of `every`, the task releases its CPU for `length`. No I/O
/// follows the last burst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Io {
    /// CPU burst: the work between two I/O operations.
    pub every: Duration,
    /// Duration of one I/O operation.
    pub length: Duration,
}

with_task_attributes! {
"Default: that of its source, or else ",
/// Task that is listed explicitly.
pub struct TaskSpec {
    /// Task name. Default: `T1`, `T2` and so on, in order of arrival.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Class name; tasks of one source that arrive together keep their order across classes.
    /// Default: that of its source.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub class: Option<String>,
    /// Arrival time.
    #[serde(default)]
    pub arrival: Time,
    /// Service time (burst time) on a worker of speed 1.
    pub work: Duration,
    /// Dependencies: the names of the tasks that must finish before this one starts. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub after: Vec<String>,
    /// Output size, in the data unit of `network.bandwidth`: a dependent task on another node
    /// fetches it before it starts. Default 0.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub output: f64,
    /// Amount that the task fetches from each named task of `after`, instead of that task's whole
    /// `output`. Default: none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub inputs: BTreeMap<String, f64>,
}
followed by {
    /// I/O bursts at given points of the task's work, in order. They replace the `io` of its
    /// source. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub io_bursts: Vec<IoBurst>,
}
}

/// One I/O burst, during which a task releases its CPU.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct IoBurst {
    /// Work that the task has done in all when the burst begins. With 0 or all of its work, the
    /// task begins or ends with I/O, which needs early binding.
    pub after: Duration,
    /// Duration of the burst.
    pub length: Duration,
    /// Name of a device that serves one burst at a time, first come, first served. Default: none,
    /// and bursts overlap.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub device: String,
}

impl IoBurst {
    /// Creates a burst on `device`. An empty name means no device.
    pub fn new(after: Duration, length: Duration, device: &str) -> Self {
        Self { after, length, device: device.to_owned() }
    }

    /// Returns whether the burst is allowed under `binding`. Late binding forbids a burst at the
    /// very start or end of a task's `work`, because the task is on no worker then.
    pub fn is_allowed_under(&self, binding: Binding, work: Duration) -> bool {
        binding == Binding::Early || !(self.after.is_zero() || self.after == work)
    }
}

with_task_attributes! {
"Default: that of the class's source, or else ",
/// Tasks that a script step submits.
pub struct Submit {
    /// Class of the tasks, which the scenario must already have.
    pub class: String,
    /// Number of tasks.
    #[serde(default = "crate::one_u32")]
    #[default(1)]
    pub count: u32,
    /// Service time of each task on a worker of speed 1.
    pub work: Duration,
}
}

impl Source {
    /// Creates a source with an explicit list of `tasks`.
    pub fn from_tasks(class: String, tasks: Vec<TaskSpec>) -> Self {
        Self { class, tasks, ..Self::default() }
    }

    /// Returns the calls that the source itself lists. A further source of a class may instead have
    /// those of the first: see [`crate::Scenario::calls_of`].
    pub fn listed_calls(&self) -> &[Call] {
        self.calls.as_deref().unwrap_or_default()
    }

    /// Returns the workers that the source itself lists.
    pub fn listed_nodes(&self) -> &[String] {
        self.nodes.as_deref().unwrap_or_default()
    }

    /// Returns the mean arrivals per second while the source is active, in a run that ends at
    /// `until`. For a table that runs without an end, returns its peak.
    pub fn mean_rate(&self, until: Option<Time>) -> Option<f64> {
        let end = self.end.into_iter().chain(until).min();
        Some(self.arrivals.as_ref()?.mean_rate(self.start, end))
    }

    /// Returns the table of rates, if the arrivals follow one.
    pub fn rate_table(&self) -> Option<&crate::RateTable> {
        self.arrivals.as_ref()?.table()
    }

    /// Returns whether any listed task has its own I/O bursts.
    pub fn has_io_bursts(&self) -> bool {
        self.tasks.iter().any(|task| !task.io_bursts.is_empty())
    }
}

fn default_class() -> String {
    DEFAULT_CLASS.to_owned()
}
