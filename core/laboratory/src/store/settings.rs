//! The parts of a [`super::Store`] that are plain settings. Defaults are left out when they are written.

use super::mistake::RawRecipe;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_scenario::is_default;
use switchyard_scenario::{Distribution, Keys};

/// How long messages take.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Network {
    /// One way, on every link.
    pub latency: Distribution,
}

/// The clients A, B, C and so on. Each has one operation open at a time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Clients {
    /// How many.
    #[serde(skip_serializing_if = "is_number::<3>")]
    pub count: u32,
    /// How many operations they draw in all, besides those of the script.
    #[serde(skip_serializing_if = "is_default")]
    pub operations: u32,
    /// Of which kinds.
    #[serde(skip_serializing_if = "is_default")]
    pub mix: Mix,
    /// On which keys: x, y, z, k4 and so on.
    #[serde(skip_serializing_if = "is_one_key")]
    pub keys: Keys,
    /// When they begin.
    #[serde(skip_serializing_if = "is_default")]
    pub start: Duration,
    /// The wait before each operation, or each round of a recipe.
    #[serde(skip_serializing_if = "is_usual_think")]
    pub think: Distribution,
    /// How long they wait for an answer.
    #[serde(skip_serializing_if = "is_millis::<500>")]
    pub timeout: Duration,
}

/// The weights of the kinds of operations. A kind that a written mix does not name has the weight 0.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mix {
    /// Reads of one key.
    #[serde(default, skip_serializing_if = "is_default")]
    pub read: u16,
    /// Writes of a value that is written once.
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
    /// How many replicas a key has.
    pub n: u32,
    /// How many answers a read waits for.
    pub r: u32,
    /// How many acknowledgements a write waits for.
    pub w: u32,
    /// How many nodes the ring has; `n` if none is given.
    #[serde(default, skip_serializing_if = "is_default")]
    pub nodes: Option<u32>,
    /// After a read has answered, the replicas that were behind get the newest version.
    #[serde(default, skip_serializing_if = "is_default")]
    pub read_repair: bool,
    /// A read stores what it found at `w` replicas before it answers, and a write first asks `r` for the highest
    /// version.
    #[serde(default, skip_serializing_if = "is_default")]
    pub write_back: bool,
    /// Other nodes stand in for silent replicas, and hand the writes over later.
    #[serde(default, skip_serializing_if = "is_default")]
    pub sloppy: bool,
    /// How two versions of a key are reconciled.
    #[serde(default, skip_serializing_if = "is_default")]
    pub versions: Versions,
    /// By client, how far its clock is ahead.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ahead: BTreeMap<String, Duration>,
}

/// How two versions of a key are reconciled.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Versions {
    /// The higher timestamp stays.
    #[default]
    LastWriterWins,
    /// A version replaces those that its client knew of; the others stay as siblings.
    Vectors,
}

/// A program that every client runs against the store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "RawRecipe", into = "RawRecipe")]
pub struct Recipe {
    /// What it builds.
    pub kind: Kind,
    /// On which data model.
    pub style: Style,
    /// How often each client runs it.
    pub rounds: u32,
    /// How long a lease or a session lasts without renewal.
    pub ttl: Duration,
    /// How long a client works with the lock, the leadership or the permit.
    pub hold: Duration,
    /// How many clients a semaphore admits.
    pub permits: u32,
    /// The resource behind a lock refuses a token below the highest that it has seen.
    pub fencing: bool,
    /// A leader or the holder of a permit stops when its own clock says that its lease may be over.
    pub step_down: bool,
}

/// What a recipe builds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// One holder at a time writes to a resource.
    #[default]
    Lock,
    /// One client at a time leads.
    Election,
    /// At most `permits` clients at a time work.
    Semaphore,
    /// No client goes on before all have arrived.
    Barrier,
    /// The first half of the clients enqueue, the others dequeue.
    Queue,
    /// A publishes versions, and the others watch.
    Configuration,
}

/// The data model under a recipe.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Style {
    /// Leases, revisions and watches that last.
    #[default]
    Etcd,
    /// Sessions, ephemeral and sequential nodes, and watches that fire once.
    ZooKeeper,
}

const LATENCY: Distribution = Distribution::Exponential { mean: Duration::from_millis(5) };
const THINK: Distribution = Distribution::Exponential { mean: Duration::from_millis(10) };
const ONE_KEY: Keys = Keys { count: 1, skew: 0.0 };

impl Default for Network {
    fn default() -> Self {
        Self { latency: LATENCY }
    }
}

impl Default for Clients {
    fn default() -> Self {
        let start = Duration::ZERO;
        let timeout = Duration::from_millis(500);
        Self { count: 3, operations: 0, mix: Mix::default(), keys: ONE_KEY, start, think: THINK, timeout }
    }
}

impl Default for Mix {
    fn default() -> Self {
        Self { read: 2, write: 1, cas: 0, transaction: 0 }
    }
}

impl Default for Recipe {
    fn default() -> Self {
        let [ttl, hold] = [600, 100].map(Duration::from_millis);
        Self { kind: Kind::Lock, style: Style::Etcd, rounds: 1, ttl, hold, permits: 2, fencing: true, step_down: true }
    }
}

impl Mix {
    pub(super) fn weights(&self) -> [u64; 4] {
        [self.read, self.write, self.cas, self.transaction].map(u64::from)
    }
}

impl Quorum {
    pub(super) fn ring_size(&self) -> usize {
        self.nodes.unwrap_or(self.n) as usize
    }
}

pub(super) fn is_millis<const MILLIS: u64>(length: &Duration) -> bool {
    *length == Duration::from_millis(MILLIS)
}

pub(super) fn is_number<const NUMBER: u32>(number: &u32) -> bool {
    *number == NUMBER
}

fn is_one_key(keys: &Keys) -> bool {
    *keys == ONE_KEY
}

fn is_usual_think(think: &Distribution) -> bool {
    *think == THINK
}
