//! The settings of a test, with Maelstrom's defaults, and their bounds.

use super::services::SERVICES;
use super::{Nemesis, Topology};
use switchyard_base::clock::Duration;
use switchyard_base::dist::Distribution;
use switchyard_base::hint::truncate_for_message;
use switchyard_history::workload::{Options, Workload};

/// The maximum number of nodes in a test.
pub const NODES_MAX: usize = 100;
const WORKERS_MAX: usize = 10_000;
/// The maximum expected number of operations in a test.
pub(super) const OPERATIONS_MAX: usize = 1_000_000;
const TIME_MAX: Duration = Duration::from_secs(86_400);
/// The maximum expected number of faults of one kind in a test.
const FAULTS_MAX: u64 = 10_000;

/// The settings that determine a run, together with the seed and the nodes' program.
#[derive(Clone, Debug, PartialEq)]
pub struct TestSettings {
    /// The workload that the clients run.
    pub workload: Workload,
    /// The names of the nodes.
    pub nodes: Vec<String>,
    /// The number of client workers. Each has at most one pending operation, and always uses the
    /// same node.
    pub concurrency: usize,
    /// The time during which operations are issued.
    pub time_limit: Duration,
    /// The total number of operations per second, across all workers.
    pub rate: f64,
    /// The mean latency between servers.
    pub latency: Duration,
    /// The distribution of latencies around their mean.
    pub latency_distribution: LatencyDistribution,
    /// The kinds of faults.
    pub nemeses: Vec<Nemesis>,
    /// The mean duration of a fault, and of the gap between two faults of one kind.
    pub nemesis_interval: Duration,
    /// The share of messages that `loss` and `duplicate` affect while they last.
    pub nemesis_probability: f64,
    /// The topology that the `broadcast` workload suggests to the nodes.
    pub topology: Topology,
    /// The number of keys that transactions and `kafka` use at a time.
    pub key_count: usize,
    /// The maximum number of steps in a transaction.
    pub max_txn_length: usize,
    /// The number of writes after which a key is replaced by a fresh one.
    pub max_writes_per_key: u64,
    /// The time that a node may take to answer `init` or `topology`.
    pub init_timeout: Duration,
    /// The isolation levels and the availability that are demanded.
    pub checks: Options,
    /// The performance limits, if the test is a predefined challenge that has any.
    pub thresholds: Option<Thresholds>,
    /// Whether the strict verdict, which checks more than Maelstrom does, requires each node to
    /// read a value that another node has written.
    pub needs_replication: bool,
}

/// The distribution of latencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LatencyDistribution {
    /// Always the mean.
    Constant,
    /// A uniform distribution from 0 to just below twice the mean.
    Uniform,
    /// An exponential distribution, with no upper bound.
    Exponential,
}

/// Exclusive upper limits on the performance metrics of a broadcast test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Thresholds {
    /// The limit on messages between servers per operation.
    pub messages_per_operation: u64,
    /// The limit on the median stable latency (the time until all reads include a value), in
    /// milliseconds.
    pub median_ms: u64,
    /// The limit on the maximum stable latency, in milliseconds.
    pub maximum_ms: u64,
}

impl LatencyDistribution {
    /// Every distribution by its name.
    pub const ALL: [(&str, Self); 3] = [
        ("constant", Self::Constant),
        ("uniform", Self::Uniform),
        ("exponential", Self::Exponential),
    ];

    pub(super) fn with_mean(self, mean: Duration) -> Distribution {
        match self {
            Self::Uniform if !mean.is_zero() => {
                Distribution::Uniform { low: Duration::ZERO, high: Duration(2 * mean.0 - 1) }
            }
            Self::Exponential if !mean.is_zero() => Distribution::Exponential { mean },
            _ => Distribution::Fixed(mean),
        }
    }
}

impl TestSettings {
    /// Creates a test with Maelstrom's default options.
    pub fn new(workload: Workload) -> Self {
        Self {
            workload,
            nodes: (1..=5).map(|number| format!("n{number}")).collect(),
            concurrency: 5,
            time_limit: Duration::from_secs(60),
            rate: 5.0,
            latency: Duration::ZERO,
            latency_distribution: LatencyDistribution::Constant,
            nemeses: Vec::new(),
            nemesis_interval: Duration::from_secs(10),
            nemesis_probability: 0.2,
            topology: Topology::Grid,
            key_count: 10,
            max_txn_length: 4,
            max_writes_per_key: 16,
            init_timeout: Duration::from_secs(10),
            checks: Options::default(),
            thresholds: None,
            needs_replication: false,
        }
    }

