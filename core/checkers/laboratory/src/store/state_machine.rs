//! The replicated state machine: commands of clients, translated for etcd's data model or for
//! ZooKeeper's.
//!
//! A coordination recipe (a lock, queue or similar) works in one directory, whose items are ordered
//! by create revision in etcd and by sequence number in ZooKeeper. The state machine has no clock;
//! a leader ends a session by proposing [`Command::ExpireSession`].

use super::DataModel;
use super::script::Op;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use switchyard_base::clock::Time;
use switchyard_base::order::Sort as _;
use switchyard_history::Value;
use switchyard_history::store::etcd::{self, Compare, Etcd, Request, Revision, Target};
use switchyard_history::store::zookeeper::{self, Answer, Mode, ZooKeeper};

/// The directory that recipes use. The configuration recipe stores its value at this path itself.
const DIRECTORY: &str = "/recipe";
/// A throwaway session ID. Every read of the ZooKeeper tree sets a watch, so reads that need none
/// use this session, which is closed immediately.
const THROWAWAY_SESSION: usize = usize::MAX;

/// An etcd lease or a ZooKeeper session, which also identifies the client's watch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Session {
    pub client: u8,
    pub number: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Command {
    /// A key-value operation, such as a read, a write or a compare-and-swap.
    Data(Op),
    /// Changes nothing but [`StateMachine::closed_timestamp`].
    Tick,
    OpenSession(Session),
    RenewSession(Session),
    CloseSession(Session),
    /// Deletes the first item, whichever session owns it, and closes the session. Used by the
    /// injected bug `release_any`.
    Unlock(Session),
    /// Closes the session, unless it was renewed after the renewal with this number.
    ExpireSession(Session, u64),
    /// Adds an item unless one with this name exists, so that retrying is safe. An item with an
    /// `owner` is deleted when that session ends.
    Create {
        name: String,
        value: u32,
        owner: Option<Session>,
    },
    /// Lists the items in order. The session, if any, starts watching them.
    List(Option<Session>),
    /// Checks whether an item exists, and makes the session watch it.
    Exists(Session, String),
    Delete(String),
    PublishConfig(u32),
    /// Reads the configuration, and makes the session watch it.
    FetchConfig(Session),
    /// Carries out the command, unless one with this session or a later one of the same client has
    /// succeeded. Retrying is then safe, and a delayed copy has no effect. A real client would test
    /// and raise a counter of its own in the same transaction.
    Once(Session, Box<Command>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Reply {
    pub succeeded: bool,
    /// The store's revision after the command.
    pub revision: Revision,
    pub items: Vec<Item>,
}

/// A key that was read, or an item of the directory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Item {
    pub path: String,
    pub value: u32,
    /// The revision of the item's last write (etcd), or its sequence number plus 1 (ZooKeeper).
    pub order_key: i64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StateMachine {
    pub etcd: Etcd,
    /// The tree that holds the recipe's data, present only with `DataModel::ZooKeeper`.
    tree: Option<ZooKeeper>,
    /// The open sessions, each with the number of its last renewal.
    pub sessions: BTreeMap<Session, u64>,
    /// The number of times that any session has been opened or renewed.
    renewals: u64,
    /// The session number of each client's last successful [`Command::Once`].
    last_completed: BTreeMap<u8, u32>,
    /// The time at which the last entry was proposed. Every write that was answered before then has
    /// been applied.
    pub closed_timestamp: Time,
}

impl Hash for StateMachine {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.etcd.revision(), self.renewals, self.closed_timestamp).hash(state);
    }
}

impl Session {
    /// Packs the session into one integer, with the client in the low byte.
    fn id(self) -> usize {
        (self.number as usize) << 8 | usize::from(self.client)
    }
}

impl Command {
    pub fn label(&self) -> &'static str {
        match self {
            Self::Data(Op::Read(_)) | Self::FetchConfig(_) => "Get",
            Self::Data(Op::Write(..)) | Self::PublishConfig(_) => "Put",
            Self::Data(_) => "Txn",
            Self::Tick => "Tick",
            Self::OpenSession(_) => "Grant",
            Self::RenewSession(_) => "KeepAlive",
            Self::CloseSession(_) | Self::ExpireSession(..) => "Revoke",
            Self::Create { .. } => "Create",
            Self::List(_) => "List",
            Self::Exists(..) => "Watch",
            Self::Delete(_) | Self::Unlock(_) => "Delete",
            Self::Once(_, command) => command.label(),
        }
    }

    /// Returns the command inside a [`Self::Once`], or else the command itself.
    pub fn inner(&self) -> &Self {
        if let Self::Once(_, command) = self { command } else { self }
    }

    /// Returns whether the command is periodic background traffic, which recordings omit.
    pub fn is_background(&self) -> bool {
        matches!(self, Self::Tick | Self::RenewSession(_))
    }
}

