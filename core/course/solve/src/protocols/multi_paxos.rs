//! The exercise `multi_paxos/vectors`: one Multi-Paxos server starts in the state `given` and
//! handles the events in `when`.

use super::paxos::proposal_json;
use super::{
    Answer, JsonInput, ProtocolInput as _, ReadResult, Server, ServerNumbers, answer_from_json,
    command_entry, command_text, log_suffix, name_of,
};
use serde_json::{Value, json};
use switchyard_consensus::multi_paxos::{
    Accepted, Message, MultiPaxos, Params, Report, Storage, Timer, Write,
};
use switchyard_consensus::{
    Ballot, Checkpoint, Entries, Entry, Index, Protocol as _, Role, Stamp, Term,
};

const ROLES: [(&str, Role); 3] =
    [("follower", Role::Follower), ("candidate", Role::Candidate), ("leader", Role::Leader)];

/// The maximum number of instances after the compacted prefix. Gaps also take memory.
const INSTANCES_MAX: u64 = 10_000;

/// The context needed to parse a case, which is one test vector in JSON.
struct CaseReader {
    servers: ServerNumbers,
    /// The highest instance number that the case may use.
    max_instance: u64,
}

pub(crate) fn solve_vector(case: &JsonInput) -> ReadResult<Answer> {
    let initial = case.field("given", "an object")?;
    let compacted = Index(initial.count_or("compacted", 0)?);
    let reader = CaseReader {
        servers: ServerNumbers::from_voters(case)?,
        max_instance: compacted.0 + INSTANCES_MAX,
    };
    let servers = &reader.servers;

    let mut disk = Storage::default();
    disk.write(Write::Promise(
        initial.field_or("promised", Ballot::NONE, |ballot| servers.as_ballot(ballot))?,
    ));
    disk.write(Write::Compact(Checkpoint { index: compacted, term: Term(0), state: () }));
    for (index, ballot, entry) in reader.read_accepted(&initial)? {
        disk.write(Write::Accept(ballot, index, Entries::one(entry)));
    }

    let mut server = Server::<MultiPaxos<_, _>>::new(
        servers.read_id_field(case, "self")?,
        servers,
        Params::default(),
        disk,
    );
    for (index, value) in reader.read_instances(&initial, "chosen")? {
        server.replica.state.learn(index, command_entry(value.as_text()?));
    }
    let role = initial.choice("role", &ROLES)?;
    server.step(|replica, out| replica.assume_role(role, out));

    for event in case.events("when")? {
        match event.text("type")? {
            "ElectionTimeout" => server.fire_timer(Timer::Failure),
            "HeartbeatTimeout" => server.fire_timer(Timer::Heartbeat),
            // The default stamp gives the command no serial number, so it is not deduplicated.
            "ClientRequest" => server.propose(event.text("value")?, Stamp::default()),
            "Restart" => server.restart(),
            "Values" => {
                server.effects.clear();
                for (index, value) in reader.read_instances(&event, "values")? {
                    let values =
                        log_suffix(index.previous(), Entries::one(command_entry(value.as_text()?)));
                    server.receive(Message::Values(values), servers.read_id_field(&event, "from")?);
                }
            }
            _ => {
                server.receive(reader.read_message(&event)?, servers.read_id_field(&event, "from")?)
            }
        }
    }

    let status = server.replica.status();
    let disk = &server.boot.storage;
    let chosen =
        server.replica.state.instances_from(Index::ZERO).filter(|(_, instance)| instance.chosen);
    Ok(answer_from_json(&json!({
        "role": name_of(&ROLES, &status.role),
        "promised": servers.ballot_json(disk.promised),
        "accepted": reader.proposals_json(disk.instances_from(Index::ZERO).map(|(index, instance)| (index, instance.ballot, instance.entry))),
        "chosen": chosen.map(|(index, instance)| (index.to_string(), command_text(instance.entry))).collect::<Value>(),
        "commit": status.commit,
        "sends": server.sent_json(servers, |message| reader.message_json(message)),
    })))
}

