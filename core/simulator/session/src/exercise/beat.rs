//! The game "Can you beat the scheduler?", in which the player makes a scheduler's decisions.
//!
//! A [`Level`] has a few listed tasks and two rivals: a naive policy, and "the scheduler". A [`Play`]
//! is a list of moves. Each play and each rival is run by the simulator, and all times are whole
//! seconds.
//!
//! A play that matches the scheduler solves the level as an exercise. Its completion code has the
//! usual form, and holds the moves as text in place of the inputs. Invariant: the tasks and the
//! rivals of a released level never change, because issued codes are replayed with them.

mod schedule;
mod level;
mod play;
mod naming;
#[cfg(test)]
mod tests;

pub use level::{Level, LevelTexts, MoveKind, Rival, ScoreKind, Task};
pub use naming::Resemblance;
pub use play::{Decision, Move, Play};
pub use schedule::{Bar, Schedule};

use super::completion_code::{pack, unpack};
use super::{CodeError, Grade, exercise_name_in_code};
use std::sync::LazyLock;
use switchyard_base::hint::truncate_for_message;

/// The number of stars that solves a level as an exercise.
pub const STARS_TO_SOLVE: usize = 2;

macro_rules! level {
    ($name:literal) => {
        (concat!("beat-", $name), switchyard_base::static_text!("learn/beat/", $name, ".yaml"))
    };
}

/// The key and YAML source of every level, in order.
pub const SOURCES: [(&str, &str); 9] = [
    level!("queue"),
    level!("starvation"),
    level!("interruptions"),
    level!("face-down"),
    level!("dominoes"),
    level!("three-queues"),
    level!("closing-time"),
    level!("chains"),
    level!("gaps"),
];

/// Returns all levels, in order.
pub fn levels() -> &'static [Level] {
    static LEVELS: LazyLock<Vec<Level>> =
        LazyLock::new(|| SOURCES.iter().map(|(key, text)| Level::read(key, text)).collect());
    &LEVELS
}

/// Returns the index of the level with this `key`.
pub fn index_of(key: &str) -> Option<usize> {
    SOURCES.iter().position(|(other, _)| *other == key)
}

/// Returns the completion code of `play`, if it solves its level. An empty `student` is no ID.
pub fn code(play: &Play, student: &str) -> Option<String> {
    let student = Some(student).filter(|id| !id.is_empty());
    (play.stars() >= STARS_TO_SOLVE).then(|| pack(play.level().key, 0, student, &play.text()))
}

/// Verifies a completion code by replaying its moves, and returns their play.
///
/// # Errors
/// Returns an error if the code does not prove a solution. A code for another kind of exercise gives
/// [`CodeError::Unknown`].
pub fn verify(text: &str) -> Result<Play<'static>, CodeError> {
    let name = exercise_name_in_code(text)
        .ok_or_else(|| CodeError::NoCode(truncate_for_message(text.trim())))?;
    let index = index_of(name).ok_or_else(|| CodeError::Unknown(truncate_for_message(name)))?;
    let moves = unpack(text).ok_or(CodeError::Changed)?.json;

    let play = Play::from_text(&levels()[index], &moves).ok();
    play.filter(|play| play.stars() >= STARS_TO_SOLVE).ok_or_else(|| {
        CodeError::Unsolved(Grade {
            reached: Vec::new(),
            violation: None,
            end: vec![false],
            fingerprint: 0,
        })
    })
}
