//! Runs Paxos decrees in sequence, to choose the holder of the lock (the leader) and then the
//! holder's commands.
//!
//! A replica proposes only in the decree right after the values that it knows. So a command is
//! chosen only while the lock under which it was proposed is the latest.

use super::decree::{Decree, Step};
use super::{Acceptor, Backoff, Message, Paxos, Synod, Timer, Why, Write};
use crate::request_handling::{CommitWaiters, Serve};
use crate::{Ballot, Edit, Entries, Entry, Index, Outbox, Payload, Role, Suffix, Value};
use switchyard_base::ids::ReplicaId;

/// The operations through which client requests are served.
impl<C: Value, S: Value> Serve for Paxos<C, S> {
    fn replicate(&mut self, entries: Entries<C>, out: &mut Outbox<Self>) {
        self.last_assigned = self.last_assigned.plus(entries.len());
        self.queue.extend_from_slice(&entries);
        self.propose_queue(out);
    }

    fn campaign(&mut self, out: &mut Outbox<Self>) {
        out.record_reason(Why::WantsLock {
            lock: self.lock_ballot(),
            decree: self.first_unchosen(),
        });
        self.role = Role::Candidate;
        let [min, max] = self.backoff.next_timeout(self.params.common.timeout);
        out.set_timer(Timer::Failure, min, max);
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
        let value = Entries::one(Entry {
            term: self.lock_ballot().next_round_for(self.group.id).0,
            payload: Payload::Noop,
        });
        self.step_decree(self.first_unchosen(), out, |decree, steps| decree.propose(value, steps));
    }

    fn compact(&mut self, index: Index, state: S, out: &mut Outbox<Self>) {
        if let Some(edit) = self.chosen.compact(index, state) {
            out.record_reason(Why::Compacted { index });
            out.persist(Write::Chosen(edit));
            self.stored_index = self.stored_index.max(index);
        }
    }

    fn commit_waiters(&mut self) -> &mut CommitWaiters {
        &mut self.commit_waiters
    }

    fn next_index(&self) -> Index {
        self.last_assigned.next()
    }
}

impl<C: Value, S: Value> Paxos<C, S> {
    pub(super) fn lock_ballot(&self) -> Ballot {
        Ballot(self.chosen.log().last_term())
    }

    /// Returns the index of the first decree whose value is not known.
    pub(super) fn first_unchosen(&self) -> Index {
        self.chosen.last_index().next()
    }

    /// Calls `handler` on the decree at `index`, creating the decree if necessary, and performs the
    /// resulting steps.
    pub(super) fn step_decree(
        &mut self,
        index: Index,
        out: &mut Outbox<Self>,
        handler: impl FnOnce(&mut Decree<Entries<C>>, &mut Vec<Step<Entries<C>>>),
    ) {
        let mut steps = Vec::new();
        let new_decree = || Decree::new(self.group, self.params.mistake, Acceptor::default());
        let decree = self.decrees.entry(index).or_insert_with(new_decree);

        handler(decree, &mut steps);
        self.perform(index, steps, out);
    }

    fn perform(&mut self, index: Index, steps: Vec<Step<Entries<C>>>, out: &mut Outbox<Self>) {
        for step in steps {
            match step {
                Step::Persist(acceptor) => {
                    // Skip building this write if the outbox keeps only messages and responses.
                    if out.keeps_all_effects() && self.stored_index < self.chosen.last_index() {
                        out.persist(Write::Chosen(Edit::Replace(
                            self.chosen.suffix_after(self.stored_index),
                        )));
                        self.stored_index = self.chosen.last_index();
                    }
                    out.persist(Write::Acceptor(index, acceptor));
                }
                Step::Send(receivers, message) => {
                    out.send_all(receivers, || Message::Synod(index, message.clone()))
                }
                Step::Note(reason) => out.record_reason(reason),
                Step::BackOff => self.params.common.set_timeout(Timer::Retry, out),
            }
        }
        if self.decrees.get(&self.first_unchosen()).is_some_and(|decree| decree.chosen.is_some()) {
            self.advance(self.lock_ballot(), out);
        }
    }

