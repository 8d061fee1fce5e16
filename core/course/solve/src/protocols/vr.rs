//! The solver for the exercise `vr/vectors`, whose test vectors give a Viewstamped Replication
//! replica's state and the events that it handles. As in a simulation, requests pass the client
//! table before they reach the replica.

use super::{
    Answer, JsonInput, ProtocolInput as _, ReadResult, Server, ServerNumbers, answer_from_json,
    command_entry, command_text, command_texts, log_suffix, name_of,
};
use serde_json::{Value, json};
use switchyard_consensus::vr::{Message, Mode, Numbers, Params, State, Storage, Timer, Vr};
use switchyard_consensus::{
    Admission, Entries, Index, Payload, Protocol as _, Role, SessionId, Sessions, Stamp,
};

const MODES: [(&str, Mode); 3] =
    [("normal", Mode::Normal), ("view-change", Mode::ViewChange), ("recovering", Mode::Recovering)];

/// The client table.
#[derive(Default)]
struct Clients {
    /// Each client's name and latest request serial, indexed by session.
    latest: Vec<(String, u32)>,
    executed: Sessions<()>,
}

impl Clients {
    /// Returns the `Stamp` that identifies a request, and whether the request is newer than the
    /// client's last. Requests count from 0, serials from 1.
    fn stamp(&mut self, client: &str, request: u64) -> (Stamp, bool) {
        let index =
            self.latest.iter().position(|(name, _)| name == client).unwrap_or(self.latest.len());
        if index == self.latest.len() {
            self.latest.push((client.to_owned(), 0));
        }
        let session = SessionId(index as u32);
        let serial = request as u32 + 1;
        let (_, latest_serial) = &mut self.latest[index];
        let previous_serial = *latest_serial;
        self.executed.open(session);
        *latest_serial = previous_serial.max(serial);
        (Stamp { session, serial, unanswered: serial }, serial > previous_serial)
    }

    fn reply(&self, stamp: Stamp) -> Value {
        let (client, _) = &self.latest[stamp.session.0 as usize];
        json!({"type": "Reply", "client": client, "request": stamp.serial - 1})
    }
}

pub(crate) fn solve_vector(case: &JsonInput) -> ReadResult<Answer> {
    // The mapping between the exercise's server numbers and replica IDs.
    let servers = ServerNumbers::from_voters(case)?;
    let initial = case.field("given", "an object")?;
    let mut server = Server::<Vr<_, _>>::new(
        servers.read_id_field(case, "self")?,
        &servers,
        Params::default(),
        Storage::default(),
    );

    let view = initial.count_or("view", 0)?;
    let commit = Index(initial.count_or("commit", 0)?);
    // The counters that a replica keeps on disk, as the first part of its storage. `starts` counts
    // its boots.
    let numbers =
        Numbers { starts: 1, view, last_normal_view: initial.count_or("lastNormalView", view)? };
    server.replica.mode = initial.choice("status", &MODES)?;
    server.replica.numbers = numbers;
    server.boot.storage.0 = numbers;
    server.replica.log.append(initial.commands("log")?);
    server.step(|replica, out| _ = replica.log.commit_up_to(commit, out));

    let mut clients = Clients::default();
    for (name, last) in initial.field_or("clients", Vec::new(), JsonInput::fields)? {
        let (stamp, _) = clients.stamp(&name, last.count("request")?);
        if last.field_or("done", false, JsonInput::as_flag)? {
            clients.executed.record(stamp, ());
        }
    }

    let mut responses = Vec::new();
    for event in case.events("when")? {
        responses = step(&mut server, &mut clients, &servers, &event)?;
    }

    let replica = &server.replica;
    Ok(answer_from_json(&json!({
        "status": name_of(&MODES, &replica.mode),
        "view": replica.numbers.view,
        "lastNormalView": replica.numbers.last_normal_view,
        "log": command_texts(&replica.log.suffix_after(Index::ZERO)),
        "commit": replica.log.commit_index(),
        "sends": server.sent_json(&servers, |message| vec![message_json(message)]),
        "responds": responses,
    })))
}

/// The offset added to a case's nonces. A replica's nonce counts its starts, so it is at least 2
/// after a restart.
const NONCE_OFFSET: u64 = 2;

