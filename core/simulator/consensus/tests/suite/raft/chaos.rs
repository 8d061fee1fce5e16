//! A Raft cluster in simulated time with random faults, all derived from one seed. Times are in
//! microseconds.

use crate::raft::cluster::{Cluster, Envelope, id};
use crate::raft::properties::Coverage;
use crate::raft::state_machine::Command;
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_base::rng::Rng;
use switchyard_consensus::raft::{Params, Reads, Rules, Timer, Why};
use switchyard_consensus::{Change, ReplicaSet, Request, Response, Role};

const MS: u64 = 1_000;
/// The time at which fault injection stops.
const FAULTS_UNTIL: u64 = 2_500 * MS;
/// The time by which the cluster must have converged.
const LIVENESS_DEADLINE: u64 = 30_000 * MS;
const CLIENTS: u32 = 3;
const COMMANDS_EACH: u32 = 6;
/// The number of replicas beyond the initial voters, for membership changes.
const SPARE_REPLICAS: u64 = 2;

enum Event {
    Deliver(Envelope),
    /// A timer expires. The number is that of this event, which detects a replaced timer.
    Timer(ReplicaId, Timer, u64),
    Fault,
    Restart(ReplicaId),
    /// A replica's disk completes its pending writes.
    Sync(ReplicaId),
    Heal,
    /// Cuts a new leader off from some replicas and crashes it soon after.
    DisruptLeader(ReplicaId),
    Crash(ReplicaId),
    Client(u32),
    ReconcileMembers,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fault {
    Crash,
    CrashLeader,
    SlowDisk,
    Isolate,
    Partition,
    OneWayPartition,
    ChangeMembership,
    TransferLeadership,
    Campaign,
    Snapshot,
    Read,
}

const FAULTS: [Fault; 11] = [
    Fault::Crash,
    Fault::CrashLeader,
    Fault::SlowDisk,
    Fault::Isolate,
    Fault::Partition,
    Fault::OneWayPartition,
    Fault::ChangeMembership,
    Fault::TransferLeadership,
    Fault::Campaign,
    Fault::Snapshot,
    Fault::Read,
];

#[derive(Default)]
struct Client {
    /// The number of the client's commands that have been applied.
    done: u32,
    /// The replica that the client asks next.
    target: u8,
}

pub struct Chaos {
    rng: Rng,
    pub cluster: Cluster,
    now: u64,
    last_event_number: u64,
    /// The pending events, keyed by time and then by event number.
    queue: BTreeMap<(u64, u64), Event>,
    /// The event number of each pending timer.
    timers: BTreeMap<(ReplicaId, Timer), u64>,
    /// The directed links `(from, to)` on which messages are lost.
    cut_links: Vec<(ReplicaId, ReplicaId)>,
    faults: Vec<Fault>,
    mean_fault_interval: u64,
    loss_per_mille: u64,
    duplicate_per_mille: u64,
    delay_per_mille: u64,
    disrupts_leaders: bool,
    clients: Vec<Client>,
    /// Counts of the situations that the run has reached.
    pub coverage: Coverage,
}

/// Returns random Raft parameters. `rules` says which of Raft's rules are switched on.
fn params(rng: &mut Rng, rules: Rules) -> Params {
    let mut flip = || rng.below(2) == 0;
    let one_by_one = flip();
    Params {
        pre_vote: flip(),
        check_quorum: flip(),
        leader_stickiness: flip(),
        fast_backtracking: flip(),
        pipelining: flip(),
        eager_commit: flip(),
        append_entries_max: if one_by_one { 1 } else { 3 },
        in_flight_entries_max: 8,
        reads: if flip() { Reads::Lease } else { Reads::ReadIndex },
        heartbeat: Duration::from_millis(if flip() { 60 } else { 100 }),
        snapshot_entries: if flip() { 0 } else { 4 + rng.below(8) },
        trailing_entries: rng.below(3),
        snapshot_chunk_bytes: 40,
        catch_up_entries: 3,
        rules,
        ..Params::default()
    }
}

impl Chaos {
    pub fn new(seed: u64, rules: Rules) -> Self {
        let mut rng = Rng::stream(seed, "chaos");
        let voters = if rng.below(2) == 0 { 3 } else { 5 };
        let mut params = params(&mut rng, rules);
        let mut faults = Vec::new();
        for fault in FAULTS {
            if rng.below(3) > 0 {
                faults.push(fault);
            }
        }

        let profile = rng.below(4);
        let disrupts_leaders = profile == 0;
        let churns_members = profile == 1;
        if churns_members {
            // Change the membership during partitions and crashes.
            faults = vec![
                Fault::ChangeMembership,
                Fault::ChangeMembership,
                Fault::Partition,
                Fault::CrashLeader,
                Fault::Isolate,
            ];
        }
        if disrupts_leaders {
            // Provoke figure 8 of the Raft paper: leaders fail while their entries, one per
            // message, are in flight.
            faults = vec![Fault::CrashLeader, Fault::Crash, Fault::CrashLeader, Fault::Campaign];
            params = Params {
                append_entries_max: 1,
                pipelining: false,
                rules,
                election_timeout_min: Duration::from_millis(40),
                election_timeout_max: Duration::from_millis(120),
                heartbeat: Duration::from_millis(20),
                ..Params::without_extensions()
            };
        }

        // Removed replicas would disrupt the cluster for ever without leader stickiness.
        params.leader_stickiness |= faults.contains(&Fault::ChangeMembership);
        let mut cluster = Cluster::new(voters, params);
        if faults.contains(&Fault::ChangeMembership) {
            for _ in 0..SPARE_REPLICAS {
                cluster.add_node();
            }
        }

        let mut chaos = Self {
            cluster,
            now: 0,
            last_event_number: 0,
            queue: BTreeMap::new(),
            timers: BTreeMap::new(),
            cut_links: Vec::new(),
            faults,
            mean_fault_interval: if disrupts_leaders || churns_members {
                80 * MS
            } else {
                (20 + rng.below(150)) * MS
            },
            loss_per_mille: if disrupts_leaders {
                100
            } else {
                [0, 20, 150][rng.below(3) as usize]
            },
            duplicate_per_mille: [0, 20, 150][rng.below(3) as usize],
            delay_per_mille: [0, 20, 150][rng.below(3) as usize],
            disrupts_leaders,
            clients: Vec::new(),
            coverage: Coverage::default(),
            rng,
        };

        chaos.clients.resize_with(CLIENTS as usize, Client::default);
        for client in 0..CLIENTS {
            chaos.schedule(u64::from(client) * 10 * MS, Event::Client(client));
        }
        chaos.schedule(chaos.mean_fault_interval, Event::Fault);
        chaos.collect_effects();
        chaos
    }

