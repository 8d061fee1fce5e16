//! The event queue of the laboratory's timed systems, with the timers of their replicas: [`super::store`], [`super::threat`] and
//! [`super::workbench`].

use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;

/// The time, the rank within that instant, and the event's number. Links to counterexamples depend on this order of ties.
type EventKey = (Time, u8, u64);

/// The rank of messages and timers within an instant.
pub(super) const DEFAULT_RANK: u8 = 1;

/// Pending events `E`, each on a lane; `T` names a replica's timers.
#[derive(Clone)]
pub(super) struct EventQueue<E, T> {
    events: BTreeMap<EventKey, (usize, E)>,
    timers: BTreeMap<(usize, T), EventKey>,
    last_number: u64,
}

impl<E, T: Copy + Ord> EventQueue<E, T> {
    pub fn new() -> Self {
        Self { events: BTreeMap::new(), timers: BTreeMap::new(), last_number: 0 }
    }

    pub fn len(&self) -> usize {
        self.events.len()
    }

    /// A number that was not used before.
    pub fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }

    pub fn push(&mut self, at: Time, rank: u8, lane: usize, event: E) {
        let due = (at, rank, self.next_number());
        self.events.insert(due, (lane, event));
    }

    pub fn next_time(&self) -> Option<Time> {
        self.events.first_key_value().map(|(due, _)| due.0)
    }

    pub fn pop(&mut self) -> Option<(Time, usize, E)> {
        self.events.pop_first().map(|(due, (lane, event))| (due.0, lane, event))
    }

    /// Forgets a lane's timers and its events, except those that outlive a crash.
    pub fn crash(&mut self, lane: usize, outlives: impl Fn(&E) -> bool) {
        self.events.retain(|_, (own, event)| *own != lane || outlives(event));
        self.timers.retain(|(own, _), _| *own != lane);
    }

    /// Replaces a replica's timer by one whose delay is drawn evenly from `min..=max`. `event` makes what comes due from the timer
    /// and its number.
    pub fn set_timer(
        &mut self,
        now: Time,
        (lane, timer): (usize, T),
        [min, max]: [Duration; 2],
        mut rng: Rng,
        event: fn(T, u64) -> E,
    ) {
        self.cancel_timer(lane, timer);
        let due =
            (now + Duration(min.0 + rng.below(max.0.saturating_sub(min.0) + 1)), DEFAULT_RANK, self.next_number());
        self.events.insert(due, (lane, event(timer, due.2)));
        self.timers.insert((lane, timer), due);
    }

    pub fn cancel_timer(&mut self, lane: usize, timer: T) {
        if let Some(due) = self.timers.remove(&(lane, timer)) {
            self.events.remove(&due);
        }
    }

    /// True when the timer with this number was not set anew or cancelled after its event was taken.
    pub fn is_current(&self, lane: usize, timer: T, number: u64) -> bool {
        self.timers.get(&(lane, timer)).is_some_and(|due| due.2 == number)
    }
}
