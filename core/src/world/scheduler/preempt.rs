//! Preemption from the central queue: running tasks are called back to make room for one that goes before them.

use crate::clock::{Duration, Time};
use crate::ids::{NodeId, ReplicaId, Seq, TaskId};
use crate::order::last_first;
use crate::queue::{Held, Item};
use crate::trace::{AnySink, Site};
use crate::world::World;
use crate::world::control::node::ControlNode;
use crate::world::network::message::Body;
use crate::world::scheduler::dispatch::Dispatcher;

impl World {
    /// Recalls running tasks that the head of the central queue goes before, unless some are being recalled already.
    pub(in crate::world) fn make_room(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let dispatcher = &mut self.controls[control.index()].dispatcher;
        if !dispatcher.central.preemptive() || dispatcher.given.is_empty() || !dispatcher.recalled.is_empty() {
            return;
        }
        let Some(head) = dispatcher.central.peek(self.now).copied() else { return };
        let victims = dispatcher.victims(&head, self.now);
        let recalls: Vec<_> = victims.iter().map(|place| dispatcher.given[*place]).collect();
        dispatcher.recalled.extend(recalls.iter().map(|given| given.item.task));
        for Held { node, item: Item { task, attempt, .. }, .. } in recalls {
            self.recall(control, node, task, attempt, None, sink);
        }
    }

    /// Recalls the running tasks whose room the central queue claims for a tenant, each once.
    #[inline]
    pub(in crate::world) fn reclaim(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        if !self.controls[control.index()].dispatcher.given.is_empty() {
            self.recall_reclaimed(control, sink);
        }
    }

    #[inline(never)]
    fn recall_reclaimed(&mut self, control: ReplicaId, sink: &mut AnySink<'_>) {
        let ControlNode { dispatcher: Dispatcher { central, recalled, .. }, ledger, .. } =
            &mut self.controls[control.index()];
        // A recall that left before the order would find nothing.
        let is_ordered = |item: &Item| ledger.get(item.task).is_some_and(|record| record.attempt == item.attempt);
        let new =
            central.reclaimed().iter().filter(|held| is_ordered(&held.item) && !recalled.contains(&held.item.task));
        let recalls: Vec<Held> = new.copied().collect();
        recalled.extend(recalls.iter().map(|held| held.item.task));
        for Held { node, item: Item { task, attempt, .. }, .. } in recalls {
            self.recall(control, node, task, attempt, None, sink);
        }
    }

    /// Calls back what a node was running when it was given up: others have it by now.
    pub(in crate::world) fn recall_strays(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let strays: Vec<_> = self.controls[control.index()].ledger.strays(node).collect();
        for (task, attempt) in strays {
            self.recall(control, node, task, attempt, cause, sink);
        }
    }

    pub(in crate::world) fn recall(
        &mut self,
        control: ReplicaId,
        node: NodeId,
        task: TaskId,
        attempt: u32,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        let body = Body::Recall { task, attempt, term: self.office_term(control) };
        self.send(Site::Control(control), Site::Worker(node), body, cause, sink);
    }
}

impl Dispatcher {
    /// The tasks to recall so that `head` fits on one node: those with the largest keys, on the node where the
    /// smallest key among them is the largest.
    fn victims(&self, head: &Item, now: Time) -> Vec<usize> {
        let Self { central, given, nodes, .. } = self;
        let key = |given: &Held| {
            let speed = u64::from(nodes[given.node.index()].speed);
            let done = Duration(now.since(given.since).0 * speed / 1_000);
            let item = Item { remaining: given.item.remaining.saturating_sub(done), queued: given.since, ..given.item };
            (central.key(now, &item), item.arrival, item.task)
        };
        let head_key = central.key(now, head);
        let mut running: Vec<_> = given.iter().enumerate().map(|(place, given)| (key(given), place)).collect();
        running.retain(|((key, ..), _)| *key > head_key);
        let running = last_first(running);
        let mut best = None;
        for node in nodes.iter().filter(|node| node.up) {
            let mut free = node.free;
            let mut taken = Vec::new();
            for (key, place) in running.iter().filter(|(_, place)| given[*place].node == node.id) {
                free.give(&given[*place].item.demand);
                taken.push(*place);
                if free.fits(&head.demand) {
                    if best.as_ref().is_none_or(|(other, _)| key > other) {
                        best = Some((*key, taken));
                    }
                    break;
                }
            }
        }
        best.map_or_else(Vec::new, |(_, taken)| taken)
    }
}

impl World {
    /// A discipline that looks at running tasks was put in force while some run: what is left of them is counted anew.
    pub(in crate::world) fn track_given(&mut self, control: ReplicaId) {
        self.controls[control.index()].dispatcher.given.clear();
        self.controls[control.index()].dispatcher.recalled.clear();
        if !self.regime.is_late() || !self.controls[control.index()].dispatcher.keeps_given() {
            return;
        }
        for node in (0..self.workers.len() as u16).map(NodeId) {
            let held = self.controls[control.index()].ledger.assigned_to(node);
            let held = held.filter_map(|(task, _)| self.item(control, task));
            let given: Vec<_> = held.map(|item| Held { item, node, since: self.now }).collect();
            self.controls[control.index()].dispatcher.given.extend(given);
        }
    }
}
