//! The sandbox: the calm scenario that opens the page, and the time at which it opens.

use crate::follow::FOLLOW_EVERY;
use crate::library::OPENING_KEY;
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::session::Session;

/// The maximum number of steps that are simulated in search of the opening.
const OPENING_STEPS_MAX: u32 = 10_000;

/// Returns whether `scenario` is the sandbox. Only the title is compared, so that a copy with other
/// nodes or another protocol is played in the same way.
pub(super) fn is_sandbox(scenario: &Scenario) -> bool {
    builtin::TITLES.iter().any(|(key, title)| *key == OPENING_KEY && *title == scenario.title)
}

/// Moves a new sandbox to the arrival of its second followed task, when there is a leader to crash
/// and the logs have entries. Any other run, and a sandbox with a script, stays at its start.
pub(super) fn seek_opening(session: &mut Session) {
    if !is_sandbox(session.scenario()) || !session.scenario().script.is_empty() {
        return;
    }
    let has_arrived = (0..OPENING_STEPS_MAX).any(|_| {
        session.advance(Time::NEVER, 1);
        session.world().tally().arrived > FOLLOW_EVERY
    });
    session.seek(if has_arrived { session.now() } else { Time::ZERO });
}
