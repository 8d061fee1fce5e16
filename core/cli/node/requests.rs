//! The requests that are waiting for an answer, keyed by IDs that are never reused.

use super::store::Operation;
use super::wire::ReturnAddress;
use anyhow::{Context as _, Result};
use std::collections::BTreeMap;
use std::ops::Range;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::RequestId;
use switchyard_api::ids::ReplicaId;

/// The maximum number of waiting requests. Further ones are refused.
const PENDING_MAX: usize = 1_024;
/// The number of request IDs reserved for each start of the node, so that an answer from before a
/// restart matches no later request.
const IDS_PER_START: u64 = 1 << 40;

pub enum Requester {
    Client(ReturnAddress),
    /// A peer that forwarded the request, and the ID that the request has on that peer.
    Peer(ReplicaId, RequestId),
}

pub struct PendingRequest {
    pub requester: Requester,
    pub operation: Operation,
    deadline: Time,
}

pub struct PendingRequests {
    /// The waiting requests. Invariant: the deadlines ascend with the IDs.
    pending: BTreeMap<RequestId, PendingRequest>,
    unused_ids: Range<u64>,
    timeout: Duration,
}

impl PendingRequests {
    pub fn new(start_count: u32, timeout: Duration) -> Result<Self> {
        let end = (u64::from(start_count) + 1).checked_mul(IDS_PER_START);
        let end =
            end.context("this node has restarted so often that it has no request ids left")?;
        Ok(Self { pending: BTreeMap::new(), unused_ids: end - IDS_PER_START..end, timeout })
    }

    /// Registers a request and returns its ID. Returns `requester` as the error if too many
    /// requests are waiting or no IDs remain.
    pub fn insert(
        &mut self,
        now: Time,
        requester: Requester,
        operation: Operation,
    ) -> Result<RequestId, Requester> {
        if self.pending.len() >= PENDING_MAX {
            return Err(requester);
        }
        let Some(id) = self.unused_ids.next().map(RequestId) else { return Err(requester) };
        self.pending
            .insert(id, PendingRequest { requester, operation, deadline: now + self.timeout });
        Ok(id)
    }

    pub fn get(&self, id: RequestId) -> Option<&PendingRequest> {
        self.pending.get(&id)
    }

    pub fn remove(&mut self, id: RequestId) -> Option<Requester> {
        self.pending.remove(&id).map(|pending| pending.requester)
    }

    pub fn pop_expired(&mut self, now: Time) -> Option<Requester> {
        let oldest = self.pending.first_entry().filter(|entry| entry.get().deadline <= now)?;
        Some(oldest.remove().requester)
    }

    pub fn next_deadline(&self) -> Option<Time> {
        self.pending.values().next().map(|pending| pending.deadline)
    }
}
