//! The services that nodes can use: three key-value stores with decreasing consistency guarantees,
//! and a timestamp oracle.
//!
//! Unlike Maelstrom's, the replicas of `lww-kv` converge.

use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;

/// The service names. A service is identified by its index in this list.
pub(super) const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
/// The number of `seq-kv` states that can be read, including the newest.
const STATES_MAX: usize = 32;
const REPLICAS: u64 = 5;
const MERGE_INTERVAL: Duration = Duration::from_millis(50);

// Maelstrom's error codes.
pub(super) const KEY_DOES_NOT_EXIST: u8 = 20;
pub(super) const PRECONDITION_FAILED: u8 = 22;

/// A store's contents. Keys are JSON text in which object fields are sorted.
type Map = BTreeMap<String, Value>;

pub(super) struct Services {
    rng: Rng,
    linearizable: Map,
    sequential: Sequential,
    replicated: Replicated,
    /// The number of timestamps that `lin-tso` has issued.
    timestamps: u64,
}

/// The state of `seq-kv`, the sequentially consistent store.
#[derive(Default)]
struct Sequential {
    newest: Map,
    /// The number of the newest state.
    version: usize,
    /// The key and previous value of each recent change, oldest first. Invariant: shorter than
    /// [`STATES_MAX`].
    undo: VecDeque<(String, Option<Value>)>,
    /// The number of the state that each sender has seen last.
    positions: BTreeMap<String, usize>,
    /// The key's newest value, if the latest reply was based on a different one.
    missed_value: Option<Value>,
}

/// The state of `lww-kv`, the replicated store in which the last write wins.
#[derive(Default)]
struct Replicated {
    merged: Map,
    /// The writes since the last merge, each with the only replica that has it, in the order of
    /// their timestamps.
    unmerged: BTreeMap<String, Vec<(u64, Value)>>,
    next_merge: Time,
}

impl Services {
    pub fn new(seed: u64) -> Self {
        let (linearizable, sequential, replicated) = Default::default();
        Self {
            rng: Rng::stream(seed, "services"),
            linearizable,
            sequential,
            replicated,
            timestamps: 0,
        }
    }

    /// Handles a request and returns the reply's body, without `in_reply_to`. Returns `None` for a
    /// request type that the service does not support.
    pub fn handle_request(
        &mut self,
        now: Time,
        service: usize,
        sender: &str,
        request: &Value,
    ) -> Option<Value> {
        let key = request["key"].to_string();
        match SERVICES[service] {
            "lin-kv" => {
                let (answer, written) =
                    apply(request, self.linearizable.get(&key), creates_if_missing(request))?;
                self.linearizable.extend(written.map(|value| (key, value.clone())));
                Some(answer)
            }
            "seq-kv" => self.sequential.handle_request(&mut self.rng, sender, key, request),
            "lww-kv" => self.replicated.handle_request(now, self.rng.below(REPLICAS), key, request),
            _ => (request["type"] == "ts").then(|| {
                self.timestamps += 1;
                json!({"type": "ts_ok", "ts": self.timestamps - 1})
            }),
        }
    }

    /// Takes the up-to-date value that the latest `seq-kv` reply missed, if that reply was stale.
    pub fn take_missed_value(&mut self) -> Option<Value> {
        self.sequential.missed_value.take()
    }
}

impl Sequential {
    /// Handles a request. One that changes nothing is answered from a random state that is no older
    /// than the last one its sender saw.
    fn handle_request(
        &mut self,
        rng: &mut Rng,
        sender: &str,
        key: String,
        request: &Value,
    ) -> Option<Value> {
        let position = self.positions.entry(sender.to_owned()).or_default();
        let age = rng.below((self.version - *position).min(self.undo.len()) as u64 + 1) as usize;
        let undone =
            self.undo.iter().skip(self.undo.len() - age).find(|(changed, _)| *changed == key);
        let old = undone.map_or(self.newest.get(&key), |(_, before)| before.as_ref());
        let (answer, written) = apply(request, old, creates_if_missing(request))?;
        if written.is_none() || written == old {
            *position = self.version - age;
            self.missed_value = self.newest.get(&key).filter(|newest| old != Some(newest)).cloned();
            return Some(answer);
        }

        // A request that changes something has to run again, on the newest state.
        let (answer, written) = apply(request, self.newest.get(&key), creates_if_missing(request))?;
        let before = match written {
            Some(value) => self.newest.insert(key.clone(), value.clone()),
            None => self.newest.get(&key).cloned(),
        };

        self.undo.push_back((key, before));
        if self.undo.len() == STATES_MAX {
            self.undo.pop_front();
        }
        self.version += 1;
        *position = self.version;
        Some(answer)
    }
}

