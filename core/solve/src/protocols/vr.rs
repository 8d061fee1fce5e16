//! `vr/vectors`. As in a world, the client table stands in front of the replica.

use super::{Answer, JsonInput, ReadResult, Server, ServerNumbers, answer, command, commands, entry, suffix, word_of};
use serde_json::{Value, json};
use switchyard_consensus::vr::{Message, Mode, Numbers, Params, State, Storage, Timer, Vr};
use switchyard_consensus::{Admission, Entries, Index, Payload, Protocol as _, Role, SessionId, Sessions, Stamp};

const MODES: [(&str, Mode); 3] =
    [("normal", Mode::Normal), ("view-change", Mode::ViewChange), ("recovering", Mode::Recovering)];

/// The client table.
#[derive(Default)]
struct Clients {
    /// By session: the client's name, and the serial of its latest request.
    latest: Vec<(String, u32)>,
    executed: Sessions<()>,
}

impl Clients {
    /// The stamp of a request, and whether it is newer than the client's last. Requests count from 0, serials from 1.
    fn stamp(&mut self, client: &str, request: u64) -> (Stamp, bool) {
        let place = self.latest.iter().position(|(name, _)| name == client).unwrap_or(self.latest.len());
        if place == self.latest.len() {
            self.latest.push((client.to_owned(), 0));
        }
        let session = SessionId(place as u32);
        let serial = request as u32 + 1;
        let before = self.latest[place].1;
        self.executed.open(session);
        self.latest[place].1 = before.max(serial);
        (Stamp { session, serial, unanswered: serial }, serial > before)
    }

    fn reply(&self, stamp: Stamp) -> Value {
        json!({"type": "Reply", "client": self.latest[stamp.session.0 as usize].0, "request": stamp.serial - 1})
    }
}

pub(crate) fn solve_vector(case: &JsonInput) -> ReadResult<Answer> {
    let servers = ServerNumbers::from_voters(case)?;
    let given = case.field("given", "an object")?;
    let mut server =
        Server::<Vr<_, _>>::new(servers.read_id_field(case, "self")?, &servers, Params::default(), Storage::default());
    let view = given.count_or("view", 0)?;
    let commit = Index(given.count_or("commit", 0)?);
    let numbers = Numbers { starts: 1, view, last_normal_view: given.count_or("lastNormalView", view)? };
    (server.replica.numbers, server.boot.storage.0, server.replica.mode) =
        (numbers, numbers, given.choice("status", &MODES)?);
    server.replica.log.append(given.commands("log")?);
    server.step(|replica, out| _ = replica.log.execute(commit, out));
    let mut clients = Clients::default();
    for (name, last) in given.field_or("clients", Vec::new(), JsonInput::fields)? {
        let (stamp, _) = clients.stamp(&name, last.count("request")?);
        if last.field_or("done", false, JsonInput::as_flag)? {
            clients.executed.record(stamp, ());
        }
    }
    let mut responds = Vec::new();
    for event in case.events("when")? {
        responds = step(&mut server, &mut clients, &servers, &event)?;
    }
    let replica = &server.replica;
    Ok(answer(&json!({
        "status": word_of(&MODES, &replica.mode),
        "view": replica.numbers.view,
        "lastNormalView": replica.numbers.last_normal_view,
        "log": commands(&replica.log.suffix_after(Index::ZERO)),
        "commit": replica.log.commit(),
        "sends": server.sent_json(&servers, |message| vec![message_json(message)]),
        "responds": responds,
    })))
}

/// A replica's nonce counts its starts, so that of a restart is 2 at least. Those of a case are moved by so much.
const NONCE: u64 = 2;

