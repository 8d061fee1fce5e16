//! Replay check: whether this version of the simulator reproduces a stored run's fingerprint, which
//! is the hash of its events.

use crate::contents::{RunState, StoredRun};
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::trace::{DecisionCandidate, Event, Fingerprint, Sink};
use switchyard_api::world::World;

/// The longest run to replay, in events. The page waits for the result, about as long as when it
/// opens a link to a long run.
const EVENTS_MAX: u64 = 300_000;
const STEPS_PER_BATCH: u64 = 1_000;
/// The limit on simulation steps, which is higher than `EVENTS_MAX` because some steps emit no
/// event.
const STEPS_MAX: u64 = 4 * EVENTS_MAX;

/// The result of replaying a stored run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayOutcome {
    /// The fingerprint matches the stored one.
    Same,
    /// The replay produced the given, different fingerprint.
    Different(Fingerprint),
    /// The run is too long to replay, or fails to start.
    Skipped,
}

impl StoredRun {
    /// Simulates `scenario` for as many events as the stored run has, and compares the fingerprints.
    pub fn replay(&self, scenario: &Scenario) -> ReplayOutcome {
        if self.events > EVENTS_MAX {
            return ReplayOutcome::Skipped;
        }
        let Ok(mut world) = World::new(scenario) else { return ReplayOutcome::Skipped };
        // Request one extra event from a finished run, to check that none follows.
        let remaining = self.events + u64::from(self.state == RunState::Finished);
        let mut prefix = PrefixFingerprint { remaining, fingerprint: Fingerprint::default() };
        let has_ended = (0..STEPS_MAX / STEPS_PER_BATCH).any(|_| {
            world.run_with_step_limit(Time::NEVER, STEPS_PER_BATCH, &mut prefix)
                || prefix.remaining == 0
        });
        match prefix.fingerprint {
            _ if !has_ended => ReplayOutcome::Skipped,
            fingerprint if fingerprint.to_string() == self.fingerprint => ReplayOutcome::Same,
            fingerprint => ReplayOutcome::Different(fingerprint),
        }
    }
}

/// A sink that fingerprints only the first `remaining` events.
struct PrefixFingerprint {
    remaining: u64,
    fingerprint: Fingerprint,
}

impl Sink for PrefixFingerprint {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        if self.remaining > 0 {
            self.remaining -= 1;
            self.fingerprint.emit(event, candidates);
        }
    }
}
