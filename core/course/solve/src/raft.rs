//! Raft exercises: one server starts in a given state and handles some events. The answer is its
//! resulting state and the messages it sent.
//!
//! The server is the implementation that simulations use. Pre-vote and check-quorum are off unless
//! the case's `options` enable them.

mod event;
mod logs;
pub(super) mod questions;
mod render;

use super::Problem;
use super::answer::Answer;
use super::json_input::JsonInput;
use serde_json::Value;
use std::collections::BTreeSet;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::given_logs::GivenLog;
use switchyard_consensus::raft::{
    Params, PresetRole, PresetState, Raft, Snapshot, Storage, Timer, Write,
};
use switchyard_consensus::{
    Effect, Entries, Entry, Index, Membership, Outbox, Payload, Proposal, Protocol, REPLICAS_MAX,
    ReplicaSet, Request, RequestId, Response, Stamp, StartupConfig, Term,
};

/// A Raft server whose commands and snapshots carry no data.
type Server = Raft<(), ()>;
type Message = <Server as Protocol>::Message;

/// The largest term or index.
const NUMBER_MAX: i64 = 1_000_000_000_000;

/// Solves a test vector: sets a server up from `self`, `voters`, `learners`, `options` and the
/// state `given`, and applies the events in `when`. The answer has the final state, the reply and
/// other messages sent for the last event, and the answered reads.
pub(super) fn solve_vector(case: &JsonInput) -> Result<Answer, Problem> {
    let mut harness = RaftHarness::new(case)?;
    for event in case.list("when")? {
        harness.on_event(&event)?;
    }

    logs::note_if_impossible(case, &harness.given_logs, ["given", "when"]);
    Ok(render::server(&harness))
}

/// A Raft server with its timers and a record of its outputs.
struct RaftHarness {
    server: Server,
    startup_config: StartupConfig<Server>,
    out: Outbox<Server>,
    timers: BTreeSet<Timer>,
    /// The messages sent for the last event.
    sent: Vec<(ReplicaId, Message)>,
    /// The sender of the last event, if that was a message.
    last_sender: Option<ReplicaId>,
    /// The `ctx` value of each read request, indexed by request id.
    read_contexts: Vec<Value>,
    /// The answered reads, as request id and read index.
    answered_reads: Vec<(usize, Index)>,
    /// The last heartbeat round sent to each replica.
    rounds: [u64; REPLICAS_MAX],
    /// The server's initial log, followed by the parts of other logs that messages have revealed.
    given_logs: Vec<GivenLog>,
}

impl RaftHarness {
    fn new(case: &JsonInput) -> Result<Self, Problem> {
        let initial = case.field("given", "the server's state")?;
        let learners = case
            .optional_field("learners")?
            .map(|list| read_replicas(&list))
            .transpose()?
            .unwrap_or_default();
        let voters = read_replicas(&case.field("voters", "a list")?)?;
        let membership = Membership { voters, outgoing: ReplicaSet::EMPTY, learners };
        let (storage, snapshot_index) = read_storage(&initial, membership)?;
        let boot: StartupConfig<Server> = StartupConfig {
            id: read_replica(&case.field("self", "a server")?)?,
            params: read_params(case)?,
            membership,
            storage,
        };

        let last = boot.storage.log.last_index();
        let commit = initial
            .optional_field("commit")?
            .map_or(Ok(snapshot_index), |commit| read_index(&commit))?;
        if commit > last {
            return Err(initial
                .problem_at("commit", format!("the log ends at {last}: expected at most that")));
        }
        let preset = PresetState { role: read_role(&initial)?, commit_index: commit };

        // Notes explain a server's decisions in a trace, which an exercise does not have.
        let mut out = Outbox::without_notes();
        let server = Raft::from_preset(boot.clone(), preset, &mut out);
        let mut harness = Self {
            server,
            given_logs: vec![logs::from_storage(&boot.storage, snapshot_index)],
            startup_config: boot,
            out,
            timers: BTreeSet::new(),
            sent: Vec::new(),
            last_sender: None,
            read_contexts: Vec::new(),
            answered_reads: Vec::new(),
            rounds: [0; REPLICAS_MAX],
        };
        harness.apply_effects();
        Ok(harness)
    }