    /// Handles a message of single-decree Paxos (the Synod protocol) for the decree at `index`.
    pub(super) fn on_synod(
        &mut self,
        from: ReplicaId,
        index: Index,
        message: Synod<Entries<C>>,
        out: &mut Outbox<Self>,
    ) {
        let is_request = matches!(message, Synod::Prepare { .. } | Synod::Accept { .. });
        if index >= self.first_unchosen() {
            let decree = self.decrees.get(&index);
            if is_request && self.role == Role::Follower {
                if decree.is_none_or(|decree| decree.shows_progress(&message)) {
                    self.params.common.set_timeout(Timer::Failure, out);
                }
            } else if self.role == Role::Candidate
                && decree.is_some_and(|decree| decree.is_late_answer(&message))
            {
                self.backoff.on_late_answer();
            }
            self.step_decree(index, out, |decree, steps| decree.on_message(from, message, steps));
        } else if is_request {
            out.send(from, Message::Values(self.chosen.suffix_after(index.previous())));
        }
    }

    pub(super) fn on_values(
        &mut self,
        from: ReplicaId,
        values: Box<Suffix<C, S>>,
        out: &mut Outbox<Self>,
    ) {
        let leaves_no_gap =
            values.checkpoint.is_some() || values.previous <= self.chosen.last_index();
        if !leaves_no_gap || values.last_index() <= self.chosen.last_index() {
            return;
        }
        out.record_reason(Why::Learned { index: values.last_index(), from });
        let lock = self.lock_ballot();
        // The application that hosts a leader must see every entry applied, and a snapshot would
        // skip some, so step down first.
        if self.role == Role::Leader && values.previous > self.chosen.last_index() {
            self.follow(out);
        }
        self.chosen.replace(values, out);
        self.advance(lock, out);
    }

    /// Applies the newly chosen values and updates the role. `previous_lock` is the lock before
    /// these values.
    fn advance(&mut self, previous_lock: Ballot, out: &mut Outbox<Self>) {
        while let Some(value) =
            self.decrees.get_mut(&self.first_unchosen()).and_then(|decree| decree.chosen.take())
        {
            self.chosen.append(value);
        }
        let lock = self.lock_ballot();
        let last = self.chosen.last_index();
        self.decrees.retain(|decree, _| *decree > last);
        self.chosen.commit_up_to(last, out);
        out.cancel_timer(Timer::Retry);
        match self.role {
            Role::Candidate if lock == previous_lock.next_round_for(self.group.id) => {
                out.record_reason(Why::HoldsLock { lock });
                self.role = Role::Leader;
                self.last_assigned = last;
                out.cancel_timer(Timer::Failure);
                out.announce_leadership(lock.0);
            }
            _ if lock != previous_lock => self.follow(out),
            Role::Candidate if self.backoff.retries_after_lost_decree() => self.campaign(out),
            Role::Candidate => self.follow(out),
            Role::Leader => {
                self.commit_waiters.advance(last, out);
                self.propose_queue(out);
            }
            _ => {}
        }
    }

    fn follow(&mut self, out: &mut Outbox<Self>) {
        out.record_reason(Why::Follows {
            lock: self.lock_ballot(),
            holder: self.lock_ballot().owner(),
        });
        self.role = Role::Follower;
        self.queue.clear();
        self.backoff = Backoff::default();
        self.commit_waiters.cancel_all(out);
        out.cancel_timer(Timer::Heartbeat);
        self.params.common.set_timeout(Timer::Failure, out);
    }

    fn propose_queue(&mut self, out: &mut Outbox<Self>) {
        if !self.queue.is_empty()
            && !self.decrees.get(&self.first_unchosen()).is_some_and(Decree::is_proposing)
        {
            let value = self.queue.drain(..).collect();
            self.step_decree(self.first_unchosen(), out, |decree, steps| {
                decree.propose(value, steps)
            });
        }
    }

    pub(super) fn on_heartbeat(&mut self, out: &mut Outbox<Self>) {
        self.params.common.set_heartbeat(Timer::Heartbeat, out);
        if self.role == Role::Leader {
            out.send_all(self.group.others(), || Message::Alive {
                lock: self.lock_ballot(),
                last: self.chosen.last_index(),
            });
        }
        self.step_decree(self.first_unchosen(), out, Decree::resend);
    }

    pub(super) fn on_alive(
        &mut self,
        from: ReplicaId,
        lock: Ballot,
        last: Index,
        out: &mut Outbox<Self>,
    ) {
        if lock < self.lock_ballot() {
            return out.send(from, Message::Values(self.chosen.suffix_after(last)));
        }
        if self.role != Role::Leader {
            self.params.common.set_timeout(Timer::Failure, out);
        }
        if last > self.chosen.last_index() {
            // The holder is alive and ahead, so the decree in which a candidate asks for the lock
            // is over.
            if self.role == Role::Candidate && lock == self.lock_ballot() {
                self.follow(out);
            }
            out.send(from, Message::Learn { last: self.chosen.last_index() });
        }
    }
}
