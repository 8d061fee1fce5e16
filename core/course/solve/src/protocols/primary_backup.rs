//! The exercises `primary_backup/vectors` (one server handles events) and `primary_backup/lease`
//! (lease overlap under clock drift).
//!
//! Cases use clock readings, whereas a replica uses timers. `Host` therefore tracks the expiry
//! timers and fires them as `now` advances. One millisecond of a case is represented by one
//! microsecond of a [`Duration`].

use super::{
    Answer, JsonInput, NUMBER_MAX, ProtocolInput as _, ReadResult, Server, ServerNumbers,
    answer_from_json, command_entry, command_text, command_texts, journal_from_entries, log_suffix,
};
use crate::answer::number_record;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::primary_backup::{Durable, Message, Params, PrimaryBackup, Timer, View};
use switchyard_consensus::{Effect, Entries, Index, Request, RequestId, Response, Stamp, Term};

/// The maximum clock drift, in parts per million.
const DRIFT_MAX: i64 = 999_999;

pub(crate) fn lease(case: &JsonInput) -> ReadResult<Answer> {
    let lease = Duration(case.integer("leaseMs", 1, NUMBER_MAX)? as u64);
    let hold = Params {
        lease,
        drift_ppm: case.integer("driftPpm", 0, DRIFT_MAX)? as u32,
        ..Params::default()
    }
    .serving_duration();
    let real_duration = |span: Duration, clock| {
        case.integer(clock, -DRIFT_MAX, NUMBER_MAX)
            .map(|ppm| span.0 as f64 * 1e6 / (1e6 + ppm as f64))
    };
    let overlap = real_duration(hold, "holderPpm")? - real_duration(lease, "servicePpm")?;
    Ok(number_record([("holdMs", hold.0 as f64), ("overlapMs", overlap.max(0.0))]))
}

struct Host {
    servers: ServerNumbers,
    server: Server<PrimaryBackup<String, ()>>,
    now: u64,
    /// The expiry time of each timer, past or future. `Hold` ends a server's lease, `Lease` ends
    /// the last one that the view service granted, and `Silent` is the service's timeout for a
    /// server.
    timer_expiries: BTreeMap<Timer, u64>,
    /// Ping sequence numbers, keyed by send time.
    pings: BTreeMap<u64, u64>,
    /// The log indices of writes that await a response.
    pending_writes: Vec<u64>,
}

pub(crate) fn solve_vector(case: &JsonInput) -> ReadResult<Answer> {
    let mut host = Host::new(case)?;
    let mut responses = Vec::new();
    for event in case.events("when")? {
        host.step(&event)?;
        responses = host.responses();
    }

    let Host { servers, server, timer_expiries: due, .. } = &host;
    // `boot` is the server's startup configuration, with its durable storage.
    let (Durable { view, synced_view, .. }, _) = server.boot.storage;
    let id = server.boot.id;
    let sends = server.sent_json(servers, |message| host.message_json(message));
    let mut output = json!({"view": host.view_json(view), "sends": sends, "responds": responses});

    // Server 0 is the view service.
    let (role, lease) = if servers.number(id) == 0 {
        let last_ping = |id| {
            Some((
                servers.number(id).to_string(),
                due.get(&Timer::Silent(id))? - server.boot.params.lease.0,
            ))
        };
        output["acked"] = json!(view.primary.is_some() && synced_view == view.number);
        output["lastPing"] = servers.all().iter().filter_map(last_ping).collect();
        ("service", Timer::Lease)
    } else {
        output["log"] = json!(command_texts(&server.replica.log.suffix_after(Index::ZERO)));
        output["commit"] = json!(server.replica.log.commit_index());
        let non_primary_role = if view.backups.contains(id) { "backup" } else { "spare" };
        (
            if view.primary == Some(id) { "primary" } else { non_primary_role },
            Timer::Hold(server.replica.lease.granted_ping),
        )
    };
    output["role"] = json!(role);
    output["leaseUntil"] = json!(due.get(&lease).unwrap_or(&0));
    Ok(answer_from_json(&output))
}

