//! Clients that read and write: the choice of their next operation, and the session state that
//! their guarantees need.
//!
//! A recipe is a coordination pattern, such as a lock, that each client runs for several rounds.
//! The journal records the history of operations.

use super::call::ReadTarget;
use super::journal::JournalDetail;
use super::script::Op;
use super::sim::{DrawPurpose, Event, Sim, call_rank};
use super::state_machine::{Command, Reply, int_value};
use super::{Cas, ConsistencyLevel, Step, Transaction};
use std::collections::{BTreeMap, VecDeque};
use switchyard_base::clock::Time;
use switchyard_base::rng::Rng;
use switchyard_history::store::etcd::Revision;
use switchyard_history::{Access, Action, Outcome, Value};

#[derive(Clone, Default)]
pub(super) struct Client {
    /// The pending operation's index in the history, and its consistency level.
    pub open_operation: Option<(usize, ConsistencyLevel)>,
    /// Whether the next random operation is already scheduled.
    is_thinking: bool,
    /// Steps of the script that wait for the open operation.
    backlog: VecDeque<usize>,
    /// The zero-based index of the node that the client believes to be the leader.
    pub leader: usize,
    /// The highest store revision that the client has seen.
    seen_revision: Revision,
    /// The highest revision of a write that the client has read.
    read_revision: Revision,
    /// The revision of the client's last write.
    written_revision: Revision,
    /// The value and revision of the client's last write to each key.
    last_writes: BTreeMap<String, (u32, Revision)>,
    /// The value that the client last saw for each key.
    values: BTreeMap<String, u32>,
}