    /// Injects faults, then runs without faults until the cluster converges. Returns the first
    /// violation as an error.
    pub fn run(&mut self) -> Result<(), String> {
        while self.now < FAULTS_UNTIL {
            self.step()?;
        }
        self.stop_faults();
        while !self.has_converged() {
            if self.now > LIVENESS_DEADLINE {
                return Err(format!("liveness: {}", self.describe()));
            }
            self.step()?;
        }
        Ok(())
    }

    fn describe(&self) -> String {
        let done: Vec<_> = self.clients.iter().map(|client| client.done).collect();
        let mut text = format!("clients have {done:?} of {COMMANDS_EACH} done");
        for replica in self.cluster.ids().filter(|id| self.cluster.is_up(*id)) {
            let view = self.cluster.view(replica);
            text += &format!(
                "\n{replica}: {:?} term {} log {}..={} commit {} {:?}",
                view.role,
                view.current_term,
                view.first_index,
                view.last_index,
                view.commit_index,
                view.membership
            );
        }
        text
    }

    pub fn step(&mut self) -> Result<(), String> {
        let ((at, number), event) = self.queue.pop_first().expect("timers never end");
        self.now = at;

        match event {
            Event::Deliver(envelope) => {
                if !self.cut_links.contains(&(envelope.from, envelope.to)) {
                    self.cluster.deliver(envelope);
                }
            }
            Event::Timer(replica, timer, event_number) => {
                if self.timers.get(&(replica, timer)) == Some(&event_number) {
                    self.timers.remove(&(replica, timer));
                    self.cluster.fire_timer(replica, timer);
                }
            }
            Event::Fault => {
                if at < FAULTS_UNTIL {
                    self.inject_fault();
                    let wait = 1 + self.rng.below(2 * self.mean_fault_interval);
                    self.schedule(wait, Event::Fault);
                }
            }
            Event::Restart(replica) => self.restart(replica),
            Event::Sync(replica) => self.cluster.sync(replica),
            Event::Heal => self.cut_links.clear(),
            Event::DisruptLeader(leader) => self.disrupt_leader(leader),
            Event::Crash(replica) => self.crash(replica),
            Event::Client(client) => self.step_client(client),
            Event::ReconcileMembers => self.reconcile_members(),
        }

        self.collect_effects();
        match self.cluster.checker.violation.take() {
            Some(violation) => {
                Err(format!("at {} in step {number}: {violation}", Duration(self.now)))
            }
            None => Ok(()),
        }
    }

    fn schedule(&mut self, wait: u64, event: Event) {
        self.last_event_number += 1;
        self.queue.insert((self.now + wait, self.last_event_number), event);
    }

    fn draw_per_mille(&mut self, per_mille: u64) -> bool {
        self.rng.below(1000) < per_mille
    }

