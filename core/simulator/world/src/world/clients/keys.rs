//! Task keys, and the node that last served each.
//!
//! A hashing load balancer sends all tasks with the same key to one node, which may then have the
//! key's data cached. Such balancers are measured by how often a key moves to a different node.

use crate::world::clients::source::Tasks;
use crate::world::extensions::Extensions;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::ids::{NodeId, TaskId};
use switchyard_policies::balance::Key;

/// The routing key of a task, in compact form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::world) enum TaskKey {
    /// A key that no other task shares.
    Unique,
    /// A numeric key that the task's workload source drew at random.
    Numbered(u32),
    /// A named key, identified by its index in `KeyNames`.
    Named(u32),
}

/// The interned names of keys.
#[derive(Clone, Debug, Default)]
pub(in crate::world) struct KeyNames {
    names: Vec<Arc<str>>,
    /// The index of each name. Invariant: `positions[names[i]]` is `i`.
    positions: BTreeMap<Arc<str>, u32>,
}

impl KeyNames {
    pub fn find(&self, name: &str) -> Option<TaskKey> {
        self.positions.get(name).copied().map(TaskKey::Named)
    }

    pub fn intern(&mut self, name: &str) -> TaskKey {
        if let Some(existing) = self.find(name) {
            return existing;
        }
        let name: Arc<str> = name.into();
        let index = self.names.len() as u32;
        self.names.push(name.clone());
        self.positions.insert(name, index);
        TaskKey::Named(index)
    }
}

/// The keys of a run, and the node that last served each.
#[derive(Clone, Debug)]
pub(in crate::world) struct KeyTable {
    names: Arc<KeyNames>,
    /// The node to which the last task of each key was assigned, indexed by tier (a group of tasks
    /// that are balanced over the same nodes).
    last: Vec<LastNodes>,
}

/// The node that last served each key within one tier, indexed by key.
#[derive(Clone, Debug, Default)]
struct LastNodes {
    numbered: Vec<Option<NodeId>>,
    named: Vec<Option<NodeId>>,
}

impl KeyTable {
    pub fn new(names: &Arc<KeyNames>) -> Self {
        Self { names: names.clone(), last: Vec::new() }
    }

    /// Returns the key called `name`, adding it if it is new.
    pub fn intern(&mut self, name: &str) -> TaskKey {
        self.names.find(name).unwrap_or_else(|| Arc::make_mut(&mut self.names).intern(name))
    }

    /// Converts the compact `key` of `task` to a `Key`, resolving its name.
    pub fn key(&self, task: TaskId, key: TaskKey) -> Key<'_> {
        match key {
            TaskKey::Unique => Key::Task(task),
            TaskKey::Numbered(number) => Key::Numbered(number),
            TaskKey::Named(index) => Key::Named(&self.names.names[index as usize]),
        }
    }

    /// Records that a task with `key` is assigned to `node`. Returns whether the previous task with
    /// that key went to another node.
    fn record_placement(&mut self, tier: usize, key: TaskKey, node: NodeId) -> bool {
        self.last.resize_with(self.last.len().max(tier + 1), Default::default);
        let LastNodes { numbered, named } = &mut self.last[tier];
        let (nodes, index) = match key {
            TaskKey::Unique => return false,
            TaskKey::Numbered(number) => (numbered, number as usize),
            TaskKey::Named(index) => (named, index as usize),
        };
        if nodes.len() <= index {
            nodes.resize(index + 1, None);
        }
        nodes[index].replace(node).is_some_and(|previous| previous != node)
    }

    /// Counts a moved key if task `id` is assigned to a different node than the previous task with
    /// its key. A task class with its own service or nodes is tracked as a separate tier.
    pub fn count_key_remapping(
        &mut self,
        id: TaskId,
        node: NodeId,
        tasks: &Tasks,
        extensions: &Extensions,
        stats: &mut Statistics,
        setup: &Setup,
    ) {
        let Some(task) = tasks.get(id) else { return };
        // A request is a task that a service's container serves.
        let tier = if extensions.is_request(id, tasks)
            || tasks.source_tier(id, setup).is_some_and(|tier| !setup.tiers[tier].nodes.is_empty())
        {
            task.class.index() + 1
        } else {
            0
        };
        stats.counts.keys_moved +=
            u64::from(self.record_placement(tier, task.attributes.key, node));
    }
}
