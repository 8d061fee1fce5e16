//! The dispatcher's table of nodes, and which of them are eligible for the next task.
//!
//! In a large cluster only a few nodes change between two decisions, and only those are checked
//! again. Any other change goes through [`DerefMut`], after which all nodes are checked.

use std::ops::{Deref, DerefMut};
use switchyard_base::ids::{NodeId, Resources};
use switchyard_policies::balance::NodeState;

/// Minimum number of nodes for which changes are listed. A pass over fewer is just as cheap.
const CACHED_NODES_MIN: usize = 16;

pub(in crate::world) const UNLIMITED_RESOURCES: Resources =
    Resources { cpu: u32::MAX, memory: u32::MAX, disk: u32::MAX };

/// Combines two amounts, resource by resource.
#[inline]
pub(in crate::world) fn combine_resources(
    a: &Resources,
    b: &Resources,
    operation: impl Fn(u32, u32) -> u32,
) -> Resources {
    Resources {
        cpu: operation(a.cpu, b.cpu),
        memory: operation(a.memory, b.memory),
        disk: operation(a.disk, b.disk),
    }
}

/// The conditions that a node must meet to take a task.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::world) struct Eligibility {
    pub required: Resources,
    /// Maximum number of tasks that wait in a node's local queue.
    pub queue_limit: Option<u32>,
    /// The number of tasks that a node runs at once, if not one for each processor.
    pub threads: Option<u32>,
    /// Whether tasks share the CPU that containers leave free, in which case some CPU must be free.
    pub shares_cpu: bool,
}

impl Eligibility {
    pub fn without_limit(self) -> Self {
        Self { queue_limit: None, ..self }
    }

    /// Returns the resources that a task of late binding reserves. A thread reserves no core.
    pub fn reserved(&self) -> Resources {
        if self.threads.is_some() { self.required.without_cpu() } else { self.required }
    }

    #[inline]
    pub fn admits(&self, node: &NodeState) -> bool {
        node.up && self.has_room(node)
    }

    #[inline]
    pub fn has_room(&self, node: &NodeState) -> bool {
        // A node takes `limit` waiting tasks plus one for each thread or processor (1,000 CPU
        // units).
        let max_tasks = |limit: u32| {
            limit.saturating_add(self.threads.unwrap_or((node.capacity.cpu / 1_000).max(1)))
        };
        node.free.fits(&self.required)
            && self.queue_limit.is_none_or(|limit| node.active < max_tasks(limit))
            && (!self.shares_cpu || node.free.cpu > 0)
    }
}

/// The cached result of checking every node's eligibility. Invariant: it is valid for the nodes
/// that are not listed as changed.
#[derive(Clone, Copy)]
struct EligibilityCache {
    rule: Eligibility,
    /// A lower bound on the free resources of every eligible node.
    min_free: Resources,
    eligible_count: usize,
    /// Number of nodes that are not removed.
    present_count: usize,
    /// Number of changes, from the start of the list, that the cache has seen.
    checked_count: usize,
}

impl EligibilityCache {
    #[inline]
    fn update_eligibility(&mut self, node: &mut NodeState) {
        node.eligible = self.rule.admits(node);
        if node.eligible {
            self.min_free = self.min_free.min_of_each(node.free);
            self.eligible_count += 1;
        }
    }

    /// Returns whether `rule` is known to admit the same nodes as the cached rule.
    fn is_valid_for(&self, rule: &Eligibility) -> bool {
        let is_between =
            rule.required.fits(&self.rule.required) && self.min_free.fits(&rule.required);
        is_between && *rule == Eligibility { required: rule.required, ..self.rule }
    }
}

#[derive(Clone, Default)]
pub(in crate::world) struct NodeTable {
    /// The state of each node, indexed by node ID.
    states: Vec<NodeState>,
    cache: Option<EligibilityCache>,
    /// The nodes whose load changed since the balancer last chose. Empty without `cache`.
    changed: Vec<NodeId>,
    /// Whether `changed` covers every change since the balancer last chose.
    is_change_list_complete: bool,
}

impl Deref for NodeTable {
    type Target = Vec<NodeState>;

    fn deref(&self) -> &Vec<NodeState> {
        &self.states
    }
}

impl DerefMut for NodeTable {
    fn deref_mut(&mut self) -> &mut Vec<NodeState> {
        self.forget_changes();
        &mut self.states
    }
}

impl NodeTable {
    /// Discards the cache and the list of changes, so that every node counts as changed.
    #[inline]
    pub fn forget_changes(&mut self) {
        self.cache = None;
        self.is_change_list_complete = false;
        self.changed.clear();
    }

