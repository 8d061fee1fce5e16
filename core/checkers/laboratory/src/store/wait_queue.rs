//! The lock, election and semaphore recipes (coordination patterns on a store like ZooKeeper or
//! etcd). Clients wait in a queue of items, each of which is deleted when its lease ends. In each
//! round a client takes these steps, and then pauses for a think time:
//!
//! 1. Open a session, and renew it three times in each `ttl`.
//! 2. Create an item that the session owns. Its create revision, or its sequence number, is the
//!    fencing token.
//! 3. List the items. The first holds the lock or leads; the first `permits` hold a semaphore.
//! 4. Otherwise watch the item before, or for a semaphore all of them, and go back to 3.
//! 5. Work for `hold`; under a lock, write to the resource; close the session.
//!
//! A client that cannot open its session, or loses it before step 5, begins again with a new one.
//!
//! The holder of a lock does not check its lease before it writes: a pause between the check and
//! the write would defeat that anyway (Kleppmann, *How to do distributed locking*, 2016). With the
//! injected bug `release_any`, step 5 deletes the first item, like a `DEL` of a Redis lock that
//! does not compare the owner.

use super::RecipeKind;
use super::call::Call;
use super::network::Packet;
use super::recipe::{ClientTimer, Phase};
use super::sim::{Event, Sim};
use super::state_machine::{Command, Item, Reply, int_value};
use crate::event_queue::DEFAULT_TIE_BREAK_RANK;
use switchyard_base::clock::Duration;
use switchyard_diagram::{Severity, text};
use switchyard_history::{Action, Outcome, Value};

/// The key of the property that the resource accepts no write with an outdated fencing token.
pub(super) const FENCING_PROPERTY: &str = "fencing";
pub(super) const MUTUAL_EXCLUSION_PROPERTY: &str = "mutual_exclusion";
pub(super) const ONE_LEADER_PROPERTY: &str = "one_leader";
pub(super) const PERMIT_LIMIT_PROPERTY: &str = "permits";

const RENEWALS_PER_TTL: u64 = 3;