    /// Collects the messages, timer changes and notes (reasons for decisions) that the replicas
    /// have produced.
    fn collect_effects(&mut self) {
        let mut sent = std::mem::take(&mut self.cluster.network);
        for envelope in sent.drain(..) {
            if self.draw_per_mille(self.loss_per_mille) {
                continue;
            }
            if self.draw_per_mille(self.duplicate_per_mille) {
                let wait = self.latency();
                self.schedule(wait, Event::Deliver(envelope.clone()));
            }
            let wait = self.latency();
            self.schedule(wait, Event::Deliver(envelope));
        }
        self.cluster.network = sent;

        let mut changes = std::mem::take(&mut self.cluster.timer_changes);
        for (replica, timer, range) in changes.drain(..) {
            self.timers.remove(&(replica, timer));
            if let Some((min, max)) = range {
                let wait = min.0 + self.rng.below(max.0 - min.0 + 1);
                self.schedule(wait, Event::Timer(replica, timer, self.last_event_number + 1));
                self.timers.insert((replica, timer), self.last_event_number);
            }
        }
        self.cluster.timer_changes = changes;

        let cluster = &mut self.cluster;
        let mut elected = None;
        for (replica, reason) in cluster.decision_reasons.drain(..) {
            self.coverage.record_decision(replica, &reason);
            if matches!(reason, Why::BecameLeader { .. }) {
                elected = Some(replica);
            }
        }
        cluster.answers.clear();
        if let Some(leader) = elected
            && self.disrupts_leaders
            && self.now < FAULTS_UNTIL
        {
            self.schedule(0, Event::DisruptLeader(leader));
        }
    }

    fn latency(&mut self) -> u64 {
        if self.draw_per_mille(self.delay_per_mille) {
            self.rng.below(400 * MS)
        } else {
            MS + self.rng.below(8 * MS)
        }
    }

    fn any_replica(&mut self) -> ReplicaId {
        let count = self.cluster.ids().count() as u64;
        id(self.rng.below(count) as u8)
    }

    fn crash(&mut self, replica: ReplicaId) {
        if !self.cluster.is_up(replica) {
            return;
        }
        let surviving_writes = self.rng.below(4) as usize;
        self.coverage.unsynced_writes_lost += self.cluster.crash(replica, surviving_writes);
        self.timers.retain(|(owner, _), _| *owner != replica);
        // Often restart almost at once, because lost state only shows if the replica is asked again
        // soon.
        let wait =
            if self.rng.below(2) == 0 { self.rng.below(10 * MS) } else { self.rng.below(500 * MS) };
        self.schedule(wait, Event::Restart(replica));
    }

    fn restart(&mut self, replica: ReplicaId) {
        if !self.cluster.is_up(replica) {
            self.coverage.restarts_from_snapshot +=
                usize::from(self.cluster.disk(replica).snapshot.is_some());
            self.cluster.restart(replica);
        }
    }

    fn cut_between(&mut self, senders: ReplicaSet, receivers: ReplicaSet) {
        for from in senders.iter() {
            self.cut_links.extend(receivers.iter().map(|to| (from, to)));
        }
    }

    fn heal_later(&mut self) {
        let wait = self.rng.below(700 * MS);
        self.schedule(wait, Event::Heal);
    }

    fn random_subset(&mut self) -> ReplicaSet {
        let mut subset = ReplicaSet::EMPTY;
        for id in self.cluster.ids() {
            if self.rng.below(2) == 0 {
                subset = subset.with(id);
            }
        }
        subset
    }

    fn inject_fault(&mut self) {
        if self.faults.is_empty() {
            return;
        }

        let all_replicas: ReplicaSet = self.cluster.ids().collect();
        let replica = self.any_replica();
        match self.faults[self.rng.below(self.faults.len() as u64) as usize] {
            Fault::Crash => self.crash(replica),
            Fault::CrashLeader => {
                let leader = self.cluster.leader().unwrap_or(replica);
                self.crash(leader);
            }
            Fault::SlowDisk => {
                if self.cluster.is_up(replica) {
                    self.cluster.slow_disk(replica);
                    let wait = self.rng.below(200 * MS);
                    self.schedule(wait, Event::Sync(replica));
                }
            }
            Fault::Isolate => {
                let alone = ReplicaSet::EMPTY.with(replica);
                self.cut_between(alone, all_replicas);
                self.cut_between(all_replicas, alone);
                self.heal_later();
            }
            Fault::Partition => {
                let half = self.random_subset();
                self.cut_between(half, all_replicas.difference(half));
                self.cut_between(all_replicas.difference(half), half);
                self.heal_later();
            }
            Fault::OneWayPartition => {
                let unreachable = self.random_subset();
                self.cut_between(all_replicas.difference(unreachable), unreachable);
                self.heal_later();
            }
            Fault::ChangeMembership => self.change_membership(replica),
            Fault::TransferLeadership => {
                if let Some(leader) = self.cluster.leader() {
                    self.cluster.transfer(leader, replica);
                }
            }
            Fault::Campaign => self.cluster.request(replica, Request::Campaign),
            Fault::Snapshot => {
                if self.cluster.is_up(replica) {
                    self.cluster.snapshot(replica);
                }
            }
            Fault::Read => {
                self.cluster.read(replica);
                if let Some(leader) = self.cluster.leader() {
                    self.cluster.read(leader);
                }
            }
        }
    }

