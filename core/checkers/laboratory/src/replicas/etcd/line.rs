//! The lines of an etcd trace, and their JSON.

use serde_json::{Value, json};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::{Index, ReplicaSet, Role, Term};

/// The time of the first line. etcd's `validate.sh` sorts lines as text, so all times must have the
/// same number of digits.
const FIRST_TIME: usize = 1_000_000_000;

/// The state of a replica in etcd's TLA+ specification of Raft, which has no pre-candidates and a
/// durable commit index.
#[derive(Clone, Copy, Default)]
pub(super) struct ReplicaState {
    pub role: Role,
    pub term: Term,
    pub vote: Option<ReplicaId>,
    pub commit: Index,
    pub last_index: Index,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum MessageKind {
    Vote,
    VoteResponse,
    Append,
    AppendResponse,
}

#[derive(Clone, Copy)]
pub(super) struct Message {
    pub kind: MessageKind,
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub term: Term,
    /// A candidate's last entry, the entry before those of an append, or the last entry that is
    /// acknowledged.
    pub index: Index,
    pub log_term: Term,
    pub entry_count: usize,
    pub commit: Index,
    pub reject: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Action {
    /// An action without a message, by its event name in the trace.
    Local(&'static str),
    Send(Message),
    Receive(Message),
}

#[derive(Clone, Copy)]
pub(super) struct TraceLine {
    pub id: ReplicaId,
    pub state: ReplicaState,
    pub action: Action,
}

impl Message {
    pub fn new(kind: MessageKind, from: ReplicaId, to: ReplicaId, term: Term) -> Self {
        Self {
            kind,
            from,
            to,
            term,
            index: Index::ZERO,
            log_term: Term(0),
            entry_count: 0,
            commit: Index::ZERO,
            reject: false,
        }
    }

    /// Returns the index of the last entry of an append.
    pub fn last_entry_index(&self) -> Index {
        self.index.plus(self.entry_count)
    }

    fn to_event(self, verb: &str) -> Value {
        let (kind, call) = match self.kind {
            MessageKind::Vote => ("MsgVote", "RequestVoteRequest"),
            MessageKind::VoteResponse => ("MsgVoteResp", "RequestVoteResponse"),
            MessageKind::Append => ("MsgApp", "AppendEntriesRequest"),
            MessageKind::AppendResponse => ("MsgAppResp", "AppendEntriesResponse"),
        };
        let message = json!({
            "type": kind, "from": etcd_node_id(self.from), "to": etcd_node_id(self.to), "term": self.term, "index": self.index,
            "logTerm": self.log_term, "entries": self.entry_count, "commit": self.commit, "reject": self.reject,
        });
        json!({"name": format!("{verb}{call}"), "msg": message})
    }
}

impl TraceLine {
    pub fn to_json(self, position: usize, voters: ReplicaSet) -> String {
        let ReplicaState { role, term, vote, commit, last_index: last } = self.state;
        let mut event = match self.action {
            Action::Local(name) => json!({"name": name}),
            Action::Send(message) => message.to_event("Send"),
            Action::Receive(message) => message.to_event("Receive"),
        };
        event["nid"] = json!(etcd_node_id(self.id));
        event["state"] = json!({"term": term, "vote": vote.map_or("0".to_owned(), etcd_node_id), "commit": commit});
        event["role"] = json!(match role {
            Role::Follower | Role::PreCandidate => "StateFollower",
            Role::Candidate => "StateCandidate",
            Role::Leader => "StateLeader",
        });
        event["log"] = json!(last);
        event["conf"] = json!([voters.iter().map(etcd_node_id).collect::<Vec<_>>(), []]);
        // The sort key of `validate.sh` begins after the second colon, so the order of these keys
        // matters.
        format!("{{\"tag\":\"trace\",\"ts\":{},\"event\":{event}}}\n", FIRST_TIME + position)
    }
}

fn etcd_node_id(id: ReplicaId) -> String {
    (id.index() + 1).to_string()
}