impl StateMachine {
    pub fn new(data_model: DataModel) -> Self {
        let tree = (data_model == DataModel::ZooKeeper).then(|| {
            let mut tree = ZooKeeper::default();
            let create = zookeeper::Command::Create(Value::Nil, Mode::default());
            tree.apply((THROWAWAY_SESSION, DIRECTORY), create, &mut Vec::new())
                .expect("an empty tree takes a first node");
            tree
        });
        Self {
            etcd: Etcd::default(),
            tree,
            sessions: BTreeMap::new(),
            renewals: 0,
            last_completed: BTreeMap::new(),
            closed_timestamp: Time::ZERO,
        }
    }

    pub fn read(&self, key: &str) -> Reply {
        let item =
            self.etcd.keys().get(key).map(|entry| item_from_entry(key, entry)).unwrap_or_default();
        Reply { succeeded: true, revision: self.etcd.revision(), items: vec![item] }
    }

    /// Carries out a command, and adds to `woken` the clients whose watches fire.
    pub fn apply(&mut self, command: &Command, woken: &mut Vec<usize>) -> Reply {
        match *command {
            Command::Tick => return Reply::default(),
            Command::Once(session, ref command) => return self.apply_once(session, command, woken),
            Command::Unlock(session) => {
                if let Some(holder) =
                    self.apply(&Command::List(None), woken).items.into_iter().next()
                {
                    self.apply(&Command::Delete(holder.path), woken);
                }
                return self.apply(&Command::CloseSession(session), woken);
            }
            Command::ExpireSession(session, renewal)
                if self.sessions.get(&session) != Some(&renewal) =>
            {
                return Reply::default();
            }
            Command::RenewSession(session)
            | Command::CloseSession(session)
            | Command::Create { owner: Some(session), .. }
                if !self.sessions.contains_key(&session) =>
            {
                return Reply::default();
            }
            Command::OpenSession(session) | Command::RenewSession(session) => {
                self.renewals += 1;
                self.sessions.insert(session, self.renewals);
            }
            Command::CloseSession(session) | Command::ExpireSession(session, _) => {
                self.sessions.remove(&session);
            }
            _ => {}
        }

        let (succeeded, items) = match &mut self.tree {
            Some(tree) => apply_to_tree(tree, command, woken),
            None => apply_to_etcd(&mut self.etcd, command, woken),
        };
        Reply { succeeded, revision: self.etcd.revision(), items }
    }

    fn apply_once(&mut self, session: Session, command: &Command, woken: &mut Vec<usize>) -> Reply {
        if self.last_completed.get(&session.client).is_some_and(|last| *last >= session.number) {
            return Reply { succeeded: true, revision: self.etcd.revision(), items: Vec::new() };
        }
        let reply = self.apply(command, woken);
        if reply.succeeded {
            self.last_completed.insert(session.client, session.number);
        }
        reply
    }
}

fn apply_to_etcd(store: &mut Etcd, command: &Command, woken: &mut Vec<usize>) -> (bool, Vec<Item>) {
    let mut run = |store: &mut Etcd, command| {
        let answer = store.apply(command).unwrap_or_default();
        woken.extend(answer.events.iter().map(|(watch, _)| *watch as usize));
        // Watches start at the current revision, so old revisions can be discarded.
        let _ = store.apply(etcd::Command::Compact(store.revision()));
        answer
    };
    let next_revision = store.revision() + 1;
    let watch = |session: &Session, prefix: &str| {
        etcd::Command::Watch(session.client.into(), prefix.to_owned(), next_revision)
    };
    let lease = |session: &Session| session.id() as i64;
    let all_items = |store: &Etcd| {
        store.keys().iter().map(|(key, entry)| item_from_entry(key, entry)).collect::<Vec<_>>()
    };

    match command {
        Command::Data(op) => {
            let answer = run(store, transaction(op));
            let found = op.reads().iter().zip(&answer.found);
            let items = found.map(|(key, entry)| {
                entry.as_ref().map(|entry| item_from_entry(key, entry)).unwrap_or_default()
            });
            return (answer.succeeded, items.collect());
        }
        Command::Tick | Command::RenewSession(_) | Command::Unlock(_) | Command::Once(..) => {}
        Command::OpenSession(session) => drop(run(store, etcd::Command::Grant(lease(session)))),
        Command::CloseSession(session) | Command::ExpireSession(session, _) => {
            drop(run(store, etcd::Command::Revoke(lease(session))))
        }
        Command::Create { name, value, owner } => {
            let key = format!("{DIRECTORY}/{name}-");
            let put = Request::Put(key.clone(), int_value(*value), owner.as_ref().map(lease));
            run(
                store,
                etcd::Command::Transaction(
                    vec![equality_check(&key, Target::CreateRevision(0))],
                    vec![put],
                    Vec::new(),
                ),
            );
        }
        Command::List(session) => {
            if let Some(session) = session {
                run(store, watch(session, DIRECTORY));
            }
            let mut items = all_items(store);
            items.order_by_key(|item| item.order_key);
            return (true, items);
        }
        Command::Exists(session, path) => {
            run(store, watch(session, path));
            return (store.keys().contains_key(path), Vec::new());
        }
        Command::Delete(path) => {
            run(store, etcd::Command::Single(Request::Delete(path.clone())));
            return (store.revision() == next_revision, Vec::new());
        }
        Command::PublishConfig(value) => {
            run(
                store,
                etcd::Command::Single(Request::Put(DIRECTORY.to_owned(), int_value(*value), None)),
            );
        }
        Command::FetchConfig(session) => {
            run(store, watch(session, DIRECTORY));
            return (true, all_items(store));
        }
    }
    (true, Vec::new())
}

