//! Replay check: whether this version reproduces a stored run's fingerprint.

use crate::contents::{Run, State};
use switchyard::clock::Time;
use switchyard::scenario::RunConfig;
use switchyard::trace::{Candidate, Event, Fingerprint, Sink};
use switchyard::world::World;

/// The page waits for the answer: about as long as for a link into a long run.
const EVENTS_MAX: u64 = 300_000;
const STEPS: u64 = 1_000;
/// Some steps make no event.
const STEPS_MAX: u64 = 4 * EVENTS_MAX;

/// What came of running it again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayOutcome {
    /// The fingerprint is the kept one.
    Same,
    /// It is this one.
    Other(Fingerprint),
    /// The run is too long to be tried, or does not start.
    Untried,
}

impl Run {
    /// Runs its scenario as far as the run got.
    pub fn replay(&self, config: &RunConfig) -> ReplayOutcome {
        let world = (self.events <= EVENTS_MAX).then(|| World::from_config(config).ok()).flatten();
        let Some(mut world) = world else { return ReplayOutcome::Untried };
        // A finished run must also have no event after its last.
        let remaining = self.events + u64::from(self.state == State::Finished);
        let mut first = PrefixFingerprint { remaining, fingerprint: Fingerprint::default() };
        let has_ended =
            (0..STEPS_MAX / STEPS).any(|_| world.run_some(Time::NEVER, STEPS, &mut first) || first.remaining == 0);
        match first.fingerprint {
            _ if !has_ended => ReplayOutcome::Untried,
            fingerprint if fingerprint.to_string() == self.fingerprint => ReplayOutcome::Same,
            fingerprint => ReplayOutcome::Other(fingerprint),
        }
    }
}

/// The fingerprint of the first events.
struct PrefixFingerprint {
    remaining: u64,
    fingerprint: Fingerprint,
}

impl Sink for PrefixFingerprint {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        if self.remaining > 0 {
            self.remaining -= 1;
            self.fingerprint.emit(event, candidates);
        }
    }
}
