//! The exercises `zab/vectors` and `zab/election`, on ZooKeeper's atomic broadcast. A transaction's
//! command is its zxid, as JSON.

use super::script::Cluster;
use super::{
    Answer, JsonInput, ProtocolInput as _, ReadResult, Server, ServerNumbers, answer_from_json,
    command_entry, command_text, journal_from_entries, log_suffix, name_of,
};
use serde_json::{Value, json};
use switchyard_consensus::zab::{History, Message, Params, Phase, Storage, Timer, Zab, Zxid};
use switchyard_consensus::{Entries, Entry, Index, Protocol as _, Role, Stamp, Term};

const PHASES: [(&str, Phase); 4] = [
    ("election", Phase::Election),
    ("discovery", Phase::Discovery),
    ("synchronization", Phase::Synchronization),
    ("broadcast", Phase::Broadcast),
];
/// Role names, each with whether the server is its own leader (`None` if it has no leader).
const ROLES: [(&str, Option<bool>); 3] =
    [("looking", None), ("following", Some(false)), ("leading", Some(true))];

/// Solves a test vector: applies a case's events to one server, and returns its final state and the
/// messages that it sent.
pub(crate) fn solve_vector(case: &JsonInput) -> ReadResult<Answer> {
    let servers = ServerNumbers::from_voters(case)?;
    let initial = case.field("given", "an object")?;
    let id = servers.read_id_field(case, "self")?;
    let History { log, last } = read_history(&initial)?;
    let disk = Storage {
        accepted_epoch: Term(initial.count_or("acceptedEpoch", 0)?),
        current_epoch: Term(initial.count_or("currentEpoch", 0)?),
        history: journal_from_entries(log.entries),
        last_zxid: last,
    };

    let mut server = Server::<Zab<_, _>>::new(id, &servers, Params::default(), disk);
    let leader = initial
        .choice("role", &ROLES)?
        .map(|leads| if leads { Ok(id) } else { servers.read_id_field(&initial, "leader") });
    let phase = initial.choice("phase", &PHASES)?;
    let commit = Index(initial.count_or("commit", 0)?);
    server.replica.assume_state(
        leader.transpose()?,
        phase,
        commit,
        servers.read_replica_set(&initial, "followers")?,
    );

    // A case's `AckNewLeader` does not identify a history, so assume the one last sent to that
    // follower.
    let mut offered = vec![Index::ZERO; servers.0.len()];
    for event in case.events("when")? {
        match event.text("type")? {
            "ClientRequest" => {
                // `boot.storage` is the server's disk, from which it would restart.
                let next = server.boot.storage.last_zxid.plus(server.boot.storage.current_epoch, 1);
                let no_client_session = Stamp::default();
                server.propose(&zxid_json(next).to_string(), no_client_session);
            }
            "LeaderTimeout" => server.fire_timer(Timer::Failure),
            // Fire twice, because the first quorum check may still count followers heard from in
            // earlier events.
            "FollowersTimeout" => server.step(|replica, out| {
                for _ in 0..2 {
                    replica.on_timer(Timer::Quorum, out);
                }
            }),
            "Restart" => server.restart(),
            _ => {
                let from = servers.read_id_field(&event, "from");
                let offered = from.as_ref().map_or(Index::ZERO, |from| offered[from.index()]);
                server.receive(read_message(&event, offered)?, from?);
            }
        }

        for (to, message) in server.sent_messages() {
            if let Message::NewLeader { history, .. } = message {
                offered[to.index()] = history.log.last_index();
            }
        }
    }

    let status = server.replica.status();
    let disk = &server.boot.storage;
    Ok(answer_from_json(&json!({
        "role": name_of(&ROLES, &status.leader.map(|leader| leader == id)),
        "phase": name_of(&PHASES, &server.replica.phase),
        "leader": status.leader.map(|leader| servers.number(leader)),
        "acceptedEpoch": disk.accepted_epoch,
        "currentEpoch": disk.current_epoch,
        "history": zxids(disk.history.log.iter()),
        "commit": status.commit,
        "sends": server.sent_json(&servers, |message| message_json(message, server.applied_entries().map(|(_, entry)| entry))),
    })))
}

pub(crate) fn election(case: &JsonInput) -> ReadResult<Answer> {
    let list = case.list("servers")?;
    let numbers =
        list.iter().map(|server| server.field("id", "a server")).collect::<ReadResult<Vec<_>>>()?;
    let servers = ServerNumbers::from_inputs(&numbers, &case.field("servers", "a list")?)?;

    let mut cluster = Cluster::<Zab<_, ()>>::new(&servers, Params::default());
    for input in &list {
        let id = servers.read_id_field(input, "id")?;
        let epoch = Term(input.count("currentEpoch")?);
        let last_zxid = input.field_or("lastZxid", Zxid::default(), zxid)?;
        let disk = Storage {
            accepted_epoch: epoch,
            current_epoch: epoch,
            last_zxid,
            ..Storage::default()
        };
        cluster.servers[id.index()] = Server::new(id, &servers, Params::default(), disk);
    }

    // `Failure` starts the election, and `Settle` makes a vote with a majority final.
    for timer in [Timer::Failure, Timer::Settle] {
        for id in servers.all().iter() {
            cluster.step_server(id, |server| server.fire_timer(timer));
        }
        cluster.deliver_among(servers.all());
    }

    let leader = servers.all().iter().find(|id| cluster.status(*id).role == Role::Leader);
    Ok(answer_from_json(&json!({"leader": leader.map(|id| servers.number(id))})))
}

