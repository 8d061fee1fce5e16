//! A play: the moves that have been made in a level, their run, and the next decision.
//!
//! The moves reach the simulator as ordinary settings. An order or a list of turns becomes the
//! priorities of the tasks or of their parts, and a dealt task is pinned to its worker.

use super::level::{Level, MoveKind};
use super::schedule::Schedule;
use switchyard_base::clock::Duration;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::policy::Policy;
use switchyard_scenario::{Policies, Scenario, Source, TaskSpec};
use switchyard_text::{Message, message};

/// The priority from which tasks follow that the player has not chosen yet.
const UNDECIDED_PRIORITY: i32 = 100;

/// A point at which time waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The second at which it comes.
    pub at: u32,
    /// The indices of the tasks that may be chosen or, in a deal, of the workers.
    pub options: Vec<usize>,
}

/// A decision with its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    /// The decision. If it had only one option, the move has played itself.
    pub decision: Decision,
    /// The option that was chosen.
    pub choice: usize,
}

/// The moves that have been made in a level, and their result.
#[derive(Clone, Debug)]
pub struct Play<'a> {
    level: &'a Level,
    moves: Vec<Move>,
    schedule: Schedule,
    /// Invariant: the decision has several options.
    decision: Option<Decision>,
}

impl Move {
    /// Returns whether the player had a choice.
    pub fn is_chosen(&self) -> bool {
        self.decision.options.len() > 1
    }
}

impl<'a> Play<'a> {
    /// Plays `level` up to its first decision.
    pub fn new(level: &'a Level) -> Self {
        Self::after(level, Vec::new())
    }

    /// Plays the moves that [`Self::text`] has written.
    ///
    /// # Errors
    /// Returns an error that names the first move that is not possible.
    pub fn from_text(level: &'a Level, text: &str) -> Result<Self, Message> {
        let mut play = Self::new(level);
        for (number, symbol) in (1..).zip(text.chars()) {
            let next = play.option_with_symbol(symbol).and_then(|option| play.with_move(option));
            play = next.ok_or_else(|| {
                let moves = truncate_for_message(text);
                message!(
                    "move {number} of {moves:?} is not possible in this level",
                    "“{moves}”的第 {number} 步在这一关中无法走出"
                )
            })?;
        }
        Ok(play)
    }

    /// Returns a play of `level` with the best possible score.
    pub fn optimal(level: &'a Level) -> Self {
        Self::from_text(level, &level.optimal_moves).expect("a level's optimum can be played")
    }

    /// Runs `moves`, and then any that have only one option.
    fn after(level: &'a Level, mut moves: Vec<Move>) -> Self {
        loop {
            let (schedule, decision) = run(level, &moves);
            match decision {
                Some(decision) if decision.options.len() == 1 => {
                    moves.push(Move { choice: decision.options[0], decision });
                }
                _ => return Self { level, moves, schedule, decision },
            }
        }
    }

    /// Returns the play after the player has chosen `option`, if that is possible.
    pub fn with_move(&self, option: usize) -> Option<Self> {
        Some(Self::after(self.level, self.moves_with(option)?))
    }

    /// Returns the schedule right after `option` would be chosen, if that is possible.
    pub fn preview(&self, option: usize) -> Option<Schedule> {
        Some(run(self.level, &self.moves_with(option)?).0)
    }

    fn moves_with(&self, option: usize) -> Option<Vec<Move>> {
        let decision = self.decision.clone().filter(|it| it.options.contains(&option))?;
        let mut moves = self.moves.clone();
        moves.push(Move { decision, choice: option });
        Some(moves)
    }

    /// Returns the play before the player's last choice.
    #[must_use]
    pub fn undone(&self) -> Self {
        self.first_moves(self.moves.iter().rposition(Move::is_chosen).unwrap_or(0))
    }

    /// Returns the play after the first `count` of [`Self::moves`].
    pub(super) fn first_moves(&self, count: usize) -> Self {
        Self::after(self.level, self.moves[..count].to_vec())
    }

    /// Returns the schedule as it was decided by the first `count` of [`Self::moves`].
    pub fn schedule_after(&self, count: usize) -> Schedule {
        run(self.level, &self.moves[..count]).0
    }

    /// Returns the level.
    pub fn level(&self) -> &'a Level {
        self.level
    }

    /// Returns all moves, including those that played themselves. In a deal, a move's index is that
    /// of its task.
    pub fn moves(&self) -> &[Move] {
        &self.moves
    }

    /// Returns the bars that the moves have decided.
    pub fn schedule(&self) -> &Schedule {
        &self.schedule
    }

    /// Returns the decision at which time waits, or `None` if the play is over.
    pub fn decision(&self) -> Option<&Decision> {
        self.decision.as_ref()
    }

    /// Returns the second at which time waits, or at which the last task has ended.
    pub fn now(&self) -> u32 {
        self.decision.as_ref().map_or(self.schedule.end(), |decision| decision.at)
    }

    /// Returns the score so far.
    pub fn score(&self) -> u32 {
        self.level.score(&self.schedule, self.now())
    }

    /// Returns the stars of a play that is over, and otherwise 0.
    pub fn stars(&self) -> usize {
        if self.decision.is_some() || self.level.starved_task(&self.schedule, self.now()).is_some()
        {
            return 0;
        }
        self.level.stars_for(self.score())
    }

    /// Returns the character that stands for `option`: a task's letter, or a worker's number.
    pub fn symbol(&self, option: usize) -> char {
        let first = if self.level.move_kind == MoveKind::Deal { b'1' } else { b'A' };
        char::from(first + option as u8)
    }

    /// Returns the option of the present decision for which `symbol` stands.
    pub fn option_with_symbol(&self, symbol: char) -> Option<usize> {
        let mut options = self.decision.as_ref()?.options.iter().copied();
        options.find(|option| self.symbol(*option) == symbol.to_ascii_uppercase())
    }

    /// Returns the symbols of the player's choices.
    pub fn text(&self) -> String {
        self.moves.iter().filter(|it| it.is_chosen()).map(|it| self.symbol(it.choice)).collect()
    }
}

