//! A scripted retry policy: `delay(attempt)` returns the seconds until the next attempt, or `()` to
//! give up.
//!
//! A [`Schedule`] is `Copy` and cannot hold a script. It only bounds the attempts, and
//! [`ScriptedRetry`] computes the delays.

use super::runner::Runner;
use super::{Role, Script, entry, score};
use crate::retry::{Schedule, Turn};
use switchyard_base::interpreter::Datum;
use switchyard_base::policy::script::ScriptSupport;

pub(crate) const SCRIPTED: ScriptSupport<Schedule> = ScriptSupport {
    entry: entry("Waits for as long as `delay(attempt)` of a script says, or gives up."),
    check: |script| super::sliders(Role::Retry, script).map(drop),
    build: |_| Box::new(Schedule::ENDLESS),
};

/// The retry script of one task source. All of the source's clients share its state.
#[derive(Clone)]
pub struct ScriptedRetry(Runner);

impl ScriptedRetry {
    /// Creates a retry policy with the script's initial state.
    pub fn new(script: &Script) -> Self {
        Self(Runner::new(Role::Retry, script))
    }

    /// Returns the delay that the script chooses, with the same contract as [`Schedule::delay`].
    pub fn delay(&mut self, turn: Turn, time_left: f64) -> Option<f64> {
        Schedule::ENDLESS.delay(turn, time_left)?;
        let value = self
            .0
            .call("delay", vec![Datum::Integer(turn.retry.into())], turn.draw.to_bits())?
            .value;
        let seconds = self.0.require_number(
            "delay",
            &Some(value).filter(|value| *value != Datum::Unit)?,
            0.0,
            "seconds from 0 up, or ()",
        )?;
        Some(score(seconds) as f64)
            .filter(|delay| *delay < time_left.min(switchyard_base::clock::LONGEST as f64))
    }
}
