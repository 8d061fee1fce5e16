//! The owners of the guards of calls: each calling replica has its own, as each process does.
//!
//! A caller is one of the clients of the class that it calls. It gets its client with its first
//! call, and only if the class has guards.

use super::Requests;
use super::calls::CallOrigin;
use super::client_groups::{ClientGroup, ClientId, ClientState};
use crate::view::ClientView;
use crate::world::setup::Setup;
use crate::world::workers::server::ServerId;
use switchyard_base::ids::NodeId;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Caller {
    /// The shared queue of the called tier, which owns all messages.
    Queue,
    /// A server and a tier, because tiers without threads share the server of their node.
    Replica(ServerId, usize),
}

impl ClientGroup {
    /// Gives the client at `index` unused guards. The defaults of clients do not apply to messages.
    pub fn reset_guards(&mut self, index: usize) {
        let client = &mut self.clients[index];
        if client.is_queue && !self.spec.has_class_guards {
            client.guards.clear();
        } else {
            client.guards.clone_from(&self.unused_guards);
        }
        client.view.circuit = client.guards.iter().find_map(|(_, guard)| guard.circuit());
    }

    /// Returns the number of the client of `caller`, which is added if it is new. The default client
    /// `is_shared` if it has calls of other callers, which began before the class had guards.
    #[inline(never)]
    fn client_of(&mut self, caller: Caller, is_shared: bool) -> u32 {
        let position = match self.callers.binary_search_by_key(&caller, |(other, _)| *other) {
            Ok(position) => return self.callers[position].1,
            Err(position) => position,
        };

        // The first caller takes the default client of a class that only receives calls.
        if is_shared
            || self.spec.has_arrivals
            || self.spec.client_count > 1
            || !self.callers.is_empty()
        {
            let number = self.clients.len() as u32;
            let view = ClientView { class: self.metrics.class, number, ..ClientView::default() };
            self.clients.push(ClientState::new(view));
        }
        let index = self.clients.len() - 1;
        self.clients[index].is_queue = caller == Caller::Queue;
        self.reset_guards(index);
        self.callers.insert(position, (caller, index as u32));
        index as u32
    }
}

impl Requests {
    /// Returns the client that makes a call from `origin` to the source `callee`.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn client_for_call(
        &mut self,
        origin: &CallOrigin,
        callee: u16,
        setup: &Setup,
    ) -> ClientId {
        let group = &mut self.groups[usize::from(callee)];
        // On a class that only receives calls, `clients` says how many sets of guards share them.
        if group.unused_guards.is_empty()
            || group.spec.client_count > 1 && !group.spec.has_arrivals && !origin.is_message
        {
            return self.next_client(callee, true);
        }

        let caller = if origin.is_message {
            Caller::Queue
        } else {
            Caller::Replica(origin.server, setup.sources[usize::from(origin.source)].tier)
        };
        let is_shared = group.callers.is_empty()
            && !origin.is_message
            && self.attempts.values().any(|attempt| {
                attempt.client.source == callee
                    && attempt.call.is_some_and(|call| call.caller != origin.server)
            });
        ClientId { source: callee, number: group.client_of(caller, is_shared) }
    }

    /// Discards what the replicas on `node` keep in memory: their caches and the state of their
    /// guards. `slot` selects one replica, and `None` all of them.
    pub fn reset_replicas(&mut self, node: NodeId, slot: Option<u16>) {
        let is_selected = |other: u16| slot.is_none_or(|slot| slot == other);
        self.caches.flush(node, &|slot, _| is_selected(slot));

        for group in &mut self.groups {
            for position in 0..group.callers.len() {
                if let (Caller::Replica(server, _), number) = group.callers[position]
                    && server.node == node
                    && is_selected(server.slot)
                {
                    group.reset_guards(number as usize);
                }
            }
        }
    }
}
