//! The game "Can you break Raft?": a level of an exercise, played in turns.
//!
//! After a move, the level's turn plays, and time then waits as soon as no message is in flight. It
//! waits earlier at the level's breakpoints. The end of a turn is computed before the turn is shown,
//! and a move takes effect right after it, so a game depends on nothing but the player's choices.
//! The goals are graded by the code that verifies completion codes.

mod ending;
#[cfg(test)]
mod tests;

pub use ending::{Difference, Ending};

use crate::player::Player;
use std::rc::Rc;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::exercise::{Assignment, Grade, Level, RuleViolation};
use switchyard_api::scenario::{Input, Problem, Scenario, Step};
use switchyard_api::session::{AdvanceOutcome, Session, Watch};

/// A level and the turns that have been taken in it.
#[derive(Clone, Debug)]
pub struct Game {
    /// Invariant: the assignment is a level.
    assignment: Rc<Assignment>,
    turns: Vec<Turn>,
    /// The grade of the moves, which covers the run up to the end of the level's time.
    grade: Grade,
}

#[derive(Clone, Debug)]
struct Turn {
    /// The move, or `None` if the player let time go on.
    input: Option<Input>,
    /// The time that waits for the next move.
    end: Time,
}

/// The state of a game while time waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The level can go on.
    Open,
    /// All goals are reached.
    Won,
    /// A condition that must never hold has held.
    Lost,
    /// The level's run has ended.
    OutOfTime,
}

/// The reason why a turn cannot be taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The outcome is no longer open.
    Over,
    /// The level does not allow the move.
    Violation(RuleViolation),
    /// The run does not accept the move now, for the contained reason.
    Rejected(String),
}

impl Game {
    /// Starts the level of `assignment`. Returns `None` if the assignment is no level.
    pub fn new(assignment: Rc<Assignment>) -> Option<Self> {
        assignment.level()?;
        let grade = assignment.grade(&[]).ok()?;
        Some(Self { assignment, turns: Vec::new(), grade })
    }

    /// Returns the exercise that is played.
    pub fn assignment(&self) -> &Rc<Assignment> {
        &self.assignment
    }

    /// Returns the rules of the turns.
    pub fn level(&self) -> &Level {
        self.assignment.level().expect("a game is only created for a level")
    }

    /// Returns the progress towards the goals, including what happens after [`Self::now`].
    pub fn grade(&self) -> &Grade {
        &self.grade
    }

    /// Returns the time that waits for the next move.
    pub fn now(&self) -> Time {
        self.start_of_turn(self.turns.len())
    }

    /// Returns whether there is a turn to undo.
    pub fn has_begun(&self) -> bool {
        !self.turns.is_empty()
    }

    /// Returns the move of each turn, or `None` where the player let time go on.
    pub fn choices(&self) -> Vec<Option<Input>> {
        self.turns.iter().map(|turn| turn.input.clone()).collect()
    }

    /// Returns the moves with the times at which they take effect.
    pub fn moves(&self) -> Vec<Step> {
        let mut moves = Vec::new();
        for (index, turn) in self.turns.iter().enumerate() {
            if let Some(input) = turn.input.clone() {
                moves.push(Step { at: self.start_of_turn(index) + Duration(1), input });
            }
        }
        moves
    }

    /// Returns the state of the game at the end of the last turn.
    pub fn outcome(&self) -> Outcome {
        let now = self.now();
        let exercise = self.assignment.exercise();
        let is_all_shown = self.grade.reached.iter().all(|at| *at <= now);
        if self.has_begun() && is_all_shown && self.grade.is_solved(exercise) {
            Outcome::Won
        } else if self.grade.violation.is_some_and(|(_, at)| at <= now) {
            Outcome::Lost
        } else if exercise.scenario.until.is_some_and(|until| now >= until) {
            Outcome::OutOfTime
        } else {
            Outcome::Open
        }
    }

    /// Returns whether the next goal is reached without another move, and none is broken.
    pub fn does_waiting_help(&self) -> bool {
        self.grade.violation.is_none() && self.grade.reached.iter().any(|at| *at > self.now())
    }

    /// Makes the move `input`, or lets time go on for `None`. Returns a player that plays the turn.
    ///
    /// # Errors
    /// Returns an error if the game is over or the move is not possible. The game is then unchanged.
    pub fn take_turn(&mut self, input: Option<Input>) -> Result<Player, Refusal> {
        if self.outcome() != Outcome::Open {
            return Err(Refusal::Over);
        }

        let start = self.now();
        let mut session = self.replay();
        if let Some(input) = &input {
            session
                .apply_input(input.clone())
                .map_err(|rejected| Refusal::Rejected(rejected.0.into()))?;
            self.grade = self.assignment.grade(session.inputs()).map_err(Refusal::Violation)?;
        }

        // The breakpoints must see the move itself, such as a restart.
        let after_move = session.now();
        session.seek(start);
        let mut watch = Watch::new(self.level().waits.clone());
        let end = find_end_of_turn(&mut session, self.level().turn, &mut watch);
        self.turns.push(Turn { input, end });

        session.seek(after_move);
        Ok(Player::for_turn(session, self.level().turn, end, None))
    }

    /// Takes back the last turn, whether or not it had a move.
    pub fn undo(&mut self) {
        self.keep_turns(self.turns.len().saturating_sub(1));
    }

    /// Takes back all turns.
    pub fn start_over(&mut self) {
        self.keep_turns(0);
    }

    fn keep_turns(&mut self, count: usize) {
        self.turns.truncate(count);
        if let Ok(grade) = self.assignment.grade(&self.moves()) {
            self.grade = grade;
        }
    }

    /// Returns a player in which time waits for the next move.
    pub fn waiting_player(&self) -> Player {
        Player::for_turn(self.replay(), self.level().turn, self.now(), None)
    }

    fn start_of_turn(&self, index: usize) -> Time {
        self.turns[..index].last().map_or(self.assignment.file().at, |turn| turn.end)
    }

    /// Returns the level's run with all moves, at the end of the last turn.
    fn replay(&self) -> Session {
        self.replay_in(self.assignment.scenario().clone())
            .expect("the grade has already run the scenario")
    }

    /// Returns the run of `scenario`, which must equal the level's up to the end of the last turn.
    fn replay_in(&self, scenario: Scenario) -> Result<Session, Problem> {
        let mut session = Session::new(scenario)?;
        for Step { at, input } in self.moves() {
            session.seek(Time(at.0 - 1));
            // The same run has accepted the move before.
            let _ = session.apply_input(input);
        }
        session.seek(self.now());
        Ok(session)
    }
}

/// Advances `session` through a turn of this `length`, and returns the time at which it waits. If
/// messages are always in flight, that is after twice the length.
fn find_end_of_turn(session: &mut Session, length: Duration, watch: &mut Watch) -> Time {
    let latest = (session.now() + length + length).min(session.until());
    let mut to = (session.now() + length).min(latest);
    loop {
        let outcome = session.advance_until(to, u64::MAX, watch);
        if let AdvanceOutcome::Stopped(_) = outcome {
            return session.now();
        }

        let arrivals = session.world().messages().map(|message| message.due);
        match arrivals.filter(|due| to < *due && *due <= latest).min() {
            Some(due) => to = due,
            None => return to,
        }
    }
}
