//! A level: its tasks, its rivals, and the score and the stars of a schedule.

use super::schedule::{Schedule, seconds};
use crate::exercise::LocalisedText;
use serde::Deserialize;
use std::sync::OnceLock;
use switchyard_scenario::{Policies, Scenario, Source, TaskSpec, from_text};

/// The kind of decision that the player makes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MoveKind {
    /// The player chooses the task that starts next, and it runs to its end.
    Order,
    /// The player gives a task the CPU until the next arrival or completion. If the lengths are
    /// hidden, a turn takes one second.
    Turns,
    /// The player chooses the worker for each task as it arrives.
    Deal,
}

/// The measure that the player has to keep low.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScoreKind {
    /// The seconds for which all tasks together wait.
    Wait,
    /// The number of tasks that end after their deadlines.
    Late,
    /// The second at which the last task ends.
    End,
}

/// A task of a level, with its times in seconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The task's letter.
    pub name: String,
    /// The time of its arrival.
    pub arrival: u32,
    /// The time that it needs to run.
    pub work: u32,
    /// The number of CPUs that it holds.
    pub cpus: usize,
    /// The time by which it should end.
    pub deadline: Option<u32>,
    /// The indices of the tasks that must end before it starts.
    pub after: Vec<usize>,
}

/// A built-in policy with which the player is compared.
#[derive(Clone, Debug)]
pub struct Rival {
    /// The policy's family, as a key of a scenario's `policies`.
    pub family: String,
    /// The policy's key.
    pub key: String,
    /// The schedule that it makes of the level's tasks.
    pub schedule: Schedule,
    pub(super) policies: Policies,
}

/// The words of a level.
#[derive(Clone, Debug, Deserialize)]
pub struct LevelTexts {
    /// The level's name.
    pub title: LocalisedText,
    /// The goal, in one sentence.
    pub task: LocalisedText,
    /// The hints, from the gentlest.
    pub hints: Vec<LocalisedText>,
    /// The explanation of the scheduler's policy.
    pub say: LocalisedText,
    /// The remark for three stars, which has to be true of every optimal play.
    pub best: LocalisedText,
    /// The flaw of the scheduler's policy, which is the next level's problem.
    pub flaw: LocalisedText,
}

/// The rules in a level's file.
#[derive(Deserialize)]
struct LevelFile {
    moves: MoveKind,
    score: ScoreKind,
    limit: Option<u32>,
    #[serde(default)]
    hidden: bool,
    naive: String,
    scheduler: String,
    optimum: String,
    scenario: Scenario,
}

/// A level of the game.
#[derive(Clone, Debug)]
pub struct Level {
    /// The level's key as an exercise.
    pub key: &'static str,
    /// The level's words.
    pub texts: LevelTexts,
    /// The kind of its moves.
    pub move_kind: MoveKind,
    /// The kind of its score.
    pub score_kind: ScoreKind,
    /// The longest wait of a task with which a play earns any star, in seconds.
    pub wait_limit: Option<u32>,
    /// Whether the player learns a task's length only by running it. Such tasks look alike, so the
    /// new ones are tried in order.
    pub hides_lengths: bool,
    /// The tasks, in the order of their letters and of their arrivals.
    pub tasks: Vec<Task>,
    /// The number of workers.
    pub worker_count: usize,
    /// The number of CPUs of each worker.
    pub cpu_count: usize,
    /// The policy that the first star asks the player to beat.
    pub naive: Rival,
    /// The policy that the second star asks the player to match.
    pub scheduler: Rival,
    /// The moves of a play with the best possible score.
    pub optimal_moves: String,
    /// The scenario in which the rivals run.
    pub scenario: Scenario,
    /// The score of `optimal_moves`, once they have been played.
    pub(super) optimum: OnceLock<u32>,
}