    fn disrupt_leader(&mut self, leader: ReplicaId) {
        let unreached = self.random_subset();
        let wait = self.rng.below(80 * MS);
        self.cut_between(ReplicaSet::EMPTY.with(leader), unreached);
        self.schedule(wait, Event::Crash(leader));
        self.schedule(wait, Event::Heal);
    }

    fn change_membership(&mut self, replica: ReplicaId) {
        let Some(leader) = self.cluster.leader() else { return };
        let change = match self.rng.below(6) {
            0 => Change::AddLearner(replica),
            1 => Change::AddVoter(replica),
            2 if self.cluster.view(leader).membership.voters.len() > 2 => Change::Remove(replica),
            _ => {
                let voters = self.random_subset().with(replica);
                let learners = self.random_subset();
                Change::Joint { voters, learners }
            }
        };
        self.cluster.change_membership(leader, change);
    }

    /// Lets a client submit its current command, which it retries until the command is applied
    /// before moving on to the next.
    fn step_client(&mut self, client: u32) {
        let command = |done: u32| -> Command { client * COMMANDS_EACH + done };
        let done = self.clients[client as usize].done;
        let ids: Vec<_> = self.cluster.ids().collect();
        if ids
            .iter()
            .any(|id| self.cluster.state_machine(*id).executed_commands.contains(&command(done)))
        {
            self.clients[client as usize].done += 1;
        }
        let done = self.clients[client as usize].done;
        if done == COMMANDS_EACH {
            return;
        }
        let target = id(self.clients[client as usize].target % ids.len() as u8);
        // The stamp is the client's session and serial number, by which a retry is recognised.
        let answer =
            self.cluster.propose_as(target, Cluster::stamp(client, done + 1), command(done));
        let mut wait = 50 * MS + self.rng.below(100 * MS);
        match answer {
            Some(Response::Proposed { .. }) => {}
            Some(Response::NotLeader { leader: Some(leader), .. }) => {
                self.clients[client as usize].target = leader.0;
                wait = self.rng.below(10 * MS);
            }
            _ => self.clients[client as usize].target = self.rng.below(ids.len() as u64) as u8,
        }
        self.schedule(wait, Event::Client(client));
    }

    /// Ends all faults, so that every replica runs and every message arrives.
    fn stop_faults(&mut self) {
        self.loss_per_mille = 0;
        self.duplicate_per_mille = 0;
        self.delay_per_mille = 0;
        self.cut_links.clear();
        for replica in self.cluster.ids() {
            self.cluster.sync(replica);
            self.restart(replica);
        }
        self.collect_effects();
        self.schedule(0, Event::ReconcileMembers);
    }

    /// Shuts down removed replicas, as an operator would. Also restarts current members, because an
    /// earlier call may have consulted a stale leader.
    fn reconcile_members(&mut self) {
        self.schedule(100 * MS, Event::ReconcileMembers);
        let Some(leader) = self.cluster.leader() else { return };
        let view = self.cluster.view(leader);
        if view.membership.is_joint() || view.membership_index > view.commit_index {
            return;
        }
        for replica in self.cluster.ids() {
            if view.membership.all_members().contains(replica) {
                self.restart(replica);
            } else if self.cluster.is_up(replica) && self.cluster.role(replica) != Role::Leader {
                self.cluster.crash(replica, 0);
                self.timers.retain(|(owner, _), _| *owner != replica);
            }
        }
    }

    /// Returns whether there is a leader, all commands are applied, and all members have the same
    /// state.
    fn has_converged(&self) -> bool {
        if self.clients.iter().any(|client| client.done < COMMANDS_EACH) {
            return false;
        }
        let Some(leader) = self.cluster.leader() else { return false };
        let view = self.cluster.view(leader);
        let members = view.membership.all_members();
        let state = self.cluster.state_machine(leader);
        state.executed_commands.len() as u32 == CLIENTS * COMMANDS_EACH
            && !view.membership.is_joint()
            && view.commit_index == view.last_index
            && members.iter().all(|member| {
                self.cluster.is_up(member) && self.cluster.state_machine(member) == state
            })
    }
}
