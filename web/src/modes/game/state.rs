//! The state of a level that is being played.

use crate::address::Address;
use crate::state::progress::Progress;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::exercise::{Assignment, LEVELS};
use switchyard_api::scenario::{Step, from_text};
use switchyard_drafts::storage::Storage;
use switchyard_view::game::{Ending, Game, Outcome};

/// The fewest moves with which each built-in level has been solved.
pub const PROGRESS: Progress = Progress::new("game.v1", LEVELS);

/// A request of the game's own controls. Moves, undo and a restart are the page's usual commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GameRequest {
    /// Lets time go on, or replays the ending.
    GoOn,
    /// Switches between the two runs of the ending, on a screen that fits only one.
    ToggleRule,
}

/// A level with what the page shows of it.
#[derive(Clone, Debug)]
pub struct GameState {
    /// The level and its turns.
    pub game: Game,
    /// The turns as JSON: a list with a step of a script for each move, and `null` for each wait.
    pub turns: String,
    /// The value of `exercise=` in an address that opens the level.
    pub link: String,
    /// The ID of the player's run that shows the game, once there is one.
    pub run_id: Option<u32>,
    /// Whether the player has reached the end of the last turn, or of the ending.
    pub is_waiting: bool,
    /// The number of hints that have been shown.
    pub hint_count: usize,
    /// The result, once the page has shown the win.
    pub win: Option<Win>,
    /// Whether a narrow screen shows the ending's run with the rule on.
    pub shows_rule: bool,
    /// The number of moves of the friend who sent the link.
    pub challenge: Option<usize>,
    /// Whether the list of levels stands in place of the picture.
    pub shows_list: bool,
}

/// The result of a level that has been won.
#[derive(Clone, Debug)]
pub struct Win {
    /// The completion code.
    pub code: String,
    /// The effect of the level's rule, if it has one.
    pub ending: Option<Ending>,
}

impl GameState {
    /// Starts the level of `assignment`. Returns `None` if the assignment is no level.
    pub fn new(assignment: &Rc<Assignment>, address: &Address) -> Option<Self> {
        let challenge = address.parameter("beat").and_then(|count| count.parse::<u8>().ok());
        Some(Self {
            game: Game::new(Rc::clone(assignment))?,
            turns: String::new(),
            link: assignment.link(),
            run_id: None,
            is_waiting: true,
            hint_count: 0,
            win: None,
            shows_rule: true,
            challenge: challenge.filter(|count| *count > 0).map(usize::from),
            shows_list: false,
        })
    }

    /// Returns the level's index in [`LEVELS`], unless a teacher has written it.
    pub fn index(&self) -> Option<usize> {
        LEVELS.iter().position(|(key, _)| *key == self.game.assignment().exercise().key)
    }

    /// Returns the outcome as far as playback has shown it.
    pub fn shown_outcome(&self) -> Outcome {
        if self.is_waiting || self.win.is_some() { self.game.outcome() } else { Outcome::Open }
    }

    /// Takes the turns that [`Self::turns`] had as `text`, as far as the level allows them.
    pub fn retake_turns(&mut self, text: &str, is_out_of_time: &dyn Fn() -> bool) {
        let turns: Vec<Option<Step>> = from_text(text).unwrap_or_default();
        for turn in turns {
            if is_out_of_time() || self.game.take_turn(turn.map(|step| step.input)).is_err() {
                break;
            }
        }
        self.write_turns();
    }

    /// Brings [`Self::turns`] up to date.
    pub fn write_turns(&mut self) {
        let mut turns = Vec::new();
        for choice in self.game.choices() {
            turns.push(choice.map(|input| Step { at: Time::ZERO, input }));
        }
        self.turns = serde_json::to_string(&turns).unwrap_or_default();
    }
}

/// Returns the key of the level at `index`, or else of the first unsolved one.
pub fn level_key(index: Option<usize>, storage: &Storage) -> &'static str {
    LEVELS[PROGRESS.level_to_open(index, storage)].0
}
