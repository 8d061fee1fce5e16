//! The operations of a run. They are drawn before it, so that a shrinker can leave some out and keep the others as they were.
//!
//! What depends on the run is left open: a call goes to the next free worker, the key of `lin-kv` is that of the worker's
//! group, and a consumer of `kafka` polls from where it stands. The keys of `kafka` and of transactions are drawn as slots, which
//! [`KeySlots`] resolves when a call is made, so that a dropped call uses up no key.

use super::Test;
use serde::{Deserialize, Serialize};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_history::workload::Workload;

/// The mean time between 2 crashes of a client of `kafka`.
const CLIENT_MTBF: Duration = Duration::from_secs(30);
/// The most keys of an `assign`.
const ASSIGNED_MAX: u64 = 4;

/// An operation with its time, which counts from the end of the initialisation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Call {
    pub at: Time,
    /// The worker that does it, after waiting if it is busy. Without one any free worker does, or the call is dropped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub worker: Option<usize>,
    pub operation: Operation,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Operation {
    Echo(u64),
    Generate,
    Broadcast(i64),
    /// An element, or a delta.
    Add(i64),
    Read,
    /// Of `lin-kv`: a reader reads, and another worker does a `cas` from this value, or without one a `write`.
    Register {
        from: Option<u64>,
        to: u64,
    },
    Send {
        key: u64,
        message: u64,
    },
    Poll,
    /// `unpolled` adds the keys with entries that nobody has polled.
    Assign {
        keys: Vec<u64>,
        unpolled: bool,
    },
    /// An `assign` of all keys from offset 0, for which the node is not asked.
    Rewind,
    Crash,
    /// Each step is a key, with the value that is written or none for a read.
    Txn(Vec<(u64, Option<u64>)>),
}

impl Operation {
    /// A node's library may end at a request that its workload does not have.
    pub fn belongs_to(&self, workload: Workload) -> bool {
        let is_added_to = matches!(workload, Workload::GSet | Workload::GCounter | Workload::PnCounter);
        match self {
            Self::Echo(_) => workload == Workload::Echo,
            Self::Generate => workload == Workload::UniqueIds,
            Self::Broadcast(_) => workload == Workload::Broadcast,
            Self::Add(_) => is_added_to,
            Self::Read => is_added_to || workload == Workload::Broadcast,
            Self::Register { .. } => workload == Workload::LinKv,
            Self::Send { .. } | Self::Poll | Self::Assign { .. } | Self::Rewind | Self::Crash => {
                workload == Workload::Kafka
            }
            Self::Txn(_) => matches!(workload, Workload::TxnRwRegister | Workload::TxnListAppend),
        }
    }
}

/// In the order of time.
pub(super) fn draw_calls(test: &Test, seed: u64) -> Vec<Call> {
    let mut generator = Generator { test, rng: Rng::stream(seed, "operations"), value_count: 0 };
    let call = |at, operation| Call { at, worker: None, operation };
    let mut calls: Vec<_> =
        arrival_times(test, test.rate, Rng::stream(seed, "gaps")).map(|at| call(at, generator.next())).collect();
    if test.workload == Workload::Kafka && test.rate > 0.0 {
        let rate = (test.concurrency as f64 / CLIENT_MTBF.as_secs_f64()).min(test.rate);
        calls.extend(arrival_times(test, rate, Rng::stream(seed, "crashes")).map(|at| call(at, Operation::Crash)));
        calls.sort_by_key(|call| call.at);
    }
    calls
}

/// Gaps are uniform from 0 to twice their mean.
fn arrival_times(test: &Test, rate: f64, mut rng: Rng) -> impl Iterator<Item = Time> {
    let limit = test.time_limit.as_secs_f64();
    let mut seconds = 0.0;
    std::iter::from_fn(move || {
        seconds += rng.unit() * 2.0 / rate;
        (seconds < limit).then_some(Time((seconds * 1e6) as u64))
    })
}

struct Generator<'t> {
    test: &'t Test,
    rng: Rng,
    /// How many values were broadcast or added to the set.
    value_count: i64,
}

impl Generator<'_> {
    fn next(&mut self) -> Operation {
        match self.test.workload {
            Workload::Echo => Operation::Echo(self.rng.below(128)),
            Workload::UniqueIds => Operation::Generate,
            Workload::LinKv => {
                let from = (self.rng.below(3) > 0).then(|| self.rng.below(5));
                Operation::Register { from, to: self.rng.below(5) }
            }
            Workload::Kafka => self.kafka_operation(),
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                let length = 1 + self.rng.below(self.test.max_txn_length as u64);
                Operation::Txn((0..length).map(|_| self.step()).collect())
            }
            Workload::GCounter if self.rng.below(3) == 0 => Operation::Add(self.rng.below(5) as i64),
            Workload::PnCounter if self.rng.below(2) == 0 => Operation::Add(self.rng.below(10) as i64 - 5),
            Workload::Broadcast if self.rng.below(2) == 0 => Operation::Broadcast(self.next_value()),
            Workload::GSet if self.rng.below(2) == 0 => Operation::Add(self.next_value()),
            _ => Operation::Read,
        }
    }

    fn next_value(&mut self) -> i64 {
        self.value_count += 1;
        self.value_count - 1
    }

    fn kafka_operation(&mut self) -> Operation {
        if self.rng.below(64) == 0 {
            let keys = (0..=self.rng.below(ASSIGNED_MAX)).map(|_| self.slot()).collect();
            return Operation::Assign { keys, unpolled: self.rng.below(3) == 0 };
        }
        match self.step() {
            (key, Some(message)) => Operation::Send { key, message },
            (_, None) => Operation::Poll,
        }
    }

    fn step(&mut self) -> (u64, Option<u64>) {
        (self.slot(), (self.rng.below(2) != 0).then_some(0))
    }

    /// Each slot is twice as likely as the one before: a run of zero bits is half as likely for each bit more.
    fn slot(&mut self) -> u64 {
        let mut runs = std::iter::repeat_with(|| u64::from(self.rng.bits().trailing_zeros()));
        runs.find_map(|run| (self.test.key_count as u64).checked_sub(run + 1)).expect("the draws do not end")
    }
}

/// The keys in use.
pub(super) struct KeySlots {
    /// For each slot its key, and the number of writes to that.
    slots: Vec<(u64, u64)>,
    writes_max: u64,
}

impl KeySlots {
    pub fn new(test: &Test) -> Self {
        Self { slots: (0..test.key_count as u64).map(|key| (key, 0)).collect(), writes_max: test.max_writes_per_key }
    }

    /// Gives a drawn operation its keys, and its writes their values.
    pub fn resolve(&mut self, operation: &mut Operation) {
        match operation {
            Operation::Assign { keys, .. } => keys.iter_mut().for_each(|key| *key = self.slots[*key as usize].0),
            Operation::Send { key, message } => self.step(key, Some(message)),
            Operation::Txn(steps) => steps.iter_mut().for_each(|(key, value)| self.step(key, value.as_mut())),
            _ => {}
        }
    }

    fn step(&mut self, key: &mut u64, written: Option<&mut u64>) {
        let slot = *key as usize;
        *key = self.slots[slot].0;
        let Some(value) = written else { return };
        self.slots[slot].1 += 1;
        *value = self.slots[slot].1;
        if *value >= self.writes_max {
            self.slots[slot] = (self.slots.iter().map(|(key, _)| key + 1).fold(0, u64::max), 0);
        }
    }
}