fn zxid(input: &JsonInput) -> ReadResult<Zxid> {
    let [epoch, counter] = input.as_pair("an epoch and a counter")?;
    Ok(Zxid { epoch: Term(epoch.as_count()?), counter: counter.as_count()? })
}

fn zxid_json(zxid: Zxid) -> Value {
    json!([zxid.epoch.0, zxid.counter])
}

fn transaction(zxid: Zxid) -> Entry<String> {
    Entry { term: zxid.epoch, ..command_entry(&zxid_json(zxid).to_string()) }
}

fn zxids<'a>(entries: impl Iterator<Item = &'a Entry<String>>) -> Vec<Value> {
    entries.map(|entry| command_text(entry).parse().unwrap_or_default()).collect()
}

fn read_history(input: &JsonInput) -> ReadResult<History<String, ()>> {
    let ids = input
        .field_or("history", Vec::new(), JsonInput::items)?
        .iter()
        .map(zxid)
        .collect::<ReadResult<Vec<_>>>()?;
    let last = ids.last().copied().unwrap_or_default();
    Ok(History { log: log_suffix(Index::ZERO, ids.into_iter().map(transaction).collect()), last })
}

fn read_message(event: &JsonInput, offered: Index) -> ReadResult<Message<String, ()>> {
    let epoch = event.count("epoch").map(Term);
    let event_zxid = || zxid(&event.field("zxid", "an epoch and a counter")?);
    Ok(match event.text("type")? {
        "FollowerInfo" => {
            Message::FollowerInfo { accepted_epoch: Term(event.count("acceptedEpoch")?) }
        }
        "NewEpoch" => Message::NewEpoch { epoch: epoch? },
        "AckEpoch" => Message::AckEpoch {
            epoch: epoch?,
            current_epoch: Term(event.count("currentEpoch")?),
            history: read_history(event)?,
        },
        "NewLeader" => Message::NewLeader { epoch: epoch?, history: read_history(event)? },
        "AckNewLeader" => Message::AckNewLeader { epoch: epoch?, last: offered },
        "CommitLeader" => Message::CommitLeader { epoch: epoch?, commit: event.index("commit")? },
        "Propose" => Message::Propose {
            zxid: event_zxid()?,
            entries: Entries::one(transaction(event_zxid()?)),
        },
        "Ack" => Message::Ack { zxid: event_zxid()? },
        "Commit" => Message::Commit { zxid: event_zxid()? },
        _ => return event.unknown_event(),
    })
}

/// Converts `message` to the format of cases. `delivered` holds the entries that the step
/// committed.
fn message_json<'a>(
    message: &Message<String, ()>,
    delivered: impl Iterator<Item = &'a Entry<String>>,
) -> Vec<Value> {
    let history_json = |history: &History<String, ()>| zxids(history.log.entries.iter());
    vec![match message {
        Message::FollowerInfo { accepted_epoch } => {
            json!({"type": "FollowerInfo", "acceptedEpoch": accepted_epoch})
        }
        Message::NewEpoch { epoch } => json!({"type": "NewEpoch", "epoch": epoch}),
        Message::AckEpoch { epoch, current_epoch, history } => {
            json!({"type": "AckEpoch", "epoch": epoch, "currentEpoch": current_epoch, "history": history_json(history)})
        }
        Message::NewLeader { epoch, history } => {
            json!({"type": "NewLeader", "epoch": epoch, "history": history_json(history)})
        }
        Message::AckNewLeader { epoch, .. } => json!({"type": "AckNewLeader", "epoch": epoch}),
        Message::CommitLeader { epoch, commit } => {
            json!({"type": "CommitLeader", "epoch": epoch, "commit": commit})
        }
        Message::Propose { zxid, .. } => {
            json!({"type": "Propose", "epoch": zxid.epoch, "zxid": zxid_json(*zxid)})
        }
        Message::Ack { zxid } => {
            json!({"type": "Ack", "epoch": zxid.epoch, "zxid": zxid_json(*zxid)})
        }
        Message::Commit { zxid } => {
            let commit_json =
                |committed| json!({"type": "Commit", "epoch": zxid.epoch, "zxid": committed});
            return zxids(delivered).into_iter().map(commit_json).collect();
        }
        // The case format has no election or heartbeat messages.
        _ => return Vec::new(),
    }]
}
