//! The data model of etcd 3: revisions, transactions, leases and watches.
//!
//! Every change of the store is one revision, be it a put, a transaction or the end of a lease; a command that changes
//! nothing takes none. A key's version starts again after a delete. Ranges and reads of old revisions are left out, and
//! a transaction may change a key twice, which etcd refuses.

use crate::Value;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// The number of a change of the store; it starts at 1.
pub type Revision = i64;
/// The name of a lease.
pub type Lease = i64;
/// The name of a watch.
pub type Watch = u64;

/// The store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Etcd {
    revision: Revision,
    keys: BTreeMap<String, Entry>,
    /// Invariant: a lease has the keys whose entries name it.
    leases: BTreeMap<Lease, BTreeSet<String>>,
    /// The changes from `compacted` on, for watches that begin in the past.
    log: Vec<Event>,
    compacted: Revision,
    watches: BTreeMap<Watch, (String, Revision)>,
}

/// What is kept of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// What was put last.
    pub value: Value,
    /// When it came to be.
    pub create_revision: Revision,
    /// When it was put last.
    pub mod_revision: Revision,
    /// How often it was put since it came to be.
    pub version: i64,
    /// It ends with this lease.
    pub lease: Option<Lease>,
}

/// What a client, or the keeper of leases, asks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// One request alone.
    Single(Request),
    /// Compares, the requests if all of them hold, and the requests if not.
    Transaction(Vec<Compare>, Vec<Request>, Vec<Request>),
    /// Begins a lease.
    Grant(Lease),
    /// Ends a lease, by its time or by its holder, and deletes its keys.
    Revoke(Lease),
    /// Tells of all changes of the keys with a prefix, from a revision on.
    Watch(Watch, String, Revision),
    /// Ends a watch.
    Cancel(Watch),
    /// Forgets the changes before a revision.
    Compact(Revision),
}

/// What can be part of a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Reads a key.
    Get(String),
    /// Writes a key. Without a lease it leaves the one that it had.
    Put(String, Value, Option<Lease>),
    /// Deletes a key.
    Delete(String),
}

/// A claim about a key. One that is missing has 0 in every field, and no claim about its value holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compare {
    /// Which key.
    pub key: String,
    /// Which field, against what.
    pub target: Target,
    /// How the field may stand to that.
    pub accepts: &'static [Ordering],
}

/// A field of [`Entry`], with what it is compared to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields of an entry")]
pub enum Target {
    Value(Value),
    CreateRevision(Revision),
    ModRevision(Revision),
    Version(i64),
    Lease(Lease),
}

/// What comes of a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// False when a compare did not hold.
    pub succeeded: bool,
    /// What each get found.
    pub found: Vec<Option<Entry>>,
    /// What the watches are told.
    pub events: Vec<(Watch, Event)>,
}

/// A change of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// When.
    pub revision: Revision,
    /// Which key.
    pub key: String,
    /// None when it was deleted.
    pub entry: Option<Entry>,
}

/// Why a command changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The lease was never granted, or has ended.
    LeaseNotFound,
    /// The lease has been granted already.
    LeaseExists,
    /// The revision is forgotten.
    Compacted,
    /// The revision is yet to come.
    FutureRevision,
}

impl Default for Etcd {
    fn default() -> Self {
        let (keys, leases, watches) = Default::default();
        Self { revision: 1, keys, leases, log: Vec::new(), compacted: 0, watches }
    }
}

impl Etcd {
    /// The revision of the last change.
    pub fn revision(&self) -> Revision {
        self.revision
    }

    /// All keys.
    pub fn keys(&self) -> &BTreeMap<String, Entry> {
        &self.keys
    }

    /// Carries out a command, wholly or not at all.
    ///
    /// # Errors
    /// When it names a lease or a revision that the store does not have.
    pub fn apply(&mut self, command: Command) -> Result<Answer, Refusal> {
        let mut answer = Answer { succeeded: true, ..Answer::default() };
        match command {
            Command::Single(request) => return self.run(vec![request]),
            Command::Transaction(compares, then, otherwise) => {
                let succeeded = compares.iter().all(|compare| self.holds(compare));
                return Ok(Answer { succeeded, ..self.run(if succeeded { then } else { otherwise })? });
            }
            Command::Grant(lease) if self.leases.contains_key(&lease) => return Err(Refusal::LeaseExists),
            Command::Grant(lease) => drop(self.leases.insert(lease, BTreeSet::new())),
            Command::Revoke(lease) => {
                let keys = self.leases.remove(&lease).ok_or(Refusal::LeaseNotFound)?;
                return self.run(keys.into_iter().map(Request::Delete).collect());
            }
            Command::Watch(_, _, from) | Command::Compact(from) if from < self.compacted => {
                return Err(Refusal::Compacted);
            }
            Command::Watch(watch, prefix, from) => {
                let past = self.log.iter().filter(|event| event.revision >= from && event.key.starts_with(&prefix));
                answer.events = past.map(|event| (watch, event.clone())).collect();
                self.watches.insert(watch, (prefix, from));
            }
            Command::Cancel(watch) => drop(self.watches.remove(&watch)),
            Command::Compact(revision) if revision > self.revision => return Err(Refusal::FutureRevision),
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
        let standing = match &compare.target {
            Target::Value(value) => entry.map(|entry| entry.value.cmp(value)),
            Target::CreateRevision(revision) => Some(number(|entry| entry.create_revision).cmp(revision)),
            Target::ModRevision(revision) => Some(number(|entry| entry.mod_revision).cmp(revision)),
            Target::Version(version) => Some(number(|entry| entry.version).cmp(version)),
            Target::Lease(lease) => Some(number(|entry| entry.lease.unwrap_or(0)).cmp(lease)),
        };
        standing.is_some_and(|standing| compare.accepts.contains(&standing))
    }

    fn run(&mut self, requests: Vec<Request>) -> Result<Answer, Refusal> {
        if requests.iter().any(|it| matches!(it, Request::Put(_, _, Some(lease)) if !self.leases.contains_key(lease))) {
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
                    let (create_revision, version) =
                        old.map_or((revision, 1), |it| (it.create_revision, it.version + 1));
                    (key, Some(Entry { value, create_revision, mod_revision: revision, version, lease }))
                }
            };
            self.apply_event(Event { revision, key, entry }, &mut answer);
        }
        Ok(answer)
    }

    fn apply_event(&mut self, event: Event, answer: &mut Answer) {
        if let Some(keys) = self.keys.remove(&event.key).and_then(|old| self.leases.get_mut(&old.lease?)) {
            keys.remove(&event.key);
        }
        if let Some(entry) = &event.entry {
            self.keys.insert(event.key.clone(), entry.clone());
            if let Some(keys) = entry.lease.and_then(|lease| self.leases.get_mut(&lease)) {
                keys.insert(event.key.clone());
            }
        }
        let told =
            self.watches.iter().filter(|(_, (prefix, from))| event.revision >= *from && event.key.starts_with(prefix));
        answer.events.extend(told.map(|(watch, _)| (*watch, event.clone())));
        self.revision = event.revision;
        self.log.push(event);
    }
}
