//! The part of a player's state that a link to its run does not hold.

use super::Player;
use crate::speed::Speed;
use serde::{Deserialize, Serialize};

/// The state of playback, by which another player can continue a run.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Playback {
    is_playing: bool,
    is_speed_chosen: bool,
    tempo_index: usize,
    follows_scenario: bool,
    stopped_at_violation: bool,
}

impl Player {
    /// Returns the state of playback.
    pub fn playback(&self) -> Playback {
        Playback {
            is_playing: self.playing,
            is_speed_chosen: self.is_speed_chosen,
            tempo_index: self.tempo.index(),
            follows_scenario: self.follows_scenario,
            stopped_at_violation: self.stopped_at_violation,
        }
    }

    /// Continues with the `playback` of the player from whose link this one was opened. The link's
    /// inputs then count as the user's own.
    pub fn resume(&mut self, playback: Playback) {
        self.is_speed_chosen = playback.is_speed_chosen;
        self.set_tempo(Speed::from_index(playback.tempo_index));
        self.follows_scenario = playback.follows_scenario;
        self.stopped_at_violation = playback.stopped_at_violation;
        self.linked_inputs.clear();
        self.set_playing(playback.is_playing);
    }
}
