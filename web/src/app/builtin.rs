//! Recognises a built-in scenario in a run.

use switchyard_picture::library;
use switchyard_picture::player::Player;

/// The place of the player's scenario among the built-in ones, and its size where it is the default one.
pub(super) fn identify_builtin(player: &Player) -> (Option<usize>, Option<u16>) {
    let session = player.session().borrow();
    let Some(scenario) = session.config().as_scenario() else { return (None, None) };
    let place = library::index_of(scenario);
    // The default as it is needs no second comparison.
    let scale = if place == Some(0) { library::workers_of(scenario) } else { library::default_worker_count(scenario) };
    (place.or(scale.map(|_| 0)), scale)
}
