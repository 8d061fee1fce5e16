//! Coordination recipes: programs that clients run against the store. This module has the barrier,
//! the queue and the configuration; the lock, the election and the semaphore are in
//! [`super::wait_queue`].
//!
//! A waiting client has set a watch. A notification can be lost when a link or a leader fails, so
//! the client also polls after `ttl`, as a real one does when it reconnects. A call that times out
//! is sent again, and those that are not idempotent are wrapped in [`Command::Once`].

use super::call::Call;
use super::sim::{Event, Sim};
use super::state_machine::{Command, Item, Reply, Session, int_value};
use super::{Recipe, RecipeKind};
use crate::event_queue::DEFAULT_TIE_BREAK_RANK;
use switchyard_base::clock::Time;
use switchyard_diagram::{Severity, text};
use switchyard_history::{Action, Outcome, Value};

/// A client's timer. Timers of a session that has ended are ignored.
#[derive(Clone, Copy)]
pub(super) enum ClientTimer {
    /// The think time is over, and the next round begins.
    Begin,
    /// The timeout of the wait that began at this time.
    Poll(Time),
    /// The session's lease is due for renewal.
    Renew,
    /// The lease may be over by the client's own clock.
    LeaseExpiry,
    /// The holder has worked for `Recipe::hold`.
    WorkDone,
    /// The timeout of the resource write with this index in the history.
    WriteTimeout(usize),
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    /// Idle between rounds.
    Thinking,
    /// Waiting for the store's reply.
    Calling,
    /// Waiting for a watch to fire, since the given time.
    Waiting(Time),
    /// Holding the lock, the leadership or a permit.
    Holding,
    /// Writing to the resource that the lock protects.
    Writing,
    /// Releasing what the client held.
    Leaving,
    Done,
}

/// A client's progress through its recipe.
#[derive(Clone, Default)]
pub(super) struct RecipeClient {
    pub phase: Phase,
    /// The number of the current round, counted from 1.
    round: u32,
    /// The current session. Each attempt at a round has a new one, except at a barrier.
    pub session: Session,
    /// The index of the pending operation in the history.
    pub op: Option<usize>,
    /// The time at which the round began, or at which the client became a holder.
    pub since: Time,
    /// The earliest time at which the lease can expire: `ttl` after the last renewal was sent.
    pub lease_expiry: Time,
    /// The client's fencing token, the item that it is dequeuing, or its configuration version,
    /// depending on the recipe.
    pub value: u32,
    /// Whether a watch has fired since the last poll.
    is_notified: bool,
}

impl RecipeClient {
    pub fn new(client: usize) -> Self {
        Self { session: Session { client: client as u8, number: 0 }, ..Self::default() }
    }

    pub fn is_done(&self) -> bool {
        self.phase == Phase::Done
    }

    /// Returns the name of the item that the client creates in this session.
    pub fn item_name(&self) -> String {
        format!("{}.{}", self.session.client, self.session.number)
    }
}