    /// Applies the externally visible effects of the last handler.
    fn apply_effects(&mut self) {
        for effect in self.out.drain() {
            match effect {
                Effect::Send { to, message } => {
                    if let Message::AppendEntries { round, .. } = &message {
                        self.rounds[to.index()] = *round;
                    }
                    self.sent.push((to, message));
                }
                Effect::SetTimer { timer, .. } => {
                    self.timers.insert(timer);
                }
                Effect::CancelTimer(timer) => {
                    self.timers.remove(&timer);
                }
                Effect::Respond(Response::ReadAt { id, index }) => {
                    self.answered_reads.push((id.0 as usize, index))
                }
                _ => {}
            }
        }
    }

    fn on_message(&mut self, from: ReplicaId, message: Message) {
        self.last_sender = Some(from);
        self.server.on_message(from, message, &mut self.out);
        self.apply_effects();
    }

    fn on_timer(&mut self, timer: Timer) {
        self.timers.remove(&timer);
        self.server.on_timer(timer, &mut self.out);
        self.apply_effects();
    }

    fn on_request(&mut self, request: Request<(), ()>) {
        self.server.on_request(request, &mut self.out);
        self.apply_effects();
    }

    /// Restarts the server, which keeps only its persistent state.
    fn restart(&mut self) {
        self.timers.clear();
        let boot =
            StartupConfig { storage: self.server.storage().clone(), ..self.startup_config.clone() };
        self.server = Raft::start(boot, &mut self.out);
        self.apply_effects();
    }
}

fn read_replica(input: &JsonInput) -> Result<ReplicaId, Problem> {
    Ok(ReplicaId(input.as_integer(0, REPLICAS_MAX as i64 - 1)? as u8))
}

fn read_replicas(input: &JsonInput) -> Result<ReplicaSet, Problem> {
    input.items()?.iter().map(read_replica).collect()
}

fn read_index(input: &JsonInput) -> Result<Index, Problem> {
    Ok(Index(input.as_integer(0, NUMBER_MAX)? as u64))
}

fn read_term(input: &JsonInput) -> Result<Term, Problem> {
    Ok(Term(input.as_integer(0, NUMBER_MAX)? as u64))
}

/// Reads a list of terms as log entries with empty commands.
fn read_entries(input: &JsonInput) -> Result<Entries<()>, Problem> {
    let entry = |input| {
        let no_client_session = Stamp::default();
        let payload = Payload::Command { stamp: no_client_session, command: () };
        Ok(Entry { term: read_term(&input)?, payload })
    };
    Ok(input
        .items()?
        .into_iter()
        .map(entry)
        .collect::<Result<Vec<_>, Problem>>()?
        .into_iter()
        .collect())
}

/// Returns the parameters of the Raft paper with fast backtracking, eager commit and the extensions
/// in `options`.
fn read_params(case: &JsonInput) -> Result<Params, Problem> {
    let options = case.optional_field("options")?;
    let flag = |key: &str| -> Result<bool, Problem> {
        let flag =
            options.as_ref().map(|options| options.optional_field(key)).transpose()?.flatten();
        flag.map_or(Ok(false), |flag| flag.as_flag())
    };
    let check_quorum = flag("checkQuorum")?;
    Ok(Params {
        pre_vote: flag("preVote")?,
        check_quorum,
        leader_stickiness: check_quorum,
        fast_backtracking: true,
        eager_commit: true,
        ..Params::without_extensions()
    })
}

fn read_storage(
    input: &JsonInput,
    membership: Membership,
) -> Result<(Storage<(), ()>, Index), Problem> {
    let mut storage = Storage {
        current_term: read_term(&input.field("term", "the current term")?)?,
        voted_for: input
            .optional_field("votedFor")?
            .map(|voted_for| read_replica(&voted_for))
            .transpose()?,
        ..Storage::default()
    };

    let mut base = Index::ZERO;
    if let Some(snapshot) = input.optional_field("snapshot")? {
        base = read_index(&snapshot.field("index", "the last index in it")?)?;
        if base > Index::ZERO {
            let last_included_term =
                read_term(&snapshot.field("term", "the term of its last entry")?)?;
            let membership = (Index::ZERO, membership);
            let snapshot = Snapshot {
                last_included_index: base,
                last_included_term,
                membership,
                state: (),
                bytes: 1,
            };
            storage.write(Write::Snapshot { snapshot, base });
        }
    }

    let log =
        input.optional_field("log")?.map_or(Ok(Entries::empty()), |log| read_entries(&log))?;
    storage.write(Write::Append { previous: base, entries: log });
    Ok((storage, base))
}