    /// Returns the node names that `--node-count` generates.
    pub fn node_names(count: usize) -> Vec<String> {
        (0..count).map(|number| format!("n{number}")).collect()
    }

    /// Returns the time that a client waits for a reply.
    pub(super) fn client_timeout(&self) -> Duration {
        match self.workload {
            Workload::LinKv => Duration(10 * self.latency.0).max(Duration::SECOND),
            _ => Duration::from_secs(5),
        }
    }

    /// Checks that the settings are valid.
    ///
    /// # Errors
    /// Returns an error if a value is out of bounds, with the first such command-line flag and what
    /// was expected.
    pub fn check(&self) -> Result<(), String> {
        let expect = |holds: bool, flag: &str, expected: &str| {
            if holds { Ok(()) } else { Err(format!("--{flag}: expected {expected}")) }
        };
        let is_share = |share: f64| (0.0..=1.0).contains(&share);

        expect(
            (1..=NODES_MAX).contains(&self.nodes.len()),
            "node-count",
            &format!("1 to {NODES_MAX} nodes"),
        )?;
        for (index, name) in self.nodes.iter().enumerate() {
            let expected = "up to 32 letters, digits, - and _, without a c in front, and not the name of a service";
            expect(
                is_valid_node_name(name),
                "nodes",
                &format!("{expected}, but found {:?}", truncate_for_message(name)),
            )?;
            expect(!self.nodes[..index].contains(name), "nodes", &format!("{name} only once"))?;
        }

        expect(
            (1..=WORKERS_MAX).contains(&self.concurrency),
            "concurrency",
            &format!("1 to {WORKERS_MAX} workers"),
        )?;
        let has_groups = self.workload != Workload::LinKv
            || self.concurrency.is_multiple_of(2 * self.nodes.len());
        expect(
            has_groups,
            "concurrency",
            "a multiple of 2n, since lin-kv has 2 workers for each node and key",
        )?;

        expect(self.time_limit <= TIME_MAX, "time-limit", "at most a day")?;
        let is_bounded =
            self.rate >= 0.0 && self.rate * self.time_limit.as_secs_f64() <= OPERATIONS_MAX as f64;
        expect(
            is_bounded,
            "rate",
            &format!("0 to {OPERATIONS_MAX} operations within the time limit"),
        )?;
        expect(self.latency <= TIME_MAX, "latency", "at most a day")?;

        let shortest = Duration(self.time_limit.0 / FAULTS_MAX).max(Duration::from_millis(1));
        let is_bounded =
            self.nemeses.is_empty() || (shortest..=TIME_MAX).contains(&self.nemesis_interval);
        expect(is_bounded, "nemesis-interval", &format!("{shortest} to a day"))?;
        expect(is_share(self.nemesis_probability), "nemesis-probability", "0 to 1")?;

        expect(self.checks.availability.is_none_or(is_share), "availability", "total, or 0 to 1")?;
        expect((1..=1_000).contains(&self.key_count), "key-count", "1 to 1000")?;
        expect((1..=100).contains(&self.max_txn_length), "max-txn-length", "1 to 100")?;
        expect(self.max_writes_per_key > 0, "max-writes-per-key", "at least 1")?;
        expect(
            (Duration(1)..=TIME_MAX).contains(&self.init_timeout),
            "hang-timeout",
            "more than 0, and at most a day",
        )
    }
}

/// Returns whether `name` is a valid node name. It is also used as a file name, and appears
/// unescaped in messages. Names that begin with `c` are reserved for clients, and `SERVICES` for
/// Maelstrom's services, such as `lin-kv`.
fn is_valid_node_name(name: &str) -> bool {
    (1..=32).contains(&name.len())
        && name.chars().all(|ch| ch.is_ascii_alphanumeric() || "-_".contains(ch))
        && !name.starts_with('c')
        && !SERVICES.contains(&name)
}
