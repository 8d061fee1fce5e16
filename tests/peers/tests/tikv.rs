//! Differential test of Switchyard's Raft against TiKV's: the same campaigns, proposals, partitions
//! and crashes must lead to the same terms, leaders, logs and committed entries.
//!
//! Pre-vote is enabled in both or in neither. Check-quorum is off, because it needs a clock. Faults
//! are only injected with pre-vote: without it, TiKV's replicas ignore messages from earlier terms,
//! whereas the paper and Switchyard reject them and reply with the current term.

#![cfg(not(target_arch = "wasm32"))]

use raft::eraftpb::{ConfState, Message as TikvMessage};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole, Storage as _};
use std::collections::VecDeque;
use switchyard_base::ids::ReplicaId;
use switchyard_base::rng::Rng;
use switchyard_consensus::raft::{Message, Params, Raft, Storage, Timer};
use switchyard_consensus::{
    Effect, Membership, Outbox, Payload, Proposal, Protocol, ReplicaSet, Request, RequestId, Role,
    Stamp, StartupConfig,
};

/// An action that is applied to both clusters.
#[derive(Clone, Debug)]
enum Step {
    Campaign(usize),
    Propose(usize, u32),
    Crash(usize),
    Restart(usize),
    /// A partition, as a group number per replica. Only replicas in the same group can communicate.
    Partition(Vec<u8>),
}

/// The state of one replica, as compared between the implementations.
#[derive(Debug, PartialEq, Eq)]
struct ReplicaState {
    term: u64,
    is_leader: bool,
    /// The term and command of each entry. The command is 0 for an entry that has none.
    log: Vec<(u64, u32)>,
    /// The commit index, for leaders only: TiKV's replicas persist it, whereas Switchyard's relearn
    /// it after a restart.
    commit: Option<u64>,
}

trait Cluster {
    fn act(&mut self, step: &Step);
    /// Makes the leaders send heartbeats, then delivers messages until none are left.
    fn run_until_quiet(&mut self, groups: &[u8]);
    fn states(&self) -> Vec<Option<ReplicaState>>;
}

type Replica = Raft<u32, ()>;

struct SwitchyardCluster {
    params: Params,
    replicas: Vec<Option<Replica>>,
    /// The persistent state of each replica, from which it restarts.
    disks: Vec<Storage<u32, ()>>,
    /// The messages in flight, each after its sender and receiver.
    network: VecDeque<(usize, usize, Message<u32, ()>)>,
    out: Outbox<Replica>,
}

impl SwitchyardCluster {
    fn new(replicas: usize, pre_vote: bool) -> Self {
        let params = Params { pre_vote, eager_commit: true, ..Params::paper() };
        let mut cluster = Self {
            params,
            replicas: vec![None; replicas],
            disks: vec![Storage::default(); replicas],
            network: VecDeque::new(),
            // Notes are the reasons for decisions, which only a trace needs.
            out: Outbox::without_notes(),
        };
        for replica in 0..replicas {
            cluster.act(&Step::Restart(replica));
        }
        cluster
    }

    fn handle(&mut self, replica: usize, handler: impl FnOnce(&mut Replica, &mut Outbox<Replica>)) {
        if let Some(running) = &mut self.replicas[replica] {
            handler(running, &mut self.out);
            for effect in self.out.drain() {
                match effect {
                    Effect::Send { to, message } => {
                        self.network.push_back((replica, to.index(), message))
                    }
                    Effect::Persist(write) => self.disks[replica].write(write),
                    _ => {}
                }
            }
        }
    }
}

impl Cluster for SwitchyardCluster {
    fn act(&mut self, step: &Step) {
        match *step {
            Step::Campaign(replica) => {
                self.handle(replica, |raft, out| raft.on_request(Request::Campaign, out))
            }
            Step::Propose(replica, command) => {
                // The stamp (client session and serial number) only serves to recognise retries.
                let proposal = Proposal { id: RequestId(0), stamp: Stamp::default(), command };
                self.handle(replica, |raft, out| raft.on_request(Request::Propose(proposal), out));
            }
            Step::Crash(replica) => self.replicas[replica] = None,
            Step::Restart(replica) => {
                let membership = Membership::from_voters(ReplicaSet::first(self.replicas.len()));
                let storage = self.disks[replica].clone();
                let boot = StartupConfig {
                    id: ReplicaId(replica as u8),
                    params: self.params,
                    membership,
                    storage,
                };
                self.replicas[replica] = Some(Raft::start(boot, &mut self.out));
                self.out.clear();
            }
            Step::Partition(_) => {}
        }
    }

