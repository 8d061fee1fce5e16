//! The exercise `paxos/vectors`: one server of single-decree Paxos starts in the state `given` and
//! handles the events in `when`.

use super::{Answer, JsonInput, ProtocolInput as _, ReadResult, ServerNumbers, answer_from_json};
use serde_json::{Value, json};
use switchyard_consensus::Ballot;
use switchyard_consensus::group::ReplicaGroup;
use switchyard_consensus::paxos::decree::{Decree, Step};
use switchyard_consensus::paxos::{Acceptor, Synod};

/// Runs one test vector, and returns the server's final state and the messages that the last event
/// caused.
pub(crate) fn solve_vector(case: &JsonInput) -> ReadResult<Answer> {
    // The mapping between the case's server numbers and replica IDs.
    let servers = ServerNumbers::from_voters(case)?;
    let initial = case.field("given", "an object")?;
    let group = ReplicaGroup { id: servers.read_id_field(case, "self")?, all: servers.all() };
    let promised =
        initial.field_or("promised", Ballot::NONE, |ballot| servers.as_ballot(ballot))?;
    let mut disk = Acceptor { promised, accepted: read_accepted(&servers, &initial)? };
    let mut decree = Decree::new(group, None, disk.clone());
    decree.chosen = initial.field_or("chosen", None, |value| value.as_text().map(Some))?;

    let mut sends = Vec::new();
    for event in case.events("when")? {
        let mut steps = Vec::new();
        match event.text("type")? {
            "Propose" => decree.propose(event.text("value")?, &mut steps),
            "RetryTimeout" => decree.retry(&mut steps),
            "Restart" => decree = Decree::new(group, None, disk.clone()),
            _ => {
                let message = read_message(&servers, &event)?;
                decree.on_message(servers.read_id_field(&event, "from")?, message, &mut steps);
            }
        }

        sends.clear();
        for step in steps {
            match step {
                Step::Persist(acceptor) => disk = acceptor,
                Step::Send(to, message) => sends.extend(
                    to.iter().map(|to| servers.with_receiver(to, message_json(&servers, &message))),
                ),
                // A note only explains a decision, and retry timeouts come from the case's events.
                Step::Note(_) | Step::BackOff => {}
            }
        }
    }

    let promised = servers.ballot_json(disk.promised);
    let accepted = proposal_json(&servers, disk.accepted);
    Ok(answer_from_json(
        &json!({"promised": promised, "accepted": accepted, "chosen": decree.chosen, "sends": sends}),
    ))
}

fn read_accepted<'a>(
    servers: &ServerNumbers,
    input: &JsonInput<'a>,
) -> ReadResult<Option<(Ballot, &'a str)>> {
    input.field_or("accepted", None, |accepted| {
        Ok(Some((servers.ballot(accepted, "ballot")?, accepted.text("value")?)))
    })
}

/// Parses a message of single-decree Paxos, which Lamport calls the Synod protocol.
fn read_message<'a>(servers: &ServerNumbers, event: &JsonInput<'a>) -> ReadResult<Synod<&'a str>> {
    let ballot = servers.ballot(event, "ballot");
    Ok(match event.text("type")? {
        "Prepare" => Synod::Prepare { ballot: ballot? },
        "Promise" => Synod::Promise { ballot: ballot?, accepted: read_accepted(servers, event)? },
        "Accept" => Synod::Accept { ballot: ballot?, value: event.text("value")? },
        "Accepted" => Synod::Accepted { ballot: ballot? },
        "Chosen" => Synod::Chosen { value: event.text("value")? },
        "Nack" => Synod::Nack { ballot: ballot?, promised: servers.ballot(event, "promised")? },
        _ => return event.unknown_event(),
    })
}

pub(super) fn proposal_json(servers: &ServerNumbers, accepted: Option<(Ballot, &str)>) -> Value {
    accepted.map_or(
        Value::Null,
        |(ballot, value)| json!({"ballot": servers.ballot_json(ballot), "value": value}),
    )
}

fn message_json(servers: &ServerNumbers, message: &Synod<&str>) -> Value {
    let ballot_json = |ballot| servers.ballot_json(ballot);
    match *message {
        Synod::Prepare { ballot } => json!({"type": "Prepare", "ballot": ballot_json(ballot)}),
        Synod::Promise { ballot, accepted } => {
            json!({"type": "Promise", "ballot": ballot_json(ballot), "accepted": proposal_json(servers, accepted)})
        }
        Synod::Accept { ballot, value } => {
            json!({"type": "Accept", "ballot": ballot_json(ballot), "value": value})
        }
        Synod::Accepted { ballot } => json!({"type": "Accepted", "ballot": ballot_json(ballot)}),
        Synod::Chosen { value } => json!({"type": "Chosen", "value": value}),
        Synod::Nack { ballot, promised } => {
            json!({"type": "Nack", "ballot": ballot_json(ballot), "promised": ballot_json(promised)})
        }
    }
}
