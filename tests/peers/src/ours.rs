//! Our protocols.

use crate::{Cluster, Driven, command};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    Boot, Effect, Membership, Outbox, Proposal, Protocol, ReplicaSet, Request, RequestId, Role, Stamp,
};

/// A cluster of one of our protocols.
pub struct Ours<P: Protocol> {
    replicas: Vec<P>,
    /// What handlers want done in this hop.
    now: Effects<P>,
    /// What they want done in the next.
    next: Effects<P>,
    leader: usize,
}

/// What handlers want done, one after another.
struct Effects<P: Protocol> {
    all: Outbox<P>,
    /// Whose they are: how many there are up to the last of a replica's.
    whose: Vec<(usize, ReplicaId)>,
}

impl<P: Protocol> Effects<P> {
    fn new() -> Self {
        // The others keep no disk either, are told when time has passed, and are not asked for what is committed.
        Self { all: Outbox::of_messages(), whose: Vec::new() }
    }

    fn of(&mut self, replica: usize, handler: impl FnOnce(&mut Outbox<P>)) {
        handler(&mut self.all);
        self.whose.push((self.all.effects().len(), ReplicaId(replica as u8)));
    }
}

impl<P: Driven> Ours<P> {
    pub(crate) fn size(&self) -> usize {
        self.replicas.len()
    }

    /// Runs a handler of one replica, and delivers everything that follows from it.
    pub(crate) fn settle(&mut self, replica: usize, handler: impl FnOnce(&mut P, &mut Outbox<P>)) {
        self.next.of(replica, |out| handler(&mut self.replicas[replica], out));
        while self.hop() {}
    }
}

impl<P: Driven> Cluster for Ours<P> {
    fn new(replicas: usize, _: u64) -> Self {
        let nodes = replicas + P::SERVICES;
        let membership = Membership::of(ReplicaSet::first(nodes));
        let start = |id| {
            let boot =
                Boot { id: ReplicaId(id), params: P::params(replicas), membership, storage: P::Storage::default() };
            P::start(boot, &mut Outbox::of_messages())
        };
        let replicas = (0..nodes as u8).map(start).collect();
        let mut cluster = Self { replicas, now: Effects::new(), next: Effects::new(), leader: 0 };
        cluster.elect(0);
        cluster
    }

    fn propose(&mut self, numbers: std::ops::Range<u64>) {
        let id = RequestId(numbers.start);
        let stamp = Stamp::default();
        let request = match numbers.end - numbers.start {
            1 => Request::Propose(Proposal { id, stamp, command: command(numbers.start) }),
            _ => Request::ProposeBatch(id, numbers.map(|number| (stamp, command(number))).collect()),
        };
        self.next.of(self.leader, |out| self.replicas[self.leader].on_request(request, out));
    }

    /// Delivers what was sent. What is stored is in memory, as with the others.
    fn hop(&mut self) -> bool {
        let Self { replicas, now, next, .. } = self;
        std::mem::swap(now, next);
        let any = !now.all.effects().is_empty();
        let mut effects = now.all.drain();
        let mut done = 0;
        for (until, from) in now.whose.drain(..) {
            for effect in effects.by_ref().take(until - done) {
                if let Effect::Send { to, message } = effect {
                    next.of(to.index(), |out| replicas[to.index()].on_message(from, message, out));
                }
            }
            done = until;
        }
        any
    }

    fn committed(&self) -> u64 {
        self.replicas[self.leader].status().commit.0
    }

    fn elect(&mut self, replica: usize) {
        self.leader = replica;
        P::elect(self, replica);
        assert!(self.replicas[replica].status().role == Role::Leader, "nobody else campaigns");
    }
}
