//! The state of a level that is being played, and the progress that the browser keeps.

use crate::{browser, page_url};
use std::rc::Rc;
use switchyard_api::exercise::{Assignment, LEVELS};
use switchyard_api::program;
use switchyard_view::game::{Ending, Game, Outcome};

/// Local storage key for the best result of each built-in level, as `KEY=MOVES` with spaces between.
const PROGRESS_KEY: &str = "game.v1";

/// A request of the game's own controls. Moves, undo and a restart are the page's usual commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GameRequest {
    /// Opens the level at this index of [`LEVELS`], or else the first unsolved one.
    Open(Option<usize>),
    /// Lets time go on, or replays the ending.
    GoOn,
    /// Shows the next hint.
    Hint,
    /// Switches between the two runs of the ending, on a screen that fits only one.
    ToggleRule,
    /// Copies a link to the level with the player's score.
    Challenge,
}

/// A level with what the page shows of it.
#[derive(Clone, Debug)]
pub struct GameState {
    /// The level and its turns.
    pub game: Game,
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
    /// The best results in this browser.
    pub progress: Progress,
}

/// The result of a level that has been won.
#[derive(Clone, Debug)]
pub struct Win {
    /// The completion code.
    pub code: String,
    /// The effect of the level's rule, if it has one.
    pub ending: Option<Ending>,
}

// The state is copied on write, so its address identifies it.
impl PartialEq for GameState {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl GameState {
    /// Starts the level of `assignment`. Returns `None` if the assignment is no level.
    pub fn new(assignment: &Rc<Assignment>) -> Option<Self> {
        Some(Self {
            game: Game::new(Rc::clone(assignment))?,
            run_id: None,
            is_waiting: true,
            hint_count: 0,
            win: None,
            shows_rule: true,
            challenge: page_url::challenge_parameter(),
            progress: Progress::load(),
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

    /// Returns whether the picture offers moves of `kind`. A move takes effect where time waits, so
    /// a message must be in flight there.
    pub fn offers(&self, kind: &str) -> bool {
        self.shown_outcome() == Outcome::Open
            && (self.is_waiting || !["drop", "delay"].contains(&kind))
    }

    /// Returns the fragment with which this page's address opens the level, for the same student.
    pub fn fragment(&self) -> String {
        match self.index() {
            Some(index) => format!("game={}{}", index + 1, page_url::student_in_fragment()),
            None => {
                program::never_in_small("levels of teachers");
                page_url::exercise_fragment(&self.game.assignment().link())
            }
        }
    }
}

/// The fewest moves with which each level of [`LEVELS`] has been solved.
#[derive(Clone, Debug)]
pub struct Progress(Vec<Option<usize>>);

impl Progress {
    /// Reads the progress from the browser's storage.
    pub fn load() -> Self {
        let stored = browser::load_stored(PROGRESS_KEY).unwrap_or_default();
        let best = |key: &str| {
            stored
                .split(' ')
                .find_map(|item| item.strip_prefix(key)?.strip_prefix('=')?.parse().ok())
        };
        Self(LEVELS.iter().map(|(key, _)| best(key)).collect())
    }

    /// Stores a solution of the level at `index`, and returns the progress of all tabs with it.
    pub fn record(index: usize, move_count: usize) -> Self {
        let mut progress = Self::load();
        progress.0[index] = Some(progress.best(index).map_or(move_count, |it| it.min(move_count)));

        let mut stored = String::new();
        for ((key, _), best) in LEVELS.iter().zip(&progress.0) {
            if let Some(best) = best {
                stored += &format!("{key}={best} ");
            }
        }
        browser::store(PROGRESS_KEY, stored.trim_end());
        progress
    }

    /// Returns the best result of the level at `index`, if it has been solved.
    pub fn best(&self, index: usize) -> Option<usize> {
        self.0[index]
    }

    /// Returns the index of the first level without a solution.
    pub fn first_unsolved(&self) -> Option<usize> {
        self.0.iter().position(Option::is_none)
    }
}

/// Returns the key of the level at `index`, or else of the first unsolved one.
pub fn level_key(index: Option<usize>) -> &'static str {
    let requested = index.and_then(|index| LEVELS.get(index));
    requested.unwrap_or_else(|| &LEVELS[Progress::load().first_unsolved().unwrap_or(0)]).0
}

/// Returns the key of the level that the address names as `#game` or `#game=NUMBER`.
pub fn level_in_address() -> Option<&'static str> {
    let number = page_url::game_parameter()?.parse::<usize>().ok();
    Some(level_key(number.and_then(|number| number.checked_sub(1))))
}