impl Sim<'_> {
    pub fn join_wait_queue(&mut self, client: usize) {
        self.record_recipe_call(client, "acquire", self.lock_key(), Action::Acquire);
        self.call_leader(client, Command::OpenSession(self.recipe_clients[client].session));
    }

    pub fn on_lock_reply(&mut self, call: Call, reply: Option<Reply>) {
        let client = call.client;
        let ttl = self.recipe().ttl;
        let state = &mut self.recipe_clients[client];
        let session = state.session;
        let phase = state.phase;

        match (&call.command, reply) {
            (Command::CloseSession(_) | Command::Unlock(_), reply) => {
                let answer =
                    |reply: Reply| if reply.succeeded { Value::Nil } else { Value::Flag(false) };
                self.record_recipe_outcome(
                    client,
                    reply.map(answer).map_or(Outcome::Unknown, Outcome::Ok),
                );
                self.end_round_and_think(client);
            }
            (Command::RenewSession(_), None) => {}
            (Command::RenewSession(_), Some(_))
                if matches!(phase, Phase::Writing | Phase::Leaving) => {}
            // Opening the same session twice could revive it after its end, without its item.
            (Command::OpenSession(_), None) => {
                self.record_recipe_outcome(client, Outcome::Failed);
                self.repeat_round(client);
            }
            (_, None) => self.call_leader(client, call.command),
            (Command::Exists(..), Some(reply)) if reply.succeeded => self.wait_for_watch(client),
            (Command::Exists(..), Some(_)) => self.poll_awaited_state(client),
            (_, Some(Reply { succeeded: false, .. })) => self.lose_lease(client),
            (Command::RenewSession(_), Some(_)) => {
                state.lease_expiry = state.lease_expiry.max(call.started_at + ttl)
            }
            (Command::OpenSession(_), Some(_)) => {
                state.lease_expiry = call.started_at + ttl;
                let name = state.item_name();
                self.schedule_after(
                    Duration(ttl.0 / RENEWALS_PER_TTL),
                    client,
                    Event::ClientTimer(ClientTimer::Renew, session),
                );
                self.call_leader(
                    client,
                    Command::Create { name, value: session.client.into(), owner: Some(session) },
                );
            }
            (Command::List(_), Some(reply)) => self.on_wait_queue(client, &reply.items),
            (_, Some(_)) => self.poll_awaited_state(client),
        }
    }

    pub fn on_lock_timer(&mut self, client: usize, timer: ClientTimer) {
        let state = &self.recipe_clients[client];
        let session = state.session;
        let lease_expiry = state.lease_expiry;
        let token = state.value;

        match (timer, state.phase) {
            (
                ClientTimer::Renew,
                Phase::Calling | Phase::Waiting(_) | Phase::Holding | Phase::Writing,
            ) => {
                self.schedule_after(
                    Duration(self.recipe().ttl.0 / RENEWALS_PER_TTL),
                    client,
                    Event::ClientTimer(ClientTimer::Renew, session),
                );
                self.call_leader(client, Command::RenewSession(session));
            }
            (ClientTimer::LeaseExpiry, Phase::Holding) if self.now < lease_expiry => {
                self.events.push(
                    lease_expiry,
                    DEFAULT_TIE_BREAK_RANK,
                    client,
                    Event::ClientTimer(timer, session),
                );
            }
            (ClientTimer::LeaseExpiry, Phase::Holding) => self.lose_lease(client),
            (ClientTimer::WorkDone, Phase::Holding) if self.recipe().kind == RecipeKind::Lock => {
                self.last_generated_value += 1;
                self.record_recipe_call(
                    client,
                    "write",
                    "file",
                    Action::Write(int_value(self.last_generated_value)),
                );
                self.recipe_clients[client].phase = Phase::Writing;

                let op = self.journal.operations.len() - 1;
                self.schedule_after(
                    self.store.clients.timeout,
                    client,
                    Event::ClientTimer(ClientTimer::WriteTimeout(op), session),
                );
                // The resource is the last participant.
                self.send(
                    client,
                    self.participant_names.len() - 1,
                    Packet::ResourceWrite { op, token: token.into() },
                );
            }
            (ClientTimer::WorkDone, Phase::Holding) => self.release(client),
            (ClientTimer::WriteTimeout(op), _) => self.on_resource_reply(client, op, None),
            _ => {}
        }
    }

    /// Handles a write that reaches the resource which the lock protects. The result goes into the
    /// journal (the run's record), and into the diagram as a mark (a labelled event).
    pub fn on_resource_write(
        &mut self,
        (client, participant): (usize, usize),
        op: usize,
        token: u64,
    ) {
        let is_accepted = self.resource.write(token);
        let name = self.participant_names[client].clone();
        let newer = self.journal.newest_writer.filter(|(highest, _)| *highest > token);
        if !is_accepted {
            self.journal.refused_writes += 1;
            self.record_mark(participant, Severity::Good, || {
                text!("refuses token {token} of {name}", "拒绝 {name} 的令牌 {token}")
            });
        } else if let Some((highest, other)) = newer {
            self.record_mark(participant, Severity::Bad, || {
                text!("takes the old token {token} of {name}", "接受了 {name} 的旧令牌 {token}")
            });
            let other = &self.participant_names[other];
            let message = text!(
                "The resource takes a write of {name} with token {token} after one of {other} with token {highest}.",
                "资源在接受 {other} 持令牌 {highest} 的写入之后，又接受了 {name} 持令牌 {token} 的写入。",
            );
            self.record_violation(FENCING_PROPERTY, message);
        } else {
            self.journal.newest_writer = Some((token, client));
            self.record_mark(participant, Severity::Plain, || {
                text!("takes token {token} of {name}", "接受 {name} 的令牌 {token}")
            });
        }
        self.send(participant, client, Packet::ResourceReply { op, is_accepted });
    }

    /// Handles the resource's reply to a write. `is_accepted` is `None` if the write timed out.
    pub fn on_resource_reply(&mut self, client: usize, op: usize, is_accepted: Option<bool>) {
        if self.recipe_clients[client].op == Some(op) {
            let outcome =
                |is_accepted| if is_accepted { Outcome::Ok(Value::Nil) } else { Outcome::Failed };
            self.record_recipe_outcome(client, is_accepted.map_or(Outcome::Unknown, outcome));
            self.release(client);
        }
    }

    /// Records the time span during which the client believed that it was a holder.
    pub fn record_holding_span(&mut self, client: usize) {
        let kind = self.recipe().kind;
        let state = &self.recipe_clients[client];
        if matches!(state.phase, Phase::Holding | Phase::Writing) {
            let token = state.value;
            let end = if self.steps_down() { state.lease_expiry.min(self.now) } else { self.now };
            self.record_span(client, state.since..end, Severity::Good, || match kind {
                RecipeKind::Election => text!("leader", "领导者"),
                RecipeKind::Semaphore => text!("has a permit", "持有许可"),
                _ => text!("has token {token}", "持有令牌 {token}"),
            });
        }
    }

    fn lock_key(&self) -> &'static str {
        if self.recipe().kind == RecipeKind::Election { "leader" } else { "lock" }
    }

    /// Returns whether a holder stops once its lease may have expired by its own clock.
    fn steps_down(&self) -> bool {
        self.recipe().step_down && self.recipe().kind != RecipeKind::Lock
    }

    fn permits(&self) -> usize {
        if self.recipe().kind == RecipeKind::Semaphore { self.recipe().permits as usize } else { 1 }
    }

    fn on_wait_queue(&mut self, client: usize, items: &[Item]) {
        let state = &self.recipe_clients[client];
        let item_prefix = format!("/{}-", state.item_name());
        match items.iter().position(|item| item.path.contains(&item_prefix)) {
            None => self.lose_lease(client),
            Some(position)
                if position >= self.permits() && self.recipe().kind == RecipeKind::Semaphore =>
            {
                self.wait_for_watch(client)
            }
            Some(position) if position >= self.permits() => {
                self.call_leader(
                    client,
                    Command::Exists(state.session, items[position - 1].path.clone()),
                );
            }
            Some(_) if self.steps_down() && self.now >= state.lease_expiry => {
                self.lose_lease(client)
            }
            Some(position) => self.become_holder(client, items[position].order_key as u32),
        }
    }

    fn become_holder(&mut self, client: usize, token: u32) {
        let kind = self.recipe().kind;
        let state = &mut self.recipe_clients[client];
        state.phase = Phase::Holding;
        state.since = self.now;
        state.value = token;
        let session = state.session;
        let lease_expiry = state.lease_expiry;
        self.record_recipe_outcome(client, Outcome::Ok(int_value(token)));
        self.journal.acquisition_count += 1;

        self.schedule_after(
            self.recipe().hold,
            client,
            Event::ClientTimer(ClientTimer::WorkDone, session),
        );
        if self.steps_down() {
            self.events.push(
                lease_expiry,
                DEFAULT_TIE_BREAK_RANK,
                client,
                Event::ClientTimer(ClientTimer::LeaseExpiry, session),
            );
        }

        // A lock's holder does not step down, so it is expected to overlap with the next once its
        // lease is over.
        let ends_with_lease = self.steps_down() || kind == RecipeKind::Lock;
        let holders =
            self.recipe_clients.iter().zip(self.participant_names.iter()).filter(|(state, _)| {
                matches!(state.phase, Phase::Holding | Phase::Writing)
                    && (!ends_with_lease || self.now < state.lease_expiry)
            });
        let names: Vec<_> = holders.map(|(_, name)| name.as_str()).collect();
        let count = names.len();
        let en = names.join(" and ");
        let zh = names.join("、");
        self.journal.holders_max = self.journal.holders_max.max(count);

        let severity = if count > self.permits() { Severity::Bad } else { Severity::Good };
        self.record_mark(client, severity, || match kind {
            RecipeKind::Election => text!("is elected", "当选"),
            RecipeKind::Semaphore => text!("gets a permit", "获得许可"),
            _ => text!("gets the lock with token {token}", "获得锁，令牌为 {token}"),
        });
        match kind {
            _ if severity == Severity::Good => {}
            RecipeKind::Election => self.record_violation(
                ONE_LEADER_PROPERTY,
                text!("{en} lead at the same time.", "{zh} 同时自认为是领导者。"),
            ),
            RecipeKind::Lock => self.record_violation(
                MUTUAL_EXCLUSION_PROPERTY,
                text!(
                    "{en} hold the lock at the same time, with valid leases.",
                    "{zh} 同时持有锁，且租约均有效。"
                ),
            ),
            _ => self.record_violation(
                PERMIT_LIMIT_PROPERTY,
                text!("{en} hold permits at the same time.", "{zh} 同时持有许可，超出了上限。"),
            ),
        }
    }

    fn release(&mut self, client: usize) {
        self.record_holding_span(client);
        self.recipe_clients[client].phase = Phase::Leaving;
        self.record_recipe_call(client, "release", self.lock_key(), Action::Release);
        let session = self.recipe_clients[client].session;
        if self.recipe().releases_without_owner_check() {
            self.record_mark(client, Severity::Plain, || {
                text!("releases the lock, without checking its owner", "不核对持有者就释放锁")
            });
            return self.call_leader(client, Command::Unlock(session));
        }
        self.call_leader(client, Command::CloseSession(session));
    }

    fn lose_lease(&mut self, client: usize) {
        self.record_holding_span(client);
        self.record_mark(client, Severity::Fault, || {
            text!("considers its lease lost", "认定租约已失效")
        });
        self.record_recipe_outcome(client, Outcome::Failed);
        if self.recipe_clients[client].phase == Phase::Holding {
            self.end_round_and_think(client);
        } else {
            self.repeat_round(client);
        }
    }
}