impl<'a> Sim<'a> {
    pub fn recipe(&self) -> &'a Recipe {
        self.store.recipe.as_ref().expect("only a store with a recipe has recipe clients")
    }

    /// Ends a round, and schedules the next one, if any, after a think time.
    pub fn end_round_and_think(&mut self, client: usize) {
        self.calls.retain(|_, call| call.client != client);
        let recipe = self.recipe();
        let state = &self.recipe_clients[client];
        let is_watcher = recipe.kind == RecipeKind::Configuration && client > 0;
        let is_done = if is_watcher { state.value } else { state.round } >= recipe.rounds;
        let session = state.session;
        self.recipe_clients[client].phase = if is_done { Phase::Done } else { Phase::Thinking };
        if !is_done {
            self.events.push(
                self.sample_think_time_end(client),
                DEFAULT_TIE_BREAK_RANK,
                client,
                Event::ClientTimer(ClientTimer::Begin, session),
            );
        }
    }

    /// Ends an attempt that has achieved nothing, and begins the same round with a new session
    /// after a think time.
    pub fn repeat_round(&mut self, client: usize) {
        self.recipe_clients[client].round -= 1;
        self.end_round_and_think(client);
    }

    pub fn crash_recipe_client(&mut self, client: usize) {
        self.record_holding_span(client);
        self.calls.retain(|_, call| call.client != client);
        let is_at_barrier = self.recipe().kind == RecipeKind::Barrier;
        let state = &mut self.recipe_clients[client];
        // The other clients wait for this client's item, so it must repeat the same round.
        if is_at_barrier && !matches!(state.phase, Phase::Thinking | Phase::Done) {
            state.round -= 1;
            state.session.number -= 1;
        }
        state.phase = Phase::Thinking;
        state.op = None;
    }

    pub fn on_client_timer(&mut self, client: usize, timer: ClientTimer, session: Session) {
        let state = &self.recipe_clients[client];
        match (timer, state.phase) {
            _ if state.session != session => {}
            (ClientTimer::Begin, Phase::Thinking) => self.begin_recipe(client),
            (ClientTimer::Poll(since), Phase::Waiting(waiting)) if since == waiting => {
                self.poll_awaited_state(client)
            }
            (ClientTimer::Begin | ClientTimer::Poll(_), _) => {}
            _ => self.on_lock_timer(client, timer),
        }
    }

    pub fn on_notify(&mut self, client: usize) {
        self.recipe_clients[client].is_notified = true;
        if matches!(self.recipe_clients[client].phase, Phase::Waiting(_)) {
            self.poll_awaited_state(client);
        }
    }

    pub fn on_recipe_reply(&mut self, call: Call, reply: Option<Reply>) {
        let client = call.client;
        match (self.recipe().kind, call.command.inner(), reply) {
            (RecipeKind::Lock | RecipeKind::Election | RecipeKind::Semaphore, _, reply) => {
                self.on_lock_reply(call, reply)
            }
            (RecipeKind::Barrier, _, None) | (_, Command::List(_), None) => {
                self.call_leader(client, call.command)
            }
            (RecipeKind::Barrier, Command::List(_), Some(reply)) => {
                self.try_pass_barrier(client, &reply.items)
            }
            (RecipeKind::Barrier, _, Some(_))
            | (_, Command::Delete(_), Some(Reply { succeeded: false, .. })) => {
                self.poll_awaited_state(client)
            }
            (_, Command::List(_), Some(reply)) => match reply.items.first() {
                Some(head) => {
                    self.recipe_clients[client].value = head.value;
                    self.call_once(client, Command::Delete(head.path.clone()));
                }
                None => self.wait_for_watch(client),
            },
            (_, Command::FetchConfig(_), reply) => self.on_fetched(client, reply),
            (_, _, None) => {
                self.journal.has_resent_operation = true;
                self.record_timeout_mark(client);
                self.call_leader(client, call.command);
            }
            (_, command, Some(_)) => {
                let answer = if matches!(command, Command::Delete(_)) {
                    int_value(self.recipe_clients[client].value)
                } else {
                    Value::Nil
                };
                self.record_recipe_outcome(client, Outcome::Ok(answer));
                self.end_round_and_think(client);
            }
        }
    }

    /// Reads the state that the client is waiting on.
    pub fn poll_awaited_state(&mut self, client: usize) {
        let state = &mut self.recipe_clients[client];
        state.phase = Phase::Calling;
        state.is_notified = false;
        let session = state.session;
        let command = match self.recipe().kind {
            RecipeKind::Configuration => {
                self.record_recipe_call(client, "read", "config", Action::Read);
                Command::FetchConfig(session)
            }
            // These clients watch only the item before their own, so that a release wakes one
            // client.
            RecipeKind::Lock | RecipeKind::Election => Command::List(None),
            RecipeKind::Semaphore | RecipeKind::Barrier | RecipeKind::Queue => {
                Command::List(Some(session))
            }
        };
        self.call_leader(client, command);
    }

    pub fn wait_for_watch(&mut self, client: usize) {
        if self.recipe_clients[client].is_notified {
            return self.poll_awaited_state(client);
        }
        self.recipe_clients[client].phase = Phase::Waiting(self.now);
        self.schedule_after(
            self.recipe().ttl,
            client,
            Event::ClientTimer(ClientTimer::Poll(self.now), self.recipe_clients[client].session),
        );
    }

    pub fn record_recipe_call(
        &mut self,
        client: usize,
        name: &'static str,
        key: &str,
        action: Action,
    ) {
        self.recipe_clients[client].op = Some(self.record_call(client, name, key, action));
    }

    pub fn record_recipe_outcome(&mut self, client: usize, outcome: Outcome) {
        if let Some(op) = self.recipe_clients[client].op.take() {
            self.record_answer(op, outcome);
        }
    }

    /// Sends a command that must not take effect twice.
    fn call_once(&mut self, client: usize, command: Command) {
        let session = self.recipe_clients[client].session;
        self.call_leader(client, Command::Once(session, Box::new(command)));
    }

    fn begin_recipe(&mut self, client: usize) {
        let state = &mut self.recipe_clients[client];
        state.round += 1;
        state.session.number += 1;
        state.phase = Phase::Calling;
        state.since = self.now;

        let name = state.item_name();
        let round = state.round;
        match self.recipe().kind {
            RecipeKind::Lock | RecipeKind::Election | RecipeKind::Semaphore => {
                self.join_wait_queue(client)
            }
            RecipeKind::Barrier => {
                self.record_mark(client, Severity::Plain, || {
                    text!("arrives at barrier {round}", "到达第 {round} 道屏障")
                });
                self.journal.barrier_arrivals.insert((round, client));
                self.call_leader(client, Command::Create { name, value: 0, owner: None });
            }
            RecipeKind::Queue if client < self.clients.len().div_ceil(2) => {
                self.last_generated_value += 1;
                self.record_recipe_call(
                    client,
                    "enqueue",
                    "queue",
                    Action::Add(int_value(self.last_generated_value)),
                );
                self.call_once(
                    client,
                    Command::Create { name, value: self.last_generated_value, owner: None },
                );
            }
            RecipeKind::Queue => {
                self.record_recipe_call(client, "dequeue", "queue", Action::Take);
                self.poll_awaited_state(client);
            }
            RecipeKind::Configuration if client == 0 => {
                self.record_recipe_call(client, "write", "config", Action::Write(int_value(round)));
                self.call_once(client, Command::PublishConfig(round));
            }
            RecipeKind::Configuration => self.poll_awaited_state(client),
        }
    }

    /// Lets the client pass the barrier if all clients have arrived. Items are never deleted, and a
    /// client adds its next one only after passing, so the item count shows this.
    fn try_pass_barrier(&mut self, client: usize, items: &[Item]) {
        let round = self.recipe_clients[client].round;
        let since = self.recipe_clients[client].since;
        if items.len() < round as usize * self.clients.len() {
            return self.wait_for_watch(client);
        }
        self.record_span(client, since..self.now, Severity::Plain, || text!("waits", "等待"));
        self.record_mark(client, Severity::Good, || {
            text!("passes barrier {round}", "通过第 {round} 道屏障")
        });
        self.journal.acquisition_count += 1;
        if let Some(late) = (0..self.clients.len())
            .find(|other| !self.journal.barrier_arrivals.contains(&(round, *other)))
        {
            // The clients are the first participants.
            let name = &self.participant_names[client];
            let late = &self.participant_names[late];
            let message = text!(
                "{name} passes the barrier before {late} arrives.",
                "{late} 尚未到达，{name} 就通过了屏障。"
            );
            self.record_violation("barrier", message);
        }
        self.end_round_and_think(client);
    }

    fn on_fetched(&mut self, client: usize, reply: Option<Reply>) {
        let Some(reply) = reply else {
            self.record_recipe_outcome(client, Outcome::Unknown);
            return self.poll_awaited_state(client);
        };
        let value = reply.items.first().map_or(0, |item| item.value);
        self.record_recipe_outcome(client, Outcome::Ok(int_value(value)));
        if std::mem::replace(&mut self.recipe_clients[client].value, value) != value {
            self.record_mark(client, Severity::Good, || {
                text!("uses version {value}", "改用第 {value} 版配置")
            });
        }
        if value >= self.recipe().rounds {
            self.end_round_and_think(client)
        } else {
            self.wait_for_watch(client)
        }
    }
}
