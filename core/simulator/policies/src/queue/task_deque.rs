//! A double-ended queue of tasks from which any task can be removed in amortised constant time.
//!
//! Tasks enter a ring buffer, which is all that most runs need. A search of a long buffer first
//! moves its tasks to the end of an indexed, doubly linked list, which precedes the buffer.

use super::Item;
use super::task_index::SCAN_MAX;
use super::task_vec::{TaskEntry, TaskVec};
use std::collections::VecDeque;
use switchyard_base::ids::TaskId;

#[derive(Clone, Default)]
pub(super) struct TaskDeque {
    list: LinkedList,
    buffer: VecDeque<Item>,
}

/// An end of the queue, or the direction towards it.
#[derive(Clone, Copy)]
pub(super) enum End {
    Front,
    Back,
}

impl End {
    fn opposite(self) -> Self {
        match self {
            Self::Front => Self::Back,
            Self::Back => Self::Front,
        }
    }
}

enum Position {
    List(usize),
    Buffer(usize),
}

impl TaskDeque {
    #[inline]
    pub fn len(&self) -> usize {
        self.list.nodes.len() + self.buffer.len()
    }

    #[inline]
    pub fn push_back(&mut self, item: Item) {
        self.buffer.push_back(item);
    }

    pub fn push_front(&mut self, item: Item) {
        if self.list.nodes.is_empty() {
            self.buffer.push_front(item);
        } else {
            self.list.push(End::Front, item);
        }
    }

    #[inline]
    pub fn front(&self) -> Option<&Item> {
        if self.list.nodes.is_empty() { self.buffer.front() } else { self.list.peek(End::Front) }
    }

    #[inline]
    pub fn back(&self) -> Option<&Item> {
        self.buffer.back().or_else(|| self.list.peek(End::Back))
    }

    #[inline]
    pub fn pop_front(&mut self) -> Option<Item> {
        if self.list.nodes.is_empty() { self.buffer.pop_front() } else { self.list.pop(End::Front) }
    }

    pub fn pop_back(&mut self) -> Option<Item> {
        self.buffer.pop_back().or_else(|| self.list.pop(End::Back))
    }

    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = &Item> {
        self.list.walk(End::Front).map(|(_, item)| item).chain(&self.buffer)
    }

    /// Returns whether any task satisfies `predicate`. This is faster than [`Self::iter`].
    #[inline(always)]
    pub fn any(&self, predicate: &mut dyn FnMut(&Item) -> bool) -> bool {
        for (_, item) in self.list.walk(End::Front) {
            if predicate(item) {
                return true;
            }
        }
        for item in &self.buffer {
            if predicate(item) {
                return true;
            }
        }
        false
    }

    pub fn iter_from_back(&self) -> impl Iterator<Item = &Item> {
        self.buffer.iter().rev().chain(self.list.walk(End::Back).map(|(_, item)| item))
    }

    /// Returns the first attempt at `task`.
    pub fn find(&mut self, task: TaskId) -> Option<Item> {
        Some(match self.position(End::Front, task)? {
            Position::List(index) => self.list.nodes[index].item,
            Position::Buffer(index) => self.buffer[index],
        })
    }

    /// Removes the first attempt at `task`.
    pub fn remove(&mut self, task: TaskId) -> Option<Item> {
        self.remove_nearest(End::Front, task)
    }

    /// Removes the attempt at `task` that is nearest to `end`.
    pub fn remove_nearest(&mut self, end: End, task: TaskId) -> Option<Item> {
        match self.position(end, task)? {
            Position::List(index) => Some(self.list.take(index)),
            Position::Buffer(index) => self.buffer.remove(index),
        }
    }

    fn position(&mut self, end: End, task: TaskId) -> Option<Position> {
        if self.list.nodes.is_empty() && self.buffer.len() <= SCAN_MAX {
            let index = match end {
                End::Front => self.buffer.iter().position(|item| item.task == task),
                End::Back => self.buffer.iter().rposition(|item| item.task == task),
            };
            return index.map(Position::Buffer);
        }
        while let Some(item) = self.buffer.pop_front() {
            self.list.push(End::Back, item);
        }
        self.list.position(end, task).map(Position::List)
    }
}

/// The indices of two nodes, by [`End`].
type Links = [Option<u32>; 2];

#[derive(Clone, Default)]
struct LinkedList {
    nodes: TaskVec<Node>,
    ends: Links,
}

#[derive(Clone, Copy)]
struct Node {
    item: Item,
    neighbours: Links,
}

impl TaskEntry for Node {
    fn task(&self) -> TaskId {
        self.item.task
    }
}

impl LinkedList {
    /// Returns the tasks with their indices, beginning at `end`.
    #[inline]
    fn walk(&self, end: End) -> impl Iterator<Item = (usize, &Item)> {
        let mut next = self.ends[end as usize];
        std::iter::from_fn(move || {
            let index = next? as usize;
            let node = self.nodes.get(index)?;
            next = node.neighbours[end.opposite() as usize];
            Some((index, &node.item))
        })
    }

    #[inline]
    fn peek(&self, end: End) -> Option<&Item> {
        self.walk(end).next().map(|(_, item)| item)
    }

    fn position(&mut self, end: End, task: TaskId) -> Option<usize> {
        let index = self.nodes.position(task)?;
        if self.nodes.position_from(task, index + 1).is_none() {
            return Some(index);
        }
        // Indices do not tell the order of several attempts.
        self.walk(end).find(|(_, item)| item.task == task).map(|(index, _)| index)
    }

    fn push(&mut self, end: End, item: Item) {
        let mut neighbours = [None; 2];
        neighbours[end.opposite() as usize] = self.ends[end as usize];
        self.nodes.push(Node { item, neighbours });
        self.attach(self.nodes.len() - 1);
    }

    #[cold]
    #[inline(never)]
    fn pop(&mut self, end: End) -> Option<Item> {
        self.ends[end as usize].map(|index| self.take(index as usize))
    }

    fn take(&mut self, index: usize) -> Item {
        let [before, after] = self.nodes[index].neighbours;
        self.link(before, End::Back, after);
        self.link(after, End::Front, before);
        let node = self.nodes.swap_remove(index);
        if index < self.nodes.len() {
            self.attach(index);
        }
        node.item
    }

    /// Points the neighbours of the node at `index` to it.
    fn attach(&mut self, index: usize) {
        let [before, after] = self.nodes[index].neighbours;
        self.link(before, End::Back, Some(index as u32));
        self.link(after, End::Front, Some(index as u32));
    }

    /// Makes `to` the neighbour of `from` in `direction`. Without `from`, it becomes an end.
    fn link(&mut self, from: Option<u32>, direction: End, to: Option<u32>) {
        if let Some(from) = from {
            let mut node = self.nodes[from as usize];
            node.neighbours[direction as usize] = to;
            self.nodes.set(from as usize, node);
        } else {
            self.ends[direction.opposite() as usize] = to;
        }
    }
}