    fn run_until_quiet(&mut self, groups: &[u8]) {
        for replica in 0..self.replicas.len() {
            self.handle(replica, |raft, out| {
                if raft.role() == Role::Leader {
                    raft.on_timer(Timer::Heartbeat, out);
                }
            });
        }
        while let Some((from, to, message)) = self.network.pop_front() {
            if groups[from] == groups[to] {
                self.handle(to, |raft, out| raft.on_message(ReplicaId(from as u8), message, out));
            }
        }
    }

    fn states(&self) -> Vec<Option<ReplicaState>> {
        let to_state = |raft: &Option<Replica>| {
            let raft = raft.as_ref()?;
            let storage = raft.storage();
            let is_leader = raft.role() == Role::Leader;
            let entry = |entry: &switchyard_consensus::Entry<u32>| match entry.payload {
                Payload::Command { command, .. } => (entry.term.0, command),
                _ => (entry.term.0, 0),
            };
            Some(ReplicaState {
                term: storage.current_term.0,
                is_leader,
                log: storage.log.iter().map(entry).collect(),
                commit: is_leader.then(|| raft.view().commit_index.0),
            })
        };
        self.replicas.iter().map(to_state).collect()
    }
}

struct TikvCluster {
    pre_vote: bool,
    replicas: Vec<Option<RawNode<MemStorage>>>,
    disks: Vec<MemStorage>,
    network: VecDeque<TikvMessage>,
}

impl TikvCluster {
    fn new(replicas: usize, pre_vote: bool) -> Self {
        let voters: Vec<u64> = (1..=replicas as u64).collect();
        let disk =
            || MemStorage::new_with_conf_state(ConfState::from((voters.clone(), Vec::new())));
        let mut cluster = Self {
            pre_vote,
            replicas: (0..replicas).map(|_| None).collect(),
            disks: (0..replicas).map(|_| disk()).collect(),
            network: VecDeque::new(),
        };
        for replica in 0..replicas {
            cluster.act(&Step::Restart(replica));
        }
        cluster
    }

    fn handle(&mut self, replica: usize, handler: impl FnOnce(&mut RawNode<MemStorage>)) {
        let Some(node) = &mut self.replicas[replica] else { return };
        handler(node);
        while node.has_ready() {
            let mut ready = node.ready();
            self.network.extend(ready.take_messages());
            {
                let mut write_locked_store = self.disks[replica].wl();
                write_locked_store.append(ready.entries()).expect("entries follow one another");
                if let Some(hard_state) = ready.hs() {
                    write_locked_store.set_hardstate(hard_state.clone());
                }
            }
            self.network.extend(ready.take_persisted_messages());
            let mut light_ready = node.advance(ready);
            if let Some(commit) = light_ready.commit_index() {
                self.disks[replica].wl().mut_hard_state().set_commit(commit);
            }
            self.network.extend(light_ready.take_messages());
            node.advance_apply();
        }
    }
}

impl Cluster for TikvCluster {
    fn act(&mut self, step: &Step) {
        match *step {
            Step::Campaign(replica) => self.handle(replica, |node| drop(node.campaign())),
            Step::Propose(replica, command) => self.handle(replica, |node| {
                if node.raft.state == StateRole::Leader {
                    node.propose(Vec::new(), command.to_le_bytes().to_vec())
                        .expect("a leader takes proposals");
                }
            }),
            Step::Crash(replica) => self.replicas[replica] = None,
            Step::Restart(replica) => {
                let config = Config {
                    id: replica as u64 + 1,
                    pre_vote: self.pre_vote,
                    max_size_per_msg: 1 << 20,
                    ..Config::default()
                };
                let logger = slog::Logger::root(slog::Discard, slog::o!());
                let node = RawNode::new(&config, self.disks[replica].clone(), &logger);
                self.replicas[replica] = Some(node.expect("the configuration is valid"));
            }
            Step::Partition(_) => {}
        }
    }

