//! The events that a Raft exercise (a case) applies to its server.

use super::{
    Message, RaftHarness, logs, read_entries, read_index, read_replica, read_replicas, read_term,
};
use crate::Problem;
use crate::json_input::JsonInput;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::raft::{Appended, Campaign, Timer};
use switchyard_consensus::{
    Entries, Index, Membership, Proposal, Protocol, ReplicaSet, Request, RequestId, Stamp, Term,
};

const EVENTS: &str = "RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot, \
    InstallSnapshotReply, ElectionTimeout, HeartbeatTimeout, CheckQuorumTimeout, ClientRequest, Restart, \
    TransferLeader, TimeoutNow, ReadIndex or HeartbeatRoundAck";

impl RaftHarness {
    pub(super) fn on_event(&mut self, event: &JsonInput) -> Result<(), Problem> {
        self.sent.clear();
        self.last_sender = None;

        let kind = event.text("type")?;
        match kind {
            "ElectionTimeout" => {
                // The minimum election timeout has also passed, after which a follower may grant
                // votes again (leader stickiness ends) and a leader abandons a leadership transfer
                // (Ongaro's dissertation, section 3.10).
                self.fire_if_set(Timer::Stickiness);
                self.fire_if_set(Timer::Transfer);
                self.on_timer(Timer::Election);
            }
            "HeartbeatTimeout" => self.on_timer(Timer::Heartbeat),
            "CheckQuorumTimeout" => {
                self.on_timer(Timer::CheckQuorum);
                self.fire_if_set(Timer::Transfer);
            }
            "ClientRequest" => {
                // A stamp is a client session and serial number, for detecting retries. Exercises
                // need none.
                let proposal = Proposal { id: RequestId(0), stamp: Stamp::default(), command: () };
                self.on_request(Request::Propose(proposal));
            }
            "Restart" => self.restart(),
            "TransferLeader" => {
                let to = read_replica(&event.field("to", "a server")?)?;
                self.on_request(Request::Transfer { id: RequestId(0), to });
            }
            "ReadIndex" => {
                let id = RequestId(self.read_contexts.len() as u64);
                self.read_contexts.push(
                    event.optional_field("ctx")?.map(|ctx| ctx.value().clone()).unwrap_or_default(),
                );
                self.on_request(Request::Read(id));
            }
            "HeartbeatRoundAck" => {
                let from = sender(event)?;
                // The acknowledgement is for the last heartbeat round sent to this peer.
                let round = self.rounds[from.index()];
                let (_, match_index) = self.next_and_match_index(from);
                let outcome = Appended::Accepted { match_index };
                self.on_message(
                    from,
                    Message::AppendEntriesReply { term: self.current_term(), round, outcome },
                );
            }
            _ => {
                let from = sender(event)?;
                let message = self.read_message(kind, from, event)?;
                self.given_logs.extend(logs::from_message(event.path(), &message));
                self.on_message(from, message);
            }
        }
        Ok(())
    }

    fn fire_if_set(&mut self, timer: Timer) {
        if self.timers.contains(&timer) {
            self.on_timer(timer);
        }
    }

    fn current_term(&self) -> Term {
        self.server.storage().current_term
    }

    /// Returns the server's `next_index` and `match_index` for a peer.
    fn next_and_match_index(&self, id: ReplicaId) -> (Index, Index) {
        let peers = self.server.view().peers;
        let peer = peers.iter().find(|peer| peer.id == id);
        peer.map_or((Index(1), Index::ZERO), |peer| (peer.next_index, peer.match_index))
    }

    fn read_message(
        &self,
        kind: &str,
        from: ReplicaId,
        event: &JsonInput,
    ) -> Result<Message, Problem> {
        let term_of = |key: &str| event.field(key, "a term").and_then(|input| read_term(&input));
        let index_of =
            |key: &str| event.field(key, "an index").and_then(|input| read_index(&input));
        let flag = |key: &str| event.optional_field(key)?.map(|flag| flag.as_flag()).transpose();
        let term = || term_of("term");

        Ok(match kind {
            "RequestVote" => Message::RequestVote {
                term: term()?,
                last_log_index: index_of("lastLogIndex")?,
                last_log_term: term_of("lastLogTerm")?,
                campaign: match (flag("preVote")?, flag("leaderTransfer")?) {
                    (Some(true), _) => Campaign::PreVote,
                    (_, Some(true)) => Campaign::Transfer,
                    _ => Campaign::Election,
                },
            },
            "RequestVoteReply" => {
                let term = term()?;
                let granted = event.field("granted", "true or false")?.as_flag()?;
                let pre_vote = flag("preVote")?.unwrap_or(false);
                // An exercise may write a granted pre-vote with the voter's own term. The protocol
                // names the next term.
                let has_current_term =
                    granted && pre_vote && term == self.server.view().current_term;
                Message::RequestVoteReply {
                    term: if has_current_term { term.next() } else { term },
                    granted,
                    pre_vote,
                }
            }
            "AppendEntries" => Message::AppendEntries {
                term: term()?,
                prev_log_index: index_of("prevLogIndex")?,
                prev_log_term: term_of("prevLogTerm")?,
                entries: event
                    .optional_field("entries")?
                    .map_or(Ok(Entries::empty()), |input| read_entries(&input))?,
                leader_commit: event
                    .optional_field("leaderCommit")?
                    .map_or(Ok(Index::ZERO), |input| read_index(&input))?,
                round: 0,
            },
            "AppendEntriesReply" => {
                // A leader ignores rejections from rounds before its last backtrack, so use the
                // latest round.
                let outcome = self.read_append_outcome(from, event)?;
                let round = if matches!(outcome, Appended::Rejected { .. }) {
                    self.rounds[from.index()]
                } else {
                    0
                };
                Message::AppendEntriesReply { term: term()?, round, outcome }
            }
            "InstallSnapshot" => self.install_snapshot(term()?, event)?,
            "InstallSnapshotReply" => {
                let snapshot = self.server.view().snapshot.map_or(Index::ZERO, |(index, _)| index);
                let last_included_index = event
                    .optional_field("lastIncludedIndex")?
                    .map_or(Ok(snapshot), |input| read_index(&input))?;
                let installed = flag("success")?.unwrap_or(true);
                Message::InstallSnapshotReply {
                    term: term()?,
                    last_included_index,
                    received: u64::from(installed),
                    installed,
                    round: 0,
                }
            }
            "TimeoutNow" => Message::TimeoutNow { term: term()? },
            _ => {
                return Err(event
                    .problem_at("type", format!("there is no event {kind:?}: expected {EVENTS}")));
            }
        })
    }