/// Applies `event` and returns the responses to clients.
fn step(
    server: &mut Server<Vr<String, ()>>,
    clients: &mut Clients,
    servers: &ServerNumbers,
    event: &JsonInput,
) -> ReadResult<Vec<Value>> {
    let mut responses = Vec::new();
    server.effects.clear();
    // A backup drops requests without reading these fields, and a primary does so for duplicates.
    event.mark_read(&["client", "request", "op"]);

    match event.text("type")? {
        "Request" if server.replica.status().role != Role::Leader => {}
        "Request" => match clients.stamp(event.text("client")?, event.count("request")?) {
            (stamp, true) => server.propose(event.text("op")?, stamp),
            (stamp, _) if clients.executed.admit(stamp) == Admission::Duplicate(&()) => {
                responses.push(clients.reply(stamp))
            }
            _ => {}
        },
        "ViewChangeTimeout" => server.fire_timer(Timer::Failure),
        "HeartbeatTimeout" => server.fire_timer(Timer::Heartbeat),
        "Restart" => {
            server.boot.storage.0.starts = event.count("nonce")? + NONCE_OFFSET - 1;
            server.restart();
            *clients = Clients::default();
        }
        _ => server.receive(read_message(event)?, servers.read_id_field(event, "from")?),
    }

    for (_, entry) in server.applied_entries() {
        if let Payload::Command { stamp: stamp @ Stamp { serial: 1.., .. }, .. } = entry.payload {
            clients.executed.record(stamp, ());
            if server.replica.status().role == Role::Leader {
                responses.push(clients.reply(stamp));
            }
        }
    }
    Ok(responses)
}

fn read_message(event: &JsonInput) -> ReadResult<Message<String, ()>> {
    let view = event.count("view");
    let op = event.index("opNumber");
    let nonce = event.count("nonce");
    let state = |previous| {
        Ok(State {
            log: log_suffix(previous, event.commands("log")?),
            commit: event.index("commit")?,
        })
    };

    Ok(match event.text("type")? {
        "Prepare" => {
            let entries = Entries::one(command_entry(event.text("op")?));
            Message::Prepare { view: view?, first: op?, entries, commit: event.index("commit")? }
        }
        "PrepareOk" => Message::PrepareOk { view: view?, op: op? },
        "Commit" => Message::Commit { view: view?, commit: event.index("commit")? },
        "StartViewChange" => Message::StartViewChange { view: view? },
        "DoViewChange" => Message::DoViewChange {
            view: view?,
            last_normal_view: event.count("lastNormalView")?,
            state: state(Index::ZERO)?,
        },
        "StartView" => Message::StartView { view: view?, state: state(Index::ZERO)? },
        "GetState" => Message::GetState { view: view?, op: op? },
        "NewState" => {
            Message::NewState { view: view?, state: state(event.index("first")?.previous())? }
        }
        "Recovery" => {
            Message::Recovery { view: event.count_or("view", 0)?, nonce: nonce? + NONCE_OFFSET }
        }
        "RecoveryResponse" => {
            let state = event.field_or("log", None, |_| state(Index::ZERO).map(Some))?;
            Message::RecoveryResponse { view: view?, nonce: nonce? + NONCE_OFFSET, state }
        }
        _ => return event.unknown_event(),
    })
}

fn message_json(message: &Message<String, ()>) -> Value {
    let with_state = |state: Option<&State<String, ()>>, mut message: Value| {
        message["log"] = json!(state.map(|state| command_texts(&state.log)));
        message["commit"] = json!(state.map(|state| state.commit));
        message
    };

    match message {
        Message::Prepare { view, first, entries, commit } => {
            let op = entries.first().map(command_text);
            json!({"type": "Prepare", "view": view, "op": op, "opNumber": first, "commit": commit})
        }
        Message::PrepareOk { view, op } => {
            json!({"type": "PrepareOk", "view": view, "opNumber": op})
        }
        Message::Commit { view, commit } => {
            json!({"type": "Commit", "view": view, "commit": commit})
        }
        Message::StartViewChange { view } => json!({"type": "StartViewChange", "view": view}),
        Message::DoViewChange { view, last_normal_view, state } => with_state(
            Some(state),
            json!({"type": "DoViewChange", "view": view, "lastNormalView": last_normal_view}),
        ),
        Message::StartView { view, state } => {
            with_state(Some(state), json!({"type": "StartView", "view": view}))
        }
        Message::GetState { view, op } => json!({"type": "GetState", "view": view, "opNumber": op}),
        Message::NewState { view, state } => with_state(
            Some(state),
            json!({"type": "NewState", "view": view, "first": state.log.previous.next()}),
        ),
        Message::Recovery { view, nonce } => {
            json!({"type": "Recovery", "view": view, "nonce": nonce.saturating_sub(NONCE_OFFSET)})
        }
        Message::RecoveryResponse { view, nonce, state } => with_state(
            state.as_ref(),
            json!({"type": "RecoveryResponse", "view": view, "nonce": nonce - NONCE_OFFSET}),
        ),
    }
}
