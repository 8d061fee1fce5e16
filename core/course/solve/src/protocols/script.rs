//! The exercise `consensus/scripts`. A script specifies which servers take part in each election
//! and which ones each command reaches. The answer lists the election results and the committed
//! commands.

use super::{
    Answer, EVENTS_MAX, JsonInput, ProtocolInput as _, ReadResult, Server, ServerNumbers,
    answer_from_json,
};
use serde_json::json;
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::multi_paxos::{self, MultiPaxos};
use switchyard_consensus::paxos::{self, Paxos};
use switchyard_consensus::quorum::majority;
use switchyard_consensus::raft::{self, Raft};
use switchyard_consensus::vr::{self, Vr};
use switchyard_consensus::zab::{self, Zab};
use switchyard_consensus::{CONTROL_NODES_MAX, Protocol, ReplicaSet, Request, Role, Stamp, Status};

/// Servers without timers, and the messages between them.
pub(super) struct Cluster<P: Protocol> {
    pub servers: Vec<Server<P>>,
    messages: VecDeque<(ReplicaId, ReplicaId, P::Message)>,
    committed: BTreeMap<u64, String>,
}

impl<P: Protocol<Command = String>> Cluster<P> {
    pub fn new(servers: &ServerNumbers, params: P::Params) -> Self {
        let servers = servers
            .all()
            .iter()
            .map(|id| Server::new(id, servers, params, P::Storage::default()))
            .collect();
        Self { servers, messages: VecDeque::new(), committed: BTreeMap::new() }
    }

    pub fn status(&self, id: ReplicaId) -> Status {
        self.servers[id.index()].replica.status()
    }

    pub fn step_server(&mut self, id: ReplicaId, step: impl FnOnce(&mut Server<P>)) {
        let server = &mut self.servers[id.index()];
        step(server);
        self.messages.extend(server.sent_messages().map(|(to, message)| (id, to, message.clone())));
        for (index, entry) in server.applied_entries() {
            if let Some(command) = entry.command() {
                self.committed.insert(index, command.clone());
            }
        }
    }

    /// Delivers messages between the servers in `among`, and drops all others, until none is left.
    pub fn deliver_among(&mut self, among: ReplicaSet) {
        while let Some((from, to, message)) = self.messages.pop_front() {
            if among.contains(from) && among.contains(to) {
                self.step_server(to, |server| server.receive(message, from));
            }
        }
    }

    /// Runs `step` on server `id`, and delivers the resulting messages within `among`.
    fn step_among(&mut self, id: ReplicaId, among: ReplicaSet, step: impl FnOnce(&mut Server<P>)) {
        self.step_server(id, step);
        self.deliver_among(among);
    }
}

pub(crate) fn solve(case: &JsonInput) -> ReadResult<Answer> {
    match case.text("protocol")? {
        "raft" => run::<Raft<_, ()>>(case, raft::Params::without_extensions()),
        "paxos" => run::<Paxos<_, ()>>(case, paxos::Params::default()),
        "multi_paxos" => run::<MultiPaxos<_, ()>>(case, multi_paxos::Params::default()),
        "zab" => run::<Zab<_, ()>>(case, zab::Params::default()),
        "vr" => run::<Vr<_, ()>>(case, vr::Params::default()),
        _ => Err(case
            .field("protocol", "a text")?
            .mismatch("one of raft, paxos, multi_paxos, zab, vr")),
    }
}

/// A protocol that can carry out the steps of a script.
trait Scripted: Protocol<Command = String> {
    /// The timers that fire on a server after it has proposed a command.
    const RETRIES: &[Self::Timer] = &[];

    /// Makes a server step down so that it can campaign again. The flag is whether a later term has
    /// begun.
    fn resign(server: &mut Server<Self>, _is_behind: bool) {
        server.restart();
    }

    /// Makes server `id` campaign, and returns whether it becomes the leader. A failed campaign is
    /// repeated if a participant had a later term and the server's own term has advanced.
    fn try_elect(cluster: &mut Cluster<Self>, id: ReplicaId, participants: ReplicaSet) -> bool {
        loop {
            let before = cluster.status(id);
            let is_behind =
                participants.iter().any(|other| cluster.status(other).term > before.term);
            if before.role == Role::Leader {
                Self::resign(&mut cluster.servers[id.index()], is_behind);
            }

            cluster.step_among(id, participants, |server| server.submit(Request::Campaign));
            let after = cluster.status(id);
            if after.role == Role::Leader || !is_behind || after.term == before.term {
                return after.role == Role::Leader;
            }
        }
    }
}

impl Scripted for Raft<String, ()> {}
impl Scripted for MultiPaxos<String, ()> {}
impl Scripted for Zab<String, ()> {}

impl Scripted for Vr<String, ()> {
    fn resign(server: &mut Server<Self>, is_behind: bool) {
        if is_behind {
            server.fire_timer(vr::Timer::Failure);
        }
    }
}

impl Scripted for Paxos<String, ()> {
    // A command waits for the decree before it, whose messages may have been lost. The first new
    // ballot for that decree may be too low.
    const RETRIES: &[paxos::Timer] = &[paxos::Timer::Retry; 2];

    fn resign(server: &mut Server<Self>, _is_behind: bool) {
        // Without a snapshot, the server could forget its lock, and regain it from a minority.
        let index = server.replica.status().commit;
        server.submit(Request::Snapshot { index, state: (), bytes: 1 });
        server.restart();
    }

    fn try_elect(cluster: &mut Cluster<Self>, id: ReplicaId, participants: ReplicaSet) -> bool {
        Self::resign(&mut cluster.servers[id.index()], false);

        // Each earlier step may have left a decree to finish, which takes up to two ballots.
        let has_majority = participants.len() >= majority(cluster.servers.len());
        let ballots_max = if has_majority { 2 * EVENTS_MAX } else { 1 };
        for _ in 0..ballots_max {
            cluster.step_among(id, participants, |server| server.submit(Request::Campaign));
            if cluster.status(id).role == Role::Leader {
                return true;
            }
        }

        // A candidate would otherwise try again during a later step.
        Self::resign(&mut cluster.servers[id.index()], false);
        false
    }
}

fn run<P: Scripted>(case: &JsonInput, params: P::Params) -> ReadResult<Answer> {
    let servers =
        ServerNumbers((1..=case.integer("servers", 1, CONTROL_NODES_MAX)? as u64).collect());
    let mut cluster = Cluster::new(&servers, params);
    let mut elected = Vec::new();
    for step in case.events("steps")? {
        if step.optional_field("lead")?.is_some() {
            let id = servers.read_id_field(&step, "lead")?;
            let participants = servers.read_replica_set(&step, "with")?.with(id);
            elected.push(P::try_elect(&mut cluster, id, participants));
        } else {
            let command = step.text("propose")?;
            let id = servers.read_id_field(&step, "by")?;
            let reached = servers.read_replica_set(&step, "reaches")?.with(id);
            // The default stamp has no client session or serial number.
            cluster.step_among(id, reached, |server| server.propose(command, Stamp::default()));
            for timer in P::RETRIES {
                cluster.step_among(id, reached, |server| server.fire_timer(*timer));
            }
        }
    }
    Ok(answer_from_json(
        &json!({"elected": elected, "committed": cluster.committed.values().collect::<Vec<_>>()}),
    ))
}