/// Lets an event happen, and returns the answers to clients.
fn step(
    server: &mut Server<Vr<String, ()>>,
    clients: &mut Clients,
    servers: &ServerNumbers,
    event: &JsonInput,
) -> ReadResult<Vec<Value>> {
    let mut responds = Vec::new();
    server.effects.clear();
    // A backup drops a request unread, and a primary a duplicate.
    event.mark_read(&["client", "request", "op"]);
    match event.text("type")? {
        "Request" if server.replica.status().role != Role::Leader => {}
        "Request" => match clients.stamp(event.text("client")?, event.count("request")?) {
            (stamp, true) => server.propose(event.text("op")?, stamp),
            (stamp, _) if clients.executed.admit(stamp) == Admission::Duplicate(&()) => {
                responds.push(clients.reply(stamp))
            }
            _ => {}
        },
        "ViewChangeTimeout" => server.fire(Timer::Failure),
        "HeartbeatTimeout" => server.fire(Timer::Heartbeat),
        "Restart" => {
            server.boot.storage.0.starts = event.count("nonce")? + NONCE - 1;
            server.restart();
            *clients = Clients::default();
        }
        _ => server.receive(message(event)?, servers.read_id_field(event, "from")?),
    }
    for (_, entry) in server.applied_entries() {
        if let Payload::Command { stamp: stamp @ Stamp { serial: 1.., .. }, .. } = entry.payload {
            clients.executed.record(stamp, ());
            responds.extend((server.replica.status().role == Role::Leader).then(|| clients.reply(stamp)));
        }
    }
    Ok(responds)
}

fn message(event: &JsonInput) -> ReadResult<Message<String, ()>> {
    let view = event.count("view");
    let op = event.index("opNumber");
    let nonce = event.count("nonce");
    let state = |previous| Ok(State { log: suffix(previous, event.commands("log")?), commit: event.index("commit")? });
    Ok(match event.text("type")? {
        "Prepare" => {
            let entries = Entries::one(entry(event.text("op")?));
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
        "NewState" => Message::NewState { view: view?, state: state(event.index("first")?.previous())? },
        "Recovery" => Message::Recovery { view: event.count_or("view", 0)?, nonce: nonce? + NONCE },
        "RecoveryResponse" => {
            let state = event.field_or("log", None, |_| state(Index::ZERO).map(Some))?;
            Message::RecoveryResponse { view: view?, nonce: nonce? + NONCE, state }
        }
        _ => return event.unknown_event(),
    })
}

fn message_json(message: &Message<String, ()>) -> Value {
    let with = |state: Option<&State<String, ()>>, mut message: Value| {
        message["log"] = json!(state.map(|state| commands(&state.log)));
        message["commit"] = json!(state.map(|state| state.commit));
        message
    };
    match message {
        Message::Prepare { view, first, entries, commit } => {
            let op = entries.first().map(command);
            json!({"type": "Prepare", "view": view, "op": op, "opNumber": first, "commit": commit})
        }
        Message::PrepareOk { view, op } => json!({"type": "PrepareOk", "view": view, "opNumber": op}),
        Message::Commit { view, commit } => json!({"type": "Commit", "view": view, "commit": commit}),
        Message::StartViewChange { view } => json!({"type": "StartViewChange", "view": view}),
        Message::DoViewChange { view, last_normal_view, state } => {
            with(Some(state), json!({"type": "DoViewChange", "view": view, "lastNormalView": last_normal_view}))
        }
        Message::StartView { view, state } => with(Some(state), json!({"type": "StartView", "view": view})),
        Message::GetState { view, op } => json!({"type": "GetState", "view": view, "opNumber": op}),
        Message::NewState { view, state } => {
            with(Some(state), json!({"type": "NewState", "view": view, "first": state.log.previous.next()}))
        }
        Message::Recovery { view, nonce } => {
            json!({"type": "Recovery", "view": view, "nonce": nonce.saturating_sub(NONCE)})
        }
        Message::RecoveryResponse { view, nonce, state } => {
            with(state.as_ref(), json!({"type": "RecoveryResponse", "view": view, "nonce": nonce - NONCE}))
        }
    }
}