impl CaseReader {
    fn read_instances<'a>(
        &self,
        input: &JsonInput<'a>,
        key: &str,
    ) -> ReadResult<Vec<(Index, JsonInput<'a>)>> {
        let instance = |(key, value): (String, JsonInput<'a>)| match key.parse() {
            Ok(index) if (1..=self.max_instance).contains(&index) => Ok((Index(index), value)),
            _ => Err(value.problem(format!(
                "expected an instance from 1 to {} as the key",
                self.max_instance
            ))),
        };
        input.field_or(key, Vec::new(), JsonInput::fields)?.into_iter().map(instance).collect()
    }

    fn read_accepted(&self, input: &JsonInput) -> ReadResult<Vec<Accepted<String>>> {
        let read_proposal = |(index, fields): (Index, JsonInput)| {
            Ok((
                index,
                self.servers.ballot(&fields, "ballot")?,
                command_entry(fields.text("value")?),
            ))
        };
        self.read_instances(input, "accepted")?.into_iter().map(read_proposal).collect()
    }

    fn read_message(&self, event: &JsonInput) -> ReadResult<Message<String, ()>> {
        let ballot = self.servers.ballot(event, "ballot");
        let instance = || {
            event.integer("instance", 1, self.max_instance as i64).map(|index| Index(index as u64))
        };

        Ok(match event.text("type")? {
            "Prepare" => Message::Prepare { ballot: ballot?, first: event.index("first")? },
            "Promise" => {
                let report =
                    Box::new(Report { checkpoint: None, accepted: self.read_accepted(event)? });
                Message::Promise { ballot: ballot?, report }
            }
            "Accept" => {
                let entries = Entries::one(command_entry(event.text("value")?));
                Message::Accept {
                    ballot: ballot?,
                    first: instance()?,
                    entries,
                    commit: Index::ZERO,
                }
            }
            "Accepted" => {
                Message::Accepted { ballot: ballot?, first: instance()?, last: instance()? }
            }
            "Commit" => Message::Commit { ballot: ballot?, commit: event.index("commit")? },
            "Learn" => Message::Learn { first: event.index("first")? },
            "Nack" => {
                Message::Nack { ballot: ballot?, promised: self.servers.ballot(event, "promised")? }
            }
            _ => return event.unknown_event(),
        })
    }

    fn proposals_json<'a>(
        &self,
        accepted: impl Iterator<Item = (Index, Ballot, &'a Entry<String>)>,
    ) -> Value {
        let to_json =
            |ballot, entry| proposal_json(&self.servers, Some((ballot, command_text(entry))));
        accepted.map(|(index, ballot, entry)| (index.to_string(), to_json(ballot, entry))).collect()
    }

    fn message_json(&self, message: &Message<String, ()>) -> Vec<Value> {
        let ballot_json = |ballot: &Ballot| self.servers.ballot_json(*ballot);
        vec![match message {
            Message::Prepare { ballot, first } => {
                json!({"type": "Prepare", "ballot": ballot_json(ballot), "first": first})
            }
            Message::Promise { ballot, report } => {
                let accepted = self.proposals_json(
                    report.accepted.iter().map(|(index, ballot, entry)| (*index, *ballot, entry)),
                );
                json!({"type": "Promise", "ballot": ballot_json(ballot), "accepted": accepted})
            }
            Message::Accept { ballot, first, entries, .. } => {
                let accept_json = |(instance, value)| json!({"type": "Accept", "ballot": ballot_json(ballot), "instance": instance, "value": value});
                return (first.0..)
                    .zip(entries.iter().map(command_text))
                    .map(accept_json)
                    .collect();
            }
            Message::Accepted { ballot, first, .. } => {
                json!({"type": "Accepted", "ballot": ballot_json(ballot), "instance": first})
            }
            Message::Commit { ballot, commit } => {
                json!({"type": "Commit", "ballot": ballot_json(ballot), "commit": commit})
            }
            Message::Learn { first } => json!({"type": "Learn", "first": first}),
            Message::Values(values) => {
                let instances = (values.previous.next().0..).map(|index| index.to_string());
                json!({"type": "Values", "values": instances.zip(values.entries.iter().map(command_text)).collect::<Value>()})
            }
            Message::Nack { ballot, promised } => {
                json!({"type": "Nack", "ballot": ballot_json(ballot), "promised": ballot_json(promised)})
            }
        }]
    }
}