fn read_view(servers: &ServerNumbers, input: &JsonInput) -> ReadResult<View> {
    input.field_or("view", View::default(), |view| {
        let primary = Some(servers.read_id_field(view, "primary")?);
        let backups = servers.read_replica_set(view, "backups")?;
        Ok(View { number: Term(view.count("number")?), primary, backups })
    })
}

impl Host {
    fn new(case: &JsonInput) -> ReadResult<Self> {
        let mut servers = ServerNumbers::from_voters(case)?;
        let initial = case.field("given", "an object")?;
        // Server 0 is the view service, which is the last replica.
        servers.0.retain(|number| *number != 0);
        servers.0.push(0);

        let option = |key, default, max| {
            case.field_or("options", default, |options| {
                options.field_or(key, default, |value| value.as_integer(0, max))
            })
        };
        let params = Params {
            lease: Duration(option("leaseMs", 100, NUMBER_MAX)? as u64),
            drift_ppm: option("driftPpm", 0, DRIFT_MAX)? as u32,
            backups: option("backups", 1, 15)? as u8,
            ..Params::default()
        };

        let id = servers.read_id_field(case, "self")?;
        let view = read_view(&servers, &initial)?;
        let is_service = servers.number(id) == 0;
        let is_complete = if is_service {
            initial.field_or("acked", false, JsonInput::as_flag)?
        } else {
            view.members().contains(id)
        };
        let durable = Durable {
            view,
            synced_view: if is_complete { view.number } else { Term(0) },
            start_count: 0,
        };

        let server = Server::new(
            id,
            &servers,
            params,
            (durable, journal_from_entries(initial.commands("log")?)),
        );
        let mut host = Self {
            servers,
            server,
            now: 0,
            timer_expiries: BTreeMap::new(),
            pings: BTreeMap::new(),
            pending_writes: Vec::new(),
        };

        let commit = Index(initial.count_or("commit", 0)?);
        let lease_until = initial.count_or("leaseUntil", 0)?;
        if !is_service {
            host.server.fire_timer(Timer::Ping);
            host.server.replica.assume_lease();
        }
        host.server.step(|replica, out| _ = replica.log.commit_up_to(commit, out));
        let replica = &mut host.server.replica;
        if view.primary == Some(id) {
            host.pending_writes.extend(commit.next().0..=replica.log.last_index().0);
        }

        host.timer_expiries.insert(
            if is_service { Timer::Lease } else { Timer::Hold(replica.lease.granted_ping) },
            lease_until,
        );
        for (number, ping_time) in initial.field_or("lastPing", Vec::new(), JsonInput::fields)? {
            let replica_id = number.parse().ok().and_then(|number| host.servers.find(number));
            let id = replica_id
                .ok_or_else(|| ping_time.problem("expected one of the servers as the key"))?;
            replica.service.alive = replica.service.alive.with(id);
            host.timer_expiries.insert(Timer::Silent(id), ping_time.as_count()? + params.lease.0);
        }
        Ok(host)
    }

    /// Records the timers that the last step set at time `now`.
    fn record_timers(&mut self, now: u64) {
        for effect in &self.server.effects {
            if let Effect::SetTimer {
                timer: timer @ (Timer::Hold(_) | Timer::Lease | Timer::Silent(_)),
                min,
                ..
            } = *effect
            {
                self.timer_expiries.insert(timer, now + min.0);
            }
        }
    }

    fn ping(&mut self, now: u64) {
        self.server.fire_timer(Timer::Ping);
        self.record_timers(now);
        self.pings.insert(now, self.server.replica.lease.sent_ping);
    }

