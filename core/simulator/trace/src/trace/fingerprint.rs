//! The fingerprint: a hash of a whole trace.

mod inline_hash;

use super::{AnySink, DecisionCandidate, Event, Sink};
use std::hash::{Hash, Hasher};

/// A hash of a whole trace: equal on every host for equal runs, and different with near certainty
/// for others.
///
/// Integers are hashed one at a time as 64-bit words, regardless of the host's word size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fingerprint(u64);

impl Default for Fingerprint {
    fn default() -> Self {
        // The ASCII codes of "Switchyd".
        Self(0x5377_6974_6368_7964)
    }
}

impl Fingerprint {
    /// Returns the hash of the events so far.
    pub fn value(self) -> u64 {
        switchyard_base::rng::scramble(self.0)
    }
}

impl std::fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}", self.value())
    }
}

impl Hasher for Fingerprint {
    fn finish(&self) -> u64 {
        self.value()
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.write_u64(u64::from_le_bytes(word));
        }
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        // The multiplier is 2^64 divided by the golden ratio.
        let mixed = (self.0 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ (mixed >> 29);
    }

    #[inline]
    fn write_u8(&mut self, word: u8) {
        self.write_u64(word.into());
    }

    #[inline]
    fn write_u16(&mut self, word: u16) {
        self.write_u64(word.into());
    }

    #[inline]
    fn write_u32(&mut self, word: u32) {
        self.write_u64(word.into());
    }

    #[inline]
    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    #[inline]
    fn write_i32(&mut self, word: i32) {
        self.write_u64(i64::from(word) as u64);
    }

    #[inline]
    fn write_i64(&mut self, word: i64) {
        self.write_u64(word as u64);
    }

    #[inline]
    fn write_isize(&mut self, word: isize) {
        self.write_u64(word as i64 as u64);
    }
}

impl Fingerprint {
    /// Adds `event` to the hash, with the `candidates` that a policy chose among if the event is a
    /// decision.
    #[inline]
    pub fn add_event(&mut self, event: &Event, candidates: &[DecisionCandidate]) {
        event.hash(self);
        for candidate in candidates {
            candidate.hash(self);
        }
    }

    /// Returns a sink that hashes each event and then passes it to `sink`. Unlike a pair of sinks,
    /// it does not clone the event.
    pub fn wrap_sink(&mut self, sink: &mut impl Sink) -> impl Sink {
        Fingerprinted { fingerprint: self, sink }
    }
}

struct Fingerprinted<'a, 'b, S> {
    fingerprint: &'a mut Fingerprint,
    sink: &'b mut S,
}

impl<S: Sink> Sink for Fingerprinted<'_, '_, S> {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.fingerprint.add_event(&event, candidates);
        self.sink.emit(event, candidates);
    }

    fn as_any_sink(&mut self) -> AnySink<'_> {
        // `ON` is false for a sink that discards all events.
        if S::ON { AnySink::new(self) } else { AnySink::hashing(self.fingerprint) }
    }
}

impl Sink for Fingerprint {
    #[inline]
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.add_event(&event, candidates);
    }

    fn as_any_sink(&mut self) -> AnySink<'_> {
        AnySink::hashing(self)
    }
}
