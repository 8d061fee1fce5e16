//! The dispatcher's table of nodes, and which of them are eligible for the next task.
//!
//! In a large cluster a few nodes change between two decisions, and only those are looked at again. Any other change goes through
//! [`DerefMut`], after which all are.

use std::ops::{Deref, DerefMut};
use switchyard_base::ids::{NodeId, Resources};
use switchyard_policies::balance::NodeState;

/// Once more than 1 node in so many has changed, a pass over all is as cheap as a list of the changes.
const SPARSE: usize = 16;

/// So many changes are listed however few the nodes are: a task that starts and one that ends make 2.
const LISTED_MIN: usize = 4;

pub(in crate::world) const UNLIMITED: Resources = Resources { cpu: u32::MAX, memory: u32::MAX, disk: u32::MAX };

/// Combines two amounts, resource by resource.
#[inline]
pub(in crate::world) fn combine(a: &Resources, b: &Resources, by: impl Fn(u32, u32) -> u32) -> Resources {
    Resources { cpu: by(a.cpu, b.cpu), memory: by(a.memory, b.memory), disk: by(a.disk, b.disk) }
}

/// What makes a node eligible for a task.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::world) struct Eligibility {
    pub need: Resources,
    /// The most tasks that wait in a node's own queue.
    pub limit: Option<u32>,
    /// True where tasks share the processors that containers leave: some have to be left.
    pub shares_cpu: bool,
}

impl Eligibility {
    #[inline]
    pub fn admits(&self, node: &NodeState) -> bool {
        // A node takes those that wait, and one task for each processor.
        let places = |limit: u32| limit.saturating_add((node.capacity.cpu / 1_000).max(1));
        node.up
            && node.free.fits(&self.need)
            && self.limit.is_none_or(|limit| node.active < places(limit))
            && (!self.shares_cpu || node.free.cpu > 0)
    }
}

/// What a pass over all nodes found. Invariant: it holds for the nodes that are not listed as changed.
#[derive(Clone, Copy)]
struct Marks {
    rule: Eligibility,
    /// Every eligible node has so much free.
    floor: Resources,
    eligible: usize,
    /// How many are not removed.
    present: usize,
}

impl Marks {
    #[inline]
    fn mark(&mut self, node: &mut NodeState) {
        node.eligible = self.rule.admits(node);
        if node.eligible {
            self.floor = combine(&self.floor, &node.free, u32::min);
            self.eligible += 1;
        }
    }

    /// True when another rule marks the same nodes.
    fn hold_for(&self, rule: &Eligibility) -> bool {
        let is_between = rule.need.fits(&self.rule.need) && self.floor.fits(&rule.need);
        is_between && *rule == Eligibility { need: rule.need, ..self.rule }
    }
}

#[derive(Clone, Default)]
pub(in crate::world) struct NodeTable {
    /// By node.
    states: Vec<NodeState>,
    marks: Option<Marks>,
    /// The nodes whose load changed since the balancer last chose.
    changed: Vec<NodeId>,
    /// True when nothing else has changed since.
    is_listed: bool,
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
    /// From here on any node may have changed.
    #[inline]
    pub fn forget_changes(&mut self) {
        self.marks = None;
        self.is_listed = false;
        self.changed.clear();
    }

    /// A node whose load changes.
    #[inline]
    pub fn load_mut(&mut self, node: NodeId) -> &mut NodeState {
        if self.marks.is_some() && self.changed.len() < LISTED_MIN.max(self.states.len() / SPARSE) {
            self.changed.push(node)
        } else {
            self.forget_changes()
        }
        &mut self.states[node.index()]
    }

    /// Marks the nodes that a rule admits; true when there is one.
    #[inline]
    pub fn mark(&mut self, rule: Eligibility) -> bool {
        if self.states.len() >= SPARSE {
            return self.mark_many(rule);
        }
        self.states.iter_mut().fold(false, |any, node| {
            node.eligible = rule.admits(node);
            any | node.eligible
        })
    }

    #[inline(never)]
    fn mark_many(&mut self, rule: Eligibility) -> bool {
        if let Some(marks) = &mut self.marks {
            for node in &self.changed {
                let node = &mut self.states[node.index()];
                marks.eligible -= usize::from(node.eligible);
                marks.mark(node);
            }
            if marks.hold_for(&rule) {
                return marks.eligible > 0;
            }
        }
        self.forget_changes();
        let marks = self.marks.insert(Marks { rule, floor: UNLIMITED, eligible: 0, present: 0 });
        for node in &mut self.states {
            marks.mark(node);
            marks.present += usize::from(!node.removed);
        }
        marks.eligible > 0
    }

    /// Shows a balancer the marked nodes, and which have changed since it last saw them if that is known.
    #[inline]
    pub fn show_to_balancer<T>(&mut self, pick: impl FnOnce(&[NodeState], Option<&[NodeId]>) -> T) -> T {
        let picked = pick(&self.states, self.is_listed.then_some(&self.changed));
        self.changed.clear();
        self.is_listed = self.marks.is_some();
        picked
    }

    /// How many are not removed, and at most how many of those are not eligible.
    #[inline]
    pub fn eligibility_counts(&self) -> [usize; 2] {
        match self.marks {
            Some(Marks { present, eligible, .. }) => [present, present - eligible],
            None => self
                .states
                .iter()
                .filter(|node| !node.removed)
                .fold([0, 0], |[present, ruled_out], node| [present + 1, ruled_out + usize::from(!node.eligible)]),
        }
    }
}
