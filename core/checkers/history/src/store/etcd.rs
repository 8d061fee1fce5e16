//! The data model of etcd 3: revisions, transactions, leases and watches.
//!
//! Every change to the store creates one revision, whether it is a put, a transaction or the end of
//! a lease. A command that changes nothing creates none. A key's version restarts after a delete.
//! Ranges and reads of old revisions are not modelled, and a transaction may change a key twice,
//! which real etcd rejects.

use crate::Value;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// A store-wide revision number, starting at 1.
pub type Revision = i64;
/// The ID of a lease.
pub type Lease = i64;
/// The ID of a watch.
pub type Watch = u64;

/// The state of an etcd store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Etcd {
    revision: Revision,
    keys: BTreeMap<String, Entry>,
    /// The keys attached to each lease. Invariant: these are exactly the keys whose entries refer
    /// to the lease.
    leases: BTreeMap<Lease, BTreeSet<String>>,
    /// The changes from `compacted` on, for watches that begin in the past.
    log: Vec<Event>,
    /// The revision before which changes have been discarded.
    compacted: Revision,
    /// The key prefix and first revision of each watch.
    watches: BTreeMap<Watch, (String, Revision)>,
}

/// The value and metadata of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The value of the latest put.
    pub value: Value,
    /// The revision at which the key was created.
    pub create_revision: Revision,
    /// The revision of the latest put.
    pub mod_revision: Revision,
    /// Number of puts since the key was created, including the first.
    pub version: i64,
    /// The lease whose end deletes the key.
    pub lease: Option<Lease>,
}

/// A command from a client or from the lease manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// A single request outside a transaction.
    Single(Request),
    /// A transaction: its comparisons, the requests to run if all of them hold, and the requests to
    /// run otherwise.
    Transaction(Vec<Compare>, Vec<Request>, Vec<Request>),
    /// Begins a lease.
    Grant(Lease),
    /// Ends a lease, on expiry or at its holder's request, and deletes its keys.
    Revoke(Lease),
    /// Starts watching all keys with a prefix, from the given revision on.
    Watch(Watch, String, Revision),
    /// Ends a watch.
    Cancel(Watch),
    /// Discards the changes before a revision.
    Compact(Revision),
}

/// An operation on one key, which can be part of a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Reads a key.
    Get(String),
    /// Writes a key. Without a lease, the key is detached from its previous lease.
    Put(String, Value, Option<Lease>),
    /// Deletes a key.
    Delete(String),
}

/// A transaction's condition on a key. A missing key has 0 in every numeric field, and no
/// comparison of its value holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compare {
    /// The key to test.
    pub key: String,
    /// The field to compare, with the operand.
    pub target: Target,
    /// The orderings of the field relative to the operand that satisfy the condition.
    pub accepts: &'static [Ordering],
}

/// A field of [`Entry`], with the operand that it is compared to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields of an entry")]
pub enum Target {
    Value(Value),
    CreateRevision(Revision),
    ModRevision(Revision),
    Version(i64),
    Lease(Lease),
}

/// The response to a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// Whether all comparisons held. Always true for commands other than transactions.
    pub succeeded: bool,
    /// The result of each get request.
    pub found: Vec<Option<Entry>>,
    /// The events to deliver, each with its watch.
    pub events: Vec<(Watch, Event)>,
}

/// A change of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The revision of the change.
    pub revision: Revision,
    /// The changed key.
    pub key: String,
    /// The new entry, or `None` if the key was deleted.
    pub entry: Option<Entry>,
}

/// An error that rejects a command without changing the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The lease was never granted, or has ended.
    LeaseNotFound,
    /// The lease has been granted already.
    LeaseExists,
    /// The revision has been compacted.
    Compacted,
    /// The revision does not exist yet.
    FutureRevision,
}

impl Default for Etcd {
    fn default() -> Self {
        let (keys, leases, watches) = Default::default();
        Self { revision: 1, keys, leases, log: Vec::new(), compacted: 0, watches }
    }
}

impl Etcd {
    /// Returns the revision of the latest change.
    pub fn revision(&self) -> Revision {
        self.revision
    }

    /// Returns all keys with their entries.
    pub fn keys(&self) -> &BTreeMap<String, Entry> {
        &self.keys
    }