fn read_role(input: &JsonInput) -> Result<PresetRole, Problem> {
    let read_peer_indices = |key: &str| -> Result<Vec<(ReplicaId, Index)>, Problem> {
        let Some(indices) = input.optional_field(key)? else { return Ok(Vec::new()) };
        let read_entry = |(name, index): (String, JsonInput)| {
            let id = name.parse().ok().filter(|id| usize::from(*id) < REPLICAS_MAX);
            let id = id.ok_or_else(|| indices.problem(format!("{name:?} is not a server")))?;
            Ok((ReplicaId(id), read_index(&index)?))
        };
        indices.fields()?.into_iter().map(read_entry).collect()
    };
    let role = input.field("role", "a role")?;
    Ok(match role.as_text()? {
        "follower" => PresetRole::Follower {
            leader: input
                .optional_field("leader")?
                .map(|leader| read_replica(&leader))
                .transpose()?,
        },
        "precandidate" => PresetRole::PreCandidate,
        "candidate" => PresetRole::Candidate,
        "leader" => PresetRole::Leader {
            matched: read_peer_indices("match")?,
            next: read_peer_indices("next")?,
        },
        _ => return Err(role.mismatch(r#""follower", "precandidate", "candidate" or "leader""#)),
    })
}

/// Starts from `leaderLog` and `followerLog`, lets a third server elect the leader in `leaderTerm`,
/// and replicates one new entry. The answer has both resulting logs.
pub(super) fn solve_pair(case: &JsonInput) -> Result<Answer, Problem> {
    let leader_term = read_term(&case.field("leaderTerm", "a term")?)?;
    let leader_log = read_entries(&case.field("leaderLog", "a list")?)?;
    let follower_log = read_entries(&case.field("followerLog", "a list")?)?;
    let latest = |log: &Entries<()>| log.iter().map(|entry| entry.term).max().unwrap_or_default();
    let named_logs = [("leaderLog", &leader_log), ("followerLog", &follower_log)];
    for (key, log) in named_logs {
        if latest(log) >= leader_term {
            return Err(
                case.problem_at(key, format!("expected terms before the leader's, {leader_term}"))
            );
        }
    }

    let given_logs = named_logs.map(|(key, log)| logs::from_entries(key, log));
    logs::note_if_impossible(case, &given_logs, named_logs.map(|(key, _)| key));

    let mut servers = [
        start_server(0, Term(leader_term.0 - 1), leader_log),
        start_server(1, latest(&follower_log), follower_log),
        start_server(2, Term(0), Entries::empty()),
    ];
    let mut out = Outbox::without_notes();
    servers[0].on_request(Request::Campaign, &mut out);
    deliver_until_idle(&mut servers, &mut out, |message| {
        matches!(message, Message::RequestVote { .. } | Message::RequestVoteReply { .. })
    });
    // The new leader's first appends were dropped, so trigger a resend.
    servers[0].on_timer(Timer::Heartbeat, &mut out);
    deliver_until_idle(&mut servers[..2], &mut out, |_| true);
    let no_client_session = Stamp::default();
    let proposal = Proposal { id: RequestId(0), stamp: no_client_session, command: () };
    servers[0].on_request(Request::Propose(proposal), &mut out);
    deliver_until_idle(&mut servers[..2], &mut out, |_| true);
    Ok(Answer::Record(vec![
        ("leaderLog", render::log(&servers[0].storage().log)),
        ("followerLog", render::log(&servers[1].storage().log)),
    ]))
}

fn start_server(id: u8, current_term: Term, log: Entries<()>) -> Server {
    let mut storage = Storage { current_term, ..Storage::default() };
    storage.write(Write::Append { previous: Index::ZERO, entries: log });
    let params = Params { fast_backtracking: true, ..Params::without_extensions() };
    let boot = StartupConfig {
        id: ReplicaId(id),
        params,
        membership: Membership::from_voters(ReplicaSet::first_n(3)),
        storage,
    };
    Raft::start(boot, &mut Outbox::without_notes())
}

/// Delivers messages in send order until none is in flight, dropping those that `should_deliver`
/// rejects.
fn deliver_until_idle(
    servers: &mut [Server],
    out: &mut Outbox<Server>,
    should_deliver: fn(&Message) -> bool,
) {
    let mut in_flight = std::collections::VecDeque::new();
    let mut from = ReplicaId(0);
    loop {
        for effect in out.drain() {
            if let Effect::Send { to, message } = effect
                && to.index() < servers.len()
                && should_deliver(&message)
            {
                in_flight.push_back((from, to, message));
            }
        }
        let Some((sender, to, message)) = in_flight.pop_front() else { return };
        servers[to.index()].on_message(sender, message, out);
        from = to;
    }
}