impl Replicated {
    fn handle_request(
        &mut self,
        now: Time,
        replica: u64,
        key: String,
        request: &Value,
    ) -> Option<Value> {
        if now >= self.next_merge {
            let fresh = std::mem::take(&mut self.unmerged).into_iter();
            self.merged.extend(
                fresh.filter_map(|(key, mut writes)| writes.pop().map(|(_, value)| (key, value))),
            );
            self.next_merge = now + MERGE_INTERVAL;
        }
        let local_write = self
            .unmerged
            .get(&key)
            .and_then(|writes| writes.iter().find(|(owner, _)| *owner == replica));
        let (answer, written) =
            apply(request, local_write.map(|(_, value)| value).or(self.merged.get(&key)), false)?;
        if let Some(value) = written {
            let writes = self.unmerged.entry(key).or_default();
            writes.retain(|(owner, _)| *owner != replica);
            writes.push((replica, value.clone()));
        }
        Some(answer)
    }
}

fn creates_if_missing(request: &Value) -> bool {
    request["create_if_not_exists"] == true
}

/// Applies `request` to a key whose value is `current`. Returns the reply and the value to write,
/// if any.
fn apply<'r>(
    request: &'r Value,
    current: Option<&Value>,
    creates_missing_key: bool,
) -> Option<(Value, Option<&'r Value>)> {
    let error =
        |code: u8, text: String| (json!({"type": "error", "code": code, "text": text}), None);
    let swapped = || (json!({"type": "cas_ok"}), Some(&request["to"]));
    Some(match (request["type"].as_str()?, current) {
        ("write", _) => (json!({"type": "write_ok"}), Some(&request["value"])),
        ("read", Some(value)) => (json!({"type": "read_ok", "value": value}), None),
        ("cas", Some(value)) if *value == request["from"] => swapped(),
        ("cas", Some(value)) => {
            error(PRECONDITION_FAILED, format!("current value {value} is not {}", request["from"]))
        }
        ("cas", None) if creates_missing_key => swapped(),
        ("read" | "cas", None) => error(KEY_DOES_NOT_EXIST, "key does not exist".to_owned()),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn write(services: &mut Services, service: usize, sender: &str, key: &str, value: u64) {
        services
            .handle_request(
                Time::ZERO,
                service,
                sender,
                &json!({"type": "write", "key": key, "value": value}),
            )
            .unwrap();
    }

    fn read(services: &mut Services, now: Time, service: usize, sender: &str) -> Option<u64> {
        services.handle_request(now, service, sender, &json!({"type": "read", "key": "x"})).unwrap()
            ["value"]
            .as_u64()
    }

    #[test]
    fn lin_kv_and_lin_tso_answer_in_the_order_of_arrival() {
        let mut services = Services::new(0);
        for (service, request, field, expected) in [
            (0, json!({"type": "read", "key": {"a": 1}}), "code", json!(20)),
            (0, json!({"type": "cas", "key": {"a": 1}, "from": 1, "to": 2}), "code", json!(20)),
            (
                0,
                json!({"type": "cas", "key": {"a": 1}, "to": 2, "create_if_not_exists": true}),
                "type",
                json!("cas_ok"),
            ),
            (0, json!({"type": "cas", "key": {"a": 1}, "from": 1, "to": 3}), "code", json!(22)),
            (
                0,
                json!({"type": "cas", "key": {"a": 1}, "from": 2, "to": [3]}),
                "type",
                json!("cas_ok"),
            ),
            (0, json!({"type": "read", "key": {"a": 1}}), "value", json!([3])),
            (3, json!({"type": "ts"}), "ts", json!(0)),
            (3, json!({"type": "ts"}), "ts", json!(1)),
        ] {
            assert_eq!(
                services.handle_request(Time::ZERO, service, "n0", &request).unwrap()[field],
                expected,
                "{request}"
            );
        }

        assert!((0..4).all(|service| {
            services.handle_request(Time::ZERO, service, "n0", &json!({"type": "x"})).is_none()
        }));
    }

    #[test]
    fn seq_kv_is_stale_by_up_to_31_states_never_goes_back_and_catches_up_at_a_write() {
        let mut services = Services::new(0);
        for value in 1..=100 {
            write(&mut services, 1, "n0", "x", value);
        }
        let first =
            (1..500).filter_map(|node| read(&mut services, Time::ZERO, 1, &format!("n{node}")));
        assert_eq!(first.collect::<BTreeSet<_>>(), (69..=100).collect());
        let reads: Vec<_> = (0..40).map(|_| read(&mut services, Time::ZERO, 1, "a")).collect();
        assert!(reads.is_sorted(), "{reads:?}");
        assert!(reads[0] < reads[39], "{reads:?}");
        write(&mut services, 1, "b", "other", 1);
        assert_eq!(read(&mut services, Time::ZERO, 1, "b"), Some(100));
    }

    #[test]
    fn the_replicas_of_lww_kv_differ_until_they_merge_and_the_last_write_wins() {
        let mut services = Services::new(1);
        for value in 1..=2 {
            write(&mut services, 2, "n0", "x", value);
        }
        let mut reads =
            |now| (0..50).map(|_| read(&mut services, now, 2, "n0")).collect::<BTreeSet<_>>();
        assert!(reads(Time::ZERO).is_superset(&[None, Some(2)].into()));
        assert_eq!(reads(Time::ZERO + MERGE_INTERVAL), [Some(2)].into());
    }
}
