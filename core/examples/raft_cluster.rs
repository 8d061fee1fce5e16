//! Hosts three Raft replicas in one process, and replicates values across a crash of the leader.
//!
//! A replica only returns effects. This host gives it a virtual clock, a network without delay and
//! a disk in memory. The documentation of `switchyard::consensus` states what a real host owes it.

use std::collections::{BTreeMap, VecDeque};
use std::error::Error;
use switchyard::clock::{Duration, Time};
use switchyard::consensus::raft::{Params, Raft, Timer};
use switchyard::consensus::{
    Effect, Entry, Membership, Outbox, Proposal, Protocol, ReplicaSet, Request, RequestId, Stamp,
    StartupConfig,
};
use switchyard::ids::ReplicaId;
use switchyard::rng::Rng;

const REPLICAS: usize = 3;

/// A replica whose commands are numbers, and whose snapshots are lists of them.
type Replica = Raft<u64, Vec<u64>>;

fn main() -> Result<(), Box<dyn Error>> {
    let mut cluster = Cluster::new();
    cluster.run_for(Duration::SECOND);
    let first_leader = cluster.leader.ok_or("no leader was elected")?;
    cluster.propose(first_leader, RequestId(1), 42);
    cluster.run_for(Duration::SECOND);

    cluster.crash(first_leader);
    cluster.run_for(Duration::SECOND);
    let second_leader = cluster.leader.ok_or("no leader took over")?;
    cluster.propose(second_leader, RequestId(2), 43);

    // The old leader has the first value on its disk, and gets the second from the new leader.
    cluster.start(first_leader);
    cluster.run_for(Duration::SECOND);
    for (index, node) in cluster.nodes.iter().enumerate() {
        println!("replica {index} has applied {:?}", node.applied);
        assert_eq!(node.applied, [42, 43]);
    }
    Ok(())
}

#[derive(Default)]
struct Node {
    /// The running replica, or `None` while the node is down.
    replica: Option<Replica>,
    disk: <Replica as Protocol>::Storage,
    /// The replicated state machine: all commands in the order of the log.
    applied: Vec<u64>,
}

struct Cluster {
    nodes: [Node; REPLICAS],
    leader: Option<ReplicaId>,
    now: Time,
    timers: BTreeMap<(ReplicaId, Timer), Time>,
    /// The messages in flight, each after its sender and its recipient.
    network: VecDeque<(ReplicaId, ReplicaId, <Replica as Protocol>::Message)>,
    rng: Rng,
}

impl Cluster {
    fn new() -> Self {
        let mut cluster = Self {
            nodes: Default::default(),
            leader: None,
            now: Time::ZERO,
            timers: BTreeMap::new(),
            network: VecDeque::new(),
            rng: Rng::stream(1, "timers"),
        };
        for id in ReplicaSet::first_n(REPLICAS).iter() {
            cluster.start(id);
        }
        cluster
    }

    /// Starts or restarts a replica from its disk.
    fn start(&mut self, id: ReplicaId) {
        let node = &mut self.nodes[id.index()];
        let membership = Membership::from_voters(ReplicaSet::first_n(REPLICAS));
        let startup =
            StartupConfig { id, params: Params::default(), membership, storage: node.disk.clone() };
        let mut out = Outbox::default();
        node.replica = Some(Replica::start(startup, &mut out));
        for effect in out.drain() {
            self.perform(id, effect);
        }
    }

    /// Stops a replica, which loses everything but its disk.
    fn crash(&mut self, id: ReplicaId) {
        let node = &mut self.nodes[id.index()];
        node.replica = None;
        node.applied.clear();
        self.timers.retain(|&(owner, _), _| owner != id);
        self.leader.take_if(|leader| *leader == id);
    }

    fn propose(&mut self, leader: ReplicaId, id: RequestId, command: u64) {
        // A stamp holds a client's session and serial number, to detect retries. This example never
        // retries.
        let request = Request::Propose(Proposal { id, stamp: Stamp::default(), command });
        self.call(leader, |replica, out| replica.on_request(request, out));
    }

    /// Delivers messages and fires timers until `duration` has passed.
    fn run_for(&mut self, duration: Duration) {
        let end = self.now + duration;
        loop {
            while let Some((from, to, message)) = self.network.pop_front() {
                self.call(to, |replica, out| replica.on_message(from, message, out));
            }
            let next = self.timers.iter().map(|(&key, &due)| (due, key)).min();
            let Some((due, (id, timer))) = next.filter(|&(due, _)| due <= end) else { break };
            self.now = due;
            self.timers.remove(&(id, timer));
            self.call(id, |replica, out| replica.on_timer(timer, out));
        }
        self.now = end;
    }

    /// Calls a handler of a replica that is up, and performs its effects.
    fn call(&mut self, id: ReplicaId, handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>)) {
        let Some(replica) = &mut self.nodes[id.index()].replica else { return };
        let mut out = Outbox::default();
        handler(replica, &mut out);
        for effect in out.drain() {
            self.perform(id, effect);
        }
    }

    fn perform(&mut self, id: ReplicaId, effect: Effect<Replica>) {
        let node = &mut self.nodes[id.index()];
        match effect {
            Effect::Persist(write) => Replica::write(&mut node.disk, write),
            // The message is only queued, so the handler's writes are durable before it arrives.
            Effect::Send { to, message } => self.network.push_back((id, to, message)),
            Effect::SetTimer { timer, min, max } => {
                let delay = min + Duration(self.rng.below((max - min).0 + 1));
                self.timers.insert((id, timer), self.now + delay);
            }
            Effect::CancelTimer(timer) => {
                self.timers.remove(&(id, timer));
            }
            Effect::Apply { entries, .. } => {
                node.applied.extend(entries.iter().filter_map(Entry::command));
            }
            Effect::Restore { state, .. } => node.applied = state,
            Effect::Lead { .. } => self.leader = Some(id),
            // This host never compacts its logs, has no clients to answer, and ignores notes (the
            // reasons for a replica's decisions).
            Effect::TakeSnapshot { .. } | Effect::Respond(_) | Effect::Note(_) => {}
        }
    }
}

#[test]
fn values_survive_a_crash_of_the_leader() -> Result<(), Box<dyn Error>> {
    main()
}
