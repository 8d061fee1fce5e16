//! Request handling shared by all protocols with a fixed membership.
//!
//! A linearizable read without a lease appends a no-op to the log and is answered when that entry
//! is committed.

use super::{
    Batch, Entries, Entry, Index, Outbox, Payload, Protocol, Reads, Refusal, Request, RequestId,
    Response, Role, Status, Term,
};
use std::collections::VecDeque;

/// The maximum number of reads that may wait at one replica.
pub(super) const PENDING_READS_MAX: usize = 4_096;

/// The actions that wait for a leader's commit index to advance.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct CommitWaiters {
    /// A new leader's term and the last index that it inherited from earlier leaders, until that
    /// index is applied.
    inherited: Option<(Term, Index)>,
    /// The waiting reads, each with the index of its no-op.
    reads: VecDeque<(RequestId, Index)>,
}

impl CommitWaiters {
    /// Schedules [`super::Effect::Lead`], the signal to start acting as the leader of `term`, to be
    /// emitted when everything up to `last` is applied.
    pub fn announce_leadership_after(&mut self, term: Term, last: Index) {
        self.inherited = Some((term, last));
    }

    pub fn is_recovering(&self) -> bool {
        self.inherited.is_some()
    }

    /// Emits the effects that are due now that everything up to `commit` is applied.
    #[inline]
    pub fn advance<P: Protocol>(&mut self, commit: Index, out: &mut Outbox<P>) {
        if let Some((term, _)) = self.inherited.take_if(|(_, last)| *last <= commit) {
            out.announce_leadership(term);
        }
        while let Some((id, index)) = self.reads.pop_front_if(|(_, index)| *index <= commit) {
            out.respond(Response::ReadAt { id, index });
        }
    }

    /// Cancels all waiting actions and refuses the waiting reads, because the leadership has ended.
    pub fn cancel_all<P: Protocol>(&mut self, out: &mut Outbox<P>) {
        self.inherited = None;
        for (id, _) in self.reads.drain(..) {
            out.respond(Response::Refused { id, reason: Refusal::LeadershipLost });
        }
    }
}

/// The operations that a protocol provides so that [`Serve::serve`] can implement its
/// [`Protocol::on_request`].
pub(super) trait Serve: Protocol {
    /// Adds entries to the log of a leader, and replicates them.
    fn replicate(&mut self, entries: Entries<Self::Command>, out: &mut Outbox<Self>);

    /// Makes a non-leader try to become the leader.
    fn campaign(&mut self, out: &mut Outbox<Self>);

    fn compact(&mut self, index: Index, state: Self::Snapshot, out: &mut Outbox<Self>);

    fn commit_waiters(&mut self) -> &mut CommitWaiters;

    /// Returns the index that the leader's next entry will get.
    fn next_index(&self) -> Index {
        self.status().last.next()
    }

    #[inline]
    fn serve(
        &mut self,
        request: Request<Self::Command, Self::Snapshot>,
        read_mode: Reads,
        out: &mut Outbox<Self>,
    ) {
        let Status { role, term, leader, .. } = self.status();
        let is_leader = role == Role::Leader;
        let index = self.next_index();
        let answer = |id, index| {
            if is_leader {
                Response::Proposed { id, term, index }
            } else {
                Response::NotLeader { id, leader }
            }
        };

        let entries = match request {
            Request::Propose(proposal) => {
                out.respond(answer(proposal.id, index));
                // The stamp is the client's session and serial number, which identify a retry.
                Entries::one(Entry {
                    term,
                    payload: Payload::Command { stamp: proposal.stamp, command: proposal.command },
                })
            }
            Request::ProposeAll(proposals) => {
                for (offset, proposal) in proposals.iter().enumerate() {
                    out.respond(answer(proposal.id, index.plus(offset)));
                }
                proposals
                    .into_iter()
                    .map(|proposal| (proposal.stamp, proposal.command))
                    .collect::<Batch<_>>()
                    .into_entries(term)
            }
            Request::ProposeBatch(id, batch) => {
                out.respond(answer(id, index));
                batch.into_entries(term)
            }
            Request::Read(id) => return self.read(id, read_mode, out),
            Request::ReadAs(id, read_mode) => return self.read(id, read_mode, out),
            Request::Change(id, _) | Request::Transfer { id, .. } => {
                return out.respond(Response::Refused { id, reason: Refusal::Unsupported });
            }
            Request::Snapshot { index, state, .. } => return self.compact(index, state, out),
            Request::Campaign if is_leader => return,
            Request::Campaign => return self.campaign(out),
        };

        if is_leader && !entries.is_empty() {
            self.replicate(entries, out);
        }
    }

    fn read(&mut self, id: RequestId, read_mode: Reads, out: &mut Outbox<Self>) {
        let Status { role, term, leader, commit, .. } = self.status();
        let leased = role == Role::Leader
            && self.lease().is_some()
            && !self.commit_waiters().is_recovering();
        if read_mode == Reads::Local || read_mode == Reads::Lease && leased {
            out.respond(Response::ReadAt { id, index: commit });
        } else if role != Role::Leader {
            out.respond(Response::NotLeader { id, leader });
        } else if self.commit_waiters().reads.len() >= PENDING_READS_MAX {
            out.respond(Response::Refused { id, reason: Refusal::Busy });
        } else {
            let index = self.next_index();
            self.commit_waiters().reads.push_back((id, index));
            self.replicate(Entries::one(Entry { term, payload: Payload::Noop }), out);
        }
    }
}
