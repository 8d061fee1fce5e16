//! The event queue, with the timers of replicas, that this crate's timed simulations share:
//! [`super::store`] (a replicated store), [`super::threat`] (a scheduler under attack) and
//! [`super::workbench`] (tests of Maelstrom nodes).

use std::collections::BTreeMap;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;

/// The sort key of an event. Shared links to counterexamples depend on the order in which ties are
/// broken.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct EventKey {
    time: Time,
    /// The order among events at the same time, lowest first.
    rank: u8,
    sequence_number: u64,
}

/// The rank of messages and timers within an instant.
pub(super) const DEFAULT_TIE_BREAK_RANK: u8 = 1;

/// A queue of pending events `E`, each for one participant. `T` identifies a replica's timers.
#[derive(Clone)]
pub(super) struct EventQueue<E, T> {
    events: BTreeMap<EventKey, (usize, E)>,
    timers: BTreeMap<(usize, T), EventKey>,
    last_sequence_number: u64,
}

impl<E, T: Copy + Ord> EventQueue<E, T> {
    pub fn new() -> Self {
        Self { events: BTreeMap::new(), timers: BTreeMap::new(), last_sequence_number: 0 }
    }

    pub fn len(&self) -> usize {
        self.events.len()
    }

    /// Returns a fresh sequence number.
    pub fn next_sequence_number(&mut self) -> u64 {
        self.last_sequence_number += 1;
        self.last_sequence_number
    }

    pub fn push(&mut self, at: Time, rank: u8, participant: usize, event: E) {
        let key = EventKey { time: at, rank, sequence_number: self.next_sequence_number() };
        self.events.insert(key, (participant, event));
    }

    pub fn next_time(&self) -> Option<Time> {
        self.events.first_key_value().map(|(key, _)| key.time)
    }

    pub fn pop(&mut self) -> Option<(Time, usize, E)> {
        self.events.pop_first().map(|(key, (participant, event))| (key.time, participant, event))
    }

    /// Removes a participant's timers and events, except the events for which `survives` returns
    /// true.
    pub fn clear_participant(&mut self, participant: usize, survives: impl Fn(&E) -> bool) {
        self.events.retain(|_, (owner, event)| *owner != participant || survives(event));
        self.timers.retain(|(owner, _), _| *owner != participant);
    }

    /// Sets or replaces a replica's timer, with a delay drawn uniformly from `min..=max`. `event`
    /// builds the expiry event from the timer and its sequence number.
    pub fn set_timer(
        &mut self,
        now: Time,
        (participant, timer): (usize, T),
        [min, max]: [Duration; 2],
        mut rng: Rng,
        event: fn(T, u64) -> E,
    ) {
        self.cancel_timer(participant, timer);
        let key = EventKey {
            time: now + Duration(min.0 + rng.below(max.0.saturating_sub(min.0) + 1)),
            rank: DEFAULT_TIE_BREAK_RANK,
            sequence_number: self.next_sequence_number(),
        };
        self.events.insert(key, (participant, event(timer, key.sequence_number)));
        self.timers.insert((participant, timer), key);
    }

    pub fn cancel_timer(&mut self, participant: usize, timer: T) {
        if let Some(key) = self.timers.remove(&(participant, timer)) {
            self.events.remove(&key);
        }
    }

    /// Returns whether the timer with this sequence number has not been reset or cancelled since
    /// its event was popped.
    pub fn is_timer_current(&self, participant: usize, timer: T, number: u64) -> bool {
        self.timers.get(&(participant, timer)).is_some_and(|key| key.sequence_number == number)
    }
}