    fn step(&mut self, event: &JsonInput) -> ReadResult<()> {
        let kind = event.text("type")?;
        // A case may omit the ping that a `View` reply answers. A reply older than the current
        // lease does not extend it.
        if kind == "View" {
            let sent = event.count("sent")?;
            let running =
                self.timer_expiries.get(&Timer::Hold(self.server.replica.lease.granted_ping));
            if !self.pings.contains_key(&sent)
                && running <= Some(&(sent + self.server.boot.params.serving_duration().0))
            {
                self.ping(sent);
            }
        }

        self.now = event.count_or("now", self.now)?;
        for (timer, _) in self.timer_expiries.iter().filter(|(_, due)| **due <= self.now) {
            self.server.fire_timer(*timer);
        }

        match kind {
            "Tick" => self.server.fire_timer(Timer::Tick),
            "PingTimeout" => self.ping(self.now),
            // Cases give a command no stamp (client session and serial number).
            "Request" => self.server.propose(event.text("op")?, Stamp::default()),
            "Read" => self.server.submit(Request::Read(RequestId(0))),
            "Restart" => {
                self.timer_expiries.clear();
                self.pending_writes.clear();
                self.server.restart();
            }
            _ => self
                .server
                .receive(self.read_message(event)?, self.servers.read_id_field(event, "from")?),
        }
        self.record_timers(self.now);
        Ok(())
    }

    fn responses(&mut self) -> Vec<Value> {
        let mut responses = Vec::new();
        for effect in &self.server.effects {
            match effect {
                Effect::Respond(Response::Proposed { index, .. }) => {
                    self.pending_writes.push(index.0)
                }
                Effect::Respond(Response::ReadAt { index, .. }) => {
                    responses.push(json!({"type": "Value", "commit": index}))
                }
                Effect::Respond(_) => responses.push(json!({"type": "Refused"})),
                _ => {}
            }
        }
        if self.server.boot.storage.0.view.primary != Some(self.server.boot.id) {
            self.pending_writes.clear();
        }
        let done =
            self.server.applied_entries().filter(|(index, _)| self.pending_writes.contains(index));
        responses.extend(done.map(|(index, _)| json!({"type": "Done", "index": index})));
        responses
    }

    fn read_message(&self, event: &JsonInput) -> ReadResult<Message<String, ()>> {
        let number = event.count("view").map(Term);
        Ok(match event.text("type")? {
            "Ping" => Message::Ping { view: number?, ping: event.count("sent")? },
            "View" => Message::View {
                view: read_view(&self.servers, event)?,
                lease: event.field_or("lease", false, JsonInput::as_flag)?,
                ping: self.pings.get(&event.count("sent")?).copied().unwrap_or(0),
            },
            "Sync" => {
                let log = log_suffix(Index::ZERO, event.commands("log")?);
                Message::Sync {
                    view: read_view(&self.servers, event)?,
                    log,
                    commit: event.index("commit")?,
                }
            }
            "Synced" => Message::Synced { view: number? },
            "Replicate" => {
                let entries = Entries::one(command_entry(event.text("op")?));
                Message::Replicate {
                    view: number?,
                    first: event.index("index")?,
                    entries,
                    commit: Index::ZERO,
                }
            }
            "Replicated" => Message::Replicated { view: number?, index: event.index("index")? },
            "Stale" => Message::Stale { view: number? },
            _ => return event.unknown_event(),
        })
    }

    fn view_json(&self, view: View) -> Value {
        let number = |id: ReplicaId| self.servers.number(id);
        let backups: Vec<_> = view.backups.iter().map(number).collect();
        view.primary.map_or(
            Value::Null,
            |id| json!({"number": view.number, "primary": number(id), "backups": backups}),
        )
    }

    fn message_json(&self, message: &Message<String, ()>) -> Vec<Value> {
        vec![match message {
            Message::Ping { view, .. } => json!({"type": "Ping", "view": view, "sent": self.now}),
            Message::View { view, lease, ping } => {
                json!({"type": "View", "view": self.view_json(*view), "lease": lease, "sent": ping})
            }
            Message::Sync { view, log, commit } => {
                json!({"type": "Sync", "view": self.view_json(*view), "log": command_texts(log), "commit": commit})
            }
            Message::Synced { view } => json!({"type": "Synced", "view": view}),
            Message::Replicate { view, first, entries, .. } => {
                let replicate_json = |(index, op)| json!({"type": "Replicate", "view": view, "index": index, "op": op});
                return (first.0..)
                    .zip(entries.iter().map(command_text))
                    .map(replicate_json)
                    .collect();
            }
            Message::Replicated { view, index } => {
                json!({"type": "Replicated", "view": view, "index": index})
            }
            Message::Stale { view } => json!({"type": "Stale", "view": view}),
        }]
    }
}
