//! The boards and the words of the game "Can you beat the scheduler?".
//!
//! A board is a list of pieces on a grid of seconds and rows. The page turns each into an element, and
//! its style sheet moves the elements from one board to the next.

mod board;
mod words;
mod rows;
mod stacking;
mod lanes;
mod ending;
#[cfg(test)]
mod tests;

pub use board::{Board, Piece, Target};
pub use ending::{Card, Ending};
pub use words::{describe_options, format_score, goals, move_labels, narration, rival_name};

use crate::text::Lang;
use switchyard_api::exercise::beat::Play;

/// Returns the board of a `play` that waits at a decision.
pub fn board(play: &Play, lang: Lang) -> Board {
    let level = play.level();
    if level.worker_count * level.cpu_count == 1 {
        rows::board(play, lang)
    } else {
        lanes::board(play, lang)
    }
}