impl Level {
    /// Returns the highest score that earns each star. If the naive policy lets a task starve, any
    /// play that does not beats it, and the first mark is `None`.
    pub fn marks(&self) -> [Option<u32>; 3] {
        let naive = &self.naive.schedule;
        let is_naive_valid = self.starved_task(naive, naive.end()).is_none();
        [
            is_naive_valid.then(|| self.final_score(naive) - 1),
            Some(self.final_score(&self.scheduler.schedule)),
            Some(*self.optimum.get_or_init(|| Play::optimal(self).score())),
        ]
    }

    /// Returns the stars of a play with this `score`, in which no task starves.
    pub fn stars_for(&self, score: u32) -> usize {
        self.marks().iter().filter(|mark| mark.is_none_or(|mark| score <= mark)).count()
    }
}

/// Returns the bars that `moves` decide, and the next decision.
fn run(level: &Level, moves: &[Move]) -> (Schedule, Option<Decision>) {
    match level.move_kind {
        MoveKind::Order => run_order(level, moves),
        MoveKind::Turns => run_turns(level, moves),
        MoveKind::Deal => run_deal(level, moves),
    }
}

/// Runs all tasks. The next decision comes when the first one starts that has not been chosen.
fn run_order(level: &Level, moves: &[Move]) -> (Schedule, Option<Decision>) {
    let position = |task: usize| moves.iter().position(|it| it.choice == task);
    let mut specs = level.specs().to_vec();
    for (task, spec) in specs.iter_mut().enumerate() {
        // The narrowest of the other tasks leads them, since it is the first that could start.
        let undecided = UNDECIDED_PRIORITY + level.tasks[task].cpus as i32;
        spec.priority = Some(position(task).map_or(undecided, |index| index as i32));
    }
    let mut schedule = Schedule::of_run(by_priority(level, specs));
    let next_start =
        schedule.bars.iter().find(|bar| position(bar.task).is_none()).map(|it| it.start);
    schedule.bars.retain(|bar| position(bar.task).is_some());

    let Some(at) = next_start else { return (schedule, None) };
    let has_ended = |task: &usize| schedule.end_of(*task).is_some_and(|end| end <= at);
    let mut options = Vec::new();
    for (index, task) in level.tasks.iter().enumerate() {
        if position(index).is_none() && task.arrival <= at && task.after.iter().all(has_ended) {
            options.push(index);
        }
    }
    (schedule, Some(Decision { at, options }))
}

/// Runs each turn as a part of its task.
fn run_turns(level: &Level, moves: &[Move]) -> (Schedule, Option<Decision>) {
    let mut remaining: Vec<_> = level.tasks.iter().map(|task| task.work).collect();
    let mut parts = Vec::new();
    for (index, Move { decision, choice }) in moves.iter().enumerate() {
        let next_arrival = level.tasks.iter().map(|it| it.arrival).find(|at| *at > decision.at);
        let turn =
            if level.hides_lengths { Some(1) } else { next_arrival.map(|at| at - decision.at) };
        let length = remaining[*choice].min(turn.unwrap_or(u32::MAX));
        remaining[*choice] -= length;
        parts.push(TaskSpec {
            name: Some(format!("{}{index}", level.tasks[*choice].name)),
            work: Duration::from_secs(length.into()),
            priority: Some(index as i32),
            ..level.specs()[*choice].clone()
        });
    }
    let schedule = if parts.is_empty() {
        Schedule::default()
    } else {
        Schedule::of_run(by_priority(level, parts))
    };

    let at = schedule.end();
    let is_new = |index: usize| remaining[index] == level.tasks[index].work;
    let mut options = Vec::new();
    for (index, task) in level.tasks.iter().enumerate() {
        let is_closed = level.hides_lengths && is_new(index) && (0..index).any(is_new);
        if remaining[index] > 0 && task.arrival <= at && !is_closed {
            options.push(index);
        }
    }
    (schedule, (!options.is_empty()).then_some(Decision { at, options }))
}

/// Runs the tasks that have been dealt. The next decision is the arrival of the next one.
fn run_deal(level: &Level, moves: &[Move]) -> (Schedule, Option<Decision>) {
    let mut workload = Vec::new();
    for (spec, dealt) in level.specs().iter().zip(moves) {
        workload.push(Source {
            tasks: vec![spec.clone()],
            nodes: Some(vec![level.worker_name(dealt.choice)]),
            ..level.scenario.workload[0].clone()
        });
    }
    let schedule = if workload.is_empty() {
        Schedule::default()
    } else {
        Schedule::of_run(Scenario { workload, ..level.scenario.clone() })
    };

    let options = (0..level.worker_count).collect();
    (schedule, level.tasks.get(moves.len()).map(|task| Decision { at: task.arrival, options }))
}

/// Returns the level's scenario in which `tasks` run by their priorities.
fn by_priority(level: &Level, tasks: Vec<TaskSpec>) -> Scenario {
    let queue = Policy::new("priority").expect("priority scheduling is built in");
    level.scenario_with(Policies { queue, ..level.scenario.policies.clone() }, tasks)
}