    fn run_until_quiet(&mut self, groups: &[u8]) {
        for replica in 0..self.replicas.len() {
            self.handle(replica, RawNode::ping);
        }
        while let Some(message) = self.network.pop_front() {
            let from = message.from as usize - 1;
            let to = message.to as usize - 1;
            if groups[from] == groups[to] {
                self.handle(to, |node| drop(node.step(message)));
            }
        }
    }

    fn states(&self) -> Vec<Option<ReplicaState>> {
        let to_state = |(replica, node): (usize, &Option<RawNode<MemStorage>>)| {
            let raft = &node.as_ref()?.raft;
            let disk = &self.disks[replica];
            let last = disk.last_index().expect("in-memory storage cannot fail");
            let context = raft::GetEntriesContext::empty(false);
            let entries = match last {
                0 => Vec::new(),
                _ => disk.entries(1, last + 1, None, context).expect("nothing is compacted"),
            };
            let command = |data: &[u8]| data.try_into().map_or(0, u32::from_le_bytes);
            Some(ReplicaState {
                term: raft.term,
                is_leader: raft.state == StateRole::Leader,
                log: entries.iter().map(|entry| (entry.term, command(&entry.data))).collect(),
                commit: (raft.state == StateRole::Leader).then_some(raft.raft_log.committed),
            })
        };
        self.replicas.iter().enumerate().map(to_state).collect()
    }
}

/// Generates 60 random steps, in which only live replicas crash and only crashed ones restart.
fn script(rng: &mut Rng, replicas: usize, faults: bool) -> Vec<Step> {
    let mut down = vec![false; replicas];
    let mut step = |command: u32| {
        let replica = rng.below(replicas as u64) as usize;
        match rng.below(10) {
            0..=2 => Step::Campaign(replica),
            3 if faults => Step::Partition((0..replicas).map(|_| rng.below(2) as u8).collect()),
            4 if faults => Step::Partition(vec![0; replicas]),
            5 | 6 if faults => {
                down[replica] = !down[replica];
                if down[replica] { Step::Crash(replica) } else { Step::Restart(replica) }
            }
            _ => Step::Propose(replica, command),
        }
    };
    (1..=60).map(&mut step).collect()
}

/// Statistics that show whether the scripts reached interesting states.
#[derive(Default, Debug)]
struct Coverage {
    leaders: usize,
    two_leaders: usize,
    diverged_logs: usize,
    committed: u64,
}

fn compare(seed: u64, coverage: &mut Coverage) {
    let mut rng = Rng::stream(seed, "script");
    let replicas = [3, 5][rng.below(2) as usize];
    let pre_vote = rng.below(2) == 0;
    let mut ours = SwitchyardCluster::new(replicas, pre_vote);
    let mut tikv = TikvCluster::new(replicas, pre_vote);
    let mut groups = vec![0; replicas];

    for (number, step) in script(&mut rng, replicas, pre_vote).iter().enumerate() {
        if let Step::Partition(new_groups) = step {
            groups.clone_from(new_groups);
        }
        for cluster in [&mut ours as &mut dyn Cluster, &mut tikv] {
            cluster.act(step);
            // Run several rounds, so that messages lost in a partition are sent again.
            for _ in 0..4 {
                cluster.run_until_quiet(&groups);
            }
        }

        let ours = ours.states();
        let tikv = tikv.states();
        assert_eq!(
            ours, tikv,
            "seed {seed}, after step {number}, {step:?} (left ours, right TiKV's)"
        );

        let up: Vec<_> = ours.into_iter().flatten().collect();
        let leaders = up.iter().filter(|state| state.is_leader).count();
        coverage.leaders += leaders;
        coverage.two_leaders += usize::from(leaders > 1);
        coverage.diverged_logs += usize::from(up.windows(2).any(|pair| pair[0].log != pair[1].log));
        coverage.committed =
            coverage.committed.max(up.iter().filter_map(|state| state.commit).max().unwrap_or(0));
    }
}

#[test]
fn the_same_scripts_lead_to_the_same_terms_leaders_and_logs() {
    let mut coverage = Coverage::default();
    for seed in 0..1_000 {
        compare(seed, &mut coverage);
    }
    assert!(coverage.leaders > 20_000, "{coverage:?}");
    assert!(coverage.two_leaders > 100, "{coverage:?}");
    assert!(coverage.diverged_logs > 1_000, "{coverage:?}");
    assert!(coverage.committed > 30, "{coverage:?}");
}