impl Level {
    /// Reads a built-in level, and runs its rivals.
    pub(super) fn read(key: &'static str, text: &str) -> Self {
        let file: LevelFile = from_text(text).expect("a built-in level has valid rules");
        let scenario = file.scenario;
        let specs = &scenario.workload[0].tasks;

        let mut tasks = Vec::new();
        for spec in specs {
            let arrival = seconds(spec.arrival.0);
            let index_of = |name| specs.iter().position(|other| other.name.as_ref() == Some(name));
            tasks.push(Task {
                name: spec.name.clone().unwrap_or_default(),
                arrival,
                work: seconds(spec.work.0),
                cpus: spec.cpu.unwrap_or(1.0) as usize,
                deadline: spec.deadline.map(|deadline| arrival + seconds(deadline.0)),
                after: spec.after.iter().filter_map(index_of).collect(),
            });
        }

        Self {
            key,
            texts: from_text(text).expect("a built-in level has all its texts"),
            move_kind: file.moves,
            score_kind: file.score,
            wait_limit: file.limit,
            hides_lengths: file.hidden,
            tasks,
            worker_count: scenario.nodes[0].count.into(),
            cpu_count: scenario.nodes[0].cpu as usize,
            naive: Rival::run(&scenario, &file.naive),
            scheduler: Rival::run(&scenario, &file.scheduler),
            optimal_moves: file.optimum,
            scenario,
            optimum: OnceLock::new(),
        }
    }

    /// Returns the name of the worker with this `index`.
    pub fn worker_name(&self, index: usize) -> String {
        format!("{}{}", self.scenario.nodes[0].name.as_deref().unwrap_or_default(), index + 1)
    }

    /// Returns the second at which `task` ends, if `schedule` covers all its work.
    pub fn completion(&self, schedule: &Schedule, task: usize) -> Option<u32> {
        if schedule.work_done(task) == self.tasks[task].work { schedule.end_of(task) } else { None }
    }

    /// Returns each second in which `task` waits. Unless `schedule` covers all its work, only those
    /// before `now` are known.
    pub fn waiting_seconds(&self, schedule: &Schedule, task: usize, now: u32) -> Vec<u32> {
        let end = self.completion(schedule, task).unwrap_or(now);
        let mut waits = Vec::new();
        for second in self.tasks[task].arrival..end {
            if !schedule.bars_of(task).any(|bar| (bar.start..bar.end).contains(&second)) {
                waits.push(second);
            }
        }
        waits
    }

    /// Returns whether `schedule` has `task` end after its deadline.
    pub fn is_late(&self, schedule: &Schedule, task: usize) -> bool {
        let times = self.completion(schedule, task).zip(self.tasks[task].deadline);
        times.is_some_and(|(end, deadline)| end > deadline)
    }

    /// Returns the score of `schedule`, which has been decided up to `now`. Further moves cannot
    /// lower it.
    pub fn score(&self, schedule: &Schedule, now: u32) -> u32 {
        let tasks = 0..self.tasks.len();
        let score = match self.score_kind {
            ScoreKind::Wait => tasks.map(|it| self.waiting_seconds(schedule, it, now).len()).sum(),
            ScoreKind::Late => tasks.filter(|task| self.is_late(schedule, *task)).count(),
            ScoreKind::End => return schedule.end(),
        };
        score as u32
    }

    /// Returns the score of a whole `schedule`.
    pub fn final_score(&self, schedule: &Schedule) -> u32 {
        self.score(schedule, schedule.end())
    }

    /// Returns the task that waits longest and its wait, if that exceeds [`Self::wait_limit`].
    pub fn starved_task(&self, schedule: &Schedule, now: u32) -> Option<(usize, u32)> {
        let limit = self.wait_limit?;
        let wait_of = |task| (task, self.waiting_seconds(schedule, task, now).len() as u32);
        let longest = (0..self.tasks.len()).map(wait_of).max_by_key(|(_, wait)| *wait);
        longest.filter(|(_, wait)| *wait > limit)
    }

    /// Returns the level's scenario with other `policies` and `tasks`.
    pub(super) fn scenario_with(&self, policies: Policies, tasks: Vec<TaskSpec>) -> Scenario {
        let workload = vec![Source { tasks, ..self.scenario.workload[0].clone() }];
        Scenario { policies, workload, ..self.scenario.clone() }
    }

    /// Returns the tasks as the scenario lists them.
    pub(super) fn specs(&self) -> &[TaskSpec] {
        &self.scenario.workload[0].tasks
    }
}

impl Rival {
    /// Runs `scenario` with a `setting` such as `queue=sjf`.
    fn run(scenario: &Scenario, setting: &str) -> Self {
        let (family, key) = setting.split_once('=').expect("a rival is FAMILY=KEY");
        let path = format!("policies.{family}");
        let scenario = scenario.with(&[(&path, key)]).expect("a rival is a built-in policy");
        Self {
            family: family.to_owned(),
            key: key.to_owned(),
            policies: scenario.policies.clone(),
            schedule: Schedule::of_run(scenario),
        }
    }
}
