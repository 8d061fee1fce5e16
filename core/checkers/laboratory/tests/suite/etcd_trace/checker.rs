//! Replays a trace under the rules of etcd's Raft. This substitutes for the TLC model checker, and
//! shares no code with the exporter that writes the trace.

use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Returns the first event that the rules do not allow.
pub fn first_invalid_event(events: &[Value]) -> Option<&Value> {
    let voters = events[0]["conf"][0].as_array().unwrap().len();
    let mut servers = BTreeMap::<String, Server>::new();
    let mut network = Vec::new();
    events.iter().find(|event| {
        let server = servers.entry(event["nid"].to_string()).or_default();
        server.apply(event, &mut network, voters / 2 + 1).is_none()
    })
}

#[derive(Clone, Default, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Message {
    r#type: String,
    from: String,
    to: String,
    term: usize,
    index: usize,
    log_term: usize,
    /// The number of log entries that the message carries.
    entries: usize,
    commit: usize,
    reject: bool,
}

/// Messages with the terms of their entries.
type Network = Vec<(Message, Vec<usize>)>;

#[derive(Clone, Default)]
struct State {
    term: usize,
    vote: Option<String>,
    /// The term of each entry.
    log: Vec<usize>,
    commit: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Default)]
struct Server {
    state: State,
    durable: State,
    role: Role,
    votes: BTreeSet<String>,
    /// The highest log index that each server has acknowledged to this leader.
    matched: BTreeMap<String, usize>,
    /// Outgoing messages that wait for the next `Ready` event, which makes the state durable.
    pending: Network,
}

fn require(condition: bool) -> Option<()> {
    condition.then_some(())
}

impl Server {
    fn apply(&mut self, event: &Value, network: &mut Network, quorum: usize) -> Option<()> {
        let message = Message::deserialize(&event["msg"]).ok();
        match event["name"].as_str()? {
            "InitState" => {
                *self = Self {
                    state: self.durable.clone(),
                    durable: self.durable.clone(),
                    ..Self::default()
                }
            }
            "Ready" => {
                self.durable = self.state.clone();
                network.append(&mut self.pending);
            }
            // The preceding `Receive` event has already changed the role.
            "BecomeFollower" if self.role == Role::Follower => {
                return require(event["state"]["term"] == self.state.term);
            }
            "BecomeFollower" => self.role = Role::Follower,
            "BecomeCandidate" if self.role != Role::Leader => {
                self.role = Role::Candidate;
                self.state.term += 1;
                self.state.vote = event["nid"].as_str().map(str::to_owned);
                self.votes.clear();
            }
            "BecomeLeader" if self.role == Role::Candidate && self.votes.len() >= quorum => {
                self.role = Role::Leader;
                self.matched.clear();
            }
            "Replicate" => {
                self.state.log.push(self.state.term);
                return require(self.role == Role::Leader);
            }
            "Commit" if self.role == Role::Leader => {
                let has_quorum = |index: &usize| {
                    self.matched.values().filter(|matched| *matched >= index).count() >= quorum
                };
                self.state.commit = (1..=self.state.log.len()).rfind(has_quorum)?;
                require(self.term_at(self.state.commit)? == self.state.term)?;
            }
            name if name.starts_with("Send") => self.send(message?)?,
            name if name.starts_with("Receive") => {
                self.check_state(event)?;
                let index = network.iter().position(|(sent, _)| Some(sent) == message.as_ref())?;
                self.receive(message?, &network.remove(index).1);
                return Some(());
            }
            _ => return None,
        }

        self.check_state(event)
    }

    fn check_state(&self, event: &Value) -> Option<()> {
        let State { term, vote, log, commit } = &self.state;
        require(
            event["state"]
                == json!({"term": term, "vote": vote.as_deref().unwrap_or("0"), "commit": commit}),
        )?;
        require(event["log"] == log.len())?;
        require(event["role"] == format!("State{:?}", self.role))
    }

    fn term_at(&self, index: usize) -> Option<usize> {
        if index == 0 { Some(0) } else { self.state.log.get(index - 1).copied() }
    }

    fn last_entry(&self) -> (usize, usize) {
        (self.state.log.last().copied().unwrap_or(0), self.state.log.len())
    }

    fn send(&mut self, message: Message) -> Option<()> {
        let end = message.index + message.entries;
        require(message.term == self.state.term)?;
        match message.r#type.as_str() {
            "MsgVote" => require(
                self.role == Role::Candidate
                    && (message.log_term, message.index) == self.last_entry(),
            )?,
            "MsgApp" => {
                require(self.role == Role::Leader)?;
                require(Some(&message.index) >= self.matched.get(&message.to))?;
                require(message.log_term == self.term_at(message.index)?)?;
                require(message.commit == self.state.commit.min(end))?;
            }
            _ if message.from != message.to => return require(self.pending.last()?.0 == message),
            _ => {}
        }
        let entries = self.state.log.get(message.index..end)?.to_vec();
        self.pending.push((message, entries));
        Some(())
    }

    fn receive(&mut self, message: Message, entries: &[usize]) {
        if message.term > self.state.term {
            self.state.term = message.term;
            self.state.vote = None;
            self.role = Role::Follower;
        }
        let accepted = if message.term < self.state.term || message.reject {
            None
        } else {
            self.accept(&message, entries)
        };
        if !message.r#type.ends_with("Resp") {
            let response = Message {
                r#type: message.r#type + "Resp",
                from: message.to,
                to: message.from,
                term: self.state.term,
                index: accepted.unwrap_or(0),
                reject: accepted.is_none(),
                ..Message::default()
            };
            self.pending.push((response, Vec::new()));
        }
    }

    /// Handles a message of the current term. Returns the index for the response, or `None` for a
    /// refusal.
    fn accept(&mut self, message: &Message, entries: &[usize]) -> Option<usize> {
        let from = message.from.clone();
        match message.r#type.as_str() {
            "MsgVote" => {
                require((message.log_term, message.index) >= self.last_entry())?;
                require(*self.state.vote.get_or_insert(from) == message.from)?;
            }
            "MsgVoteResp" => _ = self.votes.insert(from),
            "MsgAppResp" => {
                let matched = self.matched.entry(from).or_default();
                *matched = message.index.max(*matched);
            }
            _ => {
                self.role = Role::Follower;
                require(self.term_at(message.index)? == message.log_term)?;
                if message.index < self.state.commit {
                    return Some(self.state.commit);
                }
                if !self.state.log[message.index..].starts_with(entries) {
                    self.state.log.truncate(message.index);
                    self.state.log.extend(entries);
                }
                self.state.commit = self.state.commit.max(message.commit);
                return Some(message.index + entries.len());
            }
        }
        Some(0)
    }
}