    /// Returns `node` for updating its load, and records it as changed.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn load_mut(&mut self, node: NodeId) -> &mut NodeState {
        if self.cache.is_some() {
            self.changed.push(node);
            if self.changed.len() > self.states.len() {
                self.forget_changes();
            }
        }
        &mut self.states[node.index()]
    }

    /// Replaces the node with the ID of `state`, and records it as changed.
    pub fn replace(&mut self, state: NodeState) {
        let NodeState { removed, eligible, .. } = self.states[state.id.index()];
        if let Some(cache) = &mut self.cache {
            cache.present_count =
                cache.present_count + usize::from(removed) - usize::from(state.removed);
        }
        let entry = self.load_mut(state.id);
        *entry = NodeState { eligible, ..state };
    }

    /// Makes the eligible `node` ineligible for the next choice alone.
    pub fn rule_out(&mut self, node: NodeId) {
        self.load_mut(node).eligible = false;
        if let Some(cache) = &mut self.cache {
            cache.eligible_count -= 1;
        }
    }

    /// Makes all nodes but `chosen` ineligible for the next choice.
    pub fn restrict_to(&mut self, chosen: NodeId) {
        for node in self.iter_mut() {
            node.eligible &= node.id == chosen;
        }
    }

    /// Returns the nodes that have changed since the balancer last chose, if they are known.
    #[inline]
    pub fn changes(&self) -> Option<&[NodeId]> {
        self.is_change_list_complete.then_some(&self.changed)
    }

    /// Keeps the marks of eligibility for another choice, given that no change has affected them.
    /// Returns `false` if they must be set again, so that changes are listed.
    #[inline]
    pub fn keep_eligibility(&mut self) -> bool {
        let Some(cache) = &mut self.cache else { return self.states.len() < CACHED_NODES_MIN };
        cache.checked_count = self.changed.len();
        true
    }

    /// Marks the nodes that `rule` admits as eligible. Returns whether there is any.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn mark_eligible(&mut self, rule: Eligibility) -> bool {
        if self.states.len() >= CACHED_NODES_MIN {
            return self.mark_eligible_cached(rule);
        }
        self.states.iter_mut().fold(false, |any, node| {
            node.eligible = rule.admits(node);
            any | node.eligible
        })
    }

    #[inline(never)]
    fn mark_eligible_cached(&mut self, rule: Eligibility) -> bool {
        if let Some(cache) = &mut self.cache {
            let first = std::mem::replace(&mut cache.checked_count, self.changed.len());
            for node in &self.changed[first..] {
                let node = &mut self.states[node.index()];
                cache.eligible_count -= usize::from(node.eligible);
                cache.update_eligibility(node);
            }
            if cache.is_valid_for(&rule) {
                return cache.eligible_count > 0;
            }
        }
        self.forget_changes();
        let cache = self.cache.insert(EligibilityCache {
            rule,
            min_free: UNLIMITED_RESOURCES,
            eligible_count: 0,
            present_count: 0,
            checked_count: 0,
        });
        for node in &mut self.states {
            cache.update_eligibility(node);
            cache.present_count += usize::from(!node.removed);
        }
        cache.eligible_count > 0
    }

    /// Calls the balancer's `pick` with the nodes and, if known, those that have changed since its
    /// last call.
    #[inline]
    pub fn pick_with_changes<T>(
        &mut self,
        pick: impl FnOnce(&[NodeState], Option<&[NodeId]>) -> T,
    ) -> T {
        let picked = pick(&self.states, self.changes());
        if let Some(cache) = &mut self.cache {
            // Nodes that were ruled out for this choice alone must be checked again.
            match std::mem::take(&mut cache.checked_count) {
                count if count == self.changed.len() => self.changed.clear(),
                count => drop(self.changed.drain(..count)),
            }
            self.is_change_list_complete = true;
        }
        picked
    }

    /// Returns the number of nodes that are not removed, and an upper bound on how many of those
    /// are ineligible.
    #[inline]
    pub fn eligibility_counts(&self) -> [usize; 2] {
        match self.cache {
            Some(EligibilityCache { present_count: present, eligible_count: eligible, .. }) => {
                [present, present - eligible]
            }
            None => self
                .states
                .iter()
                .filter(|node| !node.removed)
                .fold([0, 0], |[present, ruled_out], node| {
                    [present + 1, ruled_out + usize::from(!node.eligible)]
                }),
        }
    }
}
