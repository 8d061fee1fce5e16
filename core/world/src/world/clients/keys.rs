//! Task keys, and the node that last served each.
//!
//! A balancer that hashes sends tasks of one key to one node, which may then have something of it at hand. How often a
//! key finds itself on another node than before is what such balancers are measured by.

use crate::world::World;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::balance::Key;

/// What a task is about: a number for every key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum TaskKey {
    /// Nothing that another task is about.
    Own,
    /// One that its source drew.
    Numbered(u32),
    /// One with a name, by its place among the names.
    Named(u32),
}

/// The keys with names.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct KeyNames {
    names: Vec<Arc<str>>,
    /// Invariant: `places[names[i]]` is i.
    positions: BTreeMap<Arc<str>, u32>,
}

impl KeyNames {
    pub fn find(&self, name: &str) -> Option<TaskKey> {
        self.positions.get(name).copied().map(TaskKey::Named)
    }

    pub fn intern(&mut self, name: &str) -> TaskKey {
        if let Some(known) = self.find(name) {
            return known;
        }
        let name: Arc<str> = name.into();
        let place = self.names.len() as u32;
        self.names.push(name.clone());
        self.positions.insert(name, place);
        TaskKey::Named(place)
    }
}

/// The keys of a run, and where each was last.
#[derive(Clone, Debug)]
pub(in crate::world) struct KeyTable {
    names: Arc<KeyNames>,
    /// By tier, for numbered and for named keys: the node that the last task of each key was given to.
    last: Vec<[Vec<Option<NodeId>>; 2]>,
}

impl KeyTable {
    pub fn new(names: &Arc<KeyNames>) -> Self {
        Self { names: names.clone(), last: Vec::new() }
    }

    /// The key with this name, new or known.
    pub fn intern(&mut self, name: &str) -> TaskKey {
        self.names.find(name).unwrap_or_else(|| Arc::make_mut(&mut self.names).intern(name))
    }

    /// A task's key in words.
    pub fn key(&self, task: TaskId, key: TaskKey) -> Key<'_> {
        match key {
            TaskKey::Own => Key::Task(task),
            TaskKey::Numbered(number) => Key::Numbered(number),
            TaskKey::Named(place) => Key::Named(&self.names.names[place as usize]),
        }
    }

    /// A task of this key is given to `node`; true when the one before was given to another.
    fn record_placement(&mut self, tier: usize, key: TaskKey, node: NodeId) -> bool {
        self.last.resize_with(self.last.len().max(tier + 1), Default::default);
        let [numbered, named] = &mut self.last[tier];
        let (nodes, place) = match key {
            TaskKey::Own => return false,
            TaskKey::Numbered(number) => (numbered, number as usize),
            TaskKey::Named(place) => (named, place as usize),
        };
        if nodes.len() <= place {
            nodes.resize(place + 1, None);
        }
        nodes[place].replace(node).is_some_and(|before| before != node)
    }
}

impl World {
    /// A task with a key is given to a node. A class with a service or nodes of its own has its own keys.
    pub(in crate::world) fn count_remapping(&mut self, id: TaskId, node: NodeId) {
        let Some(task) = self.tasks.get(id) else { return };
        let tier = if self.is_request(id) || !self.own_workers(id).is_empty() { task.class.index() + 1 } else { 0 };
        self.counts.keys_moved += u64::from(self.keys.record_placement(tier, task.attributes.key, node));
    }
}
