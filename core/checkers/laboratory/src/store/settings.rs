//! The settings of a [`super::Store`]. Default values are omitted when serialising.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_scenario::is_default;
use switchyard_scenario::{Distribution, Keys};

/// The network's latency settings.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Network {
    /// The one-way latency of every link.
    pub latency: Distribution,
}

/// The clients A, B, C and so on. Each has one operation open at a time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Clients {
    /// The number of clients.
    #[serde(skip_serializing_if = "equals_number::<3>")]
    pub count: u32,
    /// The total number of random operations, in addition to the scripted ones.
    #[serde(skip_serializing_if = "is_default")]
    pub operations: u32,
    /// The relative frequency of each kind of operation.
    #[serde(skip_serializing_if = "is_default")]
    pub mix: OperationMix,
    /// The distribution of keys, which are named x, y, z, k4 and so on.
    #[serde(skip_serializing_if = "is_one_key")]
    pub keys: Keys,
    /// The time at which the clients start.
    #[serde(skip_serializing_if = "is_default")]
    pub start: Duration,
    /// The wait before each operation, or each round of a recipe.
    #[serde(skip_serializing_if = "is_default_think")]
    pub think: Distribution,
    /// The maximum time that a client waits for a reply.
    #[serde(skip_serializing_if = "equals_millis::<500>")]
    pub timeout: Duration,
}

/// The weight of each kind of operation. A kind that a file's `mix` omits has weight 0.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OperationMix {
    /// Reads of one key.
    #[serde(default, skip_serializing_if = "is_default")]
    pub read: u16,
    /// Writes, each of a unique value.
    #[serde(default, skip_serializing_if = "is_default")]
    pub write: u16,
    /// Compare-and-set from the value that the client saw last.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cas: u16,
    /// Transactions that read one key and write one.
    #[serde(default, skip_serializing_if = "is_default")]
    pub transaction: u16,
}

/// Replication without a leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Quorum {
    /// The number of replicas of each key.
    pub n: u32,
    /// The number of replies that a read waits for.
    pub r: u32,
    /// The number of acknowledgements that a write waits for.
    pub w: u32,
    /// The number of nodes in the ring. Defaults to `n`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub nodes: Option<u32>,
    /// Whether stale replicas are sent the newest version after a read completes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub read_repair: bool,
    /// Whether a read stores its result at `w` replicas before returning, and a write first queries
    /// `r` replicas for the highest version.
    #[serde(default, skip_serializing_if = "is_default")]
    pub write_back: bool,
    /// Whether other nodes substitute for unresponsive replicas and hand the writes over later
    /// (hinted handoff).
    #[serde(default, skip_serializing_if = "is_default")]
    pub sloppy: bool,
    /// The rule that reconciles two versions of a key.
    #[serde(default, skip_serializing_if = "is_default")]
    pub versions: ConflictResolution,
    /// The amount by which each client's clock is ahead, by client name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ahead: BTreeMap<String, Duration>,
}

/// A rule that reconciles two versions of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ConflictResolution {
    /// The version with the higher timestamp wins.
    #[default]
    LastWriterWins,
    /// A version replaces those that its client knew of; the others stay as siblings.
    Vectors,
}

/// A program that every client runs against the store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Recipe {
    /// The coordination primitive to implement.
    pub kind: RecipeKind,
    /// The data model to use.
    #[serde(skip_serializing_if = "is_default")]
    pub style: DataModel,
    /// The number of times that each client runs the recipe.
    #[serde(skip_serializing_if = "equals_number::<1>")]
    pub rounds: u32,
    /// The lifetime of a lease or a session without renewal.
    #[serde(skip_serializing_if = "equals_millis::<600>")]
    pub ttl: Duration,
    /// The time for which a client holds the lock, the leadership or the permit.
    #[serde(skip_serializing_if = "equals_millis::<100>")]
    pub hold: Duration,
    /// The number of clients that a semaphore admits.
    #[serde(skip_serializing_if = "equals_number::<2>")]
    pub permits: u32,
    /// Whether the resource that a lock protects refuses a token below the highest that it has
    /// seen.
    #[serde(skip_serializing_if = "is_true")]
    pub fencing: bool,
    /// Whether a leader or permit holder stops once its lease may have expired by its own clock.
    #[serde(skip_serializing_if = "is_true")]
    pub step_down: bool,
    /// The bug that is injected, which only a lock may have.
    #[serde(skip_serializing_if = "is_default")]
    pub mistake: RecipeMistake,
}

