//! Requests, as every protocol with fixed members answers them.
//!
//! A linearizable read takes a place in the log as a no-op and is answered when that place is committed.

use super::{
    Batch, Entries, Entry, Index, Outbox, Payload, Protocol, Reads, Refusal, Request, RequestId, Response, Role,
    Status, Term,
};
use std::collections::VecDeque;

/// The most reads that wait at one replica.
pub(super) const READS_MAX: usize = 4_096;

/// What waits for a leader's commit index.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CommitWaiters {
    /// A leadership, and the last entry that it inherited.
    inherited: Option<(Term, Index)>,
    reads: VecDeque<(RequestId, Index)>,
}

impl CommitWaiters {
    /// A leadership begins: [`super::Effect::Lead`] is due when everything up to `last` is applied.
    pub fn lead_after(&mut self, term: Term, last: Index) {
        self.inherited = Some((term, last));
    }

    pub fn is_recovering(&self) -> bool {
        self.inherited.is_some()
    }

    /// Everything up to `commit` is applied.
    #[inline]
    pub fn advance<P: Protocol>(&mut self, commit: Index, out: &mut Outbox<P>) {
        if let Some((term, _)) = self.inherited.take_if(|(_, last)| *last <= commit) {
            out.lead(term);
        }
        while let Some((id, index)) = self.reads.pop_front_if(|(_, index)| *index <= commit) {
            out.respond(Response::ReadAt { id, index });
        }
    }

    /// The leadership is over.
    pub fn abandon<P: Protocol>(&mut self, out: &mut Outbox<P>) {
        self.inherited = None;
        for (id, _) in self.reads.drain(..) {
            out.respond(Response::Refused { id, reason: Refusal::LeadershipLost });
        }
    }
}

/// What a protocol provides for [`Serve::serve`] to be its [`Protocol::on_request`].
pub(super) trait Serve: Protocol {
    /// Adds entries to the log of a leader, and replicates them.
    fn replicate(&mut self, entries: Entries<Self::Command>, out: &mut Outbox<Self>);

    /// A replica that does not lead tries to.
    fn campaign(&mut self, out: &mut Outbox<Self>);

    fn compact(&mut self, index: Index, state: Self::Snapshot, out: &mut Outbox<Self>);

    fn waiting(&mut self) -> &mut CommitWaiters;

    /// The place of a leader's next entry.
    fn next_index(&self) -> Index {
        self.status().last.next()
    }

    #[inline]
    fn serve(&mut self, request: Request<Self::Command, Self::Snapshot>, reads: Reads, out: &mut Outbox<Self>) {
        let Status { role, term, leader, .. } = self.status();
        let leads = role == Role::Leader;
        let index = self.next_index();
        let answer =
            |id, index| if leads { Response::Proposed { id, term, index } } else { Response::NotLeader { id, leader } };
        let entries = match request {
            Request::Propose(one) => {
                out.respond(answer(one.id, index));
                Entries::one(Entry { term, payload: Payload::Command { stamp: one.stamp, command: one.command } })
            }
            Request::ProposeAll(all) => {
                all.iter().enumerate().for_each(|(place, one)| out.respond(answer(one.id, index.plus(place))));
                all.into_iter().map(|one| (one.stamp, one.command)).collect::<Batch<_>>().in_term(term)
            }
            Request::ProposeBatch(id, batch) => {
                out.respond(answer(id, index));
                batch.in_term(term)
            }
            Request::Read(id) => return self.read(id, reads, out),
            Request::ReadAs(id, reads) => return self.read(id, reads, out),
            Request::Change(id, _) | Request::Transfer { id, .. } => {
                return out.respond(Response::Refused { id, reason: Refusal::Unsupported });
            }
            Request::Snapshot { index, state, .. } => return self.compact(index, state, out),
            Request::Campaign if leads => return,
            Request::Campaign => return self.campaign(out),
        };
        if leads && !entries.is_empty() {
            self.replicate(entries, out);
        }
    }

    fn read(&mut self, id: RequestId, reads: Reads, out: &mut Outbox<Self>) {
        let Status { role, term, leader, commit, .. } = self.status();
        let leased = role == Role::Leader && self.lease().is_some() && !self.waiting().is_recovering();
        if reads == Reads::Local || reads == Reads::Lease && leased {
            out.respond(Response::ReadAt { id, index: commit });
        } else if role != Role::Leader {
            out.respond(Response::NotLeader { id, leader });
        } else if self.waiting().reads.len() >= READS_MAX {
            out.respond(Response::Refused { id, reason: Refusal::Busy });
        } else {
            let index = self.next_index();
            self.waiting().reads.push_back((id, index));
            self.replicate(Entries::one(Entry { term, payload: Payload::Noop }), out);
        }
    }
}