    /// Applies `command` atomically.
    ///
    /// # Errors
    /// Returns an error if `command` refers to a lease or revision that the store does not have, or
    /// grants an existing lease.
    pub fn apply(&mut self, command: Command) -> Result<Answer, Refusal> {
        let mut answer = Answer { succeeded: true, ..Answer::default() };
        match command {
            Command::Single(request) => return self.run(vec![request]),
            Command::Transaction(compares, then, otherwise) => {
                let succeeded = compares.iter().all(|compare| self.holds(compare));
                return Ok(Answer {
                    succeeded,
                    ..self.run(if succeeded { then } else { otherwise })?
                });
            }
            Command::Grant(lease) if self.leases.contains_key(&lease) => {
                return Err(Refusal::LeaseExists);
            }
            Command::Grant(lease) => drop(self.leases.insert(lease, BTreeSet::new())),
            Command::Revoke(lease) => {
                let keys = self.leases.remove(&lease).ok_or(Refusal::LeaseNotFound)?;
                return self.run(keys.into_iter().map(Request::Delete).collect());
            }
            Command::Watch(_, _, from) | Command::Compact(from) if from < self.compacted => {
                return Err(Refusal::Compacted);
            }
            Command::Watch(watch, prefix, from) => {
                let past = self
                    .log
                    .iter()
                    .filter(|event| event.revision >= from && event.key.starts_with(&prefix));
                answer.events = past.map(|event| (watch, event.clone())).collect();
                self.watches.insert(watch, (prefix, from));
            }
            Command::Cancel(watch) => drop(self.watches.remove(&watch)),
            Command::Compact(revision) if revision > self.revision => {
                return Err(Refusal::FutureRevision);
            }
            Command::Compact(revision) => {
                self.log.retain(|event| event.revision >= revision);
                self.compacted = revision;
            }
        }
        Ok(answer)
    }

    fn holds(&self, compare: &Compare) -> bool {
        let entry = self.keys.get(&compare.key);
        let number = |field: fn(&Entry) -> i64| entry.map_or(0, field);
        let ordering = match &compare.target {
            Target::Value(value) => entry.map(|entry| entry.value.cmp(value)),
            Target::CreateRevision(revision) => {
                Some(number(|entry| entry.create_revision).cmp(revision))
            }
            Target::ModRevision(revision) => Some(number(|entry| entry.mod_revision).cmp(revision)),
            Target::Version(version) => Some(number(|entry| entry.version).cmp(version)),
            Target::Lease(lease) => Some(number(|entry| entry.lease.unwrap_or(0)).cmp(lease)),
        };
        ordering.is_some_and(|ordering| compare.accepts.contains(&ordering))
    }

    fn run(&mut self, requests: Vec<Request>) -> Result<Answer, Refusal> {
        // Leases are checked before any change, so that a refused transaction has no effect.
        if requests
            .iter()
            .any(|request| matches!(request, Request::Put(_, _, Some(lease)) if !self.leases.contains_key(lease)))
        {
            return Err(Refusal::LeaseNotFound);
        }

        let mut answer = Answer { succeeded: true, ..Answer::default() };
        let revision = self.revision + 1;
        for request in requests {
            let (key, entry) = match request {
                Request::Get(key) => {
                    answer.found.push(self.keys.get(&key).cloned());
                    continue;
                }
                Request::Delete(key) if !self.keys.contains_key(&key) => continue,
                Request::Delete(key) => (key, None),
                Request::Put(key, value, lease) => {
                    let old = self.keys.get(&key);
                    let (create_revision, version) = old.map_or((revision, 1), |previous| {
                        (previous.create_revision, previous.version + 1)
                    });
                    (
                        key,
                        Some(Entry {
                            value,
                            create_revision,
                            mod_revision: revision,
                            version,
                            lease,
                        }),
                    )
                }
            };
            self.apply_event(Event { revision, key, entry }, &mut answer);
        }
        Ok(answer)
    }

    fn apply_event(&mut self, event: Event, answer: &mut Answer) {
        if let Some(keys) =
            self.keys.remove(&event.key).and_then(|old| self.leases.get_mut(&old.lease?))
        {
            keys.remove(&event.key);
        }
        if let Some(entry) = &event.entry {
            self.keys.insert(event.key.clone(), entry.clone());
            if let Some(keys) = entry.lease.and_then(|lease| self.leases.get_mut(&lease)) {
                keys.insert(event.key.clone());
            }
        }
        let matching_watches = self
            .watches
            .iter()
            .filter(|(_, (prefix, from))| event.revision >= *from && event.key.starts_with(prefix));
        answer.events.extend(matching_watches.map(|(watch, _)| (*watch, event.clone())));
        self.revision = event.revision;
        self.log.push(event);
    }
}
