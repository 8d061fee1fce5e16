//! Generates the client operations of a Maelstrom-style test run in advance, so that a shrinker can
//! remove some without changing the others.
//!
//! Details that depend on the run are resolved later: a call goes to the next free worker, a
//! `lin-kv` key is that of the worker's group, and a `kafka` consumer polls from its current
//! offset. The keys of `kafka` and of transactions are generated as slots, which [`KeySlots`]
//! resolves when a call is made, so that a dropped call uses up no key.

use super::TestSettings;
use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_history::workload::Workload;

/// The mean time between 2 crashes of a client of `kafka`.
const CLIENT_MTBF: Duration = Duration::from_secs(30);
/// The maximum number of random keys in an `assign` operation.
const ASSIGNED_MAX: u64 = 4;

/// An operation with its time, which counts from the end of the initialisation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Call {
    pub at: Time,
    /// The worker that performs the call once it is free. If `None`, any free worker does, and the
    /// call is dropped if all are busy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub worker: Option<usize>,
    pub operation: Operation,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Operation {
    Echo(u64),
    /// Requests a unique ID.
    Generate,
    Broadcast(i64),
    /// Adds an element to a set, or a delta to a counter.
    Add(i64),
    Read,
    /// A `lin-kv` operation. A reading worker reads; any other does a `cas` if `from` is set, and a
    /// `write` otherwise.
    Register {
        from: Option<u64>,
        to: u64,
    },
    Send {
        key: u64,
        message: u64,
    },
    Poll,
    /// Assigns `keys` to a consumer. `unpolled` adds the keys with entries that nobody has polled.
    Assign {
        keys: Vec<u64>,
        unpolled: bool,
    },
    /// Assigns all keys from offset 0, without contacting the node.
    Rewind,
    /// Crashes a `kafka` client.
    Crash,
    /// A transaction. Each step is a key with the value to write, or `None` for a read.
    Txn(Vec<(u64, Option<u64>)>),
}

impl Operation {
    /// Returns whether the operation is part of `workload`. A node's library may exit on a request
    /// from another workload.
    pub fn belongs_to(&self, workload: Workload) -> bool {
        let supports_add =
            matches!(workload, Workload::GSet | Workload::GCounter | Workload::PnCounter);
        match self {
            Self::Echo(_) => workload == Workload::Echo,
            Self::Generate => workload == Workload::UniqueIds,
            Self::Broadcast(_) => workload == Workload::Broadcast,
            Self::Add(_) => supports_add,
            Self::Read => supports_add || workload == Workload::Broadcast,
            Self::Register { .. } => workload == Workload::LinKv,
            Self::Send { .. } | Self::Poll | Self::Assign { .. } | Self::Rewind | Self::Crash => {
                workload == Workload::Kafka
            }
            Self::Txn(_) => matches!(workload, Workload::TxnRwRegister | Workload::TxnListAppend),
        }
    }
}

/// Generates the calls of a run, sorted by time.
pub(super) fn generate_calls(test: &TestSettings, seed: u64) -> Vec<Call> {
    let mut generator = Generator { test, rng: Rng::stream(seed, "operations"), value_count: 0 };
    let call = |at, operation| Call { at, worker: None, operation };
    let mut calls: Vec<_> = arrival_times(test, test.rate, Rng::stream(seed, "gaps"))
        .map(|at| call(at, generator.next()))
        .collect();
    if test.workload == Workload::Kafka && test.rate > 0.0 {
        let rate = (test.concurrency as f64 / CLIENT_MTBF.as_secs_f64()).min(test.rate);
        calls.extend(
            arrival_times(test, rate, Rng::stream(seed, "crashes"))
                .map(|at| call(at, Operation::Crash)),
        );
        calls.sort_by_key(|call| call.at);
    }
    calls
}

/// Returns arrival times at `rate` per second. The gaps are uniform between 0 and twice their mean.
fn arrival_times(test: &TestSettings, rate: f64, mut rng: Rng) -> impl Iterator<Item = Time> {
    let limit = test.time_limit.as_secs_f64();
    let mut seconds = 0.0;
    std::iter::from_fn(move || {
        seconds += rng.next_f64() * 2.0 / rate;
        (seconds < limit).then_some(Time((seconds * 1e6) as u64))
    })
}