    /// Reads the outcome of an `AppendEntriesReply`. A reply without an index refers to the last
    /// append.
    fn read_append_outcome(&self, from: ReplicaId, event: &JsonInput) -> Result<Appended, Problem> {
        let (next, _) = self.next_and_match_index(from);
        let sent = next.previous();
        if event.field("success", "true or false")?.as_flag()? {
            let match_index =
                event.optional_field("matchIndex")?.map_or(Ok(sent), |input| read_index(&input))?;
            return Ok(Appended::Accepted { match_index });
        }
        let prev_log_index =
            event.optional_field("prevLogIndex")?.map_or(Ok(sent), |input| read_index(&input))?;
        Ok(Appended::Rejected { prev_log_index, hint: self.read_rejection_hint(event)? })
    }

    /// Reads a rejection's hint about where the logs may agree. Implementations name this field in
    /// many ways. It is an index or an object with one, and the term may be in a sibling field. A
    /// hint without a term rules out no entry up to its index.
    fn read_rejection_hint(&self, event: &JsonInput) -> Result<Option<(Index, Term)>, Problem> {
        let mut fields = event.fields()?;
        fields.retain(|(_, input)| !input.value().is_null());

        let normalise = |name: &str| name.to_lowercase().replace('_', "");
        let is_term =
            |name: &str| name.ends_with("term") && !matches!(name, "term" | "prevlogterm");
        // The first index that the follower lacks is one after the last that it may share.
        let names_first_missing =
            |name: &str| ["conflict", "next", "firstindex"].iter().any(|word| name.contains(word));
        let names_last_shared = |name: &str| {
            ["hint", "match", "last", "loglength"].iter().any(|word| name.contains(word))
        };

        let find =
            |test: &dyn Fn(&str) -> bool| fields.iter().find(|(name, _)| test(&normalise(name)));
        let explicit_hint = find(&|name| name.contains("hint") && !is_term(name));
        let Some((name, hint)) = explicit_hint.or_else(|| {
            find(&|name| (names_first_missing(name) || names_last_shared(name)) && !is_term(name))
        }) else {
            return Ok(None);
        };

        let (hint_index, hint_term) = if hint.value().is_object() {
            (
                read_index(&hint.field("index", "an index")?)?,
                hint.optional_field("term")?.as_ref().map(read_term),
            )
        } else {
            (read_index(hint)?, find(&is_term).map(|(_, input)| read_term(input)))
        };
        let hint_index =
            Index(hint_index.0.saturating_sub(names_first_missing(&normalise(name)).into()));
        Ok(Some((hint_index, hint_term.transpose()?.unwrap_or(self.current_term()))))
    }

    /// Reads an `InstallSnapshot` message. The snapshot is complete unless `offset` and `done` mark
    /// it as a chunk.
    fn install_snapshot(
        &self,
        term_of_leader: Term,
        event: &JsonInput,
    ) -> Result<Message, Problem> {
        let last_included_index = read_index(&event.field("lastIncludedIndex", "an index")?)?;
        let optional =
            |key: &str| event.optional_field(key)?.map(|list| read_replicas(&list)).transpose();
        let membership = match optional("members")? {
            None => self.startup_config.membership,
            Some(voters) => {
                let learners = optional("learners")?.unwrap_or_default().difference(voters);
                Membership { voters, outgoing: ReplicaSet::EMPTY, learners }
            }
        };

        let offset = event
            .optional_field("offset")?
            .map_or(Ok(0), |offset| offset.as_integer(0, super::NUMBER_MAX))?
            as u64;
        let done = event.optional_field("done")?.map_or(Ok(true), |done| done.as_flag())?;
        Ok(Message::InstallSnapshot {
            term: term_of_leader,
            last_included_index,
            last_included_term: read_term(&event.field("lastIncludedTerm", "a term")?)?,
            membership: (last_included_index, membership),
            offset,
            length: 1,
            state: done.then_some(((), offset + 1)),
            round: 0,
        })
    }
}

fn sender(event: &JsonInput) -> Result<ReplicaId, Problem> {
    read_replica(&event.field("from", "a server")?)
}
