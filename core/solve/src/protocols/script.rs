//! The exercise `consensus/scripts`. A script specifies which servers take part in each election
//! and which ones each command reaches. The answer lists the election results and the committed
//! commands.

use super::{Answer, JsonInput, ReadResult, Server, ServerNumbers, answer_from_json};
use serde_json::json;
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::multi_paxos::{self, MultiPaxos};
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

    /// Makes server `id` campaign, and returns whether it becomes the leader. A failed campaign is
    /// repeated if a participant had a later term and the server's own term has advanced.
    fn try_elect(&mut self, id: ReplicaId, participants: ReplicaSet, resign: Resign<P>) -> bool {
        loop {
            let before = self.status(id);
            let is_behind = participants.iter().any(|other| self.status(other).term > before.term);
            if before.role == Role::Leader {
                resign(&mut self.servers[id.index()], is_behind);
            }
            self.step_server(id, |server| server.submit(Request::Campaign));
            self.deliver_among(participants);
            let after = self.status(id);
            if after.role == Role::Leader || !is_behind || after.term == before.term {
                return after.role == Role::Leader;
            }
        }
    }
}

/// A function that makes a leader step down so that it can campaign again. The flag is whether a
/// later term has begun.
type Resign<P> = fn(&mut Server<P>, bool);

pub(crate) fn solve(case: &JsonInput) -> ReadResult<Answer> {
    match case.text("protocol")? {
        "raft" => run::<Raft<_, ()>>(case, raft::Params::without_extensions(), |server, _| {
            server.restart()
        }),
        "multi_paxos" => {
            run::<MultiPaxos<_, ()>>(case, multi_paxos::Params::default(), |server, _| {
                server.restart()
            })
        }
        "zab" => run::<Zab<_, ()>>(case, zab::Params::default(), |server, _| server.restart()),
        "vr" => run::<Vr<_, ()>>(case, vr::Params::default(), |server, is_behind| {
            if is_behind {
                server.fire_timer(vr::Timer::Failure);
            }
        }),
        _ => Err(case.field("protocol", "a text")?.mismatch("one of raft, multi_paxos, zab, vr")),
    }
}

fn run<P: Protocol<Command = String>>(
    case: &JsonInput,
    params: P::Params,
    resign: Resign<P>,
) -> ReadResult<Answer> {
    let servers =
        ServerNumbers((1..=case.integer("servers", 1, CONTROL_NODES_MAX)? as u64).collect());
    let mut cluster = Cluster::new(&servers, params);
    let mut elected = Vec::new();
    for step in case.events("steps")? {
        if step.optional_field("lead")?.is_some() {
            let id = servers.read_id_field(&step, "lead")?;
            elected.push(cluster.try_elect(
                id,
                servers.read_replica_set(&step, "with")?.with(id),
                resign,
            ));
        } else {
            let command = step.text("propose")?;
            let id = servers.read_id_field(&step, "by")?;
            // The default stamp has no client session or serial number.
            cluster.step_server(id, |server| server.propose(command, Stamp::default()));
            cluster.deliver_among(servers.read_replica_set(&step, "reaches")?.with(id));
        }
    }
    Ok(answer_from_json(
        &json!({"elected": elected, "committed": cluster.committed.values().collect::<Vec<_>>()}),
    ))
}
