//! The data tree of ZooKeeper: versions, ephemeral and sequential nodes, watches that fire once.
//!
//! An ephemeral node ends with its session. A sequential number counts the children that the parent has ever been given,
//! of any kind. The events of a node come before those of its parent, and sessions are told in the order in which they
//! began to watch. Access control, `multi` and persistent watches are left out.

use crate::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The name of a session.
pub type Session = usize;

/// The tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZooKeeper {
    /// Invariant: it has the root, and the parent of every other node.
    nodes: BTreeMap<String, Node>,
    /// Invariant: a session has the paths of the nodes that it owns.
    ephemerals: BTreeMap<Session, BTreeSet<String>>,
    /// Who waits for what at each path. Invariant: no watcher twice.
    watches: BTreeMap<(String, Watch), Vec<Session>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Node {
    data: Value,
    version: i64,
    owner: Option<Session>,
    children: BTreeSet<String>,
    child_sequence: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Watch {
    Data,
    Children,
}

/// What a session asks about a path. The three reads leave a watch; `Get` and `Children` only on what exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Makes a node with data.
    Create(Value, Mode),
    /// Deletes a node without children, if it has the version, or whichever it has.
    Delete(Option<i64>),
    /// Replaces the data on the same terms.
    Set(Value, Option<i64>),
    /// Whether there is a node.
    Exists,
    /// Its data and version.
    Get,
    /// The names of its children.
    Children,
}

/// What kind of node is made.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mode {
    /// It ends with its session.
    pub ephemeral: bool,
    /// Its path gets a number of ten digits.
    pub sequential: bool,
}

/// What a command gives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The whole path of the new node.
    Created(String),
    /// The node is gone.
    Deleted,
    /// The new version.
    Set(i64),
    /// Whether there is a node.
    Exists(bool),
    /// Data and version.
    Data(Value, i64),
    /// Names, sorted.
    Children(Vec<String>),
}

/// Why a command changed nothing, by ZooKeeper's names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The node, or the parent of a new one, is missing.
    NoNode,
    /// The path is taken.
    NodeExists,
    /// The node has children.
    NotEmpty,
    /// The node has another version.
    BadVersion,
    /// The parent is ephemeral.
    NoChildrenForEphemerals,
    /// The path is none, or the root is to be deleted.
    BadArguments,
}

/// What a watching session is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// Who is told.
    pub session: Session,
    /// What happened.
    pub change: Change,
    /// Where.
    pub path: String,
}

/// What happened to a node, by ZooKeeper's names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the names say it")]
pub enum Change {
    NodeCreated,
    NodeDeleted,
    NodeDataChanged,
    NodeChildrenChanged,
}

impl Default for ZooKeeper {
    fn default() -> Self {
        let nodes = BTreeMap::from([("/".to_owned(), Node::default())]);
        Self { nodes, ephemerals: BTreeMap::new(), watches: BTreeMap::new() }
    }
}

impl ZooKeeper {
    /// Carries out a command of `session` on `path`, and adds to `events` what watches are told.
    ///
    /// # Errors
    /// ZooKeeper's own.
    pub fn apply(
        &mut self,
        (session, path): (Session, &str),
        command: Command,
        events: &mut Vec<Event>,
    ) -> Result<Answer, Refusal> {
        if !matches!(command, Command::Create(..)) && path != "/" {
            split(path)?;
        }
        match command {
            Command::Create(data, mode) => {
                let node = Node { data, owner: mode.ephemeral.then_some(session), ..Node::default() };
                self.create(path, node, mode, events).map(Answer::Created)
            }
            Command::Delete(version) => self.delete(path, version, events).map(|()| Answer::Deleted),
            Command::Set(data, version) => {
                let node = self.node(path, version)?;
                node.data = data;
                node.version += 1;
                let answer = Answer::Set(node.version);
                self.fire(path, &[Watch::Data], Change::NodeDataChanged, events);
                Ok(answer)
            }
            Command::Exists => {
                self.watch(session, path, Watch::Data);
                Ok(Answer::Exists(self.nodes.contains_key(path)))
            }
            Command::Get => {
                let answer = self.node(path, None).map(|node| Answer::Data(node.data.clone(), node.version))?;
                self.watch(session, path, Watch::Data);
                Ok(answer)
            }
            Command::Children => {
                let names = self.node(path, None)?.children.iter().cloned().collect();
                self.watch(session, path, Watch::Children);
                Ok(Answer::Children(names))
            }
        }
    }

