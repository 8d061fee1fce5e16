//! The `Cluster` adapter for Switchyard's consensus protocols, with which they are benchmarked
//! against other libraries.

use crate::{Cluster, DrivableProtocol, command};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{
    Effect, Membership, Outbox, Proposal, Protocol, ReplicaSet, Request, RequestId, Role, Stamp,
    StartupConfig,
};

/// A cluster of one of our protocols.
pub struct SwitchyardCluster<P: Protocol> {
    replicas: Vec<P>,
    /// The effects to carry out in the current round.
    now: Effects<P>,
    /// The effects to carry out in the next round.
    next: Effects<P>,
    leader: usize,
}

/// The effects that handlers have emitted, in order.
struct Effects<P: Protocol> {
    outbox: Outbox<P>,
    /// One entry per handler call: the end offset of its effects in `outbox`, and the replica that
    /// emitted them.
    senders: Vec<(usize, ReplicaId)>,
}

impl<P: Protocol> Effects<P> {
    fn new() -> Self {
        // Record only messages, because the compared libraries run without a disk or timers too.
        Self { outbox: Outbox::messages_only(), senders: Vec::new() }
    }

    fn record(&mut self, replica: usize, handler: impl FnOnce(&mut Outbox<P>)) {
        handler(&mut self.outbox);
        self.senders.push((self.outbox.effects().len(), ReplicaId(replica as u8)));
    }
}

impl<P: DrivableProtocol> SwitchyardCluster<P> {
    pub(crate) fn size(&self) -> usize {
        self.replicas.len()
    }

    /// Runs a handler of one replica, and delivers everything that follows from it.
    pub(crate) fn run_until_quiet(
        &mut self,
        replica: usize,
        handler: impl FnOnce(&mut P, &mut Outbox<P>),
    ) {
        self.next.record(replica, |out| handler(&mut self.replicas[replica], out));
        while self.deliver_round() {}
    }
}

impl<P: DrivableProtocol> Cluster for SwitchyardCluster<P> {
    fn new(replicas: usize, _: u64) -> Self {
        let nodes = replicas + P::AUXILIARY_NODES;
        let membership = Membership::from_voters(ReplicaSet::first_n(nodes));
        let start = |id| {
            let startup = StartupConfig {
                id: ReplicaId(id),
                params: P::params(replicas),
                membership,
                storage: P::Storage::default(),
            };
            P::start(startup, &mut Outbox::messages_only())
        };
        let replicas = (0..nodes as u8).map(start).collect();
        let mut cluster = Self { replicas, now: Effects::new(), next: Effects::new(), leader: 0 };
        cluster.elect(0);
        cluster
    }

    fn propose(&mut self, numbers: std::ops::Range<u64>) {
        let id = RequestId(numbers.start);
        let no_client_session = Stamp::default();
        let request = match numbers.end - numbers.start {
            1 => Request::Propose(Proposal {
                id,
                stamp: no_client_session,
                command: command(numbers.start),
            }),
            _ => Request::ProposeBatch(
                id,
                numbers.map(|number| (no_client_session, command(number))).collect(),
            ),
        };
        self.next.record(self.leader, |out| self.replicas[self.leader].on_request(request, out));
    }

    /// Delivers the sent messages. Storage stays in memory, as in the compared libraries.
    fn deliver_round(&mut self) -> bool {
        let Self { replicas, now, next, .. } = self;
        std::mem::swap(now, next);
        let had_messages = !now.outbox.effects().is_empty();
        let mut effects = now.outbox.drain();
        let mut start = 0;
        for (end, from) in now.senders.drain(..) {
            for effect in effects.by_ref().take(end - start) {
                if let Effect::Send { to, message } = effect {
                    next.record(to.index(), |out| {
                        replicas[to.index()].on_message(from, message, out)
                    });
                }
            }
            start = end;
        }
        had_messages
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