impl Sim<'_> {
    pub fn is_done(&self, client: usize) -> bool {
        let Client { open_operation, backlog, .. } = &self.clients[client];
        self.participants[client].down_since.is_some()
            || match self.recipe_clients.get(client) {
                Some(recipe_client) => recipe_client.is_done(),
                None => {
                    open_operation.is_none()
                        && backlog.is_empty()
                        && self.random_operations_left == 0
                }
            }
    }

    /// Returns the end of a random think time, rounded up to a whole millisecond so that a
    /// minimised counterexample has readable times.
    pub fn sample_think_time_end(&self, client: usize) -> Time {
        let end =
            self.now + self.think_sampler.sample(&mut self.rng_for(DrawPurpose::Think, client));
        Time((end.0 / 1_000 + 1) * 1_000)
    }

    pub fn schedule_random_operation(&mut self, client: usize) {
        if self.random_operations_left > 0
            && self.now.0 >= self.store.clients.start.0
            && !self.clients[client].is_thinking
        {
            self.clients[client].is_thinking = true;
            self.events.push(
                self.sample_think_time_end(client),
                call_rank(client),
                client,
                Event::DrawOperation,
            );
        }
    }

    pub fn on_draw_operation(&mut self, client: usize) {
        self.clients[client].is_thinking = false;
        if self.random_operations_left == 0 || self.clients[client].open_operation.is_some() {
            return;
        }
        self.random_operations_left -= 1;
        let op = self.random_operation(client, &mut self.rng_for(DrawPurpose::Operation, client));
        self.begin_operation(client, Step::from_op(self.now, &self.participant_names[client], op));
    }

    pub fn on_script_step(&mut self, client: usize, step: usize) {
        if self.participants[client].down_since.is_none() {
            self.clients[client].backlog.push_back(step);
            self.start_queued_script_step(client);
        }
    }

    pub fn start_queued_script_step(&mut self, client: usize) {
        let is_free = self.clients[client].open_operation.is_none()
            && self.participants[client].paused_since.is_none();
        if is_free && let Some(step) = self.clients[client].backlog.pop_front() {
            self.begin_operation(client, self.store.script[step].clone());
        }
    }

    /// Completes the client's pending operation with `outcome`, and moves on to the next.
    pub fn finish_operation(&mut self, client: usize, outcome: Outcome) {
        if let Some((op, _)) = self.clients[client].open_operation.take() {
            self.record_answer(op, outcome);
        }
        self.start_queued_script_step(client);
        self.schedule_random_operation(client);
    }

    /// Drops a crashed client's pending operations. Its session state survives, as if it were on
    /// disk.
    pub fn crash_client(&mut self, client: usize) {
        self.calls.retain(|_, call| call.client != client);
        let state = &mut self.clients[client];
        state.open_operation = None;
        state.is_thinking = false;
        state.backlog.clear();
    }

    /// Handles the store's reply to the client's pending operation.
    pub fn on_data_reply(&mut self, client: usize, op: &Op, reply: &Reply) {
        let state = &mut self.clients[client];
        let Some((index, level)) = state.open_operation else { return };

        let mut read_values = Vec::new();
        for (key, item) in op.reads().iter().zip(&reply.items) {
            let reads_own_writes =
                matches!(level, ConsistencyLevel::Causal | ConsistencyLevel::Session);
            // The `order_key` of a key that was read is the revision of its last write.
            let value = match state.last_writes.get(key) {
                Some(&(value, revision)) if reads_own_writes && revision >= item.order_key => value,
                _ => {
                    state.read_revision = state.read_revision.max(item.order_key);
                    item.value
                }
            };
            state.values.insert(key.clone(), value);
            read_values.push(value);
        }

        state.seen_revision = state.seen_revision.max(reply.revision);
        if reply.succeeded {
            for (key, value) in op.writes() {
                state.written_revision = reply.revision;
                state.last_writes.insert(key.clone(), (value, reply.revision));
                state.values.insert(key.clone(), value);
            }
        }

        let answer = match op {
            _ if matches!(self.journal.operations[index].action, Action::Transaction(_)) => {
                self.journal.operations[index].action =
                    as_transaction(op, Some((&read_values, reply.succeeded)));
                Value::Nil
            }
            Op::Read(_) => int_value(read_values.first().copied().unwrap_or(0)),
            Op::Cas(_) => Value::Flag(reply.succeeded),
            Op::Write(..) | Op::Transaction(_) => Value::Nil,
        };
        self.finish_operation(client, Outcome::Ok(answer));
    }

    fn random_operation(&mut self, client: usize, rng: &mut Rng) -> Op {
        let [read, write, cas, transaction] = self.store.clients.mix.weights();
        let kind = rng.below(read + write + cas + transaction);
        let key = key_name(self.keys.sample(rng));
        if kind < read {
            return Op::Read(key);
        }
        self.last_generated_value += 1;
        if kind < read + write {
            Op::Write(key, self.last_generated_value)
        } else if kind < read + write + cas {
            Op::Cas(Cas {
                from: self.clients[client].values.get(&key).copied().unwrap_or(0),
                key,
                to: self.last_generated_value,
            })
        } else {
            let write = [(key_name(self.keys.sample(rng)), self.last_generated_value)].into();
            Op::Transaction(Transaction { read: vec![key], write })
        }
    }

    fn begin_operation(&mut self, client: usize, mut step: Step) {
        let Some(op) = step.op() else { return };
        let (name, key, action) = match &op {
            Op::Read(key) if !self.journal.has_transactions => ("read", key.as_str(), Action::Read),
            Op::Write(key, value) if !self.journal.has_transactions => {
                ("write", key.as_str(), Action::Write(int_value(*value)))
            }
            Op::Cas(Cas { key, from, to }) if !self.journal.has_transactions => {
                ("cas", key.as_str(), Action::Cas(int_value(*from), int_value(*to)))
            }
            _ => ("txn", "", as_transaction(&op, None)),
        };
        let index = self.record_call(client, name, key, action);
        let level = if step.read.is_some() {
            step.consistency.unwrap_or(self.store.consistency)
        } else {
            ConsistencyLevel::Linearizable
        };
        self.clients[client].open_operation = Some((index, level));

        if self.store.quorum.is_some() {
            self.begin_quorum_round(client, index, op);
        } else if let Some(target) = self.read_target(client, level) {
            let via = step
                .via
                .as_ref()
                .and_then(|name| self.participant_by_name(name))
                .unwrap_or_else(|| self.random_replica(client));
            step.via = Some(self.participant_names[via].clone());
            self.call_node(client, Command::Data(op), target, via);
        } else {
            self.call_leader(client, Command::Data(op));
        }

        if self.journal.detail == JournalDetail::Diagram {
            self.journal.steps.push(Step { at: self.now, ..step });
        }
    }

    /// Returns the state that a replica must reach before it answers a read, or `None` if only the
    /// leader may answer.
    fn read_target(&self, client: usize, level: ConsistencyLevel) -> Option<ReadTarget> {
        let state = &self.clients[client];
        let (revision, min_proposal_micros) = match level {
            ConsistencyLevel::Linearizable => return None,
            ConsistencyLevel::Sequential => (state.seen_revision, 0),
            ConsistencyLevel::Causal
            | ConsistencyLevel::Session
            | ConsistencyLevel::MonotonicReads => (state.read_revision, 0),
            ConsistencyLevel::ReadYourWrites => (state.written_revision, 0),
            ConsistencyLevel::BoundedStaleness => {
                (0, self.now.0.saturating_sub(self.store.staleness.0))
            }
            ConsistencyLevel::MonotonicWrites
            | ConsistencyLevel::WritesFollowReads
            | ConsistencyLevel::Eventual => (0, 0),
        };
        Some(ReadTarget::Replica { revision, min_proposal_time: Time(min_proposal_micros) })
    }

    fn random_replica(&self, client: usize) -> usize {
        // The last node of primary-backup is the view service, which has no data.
        let replicas = (self.nodes.len() - usize::from(self.has_view_service())).max(1);
        self.first_node_index()
            + self.rng_for(DrawPurpose::Replica, client).below(replicas as u64) as usize
    }
}

/// Converts `op` to a transaction, since a history with transactions may contain nothing else.
/// `result` holds the values read and whether the writes took effect.
fn as_transaction(op: &Op, result: Option<(&[u32], bool)>) -> Action {
    let value = |index: usize| {
        result
            .and_then(|(values, _)| values.get(index))
            .map_or(Value::Nil, |value| int_value(*value))
    };
    let reads = op
        .reads()
        .iter()
        .enumerate()
        .map(|(index, key)| Access::Read(key.as_str().into(), value(index)));
    let mut accesses: Vec<_> = reads.collect();
    if result.is_none_or(|(_, succeeded)| succeeded) {
        for (key, value) in op.writes() {
            accesses.push(Access::Write(key.as_str().into(), int_value(value)));
        }
    }
    Action::Transaction(accesses)
}

fn key_name(rank: u32) -> String {
    ["x", "y", "z"]
        .get(rank as usize)
        .map_or_else(|| format!("k{}", rank + 1), |name| (*name).to_owned())
}
