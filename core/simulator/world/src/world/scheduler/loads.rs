//! The load that routed tasks put on each server, as a dispatcher knows it.

use switchyard_base::clock::Duration;
use switchyard_base::ids::{ContainerId, NodeId, Resources, TaskId};

/// One of the servers of a node.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum ServerKey {
    #[default]
    Host,
    /// The server of a tier that has its own threads or queue.
    Tier(usize),
    Container(ContainerId),
}

#[derive(Clone, Default)]
pub(super) struct ServerLoad {
    key: ServerKey,
    pub active: u32,
    /// The predicted work of the tasks.
    pub backlog: Duration,
    /// The resources of the tasks that were bound late.
    pub reserved: Resources,
    /// The groups whose lists show this load, each with the server's candidate ID there.
    pub listings: Vec<(usize, NodeId)>,
}

/// The loads of all servers, indexed by node and slot.
#[derive(Clone, Default)]
pub(super) struct ServerLoads(Vec<Vec<ServerLoad>>);

impl ServerLoads {
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn get_mut(&mut self, node: NodeId, slot: u16) -> &mut ServerLoad {
        &mut self.0[node.index()][usize::from(slot)]
    }

    /// Returns the slot of a server. The slot stays valid while the server has tasks or is listed.
    pub fn slot_of(&mut self, node: NodeId, key: ServerKey) -> u16 {
        self.0.resize_with(self.0.len().max(node.index() + 1), Vec::new);
        let loads = &mut self.0[node.index()];
        let unused = || loads.iter().position(|load| load.active == 0 && load.listings.is_empty());
        let slot =
            loads.iter().position(|load| load.key == key).or_else(unused).unwrap_or(loads.len());
        if slot == loads.len() {
            loads.push(ServerLoad::default());
        }
        loads[slot].key = key;
        slot as u16
    }

    /// Returns the number of tasks on all servers of `node`.
    pub fn active_on(&self, node: NodeId) -> u32 {
        self.0.get(node.index()).map_or(0, |loads| loads.iter().map(|load| load.active).sum())
    }
}

/// A balancer's choice, by which it is told of the task's end.
#[derive(Clone, Copy)]
pub(in crate::world) struct Choice {
    /// The number of the candidate set.
    pub set: usize,
    /// The ID by which the balancer knows the candidate.
    pub candidate: NodeId,
}

/// The load of one task.
#[derive(Clone, Copy)]
pub(super) struct Assignment {
    pub task: TaskId,
    pub node: NodeId,
    /// The server's slot in [`ServerLoads`].
    pub slot: u16,
    pub work: Duration,
    pub reserved: Resources,
    /// The choice that led here, or `None` if no balancer needs to hear of the task's end.
    pub choice: Option<Choice>,
}

/// A hash table of assignments by task. Tasks are numbered consecutively, so the low bits of an ID
/// serve as its hash. Unlike an `IdMap`, the table takes IDs in any order, as tasks leave queues.
#[derive(Clone, Default)]
pub(super) struct Assignments {
    /// Invariant: the number of buckets is 0 or a power of two.
    buckets: Vec<Vec<Assignment>>,
    len: usize,
}

impl Assignments {
    /// Returns whether the table has ever had an assignment.
    #[inline]
    pub fn is_used(&self) -> bool {
        !self.buckets.is_empty()
    }

    pub fn get(&self, task: TaskId) -> Option<&Assignment> {
        self.buckets.get(self.bucket_of(task))?.iter().find(|assignment| assignment.task == task)
    }

    /// Adds the assignment of a task that has none.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn insert(&mut self, assignment: Assignment) {
        if self.len == 2 * self.buckets.len() {
            self.grow();
        }
        let bucket = self.bucket_of(assignment.task);
        self.buckets[bucket].push(assignment);
        self.len += 1;
    }

    /// Removes the assignment of `task`, unless `node` is given and the task is on another one.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub fn remove(&mut self, task: TaskId, node: Option<NodeId>) -> Option<Assignment> {
        let bucket = self.bucket_of(task);
        let bucket = self.buckets.get_mut(bucket)?;
        for index in 0..bucket.len() {
            let assignment = &bucket[index];
            if assignment.task != task || node.is_some_and(|node| node != assignment.node) {
                continue;
            }

            self.len -= 1;
            let is_last = index + 1 == bucket.len();
            return if is_last { bucket.pop() } else { Some(bucket.swap_remove(index)) };
        }
        None
    }

    #[inline]
    fn bucket_of(&self, task: TaskId) -> usize {
        task.0 as usize & self.buckets.len().wrapping_sub(1)
    }

    #[cold]
    fn grow(&mut self) {
        let larger = Self { buckets: vec![Vec::new(); self.len.max(32)], len: 0 };
        for bucket in &std::mem::replace(self, larger).buckets {
            for assignment in bucket {
                self.insert(*assignment);
            }
        }
    }
}
