//! The data tree of ZooKeeper: versions, ephemeral and sequential nodes, watches that fire once.
//!
//! An ephemeral node is deleted when its session ends. A sequence number counts all children ever
//! created under the parent, of any kind. A node's events come before its parent's, and sessions
//! are notified in the order in which they set their watches. Access control, `multi` and
//! persistent watches are not modelled.

use crate::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The ID of a session.
pub type Session = usize;

/// The state of a ZooKeeper data tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ZooKeeper {
    /// The nodes by path. Invariant: contains the root, and the parent of every other node.
    nodes: BTreeMap<String, Node>,
    /// The paths of exactly the ephemeral nodes that each session owns.
    ephemerals: BTreeMap<Session, BTreeSet<String>>,
    /// The watching sessions for each path and kind of watch. Invariant: no list has duplicates.
    watches: BTreeMap<(String, Watch), Vec<Session>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Node {
    data: Value,
    version: i64,
    /// The session that created the node, if the node is ephemeral.
    owner: Option<Session>,
    children: BTreeSet<String>,
    /// The number of children ever created, which is the next sequence number.
    child_sequence: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Watch {
    Data,
    Children,
}

/// A session's command on a path. The three reads set a watch; `Get` and `Children` do so only if
/// the node exists.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Creates a node with the given data.
    Create(Value, Mode),
    /// Deletes a childless node if it has the given version. `None` matches any version.
    Delete(Option<i64>),
    /// Replaces a node's data if it has the given version. `None` matches any version.
    Set(Value, Option<i64>),
    /// Tests whether the node exists.
    Exists,
    /// Reads the node's data and version.
    Get,
    /// Lists the names of the node's children.
    Children,
}

/// The flags for creating a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mode {
    /// Whether the node is deleted when its session ends.
    pub ephemeral: bool,
    /// Whether a ten-digit sequence number is appended to the path.
    pub sequential: bool,
}

/// The response to a successful command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The full path of the new node.
    Created(String),
    /// The node was deleted.
    Deleted,
    /// The node's version after its data was replaced.
    Set(i64),
    /// Whether the node exists.
    Exists(bool),
    /// The node's data and version.
    Data(Value, i64),
    /// The sorted names of the node's children.
    Children(Vec<String>),
}

/// An error that rejects a command without changing the tree. Variants are named as in ZooKeeper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The node, or the parent of a new one, is missing.
    NoNode,
    /// The path is taken.
    NodeExists,
    /// The node has children.
    NotEmpty,
    /// The node's version differs from the expected one.
    BadVersion,
    /// The parent is ephemeral.
    NoChildrenForEphemerals,
    /// The path is invalid, or the command would delete the root.
    BadArguments,
}

/// A notification for a watching session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The session to notify.
    pub session: Session,
    /// The kind of change.
    pub change: Change,
    /// The path of the changed node.
    pub path: String,
}

/// The kind of a change to a node, named as in ZooKeeper.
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
    /// Applies a command of `session` to `path`, and appends the triggered watch notifications to
    /// `events`.
    ///
    /// # Errors
    /// Returns an error if ZooKeeper would reject the command; see [`Refusal`].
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
                let node =
                    Node { data, owner: mode.ephemeral.then_some(session), ..Node::default() };
                self.create(path, node, mode, events).map(Answer::Created)
            }
            Command::Delete(version) => {
                self.delete(path, version, events).map(|()| Answer::Deleted)
            }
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
                let answer = self
                    .node(path, None)
                    .map(|node| Answer::Data(node.data.clone(), node.version))?;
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

    fn create(
        &mut self,
        path: &str,
        node: Node,
        mode: Mode,
        events: &mut Vec<Event>,
    ) -> Result<String, Refusal> {
        if path == "/" && !mode.sequential {
            return Err(Refusal::NodeExists);
        }

        // A sequential path may end in a slash, so it is validated with a digit appended.
        let probe = format!("{path}{}", if mode.sequential { "0" } else { "" });
        let (parent_path, _) = split(&probe)?;
        let parent = self.node(parent_path, None)?;
        if parent.owner.is_some() {
            return Err(Refusal::NoChildrenForEphemerals);
        }

        let path = if mode.sequential {
            format!("{path}{:010}", parent.child_sequence)
        } else {
            path.to_owned()
        };
        if !parent.children.insert(split(&path)?.1.to_owned()) {
            return Err(Refusal::NodeExists);
        }

        parent.child_sequence += 1;
        if let Some(owner) = node.owner {
            self.ephemerals.entry(owner).or_default().insert(path.clone());
        }
        self.nodes.insert(path.clone(), node);

        self.fire(&path, &[Watch::Data], Change::NodeCreated, events);
        self.fire(parent_path, &[Watch::Children], Change::NodeChildrenChanged, events);
        Ok(path)
    }

    fn delete(
        &mut self,
        path: &str,
        version: Option<i64>,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let (parent_path, name) = split(path)?;
        if !self.node(path, version)?.children.is_empty() {
            return Err(Refusal::NotEmpty);
        }
        if let Some(paths) =
            self.nodes.remove(path).and_then(|node| self.ephemerals.get_mut(&node.owner?))
        {
            paths.remove(path);
        }
        self.node(parent_path, None)?.children.remove(name);
        self.fire(path, &[Watch::Data, Watch::Children], Change::NodeDeleted, events);
        self.fire(parent_path, &[Watch::Children], Change::NodeChildrenChanged, events);
        Ok(())
    }

    fn node(&mut self, path: &str, version: Option<i64>) -> Result<&mut Node, Refusal> {
        let node = self.nodes.get_mut(path).ok_or(Refusal::NoNode)?;
        if version.is_some_and(|version| version != node.version) {
            Err(Refusal::BadVersion)
        } else {
            Ok(node)
        }
    }

    fn watch(&mut self, session: Session, path: &str, watch: Watch) {
        let sessions = self.watches.entry((path.to_owned(), watch)).or_default();
        if !sessions.contains(&session) {
            sessions.push(session);
        }
    }

    /// Triggers and removes the watches on `path`. A session with both kinds of watch is notified
    /// once.
    fn fire(&mut self, path: &str, kinds: &[Watch], change: Change, events: &mut Vec<Event>) {
        let mut notified = BTreeSet::new();
        let sessions = kinds
            .iter()
            .filter_map(|kind| self.watches.remove(&(path.to_owned(), *kind)))
            .flatten();
        let sessions = sessions.filter(|session| notified.insert(*session));
        events.extend(sessions.map(|session| Event { session, change, path: path.to_owned() }));
    }
}

/// Splits a path other than the root into its parent path and its last component.
fn split(path: &str) -> Result<(&str, &str), Refusal> {
    let is_path = path.starts_with('/')
        && path.split('/').skip(1).all(|name| !matches!(name, "" | "." | ".."));
    if !is_path {
        return Err(Refusal::BadArguments);
    }
    let (parent_path, name) = path.rsplit_once('/').ok_or(Refusal::BadArguments)?;
    Ok((if parent_path.is_empty() { "/" } else { parent_path }, name))
}
