//! The sandbox: the calm scenario that opens the page, and the time at which it opens.

use super::Player;
use crate::follow::FOLLOW_EVERY;
use crate::library::OPENING_KEY;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;

/// The maximum number of steps that are simulated in search of the opening.
const OPENING_STEPS_MAX: u32 = 10_000;

/// Returns whether `scenario` is the sandbox or a variant of it, such as one with another protocol.
/// A variant keeps the title, and the workload and network for which the pace is designed.
pub(super) fn is_sandbox(scenario: &Scenario) -> bool {
    builtin::ALL_TITLES.iter().any(|(key, title)| *key == OPENING_KEY && *title == scenario.title)
        && scenario.is_replicated()
        && builtin::scenario(OPENING_KEY).is_some_and(|sandbox| {
            sandbox.workload == scenario.workload && sandbox.network == scenario.network
        })
}

impl Player {
    /// Moves a new sandbox to the arrival of its second followed task, when there is a leader to
    /// crash and the logs have entries. Other runs, and a sandbox with a script, stay at the start.
    pub(super) fn seek_opening(&mut self) {
        let mut session = self.session.borrow_mut();
        if !self.is_sandbox || !session.model().script().is_empty() {
            return;
        }
        let has_arrived = (0..OPENING_STEPS_MAX).any(|_| {
            session.advance(Time::NEVER, 1);
            session.world().tally().arrived > FOLLOW_EVERY
        });
        let opening = if has_arrived { session.now() } else { Time::ZERO };
        session.seek(opening);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_title_alone_does_not_make_a_sandbox() {
        let sandbox = builtin::scenario(OPENING_KEY).unwrap();
        let namesake = Scenario { title: sandbox.title.clone(), ..builtin::default_scenario() };
        let mut player = Player::new(Scenario { seed: 1, ..sandbox }).unwrap();
        assert!(player.frame().is_following());
        player.load(Scenario { script: Vec::new(), ..namesake }).unwrap();
        assert_eq!(player.view().now, Time::ZERO);
        assert!(!player.frame().is_speed_auto);
        player.undo_or_redo(false);
        assert!(player.frame().is_speed_auto);
    }
}
