//! A schedule of Raft as the lines that etcd's trace specification reads (`tla/Traceetcdraft.tla` of etcd-io/raft).
//!
//! etcd sends its own vote and its own acknowledgements to itself, and releases messages with `Ready`. Replicas here do neither,
//! so those lines are written in their places. Pre-votes, reads and snapshots have no lines.

use super::node::Register;
use super::record::Event;
use super::{Replicas, Step};
use serde::Serialize;
use serde_json::json;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::{Appended, Campaign, Message};
use switchyard_consensus::{AnyMessage, Index, ReplicaSet, Role, Status, Term};

/// A message as etcd traces it.
#[derive(Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct TraceMessage {
    r#type: &'static str,
    /// The end of the names of its lines.
    #[serde(skip)]
    call: &'static str,
    term: Term,
    from: String,
    to: String,
    entries: usize,
    log_term: Term,
    index: Index,
    commit: Index,
    reject: bool,
}

struct Tracer {
    voters: ReplicaSet,
    /// Each replica's status and vote.
    known: Vec<(Status, Option<ReplicaId>)>,
    /// By serial number.
    sent: Vec<(ReplicaId, Option<TraceMessage>)>,
    lines: Vec<String>,
}

/// One line of JSON for each event of `steps`, from a start that keeps its events.
pub(crate) fn etcd_trace(mut replicas: Replicas, steps: &[Step]) -> String {
    let known = vec![(Status::default(), None); replicas.replica_set().len()];
    let mut tracer = Tracer { voters: replicas.membership.voters, known, sent: Vec::new(), lines: Vec::new() };
    replicas.replica_set().iter().for_each(|id| tracer.emit_line("InitState", id, None));
    for step in steps {
        replicas.take_step(step);
    }
    for event in replicas.events.into_iter().flatten() {
        tracer.on_event(event);
    }
    tracer.lines.concat()
}

fn number(id: ReplicaId) -> String {
    (id.index() + 1).to_string()
}

fn trace_message(from: ReplicaId, to: ReplicaId, message: &AnyMessage<u8, Register>) -> Option<TraceMessage> {
    let AnyMessage::Raft(message) = message else { return None };
    let of = |r#type, call| TraceMessage {
        r#type,
        call,
        term: message.term(),
        from: number(from),
        to: number(to),
        ..TraceMessage::default()
    };
    Some(match *message {
        Message::RequestVote { last_log_index, last_log_term, campaign, .. } if campaign != Campaign::PreVote => {
            TraceMessage { index: last_log_index, log_term: last_log_term, ..of("MsgVote", "RequestVoteRequest") }
        }
        Message::RequestVoteReply { granted, pre_vote: false, .. } => {
            TraceMessage { reject: !granted, ..of("MsgVoteResp", "RequestVoteResponse") }
        }
        Message::AppendEntries {
            prev_log_index: index, prev_log_term: log_term, ref entries, leader_commit, ..
        } => {
            // The specification has the commit index that the receiver can take.
            let (entries, commit) = (entries.len(), leader_commit.min(index.plus(entries.len())));
            TraceMessage { index, log_term, entries, commit, ..of("MsgApp", "AppendEntriesRequest") }
        }
        Message::AppendEntriesReply { outcome: Appended::Accepted { match_index }, .. } => {
            TraceMessage { index: match_index, ..of("MsgAppResp", "AppendEntriesResponse") }
        }
        Message::AppendEntriesReply { .. } => {
            TraceMessage { reject: true, ..of("MsgAppResp", "AppendEntriesResponse") }
        }
        _ => return None,
    })
}

impl Tracer {
    fn on_event(&mut self, event: Event) {
        match event {
            Event::Sent(from, to, message) => {
                let traced = trace_message(from, to, &message);
                traced.iter().for_each(|traced| self.send(from, traced));
                self.sent.push((to, traced));
            }
            Event::Arrived(serial) => {
                if let (to, Some(traced)) = self.sent[serial].clone() {
                    self.emit_line(&format!("Receive{}", traced.call), to, Some(&traced));
                }
            }
            Event::Restarted(id) => {
                let (status, _) = &mut self.known[id.index()];
                (status.role, status.commit) = (Role::Follower, Index::ZERO);
                self.emit_line("InitState", id, None);
            }
            Event::Changed(id, before, now, vote) => self.on_status_change(id, before, now, vote),
            _ => {}
        }
    }

    /// One handler here is several actions there, and each line has the state that its action leaves.
    fn on_status_change(&mut self, id: ReplicaId, before: Status, now: Status, vote: Option<ReplicaId>) {
        let is_new = (before.role, before.term) != (now.role, now.term);
        let own = |r#type, call| TraceMessage {
            r#type,
            call,
            term: now.term,
            from: number(id),
            to: number(id),
            ..TraceMessage::default()
        };
        let (mut status, place) = (Status { role: now.role, term: now.term, ..before }, id.index());
        if now.role == Role::Follower && is_new && (before.role != Role::PreCandidate || before.term != now.term) {
            self.known[place] = (status, vote.filter(|_| before.term == now.term));
            self.emit_line("BecomeFollower", id, None);
        }
        if matches!(now.role, Role::Candidate | Role::Leader) && now.term != before.term {
            self.known[place] = (Status { role: Role::Candidate, ..status }, vote);
            self.emit_line("BecomeCandidate", id, None);
            self.send_to_itself(id, &own("MsgVoteResp", "RequestVoteResponse"));
        }
        if now.role == Role::Leader {
            self.known[place] = (status, vote);
            is_new.then(|| self.emit_line("BecomeLeader", id, None));
            while status.last < now.last {
                self.emit_line("Replicate", id, None);
                status.last = status.last.next();
                self.known[place].0 = status;
                self.send_to_itself(
                    id,
                    &TraceMessage { index: status.last, ..own("MsgAppResp", "AppendEntriesResponse") },
                );
            }
        }
        self.known[place] = (now, vote);
        if now.role == Role::Leader && now.commit > before.commit {
            self.emit_line("Commit", id, None);
        }
    }

    fn send(&mut self, id: ReplicaId, message: &TraceMessage) {
        self.emit_line(&format!("Send{}", message.call), id, Some(message));
        self.emit_line("Ready", id, None);
    }

    fn send_to_itself(&mut self, id: ReplicaId, message: &TraceMessage) {
        self.send(id, message);
        self.emit_line(&format!("Receive{}", message.call), id, Some(message));
    }

    fn emit_line(&mut self, name: &str, id: ReplicaId, message: Option<&TraceMessage>) {
        let (Status { role, term, commit, last, .. }, vote) = self.known[id.index()];
        let role = match role {
            Role::Follower | Role::PreCandidate => "StateFollower",
            Role::Candidate => "StateCandidate",
            Role::Leader => "StateLeader",
        };
        let state = json!({"term": term, "vote": vote.map_or("0".to_owned(), number), "commit": commit});
        let conf = [self.voters.iter().map(number).collect(), Vec::new()];
        let mut event =
            json!({"name": name, "nid": number(id), "state": state, "role": role, "log": last, "conf": conf});
        if let Some(message) = message {
            event["msg"] = json!(message);
        }
        self.lines.push(format!("{}\n", json!({"tag": "trace", "ts": self.lines.len(), "event": event})));
    }
}