/// A bug that a recipe has on purpose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RecipeMistake {
    /// The recipe is correct.
    #[default]
    None,
    /// A client releases the lock without checking that it is still the holder.
    ReleaseAny,
}

/// The coordination primitive that a recipe implements.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RecipeKind {
    /// One holder at a time writes to a resource.
    #[default]
    Lock,
    /// One client at a time leads.
    Election,
    /// At most `permits` clients at a time work.
    Semaphore,
    /// No client proceeds until all have arrived.
    Barrier,
    /// The first half of the clients enqueue, the others dequeue.
    Queue,
    /// Client A publishes versions, and the others watch.
    Configuration,
}

/// The data model under a recipe.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum DataModel {
    /// Leases, revisions and persistent watches.
    #[default]
    Etcd,
    /// Sessions, ephemeral and sequential nodes, and watches that fire once.
    ZooKeeper,
}

const DEFAULT_LATENCY: Distribution = Distribution::Exponential { mean: Duration::from_millis(5) };
const DEFAULT_THINK_TIME: Distribution =
    Distribution::Exponential { mean: Duration::from_millis(10) };
const ONE_KEY: Keys = Keys { count: 1, skew: 0.0 };

impl Default for Network {
    fn default() -> Self {
        Self { latency: DEFAULT_LATENCY }
    }
}

impl Default for Clients {
    fn default() -> Self {
        let start = Duration::ZERO;
        let timeout = Duration::from_millis(500);
        Self {
            count: 3,
            operations: 0,
            mix: OperationMix::default(),
            keys: ONE_KEY,
            start,
            think: DEFAULT_THINK_TIME,
            timeout,
        }
    }
}

impl Default for OperationMix {
    fn default() -> Self {
        Self { read: 2, write: 1, cas: 0, transaction: 0 }
    }
}

impl Recipe {
    /// Returns whether a client releases the lock without checking that it is still the holder.
    pub fn releases_without_owner_check(&self) -> bool {
        self.mistake == RecipeMistake::ReleaseAny
    }
}

impl Default for Recipe {
    fn default() -> Self {
        let [ttl, hold] = [600, 100].map(Duration::from_millis);
        Self {
            kind: RecipeKind::Lock,
            style: DataModel::Etcd,
            rounds: 1,
            ttl,
            hold,
            permits: 2,
            fencing: true,
            step_down: true,
            mistake: RecipeMistake::None,
        }
    }
}

impl OperationMix {
    pub(super) fn weights(&self) -> [u64; 4] {
        [self.read, self.write, self.cas, self.transaction].map(u64::from)
    }
}

impl Quorum {
    pub(super) fn ring_size(&self) -> usize {
        self.nodes.unwrap_or(self.n) as usize
    }
}

pub(super) fn equals_millis<const MILLIS: u64>(length: &Duration) -> bool {
    *length == Duration::from_millis(MILLIS)
}

pub(super) fn equals_number<const NUMBER: u32>(number: &u32) -> bool {
    *number == NUMBER
}

fn is_one_key(keys: &Keys) -> bool {
    *keys == ONE_KEY
}

fn is_default_think(think: &Distribution) -> bool {
    *think == DEFAULT_THINK_TIME
}

fn is_true(flag: &bool) -> bool {
    *flag
}