    /// Ends a session: first its watches, then its ephemeral nodes, in the order of their paths.
    pub fn close(&mut self, session: Session, events: &mut Vec<Event>) {
        self.watches.retain(|_, sessions| {
            sessions.retain(|other| *other != session);
            !sessions.is_empty()
        });
        for path in self.ephemerals.remove(&session).unwrap_or_default() {
            self.delete(&path, None, events).expect("an ephemeral node exists and has no children");
        }
    }

    fn create(&mut self, path: &str, node: Node, mode: Mode, events: &mut Vec<Event>) -> Result<String, Refusal> {
        if path == "/" && !mode.sequential {
            return Err(Refusal::NodeExists);
        }
        // A sequential path may end in a slash, so it is checked with a digit behind it.
        let probe = format!("{path}{}", if mode.sequential { "0" } else { "" });
        let (above, _) = split(&probe)?;
        let parent = self.node(above, None)?;
        if parent.owner.is_some() {
            return Err(Refusal::NoChildrenForEphemerals);
        }
        let path = if mode.sequential { format!("{path}{:010}", parent.child_sequence) } else { path.to_owned() };
        if !parent.children.insert(split(&path)?.1.to_owned()) {
            return Err(Refusal::NodeExists);
        }
        parent.child_sequence += 1;
        if let Some(owner) = node.owner {
            self.ephemerals.entry(owner).or_default().insert(path.clone());
        }
        self.nodes.insert(path.clone(), node);
        self.fire(&path, &[Watch::Data], Change::NodeCreated, events);
        self.fire(above, &[Watch::Children], Change::NodeChildrenChanged, events);
        Ok(path)
    }

    fn delete(&mut self, path: &str, version: Option<i64>, events: &mut Vec<Event>) -> Result<(), Refusal> {
        let (above, name) = split(path)?;
        if !self.node(path, version)?.children.is_empty() {
            return Err(Refusal::NotEmpty);
        }
        if let Some(paths) = self.nodes.remove(path).and_then(|node| self.ephemerals.get_mut(&node.owner?)) {
            paths.remove(path);
        }
        self.node(above, None)?.children.remove(name);
        self.fire(path, &[Watch::Data, Watch::Children], Change::NodeDeleted, events);
        self.fire(above, &[Watch::Children], Change::NodeChildrenChanged, events);
        Ok(())
    }

    fn node(&mut self, path: &str, version: Option<i64>) -> Result<&mut Node, Refusal> {
        let node = self.nodes.get_mut(path).ok_or(Refusal::NoNode)?;
        if version.is_some_and(|version| version != node.version) { Err(Refusal::BadVersion) } else { Ok(node) }
    }

    fn watch(&mut self, session: Session, path: &str, watch: Watch) {
        let sessions = self.watches.entry((path.to_owned(), watch)).or_default();
        if !sessions.contains(&session) {
            sessions.push(session);
        }
    }

    /// A session with both kinds of watch is told once.
    fn fire(&mut self, path: &str, kinds: &[Watch], change: Change, events: &mut Vec<Event>) {
        let mut told = BTreeSet::new();
        let sessions = kinds.iter().filter_map(|kind| self.watches.remove(&(path.to_owned(), *kind))).flatten();
        let sessions = sessions.filter(|session| told.insert(*session));
        events.extend(sessions.map(|session| Event { session, change, path: path.to_owned() }));
    }
}

/// The parent and the name of a path other than the root.
fn split(path: &str) -> Result<(&str, &str), Refusal> {
    let is_path = path.starts_with('/') && path.split('/').skip(1).all(|name| !matches!(name, "" | "." | ".."));
    let (above, name) = path.rsplit_once('/').filter(|_| is_path).ok_or(Refusal::BadArguments)?;
    Ok((if above.is_empty() { "/" } else { above }, name))
}
