//! Recognises a built-in scenario in a run.

use switchyard_view::library;
use switchyard_view::player::Player;

/// Returns the index of the player's scenario among the built-in ones, and its worker count if it
/// is the (possibly scaled) default scenario.
pub(super) fn identify_builtin(player: &Player) -> (Option<usize>, Option<u16>) {
    let session = player.session().borrow();
    let index = library::builtin_index_of(session.scenario());
    let scenario = session.scenario();
    // The unscaled default scenario has already been matched, so it needs no second comparison.
    let worker_count = if index == Some(0) {
        library::worker_count_of(scenario)
    } else {
        library::worker_count_if_default_scenario(scenario)
    };
    (index.or(worker_count.map(|_| 0)), worker_count)
}