fn transaction(op: &Op) -> etcd::Command {
    let gets = || op.reads().iter().cloned().map(Request::Get);
    let puts = op
        .writes()
        .into_iter()
        .map(|(key, value)| Request::Put(key.clone(), int_value(value), None));
    let compares = match op {
        Op::Cas(cas) if cas.from == 0 => vec![equality_check(&cas.key, Target::CreateRevision(0))],
        Op::Cas(cas) => vec![equality_check(&cas.key, Target::Value(int_value(cas.from)))],
        _ => Vec::new(),
    };
    etcd::Command::Transaction(compares, gets().chain(puts).collect(), gets().collect())
}

fn apply_to_tree(
    tree: &mut ZooKeeper,
    command: &Command,
    woken: &mut Vec<usize>,
) -> (bool, Vec<Item>) {
    use zookeeper::Command::{Children, Create, Delete, Exists, Get, Set};
    let mut events = Vec::new();
    if let Command::CloseSession(session) | Command::ExpireSession(session, _) = command {
        tree.close(session.id(), &mut events);
    }

    let mut run = |session: usize, path: &str, command| {
        tree.apply((session, path), command, &mut events).ok()
    };
    let names =
        |answer| if let Some(Answer::Children(names)) = answer { names } else { Vec::new() };
    let data = |answer| if let Some(Answer::Data(value, _)) = answer { as_u32(&value) } else { 0 };

    let mut succeeded = true;
    let mut items = Vec::new();
    match command {
        Command::Create { name, value, owner } => {
            let prefix = format!("{name}-");
            if !names(run(THROWAWAY_SESSION, DIRECTORY, Children))
                .iter()
                .any(|child| child.starts_with(&prefix))
            {
                let create = Create(
                    int_value(*value),
                    Mode { ephemeral: owner.is_some(), sequential: true },
                );
                run(
                    owner.map_or(THROWAWAY_SESSION, Session::id),
                    &format!("{DIRECTORY}/{prefix}"),
                    create,
                );
            }
        }
        Command::List(session) => {
            for name in
                names(run(session.map_or(THROWAWAY_SESSION, Session::id), DIRECTORY, Children))
            {
                let sequence =
                    name.rsplit('-').next().and_then(|digits| digits.parse().ok()).unwrap_or(0);
                let path = format!("{DIRECTORY}/{name}");
                items.push(Item {
                    value: data(run(THROWAWAY_SESSION, &path, Get)),
                    path,
                    order_key: sequence + 1,
                });
            }
            items.order_by_key(|item| item.order_key);
        }
        Command::Exists(session, path) => {
            succeeded = run(session.id(), path, Exists) == Some(Answer::Exists(true))
        }
        Command::Delete(path) => succeeded = run(THROWAWAY_SESSION, path, Delete(None)).is_some(),
        Command::PublishConfig(value) => {
            drop(run(THROWAWAY_SESSION, DIRECTORY, Set(int_value(*value), None)))
        }
        Command::FetchConfig(session) => {
            items.push(Item { value: data(run(session.id(), DIRECTORY, Get)), ..Item::default() })
        }
        _ => {}
    }

    tree.close(THROWAWAY_SESSION, &mut events);
    // The low byte of a session ID is the client (see `Session::id`).
    woken.extend(
        events
            .iter()
            .filter(|event| event.session != THROWAWAY_SESSION)
            .map(|event| event.session & 0xff),
    );
    (succeeded, items)
}

fn equality_check(key: &str, target: Target) -> Compare {
    Compare { key: key.to_owned(), target, accepts: &[Ordering::Equal] }
}

fn item_from_entry(key: &str, entry: &etcd::Entry) -> Item {
    Item { path: key.to_owned(), value: as_u32(&entry.value), order_key: entry.mod_revision }
}

pub(super) fn int_value(value: u32) -> Value {
    Value::Int(value.into())
}

fn as_u32(value: &Value) -> u32 {
    if let Value::Int(number) = value { *number as u32 } else { 0 }
}