struct Generator<'t> {
    test: &'t TestSettings,
    rng: Rng,
    /// The number of values that were broadcast or added to the set.
    value_count: i64,
}

impl Generator<'_> {
    fn next(&mut self) -> Operation {
        match self.test.workload {
            Workload::Echo => Operation::Echo(self.rng.below(128)),
            Workload::UniqueIds => Operation::Generate,
            Workload::LinKv => {
                // Two thirds of the updates are compare-and-sets. Values range from 0 to 4.
                let from = (self.rng.below(3) > 0).then(|| self.rng.below(5));
                Operation::Register { from, to: self.rng.below(5) }
            }
            Workload::Kafka => self.kafka_operation(),
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                let length = 1 + self.rng.below(self.test.max_txn_length as u64);
                Operation::Txn((0..length).map(|_| self.random_access()).collect())
            }
            Workload::GCounter if self.rng.below(3) == 0 => {
                Operation::Add(self.rng.below(5) as i64)
            }
            Workload::PnCounter if self.rng.below(2) == 0 => {
                Operation::Add(self.rng.below(10) as i64 - 5)
            }
            Workload::Broadcast if self.rng.below(2) == 0 => {
                Operation::Broadcast(self.next_value())
            }
            Workload::GSet if self.rng.below(2) == 0 => Operation::Add(self.next_value()),
            _ => Operation::Read,
        }
    }

    fn next_value(&mut self) -> i64 {
        self.value_count += 1;
        self.value_count - 1
    }

    fn kafka_operation(&mut self) -> Operation {
        // One operation in 64 is an assignment, and a third of those add the unpolled keys.
        if self.rng.below(64) == 0 {
            let keys = (0..=self.rng.below(ASSIGNED_MAX)).map(|_| self.random_slot()).collect();
            return Operation::Assign { keys, unpolled: self.rng.below(3) == 0 };
        }
        match self.random_access() {
            (key, Some(message)) => Operation::Send { key, message },
            (_, None) => Operation::Poll,
        }
    }

    /// Draws a key slot with a read (`None`) or a write, whose value 0 is a placeholder for
    /// `KeySlots::resolve`.
    fn random_access(&mut self) -> (u64, Option<u64>) {
        (self.random_slot(), (self.rng.below(2) != 0).then_some(0))
    }

    /// Draws a key slot, each twice as likely as the one before. This works because each extra
    /// trailing zero bit is half as likely.
    fn random_slot(&mut self) -> u64 {
        let mut zero_counts =
            std::iter::repeat_with(|| u64::from(self.rng.next_u64().trailing_zeros()));
        zero_counts
            .find_map(|zero_count| (self.test.key_count as u64).checked_sub(zero_count + 1))
            .expect("the draws do not end")
    }
}

/// The keys in use.
pub(super) struct KeySlots {
    slots: Vec<Slot>,
    writes_max: u64,
}

/// A key in use, which is replaced by a fresh one after `KeySlots::writes_max` writes.
struct Slot {
    key: u64,
    write_count: u64,
}

impl KeySlots {
    pub fn new(test: &TestSettings) -> Self {
        Self {
            slots: (0..test.key_count as u64).map(|key| Slot { key, write_count: 0 }).collect(),
            writes_max: test.max_writes_per_key,
        }
    }

    /// Replaces the slots in a generated operation by keys, and assigns values to its writes.
    pub fn resolve(&mut self, operation: &mut Operation) {
        match operation {
            Operation::Assign { keys, .. } => {
                for key in keys {
                    *key = self.slots[*key as usize].key;
                }
            }
            Operation::Send { key, message } => self.resolve_access(key, Some(message)),
            Operation::Txn(steps) => {
                for (key, value) in steps {
                    self.resolve_access(key, value.as_mut());
                }
            }
            _ => {}
        }
    }

    fn resolve_access(&mut self, key: &mut u64, written: Option<&mut u64>) {
        let slot = *key as usize;
        *key = self.slots[slot].key;
        let Some(value) = written else { return };
        self.slots[slot].write_count += 1;
        *value = self.slots[slot].write_count;
        if *value >= self.writes_max {
            let fresh_key = self.slots.iter().map(|slot| slot.key + 1).fold(0, u64::max);
            self.slots[slot] = Slot { key: fresh_key, write_count: 0 };
        }
    }
}
